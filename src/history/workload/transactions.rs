//! Transactions of Jepsen's workloads `list-append` and `rw-register`, checked against a level of isolation.

use crate::history::format::ParseError;
use crate::history::workload::judgement::Judgement;
use crate::history::workload::promise::{Level, Terms};
use crate::history::workload::recorded::Recorded;

pub(super) fn judge(_history: &Recorded, level: Level, _terms: &Terms<'_>) -> Result<Judgement, ParseError> {
    Ok(Judgement { undecided: Some(format!("{} is not checked", level.name())), ..Judgement::default() })
}
