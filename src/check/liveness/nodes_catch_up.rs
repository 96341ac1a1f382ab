//! When faults are over, every node is up, and its log ends where the leader's ends: durable, and committed as far as
//! the node knows. Every voter may vote.
//!
//! Judged only of runs that settled, because only then were all nodes started.
//!
//! Source: Raft §5.3 (followers eventually store all entries).

use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, Ledger, Violation};

#[derive(Debug, Default)]
pub struct NodesCatchUp {
    judged: u64,
}

impl BuiltIn for NodesCatchUp {
    const DESCRIPTION: Description = Description {
        name: "nodes_catch_up",
        statement: "When faults are over, every node is up, may vote, and ends with the leader's log, durable and \
                    known to be committed (Raft §5.3).",
        // A voter that also shows its files must have a durable log.
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::LOG_END],
        ..Description::LIVENESS
    };

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        let (Some(_), Some(leader)) = (end.settle, end.leader()) else { return Ok(()) };
        let owed = leader.log_end;
        if let Some(node) = end.views.iter().position(Option::is_none) {
            return self.violated_in_the_end(end, Some(node), Kind::NodeDown {});
        }
        for (node, view) in end.up() {
            self.judged += 1;
            if view.is_recovering || view.is_unsure {
                return self.violated_in_the_end(end, Some(node), Kind::VoteWithheld {});
            }
            // Kafka's brokers never sync. An observer is taken at its word; for ours, `flushed_is_durable` checks that word.
            let is_voter = view.voters.find(view.key.id).is_some();
            let durable = end.disks.get(node).filter(|_| is_voter).map_or(view.flushed, |disk| disk.durable_end());
            if view.log_end == owed && durable == owed && view.high_watermark == Some(owed) {
                continue;
            }
            let kind = Kind::NodeBehind {
                leader_end_offset: owed,
                end_offset: view.log_end,
                durable_offset: durable,
                high_watermark_offset: view.high_watermark,
            };
            return self.violated_in_the_end(end, Some(node), kind);
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, settled};

    #[test]
    fn a_node_that_stays_behind() {
        Stage::led(NodesCatchUp::default()).finish(settled()).unwrap();
        let mut stage = Stage::led(NodesCatchUp::default());
        stage.node(2).high_watermark(0);
        assert!(stage.finish(settled()).unwrap_err().message.contains("and high watermark 0; expected "));
    }

    #[test]
    fn a_voter_that_never_votes_again() {
        let mut stage = Stage::led(NodesCatchUp::default());
        stage.node(2).is_recovering = true;
        assert!(stage.finish(settled()).unwrap_err().message.starts_with("node 2 still may not vote"));
    }
}
