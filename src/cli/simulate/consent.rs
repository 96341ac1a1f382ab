//! `--run-commands`: whether kraftbed starts a shell command that a file names as a core.
//!
//! A scenario or a list of findings may come from an untrusted source, and its core is any command. So a user at a terminal is
//! asked. Scripts of the released commits expect no question, so without a terminal the command is printed and started.

use std::io::{IsTerminal, Write, stderr, stdin};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::OpenOptionsExt;

use rustix::event::{PollFd, PollFlags, poll};

use crate::campaign::Named;
use crate::cli::shared::detail::Notices;
use crate::cli::shared::progress;
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::environment;
use crate::foreign::name::Kafka;
use crate::foreign::{builds, cache};
use crate::plain;

/// The answer that a user gives in advance.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Whether to start a command, a kafka:PATH, an etcd:PATH or a patch that a scenario or a list of findings names as its core. Use no
    /// for untrusted files.
    /// [default: ask at a terminal, yes elsewhere] [env: KRAFTBED_RUN_COMMANDS]
    #[arg(long, value_name = "yes|no", value_parser = parse)]
    run_commands: Option<bool>,
    #[command(flatten)]
    pub notices: Notices,
}

impl Arguments {
    /// Succeeds if the commands that these scenarios name may be started. `chosen` is a core that plays in place of a
    /// scenario's own, and needs no consent. Nor does the core of `--upgrade-to`.
    pub fn allow_scenarios(&self, scenarios: &[Named], chosen: Option<&str>) -> Result<(), String> {
        let mut allowed = builds::commands(chosen);
        for named in scenarios {
            let mut scenario = named.scenario.clone();
            chosen.into_iter().for_each(|core| scenario.set_core(core));
            allowed.extend(builds::commands(scenario.chosen_upgrade()));
            for command in builds::commands(scenario.cores()) {
                if !allowed.contains(&command) {
                    self.allow(&named.path, &command)?;
                    allowed.push(command);
                }
            }
        }
        Ok(())
    }

    /// Succeeds if this command from this file may be started.
    pub fn allow(&self, file: &str, command: &str) -> Result<(), String> {
        let what = if Kafka::parse(command).is_some() { "code in a folder" } else { "a command" };
        self.allow_named(&format!("{} names {what} as its core: {}", plain::line(file), plain::word(command)), command)
    }

    /// The same, with the sentence that tells the user which file names the command.
    pub fn allow_named(&self, named: &str, command: &str) -> Result<(), String> {
        let is_allowed = match environment::RUN_COMMANDS.or_flag(self.run_commands, parse)? {
            None if stdin().is_terminal() && stderr().is_terminal() && !is_remembered(command) => {
                complain(format_args!("kraftbed: {named}"));
                return if ask(command) { Ok(()) } else { Err("the command was not started".to_owned()) };
            }
            answer => answer.unwrap_or(true),
        };
        if !is_allowed {
            return Err(format!("{named}; it was not started. `--run-commands yes` starts it"));
        }
        if self.notices.are_wanted() {
            complain(format_args!("kraftbed: {named}; starting it"));
        }
        Ok(())
    }
}

fn parse(text: &str) -> Result<bool, String> {
    match text.to_ascii_lowercase().as_str() {
        "yes" | "y" | "true" | "1" => Ok(true),
        "no" | "n" | "false" | "0" => Ok(false),
        _ => Err(format!("found \"{text}\", expected yes or no")),
    }
}

/// Asks at the terminal, and remembers a yes.
fn ask(command: &str) -> bool {
    let _pause = progress::pause();
    let _ = write!(
        stderr(),
        "It runs with all your permissions. Start it, now and whenever you run it in this folder? [y/N] "
    );
    let mut answer = String::new();
    // Unlike a read, a poll ends at Ctrl-C in a command that catches the signal.
    let has_line = poll(&mut [PollFd::new(&stdin(), PollFlags::IN)], None).is_ok();
    let is_yes = has_line && stdin().read_line(&mut answer).is_ok() && parse(answer.trim()) == Ok(true);
    if is_yes && let Err(why) = remember(command) {
        complain(format_args!("kraftbed: the answer cannot be remembered: {why}"));
    }
    is_yes
}

fn is_remembered(command: &str) -> bool {
    let allowed = cache::root(&|_| ()).ok().and_then(|root| std::fs::read_to_string(root.join(ALLOWED)).ok());
    allowed.zip(entry(command).ok()).is_some_and(|(allowed, entry)| allowed.lines().any(|line| line == entry))
}

fn remember(command: &str) -> Result<(), String> {
    let path = cache::root(&|_| ())?.join(ALLOWED);
    let file = std::fs::File::options().append(true).create(true).mode(0o600).open(&path);
    file.and_then(|mut file| writeln!(file, "{}", entry(command)?))
        .map_err(|error| format!("{}: {error}", path.display()))
}

/// The line for a command. It has the working directory too, because `./core` is another program in each.
fn entry(command: &str) -> std::io::Result<String> {
    Ok(format!("{} {}", plain::word(std::env::current_dir()?.as_os_str().as_bytes()), plain::word(command)))
}

/// The file in the cache folder with the commands that the user has allowed.
const ALLOWED: &str = "allowed-commands";
