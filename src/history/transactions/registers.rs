//! The dependencies through registers. A read shows only one version, so the order of versions is deduced.
//!
//! A *version* is the last write of a transaction to a key. The empty state precedes all versions, and each
//! [`Basis`] is one more rule for their order.

use crate::history::transactions::graph::Dependency::{ReadWrite, WriteRead, WriteWrite};
use crate::history::transactions::graph::{Anchor, Basis, Graph, Junction};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::{Ending, History, KeyKind};
use crate::history::transactions::reads::{Observation, Reads};
use crate::history::transactions::writes::Writes;

/// The versions of all registers, and their readers.
pub(super) struct Registers<'a> {
    history: &'a History,
    writes: &'a Writes,
    reads: &'a Reads,
    /// By the step of a version: the reads that returned it.
    readers: Groups<Observation>,
}

/// A version, with the steps that bound the time in which it was current.
struct Span {
    version: usize,
    /// Among its writer and readers, the step whose transaction was the first to commit, and that time.
    first_end: Option<(u64, usize)>,
    /// The step whose transaction was the last to begin, and that time.
    last_start: (u64, usize),
}

impl<'a> Registers<'a> {
    /// Indexes the readers.
    pub(super) fn new(history: &'a History, writes: &'a Writes, reads: &'a Reads) -> Registers<'a> {
        let observations = reads.keys.iter().flat_map(|key| &key.observations).copied();
        let of_versions = |seen: &Observation| seen.source.is_some() && history.kind(seen.read) == KeyKind::Register;
        let observations = Vec::from_iter(observations.filter(of_versions));
        let readers = Groups::new(history.steps.len(), &observations, |seen| seen.source.unwrap_or_default());
        Registers { history, writes, reads, readers }
    }

    /// Adds the dependencies through one register that hold without real time. Returns whether they order all versions.
    pub(super) fn infer(&self, key: usize, graph: &mut Graph) -> bool {
        let versions = self.versions(key);
        let any_version = graph.junction(versions.iter().map(|&version| Anchor::at(version)));
        for seen in &self.reads.keys[key].observations {
            match seen.source {
                Some(source) => graph.connect(WriteRead.by(Basis::Direct), Anchor::at(source), Anchor::at(seen.read)),
                None => graph.enter(ReadWrite.by(Basis::Direct), Anchor::at(seen.read), any_version),
            }
        }
        let mut followed = 0;
        let mut is_chain = true;
        for &version in &versions {
            let readers = self.readers.of(version);
            let mut updates = Vec::from_iter(readers.iter().filter_map(|seen| seen.update));
            updates.dedup();
            if updates.is_empty() {
                continue;
            }
            followed += 1;
            is_chain &= updates.len() == 1;
            // An update reads the version, so it already depends on the version's writer.
            let later = graph.junction(updates.into_iter().map(Anchor::at));
            for seen in readers {
                graph.enter(ReadWrite.by(Basis::Update), Anchor::at(seen.read), later);
            }
        }
        is_chain && followed + 1 >= versions.len()
    }

    /// Adds the dependencies through one register that real time shows. Returns whether they order all versions.
    pub(super) fn infer_from_time(&self, key: usize, graph: &mut Graph) -> bool {
        let mut spans = Vec::from_iter(self.versions(key).into_iter().map(|version| self.span(version)));
        spans.sort_by_key(|span| span.last_start);
        let effect = |span: &Span| Anchor::at(span.version).shown_by(span.last_start.1);
        let from_here_on = Vec::from_iter(spans.iter().map(|span| graph.junction([effect(span)])));
        for pair in from_here_on.windows(2) {
            graph.chain(pair[0], pair[1]);
        }
        for (place, span) in spans.iter().enumerate() {
            let Some((end, witness)) = span.first_end else { continue };
            let first_later = spans.partition_point(|other| other.last_start.0 <= end);
            // The chain must not lead to the version itself, so later versions before its place get their own edges.
            // One that also precedes this version closes a cycle, and more edges would only take quadratic space.
            let between = spans.get(first_later..place).unwrap_or_default();
            let contradiction = between.iter().position(|other| other.precedes(span));
            let between = &between[..contradiction.map_or(between.len(), |last| last + 1)];
            let later = graph.junction(between.iter().map(effect));
            if let Some(&rest) = from_here_on.get(first_later.max(place + 1)) {
                graph.chain(later, rest);
            }
            self.precede(span.version, Basis::RealTime, witness, later, graph);
        }
        spans.windows(2).all(|pair| pair[0].precedes(&pair[1]) || self.is_update_of(pair[0].version, pair[1].version))
    }

    /// A snapshot has all writes of a transaction or none. If a reader saw a writer on one key, and read another
    /// version of a second key that this writer wrote too, then that other version is the later one.
    pub(super) fn infer_from_snapshots(&self, graph: &mut Graph) {
        let history = self.history;
        let count = history.transactions.len();
        let key_of = |step: usize| history.steps[step].key;
        let mut seen = Vec::from_iter(self.readers.all().iter().filter_map(|seen| Some((seen.read, seen.source?))));
        seen.sort_by_key(|&(read, _)| key_of(read));
        let seen = Groups::new(count, &seen, |&(read, _)| history.owner(read));
        let registers = (0..history.keys.len()).filter(|&key| history.keys[key] == KeyKind::Register);
        let written = Vec::from_iter(registers.flat_map(|key| self.versions(key)));
        let written = Groups::new(count, &written, |&version| history.owner(version));

        // Each entry has the earlier version, the later one, and the read that saw the earlier writer.
        let mut orders = Vec::new();
        let mut last_reader = vec![None; count];
        for reader in 0..count {
            let own_reads = seen.of(reader);
            for &(sighting, source) in own_reads {
                let writer = history.owner(source);
                if last_reader[writer].replace(reader) == Some(reader) {
                    continue;
                }
                for (earlier, (read, later)) in on_shared_keys(history, written.of(writer), own_reads) {
                    if earlier != later && key_of(read) != key_of(sighting) {
                        orders.push((earlier, later, sighting));
                    }
                }
            }
        }
        orders.sort();
        orders.dedup_by_key(|&mut (earlier, later, _)| (earlier, later));
        for same_earlier in orders.chunk_by(|one, other| one.0 == other.0) {
            let effects = same_earlier.iter().map(|&(_, later, sighting)| Anchor::at(later).shown_by(sighting));
            let later = graph.junction(effects);
            let earlier = same_earlier[0].0;
            self.precede(earlier, Basis::Snapshot, earlier, later, graph);
        }
    }

    /// Lets the writer and the readers of a version precede the writers of later versions.
    fn precede(&self, version: usize, basis: Basis, witness: usize, later: Junction, graph: &mut Graph) {
        graph.enter(WriteWrite.by(basis), Anchor::at(version).shown_by(witness), later);
        for seen in self.readers.of(version) {
            graph.enter(ReadWrite.by(basis), Anchor::at(seen.read).shown_by(witness), later);
        }
    }

    fn versions(&self, key: usize) -> Vec<usize> {
        let took_effect = |write: usize| self.reads.took_effect[self.history.owner(write)];
        self.writes.of(key).filter(|&write| self.writes.next(write).is_none() && took_effect(write)).collect()
    }

    fn is_update_of(&self, earlier: usize, later: usize) -> bool {
        self.readers.of(earlier).iter().any(|seen| self.history.owner(seen.read) == self.history.owner(later))
    }

    fn span(&self, version: usize) -> Span {
        let transaction = |step: usize| self.history.transactions[self.history.owner(step)];
        let steps = || self.readers.of(version).iter().map(|seen| seen.read).chain([version]);
        let committed = steps().filter(|&step| transaction(step).ending == Ending::Committed);
        let first_end = committed.map(|step| (transaction(step).returned, step)).min();
        let last_start = steps().map(|step| (transaction(step).invoked, step)).max();
        Span { version, first_end, last_start: last_start.expect("invariant: a version has a writer") }
    }
}

impl Span {
    fn precedes(&self, other: &Span) -> bool {
        self.first_end.is_some_and(|(end, _)| end < other.last_start.0)
    }
}

/// Pairs versions with reads of the same key. Both are sorted by key, and the shorter list decides the time.
fn on_shared_keys(history: &History, versions: &[usize], reads: &[(usize, usize)]) -> Vec<(usize, (usize, usize))> {
    let key_of = |step: usize| history.steps[step].key;
    if versions.len() <= reads.len() {
        let read_of = |version| reads.binary_search_by_key(&key_of(version), |&(read, _)| key_of(read)).ok();
        return versions.iter().filter_map(|&version| Some((version, reads[read_of(version)?]))).collect();
    }
    let version_of = |read| versions.binary_search_by_key(&key_of(read), |&version| key_of(version)).ok();
    reads.iter().filter_map(|&seen| Some((versions[version_of(seen.0)?], seen))).collect()
}
