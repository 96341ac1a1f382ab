//! The judge: observations in, violations out.
//!
//! A driver feeds a [`Judge`] with [`Observation`]s; the judge calls every [`Property`] that subscribes to the event. Properties
//! judge from outside: by a node's files and the part of them that survives a power loss ([`DiskView`]), by messages on the
//! wire, and by the answers to clients. A replica's own cursors ([`View`](crate::raft::view::View)) are judged, and are never evidence.
//! Some properties judge a decision when it is made, by the messages that have reached the node (`deliveries.rs`).
//! The converse rules demand the steps that are due. For another core they read one form of message (`raft_message.rs`), and
//! leave out the time in which the core could not act (`core_process.rs`).
//! The behaviours that are excused only in some cores stand in one table (`allowances.rs`).
//!
//! ```text
//!                      ┌─ Ledger: the last look at every node, the committed batches, the votes
//!  Observation ─ Judge ┤      │ says what changed (Interests)
//!                      └──────┴─▶ the properties that declared an interest in that ─▶ Violation
//! ```
//!
//! **A driver's duties towards the judge**
//! 1. [`ObservedEvent::Started`] and [`ObservedEvent::Stepped`] come before any message, note, application or answer of the same step.
//! 2. A node's dense number is its replica id.
//! 3. [`DiskView`]s are made from file operations and the rules of power loss alone, never from a replica's cursors.
//! 4. [`ObservedEvent::Down`] comes when a node goes down, before its disk is wiped.
//! 5. A driver that shows [`ObservedEvent::Step`] does so before every step of that node, also before its start. Without it, timers and
//!    waits are not judged.
//! 6. After a violation the driver shows the judge nothing more, because the ledger may be wrong from then on.
//!
//! **Memory.** The ledger keeps a mark of 24 bytes for each committed batch, once for all nodes ([`MarkLog`]), with 16 bytes for
//! the machines' digest behind it and 8 for the place of each value; a node's files add 4 bytes for each copy. Batches that are not
//! committed take more, and are few. Operations on keys are kept until the end decides about them, 48 bytes each, and every value
//! once. So the ledger grows with the run's log, and with nothing else. From the first snapshot on, the simulator also keeps the
//! committed batches, for its replay.
//!
//! **A violation is data**: a kind, such as `two_leaders`, and facts, together its [`Details`]. Only the tables in `kinds/` make
//! sentences from them. Programs read the details. A property of another crate may report a sentence alone.
//!
//! | folder | its properties judge |
//! |---|---|
//! | `election/` | epochs, votes, roles and leaders |
//! | `replication/` | logs, high watermarks and committed records |
//! | `storage/` | a node's files, and the part of them that survives a power loss |
//! | `snapshots/` | snapshots, and the cleaning of the log below them |
//! | `voters/` | the voters in the logs, their changes, and the keys of replicas |
//! | `clients/` | the answers to clients |
//! | `timing/` | timers, and the reaction of a quiet cluster to a single fault |
//! | `liveness/` | the progress after the faults have ended |
//! | `servers/` | whole key-value servers, by their starts and answers alone |
//! | `process/` | panics, CPU time and memory |
//!
//! **Adding a property to kraftbed**
//! 1. Write one file in one of these folders. It has the formal statement and its source, an `impl BuiltIn` with the description and
//!    the checks, and tests with a correct and a wrong run. A *state check* judges one moment, a *delta check* judges a change. Ask
//!    the ledger which nodes vote.
//! 2. Add one line to `registry.rs`. If one step violates two properties, the earlier line is reported.
//! 3. Add one row for each new kind of violation to the folder's table in `kinds/`, with the rule that it breaks.
//!
//! Another crate implements [`Property`], and passes it to [`Run::property`](crate::campaign::Run::property). [`events`] has the
//! types that its events contain.

mod allowances;
mod built_in;
mod clients;
mod core_process;
pub(crate) mod core_step;
pub(crate) mod counter;
pub(crate) mod deliveries;
mod election;
pub(crate) mod event;
pub mod events;
mod evidence;
mod facts;
pub(crate) mod files;
pub(crate) mod final_state;
#[cfg(test)]
mod fixture;
mod interests;
pub(crate) mod judge;
pub(crate) mod kinds;
mod ledger;
mod ledger_acknowledgements;
mod ledger_voters;
mod ledger_votes;
mod liveness;
pub(crate) mod mark_log;
mod node_voters;
pub(crate) mod observation;
pub(crate) mod own_request;
mod process;
pub(crate) mod property;
pub(crate) mod raft_message;
pub(crate) mod reach;
mod registry;
mod replication;
pub(crate) mod server_event;
mod servers;
mod snapshots;
pub(crate) mod step;
mod storage;
mod timing;
mod voters;
mod warnings;

pub use event::{Observation, ObservedEvent, Seen};
pub use facts::{Details, Fact, Facts};
pub use interests::Interests;
pub use ledger::{Election, Ledger, Mirror, State};
pub use mark_log::{BatchMark, MarkLog};
pub use observation::End;
pub use property::{Property, Violation};
pub use registry::all;

pub(crate) use allowances::{Allowances, Habits};
pub(crate) use built_in::{Description, ExercisedBy, Subject};
pub(crate) use evidence::Evidence;
pub(crate) use facts::crash::{CauseOfEnd, without_closures, without_values};
pub(crate) use facts::{ORIGIN, before_numbers};
pub(crate) use judge::{Judge, Options};
pub(crate) use node_voters::WrittenVoters;
pub(crate) use observation::{
    Damage, DiskView, Disks, Drill, DurabilityGap, Examined, FilesAtRest, Handover, IdleReason, Settle, WorkDone,
};
pub(crate) use process::canary::Canary;
pub(crate) use process::never_panics::NEVER_PANICS;
pub(crate) use process::no_busy_loop::{NO_BUSY_LOOP, steps_max};
pub(crate) use registry::{
    by_missing, cannot_apply, descriptions, inapplicable, is_liveness, judged_count, judged_words, judging, missing,
    not_for_kafka, not_for_libraries, only_for_ours, present_name, unjudged,
};
pub(crate) use step::{ClientResponse, NodeSettings, NodeTime};

use built_in::BuiltIn;
use ledger::of_node;

/// Judged by the runner of a scenario: the condition of its `until`, and those of its steps, come true in time.
pub(crate) const UNTIL: &str = "until";

/// Judged by the runner of a scenario: leadership changes as often as its `expect` says.
pub(crate) const LEADER_CHANGES: &str = "leader_changes";

/// Judged by the runner of a scenario: no outage is longer than its `expect` allows.
pub(crate) const LONGEST_OUTAGE: &str = "longest_outage";

/// Judged by the driver of other cores: a core keeps the rules of the protocol.
#[doc(hidden)]
pub const CORE: &str = "core_keeps_rules";

/// The properties that a scenario itself defines, with their statements.
pub const OF_SCENARIOS: [(&str, &str); 3] = [
    (UNTIL, "Each condition that the scenario waits for comes true in time."),
    (LEADER_CHANGES, "While faults last, leadership changes as often as the scenario expects."),
    (LONGEST_OUTAGE, "No outage is longer than the scenario allows."),
];
