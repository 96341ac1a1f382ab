//! Times the nodes that return without all committed records.
//!
//! A node chases a moving end. So it gets a *goal*: the end of the committed records at that moment. If its high watermark needs
//! longer than the threshold of an outage to reach the goal, it gets the next goal. Otherwise it has caught up. (Ongaro's
//! dissertation, 4.2.1.)

use std::time::Duration;

use crate::history::availability::catch_ups::{CatchUp, Return};
use crate::ids::Offset;
use crate::time::Instant;
use crate::trace::quorum::nodes::{Commit, Node};

#[derive(Debug, Default)]
pub(super) struct CatchUps {
    /// At most one for each node.
    open: Vec<Chase>,
    /// In the order of their ends.
    pub ended: Vec<CatchUp>,
}

#[derive(Debug)]
struct Chase {
    catch_up: CatchUp,
    goal: Offset,
    goal_set_at: Instant,
}

/// A node that can fetch from the leader again.
#[derive(Clone, Copy, Debug)]
pub(super) struct Returned {
    pub node: u32,
    pub after: Return,
    /// `None` if the core does not show it.
    pub log_end: Option<Offset>,
}

impl CatchUps {
    /// Begins a catch-up if the node lacks committed records, and has none under way.
    pub fn on_return(&mut self, now: Instant, returned: Returned, state: &Node, commit: Commit) {
        let Returned { node, after, log_end } = returned;
        // A log that is long enough may end with the uncommitted records of an earlier leader.
        let has_missed_epoch = state.belief.is_some_and(|belief| belief.epoch < commit.epoch);
        let is_behind = state.high_watermark < commit.end && (log_end < Some(commit.end) || has_missed_epoch);
        if is_behind && self.place_of(node).is_none() {
            let offsets_behind = log_end.map(|end| commit.end.0.saturating_sub(end.0));
            let catch_up = CatchUp { node, from: now, to: now, after, offsets_behind, complete: false };
            self.open.push(Chase { catch_up, goal: commit.end, goal_set_at: now });
        }
    }

    /// A node's high watermark has risen to `reached`, while the records up to `commit` are committed.
    pub fn on_progress(&mut self, now: Instant, (node, reached): (u32, Offset), commit: Commit, threshold: Duration) {
        let Some(place) = self.place_of(node) else { return };
        let chase = &mut self.open[place];
        if reached < chase.goal {
            return;
        }
        if reached >= commit.end || now.since(chase.goal_set_at) <= threshold {
            let catch_up = self.open.remove(place).catch_up;
            self.ended.push(CatchUp { to: now, complete: true, ..catch_up });
        } else {
            (chase.goal, chase.goal_set_at) = (commit.end, now);
        }
    }

    /// The node goes down or leaves the cluster, or the run ends.
    pub fn interrupt(&mut self, now: Instant, node: u32) {
        let Some(place) = self.place_of(node) else { return };
        let catch_up = self.open.remove(place).catch_up;
        self.ended.push(CatchUp { to: now, ..catch_up });
    }

    fn place_of(&self, node: u32) -> Option<usize> {
        self.open.iter().position(|chase| chase.catch_up.node == node)
    }
}
