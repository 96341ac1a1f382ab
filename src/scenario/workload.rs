//! Reads `workload`: the groups of clients. [`super::quorum_keys`] reads the operator.

use std::time::Duration;

use crate::client::work::{Kind, Reads};
use crate::client::workload::Acks;
use crate::scenario::draw::Draws;
use crate::scenario::drawn::Work;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::Shape;
use crate::scenario::keys;
use crate::scenario::quorum_keys::{OPERATOR, is_operator};
use crate::scenario::reader::{Node, Reader, optional};

pub(super) fn read_workload(reader: &Reader<'_>, node: &Node<'_>, datagram: bool) -> Result<Vec<Work>, ScenarioError> {
    let entries = reader.list(node, "a list of groups of clients")?;
    let mut workload = Vec::new();
    let mut clients = 0;
    for entry in entries.iter().filter(|entry| !is_operator(reader, entry)) {
        let work = read_work(reader, entry, datagram)?;
        clients += work.clients;
        if clients > CLIENTS_MAX {
            return Err(reader.refuse(entry, format!("{clients} clients"), format!("at most {CLIENTS_MAX} in all")));
        }
        workload.extend((work.clients > 0).then_some(work));
    }
    Ok(workload)
}

fn read_work(reader: &Reader<'_>, node: &Node<'_>, datagram: bool) -> Result<Work, ScenarioError> {
    let object = reader.object(node, keys::WORK)?;
    // The operator is in the table for the words of the error.
    let kinds: Vec<_> = keys::work_kinds().into_iter().chain([(OPERATOR, Kind::Append)]).collect();
    let clients = reader.require(&object, "clients")?;
    // With a range from 0, the seed chooses whether the run has this group.
    let least = u64::from(!matches!(clients.value.shape, Shape::List(_)));
    let work = Work {
        clients: reader.number(&clients, least, CLIENTS_MAX.into())? as u32,
        kind: reader.word(&reader.require(&object, "kind")?, &kinds)?,
        operations: object.get("operations").map(|node| reader.number(&node, 1, OPERATIONS_MAX)).transpose()?,
        rate: object.get("rate").map(|node| reader.rate(&node)).transpose()?,
        value_bytes: optional(&object, "value_bytes", 64, |node| reader.number(node, 16, VALUE_BYTES_MAX))? as usize,
        reads: optional(&object, "reads", Reads::Tail, |node| reader.word(node, keys::READS))?,
        acks: optional(&object, "acks", Acks::All, |node| reader.word(node, keys::ACKS))?,
    };
    if work.operations.is_none() && work.rate.is_none() {
        return Err(reader.refuse(node, "clients without work", r#""operations", "rate", or both"#));
    }
    if let Some(node) = object.get("rate") {
        // A seed may draw the highest rate for the fewest clients.
        let clients = reader.at(Draws::Least).number(&clients, least, CLIENTS_MAX.into())?.max(1);
        let (count, period) = reader.at(Draws::Most).rate(&node)?;
        if period * (clients as u32) < PACE * u32::try_from(count).unwrap_or(u32::MAX) {
            return Err(reader.wrong(&node, "at most a million a second for each client"));
        }
    }
    if work.kind.is_about_keys() && work.reads == Reads::Committed {
        let node = reader.require(&object, "reads")?;
        return Err(reader.refuse(&node, "clients of keys that read what is committed", r#""tail" or "none""#));
    }
    if work.acks != Acks::All && work.kind != Kind::Append {
        let node = reader.require(&object, "acks")?;
        return Err(reader.refuse(&node, "writers that need an answer", r#"it beside "kind": "append""#));
    }
    if datagram && work.reads == Reads::Tail {
        let node = object.get("reads").unwrap_or_else(|| node.clone());
        let expected = r#""reads": "committed" or "none": without connections nothing confirms a leader; a core with the promise `datagram_reads` gets such reads anyway"#;
        return Err(reader.refuse(&node, "linearizable reads in datagram mode", expected));
    }
    Ok(work)
}

/// No client asks more often.
const PACE: Duration = Duration::from_micros(1);

/// Most clients of all groups together.
pub const CLIENTS_MAX: u32 = 255;

/// Most operations of one group of clients.
pub const OPERATIONS_MAX: u64 = 10_000_000;

/// Most bytes of one value.
pub const VALUE_BYTES_MAX: u64 = 1 << 20;
