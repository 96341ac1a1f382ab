//! The trait that an adapter implements, with its arguments and results.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::network::Caller;
use crate::{Bytes, Extensions, Hello, NodeId};

/// One node, from its start until it is killed. Each call of an async method has a task of its own.
pub trait Core: Sized + Send + Sync + 'static {
    /// The request that other nodes pass to [`call`](crate::network::call).
    type Request: DeserializeOwned + Send;

    fn hello() -> Hello;

    fn extensions() -> Extensions {
        Extensions::default()
    }

    /// The switches of [`Hello::settings`] that call [`cures::report`](crate::cures::report). A sweep turns them on from the start.
    fn reporting_cures() -> Vec<&'static str> {
        Vec::new()
    }

    /// Recovers the node and spawns its tasks. The other methods are called after it has returned.
    fn start(start: Start) -> impl Future<Output = Self> + Send;

    /// A request can arrive twice, and need not be answered.
    fn on_request(&self, request: Self::Request, caller: Caller) -> impl Future<Output = ()> + Send;

    /// Returns the offset of the record when it is committed. Offsets begin at 0.
    fn append(&self, value: Bytes) -> impl Future<Output = Result<u64, Failure>> + Send;

    /// Returns when the [`machine`](crate::machine) is new enough for a read. The kit then answers from it.
    fn read(&self) -> impl Future<Output = Result<(), Failure>> + Send;

    /// With [`Feature::Members`](crate::Feature::Members): returns when the change is committed.
    fn change_voters(&self, _voters: BTreeSet<NodeId>) -> impl Future<Output = Result<(), Failure>> + Send {
        async { Err(Failure::Unsupported) }
    }

    /// With [`Extensions::joins`]: adds an observer. Returns when the change is committed, also if it was made before.
    fn add_member(&self, _member: NodeId) -> impl Future<Output = Result<(), Failure>> + Send {
        async { Err(Failure::Unsupported) }
    }

    /// The same for the removal of a voter or an observer, which may be this node.
    fn remove_member(&self, _member: NodeId) -> impl Future<Output = Result<(), Failure>> + Send {
        async { Err(Failure::Unsupported) }
    }

    /// With the fault `resign`: gives up leadership.
    fn resign(&self) -> impl Future<Output = ()> + Send {
        async {}
    }

    /// With the fault `shutdown`: returns when the process may end.
    fn shutdown(&self) -> impl Future<Output = ()> + Send {
        async {}
    }
}

/// Why a client's operation has no result.
#[derive(Clone, Copy, Debug)]
pub enum Failure {
    /// The operation has not happened and never will, for example because the node does not lead.
    Refused,
    /// The operation may have happened, or may still happen.
    Unknown,
    Unsupported,
}

/// The identity and settings of a node when its process starts.
pub struct Start {
    pub node: NodeId,
    /// The first voters. They are the same in every start.
    pub voters: BTreeSet<NodeId>,
    /// With [`Extensions::joins`], a node that is in neither set begins without members, and waits to be added.
    pub observers: BTreeSet<NodeId>,
    /// The content of each file, as the last stop left it.
    pub files: BTreeMap<String, Bytes>,
    pub(crate) settings: BTreeMap<String, Value>,
}

impl Start {
    /// A setting of the scenario or of [`Hello::settings`].
    pub fn number(&self, setting: &str) -> Option<u64> {
        self.settings.get(setting)?.as_u64()
    }

    pub fn is_on(&self, switch: &str) -> bool {
        self.settings.get(switch) == Some(&Value::Bool(true))
    }

    /// The judge expects an election after one to two of these without a leader.
    pub fn election_timeout(&self) -> Duration {
        self.number("election_timeout_ms").map_or(Duration::from_secs(1), Duration::from_millis)
    }
}
