//! Checks a history against all levels of isolation at once.

use crate::history::transactions::anomaly::{Anomaly, Examples};
use crate::history::transactions::cycles::Cycles;
use crate::history::transactions::graph::{Edge, Graph};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::{History, KeyKind};
use crate::history::transactions::reads::Reads;
use crate::history::transactions::registers::Registers;
use crate::history::transactions::words::{Names, Words};
use crate::history::transactions::writes::{RepeatedWrite, Writes};
use crate::history::transactions::{lists, timing};
use crate::history::workload::promise::Level;

/// The anomalies of a history, and how much of it could be checked.
#[derive(Debug)]
pub(crate) struct Conclusion {
    /// Those that rule out the weakest level come first.
    pub(crate) anomalies: Vec<Anomaly>,
    /// The keys for which the reads do not show the order of all writes.
    unordered_keys: usize,
    /// Those of them for which real time does not show it either.
    unordered_keys_with_time: usize,
}

/// Fails if a value is written to a key twice.
pub(crate) fn check(history: &History, names: &dyn Names) -> Result<Conclusion, RepeatedWrite> {
    let words = Words { history, names };
    let (mut conclusion, edges) = infer(history, &words)?;
    let cycles = Cycles::find(history, edges, conclusion.ruled_out());
    conclusion.anomalies.extend(cycles.describe(&words));
    conclusion.anomalies.sort_by_key(|anomaly| (anomaly.level, anomaly.timing, anomaly.kind));
    Ok(conclusion)
}

/// The conclusion without the cycles, and the dependencies.
pub(super) fn infer(history: &History, words: &Words) -> Result<(Conclusion, Groups<Edge>), RepeatedWrite> {
    let writes = Writes::new(history)?;
    let mut examples = Examples::default();
    let reads = Reads::new(history, &writes, words, &mut examples);
    let mut conclusion = Conclusion { anomalies: examples.anomalies, unordered_keys: 0, unordered_keys_with_time: 0 };

    let mut graph = Graph::new(history);
    let registers = Registers::new(history, &writes, &reads);
    for (key, &kind) in history.keys.iter().enumerate() {
        let is_ordered = match kind {
            KeyKind::List => lists::infer(history, &writes, &reads, key, &mut graph),
            KeyKind::Register => registers.infer(key, &mut graph),
        };
        let is_ordered_by_time = kind == KeyKind::Register && registers.infer_from_time(key, &mut graph);
        conclusion.unordered_keys += usize::from(!is_ordered);
        conclusion.unordered_keys_with_time += usize::from(!is_ordered && !is_ordered_by_time);
    }
    registers.infer_from_snapshots(&mut graph);
    timing::infer(history, &reads.took_effect, &mut graph);
    Ok((conclusion, graph.finish()))
}

impl Conclusion {
    /// The weakest level that the history rules out. It rules out all stronger levels too.
    pub(crate) fn ruled_out(&self) -> Option<Level> {
        self.anomalies.iter().map(|anomaly| anomaly.level).min()
    }

    /// The number of keys for which only some dependencies could be inferred. If it is 0, a pass is a proof.
    pub(crate) fn unordered_keys(&self, level: Level) -> usize {
        if level == Level::StrictSerializable { self.unordered_keys_with_time } else { self.unordered_keys }
    }
}
