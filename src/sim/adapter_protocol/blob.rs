//! Bytes in the JSON of the protocol: base64, with the standard alphabet and padding.
//!
//! Most of what a core and the simulator say to each other is such text, so it is read here without a detour.

use std::fmt;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde::de::{Error, Visitor};
use serde::{Deserialize, Deserializer};

/// Bytes, in base64 on the wire.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Blob(pub Bytes);

impl Blob {
    /// The bytes as the text of a message.
    pub(crate) fn base64(&self) -> String {
        STANDARD.encode(&self.0)
    }

    /// Reads base64; `None` if it is none.
    pub fn parse(text: &[u8]) -> Option<Blob> {
        let (groups, []) = text.as_chunks::<4>() else { return None };
        let Some((last, groups)) = groups.split_last() else { return Some(Blob::default()) };
        let padding = last.iter().rev().take(2).take_while(|letter| **letter == b'=').count();
        // `Bytes` takes a vector as it is if there is no room left in it.
        let mut bytes = Vec::with_capacity(3 * groups.len() + 3 - padding);
        bytes.resize(3 * groups.len(), 0);
        let mut all_bits = 0;
        for (group, three) in groups.iter().zip(bytes.as_chunks_mut::<3>().0) {
            let bits = bits(group);
            all_bits |= bits;
            [_, three[0], three[1], three[2]] = bits.to_be_bytes();
        }
        let mut last = *last;
        last[4 - padding..].fill(b'A');
        let bits = bits(&last);
        let [_, end @ ..] = bits.to_be_bytes();
        let (end, rest) = end.split_at(3 - padding);
        bytes.extend_from_slice(end);
        let is_valid = (all_bits | bits) & NO_LETTER == 0 && rest.iter().all(|byte| *byte == 0);
        is_valid.then(|| Blob(bytes.into()))
    }

    /// Writes it as a text of JSON.
    pub fn write(&self, line: &mut Vec<u8>) {
        line.push(b'"');
        let (begin, length) = (line.len(), self.0.len().div_ceil(3) * 4);
        line.resize(begin + length, 0);
        STANDARD.encode_slice(&self.0, &mut line[begin..]).expect("invariant: this is the length of base64");
        line.push(b'"');
    }
}

/// The 24 bits of four letters, with [`NO_LETTER`] if one of them is none.
fn bits(&[a, b, c, d]: &[u8; 4]) -> u32 {
    let of = |letter: u8| BITS[usize::from(letter)];
    let (a, b, c, d) = (of(a), of(b), of(c), of(d));
    (a << 18) | (b << 12) | (c << 6) | d | ((a | b | c) & NO_LETTER)
}

impl<'de> Deserialize<'de> for Blob {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Blob, D::Error> {
        deserializer.deserialize_str(BlobVisitor)
    }
}

struct BlobVisitor;

impl Visitor<'_> for BlobVisitor {
    type Value = Blob;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("bytes in base64")
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Blob, E> {
        let bytes = STANDARD.decode(text);
        bytes.map(|bytes| Blob(bytes.into())).map_err(|error| E::custom(format!("no base64: {error}")))
    }
}

/// By letter: its six bits.
const BITS: [u32; 256] = {
    let letters = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    let mut bits = [NO_LETTER; 256];
    let mut number = 0;
    while number < letters.len() {
        bits[letters[number] as usize] = number as u32;
        number += 1;
    }
    bits
};

/// The mark of a byte that is no letter of base64.
const NO_LETTER: u32 = 1 << 31;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    #[test]
    fn a_blob_is_read_as_the_library_reads_it() {
        let mut chance = Prng::new(7, 0);
        for length in 0..200 {
            let bytes: Vec<u8> = (0..length).map(|_| chance.word() as u8).collect();
            let text = STANDARD.encode(&bytes);
            assert_eq!(Blob::parse(text.as_bytes()), Some(Blob(bytes.into())));
            let mut damaged = text.into_bytes();
            if let Some(place) = (chance.word() as usize).checked_rem(damaged.len()) {
                damaged[place] = b"=A+ \"\xff/b"[chance.word() as usize % 8];
            }
            let expected = STANDARD.decode(&damaged).ok().map(|bytes| Blob(bytes.into()));
            assert_eq!(Blob::parse(&damaged), expected, "{}", String::from_utf8_lossy(&damaged));
        }
        assert_eq!(Blob::parse(b"AAA"), None);
    }
}
