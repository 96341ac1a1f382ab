//! A story as text, for terminals, `summary.txt` and build servers.

use std::fmt::Write;

use crate::plain;
use crate::report::story::beliefs::Belief;
use crate::report::story::{Story, voters};
use crate::trace::{Event, Place, phrase, words};

/// The story in lines; `events` is the trace from which it was made.
pub fn lines(story: &Story, events: &[Event]) -> String {
    let mut text = String::from("the events that led to it:\n\n");
    let rows = story.moments.iter().map(|moment| {
        let event = &events[moment.row];
        // A fault that hits one node stands beside the name of this node.
        let (place, what) = match phrase::split_node(&moment.what) {
            Some((node, what)) if event.place == Place::World => (words::place(Place::Node(node)), what),
            _ => (words::place(event.place), moment.what.as_str()),
        };
        [event.at.to_string(), place, plain::line(what)]
    });
    text += &table(rows.collect());
    text += "\nthe nodes at that moment:\n\n";
    let before = &events[..story.moments.last().map_or(0, |last| last.row + 1)];
    let rows = Vec::from_iter(story.beliefs.iter().map(|belief| cells(belief, voters::on_node(before, belief.node))));
    let voters = if rows.iter().any(|[.., voters]| !voters.is_empty()) { "voters" } else { "" };
    let names = ["node", "role", "epoch", "leader", "vote", "log end", "high watermark", voters].map(str::to_owned);
    text += &table(std::iter::once(names).chain(rows).collect());
    if let Some(remedy) = &story.remedy {
        write!(text, "\ncorrect behaviour: {}\n", plain::line(remedy))
            .expect("invariant: writing to a string succeeds");
    }
    text
}

fn cells(belief: &Belief, voters: Option<Vec<u32>>) -> [String; 8] {
    let voters = Vec::from_iter(voters.into_iter().flatten().map(|voter| format!("n{voter}"))).join(" ");
    let number = |number: Option<u64>| number.map_or("-".to_owned(), |number| number.to_string());
    let node = |node: Option<u64>| node.map_or("-".to_owned(), |node| format!("n{node}"));
    let Belief { role, epoch, leader, vote, end, high_watermark, .. } = *belief;
    let name = node(Some(belief.node.into()));
    [name, role.to_owned(), number(epoch), node(leader), node(vote), number(end), number(high_watermark), voters]
}

/// Lines with aligned columns.
fn table<const N: usize>(rows: Vec<[String; N]>) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..N).map(width).collect();
    let line = |row: &[String; N]| {
        let cells = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell:<width$}"));
        format!("  {}\n", cells.collect::<Vec<_>>().join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}
