//! Walks through the maps and vectors of a file, without keeping them.

use crate::history::format::edn::{Cursor, Syntax, pass_colon};
use crate::history::format::parse_error::{Bad, ParseErrorKind};

/// Reads each element of a vector, a list or a set; nil has none.
pub(super) fn elements<'b>(
    cursor: &mut Cursor<'b>,
    expected: &'static str,
    mut read: impl FnMut(&mut Cursor<'b>) -> Result<(), Bad>,
) -> Result<(), Bad> {
    if pass_nil(cursor)? {
        return Ok(());
    }
    let close = open(cursor, expected)?;
    while cursor.peek()?.is_some_and(|next| next != close) {
        read(cursor)?;
    }
    shut(cursor, close)
}

/// Reads each entry of a map; nil has none.
pub(super) fn entries<'b>(
    cursor: &mut Cursor<'b>,
    syntax: Syntax,
    mut read: impl FnMut(&[u8], &mut Cursor<'b>) -> Result<(), Bad>,
) -> Result<(), Bad> {
    if pass_nil(cursor)? {
        return Ok(());
    }
    if cursor.peek()? != Some(b'{') {
        return Err(cursor.wrong("a map"));
    }
    cursor.pass();
    while cursor.peek()?.is_some_and(|next| next != b'}') {
        let key = cursor.word()?;
        pass_colon(cursor, syntax)?;
        cursor.peek()?;
        read(&key, cursor)?;
    }
    shut(cursor, b'}')
}

fn pass_nil(cursor: &mut Cursor<'_>) -> Result<bool, Bad> {
    let is_nil = cursor.peek()? == Some(b'n') && matches!(cursor.clone().token(), b"nil" | b"null");
    if is_nil {
        cursor.token();
    }
    Ok(is_nil)
}

/// Passes an opening bracket, and returns the closing one.
pub(super) fn open(cursor: &mut Cursor<'_>, expected: &'static str) -> Result<u8, Bad> {
    let close = match cursor.peek()? {
        Some(b'[') => b']',
        Some(b'(') => b')',
        Some(b'#') if cursor.rest().starts_with(b"#{") => {
            cursor.pass();
            b'}'
        }
        _ => return Err(cursor.wrong(expected)),
    };
    cursor.pass();
    Ok(close)
}

pub(super) fn shut(cursor: &mut Cursor<'_>, close: u8) -> Result<(), Bad> {
    if cursor.peek()? != Some(close) {
        return Err(cursor.wrong("a closing bracket"));
    }
    cursor.pass();
    Ok(())
}

pub(super) fn wrong(at: usize, text: String) -> Bad {
    Bad { at, wrong: ParseErrorKind::Note { text } }
}
