//! kraftbed's own leader reports the exact offset and time of each voter's last fetch.
//!
//! A voter was caught up at the time of a fetch if it then had the leader's whole log, or has that much at its next fetch. Only
//! fetches after a record of the leader's own epoch are judged, because these cannot diverge.
//!
//! Source: Kafka's `ReplicaState.updateFollowerState`.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::replication::Kind;
use crate::check::step::StepInput;
use crate::check::{Mirror, State, of_node};
use crate::ids::Offset;
use crate::raft::message::{FetchRequest, Request};
use crate::raft::view::Progress;
use crate::time::Timestamp;

/// The last fetch of each voter at one leader, by dense number, if it is judged.
#[derive(Debug, Default)]
pub(super) struct FetchTimes(Vec<Option<LastFetch>>);

#[derive(Clone, Copy, Debug)]
struct LastFetch {
    offset: Offset,
    /// The leader's wall clock, and the end of its log.
    leader_then: (Timestamp, Offset),
    /// The voter was caught up at this time, if not later.
    caught_up: Option<Timestamp>,
}

impl FetchTimes {
    /// Follows an event of the leader. A change of its role or its voters ends what is known.
    pub fn observe(&mut self, seen: &Seen<'_>, mirror: &Mirror, leader: &State) -> Option<Kind> {
        match seen.observation.what {
            ObservedEvent::Step(step) => self.on_input(mirror, leader, step.input),
            ObservedEvent::Progress(rows) => return rows.iter().find_map(|row| self.misreported(row)),
            _ => self.0.clear(),
        }
        None
    }

    fn on_input(&mut self, mirror: &Mirror, leader: &State, input: StepInput<'_>) {
        match input {
            StepInput::PeerRequest { request: Request::Fetch(fetch), .. } if fetch.epoch == leader.epoch => {
                self.on_fetch(mirror, leader, fetch);
            }
            // A FetchSnapshot names no offset, so the voter's last fetch is not judged any more.
            StepInput::PeerFetchSnapshot { request, .. } if request.epoch == leader.epoch => {
                if let Some(voter) = request.replica.filter(|key| mirror.voters().contains(*key)) {
                    *of_node(&mut self.0, voter.id.0 as usize) = None;
                }
            }
            // The examiner sends fetches in the name of voters.
            StepInput::ClientRequest { request: None, .. } => self.0.clear(),
            _ => {}
        }
    }

    fn on_fetch(&mut self, mirror: &Mirror, leader: &State, fetch: &FetchRequest) {
        let Some(voter) = fetch.replica.filter(|key| mirror.voters().contains(*key)) else { return };
        let last = of_node(&mut self.0, voter.id.0 as usize);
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

    fn misreported(&self, row: &Progress) -> Option<Kind> {
        let last = self.0.get(row.key.id.0 as usize)?.filter(|_| row.is_voter)?;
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
    use crate::check::voters::quorum_is_described_truly::QuorumIsDescribedTruly;
    use crate::raft::view::RoleKind;

    #[test]
    fn progress_shows_the_last_fetch() {
        let at = Some(Timestamp(10));
        let row = Progress { key: key(1), is_voter: true, end: Some(Offset(3)), last_fetch: at, last_caught_up: at };
        let shows = |row| {
            let mut stage = Stage::of(QuorumIsDescribedTruly::default(), 3);
            stage.node(0).write(&[mark(0, 3, 2)]).sync();
            stage.begins_as(0, RoleKind::Leader).unwrap();
            stage.handle(0, 10, StepInput::PeerRequest { connection: 1, request: &fetch(1, 3) }).unwrap();
            stage.see(0, ObservedEvent::Progress(&[row]))
        };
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
