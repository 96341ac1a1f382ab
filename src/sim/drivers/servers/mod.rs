//! Whole key-value servers: cores with the feature `key_values`, which show neither their logs nor their roles.
//!
//! Such a run has the same faults as any other, but its own clients, and its own last phase.
//!
//! | file | job |
//! |---|---|
//! | `nodes` | the starts of the nodes, and their watches |
//! | `calls` | the requests to a node, and their answers |
//! | `clients` | the operations during the faults |
//! | `members` | the operator's requests that add and remove members |
//! | `audit` | the reads of all keys on all members, after the faults |

mod audit;
mod calls;
mod clients;
mod members;
mod nodes;

pub(crate) use calls::Request;

use std::collections::BTreeMap;

use crate::check::Detailed;
use crate::prng::Prng;

/// The state of a run with whole servers.
#[derive(Debug)]
pub(crate) struct Servers {
    nodes: Vec<nodes::Node>,
    /// The calls that wait for an answer, by their numbers.
    calls: BTreeMap<u64, calls::Call>,
    calls_made: u64,
    clients: Vec<clients::KeyClient>,
    /// By key: the last value that any client has seen.
    keys: Vec<Option<u64>>,
    /// The last error of the operator's present goal.
    change_error: Option<String>,
    audit: audit::Audit,
    /// A condition of the scenario that did not come true. It is reported unless the audit finds its cause.
    pub missed_condition: Option<Detailed>,
    prng: Prng,
}
