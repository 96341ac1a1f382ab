//! The quorum and the load of a row. Rows of equal cases can be compared.

use std::fmt;

use crate::report::schema::bench::BenchRow;
use crate::text::plain::counted;

/// One thing to measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Case {
    /// `None` for a quorum that runs elsewhere.
    pub nodes: Option<u16>,
    /// Bytes of a record's value.
    pub record_bytes: usize,
    pub load: Load,
}

/// When the clients send records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Load {
    /// The clients together keep so many records unacknowledged. Each client has its own connections.
    InFlight { records: u64, clients: u32 },
    /// So many records are due in each second at one client, however long the earlier ones take.
    Rate(u64),
}

impl Case {
    /// The case that this row has measured.
    pub fn of(row: &BenchRow) -> Case {
        let load = row.rate.map_or(Load::InFlight { records: row.in_flight, clients: row.clients }, Load::Rate);
        Case { nodes: Some(row.nodes).filter(|&nodes| nodes > 0), record_bytes: row.record_bytes, load }
    }

    /// A row of this case without figures.
    pub fn empty_row(self) -> BenchRow {
        let (in_flight, rate) = match self.load {
            Load::InFlight { records, .. } => (records, None),
            Load::Rate(rate) => (0, Some(rate)),
        };
        let (nodes, record_bytes, clients) = (self.nodes.unwrap_or(0), self.record_bytes, self.load.clients());
        BenchRow { nodes, record_bytes, in_flight, rate, clients, ..BenchRow::default() }
    }

    /// The row of this case. A quorum that runs elsewhere matches one of any size.
    pub fn find(self, rows: &[BenchRow]) -> Option<&BenchRow> {
        rows.iter().find(|row| {
            let other = Case::of(row);
            let has_other_size = self.nodes.zip(other.nodes).is_some_and(|(one, other)| one != other);
            !has_other_size && (self.record_bytes, self.load) == (other.record_bytes, other.load)
        })
    }

    /// The case in words, without its load.
    pub fn quorum(self) -> String {
        match self.nodes {
            Some(nodes) => format!("{}, {} B", counted(nodes, "node"), self.record_bytes),
            None => format!("{} B", self.record_bytes),
        }
    }
}

impl Load {
    /// The number of clients.
    pub fn clients(self) -> u32 {
        match self {
            Load::InFlight { clients, .. } => clients,
            Load::Rate(_) => 1,
        }
    }
}

/// Whether the row has a rate, and the acknowledgements have fallen behind it.
pub(crate) fn is_behind(row: &BenchRow) -> bool {
    row.rate.is_some_and(|rate| row.records_per_second.unwrap_or(0.0) < KEPT_SHARE * rate as f64)
}

impl fmt::Display for Case {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, {}", self.quorum(), self.load)
    }
}

impl fmt::Display for Load {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Load::InFlight { records, clients: 1 } => write!(f, "{records} in flight"),
            Load::InFlight { records, clients } => write!(f, "{records} in flight/{clients}"),
            Load::Rate(rate) => write!(f, "{rate}/s"),
        }
    }
}

/// A rate counts as kept if this share of it is acknowledged. One slow sync at the end of a round costs a few percent.
const KEPT_SHARE: f64 = 0.95;
