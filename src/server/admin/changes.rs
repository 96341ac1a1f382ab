//! Changes the voters of a running quorum, of kraftbed's nodes or of Kafka's.
//!
//! A request is repeated while its outcome is unknown or its refusal may pass. If an earlier attempt has taken effect, the leader
//! refuses the next one as a duplicate. It does so only after its voters are committed, so that refusal counts as success if the
//! quorum shows the change, and did not show it at first.

use std::path::Path;
use std::time::{Duration, Instant};

use crate::client::quorum_info::{self, Bootstrap, QuorumInfo, ReplicaInfo};
use crate::client::voter_changes::{ChangeRequest, ChangeResponse};
use crate::ids::{DirectoryId, Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::log::checkpoint::read_meta;
use crate::log::{FileName, FileRange};
use crate::node::settings::properties::Properties;
use crate::protocol::errors;
use crate::server::admin::{Connection, PAUSE, QUIET, RetryReason, Undescribed, describe, failure};
use crate::server::client_config::Patience;
use crate::server::config_file;
use crate::server::data::files::read_range;
use crate::server::net::addresses::host_name;

/// The nodes to ask, and for how long.
#[derive(Clone, Debug)]
pub(crate) struct Admin {
    pub servers: Vec<Endpoint>,
    pub bootstrap: Bootstrap,
    pub patience: Patience,
}

impl Admin {
    /// Returns when the change is committed. `on_wait` gets the reason for a long wait, once.
    pub fn change(&self, request: &ChangeRequest, mut on_wait: impl FnMut(&Undescribed)) -> Result<(), Undescribed> {
        let (begun, mut is_told) = (Instant::now(), false);
        let mut tell = |why: &Undescribed| {
            if !std::mem::replace(&mut is_told, true) {
                on_wait(why);
            }
        };
        let (_, before, mut leader) = describe(&self.servers, self.bootstrap, self.patience, &mut tell)?;
        // Whether this command may have made the change.
        let mut is_open = false;
        loop {
            let left = || Patience { whole: self.patience.whole.saturating_sub(begun.elapsed()), ..self.patience };
            let mut failed = match self.ask(&leader, request) {
                Ok(ChangeResponse { error: errors::NONE, .. }) => return Ok(()),
                Ok(response) => {
                    let is_repeated = [errors::DUPLICATE_VOTER, errors::VOTER_NOT_FOUND].contains(&response.error);
                    if is_repeated && is_open && !shows(&before, request) {
                        let (_, after, _) = describe(&self.servers, self.bootstrap, left(), &mut tell)?;
                        if shows(&after, request) {
                            return Ok(());
                        }
                    }
                    let retry = retry_reason(request, response.error, begun.elapsed());
                    failure(&leader, &reason(request, &response, &before), retry)
                }
                Err(failed) => failed,
            };
            if failed.retry == RetryReason::None {
                return Err(failed);
            }
            is_open = true;
            if begun.elapsed() > QUIET {
                tell(&failed);
            }
            std::thread::sleep(PAUSE);
            match describe(&self.servers, self.bootstrap, left(), &mut tell) {
                Ok((.., found)) => leader = found,
                Err(undescribed) => failed = undescribed,
            }
            if left().whole.is_zero() {
                return Err(Undescribed { why: format!("{}. {UNKNOWN}", failed.why.trim_end_matches('.')), ..failed });
            }
        }
    }

    /// The key with which this node is a voter; without a directory in a static quorum.
    pub fn voter(&self, id: ReplicaId, on_wait: impl FnMut(&Undescribed)) -> Result<ReplicaKey, Undescribed> {
        let (_, quorum, leader) = describe(&self.servers, self.bootstrap, self.patience, on_wait)?;
        key_in(&quorum, id).ok_or_else(|| failure(&leader, &format!("node {id} is no voter"), RetryReason::None))
    }

    /// The line of `features describe` for a feature of the leader.
    pub fn feature(&self, name: &str, on_wait: impl FnMut(&Undescribed)) -> Result<String, Undescribed> {
        let (.., leader) = describe(&self.servers, self.bootstrap, self.patience, on_wait)?;
        let mut connection = Connection::open(&leader, self.patience.answer)?;
        let frame = connection.ask(&quorum_info::ask_features())?;
        let line = connection.judge(quorum_info::read_feature(name, &frame))?;
        line.ok_or_else(|| connection.failure(&format!("this node does not support {name}"), RetryReason::None))
    }

    fn ask(&self, leader: &Endpoint, request: &ChangeRequest) -> Result<ChangeResponse, Undescribed> {
        let mut connection = Connection::open(leader, self.patience.answer)?;
        // A node that lacks the API would close the connection, which leaves the outcome unknown.
        let (api, versions) = (request.api(), connection.ask(&quorum_info::ask_versions())?);
        if !connection.judge(quorum_info::read_support(api.key(), &versions))? {
            return Err(
                connection.failure(&format!("this node is too old: it does not serve {api}"), RetryReason::None)
            );
        }
        let frame = connection.ask(&request.encode(None, self.patience.answer).parts.concat().into())?;
        connection.judge(request.read(&frame))
    }
}

/// The key and the listeners of the controller that has these properties. Its directory must be on this machine.
pub(crate) fn controller(properties: Properties) -> Result<(ReplicaKey, Vec<Listener>), String> {
    let mut controller = config_file::controller(properties)?;
    let range = FileRange { file: FileName::MetaProperties, at: 0, length: u64::MAX };
    let unread = |why: &str| format!("Unable to read meta.properties from {}: {why}", controller.log_dir);
    let bytes = read_range(Path::new(&controller.log_dir), range).map_err(|error| unread(&error.source.to_string()))?;
    let bytes = bytes.ok_or_else(|| unread("start the node first, and run this command on its machine"))?;
    let meta = read_meta(&bytes).map_err(|error| unread(&error.reason))?;
    if meta.node_id != controller.id {
        return Err(format!("{} belongs to node {}, not to node {}", controller.log_dir, meta.node_id, controller.id));
    }
    for at in controller.listeners.iter_mut().filter(|at| at.endpoint.host.is_empty()) {
        at.endpoint.host = host_name().as_deref().unwrap_or("localhost").into();
    }
    Ok((ReplicaKey { id: controller.id, directory: Some(meta.directory_id) }, controller.listeners))
}

/// The key with which this node is a voter.
pub(crate) fn key_in(quorum: &QuorumInfo, id: ReplicaId) -> Option<ReplicaKey> {
    quorum.voters.iter().filter_map(key_of).find(|key| key.id == id)
}

/// `None` for a negative id.
pub(super) fn key_of(replica: &ReplicaInfo) -> Option<ReplicaKey> {
    let directory = (replica.directory != [0; 16]).then_some(DirectoryId(replica.directory));
    Some(ReplicaKey { id: ReplicaId::from_i32(replica.id)?, directory })
}

/// Whether the voters are as this request wants them.
fn shows(quorum: &QuorumInfo, request: &ChangeRequest) -> bool {
    match *request {
        ChangeRequest::Add { key, .. } => key_in(quorum, key.id) == Some(key),
        ChangeRequest::Remove { key } => key_in(quorum, key.id) != Some(key),
        ChangeRequest::Upgrade { .. } => false,
    }
}

fn retry_reason(request: &ChangeRequest, error: i16, waited: Duration) -> RetryReason {
    match (request, error) {
        (_, errors::NOT_LEADER_OR_FOLLOWER | errors::REQUEST_TIMED_OUT) => RetryReason::Settled,
        (_, errors::BROKER_NOT_AVAILABLE | errors::NOT_CONTROLLER) => RetryReason::Settled,
        (ChangeRequest::Upgrade { level: 1, .. }, errors::INVALID_UPDATE_VERSION) if waited < REPORTS_WITHIN => {
            RetryReason::Settled
        }
        _ => RetryReason::None,
    }
}

/// The leader's reason, and the next step if there is a usual one.
fn reason(request: &ChangeRequest, ChangeResponse { error, message }: &ChangeResponse, quorum: &QuorumInfo) -> String {
    let message = message.as_ref().map(|text| format!(": {}", text.trim_end_matches('.'))).unwrap_or_default();
    let advice = match (request, *error) {
        (ChangeRequest::Add { key, .. }, errors::DUPLICATE_VOTER) if !shows(quorum, request) => {
            format!(". If the node has a new disk, first run `remove-controller --controller-id {}`", key.id)
        }
        (ChangeRequest::Add { .. } | ChangeRequest::Remove { .. }, errors::UNSUPPORTED_VERSION) => {
            format!(". {STATIC}")
        }
        _ => String::new(),
    };
    format!("{}{message}{advice}", errors::describe(*error))
}

pub(crate) const STATIC: &str = "The quorum is static: first run `features upgrade --feature kraft.version=1`";

const UNKNOWN: &str = "The time is over, but the change may still take effect";

/// How long a new leader may wait until all voters have reported their versions. Until then, it refuses an upgrade with the same error
/// as for a voter that is too old.
const REPORTS_WITHIN: Duration = Duration::from_secs(6);
