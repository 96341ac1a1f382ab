//! The content of events. Each type writes its sentence with `Display`.
//!
//! A variant `Described` or `Remark` has words beside the facts that reports need. Such words come from an adapter, from a remark
//! of the simulator, or from a trace in an older format. Reports show them, and never take them apart.
//!
//! A new variant or field also needs its place in `codec/layouts.rs`.

mod act;
mod act_words;
mod content;
mod disk;
mod kind;
mod message;
mod process;
mod rpc;
mod state;
mod state_words;
mod topics;

pub use act::{Act, BetweenOperations, Deed, NodeFault, Remark};
pub use content::Content;
pub use disk::{DiskChange, DiskOperation};
pub use message::{Api, Correlation, Message};
pub use process::{DownCause, Start, Violation};
pub use rpc::{FetchResult, Rpc};
pub use state::{SnapshotEvent, State, Tally, Voters};
