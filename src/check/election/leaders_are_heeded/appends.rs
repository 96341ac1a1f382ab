//! A follower answers an append of its leader, and refuses it only if the entries do not continue its log.
//!
//! A leader takes a refusal for a conflict, and sends earlier entries or a snapshot. A response names no request, so a refusal is
//! judged only if every recent append of that leader has continued the log, from its arrival on.

use std::collections::VecDeque;
use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::core_process::CoreNode;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::ids::{Epoch, Offset};

/// The appends and snapshots that one process has handled lately, the oldest first.
#[derive(Debug, Default)]
pub(super) struct Appends(VecDeque<Append>);

#[derive(Clone, Copy, Debug)]
struct Append {
    message: RaftMessage,
    epoch: Epoch,
    /// The running time at which the node handled it.
    since: Duration,
    /// Whether it continued the log at that time.
    has_continued: bool,
    /// Whether a response has left since. One response may stand for several requests.
    is_answered: bool,
}

impl Appends {
    /// Follows a step or a message of the node, and counts the responses that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let Some(core) = seen.core_node().filter(|_| !seen.allows(Allowance::EndAfterDiskError)) else {
            self.0.clear();
            return None;
        };
        match seen.observation.what {
            ObservedEvent::CoreStep(step) => {
                let found = self.judge_silence(&core);
                let is_request =
                    |it: &RaftMessage| it.kind == MessageKind::AppendRequest || it.snapshot_end().is_some();
                if let Some(message @ RaftMessage { epoch: Some(epoch), .. }) = step.message.filter(is_request) {
                    let has_continued = continues(seen, &core, &message);
                    self.0.push_back(Append { message, epoch, since: step.running, has_continued, is_answered: false });
                }
                found
            }
            ObservedEvent::Sends(response) if response.kind == MessageKind::AppendResponse => {
                *judged += 1;
                self.judge_response(seen, &core, response)
            }
            _ => None,
        }
    }

    fn judge_response(&mut self, seen: &Seen<'_>, core: &CoreNode<'_>, response: &RaftMessage) -> Option<Kind> {
        let leader_node = response.peer;
        let of_leader = self.0.iter_mut().rev().filter(|append| append.message.peer == leader_node);
        of_leader.take_while(|append| !append.is_answered).for_each(|append| append.is_answered = true);
        if response.ok != Some(false) || !core.relies_on(leader_node) || seen.allows(Allowance::EarlySnapshot) {
            return None;
        }
        let recent = || self.0.iter().filter(|append| append.message.peer == leader_node);
        let is_owed = |append: &Append| {
            append.has_continued && response.epoch == Some(append.epoch) && continues(seen, core, &append.message)
        };
        let &Append { message, epoch, .. } = recent().next_back().filter(|_| recent().all(is_owed))?;
        Some(Kind::AppendRefusedWithoutReason { epoch, leader_node, offset: message.from? })
    }

    /// Drops the requests that are no longer recent. An append of an epoch that is over needs no response, nor does one that
    /// may have come on a dead connection.
    fn judge_silence(&mut self, core: &CoreNode<'_>) -> Option<Kind> {
        let owed = core.step.prompt();
        let is_ignored = |append: &Append| {
            let is_unanswered = append.message.kind == MessageKind::AppendRequest && !append.is_answered;
            is_unanswered && append.epoch >= core.state.epoch && !core.has_timeouts()
        };
        let overdue = self.0.partition_point(|append| core.ran_since(append.since) > owed);
        let Append { message, epoch, .. } = self.0.drain(..overdue).find(is_ignored)?;
        Some(Kind::AppendIgnored { epoch, leader_node: message.peer, owed })
    }
}

/// Whether the node has the leader's entry before the message's first one, and has not cleaned it.
fn continues(seen: &Seen<'_>, core: &CoreNode<'_>, append: &RaftMessage) -> bool {
    let Some(from) = append.from.filter(|&from| from > core.state.log_start && from <= core.state.log_end) else {
        return false;
    };
    let epoch_before = |node: usize| Some(seen.ledger.node(node)?.log.at(Offset(from.0 - 1))?.epoch);
    let still_leads =
        seen.ledger.node(append.peer).and_then(|it| it.state).is_some_and(|it| Some(it.epoch) == append.epoch);
    let of_leader = append.last_epoch.or_else(|| epoch_before(append.peer).filter(|_| still_leads));
    of_leader.is_some() && of_leader == epoch_before(seen.observation.node)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::election::leaders_are_heeded::LeadersAreHeeded;
    use crate::check::fixture::library::{accepts, appends, library};

    #[test]
    fn an_append_is_refused_only_if_it_does_not_continue_the_log() {
        let refuses = |append| {
            let mut stage = library(LeadersAreHeeded::default());
            stage.gets(1, 1000, append)?;
            stage.sends(1, RaftMessage { ok: Some(false), ..accepts(0, 3) })
        };
        assert!(refuses(appends(0, 3..4)).unwrap_err().message.contains("has the leader's entry before offset 3"));
        refuses(appends(0, 4..5)).expect("the log has a gap");
        refuses(RaftMessage { last_epoch: Some(Epoch(1)), ..appends(0, 3..4) }).expect("the logs differ");
    }

    #[test]
    fn a_follower_that_wants_a_snapshot_still_answers() {
        let stage = || library(LeadersAreHeeded::default());
        Allowance::EarlySnapshot.still_reports("append_ignored", stage, |stage, variant| {
            stage.gets(1, 1000, appends(0, 3..4))?;
            if variant.pick(true, false) {
                stage.sends(1, RaftMessage { ok: Some(false), ..accepts(0, 3) })?;
            }
            stage.runs_until(1, 1100)
        });
    }

    #[test]
    fn an_append_gets_a_response() {
        let mut stage = library(LeadersAreHeeded::default());
        for millis in [1000, 1001] {
            stage.gets(1, millis, appends(0, 3..3)).unwrap();
        }
        stage.sends(1, accepts(0, 3)).unwrap();
        stage.gets(1, 1100, appends(0, 3..3)).expect("one response answers both");
        assert!(stage.runs_until(1, 1126).unwrap_err().message.contains("has not answered an append of leader 0"));
    }
}
