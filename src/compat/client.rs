//! Old paths in `client`.

mod invocation;
pub mod wire;

pub(crate) mod connection_pool {
    #[doc(hidden)]
    pub use crate::client::connection_pool::ConnectionPool as Contact;
}

pub(crate) mod examiner {
    #[doc(hidden)]
    pub use crate::examiner::examiner::ProbeSet as Paper;
}

/// The examiner of a cluster without snapshots.
mod truth {
    use std::sync::Arc;

    use crate::client::Output;
    use crate::examiner::truth::{Cleaning, StoredBatch};
    use crate::examiner::{self, Examiner, ProbeSet};
    use crate::ids::{Endpoint, Offset, ReplicaId, ReplicaKey};
    use crate::time::{Instant, Timestamp};

    /// The true state of the quiet cluster.
    #[derive(Clone, Debug)]
    pub struct Truth {
        /// The endpoint of every node, by id; voters come first.
        pub nodes: Vec<Endpoint>,
        /// The endpoint of every node for its peers, by id.
        pub peers: Vec<Endpoint>,
        /// The number of voters. These are the brokers that clients see.
        pub voters: usize,
        /// The leader's node id.
        pub leader: usize,
        /// The leader's epoch.
        pub epoch: i32,
        /// The end of the log, all of it committed.
        pub end: Offset,
        /// The topic's name.
        pub topic: String,
        /// The topic's id.
        pub topic_id: [u8; 16],
        /// The cluster's id.
        pub cluster: String,
        /// The most bytes to which a producer's batch may inflate.
        pub inflated_bytes_max: usize,
        /// The most bytes of a producer's batch.
        pub batch_bytes_max: usize,
        /// The most connections that a node serves at once.
        pub connections_max: usize,
        /// The most producers that a node remembers.
        pub producers_max: usize,
        /// The batches in the leader's files.
        pub log: Arc<[StoredBatch]>,
        /// The leader's wall clock.
        pub now: Timestamp,
        /// Chooses among probes that would be too many for each run, such as one for every version of an API. Consecutive numbers
        /// choose all of them in turn.
        pub variant: u64,
    }

    impl Truth {
        fn without_snapshots(self) -> examiner::Truth {
            examiner::Truth {
                nodes: self.nodes.into(),
                peers: self.peers.into(),
                peer_listener: "PLAINTEXT".into(),
                voters: (0..self.voters as u32).map(|id| ReplicaKey::of(ReplicaId(id))).collect(),
                leader: self.leader,
                epoch: self.epoch,
                end: self.end,
                topic: self.topic.into(),
                topic_id: self.topic_id,
                cluster: self.cluster.into(),
                inflated_bytes_max: self.inflated_bytes_max,
                batch_bytes_max: self.batch_bytes_max,
                connections_max: self.connections_max,
                producers_max: self.producers_max,
                log: self.log,
                now: self.now,
                variant: self.variant,
                cleaning: Cleaning::default(),
            }
        }
    }

    impl Examiner {
        /// An examiner that has sent nothing yet.
        pub fn new(truth: Truth) -> Examiner {
            Examiner::of(truth.without_snapshots())
        }

        /// Starts a set of probes; `truth` replaces the state of the previous set. The first call connects to every node.
        pub fn begin(&mut self, now: Instant, truth: Truth, set: ProbeSet, out: &mut Vec<Output>) {
            self.begin_set(now, truth.without_snapshots(), set, out);
        }
    }
}

pub(crate) mod link {
    #[doc(hidden)]
    pub use crate::client::link::{ClientIdentity as Voice, RequestPurpose as Call};
}

pub(crate) mod root {
    #[doc(hidden)]
    pub use crate::client::{
        ClientWork as Brief, Completion as Told, OperationId as AskId, ProbeSet as Paper, connection_pool as contact,
    };
    #[doc(hidden)]
    pub use crate::compat::client::invocation::Invocation as Ask;
    pub mod examiner {
        pub use crate::compat::client::truth::Truth;
        pub use crate::examiner::examiner::*;
        pub use crate::examiner::finding::Finding;
        pub use crate::examiner::flood::FLOOD_CLIENT;
        pub use crate::examiner::truth::StoredBatch;
    }
    /// The state of one operation: waiting, sent, in doubt, ended.
    pub mod operation {
        pub use crate::client::invocation::{Attempt, Batch};
        pub use crate::compat::client::invocation::Operation;
    }
    pub use crate::compat::client::invocation::Invocation;
    pub use crate::compat::client::truth::Truth;
    pub use crate::compat::client::wire;
    pub use crate::examiner::examiner::{Examiner, ProbeSet};
    pub use crate::examiner::finding::Finding;
}

pub(crate) mod outcome {
    #[doc(hidden)]
    pub use crate::client::outcome::AttemptResult as Certain;
    #[doc(hidden)]
    pub use crate::compat::first_release::outcome_of;
}

pub(crate) mod table {
    pub use crate::compat::client::invocation::Next;
}

pub(crate) mod workload {
    #[doc(hidden)]
    pub use crate::client::work::ClientWork as Brief;
}
