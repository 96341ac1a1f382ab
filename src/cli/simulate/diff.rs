//! `kraftbed diff A B`: the place at which two runs part.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::campaign::store::{files, results};
use crate::cli::shared::stdout::{remark, say_lines};
use crate::outcome::Exit;
use crate::report::difference::Difference;
use crate::report::schema;
use crate::report::schema::run::RunVerdict;
use crate::report::schema::why::{DiffOutput, DifferingEvent};
use crate::text::{plain, stack};
use crate::trace::{Event, codec, words};

/// Arguments of `diff`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The folder of a result, such as that of a failure.
    #[arg(value_name = "A")]
    one: PathBuf,
    /// The folder of another result: a branch of the same run, or the same seed with other code.
    #[arg(value_name = "B")]
    other: PathBuf,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", value_name = "FORMAT", value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (one, other) = (read(&arguments.one)?, read(&arguments.other)?);
    if one.verdict.seed != other.verdict.seed {
        let seeds = [one.verdict.seed, other.verdict.seed];
        remark(format_args!(
            "the runs have the seeds {} and {}, so they differ from their start on",
            seeds[0], seeds[1]
        ));
    }
    let difference = Difference::of([&one.events, &other.events]);
    if arguments.output == "json" {
        say_lines(schema::pretty(&output(&difference)))?;
        return Ok(Exit::Passed);
    }
    let headings = [("A", &arguments.one, &one), ("B", &arguments.other, &other)].map(|(name, folder, run)| {
        plain::folded(&format!("{name}: {}: {}\n", plain::line(folder.display()), ending(&run.verdict)))
    });
    say_lines((headings.concat() + &difference.in_words(["A", "B"])).trim_end())?;
    Ok(Exit::Passed)
}

struct StoredRun {
    verdict: RunVerdict,
    events: Vec<Event>,
}

fn read(folder: &Path) -> Result<StoredRun, String> {
    let wrong = |path: &Path, found: String| format!("{}: {found}", plain::line(path.display()));
    let verdict = results::verdict_beside(&folder.join(files::SCENARIO));
    let lacks = || format!("found no readable {}, expected the folder that `run` names after `files:`", files::VERDICT);
    let verdict = verdict.ok_or_else(|| wrong(folder, lacks()))?;
    let file = folder.join(files::TRACE);
    let bytes =
        std::fs::read(&file).map_err(|error| wrong(&file, format!("{error}: expected a file that `run` left")))?;
    let (events, _) = codec::decode_with_states(&bytes).map_err(|error| wrong(&file, error.to_string()))?;
    if events.is_empty() {
        return Err(wrong(&file, "found no events, expected a recorded run; its `replay:` line makes one".to_owned()));
    }
    Ok(StoredRun { verdict, events })
}

fn ending(verdict: &RunVerdict) -> String {
    match (&verdict.property, &verdict.message) {
        (Some(property), Some(message)) => {
            format!("fails {property}: {}", plain::line(plain::without_stacks(&stack::headline(message))))
        }
        _ => plain::line(&verdict.verdict),
    }
}

fn output(difference: &Difference<'_>) -> DiffOutput {
    let told = |event: &Event| DifferingEvent {
        at_nanoseconds: event.at.0,
        id: event.id.0,
        place: words::place(event.place),
        what: words::with_fields(event),
    };
    DiffOutput {
        common_events: difference.common as u64,
        consequences: difference.consequences.each_ref().map(|events| events.iter().map(|event| told(event)).collect()),
        equal: difference.is_equal,
        first: difference.first.map(|event| event.map(told)),
        shift: difference.shift.map(|events| events.map(told)),
    }
}
