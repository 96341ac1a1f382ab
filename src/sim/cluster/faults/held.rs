//! The impairments that are in force, on nodes or on links.

use std::collections::BTreeSet;

use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::sim::HostId;

/// The impairments of one world, or of its network.
#[derive(Debug)]
pub struct Impaired<T> {
    pub(super) all: Vec<Held<T>>,
    /// The number of actions that have begun impairments. Only the list of the nodes counts them, for links too.
    pub(super) begun: u32,
    /// The numbers of the impairments of steps that have hit a frame or an operation.
    hits: BTreeSet<u32>,
}

/// An impairment of one node or link.
#[derive(Clone, Copy, Debug)]
pub struct Held<T> {
    /// The number of the action that began it.
    pub(super) number: u32,
    pub(super) on: T,
    pub(super) impairment: Impairment,
    pub(super) is_of_step: bool,
    /// The drift of the node's clocks before.
    pub(super) drift_ppm_before: i64,
}

/// A link. An impairment has the smaller id first, and a cut has the sender first.
pub type Link = (HostId, HostId);

impl<T> Default for Impaired<T> {
    fn default() -> Impaired<T> {
        Impaired { all: Vec::new(), begun: 0, hits: BTreeSet::new() }
    }
}

impl<T: Copy + PartialEq> Impaired<T> {
    /// The impairment of that kind on a node or link.
    pub(crate) fn of(&self, kind: Fault, on: T) -> Option<Impairment> {
        let held = self.all.iter().find(|held| held.impairment.kind == kind && held.on == on);
        held.map(|held| held.impairment)
    }

    /// The number that the next impairment gets.
    pub(crate) fn next_number(&self) -> u32 {
        self.begun
    }

    /// Whether a node or link has an impairment of any kind.
    pub(crate) fn has_any(&self, on: T) -> bool {
        self.all.iter().any(|held| held.on == on)
    }

    /// Whether a step has put an impairment of that kind on a node or link.
    pub(crate) fn has_one_of_step(&self, kind: Fault, on: T) -> bool {
        self.all.iter().any(|held| held.is_of_step && held.impairment.kind == kind && held.on == on)
    }

    pub(super) fn has_timed_one_of_step(&self) -> bool {
        self.all.iter().any(|held| held.is_of_step && held.impairment.lasting.is_some())
    }

    pub(super) fn is_in_force(&self, number: u32) -> bool {
        self.all.iter().any(|held| held.number == number)
    }

    /// Notes that the impairment of that kind on a node or link has hit a frame or an operation.
    pub(in crate::sim) fn note_hit(&mut self, kind: Fault, on: T) {
        let held = self.all.iter().find(|held| held.is_of_step && held.impairment.kind == kind && held.on == on);
        self.hits.extend(held.map(|held| held.number));
    }

    pub(super) fn has_hit(&self, number: u32) -> bool {
        self.hits.contains(&number)
    }

    /// Removes and returns those that end.
    pub(super) fn take(&mut self, ends: impl Fn(&Held<T>) -> bool) -> Vec<Held<T>> {
        let (over, rest) = std::mem::take(&mut self.all).into_iter().partition(ends);
        self.all = rest;
        over
    }
}
