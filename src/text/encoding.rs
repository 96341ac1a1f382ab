//! The encodings in which editors, shells and spreadsheets save a text: UTF-8 and UTF-16, with a byte-order mark or
//! without.
//!
//! All readers of users' files decode here. UTF-16 without a mark is known by its zeros: no text begins with NUL, or has
//! one behind its first character.

use std::borrow::Cow;
use std::fmt;

/// A text in UTF-16 that breaks off or is damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Garbled {
    /// The text before the damage.
    pub before: String,
    /// The bytes found there.
    pub found: String,
}

impl fmt::Display for Garbled {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "expected UTF-16, found {}", self.found)
    }
}

impl std::error::Error for Garbled {}

/// The text in UTF-8, without its byte-order mark. Bytes that are not UTF-16 are not copied, and may be invalid UTF-8.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, [u8]>, Garbled> {
    let Some(units) = units(bytes) else {
        return Ok(Cow::Borrowed(bytes.strip_prefix(BYTE_ORDER_MARK).unwrap_or(bytes)));
    };
    let mut text = String::with_capacity(bytes.len() / 2);
    for letter in char::decode_utf16(units) {
        match letter {
            Ok(letter) => text.push(letter),
            Err(lone) => {
                let found = format!("a lone surrogate, {:04x}", lone.unpaired_surrogate());
                return Err(Garbled { before: text, found });
            }
        }
    }
    match bytes.len() % 2 {
        0 => Ok(Cow::Owned(text.into_bytes())),
        _ => Err(Garbled { before: text, found: "half a letter at the end".to_owned() }),
    }
}

/// Whether these bytes are UTF-16.
pub fn is_utf_16(bytes: &[u8]) -> bool {
    unit_of(bytes).is_some()
}

/// The units of a text in UTF-16, without its mark and without half a unit at the end; `None` of any other text.
pub fn units(bytes: &[u8]) -> Option<impl Iterator<Item = u16>> {
    let unit = unit_of(bytes)?;
    let mut units = bytes.as_chunks::<2>().0.iter().map(move |&pair| unit(pair)).peekable();
    units.next_if_eq(&MARK);
    Some(units)
}

/// How two bytes are a unit of UTF-16; `None` where they are none.
fn unit_of(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    match bytes {
        [0xff, 0xfe, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, ..] => Some(u16::from_be_bytes),
        [_, 0, ..] => Some(u16::from_le_bytes),
        _ => None,
    }
}

/// The byte-order mark as a unit of UTF-16.
const MARK: u16 = 0xfeff;

/// The same in UTF-8.
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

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
        let units = |mark: &str, of: fn(u16) -> [u8; 2]| -> Vec<u8> {
            format!("{mark}{text}").encode_utf16().flat_map(of).collect()
        };
        for mark in ["", "\u{feff}"] {
            assert_eq!(decoded(format!("{mark}{text}").as_bytes()).as_deref(), Ok(text));
            assert_eq!(decoded(&units(mark, u16::to_le_bytes)).as_deref(), Ok(text));
            assert_eq!(decoded(&units(mark, u16::to_be_bytes)).as_deref(), Ok(text));
        }
        assert_eq!(decoded(b"").as_deref(), Ok(""));
    }

    #[test]
    fn damage_is_named_behind_what_can_be_read() {
        let half = decode(b"\xff\xfea\0\n\0b").expect_err("cut short");
        assert_eq!((&*half.before, &*half.found), ("a\n", "half a letter at the end"));
        let lone = decode(b"\xff\xfea\0\x00\xd8b\0").expect_err("damaged");
        assert_eq!((&*lone.before, &*lone.found), ("a", "a lone surrogate, d800"));
    }
}
