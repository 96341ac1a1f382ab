//! Where the operations stand in a file that has more: in one entry of a map, or as its entries.
//!
//! ```text
//! {"run": 7, "history": [{"process": 0, …}, …]}          the map that a test leaves
//! {"0": {"process": 0, …}, "1": {"process": 0, …}}       what tables become when they are saved as objects
//! ```

use crate::history::format::allowance::Allowance;
use crate::history::format::edn::{Cursor, Syntax, pass_colon};
use crate::history::format::parse_error::{Bad, ParseErrorKind};
use crate::history::format::skipped::{Skipped, SkippedKind};

/// A part of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Body {
    /// Its first byte.
    pub start: usize,
    /// The byte after it.
    pub end: usize,
    /// Whether each operation has a label before it.
    pub has_labels: bool,
}

impl Body {
    /// Finds the operations. Errors on the way are left to the reader of operations, which meets them again at their place.
    pub fn find(bytes: &[u8], syntax: Syntax, allowance: &Allowance<'_>, passed: &mut Skipped) -> Result<Body, Bad> {
        let whole = Body { start: 0, end: bytes.len(), has_labels: false };
        match within(&mut Cursor::new(bytes, 0, syntax, allowance), syntax, passed) {
            Ok(found) => Ok(found.unwrap_or(whole)),
            Err(bad) if matches!(bad.wrong, ParseErrorKind::Exhausted(_)) => Err(bad),
            Err(_) => Ok(whole),
        }
    }

    /// Moves to the map of the next event, and returns false at the end. `closes` has the brackets that must still come.
    #[inline]
    pub(super) fn next_map(&self, cursor: &mut Cursor<'_>, syntax: Syntax, closes: &mut Vec<u8>) -> Result<bool, Bad> {
        loop {
            match cursor.peek()? {
                None if closes.is_empty() => return Ok(false),
                Some(b'{') => return Ok(true),
                Some(open @ (b'[' | b'(')) if closes.len() < 2 => {
                    cursor.pass();
                    closes.push(if open == b'[' { b']' } else { b')' });
                }
                Some(close) if closes.last() == Some(&close) => {
                    cursor.pass();
                    closes.pop();
                }
                Some(b'#') => cursor.pass_tag(),
                Some(_) if self.has_labels && closes.is_empty() => {
                    cursor.skip()?;
                    pass_colon(cursor, syntax)?;
                }
                None => return Err(cursor.wrong("the end of the vector of operations")),
                Some(_) => {
                    return Err(cursor.wrong("an operation such as {:process 0, :type :invoke, :f :read, :value nil}"));
                }
            }
            cursor.allow(0)?;
        }
    }
}

fn within(cursor: &mut Cursor<'_>, syntax: Syntax, passed: &mut Skipped) -> Result<Option<Body>, Bad> {
    while cursor.peek()? == Some(b'#') {
        cursor.pass_tag();
    }
    if cursor.peek()? != Some(b'{') {
        return Ok(None);
    }
    let mut after = cursor.clone();
    cursor.pass();
    let (mut found, mut others) = (None, Vec::new());
    while cursor.peek()? != Some(b'}') {
        let label_at = cursor.at();
        if is_of_operation(&cursor.word()?) {
            return Ok(None);
        }
        pass_colon(cursor, syntax)?;
        let (next, start) = (cursor.peek()?, cursor.at());
        if next == Some(b'{') && found.is_none() && is_operation(&mut cursor.clone(), syntax)? {
            after.skip()?;
            let body = Body { start: label_at, end: after.at() - 1, has_labels: true };
            return Ok(Some(body).filter(|_| after.peek().is_ok_and(|next| next.is_none())));
        }
        let is_list = matches!(next, Some(b'[' | b'('));
        let has_operations = is_list && {
            let mut first = cursor.clone();
            first.pass();
            while first.peek()? == Some(b'#') {
                first.pass_tag();
            }
            first.peek()? == Some(b'{') && is_operation(&mut first, syntax)?
        };
        cursor.skip()?;
        match has_operations && found.is_none() {
            true => found = Some(Body { start, end: cursor.at(), has_labels: false }),
            false => others.push(label_at),
        }
    }
    cursor.pass();
    // Text after the map means that this is not the whole file: the reader of operations decides about both.
    let found = found.filter(|_| cursor.peek().is_ok_and(|next| next.is_none()));
    if found.is_some() {
        others.into_iter().for_each(|at| passed.add(at, SkippedKind::Entry, b""));
    }
    Ok(found)
}

fn is_operation(cursor: &mut Cursor<'_>, syntax: Syntax) -> Result<bool, Bad> {
    cursor.pass();
    while cursor.peek()? != Some(b'}') {
        if is_of_operation(&cursor.word()?) {
            return Ok(true);
        }
        pass_colon(cursor, syntax)?;
        cursor.skip()?;
    }
    Ok(false)
}

/// Whether only operations have a key of this name. The map that a test leaves may have a time, a client or an error, too.
fn is_of_operation(name: &[u8]) -> bool {
    const KEYS: [&[u8]; 4] = [b"process", b"f", b"invoked", b"kraftbed_history"];
    KEYS.contains(&name)
}
