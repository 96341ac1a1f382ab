//! A node's requests to its peers are complete, travel alone on their connection, and are not repeated without a pause.
//!
//! - A node has at most two connections to a peer: one for its replica, and one for calls about listeners. A third one carries a
//!   change of voters to the leader, and a fourth may reach the peer as a bootstrap server. Probes of addresses are not counted.
//! - A connection carries one request at a time. Otherwise a vote waits behind a parked fetch, and the leader cannot tell which of its
//!   answers a fetch follows (R10).
//! - A request has the ids, endpoints and offsets that its version can carry. kraftbed's node works without them, and Kafka's does not.
//!   A dynamic candidate names the voter's directory (R22). Only the pre-vote that tells a peer a later epoch may name no receiver (R23).
//! - After a refusal or a vote, a node pauses or changes its role. A few quick requests in a row are therefore right, and many are a
//!   busy loop. That loop is too slow for `no_busy_loop`, because each turn takes a round trip.
//! - A follower asks for the next chunk of a snapshot when it has written the last one, and fetches nothing during an install (R17).
//!
//! Those are the rules of kraftbed's own network client. Another core asks only its voters for votes, and an append of a library
//! names the epoch that the entry before it has in the leader's log.
//!
//! Source: Kafka's `RequestManager`; KIP-853 and KIP-1166 (the fields).

use std::time::Duration;

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::duties;
use crate::check::kinds::replication::Kind;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::check::step::Outbound;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::{Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{ErrorCode, Request, ResponseBody, SaidHighWatermark};
use crate::raft::note::SnapshotNote;
use crate::raft::view::RoleKind;
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct RequestsKeepRules {
    /// The open connections, by node and connection id.
    connections: LiteMap<(usize, u64), Connection>,
    /// By node and peer.
    series: LiteMap<(usize, usize), Series>,
    /// The nodes that install a snapshot.
    installing: Vec<usize>,
    /// The nodes that have not answered a change of voters, once for each request.
    forwarding: Vec<usize>,
    requests: u64,
}

#[derive(Clone, Copy, Debug)]
struct Connection {
    peer: usize,
    is_bootstrap: bool,
    awaits_response: bool,
}

/// The latest requests of a node to a peer.
#[derive(Clone, Copy, Debug, Default)]
struct Series {
    asked_at: Instant,
    /// Whether the response to the last request gives no reason to ask again at once.
    needs_pause: bool,
    /// Whether that response says that the peer does not know the node's epoch.
    is_behind: bool,
    /// The requests in a row that followed such a response without a pause.
    hasty: u64,
}

impl BuiltIn for RequestsKeepRules {
    const DESCRIPTION: Description = Description {
        name: "requests_keep_rules",
        statement: "A node's requests are complete and true, and go to the right peers; with Kafka's messages they travel alone on \
                    their connection, and are not repeated without a pause (Raft figure 2, RequestManager, KIP-853).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::MESSAGES, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::OUTBOUND
            | Interests::STARTED
            | Interests::CHUNK_REQUESTED
            | Interests::SNAPSHOT_NOTED
            | Interests::CHANGE
            | Interests::SENDS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { node, what, .. } = *seen.observation;
        match what {
            ObservedEvent::Sends(message) => {
                self.requests += u64::from(message.is_vote_request() || message.kind == MessageKind::AppendRequest);
                return fault_of_core(seen, message).map_or(Ok(()), |kind| self.doubted(seen, kind));
            }
            _ if seen.allows(Allowance::OtherSteps) => {}
            ObservedEvent::Outbound { connection, what } => {
                return self.follow(seen, connection, what).or_else(|kind| self.violated(seen, kind));
            }
            ObservedEvent::ChunkRequested { position, written_bytes } if position > written_bytes => {
                return self.violated(seen, Kind::ChunkUnwritten { position, written_bytes });
            }
            ObservedEvent::SnapshotNoted(SnapshotNote::Installing { .. }) => self.installing.push(node),
            ObservedEvent::SnapshotNoted(SnapshotNote::Installed { .. }) => self.installing.retain(|&of| of != node),
            ObservedEvent::ChangeArrived { .. } => self.forwarding.push(node),
            ObservedEvent::ChangeAnswered { .. } => {
                if let Some(place) = self.forwarding.iter().position(|&of| of == node) {
                    self.forwarding.remove(place);
                }
            }
            ObservedEvent::Started { .. } => {
                self.forwarding.retain(|&of| of != node);
                self.connections.retain(|&(of, _), _| of != node);
                self.installing.retain(|&of| of != node);
            }
            _ => {}
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.requests
    }
}

/// A message that leaves after its sender has changed its role is not judged.
fn fault_of_core(seen: &Seen<'_>, message: &RaftMessage) -> Option<duties::Kind> {
    let core = seen.core_node()?;
    let epoch = message.epoch.filter(|&epoch| epoch == core.state.epoch)?;
    match (core.state.role, message.kind) {
        // Kafka sends to an address, which may lead to another node than the voter.
        (RoleKind::Candidate, MessageKind::VoteRequest) if seen.allows(Allowance::PaperMessages) => {
            let is_voter = core.mirror.voters().find(ReplicaId(message.peer as u32)).is_some();
            (!is_voter && !core.has_waiting_change())
                .then_some(duties::Kind::NonvoterAsked { epoch, asked_node: message.peer })
        }
        (RoleKind::Leader, MessageKind::AppendRequest) => {
            let (offset, named_epoch) = (Offset(message.from?.0.checked_sub(1)?), message.last_epoch?);
            let entry_epoch = core.mirror.log.at(offset)?.epoch;
            let follower_node = message.peer;
            let kind = duties::Kind::AppendMisnamesEntry { epoch, follower_node, offset, named_epoch, entry_epoch };
            (named_epoch != entry_epoch).then_some(kind)
        }
        _ => None,
    }
}

impl RequestsKeepRules {
    fn follow(&mut self, seen: &Seen<'_>, connection: u64, what: Outbound<'_>) -> Result<(), Kind> {
        let Observation { at, node, .. } = *seen.observation;
        let key = (node, connection);
        if let Outbound::Opened { peer, is_bootstrap } = what {
            self.connections.insert(key, Connection { peer, is_bootstrap, awaits_response: false });
            return self.judge_connections(seen, peer);
        }
        let Some(open) = self.connections.get_mut(&key) else { return Ok(()) };
        let (asked_node, is_installing) = (open.peer, self.installing.contains(&node));
        let series = self.series.entry((node, asked_node)).or_default();
        let is_request = matches!(what, Outbound::Sent { .. } | Outbound::SentFetchSnapshot { .. });
        self.requests += u64::from(is_request);
        if std::mem::replace(&mut open.awaits_response, is_request) && is_request {
            return Err(Kind::RequestBehindAnother { asked_node });
        }
        let incomplete =
            |field: Option<_>| field.map_or(Ok(()), |field| Err(Kind::RequestIncomplete { asked_node, field }));
        match what {
            Outbound::Sent { request: Request::Fetch(_), .. } | Outbound::SentFetchSnapshot { .. } if is_installing => {
                return Err(Kind::FetchDuringInstall { asked_node });
            }
            Outbound::Sent { request, version, pause } => {
                let is_notice = series.is_behind && matches!(request, Request::Vote(vote) if vote.pre_vote);
                let missing =
                    missing_field(request, version, asked_node).or_else(|| missing_directory(seen, request, version));
                incomplete(missing.filter(|field| !is_notice || !field.starts_with("the receiver's")))?;
                series.on_request(at, pause, asked_node)?;
            }
            Outbound::SentFetchSnapshot { request, version, pause } => {
                incomplete((version >= 1 && lacks_directory(request.replica)).then_some("its directory id"))?;
                series.on_request(at, pause, asked_node)?;
            }
            Outbound::Received { response } => {
                series.on_response(response.error);
                series.needs_pause |= matches!(response.body, ResponseBody::Vote { .. });
            }
            Outbound::ReceivedFetchSnapshot { response } => series.on_response(response.fetch_error()),
            Outbound::Closed => drop(self.connections.remove(&key)),
            Outbound::Opened { .. } => {}
        }
        Ok(())
    }

    /// Counts the node's connections to a peer.
    fn judge_connections(&self, seen: &Seen<'_>, peer: usize) -> Result<(), Kind> {
        let node = seen.observation.node;
        let to_peer = || self.connections.iter().filter(|((of, _), open)| (*of, open.peer) == (node, peer));
        let (connections, has_bootstrap) = (to_peer().count(), to_peer().any(|(_, open)| open.is_bootstrap));
        let is_dynamic = !seen.ledger.voter_records().is_empty();
        let further = usize::from(is_dynamic || self.forwarding.contains(&node)) + usize::from(has_bootstrap);
        if connections > CONNECTIONS_PER_PEER_MAX + further {
            return Err(Kind::ConnectionsKept { asked_node: peer, connections });
        }
        Ok(())
    }
}

impl Series {
    fn on_request(&mut self, at: Instant, pause: Duration, asked_node: usize) -> Result<(), Kind> {
        let is_hasty = self.needs_pause && at.since(self.asked_at) < pause;
        *self = Series { asked_at: at, hasty: if is_hasty { self.hasty + 1 } else { 0 }, ..Series::default() };
        if self.hasty > HASTY_MAX {
            return Err(Kind::RequestsWithoutPause { asked_node, requests: self.hasty });
        }
        Ok(())
    }

    fn on_response(&mut self, error: ErrorCode) {
        (self.needs_pause, self.is_behind) = (error != ErrorCode::None, error == ErrorCode::UnknownLeaderEpoch);
    }
}

fn lacks_directory(sender: Option<ReplicaKey>) -> bool {
    sender.is_none_or(|key| key.directory.is_none())
}

/// The first field that the request lacks, although its version has it.
fn missing_field(request: &Request, version: i16, receiver: usize) -> Option<&'static str> {
    let lacks_receiver = |voter: Option<ReplicaKey>| voter.is_none_or(|key| key.id.0 as usize != receiver);
    Some(match request {
        Request::Fetch(fetch) if version >= 17 && lacks_directory(fetch.replica) => "its directory id",
        Request::Fetch(fetch) if version >= 18 && fetch.high_watermark == SaidHighWatermark::Unsaid => {
            "its high watermark"
        }
        _ if version == 0 => return None,
        Request::Vote(vote) if lacks_directory(vote.candidate) => "its directory id",
        Request::Vote(vote) if lacks_receiver(vote.voter) => "the receiver's id",
        Request::BeginQuorumEpoch(begin) if lacks_receiver(begin.voter) => "the receiver's id",
        Request::BeginQuorumEpoch(begin) if begin.endpoints.is_empty() => "its endpoints",
        Request::EndQuorumEpoch(end) if end.endpoints.is_empty() => "its endpoints",
        _ => return None,
    })
}

/// A voter takes a candidate that names no directory for a static one (R22).
fn missing_directory(seen: &Seen<'_>, request: &Request, version: i16) -> Option<&'static str> {
    let Request::Vote(vote) = request else { return None };
    let is_dynamic = version > 0 && seen.ledger.node(seen.observation.node)?.kraft_version() > 0;
    (is_dynamic && vote.voter?.directory.is_none()).then_some("the receiver's directory id")
}

const CONNECTIONS_PER_PEER_MAX: usize = 2;

/// An election is a pre-vote, a vote and an announcement, and the node may meet several newer epochs before it.
const HASTY_MAX: u64 = 9;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, begin, fetch, key, keyed, vote};
    use crate::check::step::{SnapshotAnswer, SnapshotFetch};
    use crate::ids::{Epoch, Offset};
    use crate::log::SnapshotId;
    use crate::raft::message::{Response, VoteRequest};

    fn see(stage: &mut Stage, connection: u64, what: Outbound<'_>) -> Result<(), Violation> {
        stage.see(0, ObservedEvent::Outbound { connection, what })
    }

    /// Node 0 has connection 7 to node 1.
    fn connected() -> Stage {
        let mut stage = Stage::of(RequestsKeepRules::default(), 3);
        see(&mut stage, 7, Outbound::Opened { peer: 1, is_bootstrap: false }).unwrap();
        stage
    }

    fn send(stage: &mut Stage, version: i16, pause: Duration) -> Result<(), Violation> {
        see(stage, 7, Outbound::Sent { request: &begin(0, 1), version, pause })
    }

    #[test]
    fn a_connection_that_is_not_closed() {
        let mut stage = connected();
        see(&mut stage, 8, Outbound::Opened { peer: 1, is_bootstrap: false }).unwrap();
        see(&mut stage, 8, Outbound::Closed).unwrap();
        see(&mut stage, 9, Outbound::Opened { peer: 1, is_bootstrap: false }).unwrap();
        let violation = see(&mut stage, 10, Outbound::Opened { peer: 1, is_bootstrap: false }).unwrap_err();
        assert_eq!(violation.message, "node 0 has 3 open connections to node 1");
    }

    #[test]
    fn a_bootstrap_server_may_be_a_peer_with_two_connections() {
        let mut stage = connected();
        see(&mut stage, 8, Outbound::Opened { peer: 1, is_bootstrap: false }).unwrap();
        see(&mut stage, 9, Outbound::Opened { peer: 1, is_bootstrap: true }).unwrap();
        let violation = see(&mut stage, 10, Outbound::Opened { peer: 1, is_bootstrap: true }).unwrap_err();
        assert_eq!(violation.message, "node 0 has 4 open connections to node 1");
    }

    #[test]
    fn a_request_behind_one_without_an_answer() {
        let mut stage = connected();
        send(&mut stage, 0, Duration::ZERO).unwrap();
        assert!(send(&mut stage, 0, Duration::ZERO).unwrap_err().message.contains("last request has no answer"));
    }

    #[test]
    fn a_request_that_does_not_name_its_receiver() {
        assert!(send(&mut connected(), 1, Duration::ZERO).unwrap_err().message.contains("without the receiver's id"));
    }

    #[test]
    fn only_a_peer_that_is_behind_gets_a_pre_vote_without_its_name() {
        let asks_after = |error| {
            let (mut stage, response) =
                (connected(), Response { error, ..answer(1, None, ResponseBody::BeginQuorumEpoch) });
            see(&mut stage, 7, Outbound::Received { response: &response })?;
            let Request::Vote(vote) = vote(0, 2, (0, 0)) else { unreachable!() };
            let request = &Request::Vote(VoteRequest { candidate: Some(keyed(0)), pre_vote: true, ..vote });
            see(&mut stage, 7, Outbound::Sent { request, version: 2, pause: Duration::ZERO })
        };
        asks_after(ErrorCode::UnknownLeaderEpoch).unwrap();
        assert!(asks_after(ErrorCode::FencedLeaderEpoch).is_err());
    }

    #[test]
    fn only_quick_requests_after_refusals_are_too_many() {
        let is_accused = |error, pause| {
            let (mut stage, response) =
                (connected(), Response { error, ..answer(1, None, ResponseBody::BeginQuorumEpoch) });
            (0..20).any(|_| {
                send(&mut stage, 0, pause)
                    .and_then(|()| see(&mut stage, 7, Outbound::Received { response: &response }))
                    .is_err()
            })
        };
        assert!(is_accused(ErrorCode::FencedLeaderEpoch, Duration::MAX));
        assert!(!is_accused(ErrorCode::FencedLeaderEpoch, Duration::ZERO));
        assert!(!is_accused(ErrorCode::None, Duration::MAX));
    }

    #[test]
    fn a_follower_waits_for_its_disk_during_a_download_and_an_install() {
        let asks = |written_bytes| connected().see(0, ObservedEvent::ChunkRequested { position: 64, written_bytes });
        asks(64).unwrap();
        assert!(asks(0).unwrap_err().message.ends_with("has written only 0 bytes of it"));
        let id = SnapshotId { end: Offset(9), epoch: Epoch(2) };
        let fetches_after = |notes: &[SnapshotNote]| {
            let mut stage = connected();
            notes.iter().try_for_each(|note| stage.see(0, ObservedEvent::SnapshotNoted(note)))?;
            see(&mut stage, 7, Outbound::Sent { request: &fetch(0, 9), version: 16, pause: Duration::ZERO })
        };
        let notes = [SnapshotNote::Installing { id }, SnapshotNote::Installed { id, bytes: 1, leader_start: id.end }];
        fetches_after(&notes).unwrap();
        assert!(fetches_after(&notes[..1]).unwrap_err().message.ends_with("while it installs a snapshot"));
    }

    #[test]
    fn a_fetch_snapshot_is_a_request_like_a_fetch() {
        let sends = |stage: &mut Stage, replica, version| {
            let request = &SnapshotFetch { replica: Some(replica), epoch: Epoch(2) };
            see(stage, 7, Outbound::SentFetchSnapshot { request, version, pause: Duration::ZERO })
        };
        let mut stage = connected();
        sends(&mut stage, key(0), 0).unwrap();
        let response = &SnapshotAnswer { error: 0, epoch: Epoch(2), leader: None };
        see(&mut stage, 7, Outbound::ReceivedFetchSnapshot { response }).unwrap();
        sends(&mut stage, keyed(0), 1).unwrap();
        assert!(sends(&mut stage, keyed(0), 1).unwrap_err().message.contains("last request has no answer"));
        assert!(sends(&mut connected(), key(0), 1).unwrap_err().message.contains("its directory id"));
    }

    #[test]
    fn the_requests_of_a_library_agree_with_its_log() {
        use crate::check::fixture::library::{appends, asks, library};

        let mut stage = library(RequestsKeepRules::default());
        stage.sends(0, appends(1, 2..3)).unwrap();
        let misnamed = RaftMessage { last_epoch: Some(crate::ids::Epoch(1)), ..appends(1, 2..3) };
        assert!(stage.sends(0, misnamed).unwrap_err().message.ends_with("its log has epoch 2 there"));
        stage.is(1, RoleKind::Candidate, 3).unwrap();
        stage.sends(1, asks(2, 3, (3, 2))).unwrap();
        assert!(stage.sends(1, asks(3, 3, (3, 2))).unwrap_err().message.contains("which is no voter"));
    }

    #[test]
    fn another_core_keeps_only_the_general_rules() {
        use crate::check::fixture::library::{appends, library};

        let stage = || library(RequestsKeepRules::default());
        Allowance::OtherSteps.still_reports("append_misnames_entry", stage, |stage, variant| {
            stage.see(1, ObservedEvent::ChunkRequested { position: 64, written_bytes: 0 })?;
            stage.sends(0, RaftMessage { last_epoch: Some(crate::ids::Epoch(variant.pick(2, 1))), ..appends(1, 2..3) })
        });
    }
}
