//! The story of a failure of whole Kafka, from the [broker events](crate::trace::brokers) of its trace.
//!
//! The `focus` of a violation is some records with their transactions, or else the partitions and groups that its message names.
//! The `path` of a record has each request that carried it, each append, and each truncation that removed it. The `background` has the
//! changes of the partitions and groups, and the faults at their nodes.

mod background;
mod focus;
mod path;
mod story;

pub(crate) use focus::Focus;
pub(super) use story::{Defect, defect_moments, defects, moments};
