//! The story of a violation: the few events that it depends on, the state of the nodes, and the correct behaviour.
//!
//! ```text
//!  kind and facts ─▶ subjects ─▶ chapters ─▶ moments ──┐
//!                    a record,    its events,          ├─▶ Story
//!                    an epoch     a sentence each      │
//!                                        beliefs, remedy┘
//! ```
//!
//! A trace has thousands of events, and the last ones before a violation are mostly routine. So a story starts from the facts of
//! the violation. They name its [`subjects`]: a record, an epoch, a node that lost data, an answer to a client. Few events of the
//! trace are about a subject ([`chapters`]): a record is appended, copied, committed, lost; an epoch has candidates, votes and a
//! leader. The story has these events, the message that led to the violation, the restarts between them, and the `faults` that were in
//! force at their nodes.
//!
//! A story always has the request that its violation is about (`requests`), and the moment at which a cluster got stuck (`standstill`).
//!
//! The story of a violation without a subject is the last events of its node. An early result has no facts, so its
//! readers get the chain of causes ([`crate::trace::timeline`]).
//!
//! A failure of whole Kafka has a story of its own kind: see `brokers`. Its subjects have names, and so have those of an application.
//! Such a story has an `excerpt` of their history and of the lines `logged` about them; `mentions` finds all of both.
//!
//! Beside the story stand its likely `causes`, the `picture` of the logs and, for a failure of progress, the `waits` of the nodes
//! and of their `threads`.

mod authored;
pub(crate) mod beliefs;
pub(crate) mod brokers;
pub(crate) mod causes;
pub(crate) mod chapters;
pub(crate) mod clients;
pub(crate) mod elections;
mod excerpt;
mod faults;
pub(crate) mod logged;
pub(crate) mod logs;
mod loops;
pub(crate) mod mentions;
mod moment;
pub(crate) mod past;
mod picture;
pub(crate) mod records;
pub(crate) mod remedy;
mod repeats;
mod requests;
mod servers;
mod snapshots;
mod stake;
mod standstill;
pub(crate) mod story;
pub(crate) mod subjects;
mod tail;
#[cfg(test)]
mod tests;
pub(crate) mod text;
pub(crate) mod threads;
mod topics;
mod voters;
pub(crate) mod waits;

pub use moment::{Moment, Weight};
pub use stake::at_stake;
pub use story::Story;
