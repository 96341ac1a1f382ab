//! Unique ids: no two operations return the same id.

use crate::history::format::ParseError;
use crate::history::objects::Names;
use crate::history::workload::judgement::{Finding, Judgement, Tally};
use crate::history::workload::recorded::Recorded;
use crate::sort::Sort;

pub(super) fn judge(history: &Recorded) -> Result<Judgement, ParseError> {
    history.expect_only(&["generate"], "generate in a history of unique ids")?;
    let (mut names, mut duplicated) = (Names::new(), Tally::default());
    // For each id, the first operation that has returned it, and whether that is counted as a duplicate.
    let mut firsts: Vec<Option<(usize, bool)>> = Vec::new();
    let mut ids: u64 = 0;
    for (index, operation) in history.operations.iter().enumerate().filter(|(_, it)| it.end().is_some()) {
        ids += 1;
        let id = history.values.spelled(operation.value());
        let name = names.name(&id);
        firsts.resize(names.len(), None);
        let (first, is_counted) = firsts[name as usize].get_or_insert((index, false));
        if *first == index || std::mem::replace(is_counted, true) {
            continue;
        }
        duplicated.add(|| {
            let mut both = [&history.operations[*first], operation];
            both.sort_stable_by_key(|it| it.end().map(|end| end.event));
            let [earlier, operation] = both;
            let message = format!(
                "duplicated id: {}, client {} got {id}. Client {} got it too, {}",
                history.when(earlier),
                earlier.process,
                operation.process,
                history.when(operation)
            );
            Finding::new("duplicated_id", message, vec![*first, index])
        });
    }
    let findings = Vec::from_iter(duplicated.finding("ids are duplicated"));
    // The first id cannot be wrong.
    Ok(Judgement { answers: ids.saturating_sub(1), findings, ..Judgement::default() })
}
