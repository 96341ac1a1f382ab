//! The story of a failure of whole Kafka, from the [broker events](crate::trace::brokers) of its trace.
//!
//! The `focus` of a violation is some records with their transactions, and its other subjects, such as partitions, groups and clients.
//! The `path` of a record has each request that carried it, each append, and each truncation that removed it. The `history` has the
//! changes of the other subjects, and the `background` the faults at their nodes.

mod background;
mod focus;
pub(super) mod history;
mod path;
mod story;

pub(crate) use focus::Focus;
pub(super) use story::{Defect, defect_moments, defects, moments};
