//! Texts whose appended pieces are distinct, translated into registers.
//!
//! A text that was read consists of a *root*, which was put or is the initial text, and of pieces that were appended.
//! If it can be divided in only one way, then it tells the text to which each of its pieces was appended. Such an
//! append is a compare-and-set from that text to the longer one. An append whose piece no read has is a write of a
//! value that no read has. The register has exactly the orders of the text.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The result.
pub(super) enum Pieces {
    Register(Translation),
    /// These reads cannot be explained: a text cannot be divided, or a piece follows two different texts.
    Conflict(Vec<u32>),
}

/// The operations on a text as operations on a register.
pub(super) struct Translation {
    /// One for each entry of the text.
    pub entries: Vec<Entry>,
    pub initial: Name,
    /// By entry: for an append, a read that has its piece.
    pub readers: Vec<Option<u32>>,
}

/// `None` if a text that was read can be divided in two ways, or has a piece that was appended twice. Refusals, empty
/// pieces and compare-and-sets without an answer are not translated either.
pub(super) fn translate(history: &ObjectHistory, entries: &[Entry]) -> Option<Pieces> {
    let vocabulary = Vocabulary::new(history, entries)?;
    let is_reader =
        |(_, entry): &(u32, &Entry)| matches!(entry.action, Action::Read | Action::Cas) && entry.ret != OPEN;
    let readers = (0u32..).zip(entries).filter(is_reader);
    let mut texts = Vec::from_iter(readers.map(|(index, entry)| (history.text_of(entry.a), entry.ret, index)));
    texts.sort_stable();
    // By entry: the value that it needs, and for an append the read that tells so.
    let (mut needs, mut readers) = (vec![None; entries.len()], vec![None; entries.len()]);
    let mut division = Division { text: "", ends: Vec::new() };
    for (text, _, reader) in texts {
        division.go_to(text, &vocabulary);
        let mut end = text.len();
        match division.ends[end].ways {
            0 => return Some(Pieces::Conflict(vec![reader])),
            1 => needs[reader as usize] = Some(division.ends[end].value),
            _ => return None,
        }
        while let Some((append, begin)) = division.ends[end].unrecorded_piece.take() {
            let before = division.ends[begin].value;
            let first_reader = *readers[append as usize].get_or_insert(reader);
            if *needs[append as usize].get_or_insert(before) != before {
                return Some(Pieces::Conflict(vec![first_reader, reader]));
            }
            end = begin;
        }
    }
    let root = |name: Name| vocabulary.roots[history.text_of(name)];
    let translated = (0u32..).zip(entries).zip(needs).map(|((index, entry), need)| {
        let (action, a, b) = match (entry.action, need) {
            (Action::Append, Some(before)) => (Action::Cas, before, value_after(index)),
            (Action::Append, None) => (Action::Write, value_after(index), NIL),
            (Action::Write, _) => (Action::Write, root(entry.a), NIL),
            (Action::Cas, Some(before)) => (Action::Cas, before, root(entry.b)),
            _ => (Action::Read, need.unwrap_or(NIL), NIL),
        };
        Entry { action, a, b, ..*entry }
    });
    Some(Pieces::Register(Translation { entries: translated.collect(), initial: root(history.initial), readers }))
}

/// The operations without the optional changes whose text no read contains.
pub(super) fn without_unread(history: &ObjectHistory, mut entries: Vec<Entry>) -> Vec<Entry> {
    let readers = entries.iter().filter(|entry| matches!(entry.action, Action::Read | Action::Cas));
    let texts = BTreeSet::from_iter(readers.map(|entry| history.text_of(entry.a)));
    let optional = entries.iter().filter(|entry| entry.ret == OPEN);
    let lengths = BTreeSet::from_iter(optional.map(|entry| history.text_of(entry.a).len()));
    let mut contained = BTreeSet::new();
    let mut texts = texts.into_iter().peekable();
    while let Some(text) = texts.next() {
        if texts.peek().is_some_and(|next| next.starts_with(text)) {
            continue;
        }
        for begin in 0..text.len() {
            let parts = lengths.iter().filter_map(|length| text.get(begin..begin + length));
            contained.extend(parts.filter_map(|part| history.values.find(part)));
        }
    }
    entries.retain(|entry| entry.ret != OPEN || contained.contains(&entry.a) || history.text_of(entry.a).is_empty());
    entries
}

/// The texts that were written.
struct Vocabulary<'h> {
    /// The value of each root.
    roots: BTreeMap<&'h str, Name>,
    root_lengths: BTreeSet<usize>,
    /// The append of each piece; `None` if there are several.
    pieces: BTreeMap<Name, Option<u32>>,
    piece_lengths: Vec<usize>,
    history: &'h ObjectHistory,
}

impl<'h> Vocabulary<'h> {
    fn new(history: &'h ObjectHistory, entries: &[Entry]) -> Option<Vocabulary<'h>> {
        let mut roots = BTreeMap::from([(history.text_of(history.initial), NIL)]);
        let (mut pieces, mut piece_lengths) = (BTreeMap::new(), BTreeSet::new());
        for (index, entry) in (0u32..).zip(entries) {
            let text = history.text_of(entry.a);
            match entry.action {
                Action::Read => {}
                Action::Write => _ = roots.entry(text).or_insert(value_after(index)),
                Action::Cas if entry.ret != OPEN => {
                    _ = roots.entry(history.text_of(entry.b)).or_insert(value_after(index))
                }
                Action::Append if !text.is_empty() => {
                    pieces.entry(entry.a).and_modify(|append| *append = None).or_insert(Some(index));
                    piece_lengths.insert(text.len());
                }
                _ => return None,
            }
        }
        let root_lengths = roots.keys().map(|root| root.len()).collect();
        Some(Vocabulary { roots, root_lengths, pieces, piece_lengths: piece_lengths.into_iter().collect(), history })
    }

    fn append_of(&self, piece: &str) -> Option<Option<u32>> {
        self.pieces.get(&self.history.values.find(piece)?).copied()
    }
}

/// The ways to divide each beginning of a text. Sorted texts share long beginnings, which are divided only once.
struct Division<'h> {
    text: &'h str,
    /// By the length of the beginning.
    ends: Vec<End>,
}

#[derive(Clone, Copy, Default)]
struct End {
    ways: u8,
    /// The register's value for this beginning, if there is one way.
    value: Name,
    /// The append of the last piece and where that piece begins, until a read has recorded them.
    unrecorded_piece: Option<(u32, usize)>,
}

impl<'h> Division<'h> {
    fn go_to(&mut self, text: &'h str, vocabulary: &Vocabulary<'_>) {
        let common = self.text.bytes().zip(text.bytes()).take_while(|(one, other)| one == other).count();
        self.ends.truncate(common + 1);
        self.text = text;
        while self.ends.len() <= text.len() {
            self.ends.push(self.end_at(self.ends.len(), vocabulary));
        }
    }

    fn end_at(&self, length: usize, vocabulary: &Vocabulary<'_>) -> End {
        let beginning = self.text.get(..length).filter(|_| vocabulary.root_lengths.contains(&length));
        let root = beginning.and_then(|beginning| vocabulary.roots.get(beginning));
        let mut end = root.map_or_else(End::default, |&value| End { ways: 1, value, unrecorded_piece: None });
        for begin in vocabulary.piece_lengths.iter().map_while(|&piece| length.checked_sub(piece)) {
            let ways_before = self.ends[begin].ways;
            let piece = self.text.get(begin..length).filter(|_| ways_before > 0);
            match piece.and_then(|piece| vocabulary.append_of(piece)) {
                Some(Some(append)) => {
                    let ways = end.ways.saturating_add(ways_before);
                    end = End { ways, value: value_after(append), unrecorded_piece: Some((append, begin)) };
                }
                Some(None) => end.ways = u8::MAX,
                None => {}
            }
        }
        end
    }
}

/// The register's value for the text that this entry leaves.
fn value_after(index: u32) -> Name {
    index + 1
}
