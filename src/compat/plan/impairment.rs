//! The released impairments, whose kind is a `FaultKind`. `task_stall` has none, and is shown as `pause`.

use std::time::Duration;

use crate::scenario::Fault;
use crate::scenario::json::Value;
use crate::scenario::reader::{Object, Reader};
use crate::scenario::script::impairment::{self as live, Receiver, Size};
use crate::scenario::{FaultKind, ScenarioError};

/// A fault that a step puts on nodes or links. It lasts until its time is over, a step heals it, or faults are over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Impairment {
    pub kind: FaultKind,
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
    pub kind: FaultKind,
    /// The target: a node or a link.
    pub on: Receiver,
    /// The meaning of `by`.
    pub size: Size,
    /// The default of `by`.
    pub by: (i64, i64),
    /// The default of `odds`; `None` if the fault hits no single frames or file operations.
    pub odds: Option<(u64, u64)>,
}

/// Every impairment, in the order in which the language lists them.
pub const IMPAIRMENTS: &[Entry] =
    &[entry(0), entry(1), entry(2), entry(3), entry(4), entry(5), entry(6), entry(7), entry(8), entry(9), entry(10)];

const fn entry(place: usize) -> Entry {
    let live::Entry { kind, on, size, by, odds } = live::IMPAIRMENTS[place];
    Entry { kind: FaultKind::ALL[kind as usize], on, size, by, odds }
}

impl Entry {
    /// The impairment of that name.
    pub fn parse(name: &str) -> Option<&'static Entry> {
        IMPAIRMENTS.iter().find(|entry| entry.kind.name() == name)
    }

    /// The keys that may stand beside its name.
    pub fn options(&self) -> Vec<&'static str> {
        self.live().options()
    }

    /// Reads the options of an action.
    pub fn read<'a>(&self, reader: &Reader<'a>, action: &Object<'a>) -> Result<Impairment, ScenarioError> {
        self.live().read(reader, action).map(Impairment::of)
    }

    fn live(&self) -> live::Entry {
        let Entry { kind, on, size, by, odds } = *self;
        live::Entry { kind: kind.into(), on, size, by, odds }
    }
}

impl Impairment {
    /// The description of its kind.
    pub fn entry(&self) -> &'static Entry {
        Entry::parse(self.kind.name()).expect("invariant: made from an entry")
    }

    /// Its options, as an action has them.
    pub fn options(&self) -> Vec<(&'static str, Value)> {
        self.live().options()
    }

    /// Its size in words, such as `200ms` or `0s to 50ms`.
    pub fn size(&self) -> String {
        self.live().size()
    }

    pub(super) fn of(live::Impairment { kind, by, odds, lasting }: live::Impairment) -> Impairment {
        Impairment { kind: kind.released().unwrap_or(FaultKind::Pause), by, odds, lasting }
    }

    pub(super) fn live(self) -> live::Impairment {
        let Impairment { kind, by, odds, lasting } = self;
        let kind = if kind == FaultKind::Pause { Fault::TaskStall } else { kind.into() };
        live::Impairment { kind, by, odds, lasting }
    }
}
