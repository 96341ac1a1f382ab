//! The text of a file, whatever editor, shell or spreadsheet saved it: UTF-8 with lines that end in `\n` or `\r\n`.
//!
//! Lines that end in `\r` alone would make one comment of a whole file.

use std::borrow::Cow;

use crate::history::format::allowance::Allowance;
use crate::history::format::parse_error::{Bad, ParseError};
use crate::text::encoding;

/// The text of these bytes. Text in UTF-8 is not copied.
pub fn decode<'b>(bytes: &'b [u8], allowance: &Allowance<'_>) -> Result<Cow<'b, [u8]>, ParseError> {
    if encoding::is_utf_16(bytes) {
        allowance.check(0, bytes.len() * 2).map_err(|bad| bad.located(bytes))?;
    }
    let text = encoding::decode(bytes).map_err(|garbled| {
        let before = garbled.before.as_bytes();
        Bad::expected(before.len(), garbled.expected, garbled.found.to_owned()).located(before)
    })?;
    match text.contains(&b'\r') && !text.contains(&b'\n') {
        true => Ok(text.iter().map(|&byte| if byte == b'\r' { b'\n' } else { byte }).collect::<Vec<u8>>().into()),
        false => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decoded(bytes: &[u8]) -> Result<String, String> {
        let text = decode(bytes, &Allowance::boundless()).map_err(|error| error.to_string())?;
        Ok(String::from_utf8(text.into_owned()).expect("text"))
    }

    #[test]
    fn lines_end_as_they_do_elsewhere() {
        assert_eq!(decoded(b"a\rb\r").as_deref(), Ok("a\nb\n"));
        assert_eq!(decoded(b"\xff\xfea\0\r\0b\0").as_deref(), Ok("a\nb"));
        assert_eq!(decoded(b"a\r\nb\r\n").as_deref(), Ok("a\r\nb\r\n"));
    }

    #[test]
    fn half_a_letter_is_named_with_its_place() {
        assert_eq!(
            decoded(b"\xff\xfea\0\n\0b"),
            Err("2:1: expected UTF-16, found half a letter at the end".to_owned())
        );
        let lone = decoded(b"\xff\xfea\0\x00\xd8b\0");
        assert_eq!(lone, Err("1:2: expected UTF-16, found a lone surrogate".to_owned()));
    }
}
