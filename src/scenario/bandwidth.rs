//! [`Bandwidth`]: the bytes that a link or a disk moves in a second, and how a scenario spells that.

use std::fmt;
use std::num::NonZeroU64;
use std::time::Duration;

use crate::scenario::error::ScenarioError;
use crate::scenario::reader::{Node, Reader};
use crate::scenario::text::whole;

/// Bytes in a second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Bandwidth(NonZeroU64);

impl Bandwidth {
    /// `None` for zero.
    pub fn new(bytes_per_second: u64) -> Option<Bandwidth> {
        NonZeroU64::new(bytes_per_second).map(Bandwidth)
    }

    /// Reads `10MB/s`, `1.5MiB/s` or `100Mbit/s`. A fraction of a byte is dropped.
    pub fn parse(text: &str) -> Option<Bandwidth> {
        let amount = text.strip_suffix("/s")?;
        let (number, unit) = amount.split_at(amount.find(|letter: char| letter.is_ascii_alphabetic())?);
        let &(_, unit_bytes) = DECIMAL_UNITS.iter().chain(&OTHER_UNITS).find(|(name, _)| *name == unit)?;
        let (integer, fraction) = number.split_once('.').unwrap_or((number, "0"));
        let scale = 10u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
        let of_fraction = whole(fraction)?.checked_mul(unit_bytes)? / scale;
        Bandwidth::new(whole(integer)?.checked_mul(unit_bytes)?.checked_add(of_fraction)?)
    }

    /// The number that [`Bandwidth::new`] takes.
    pub fn bytes_per_second(self) -> u64 {
        self.0.get()
    }

    /// The time that so many bytes take.
    pub fn time_for(self, bytes: u64) -> Duration {
        let nanos = (u128::from(bytes) * 1_000_000_000).div_ceil(self.0.get().into());
        Duration::from_nanos(u64::try_from(nanos).unwrap_or(u64::MAX))
    }
}

impl fmt::Display for Bandwidth {
    /// In the largest unit that leaves a whole number: `1500kB/s`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bytes = self.bytes_per_second();
        let fitting = DECIMAL_UNITS.iter().rfind(|(_, unit_bytes)| bytes.is_multiple_of(*unit_bytes));
        let (name, unit_bytes) = fitting.expect("invariant: the first unit is one byte");
        write!(f, "{}{name}/s", bytes / unit_bytes)
    }
}

/// Reads a bandwidth or a range of two; `None` for the word `unlimited`.
pub(super) fn read(reader: &Reader<'_>, node: &Node<'_>) -> Result<Option<Bandwidth>, ScenarioError> {
    if node.as_text() == Some(UNLIMITED) {
        return Ok(None);
    }
    let expected =
        r#"a bandwidth from "1kB/s" to "1000GB/s", such as "10MB/s" or "100Mbit/s", a range of two, or "unlimited""#;
    let bytes_per_second = |node: &Node<'_>| {
        let bytes = Bandwidth::parse(node.as_text()?)?.bytes_per_second();
        (BYTES_PER_SECOND_MIN..=BYTES_PER_SECOND_MAX).contains(&bytes).then_some(bytes)
    };
    let (least, most) = reader.ends(node, expected, bytes_per_second)?;
    Ok(Bandwidth::new(reader.draws.between(&node.path, least, most)))
}

/// The value of a key that sets no limit.
pub(super) const UNLIMITED: &str = "unlimited";

const BYTES_PER_SECOND_MIN: u64 = 1_000;

pub(super) const BYTES_PER_SECOND_MAX: u64 = 1_000_000_000_000;

/// Ascending, with the bytes of each.
const DECIMAL_UNITS: [(&str, u64); 4] = [("B", 1), ("kB", 1_000), ("MB", 1_000_000), ("GB", 1_000_000_000)];

/// These are read, and never written.
const OTHER_UNITS: [(&str, u64); 7] = [
    ("KB", 1_000),
    ("KiB", 1 << 10),
    ("MiB", 1 << 20),
    ("GiB", 1 << 30),
    ("kbit", 125),
    ("Mbit", 125_000),
    ("Gbit", 125_000_000),
];
