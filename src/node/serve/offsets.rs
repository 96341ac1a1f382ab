//! Answers ListOffsets: where the log begins and ends, and which record is the first from a given time on. Also answers
//! OffsetForLeaderEpoch.
//!
//! | asked | answered | from version |
//! |---|---|---|
//! | −1, the latest | the high watermark, read with leadership confirmed | 1 |
//! | −2, the earliest; −4, the earliest on this disk | the start of the log | 1; 8 |
//! | −3, the largest timestamp | the first record with that timestamp | 7 |
//! | −5, the latest in tiered storage | −1: there is none | 9 |
//! | a time in milliseconds | the first record stamped then or later, or −1 | 1 |
//!
//! Clients set the timestamps of records, so timestamps may go down along the log. A search first confirms leadership,
//! so that it finds every record that was committed before the request. Then it reads the log as consumers do, from the
//! offset that the `TimeIndex` names. It reads a mebibyte at a time, so that other
//! requests do not wait for long. Records that are no longer in memory are read from the disk. (Kafka:
//! `UnifiedLog.fetchOffsetByTimestamp`.)

use kafka_protocol::messages::list_offsets_response::{ListOffsetsPartitionResponse, ListOffsetsTopicResponse};
use kafka_protocol::messages::offset_for_leader_epoch_request::OffsetForLeaderPartition;
use kafka_protocol::messages::offset_for_leader_epoch_response::{EpochEndOffset, OffsetForLeaderTopicResult};
use kafka_protocol::messages::{
    ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponse,
};
use uuid::Uuid;

use crate::ids::{Epoch, Offset};
use crate::node::serve::errors;
use crate::node::serve::exchange::{
    Context, Handled, Listing, OffsetQuery, OutgoingResponse, PartitionPlace, PendingResponse,
};
use crate::node::serve::partitions::{PartitionSearch, deadline_after};
use crate::plant::Plant;
use crate::protocol::special::{EARLIEST, EARLIEST_LOCAL, LATEST, LATEST_TIERED, NEWEST};
use crate::raft::step::Input;
use crate::raft::{Published, ReadLimits, Refusal, Ticket, TicketResponse};
use crate::record::RecordBatch;
use crate::time::Timestamp;

/// Starts to answer a request. The start of the log is returned at once; all other offsets need a confirmation of
/// leadership first.
pub(crate) fn list_offsets(cx: &Context<'_>, ticket: Ticket, asked: &ListOffsetsRequest) -> Handled {
    let mut search = PartitionSearch::new(cx, i16::MAX);
    let mut position = None;
    let mut topics = Vec::with_capacity(asked.topics.len());
    for (index, topic) in asked.topics.iter().enumerate() {
        let mut partitions = Vec::with_capacity(topic.partitions.len());
        for (within, partition) in topic.partitions.iter().enumerate() {
            let error = search.judge(
                (&topic.name, Uuid::nil()),
                partition.partition_index,
                PartitionPlace { topic: index, partition: within },
            );
            if error == errors::NONE {
                position = Some(partition);
            }
            let answer = ListOffsetsPartitionResponse::default().with_partition_index(partition.partition_index);
            partitions.push(answer.with_error_code(error).with_timestamp(-1).with_offset(-1));
        }
        topics.push(ListOffsetsTopicResponse::default().with_name(topic.name.clone()).with_partitions(partitions));
    }
    let response = ListOffsetsResponse::default().with_topics(topics);
    let (Some(place), Some(position)) = (search.ours, position) else {
        return Handled::frame(cx.respond(&response), search.error);
    };
    let epoch = Epoch::from_i32(position.current_leader_epoch);
    let mut listing = Listing { response, place, epoch, query: OffsetQuery::Latest, end: Offset::ZERO };
    let published = cx.replica.published();
    listing.query = match position.timestamp {
        LATEST => OffsetQuery::Latest,
        timestamp @ 0.. => OffsetQuery::Since(Timestamp(timestamp)),
        timestamp if cx.caller.version < first_version(timestamp) => {
            return listing.fail(cx, errors::UNSUPPORTED_VERSION);
        }
        NEWEST => OffsetQuery::Newest(None),
        // The start of the log, or the end of tiered storage. A former leader's answer does no harm: the present one
        // refuses a Fetch below its own start.
        timestamp => {
            return match check_leader(&published, epoch) {
                Err(refusal) => listing.refuse(cx, refusal),
                Ok(()) if timestamp == LATEST_TIERED => listing.tell(cx, None),
                Ok(()) => listing.tell(cx, Some((NO_TIMESTAMP, published.log_start, cx.replica.first_epoch()))),
            };
        }
    };
    // Version 10 has a timeout, but only for tiered storage (KIP-1075). kafka-python leaves it at 0.
    let deadline = deadline_after(cx, CONFIRM_MS);
    Handled::Wait(PendingResponse::ListOffsets(listing), Input::Confirm { ticket, epoch, deadline })
}

/// The check for answers without a confirmation: this node leads, as far as it knows, in the epoch that the client
/// names.
fn check_leader(published: &Published<'_>, epoch: Option<Epoch>) -> Result<(), Refusal> {
    match epoch {
        _ if !published.is_leader => Err(Refusal::NotLeader(published.leader)),
        Some(epoch) if epoch < published.epoch => Err(Refusal::FencedEpoch),
        Some(epoch) if epoch > published.epoch => Err(Refusal::UnknownEpoch),
        _ => Ok(()),
    }
}

impl Listing {
    /// Takes the next step after the replica's answer.
    pub(crate) fn advance(mut self, cx: &Context<'_>, ticket: Ticket, answer: TicketResponse) -> Handled {
        match answer {
            TicketResponse::Confirmed { offset, epoch } if matches!(self.query, OffsetQuery::Latest) => {
                self.tell(cx, Some((NO_TIMESTAMP, offset, Some(epoch))))
            }
            TicketResponse::Confirmed { offset, .. } => {
                self.end = offset;
                self.search(cx, ticket)
            }
            TicketResponse::Records { batches, .. } => self.on_records(cx, ticket, &batches),
            // Cleaning has passed the search.
            TicketResponse::Refused(Refusal::OutOfRange) => {
                if let OffsetQuery::Newest(so_far) = &mut self.query {
                    *so_far = None;
                }
                self.search(cx, ticket)
            }
            TicketResponse::Refused(refusal) => self.refuse(cx, refusal),
            other => unreachable!("a ListOffsets is answered with {other:?}"),
        }
    }

    /// Begins to read the log where the index says.
    fn search(mut self, cx: &Context<'_>, ticket: Ticket) -> Handled {
        if let OffsetQuery::Newest(None) = self.query {
            // If cleaning may have removed the newest record of the index, the whole log is searched.
            let start = cx.replica.published().log_start;
            let newest = cx.times.max_timestamp().filter(|&newest| cx.times.search_from(newest) >= start);
            self.query = OffsetQuery::Newest(newest);
            return self.read(cx, ticket, if newest.is_some() { cx.times.end() } else { start });
        }
        let OffsetQuery::Since(since) = self.query else { unreachable!("the latest offset is not searched for") };
        self.read(cx, ticket, cx.times.search_from(since))
    }

    fn read(mut self, cx: &Context<'_>, ticket: Ticket, from: Offset) -> Handled {
        let from = from.max(cx.replica.published().log_start);
        if from < self.end {
            let limits = ReadLimits { bytes_min: 0, bytes_max: SEARCH_BYTES, deadline: cx.now.monotonic };
            let input = Input::Read { ticket, epoch: self.epoch, from, limits };
            return Handled::Wait(PendingResponse::ListOffsets(self), input);
        }
        match self.query {
            // The log was read to its end, so the largest timestamp is known. A second search finds the first
            // record with it.
            OffsetQuery::Newest(Some(newest)) => {
                self.query = OffsetQuery::Since(newest);
                self.search(cx, ticket)
            }
            _ => self.tell(cx, None),
        }
    }

    fn on_records(mut self, cx: &Context<'_>, ticket: Ticket, batches: &[RecordBatch]) -> Handled {
        // The disk did not deliver the records in time.
        let Some(last) = batches.last() else { return self.refuse(cx, Refusal::Busy) };
        match self.query {
            OffsetQuery::Newest(so_far) => {
                let newest = batches.iter().map(|batch| batch.header.max_timestamp).max();
                self.query = OffsetQuery::Newest(so_far.max(newest));
            }
            OffsetQuery::Since(since) => {
                let found = batches.iter().find_map(|batch| Some((batch.first_since(since)?, batch)));
                if let Some(((offset, timestamp), batch)) = found {
                    let is_coarse = cx.config.raft.plants.contains(Plant::SearchEndsAtBatch);
                    let offset = if is_coarse { batch.base_offset() } else { offset };
                    return self.tell(cx, Some((timestamp, offset, Some(batch.leader_epoch()))));
                }
            }
            OffsetQuery::Latest => unreachable!("the latest offset is not read from the log"),
        }
        self.read(cx, ticket, last.end())
    }

    /// Answers with a record's timestamp, offset and epoch, or that there is none.
    fn tell(mut self, cx: &Context<'_>, found: Option<(Timestamp, Offset, Option<Epoch>)>) -> Handled {
        let partition = &mut self.response.topics[self.place.topic].partitions[self.place.partition];
        if let Some((timestamp, offset, epoch)) = found {
            partition.timestamp = timestamp.0;
            partition.offset = offset.as_i64();
            partition.leader_epoch = epoch.filter(|_| cx.caller.version >= 4).map_or(-1, Epoch::as_i32);
        }
        Handled::frame(cx.respond(&self.response), errors::NONE)
    }

    fn refuse(self, cx: &Context<'_>, refusal: Refusal) -> Handled {
        let error = match errors::of_read(refusal) {
            // Clients know this error from version 5 on.
            errors::OFFSET_NOT_AVAILABLE if cx.caller.version < 5 => errors::LEADER_NOT_AVAILABLE,
            error => error,
        };
        self.fail(cx, error)
    }

    fn fail(mut self, cx: &Context<'_>, error: i16) -> Handled {
        self.response.topics[self.place.topic].partitions[self.place.partition].error_code = error;
        Handled::Reply(OutgoingResponse::Frame(cx.respond(&self.response), error))
    }
}

/// Answers OffsetForLeaderEpoch. After a change of leader, consumers ask where the epoch of the last record that they
/// have read ends, and compare their position with it. (KIP-320.)
pub(crate) fn ends_of_epochs(cx: &Context<'_>, asked: &OffsetForLeaderEpochRequest) -> Handled {
    let topics = asked.topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|partition| {
            let end = match topic.topic == cx.names.topic && partition.partition == 0 {
                true => end_of_epoch(cx, partition),
                false => EpochEndOffset::default().with_error_code(errors::UNKNOWN_TOPIC_OR_PARTITION),
            };
            end.with_partition(partition.partition)
        });
        OffsetForLeaderTopicResult::default().with_topic(topic.topic.clone()).with_partitions(partitions.collect())
    });
    let response = OffsetForLeaderEpochResponse::default().with_topics(topics.collect());
    let partitions = response.topics.iter().flat_map(|topic| &topic.partitions);
    let error = errors::first_error(partitions.map(|partition| partition.error_code));
    Handled::frame(cx.respond(&response), error)
}

fn end_of_epoch(cx: &Context<'_>, asked: &OffsetForLeaderPartition) -> EpochEndOffset {
    let answer = EpochEndOffset::default();
    if let Err(refusal) = check_leader(&cx.replica.published(), Epoch::from_i32(asked.current_leader_epoch)) {
        return answer.with_error_code(errors::of_read(refusal));
    }
    let Some(epoch) = Epoch::from_i32(asked.leader_epoch) else { return answer };
    let (epoch, end) = cx.replica.end_of_epoch(epoch);
    answer.with_leader_epoch(epoch.as_i32()).with_end_offset(end.as_i64())
}

/// The first version that knows this negative timestamp.
fn first_version(timestamp: i64) -> i16 {
    match timestamp {
        LATEST | EARLIEST => 1,
        NEWEST => 7,
        EARLIEST_LOCAL => 8,
        LATEST_TIERED => 9,
        _ => i16::MAX,
    }
}

/// The timestamp in an answer that is not about a record.
const NO_TIMESTAMP: Timestamp = Timestamp(-1);
/// How long a ListOffsets may wait for leadership to be confirmed.
const CONFIRM_MS: i32 = 10_000;
/// The number of bytes that a search reads in one step.
const SEARCH_BYTES: usize = 1 << 20;
