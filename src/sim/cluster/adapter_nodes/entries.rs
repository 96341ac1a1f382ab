//! Follows the entries, votes and snapshots that another core stores on its disk.
//!
//! [`crate::sim::adapter_protocol::entries`] describes the protocol.

use crate::check::event::ObservedEvent;
use crate::check::{BatchMark, WrittenVoters};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::{FileName, FileOp};
use crate::raft::Note;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::entries::{Entry, Stored, StoredSnapshot, checked_epoch, election};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::snapshots::checked_id;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::monitor::marks::Holder;
use crate::trace::event;

impl Cluster<'_> {
    /// Handles the output `stored`, or without a file `recovered`.
    pub(super) fn on_stored(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        file: Option<FileName>,
        stored: &Stored,
    ) -> Result<(), Breach> {
        let has_recovered =
            self.hosts[host].foreign_mut().is_some_and(|node| std::mem::replace(&mut node.startup.has_recovered, true));
        if has_recovered == file.is_none() {
            let found = if has_recovered { "a second `recovered`" } else { "`stored` before `recovered`" };
            return Err((Rule::ValidJson, format!("{found}; expected one `recovered` before all `stored`")));
        }
        if !self.foreign_nodes.evidence.has_entries() {
            return Ok(());
        }
        self.hosts[host].marks.shown.get_or_insert_default();
        if let Some(snapshot) = &stored.snapshot {
            self.store_snapshot(host, file, snapshot)?;
        }
        let snapshot_end = stored.snapshot.as_ref().map_or(0, |snapshot| snapshot.end);
        // A start without entries has only its snapshot.
        let from = stored.from.or(file.is_none().then_some(snapshot_end));
        let records = match from {
            Some(from) => self.store_entries(host, file, from, &stored.entries)?,
            None if stored.entries.is_empty() => Vec::new(),
            None => return Err((Rule::ValidJson, "`stored` has `entries`, but no `from`".to_owned())),
        };
        if let Some(epoch) = stored.epoch {
            self.store_vote(host, file, (checked_epoch(epoch)?, stored.vote.map(ReplicaId)));
        }
        self.monitor.run_judge_mut().on_entries_stored(&self.hosts[host], records);
        if let Some(start) = stored.start.or(from.filter(|_| file.is_none())).filter(|start| *start > 0) {
            // A node that starts has only the snapshot that it names.
            let of_disk =
                self.hosts[host].marks.shown.as_ref().filter(|_| file.is_some()).map(|shown| shown.covered(file));
            let what =
                ObservedEvent::LogStart { start: Offset(start), covered: of_disk.unwrap_or(Offset(snapshot_end)) };
            self.show(Some(host), what);
        }
        self.show_foreign(hooks, host);
        Ok(())
    }

    /// Follows a file operation of a node that shows its entries.
    pub(in crate::sim::cluster) fn follow_entries(&mut self, host: HostId, op: &FileOp) {
        let state = &mut self.hosts[host];
        let Some(shown) = &mut state.marks.shown else { return };
        let before = shown.view(state.marks.damage).durable_end();
        shown.follow(op, &state.disk);
        shown.share(self.monitor.ledger().committed());
        let end = shown.view(state.marks.damage).durable_end();
        if end > before {
            self.record_state(host, || event::State::EntriesSynced { end });
        }
    }

    fn store_snapshot(&mut self, host: HostId, file: Option<FileName>, told: &StoredSnapshot) -> Result<(), Breach> {
        let id = checked_id(&self.snapshots, told.end, told.epoch)?;
        let (contents, committed) = (&mut self.foreign_nodes.contents, self.monitor.ledger().committed());
        let (replayed, values_end) =
            (contents.replayed_digest(committed, id.end), contents.values_end(committed, id.end));
        let what = ObservedEvent::SnapshotStored { id, machine: told.digest, replayed, values_end };
        self.show(Some(host), what);
        let state = &mut self.hosts[host];
        state.foreign_mut().into_iter().for_each(|node| node.state_machine.snapshot_end = id.end);
        if let Some(tail) =
            state.marks.shown.as_ref().and_then(|shown| shown.stale_tail(id.end, self.monitor.ledger().committed()))
        {
            self.monitor.on_stale_tail(host, tail);
        }
        let (holder, committed) = (Holder { file, disk: &state.disk }, self.monitor.ledger().committed());
        state.marks.shown.iter_mut().for_each(|shown| shown.snapshot(id.end, committed, holder));
        Ok(())
    }

    /// Returns the entries that change the members.
    fn store_entries(
        &mut self,
        host: HostId,
        file: Option<FileName>,
        from: u64,
        entries: &[Entry],
    ) -> Result<Vec<WrittenVoters>, Breach> {
        if from >= 1 << 53 {
            return Err((Rule::ValidJson, format!("offset {from}, where all integers are below 2^53")));
        }
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        // The snapshot stands for the entries below its end, whatever the log still has there.
        let covered = node.state_machine.snapshot_end.0.saturating_sub(from);
        let (from, entries) = (from + covered, entries.get(covered as usize..).unwrap_or_default());
        let is_initial =
            file.is_some() && !node.startup.has_facts && self.foreign_nodes.has_feature(host, Feature::InitialState);
        let (mut marks, mut records) = (Vec::with_capacity(entries.len()), Vec::new());
        for (at, Entry(epoch, crc, members)) in (from..).zip(entries) {
            let mark = BatchMark { base: Offset(at), end: Offset(at + 1), epoch: checked_epoch(*epoch)?, crc: *crc };
            self.foreign_nodes.contents.learn(&mark)?;
            marks.push(mark);
            if is_initial {
                self.monitor.run_judge_mut().on_initial_entry(mark);
            }
            if self.monitor.ledger().initial_entries.contains(&mark) {
                continue;
            }
            if let Some(members) = members {
                records.extend(members.written(&self.membership, &self.roster, mark)?);
            }
            if self.foreign_nodes.contents.enter_epoch(mark.epoch) {
                self.monitor.record_note(view_of!(self), host, Note::Leads { epoch: mark.epoch, start: mark.base });
            }
        }
        let state = &mut self.hosts[host];
        let holder = Holder { file, disk: &state.disk };
        if let Some(cut) = state.marks.shown.as_mut().and_then(|shown| shown.write(Offset(from), &marks, holder)) {
            self.monitor.on_entries_replaced(host, cut);
            self.record_state(host, || event::State::EntriesCut { from: cut });
        }
        if let Some(last) = marks.last().filter(|_| file.is_some()) {
            self.record_state(host, || event::State::EntriesWritten {
                first: Offset(from),
                end: last.end,
                last_epoch: last.epoch,
            });
        }
        Ok(records)
    }

    fn store_vote(&mut self, host: HostId, file: Option<FileName>, (epoch, candidate): (Epoch, Option<ReplicaId>)) {
        let state = &mut self.hosts[host];
        let durable = state.marks.view().quorum.map(|quorum| (quorum.epoch, quorum.vote.is_some()));
        // The judge holds the view of a start against the durable vote, so a start that finds an earlier one leaves that.
        if file.is_none() && durable >= Some((epoch, candidate.is_some())) {
            return;
        }
        let holder = Holder { file, disk: &state.disk };
        state.marks.shown.iter_mut().for_each(|shown| shown.vote(election(epoch, candidate), holder));
        if file.is_some() && self.monitor.recorder().is_on() && durable != Some((epoch, candidate.is_some())) {
            self.record_state(host, || event::State::VoteWritten { epoch, candidate });
        }
    }
}
