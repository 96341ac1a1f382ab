//! An eventual set, or a broadcast: reads may be stale, but in the end they have every element.
//!
//! The *final reads* are those that the test marks, or else the last read. A final read must have each element that an earlier
//! add has acknowledged, or that an earlier read has returned. No read may have an element twice, or one that no add can have
//! added by then.

use crate::history::format::ParseError;
use crate::history::format::names::{Form, NOTHING};
use crate::history::name::Name;
use crate::history::objects::Names;
use crate::history::topics::Ending;
use crate::history::workload::judgement::{Finding, Judgement, Tally};
use crate::history::workload::recorded::{Recorded, RecordedOperation};
use crate::text::plain::counted;

/// The operations that tell of one element, by their indexes.
#[derive(Clone, Copy, Default)]
struct Element {
    /// The first add that has not failed, or else a failed one.
    add: Option<usize>,
    /// The add or the read that was the first to return with it.
    known_by: Option<usize>,
    /// The last read that was looked at and has it.
    in_read: Option<usize>,
    is_wrong: bool,
}

struct Set<'h> {
    history: &'h Recorded,
    names: Names,
    /// By name.
    elements: Vec<Element>,
    invented: Tally,
    duplicated: Tally,
    lost: Tally,
}

pub(super) fn judge(history: &Recorded) -> Result<Judgement, ParseError> {
    history.expect_only(&["add", "broadcast", "read"], "add, broadcast or read in an eventual set")?;
    let (invented, duplicated, lost) = Default::default();
    let mut set = Set { history, names: Names::new(), elements: Vec::new(), invented, duplicated, lost };
    history.named(&ADDS).for_each(|(index, add)| set.on_add(index, add));
    let reads = Vec::from_iter(history.named(&["read"]).filter(|(_, read)| read.end().is_some()));
    for &(index, read) in &reads {
        if !matches!(read.value(), NOTHING | Form::Row(..) | Form::Set(..)) {
            return Err(history.wrong_value(read, "the elements of a set"));
        }
        set.on_read(index, read);
    }
    let finals = final_reads(history, &reads);
    finals.iter().for_each(|&(index, read)| set.on_final_read(index, read));

    let mut judgement = Judgement { answers: reads.len() as u64, ..Judgement::default() };
    let acknowledged = || history.named(&ADDS).filter(|(_, add)| add.end().is_some());
    let unread = acknowledged().filter(|(_, add)| finals.last().is_none_or(|(_, read)| !add.precedes(read))).count();
    if unread > 0 && unread == acknowledged().count() && !reads.is_empty() {
        judgement.undecided =
            Some("no final read comes after an acknowledged add, so a loss cannot be seen".to_owned());
    } else if unread > 0 && !reads.is_empty() {
        let adds = counted(unread, "acknowledged add");
        judgement.remarks.push(format!("no final read covers the last {adds}, so a loss there cannot be seen"));
    }
    let findings = [
        set.lost.finding("elements are lost"),
        set.invented.finding("elements are invented"),
        set.duplicated.finding("elements are duplicated"),
    ];
    judgement.findings.extend(findings.into_iter().flatten());
    Ok(judgement)
}

/// Of the successful reads, the marked ones. In a history without marks, the last one.
pub(super) fn final_reads<'h>(
    history: &Recorded,
    reads: &[(usize, &'h RecordedOperation)],
) -> Vec<(usize, &'h RecordedOperation)> {
    match history.operations.iter().any(|operation| operation.is_final) {
        true => reads.iter().copied().filter(|(_, read)| read.is_final).collect(),
        false => reads.last().copied().into_iter().collect(),
    }
}

impl Set<'_> {
    fn name(&mut self, form: Form) -> Name {
        let name = match form {
            Form::One(name) => self.names.name(self.history.values.names.text(name)),
            _ => self.names.name(&self.history.values.spelled(form)),
        };
        self.elements.resize(self.names.len(), Element::default());
        name
    }

    fn on_add(&mut self, index: usize, add: &RecordedOperation) {
        let name = self.name(add.argument());
        let first = &mut self.elements[name as usize].add;
        if first.is_none_or(|first| self.history.operations[first].outcome == Ending::Failed) {
            *first = Some(index);
        }
        if add.end().is_some() {
            self.learn(name, index);
        }
    }

    fn learn(&mut self, name: Name, index: usize) {
        let end = |index: usize| self.history.operations[index].end().map(|end| end.event);
        let known_by = &mut self.elements[name as usize].known_by;
        if known_by.is_none_or(|known| end(index) < end(known)) {
            *known_by = Some(index);
        }
    }

    fn on_read(&mut self, index: usize, read: &RecordedOperation) {
        let history = self.history;
        for &form in history.values.forms(read.value()) {
            let name = self.name(form);
            let element = &mut self.elements[name as usize];
            let is_repeated = element.in_read.replace(index) == Some(index);
            let add = element.add.map(|add| &history.operations[add]);
            let is_added = add.is_some_and(|add| add.may_affect(read));
            if is_added && !is_repeated {
                self.learn(name, index);
                continue;
            }
            if std::mem::replace(&mut element.is_wrong, true) {
                continue;
            }
            let seen = format!("{}, client {} read {}", history.when(read), read.process, self.names.text(name));
            if is_added {
                let message = format!("duplicated element: {seen} twice in one answer");
                self.duplicated.add(|| Finding::new("duplicated_element", message, vec![index]));
                continue;
            }
            let reason = match add {
                None => "No client added it",
                Some(add) if add.outcome == Ending::Failed => "Its add failed",
                Some(_) => "Its add began only after that read",
            };
            let operations = element.add.into_iter().chain([index]).collect();
            self.invented
                .add(|| Finding::new("invented_element", format!("invented element: {seen}. {reason}"), operations));
        }
    }

    fn on_final_read(&mut self, index: usize, read: &RecordedOperation) {
        let history = self.history;
        for &form in history.values.forms(read.value()) {
            let name = self.name(form);
            self.elements[name as usize].in_read = Some(index);
        }
        for (name, element) in self.elements.iter_mut().enumerate().filter(|(_, it)| it.in_read != Some(index)) {
            let Some(known_by) = element.known_by.take_if(|known| history.operations[*known].precedes(read)) else {
                continue;
            };
            self.lost.add(|| {
                let (witness, value) = (&history.operations[known_by], self.names.text(name as Name));
                let did = if history.f(witness) == "read" { "read" } else { "added" };
                let which = if read.is_final { "A final read" } else { "The last read" };
                let message = format!(
                    "lost element: {}, client {} {did} {value}. {which}, by client {} {}, lacks it",
                    history.when(witness),
                    witness.process,
                    read.process,
                    history.when(read)
                );
                Finding::new("lost_element", message, vec![known_by, index])
            });
        }
    }
}

const ADDS: [&str; 2] = ["add", "broadcast"];
