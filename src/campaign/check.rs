//! Checks a recorded history for linearizability, as `kraftbed check` does. The [first page](crate#checking-a-history) has an example.

pub use serde_json::Value;

pub use crate::history::format::parse_error::ParseError;
pub use crate::history::format::times::Order;
pub use crate::history::format::{Dialect, FailedCas, Format, Hints, NilRead};
pub use crate::history::model::Model;
pub use crate::history_files::check::{Checked, Options, Unreadable, Verdict, check, check_ignoring};
pub use crate::history_files::conflict::CoreOperation;
pub use crate::history_files::model_trait::{OwnModel, check_with_model};
