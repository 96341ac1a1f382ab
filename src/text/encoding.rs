//! The encodings in which editors, shells and spreadsheets save a text: UTF-8, and UTF-16 with a byte-order mark.
//!
//! All readers of users' files decode here.

use std::borrow::Cow;
use std::fmt;

use encoding_rs::{DecoderResult, Encoding, UTF_8};

/// A text in UTF-16 that lacks its mark, breaks off or is damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Garbled {
    /// The text before the damage.
    pub before: String,
    pub expected: &'static str,
    pub found: &'static str,
}

impl Garbled {
    /// The line of the damage, from 1.
    pub fn line(&self) -> usize {
        self.before.matches('\n').count() + 1
    }
}

impl fmt::Display for Garbled {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected {}, found {}", self.expected, self.found)
    }
}

impl std::error::Error for Garbled {}

/// The text in UTF-8, without its byte-order mark. Bytes that are not UTF-16 are not copied, and may be invalid UTF-8.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, [u8]>, Garbled> {
    if matches!(bytes, [0, ..] | [_, 0, ..]) {
        let (expected, found) = ("UTF-8 or a byte-order mark", "a zero byte, as in UTF-16 without the mark");
        return Err(Garbled { before: String::new(), expected, found });
    }
    let (encoding, mark_bytes) = Encoding::for_bom(bytes).unwrap_or((UTF_8, 0));
    let body = &bytes[mark_bytes..];
    if encoding == UTF_8 {
        return Ok(Cow::Borrowed(body));
    }
    let mut decoder = encoding.new_decoder_without_bom_handling();
    let room = decoder.max_utf8_buffer_length_without_replacement(body.len());
    let mut text = String::with_capacity(room.expect("invariant: the text fits into memory"));
    let found = match decoder.decode_to_string_without_replacement(body, &mut text, true).0 {
        DecoderResult::InputEmpty => return Ok(Cow::Owned(text.into_bytes())),
        DecoderResult::Malformed(1, _) => "half a letter at the end",
        DecoderResult::Malformed(..) => "a lone surrogate",
        DecoderResult::OutputFull => unreachable!("invariant: the text has room"),
    };
    Err(Garbled { before: text, expected: "UTF-16", found })
}

/// Whether these bytes begin with the mark of UTF-16.
pub fn is_utf_16(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_some_and(|(encoding, _)| encoding != UTF_8)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decoded(bytes: &[u8]) -> Result<String, String> {
        let text = decode(bytes).map_err(|error| error.to_string())?;
        Ok(String::from_utf8(text.into_owned()).expect("text"))
    }

    #[test]
    fn one_text_is_read_from_every_encoding() {
        let text = "{:a \"é😀\"}\r\n";
        let marked = format!("\u{feff}{text}");
        assert_eq!(decoded(text.as_bytes()).as_deref(), Ok(text));
        assert_eq!(decoded(marked.as_bytes()).as_deref(), Ok(text));
        for bytes_of in [u16::to_le_bytes, u16::to_be_bytes] {
            let bytes = Vec::from_iter(marked.encode_utf16().flat_map(bytes_of));
            assert_eq!(decoded(&bytes).as_deref(), Ok(text));
            let unmarked = "expected UTF-8 or a byte-order mark, found a zero byte, as in UTF-16 without the mark";
            assert_eq!(decoded(&bytes[2..]), Err(unmarked.to_owned()));
        }
        assert_eq!(decoded(b"").as_deref(), Ok(""));
    }

    #[test]
    fn damage_is_named_behind_what_can_be_read() {
        let half = decode(b"\xff\xfea\0\n\0b").expect_err("cut short");
        assert_eq!((&*half.before, half.found), ("a\n", "half a letter at the end"));
        let lone = decode(b"\xff\xfea\0\x00\xd8b\0").expect_err("damaged");
        assert_eq!((&*lone.before, lone.found), ("a", "a lone surrogate"));
    }
}
