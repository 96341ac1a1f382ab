//! The demands of a scenario's `expect`: the number of leader changes, and the longest outage.

use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::history::availability::Availability;
use crate::ids::Epoch;
use crate::interpreter::HostId;
use crate::time::Instant;

/// The leaders of a run, in the order of their elections.
#[derive(Debug, Default)]
pub(crate) struct Leaders {
    elected: Vec<(Instant, Epoch, HostId)>,
    is_closed: bool,
}

impl Leaders {
    /// Notes an election.
    pub fn elected(&mut self, now: Instant, epoch: Epoch, node: HostId) {
        if !self.is_closed {
            self.elected.push((now, epoch, node));
        }
    }

    /// Leaves out all later elections.
    pub fn stop_counting(&mut self) {
        self.is_closed = true;
    }

    /// The node that was elected last.
    pub fn last(&self) -> Option<HostId> {
        self.elected.last().map(|(.., node)| *node)
    }

    /// The number of elections after this time; `None` if the nodes have never shown a leader.
    pub fn elected_after(&self, time: Instant) -> Option<u64> {
        (!self.elected.is_empty()).then(|| self.elected.iter().filter(|(at, ..)| *at > time).count() as u64)
    }

    /// The number of times that another node became leader, among the leaders of this epoch and later ones.
    pub fn changes_since(&self, epoch: Epoch) -> u64 {
        let nodes = self.elected.iter().filter(|(_, led, _)| *led >= epoch).map(|(.., node)| node);
        nodes.clone().zip(nodes.skip(1)).filter(|(before, after)| before != after).count() as u64
    }

    /// The violation if the changes are not within these limits. A leader that is replaced before the epoch of the first commit
    /// belongs to the first election, and does not count against the upper limit.
    pub fn unexpected_changes(&self, (least, most): (u64, u64), first_commit: Epoch) -> Option<Kind> {
        let changes = self.changes_since(Epoch::ZERO);
        let is_expected = changes >= least && self.changes_since(first_commit) <= most;
        let most = Some(most).filter(|&most| most != u64::MAX);
        (!is_expected).then_some(Kind::LeaderChangesUnexpected { changes, least, most })
    }
}

/// The violation if an outage is longer than the limit.
pub(crate) fn outage_over(limit: Duration, measured: &Availability) -> Option<Kind> {
    let outage = measured.longest_outage().filter(|outage| outage.length() > limit)?;
    let (began, length) = (outage.from.since(Instant::ZERO), outage.length());
    Some(Kind::OutageTooLong { partition: measured.partition.clone(), began, length, limit })
}

/// The reason why the clients of a whole run could have missed an outage above the limit.
pub(crate) fn outage_unjudged(limit: Duration, measured: Option<&Availability>) -> Option<String> {
    let why = match measured.filter(|measured| measured.outages.is_some()) {
        None => "no write was due after the first election".to_owned(),
        Some(measured) => measured.blind_spot_for(limit)?.to_string(),
    };
    Some(format!("expect.longest_outage cannot be judged, because {why}"))
}
