//! The records of all findings of a shipped core, over all of its releases.
//!
//! A run needs the list of one version. An operator needs each finding once, with the releases that have it, also if the finding
//! has no workaround. Whole Kafka contains the Raft client, so its catalog also has the findings of the core `kafka`.

use crate::adapters::lists::{self, ShippedList, Version};
use crate::adapters::shipped::{Adapter, KafkaPart, Shipped};
use crate::campaign::known::assessment::{Assessment, Evidence, UnhandledFinding};
use crate::campaign::known::reading::parse;
use crate::campaign::known::{FindingList, ListedFinding};
use crate::sort::Sort;

/// The findings of a core.
pub(crate) struct Catalog {
    /// The releases that the records are about, the oldest first.
    pub releases: Vec<String>,
    /// The gravest first.
    pub records: Vec<Record>,
}

/// All that is known of one finding.
#[derive(Clone)]
pub(crate) struct Record {
    /// The core whose list has the assessment.
    pub core: &'static Shipped,
    pub name: String,
    pub about: String,
    pub ticket: Option<String>,
    pub assessment: Assessment,
    pub handling: Handling,
    /// The releases of the catalog that have the finding, the oldest first.
    pub affected: Vec<String>,
}

/// The way in which runs treat a finding.
#[derive(Clone)]
pub(crate) enum Handling {
    /// Runs recognise the finding, and do not fail for it.
    Known(Box<ListedFinding>),
    /// A run that meets the finding fails.
    Unhandled(Box<UnhandledFinding>),
}

impl Catalog {
    /// Reads the shipped lists of the core.
    pub fn of(core: &'static Shipped) -> Result<Catalog, String> {
        let mut catalog = Catalog::of_own_lists(core)?;
        if core.adapter == Adapter::Kafka(KafkaPart::Server) {
            catalog.records.extend(Catalog::of_own_lists(KafkaPart::RaftClient.core())?.records);
        }
        catalog.records.sort_stable_by_key(|record| record.assessment.rank);
        Ok(catalog)
    }

    fn of_own_lists(core: &'static Shipped) -> Result<Catalog, String> {
        let mut files: Vec<(FindingList, Vec<String>)> = Vec::new();
        for shipped in lists::of_all_versions(core.name) {
            let file = parse(&shipped.path, shipped.text)?;
            let releases = releases_of(shipped, &file);
            files.push((file, releases));
        }
        let mut records: Vec<Record> = Vec::new();
        for record in files.iter().flat_map(|(file, _)| records_in(file, core)) {
            if records.iter().all(|other| other.name != record.name) {
                records.push(record);
            }
        }
        for record in &mut records {
            for (file, releases) in files.iter().filter(|(file, _)| has_entry(file, &record.name)) {
                let entry = file.findings.iter().find(|finding| finding.name == record.name);
                let versions = record.assessment.releases.affected.as_ref().or(entry.map(|entry| &entry.versions));
                let is_affected = |release: &&String| versions.is_none_or(|it| it.contain(Version::parse(release)));
                record.affected.extend(releases.iter().filter(is_affected).cloned());
            }
        }
        let releases = files.into_iter().flat_map(|(_, releases)| releases).collect();
        Ok(Catalog { releases, records })
    }

    /// The release whose findings hold for this one: itself, or else the nearest release of its series. `None` for a text
    /// that is no release, and for a series that was not examined.
    pub fn nearest_release(&self, asked: &str) -> Option<&String> {
        if let Some(exact) = self.releases.iter().find(|release| *release == asked) {
            return Some(exact);
        }
        let version = Version::parse(asked).filter(|version| version.to_string() == asked)?;
        let is_in_series =
            |release: &&String| Version::parse(release).is_some_and(|it| it.series() == version.series());
        let is_earlier = |release: &&String| Version::parse(release).is_some_and(|it| it <= version);
        let mut series = self.releases.iter().filter(is_in_series);
        series.clone().rfind(is_earlier).or_else(|| series.next())
    }

    /// Some of the releases in words, such as `3.9.1, 4.0.1 to 4.4.0`.
    pub fn words(&self, chosen: &[&String]) -> String {
        let ranges = self.releases.split(|release| !chosen.contains(&release));
        let words = ranges.filter(|range| !range.is_empty()).map(|range| match range {
            [first, _, .., last] => format!("{first} to {last}"),
            few => few.join(", "),
        });
        Vec::from_iter(words).join(", ")
    }
}

impl Record {
    /// The evidence for an affected release.
    pub fn evidence(&self, release: &str) -> Evidence {
        self.assessment.releases.evidence(release)
    }

    /// `None` if no run recognises the finding.
    pub fn listed(&self) -> Option<&ListedFinding> {
        match &self.handling {
            Handling::Known(finding) => Some(finding),
            Handling::Unhandled(_) => None,
        }
    }
}

/// The releases that one version's list stands for.
fn releases_of(shipped: &ShippedList, file: &FindingList) -> Vec<String> {
    let own = shipped.release();
    let series = |release: &str| Version::parse(release).map(Version::series);
    match file.releases.is_empty() {
        true => vec![own.to_owned()],
        false => file.releases.iter().filter(|release| series(release) == series(own)).cloned().collect(),
    }
}

fn has_entry(file: &FindingList, name: &str) -> bool {
    file.findings.iter().any(|finding| finding.name == name) || file.unhandled.iter().any(|it| it.name == name)
}

/// The records without their affected releases. An entry without an assessment has its record in another list.
fn records_in(file: &FindingList, core: &'static Shipped) -> Vec<Record> {
    let known = file.findings.iter().filter_map(|finding| {
        Some(Record {
            core,
            name: finding.name.clone(),
            about: finding.description(),
            ticket: finding.ticket.clone(),
            assessment: finding.assessment.clone()?,
            handling: Handling::Known(Box::new(finding.clone())),
            affected: Vec::new(),
        })
    });
    let unhandled = file.unhandled.iter().map(|finding| Record {
        core,
        name: finding.name.clone(),
        about: finding.about.clone(),
        ticket: finding.ticket.clone(),
        assessment: finding.assessment.clone(),
        handling: Handling::Unhandled(Box::new(finding.clone())),
        affected: Vec::new(),
    });
    known.chain(unhandled).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::adapters::shipped::SHIPPED;
    use crate::campaign::known::assessment::Group;

    #[test]
    fn each_entry_of_a_list_has_exactly_one_record() {
        for core in SHIPPED {
            let catalog = Catalog::of(core).expect("the shipped lists");
            let lists = FindingList::lists(None, core.name).expect("the shipped lists");
            for finding in lists.iter().flat_map(|list| &list.findings) {
                let records = catalog.records.iter().filter(|record| record.name == finding.name);
                assert_eq!(records.count(), 1, "{}: {}", core.name, finding.name);
            }
        }
    }

    #[test]
    fn evidence_is_only_for_affected_releases() {
        for part in [KafkaPart::RaftClient, KafkaPart::Server] {
            let catalog = Catalog::of(part.core()).expect("the shipped lists");
            for record in &catalog.records {
                let examined = catalog.releases.iter().filter(|release| record.evidence(release) != Evidence::Inferred);
                let examined = Vec::from_iter(examined.chain(&record.assessment.releases.run));
                assert!(!examined.is_empty(), "{}: no release was run or read", record.name);
                for release in examined {
                    assert!(record.affected.contains(release), "{}: {release} is not affected", record.name);
                }
            }
        }
    }

    #[test]
    fn a_record_of_kafka_has_the_keys_of_its_group() {
        for Record { name, assessment, ticket, .. } in Catalog::of(KafkaPart::Server.core()).expect("lists").records {
            let group = assessment.group.expect(&name);
            assert!(assessment.component.is_some(), "{name}");
            assert_eq!(assessment.backport_to.is_some(), group == Group::Backport, "{name}");
            assert_eq!(assessment.real_servers.is_some(), matches!(group, Group::Ticket | Group::Backport), "{name}");
            assert!(ticket.is_some() || group != Group::Reported, "{name}");
        }
    }

    #[test]
    fn an_unlisted_release_gets_the_findings_of_the_nearest_one() {
        let releases = ["3.9.1", "4.0.0", "4.0.1", "4.0.2", "4.1.1"].map(str::to_owned).to_vec();
        let catalog = Catalog { releases, records: Vec::new() };
        for (asked, nearest) in [("4.0.1", "4.0.1"), ("4.0.7", "4.0.2"), ("4.1.0", "4.1.1")] {
            assert_eq!(catalog.nearest_release(asked).expect(asked), nearest);
        }
        for other in ["3.8.1", "5.0.0", "4.0", "4.01", "4.0.1x", "7.9.0-ccs"] {
            assert_eq!(catalog.nearest_release(other), None, "{other}");
        }
        let words = |numbers: &[usize]| catalog.words(&Vec::from_iter(numbers.iter().map(|it| &catalog.releases[*it])));
        assert_eq!([words(&[0, 2, 3, 4]), words(&[0, 1, 3])], ["3.9.1, 4.0.1 to 4.1.1", "3.9.1, 4.0.0, 4.0.2"]);
    }
}
