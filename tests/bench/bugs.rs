//! Runs the default sweep with each bug of `tests/bugs`, until the bug is found.
//!
//! A failure counts only if the same run passes without the bug. The seeds are fixed.
#![expect(clippy::disallowed_methods, reason = "a benchmark writes files and starts programs")]

#[path = "../bugs/mod.rs"]
mod bugs;

use std::process::{Command, ExitCode};

use clap::Parser;
use serde_json::Value;

use bugs::inject::{Build, Injector};
use bugs::{List, Source};

#[derive(Parser)]
struct Options {
    /// Try only the bugs that have one of these texts in `SET/LIST: NAME`.
    texts: Vec<String>,
    /// The runs of each sweep, in place of those in the lists.
    #[arg(long)]
    seeds: Option<u64>,
    /// Only check that each edit fits its source.
    #[arg(long)]
    check: bool,
    /// cargo passes it.
    #[arg(long, hide = true)]
    bench: bool,
}

fn main() -> ExitCode {
    let Options { texts, seeds, check, .. } = Options::parse();
    let is_wanted = |name: String| texts.is_empty() || texts.iter().any(|text| name.contains(text));
    let (mut tried, mut missed) = (0, Vec::new());
    for list in bugs::lists() {
        let wanted = Vec::from_iter(list.bugs.iter().filter(|(name, _)| is_wanted(format!("{}: {name}", list.name))));
        let (injector, mut caught) = (Injector::new(&list), 0);
        for &(name, bug) in &wanted {
            tried += 1;
            let runs = seeds.or(bug.runs).or(list.runs).unwrap_or(1000);
            if check {
                bug.core.is_none().then(|| injector.edited("check", &[name]));
                continue;
            }
            match sweep(&injector, &list, name, runs) {
                Ok(found) => {
                    println!("caught    {name}: {found}");
                    caught += 1;
                }
                Err(made) => {
                    println!("survived  {name}: {made} runs. {}", bug.harm.as_deref().unwrap_or_default());
                    missed.extend((bug.finding.is_some() || !bug.properties.is_empty()).then(|| name.clone()));
                }
            }
        }
        if !check && !wanted.is_empty() {
            println!("{}: sweeps catch {caught} of {}", list.name, wanted.len());
        }
    }
    match (tried, missed.len()) {
        (0, _) => {
            println!("FAILED: no bug has one of {texts:?} in its name; expected a text such as `real/` or `vote`")
        }
        (_, 0) => println!("PASSED: {tried} {}", if check { "checked" } else { "tried" }),
        _ => println!("FAILED: default sweeps miss {}", missed.join(", ")),
    }
    ExitCode::from(u8::from(tried == 0 || !missed.is_empty()))
}

/// Says how the sweep found the bug, or else how many runs it made.
fn sweep(injector: &Injector<'_>, list: &List, name: &str, runs: u64) -> Result<String, u64> {
    let call = |build: Build, words: &str| {
        let (mut command, core) = match build {
            Build::Node(program) => (Command::new(program), None),
            Build::Core(core) => (Command::new(env!("CARGO_BIN_EXE_kraftbed")), Some(core)),
        };
        command.args(words.split(' ')).args(core.map(|it| format!("--core={it} {}", list.settings).trim().to_owned()));
        if matches!(list.source, Some(Source::Module(_) | Source::Modules(_))) {
            // A program for each bug would fill the user's cache.
            command.env("XDG_CACHE_HOME", &injector.folder);
        }
        command.current_dir(&injector.folder).output().expect("kraftbed starts")
    };
    let (bug, slices, mut made) = (&list.bugs[name], list.slices.unwrap_or(1).min(runs), 0);
    let mut sweeps = Vec::from_iter((1..=slices).rev().map(|slice| (slice, 1)));
    while let Some((slice, failures_max)) = sweeps.pop() {
        let flags = format!("--seed-base 1 --max-fail {failures_max} --check-determinism 0 --output json");
        let words = format!("sweep --seeds {runs} --partition slice:{slice}/{slices} {flags}");
        let output = call(injector.with_bug(name), &words);
        let told: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        let errors = String::from_utf8_lossy(&output.stderr);
        let so_far =
            made + told["runs"].as_u64().unwrap_or_else(|| panic!("{name}: the sweep did not run: {errors}{told}"));
        let (results, key) = if bug.finding.is_some() { ("known", "name") } else { ("failures", "signature") };
        for found in told[results].as_array().into_iter().flatten() {
            let [what, property, scenario] = [key, "property", "scenario"].map(|key| found[key].as_str().unwrap_or(""));
            let seen = format!("{what} in {scenario}, seed {}, within {so_far} runs", found["seed"]);
            let replay = format!("run {scenario} --seed {}", found["seed"]);
            let is_expected = bug.properties.is_empty() || bug.properties.iter().any(|it| it == property);
            match &bug.finding {
                Some(finding) if finding == what => return Ok(seen),
                Some(_) => {}
                None if is_expected && call(injector.without_bug(), &replay).status.success() => return Ok(seen),
                None => println!("          {name} does not explain {seen}"),
            }
        }
        // A failure with another cause must not cost the bug the rest of its slice.
        if failures_max < runs && told["failed"] != 0 {
            sweeps.push((slice, runs));
        } else {
            made = so_far;
        }
    }
    Err(made)
}
