//! The ways in which writes can form a text: one put, or the initial value, and then appends.
//!
//! One appended text may be a part of another, so a search for substrings proves nothing. Here any append may be used any number
//! of times, in any order. So a piece that is in no split is in no valid order either.

use std::collections::BTreeSet;

/// The texts of which another one may be formed.
#[derive(Clone, Default)]
pub(super) struct Writes<'t> {
    pub puts: BTreeSet<&'t str>,
    pub appends: BTreeSet<&'t str>,
}

/// A part of a text.
#[derive(Clone, Copy, Debug)]
pub(super) struct Piece<'t> {
    pub text: &'t str,
    /// `None` for a put.
    pub appended_at: Option<usize>,
}

impl Writes<'_> {
    /// The pieces that are in any split, by their beginnings. Without a split, the error is the length of the longest beginning that
    /// has one.
    pub fn split<'t>(&self, text: &'t str) -> Result<Vec<Piece<'t>>, usize> {
        let puts = self.puts.iter().filter(|put| text.starts_with(**put));
        let mut pieces = Vec::from_iter(puts.map(|put| Piece { text: &text[..put.len()], appended_at: None }));
        let mut is_formed = vec![false; text.len() + 1];
        pieces.iter().for_each(|piece| is_formed[piece.end()] = true);
        let lengths = BTreeSet::from_iter(self.appends.iter().map(|append| append.len()).filter(|&length| length > 0));
        for at in 0..text.len() {
            if !is_formed[at] {
                continue;
            }
            let parts = lengths.iter().filter_map(|length| text.get(at..at + length));
            for part in parts.filter(|part| self.appends.contains(part)) {
                is_formed[at + part.len()] = true;
                pieces.push(Piece { text: part, appended_at: Some(at) });
            }
        }
        if !is_formed[text.len()] {
            return Err(is_formed.iter().rposition(|&is_formed| is_formed).unwrap_or(0));
        }
        let mut leads_to_end = vec![false; text.len() + 1];
        leads_to_end[text.len()] = true;
        for piece in pieces.iter().rev() {
            if let Some(at) = piece.appended_at {
                leads_to_end[at] |= leads_to_end[piece.end()];
            }
        }
        pieces.retain(|piece| leads_to_end[piece.end()]);
        Ok(pieces)
    }
}

impl Piece<'_> {
    fn end(&self) -> usize {
        self.appended_at.unwrap_or(0) + self.text.len()
    }
}

/// Whether the pieces are those of a single split.
pub(super) fn is_unique(pieces: &[Piece<'_>]) -> bool {
    pieces.windows(2).all(|pair| pair[1].appended_at == Some(pair[0].end()))
}
