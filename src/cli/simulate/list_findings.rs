//! `kraftbed list findings`: prints the known defects of the shipped cores, or the whole record of one. It starts no core.

use std::collections::BTreeMap;
use std::error::Error;

use crate::adapters::name::{CoreName, Origin};
use crate::adapters::shipped::{Adapter, KafkaPart, SHIPPED, Shipped};
use crate::campaign::known::assessment::{Component, Evidence};
use crate::campaign::known::catalog::Catalog;
use crate::campaign::known::cures::CureEffect;
use crate::campaign::known::entry::{AdviceEntry, FindingEntry, ReleaseWords, Tried};
use crate::cli::shared::stdout::{Unwritten, remark, say, say_folded, say_lines};
use crate::cli::simulate::show;
use crate::outcome::Exit;
use crate::report::schema;
use crate::scenario::nearest;
use crate::text::plain::{self, counted};

/// The arguments of the command.
pub(super) struct Question<'a> {
    pub finding: Option<&'a str>,
    pub core: Option<&'a str>,
    pub format: Format,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    Text,
    Json,
}

/// The findings of one core.
struct Section {
    /// The core, with the release if the user has named one.
    title: String,
    /// All findings of the core, the gravest first.
    entries: Vec<FindingEntry>,
    /// The release of the catalog whose findings the user wants; `None` for all releases.
    release: Option<String>,
}

pub(super) fn run(question: &Question<'_>) -> Result<Exit, Box<dyn Error>> {
    let sections = match question.core {
        Some(core) => vec![Section::of_named_core(core)?],
        None => {
            // Whole Kafka has the findings of its Raft client.
            let cores = SHIPPED.iter().filter(|core| core.adapter != Adapter::Kafka(KafkaPart::RaftClient));
            cores.map(Section::of_all_releases).collect::<Result<_, _>>()?
        }
    };
    match (question.finding.map(|name| find(name, &sections)).transpose()?, question.format) {
        (Some(found), Format::Json) => say_json(&Vec::from_iter(found.into_iter().map(|(_, entry)| entry)))?,
        (Some(found), Format::Text) => found.into_iter().try_for_each(|(section, entry)| say_record(entry, section))?,
        (None, Format::Json) => say_json(&Vec::from_iter(sections.iter().flat_map(Section::affecting)))?,
        (None, Format::Text) => say_sections(&sections)?,
    }
    Ok(Exit::Passed)
}

impl Section {
    fn of_all_releases(core: &'static Shipped) -> Result<Section, String> {
        let (catalog, program) = (Catalog::of(core)?, show::program());
        let entries = catalog.records.iter().map(|record| FindingEntry::new(record, &catalog, None, &program));
        Ok(Section { title: core.name.to_owned(), entries: entries.collect(), release: None })
    }

    /// A core without a version is the release that `--core` runs under that name.
    fn of_named_core(core: &str) -> Result<Section, String> {
        let shown = plain::line(core);
        let names = Vec::from_iter(SHIPPED.iter().map(|shipped| shipped.name)).join(", ");
        let unknown = || format!("--core is \"{shown}\", expected one of {names}, with or without :VERSION");
        let name = CoreName::parse(core).ok_or_else(unknown)?;
        let catalog = Catalog::of(name.shipped)?;
        let Some(newest) = catalog.releases.last() else {
            return Section::of_all_releases(name.shipped);
        };
        let asked = match name.kafka().map(|kafka| kafka.origin).or(name.origin) {
            Some(Origin::Version(version)) => version,
            Some(Origin::Folder(_)) => {
                return Err(format!(
                    "--core is \"{shown}\", expected a release, such as {}:{newest}",
                    name.shipped.name
                ));
            }
            None => newest,
        };
        let examined = catalog.releases.join(", ");
        let unexamined = || format!("--core is \"{shown}\", expected one of the examined releases: {examined}");
        let release = catalog.nearest_release(asked).ok_or_else(unexamined)?;
        if name.shipped.adapter == Adapter::Kafka(KafkaPart::RaftClient) {
            remark(format_args!(
                "the core kafka is only the Raft client; --core kafka-server:{asked} lists all of Kafka"
            ));
        }
        let (title, program) = (format!("{} {asked}", name.shipped.name), show::program());
        let entries = catalog.records.iter().map(|record| FindingEntry::new(record, &catalog, Some(release), &program));
        let mut entries = Vec::from_iter(entries);
        if release != asked {
            remark(format_args!("{title} was not examined; these are the findings of {release}"));
            entries.iter_mut().for_each(|entry| entry.evidence = entry.evidence.and(Some(Evidence::Inferred)));
        }
        Ok(Section { title, entries, release: Some(release.clone()) })
    }

    fn affecting(&self) -> impl Iterator<Item = &FindingEntry> {
        self.entries.iter().filter(|entry| self.release.is_none() || entry.evidence.is_some())
    }
}

/// The findings with this name or this ticket. Several cores can have a finding of one name.
fn find<'a>(asked: &str, sections: &'a [Section]) -> Result<Vec<(&'a Section, &'a FindingEntry)>, String> {
    let all = sections.iter().flat_map(|section| section.entries.iter().map(move |entry| (section, entry)));
    let has_ticket = |entry: &FindingEntry| {
        let mut tickets = entry.ticket.iter().flat_map(|tickets| tickets.split(", "));
        tickets.any(|ticket| ticket.eq_ignore_ascii_case(asked))
    };
    let found = Vec::from_iter(all.clone().filter(|(_, entry)| entry.name == asked || has_ticket(entry)));
    if !found.is_empty() {
        return Ok(found);
    }
    let names = Vec::from_iter(all.map(|(_, entry)| entry.name.as_str()));
    let of_core = if let [section] = sections { format!(" of {}", section.title) } else { String::new() };
    let hint = match nearest(asked, &names) {
        Some(near) => format!("did you mean {near}?"),
        None => {
            "expected a name or a ticket. For a release, give an option such as --core kafka-server:4.1.2".to_owned()
        }
    };
    Err(format!("no finding{of_core} is called \"{}\"; {hint}", plain::line(asked)))
}

fn say_json(entries: &[&FindingEntry]) -> Result<(), Unwritten> {
    say_lines(schema::pretty(&BTreeMap::from([("findings", entries)])))
}

fn say_sections(sections: &[Section]) -> Result<(), Unwritten> {
    if sections.iter().flat_map(Section::affecting).next().is_some() {
        say_lines(LEGEND)?;
    }
    for section in sections {
        let count = section.affecting().count();
        let order = if count > 1 { ", gravest first" } else { "" };
        say(format_args!("{}: {}{order}", section.title, counted(count, "known finding")))?;
        say("")?;
        section.affecting().try_for_each(say_entry)?;
    }
    Ok(())
}

fn say_entry(entry: &FindingEntry) -> Result<(), Unwritten> {
    let releases = entry.evidence.map_or(entry.releases_in_words.affected.as_str(), |evidence| evidence.word());
    let labels = [entry.component.map(Component::words), Some(releases), entry.ticket.as_deref()];
    say_folded(format_args!("{} ({})", entry.name, Vec::from_iter(labels.into_iter().flatten()).join("; ")))?;
    say_field("harm", Some(&entry.harm))?;
    say_field("conditions", entry.conditions.as_ref())?;
    say_field("releases", entry.releases_in_words.note.as_ref())?;
    say_advice(entry.advice.as_ref())?;
    say("")
}

fn say_record(entry: &FindingEntry, section: &Section) -> Result<(), Unwritten> {
    let component = entry.component.map_or(String::new(), |component| format!(", {}", component.words()));
    say(format_args!("{} ({}{component})", entry.name, entry.core))?;
    if section.release.is_some() {
        let state = entry.evidence.map_or("not affected".to_owned(), |it| format!("affected ({})", it.word()));
        say_field(&section.title, Some(&state))?;
    }
    say_field("harm", Some(&entry.harm))?;
    say_field("cause", Some(&entry.about))?;
    say_field("further symptom of", entry.same_cause_as.as_ref())?;
    say_field("conditions", entry.conditions.as_ref())?;
    say_advice(entry.advice.as_ref())?;
    let ReleaseWords { affected, inferred, note, read, run } = &entry.releases_in_words;
    for (label, releases) in [("affected", affected), ("  run", run), ("  read", read), ("  inferred", inferred)] {
        say_field(label, Some(releases).filter(|releases| !releases.is_empty()))?;
    }
    say_field("  note", note.as_ref())?;
    say_field("remark", entry.remark.as_ref())?;
    say_field("shown on real servers", entry.real_servers.as_ref())?;
    say_field("seen first by", Some(&entry.credit))?;
    say_field("ticket", Some(&entry.ticket.clone().unwrap_or_else(|| "none found".to_owned())))?;
    say_field("in the simulator", Some(&handling(entry)))?;
    if let Some(command) = &entry.reproduce {
        if entry.evidence.is_some_and(|evidence| evidence != Evidence::Run) {
            say_folded(format_args!(
                "  No run of {} is recorded, so the command may name another release.",
                section.title
            ))?;
        }
        say(format_args!("reproduce: {command}"))?;
    }
    entry.write_test.iter().try_for_each(|command| say(format_args!("test and fix: {command}")))
}

fn handling(entry: &FindingEntry) -> String {
    const KNOWN: &str = "A sweep counts the finding as KNOWN, and --known none shows the harm.";
    match (&entry.workaround, entry.workaround_effect) {
        _ if entry.fails_runs => "The finding has no workaround, so a run that meets it fails.".to_owned(),
        (None, _) => format!("The finding has no workaround, so its property is waived. {KNOWN}"),
        (Some(flag), Some(CureEffect::Excuses)) => format!("The workaround +{flag} only excuses the harm. {KNOWN}"),
        (Some(flag), _) => format!("The workaround +{flag} avoids the harm. {KNOWN}"),
    }
}

fn say_advice(advice: Option<&AdviceEntry>) -> Result<(), Unwritten> {
    let Some(AdviceEntry { text, trial, tried }) = advice else { return say("  advice: none known") };
    let label = match tried {
        Tried::Yes => "advice (tried)",
        Tried::InPart => "advice (tried in part)",
        Tried::No => "advice (untried)",
    };
    say_field(label, Some(text))?;
    say_field("trial", trial.as_ref())
}

fn say_field(label: &str, value: Option<&String>) -> Result<(), Unwritten> {
    value.map_or(Ok(()), |value| say_folded(format_args!("  {label}: {value}")))
}

const LEGEND: &str = "\
`kraftbed list findings NAME` prints the whole record of a finding, with the command that reproduces it.
  run       A test or a simulation has shown the defect in the release.
  read      The source of the release has the cause.
  inferred  The release was not examined, and no fix is known.
An untried advice only follows from the cause. The maintainers have confirmed none of kraftbed's own reports.
";
