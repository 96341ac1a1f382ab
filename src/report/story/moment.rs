//! One event of a story, with its sentence and its importance.

/// One event of a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    pub weight: Weight,
    /// The index of the event in the trace.
    pub row: usize,
    /// The event in words, without its place. An event of the world may begin with the node that it hits: `n2 loses its disk`.
    pub what: String,
}

/// How important a moment is to its story, the most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// The violation cannot be understood without the moment.
    Essential,
    /// The moment completes what happened to a subject.
    Helpful,
    /// The moment explains the state of a node, for example a restart.
    Around,
}

impl Moment {
    /// A moment of this weight.
    pub fn new(weight: Weight, row: usize, what: String) -> Moment {
        Moment { weight, row, what }
    }

    /// A moment without which the violation cannot be understood.
    pub fn essential(row: usize, what: String) -> Moment {
        Moment::new(Weight::Essential, row, what)
    }
}
