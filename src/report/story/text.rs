//! A story as text, for terminals, `summary.txt` and build servers.

use crate::check::Details;
use crate::report::story::beliefs::Belief;
use crate::report::story::brokers::Focus;
use crate::report::story::past::Past;
use crate::report::story::{Story, causes, logs, picture, voters, waits};
use crate::text::plain;
use crate::trace::core_log::LogLine;
use crate::trace::{Event, EventKind, Place, words};

/// The story in lines; `events` is the trace from which it was made.
pub fn lines(story: &Story, events: &[Event]) -> String {
    let before = &events[..story.moments.last().map_or(0, |last| last.row + 1)];
    let voters = |node| voters::on_node(before, node).map(|voters| voters.to_string());
    moments(story, events) + &nodes(story, voters) + &remedy(story)
}

/// The same with the logs of the nodes. A failure of progress begins with the requests that each node repeats.
pub(crate) fn with_logs(story: &Story, past: &Past<'_>, details: &Details) -> String {
    let logs = logs::at(past, story.moments.last().map_or(0, |last| last.row));
    let waiters = waits::of_violation(past, details).into_iter().flat_map(|(name, sentences)| {
        let names = [name].into_iter().chain(std::iter::repeat(String::new()));
        names.zip(sentences).map(|(name, sentence)| [name, plain::line(sentence)])
    });
    let (waiters, moments) = (table(waiters.collect()), moments(story, past.trace));
    let told = match waiters.is_empty() {
        // A whole server shows no state.
        true if story.beliefs.iter().all(|belief| belief.epoch.or(belief.end).is_none()) => moments,
        true => moments + &nodes(story, |node| logs.get(&node)?.voters_in_words()),
        false => format!("who waits for whom:\n\n{waiters}\n{moments}"),
    };
    let picture = picture::lines(&logs, logs::contested(details, &logs));
    let line = |sentence: String| plain::folded(&(plain::line(sentence) + "\n"));
    let cause = causes::of_tail(past, details).map_or(String::new(), |(sentence, _)| line(sentence));
    let names =
        causes::names(past, story).map_or(String::new(), |names| format!("\n{}", line(format!("names: {names}"))));
    format!("{cause}{told}{names}{}{picture}{}", if picture.is_empty() { "" } else { "\n" }, remedy(story))
}

/// The log lines about the subjects, and the names of the subjects; empty without subjects.
pub(crate) fn of_subjects(logged: &[(usize, String)], log: &[LogLine], focus: &Focus) -> String {
    let row =
        |(index, text): &(usize, String)| [log[*index].at.rounded(), words::place(log[*index].place), text.clone()];
    let lines = table(logged.iter().map(row).collect());
    let names = Vec::from_iter(focus.named().map(|(kind, name)| format!("{kind} {name}"))).join(", ");
    let lines = if lines.is_empty() { lines } else { format!("\nwhat the code logged about the subjects:\n\n{lines}") };
    if names.is_empty() { names } else { format!("{lines}\n{}\n", plain::line(format!("subjects: {names}"))) }
}

fn moments(story: &Story, events: &[Event]) -> String {
    let rows = story.moments.iter().map(|moment| {
        let event = &events[moment.row];
        let (place, what) =
            beside_node(&event.kind, &moment.what).unwrap_or_else(|| (event.place, moment.what.clone()));
        [event.at.rounded(), words::place(place), plain::line(what)]
    });
    format!("the events that led to it:\n\n{}", table(rows.collect()))
}

/// A fault that hits one node stands beside this node, and its sentence loses the name. `None` for other events, and if the story
/// has a sentence of its own for the fault.
pub(crate) fn beside_node(kind: &EventKind, sentence: &str) -> Option<(Place, String)> {
    let EventKind::Fault(fault) = kind else { return None };
    let node = fault.node.filter(|_| fault.to_string() == sentence)?;
    Some((Place::Node(node), fault.deed.to_string()))
}

fn nodes(story: &Story, voters: impl Fn(u32) -> Option<String>) -> String {
    let rows = Vec::from_iter(story.beliefs.iter().map(|belief| cells(belief, voters(belief.node))));
    let voters = if rows.iter().any(|[.., voters]| !voters.is_empty()) { "voters" } else { "" };
    let names = ["node", "role", "epoch", "leader", "vote", "log end", "high watermark", voters].map(str::to_owned);
    format!("\nthe nodes at that moment:\n\n{}", table(std::iter::once(names).chain(rows).collect()))
}

fn remedy(story: &Story) -> String {
    let line = |remedy| plain::folded(&format!("\ncorrect behaviour: {}\n", plain::line(remedy)));
    story.remedy.as_ref().map_or(String::new(), line)
}

fn cells(belief: &Belief, voters: Option<String>) -> [String; 8] {
    let number = |number: Option<u64>| number.map_or("-".to_owned(), |number| number.to_string());
    let node = |node: Option<u64>| node.map_or("-".to_owned(), |node| format!("n{node}"));
    let Belief { role, epoch, leader, vote, end, high_watermark, .. } = *belief;
    let (name, voters) = (node(Some(belief.node.into())), voters.filter(|_| role != "down").unwrap_or_default());
    [name, role.to_owned(), number(epoch), node(leader), node(vote), number(end), number(high_watermark), voters]
}

/// Lines with aligned columns. A long text in the last column goes on below its beginning.
fn table<const N: usize>(rows: Vec<[String; N]>) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0) + 2;
    let widths: Vec<usize> = (0..N - 1).map(width).collect();
    let line = |row: &[String; N]| {
        let cells: String = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell:<width$}")).collect();
        let indent = 2 + widths.iter().sum::<usize>() + plain::HANGING;
        plain::folded_at(format!("  {cells}{}", row[N - 1]).trim_end(), indent) + "\n"
    };
    rows.iter().map(line).collect()
}
