//! Histories that kraftbed cannot check, and the tools that can.
//!
//! kraftbed judges one object at a time, and only whether it is linearizable. Operations on several keys at once, and operations
//! that may take effect late by design, need another checker. (Elle and Jepsen's checkers read files through `elle-cli`, whose page
//! names the models. Maelstrom checks its workloads while it runs them.)

use crate::history::format::names::{Form, Values};
use crate::history::format::parse_error::ParseErrorKind;

/// The foreign workload that has an operation of this name, if known.
pub fn of_name(name: &[u8]) -> Option<ParseErrorKind> {
    let name = name.strip_prefix(b":").unwrap_or(name);
    let (what, tool) = match name {
        b"txn" | b"transaction" | b"transact" => TRANSACTIONS,
        b"transfer" => ("transfers between accounts", "Jepsen's bank checker (elle-cli --model bank)"),
        b"inc" | b"increment" | b"incr" | b"dec" | b"decrement" | b"decr" => COUNTER,
        b"broadcast" => ("messages that are broadcast", "Maelstrom, whose workload `broadcast` it is,"),
        b"echo" => ("echoes", "Maelstrom, whose workload `echo` it is,"),
        b"generate" => ("unique ids", "Jepsen's unique-ids checker (Maelstrom's workload `unique-ids`)"),
        b"drain" => ("a queue that is drained at the end", "Jepsen's total-queue checker"),
        b"send" | b"assign" | b"subscribe" => CONSUMERS,
        _ => return None,
    };
    Some(ParseErrorKind::Elsewhere { what, tool })
}

/// The error for a client's operation that is not known. Jepsen's Kafka workload has two that only act on the client. A nemesis
/// may have such a name too, so [`of_name`] lacks them.
pub fn of_client(name: &[u8]) -> Option<ParseErrorKind> {
    let (what, tool) = CONSUMERS;
    let is_of_kafka = matches!(name.strip_prefix(b":").unwrap_or(name), b"crash" | b"debug-topic-partitions" | b"poll");
    if is_of_kafka { Some(ParseErrorKind::Elsewhere { what, tool }) } else { of_name(name) }
}

/// Recognises transactions as Elle writes them: `[[:r 1 nil] [:append 2 3]]`.
pub fn of_value(value: Form, values: &Values) -> Option<ParseErrorKind> {
    let Form::Row(..) = value else { return None };
    let &[Form::One(name), ..] = values.forms(*values.forms(value).first()?) else { return None };
    let steps = values.forms(value).iter().all(|&step| matches!(step, Form::Row(..)));
    let (what, tool) = match values.names.text(name).trim_start_matches(':') {
        "r" | "w" | "append" if steps && values.forms(values.forms(value)[0]).len() == 3 => TRANSACTIONS,
        "send" | "poll" if steps => CONSUMERS,
        _ => return None,
    };
    Some(ParseErrorKind::Elsewhere { what, tool })
}

/// The error for a read that returns a number where `add` adds elements: the history of a counter.
pub fn counter() -> ParseErrorKind {
    let (what, tool) = COUNTER;
    ParseErrorKind::Elsewhere { what, tool }
}

/// Registers that tell the version of each value, as in Jepsen's test of etcd.
pub fn versions() -> ParseErrorKind {
    let (what, tool) = ("registers with versions", "Jepsen's test of etcd (Knossos with the model VersionedRegister)");
    ParseErrorKind::Elsewhere { what, tool }
}

/// Lists of elements where values are appended.
pub fn lists() -> ParseErrorKind {
    let (what, tool) = ("lists that grow", "Elle (elle-cli --model list-append)");
    ParseErrorKind::Elsewhere { what, tool }
}

const TRANSACTIONS: (&str, &str) = ("transactions", "Elle (elle-cli --model list-append, or rw-register)");

const COUNTER: (&str, &str) = ("a counter", "Jepsen's counter checker (elle-cli --model counter)");

const CONSUMERS: (&str, &str) =
    ("producers and consumers of several logs", "Jepsen's Kafka checker (Maelstrom's workload `kafka`)");
