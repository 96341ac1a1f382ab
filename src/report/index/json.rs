//! `sweep.json`: an index as a file, a run a line, and back.
//!
//! [`SweepFile`] is the schema. A new key keeps the version; a key that is removed or changes
//! its meaning raises it. The file also has sums that can be counted from the runs, for readers that only need them. kraftbed
//! counts them again when it reads the file, and refuses it if they differ.

use std::io::Result as IoResult;
use std::io::Write;
use std::time::Duration;

use serde::Serialize;
use serde_json::Value;
use serde_json::ser::{Formatter, Serializer};

use crate::check::{self, is_liveness};
use crate::outcome::Exit;
use crate::outcome::core_build::StoredBuilds;
use crate::report::availability::table::Table;
use crate::report::index::baseline::Comparison;
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::index::{
    Failure, FailureGroup, Index, Nondeterminism, Run, RunFailure, Shard, SweepOrigin, Swept, Totals,
};
use crate::report::schema::read::{Misfit, read as read_as};
use crate::report::schema::sweep::{
    FailureLine, NondeterminismLine, RunLine, ScenarioLine, ShardLine, SweepFile, SweepIndex,
};
use crate::report::schema::{Hexadecimal, details_of, facts_of, kind_of};
use crate::report::stored;
use crate::sort::IntoMap;

/// The version of the schema.
pub const VERSION: u64 = 1;

/// The text of the file of an index that is judged alone.
pub fn write(index: &Index) -> String {
    file_text(index, None, index.exit())
}

/// The text of the file, with the comparison with a baseline and the exit code of the command.
pub(crate) fn file_text(index: &Index, comparison: Option<&Comparison>, exit: Exit) -> String {
    let mut out = Vec::new();
    let mut serializer = Serializer::with_formatter(&mut out, Lines::default());
    let cannot_apply = check::inapplicable(&index.maker.unjudged, index.evidence());
    let mut runs_and_sums = written(index);
    // A signal or `--complete` can fail a command all of whose runs have passed.
    if index.exit() == Exit::Passed {
        runs_and_sums.verdict = exit.word().to_owned();
    }
    let file = SweepFile {
        index: runs_and_sums,
        flags: &index.flags,
        for_merge: &index.for_merge,
        builds: StoredBuilds { core_builds: index.builds.clone(), cannot_apply },
        warnings: &index.warnings,
        kept: &index.kept,
        mildest: &index.mildest,
        scenarios_run: ScenariosRun::of(index),
        availability: Table::of(index),
        baseline: comparison.map(|comparison| &comparison.report),
    };
    file.serialize(&mut serializer).expect("invariant: names are keys, and a vector takes all bytes");
    out.push(b'\n');
    String::from_utf8(out).expect("invariant: JSON is written in UTF-8")
}

fn written(index: &Index) -> SweepIndex {
    let maker = &index.maker;
    SweepIndex {
        version: VERSION,
        kraftbed: maker.version.clone(),
        commit: maker.commit.clone(),
        program: Hexadecimal(maker.program),
        plants: maker.plants.clone(),
        events_max: maker.events_max,
        known_file: maker.known_file.clone(),
        verdict: index.exit().word().to_owned(),
        digest: Hexadecimal(index.digest()),
        partial: index.is_partial(),
        joined: index.is_joined,
        missing_shares: index.missing_shares(),
        runs_made: index.runs.len(),
        passed: index.count(Exit::Passed),
        failed: index.failed(),
        as_expected: index.caught(),
        undecided: index.undecided(),
        events: index.runs.iter().fold(0u64, |sum, run| sum.saturating_add(run.events)),
        messages: index.totals.messages,
        operations: index.totals.operations,
        virtual_ns: u64::try_from(index.totals.virtual_time.as_nanos()).unwrap_or(u64::MAX),
        shards: index.shards.iter().map(shard).collect(),
        scenarios: index.scenarios.iter().map(scenario).collect(),
        failures: index.ways().into_iter().map(|way| failure(index, way)).collect(),
        nondeterminism: index.nondeterminism.iter().map(nondeterminism).collect(),
        faults: index.faults.clone(),
        fault_pairs: index.pairs.iter().map(|((one, other), runs)| (one.clone(), other.clone(), *runs)).collect(),
        exercised: index.exercised.clone(),
        expected: index.expected.iter().cloned().collect(),
        never_exercised: index.never_exercised().into_iter().map(str::to_owned).collect(),
        runs: index.runs.iter().map(|made| run(index, made)).collect(),
        core: maker.core.clone(),
        unjudged: maker.unjudged.clone(),
        known: index.known_findings(),
    }
}

fn shard(shard: &Shard) -> ShardLine {
    ShardLine {
        interrupted: shard.is_interrupted,
        partial: shard.is_partial,
        partition: format!("slice:{}/{}", shard.partition.0, shard.partition.1),
        seed_base: shard.seed_base,
        seeds: shard.seeds,
        wall_ms: u64::try_from(shard.wall.as_millis()).unwrap_or(u64::MAX),
    }
}

fn scenario(swept: &Swept) -> ScenarioLine {
    ScenarioLine {
        covers_within: swept.covers_within,
        hash: Hexadecimal(swept.hash),
        name: swept.name.clone(),
        path: swept.path.clone(),
        pinned: swept.is_pinned,
        violates: swept.expects.as_ref().map(|(property, _)| property.clone()),
        within_seeds: swept.expects.as_ref().map(|(_, within)| *within),
    }
}

fn failure(index: &Index, way: FailureGroup<'_>) -> FailureLine {
    let signature = way.trouble.signature.clone().unwrap_or_default();
    let Failure { causes, folder } = index.failures.get(&signature).cloned().unwrap_or_default();
    FailureLine {
        as_expected: way.is_as_expected,
        causes,
        count: way.count,
        facts: facts_of(way.trouble.details.as_ref()),
        folder,
        kind: kind_of(way.trouble.details.as_ref()),
        message: way.trouble.message.clone(),
        property: way.trouble.property.clone(),
        replay: way.trouble.replay.clone(),
        runs_of: way.runs_of.into_iter().map(|(name, runs)| (name.to_owned(), runs)).into_map(),
        scenario: index.scenarios[way.smallest.scenario].path.clone(),
        seed: way.smallest.seed,
        signature,
    }
}

fn nondeterminism(found: &Nondeterminism) -> NondeterminismLine {
    let (first, second) = found.digests;
    NondeterminismLine {
        digests: [Hexadecimal(first), Hexadecimal(second)],
        scenario: found.scenario.clone(),
        seed: found.seed,
    }
}

fn run(index: &Index, run: &Run) -> RunLine {
    let trouble = run.trouble.as_deref();
    let details = trouble.and_then(|trouble| trouble.details.as_ref());
    RunLine {
        digest: Hexadecimal(run.digest),
        events: run.events,
        facts: facts_of(details),
        kind: kind_of(details),
        known: run.known.clone(),
        message: trouble.map(|trouble| trouble.message.clone()),
        property: trouble.map(|trouble| trouble.property.clone()),
        replay: trouble.map(|trouble| trouble.replay.clone()),
        scenario: index.scenarios[run.scenario].path.clone(),
        seed: run.seed,
        signature: trouble.map(|trouble| trouble.signature.clone()),
        verdict: run.exit,
        wall_ms: run.wall_ms,
    }
}

/// An index from the text of a file; the error says what is wrong with it. The fields from [`Index::builds`] on stay empty:
/// a command reads those that it needs, and forgives their errors.
pub fn read(text: &str) -> Result<Index, String> {
    let value: Value = serde_json::from_str(text).map_err(|error| format!("is no JSON: {error}"))?;
    let top = value.as_object().ok_or("is no JSON object")?;
    if let Some(other) = top.get("version").and_then(Value::as_u64).filter(|&version| version != VERSION) {
        return Err(format!("has schema version {other}; this program reads version {VERSION}"));
    }
    let told: SweepIndex = read_as(&value).map_err(|misfit| misfit.to_string())?;
    let index = index_of(&told).map_err(|misfit| misfit.to_string())?;
    let counted = index.digest();
    match told.digest.0 == counted {
        true => check_counts(&told, &index).map(|()| index),
        false => Err(format!("says digest {}, and its runs come to 0x{counted:016x}: it was changed", told.digest)),
    }
}

fn index_of(told: &SweepIndex) -> Result<Index, Misfit> {
    let numbered = |(number, run)| read_run(number, run, &told.scenarios);
    let failure = |failure: &FailureLine| {
        let FailureLine { causes, folder, signature, .. } = failure;
        (signature.clone(), Failure { causes: causes.clone(), folder: folder.clone() })
    };
    let mut index = Index {
        maker: SweepOrigin {
            version: told.kraftbed.clone(),
            commit: told.commit.clone(),
            program: told.program.0,
            plants: told.plants.clone(),
            events_max: told.events_max,
            known_file: told.known_file.clone(),
            core: told.core.clone(),
            unjudged: told.unjudged.clone(),
        },
        scenarios: told.scenarios.iter().map(read_scenario).collect(),
        shards: told.shards.iter().enumerate().map(read_shard).collect::<Result<_, _>>()?,
        is_joined: told.joined,
        runs: told.runs.iter().enumerate().map(numbered).collect::<Result<_, _>>()?,
        failures: told.failures.iter().map(failure).collect(),
        totals: Totals {
            messages: told.messages,
            operations: told.operations,
            virtual_time: Duration::from_nanos(told.virtual_ns),
        },
        faults: told.faults.clone(),
        pairs: told.fault_pairs.iter().cloned().map(|(one, other, runs)| ((one, other), runs)).into_map(),
        exercised: told.exercised.clone(),
        expected: told.expected.iter().cloned().collect(),
        nondeterminism: told.nondeterminism.iter().map(read_nondeterminism).collect(),
        ..Index::default()
    };
    index.sort();
    Ok(index)
}

/// Refuses a file whose sums differ from those of its runs.
fn check_counts(told: &SweepIndex, index: &Index) -> Result<(), String> {
    let mut counted = written(index);
    // The runs do not show why a command without a failed run has not passed.
    if index.exit() == Exit::Passed && told.failed == 0 {
        counted.verdict.clone_from(&told.verdict);
    }
    // Another version may have written the same command in another way.
    counted.known.iter_mut().zip(&told.known).for_each(|(known, told)| known.replay.clone_from(&told.replay));
    let [told, counted] = [told, &counted].map(|file| serde_json::to_value(file).unwrap_or_default());
    let text = write(index);
    // The keys in the order of the file.
    let keys = text.lines().filter_map(|line| Some(line.strip_prefix("  \"")?.split_once('"')?.0));
    let Some(key) = keys.into_iter().find(|&key| told[key] != counted[key]) else { return Ok(()) };
    let (told, counted) = (&told[key], &counted[key]);
    let (Value::Array(told), Value::Array(counted)) = (told, counted) else {
        return Err(format!("says \"{key}\" is {told}, and its runs come to {counted}: it was changed"));
    };
    let place = (0..told.len().max(counted.len())).find(|&place| told.get(place) != counted.get(place));
    let place = place.unwrap_or_default();
    let [told, counted] = [told, counted].map(|list| list.get(place).map_or("nothing".to_owned(), Value::to_string));
    Err(format!("says {told} in \"{key}[{place}]\", and its runs come to {counted}: it was changed"))
}

fn read_scenario(told: &ScenarioLine) -> Swept {
    Swept {
        path: told.path.clone(),
        name: told.name.clone(),
        hash: told.hash.0,
        is_pinned: told.pinned,
        covers_within: told.covers_within,
        expects: told.violates.clone().zip(told.within_seeds),
    }
}

fn read_shard((number, told): (usize, &ShardLine)) -> Result<Shard, Misfit> {
    let parsed = told.partition.strip_prefix("slice:").and_then(|rest| rest.split_once('/'));
    let parsed = parsed.and_then(|(m, n)| Some((m.parse().ok()?, n.parse().ok()?)));
    let partition = parsed.filter(|(m, n)| 1 <= *m && m <= n && *n <= SHARES_MAX);
    let expected = format!("slice:m/n, n at most {SHARES_MAX}");
    Ok(Shard {
        seeds: told.seeds,
        seed_base: told.seed_base,
        partition: partition
            .ok_or_else(|| misfit(format!("shards[{number}].partition"), &told.partition, &expected))?,
        is_partial: told.partial,
        is_interrupted: told.interrupted,
        wall: Duration::from_millis(told.wall_ms),
    })
}

fn read_nondeterminism(told: &NondeterminismLine) -> Nondeterminism {
    let [first, second] = told.digests;
    Nondeterminism { scenario: told.scenario.clone(), seed: told.seed, digests: (first.0, second.0) }
}

fn read_run(number: usize, told: &RunLine, scenarios: &[ScenarioLine]) -> Result<Run, Misfit> {
    let place = |key: &str| format!("runs[{number}].{key}");
    let needed = |key: &str, text: &Option<String>| {
        text.clone().ok_or_else(|| misfit(place(key), &None::<String>, "a text, because the run did not pass"))
    };
    let trouble = match told.verdict {
        Exit::Passed => None,
        _ => Some(Box::new(RunFailure {
            property: told.property.clone().flatten(),
            details: details_of(told.kind.clone(), told.facts.clone()),
            message: needed("message", &told.message)?,
            signature: told.signature.clone().flatten(),
            replay: needed("replay", &told.replay)?,
        })),
    };
    let due = verdict_due(trouble.as_deref());
    if told.verdict != due {
        let expected = format!("\"{}\" beside that property", due.word());
        return Err(misfit(place("verdict"), &told.verdict, &expected));
    }
    if let Some(trouble) = trouble.as_deref().filter(|trouble| !has_own_signature(trouble)) {
        return Err(misfit(place("signature"), &trouble.signature, "the signature of its property, kind and facts"));
    }
    let scenario = scenarios.iter().position(|scenario| scenario.path == told.scenario);
    Ok(Run {
        scenario: scenario.ok_or_else(|| misfit(place("scenario"), &told.scenario, "a path of \"scenarios\""))?,
        seed: told.seed,
        exit: told.verdict,
        digest: told.digest.0,
        events: told.events,
        wall_ms: told.wall_ms,
        trouble,
        known: told.known.clone(),
    })
}

/// The verdict that belongs to a failure with or without a property.
fn verdict_due(trouble: Option<&RunFailure>) -> Exit {
    let Some(trouble) = trouble else { return Exit::Passed };
    match &trouble.property {
        None => Exit::of_undecided(&trouble.message),
        Some(property) if is_liveness(property) => Exit::NoProgress,
        Some(_) => Exit::Violated,
    }
}

/// Whether this version or an earlier one gives a failure the signature that it has.
fn has_own_signature(trouble: &RunFailure) -> bool {
    let Some(property) = &trouble.property else { return trouble.signature.is_none() };
    let Some(signature) = &trouble.signature else { return false };
    let details = trouble.details.as_ref();
    details.is_some_and(|details| details.signature(property) == *signature)
        || stored::is_earlier_signature(signature, property, details, &trouble.message)
}

fn misfit(place: String, found: &impl Serialize, expected: &str) -> Misfit {
    let found = match serde_json::to_value(found) {
        Ok(Value::Null) | Err(_) => "nothing".to_owned(),
        Ok(found) => found.to_string(),
    };
    Misfit { place, found, expected: expected.to_owned() }
}

/// Lays the file out for people and line tools: each key of the whole begins a line, and so does each item of its lists.
#[derive(Default)]
struct Lines {
    /// Objects and lists that are open.
    depth: u32,
    /// Whether the list of the whole that is open has an item.
    has_items: bool,
}

impl Formatter for Lines {
    fn begin_object<W: ?Sized + Write>(&mut self, out: &mut W) -> IoResult<()> {
        self.depth += 1;
        out.write_all(b"{")
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, out: &mut W, first: bool) -> IoResult<()> {
        out.write_all(match (self.depth, first) {
            (1, true) => b"\n  ",
            (1, false) => b",\n  ",
            (_, true) => b"",
            (_, false) => b",",
        })
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, out: &mut W) -> IoResult<()> {
        out.write_all(if self.depth == 1 { b": " } else { b":" })
    }

    fn end_object<W: ?Sized + Write>(&mut self, out: &mut W) -> IoResult<()> {
        self.depth -= 1;
        out.write_all(if self.depth == 0 { b"\n}" } else { b"}" })
    }

    fn begin_array<W: ?Sized + Write>(&mut self, out: &mut W) -> IoResult<()> {
        self.depth += 1;
        self.has_items &= self.depth > 2;
        out.write_all(b"[")
    }

    fn begin_array_value<W: ?Sized + Write>(&mut self, out: &mut W, first: bool) -> IoResult<()> {
        self.has_items = true;
        out.write_all(match (self.depth, first) {
            (2, true) => b"\n    ",
            (2, false) => b",\n    ",
            (_, true) => b"",
            (_, false) => b",",
        })
    }

    fn end_array<W: ?Sized + Write>(&mut self, out: &mut W) -> IoResult<()> {
        self.depth -= 1;
        out.write_all(if self.depth == 1 && self.has_items { b"\n  ]" } else { b"]" })
    }
}

/// A sweep is cut into so many shares at most.
pub const SHARES_MAX: u64 = 65_536;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::schema::sweep::KnownViolation;

    /// It lacks `commit`, `as_expected` and what a scenario expects, and its failures lack kind and facts.
    const OF_COMMIT_50809FA: &str = r#"{
  "version": 1, "kraftbed": "0.1.0", "program": "0x9f59073860429c19", "plants": [], "events_max": null, "verdict": "violated",
  "digest": "0xc90be2be80887298", "partial": false, "joined": false, "missing_shares": [], "runs_made": 1, "passed": 0,
  "failed": 1, "undecided": 0, "events": 1221, "messages": 1088, "operations": 10, "virtual_ns": 3573395277,
  "shards": [{"partial":false,"partition":"slice:1/1","seed_base":1,"seeds":1,"wall_ms":114}],
  "scenarios": [{"covers_within":1000,"hash":"0x13f90a28b03ec21b","name":"planted","path":"planted.json","pinned":false}],
  "failures": [{"causes":"","count":1,"folder":null,"message":"node 2 leads epoch 1 again, after a restart",
    "property":"leaders_are_elected","replay":"kraftbed run planted.json --seed 1","runs_of":{"planted":1},
    "scenario":"planted.json","seed":1,"signature":"leaders_are_elected: node N leads epoch N again, after a restart"}],
  "nondeterminism": [], "faults": {"kill":1}, "fault_pairs": [["kill","kill",1]], "exercised": {}, "expected": [],
  "never_exercised": [],
  "runs": [{"digest":"0xe2dc2f8cb6078b8d","events":1221,"message":"node 2 leads epoch 1 again, after a restart",
    "property":"leaders_are_elected","replay":"kraftbed run planted.json --seed 1","scenario":"planted.json","seed":1,
    "signature":"leaders_are_elected: node N leads epoch N again, after a restart","verdict":"violated","wall_ms":19}]}"#;

    #[test]
    fn results_of_commit_50809fa_are_read() {
        let index = read(OF_COMMIT_50809FA).expect("an index");
        assert_eq!((index.maker.commit.as_str(), index.failed(), index.caught()), ("", 1, 0));
        assert_eq!(read(&write(&index)), Ok(index), "what was read is written and read again");
        let changed = OF_COMMIT_50809FA.replace("\"passed\": 0", "\"passed\": 1");
        assert_eq!(read(&changed), Err("says \"passed\" is 1, and its runs come to 0: it was changed".to_owned()));
    }

    /// Earlier versions put the name of a core in quotes.
    #[test]
    fn commands_of_other_versions_are_no_changes() {
        let mut index = read(OF_COMMIT_50809FA).expect("an index");
        index.maker.core = Some("kafka:4.1.0".to_owned());
        index.runs[0].known = vec![KnownViolation { name: "one".to_owned(), ..KnownViolation::default() }];
        let text = write(&index);
        let quoted = text.replace("--core kafka:4.1.0", "--core 'kafka:4.1.0'");
        assert_ne!(quoted, text);
        assert_eq!(read(&quoted), Ok(index));
    }

    #[test]
    fn the_command_of_a_run_has_the_options_of_the_sweep() {
        let mut index = read(OF_COMMIT_50809FA).expect("an index");
        (index.maker.known_file, index.maker.events_max) = (Some("my known.json".to_owned()), Some(7));
        index.runs[0].trouble = None;
        index.runs[0].exit = Exit::Passed;
        let command = index.flags.replay(&index, &index.runs[0]);
        assert!(command.contains(" --known 'my known.json' ") && command.contains(" --events-max 7"), "{command}");
        assert_eq!(read(&write(&index)).map(|read| read.maker), Ok(index.maker));
    }
}
