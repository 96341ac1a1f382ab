//! `kraftbed list scenarios|faults|properties|plants|cores|findings`: prints them. `list_findings` has the findings.

use std::collections::BTreeMap;
use std::error::Error;
use std::path::PathBuf;

use crate::adapters::build::built_in;
use crate::adapters::shipped::{Adapter, KafkaPart, SHIPPED};
use crate::campaign::{FindingList, Library};
use crate::check;
use crate::cli::shared::stdout::{say, say_lines};
use crate::cli::simulate::list_findings::{self, Format, Question};
use crate::outcome::Exit;
use crate::plant::Plant;
use crate::report::schema;
use crate::report::schema::list::ListEntry;
use crate::scenario::Fault;
use crate::scenario::keys;
use crate::text::plain::{self, counted};

/// Arguments of `list`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The things to list.
    #[arg(value_enum)]
    what: What,
    /// With findings: the name or the ticket of a finding, to print its whole record.
    #[arg(value_name = "FINDING")]
    finding: Option<String>,
    /// With findings: only those of this core and release, such as kafka-server:4.1.2. Nothing is built or started.
    #[arg(long, value_name = "CORE")]
    core: Option<String>,
    /// Print the whole description of each scenario, and not only as much as fits a line.
    #[arg(long, short = 'v')]
    verbose: bool,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum What {
    /// Scenario files.
    Scenarios,
    /// Kinds of fault, each with the family that `swarm` takes.
    Faults,
    /// Properties that are checked.
    Properties,
    /// Bugs that --plant injects into kraftbed's own core.
    Plants,
    /// The Raft implementations that come with kraftbed, for --core.
    Cores,
    /// The known defects of those cores, gravest first, with harm and advice. `kraftbed core findings` looks for them in runs.
    Findings,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (finding, core) = (arguments.finding.as_deref(), arguments.core.as_deref());
    if let Some(given) = finding.or(core.map(|_| "--core")).filter(|_| arguments.what != What::Findings) {
        return Err(format!("found \"{}\", which only `kraftbed list findings` takes", plain::line(given)).into());
    }
    let (key, width, entries): (&str, usize, Vec<ListEntry>) = match arguments.what {
        What::Scenarios => {
            let all = Library::choose(arguments.library.as_deref()).all()?;
            ("scenarios", 46, all.iter().map(|named| entry(&named.path, named.scenario.about())).collect())
        }
        What::Faults => ("faults", 20, Fault::ALL.iter().copied().map(fault).collect()),
        What::Properties => {
            let all = check::all().into_iter().chain(check::OF_SCENARIOS);
            ("properties", 36, all.map(property).collect())
        }
        What::Plants => ("plants", 34, Plant::ALL.iter().map(|plant| entry(plant.name(), plant.about())).collect()),
        What::Cores => ("cores", 16, cores()?),
        What::Findings => {
            let format = if arguments.output == "json" { Format::Json } else { Format::Text };
            return list_findings::run(&Question { finding, core, format });
        }
    };
    if arguments.output == "json" {
        say_lines(schema::pretty(&BTreeMap::from([(key, entries)])))?;
        return Ok(Exit::Passed);
    }
    for ListEntry { about, family, name, needs, not_for_kafka, not_for_libraries, step } in entries {
        let needs = needs.map(|needs| format!(" Needs {needs}.")).unwrap_or_default();
        let step = step.map(|action| format!(" (step: {action})")).unwrap_or_default();
        let reason =
            not_for_kafka.map(|reason| format!(" Not checked for Kafka's Raft client: {reason}.")).unwrap_or_default();
        let reason =
            reason + &not_for_libraries.map(|why| format!(" Not for Raft libraries: {why}.")).unwrap_or_default();
        say(match arguments.what {
            What::Scenarios if !arguments.verbose => in_one_line(format!("{:<width$}", plain::line(name)), &about),
            What::Faults => format!("{name:<width$} {:<8} {about}{step}", family.unwrap_or("-")),
            _ => format!("{name:<width$} {about}{needs}{reason}"),
        })?;
    }
    Ok(Exit::Passed)
}

/// The beginning, and as many words of the description as fit behind it.
fn in_one_line(beginning: String, about: &str) -> String {
    let line = format!("{beginning} {}", plain::line(about));
    let Some((end, _)) = line.char_indices().nth(SCENARIO_COLUMNS) else { return line };
    match line[..end].rmatch_indices(' ').find(|(space, _)| *space > beginning.len() && space + 1 < end) {
        Some((space, _)) => format!("{} …", &line[..space]),
        None => beginning,
    }
}

fn entry(name: &str, about: &str) -> ListEntry {
    ListEntry { name: name.to_owned(), about: about.to_owned(), ..ListEntry::default() }
}

fn property((name, statement): (&str, &str)) -> ListEntry {
    let not_for_kafka = check::not_for_kafka(name).map(str::to_owned);
    let not_for_libraries = check::not_for_libraries(name).map(str::to_owned);
    ListEntry { not_for_kafka, not_for_libraries, ..entry(name, statement) }
}

fn fault(kind: Fault) -> ListEntry {
    let family = kind.is_in_swarms().then(|| kind.row().family.name());
    ListEntry { family, step: keys::action_for(kind).map(str::to_owned), ..entry(kind.name(), kind.row().about) }
}

/// Builds and starts nothing. Of Kafka, it lists the versions that have a list of known findings.
fn cores() -> Result<Vec<ListEntry>, String> {
    let mut cores =
        vec![entry("(default)", "kraftbed's own Kafka Raft. The nodes run it unless --core names another core.")];
    for shipped in SHIPPED {
        let core = |name: &str, about: &str| ListEntry {
            needs: Some(shipped.adapter.needs().to_owned()),
            ..entry(name, about)
        };
        for list in FindingList::lists(None, shipped.name)? {
            let Some(name) = list.core.as_ref().filter(|_| shipped.adapter == Adapter::Kafka(KafkaPart::RaftClient))
            else {
                continue;
            };
            let findings = counted(list.findings.len(), "known finding");
            let short = if *name == built_in::with_version(shipped.name) { " `kafka` means this version." } else { "" };
            cores.push(core(name, &format!("Apache Kafka's KafkaRaftClient, with {findings}.{short}")));
        }
        cores.extend(shipped.listed.iter().map(|(form, about)| core(&format!("{}{form}", shipped.name), about)));
    }
    Ok(cores)
}

const SCENARIO_COLUMNS: usize = 100;
