//! Rot: bytes that were synced are damaged, gone or unreadable, after a power loss or under a running node.
//!
//! A node must notice the damage (R11, R27). So only those records are damaged for which it has promised that: the records below its
//! recovery point, and all that it synced a second ago. Damage of newer records looks like a torn write.
//!
//! `corruption` draws the damage. It stays [hidden](crate::sim::hosts::hidden_damage) from the judge until a start sees it, and
//! `advice` has the operator who deals with it. `adapter_nodes/file_damage.rs` has the damage of whole servers.

use bytes::Bytes;

use crate::check::Damage;
use crate::check::event::{DamageEvent, ObservedEvent};
use crate::ids::Offset;
use crate::log::{FileName, FileOp, FileRange, Kept};
use crate::node::start::Decision;
use crate::record::RecordBatch;
use crate::sim::HostId;
use crate::sim::cluster::faults::corruption::{Victim, has_log_id};
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind, HiddenDamage};
use crate::sim::monitor::marks::{DamagePoint, Marks};
use crate::time::Instant;
use crate::trace::event::SnapshotEvent;

impl Cluster<'_> {
    /// Whether a node runs with a sound disk that has synced bytes, and must notice their damage.
    pub(crate) fn can_rot(&self, host: HostId) -> bool {
        if self.servers.is_some() {
            return self.may_damage_server(host);
        }
        let state = &self.hosts[host];
        let is_sound = state.marks.damage == Damage::None && !state.marks.has_rot && state.hidden_damage.is_none();
        self.may_vote_later(host)
            && state.is_started()
            && is_sound
            && can_rot(state, self.hosts[host].promised_end(self.now))
    }

    /// Whether `rot` may leave the process of such a node running.
    pub(crate) fn may_rot_while_running(&self, host: HostId) -> bool {
        let is_installing = self.monitor.ledger().is_installing(host.index());
        self.plan.dense.rot_while_running && self.hosts[host].node().is_some() && !is_installing
    }

    /// Cuts the power of a node and damages its synced bytes.
    pub(super) fn rot(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let promised = self.hosts[host].promised_end(self.now);
        self.power_off(hooks, host);
        if self.servers.is_some() {
            return self.damage_server(hooks, host);
        }
        // The power loss may have finished a step of cleaning or of an install.
        if can_rot(&self.hosts[host], promised) {
            self.corrupt(hooks, host, self.hosts[host].disk.durable_recovery_point().max(promised));
        }
    }

    /// Damages the files of a node that goes on running. It may still truncate uncommitted records.
    pub(super) fn rot_while_running(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let below = self.hosts[host].disk.durable_recovery_point().min(self.committed_end_of(host));
        self.corrupt(hooks, host, below);
    }

    /// The end of the committed records in the log of this node.
    fn committed_end_of(&self, host: HostId) -> Offset {
        let (log, committed) = (self.hosts[host].marks.view().log, self.monitor.ledger().committed());
        let shared = log.partition_point(|mark| committed.at(mark.base).as_ref() == Some(mark));
        shared.checked_sub(1).map_or(Offset::ZERO, |last| log[last].end)
    }

    fn corrupt(&mut self, hooks: &mut impl Hooks, host: HostId, below: Offset) {
        let (committed_end, is_running) = (self.committed_end_of(host), self.hosts[host].is_up());
        let Host { disk, marks, stream, .. } = &mut self.hosts[host];
        let victim = Victim { disk, marks, batches: batches_below(marks, below), committed_end, is_running };
        let harms = victim.draw(stream);
        if !harms.is_empty() {
            self.inject(hooks, Source::Machine, Effect::Corrupt { host, harms });
        }
    }

    /// A start has seen the damage, and goes on. Tells the marks and the judge what the node has lost. Returns whether a segment is
    /// damaged.
    pub(in crate::sim::cluster) fn reveal_damage(&mut self, host: HostId, decision: &Decision) -> bool {
        let has_lost_records = decision.ready.recovered.recovering.is_some();
        let waits_alone = has_lost_records && self.has_no_other_voter(host);
        self.show(Some(host), ObservedEvent::Damage(DamageEvent::Seen { waits_alone }));
        let start = decision.ready.recovered.start;
        if self.hosts[host].marks.keeps_log && start > self.hosts[host].disk.log_start() {
            self.show(Some(host), ObservedEvent::Damage(DamageEvent::SkipsKeptRecords { start }));
        }
        let (state, committed) = (&mut self.hosts[host], self.monitor.ledger().committed());
        let Some(HiddenDamage { harms, .. }) = state.hidden_damage.take_if(|it| !it.harms[0].is_derived()) else {
            return false;
        };
        // A killed process may have named a snapshot that the marks do not know yet.
        write_back(&mut state.disk);
        state.marks.reread(&state.disk, committed);
        harms.iter().for_each(|harm| harm.write_to(&mut state.disk));
        write_back(&mut state.disk);
        let first = &harms[0];
        let given_up = decision.repairs.discarded.iter().filter(|discarded| discarded.is_damaged);
        for file in given_up.map(|discarded| discarded.file).chain([first.file]) {
            if let FileName::Snapshot(id) = file {
                state.marks.distrust(id);
            }
        }
        let point = match first.file {
            FileName::Segment(segment) => Some(DamagePoint { segment, at: first.wrong_bytes().start }),
            _ => None,
        };
        // A node may prefer to fetch the records that a snapshot makes up for.
        let is_harmless = |harm: &Harm| is_made_up_for(harm, &state.marks, &state.disk);
        let keeps_point = harms.iter().filter(|harm| harm.file == FileName::RecoveryPoint).all(is_harmless);
        match is_harmless(first) && keeps_point && !(has_lost_records && point.is_some()) {
            true => state.marks.rot_harmlessly(&state.disk, point, committed),
            false => state.marks.rot(&state.disk, point, committed),
        }
        let writes_no_marker = self.roster.is_only_voter(host) || self.membership.may_change();
        if writes_no_marker && first.file == FileName::QuorumState {
            // The log is whole. A lone voter has no other to ask, and a node of a dynamic quorum takes a new key (R24). Neither
            // writes a marker. So the damage ends as after a wipe: when the node has a quorum-state again.
            state.marks.damage = Damage::Wiped;
        }
        self.see_damage(host);
        point.is_some()
    }

    /// Shows the judge a repair that takes intact records out of a damaged log. Cleaning is no repair: the retention must allow it.
    pub(in crate::sim::cluster) fn show_removal(&mut self, host: HostId, op: &FileOp) {
        let state = &self.hosts[host];
        let (file, from) = match *op {
            FileOp::Remove { file: file @ FileName::Segment(_) } if state.repairs_damage => (file, 0),
            FileOp::Truncate { file, length } if state.repairs_damage => (file, length as usize),
            _ => return,
        };
        let Some((&number, decision)) = state.disk.names.get(&file).zip(state.decision.as_ref()) else { return };
        let bytes = Bytes::copy_from_slice(&state.disk.files[number].cache);
        let has_batch_at =
            |at: usize| bytes.get(at + MAGIC_AT) == Some(&2) && RecordBatch::parse_from(&bytes, at).is_ok();
        let is_cleaning = decision.repairs.cleaning.contains(op);
        if !is_cleaning && (from..bytes.len()).any(has_batch_at) {
            let is_kept = decision.repairs.aside.iter().any(|aside| aside.file == file && aside.kept == Kept::Whole);
            self.show(Some(host), ObservedEvent::Damage(DamageEvent::Removes { file, is_kept }));
        }
    }

    /// Whether the node is the only voter for the whole run.
    pub(crate) fn has_no_other_voter(&self, host: HostId) -> bool {
        self.roster.is_only_voter(host) && (self.roster.node_count() == 1 || !self.membership.may_change())
    }

    /// Whether the node is a voter, or may become one. Only then it must notice damage.
    pub(crate) fn may_vote_later(&self, host: HostId) -> bool {
        self.roster.is_voter(host) || self.membership.is_dynamic()
    }
}

impl Host {
    pub(super) fn hide_damage(&mut self, harms: Vec<Harm>) {
        self.hidden_damage = Some(HiddenDamage { harms, is_reported: false });
    }

    /// Follows a file operation of the node, which may remove or replace a damaged file.
    pub(in crate::sim::cluster) fn follow_damage(&mut self, op: &FileOp) {
        let Some(first) = self.harms().first().cloned() else { return };
        self.follow_harms(op);
        // No node reads the content of a snapshot once it has a later one, unless that is lost too.
        if let FileName::Snapshot(id) = first.file
            && (Offset(1)..self.marks.covered()).contains(&id.end)
            && self.hidden_damage.take().is_some()
        {
            self.marks.distrust(id);
            // The file keeps the size that the node counts for its retention.
            let bytes = vec![0; self.disk.read(FileRange { file: first.file, at: 0, length: u64::MAX }).len()];
            Harm { kind: HarmKind::Overwritten { at: 0, bytes }, ..first }.write_to(&mut self.disk);
        }
    }

    /// Follows a note of the node about its log.
    pub(in crate::sim::cluster) fn follow_damage_note(&mut self, event: SnapshotEvent) {
        match event {
            SnapshotEvent::Damaged => self.hidden_damage.iter_mut().for_each(|damage| damage.is_reported = true),
            // The install lowers the recovery point, after which damage would look like a torn write, and removes all segments.
            SnapshotEvent::Installing => self.retain_harms(|harm| !matches!(harm.file, FileName::Segment(_))),
            _ => {}
        }
    }

    /// Ends the damage of a missing index whose segment is gone. A start removes such an index, but cannot see this one.
    pub(in crate::sim::cluster) fn remove_missing_orphan(&mut self) {
        let Some(&Harm { file, kind: HarmKind::Missing }) = self.harms().first() else { return };
        let (FileName::Index(base) | FileName::TimeIndex(base)) = file else { return };
        if !self.disk.names.contains_key(&FileName::Segment(base)) {
            let removal = FileOp::Remove { file };
            self.disk.carry_out(&removal);
            self.follow_harms(&removal);
        }
    }

    /// The end of the records that the node synced a second ago, by its own clock. The promise does not hold while the disk has
    /// not completed the node's operations, or while the process is paused.
    fn promised_end(&self, now: Instant) -> Offset {
        match self.node().is_some() && self.is_disk_idle() && !self.is_paused {
            true => self.synced_ends.promised(self.clock.read(now).monotonic),
            false => Offset::ZERO,
        }
    }
}

/// Whether a snapshot or a segment has records whose damage the node must notice. During an install the recovery point is 0.
fn can_rot(Host { marks, disk, .. }: &Host, promised: Offset) -> bool {
    let point = disk.durable_recovery_point().max(promised);
    batches_below(marks, point) > 0 && point >= marks.covered()
}

/// Whether the node need not lose a record or a vote by this damage.
fn is_made_up_for(harm: &Harm, marks: &Marks, disk: &Disk) -> bool {
    match harm.file {
        FileName::Segment(segment) => {
            let is_next =
                |file: &FileName| matches!(*file, FileName::Segment(base) if segment < base && base <= marks.covered());
            !marks.keeps_log && disk.names.keys().any(is_next)
        }
        FileName::Snapshot(_) => disk.log_start() <= marks.covered(),
        FileName::RecoveryPoint => harm.kind == HarmKind::Missing && !has_log_id(disk),
        _ => false,
    }
}

/// Makes all that the cache has durable, as a kernel does after some time.
fn write_back(disk: &mut Disk) {
    for (_, file) in disk.files.iter_mut().filter(|(_, file)| file.is_dirty()) {
        let cached = std::mem::take(&mut file.cache);
        file.settle(cached);
    }
    disk.pending.clear();
    disk.durable_names.clone_from(&disk.names);
    if disk.is_ordered() {
        disk.begin_journal();
    }
}

/// The number of batches that begin below an offset.
fn batches_below(marks: &Marks, point: Offset) -> usize {
    marks.view().log.partition_point(|mark| mark.base < point)
}

/// The damage in words, for the trace.
pub(super) fn damage_in_words(harms: &[Harm]) -> String {
    let words = |Harm { file, kind }: &Harm| {
        let path = file.to_string();
        let name = path.rsplit('/').next().unwrap_or(&path);
        match kind {
            HarmKind::Overwritten { at, .. } => format!("{name} is changed at byte {at}"),
            HarmKind::Cut { length } => format!("{name} ends at byte {length}"),
            HarmKind::Missing => format!("{name} is missing"),
            HarmKind::Unreadable { at } => format!("{name} cannot be read at byte {at}"),
        }
    };
    match harms {
        [first, _, _, ..] => format!("{}, and {} more files", words(first), harms.len() - 1),
        _ => harms.iter().map(words).collect::<Vec<_>>().join(", and "),
    }
}

/// The position of the magic byte in a batch.
const MAGIC_AT: usize = 16;

#[cfg(test)]
mod tests {
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::runner::{RunOptions, run};
    use crate::trace::recorder::Trace;
    use crate::trace::{Event, EventKind};

    #[test]
    fn a_lone_voter_need_not_recover_when_it_has_lost_its_quorum_state_alone() {
        let text = r#"{
            "about": "One voter loses its quorum-state or records.", "version": 1, "voters": 1, "duration": "6s",
            "settings": { "recovery_point_bytes": 256 },
            "workload": [{ "clients": 2, "kind": "append", "rate": "20/s" }],
            "steps": [
                { "after": "3s", "do": { "rot": 0, "lasting": "100ms" } },
                { "after": "1s", "do": { "kill": 0, "lasting": "100ms" } }
            ],
            "beyond_budget": true, "waive": ["acked_writes_survive"]
        }"#;
        let scenario = Scenario::parse("lone.json", text, &["acked_writes_survive"]).expect("a scenario");
        let mut lost_states = 0;
        for seed in 1..=40 {
            let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
            let outcome = run(&scenario.plan(seed, "lone"), options).outcome;
            let is_loss = |event: &Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string().ends_with("quorum-state is missing"));
            lost_states += usize::from(outcome.trace.iter().any(is_loss));
            if let Verdict::Violated(violation) = outcome.verdict {
                // If records are lost, the log begins again, which other properties notice.
                assert_ne!(violation.property, "recovery_keeps_durable", "seed {seed}: {violation}");
            }
        }
        assert!(lost_states > 0, "no seed takes the quorum-state");
    }
}
