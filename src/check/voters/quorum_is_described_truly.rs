//! A response to the operator's DescribeQuorum agrees with the leader's state, and with the fetches that have reached it.
//!
//! It has the leader's id, epoch, high watermark and voters. The log end of another replica is no further than that replica has fetched
//! with this key, and not behind its last fetch before the request. Only a replica that has fetched has a time of its last fetch, and only
//! one that has caught up has a time for that.
//!
//! An operator decides by these numbers whether a voter may be added or stopped. [`fetch_times`] judges the exact times of
//! kraftbed's own node.
//!
//! Source: KIP-595 and KIP-836 (DescribeQuorum).

mod fetch_times;

use crate::check::allowances::Allowance;
use crate::check::deliveries::{Content, Delivery};
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::Kind;
use crate::check::{
    BuiltIn, Description, Evidence, ExercisedBy, Interests, Mirror, State, Subject, Violation, of_node,
};
use crate::client::quorum_info::{QuorumInfo, ReplicaInfo};
use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::view::RoleKind;
use crate::sort::Sort;

#[derive(Debug, Default)]
pub(crate) struct QuorumIsDescribedTruly {
    /// By node, from the arrival of a request to the next response.
    owed: Vec<Option<Vec<Fetched>>>,
    /// By node.
    times: Vec<fetch_times::FetchTimes>,
    responses: u64,
}

/// The least log end that the response may have for a replica.
#[derive(Clone, Copy, Debug)]
struct Fetched {
    key: ReplicaKey,
    epoch: Epoch,
    end: Offset,
}

impl BuiltIn for QuorumIsDescribedTruly {
    const DESCRIPTION: Description = Description {
        name: "quorum_is_described_truly",
        statement: "DescribeQuorum has the leader's epoch, high watermark and voters, and of each replica what its fetches have \
                    shown (KIP-836).",
        needs: &[Evidence::WIRE, Evidence::FILES, Evidence::VIEW],
        judges: Subject::Steps,
        exercised_by: ExercisedBy::VoterChanges,
        not_for_libraries: Some("a library has no DescribeQuorum"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DESCRIBE
            | Interests::DELIVERED
            | Interests::STEP
            | Interests::PROGRESS
            | Interests::ELECTION
            | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let (Some(mirror), Some(state)) = (seen.ledger.node(seen.observation.node), seen.state()) else {
            return Ok(());
        };
        if !seen.kinds.overlap(Interests::DESCRIBE | Interests::DELIVERED) {
            let is_judged = state.role == RoleKind::Leader && !seen.allows(Allowance::OtherSteps);
            let times = is_judged.then(|| of_node(&mut self.times, seen.observation.node));
            return times
                .and_then(|it| it.observe(seen, mirror, &state))
                .map_or(Ok(()), |kind| self.violated(seen, kind));
        }
        let owed = of_node(&mut self.owed, seen.observation.node);
        match seen.observation.what {
            ObservedEvent::DescribeArrived => _ = owed.get_or_insert_with(|| fetched_so_far(mirror, &state)),
            // A late fetch takes back what the leader knew.
            ObservedEvent::Delivered(&Delivery {
                sender,
                content: Content::Match(end) | Content::Position(end),
                ..
            }) => {
                let of_sender = owed.iter_mut().flatten().filter(|fetched| fetched.key.id == sender.id);
                of_sender.for_each(|fetched| fetched.end = fetched.end.min(end));
            }
            ObservedEvent::Described(quorum) => {
                let (owed, Some(quorum)) = (owed.take().unwrap_or_default(), quorum) else { return Ok(()) };
                self.responses += 1;
                return judge(mirror, &state, quorum, &owed).or_else(|kind| self.violated(seen, kind));
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.responses
    }
}

/// The voters whose last fetch the leader has counted. One from below the start of the log gets a snapshot instead.
fn fetched_so_far(leader: &Mirror, state: &State) -> Vec<Fetched> {
    let of_voter = |key: ReplicaKey| {
        let end = leader.heard_from(key, state.epoch).map(|heard| heard.last_match).min()??;
        (end >= leader.known_committed).then_some(Fetched { key, epoch: state.epoch, end })
    };
    leader.voters().keys().filter_map(of_voter).collect()
}

fn judge(leader: &Mirror, state: &State, quorum: &QuorumInfo, owed: &[Fetched]) -> Result<(), Kind> {
    // The node may have resigned in the step that made the response.
    if state.role != RoleKind::Leader && leader.before.is_some_and(|before| before.role == RoleKind::Leader) {
        return Ok(());
    }
    let high_watermark = state.high_watermark.map_or(-1, Offset::as_i64);
    let own = if state.role == RoleKind::Leader { state.key.id.as_i32() } else { -1 };
    equal("leader", quorum.leader, own)?;
    equal("epoch", quorum.epoch, state.epoch.as_i32())?;
    equal("high watermark", quorum.high_watermark, high_watermark)?;
    let mut voters = Vec::from_iter(quorum.voters.iter().map(|row| row.id));
    voters.sort_stable();
    equal("voters", voters, leader.voters().keys().map(|key| key.id.as_i32()).collect())?;
    let mut others = quorum.voters.iter().chain(&quorum.observers).filter(|row| row.id != own);
    others.try_for_each(|row| judge_row(leader, state.epoch, row, owed))
}

fn judge_row(leader: &Mirror, epoch: Epoch, row: &ReplicaInfo, owed: &[Fetched]) -> Result<(), Kind> {
    let Some(id) = ReplicaId::from_i32(row.id) else { return Ok(()) };
    let key = ReplicaKey { id, directory: (row.directory != [0; 16]).then_some(DirectoryId(row.directory)) };
    // A static voter keeps its progress when an upgrade gives it a directory id.
    let heard = || leader.heard_from(if leader.voters.lists(key) { ReplicaKey::of(id) } else { key }, epoch);
    let furthest = heard().filter_map(|heard| heard.furthest).max().map_or(-1, Offset::as_i64);
    let least = owed.iter().find(|it| (it.key, it.epoch) == (key, epoch)).map_or(-1, |it| it.end.as_i64());
    let has_caught_up = heard().any(|heard| heard.caught_up_at.is_some());
    let (field, found, reason) = match () {
        () if row.end > furthest => ("log end offset", row.end, format!("its furthest fetch was from {furthest}")),
        () if row.end < least => ("log end offset", row.end, format!("it has fetched from {least}")),
        () if row.last_fetch >= 0 && heard().next().is_none() => {
            ("last fetch time", row.last_fetch, "it has not fetched in this epoch".to_owned())
        }
        () if row.last_fetch < 0 && row.end >= 0 => ("last fetch time", row.last_fetch, "it has fetched".to_owned()),
        () if row.last_caught_up >= 0 && !has_caught_up => {
            ("last caught up time", row.last_caught_up, "it has not caught up in this epoch".to_owned())
        }
        () => return Ok(()),
    };
    Err(Kind::ReplicaDescribedWrongly { replica_node: id, field, found: found.to_string(), reason })
}

fn equal<T: PartialEq + std::fmt::Debug>(field: &'static str, found: T, own: T) -> Result<(), Kind> {
    match found == own {
        true => Ok(()),
        false => Err(Kind::QuorumDescribedWrongly { field, found: format!("{found:?}"), own: format!("{own:?}") }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    /// Node 1 has fetched from the end of the log, and node 2 has not fetched.
    fn describes(change: fn(&mut QuorumInfo)) -> Result<(), Violation> {
        let mut stage = Stage::led(QuorumIsDescribedTruly::default());
        stage.deliver(0, 1, 2, Content::Match(Offset(3)))?;
        stage.see(0, ObservedEvent::DescribeArrived)?;
        let row = |id, end, at| ReplicaInfo { id, directory: [0; 16], end, last_fetch: at, last_caught_up: at };
        let (voters, observers, nodes) = (vec![row(0, 3, 9), row(1, 3, 9), row(2, -1, -1)], Vec::new(), Vec::new());
        let mut quorum = QuorumInfo { leader: 0, epoch: 2, high_watermark: 3, voters, observers, nodes };
        change(&mut quorum);
        stage.see(0, ObservedEvent::Described(Some(&quorum)))
    }

    #[test]
    fn each_number_follows_from_the_state_or_from_a_fetch() {
        describes(|_| {}).unwrap();
        let message = |change| describes(change).unwrap_err().message;
        assert_eq!(
            message(|it| it.high_watermark = 4),
            "node 0 has 4 as the high watermark in DescribeQuorum, but its own is 3"
        );
        assert!(message(|it| _ = it.voters.pop()).contains("[0, 1] as the voters"));
        assert!(message(|it| it.voters[1].end = 2).ends_with("but it has fetched from 3"));
        assert!(message(|it| it.voters[2].end = 3).contains("log end offset of node 2"));
        assert!(message(|it| it.voters[2].last_caught_up = 9).ends_with("it has not caught up in this epoch"));
    }
}
