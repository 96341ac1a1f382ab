//! Carries out and shows the effects of a replica's step, and judges what is applied and who leads.

use std::fmt::Write as _;

use kraftbed::ids::ReplicaId;
use kraftbed::log::DiskSeq;
use kraftbed::raft::{Effect, Input, RoleKind, Ticket, TicketResponse, VoterNote};
use kraftbed::record::RecordBatch;

use crate::raft::cluster::{Asker, Cluster, Message, Outcome, What};
use crate::raft::disk::Write;
use crate::raft::show;

impl Cluster {
    pub(super) fn carry_out(&mut self, id: u32, out: Vec<Effect>) -> Outcome {
        for effect in out {
            self.carry_out_one(id, effect)?;
        }
        self.show_held(id)?;
        while !self.loads_are_held && self.bring_load(id)? {}
        while !self.disks_are_held && self.nodes[&id].replica.is_some() {
            let node = self.nodes.get_mut(&id).ok_or("no such node")?;
            let Some(seq) = node.disk.complete_next() else { break };
            self.step(id, Input::DiskDone { seq })?;
        }
        Ok(())
    }

    fn carry_out_one(&mut self, id: u32, effect: Effect) -> Outcome {
        match effect {
            Effect::Send { to, call, body } => {
                let peer = match to.replica {
                    Some(key) => key.id.0,
                    None => to.endpoint.host.trim_start_matches('n').parse()?,
                };
                let (kind, what) = show::request(&body);
                writeln!(self.lines, "n{id} → n{peer} {kind}#{} {what}", call.0)?;
                let node = self.nodes.get_mut(&id).ok_or("no such node")?;
                let is_superseding = node.calls.insert(peer, call).is_some();
                let link = self.link(id, peer, is_superseding);
                let what = What::Request { body, link, log: self.replica(id)?.log_identity() };
                self.messages.push(Message { from: id, to: peer, call, what });
            }
            Effect::Answer { ticket, body } => self.carry_answer(id, ticket, body)?,
            Effect::Disk { seq: DiskSeq(seq), op } => {
                writeln!(self.lines, "n{id} disk#{seq} {}", show::disk(&op))?;
                let write = Write::Log(op, self.replica(id)?.committed_to_store());
                self.disk(id)?.submit(DiskSeq(seq), write);
            }
            Effect::ReplaceMeta { seq, meta, own } => {
                writeln!(self.lines, "n{id} disk#{} meta.properties", seq.0)?;
                self.disk(id)?.submit(seq, Write::Meta(meta.directory_id, own));
            }
            Effect::RaiseRecoveryPoint(point) => {
                writeln!(self.lines, "n{id} background: recovery point {point}")?;
                let committed = self.replica(id)?.committed_to_store();
                self.disk(id)?.raise_recovery_point(point, committed);
            }
            Effect::Verify { load, piece } => writeln!(self.lines, "n{id} verify#{} {piece:?}", load.0)?,
            Effect::VoterNote(VoterNote::NewKey { .. }) => writeln!(self.lines, "n{id} note: takes a new key")?,
            Effect::Conflict(conflict) => writeln!(self.lines, "n{id} conflict: {conflict:?}")?,
            Effect::Load { load, what } => {
                writeln!(self.lines, "n{id} load#{} {}", load.0, show::stored(&what))?;
                self.nodes.get_mut(&id).ok_or("no such node")?.loads.push_back((load, what));
            }
            Effect::Apply { batches } => {
                writeln!(self.lines, "n{id} apply {}", show::batches(&batches))?;
                self.judge_applied(id, &batches)?;
            }
            Effect::Stopped => writeln!(self.lines, "n{id} stopped")?,
            Effect::Note(note) => writeln!(self.lines, "n{id} note: {}", show::note(&note))?,
            other => {
                return Err(format!("the dialect has no snapshots and no changes of voters, found {other:?}").into());
            }
        }
        Ok(())
    }

    /// All replicas apply the same records at the same offsets, without gaps.
    fn judge_applied(&mut self, id: u32, batches: &[RecordBatch]) -> Outcome {
        let node = self.nodes.get_mut(&id).ok_or("no such node")?;
        for batch in batches {
            if node.applied != batch.base_offset() {
                return Err(format!("n{id} applied {} at {}", batch.base_offset(), node.applied).into());
            }
            node.applied = batch.end();
            let seen = (batch.leader_epoch(), batch.header.crc, batch.end());
            let known = *self.history.entry(batch.base_offset()).or_insert(seen);
            if known != seen {
                return Err(format!("n{id} applied something else at {}", batch.base_offset()).into());
            }
        }
        Ok(())
    }

    /// One leader per epoch.
    pub(super) fn judge_leader(&mut self, id: u32) -> Outcome {
        let Ok(replica) = self.replica(id) else { return Ok(()) };
        let view = replica.view();
        let (epoch, role) = (view.epoch, view.role);
        if role == RoleKind::Leader && *self.leaders.entry(epoch).or_insert(ReplicaId(id)) != ReplicaId(id) {
            return Err(format!("n{id} leads epoch {epoch}, which had another leader").into());
        }
        Ok(())
    }

    fn carry_answer(&mut self, id: u32, ticket: Ticket, body: TicketResponse) -> Outcome {
        match self.askers.remove(&ticket).ok_or("a ticket was answered twice")? {
            Asker::Client { number } => writeln!(self.lines, "n{id} → client#{number} {}", show::answer(&body))?,
            Asker::Peer { node, call, incarnation } => {
                let TicketResponse::Response(body) = body else { return Err("a peer got a client's answer".into()) };
                let (kind, what) = show::response(&body);
                writeln!(self.lines, "n{id} → n{node} {kind}#{} {what}", call.0)?;
                self.messages.push(Message { from: id, to: node, call, what: What::Response { body, incarnation } });
            }
        }
        Ok(())
    }

    /// Frames that began to wait in this step.
    fn show_held(&mut self, id: u32) -> Outcome {
        let node = self.nodes.get_mut(&id).ok_or("no such node")?;
        let Some(replica) = &node.replica else { return Ok(()) };
        let (Some(DiskSeq(seq)), held) = replica.held() else {
            node.shown_held = 0;
            return Ok(());
        };
        if self.disks_are_held {
            for effect in held.iter().skip(node.shown_held) {
                let frame = match effect {
                    Effect::Send { to, call, body } => {
                        let (kind, what) = show::request(body);
                        let peer = to.replica.map_or("?".to_string(), |key| key.id.to_string());
                        format!("→ n{peer} {kind}#{} {what}", call.0)
                    }
                    Effect::Answer { body, .. } => format!("→ {}", show::answer(body)),
                    other => return Err(format!("held, and no frame: {other:?}").into()),
                };
                writeln!(self.lines, "n{id} ⏸ disk#{seq} {frame}")?;
            }
        }
        node.shown_held = held.len();
        Ok(())
    }
}
