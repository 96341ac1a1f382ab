//! The requests with which an operator changes the voters (KIP-853), and their responses.
//!
//! This module has no I/O. Each request has one version, which every Kafka with dynamic quorums serves.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::messages as kafka;
use kafka_protocol::protocol::{Decodable, StrBytes};
use uuid::Uuid;

use crate::client::message::millis;
use crate::client::quorum_info::AdminError;
use crate::ids::{Listener, ReplicaKey};
use crate::protocol::errors::NONE;
use crate::protocol::schema::{Shape, voters};
use crate::protocol::{Api, Frame, codec};

/// AddRaftVoter, RemoveRaftVoter, or UpdateFeatures for `kraft.version`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ChangeRequest {
    Add { key: ReplicaKey, listeners: Vec<Listener> },
    Remove { key: ReplicaKey },
    Upgrade { level: i16, is_dry_run: bool },
}

/// Kafka's error code, and its reason if the node gives one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChangeResponse {
    pub error: i16,
    pub message: Option<String>,
}

impl ChangeRequest {
    pub(crate) fn api(&self) -> Api {
        match self {
            ChangeRequest::Add { .. } => Api::AddRaftVoter,
            ChangeRequest::Remove { .. } => Api::RemoveRaftVoter,
            ChangeRequest::Upgrade { .. } => Api::UpdateFeatures,
        }
    }

    /// The frame, with correlation id 0. A node accepts a request without a cluster id.
    pub(crate) fn encode(&self, cluster_id: Option<&str>, timeout: Duration) -> Frame {
        let text = |text: &str| StrBytes::from_string(text.to_owned());
        let directory = |key: &ReplicaKey| Uuid::from_bytes(key.directory.map_or([0; 16], |directory| directory.0));
        let (api, client) = (self.api(), StrBytes::from_static_str(CLIENT_ID));
        let version = api.spoken().1;
        match self {
            ChangeRequest::Add { key, listeners } => {
                let listener = |Listener { name, endpoint }: &Listener| {
                    let named = kafka::add_raft_voter_request::Listener::default().with_name(text(name));
                    named.with_host(text(&endpoint.host)).with_port(endpoint.port)
                };
                let body = kafka::AddRaftVoterRequest::default()
                    .with_cluster_id(cluster_id.map(text))
                    .with_timeout_ms(millis(timeout))
                    .with_voter_id(key.id.as_i32())
                    .with_voter_directory_id(directory(key))
                    .with_listeners(listeners.iter().map(listener).collect());
                codec::encode_request(api, version, 0, &client, &body)
            }
            ChangeRequest::Remove { key } => {
                let body = kafka::RemoveRaftVoterRequest::default()
                    .with_cluster_id(cluster_id.map(text))
                    .with_voter_id(key.id.as_i32())
                    .with_voter_directory_id(directory(key));
                codec::encode_request(api, version, 0, &client, &body)
            }
            &ChangeRequest::Upgrade { level, is_dry_run } => {
                let update = kafka::update_features_request::FeatureUpdateKey::default()
                    .with_feature(text("kraft.version"))
                    .with_max_version_level(level);
                let body = kafka::UpdateFeaturesRequest::default()
                    .with_timeout_ms(millis(timeout))
                    .with_feature_updates(vec![update])
                    .with_validate_only(is_dry_run);
                codec::encode_request(api, version, 0, &client, &body)
            }
        }
    }

    /// Decodes the response, from a frame without its length.
    pub(crate) fn read(&self, frame: &Bytes) -> Result<ChangeResponse, AdminError> {
        let (error, message) = match self {
            ChangeRequest::Upgrade { .. } => {
                let body: kafka::UpdateFeaturesResponse = self.decode(&voters::UPDATE_FEATURES_RESPONSE, frame)?;
                let refused = body.results.into_iter().find(|result| result.error_code != NONE);
                refused
                    .map_or((body.error_code, body.error_message), |result| (result.error_code, result.error_message))
            }
            // Both responses have the same fields.
            ChangeRequest::Add { .. } | ChangeRequest::Remove { .. } => {
                let body: kafka::AddRaftVoterResponse = self.decode(&voters::VOTER_CHANGE_RESPONSE, frame)?;
                (body.error_code, body.error_message)
            }
        };
        Ok(ChangeResponse { error, message: message.filter(|text| !text.is_empty()).map(|text| text.to_string()) })
    }

    fn decode<T: Decodable>(&self, shape: &Shape, frame: &Bytes) -> Result<T, AdminError> {
        let after_correlation = frame.slice(frame.len().min(4)..);
        codec::decode_response(self.api(), shape, self.api().spoken().1, after_correlation)
            .map_err(|error| AdminError::Malformed(error.to_string().trim_end().to_owned()))
    }
}

const CLIENT_ID: &str = "kraftbed-admin";
