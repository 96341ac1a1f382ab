//! The sentences about steps and dependencies. Each states only facts that the named transactions show.

use crate::history::transactions::anomaly::CycleEdge;
use crate::history::transactions::graph::{Basis, Dependency, Edge, Label};
use crate::history::transactions::history::{History, KeyKind};

/// The texts for the numbers of a [`History`].
pub(crate) trait Names {
    /// A short name, such as `T4`.
    fn transaction(&self, transaction: usize) -> String;
    fn key(&self, key: usize) -> String;
    fn value(&self, value: u32) -> String;
    /// The value of a register before any write.
    fn initial(&self) -> String;
}

/// Describes the steps of one history.
pub(super) struct Words<'a> {
    pub(super) history: &'a History,
    pub(super) names: &'a dyn Names,
}

impl Words<'_> {
    /// A cycle in one line, such as "T1 -rw→ T2 -wr→ T1".
    pub(super) fn round(&self, cycle: &[CycleEdge]) -> String {
        let hop = |edge: &CycleEdge| format!("{} -{}→ ", self.names.transaction(edge.from), edge.dependency.word());
        let hops = String::from_iter(cycle.iter().take(ELEMENTS_MAX).map(hop));
        let gap = if cycle.len() > ELEMENTS_MAX { "… → " } else { "" };
        format!("{hops}{gap}{}", self.names.transaction(cycle[0].from))
    }

    /// The sentence for one edge of a cycle.
    pub(super) fn dependency(&self, label: Label, edge: &Edge) -> String {
        let (from, to) = (self.names.transaction(edge.from()), self.names.transaction(edge.to()));
        let (cause, effect) = (edge.cause.step(), edge.effect.step());
        match label.dependency {
            Dependency::Process => format!("{from} completed before the same client began {to}"),
            Dependency::RealTime => format!("{from} completed before {to} began"),
            Dependency::WriteRead => format!("{}, and {to} read it", self.step(cause)),
            Dependency::WriteWrite | Dependency::ReadWrite => {
                let (clause, verb, later) = (self.step(cause), self.verb(effect), self.result(effect));
                match (self.evidence(label, edge), self.history.kind(cause)) {
                    (None, _) => format!("{clause}, and so missed the {later} that {to} {verb}"),
                    (Some(evidence), KeyKind::List) => format!("{clause} before {to} appended {later}: {evidence}"),
                    (Some(evidence), KeyKind::Register) => {
                        format!("{clause}, and the {later} that {to} wrote must be newer: {evidence}")
                    }
                }
            }
        }
    }

    /// The reason why the version at the effect is later than the version at the cause, unless that is plain.
    fn evidence(&self, label: Label, edge: &Edge) -> Option<String> {
        let (cause, effect) = (edge.cause.step(), edge.effect.step());
        let (first, second) = (edge.cause.witness(), edge.effect.witness());
        let (earlier, later) = (self.result(cause), self.result(effect));
        Some(match (label.basis, label.dependency) {
            (Basis::Direct | Basis::Unread, Dependency::ReadWrite) => return None,
            (Basis::Direct, _) => format!("{} read them in this order", self.owner(first)),
            (Basis::Unread, _) => format!("{} read {earlier} without {later}", self.owner(first)),
            (Basis::Update, _) => format!("{} read {earlier} too, and then wrote", self.owner(effect)),
            (Basis::Snapshot, _) => {
                let (reader, writer, key) = (self.owner(second), self.owner(first), self.key(second));
                format!("{reader} read {later}, although it saw {writer}, the writer of {earlier}, on {key}")
            }
            (Basis::RealTime, _) => {
                let party = |witness: usize, own: usize, value: &str| match self.history.is_write(witness) {
                    _ if witness == own => self.owner(witness),
                    true => format!("{}, which wrote {value},", self.owner(witness)),
                    false => format!("{}, which read {value},", self.owner(witness)),
                };
                format!("{} completed before {} began", party(first, cause, &earlier), party(second, effect, &later))
            }
        })
    }

    /// The sentence for two reads of a list, of which neither is a prefix of the other.
    pub(super) fn diverging_lists(&self, one: usize, other: usize) -> String {
        let (one_list, other_list) = (self.history.values(one), self.history.values(other));
        let place = one_list.iter().zip(other_list).take_while(|(one, other)| one == other).count();
        let (first, second) = (self.excerpt(one_list, place), self.excerpt(other_list, place));
        let (key, reader, other_reader) = (self.key(one), self.owner(one), self.owner(other));
        format!("{reader} read {key} as {first}, and {other_reader} as {second}: neither list begins with the other")
    }

    /// The sentence for a read that does not end with the reader's own writes.
    pub(super) fn missed_writes(&self, read: usize, written: &[u32]) -> String {
        let reading = self.step(read);
        match self.history.kind(read) {
            KeyKind::Register => format!("{reading} after it wrote {} itself", self.value(written[0])),
            KeyKind::List => {
                format!("{reading}, which does not end with its own appends {}", self.excerpt(written, written.len()))
            }
        }
    }

    /// The sentence for two writes whose transactions had both read the state of `read`.
    pub(super) fn lost_update(&self, read: usize, writes: [usize; 2]) -> String {
        let [one, other] = writes.map(|write| self.owner(write));
        let [one_value, other_value] = writes.map(|write| self.result(write));
        let (key, state, verb) = (self.key(read), self.result(read), self.verb(read));
        format!(
            "{one} and {other} both read {key} as {state}. Then {one} {verb} {one_value}, \
             {other} {verb} {other_value}, and both committed"
        )
    }

    /// A step as a sentence, such as "T4 read key x as [1 2]".
    pub(super) fn step(&self, step: usize) -> String {
        let (name, key, result) = (self.owner(step), self.key(step), self.result(step));
        match self.history.is_write(step) {
            true => format!("{name} {} {result} to {key}", self.verb(step)),
            false => format!("{name} read {key} as {result}"),
        }
    }

    /// A read as a sentence that shows this value, even if the list is long.
    pub(super) fn step_around(&self, read: usize, value: u32) -> String {
        let values = self.history.values(read);
        match values.iter().rposition(|&other| other == value).filter(|_| self.history.kind(read) == KeyKind::List) {
            Some(place) => format!("{} read {} as {}", self.owner(read), self.key(read), self.excerpt(values, place)),
            None => self.step(read),
        }
    }

    /// The value that a step wrote or read.
    pub(super) fn result(&self, step: usize) -> String {
        let values = self.history.values(step);
        if self.history.kind(step) == KeyKind::List && !self.history.is_write(step) {
            return self.excerpt(values, values.len());
        }
        values.first().map_or_else(|| self.names.initial(), |&value| self.value(value))
    }

    /// The verb for a write to the key of this step.
    pub(super) fn verb(&self, step: usize) -> &'static str {
        match self.history.kind(step) {
            KeyKind::List => "appended",
            KeyKind::Register => "wrote",
        }
    }

    /// The name of the transaction that has this step.
    pub(super) fn owner(&self, step: usize) -> String {
        self.names.transaction(self.history.owner(step))
    }

    /// A value as the file has it.
    pub(super) fn value(&self, value: u32) -> String {
        self.names.value(value)
    }

    fn key(&self, step: usize) -> String {
        format!("key {}", self.names.key(self.history.steps[step].key))
    }

    /// A list, or the part around `place` of a long one.
    fn excerpt(&self, list: &[u32], place: usize) -> String {
        let end = (place + ELEMENTS_MAX / 2).max(ELEMENTS_MAX).min(list.len());
        let start = end.saturating_sub(ELEMENTS_MAX);
        let elements = Vec::from_iter(list[start..end].iter().map(|&value| self.value(value)));
        let before = if start > 0 { "… " } else { "" };
        let after = if end < list.len() { " …" } else { "" };
        format!("[{before}{}{after}]", elements.join(" "))
    }
}

/// The most elements of a list or a cycle that a sentence shows.
const ELEMENTS_MAX: usize = 8;
