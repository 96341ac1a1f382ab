//! The types that an [`ObservedEvent`](crate::check::ObservedEvent) or the [`End`](crate::check::End) of a run contains.

pub use crate::check::core_step::CoreStep;
pub use crate::check::deliveries::{Content, Delivery, Entries};
pub use crate::check::event::{DamageEvent, OutageEnd, StoredBytes, Unfinished};
pub use crate::check::files::Files;
pub use crate::check::observation::{
    Damage, DiskView, Disks, Drill, DurabilityGap, Examined, FilesAtRest, Handover, IdleReason, Settle, WorkDone,
};
pub use crate::check::own_request::OwnRequestEnd;
pub use crate::check::reach::{Bounds, Reach};
pub use crate::check::server_event::ServerEvent;
pub use crate::check::step::{
    ClientRequest, ClientResponse, Inbound, NodeSettings, NodeTime, Outbound, ResponseFrame, SnapshotAnswer,
    SnapshotFetch, Step, StepInput,
};
pub use crate::client::quorum_info::{QuorumInfo, ReplicaInfo};
pub use crate::history::ClientId;
pub use crate::history::key::{Command, KeyOperation};
pub use crate::history::operation::{Completion, Invocation, Operation, Outcome};
