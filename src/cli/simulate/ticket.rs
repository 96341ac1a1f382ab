//! `kraftbed core ticket FINDING FOLDER`: writes the report of a defect in Kafka.

use std::error::Error;
use std::os::unix::ffi::OsStrExt;

use crate::adapters::build::kafka::ticket::{self, Defects, FIXED};
use crate::adapters::name::{self, KafkaPart};
use crate::adapters::shipped::Adapter;
use crate::campaign::known::ListedFinding;
use crate::campaign::known::assessment::Group;
use crate::campaign::known::catalog::{Catalog, Record};
use crate::cli::shared::stdout::{complain, say};
use crate::cli::simulate::show;
use crate::outcome::Exit;
use crate::scenario::nearest;
use crate::sim::adapter_protocol::CoreError;
use crate::text::plain;

/// The arguments.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// The finding's name, as a sweep prints it after KNOWN. `all` gives one folder with every test and fix of the
    /// Raft client, and `all-server` with those of the brokers, the controller and the clients, except backports.
    finding: String,
    /// A new or empty folder.
    folder: String,
}

/// Writes the folder, and says how to use it.
pub(super) fn run(Arguments { finding, folder }: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let catalog = Catalog::of(KafkaPart::Server.core())?;
    let (records, folder) = (records_of(finding, &catalog.records)?, name::folder(folder));
    let Adapter::Kafka(part) = records[0].core.adapter else { unreachable!("invariant: the catalog is of Kafka") };
    let version = records[0].assessment.backport_to.as_deref().unwrap_or(ticket::VERSION);
    let defects = Defects { part, names: records.iter().map(|record| record.name.as_str()).collect(), version };
    let tell = |line: &str| complain(format_args!("kraftbed: {line}"));
    ticket::write(&defects, &folder, &tell).map_err(CoreError::Silent)?;
    let [pom, fixed] = ["pom.xml", FIXED].map(|part| plain::word(folder.join(part).as_os_str().as_bytes()));
    let single = if let [record] = records[..] { Some(record) } else { None };
    let about = single.map_or("all defects", |record| &record.name);
    say(format_args!(
        "wrote {}, about {about}: ticket.md, fix.patch, and a Maven project",
        plain::line(folder.display())
    ))?;
    say(format_args!("fails:    mvn -q -f {pom} test"))?;
    say(format_args!("passes:   mvn -q -f {pom} test -Pfixed"))?;
    let runs = single.and_then(Record::listed).map_or("--seeds 100".to_owned(), runs_of_variants);
    let (program, core) = (show::program(), part.name());
    say(format_args!("simulate: {program} sweep {runs} --core {core}:{version} --core-patch {fixed}"))?;
    Ok(Exit::Passed)
}

/// The arguments of a sweep that prints `GONE` if a fix is whole. Named scenarios take equal turns.
fn runs_of_variants(defect: &ListedFinding) -> String {
    let scenarios: Vec<&str> = defect.all_shown_by().map(|runs| runs.scenario.as_str()).collect();
    let each = defect.all_shown_by().map(|runs| runs.seeds).max().unwrap_or(0);
    format!("{} --seeds {}", scenarios.join(" "), each * scenarios.len() as u64)
}

/// The defects that a word stands for, all of one part of Kafka. A further symptom stands for its cause.
fn records_of<'a>(asked: &str, records: &'a [Record]) -> Result<Vec<&'a Record>, String> {
    let all_of = |part: KafkaPart| {
        let is_counted = |record: &&Record| record.assessment.group == Some(Group::Ticket);
        records.iter().filter(is_counted).filter(|record| record.core.name == part.name()).collect()
    };
    match asked {
        "all" => return Ok(all_of(KafkaPart::RaftClient)),
        ALL_OF_SERVER => return Ok(all_of(KafkaPart::Server)),
        _ => {}
    }
    let has_ticket = |record: &&Record| matches!(record.assessment.group, Some(Group::Ticket | Group::Backport));
    let named = records.iter().find(|record| record.name == asked);
    let cause = named.and_then(Record::listed).and_then(|finding| finding.same_cause_as.as_deref()).unwrap_or(asked);
    if let Some(record) = records.iter().filter(has_ticket).find(|record| record.name == cause) {
        return Ok(vec![record]);
    }
    let names = Vec::from_iter(records.iter().map(|record| record.name.as_str()));
    let with_ticket = Vec::from_iter(records.iter().filter(has_ticket).map(|record| record.name.as_str()));
    let shown = plain::line(asked);
    let expected = format!("expected all, {ALL_OF_SERVER}, or one of {}", with_ticket.join(", "));
    Err(match (named, nearest(asked, &names)) {
        (Some(Record { ticket: Some(ticket), .. }), _) => format!("{shown} has a ticket already: {ticket}"),
        (Some(_), _) => format!("{shown} has no test and no fix; `kraftbed list findings {shown}` shows its record"),
        (None, Some(near)) => format!("no finding in Kafka is called \"{shown}\"; did you mean {near}?"),
        (None, None) => format!("no finding in Kafka is called \"{shown}\"; {expected}"),
    })
}

const ALL_OF_SERVER: &str = "all-server";
