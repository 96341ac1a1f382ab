//! Another core answers an append or a change of voters that has reached it as the leader.
//!
//! A call may wait while the leader has entries that it has not committed and applied. An append may wait only for the entries that the log had
//! soon after its arrival. Without such a reason, the result or an error is due within five election timeouts of running time. That
//! also holds when the node no longer leads. `operations_finish` has the rule for reads.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::CoreNode;
use crate::check::core_step::{Call, CallKind};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::time::Instant;

/// The unanswered calls of one process, the oldest first. All durations are running times.
#[derive(Debug, Default)]
pub(super) struct Calls(Vec<OpenCall>);

#[derive(Clone, Copy, Debug)]
struct OpenCall {
    call: Call,
    /// The epoch that the node led at its arrival.
    epoch: Epoch,
    arrived_at: Duration,
    /// The same by the simulator's clock.
    called_at: Instant,
    /// The end of the entries that it may wait for, once that is known.
    awaited_end: Option<Offset>,
    /// The last step at which it had a reason to wait.
    excused_at: Duration,
}

impl Calls {
    /// Follows an event of the node, and counts the answers that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let Some(core) = seen.core_node() else {
            self.0.clear();
            return None;
        };
        let (epoch, running) = (core.state.epoch, core.step.running);
        match seen.observation.what {
            ObservedEvent::Called(call) if core.state.role == RoleKind::Leader => {
                let (arrived_at, called_at) = (running, seen.observation.at);
                self.0.push(OpenCall { call, epoch, arrived_at, called_at, awaited_end: None, excused_at: running });
            }
            ObservedEvent::CallAnswered { id } => {
                self.0.remove(self.0.iter().position(|open| open.call.id == id)?);
                *judged += 1;
            }
            ObservedEvent::CoreStep(_) => return self.on_step(seen, &core),
            _ => {}
        }
        None
    }

    fn on_step(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>) -> Option<Kind> {
        let (state, owed) = (core.state, core.step.election_timeout * CALL_TIMEOUTS);
        let is_leading = |open: &OpenCall| (state.role, state.epoch) == (RoleKind::Leader, open.epoch);
        let may_abandon = seen.allows(Allowance::AbandonedCall);
        self.0.retain(|open| (is_leading(open) || !may_abandon) && !seen.allows(Allowance::EndAfterDiskError));
        for open in self.0.iter_mut().filter(|open| is_leading(open)) {
            if open.call.kind == CallKind::Append && core.ran_since(open.arrived_at) > core.step.election_timeout {
                open.awaited_end.get_or_insert(state.log_end);
            }
            if core.applied() < open.awaited_end.unwrap_or(state.log_end) {
                open.excused_at = core.step.running;
            }
        }
        let open = self.0.remove(self.0.iter().position(|open| core.ran_since(open.excused_at) > owed)?);
        let call = if open.call.kind == CallKind::Append { "an append" } else { "a change of voters" };
        let reason = if is_leading(&open) { "has applied its log" } else { "has not led that epoch" };
        let waited = seen.observation.at.since(open.called_at);
        Some(Kind::CallUnanswered { call, epoch: open.epoch, reason, owed, waited })
    }
}

/// The longest wait of a call without a reason, in election timeouts.
const CALL_TIMEOUTS: u32 = 5;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::clients::clients_are_answered::ClientsAreAnswered;
    use crate::check::fixture::library::library;
    use crate::check::fixture::{Stage, mark};

    /// An append has reached the leader, which has written it.
    fn called() -> Stage {
        let mut stage = library(ClientsAreAnswered::default());
        stage.see(0, ObservedEvent::Called(Call { id: 7, kind: CallKind::Append })).unwrap();
        stage.node(0).write(&[mark(3, 4, 2)]).sync();
        stage.step(0).unwrap();
        stage
    }

    #[test]
    fn a_call_waits_only_for_its_commit() {
        let ends = |is_answered| {
            let mut stage = called();
            stage.runs_until(0, 1000)?;
            stage.node(0).high_watermark(4);
            stage.step(0)?;
            if is_answered {
                stage.see(0, ObservedEvent::CallAnswered { id: 7 })?;
            }
            stage.runs_until(0, 1501)
        };
        ends(true).unwrap();
        assert!(ends(false).unwrap_err().message.ends_with("although it has applied its log for 500ms"));
    }

    #[test]
    fn only_a_former_leader_may_abandon_a_call() {
        Allowance::AbandonedCall.still_reports("call_unanswered", called, |stage, variant| {
            stage.node(0).high_watermark(4);
            stage.is(0, variant.pick(RoleKind::Unattached, RoleKind::Leader), 2)?;
            stage.runs_until(0, 501)
        });
    }
}
