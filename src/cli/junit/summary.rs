//! Writes and prints the results of a sweep of JUnit tests, or of its joined shares.

use std::cmp::Reverse;
use std::path::Path;

use crate::campaign::store::files::WriteError;
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::stored::{PAGE, Stored};
use crate::cli::shared::stdout::{Unwritten, say, say_folded, say_lines};
use crate::cli::simulate::{baseline, shards};
use crate::junit::judged::Judged;
use crate::junit::results::{Results, Verdict};
use crate::junit::{reports, saved, story};
use crate::report::index::baseline::Baseline;
use crate::report::schema::flags::RunFlags;
use crate::sort::Sort;
use crate::text::plain;

/// The results that `--baseline` names, for a command that writes its own results to this folder.
pub(crate) fn read_baseline(asked: &baseline::Arguments, folder: &Path) -> Result<Option<Baseline>, String> {
    let reader = |file: &Path| saved::read(file).map(|results: Results| results.index());
    asked.read_as(Stored::TESTS, &reader, folder, &RunFlags::default())
}

/// Writes `tests.json` and the page to the folder, and a JUnit report if the user has asked for one.
pub(crate) fn write(judged: &Judged, folder: &Path, junit: Option<&Path>) -> Result<(), WriteError> {
    let put = |file| outputs::write(file, Purpose::JunitReport, reports::xml(judged).as_bytes());
    let report = junit.map_or(Ok(()), put);
    let (json, page) = (reports::json(judged), reports::page(judged));
    Stored::TESTS.write(folder, [&json, &page], judged.comparison.as_ref()).and(report)
}

/// The gravest tests come last, next to the counts. `folder` has the page, if that was written.
pub(crate) fn say_all(judged: &Judged, folder: Option<&Path>) -> Result<(), Unwritten> {
    let Judged { results, index, comparison, old, changes, exit } = judged;
    let sentence = |name: &String| format!("{name} {}", results.tests[name].sentence());
    let with = |verdict| results.tests.iter().filter(move |(_, test)| test.verdict == verdict).map(|it| sentence(it.0));
    say_some("LEFT OUT", results.left_out.iter().map(|(name, why)| format!("{name}: {why}")))?;
    say_some("SKIPPED", with(Verdict::Skipped))?;
    say_some("GONE", comparison.iter().flat_map(|it| it.gone()).map(|failure| failure.message.clone()))?;
    say_some("OLD", old.iter().map(|name| story::of_old_test(name, &results.tests[name])))?;
    say_some("UNDECIDED", with(Verdict::NotRun))?;
    say_dying_threads(results)?;
    let mut troubled = Vec::from_iter(results.tests.iter().filter(|(_, test)| test.verdict < Verdict::NotRun));
    troubled.sort_stable_by_key(|(name, _)| Reverse(judged.rank(name)));
    for (name, _) in troubled.into_iter().filter(|(name, _)| !old.contains(*name)) {
        say("")?;
        say(format_args!("{} {}", story::word(changes[name].verdict.exit()), sentence(name)))?;
        say_lines(story::of_test(judged, name))?;
    }
    say("")?;
    shards::say_missing(index)?;
    results.undelayed_words().iter().try_for_each(say_folded)?;
    say_folded(results.counts())?;
    story::of_categories(judged).iter().try_for_each(say_folded)?;
    comparison.iter().try_for_each(|comparison| say_folded(comparison.words()))?;
    folder.map_or(Ok(()), |folder| say(format_args!("page: {}", folder.join(PAGE).display())))?;
    say(story::word(*exit))
}

fn say_dying_threads(results: &Results) -> Result<(), Unwritten> {
    let mut all =
        results.tests.iter().flat_map(|(name, test)| test.dying_threads().into_iter().map(move |it| (name, it)));
    for (name, thread) in all.by_ref().take(LISTED_MAX) {
        say(format_args!("NOTE in {name}, {}", thread.sentence()))?;
        say(format_args!("replay: {}", thread.replay()))?;
    }
    match all.count() {
        0 => Ok(()),
        more => say(format_args!("NOTE {more} more threads die, which {} lists", Stored::TESTS.file)),
    }
}

fn say_some(word: &str, mut lines: impl Iterator<Item = String>) -> Result<(), Unwritten> {
    lines.by_ref().take(LISTED_MAX).try_for_each(|line| say(format_args!("{word} {}", plain::line(line))))?;
    match lines.count() {
        0 => Ok(()),
        more => say(format_args!("{word} {more} more, which {} lists", Stored::TESTS.file)),
    }
}

/// The length of each list of tests without a story.
const LISTED_MAX: usize = 10;
