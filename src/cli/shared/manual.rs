//! `kraftbed completions` and `kraftbed man`: completion scripts for shells, and manual pages.

use std::error::Error;
use std::path::PathBuf;

use clap_complete::Shell;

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
    let fail = |error| format!("{}: {error}", arguments.folder.display());
    std::fs::create_dir_all(&arguments.folder).map_err(fail)?;
    clap_mangen::generate_to(program, &arguments.folder).map_err(fail)?;
    say(format_args!("written to {}", arguments.folder.display()))?;
    Ok(Exit::Passed)
}
