//! The workload of whole key-value servers: cores with the feature `key_values`, which show neither their logs nor their roles.
//!
//! | file | job |
//! |---|---|
//! | `clients` | the operations during the faults |
//! | `audit` | the reads of all keys on all members, after the faults |

mod audit;
mod clients;

pub(super) use clients::KeyClients;
