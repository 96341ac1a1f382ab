//! The APIs that came after the release of [`Api`], which gets no further variant.
//!
//! All their versions are flexible. So they have the headers of Vote, which stands in for them where the codec takes an `Api`.

use std::fmt;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::protocol::{Decodable, Encodable};

use crate::protocol::schema::Shape;
use crate::protocol::{Api, Frame, codec};
use crate::record::DecodeError;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LaterApi {
    /// Raises `kraft.version` from 0 to 1.
    UpdateFeatures = 57,
    /// Replicas and clients read a snapshot (KIP-630). Version 1 has directory ids and endpoints.
    FetchSnapshot = 59,
    /// Makes an observer a voter (KIP-853). Version 1 can be answered before the commit.
    AddRaftVoter = 80,
    RemoveRaftVoter = 81,
}

impl LaterApi {
    pub const ALL: [LaterApi; 4] =
        [LaterApi::UpdateFeatures, LaterApi::FetchSnapshot, LaterApi::AddRaftVoter, LaterApi::RemoveRaftVoter];

    /// The API with this key, if it is one of these.
    pub fn find(key: i16) -> Option<LaterApi> {
        LaterApi::ALL.into_iter().find(|api| api.key() == key)
    }

    /// The API key in Kafka's protocol.
    pub fn key(self) -> i16 {
        self as i16
    }

    /// The lowest and the highest version.
    pub fn versions(self) -> (i16, i16) {
        match self {
            LaterApi::UpdateFeatures => (0, 2),
            LaterApi::FetchSnapshot | LaterApi::AddRaftVoter => (0, 1),
            LaterApi::RemoveRaftVoter => (0, 0),
        }
    }

    /// As [`codec::begin_request`].
    pub fn begin_request(self, version: i16, correlation: i32, client: &str) -> BytesMut {
        let mut buffer = codec::begin_request(STAND_IN, version, correlation, client);
        buffer[KEY].copy_from_slice(&self.key().to_be_bytes());
        buffer
    }

    /// As [`codec::encode_request`].
    pub fn encode_request<T: Encodable>(self, version: i16, correlation: i32, client: &str, body: &T) -> Frame {
        let mut buffer = self.begin_request(version, correlation, client);
        body.encode(&mut buffer, version).expect("invariant: a request is built for its version");
        Frame::of(codec::sealed(buffer, 0))
    }
}

impl fmt::Display for LaterApi {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}

pub(crate) fn decode_request<T: Decodable>(shape: &Shape, version: i16, frame: &Bytes) -> Result<T, DecodeError> {
    codec::decode_request(STAND_IN, shape, version, frame)
}

pub(crate) fn encode_response<T: Encodable>(version: i16, correlation: i32, body: &T) -> Frame {
    codec::encode_response(STAND_IN, version, correlation, body)
}

/// `rest` begins after the correlation id.
pub(crate) fn decode_response<T: Decodable>(shape: &Shape, version: i16, rest: Bytes) -> Result<T, DecodeError> {
    codec::decode_response(STAND_IN, shape, version, rest)
}

/// These ranges of an ApiVersions response and those of the later APIs, in the order of their keys.
pub(crate) fn with_later_apis(ranges: impl Iterator<Item = ApiVersion>) -> Vec<ApiVersion> {
    let range = |api: LaterApi| {
        let (min, max) = api.versions();
        ApiVersion::default().with_api_key(api.key()).with_min_version(min).with_max_version(max)
    };
    let mut all: Vec<ApiVersion> = ranges.chain(LaterApi::ALL.map(range)).collect();
    all.sort_by_key(|range| range.api_key);
    all
}

/// The feature that says whether voters can change.
pub(crate) const KRAFT_VERSION: &str = "kraft.version";

pub(crate) const STAND_IN: Api = Api::Vote;

/// The place of the API key in a request, after the length of the frame.
const KEY: std::ops::Range<usize> = 4..6;
