//! Rot: bytes that were synced are damaged, gone or unreadable, after a power loss or under a running node.
//!
//! A node must notice the damage (R11, R27). So only those records are damaged for which it has promised that: the records below its
//! recovery point, and all that it synced a second ago. Damage of newer records looks like a torn write.
//!
//! `corruption` draws the damage, of any number of files on any number of nodes. It spares the last intact copy of a committed batch,
//! and only a minority may lose its vote. The damage stays [hidden](crate::sim::hosts::hidden_damage) from the judge until a start.
//! `backups` has the operator of a node that cannot heal. `adapter_nodes/file_damage.rs` has the damage of whole servers.

use std::ops::Range;

use crate::check::Damage;
use crate::check::event::{DamageEvent, ObservedEvent};
use crate::ids::Offset;
use crate::log::{FileName, FileOp, Recovered, Snapshot};
use crate::node::start::Decision;
use crate::record::HEADER_BYTES;
use crate::sim::HostId;
use crate::sim::cluster::faults::corruption::{Victim, has_log_id};
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::disk::Disk;
use crate::sim::hosts::Host;
use crate::sim::hosts::copies::has_all_copies;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};
use crate::sim::monitor::coverage::RepairMark;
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
        let is_sound = state.marks.damage == Damage::None && !state.marks.has_rot && state.damaged_start.is_none();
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

    /// Draws damage again and again, and keeps each that the budget allows.
    fn corrupt(&mut self, hooks: &mut impl Hooks, host: HostId, below: Offset) {
        let (committed_end, is_running) = (self.committed_end_of(host), self.hosts[host].is_up());
        let may_cost_vote = self.hosts[host].hidden_damage.may_cost_vote || hooks.may_lose_vote(self, host);
        let stream = &mut self.hosts[host].stream;
        let mut wanted = if stream.chance(1, 2) { 1 } else { stream.between(2, DRAWS_MAX) };
        let before = self.hosts[host].hidden_damage.clone();
        for _ in 0..2 * DRAWS_MAX {
            let Host { disk, marks, stream, hidden_damage, .. } = &mut self.hosts[host];
            let victim = Victim { disk, marks, batches: batches_below(marks, below), committed_end, is_running };
            let (harms, kept) = (victim.draw(stream), hidden_damage.clone());
            if !harms.iter().all(|harm| kept.harms.iter().all(|known| harm.may_stand_beside(known))) {
                continue;
            }
            wanted -= u64::from(!harms.is_empty());
            self.hide_damage(host, &harms);
            let is_allowed = self.spares_last_copies(host) && self.hosts[host].can_reveal_damage(&kept.harms);
            if !is_allowed || self.hosts[host].hidden_damage.may_cost_vote && !may_cost_vote {
                wanted += u64::from(!harms.is_empty());
                self.hosts[host].hidden_damage = kept;
            }
            if wanted == 0 {
                break;
            }
        }
        let earlier = before.harms.len();
        let harms = std::mem::replace(&mut self.hosts[host].hidden_damage, before).harms.split_off(earlier);
        if !harms.is_empty() {
            self.inject(hooks, Source::Machine, Effect::Corrupt { host, harms });
        }
    }

    pub(super) fn hide_damage(&mut self, host: HostId, harms: &[Harm]) {
        let committed_end = self.committed_end_of(host);
        let state = &mut self.hosts[host];
        state.has_had_damage = true;
        state.hidden_damage.harms.extend_from_slice(harms);
        // Another core gives records only while it leads, and may have removed them.
        let has_other_cores = self.foreign_nodes.has_any() && !harms.is_empty();
        state.hidden_damage.may_cost_vote |= has_other_cores || state.damage_may_cost_vote(committed_end);
    }

    /// The only voter needs a backup for any damage.
    fn spares_last_copies(&self, victim: HostId) -> bool {
        self.plan.beyond_budget
            || self.has_no_other_voter(victim)
            || self.foreign_nodes.has_any()
            || self.has_all_copies_without(None)
    }

    /// Whether the voters besides this node have an intact copy of each committed batch that is damaged anywhere.
    pub(crate) fn has_all_copies_without(&self, node: Option<HostId>) -> bool {
        let is_left = |voter: &&HostId| Some(**voter) != node && Some(**voter) != self.faults.absent;
        let voters = Vec::from_iter(self.roster.voters().iter().filter(is_left).map(|&voter| &self.hosts[voter]));
        !self.hosts.has_hidden_damage() || has_all_copies(&self.hosts, &voters, self.monitor.ledger().committed())
    }

    /// Gives a start the damaged bytes themselves.
    pub(in crate::sim::cluster) fn write_damage(&mut self, host: HostId) {
        if !self.hosts[host].harms().iter().all(Harm::is_derived) {
            self.begin_damaged_start(host);
        }
    }

    /// A log that is cleaned needs room for the files of a peer.
    pub(in crate::sim::cluster) fn begin_damaged_start(&mut self, host: HostId) {
        let spare_bytes = if self.hosts[host].marks.keeps_log { 0 } else { u64::from(u32::MAX) };
        self.hosts[host].begin_damaged_start(self.monitor.ledger().committed(), spare_bytes);
    }

    /// A start on a damaged disk goes on. The marks read the real bytes, and the judge learns what the node has lost.
    pub(in crate::sim::cluster) fn reveal_damage(&mut self, host: HostId, decision: &Decision) {
        if !self.hosts[host].is_harmed() {
            return;
        }
        let recovered = &decision.ready.recovered;
        let has_marker = recovered.recovering.is_some();
        let waits_alone = has_marker && self.has_no_other_voter(host);
        self.show(Some(host), ObservedEvent::Damage(DamageEvent::Seen { waits_alone }));
        if self.hosts[host].marks.keeps_log && recovered.start > self.hosts[host].marked_disk().log_start() {
            self.show(Some(host), ObservedEvent::Damage(DamageEvent::SkipsKeptRecords { start: recovered.start }));
        }
        let shared_end = self.committed_end_of(host);
        let (state, committed) = (&mut self.hosts[host], self.monitor.ledger().committed());
        let point = state.first_wrong_place(recovered);
        let Some(start) = state.end_damaged_start(recovered.start..recovered.snapshots.skipped_end) else { return };
        let may_cost_vote = std::mem::take(&mut state.hidden_damage.may_cost_vote);
        let (former_end, had_vote) = (state.marks.view().durable_end(), state.marks.view().quorum.is_some());
        let given_up = decision.repairs.discarded.iter().filter(|discarded| discarded.is_damaged).map(|it| it.file);
        for file in start.harms.iter().map(|harm| harm.file).chain(given_up) {
            // An unreadable byte may lie where no checksum covers it.
            let is_unreadable = |harm: &Harm| harm.file == file && matches!(harm.kind, HarmKind::Unreadable { .. });
            let is_discarded = decision.repairs.discarded.iter().any(|discarded| discarded.file == file);
            let is_unread = is_discarded && start.harms.iter().any(is_unreadable);
            // A peer's snapshot may have taken the place of the damaged one.
            if let FileName::Snapshot(id) = file
                && (is_unread || Snapshot::parse(id, &state.disk.content(file).to_vec().into()).is_err())
            {
                state.marks.distrust(id);
            }
        }
        state.marks.rot(&state.disk, point, committed);
        let has_shrunk = state.marks.view().durable_end() < former_end;
        // The quorum has committed other records in the place of the lost ones.
        let is_overruled = committed.at(shared_end).is_some() && shared_end <= recovered.end;
        let has_proof = start.has_claimed_proof || is_overruled;
        let has_lost_point = start.harms.iter().any(|harm| is_loss_of_point(harm, &start.intact));
        let has_lost_vote = had_vote && state.marks.view().quorum.is_none();
        // A lone voter has no other to ask, and a node of a dynamic quorum takes a new key (R24). Neither writes a marker. So their
        // damage ends as after a wipe: when the node has a quorum-state again.
        let writes_no_marker = self.roster.is_only_voter(host) || self.membership.may_change();
        let damage = match () {
            () if state.marks.damage != Damage::None => state.marks.damage,
            () if has_lost_vote && writes_no_marker => Damage::Wiped,
            () if has_marker && !may_cost_vote => Damage::None,
            () if has_marker || has_lost_vote || has_shrunk && !has_proof => Damage::Rotten,
            () if has_lost_point && !self.roster.is_only_voter(host) => Damage::Rotten,
            () => Damage::None,
        };
        state.marks.damage = damage;
        match point.filter(|_| has_shrunk) {
            _ if damage != Damage::None => self.count_repair(RepairMark::LostVote),
            Some(DamagePoint { segment, .. }) if has_marker => {
                self.show(Some(host), ObservedEvent::Damage(DamageEvent::Cuts { file: FileName::Segment(segment) }));
            }
            Some(_) => self.count_repair(RepairMark::CutUncommitted),
            None => {}
        }
        self.see_damage(host);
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
    /// The place from which a start has given up the bytes of the log. The marks cannot see by themselves that a sector is unreadable,
    /// or that a batch has the wrong epoch.
    fn first_wrong_place(&mut self, recovered: &Recovered) -> Option<DamagePoint> {
        let first_lost = self.marks.view().log.find(recovered.end).filter(|&index| index >= self.marks.cleaned());
        let log_end = first_lost.map(|index| self.marks.place(index));
        let unread = self.harms().iter().filter_map(|harm| match harm.file {
            FileName::Segment(segment) if segment >= recovered.snapshots.skipped_end => {
                let in_segment = log_end.filter(|(base, ..)| *base == segment);
                Some((segment, in_segment.map_or(harm.wrong_bytes().start, |(_, from, _)| from)))
            }
            _ => None,
        });
        let cuts = recovered.cuts.iter().filter_map(|cut| match cut.file {
            FileName::Segment(segment) => Some((segment, cut.at as usize)),
            _ => None,
        });
        let unread = unread.min();
        // A start that replaces the whole log by a snapshot reports no cut.
        let is_replaced = recovered.start == recovered.end;
        let replaced = self.marked_harms().iter().filter(|_| is_replaced).filter_map(|harm| match harm {
            Harm { file: file @ FileName::Segment(segment), kind: HarmKind::Overwritten { at, bytes } } => {
                let is_unrepaired = self.disk.content(*file).get(*at..).is_some_and(|rest| rest.starts_with(bytes));
                is_unrepaired.then_some((*segment, *at))
            }
            _ => None,
        });
        let first_wrong = cuts.chain(unread).chain(replaced).min();
        // The unreadable sectors become readable when this start goes on. A later start must still find the same end of the log.
        if let Some((segment, at)) = unread.filter(|unread| Some(*unread) == first_wrong) {
            let kind = HarmKind::Overwritten { at, bytes: vec![0; HEADER_BYTES] };
            Harm { file: FileName::Segment(segment), kind }.write_to(&mut self.disk);
        }
        first_wrong.map(|(segment, at)| DamagePoint { segment, at })
    }

    /// Follows a file operation of the node, which may remove or replace a damaged file.
    pub(in crate::sim::cluster) fn follow_damage(&mut self, op: &FileOp) {
        if self.harms().is_empty() {
            return;
        }
        self.follow_harms(op);
        // No node reads the content of a snapshot once it has a later one, unless that is lost too.
        let outdated = self.harms().iter().find_map(|harm| match harm.file {
            FileName::Snapshot(id) if (Offset(1)..self.marks.covered()).contains(&id.end) => Some(id),
            _ => None,
        });
        if let Some(id) = outdated {
            let file = FileName::Snapshot(id);
            self.retain_harms(|harm| harm.file != file);
            self.marks.distrust(id);
            // The file keeps the size that the node counts for its retention.
            let bytes = vec![0; self.disk.content(file).len()];
            Harm { file, kind: HarmKind::Overwritten { at: 0, bytes } }.write_to(&mut self.disk);
        }
    }

    /// No checksum covers the epoch of a batch, nor `leader-epoch-checkpoint`, so each is the evidence against the other. Their damage
    /// must come from one draw, which chooses a change that shows. A changed digit also needs the batches at which epochs change.
    /// Only that file shows that a log has lost its first segment. Two batches with the same wrong epoch overrule it.
    /// Before a node has stored the id of its log, only bytes that are no batch show that it has had a recovery point.
    fn can_reveal_damage(&self, earlier: &[Harm]) -> bool {
        let log = self.marks.view().log;
        let hits = |harm: &Harm, is_evidence: &dyn Fn(usize, Range<usize>) -> bool| {
            let is_hit = |index| {
                let ((segment, from, to), lost) = (self.marks.place(index), harm.lost_bytes());
                let in_batch = lost.start.saturating_sub(from)..lost.end.saturating_sub(from);
                harm.file == FileName::Segment(segment)
                    && lost.start < to
                    && from < lost.end
                    && is_evidence(index, in_batch)
            };
            matches!(harm.file, FileName::Segment(_)) && (self.marks.cleaned()..log.len()).any(is_hit)
        };
        let is_epoch_field = |_, bytes: Range<usize>| EPOCH_FIELD.start <= bytes.start && bytes.end <= EPOCH_FIELD.end;
        let begins_epoch =
            |index: usize, _| index < self.marks.cleaned() + 3 || log[index - 3].epoch != log[index].epoch;
        let clash = |one: &Harm, other: &Harm| {
            let hides_beginning = *other == Harm { file: FileName::Segment(Offset::ZERO), kind: HarmKind::Missing };
            let is_digit = matches!(one.kind, HarmKind::Overwritten { at, .. } if at > 0);
            let may_confirm = hits(one, &is_epoch_field) && hits(other, &is_epoch_field);
            let is_unnoticed_point = one.file == FileName::RecoveryPoint && !is_loss_of_point(one, &self.disk);
            let leaves_no_bytes = other.lost_bytes().len() > 1 && matches!(other.file, FileName::Segment(_));
            may_confirm
                || is_unnoticed_point && leaves_no_bytes
                || one.file == FileName::LeaderEpochCheckpoint
                    && (hides_beginning || hits(other, &is_epoch_field) || is_digit && hits(other, &begins_epoch))
        };
        let mut pairs = self.harms()[earlier.len()..].iter().flat_map(|new| earlier.iter().map(move |old| (new, old)));
        !pairs.any(|(new, old)| clash(new, old) || clash(old, new))
    }

    /// Follows a note of the node about its log.
    pub(in crate::sim::cluster) fn follow_damage_note(&mut self, event: SnapshotEvent) {
        // The install lowers the recovery point, after which damage would look like a torn write, and removes all segments.
        if event == SnapshotEvent::Installing {
            self.retain_harms(|harm| !matches!(harm.file, FileName::Segment(_)));
        }
    }

    /// Ends the damage of each missing file whose records are gone. A start removes such a file, but cannot see this one.
    pub(in crate::sim::cluster) fn remove_missing_orphans(&mut self) {
        for Harm { file, kind } in self.harms().to_vec() {
            let is_orphan = match file {
                // A cut can make a sealed segment the active one, which needs no index files.
                FileName::Index(base) | FileName::TimeIndex(base) => {
                    let is_later_segment = |file: &FileName| matches!(file, FileName::Segment(next) if *next > base);
                    let is_sealed = self.disk.names.keys().any(is_later_segment);
                    !is_sealed || !self.disk.names.contains_key(&FileName::Segment(base))
                }
                // The start has written this file again, unless the log is empty.
                _ => file == FileName::LeaderEpochCheckpoint,
            };
            if kind == HarmKind::Missing && is_orphan {
                let removal = FileOp::Remove { file };
                self.disk.carry_out(&removal);
                self.follow_harms(&removal);
            }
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

/// That a recovery point is missing shows only once the node has stored the id of its log.
fn is_loss_of_point(harm: &Harm, intact: &Disk) -> bool {
    harm.file == FileName::RecoveryPoint && (harm.kind != HarmKind::Missing || has_log_id(intact))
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
    let named = Vec::from_iter(harms.iter().take(DRAWS_MAX as usize).map(words)).join(", and ");
    match harms.len().checked_sub(DRAWS_MAX as usize) {
        Some(more @ 1..) => format!("{named}, and {more} more files"),
        _ => named,
    }
}

/// The most times that one fault draws damage for one node.
const DRAWS_MAX: u64 = 4;

/// The place of the epoch in the header of a batch.
const EPOCH_FIELD: Range<usize> = 12..16;
