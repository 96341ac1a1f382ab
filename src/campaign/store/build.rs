//! The version and the commit of this program. Only the build that made a run is sure to repeat it exactly.

use std::sync::LazyLock;

use crate::digest::Digest;
use crate::embedded;

/// The version of the package.
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The commit that the program was built from: all forty digits, then a `+` if files other than pages
/// differed from it. Empty if unknown.
pub const COMMIT: &str = env!("KRAFTBED_COMMIT");

/// [`COMMIT`], with a `+` also if this process has other scenarios, kits or adapters than the build had.
pub(crate) fn commit() -> &'static str {
    static IN_USE: LazyLock<String> = LazyLock::new(|| match COMMIT {
        commit if commit.is_empty() || commit.ends_with('+') || !embedded::is_edited() => commit.to_owned(),
        commit => format!("{commit}+"),
    });
    &IN_USE
}

/// The digest of the sources, the libraries and the compiler, with the scenarios, kits and adapters that this process has.
/// Programs with the same one run a seed in the same way.
pub fn sources() -> u64 {
    let mut digest = Digest::new();
    digest.word(env!("KRAFTBED_COMPILED").parse().expect("invariant: the build script writes a number"));
    digest.word(embedded::digest());
    digest.value()
}

/// Version and commit, for people.
pub fn name() -> &'static str {
    static NAME: LazyLock<String> = LazyLock::new(|| match short_commit() {
        "" => format!("{VERSION} (commit unknown)"),
        commit => format!("{VERSION} (commit {commit}{})", if is_changed() { ", with changes" } else { "" }),
    });
    &NAME
}

/// The first ten digits of the commit; empty if it is unknown.
pub fn short_commit() -> &'static str {
    COMMIT.get(..SHORT).unwrap_or_default()
}

/// Whether the program's files differ from the commit.
pub fn is_changed() -> bool {
    commit().ends_with('+')
}

/// The argument of `run` by which another build can say that it is one; empty if the commit is unknown.
pub fn argument() -> String {
    match short_commit() {
        "" => String::new(),
        commit => format!(" --commit {commit}{}", if is_changed() { "+" } else { "" }),
    }
}

/// A warning that this build may not repeat a run of commit `asked`; `None` if it was built from that commit. Two builds with
/// changed files cannot be told apart.
pub fn other_than(asked: &str) -> Option<String> {
    let is_same =
        !COMMIT.is_empty() && COMMIT.starts_with(asked.trim_end_matches('+')) && asked.ends_with('+') == is_changed();
    (!is_same)
        .then(|| format!("the run was made by commit {asked}, but this program is {}: the run may differ", name()))
}

const SHORT: usize = 10;
