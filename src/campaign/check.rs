//! Checks a recorded history for linearizability, as `kraftbed check` does. The [first page](crate#checking-a-history) has an example.

pub use crate::history_files::check::{Checked, Options, Unreadable, Verdict, check};
