//! A node's requests to its peers are complete, travel alone on their connection, and are not repeated without a pause.
//!
//! - A node has at most two connections to a peer: one for its replica, and one for calls about listeners. A third one carries a
//!   change of voters to the leader.
//! - A connection carries one request at a time. Otherwise a vote waits behind a parked fetch, and the leader cannot tell which of its
//!   answers a fetch follows (R10).
//! - A request has the ids, endpoints and offsets that its version can carry. kraftbed's node works without them, and Kafka's does not.
//!   A dynamic candidate names the voter's directory (R22). Only the pre-vote that tells a peer a later epoch may name no receiver (R23).
//! - After a refusal or a vote, a node pauses or changes its role. A few quick requests in a row are therefore right, and many are a
//!   busy loop. That loop is too slow for `no_busy_loop`, because each turn takes a round trip.
//! - A follower asks for the next chunk of a snapshot when it has written the last one, and fetches nothing during an install (R17).
//!
//! Source: Kafka's `RequestManager`; KIP-853 and KIP-1166 (the fields).

use litemap::LiteMap;

use crate::check::kinds::replication::Kind;
use crate::check::{
    BuiltIn, ChangeReport, Description, Detailed, Evidence, Interests, Observation, ObservedEvent, Outbound, Report,
    Seen,
};
use crate::ids::ReplicaKey;
use crate::raft::message::{ErrorCode, Request, ResponseBody, SaidHighWatermark};
use crate::raft::note::SnapshotNote;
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
        statement: "A node's requests to its peers are complete, travel alone on their connection, and are not \
                    repeated without a pause (RequestManager, KIP-853).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some(
            "its limits on connections and its demand for optional fields are those of kraftbed's own \
             network client",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::OUTBOUND | Interests::STARTED | Interests::SNAPSHOT
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        let Observation { node, what, .. } = *seen.observation;
        match (what, seen.report()) {
            (ObservedEvent::Outbound { connection, what }, _) => {
                return self.follow(seen, (node, connection), what).or_else(|kind| self.violated(seen, kind));
            }
            (_, Some(&Report::ChunkRequested { position, written_bytes })) if position > written_bytes => {
                return self.violated(seen, Kind::ChunkUnwritten { position, written_bytes });
            }
            (_, Some(Report::Snapshot(SnapshotNote::Installing { .. }))) => self.installing.push(node),
            (_, Some(Report::Snapshot(SnapshotNote::Installed { .. }))) => self.installing.retain(|&of| of != node),
            (_, Some(Report::Change(ChangeReport::Arrived))) => self.forwarding.push(node),
            (_, Some(Report::Change(ChangeReport::Answered { .. }))) => {
                if let Some(place) = self.forwarding.iter().position(|&of| of == node) {
                    self.forwarding.remove(place);
                }
            }
            (ObservedEvent::Started { .. }, None) => {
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

impl RequestsKeepRules {
    fn follow(&mut self, seen: &Seen<'_>, key @ (node, _): (usize, u64), what: Outbound<'_>) -> Result<(), Kind> {
        let at = seen.observation.at;
        match (what, self.connections.get_mut(&key)) {
            (Outbound::Opened { peer }, _) => {
                self.connections.insert(key, Connection { peer, awaits_response: false });
                let connections =
                    self.connections.iter().filter(|((of, _), open)| (*of, open.peer) == (node, peer)).count();
                let is_dynamic = !seen.ledger.voter_records().is_empty();
                if connections > CONNECTIONS_PER_PEER_MAX + usize::from(is_dynamic || self.forwarding.contains(&node)) {
                    return Err(Kind::ConnectionsKept { asked_node: peer, connections });
                }
            }
            (Outbound::Sent { request, version, pause }, Some(connection)) => {
                self.requests += 1;
                let asked_node = connection.peer;
                if std::mem::replace(&mut connection.awaits_response, true) {
                    return Err(Kind::RequestBehindAnother { asked_node });
                }
                if matches!(request, Request::Fetch(_)) && self.installing.contains(&node) {
                    return Err(Kind::FetchDuringInstall { asked_node });
                }
                let series = self.series.entry((node, asked_node)).or_default();
                let is_notice = series.is_behind && matches!(request, Request::Vote(vote) if vote.pre_vote);
                let missing =
                    missing_field(request, version, asked_node).or_else(|| missing_directory(seen, request, version));
                if let Some(field) = missing.filter(|field| !is_notice || !field.starts_with("the receiver's")) {
                    return Err(Kind::RequestIncomplete { asked_node, field });
                }
                let is_hasty = series.needs_pause && at.since(series.asked_at) < pause;
                *series =
                    Series { asked_at: at, hasty: if is_hasty { series.hasty + 1 } else { 0 }, ..Series::default() };
                if series.hasty > HASTY_MAX {
                    return Err(Kind::RequestsWithoutPause { asked_node, requests: series.hasty });
                }
            }
            (Outbound::Received { response }, Some(connection)) => {
                connection.awaits_response = false;
                let needs_pause =
                    response.error != ErrorCode::None || matches!(response.body, ResponseBody::Vote { .. });
                let series = self.series.entry((node, connection.peer)).or_default();
                (series.needs_pause, series.is_behind) = (needs_pause, response.error == ErrorCode::UnknownLeaderEpoch);
            }
            (Outbound::Closed, _) => drop(self.connections.remove(&key)),
            (Outbound::Sent { .. } | Outbound::Received { .. }, None) => {}
        }
        Ok(())
    }
}

/// The first field that the request lacks, although its version has it.
fn missing_field(request: &Request, version: i16, receiver: usize) -> Option<&'static str> {
    let lacks_directory = |sender: Option<ReplicaKey>| sender.is_none_or(|key| key.directory.is_none());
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
    use std::time::Duration;

    use super::*;
    use crate::check::Violation;
    use crate::check::fixture::{Stage, answer, begin, fetch, keyed, vote};
    use crate::ids::{Epoch, Offset};
    use crate::log::SnapshotId;
    use crate::raft::message::{Response, VoteRequest};

    fn see(stage: &mut Stage, connection: u64, what: Outbound<'_>) -> Result<(), Violation> {
        stage.see(0, ObservedEvent::Outbound { connection, what })
    }

    /// Node 0 has connection 7 to node 1.
    fn connected() -> Stage {
        let mut stage = Stage::of(RequestsKeepRules::default(), 3);
        see(&mut stage, 7, Outbound::Opened { peer: 1 }).unwrap();
        stage
    }

    fn send(stage: &mut Stage, version: i16, pause: Duration) -> Result<(), Violation> {
        see(stage, 7, Outbound::Sent { request: &begin(0, 1), version, pause })
    }

    #[test]
    fn a_connection_that_is_not_closed() {
        let mut stage = connected();
        see(&mut stage, 8, Outbound::Opened { peer: 1 }).unwrap();
        see(&mut stage, 8, Outbound::Closed).unwrap();
        see(&mut stage, 9, Outbound::Opened { peer: 1 }).unwrap();
        let violation = see(&mut stage, 10, Outbound::Opened { peer: 1 }).unwrap_err();
        assert_eq!(violation.message, "node 0 has 3 open connections to node 1");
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
        let asks = |written_bytes| connected().report(0, Report::ChunkRequested { position: 64, written_bytes });
        asks(64).unwrap();
        assert!(asks(0).unwrap_err().message.ends_with("has written only 0 bytes of it"));
        let id = SnapshotId { end: Offset(9), epoch: Epoch(2) };
        let fetches_after = |notes: &[SnapshotNote]| {
            let mut stage = connected();
            notes.iter().try_for_each(|note| stage.report(0, Report::Snapshot(note.clone())))?;
            see(&mut stage, 7, Outbound::Sent { request: &fetch(0, 9), version: 16, pause: Duration::ZERO })
        };
        let notes = [SnapshotNote::Installing { id }, SnapshotNote::Installed { id, bytes: 1 }];
        fetches_after(&notes).unwrap();
        assert!(fetches_after(&notes[..1]).unwrap_err().message.ends_with("while it installs a snapshot"));
    }
}
