//! The verdict of a model that the user supplies as a command.

use crate::history::format::ParseError;
use crate::history::workload::judgement::Judgement;
use crate::history::workload::recorded::Recorded;
use crate::history_files::check::Options;
use crate::history_files::reading::Watch;

pub(super) fn judge(
    _history: &Recorded,
    command: &str,
    _options: &Options,
    _watch: &Watch<'_>,
) -> Result<Judgement, ParseError> {
    Ok(Judgement { undecided: Some(format!("{command} is not asked")), ..Judgement::default() })
}
