//! The feature `fault_reports`: a core learns which faults touch which machines, so that its own checks can demand a
//! cause for an error.

use serde::Serialize;

/// An entry of the field `faults`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(crate) struct Touch {
    pub node: u32,
    pub kind: Kind,
}

/// The protocol's page describes each kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Kind {
    FirstStart,
    Stop,
    Network,
    Delay,
    Disk,
    ClockStep,
    WrongClock,
}

/// The field `faults`, for the end of a message.
pub(crate) fn field_of(touches: &[Touch]) -> String {
    format!(r#","faults":{}"#, serde_json::json!(touches))
}
