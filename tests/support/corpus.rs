//! The public histories, which are no part of the repository.
#![allow(clippy::disallowed_methods, reason = "the environment names a folder")]

use std::path::{Path, PathBuf};

use crate::skipped;

/// A folder of histories with known verdicts.
pub enum Corpus {
    /// The folder in `KRAFTBED_CORPUS`, which may have few histories.
    Named(PathBuf),
    /// The whole collection, beside the repository.
    Beside(PathBuf),
}

/// The corpus. If it lacks this file or folder, the test is reported as skipped.
pub fn with(part: &str) -> Option<Corpus> {
    let beside = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/data/histories");
    match std::env::var_os("KRAFTBED_CORPUS").map(PathBuf::from) {
        Some(named) if named.join(part).exists() => return Some(Corpus::Named(named)),
        Some(named) => {
            assert!(named.join("README.md").is_file(), "KRAFTBED_CORPUS: {} lacks README.md", named.display())
        }
        None if beside.exists() => return Some(Corpus::Beside(beside)),
        None => {}
    }
    skipped::without(format_args!("a folder in KRAFTBED_CORPUS that has {part}"));
    None
}
