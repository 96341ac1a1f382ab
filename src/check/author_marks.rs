//! The counts of a run that belong to the assertions and the workload of a whole server.

/// The groups of the marks whose names come from the author of a whole server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AuthorMark {
    /// An assertion that must always hold.
    Held,
    /// An event that must sometimes happen.
    Happened,
    /// An operation of the workload.
    Succeeded,
}

impl AuthorMark {
    pub(crate) const ALL: [AuthorMark; 3] = [AuthorMark::Held, AuthorMark::Happened, AuthorMark::Succeeded];

    /// The beginning of its marks' names.
    pub(crate) const fn prefix(self) -> &'static str {
        ["always:", "sometimes:", "succeeded:"][self as usize]
    }
}
