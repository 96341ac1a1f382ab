//! Items that only commit 50809fa had. `upgrading.rs` in this folder lists the changes that cannot be undone.

use std::path::Path;
use std::rc::Rc;
use std::time::Duration;

use serde_json::{Map, Value, json};

use crate::check::WorkDone;
use crate::cli::simulate::show::{digest, seconds};
use crate::client::outcome::{AttemptResult, outcome_of_produce, outcome_of_read};
use crate::compat::campaign::rounds::Fault;
use crate::compat::outcome::older::sort_of_conflict;
use crate::node::wire::peer_request::PeerRequest;
use crate::outcome::{Outcome, Verdict};
use crate::plain;
use crate::protocol::{Api, Software};
use crate::sim::host::WorkCounter;
use crate::sim::monitor::marks::Marks;
use crate::sim::monitor::peer_requests::PeerMessage;

/// A word as a shell takes it.
pub fn quoted(word: &str) -> String {
    plain::word(word)
}

/// The name of a file, in one line.
pub fn name_of(file: &Path) -> String {
    plain::line(file.display())
}

/// The outcome of one run as JSON.
pub fn outcome_json(outcome: &Outcome, replay: &str) -> Value {
    let violation = match &outcome.verdict {
        Verdict::Violated(violation) => Some(violation),
        Verdict::Passed | Verdict::Undecided(_) => None,
    };
    let faults: Map<_, _> = outcome.doses.iter().map(|(kind, count)| (kind.name().to_owned(), json!(count))).collect();
    json!({
        "verdict": outcome.exit().word(),
        "property": violation.map(|violation| violation.property),
        "message": violation.map(|violation| &violation.message),
        "at_seconds": violation.map(|violation| seconds(Duration::from_nanos(violation.at.0))),
        "signature": outcome.signature(),
        "scenario": outcome.scenario,
        "seed": outcome.seed,
        "digest": digest(outcome.digest),
        "events": outcome.events,
        "messages": outcome.messages,
        "operations": outcome.operations,
        "virtual_seconds": seconds(outcome.virtual_time),
        "leader_changes": outcome.leader_changes,
        "settled_in_seconds": outcome.settled_in.map(seconds),
        "stopped_early": outcome.is_stopped,
        "faults": faults,
        "replay": replay,
    })
}

/// The meaning of an error code in a response of kraftbed's node.
pub fn outcome_of(api: Api, code: i16) -> AttemptResult {
    if api == Api::Produce { outcome_of_produce(Software::Kraftbed, code) } else { outcome_of_read(code) }
}

/// The kind of conflict that a sentence about a register explains; `None` for any other text.
pub fn kind(sentence: &str) -> Option<&'static str> {
    // Later releases had this phrase, too.
    sort_of_conflict(sentence)
        .or(sentence.contains("cannot have come since").then_some("answers that no order explains"))
}

/// Jepsen's logs.
pub mod etcd {
    pub use crate::history::format::jepsen_log::read;

    /// The text before the process.
    pub const MARK: &[u8] = b"jepsen.util - ";

    /// The position of [`MARK`] in a line.
    pub fn mark(line: &[u8]) -> Option<usize> {
        line.windows(MARK.len()).position(|window| window == MARK)
    }
}

/// Produce, Fetch and ListOffsets.
pub mod records {
    use kafka_protocol::messages::{FetchResponse, ListOffsetsResponse, ProduceResponse};

    use crate::node::serve::errors::of_read;
    use crate::node::serve::exchange::{Context, OutgoingResponse};
    use crate::node::serve::partitions::PartitionPlace;
    use crate::protocol::errors::{LEADER_NOT_AVAILABLE, OFFSET_NOT_AVAILABLE};
    use crate::raft::TicketResponse;

    pub use crate::compat::node::serve::fetch::fetch;
    pub use crate::compat::node::serve::offsets::list_offsets;
    pub use crate::compat::node::serve::produce::produce;

    /// The response to a Produce with `acks=0`: none, unless the node refuses the batch.
    pub fn produced_silently(answer: &TicketResponse) -> OutgoingResponse {
        if matches!(answer, TicketResponse::Proposed(_)) { OutgoingResponse::Silent } else { OutgoingResponse::Close }
    }

    /// The response to a Produce.
    pub fn produced(
        cx: &Context<'_>,
        response: ProduceResponse,
        (topic, partition): (usize, usize),
        answer: TicketResponse,
    ) -> OutgoingResponse {
        crate::node::serve::produce::produced(cx, response, PartitionPlace { topic, partition }, answer)
    }

    /// The response to a consumer's Fetch.
    pub fn fetched(
        cx: &Context<'_>,
        response: FetchResponse,
        (topic, partition): (usize, usize),
        answer: TicketResponse,
    ) -> OutgoingResponse {
        crate::node::serve::fetch::fetched(cx, response, PartitionPlace { topic, partition }, answer)
    }

    /// The response to a ListOffsets that asks for the latest offset.
    pub fn listed_offsets(
        cx: &Context<'_>,
        mut response: ListOffsetsResponse,
        (topic, partition): (usize, usize),
        answer: TicketResponse,
    ) -> OutgoingResponse {
        let partition = &mut response.topics[topic].partitions[partition];
        match answer {
            TicketResponse::Confirmed { offset, epoch } => {
                partition.offset = offset.as_i64();
                partition.leader_epoch = if cx.caller.version >= 4 { epoch.as_i32() } else { -1 };
            }
            TicketResponse::Refused(refusal) => {
                partition.error_code = match of_read(refusal) {
                    OFFSET_NOT_AVAILABLE if cx.caller.version < 5 => LEADER_NOT_AVAILABLE,
                    error => error,
                }
            }
            other => unreachable!("a confirmation is answered with {other:?}"),
        }
        let error = partition.error_code;
        OutgoingResponse::Frame(cx.respond(&response), error)
    }
}

impl Fault {
    /// The former name of [`Fault::Wipe`].
    #[doc(hidden)]
    #[expect(non_upper_case_globals, reason = "it was a variant")]
    pub const WipeFollower: Fault = Fault::Wipe;
}

impl WorkCounter {
    /// The counts so far.
    #[doc(hidden)]
    pub fn effort(&self) -> WorkDone {
        self.done
    }
}

impl Marks {
    /// Does nothing: a wiped disk counts as damaged until it holds a quorum-state again.
    #[doc(hidden)]
    pub fn begin_boot(&mut self) {}
}

impl PeerMessage {
    /// The request, if this is one.
    #[doc(hidden)]
    pub fn request(&self) -> Option<Rc<PeerRequest>> {
        match self {
            PeerMessage::Asked(asked) => Some(Rc::clone(asked)),
            PeerMessage::Answered(..) | PeerMessage::Nothing => None,
        }
    }
}
