//! The sentences of the `State` events in which clients report records, transactions and offsets.

use crate::history::topics::{Cleanup, Ending, Isolation, Sending, TopicEvent};

/// `value 3 is acknowledged at offset 12`.
pub(super) fn sentence(event: TopicEvent<'_>) -> String {
    let part = |words: &str, number: Option<u64>| number.map_or(String::new(), |number| format!(" {words} {number}"));
    match event {
        TopicEvent::Partition { partition, cleanup: Cleanup::Delete } => format!("{partition} deletes old records"),
        TopicEvent::Partition { partition, cleanup: Cleanup::Compact } => format!("{partition} is compacted"),
        TopicEvent::Sending(Sending { producer, partition, value, key, transaction, source, .. }) => {
            let details = [part("with key", key), part("for input", source), part("in transaction", transaction)];
            format!("producer {producer} sends value {value} to {partition}{}", details.concat())
        }
        TopicEvent::Sent { value, outcome, offset } => {
            format!("value {value} {}{}", verb(outcome), part("at offset", offset))
        }
        TopicEvent::Resent { value } => format!("value {value} may be written again"),
        TopicEvent::Ended { transaction, outcome } => match outcome {
            Ending::Ok => format!("transaction {transaction} is committed"),
            Ending::Failed => format!("aborts or abandons transaction {transaction}"),
            Ending::Unknown => format!("the commit of transaction {transaction} {}", verb(outcome)),
        },
        TopicEvent::Polled { consumer, partition, records, isolation } => {
            let level = if isolation == Isolation::Uncommitted { ", with read_uncommitted" } else { "" };
            format!("consumer {consumer} gets {} of {partition}{level}", of_records(records))
        }
        TopicEvent::Moved { consumer, partition, offset } => {
            format!("consumer {consumer} begins to read {partition}{}", part("at offset", offset))
        }
        TopicEvent::ReadAll { consumer, partition, start, end } => {
            format!("consumer {consumer} has read all of {partition}, from offset {start} to {end}")
        }
        TopicEvent::Committing { commit, group, partition, offset, transaction } => {
            let within = part("in transaction", transaction);
            format!("sends commit {commit}{within}: offset {offset} of {partition} in group {group}")
        }
        TopicEvent::Committed { commit, outcome, .. } => format!("commit {commit} {}", verb(outcome)),
        TopicEvent::Fetching { .. } => "asks for a group's offsets".to_owned(),
        TopicEvent::Fetched { group, partition, offset, .. } => {
            let found = offset.map_or("no offset".to_owned(), |offset| format!("offset {offset}"));
            format!("finds {found} of {partition} in group {group}")
        }
        TopicEvent::Unprotected { partition, offset, condition } => {
            let (partition, from) = (partition.unwrap_or("every partition"), part("from offset", offset));
            format!("{partition} may lose data{from}: {condition}")
        }
        TopicEvent::Protected { partition } => format!("{partition} must keep new records again"),
        TopicEvent::Began { transaction, partition } => {
            format!("begins transaction {transaction}, whose state is in {partition}")
        }
        TopicEvent::Group { group, partition } => format!("the offsets of group {group} are in {partition}"),
    }
}

fn verb(outcome: Ending) -> &'static str {
    match outcome {
        Ending::Ok => "is acknowledged",
        Ending::Failed => "is refused",
        Ending::Unknown => "has an unknown outcome",
    }
}

fn of_records(records: &[(u64, u64)]) -> String {
    match records {
        [] => "no record".to_owned(),
        [(offset, value)] => format!("value {value} at offset {offset}"),
        [(first, _), .., (last, _)] => format!("{} records at the offsets {first} to {last}", records.len()),
    }
}
