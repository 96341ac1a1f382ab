//! A counter: a read returns the sum of the adds that were acknowledged before it, and of some that may have taken effect.
//!
//! Of an eventual counter, only the [final reads](super::sets) must have the acknowledged adds. Other reads may lack any add.
//! A final read must be a sum of whole adds. Of other reads, only the bounds are checked.

use std::ops::RangeInclusive;

use crate::history::format::names::NOTHING;
use crate::history::format::{Format, ParseError};
use crate::history::topics::Ending;
use crate::history::workload::judgement::{Finding, Judgement, Tally};
use crate::history::workload::promise::Terms;
use crate::history::workload::recorded::{Recorded, RecordedOperation};
use crate::history::workload::sets::final_reads;
use crate::sort::Sort;

/// The reads that must have all acknowledged adds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reads {
    Current,
    Eventual,
}

/// The sums of the positive and of the negative adds until an event.
#[derive(Clone, Copy, Default)]
struct Sums {
    up: i128,
    down: i128,
}

type Add<'h> = (&'h RecordedOperation, i128);

pub(super) fn judge(history: &Recorded, promised: Reads, terms: &Terms<'_>) -> Result<Judgement, ParseError> {
    let names = [&STEPS[..], &["add", "read"]].concat();
    history.expect_only(&names, "add, inc, dec or read in a counter")?;
    let initial = i128::from(terms.initial_number()?.unwrap_or(0));
    let adds = adds(history)?;
    let invoked = sums(history, adds.iter().map(|(add, delta)| (add.invoked.event, *delta)));
    let acknowledged = sums(history, adds.iter().filter_map(|(add, delta)| Some((add.end()?.event, *delta))));
    let reads = Vec::from_iter(history.named(&["read"]).filter(|(_, read)| read.end().is_some()));
    let finals = Vec::from_iter(final_reads(history, &reads).into_iter().map(|(index, _)| index));
    let (mut lost, mut invented, mut impossible) = <(Tally, Tally, Tally)>::default();
    for &(index, read) in &reads {
        // A counter that was never written may be absent.
        let value = if read.value() == NOTHING { Some(0) } else { history.integer(read.value()) };
        let value = i128::from(value.ok_or_else(|| history.wrong_value(read, "a whole number"))?);
        let place_among_finals = finals.binary_search(&index).ok();
        let is_current = promised == Reads::Current || place_among_finals.is_some();
        let certain = if is_current { acknowledged[read.invoked.event as usize] } else { Sums::default() };
        let possible = invoked[read.end().unwrap_or(read.invoked).event as usize];
        let (least, most) = (initial + certain.up + possible.down, initial + possible.up + certain.down);
        let finding = |kind, name: &str, reason: String| {
            let message = format!("{name}: {}, client {} read {value}. {reason}", history.when(read), read.process);
            Finding::new(kind, message, vec![index])
        };
        if value < initial + possible.down || value > initial + possible.up {
            let reason = format!("The adds that had begun allow only {least} to {most}");
            invented.add(|| finding("invented_add", "invented add", reason));
        } else if value < least || value > most {
            let bound = if value < least { format!("at least {least}") } else { format!("at most {most}") };
            lost.add(|| {
                finding("lost_add", "lost add", format!("After the acknowledged adds, the counter is {bound}"))
            });
        } else if place_among_finals.is_some_and(|place| place < EXACT_READS_MAX)
            && !is_sum(value - initial, &adds, read)
        {
            let reason = "No choice of the unacknowledged adds gives that sum".to_owned();
            impossible.add(|| finding("impossible_sum", "impossible sum", reason));
        }
    }
    let findings = [
        lost.finding("reads lack acknowledged adds"),
        invented.finding("reads have invented adds"),
        impossible.finding("reads have impossible sums"),
    ];
    let is_covered = |(add, _): &Add<'_>| finals.last().is_some_and(|&last| add.precedes(&history.operations[last]));
    let hides_loss = promised == Reads::Eventual && !reads.is_empty() && !adds.iter().any(is_covered);
    Ok(Judgement {
        answers: reads.len() as u64,
        findings: findings.into_iter().flatten().collect(),
        undecided: hides_loss.then(|| "no final read comes after an acknowledged add, so a loss cannot be seen".into()),
        ..Judgement::default()
    })
}

/// The adds that have not failed, each with its amount.
fn adds(history: &Recorded) -> Result<Vec<Add<'_>>, ParseError> {
    let mut adds = Vec::new();
    for add in history.operations.iter().filter(|it| history.f(it) != "read" && it.outcome != Ending::Failed) {
        let f = history.f(add);
        // The completion of an increment may have the new value of the counter.
        let amount = match f {
            "add" => history.integer(add.argument()),
            _ if add.asked.value == NOTHING || history.format == Format::Lines => Some(1),
            _ => history.integer(add.asked.value),
        };
        let amount = i128::from(amount.ok_or_else(|| history.wrong_value(add, "a whole number to add"))?);
        adds.push((add, if f.starts_with("dec") { -amount } else { amount }));
    }
    Ok(adds)
}

/// For each event, the sums of the amounts at it and before it.
fn sums(history: &Recorded, amounts: impl Iterator<Item = (u32, i128)>) -> Vec<Sums> {
    let mut sums = vec![Sums::default(); history.events];
    for (event, amount) in amounts {
        sums[event as usize] = Sums { up: amount.max(0), down: amount.min(0) };
    }
    let mut total = Sums::default();
    for sum in &mut sums {
        total = Sums { up: total.up + sum.up, down: total.down + sum.down };
        *sum = total;
    }
    sums
}

/// Whether the acknowledged adds and a choice of the others give the value. It is also true if there are too many sums to list.
fn is_sum(value: i128, adds: &[Add<'_>], read: &RecordedOperation) -> bool {
    let (certain, mut optional): (Vec<Add<'_>>, Vec<Add<'_>>) =
        adds.iter().filter(|(add, _)| add.may_affect(read)).partition(|(add, _)| add.precedes(read));
    // With the small amounts first, the sums soon merge into few ranges.
    optional.sort_stable_by_key(|(_, amount)| amount.abs());
    let base: i128 = certain.iter().map(|(_, amount)| amount).sum();
    let mut ranges = vec![base..=base];
    for (_, amount) in optional {
        let moved = Vec::from_iter(ranges.iter().map(|range| range.start() + amount..=range.end() + amount));
        ranges = merged([ranges, moved].concat());
        if ranges.len() > RANGES_MAX {
            return true;
        }
    }
    ranges.iter().any(|range| range.contains(&value))
}

fn merged(mut ranges: Vec<RangeInclusive<i128>>) -> Vec<RangeInclusive<i128>> {
    ranges.sort_stable_by_key(|range| *range.start());
    let mut merged: Vec<RangeInclusive<i128>> = Vec::new();
    for range in ranges {
        match merged.last_mut().filter(|last| *range.start() <= last.end() + 1) {
            Some(last) => *last = *last.start()..=*range.end().max(last.end()),
            None => merged.push(range),
        }
    }
    merged
}

/// The operations that change a counter by one, unless their invocation has an amount.
pub(super) const STEPS: [&str; 6] = ["inc", "incr", "increment", "dec", "decr", "decrement"];

/// Each exact check goes through all adds. A test has one final read for each node.
const EXACT_READS_MAX: usize = 100;

const RANGES_MAX: usize = 256;
