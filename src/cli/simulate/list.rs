//! `kraftbed list scenarios|faults|properties|plants`: prints them, one on each line.

use std::error::Error;
use std::path::PathBuf;

use crate::campaign::Library;
use crate::check;
use crate::cli::shared::stdout::say;
use crate::outcome::Exit;
use crate::plant::Plant;
use crate::scenario::fault::AnyFault;
use crate::scenario::keys;

/// Arguments of `list`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The things to list.
    #[arg(value_enum)]
    what: What,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, alias = "scenarios", value_name = "FOLDER")]
    library: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
enum What {
    /// Scenario files.
    Scenarios,
    /// Kinds of fault.
    Faults,
    /// Properties that are checked.
    Properties,
    /// Planted bugs.
    Plants,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    match arguments.what {
        What::Scenarios => {
            for named in Library::choose(arguments.library.as_deref()).all()? {
                say(format_args!("{:<70} {}", named.path, named.scenario.about()))?;
            }
        }
        What::Faults => {
            for &kind in AnyFault::ALL {
                let step = keys::action_of_any(kind).map(|action| format!(" (step: {action})")).unwrap_or_default();
                say(format_args!("{:<20} {}{step}", kind.row().name, kind.row().about))?;
            }
        }
        What::Properties => {
            for (name, statement) in check::all().iter().chain(&check::OF_SCENARIOS) {
                say(format_args!("{name:<36} {statement}"))?;
            }
        }
        What::Plants => {
            for plant in Plant::ALL {
                say(format_args!("{:<34} {}", plant.name(), plant.about()))?;
            }
        }
    }
    Ok(Exit::Passed)
}
