//! Old paths in `report`.

mod operations;

pub(crate) mod export_processes {
    pub use crate::compat::report::operations::Step;
    #[doc(hidden)]
    pub use crate::report::export::processes::OperationEvent as Moment;
}

pub(crate) mod index {
    #[doc(hidden)]
    pub use crate::report::index::{FailureGroup as Way, RunFailure as Trouble, SweepOrigin as Maker};
}

pub(crate) mod index_html {
    use crate::report::index::commands::FlagsOfSweep;
    pub use crate::report::index::run_text::{class, sign};
    use crate::report::index::{Index, Run};

    /// The command that repeats a run. Another build, or another scenario file, says that it is one.
    pub fn replay(index: &Index, run: &Run) -> String {
        FlagsOfSweep::default().replay(index, run)
    }

    /// The command that repeats a run as it was without cures.
    pub fn command(index: &Index, run: &Run) -> String {
        FlagsOfSweep::default().replay_without_workarounds(index, run)
    }
}

pub(crate) mod story_chapters {
    use crate::report::story::past;
    use crate::trace::typed::Kind;
    use crate::trace::{EventKind, Place};

    /// Whether a place is the node of this number.
    pub fn is_node(place: Place, node: u64) -> bool {
        past::is_node(place, node)
    }

    /// Whether the text of a fault says that the node `name` loses data: `n2 loses its disk`.
    pub fn loses_data(what: &str, name: &str) -> bool {
        let node = name.strip_prefix('n').and_then(|digits| digits.parse().ok());
        let kind = EventKind::Fault { kind: None, what: what.to_owned() };
        node.is_some_and(|node| matches!(Kind::of(&kind), Kind::Fault(fault) if fault.loses_data(node)))
    }
}
