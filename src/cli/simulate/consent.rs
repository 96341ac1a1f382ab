//! `--run-commands`: whether kraftbed starts a shell command that a file names as a core.
//!
//! A scenario or a list of findings may come from an untrusted source, and its core is any command. So such a command needs
//! consent: the option, its variable, the same command on the command line, or a yes at a terminal, now or earlier in this folder.
//! The core that the user's tests have built with `core application` needs none.

use std::io::{IsTerminal, Write, stderr, stdin};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::OpenOptionsExt;

use rustix::event::{PollFd, PollFlags, poll};

use crate::adapters::build::cache;
use crate::adapters::build::junit::application;
use crate::adapters::builds;
use crate::adapters::name::Kafka;
use crate::campaign::Named;
use crate::cli::shared::detail::Notices;
use crate::cli::shared::progress;
use crate::cli::shared::stdout::complain;
use crate::cli::simulate::environment;
use crate::text::plain;

/// The answer that a user gives in advance.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Whether to start a command, a kafka:PATH, an etcd:PATH or a patch that a scenario or a list of findings names as its core.
    /// [default: ask at a terminal, no elsewhere] [env: KRAFTBED_RUN_COMMANDS]
    #[arg(long, value_name = "yes|no", value_parser = parse)]
    run_commands: Option<bool>,
    #[command(flatten)]
    pub notices: Notices,
    /// The commands that the user has typed. They count as allowed, unless the user has said no.
    #[arg(skip)]
    typed: Vec<String>,
}

impl Arguments {
    /// The same answer, and consent for these cores, which the user has typed.
    pub fn with_typed(&self, cores: &[&str]) -> Arguments {
        Arguments { typed: builds::commands(cores), ..self.clone() }
    }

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
        let is_known = || {
            let is_own_build = application::script_of(command).is_some_and(is_remembered);
            self.typed.iter().any(|typed| typed == command) || is_remembered(command) || is_own_build
        };
        let is_allowed = match environment::RUN_COMMANDS.or_flag(self.run_commands, parse)? {
            None if is_known() => true,
            None if stdin().is_terminal() && stderr().is_terminal() => {
                complain(format_args!("kraftbed: {named}"));
                return if ask(command) { Ok(()) } else { Err("the command was not started".to_owned()) };
            }
            answer => answer.unwrap_or(false),
        };
        if !is_allowed {
            let remedy = "If you trust it, add `--run-commands yes`, or set KRAFTBED_RUN_COMMANDS=yes";
            return Err(format!("{named}; it was not started. {remedy}"));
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

/// Allows a command in this working directory from now on.
pub(super) fn remember(command: &str) -> Result<(), String> {
    if is_remembered(command) {
        return Ok(());
    }
    let path = cache::root(&|_| ())?.join(ALLOWED);
    let file = std::fs::File::options().append(true).create(true).mode(0o600).open(&path);
    file.and_then(|mut file| file.write_all((entry(command)? + "\n").as_bytes()))
        .map_err(|error| format!("{}: {error}", path.display()))
}

/// The line for a command. It has the working directory too, because `./core` is another program in each.
fn entry(command: &str) -> std::io::Result<String> {
    Ok(format!("{} {}", plain::word(std::env::current_dir()?.as_os_str().as_bytes()), plain::word(command)))
}

/// The file in the cache folder with the commands that the user has allowed.
const ALLOWED: &str = "allowed-commands";
