//! The page of a checked file, within the limit of memory.
//!
//! A page needs more memory for an operation than a check does. If it cannot have all operations, it has those around the
//! violation, or else the first ones. It always has the operations that the explanations name, also the failed ones.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::history::Outcome;
use crate::history::explain::headline::capitalized;
use crate::history::explain::steps::Steps;
use crate::history::format::nemesis::Fault;
use crate::history::format::origins::FileLines;
use crate::history::objects::Failed;
use crate::history::topics::recorded::Moment;
use crate::history::workload::judgement::Edge;
use crate::history_files::availability::Timed;
use crate::history_files::check::{Options, Verdict};
use crate::history_files::conflict::CoreOperation;
use crate::history_files::files::CheckedFile;
use crate::history_files::keys::KeyConflict;
use crate::history_files::left_out::ShownLeftOut;
use crate::history_files::order;
use crate::report::content::{CycleLink, KeyMarks, Report};
use crate::report::history_page::{self, Judged, Listed};
use crate::report::listing::{self, Listing};
use crate::text::plain::counted;
use crate::time::Instant;

/// The texts of a page that do not come from the history.
pub(crate) struct Heading {
    pub name: String,
    pub replay: String,
}

/// The operations of a page: a range, others that explanations name, and then those that the history leaves out.
struct Excerpt<'f> {
    file: &'f CheckedFile,
    /// Indexes in the history, ascending.
    indexes: Vec<usize>,
    /// The indexes without a gap among them.
    range: Range<usize>,
    left_out: ShownLeftOut<'f>,
}

/// The page. A signal ends the search for its orders.
pub(crate) fn of(file: &CheckedFile, heading: Heading, options: &Options, interrupted: &AtomicBool) -> String {
    let CheckedFile { checked, subject, kafka, keys, .. } = file;
    let (verdict, message, core, orders) = match &checked.verdict {
        Verdict::Linearizable if checked.answers == 0 => ("nothing_to_check", None, &[][..], &[][..]),
        Verdict::Linearizable => ("passed", None, &[][..], &[][..]),
        Verdict::NotLinearizable { message, core, orders } => {
            ("violated", Some(message.clone()), &core[..], &orders[..])
        }
        Verdict::Undecided { why } => ("undecided", Some(why.clone()), &[][..], &[][..]),
    };
    let (availability, plots) = Timed::of(file).map(|timed| (timed.measure(), timed.plots())).unzip();
    let listing = listing_of(file);
    let excerpt = Excerpt::new(file, &listing, core, options.bytes_max);
    let mut notes = Vec::from_iter(excerpt.note(listing.len()));
    notes.extend(file.notes().map(ToString::to_string));
    let is_ordered = kafka.is_none() && file.promise().is_none() && matches!(verdict, "passed" | "violated");
    let mut steps = if is_ordered { excerpt.steps(core, options, interrupted) } else { Steps::default() };
    if steps.missing > 0 && verdict == "passed" {
        notes.push("No order is drawn: the search for it reached a limit.".to_owned());
        steps = Steps::default();
    } else if steps.missing > 0 {
        notes.push(format!("No order is drawn for {}: the search reached a limit.", counted(steps.missing, "key")));
    }
    let of_verdict = keys.violated.first().and_then(|key| key.conflict.as_ref()).filter(|it| it.core == core);
    let mut conflict = excerpt.numbers(core, of_verdict.map_or(&[], |conflict| &conflict.failed));
    let is_abridged = |number: usize| excerpt.indexes.get(number).is_some_and(|&index| listing.is_abridged(index));
    conflict.iter_mut().filter(|(number, _)| !is_abridged(*number)).for_each(|(_, told)| told.clear());
    let prefix = steps.stop_in(&conflict.iter().map(|(number, _)| *number).collect::<Vec<_>>());
    let prefix = prefix.map(|stop| (stop.sentence.clone(), stop.last_steps.clone()));
    let Heading { name, replay } = heading;
    let (facts, orders) = (facts(file, interrupted), orders.to_vec());
    let judged =
        Judged { name, subject, promise: file.promise(), verdict, message, orders, prefix, facts, notes, replay };
    let long_answer = |(number, &index): (usize, &usize)| Some((number, listing.long_answer(index)?));
    let rest = Report {
        faults: excerpt.faults(&listing, file.faults()),
        availability,
        plots: plots.map(|plots| plots.listing_only(excerpt.times(&listing))),
        leads: file.remarks().iter().map(|sentence| (capitalized(sentence), None)).collect(),
        keys: excerpt.marks(&listing),
        lines: excerpt.lines(),
        cycles: excerpt.cycles(),
        answers: excerpt.indexes.iter().enumerate().filter_map(long_answer).collect(),
        ..Report::default()
    };
    let left_out = excerpt.left_out.iter().filter_map(|operation| listing.left_out(operation));
    let operations = excerpt.indexes.iter().map(|&index| listing.operation(index)).chain(left_out).collect();
    let listed = Listed { operations, conflict, left_out: excerpt.left_out.iter().count() };
    let is_whole = subject.log.is_empty() && excerpt.indexes.len() == listing.len();
    let rest = rest.with_steps(steps).with_changes(subject.objects.as_deref().filter(|_| is_whole));
    history_page::page(judged, &listing, listed, rest)
}

fn listing_of(file: &CheckedFile) -> Listing<'_> {
    match (&file.kafka, &file.workload) {
        (Some(kafka), _) => Listing::of_kafka(kafka),
        (_, Some(workload)) => Listing::of_workload(&workload.history),
        _ => Listing::of(&file.subject),
    }
}

fn facts(file: &CheckedFile, interrupted: &AtomicBool) -> Vec<(String, String)> {
    let mut facts = vec![
        (if file.promise().is_some() { "promise" } else { "model" }, file.model()),
        ("format", file.checked.format().to_owned()),
    ];
    facts.extend(file.checked.dialect.as_ref().map(|dialect| ("read as", dialect.to_string())));
    facts.extend(interrupted.load(Ordering::Relaxed).then(|| ("partial", PARTIAL.to_owned())));
    facts.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

impl<'f> Excerpt<'f> {
    fn new(file: &'f CheckedFile, listing: &Listing<'_>, core: &[CoreOperation], bytes_max: u64) -> Excerpt<'f> {
        let conflicts = || file.keys.violated.iter().filter_map(|key| key.conflict.as_ref());
        let last_answer = core.iter().filter(|operation| operation.index.is_some()).max_by_key(|it| it.returned);
        let free_bytes = bytes_max.saturating_sub(PROGRAM_BYTES + file.kept_bytes * COPIES);
        let middle = last_answer.and_then(|operation| operation.index).unwrap_or(0);
        let mut left_out = ShownLeftOut::of(file);
        let left_out_bytes = left_out.share_of(free_bytes, listing);
        let range = range_around(listing, middle, free_bytes - left_out_bytes);
        let left_out_max = ((left_out_bytes / BYTES_PER_OPERATION) as usize).max(OPERATIONS_MIN);
        left_out.add_around(listing, &range, middle, left_out_max);
        let mut excerpt = Excerpt { file, indexes: Vec::new(), range: range.clone(), left_out };
        let named = conflicts().flat_map(|conflict| &conflict.core).chain(core);
        let mut others = BTreeSet::from_iter(named.filter_map(|operation| operation.index));
        others.extend(file.further_findings().iter().flat_map(|finding| &finding.operations));
        for (_, failed) in conflicts().flat_map(|conflict| &conflict.failed) {
            others.extend(excerpt.index_in_log(failed));
            excerpt.left_out.add(failed);
        }
        excerpt.indexes.extend(others.range(..range.start));
        excerpt.indexes.extend(range.clone().chain(others.range(range.end..).copied()));
        excerpt
    }

    /// The history of a run lists its failed operations.
    fn index_in_log(&self, failed: &Failed) -> Option<usize> {
        let invocation = (failed.process, failed.invoked, &Outcome::Failed);
        self.file.subject.log.iter().position(|it| (it.client.0, it.invoked.0, &it.outcome) == invocation)
    }

    fn number(&self, index: usize) -> Option<usize> {
        self.indexes.binary_search(&index).ok()
    }

    /// The operations of a conflict on the page, each with its words in the table.
    fn numbers(&self, core: &[CoreOperation], failed: &[(usize, Failed)]) -> Vec<(usize, String)> {
        let of_failed = |(_, failed): &(usize, Failed)| match self.index_in_log(failed) {
            Some(index) => self.number(index),
            None => Some(self.indexes.len() + self.left_out.place_of(failed)?),
        };
        let number = |(place, operation): (usize, &CoreOperation)| {
            let number = match operation.index {
                Some(index) => self.number(index),
                None => failed.iter().find(|(other, _)| *other == place).and_then(of_failed),
            };
            Some((number?, operation.told.clone()))
        };
        core.iter().enumerate().filter_map(number).collect()
    }

    /// The lines of the file in which each operation of the page is invoked and completed.
    fn lines(&self) -> Vec<(u32, u32)> {
        let of_history = self.indexes.iter().map(|&index| lines_of(self.file, index).unwrap_or_default());
        let all = of_history.chain(self.left_out.iter().map(|operation| operation.lines));
        all.map(|FileLines { invoked, completed }| (invoked, completed)).collect()
    }

    fn steps(&self, core: &[CoreOperation], options: &Options, interrupted: &AtomicBool) -> Steps {
        if let Some(workload) = &self.file.workload {
            let mut steps = Steps::default();
            for order in &workload.judgement.orders {
                steps.add_own(&workload.history, order, &|index| self.number(index));
            }
            return steps;
        }
        // Their search would only reach its limit again.
        let undecided = BTreeSet::from_iter(self.file.keys.undecided.iter().flat_map(|(key, _)| &key.operations));
        let number = |index: usize| self.number(index).filter(|_| !undecided.contains(&index));
        let conflict = Vec::from_iter(core.iter().filter_map(|operation| operation.index));
        order::of(&self.file.subject, &number, &conflict, options, interrupted)
    }

    fn marks(&self, listing: &Listing<'_>) -> KeyMarks {
        let keys = &self.file.keys;
        let numbers = |indexes: &[usize]| Vec::from_iter(indexes.iter().filter_map(|&index| self.number(index)));
        let further = |conflict: &KeyConflict| {
            let operations = self.numbers(&conflict.core, &conflict.failed).into_iter().map(|(number, _)| number);
            (capitalized(&conflict.message), Vec::from_iter(operations))
        };
        let findings = self.file.further_findings().iter();
        let of_workload = findings.map(|finding| (capitalized(&finding.message), numbers(&finding.operations)));
        let mut marks = KeyMarks {
            further: keys.further().map(further).chain(of_workload).collect(),
            violated: keys.violated.iter().flat_map(|violated| numbers(&violated.key.operations)).collect(),
            undecided: keys.undecided.iter().flat_map(|(key, _)| numbers(&key.operations)).collect(),
            all: listing.keys(&|index| self.number(index)),
        };
        self.left_out.join_keys(&mut marks, self.indexes.len());
        for conflict in keys.violated.iter().filter_map(|key| key.conflict.as_ref()).filter(|it| !it.failed.is_empty())
        {
            listing::join_key(&mut marks.all, &further(conflict).1);
        }
        marks
    }

    fn cycles(&self) -> Vec<Vec<CycleLink>> {
        let link = |edge: &Edge| {
            let (name, sentence) = (edge.name.clone(), edge.sentence.clone());
            Some(CycleLink { operation: self.number(edge.from)?, name, label: edge.label, sentence })
        };
        let findings = self.file.workload.iter().flat_map(|workload| &workload.judgement.findings);
        findings.map(|finding| finding.cycle.iter().filter_map(link).collect()).collect()
    }

    /// The faults until the end of the excerpt.
    fn faults<'a>(&self, listing: &Listing<'_>, all: &'a [Fault]) -> &'a [Fault] {
        let next = self.indexes.last().map(|last| last + 1).filter(|&next| next < listing.len());
        let end = next.map_or(u64::MAX, |next| listing.operation(next).invoked.0);
        &all[..all.partition_point(|fault| fault.stamp <= end)]
    }

    /// The times of the first and the last invocation in the range; `None` if the page has all operations.
    fn times(&self, listing: &Listing<'_>) -> Option<(Instant, Instant)> {
        let invoked = |index: usize| listing.operation(index).invoked;
        (self.indexes.len() < listing.len()).then(|| (invoked(self.range.start), invoked(self.range.end - 1)))
    }

    fn note(&self, count: usize) -> Option<String> {
        let which = match self.file.checked.verdict {
            Verdict::NotLinearizable { .. } => "those around the violation",
            _ => "the first ones",
        };
        let shown = self.indexes.len();
        (shown < count).then(|| {
            format!("The page has {shown} of the {count} operations, {which}. With more --memory, it has more.")
        })
    }
}

/// The lines of the operation with this index in the file's listing.
fn lines_of(file: &CheckedFile, index: usize) -> Option<FileLines> {
    let of_moments = |invoked: Moment, completed: Option<Moment>| FileLines {
        invoked: invoked.line,
        completed: completed.map_or(0, |moment| moment.line),
    };
    if let Some(kafka) = &file.kafka {
        return kafka.history.operations.get(index).map(|it| of_moments(it.invoked, it.completed));
    }
    if let Some(workload) = &file.workload {
        return workload.history.operations.get(index).map(|it| of_moments(it.invoked, it.completed));
    }
    let origins = &file.unchecked.origins;
    if file.subject.log.is_empty() { origins.entries.get(index) } else { origins.log.get(index) }.copied()
}

/// The widest range around an operation that fits into this memory.
fn range_around(listing: &Listing<'_>, middle: usize, free_bytes: u64) -> Range<usize> {
    let (mut range, mut bytes) = (middle..middle, 0);
    while range.len() < listing.len() && (bytes < free_bytes || range.len() < OPERATIONS_MIN) {
        let grows_back = range.end == listing.len() || range.start > 0 && range.len() % 2 == 1;
        range = if grows_back { range.start - 1..range.end } else { range.start..range.end + 1 };
        let index = if grows_back { range.start } else { range.end - 1 };
        let text_bytes =
            listing.operation(index).what.len() + listing.long_answer(index).map_or(0, |answer| answer.len());
        bytes += BYTES_PER_OPERATION + BYTES_PER_LETTER * text_bytes as u64;
    }
    range
}

/// The reason why a page lacks parts.
pub(crate) const PARTIAL: &str = "a signal came before all of this history was explained";

/// A page has so many operations, whatever the limit.
const OPERATIONS_MIN: usize = 200;

/// The memory of the program without a history.
const PROGRAM_BYTES: u64 = 20 << 20;

/// The operations, and the copies that the orders need.
const COPIES: u64 = 3;

/// The memory of an operation while its page is made, by measurement.
const BYTES_PER_OPERATION: u64 = 1_000;

/// The same for each byte of its words.
const BYTES_PER_LETTER: u64 = 6;
