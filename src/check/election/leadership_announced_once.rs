//! Leadership is announced once per epoch, by the node that leads, when the epoch's first record is committed.
//!
//! When a node notes `Leads {e, s}`: no node has noted that for e before; the node leads e; and the committed batch at s begins
//! there and is of epoch e (its LEADER_CHANGE). A leader that was announced earlier might lack acknowledged records.
//!
//! The judge looks at a node after each step. In one step a leader may commit, announce itself, find that no majority fetches any
//! more, and resign. So the node counts as leader if it leads at this look or led at the one before, and has not noted another
//! role since.
//!
//! Another core reports each leader that it tells its application, itself or not. A process tells epochs in ascending order, each
//! at most once without a leader and then once with the leader that its view has. It names itself only while it leads, and after
//! its application has got the first record of the epoch.
//!
//! Source: Kafka's `RaftClient.Listener.handleLeaderChange` (called when the listener has reached
//! the start offset of the epoch); KAFKA-17333 (a resigned node that announces itself).

use std::collections::BTreeMap;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation, of_node};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct LeadershipAnnouncedOnce {
    announced: BTreeMap<Epoch, usize>,
    /// In which epoch a node noted that it became something else than a leader, where that was its last such note.
    left: BTreeMap<usize, Epoch>,
    /// By node, if it has another core.
    listeners: Vec<Listener>,
}

/// The knowledge of the application in a running process.
#[derive(Clone, Copy, Debug, Default)]
struct Listener {
    applied: Offset,
    /// The last epoch that it was told, and whether that had a leader.
    told: Option<(Epoch, bool)>,
}

impl LeadershipAnnouncedOnce {
    fn on_leadership(&mut self, seen: &Seen<'_>, epoch: Epoch, leader: Option<ReplicaId>) -> Result<(), Kind> {
        let node = seen.observation.node;
        let (Some(mirror), Some(state)) = (seen.ledger.node(node), seen.state()) else { return Ok(()) };
        let listener = of_node(&mut self.listeners, node);
        let (applied_offset, told) = (listener.applied, (epoch, leader.is_some()));
        let before = listener.told.replace(told);
        if leader == Some(state.key.id) {
            let first = mirror.log.get(mirror.log.partition_point(|mark| mark.epoch < epoch));
            let offset = first.map_or(state.log_end, |mark| mark.base);
            if (state.role, state.epoch) != (RoleKind::Leader, epoch) {
                return Err(Kind::AnnouncedByOther { epoch });
            }
            self.judge(seen, epoch, offset)?;
            if applied_offset <= offset {
                return Err(Kind::AnnouncedBeforeApplied { epoch, offset, applied_offset });
            }
        }
        match (before, leader) {
            (Some(before), _) if before >= told => Err(Kind::AnnouncedOutOfOrder { epochs: [before.0, epoch] }),
            (_, Some(named_node)) if state.epoch == epoch && state.leader != leader => {
                Err(Kind::AnnouncedOtherLeader { epoch, named_node, leader_node: state.leader })
            }
            _ => Ok(()),
        }
    }

    fn judge(&mut self, seen: &Seen<'_>, epoch: Epoch, start: Offset) -> Result<(), Kind> {
        let node = seen.observation.node;
        if let Some(by) = self.announced.insert(epoch, node) {
            return Err(Kind::AnnouncedTwice { epoch, first_node: by });
        }
        let looks = seen.ledger.node(node).map(|mirror| [mirror.state, mirror.before]).unwrap_or_default();
        let leads = looks.into_iter().flatten().any(|state| state.role == RoleKind::Leader && state.epoch == epoch);
        let has_left = self.left.get(&node).is_some_and(|left| *left >= epoch);
        if !leads || has_left {
            return Err(Kind::AnnouncedByOther { epoch });
        }
        match seen.ledger.committed_at(start) {
            None => {
                let committed_offset = seen.ledger.committed_end();
                Err(Kind::AnnouncedEarly { epoch, offset: start, committed_offset })
            }
            Some(mark) if mark.epoch != epoch || mark.base != start => {
                Err(Kind::AnnouncedMisplaced { epoch, offset: start, committed_epoch: mark.epoch })
            }
            Some(_) => Ok(()),
        }
    }
}

impl BuiltIn for LeadershipAnnouncedOnce {
    const DESCRIPTION: Description = Description {
        name: "leadership_announced_once",
        statement: "Leadership of an epoch is announced once, by its leader, after the epoch's first record is \
                    committed (Kafka's RaftClient.Listener).",
        needs: &[
            Evidence::LISTENER,
            Evidence::FILES,
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::LEADER,
            Evidence::HIGH_WATERMARK,
        ],
        not_for_libraries: Some("Raft does not say when a library tells its application of a leader"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::NOTED | Interests::TOLD_LISTENER | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        match seen.observation.what {
            ObservedEvent::ToldApplied { end, .. } => of_node(&mut self.listeners, node).applied = end,
            ObservedEvent::ToldLeadership { epoch, leader } => {
                return self.on_leadership(seen, epoch, leader).or_else(|kind| self.violated(seen, kind));
            }
            _ => {}
        }
        let (epoch, start) = match seen.observation.what {
            ObservedEvent::Down { .. } => {
                *of_node(&mut self.listeners, node) = Listener::default();
                return Ok(());
            }
            ObservedEvent::Noted(Note::Became { role: RoleKind::Leader, .. }) => {
                self.left.remove(&node);
                return Ok(());
            }
            ObservedEvent::Noted(Note::Became { epoch, .. }) => {
                self.left.insert(node, *epoch);
                return Ok(());
            }
            ObservedEvent::Noted(Note::Leads { epoch, start }) => (*epoch, *start),
            _ => return Ok(()),
        };
        self.judge(seen, epoch, start).or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.announced.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, mark};

    fn elected() -> Stage {
        let mut stage = Stage::of(LeadershipAnnouncedOnce::default(), 3);
        stage.node(0).write(&[mark(0, 1, 4)]).sync();
        stage.leads(0, 4).unwrap();
        stage
    }

    const LEADS: Note = Note::Leads { epoch: Epoch(4), start: Offset(0) };

    #[test]
    fn leadership_is_announced_once_and_after_the_commit() {
        let mut stage = elected();
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
        stage.note(0, LEADS).unwrap();
        assert!(stage.note(0, LEADS).unwrap_err().message.ends_with("which node 0 has announced before"));
    }

    #[test]
    fn leadership_is_not_announced_before_the_commit() {
        assert!(elected().note(0, LEADS).unwrap_err().message.contains("only 0 is committed"));
    }

    #[test]
    fn only_the_leader_announces_its_leadership() {
        let mut stage = elected();
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
        assert!(stage.note(1, LEADS).unwrap_err().message.ends_with("and does not lead it"));
    }
}
