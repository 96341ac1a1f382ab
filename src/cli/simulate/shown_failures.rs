//! The run by which a sweep shows each group of failures: the smallest seed among those with the mildest faults.

use std::path::{Path, PathBuf};

use crate::campaign::store::index;
use crate::campaign::sweep::Mildest;
use crate::campaign::{Failure, Named, SweepSettings};
use crate::cli::simulate::show;
use crate::report::index::Index;
use crate::report::schema::disks::OrderedRun;
use crate::report::schema::mildest::{MildestKey, MildestLine};
use crate::trace::states::NodeStates;

/// A failure of a sweep, and the result of its smallest seed.
pub(super) struct KeptFailure<'a> {
    pub failure: &'a Failure,
    pub states: &'a NodeStates,
    /// `None` if the result has not been written.
    pub folder: Option<PathBuf>,
    /// The same run with metadata in order.
    pub ordered: Option<OrderedRun>,
}

/// A group of failures, and the run that shows it.
pub(super) struct ShownFailure<'a> {
    pub group: &'a Failure,
    /// `None` if the scenarios expect the failure. Then its smallest seed shows it.
    pub mildest: Option<&'a Mildest>,
    pub run: &'a KeptFailure<'a>,
}

/// The groups in the order of `mildest`, and then the expected ones. `milder` has the result of each of `mildest`.
pub(super) fn all<'a>(
    groups: &'a [KeptFailure<'a>],
    mildest: &'a [Mildest],
    milder: &'a [KeptFailure<'a>],
) -> Vec<ShownFailure<'a>> {
    let unexpected = mildest.iter().zip(milder).map(|(mildest, own)| {
        let smallest = groups.iter().find(|it| mildest.is_in(it.failure)).expect("invariant: each run is in a group");
        let is_shared = own.failure.finished.is_none() && mildest.is_smallest_of(smallest.failure);
        ShownFailure { group: smallest.failure, mildest: Some(mildest), run: if is_shared { smallest } else { own } }
    });
    let expected = groups.iter().filter(|kept| kept.failure.is_as_expected);
    unexpected.chain(expected.map(|run| ShownFailure { group: run.failure, mildest: None, run })).collect()
}

/// The mildest runs for the index in this folder.
pub(super) fn key(shown: &[ShownFailure<'_>], index: &Index, options: &SweepSettings, folder: &Path) -> MildestKey {
    let line = |ShownFailure { group, mildest, run }: &ShownFailure<'_>| {
        let (mildest, failure) = ((*mildest)?, run.failure);
        let told = index.failures.get(&failure.signature).filter(|_| std::ptr::eq(*group, failure)).cloned();
        Some(MildestLine {
            causes: told.unwrap_or_else(|| index::told(failure, run.states, options)).causes,
            folder: run.folder.as_ref().map(|own| index::relative(folder, own)),
            message: run.message(index).to_owned(),
            replay: replay(failure, options),
            runs: mildest.failure.count,
            scenario: failure.named.path.clone(),
            seed: failure.seed,
            severity: mildest.severity,
            signature: failure.signature.clone(),
        })
    };
    let mut key = MildestKey::default();
    key.join(shown.iter().filter_map(line));
    key
}

/// The command that shows the failure with its smallest seed.
pub(super) fn replay(failure: &Failure, options: &SweepSettings) -> String {
    replay_of(&failure.named, failure.seed, options)
}

/// The command that repeats a run of the sweep.
pub(super) fn replay_of(named: &Named, seed: u64, options: &SweepSettings) -> String {
    show::replay(named, seed, &options.flags)
}
