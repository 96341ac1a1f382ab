//! A run in words: how it has ended, and each delay with its thread, its source line, and the code that ran meanwhile.
//!
//! A race whose order decides the test takes the place of that code.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::adapters::build::junit::subject::Date;
use crate::junit::explanation::Evidence;
use crate::junit::judged::Judged;
use crate::junit::results::{TestResult, Trouble, Verdict, some_of};
use crate::junit::run::{CALM, Category, Delay, DelayKind, MetLimit, Outcome, Run};
use crate::junit::trials::Diagnosis;
use crate::outcome::Exit;
use crate::report::story::threads;
use crate::sort::Sort;
use crate::text::plain::{self, counted};

/// The lines about one run.
pub(crate) fn of(run: &Run) -> String {
    let name = run
        .display_name
        .as_deref()
        .map_or("the test".to_owned(), |name| format!("\"{}\"", plain::line(name.trim_matches('"'))));
    let at_ms = run.failed_at_ms.unwrap_or(run.virtual_ms);
    let uncaught = run.uncaught.iter().take(SHOWN_MAX);
    let mut lines = Vec::from_iter(uncaught.map(|text| indented(text).trim_start().to_owned()));
    lines.push(match run.outcome {
        Outcome::Passed => format!("at {at_ms} ms, {name} passes"),
        Outcome::Absent => "the test has no invocation of this number".to_owned(),
        Outcome::Skipped => format!("{name} is skipped:"),
        Outcome::TimedOut => format!("at {at_ms} ms, {name} times out, soon after delays:"),
        Outcome::Failed => format!("at {at_ms} ms, {name} fails:"),
        Outcome::Blocked => format!("at {at_ms} ms, after all delays, {name} stays blocked"),
        Outcome::NotSimulated => format!("at {at_ms} ms, {name} is stopped:"),
        Outcome::NoResult => "there is no result:".to_owned(),
    });
    lines.extend((!run.message.is_empty()).then(|| indented(&run.message)));
    lines.extend(
        run.threads.iter().map(threads::of_test).filter(|it| !it.is_empty()).map(|it| plain::folded(&it.join("\n  "))),
    );
    lines.extend(run.diagnosis.map(|diagnosis| explanation_of(diagnosis).to_owned()));
    let mut beginning = if run.outcome.is_trouble() { delays(run) } else { Vec::new() };
    let room = LINES.saturating_sub(beginning.len() + lines.iter().map(|it| it.lines().count()).sum::<usize>());
    beginning.extend(run.explanation.iter().flat_map(|it| it.lines(&run.delays, room)));
    [beginning, lines].concat().join("\n")
}

/// The lines about a seed that does not replay, with the first step that differs if that is known.
pub(crate) fn of_difference(steps: Option<[String; 2]>) -> String {
    let steps = match steps {
        Some([cold, warm]) => {
            format!("in the first run of a JVM:\n{}\nin the second run:\n{}", indented(&cold), indented(&warm))
        }
        None => "two runs in one fresh JVM are equal, so another test has left that state".to_owned(),
    };
    format!("kraftbed does not reset some state of the JDK or of a native library; the test is not at fault\n{steps}")
}

/// The lines about all troubles of a test. Beside a new failure, each old one gets only its headline.
pub(crate) fn of_test(judged: &Judged, name: &str) -> String {
    let (test, change) = (&judged.results.tests[name], &judged.changes[name]);
    let of = |Trouble { seed, ending, story, replay, replay_of_seed, folder }: &Trouble| {
        if change.old_seeds.contains(seed) && !judged.old.contains(name) {
            return plain::line(format_args!("old: {}, {}", ending.headline(), occasion(*seed)));
        }
        let new = change.reasons.get(seed).map(|reason| plain::line(format_args!("new: {reason}")) + "\n");
        let head = new.unwrap_or_default() + &occasion(*seed);
        let files = folder.iter().map(|folder| format!("\nfiles: {}", plain::line(folder.display())));
        let whole = replay_of_seed.iter().map(|replay| format!("\nwhole seed: {}", plain::line(replay)));
        let further: String = files.chain(whole).collect();
        format!("{head}:\n{}{further}\nreplay: {}", indented(story), plain::line(replay))
    };
    let suspects = suspects(test, judged.results.date.as_ref());
    Vec::from_iter(suspects.into_iter().chain(test.troubles.iter().map(of))).join("\n")
}

/// The test and its verdict, with each of its different troubles.
pub(crate) fn of_old_test(name: &str, test: &TestResult) -> String {
    let headlines =
        BTreeSet::from_iter(test.troubles.iter().map(|it| it.ending.headline()).filter(|it| !it.is_empty()));
    let headlines = Vec::from_iter(headlines).join("; ");
    format!("{name} {}{}{headlines}", test.sentence(), if headlines.is_empty() { "" } else { ": " })
}

/// A line for each category that a new failure or timeout has, the gravest last.
pub(crate) fn of_categories(judged: &Judged) -> Vec<String> {
    let line = |(category, words)| {
        let count = judged.tests_with(category).count();
        (count > 0)
            .then(|| format!("{} with {words}: {}", counted(count, "test"), some_of(judged.tests_with(category))))
    };
    let categories = [
        (Category::TightTimeBound, "only a tight time bound"),
        (Category::Hang, "a hang"),
        (Category::WrongResult, "a wrong result"),
    ];
    categories.into_iter().filter_map(line).collect()
}

/// A line for each difference from the project's own build that may be the cause of the test's failures.
pub(crate) fn suspects(test: &TestResult, date: Option<&Date>) -> Vec<String> {
    let limit = |MetLimit { name, place }: &MetLimit| plain::line(format_args!("limit: \"{name}\", met in {place}"));
    let clock = |date| format!("the simulated clock starts at {date}; --date sets another date");
    let advice = match test.verdict {
        Verdict::AlwaysFails => date.map(clock),
        Verdict::MeetsLimit => Some("if the test also fails in your build, no limit is the cause".to_owned()),
        _ => None,
    };
    test.suspected_limits()
        .into_iter()
        .filter(|_| test.verdict == Verdict::MeetsLimit)
        .map(limit)
        .chain(advice)
        .collect()
}

/// The word in front of a test, and in the last line of a command.
pub(crate) fn word(exit: Exit) -> String {
    if exit == Exit::Violated { "FAILED".to_owned() } else { exit.word().replace('_', " ").to_uppercase() }
}

fn occasion(seed: u64) -> String {
    if seed == CALM { "without delays".to_owned() } else { format!("with seed {seed}") }
}

fn explanation_of(diagnosis: Diagnosis) -> &'static str {
    match diagnosis {
        Diagnosis::TimesOutInSameOrder => {
            "the timeout is not too short: the test fails in the same way if the delays take no time"
        }
        Diagnosis::NothingCanWake => {
            "the timeout is not too short: no thread is left that could wake the waiting threads"
        }
        Diagnosis::TightTimeBound => {
            "this is a tight time bound: slow threads alone fail the test, and the test passes if the delays take no time"
        }
    }
}

fn delays(run: &Run) -> Vec<String> {
    let (all, compared) = (&run.delays, run.explanation.as_ref().and_then(|it| it.compared));
    if all.len() <= TOLD_MAX {
        let has_details = all.len() <= DETAILED_MAX
            && run.explanation.as_ref().is_none_or(|it| it.evidence() < Evidence::DecidingOrder);
        let details = |delay| if has_details { details(delay) } else { Vec::new() };
        return all.iter().flat_map(|delay| [vec![sentence(delay)], details(delay)].concat()).collect();
    }
    let mut longest = Vec::from_iter(all.iter().filter(|delay| delay.millis() > 1 || Some(delay.moment) == compared));
    longest.sort_stable_by_key(|delay| (Some(delay.moment) != compared, Reverse(delay.millis())));
    longest.truncate(SHOWN_MAX);
    longest.sort_stable_by_key(|delay| delay.at_ms);
    let more = if longest.is_empty() { "" } else { ". Among them:" };
    let head = format!("the run has {} delays; `shrink` finds those that matter{more}", all.len());
    [head].into_iter().chain(longest.into_iter().map(sentence)).collect()
}

fn sentence(delay: &Delay) -> String {
    let Delay { at_ms, thread, amount, .. } = delay;
    let place = delay.stack.first().map_or("before its next task".to_owned(), |frame| format!("in {frame}"));
    let what = match delay.kind {
        DelayKind::Switch => "lets the other threads run".to_owned(),
        DelayKind::Priority => "gets a low priority".to_owned(),
        DelayKind::Pause => format!("pauses for {amount} ms"),
        DelayKind::Freeze => format!("and all others stand still for {amount} ms"),
        DelayKind::Packet => format!("sends a packet that is {amount} ms late"),
        DelayKind::Sync => format!("waits {amount} ms longer for the disk"),
    };
    plain::line(format_args!("at {at_ms} ms, the thread \"{thread}\" {what}, {place}"))
}

fn details(delay: &Delay) -> Vec<String> {
    let callers = delay.stack.get(1..).filter(|it| !it.is_empty()).map(|it| format!("called by {}", it.join(", ")));
    let (shown, others) = delay.meanwhile.split_at(delay.meanwhile.len().min(SHOWN_MAX));
    let shown = shown.iter().map(|it| format!("meanwhile, \"{}\" runs {}", it.thread, it.lines.join(", ")));
    let others = (!others.is_empty()).then(|| format!("and {}", counted(others.len(), "further thread")));
    callers.into_iter().chain(shown).chain(others).map(|line| format!("  {}", plain::line(line))).collect()
}

/// No line of a test's text begins like a line of kraftbed.
fn indented(text: &str) -> String {
    Vec::from_iter(text.lines().map(|line| format!("  {}", plain::line(line.replace('\t', "  "))))).join("\n")
}

/// The length at which a story leaves out the less important parts of its explanation.
const LINES: usize = 38;

/// A story with more delays names only the longest, and the one that its explanation compares.
const TOLD_MAX: usize = 8;

/// A story with more delays has one line for each.
const DETAILED_MAX: usize = 3;

/// The length of each list that is cut.
const SHOWN_MAX: usize = 4;
