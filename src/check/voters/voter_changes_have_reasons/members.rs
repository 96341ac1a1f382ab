//! A library's leader adds or removes a voter only if a request to its process has asked for that since its last change.

use crate::check::core_process::node_of;
use crate::check::core_step::CallKind;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::interests::places;
use crate::check::kinds::duties::Kind;
use crate::check::reach::Nodes;
use crate::ids::Offset;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;

/// The requests that have reached one process.
#[derive(Debug, Default)]
pub(super) struct MemberRequests {
    /// The requests that have no answer.
    open: Vec<(u64, CallKind)>,
    /// Those that have one, since its last change. A library may still carry out a request that has timed out.
    answered: Vec<CallKind>,
    /// The records below this offset are judged.
    judged_end: Offset,
}

impl MemberRequests {
    /// Follows an event of the node, and counts the records that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        match seen.observation.what {
            ObservedEvent::Down { .. } => *self = MemberRequests::default(),
            ObservedEvent::Called(call) if call.kind != CallKind::Append => self.open.push((call.id, call.kind)),
            ObservedEvent::CallAnswered { id } => {
                self.answered.extend(self.open.extract_if(.., |(open, _)| *open == id).map(|(_, kind)| kind));
            }
            ObservedEvent::CoreStep(_) => return self.judge_new_record(seen, judged),
            _ => {}
        }
        None
    }

    fn judge_new_record(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let core = seen.core_node().filter(|core| core.state.role == RoleKind::Leader)?;
        let [.., before, record] = core.mirror.voters.queued() else { return None };
        if record.epoch != core.state.epoch || record.offset < self.judged_end {
            return None;
        }
        self.judged_end = record.offset + 1;
        *judged += 1;
        let nodes = |voters: &VoterSet| voters.keys().fold(0, |all: Nodes, key| all | 1 << node_of(key));
        let (old, new) = (nodes(&before.majorities()[0]), nodes(&record.majorities()[0]));
        let requests = self.open.iter().map(|(_, kind)| kind).chain(&self.answered);
        let requested = requests.fold(0, |all, request| match *request {
            CallKind::ChangeVoters(voters) => all | voters ^ old,
            CallKind::RemoveMember(member) => all | old & 1 << member,
            CallKind::Append | CallKind::AddMember => all,
        });
        if old != new {
            self.answered.clear();
        }
        let voter_node = places((old ^ new) & !requested).next()?;
        let change = if new >> voter_node & 1 == 1 { "adds" } else { "removes" };
        Some(Kind::MemberChangeNotRequested { change, voter_node, voters_offset: record.offset })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::Call;
    use crate::check::fixture::library::library;
    use crate::check::voters::voter_changes_have_reasons::VoterChangesHaveReasons;

    #[test]
    fn a_voter_leaves_only_on_request() {
        let removes_node_2 = |kind| {
            let mut stage = library(VoterChangesHaveReasons::default());
            stage.writes_voters(0, 3, &[0, 1, 2])?;
            stage.see(0, ObservedEvent::Called(Call { id: 1, kind }))?;
            stage.writes_voters(0, 4, &[0, 1])?;
            stage.runs_until(0, 10)
        };
        removes_node_2(CallKind::RemoveMember(2)).unwrap();
        removes_node_2(CallKind::ChangeVoters(0b011)).unwrap();
        assert!(removes_node_2(CallKind::RemoveMember(1)).unwrap_err().message.contains("removes voter 2 at offset 4"));
    }
}
