//! A bank: transfers move money between accounts, so every read of all accounts has the same total.
//!
//! The total is the one that the user gives, or else that of the first read.

use crate::history::format::ParseError;
use crate::history::format::names::{Form, NOTHING};
use crate::history::workload::judgement::{Finding, Judgement, Tally};
use crate::history::workload::promise::Terms;
use crate::history::workload::recorded::{Recorded, RecordedOperation};

pub(super) fn judge(history: &Recorded, terms: &Terms<'_>) -> Result<Judgement, ParseError> {
    history.expect_only(&["transfer", "read"], "transfer or read in a bank")?;
    let mut totals = Vec::new();
    for (index, read) in history.named(&["read"]).filter(|(_, read)| read.end().is_some()) {
        totals.push((index, total(history, read)?));
    }
    let given = terms.initial_number()?.map(i128::from);
    let first = totals.first().copied().filter(|_| given.is_none());
    let Some(right) = given.or(first.map(|(_, total)| total)) else { return Ok(Judgement::default()) };
    let (mut lost, mut invented) = <(Tally, Tally)>::default();
    for &(index, total) in totals.iter().filter(|(_, total)| *total != right) {
        let finding = |kind, name: &str| {
            let seen = |read: &RecordedOperation| format!("{}, client {} read", history.when(read), read.process);
            let reason = match first {
                Some((other, _)) => format!("But {} a total of {right}", seen(&history.operations[other])),
                None => format!("The bank has {right}"),
            };
            let message = format!("{name}: {} a total of {total}. {reason}", seen(&history.operations[index]));
            Finding::new(kind, message, first.map(|(other, _)| other).into_iter().chain([index]).collect())
        };
        match total < right {
            true => lost.add(|| finding("lost_money", "lost money")),
            false => invented.add(|| finding("invented_money", "invented money")),
        }
    }
    let findings = [lost.finding("reads have too little"), invented.finding("reads have too much")];
    let remark =
        first.map(|_| format!("the total of {right} is that of the first read; --initial gives the true total"));
    Ok(Judgement {
        // The read that sets the total cannot be wrong.
        answers: (totals.len() - usize::from(first.is_some())) as u64,
        findings: findings.into_iter().flatten().collect(),
        remarks: Vec::from_iter(remark),
        ..Judgement::default()
    })
}

/// The sum of a map from accounts to balances, or of a list of balances. An absent balance is no money.
fn total(history: &Recorded, read: &RecordedOperation) -> Result<i128, ParseError> {
    let wrong = || history.wrong_value(read, "the balances of all accounts, as whole numbers in a map or a list");
    let forms = history.values.forms(read.value());
    let balances = match read.value() {
        Form::Map(..) => Vec::from_iter(forms.iter().skip(1).step_by(2)),
        Form::Row(..) | NOTHING => Vec::from_iter(forms),
        _ => return Err(wrong()),
    };
    let present = balances.into_iter().filter(|balance| **balance != NOTHING);
    present.map(|balance| history.integer(*balance).map(i128::from).ok_or_else(wrong)).sum()
}
