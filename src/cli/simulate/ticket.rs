//! `kraftbed core ticket FINDING FOLDER`: writes the report of a defect in Kafka.

use std::error::Error;
use std::os::unix::ffi::OsStrExt;

use crate::campaign::FindingList;
use crate::campaign::known::ListedFinding;
use crate::cli::shared::stdout::{complain, say};
use crate::cli::simulate::show;
use crate::foreign::kafka_build::ticket::{self, FIXED};
use crate::foreign::name::{self, KafkaPart};
use crate::outcome::Exit;
use crate::plain;
use crate::scenario::nearest;
use crate::sim::foreign::CoreError;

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
    let is_of_server = finding == ALL_OF_SERVER || with_backports(KafkaPart::Server).contains(&finding.as_str());
    let part = if is_of_server { KafkaPart::Server } else { KafkaPart::RaftClient };
    let core = part.name();
    let findings: Vec<_> = FindingList::lists(None, core)?.into_iter().flat_map(|list| list.findings).collect();
    let (names, folder) = (defects(part, finding, &findings)?, name::folder(folder));
    let tell = |line: &str| complain(format_args!("kraftbed: {line}"));
    ticket::write(part, &names, &folder, &tell).map_err(CoreError::Silent)?;
    let [pom, fixed] = ["pom.xml", FIXED].map(|part| plain::word(folder.join(part).as_os_str().as_bytes()));
    let defect = findings.iter().find(|listed| names == [listed.name.as_str()]);
    let about = if let [name] = names[..] { name } else { "all defects" };
    say(format_args!(
        "wrote {}, about {about}: ticket.md, fix.patch, and a Maven project",
        plain::line(folder.display())
    ))?;
    say(format_args!("fails:    mvn -q -f {pom} test"))?;
    say(format_args!("passes:   mvn -q -f {pom} test -Pfixed"))?;
    let (program, runs) = (show::program(), defect.map_or("--seeds 100".to_owned(), runs_of_variants));
    let version = ticket::version(&names);
    say(format_args!("simulate: {program} sweep {runs} --core {core}:{version} --core-patch {fixed}"))?;
    Ok(Exit::Passed)
}

/// The arguments of a sweep that prints `GONE` if a fix is whole. Named scenarios take equal turns.
fn runs_of_variants(defect: &ListedFinding) -> String {
    let scenarios: Vec<&str> = defect.all_shown_by().map(|runs| runs.scenario.as_str()).collect();
    let each = defect.all_shown_by().map(|runs| runs.seeds).max().unwrap_or(0);
    format!("{} --seeds {}", scenarios.join(" "), each * scenarios.len() as u64)
}

/// The defects that a word stands for. A further symptom stands for its cause.
fn defects(part: KafkaPart, asked: &str, findings: &[ListedFinding]) -> Result<Vec<&'static str>, String> {
    if asked == "all" || asked == ALL_OF_SERVER {
        return Ok(ticket::names(part));
    }
    let listed = findings.iter().find(|finding| finding.name == asked);
    let cause = listed.and_then(|finding| finding.same_cause_as.as_deref()).unwrap_or(asked);
    if let Some(name) = with_backports(part).into_iter().find(|name| *name == cause) {
        return Ok(vec![name]);
    }
    let names = [KafkaPart::RaftClient, KafkaPart::Server].map(with_backports).concat();
    let (shown, expected) =
        (plain::line(asked), format!("expected all, {ALL_OF_SERVER}, or one of {}", names.join(", ")));
    Err(match (listed, nearest(asked, &names)) {
        (Some(listed), _) if listed.ticket.is_some() => format!("{shown} has a ticket already: {}", listed.ticket()),
        (Some(_), _) => format!("{shown} has no test and no fix; {expected}"),
        (None, Some(near)) => format!("no finding in Kafka is called \"{shown}\"; did you mean {near}?"),
        (None, None) => format!("no finding in Kafka is called \"{shown}\"; {expected}"),
    })
}

fn with_backports(part: KafkaPart) -> Vec<&'static str> {
    let backports = ticket::backports().filter(|_| part == KafkaPart::Server).map(|(name, _)| name);
    ticket::names(part).into_iter().chain(backports).collect()
}

const ALL_OF_SERVER: &str = "all-server";
