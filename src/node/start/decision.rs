//! Joins the steps of a start, and fixes the timeouts and limits of the process.

use std::time::Duration;

use crate::log::{FileName, Layout, Recovered};
use crate::node::node::kafka::KafkaWrites;
use crate::node::output::Output;
use crate::node::settings::VoterSource;
use crate::node::start::cleaning::recover_cleaned;
use crate::node::start::recover::Repaired;
use crate::node::start::{Machine, Refusal, Repairs, StartSettings, check_owner, identity, owner, voters};
use crate::node::{Config, Node};
use crate::plant::Plant;
use crate::prng::Prng;
use crate::raft::VoterSettings;
use crate::time::{Now, Timestamp};

/// How a node starts.
#[derive(Debug)]
pub struct Decision {
    pub repairs: Repairs,
    pub ready: Ready,
}

/// All that a node needs once its directory is repaired.
#[derive(Debug)]
pub struct Ready {
    pub config: Config,
    pub recovered: Recovered,
    layout: Layout,
    kafka_writes: KafkaWrites,
    pub(crate) prng: Prng,
}

/// Reads a formatted directory with these files, and decides whether and how its node starts.
pub fn decide(
    mut settings: StartSettings,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
    prng: Prng,
    wall: Timestamp,
) -> Result<Decision, Refusal> {
    if let Some(meta) = owner(machine) {
        check_owner(&mut settings, &meta)?;
    }
    settings.voters.names_no_quorum = settings.source == VoterSource::Alone;
    voters::keep_only_voter(&mut settings, files, machine);
    let (mut repairs, Repaired { mut recovered, mut layout }) = recover_cleaned(&settings, files, machine, wall)?;
    voters::check(&mut settings, &recovered, &mut repairs.lines)?;
    let StartSettings { mut config, voters, kafka_writes, .. } = settings;
    // After a new loss, the replica moves to an epoch without a leader, and it must not do so again at each start.
    if let Some(epoch) = recovered.recovering.filter(|_| !config.raft.plants.contains(Plant::RecoveringIsForgotten)) {
        repairs.operations.extend(layout.record_loss(epoch));
    } else if !recovered.has_recovery_point() {
        repairs.operations.extend(layout.begin_recovery_point());
    }
    repairs.operations.extend(identity::store(&mut recovered, machine));
    if settings.is_staggered {
        // The draw uses a copy, so that the node's other random numbers do not depend on this setting.
        config.raft.fetch_timeout = staggered(config.raft.fetch_timeout, &mut prng.clone());
    }
    // One thread reads the files. So more reads at once would only wait, and a large one would keep the others waiting.
    config.raft.loads_max = 1;
    config.raft.load_bytes_max = config.raft.load_bytes_max.min(LOAD_BYTES_MAX);
    if machine.has_file(ALLOWED_FILE) {
        config.raft.election_timeout = config.raft.election_timeout.saturating_mul(ALLOWED_TIMEOUT_FACTOR);
    }
    let is_host_guessed = voters.is_host_guessed && !voters::is_recorded_host_gone(&config.raft, &recovered, machine);
    config.raft.membership = VoterSettings {
        is_key_pinned: voters.is_key_pinned || settings.directory_id.is_some(),
        is_host_guessed,
        has_older_voters: machine.has_file(OLDER_VOTERS_FILE),
        ..voters
    };
    let ready = Ready { config, recovered, layout, kafka_writes, prng };
    Ok(Decision { repairs, ready })
}

impl Ready {
    /// Starts the node. Its timers count from `now`, so the time of the reads and repairs must be over.
    pub fn into_node(self, now: Now, out: &mut Vec<Output>) -> Node {
        let Ready { config, recovered, layout, kafka_writes, prng } = self;
        let mut node = Node::new(config, recovered, layout, prng, now, out);
        node.protect_kafka(kafka_writes, out);
        node
    }
}

/// A timeout that is this node's own, up to a tenth longer than the configured one.
///
/// Followers of a leader that dies have had its last answer within the same millisecond. If their patience ended alike they would
/// vote for themselves at the same moment, and the election would have to be held again after a second or two. (Kafka's do.)
fn staggered(timeout: Duration, prng: &mut Prng) -> Duration {
    let most = u64::try_from((longest_fetch_timeout(timeout) - timeout).as_nanos()).unwrap_or(u64::MAX);
    timeout + Duration::from_nanos(prng.below(most.max(1)))
}

/// The longest fetch timeout that a node draws, if this one is configured.
pub(crate) fn longest_fetch_timeout(configured: Duration) -> Duration {
    configured.saturating_add(configured / 10)
}

/// The file in `log.dirs` that marks a node which was allowed to vote and may lack records that others have.
pub(crate) const ALLOWED_FILE: &str = "vote-allowed";

/// The file that marks such a node if a cut has left its log with older voters. The node does not campaign.
pub(crate) const OLDER_VOTERS_FILE: &str = "older-voters";

/// The factor by which the election timeout of such a node is longer.
const ALLOWED_TIMEOUT_FACTOR: u32 = 5;

/// The most bytes of one read of the log, 2 MiB. A disk that reads 20 MB in a second needs a tenth of a second for them.
/// Consumers may ask for 50 MiB.
const LOAD_BYTES_MAX: usize = 2 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patience_is_a_node_s_own_and_at_most_a_tenth_longer() {
        let (most, least) = (Duration::from_millis(2200), Duration::from_millis(2000));
        let mut drawn: Vec<Duration> = (0..50).map(|seed| staggered(least, &mut Prng::new(seed, 0))).collect();
        assert!(drawn.iter().all(|timeout| (least..most).contains(timeout)));
        drawn.sort();
        drawn.dedup();
        assert_eq!(drawn.len(), 50);
        assert_eq!(staggered(Duration::ZERO, &mut Prng::new(1, 0)), Duration::ZERO);
    }
}
