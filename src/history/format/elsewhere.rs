//! Histories that fit no built-in model, and the ways to check them.
//!
//! A model judges one object at a time, and only whether it is linearizable. Operations on several keys at once, and operations
//! that may take effect late by design, make [another promise](crate::history::workload). A few need another tool.

use crate::history::format::names::{Form, Values};
use crate::history::format::parse_error::ParseErrorKind;

/// The foreign workload that has an operation of this name, if known.
pub fn of_name(name: &[u8]) -> Option<ParseErrorKind> {
    let what = match name.strip_prefix(b":").unwrap_or(name) {
        b"txn" | b"transaction" | b"transact" => TRANSACTIONS,
        b"transfer" => "transfers between accounts",
        b"inc" | b"increment" | b"incr" | b"dec" | b"decrement" | b"decr" => COUNTER,
        b"broadcast" => "messages that are broadcast",
        b"generate" => "unique ids",
        b"drain" => "operations of a queue that is drained at the end",
        b"echo" => {
            return Some(ParseErrorKind::Elsewhere { what: "echoes", tool: "Maelstrom, whose workload `echo` it is," });
        }
        b"send" | b"assign" | b"subscribe" => return Some(CONSUMERS),
        _ => return None,
    };
    Some(ParseErrorKind::OtherPromise { what })
}

/// The error for a client's operation that is not known. Jepsen's Kafka workload has two that only act on the client. A nemesis
/// may have such a name too, so [`of_name`] lacks them.
pub fn of_client(name: &[u8]) -> Option<ParseErrorKind> {
    let is_of_kafka = matches!(name.strip_prefix(b":").unwrap_or(name), b"crash" | b"debug-topic-partitions" | b"poll");
    if is_of_kafka { Some(CONSUMERS) } else { of_name(name) }
}

/// Recognises transactions as Elle writes them: `[[:r 1 nil] [:append 2 3]]`.
pub fn of_value(value: Form, values: &Values) -> Option<ParseErrorKind> {
    let Form::Row(..) = value else { return None };
    let &[Form::One(name), ..] = values.forms(*values.forms(value).first()?) else { return None };
    let steps = values.forms(value).iter().all(|&step| matches!(step, Form::Row(..)));
    match values.names.text(name).trim_start_matches(':') {
        "r" | "w" | "append" if steps && values.forms(values.forms(value)[0]).len() == 3 => {
            Some(ParseErrorKind::OtherPromise { what: TRANSACTIONS })
        }
        "send" | "poll" if steps => Some(CONSUMERS),
        _ => None,
    }
}

/// The error for a read that returns a number where `add` adds elements: the history of a counter.
pub fn counter() -> ParseErrorKind {
    ParseErrorKind::OtherPromise { what: COUNTER }
}

/// Registers that tell the version of each value, as in Jepsen's test of etcd.
pub fn versions() -> ParseErrorKind {
    ParseErrorKind::Elsewhere { what: "registers with versions", tool: OWN_MODEL }
}

/// Lists of elements where values are appended.
pub fn lists() -> ParseErrorKind {
    ParseErrorKind::Elsewhere { what: "lists that grow", tool: OWN_MODEL }
}

const TRANSACTIONS: &str = "transactions";

const COUNTER: &str = "operations of a counter";

const OWN_MODEL: &str = "a model of your own (--model-command)";

const CONSUMERS: ParseErrorKind = ParseErrorKind::Elsewhere {
    what: "producers and consumers of several logs",
    tool: "Jepsen's Kafka checker (Maelstrom's workload `kafka`)",
};
