//! Picks the events or log lines of a subject that fit into a story.
//!
//! No rule knows what an entry means. Entries that differ only in their numbers have one *format*. Each format gets its entry nearest
//! to the story's essential moments: first the notable formats, and then the others, the nearer and the rarer the earlier.
//! Further entries of rare formats fill the room that is left.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, waits};
use crate::sort::Sort;
use crate::time::Instant;

/// An event or a log line.
pub(super) struct Entry {
    pub at: Instant,
    pub format: String,
    /// Whether it is a warning, a decision of the cluster, or an event of a single key or client.
    pub is_notable: bool,
    /// The lines that it takes in the terminal.
    pub lines: usize,
}

/// An entry in the order of importance.
pub(super) struct Ranked {
    /// Whether a nearer entry has its format.
    pub is_repeat: bool,
    is_ordinary: bool,
    /// The distance to the nearest essential moment, times the entries of its format.
    remoteness: u64,
    pub index: usize,
    /// The entries of its format in the window.
    pub alike: usize,
}

/// The lines of the terminal that the entries may take.
#[derive(Clone, Copy)]
pub(super) struct Room {
    pub lines: usize,
    /// Notable entries may take so many, even if that is more.
    pub notable_lines: usize,
}

/// The time of a story.
pub(super) struct Window {
    from: Instant,
    until: Instant,
    anchors: Vec<Instant>,
}

impl Window {
    /// From some seconds before the first essential moment to a second after the last moment. A story that has only its violation
    /// may begin at any time.
    pub fn around(past: &Past<'_>, told: &[Moment]) -> Window {
        let (time, end) = (|moment: &Moment| past.trace[moment.row].at, past.trace[past.last()].at);
        let essential = || told.iter().filter(|moment| moment.weight == Weight::Essential);
        let first = essential().filter(|moment| moment.row != past.last()).map(time).min();
        let mut anchors = Vec::from_iter(essential().map(time));
        anchors.extend(anchors.is_empty().then_some(end));
        Window {
            from: Instant(first.map_or(0, |first| first.0.saturating_sub(BEFORE.as_nanos() as u64))),
            until: end.min(told.iter().map(time).max().unwrap_or(end) + AFTER),
            anchors,
        }
    }

    /// The entries in this time, the most important first. A routine format has only one.
    pub fn rank(&self, entries: &[Entry]) -> Vec<Ranked> {
        let mut formats = BTreeMap::<&str, Vec<(u64, usize)>>::new();
        for (index, entry) in entries.iter().enumerate().filter(|(_, it)| (self.from..=self.until).contains(&it.at)) {
            let distance = self.anchors.iter().map(|anchor| anchor.0.abs_diff(entry.at.0)).min().unwrap_or(0);
            formats.entry(&entry.format).or_default().push((distance, index));
        }
        let mut ranked = Vec::new();
        for mut own in formats.into_values() {
            let (alike, is_routine) = (own.len(), own.len() > RARE_MAX);
            own.sort_stable_by_key(|&nearness| nearness);
            for (rank, (distance, index)) in own.into_iter().take(if is_routine { 1 } else { alike }).enumerate() {
                let is_ordinary = !entries[index].is_notable;
                let remoteness = distance.saturating_add(NEAR.as_nanos() as u64).saturating_mul(alike as u64);
                ranked.push(Ranked { is_repeat: rank > 0, is_ordinary, remoteness, index, alike });
            }
        }
        ranked.sort_stable_by_key(|it| (it.is_repeat, it.is_ordinary, it.remoteness));
        ranked
    }
}

/// The first of these entries that fit, in the order of time.
pub(super) fn fitting(mut ranked: Vec<Ranked>, entries: &[Entry], room: Room) -> Vec<Ranked> {
    let mut used = 0;
    ranked.retain(|it| {
        let most = if it.is_ordinary { room.lines } else { room.lines.max(room.notable_lines) };
        let fits = used + entries[it.index].lines <= most;
        used += if fits { entries[it.index].lines } else { 0 };
        fits
    });
    ranked.sort_stable_by_key(|it| it.index);
    ranked
}

/// The words of a text, with `#` in place of each word that has a digit, and of each list of such words.
pub(super) fn format_of(text: &str) -> Vec<&str> {
    let words = text.split(|letter| !is_in_name(letter) && letter != '…').filter(|word| !word.is_empty());
    let mut masked = Vec::from_iter(words.map(|it| if it.contains(|it: char| it.is_ascii_digit()) { "#" } else { it }));
    masked.dedup();
    masked
}

/// The text with single spaces, and without the middle of very long names, such as those of Kafka Streams' internal topics.
pub(super) fn brief(text: &str) -> String {
    let is_long = |piece: &str| piece.len() > NAME_BYTES_MAX;
    let name = |piece: &str| match Vec::from_iter(piece.split('-'))[..] {
        [first, _, .., kind, number] if is_long(piece) && number.starts_with(char::is_numeric) => {
            format!("{first}…{kind}-{number}")
        }
        [first, _, .., last] if is_long(piece) => format!("{first}…{last}"),
        _ => piece.to_owned(),
    };
    let text = Vec::from_iter(text.split_whitespace()).join(" ");
    text.split_inclusive(|letter| !is_in_name(letter)).map(name).collect()
}

pub(super) fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || "_-".contains(letter)
}

/// The terminal's lines for these moments and for the waiting threads.
pub(super) fn lines_used(past: &Past<'_>, told: &[Moment]) -> usize {
    let waits = waits::of(past).into_iter().flat_map(|(_, sentences)| sentences);
    waits.map(|sentence| lines_of(&sentence)).chain(told.iter().map(|moment| lines_of(&moment.what))).sum()
}

/// The lines that a sentence takes beside its time and place.
pub(super) fn lines_of(sentence: &str) -> usize {
    sentence.chars().count().div_ceil(COLUMNS).max(1)
}

/// The columns of the terminal beside a time and a place.
pub(super) const COLUMNS: usize = 100;

const NAME_BYTES_MAX: usize = 48;

const BEFORE: Duration = Duration::from_secs(5);
const AFTER: Duration = Duration::from_secs(1);

/// Smaller distances hardly differ.
const NEAR: Duration = Duration::from_millis(200);

/// A format with more entries is routine.
const RARE_MAX: usize = 4;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rare_entry_comes_before_nearer_routine_and_a_notable_one_before_both() {
        let entry = |at, text: &str| Entry {
            at: Instant(at),
            format: format_of(text).join(" "),
            is_notable: text == "elects n1",
            lines: 1,
        };
        let mut entries = vec![entry(5, "is too early"), entry(10, "elects n1"), entry(20, "loses t-0, t-1")];
        entries.extend((95..100).map(|at| entry(at, &format!("reads offset {at}"))));
        entries.push(entry(110, "loses t-0"));
        let window = Window { from: Instant(10), until: Instant(200), anchors: vec![Instant(100)] };
        let ranked = Vec::from_iter(window.rank(&entries).iter().map(|it| (it.index, it.alike)));
        assert_eq!(ranked, [(1, 1), (8, 2), (7, 5), (2, 2)]);
        let fit = |lines| fitting(window.rank(&entries), &entries, Room { lines, notable_lines: 2 });
        assert_eq!(Vec::from_iter(fit(0).iter().map(|it| it.index)), [1]);
        assert_eq!(Vec::from_iter(fit(3).iter().map(|it| it.index)), [1, 7, 8]);
    }

    #[test]
    fn only_a_very_long_name_loses_its_middle() {
        let text = "pause(a-b-c-d-0,  shop-KSTREAM-REPARTITION-0000000002-repartition-1)";
        assert_eq!(brief(text), "pause(a-b-c-d-0, shop…repartition-1)");
    }
}
