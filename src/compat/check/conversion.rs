//! Converts the released observations to the judge's own, and back.
//!
//! A released observation comes back unchanged. The released types show a FetchSnapshot as a Fetch: a peer's has no
//! offset, and a client's has an offset that no frame can name. An `AppliedUpTo` is an `Applied` without batches.

use std::fmt;
use std::time::Duration;

use crate::check::ClientResponse;
use crate::check::event::{Observation, ObservedEvent};
use crate::check::step::{
    ClientRequest, Inbound, Outbound, ResponseFrame, SnapshotAnswer, SnapshotFetch, Step, StepInput,
};
use crate::compat::check::observation::{
    ClientRequest as OldRequest, Inbound as OldInbound, Observation as OldObservation, ObservedEvent as OldEvent,
    Outbound as OldOutbound, ResponseFrame as OldFrame, Step as OldStep, StepInput as OldInput,
};
use crate::ids::Offset;
use crate::raft::message::{FetchRequest, FetchResponse, Request, Response, ResponseBody, SaidHighWatermark};

/// A `match` that converts the variants which both enums have with equal fields, and then has the given arms.
macro_rules! convert {
    (event $($rest:tt)*) => {
        convert!([
            Asked { request } Answered { request, response } Progress(rows)
            Noted(note) Closed {} Shelved(files) Down { power } Audited { recovered } Panicked { message }
            Consumed { from, batches, high_watermark }
            RefusedUnfairly { client, error } Calm {} Drilled(drill) Examined { finding, prompt }
        ] $($rest)*)
    };
    (input $($rest:tt)*) => {
        convert!([
            Start(settings) Tick {} DiskDone {} Resign {} Shutdown { deadline } Accepted { connection }
            Closed { connection } PeerRequest { connection, request } PeerResponse { connection, response } Other {}
        ] $($rest)*)
    };
    (request $($rest:tt)*) => {
        convert!([
            Produce { acks, timeout, checksum, timestamp } Fetch { epoch, from, wait_max } ListOffsets { epoch }
            Metadata {} ApiVersions {} InitProducerId {}
        ] $($rest)*)
    };
    (outbound $($rest:tt)*) => {
        convert!([Sent { request, version, pause } Received { response } Closed {}] $($rest)*)
    };
    (inbound $($rest:tt)*) => {
        convert!([Held {} Resumed {} Closed {}] $($rest)*)
    };
    ([$($variant:ident $fields:tt)*] $value:expr, $from:ident => $to:ident { $($arms:tt)* }) => {
        match $value {
            $($from::$variant $fields => $to::$variant $fields,)*
            $($arms)*
        }
    };
}

/// Calls `then` with the judge's form of a released observation.
pub(super) fn as_observation<R>(old: &OldObservation<'_>, then: impl FnOnce(&Observation<'_>) -> R) -> R {
    let OldObservation { at, node, incarnation, disks, ref what } = *old;
    as_event(what, |what| then(&Observation { at, node, incarnation, disks, what }))
}

/// Calls `then` with the judge's form of a released event.
pub(super) fn as_event<R>(old: &OldEvent<'_>, then: impl FnOnce(ObservedEvent<'_>) -> R) -> R {
    let (step, frame, live);
    then(convert!(event *old, OldEvent => ObservedEvent {
        OldEvent::Invoked { index, operation } => {
            live = operation.clone().into();
            ObservedEvent::Invoked { index, operation: &live }
        }
        OldEvent::Returned { index, operation } => {
            live = operation.clone().into();
            ObservedEvent::Returned { index, operation: &live }
        }
        OldEvent::Started { ref view, recovered } => ObservedEvent::Started { view, recovered },
        OldEvent::Stepped { ref view } => ObservedEvent::Stepped { view },
        OldEvent::Applied { batches: [], end, machine } => ObservedEvent::AppliedUpTo { end, machine },
        OldEvent::Applied { batches, end, machine } => ObservedEvent::Applied { batches, end, machine },
        OldEvent::HandedOver(ref handover) => ObservedEvent::HandedOver(handover),
        OldEvent::Step(&OldStep { now, input, was_paused, is_writing, is_reading }) => {
            let input = convert!(input input, OldInput => StepInput {
                OldInput::ClientRequest { connection, request } => {
                    StepInput::ClientRequest { connection, request: request.map(Into::into) }
                }
            });
            step = Step { now, input, was_paused, is_writing, is_reading };
            ObservedEvent::Step(&step)
        }
        OldEvent::Outbound { connection, what } => ObservedEvent::Outbound { connection, what: what.into() },
        OldEvent::Inbound { connection, what } => {
            let what = convert!(inbound what, OldInbound => Inbound {
                OldInbound::Responded(old) => {
                    frame = Frame(old);
                    Inbound::Responded(&frame)
                }
            });
            ObservedEvent::Inbound { connection, what }
        }
    }))
}

/// Calls `then` with the released form of an event. Returns `None` for an event that has none.
pub(super) fn as_released<R>(event: ObservedEvent<'_>, then: impl FnOnce(OldEvent<'_>) -> R) -> Option<R> {
    let (step, frame, released);
    let (mut fetch, mut other) = (StandIn::default(), StandIn::default());
    Some(then(convert!(event event, ObservedEvent => OldEvent {
        ObservedEvent::Invoked { index, operation } => {
            released = operation.clone().released()?;
            OldEvent::Invoked { index, operation: &released }
        }
        ObservedEvent::Returned { index, operation } => {
            released = operation.clone().released()?;
            OldEvent::Returned { index, operation: &released }
        }
        ObservedEvent::Started { view, recovered } => OldEvent::Started { view: *view, recovered },
        ObservedEvent::Stepped { view } => OldEvent::Stepped { view: *view },
        ObservedEvent::Applied { batches, end, machine } => OldEvent::Applied { batches, end, machine },
        ObservedEvent::AppliedUpTo { end, machine } => OldEvent::Applied { batches: &[], end, machine },
        ObservedEvent::HandedOver(&handover) => OldEvent::HandedOver(handover),
        ObservedEvent::Step(&Step { now, input, was_paused, is_writing, is_reading }) => {
            step = OldStep { now, input: fetch.input(input), was_paused, is_writing, is_reading };
            OldEvent::Step(&step)
        }
        ObservedEvent::AskedFetchSnapshot { request } => OldEvent::Asked { request: fetch.request(request) },
        ObservedEvent::AnsweredFetchSnapshot { request, response } => {
            OldEvent::Answered { request: fetch.request(request), response: other.response(response) }
        }
        ObservedEvent::Outbound { connection, what } => OldEvent::Outbound { connection, what: fetch.outbound(what) },
        ObservedEvent::Inbound { connection, what } => {
            let what = convert!(inbound what, Inbound => OldInbound {
                Inbound::Responded(live) => {
                    frame = Frame(live);
                    OldInbound::Responded(&frame)
                }
            });
            OldEvent::Inbound { connection, what }
        }
        // No public `Interests` subscribes to the other events.
        _ => return None,
    })))
}

/// Holds the Fetch that stands for a peer's FetchSnapshot, and its response, while a released event borrows them.
#[derive(Default)]
struct StandIn {
    request: Option<Request>,
    response: Option<Response>,
}

impl StandIn {
    fn request(&mut self, request: &SnapshotFetch) -> &Request {
        let SnapshotFetch { replica, epoch } = *request;
        self.request.insert(Request::Fetch(FetchRequest {
            replica,
            epoch,
            offset: None,
            last_epoch: None,
            high_watermark: SaidHighWatermark::Unsaid,
            max_wait: Duration::ZERO,
            max_bytes: 0,
        }))
    }

    fn response(&mut self, response: &SnapshotAnswer) -> &Response {
        let SnapshotAnswer { epoch, leader, .. } = *response;
        let body = ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO));
        self.response.insert(Response { error: response.fetch_error(), epoch, leader, endpoint: None, body })
    }

    fn input<'a>(&'a mut self, input: StepInput<'a>) -> OldInput<'a> {
        convert!(input input, StepInput => OldInput {
            StepInput::ClientRequest { connection, request } => {
                OldInput::ClientRequest { connection, request: request.map(Into::into) }
            }
            StepInput::PeerFetchSnapshot { connection, request } => {
                OldInput::PeerRequest { connection, request: self.request(request) }
            }
            StepInput::PeerFetchSnapshotResponse { connection, response } => {
                OldInput::PeerResponse { connection, response: self.response(response) }
            }
        })
    }

    fn outbound<'a>(&'a mut self, what: Outbound<'a>) -> OldOutbound<'a> {
        convert!(outbound what, Outbound => OldOutbound {
            Outbound::Opened { peer, .. } => OldOutbound::Opened { peer },
            Outbound::SentFetchSnapshot { request, version, pause } => {
                // The version of the Fetch has a directory id if that of the FetchSnapshot has one.
                OldOutbound::Sent { request: self.request(request), version: if version >= 1 { 17 } else { 16 }, pause }
            }
            Outbound::ReceivedFetchSnapshot { response } => OldOutbound::Received { response: self.response(response) },
        })
    }
}

impl<'a> From<OldOutbound<'a>> for Outbound<'a> {
    fn from(what: OldOutbound<'a>) -> Outbound<'a> {
        convert!(outbound what, OldOutbound => Outbound {
            OldOutbound::Opened { peer } => Outbound::Opened { peer, is_bootstrap: false },
        })
    }
}

impl From<OldRequest> for ClientRequest {
    fn from(request: OldRequest) -> ClientRequest {
        if let OldRequest::Fetch { epoch, from: IN_SNAPSHOT, wait_max: Duration::ZERO } = request {
            return ClientRequest::FetchSnapshot { epoch };
        }
        convert!(request request, OldRequest => ClientRequest {})
    }
}

impl From<ClientRequest> for OldRequest {
    fn from(request: ClientRequest) -> OldRequest {
        convert!(request request, ClientRequest => OldRequest {
            ClientRequest::FetchSnapshot { epoch } => {
                OldRequest::Fetch { epoch, from: IN_SNAPSHOT, wait_max: Duration::ZERO }
            }
        })
    }
}

/// A frame to a client that is read by a request of the other type.
struct Frame<'a, F: ?Sized>(&'a F);

impl<F: fmt::Debug + ?Sized> fmt::Debug for Frame<'_, F> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<F: OldFrame + ?Sized> ResponseFrame for Frame<'_, F> {
    fn read(&self, request: &ClientRequest) -> Option<ClientResponse> {
        self.0.read(&(*request).into())
    }

    fn refused_below(&self) -> Option<Offset> {
        self.0.refused_below()
    }
}

impl<F: ResponseFrame + ?Sized> OldFrame for Frame<'_, F> {
    fn read(&self, request: &OldRequest) -> Option<ClientResponse> {
        self.0.read(&(*request).into())
    }

    fn refused_below(&self) -> Option<Offset> {
        self.0.refused_below()
    }
}

/// The offset of the Fetch that stands for a client's FetchSnapshot.
const IN_SNAPSHOT: Offset = Offset(u64::MAX);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{DiskView, Judge, Options};
    use crate::ids::{Epoch, ReplicaId};
    use crate::raft::message::ErrorCode;
    use crate::time::Instant;

    /// Another program cannot tell a judge which core plays a node.
    #[test]
    fn a_released_applied_without_batches_tells_how_far_a_machine_is() {
        let applied = |end| OldEvent::Applied { batches: &[], end: Offset(end), machine: 7 };
        let is_same = |old: OldEvent<'_>| matches!(old, OldEvent::Applied { batches: [], end: Offset(3), machine: 7 });
        assert_eq!(as_event(&applied(3), |event| as_released(event, is_same)), Some(true));
        let (mut judge, disks) = (Judge::new(&Options::default()), Vec::<DiskView<'_>>::new());
        let mut tell = |what| {
            let observation = OldObservation { at: Instant::ZERO, node: 0, incarnation: 0, disks: &disks, what };
            judge.observe(&observation).map(|violation| violation.property)
        };
        assert_eq!(tell(applied(3)), None);
        assert_eq!(tell(applied(2)), Some("machines_agree"));
    }

    #[test]
    fn a_peers_fetch_snapshot_shows_as_a_fetch_without_an_offset() {
        let request = &SnapshotFetch { replica: None, epoch: Epoch(4) };
        for (version, owed) in [(0, 16), (1, 17)] {
            let what = Outbound::SentFetchSnapshot { request, version, pause: Duration::ZERO };
            let shown = as_released(ObservedEvent::Outbound { connection: 1, what }, |old| match old {
                OldEvent::Outbound { what: OldOutbound::Sent { request: Request::Fetch(it), version, .. }, .. } => {
                    (it.epoch, it.offset, version)
                }
                other => panic!("{other:?}"),
            });
            assert_eq!(shown, Some((Epoch(4), None, owed)));
        }
        let not_found = &SnapshotAnswer { error: 98, epoch: Epoch(4), leader: Some(ReplicaId(1)) };
        let is_fine = |old: OldEvent<'_>| match old {
            OldEvent::Answered { request: Request::Fetch(_), response } => response.error == ErrorCode::None,
            _ => false,
        };
        assert_eq!(
            as_released(ObservedEvent::AnsweredFetchSnapshot { request, response: not_found }, is_fine),
            Some(true)
        );
    }

    #[test]
    fn a_clients_fetch_snapshot_shows_as_a_fetch_beyond_every_log() {
        let request = ClientRequest::FetchSnapshot { epoch: Some(Epoch(2)) };
        let old = OldRequest::from(request);
        assert_eq!(old, OldRequest::Fetch { epoch: Some(Epoch(2)), from: Offset(u64::MAX), wait_max: Duration::ZERO });
        assert_eq!((old.name(), ClientRequest::from(old)), ("FetchSnapshot", request));
    }
}
