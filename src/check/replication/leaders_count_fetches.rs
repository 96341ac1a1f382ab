//! A leader counts each fetch and each flush at once: for its high watermark, and for the progress that it reports.
//!
//! - When a majority of the voters has a record of the leader's epoch on disk, and the leader has been told so, its high watermark
//!   is above that record. Otherwise producers and consumers wait for a later fetch.
//! - DescribeQuorum shows the offset and the time of each voter's last fetch. A voter was caught up at the time of a fetch if it
//!   then had the leader's whole log, or has that much at its next fetch.
//!
//! Only fetches after a record of the leader's own epoch are judged, because these cannot diverge. A fetch below the start of the log
//! gets a snapshot, and does not count (R15).
//!
//! Source: Kafka's `LeaderState.maybeUpdateHighWatermark` and `ReplicaState.updateFollowerState`; KIP-836.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::step::StepInput;
use crate::check::{BuiltIn, Description, Evidence, Interests, Mirror, State, Subject, Violation, of_node};
use crate::ids::Offset;
use crate::raft::message::{FetchRequest, Request};
use crate::raft::view::{Progress, RoleKind};
use crate::time::Timestamp;

#[derive(Debug, Default)]
pub struct LeadersCountFetches {
    /// By dense number.
    nodes: Vec<Leadership>,
    fetches: u64,
}

/// The fetches that one leader has got in its epoch.
#[derive(Debug, Default)]
struct Leadership {
    /// The end of the first record of the epoch.
    first_end: Offset,
    /// The last fetch of each voter by dense number, if it is judged.
    fetches: Vec<Option<LastFetch>>,
}

#[derive(Clone, Copy, Debug)]
struct LastFetch {
    offset: Offset,
    /// The leader's wall clock, and the end of its log.
    leader_then: (Timestamp, Offset),
    /// The voter was caught up at this time, if not later.
    caught_up: Option<Timestamp>,
}

impl BuiltIn for LeadersCountFetches {
    const DESCRIPTION: Description = Description {
        name: "leaders_count_fetches",
        statement: "A leader counts each fetch and each flush at once, for its high watermark and for DescribeQuorum \
                    (LeaderState, KIP-836).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("an adapter tells neither its leader's flushed offset nor the progress of the replicas"),
        judges: Subject::Steps,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::STEP | Interests::ELECTION | Interests::PROGRESS | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let Some(state) = mirror.state.as_ref().filter(|state| state.role == RoleKind::Leader) else { return Ok(()) };
        let leadership = of_node(&mut self.nodes, node);
        let found = match seen.observation.what {
            ObservedEvent::Step(step) => {
                let found = leadership.missed_commit(mirror, state);
                match step.input {
                    StepInput::PeerRequest { request: Request::Fetch(fetch), .. } if fetch.epoch == state.epoch => {
                        self.fetches += 1;
                        leadership.on_fetch(mirror, state, fetch);
                    }
                    // A FetchSnapshot names no offset, so the voter's last fetch is not judged any more.
                    StepInput::PeerFetchSnapshot { request, .. } if request.epoch == state.epoch => {
                        self.fetches += 1;
                        if let Some(voter) = request.replica.filter(|key| mirror.voters().contains(*key)) {
                            *of_node(&mut leadership.fetches, voter.id.0 as usize) = None;
                        }
                    }
                    // The examiner sends fetches in the name of voters.
                    StepInput::ClientRequest { request: None, .. } => leadership.fetches.clear(),
                    _ => {}
                }
                found
            }
            ObservedEvent::Progress(rows) => rows.iter().find_map(|row| leadership.misreported(row)),
            _ if !seen.kinds.overlap(Interests::ELECTION) => {
                leadership.fetches.clear();
                None
            }
            _ => {
                *leadership = Leadership { first_end: state.log_end, fetches: Vec::new() };
                None
            }
        };
        found.map_or(Ok(()), |kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.fetches
    }
}

impl Leadership {
    fn on_fetch(&mut self, mirror: &Mirror, leader: &State, fetch: &FetchRequest) {
        let Some(voter) = fetch.replica.filter(|key| mirror.voters().contains(*key)) else { return };
        let last = of_node(&mut self.fetches, voter.id.0 as usize);
        let offset = fetch.offset.filter(|offset| {
            fetch.last_epoch == Some(leader.epoch) && (leader.log_start..=leader.log_end).contains(offset)
        });
        let leader_then = (mirror.time.now.wall, leader.log_end);
        *last = offset.map(|offset| {
            let moments = [Some(leader_then), last.map(|last| last.leader_then)];
            let caught_up = moments.into_iter().flatten().find(|&(_, end)| offset >= end).map(|(at, _)| at);
            LastFetch { offset, leader_then, caught_up }
        });
    }

    /// The first record that the leader should have committed in its last step.
    fn missed_commit(&self, mirror: &Mirror, leader: &State) -> Option<Kind> {
        let end = leader.high_watermark.map_or(self.first_end, |high_watermark| high_watermark + 1);
        let followers = self.fetches.iter().flatten().filter(|last| last.offset >= end).count();
        let (holders, voters) =
            (followers + usize::from(leader.flushed >= end && mirror.voters().contains(leader.key)), mirror.voters());
        let offset = Offset(end.0.saturating_sub(1));
        (holders >= voters.majority()).then_some(Kind::CommitMissed {
            offset,
            epoch: leader.epoch,
            holders,
            voters: voters.len(),
        })
    }

    fn misreported(&self, row: &Progress) -> Option<Kind> {
        let last = self.fetches.get(row.key.id.0 as usize)?.filter(|_| row.is_voter)?;
        let millis = |at: Option<Timestamp>| at.map_or(-1, |at| at.0);
        let (field, found, owed) = match () {
            () if row.end != Some(last.offset) => {
                ("log end offset", row.end.map_or(-1, Offset::as_i64), last.offset.as_i64())
            }
            () if row.last_fetch != Some(last.leader_then.0) => {
                ("last fetch time", millis(row.last_fetch), last.leader_then.0.0)
            }
            () if row.last_caught_up < last.caught_up => {
                ("last caught up time", millis(row.last_caught_up), millis(last.caught_up))
            }
            () => return None,
        };
        Some(Kind::ProgressWrong { voter_node: row.key.id, field, found: found.to_string(), owed: owed.to_string() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, fetch, key, mark};

    /// Node 0 leads. Its log ends at 3 and is flushed, and node 1 has fetched from there at time 10.
    fn stage() -> Stage {
        let mut stage = Stage::of(LeadersCountFetches::default(), 3);
        stage.node(0).write(&[mark(0, 3, 2)]).sync();
        stage.begins_as(0, RoleKind::Leader).unwrap();
        stage.handle(0, 10, StepInput::PeerRequest { connection: 1, request: &fetch(1, 3) }).unwrap();
        stage
    }

    #[test]
    fn a_record_of_a_majority_is_committed_in_the_same_step() {
        let message = stage().handle(0, 11, StepInput::Tick).unwrap_err().message;
        assert!(message.contains("2 of 3 voters have offset 2 on disk"), "{message}");
        let mut stage = stage();
        stage.node(0).high_watermark(3);
        stage.step(0).unwrap();
        stage.handle(0, 11, StepInput::Tick).unwrap();
    }

    #[test]
    fn progress_shows_the_last_fetch() {
        let at = Some(Timestamp(10));
        let row = Progress { key: key(1), is_voter: true, end: Some(Offset(3)), last_fetch: at, last_caught_up: at };
        let shows = |row| stage().see(0, ObservedEvent::Progress(&[row]));
        shows(row).unwrap();
        assert!(shows(Progress { end: Some(Offset(2)), ..row }).is_err());
        assert!(shows(Progress { last_fetch: None, ..row }).is_err());
        let message = shows(Progress { last_caught_up: Some(Timestamp(4)), ..row }).unwrap_err().message;
        assert_eq!(
            message,
            "node 0 reports 4 as the last caught up time of node 1; according to that node's fetches it is 10"
        );
    }
}
