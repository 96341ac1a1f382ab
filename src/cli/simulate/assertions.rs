//! The lines of a sweep about the assertions and the workload of a whole server.

use std::collections::BTreeMap;

use crate::check::counter::{ChecklistItem, Counter};
use crate::cli::shared::detail::Detail;
use crate::cli::simulate::few_lines;
use crate::text::plain;

/// The counts of the events that must sometimes happen, and the names of all that no run has reached. `exercised` has the marks
/// of the sweep.
pub(super) fn lines(exercised: &BTreeMap<String, u64>, detail: Detail) -> Vec<String> {
    let mut lines = Vec::new();
    for (counter, counted, never) in [
        (Counter::Succeeded, "operations that succeeded", "never succeeded"),
        (Counter::Always, "always", "never checked"),
        (Counter::Sometimes, "sometimes", "never happened"),
    ] {
        let (reached, missed): (Vec<_>, Vec<_>) = counter.counts(exercised).partition(|(_, count)| *count > 0);
        if !reached.is_empty() && (counter == Counter::Sometimes || detail == Detail::Verbose) {
            let counts = Vec::from_iter(reached.iter().map(|(name, count)| format!("{} ({count})", plain::line(name))));
            lines.push(format!("{counted}: {}", counts.join("; ")));
        }
        if !missed.is_empty() {
            lines.push(format!("{never}: {}", Vec::from_iter(missed.iter().map(|it| plain::line(it.0))).join("; ")));
        }
    }
    let items = Vec::from_iter(ChecklistItem::counts(exercised));
    lines.extend(items.chunk_by(|one, next| one.0.list == next.0.list).map(|list| of_checklist(list, detail)));
    lines
}

/// The brief lines, folded. If these are more than `lines_max`, only the counts remain, in [`LINES_MIN`] lines.
pub(super) fn within(exercised: &BTreeMap<String, u64>, lines_max: usize) -> Vec<String> {
    let brief = few_lines::folded(lines(exercised, Detail::Brief));
    if few_lines::count(&brief) <= lines_max {
        return brief;
    }
    let mut shares = Vec::new();
    for (counter, noun) in
        [(Counter::Succeeded, "operations"), (Counter::Always, "assertions"), (Counter::Sometimes, "situations")]
    {
        let reached = counter.counts(exercised).filter(|(_, count)| *count > 0).count();
        let all = counter.counts(exercised).count();
        shares.extend((all > 0).then(|| format!("{reached} of {all} {noun}")));
    }
    let items = Vec::from_iter(ChecklistItem::counts(exercised));
    for list in items.chunk_by(|one, next| one.0.list == next.0.list) {
        let met = list.iter().filter(|(_, uses)| *uses > 0).count();
        shares.push(format!("{met} of {} {}", list.len(), list[0].0.list));
    }
    vec![few_lines::list("the runs reached ", &shares, "; the page has all", LINES_MIN)]
}

fn of_checklist(items: &[(ChecklistItem<'_>, u64)], detail: Detail) -> String {
    let missed = Vec::from_iter(items.iter().filter(|(_, uses)| *uses == 0).map(|(item, _)| item.name));
    let never_met = match missed.len() {
        0 => String::new(),
        count if count > NAMES_MAX && detail != Detail::Verbose => "; the page lists the others".to_owned(),
        _ => format!("; never met: {}", missed.join(", ")),
    };
    plain::line(format!("{}: {} of {}{never_met}", items[0].0.list, items.len() - missed.len(), items.len()))
}

/// The lines of the shortest form.
pub(super) const LINES_MIN: usize = 2;

/// The most names of one checklist in a brief summary.
const NAMES_MAX: usize = 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_checklist_names_its_unused_items_unless_they_are_many() {
        let mut marks = BTreeMap::new();
        Counter::Used.add(&mut marks, ChecklistItem { list: "requests", name: "Fetch" }, 3);
        Counter::Used.add(&mut marks, ChecklistItem { list: "requests", name: "Vote" }, 0);
        (10..40).for_each(|it| Counter::Used.add(&mut marks, ChecklistItem { list: "ids", name: &it.to_string() }, 0));
        let brief = ["ids: 0 of 30; the page lists the others", "requests: 1 of 2; never met: Vote"];
        assert_eq!(lines(&marks, Detail::Brief), brief);
        assert!(lines(&marks, Detail::Verbose)[0].ends_with("38, 39"));
        assert_eq!(within(&marks, 2), brief);
        Counter::Sometimes.add(&mut marks, "a leader is cut off", 0);
        let counts = "the runs reached 0 of 1 situations, 0 of 30 ids, 1 of 2 requests; the page has all";
        assert_eq!(within(&marks, 2), [counts]);
    }
}
