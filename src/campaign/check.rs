//! Checks a recorded history for linearizability, as `kraftbed check` does. The [first page](crate#checking-a-history) has an example.

pub use crate::history::format::parse_error::ParseError;
pub use crate::history::format::times::Order;
pub use crate::history::format::{Dialect, FailedCas, Format, Hints, NilRead};
pub use crate::history::model::Model;
pub use crate::history_files::check::{Checked, Options, Unreadable, Verdict, check};
pub use crate::history_files::conflict::CoreOperation;
