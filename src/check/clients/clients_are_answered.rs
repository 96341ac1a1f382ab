//! A node answers each request of a client as soon as it can, and the answer fits the node's state.
//!
//! | request | is due |
//! |---|---|
//! | any at a node that does not lead; Metadata, ApiVersions, InitProducerId | at once |
//! | Produce with `acks=all` | when its batch is committed, and at the latest a fetch timeout after its own timeout |
//! | Fetch | when a record at its offset is committed, or its wait is over; later by the time of a read from the disk |
//! | Fetch below the start of the log | at once |
//! | FetchSnapshot | after a read from the disk, or its timeout |
//! | any that waits at a leader | when the leadership ends |
//!
//! Responses leave in the order of the requests, and wait while the quorum-state is written (R5). Only clients beyond
//! `connections_max` wait for a free slot. A node stops reading from a connection with `requests_in_flight_max` unanswered requests,
//! and continues when it has answered one. [`content`] has the rules for the answers.
//!
//! `answers_are_right` asks more kinds of questions, but only in a quiet cluster. This property judges the clients of the
//! workload during the faults, at the node and by the node's clock.
//!
//! The simulator answers the clients of another core, and passes their appends on. [`calls`] has the rule for those.
//!
//! Source: Kafka's `DelayedProduce` and `DelayedFetch`.

mod calls;
mod content;

use std::collections::VecDeque;

use litemap::LiteMap;

use crate::check::allowances::Allowance;
use crate::check::clients::clients_are_answered::content::Unanswered;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::step::{ClientRequest, Inbound, NEVER, Step, StepInput};
use crate::check::{BuiltIn, Description, Evidence, Interests, Mirror, NodeTime, State, Subject, Violation, of_node};
use crate::raft::message::Request;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;
use crate::record::RecordBatch;
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct ClientsAreAnswered {
    /// By dense number.
    nodes: Vec<Served>,
    cores: Vec<calls::Calls>,
    responses: u64,
}

/// The connections that other hosts have opened to one process. All instants are those of its own clock.
#[derive(Debug, Default)]
struct Served {
    connections: LiteMap<u64, Connection>,
    /// Nothing is due before this moment.
    next_due: Instant,
    /// When each replica has fetched last, by dense number. The first fetch of a connection does not count: it may be very old.
    fetched: Vec<Instant>,
    /// The voters since the last change of them or of the role.
    voters: VoterSet,
    /// Whether the disk has failed to return records. A Fetch for them waits until its deadline.
    has_unreadable: bool,
}

#[derive(Debug, Default)]
struct Connection {
    /// In the order of their arrival.
    unanswered: VecDeque<Unanswered>,
    /// Whether a request has arrived that the judge does not decode. Such a connection is not judged.
    is_unjudged: bool,
    /// Whether a Produce with `acks=0` has arrived. No response shows when the node is done with it.
    has_silent: bool,
    /// Whether a replica has fetched on it.
    has_fetched: bool,
    /// Since when the node does not read from it.
    held_since: Option<Instant>,
}

impl BuiltIn for ClientsAreAnswered {
    const DESCRIPTION: Description = Description {
        name: "clients_are_answered",
        statement: "A node answers each request of a client as soon as it can, and the answer fits its role and its \
                    epoch (DelayedProduce, DelayedFetch).",
        needs: &[
            Evidence::CLIENTS,
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::HIGH_WATERMARK,
            Evidence::LOG_END,
            Evidence::MESSAGES,
        ],
        judges: Subject::Steps,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STEP
            | Interests::INBOUND
            | Interests::ELECTION
            | Interests::APPLIED
            | Interests::NOTED
            | Interests::VOTERS
            | Interests::CORE_STEP
            | Interests::CALL
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        if seen.allows(Allowance::OtherSteps) {
            let found = of_node(&mut self.cores, node).observe(seen, &mut self.responses);
            return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
        }
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let (served, now) = (of_node(&mut self.nodes, node), mirror.time.now.monotonic);
        let mut judged = Ok(());
        match (seen.observation.what, &mirror.state) {
            (_, None) => *served = Served::default(),
            (ObservedEvent::Step(step), Some(state)) => {
                // The only voter leads from its start on, so no step shows an election.
                if served.voters.is_empty() {
                    served.follow_voters(state, mirror.voters());
                }
                judged =
                    served.judge_waits(mirror, step).and_then(|()| served.on_input(&mirror.time, state, step.input));
            }
            (ObservedEvent::Inbound { connection, what }, _) => {
                self.responses += u64::from(matches!(what, Inbound::Responded(_)));
                judged = served.on_inbound(mirror, connection, what);
            }
            (ObservedEvent::Applied { batches, .. }, Some(state)) if state.role == RoleKind::Leader => {
                served.on_committed(&mirror.time, state, batches);
            }
            (ObservedEvent::AppliedUpTo { .. }, Some(state)) if state.role == RoleKind::Leader => {
                served.on_committed(&mirror.time, state, &[]);
            }
            (ObservedEvent::Stepped { .. }, Some(state)) => {
                served.follow_voters(state, mirror.voters());
                if seen.kinds.overlap(Interests::ELECTION) {
                    served.on_role_changed(now);
                }
            }
            (ObservedEvent::Noted(Note::Unreadable { .. }), _) => served.has_unreadable = true,
            _ => {}
        }
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.responses
    }
}

impl Served {
    /// Looks for a response that should have left before this step, and for a connection that the node should read again.
    fn judge_waits(&mut self, mirror: &Mirror, step: &Step<'_>) -> Result<(), Kind> {
        let time = &mirror.time;
        if time.now.monotonic <= self.next_due {
            return Ok(());
        }
        let Some(may_send) = mirror.may_send_since() else { return Ok(()) };
        let has_excuse = step.is_reading || self.has_unreadable;
        self.next_due = NEVER;
        for connection in self.connections.values() {
            let due = match (connection.unanswered.front(), connection.held_since) {
                (Some(first), _) => {
                    let due = first.due.min(first.has_records_since);
                    // A read from the disk that begins after a pause gets its whole timeout.
                    let is_loading = step.is_reading
                        && matches!(first.request, ClientRequest::Fetch { .. } | ClientRequest::FetchSnapshot { .. });
                    let loaded_by =
                        if is_loading { time.running_since + time.settings.load_timeout } else { Instant::ZERO };
                    let owed = if has_excuse { first.due.max(loaded_by) } else { due };
                    if let Some(late) = time.late_by(owed.max(may_send)) {
                        let waited = time.now.monotonic.since(first.arrived);
                        return Err(Kind::ResponseLate { request: first.request.name(), late, waited });
                    }
                    due
                }
                (None, Some(held)) if !connection.is_unjudged && !connection.has_silent => {
                    if let Some(late) = time.late_by(held.max(may_send)) {
                        return Err(Kind::ConnectionNotRead { late });
                    }
                    held
                }
                (None, _) => NEVER,
            };
            self.next_due = self.next_due.min(due);
        }
        Ok(())
    }

    fn on_input(&mut self, time: &NodeTime, state: &State, input: StepInput<'_>) -> Result<(), Kind> {
        match input {
            StepInput::Accepted { connection } => drop(self.connections.insert(connection, Connection::default())),
            StepInput::Closed { connection } => drop(self.connections.remove(&connection)),
            StepInput::ClientRequest { connection, request: Some(request) } => {
                return self.on_request(time, state, connection, request);
            }
            StepInput::ClientRequest { connection, request: None } => {
                let Some(connection) = self.connections.get_mut(&connection) else { return Ok(()) };
                connection.is_unjudged = true;
                connection.unanswered.clear();
            }
            StepInput::PeerRequest { connection, request } => self.on_peer_request(time, connection, request),
            // A FetchSnapshot can be the first fetch of a connection, but it confirms no leader (R17).
            StepInput::PeerFetchSnapshot { connection, .. } => {
                let Some(connection) = self.connections.get_mut(&connection) else { return Ok(()) };
                (connection.is_unjudged, connection.has_fetched) = (true, true);
            }
            _ => {}
        }
        Ok(())
    }

    fn on_peer_request(&mut self, time: &NodeTime, connection: u64, request: &Request) {
        let Some(connection) = self.connections.get_mut(&connection) else { return };
        connection.is_unjudged = true;
        if let Request::Fetch(fetch) = request
            && std::mem::replace(&mut connection.has_fetched, true)
            && let (Some(key), Some(_)) = (fetch.replica, fetch.offset)
        {
            *of_node(&mut self.fetched, key.id.0 as usize) = time.now.monotonic;
        }
    }

    fn on_request(
        &mut self,
        time: &NodeTime,
        state: &State,
        connection: u64,
        request: ClientRequest,
    ) -> Result<(), Kind> {
        let (settings, now) = (&time.settings, time.now.monotonic);
        let waits_for_turn = self.connections.len() > settings.connections_max;
        let Some(connection) = self.connections.get_mut(&connection).filter(|open| !open.is_unjudged) else {
            return Ok(());
        };
        if connection.unanswered.len() >= settings.requests_in_flight_max {
            return Err(Kind::TooManyRequestsRead { allowed: settings.requests_in_flight_max });
        }
        let mut has_records_since = NEVER;
        let due = match request {
            ClientRequest::Produce { acks: 0, .. } => {
                connection.has_silent = true;
                return Ok(());
            }
            _ if waits_for_turn => NEVER,
            _ if state.role != RoleKind::Leader => now,
            ClientRequest::Metadata | ClientRequest::ApiVersions | ClientRequest::InitProducerId => now,
            // A refusal that the client takes as final waits up to a fetch timeout, until a majority confirms the leader (R10).
            ClientRequest::Produce { acks: -1, timeout, .. } => now + timeout + settings.fetch_timeout,
            ClientRequest::FetchSnapshot { .. } => {
                has_records_since = now;
                now + settings.load_timeout
            }
            ClientRequest::Fetch { from, .. } if from < state.log_start => now,
            ClientRequest::Fetch { from, wait_max, .. } if from > state.log_end => {
                now + wait_max + settings.fetch_timeout
            }
            ClientRequest::Fetch { from, wait_max, .. } => {
                has_records_since = if Some(from) < state.high_watermark { now } else { NEVER };
                now + wait_max + settings.load_timeout
            }
            // These wait for the leader's disk, or for a majority, as long as the leadership lasts.
            ClientRequest::Produce { .. } | ClientRequest::ListOffsets { .. } => NEVER,
        };
        let state = (!waits_for_turn).then_some(*state);
        connection.unanswered.push_back(Unanswered {
            request,
            arrived: now,
            due,
            has_records_since,
            waits_for_turn,
            is_confirmed: false,
            state,
        });
        self.next_due = self.next_due.min(due).min(has_records_since);
        Ok(())
    }

    fn on_inbound(&mut self, mirror: &Mirror, number: u64, what: Inbound<'_>) -> Result<(), Kind> {
        let now = mirror.time.now.monotonic;
        let Some(connection) = self.connections.get_mut(&number) else { return Ok(()) };
        match what {
            Inbound::Held => {
                (connection.held_since, self.next_due) = (Some(now), now);
                return self.judge_turns(&mirror.time);
            }
            Inbound::Resumed => connection.held_since = None,
            Inbound::Closed => drop(self.connections.remove(&number)),
            Inbound::Responded(frame) => {
                let Some(asked) = connection.unanswered.pop_front() else { return Ok(()) };
                connection.held_since = connection.held_since.map(|_| now);
                // The next response could not leave before this one.
                if let Some(next) = connection.unanswered.front_mut() {
                    (next.due, next.has_records_since) = (next.due.max(now), next.has_records_since.max(now));
                }
                if connection.held_since.is_some() || !connection.unanswered.is_empty() {
                    self.next_due = now;
                }
                let Some(response) = frame.read(&asked.request) else { return Ok(()) };
                return content::judge(mirror, &self.fetched, &asked, &response, frame.refused_below());
            }
        }
        Ok(())
    }

    /// A node answers Metadata at once. So an unanswered Metadata on a held connection shows that this connection waits for a free slot.
    fn judge_turns(&self, time: &NodeTime) -> Result<(), Kind> {
        let waits = |connection: &&Connection| {
            let is_metadata = |first: &Unanswered| first.request == ClientRequest::Metadata;
            connection.held_since.is_some()
                && !connection.has_silent
                && connection.unanswered.front().is_some_and(is_metadata)
        };
        let (waiting, open) = (self.connections.values().filter(waits).count(), self.connections.len());
        let allowed = time.settings.connections_max;
        if waiting > open.saturating_sub(allowed) {
            Err(Kind::ClientsWaitNeedlessly { waiting, open, allowed })
        } else {
            Ok(())
        }
    }

    /// The leader has applied these batches, so they are committed. It serves no consumer before it knows its high watermark.
    fn on_committed(&mut self, time: &NodeTime, leader: &State, batches: &[RecordBatch]) {
        let now = time.now.monotonic;
        for (_, connection) in self.connections.iter_mut() {
            for asked in connection.unanswered.iter_mut().filter(|asked| !asked.waits_for_turn) {
                match asked.request {
                    ClientRequest::Fetch { from, .. }
                        if Some(from) < leader.high_watermark
                            && asked.state.is_some_and(|then| from <= then.log_end) =>
                    {
                        asked.has_records_since = asked.has_records_since.min(now);
                    }
                    // On a connection that is held, a retry may still wait for room in the log.
                    ClientRequest::Produce { acks: -1, checksum, timestamp, .. } if connection.held_since.is_none() => {
                        let is_its = |batch: &&RecordBatch| {
                            (batch.header.crc, batch.header.base_timestamp) == (checksum, timestamp)
                        };
                        if batches.iter().find(is_its).is_some_and(|batch| is_awaited(time, leader, asked, batch)) {
                            asked.due = asked.due.min(now);
                        }
                    }
                    _ => continue,
                }
                self.next_due = self.next_due.min(asked.due).min(asked.has_records_since);
            }
        }
    }

    /// A response that waits behind another one may have been confirmed by the voters before these.
    fn follow_voters(&mut self, own: &State, voters: &VoterSet) {
        let before = &self.voters;
        for asked in self.connections.iter_mut().flat_map(|(_, connection)| &mut connection.unanswered) {
            asked.is_confirmed |= content::confirmations(before, own, &self.fetched, asked) >= before.majority();
        }
        if before != voters {
            self.voters = voters.clone();
        }
    }

    /// Requests wait only at a leader, so any change of the role or the epoch ends their wait.
    fn on_role_changed(&mut self, now: Instant) {
        let unanswered = self.connections.iter_mut().flat_map(|(_, connection)| &mut connection.unanswered);
        for asked in unanswered.filter(|asked| !asked.waits_for_turn) {
            (asked.due, asked.state) = (asked.due.min(now), None);
        }
        self.next_due = now;
    }
}

/// Whether a Produce of this batch certainly waits for this copy of it. The retry of a producer that the leader has forgotten is
/// appended again. The retry of a batch that is not among the last five of its producer is refused, when a majority confirms the leader.
fn is_awaited(time: &NodeTime, leader: &State, asked: &Unanswered, batch: &RecordBatch) -> bool {
    let knows_producer = leader.log_end.0 <= time.settings.producers_max as u64;
    let is_new = asked.state.is_some_and(|then| then.log_end <= batch.base_offset());
    let is_remembered = leader.log_end < batch.end() + BATCHES_REMEMBERED;
    batch.producer().is_none() || (knows_producer && (is_new || is_remembered))
}

/// (Kafka: `ProducerStateEntry.NUM_BATCHES_TO_RETAIN`.)
const BATCHES_REMEMBERED: u64 = 5;

#[cfg(test)]
mod tests;
