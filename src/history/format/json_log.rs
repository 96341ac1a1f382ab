//! A Jepsen log that was written with `--logging-json`: an object on each line, with the usual text in its `message`.

use crate::history::format::allowance::Allowance;
use crate::history::format::edn::{Cursor, Syntax, pass_colon};
use crate::history::format::parse_error::Bad;

/// The same log as plain text, line for line; `None` if the first line is not of such a log.
pub(super) fn as_text(bytes: &[u8], allowance: &Allowance<'_>) -> Result<Option<Vec<u8>>, Bad> {
    let lines = || bytes.split(|&byte| byte == b'\n');
    if lines().next().filter(|first| first.len() <= FIRST_LINE_MAX).and_then(plain_line).is_none() {
        return Ok(None);
    }
    let (mut text, mut at) = (Vec::new(), 0);
    for line in lines() {
        allowance.check(at, bytes.len() + text.len())?;
        text.extend_from_slice(plain_line(line).as_ref().map_or(line, |line| line.as_bytes()));
        text.push(b'\n');
        at += line.len() + 1;
    }
    Ok(Some(text))
}

/// `logger: message`, if the line is an object with both.
fn plain_line(line: &[u8]) -> Option<String> {
    let boundless = Allowance::boundless();
    let mut cursor = Cursor::new(line, 0, Syntax::Json, &boundless);
    cursor.peek().ok()?.filter(|&first| first == b'{')?;
    cursor.pass();
    let (mut logger, mut message) = (None, None);
    while cursor.peek().ok()? == Some(b'"') {
        let key = cursor.string().ok()?;
        pass_colon(&mut cursor, Syntax::Json).ok()?;
        match (&*key, cursor.peek().ok()?) {
            ("logger_name", Some(b'"')) => logger = Some(cursor.string().ok()?),
            ("message", Some(b'"')) => message = Some(cursor.string().ok()?),
            _ => cursor.skip().ok()?,
        }
    }
    Some(format!("{}: {}", logger?, message?).replace('\n', " "))
}

/// A longer first line is a whole history in one line, which is not worth reading twice.
const FIRST_LINE_MAX: usize = 1 << 20;
