//! The APIs that maintain a quorum: they copy a snapshot, change the voters, or upgrade `kraft.version`.
//!
//! All their versions are flexible, so their headers always have tagged fields.

use std::fmt;

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::protocol::{Decodable, Encodable};

use crate::protocol::codec::{self, Header, RequestStart};
use crate::protocol::schema::Shape;
use crate::protocol::{Api, Frame};
use crate::record::DecodeError;

/// Apart from [`Api`], because about forty released functions and types name that enum, which can get no variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MaintenanceApi {
    /// Raises `kraft.version` from 0 to 1.
    UpdateFeatures = 57,
    /// Replicas and clients read a snapshot (KIP-630). Version 1 has directory ids and endpoints.
    FetchSnapshot = 59,
    /// Makes an observer a voter (KIP-853). Version 1 can be answered before the commit.
    AddRaftVoter = 80,
    RemoveRaftVoter = 81,
}

impl MaintenanceApi {
    pub const ALL: [MaintenanceApi; 4] = [
        MaintenanceApi::UpdateFeatures,
        MaintenanceApi::FetchSnapshot,
        MaintenanceApi::AddRaftVoter,
        MaintenanceApi::RemoveRaftVoter,
    ];

    /// The API with this key, if it is one of these.
    pub fn find(key: i16) -> Option<MaintenanceApi> {
        MaintenanceApi::ALL.into_iter().find(|api| api.key() == key)
    }

    /// The API key in Kafka's protocol.
    pub fn key(self) -> i16 {
        self as i16
    }

    /// Kafka's name for the API.
    pub fn name(self) -> &'static str {
        match self {
            MaintenanceApi::UpdateFeatures => "UpdateFeatures",
            MaintenanceApi::FetchSnapshot => "FetchSnapshot",
            MaintenanceApi::AddRaftVoter => "AddRaftVoter",
            MaintenanceApi::RemoveRaftVoter => "RemoveRaftVoter",
        }
    }

    /// The lowest and the highest version.
    pub fn versions(self) -> (i16, i16) {
        match self {
            MaintenanceApi::UpdateFeatures => (0, 2),
            MaintenanceApi::FetchSnapshot | MaintenanceApi::AddRaftVoter => (0, 1),
            MaintenanceApi::RemoveRaftVoter => (0, 0),
        }
    }

    /// As [`codec::begin_request`].
    pub fn begin_request(self, version: i16, correlation: i32, client: &str) -> BytesMut {
        Header::Tagged.begin_request(RequestStart { key: self.key(), version, correlation }, client, 0)
    }

    /// As [`codec::encode_request`].
    pub fn encode_request<T: Encodable>(self, version: i16, correlation: i32, client: &str, body: &T) -> Frame {
        let mut buffer = self.begin_request(version, correlation, client);
        body.encode(&mut buffer, version).expect("invariant: a request is built for its version");
        Frame::of(codec::sealed(buffer, 0))
    }
}

impl fmt::Display for MaintenanceApi {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Kafka's name for the API with this key, if it is an [`Api`] or a [`MaintenanceApi`].
pub(crate) fn api_name(key: i16) -> Option<&'static str> {
    Api::find(key).map(|api| api.offer().name).or_else(|| MaintenanceApi::find(key).map(MaintenanceApi::name))
}

pub(crate) fn decode_request<T: Decodable>(shape: &Shape, version: i16, frame: &Bytes) -> Result<T, DecodeError> {
    Header::Tagged.decode_request(shape, version, frame)
}

pub(crate) fn encode_response<T: Encodable>(version: i16, correlation: i32, body: &T) -> Frame {
    Header::Tagged.encode_response(version, correlation, body)
}

/// `rest` begins after the correlation id.
pub(crate) fn decode_response<T: Decodable>(shape: &Shape, version: i16, rest: Bytes) -> Result<T, DecodeError> {
    Header::Tagged.decode_response(shape, version, rest)
}

/// These ranges of an ApiVersions response and those of the APIs in this file, in the order of their keys.
pub(crate) fn with_maintenance_apis(ranges: impl ExactSizeIterator<Item = ApiVersion>) -> Vec<ApiVersion> {
    let mut all = Vec::with_capacity(ranges.len() + MaintenanceApi::ALL.len());
    all.extend(ranges);
    for api in MaintenanceApi::ALL {
        let (min, max) = api.versions();
        let range = ApiVersion::default().with_api_key(api.key()).with_min_version(min).with_max_version(max);
        all.insert(all.partition_point(|before: &ApiVersion| before.api_key < api.key()), range);
    }
    all
}

/// The feature that says whether voters can change.
pub(crate) const KRAFT_VERSION: &str = "kraft.version";
