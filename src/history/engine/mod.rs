//! Decides whether one object, used by one client at a time, could have given the answers of a history.
//!
//! A history falls into parts, one for each key, and is linearizable if each of them is (Herlihy and Wing, locality). [`decide`]
//! picks the cheapest decider that is exact for what a part contains. A *monitor* decides a special kind in near-linear time and
//! names the operations that conflict; the *search* decides everything, under a budget.
//!
//! | file | decides | in |
//! |---|---|---|
//! | [`log`] | a log whose operations have offsets, also during a run; explains violations in Kafka's words | O(n log n) |
//! | [`sweep`] | the same for a finished history, with yes or no | O(n) |
//! | [`finished`] | a finished history of a log with both, and its producers with [`producer`] | O(n) |
//! | [`zones`] | registers whose written values are distinct | O(n log n) |
//! | [`queue`] | queues whose elements are distinct | O(n log n) |
//! | [`sets`] | sets without removals, whose reads return all elements | O(n log n) |
//! | `removals` | sets with removals, if an element is read after its removal or missed before it | O(n log n) |
//! | [`locks`] | locks | O(n log n) |
//! | [`search`] | all objects | exponential in the number of concurrent operations |
//! | `shortcuts` | registers and texts that the search does not decide at once, with the next four | |
//! | `shortage` | registers, if a value is seen more often than it can have been written | O(n log n) |
//! | `segments` | registers | exponential, but with few choices for each write |
//! | `windows` | registers, if the operations of a short time have no order | as `segments` |
//! | `pieces` | texts whose appended pieces are distinct, as registers | O(n log n) |
//! | [`witness`] | whether a witnessed order of the changes explains the whole history | O(n log n) |
//!
//! No verdict leaves without proof: an order is replayed ([`proof`]), and a history without one is reduced to the few operations
//! that already have none (`conflict.rs`). [`super::explain::orders`] explains why each order of these fails.
//! `order`, `longest` and `log_order` give a page its order. `precedence` orders the operations that have equal times.

pub(crate) mod bits;
pub(crate) mod conflict;
pub(crate) mod decide;
pub(crate) mod finished;
pub(crate) mod gaps;
pub(crate) mod locks;
pub(crate) mod log;
pub(crate) mod log_conflict;
pub(crate) mod log_order;
pub(crate) mod longest;
pub(crate) mod order;
mod pieces;
mod plan;
pub(crate) mod precedence;
pub(crate) mod producer;
pub(crate) mod proof;
pub(crate) mod queue;
pub(crate) mod queue_prefix;
mod removals;
pub(crate) mod search;
mod segment_moves;
mod segments;
pub(crate) mod sets;
mod shortage;
mod shortcuts;
pub(crate) mod sweep;
mod uses;
mod windows;
pub(crate) mod witness;
pub(crate) mod zones;

/// The time and memory that a decider may use for one part.
#[derive(Clone, Copy)]
pub struct Budget<'b> {
    /// Operations that a search may try.
    pub steps_max: u64,
    /// Bytes of states that a search may keep.
    pub bytes_max: u64,
    /// Whether time is up, by the caller's clock.
    pub is_over: &'b (dyn Fn() -> bool + Sync),
}

impl Budget<'static> {
    /// Without any bound.
    pub const BOUNDLESS: Budget<'static> = Budget { steps_max: u64::MAX, bytes_max: u64::MAX, is_over: &|| false };
}

/// Why there is no verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Exhausted {
    /// [`Budget::steps_max`].
    Steps,
    /// [`Budget::bytes_max`].
    Memory,
    /// [`Budget::is_over`].
    Time,
    /// More than [`search::WIDTH_MAX`] operations are under way at once.
    Width,
}

impl Exhausted {
    /// The name in results.
    #[doc(hidden)]
    pub fn name(self) -> &'static str {
        match self {
            Exhausted::Steps => "steps",
            Exhausted::Memory => "memory",
            Exhausted::Time => "time",
            Exhausted::Width => "width",
        }
    }
}
