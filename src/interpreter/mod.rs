//! The interpreter of a scenario's steps. The simulator and the real quorum both use it, so a step means the same in both.
//!
//! A step waits for its condition, then names nodes, then acts. The interpreter sees the cluster only as a
//! [`cluster::ClusterState`], and gives its driver [`orders::Order`]s, in which each target has become a list of hosts.
//!
//! | file | job |
//! |---|---|
//! | [`cluster`] | the facts that a driver shows, and the duties of a driver |
//! | [`progress`] | the next step, and the values with which its condition is compared |
//! | [`steps`] | one step, from its condition to its orders |
//! | [`conditions`] | the conditions for which steps wait |
//! | [`targets`] | the nodes that a step means |
//! | [`orders`] | the orders, and the links that they concern |
//! | [`routes`] | the time that distance and bandwidth add to messages |
//! | [`words`] | hosts and faults in the words of the trace |
//! | [`demands`] | the keys of `expect`: leader changes and outages |
//! | [`measurement`] | the clients whose availability a run measures |
//! | [`clients`] | the settings and the work of each client |

pub(crate) mod acts;
pub(crate) mod clients;
pub(crate) mod cluster;
pub(crate) mod conditions;
pub(crate) mod demands;
pub(crate) mod measurement;
pub(crate) mod orders;
pub(crate) mod progress;
pub(crate) mod routes;
pub(crate) mod steps;
pub(crate) mod targets;
pub(crate) mod words;

/// A host, by dense number: the nodes first, then the clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct HostId(pub u32);

impl HostId {
    /// The number as an index.
    pub fn index(self) -> usize {
        self.0 as usize
    }
}
