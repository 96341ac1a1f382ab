//! Checks a recorded history for linearizability, as `kraftbed check` does. The [first page](crate#checking-a-history) has an example.

pub use crate::recorded::check::{Checked, Options, Unreadable, Verdict, check};
