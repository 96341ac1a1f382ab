//! The tables and counts of findings, the tickets' lines on releases and advice, and the rows of `Finding.java`.
//!
//! A finding has one short row, because `kraftbed list findings NAME` prints its whole record.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::Value;

use crate::generated::page::{Page, table};
use crate::program::{Desk, ROOT};
use crate::repository;

#[test]
fn the_page_of_findings_has_the_records() {
    let records = Record::all("page");
    let in_group = |group: &'static str, core: &'static str| {
        records.iter().filter(move |record| record.text("group") == group && record.text("core") == core)
    };
    let mut page = Page::read("src/cores/kafka/FINDINGS.md");
    page.set_block("counts", &counts(&records));
    for group in ["ticket", "backport"] {
        let heads = ["defect", "harm", "releases", "seen first by"];
        let rows = records.iter().filter(|record| record.text("group") == group).map(Record::row_with_ticket);
        page.set_block(group, &table(heads, rows));
    }
    let of_server = ["reported", "lesser"].map(|group| (group, SERVER));
    let of_raft = ["reported", "cosmetic", "symptom", "unusual_disks", "by_design", "undecided"].map(|it| (it, RAFT));
    let mut rows = records.iter().filter(|record| record.has_ticket()).count();
    for (group, core) in of_server.into_iter().chain(of_raft) {
        let heads = ["finding", "harm", "releases"];
        page.set_block(&format!("{group} in {core}"), &table(heads, in_group(group, core).map(Record::row)));
        rows += in_group(group, core).count();
    }
    assert_eq!(rows, records.len(), "each finding has a row");
    page.set_block("excused", &names(records.iter().filter(|record| record.text("workaround_effect") == "excuses")));
    page.set_block("without workaround", &names(records.iter().filter(|record| record.0["fails_runs"] == true)));
    page.finish();
}

/// A block is called `GROUP of CORE`. The group `defects` has the records without a group.
#[test]
fn the_guides_of_other_cores_have_their_records() {
    let records = Record::of_all_cores("guides");
    let is_included = |record: &Record| {
        let is_original = |other: &Record| other.text("core") == "hashicorp" && other.0["name"] == record.0["name"];
        record.text("core") == "hashicorp-stores" && records.iter().any(is_original)
    };
    for path in ["src/cores/hashicorp/README.md", "src/cores/etcd-server/README.md"] {
        let mut page = Page::read(path);
        for block in page.blocks() {
            let (group, core) = block.split_once(" of ").expect(&block);
            let is_chosen = |record: &&Record| {
                let is_own_cause = !is_included(record) && record.0["same_cause_as"].is_null();
                record.text("core") == core && record.0["group"].as_str().unwrap_or("defects") == group && is_own_cause
            };
            let rows = records.iter().filter(is_chosen).map(Record::row_of_guide);
            page.set_block(&block, &table(["finding", "harm", "seen in", "seen first by"], rows));
        }
        page.finish();
    }
}

#[test]
fn the_readme_has_the_counts_and_the_gravest_harms() {
    let records = Record::all("readme");
    let counted = Vec::from_iter(records.iter().filter(|record| record.is_counted()));
    let harm = |record: &&Record| format!("- {}: {}\n", record.releases("affected"), record.text("harm"));
    let summary = format!(
        "Work with kraftbed found [**{} defects** in Kafka](src/cores/kafka/FINDINGS.md) 4.3.1, each with a JUnit test and a \
         fix. Other people described {} of them first. The three gravest:\n{}",
        counted.len(),
        counted.iter().filter(|record| record.is_credited_to_others()).count(),
        String::from_iter(counted.iter().take(3).map(harm)),
    );
    let mut page = Page::read("README.md");
    page.set_block("findings", &summary);
    page.finish();
}

#[test]
fn each_ticket_has_the_releases_and_the_advice_of_its_record() {
    let mut paths = BTreeSet::new();
    for record in Record::all("tickets").iter().filter(|record| record.has_ticket()) {
        let path = format!("src/cores/{}", record.ticket_path());
        let mut page = Page::read(&path);
        page.set_line(&format!("`{}`, ", record.text("name")), &format!("in {}.", record.releases("affected")));
        page.set_line("- **Releases.** ", &record.evidence_for_ticket());
        page.set_line("- **How to avoid it.** ", &record.advice_for_ticket());
        page.finish();
        paths.insert(Path::new(ROOT).join(path));
    }
    for core in [SERVER, RAFT] {
        let folder = Path::new(ROOT).join(format!("src/cores/{core}/defects/tickets"));
        for file in folder.read_dir().expect("a folder").map(|entry| entry.expect("a file").path()) {
            assert!(paths.contains(&file), "{} has no record in the group ticket or backport", file.display());
        }
    }
}

#[test]
fn the_adapter_of_whole_kafka_declares_the_workarounds_of_its_list() {
    let list: Value = repository::read("src/cores/kafka-server/known/all.json").parse().expect("JSON");
    let row = |finding: &Value| {
        let name = finding["name"].as_str().expect("a name").to_uppercase();
        format!("    {name}({})", finding["cure"])
    };
    let rows = BTreeSet::from_iter(list["findings"].as_array().expect("the findings").iter().map(row));
    let mut class = Page::read("src/kits/kafka-common/java/kraftbed/kafka/common/findings/Finding.java");
    class.set_between("public enum Finding {\n", ";\n", &Vec::from_iter(rows).join(",\n"));
    class.finish();
}

fn counts(records: &[Record]) -> String {
    let counted = Vec::from_iter(records.iter().filter(|record| record.is_counted()));
    let in_core = |core: &str| counted.iter().filter(|record| record.text("core") == core).count();
    let by_others = counted.iter().filter(|record| record.is_credited_to_others()).count();
    format!(
        "Work with kraftbed found **{} defects** in Kafka 4.3.1: {} in brokers, controller and clients, and {} in the Raft \
         client. Other people described {by_others} of the defects first, wholly or in part. With the findings that are not \
         counted, this page has {} findings.",
        counted.len(),
        in_core(SERVER),
        in_core(RAFT),
        records.len()
    )
}

fn names<'a>(records: impl Iterator<Item = &'a Record>) -> String {
    Vec::from_iter(records.map(|record| format!("`{}`", record.text("name")))).join(", ")
}

/// An entry of `list findings`.
struct Record(Value);

impl Record {
    /// Those of Kafka in all releases, the gravest first.
    fn all(test: &str) -> Vec<Record> {
        Record::of_all_cores(test).into_iter().filter(|record| [SERVER, RAFT].contains(&record.text("core"))).collect()
    }

    fn of_all_cores(test: &str) -> Vec<Record> {
        let listed = Desk::new(&format!("generated/{test}")).json(&["list", "findings"], 0);
        listed["findings"].as_array().expect("a list").iter().cloned().map(Record).collect()
    }

    /// Empty for null.
    fn text(&self, key: &str) -> &str {
        self.0[key].as_str().unwrap_or_default()
    }

    fn releases(&self, key: &str) -> &str {
        self.0["releases_in_words"][key].as_str().unwrap_or_default()
    }

    fn is_counted(&self) -> bool {
        self.text("group") == "ticket"
    }

    fn has_ticket(&self) -> bool {
        self.is_counted() || self.text("group") == "backport"
    }

    fn is_credited_to_others(&self) -> bool {
        self.text("credit") != "kraftbed"
    }

    /// From `src/cores`.
    fn ticket_path(&self) -> String {
        format!("{}/defects/tickets/{}.md", self.text("core"), self.text("name"))
    }

    fn row_with_ticket(&self) -> [String; 4] {
        let link = format!("[`{}`](../{})", self.text("name"), self.ticket_path());
        [link, self.text("harm").to_owned(), self.releases_for_table(), self.text("credit").to_owned()]
    }

    fn row(&self) -> [String; 3] {
        let credit = if self.is_credited_to_others() { format!(", {}", self.text("credit")) } else { String::new() };
        let cause = self.0["same_cause_as"].as_str().map(|name| format!("A further symptom of `{name}`."));
        let first_sentence = self.text("harm").split_inclusive(". ").next().unwrap_or_default().trim_end();
        let harm = sentences([first_sentence, &cause.unwrap_or_default()]);
        [format!("`{}`{credit}", self.text("name")), harm, self.releases_for_table()]
    }

    fn row_of_guide(&self) -> [String; 4] {
        let [harm, credit] = ["harm", "credit"].map(|key| self.text(key).to_owned());
        [format!("`{}`", self.text("name")), harm, self.releases("run").to_owned(), credit]
    }

    fn releases_for_table(&self) -> String {
        let clients = if self.text("component") == "client" { "clients " } else { "" };
        format!("{clients}{}", self.releases("affected"))
    }

    fn extent_of_trial(&self) -> &'static str {
        if self.0["advice"]["tried"] == "in_part" { " in part" } else { "" }
    }

    fn evidence_for_ticket(&self) -> String {
        let parts = [
            ("run", "A test or a simulation has shown the defect in"),
            ("read", "By the source, the cause is in"),
            ("inferred", "The defect is only inferred for"),
        ];
        let sentence = |(key, words): (&str, &str)| match self.releases(key) {
            "" => String::new(),
            releases => format!("{words} {releases}."),
        };
        let [run, read, inferred] = parts.map(sentence);
        sentences([&run, &read, &inferred, self.releases("note")])
    }

    fn advice_for_ticket(&self) -> String {
        let advice = &self.0["advice"];
        match (advice["text"].as_str(), advice["trial"].as_str()) {
            (Some(text), Some(trial)) => format!("{text} *This advice was tried{}.* {trial}", self.extent_of_trial()),
            (Some(text), None) => format!("{text} *This advice is untried.*"),
            (None, _) => "No way is known.".to_owned(),
        }
    }
}

fn sentences<const COUNT: usize>(texts: [&str; COUNT]) -> String {
    Vec::from_iter(texts.into_iter().filter(|text| !text.is_empty())).join(" ")
}

const SERVER: &str = "kafka-server";

const RAFT: &str = "kafka";
