//! How an index shows one run: the sign and the class of its verdict, and the command that repeats it.

use crate::outcome::Exit;
use crate::plain;
use crate::report::index::{Index, Run, SweepOrigin};

/// The sign of a verdict, which a colour only repeats.
pub fn sign(exit: Exit) -> &'static str {
    match exit {
        Exit::Passed => "✓",
        Exit::Undecided | Exit::NothingSelected => "?",
        Exit::NoProgress => "!",
        Exit::Nondeterminism => "≠",
        Exit::Missed => "○",
        _ => "✗",
    }
}

/// The class of a verdict: `good`, `bad` or `unsure`.
pub fn class(exit: Exit) -> &'static str {
    match exit {
        Exit::Passed => "good",
        Exit::Undecided | Exit::NothingSelected | Exit::Missed => "unsure",
        _ => "bad",
    }
}

/// The command that repeats a run. Another build, or another scenario file, says that it is one.
pub fn replay(index: &Index, run: &Run) -> String {
    let commit = index.maker.commit.get(..COMMIT_DIGITS).map(|commit| {
        let mark = if index.maker.commit.ends_with('+') { "+" } else { "" };
        format!(" --commit {commit}{mark}")
    });
    let hash = index.scenarios[run.scenario].hash;
    let passed = || format!("{}{} --scenario-hash 0x{hash:016x}", command(index, run), commit.unwrap_or_default());
    run.trouble.as_ref().map_or_else(passed, |trouble| trouble.replay.clone())
}

/// The command that repeats a run as it was without cures.
pub fn command(index: &Index, run: &Run) -> String {
    let swept = &index.scenarios[run.scenario];
    let seed = if swept.is_pinned { String::new() } else { format!(" --seed {}", run.seed) };
    let SweepOrigin { plants, events_max, known_file, core, .. } = &index.maker;
    let plants = plants.iter().map(|plant| format!(" --plant {plant}"));
    let core = core.iter().map(|core| format!(" --core {}", plain::word(core)));
    let known = known_file.iter().map(|file| format!(" --known {}", plain::path_word(file)));
    let limit = events_max.iter().map(|most| format!(" --events-max {most}"));
    let options: String = core.chain(known).chain(plants).chain(limit).collect();
    format!("kraftbed run {}{seed}{options}", plain::path_word(&swept.path))
}

/// Digits of a commit in a command.
const COMMIT_DIGITS: usize = 10;
