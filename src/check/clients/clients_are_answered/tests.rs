//! Tests of `clients_are_answered` with kraftbed's own node.

use std::time::Duration;

use super::*;
use crate::check::ClientResponse;
use crate::check::fixture::{BelowStart, Stage, batch, fetch, mark, step};
use crate::check::step::{ResponseFrame, Step};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::record::{BatchBuilder, ProducerStamp};
use crate::time::Timestamp;

const FETCH: ClientRequest =
    ClientRequest::Fetch { epoch: Some(Epoch(2)), from: Offset(3), wait_max: Duration::from_millis(100) };

const FINE: ClientResponse = ClientResponse { error: 0, leader: None, high_watermark: Some(Offset(3)) };

/// Node 0 leads epoch 2 with high watermark 3, and gets these requests at time 10.
fn asked(requests: &[ClientRequest]) -> Result<Stage, Violation> {
    let mut stage = Stage::of(ClientsAreAnswered::default(), 3);
    stage.node(0).persist(2, Some(0), None).write(&[mark(0, 3, 2)]).sync().high_watermark(3);
    stage.begins_as(0, RoleKind::Leader)?;
    stage.handle(0, 5, StepInput::Accepted { connection: 1 })?;
    for &request in requests {
        stage.handle(0, 10, StepInput::ClientRequest { connection: 1, request: Some(request) })?;
    }
    Ok(stage)
}

fn answers(request: ClientRequest, response: ClientResponse) -> Result<(), Violation> {
    asked(&[request])?.see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Responded(&response) })
}

fn produce(batch: &RecordBatch) -> ClientRequest {
    let (checksum, timestamp) = (batch.header.crc, batch.header.base_timestamp);
    ClientRequest::Produce { acks: -1, timeout: Duration::from_secs(1), checksum, timestamp }
}

/// The request waits, and the leader commits the batch with the value 7.
fn committed(request: ClientRequest) -> Stage {
    let mut stage = asked(&[request]).unwrap();
    stage.node(0).high_watermark(4);
    stage.step(0).unwrap();
    stage.see(0, ObservedEvent::Applied { batches: &[batch(3, 2, &[7])], end: Offset(4), machine: 0 }).unwrap();
    stage
}

#[test]
fn a_commit_ends_the_wait_for_it() {
    committed(produce(&batch(0, 0, &[8]))).handle(0, 20, StepInput::Tick).expect("another batch");
    let message = committed(produce(&batch(0, 0, &[7]))).handle(0, 20, StepInput::Tick).unwrap_err().message;
    assert_eq!(message, "node 0 has not answered a client's Produce, although the answer was due 10ms ago");
    assert!(committed(FETCH).handle(0, 20, StepInput::Tick).is_err());
    let reading = Step { is_reading: true, ..step(20, StepInput::Tick) };
    committed(FETCH).see(0, ObservedEvent::Step(&reading)).expect("the records may come from the disk");
}

/// Seed 21600211 of `slow_reads`: a read of the records that the node had to apply as a follower ended in its leadership.
#[test]
fn a_new_leader_may_apply_records_that_it_does_not_serve_yet() {
    let mut stage = asked(&[FETCH]).unwrap();
    stage.node(0).high_watermark = None;
    stage.step(0).unwrap();
    stage.see(0, ObservedEvent::Applied { batches: &[batch(3, 1, &[7])], end: Offset(4), machine: 0 }).unwrap();
    stage.handle(0, 20, StepInput::Tick).unwrap();
}

/// Seed 22000684 of `slow_disk`: the producer had sent five later batches, because one of them was acknowledged.
#[test]
fn the_retry_of_a_batch_that_may_be_forgotten_is_not_due_at_its_commit() {
    let waits = |log_end| {
        let mut builder = BatchBuilder::new(Timestamp(0)).producer(ProducerStamp { id: 1, epoch: 0, base_sequence: 0 });
        builder.push(None, Some(b"value"));
        let original = builder.build().stamped(Offset(3), Epoch(2));
        let mut stage = asked(&[])?;
        stage.node(0).write(&[mark(3, 4, 2), mark(4, log_end, 2)]);
        stage.step(0)?;
        stage.handle(0, 10, StepInput::ClientRequest { connection: 1, request: Some(produce(&original)) })?;
        stage.see(0, ObservedEvent::Applied { batches: &[original], end: Offset(4), machine: 0 })?;
        stage.handle(0, 20, StepInput::Tick)
    };
    assert!(waits(8).is_err());
    waits(9).unwrap();
}

#[test]
fn a_read_that_begins_after_a_pause_gets_its_time() {
    let mut stage = asked(&[FETCH]).unwrap();
    stage.see(0, ObservedEvent::Step(&Step { was_paused: true, ..step(900, StepInput::Tick) })).unwrap();
    let mut reads =
        |millis| stage.see(0, ObservedEvent::Step(&Step { is_reading: true, ..step(millis, StepInput::Tick) }));
    reads(1400).unwrap();
    assert!(reads(1401).is_err());
}

#[test]
fn a_wait_ends_at_its_deadline_and_with_the_leadership() {
    asked(&[FETCH]).unwrap().handle(0, 610, StepInput::Tick).unwrap();
    assert!(asked(&[FETCH]).unwrap().handle(0, 611, StepInput::Tick).is_err());
    let mut stage = asked(&[FETCH]).unwrap();
    stage.becomes(0, RoleKind::Resigned, 2).unwrap();
    assert!(stage.handle(0, 11, StepInput::Tick).is_err());
}

#[test]
fn a_connection_is_read_up_to_its_limit_and_again_afterwards() {
    assert!(asked(&[FETCH; 3]).unwrap_err().message.contains("has 2 unanswered ones"));
    let held = |requests| {
        let mut stage = asked(requests)?;
        stage.see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Held })?;
        stage.handle(0, 20, StepInput::Tick)
    };
    held(&[FETCH; 2]).unwrap();
    assert!(held(&[]).unwrap_err().message.contains("has not read from a connection"));
}

#[test]
fn only_a_client_beyond_the_limit_waits_for_its_turn() {
    let waits = |open| {
        let mut stage = asked(&[])?;
        for connection in 2..=open {
            stage.handle(0, 10, StepInput::Accepted { connection })?;
        }
        stage.handle(0, 10, StepInput::ClientRequest { connection: open, request: Some(ClientRequest::Metadata) })?;
        stage.see(0, ObservedEvent::Inbound { connection: open, what: Inbound::Held })
    };
    waits(3).unwrap();
    assert!(waits(2).unwrap_err().message.contains("has 2 open connections and may serve 2"));
}

#[test]
fn the_end_of_the_log_is_told_after_a_majority_has_fetched() {
    let request = ClientRequest::ListOffsets { epoch: None };
    assert!(answers(request, FINE).unwrap_err().message.contains("after fetches of 0 voters"));
    let answers_after = |fetches| {
        let mut stage = asked(&[request])?;
        stage.handle(0, 11, StepInput::Accepted { connection: 2 })?;
        for _ in 0..fetches {
            stage.handle(0, 12, StepInput::PeerRequest { connection: 2, request: &fetch(1, 3) })?;
        }
        stage.see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Responded(&FINE) })
    };
    answers_after(2).unwrap();
    assert!(answers_after(1).is_err(), "the first fetch of a connection may be older than the request");
}

#[test]
fn a_leader_answers_as_a_leader() {
    answers(FETCH, FINE).unwrap();
    for error in [6, 74, 75] {
        assert!(answers(FETCH, ClientResponse { error, ..FINE }).is_err(), "error {error}");
    }
    assert!(answers(FETCH, ClientResponse { high_watermark: Some(Offset(2)), ..FINE }).is_err());
    assert!(answers(produce(&batch(0, 0, &[7])), ClientResponse { error: 7, ..FINE }).is_err());
}

#[test]
fn metadata_names_the_durable_leader() {
    let names = |error, epoch, leader: Option<u32>| {
        let leader = Some((Epoch(epoch), leader.map(ReplicaId)));
        answers(ClientRequest::Metadata, ClientResponse { error, leader, high_watermark: None })
    };
    names(0, 2, Some(0)).unwrap();
    assert!(names(0, 3, Some(0)).unwrap_err().message.ends_with("that are on its disk"));
    assert!(names(0, 2, None).unwrap_err().message.contains("LEADER_NOT_AVAILABLE"));
    assert!(names(0, 1, Some(1)).unwrap_err().message.ends_with("that it knows"));
}

/// Seed 709417 of `dense_disks`: a sync of the recovery point has made the new quorum-state durable, too.
#[test]
fn a_leader_names_itself_only_after_its_own_sync() {
    let names_no_leader = |input| {
        let mut stage = asked(&[]).unwrap();
        let busy = |millis, input| Step { is_writing: true, ..step(millis, input) };
        stage.see(0, ObservedEvent::Step(&busy(7, StepInput::Tick))).unwrap();
        stage.node(0).persist(3, Some(0), None);
        stage.leads(0, 3).unwrap();
        stage.see(0, ObservedEvent::Step(&busy(8, input))).unwrap();
        let asks = StepInput::ClientRequest { connection: 1, request: Some(ClientRequest::Metadata) };
        stage.see(0, ObservedEvent::Step(&busy(10, asks))).unwrap();
        let response = ClientResponse { error: 5, leader: Some((Epoch(3), None)), high_watermark: None };
        stage.see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Responded(&response) })
    };
    names_no_leader(StepInput::Tick).unwrap();
    assert!(names_no_leader(StepInput::DiskDone).unwrap_err().message.ends_with("that it knows"));
}

#[test]
fn out_of_range_is_right_exactly_below_the_start() {
    // The log starts at 2 when the request arrives.
    let waits = |from| {
        let mut stage = asked(&[]).unwrap();
        stage.node(0).log_start = Offset(2);
        stage.step(0).unwrap();
        let request = Some(ClientRequest::Fetch { epoch: None, from: Offset(from), wait_max: Duration::from_secs(1) });
        stage.handle(0, 10, StepInput::ClientRequest { connection: 1, request }).unwrap();
        stage
    };
    let answers = |from, frame: &dyn ResponseFrame| {
        waits(from).see(0, ObservedEvent::Inbound { connection: 1, what: Inbound::Responded(frame) })
    };
    answers(1, &BelowStart(2)).unwrap();
    answers(2, &FINE).unwrap();
    answers(2, &BelowStart(3)).expect("the start has moved while the request waited");
    assert!(answers(2, &BelowStart(2)).unwrap_err().message.ends_with("serves every offset of its log"));
    assert!(answers(1, &FINE).unwrap_err().message.ends_with("and names that start"));
    assert!(answers(0, &BelowStart(1)).is_err());
    assert!(waits(1).handle(0, 11, StepInput::Tick).is_err(), "the refusal is due at once");
}

#[test]
fn a_chunk_is_due_after_its_read() {
    let request = ClientRequest::FetchSnapshot { epoch: Some(Epoch(2)) };
    answers(request, ClientResponse { high_watermark: None, ..FINE }).unwrap();
    let reads = |millis| {
        asked(&[request])?.see(0, ObservedEvent::Step(&Step { is_reading: true, ..step(millis, StepInput::Tick) }))
    };
    reads(510).unwrap();
    assert!(reads(511).unwrap_err().message.contains("a client's FetchSnapshot"));
}
