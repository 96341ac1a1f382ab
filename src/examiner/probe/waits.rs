//! Requests that wait at a leader without a majority. When it steps down, it must answer each of them: otherwise a client or a
//! replica waits for its own timeout, although the others have elected a leader long ago.

use std::collections::VecDeque;
use std::time::Duration;

use kafka_protocol::messages::{FetchResponse, ListOffsetsResponse, ProduceResponse};

use crate::examiner::probe::descriptions::uncommitted_end;
use crate::examiner::probe::partitions::{FETCH, PRODUCE, read, refuses, written};
use crate::examiner::probe::samples::{plain, stamped};
use crate::examiner::probe::searches::{LIST, listed};
use crate::examiner::probe::table::{expected, one, one_is};
use crate::examiner::probe::{Probe, elections, fetches};
use crate::examiner::truth::Truth;
use crate::protocol::errors::{NOT_LEADER_OR_FOLLOWER, REQUEST_TIMED_OUT};
use crate::protocol::special::LATEST;

/// The requests, those of each connection in one list. The leader's log ends at `end`.
pub fn waits(truth: &Truth, end: i64) -> Vec<VecDeque<Probe>> {
    let node = truth.leader;
    let tail = |question, timestamp| {
        let denies = |answer: &ListOffsetsResponse| {
            one_is(answer.topics.iter().flat_map(|topic| &topic.partitions), |at| at.error_code != 0)
        };
        let check = expected!(denies, "an error");
        one(truth, |table| table.ask((node, question), LIST, &listed(truth, timestamp, -1), check))
    };
    let append = one(truth, |table| {
        let denies = |answer: &ProduceResponse| {
            // The next leader may commit the batch. Only this error leaves that open: any other is a refusal.
            let partitions = answer.responses.iter().flat_map(|topic| &topic.partition_responses);
            partitions.map(|at| at.error_code).eq([REQUEST_TIMED_OUT])
        };
        let question = (node, "a batch that waits at a leader that is cut off");
        let check = expected!(denies, "error {REQUEST_TIMED_OUT}");
        table.ask(question, PRODUCE, &written(truth, plain()), check);
    });
    let denies = |answer: &FetchResponse| {
        one_is(answer.responses.iter().flat_map(|topic| &topic.partitions), |at| at.error_code != 0)
    };
    let consume = one(truth, |table| {
        let patient = read(truth, truth.end.as_i64()).with_min_bytes(1).with_max_wait_ms(PATIENCE.as_millis() as i32);
        table.ask(
            (node, "a Fetch that waits at a leader that is cut off"),
            FETCH,
            &patient,
            expected!(denies, "an error"),
        );
    });
    // The leader appends the batch above, with which it answers the first of these.
    let replicate = [end, end + 1].map(|from| {
        let denies = move |answer: &FetchResponse| {
            let brings_batch = |at| from == end && fetches::brings(at) == Some(1);
            let partitions = answer.responses.iter().flat_map(|topic| &topic.partitions);
            one_is(partitions, |at| at.error_code != 0 || brings_batch(at))
        };
        let question = (node, "a replica's Fetch that waits at a leader that is cut off");
        let asked = fetches::patient(truth, from, PATIENCE);
        let check = expected!(denies, "an error{}", if from == end { ", or one batch" } else { "" });
        one(truth, |table| table.ask(question, fetches::FETCH, &asked, check))
    });
    let tails = [
        tail("ListOffsets at a leader that is cut off", if truth.variant % 4 == 3 { 0 } else { LATEST }),
        tail("ListOffsets at a leader that was cut off long ago", LATEST),
    ];
    let tails: VecDeque<Probe> = final_error(truth, end).into_iter().chain(tails.into_iter().flatten()).collect();
    let alone = [consume, append, uncommitted_end(truth)].map(VecDeque::from_iter);
    [tails, replicate.into_iter().flatten().collect()].into_iter().chain(alone).collect()
}

/// A request that the leader's own log refuses for good. Another leader may have the missing records, so this one must wait for a
/// majority, and then send the client there. Half of the seeds have no such request, so that a ListOffsets waits instead.
fn final_error(truth: &Truth, end: i64) -> Option<Probe> {
    let node = truth.leader;
    let redirects = |answer: &FetchResponse| {
        one_is(answer.responses.iter().flat_map(|topic| &topic.partitions), |at| {
            at.error_code == NOT_LEADER_OR_FOLLOWER
        })
    };
    one(truth, |table| match truth.variant % 4 {
        0 => {
            let beyond = read(truth, end + 1000).with_max_wait_ms(PATIENCE.as_millis() as i32);
            let check = expected!(redirects, "error {NOT_LEADER_OR_FOLLOWER}");
            table.ask((node, "Fetch beyond the end of a leader that is cut off"), FETCH, &beyond, check);
        }
        2 if truth.knows_all_producers() => {
            let question = (node, "a batch after a gap, for a leader that is cut off");
            table.ask(question, PRODUCE, &written(truth, stamped(0, 5)), refuses(NOT_LEADER_OR_FOLLOWER));
        }
        _ => {}
    })
}

/// A voter's request, for a leader that serves no more clients.
pub fn of_voter(truth: &Truth) -> VecDeque<Probe> {
    one(truth, |table| elections::late_pre_vote(table, truth.leader)).into_iter().collect()
}

/// Longer than any leader stays that is cut off.
const PATIENCE: Duration = Duration::from_secs(30);
