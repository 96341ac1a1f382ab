//! The software of a broker, as its ApiVersions response names it.
//!
//! A client needs this because the same error code guarantees more when it comes from our nodes than from Kafka's
//! (`client::outcome`). In Kafka, clients can name their software (KIP-511), but brokers cannot. So our nodes add a
//! tagged field, which other clients skip (KIP-482). A broker without this field counts as Kafka, which guarantees
//! less.

use bytes::Bytes;
use kafka_protocol::messages::ApiVersionsResponse;

use crate::record::control::OWN_TAG;

/// The software of a broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Software {
    /// Apache Kafka, or another broker with the same protocol.
    #[default]
    Kafka,
    /// This program.
    Kraftbed,
}

impl Software {
    /// The software that this response names.
    pub fn of(response: &ApiVersionsResponse) -> Software {
        let name = response.unknown_tagged_fields.get(&TAG);
        if name.is_some_and(|name| *name == NAME) { Software::Kraftbed } else { Software::Kafka }
    }

    /// Adds our software to a node's response. It is lost in versions below 3, which have no tagged fields.
    pub fn sign(response: ApiVersionsResponse) -> ApiVersionsResponse {
        response.with_unknown_tagged_fields([(TAG, Bytes::from_static(NAME))].into())
    }
}

const TAG: i32 = OWN_TAG as i32;

const NAME: &[u8] = b"kraftbed";

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_protocol::protocol::{Decodable, Encodable};

    #[test]
    fn only_a_broker_that_says_so_is_ours() {
        for (version, response, expected) in [
            (4, ApiVersionsResponse::default(), Software::Kafka),
            (4, Software::sign(ApiVersionsResponse::default()), Software::Kraftbed),
            (3, Software::sign(ApiVersionsResponse::default()), Software::Kraftbed),
            (2, Software::sign(ApiVersionsResponse::default()), Software::Kafka),
        ] {
            let mut frame = bytes::BytesMut::new();
            response.encode(&mut frame, version).expect("a response");
            let read = ApiVersionsResponse::decode(&mut frame.freeze(), version).expect("a response");
            assert_eq!(Software::of(&read), expected, "version {version}");
        }
    }
}
