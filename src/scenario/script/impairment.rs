//! The faults that a step can put on single nodes or links.
//!
//! They have the names of the swarm's kinds. Only [`IMPAIRMENTS`] lists them: the reader, the writer and the actions in
//! [`crate::scenario::keys`] follow it.

use std::time::Duration;

use crate::scenario::Fault;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::reader::{DAY, Node, Object, Reader};
use crate::scenario::text::{parse_signed, show_duration, show_signed};

/// A fault that a step puts on nodes or links. It lasts until its time is over, a step heals it, or faults are over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Impairment {
    pub kind: Fault,
    /// The range of its size, in the unit of [`Size`]; 0 if it has none.
    pub by: (i64, i64),
    /// The share of the frames or file operations that it hits.
    pub odds: (u64, u64),
    /// Its duration. Without one, it lasts until it is healed.
    pub lasting: Option<Duration>,
}

/// The description of one kind of impairment.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// The kind; its name is the action's.
    pub kind: Fault,
    /// The target: a node or a link.
    pub on: Receiver,
    /// The meaning of `by`.
    pub size: Size,
    /// The default of `by`.
    pub by: (i64, i64),
    /// The default of `odds`; `None` if the fault hits no single frames or file operations.
    pub odds: Option<(u64, u64)>,
}

/// The target of an impairment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Receiver {
    Nodes,
    /// The links of pairs of nodes, in both directions.
    Links,
}

/// The meaning of `by`, and its unit in an impairment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    /// The fault has no size.
    None,
    /// The additional time, in nanoseconds.
    Longer,
    /// The jump of a clock in milliseconds, back if negative.
    Shift,
    /// The drift of a clock in parts per million, slow if negative.
    Drift,
}

/// Every impairment, in the order in which the language lists them.
pub(crate) const IMPAIRMENTS: &[Entry] = &[
    Entry { size: Size::Longer, by: (100_000_000, 100_000_000), odds: ALL, ..node(Fault::SlowSync) },
    Entry { odds: ALL, ..node(Fault::FailedSync) },
    Entry { odds: ALL, ..node(Fault::DiskFull) },
    Entry { size: Size::Drift, by: (10_000, 10_000), ..node(Fault::Drift) },
    Entry { size: Size::Shift, by: (60_000, 60_000), ..node(Fault::Jump) },
    Entry { size: Size::Longer, by: (0, 50_000_000), odds: ALL, ..link(Fault::Jitter) },
    Entry { size: Size::Longer, by: (500_000_000, 500_000_000), ..link(Fault::Stall) },
    link(Fault::Reset),
    link(Fault::Drop),
    link(Fault::Duplicate),
    link(Fault::Reorder),
    Entry { size: Size::Longer, by: (100_000_000, 100_000_000), odds: Some((1, 50)), ..node(Fault::TaskStall) },
];

const ALL: Option<(u64, u64)> = Some((1, 1));

const fn node(kind: Fault) -> Entry {
    Entry { kind, on: Receiver::Nodes, size: Size::None, by: (0, 0), odds: None }
}

const fn link(kind: Fault) -> Entry {
    Entry { kind, on: Receiver::Links, size: Size::None, by: (0, 0), odds: Some((1, 10)) }
}

impl Entry {
    /// The impairment of that name.
    pub fn parse(name: &str) -> Option<&'static Entry> {
        IMPAIRMENTS.iter().find(|entry| entry.kind.name() == name)
    }

    /// The keys that may stand beside its name.
    pub fn options(&self) -> Vec<&'static str> {
        let by = (self.size != Size::None).then_some("by");
        by.into_iter().chain(self.odds.map(|_| "odds")).chain(["lasting"]).collect()
    }

    /// Reads the options of an action.
    pub fn read<'a>(&self, reader: &Reader<'a>, action: &Object<'a>) -> Result<Impairment, ScenarioError> {
        let by = action.get("by").map(|node| self.read_by(reader, &node)).transpose()?;
        let odds = action.get("odds").map(|node| reader.ratio(&node)).transpose()?;
        let lasting = action.get("lasting").map(|node| reader.duration(&node, 0, DAY)).transpose()?;
        let odds = self.odds.map_or((1, 1), |usual| odds.unwrap_or(usual));
        Ok(Impairment { kind: self.kind, by: by.unwrap_or(self.by), odds, lasting })
    }

    fn read_by<'a>(&self, reader: &Reader<'a>, node: &Node<'a>) -> Result<(i64, i64), ScenarioError> {
        // A whole number of units within the limit.
        let within = |text: &str, unit: i64, most: i64| {
            let nanos = parse_signed(text)?;
            (nanos % unit == 0 && (nanos / unit).abs() <= most).then_some(nanos / unit)
        };
        let drawn = match self.size {
            Size::None | Size::Longer => {
                let (least, most) = reader.span(node, 0, LONGER_MOST)?;
                return Ok((least as i64, most as i64));
            }
            Size::Shift => {
                let expected =
                    r#"whole milliseconds up to "24h", such as "10s", or "-10s" for back, or a range of two"#;
                reader.signed(node, expected, |text| within(text, 1_000_000, SHIFT_MS_MOST))?
            }
            Size::Drift => {
                let expected = r#"up to "200ms/s", such as "10ms/s" for fast or "-10ms/s" for slow, or a range of two"#;
                reader.signed(node, expected, |text| within(text.strip_suffix("/s")?, 1_000, DRIFT_PPM_MOST))?
            }
        };
        Ok((drawn, drawn))
    }
}

impl Impairment {
    /// The description of its kind.
    pub fn entry(&self) -> &'static Entry {
        Entry::parse(self.kind.name()).expect("invariant: made from an entry")
    }

    /// Its options, as an action has them.
    pub fn options(&self) -> Vec<(&'static str, Value)> {
        let entry = self.entry();
        let by = match (entry.size, self.by) {
            (Size::None, _) => None,
            (_, (least, most)) if least != most => Some(Value::list([least, most].map(|by| self.show(by)))),
            (_, (by, _)) => Some(self.show(by)),
        };
        let odds = entry.odds.filter(|&usual| Some(usual) != ALL || self.odds != usual);
        let odds = odds.map(|_| Value::text(format!("{}/{}", self.odds.0, self.odds.1)));
        let lasting = self.lasting.map(|lasting| Value::text(show_duration(lasting)));
        [("by", by), ("odds", odds), ("lasting", lasting)]
            .into_iter()
            .filter_map(|(name, value)| Some((name, value?)))
            .collect()
    }

    /// Its size in words, such as `200ms` or `0s to 50ms`.
    pub fn size(&self) -> String {
        let (least, most) = self.by;
        let spelled = |by| spell(self.entry().size, by);
        if least == most { spelled(least) } else { format!("{} to {}", spelled(least), spelled(most)) }
    }

    fn show(&self, by: i64) -> Value {
        Value::text(spell(self.entry().size, by))
    }
}

fn spell(size: Size, by: i64) -> String {
    match size {
        Size::None | Size::Longer => show_signed(by),
        Size::Shift => show_signed(by * 1_000_000),
        Size::Drift => format!("{}/s", show_signed(by * 1_000)),
    }
}

/// The largest additional time, in nanoseconds: ten minutes.
const LONGER_MOST: u64 = 600_000_000_000;

/// The largest jump of a wall clock, in milliseconds: a day.
const SHIFT_MS_MOST: i64 = 24 * 3_600_000;

/// The largest drift of a clock, in parts per million, as for the setting `drift_ppm`.
const DRIFT_PPM_MOST: i64 = 200_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::keys;

    #[test]
    fn every_impairment_is_an_action_and_its_options_are_keys() {
        for entry in IMPAIRMENTS {
            assert!(keys::ACTIONS.contains(&entry.kind.name()), "{}", entry.kind.name());
            assert!(
                entry.options().iter().all(|option| keys::ACTION_OPTIONS.contains(option)),
                "{}",
                entry.kind.name()
            );
            let default =
                Impairment { kind: entry.kind, by: entry.by, odds: entry.odds.unwrap_or((1, 1)), lasting: None };
            assert_eq!(default.entry().kind, entry.kind);
        }
    }

    #[test]
    fn sizes_are_spelled_as_they_are_read() {
        assert_eq!(spell(Size::Longer, 200_000_000), "200ms");
        assert_eq!(spell(Size::Shift, -10_000), "-10s");
        assert_eq!(spell(Size::Drift, -10_000), "-10ms/s");
    }
}
