//! The arguments `--baseline` and `--accept` of `sweep`, `junit` and `merge`, and the lines about old and new failures.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::index;
use crate::campaign::store::stored::{Reader, Stored};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, remark, say_folded};
use crate::report::index::baseline::{Baseline, Comparison, Origin};
use crate::report::schema::baseline::{ComparedFailure, Status};
use crate::report::schema::flags::RunFlags;
use crate::text::plain;
use crate::text::stack;

/// The earlier sweep.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// The results of an earlier sweep, or their JSON file. Failures that it had too are counted apart, and fail the command
    /// only if they have become more frequent. So do known findings. In a first job, name an empty folder, or that of --out.
    #[arg(long, value_name = "FOLDER")]
    baseline: Option<PathBuf>,
    /// Accept all failures of these runs. They do not fail the command, and are old for a sweep that has its result as --baseline.
    #[arg(long)]
    accept: bool,
}

impl Arguments {
    /// Whether one of the two flags is given.
    pub fn is_given(&self) -> bool {
        self.baseline.is_some() || self.accept
    }

    /// `output` is the folder that gets the index of this command, and `flags` has the options of its runs.
    pub fn read(&self, output: &Path, flags: &RunFlags) -> Result<Option<Baseline>, String> {
        self.read_as(Stored::SCENARIOS, &|file| index::read(file, output), output, flags)
    }

    /// Refuses a baseline that a command with this `output` removes, and another file in the place of the baseline's copy.
    pub fn check(&self, stored: Stored, output: &Path) -> Result<(), WriteError> {
        files::apart(&stored.earlier(output), self.baseline.as_slice())?;
        if self.baseline.is_some() { stored.check_copy(output) } else { Ok(()) }
    }

    /// The same as `read`, for any kind of sweep.
    pub fn read_as(
        &self,
        stored: Stored,
        reader: Reader<'_>,
        output: &Path,
        flags: &RunFlags,
    ) -> Result<Option<Baseline>, String> {
        let read =
            |asked| stored.read_baseline(asked, reader, output, flags).map_err(|why| format!("--baseline: {why}"));
        let named = self.baseline.as_deref().map(read).transpose()?;
        if !self.accept {
            return Ok(named);
        }
        let mut own = Baseline::empty(output.join(stored.file).display().to_string(), Origin::Accepted, flags);
        own.replaced = named.map(Box::new);
        Ok(Some(own))
    }
}

/// The short text that stands for a group of failures if all of them are old.
pub(crate) fn old_text(comparison: Option<&Comparison>, signature: &str, detail: Detail) -> Option<String> {
    let comparison = comparison.filter(|comparison| comparison.is_all_old(signature))?;
    let lines = |failure: &ComparedFailure| match detail {
        Detail::Verbose => text(failure),
        Detail::Brief => format!("{}replay: {}\n", headline(failure), plain::line(&failure.replay)),
    };
    Some(comparison.of_group(signature).map(lines).collect())
}

/// The lines below a group of failures of which some are new. `replay` is the line that the group has shown.
pub(crate) fn new_text(signature: &str, comparison: Option<&Comparison>, replay: &str) -> String {
    let lines = |failure: &ComparedFailure| match failure.status {
        Status::New if failure.replay == replay => plain::folded(&format!("new: {}\n", plain::line(&failure.reason))),
        _ => text(failure),
    };
    comparison.into_iter().flat_map(|comparison| comparison.of_group(signature)).map(lines).collect()
}

/// Says the failures of the baseline that are gone.
pub(crate) fn say_gone(comparison: Option<&Comparison>) -> Result<(), Unwritten> {
    let mut gone = comparison.into_iter().flat_map(Comparison::gone);
    gone.try_for_each(|failure| say_folded(format_args!("GONE {}: {}", failure.signature, failure.reason)))
}

/// Says why the release of a changed core could not serve as the baseline of its known findings.
pub(super) fn say_uncompared(why: &str) {
    remark(format_args!("the known findings were not compared with the release: {why}"));
}

fn text(failure: &ComparedFailure) -> String {
    let reason =
        plain::folded(&format!("in {}; {}", plain::counted(failure.runs, "run"), plain::line(&failure.reason)));
    format!("{}{reason}\nreplay: {}\n", headline(failure), plain::line(&failure.replay))
}

fn headline(failure: &ComparedFailure) -> String {
    let (word, property) =
        (failure.status.word().to_uppercase(), failure.signature.split(':').next().unwrap_or_default());
    plain::folded(&plain::line(format_args!("{word} {property}: {}", stack::headline(&failure.message)))) + "\n"
}
