//! Requests after which a node must close the connection, because it has no response for them.

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::ProduceResponse;

use crate::examiner::probe::partitions::{PRODUCE, written};
use crate::examiner::probe::samples::plain;
use crate::examiner::probe::table::one;
use crate::examiner::probe::{Ending, Probe};
use crate::examiner::truth::Truth;
use crate::protocol::Frame;

/// The request for one node. Each needs a connection of its own, so the seed chooses one. Half of the seeds choose
/// the refusal of a batch with `acks=0`, which is the only one that honest clients can get.
pub fn closing(truth: &Truth, node: usize) -> Option<Probe> {
    let damaged = |question, damage: fn(&mut BytesMut)| {
        let body = written(truth, plain());
        let probe = one(truth, |table| table.ask((node, question), PRODUCE, &body, no_answer))?;
        let mut bytes = BytesMut::from(&probe.frame.parts.concat()[..]);
        damage(&mut bytes);
        Some(Probe { frame: Frame::of(bytes.freeze()), ends: Ending::Connection, ..probe })
    };
    // A frame begins with its length, the API key and the version.
    match truth.variant % 6 {
        0 => damaged("Produce of a version that is not served", |bytes| bytes[7] = 2),
        4 => damaged("a request of an unknown API", |bytes| bytes[4] = 0x70),
        5 => damaged("Produce that ends too early", |bytes| {
            let length = bytes.len() - 20;
            bytes.truncate(length);
            bytes[..4].copy_from_slice(&(length as u32 - 4).to_be_bytes());
        }),
        _ => silent(truth, node),
    }
}

fn no_answer(_: &ProduceResponse) -> Result<(), String> {
    Err("no answer, and a closed connection".to_owned())
}

/// A Produce that the node must refuse, although its client wants no answer: the node closes the connection. Otherwise the client
/// would go on and lose its records without a sign.
fn silent(truth: &Truth, node: usize) -> Option<Probe> {
    let (question, records) = match node == truth.leader {
        true => ("Produce of nothing with acks=0", Bytes::new()),
        false => ("Produce to a follower with acks=0", plain()),
    };
    let body = written(truth, records).with_acks(0);
    let probe = one(truth, |table| table.ask((node, question), PRODUCE, &body, no_answer));
    probe.map(|probe| Probe { ends: Ending::Connection, ..probe })
}
