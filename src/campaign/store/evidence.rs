//! The evidence of a failure as text: for terminals, `summary.txt`, build servers and the page of a sweep.
//!
//! The evidence is the story of the violation, with the logs of the nodes. An exception stands before it. If answers to clients contradict each other,
//! the operations that conflict come first, as `check` shows them. The log lines about the violation's subjects follow, or else the last
//! log lines of the accused node.

use crate::campaign::FindingList;
use crate::campaign::store::history::check_history;
use crate::campaign::store::panics;
use crate::check::{self, Subject, Violation};
use crate::history::objects::Clock;
use crate::history_files::check::Verdict as Checked;
use crate::history_files::conflict::CoreOperation;
use crate::outcome::Verdict;
use crate::report::story::brokers::Focus;
use crate::report::story::past::Past;
use crate::report::story::{self, Story, causes, logged};
use crate::scenario::drawn::Plan;
use crate::sim::Finished;
use crate::text::plain;
use crate::text::stack::Crash;
use crate::time::Instant;
use crate::trace::states::NodeStates;
use crate::trace::threads::Reason;
use crate::trace::{core_log, timeline};

/// The evidence of a recorded run; empty without a violation.
pub(crate) fn of_failure(plan: &Plan, finished: &Finished, states: &NodeStates) -> String {
    let (Verdict::Violated(violation), trace) = (&finished.outcome.verdict, &finished.outcome.trace) else {
        return String::new();
    };
    if trace.is_empty() {
        // Only a recorded run has decisions.
        let is_too_long = !finished.decisions.is_empty();
        return if is_too_long { TOO_LONG.to_owned() } else { String::new() };
    }
    let details = finished.outcome.details();
    let at_stake = details.and_then(|details| story::at_stake(details, trace));
    let at_stake = at_stake.map_or(String::new(), |sentence| format!("what is at stake: {}\n", plain::line(sentence)));
    let (log, mut is_logged) = (core_log::parse(&finished.core_log), false);
    let story = details.zip(Past::with_states(trace, states));
    let story = story.map(|(details, past)| {
        let (story, focus) = (Story::of_past(&past, details), Focus::of(&past, details));
        let logged = logged::lines(&past, &story, &focus, &log);
        is_logged = !logged.is_empty();
        let defects = causes::of_defects(&past, &story, &|name| about_defect(plan.all_cores(), name));
        String::from_iter(defects.into_iter().map(|(sentence, _)| plain::line(sentence) + "\n\n"))
            + &story::text::with_logs(&story, &past, details)
            + &story::text::of_subjects(&logged, &log, &focus)
    });
    let told = details.and_then(panics::line).unwrap_or_default()
        + &at_stake
        + &match (of_clients(plan, finished, violation), story) {
            (Some(conflict), Some(story)) => format!("{conflict}\n{story}"),
            (Some(told), None) | (None, Some(told)) => told,
            (None, None) => {
                let causes = timeline::last_causes(trace, CAUSES_SHOWN);
                format!("the last events that led to it:\n\n{causes}")
            }
        };
    let log = violation.node.filter(|_| !is_logged).map(|node| core_log::last_of(node as u32, &log));
    let told = match log.filter(|log| !log.is_empty()) {
        Some(log) => format!("{}\n\n{log}", told.trim_end()),
        None => told,
    };
    plain::folded(&(stack(finished, states) + &told))
}

const TOO_LONG: &str = "the run is too long for a story and a page; `kraftbed shrink` finds a shorter one";

/// The name of the first subject of a recorded run's violation.
pub(crate) fn subject(finished: &Finished, states: &NodeStates) -> Option<String> {
    let past = Past::with_states(&finished.outcome.trace, Some(states).filter(|states| !states.brokers.is_empty())?)?;
    Focus::of(&past, finished.outcome.details()?).named().next().map(|(_, name)| name)
}

/// The description of a known defect in the lists of these cores.
pub(crate) fn about_defect<'a>(cores: impl IntoIterator<Item = &'a str>, name: &str) -> Option<String> {
    FindingList::choose(None, cores).ok()?.findings.into_iter().find(|it| it.name == name).map(|it| it.about)
}

/// The rest of a crash or an endless loop whose first line is in the message of the violation; empty for other violations.
fn stack(finished: &Finished, states: &NodeStates) -> String {
    // The story has the stacks of a deadlock.
    let is_told = states.dumps.iter().any(|it| it.dump.reason == Reason::Deadlock);
    let Some(details) = finished.outcome.details().filter(|_| !is_told) else { return String::new() };
    let standard_error = core_log::standard_error(&finished.core_log);
    if details.kind == "core_ended" {
        return excerpt("the end of its standard error", standard_error);
    }
    let Some(crash) = details.crash().map(Crash::parse) else { return String::new() };
    // These words have their whole stack.
    if crash.words.contains("\n\tat ") {
        return excerpt("the exception", crash.words);
    }
    let words = if crash.words.trim().lines().count() > 1 { crash.words } else { "" };
    excerpt("the exception", words)
        + &excerpt("where in the core's code", &crash.lines_of_stack(standard_error).join("\n"))
}

/// The first and the last lines of a text, under a heading; empty for an empty text.
fn excerpt(heading: &str, text: &str) -> String {
    let lines = Vec::from_iter(text.lines().filter(|line| !line.trim().is_empty()));
    // Python prints the place of an exception last, and most other languages first.
    let half = STACK_LINES_MAX / 2;
    let gap = if lines.len() > STACK_LINES_MAX { half..lines.len() - half } else { 0..0 };
    let shown = lines.iter().enumerate().filter_map(|(index, line)| match index {
        _ if !gap.contains(&index) => Some(format!("  {}\n", plain::line(line.replace('\t', "    ")))),
        _ => (index == gap.start).then(|| "  …\n".to_owned()),
    });
    if lines.is_empty() { String::new() } else { format!("{heading}:\n\n{}\n", shown.collect::<String>()) }
}

/// The operations that conflict; `None` unless the violation is that conflict, or one of a whole server.
fn of_clients(plan: &Plan, finished: &Finished, violation: &Violation) -> Option<String> {
    let details = finished.outcome.details()?;
    let is_of_server = check::kinds::servers::has(&details.kind);
    if !is_of_server && !check::judging(Subject::History).any(|property| property == violation.property) {
        return None;
    }
    let checked = check_history(plan, &finished.history).ok()?;
    let Checked::NotLinearizable { message, core, orders } = &checked.verdict else { return None };
    let conflict = format!("the operations that conflict:\n\n{}\n", of_core(core, orders, Clock::Nanoseconds));
    if is_of_server {
        // The history is judged last. A watch or the last values may only show the effect of a wrong answer.
        return Some(format!("the history is also not linearizable: {}\n{conflict}", plain::line(message)));
    }
    details.is_same_conflict(checked.details.as_ref()?).then_some(conflict)
}

/// The operations of a core, a line each, and why no order of them works, unless the message of the violation says so.
pub fn of_core(core: &[CoreOperation], orders: &[String], clock: Clock) -> String {
    let mut text = table(core, clock);
    // The message of a violation already explains why two operations conflict.
    if !orders.is_empty() && (core.len() > 2 || orders.len() > 1) {
        text += "\n  no order works:";
        text.extend(orders.iter().map(|order| format!("\n    {}", plain::line(order))));
    }
    text
}

fn table(core: &[CoreOperation], clock: Clock) -> String {
    let mut rows = vec![["client", "f", "value", "invoked", "returned"].map(str::to_owned)];
    rows.extend(core.iter().take(ROWS_MAX).map(|told| {
        let returned = told.returned.map_or("never".to_owned(), |at| moment(at, clock));
        [told.client.to_string(), told.f.clone(), short(&told.told), moment(told.invoked, clock), returned]
    }));
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..5).map(width).collect();
    let line = |row: &[String; 5]| {
        let cells = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell:<width$}"));
        plain::line(format!("  {}", cells.collect::<Vec<_>>().join("  ")).trim_end())
    };
    let mut lines: Vec<String> = rows.iter().map(line).collect();
    if core.len() > ROWS_MAX {
        lines.push(format!("  and {} more, all of them with --output-format json", core.len() - ROWS_MAX));
    }
    lines.join("\n")
}

/// A moment as sentences have it, without the preposition.
fn moment(stamp: u64, clock: Clock) -> String {
    match clock {
        Clock::Nanoseconds => Instant(stamp).to_string(),
        Clock::Lines => format!("line {stamp}"),
        Clock::Events => format!("event {stamp}"),
    }
}

/// A value, not longer than a terminal is wide.
fn short(text: &str) -> String {
    match text.char_indices().nth(VALUE_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// The number of events shown for a violation without a story.
const CAUSES_SHOWN: usize = 8;

/// The most lines of an exception.
const STACK_LINES_MAX: usize = 16;

/// Operations in a table.
const ROWS_MAX: usize = 24;

/// Characters of a value in a table.
const VALUE_MAX: usize = 60;
