//! A team's folder with scenarios, kept files and results, in which the real commands run.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;

use clap::Parser;
use serde_json::{Value, json};
use signal_hook::consts::SIGTERM;
use tempfile::TempDir;

use crate::campaign::Named;
use crate::campaign::attempts::MadeUpRuns;
use crate::campaign::store::stored::Stored;
use crate::cli::shared::signals::Interrupted;
use crate::cli::simulate::sweep_log::Caller;
use crate::cli::simulate::verdict_laws::code::Code;
use crate::cli::simulate::{merge, sweep};
use crate::outcome::Exit;

/// The folder. In the words of a command, `@NAME` is a path in it.
pub(super) struct Project {
    folder: TempDir,
    stored: Stored,
    /// A sweep gets SIGTERM during its first run of this seed or a later one.
    pub signal_at_seed: Option<u64>,
}

#[derive(Parser)]
#[command(no_binary_name = true)]
struct Line<Arguments: clap::Args> {
    #[command(flatten)]
    arguments: Arguments,
}

impl Project {
    /// A project with the ordinary scenario [`ORDINARY`].
    pub fn new() -> Project {
        let project = Project { stored: Stored::SCENARIOS, ..Project::of_tests() };
        fs::create_dir(project.path("all")).expect("a folder");
        project.add_scenario("ordinary", ORDINARY);
        project
    }

    /// A project for `kraftbed junit`.
    pub fn of_tests() -> Project {
        Project { folder: TempDir::new().expect("a folder"), stored: Stored::TESTS, signal_at_seed: None }
    }

    /// The scenario has this number in the model of the code.
    pub fn add_scenario(&self, name: &str, number: u64) {
        self.write(&format!("all/{name}.json"), &scenario(number));
    }

    /// Adds the scenario [`SCRIPTED`], which has one step, with this value of `expect`.
    pub fn add_scripted(&self, expect: Value) {
        let mut file = scenario(SCRIPTED);
        (file["steps"], file["expect"]) = (json!([{"at": "1s", "do": {"kill": "leader"}}]), expect);
        self.write("all/scripted.json", &file);
    }

    /// Adds the kept file [`KEPT`].
    pub fn keep(&self, runs: u64) {
        self.keep_as("kept", KEPT, runs);
    }

    /// Adds a kept file that has this number in the model of the code.
    pub fn keep_as(&self, name: &str, number: u64, runs: u64) {
        let mut file = scenario(number);
        file["kept"] = json!({"failure": "acked_writes_survive", "failed": 40, "tried": 50, "runs": runs});
        self.write(&format!("all/{name}.json"), &file);
    }

    pub fn write(&self, file: &str, content: &Value) {
        fs::write(self.path(file), content.to_string()).expect("a file");
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Sweeps all scenarios, and writes the result to the folder `out`.
    pub fn sweep(&self, code: &Code, flags: &str, out: &str) -> Exit {
        println!("with {code:?}");
        let mut arguments: sweep::Arguments = self.parse(&format!("@all --library @all --jobs 1 --quiet {flags}"), out);
        let interrupted = Interrupted::default();
        let (code, signal, signal_at_seed) = (code.clone(), interrupted.clone(), self.signal_at_seed);
        arguments.made_up = Some(MadeUpRuns(Arc::new(move |named: &Named, seed| {
            if signal_at_seed.is_some_and(|first| seed >= first) {
                signal.note(SIGTERM);
            }
            let number = named.scenario.about().parse().expect("a number");
            let mut outcome = code.outcome((number, seed), named.scenario.waived());
            let missed = if number == SCRIPTED { code.missed_steps((number, seed)) } else { Vec::new() };
            outcome.doubt_expectations(&named.scenario.plan(seed, &named.name), &missed);
            (outcome, missed)
        })));
        let ended = sweep::run_for(Caller::User, &arguments, &interrupted);
        self.checked(ended.inspect_err(|error| println!("{error}")).unwrap_or(Exit::Usage), out)
    }

    /// Sweeps each of so many shares, and returns their folders as words for [`Project::merge`].
    pub fn sweep_shards(&self, code: &Code, flags: &str, shares: u64) -> String {
        let shard = |share| {
            self.sweep(code, &format!("{flags} --partition slice:{share}/{shares}"), &format!("shard{share}"));
            format!(" @shard{share}")
        };
        (1..=shares).rev().map(shard).collect()
    }

    pub fn merge(&self, words: &str, out: &str) -> Exit {
        let ended = merge::run(&self.parse(words, out));
        self.checked(ended.inspect_err(|error| println!("{error}")).unwrap_or(Exit::Usage), out)
    }

    /// The `sweep.json` or `tests.json` of this folder; null if there is none.
    pub fn result(&self, folder: &str) -> Value {
        let text = fs::read_to_string(self.path(folder).join(self.stored.file));
        text.map_or(Value::Null, |text| text.parse().expect("JSON"))
    }

    /// The seeds that the result in this folder has run of the scenario with this name.
    pub fn seeds_of(&self, folder: &str, name: &str) -> Vec<u64> {
        let (result, path) = (self.result(folder), self.path(&format!("all/{name}.json")));
        let runs =
            result["runs"].as_array().expect("runs").iter().filter(|run| run["scenario"].as_str() == path.to_str());
        runs.map(|run| run["seed"].as_u64().expect("a seed")).collect()
    }

    /// The JUnit report of the command that wrote this folder.
    pub fn report(&self, folder: &str) -> String {
        fs::read_to_string(self.path(&format!("{folder}.xml"))).unwrap_or_default()
    }

    /// The arguments of a command that writes to the folder `out`.
    pub fn parse<Arguments: clap::Args>(&self, words: &str, out: &str) -> Arguments {
        let line = format!("{words} --out @{out} --junit @{out}.xml");
        println!("$ {line}");
        let word = |word: &str| word.strip_prefix('@').map_or(PathBuf::from(word), |name| self.path(name));
        Line::try_parse_from(line.split_whitespace().map(word)).expect("valid arguments").arguments
    }

    /// After every command, each stored file says that it has passed only if the exit code does.
    pub fn checked(&self, exit: Exit, out: &str) -> Exit {
        let (result, report) = (self.result(out), self.report(out));
        let page = fs::read_to_string(self.path(out).join("index.html")).unwrap_or_default();
        let json_passes = result["verdict"] == "passed" || result["baseline"]["verdict"] == "passed";
        let page_passes = page.contains(r#"id="badge" class="good""#);
        let report_passes =
            report.contains("<testcase ") && !report.contains("<failure ") && !report.contains("<error ");
        let expected = [exit == Exit::Passed; 3];
        assert_eq!([json_passes, page_passes, report_passes], expected, "JSON, page and report after {exit:?}");
        exit
    }
}

fn scenario(number: u64) -> Value {
    json!({"about": number.to_string(), "version": 1, "voters": 1})
}

/// The numbers of the scenarios in the model of the code.
pub(super) const ORDINARY: u64 = 0;
pub(super) const KEPT: u64 = 1;
pub(super) const FURTHER: u64 = 2;
pub(super) const SCRIPTED: u64 = 3;
