//! [`Purpose`]: the kinds of file that commands write, and how the first bytes of a file show its kind.
//!
//! A mark also fits the files of all earlier releases, so that a repeated command replaces them.

use regex_lite::Regex;

/// A kind of file. A command replaces a file only by another one of the same kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    JunitReport,
    /// `sweep.json`, and its copies.
    SweepResult,
    /// `tests.json`, and its copies.
    TestsResult,
    /// The page of scenarios or of tests. `merge` writes both to one default folder.
    SweepPage,
    /// The page of a run or of a history.
    RunPage,
    Comparison,
    BenchResult,
    BenchPage,
    /// In any format of `export`.
    Export,
    SmallerScenario,
    /// `why.json`.
    DecisiveEvents,
    /// The delays of one run of a JUnit test.
    TestRun,
    History,
    CoverageSummary,
    ManualPage,
}

impl Purpose {
    /// Whether kraftbed has written a file that begins with this text for this purpose.
    pub fn fits(self, beginning: &str) -> bool {
        let fits = |mark: &&str| Regex::new(mark).expect("invariant: the marks are valid").is_match(beginning);
        self.marks().iter().any(fits)
    }

    /// Its name in an error.
    pub fn words(self) -> &'static str {
        match self {
            Purpose::JunitReport => "JUnit report",
            Purpose::SweepResult => "result of a sweep",
            Purpose::TestsResult => "result of `junit`",
            Purpose::SweepPage => "page of a sweep",
            Purpose::RunPage => "page of `report`",
            Purpose::Comparison => "page of `compare`",
            Purpose::BenchResult => "result of `bench`",
            Purpose::BenchPage => "page of `bench`",
            Purpose::Export => "file of `export`",
            Purpose::SmallerScenario => "scenario of `shrink`",
            Purpose::DecisiveEvents => "result of `why`",
            Purpose::TestRun => "run of `junit`",
            Purpose::History => "history",
            Purpose::CoverageSummary => "summary of coverage",
            Purpose::ManualPage => "manual page",
        }
    }

    fn marks(self) -> &'static [&'static str] {
        match self {
            Purpose::JunitReport => {
                &[r#"^<\?xml version="1.0" encoding="UTF-8"\?>\s<testsuites name="kraftbed" tests="#]
            }
            Purpose::SweepResult => &[r#"^\{\s*"version": ?\d+,\s*"kraftbed": ?"[^"]*",\s*"(commit|program)":"#],
            Purpose::TestsResult => &[
                r#"^\{\s*"verdict": ?"\w+",\s*"counts": ?\{[^}]*\},\s*"digest": ?"0x"#,
                r#"^\{\s*"version": ?\d+,\s*"kraftbed": ?"[^"]*",\s*"sweep":"#,
            ],
            Purpose::SweepPage => {
                &[r"^<!doctype html>\n(<.*\n)*<title>kraftbed: (a sweep|JUnit tests)</title>\n<style>"]
            }
            Purpose::RunPage => {
                &[r"^<!DOCTYPE html>\n(<.*\n)*<meta .*default-src 'none'.*\n(<.*\n)*<title>[^<]* – kraftbed</title>"]
            }
            Purpose::Comparison => &[r"^<!doctype html>\n(<.*\n)*<title>kraftbed: a comparison</title>\n<style>"],
            Purpose::BenchResult => &[r#"^\x{feff}?\{\s*"(disk|floor)": ?\["#],
            Purpose::BenchPage => &[r"^<!doctype html>\n(<.*\n)*<title>kraftbed: a benchmark</title>\n<style>"],
            Purpose::Export => &[
                r#"^\{"displayTimeUnit":"ms","traceEvents":\[\n(\{"ph":"M",.*"name":"(n\d+|c\d+|world)"|\n\]\})"#,
                r"^\(\?<event>\.\*\)\\n\(\?<host>.*\n\n(.*\n(n\d+|c\d+|world) \{|$)",
                r#"^(\d+\.\d+s|\d+ earlier events) .*\n(n\d+|c\d+|world) \{""#,
                r"^\{:index 0, :time 0, :type :info, :process :nemesis, :f :kraftbed-history,",
                r#"^\{"version":1,"unit":"ns","events":\["#,
            ],
            Purpose::SmallerScenario => &[r#"^\{\s*"about": "The violation of .* with seed \d+, made smaller\.""#],
            Purpose::DecisiveEvents => &[r#"^\{\s*"chances": ?\["#],
            Purpose::TestRun => &[r#"^\{"version":\d+,"subject":\{"source":"#],
            Purpose::History => &[r#"^\{"kraftbed_history":"#],
            Purpose::CoverageSummary => &[r"^coverage of .*: (\d+\.\d%, \d+ of |not measured yet\n)"],
            Purpose::ManualPage => &[r"^\.ie .*\n\.el .*\n\.TH kraftbed[a-z-]* 1 "],
        }
    }
}

/// Each mark lies within so many bytes. A title can have a path, and a page's policy comes before the title.
pub(super) const MARK_BYTES_MAX: u64 = 32 << 10;
