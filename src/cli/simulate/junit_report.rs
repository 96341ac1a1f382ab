//! The option `--junit` of `run`, `sweep`, `junit` and `merge`.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::report::xml;

/// Refuses a report in the place of another file, or of one that the command will write. Marks an earlier report as unfinished.
pub(crate) fn reserve(report: Option<&Path>, other_results: &[PathBuf]) -> Result<(), WriteError> {
    let Some(file) = report else { return Ok(()) };
    files::apart(file, other_results)?;
    outputs::reserve(file, Purpose::JunitReport, xml::unfinished().as_bytes())
}
