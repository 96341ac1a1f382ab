//! `kraftbed completions` and `kraftbed man`: completion scripts for shells, and manual pages.

use std::error::Error;
use std::path::PathBuf;

use clap_complete::Shell;

use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::cli::shared::offered;
use crate::cli::shared::stdout::{say, say_lines};
use crate::outcome::Exit;

/// Arguments of `completions`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Example:
  mkdir -p ~/.local/share/bash-completion/completions
  kraftbed completions bash > ~/.local/share/bash-completion/completions/kraftbed")]
pub struct Completions {
    /// The shell that reads the script.
    #[arg(value_enum)]
    shell: Shell,
}

/// Arguments of `man`.
#[derive(Debug, clap::Args)]
#[command(after_help = "\
Example:
  kraftbed man ~/.cargo/share/man/man1 && man kraftbed-sweep

`man` searches beside the folders in PATH, and `cargo install` puts kraftbed into ~/.cargo/bin.")]
pub struct Man {
    /// The folder for the pages, one for each command.
    folder: PathBuf,
}

/// Prints the completion script of a shell.
pub fn completions(arguments: &Completions, program: clap::Command) -> Result<Exit, Box<dyn Error>> {
    // clap takes only names that live as long as the process.
    let (program, mut script) = (Box::leak(Box::new(program)), Vec::new());
    clap_complete::generate(arguments.shell, &mut offered::of(program), "kraftbed", &mut script);
    say_lines(String::from_utf8(script)?.trim_end())?;
    Ok(Exit::Passed)
}

/// Writes the manual pages into the folder.
pub fn man(arguments: &Man, program: clap::Command) -> Result<Exit, Box<dyn Error>> {
    let mut program = program.disable_help_subcommand(true);
    program.build();
    let pages = Vec::from_iter(pages_of(&program).into_iter().map(|it| (arguments.folder.join(it.get_filename()), it)));
    outputs::check_folder(&arguments.folder)?;
    pages.iter().try_for_each(|(file, _)| outputs::check(file, Purpose::ManualPage))?;
    for (file, page) in pages {
        let mut text = Vec::new();
        page.render(&mut text)?;
        outputs::write(&file, Purpose::ManualPage, &text)?;
    }
    say(format_args!("written to {}", arguments.folder.display()))?;
    Ok(Exit::Passed)
}

/// The pages of a command and of all commands below it.
fn pages_of(command: &clap::Command) -> Vec<clap_mangen::Man> {
    let below = command.get_subcommands().filter(|command| !command.is_hide_set()).flat_map(pages_of);
    below.chain([clap_mangen::Man::new(command.clone())]).collect()
}
