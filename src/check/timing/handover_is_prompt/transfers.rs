//! The two promises of a leader that transfers its leadership by an order to campaign. They hold during the faults, too.
//!
//! - `caught_up_successor`: the order goes only to a follower that has acknowledged the leader's whole log. Any other follower begins an
//!   epoch that it cannot win.
//! - `handover_gives_up`: a leader that is still there some [running time](crate::check::core_step) after the request sends no further
//!   order, and takes appends again.
//!
//! Source: Raft thesis 3.10.

use std::time::Duration;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::of_node;
use crate::ids::{Epoch, ReplicaId, ReplicaKey};
use crate::raft::view::RoleKind;

/// By node.
#[derive(Debug, Default)]
pub(super) struct Transfers(Vec<Transfer>);

#[derive(Debug, Default)]
struct Transfer {
    /// The running time at the last step.
    running: Duration,
    /// The epoch and the running time of the last request that may have begun a transfer.
    requested: Option<(Epoch, Duration)>,
}

impl Transfers {
    /// The violation, if a leader breaks a promise that its core has made.
    pub fn observe(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let mirror = seen.ledger.node(seen.observation.node)?;
        let leader = mirror.state.filter(|state| state.role == RoleKind::Leader)?;
        let (transfer, epoch) = (of_node(&mut self.0, seen.observation.node), leader.epoch);
        let action = match seen.observation.what {
            ObservedEvent::CoreStep(step) => {
                transfer.running = step.running;
                transfer.requested = step.may_hand_over.then_some((epoch, step.running)).or(transfer.requested);
                return None;
            }
            ObservedEvent::OrdersCampaign { successor: successor_node } => {
                let heard = mirror.heard_from(ReplicaKey::of(ReplicaId(successor_node as u32)), epoch);
                let matched_offset = heard.map(|heard| heard.matched).max().unwrap_or_default();
                if mirror.promises.caught_up_successor && matched_offset < leader.log_end {
                    let end_offset = leader.log_end;
                    return Some(Kind::SuccessorNotCaughtUp { successor_node, epoch, matched_offset, end_offset });
                }
                "orders a follower to campaign"
            }
            // With entries under way, the leader may have reached a limit.
            ObservedEvent::AppendRefused { applied } if applied == leader.log_end => "refuses an append",
            _ => return None,
        };
        let (_, requested_at) = transfer.requested.filter(|(of, _)| *of == epoch)?;
        let (took, owed) = (transfer.running.saturating_sub(requested_at), mirror.promises.handover_ends_within?);
        (took > owed).then_some(Kind::HandoverNeverEnds { epoch, action, took, owed })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::{CoreStep, Promises};
    use crate::check::deliveries::Content;
    use crate::check::fixture::Stage;
    use crate::check::timing::handover_is_prompt::HandoverIsPrompt;
    use crate::ids::Offset;

    /// Node 0 leads with three entries, and is asked to resign. Node 1 has acknowledged them all, and node 2 two of them.
    fn resigning() -> Stage {
        let mut stage = Stage::led(HandoverIsPrompt::default());
        let handover_ends_within = Some(Duration::from_millis(300));
        stage.has_promised(0, Promises { caught_up_successor: true, handover_ends_within, ..Promises::default() });
        stage.deliver(0, 1, 2, Content::Match(Offset(3))).unwrap();
        stage.deliver(0, 2, 2, Content::Match(Offset(2))).unwrap();
        stage.see(0, ObservedEvent::CoreStep(&CoreStep { may_hand_over: true, ..CoreStep::default() })).unwrap();
        stage
    }

    #[test]
    fn the_order_goes_to_a_follower_with_the_whole_log() {
        resigning().see(0, ObservedEvent::OrdersCampaign { successor: 1 }).unwrap();
        let violation = resigning().see(0, ObservedEvent::OrdersCampaign { successor: 2 }).unwrap_err();
        assert!(violation.message.ends_with("only below 2 of 3"));
    }

    #[test]
    fn a_leader_refuses_appends_only_until_it_gives_up() {
        let refuses_at = |millis| {
            let mut stage = resigning();
            stage.core_ticks(0, millis)?;
            stage.see(0, ObservedEvent::AppendRefused { applied: Offset(3) })
        };
        refuses_at(300).unwrap();
        assert!(refuses_at(301).is_err());
    }
}
