//! Changes of voters that a quorum must refuse, and the versions of `kraft.version` that its voters name. (Kafka:
//! `AddVoterHandler`, `RemoveVoterHandler`, `FeatureControlManager`.)
//!
//! The DescribeQuorum after these probes shows that they have changed nothing.

use kafka_protocol::messages::{ApiVersionsRequest, ApiVersionsResponse};

use crate::client::voter_changes::ChangeRequest;
use crate::examiner::probe::elections::FOREIGN;
use crate::examiner::probe::fetches::OBSERVER;
use crate::examiner::probe::table::{Table, expected};
use crate::examiner::truth::Truth;
use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::protocol::Api;
use crate::protocol::errors::*;
use crate::protocol::versions::KRAFT_VERSION;

/// Adds the probes for one node. Only one node besides the leader gets a change, because each forwards it on a further connection.
pub(super) fn ask(table: &mut Table<'_>, node: usize) {
    let truth = table.truth.clone();
    if truth.is_voter(node as i32) {
        features(table, node);
    }
    let forwarder = truth.choose(&Vec::from_iter(0..truth.nodes.len()));
    if node != truth.leader && node != forwarder {
        return;
    }
    let mut refusals = refusals(&truth);
    if !truth.is_dynamic() || node != truth.leader {
        refusals = vec![refusals.swap_remove((truth.variant as usize / truth.nodes.len() + node) % refusals.len())];
    }
    for (question, request, error) in refusals {
        let cluster = if error == INCONSISTENT_CLUSTER_ID { FOREIGN } else { &truth.cluster };
        table.ask_for_change((node, question), request, cluster, error);
    }
}

/// Requests that change nothing, each with its error.
fn refusals(truth: &Truth) -> Vec<(&'static str, ChangeRequest, i16)> {
    let key = |id: u32| ReplicaKey { id: ReplicaId(id), directory: Some(DirectoryId([7; 16])) };
    let (stranger, namesake) = (key(OBSERVER.0 as u32), key(truth.leader as u32));
    let add = |key, name: &str| {
        let listeners = vec![Listener { name: name.into(), endpoint: Endpoint::new("nowhere", 1) }];
        ChangeRequest::Add { key, listeners }
    };
    let (remove, upgrade) =
        (|key| ChangeRequest::Remove { key }, |level| ChangeRequest::Upgrade { level, is_dry_run: false });
    let if_dynamic = |error| if truth.is_dynamic() { error } else { UNSUPPORTED_VERSION };
    let (duplicate, not_found) = (if_dynamic(DUPLICATE_VOTER), if_dynamic(VOTER_NOT_FOUND));
    let name = &truth.peer_listener;
    let mut all = vec![
        ("AddRaftVoter of another cluster", add(stranger, name), INCONSISTENT_CLUSTER_ID),
        ("AddRaftVoter without a directory id", add(ReplicaKey::of(stranger.id), name), INVALID_REQUEST),
        ("AddRaftVoter without the listener of the voters", add(stranger, "ELSEWHERE"), INVALID_REQUEST),
        ("AddRaftVoter with the id of a voter", add(namesake, name), duplicate),
        ("RemoveRaftVoter of another cluster", remove(truth.voters[0]), INCONSISTENT_CLUSTER_ID),
        ("RemoveRaftVoter without a directory id", remove(ReplicaKey::of(namesake.id)), INVALID_REQUEST),
        ("RemoveRaftVoter of an observer", remove(stranger), not_found),
        ("RemoveRaftVoter of a voter's id with another directory", remove(namesake), not_found),
        ("UpdateFeatures to an unknown kraft.version", upgrade(2), INVALID_UPDATE_VERSION),
        ("UpdateFeatures to the present kraft.version", upgrade(truth.is_dynamic().into()), NONE),
    ];
    if truth.is_dynamic() {
        all.push(("UpdateFeatures to a lower kraft.version", upgrade(0), INVALID_UPDATE_VERSION));
        all.extend(
            (truth.voters.len() == 1)
                .then(|| ("RemoveRaftVoter of the last voter", remove(truth.voters[0]), not_found)),
        );
    }
    all
}

/// The finalized level comes with version 3. The supported range comes with 4, because older clients fail on a range that begins
/// at 0 (KAFKA-17011).
fn features(table: &mut Table<'_>, node: usize) {
    let version = 3 + (table.truth.variant.wrapping_add(node as u64) % 2) as i16;
    let finalized = table.truth.is_dynamic().then_some((KRAFT_VERSION, 1, 1));
    let is_right = move |answer: &ApiVersionsResponse| {
        let ranges = answer.supported_features.iter().map(|it| (&*it.name, it.min_version, it.max_version));
        let levels = answer.finalized_features.iter().map(|it| (&*it.name, it.min_version_level, it.max_version_level));
        ranges.eq((version >= 4).then_some((KRAFT_VERSION, 0, 1)))
            && levels.eq(finalized)
            && (answer.finalized_features_epoch >= 0) == finalized.is_some()
    };
    let question = (node, "ApiVersions with the features");
    let check = expected!(
        is_right,
        "the supported range {:?} and the finalized level {finalized:?}",
        (version >= 4).then_some((KRAFT_VERSION, 0, 1))
    );
    table.ask(question, (Api::ApiVersions, version), &ApiVersionsRequest::default(), check);
}
