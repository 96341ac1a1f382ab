//! Transactions of Jepsen's workloads `list-append` and `rw-register`, checked against a level of isolation.
//!
//! This file translates the operations for the [checker](crate::history::transactions), and its conclusion into a
//! judgement. Each operation is one transaction, and has the same index there.

use std::collections::BTreeMap;

use crate::history::format::edn::{Cursor, Syntax};
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::{Allowance, ParseError, ParseErrorKind};
use crate::history::topics;
use crate::history::transactions::{
    Anomaly, Conclusion, Ending, History, KeyKind, Names, RepeatedWrite, Transaction, check,
};
use crate::history::workload::judgement::{Edge, Finding, Judgement};
use crate::history::workload::promise::{Level, Terms};
use crate::history::workload::recorded::{Recorded, RecordedOperation};
use crate::text::plain::counted;

/// Fails if an operation is not a transaction, or if a value is written to a key twice.
pub(super) fn judge(recorded: &Recorded, level: Level, terms: &Terms<'_>) -> Result<Judgement, ParseError> {
    let mut translation = Translation::new(recorded, terms);
    // A read does not show whether its key is a list or a register, so all writes come first.
    for operation in &recorded.operations {
        translation.declare_keys(operation)?;
    }
    for operations in recorded.operations.chunks(OPERATIONS_PER_LOOK_AT_CLOCK) {
        operations.iter().try_for_each(|operation| translation.add(operation))?;
        if (terms.is_over)() {
            return Ok(Judgement { undecided: Some("time exhausted".to_owned()), ..Judgement::default() });
        }
    }
    let conclusion = check(&translation.history, &translation).map_err(|repeated| translation.refusal(repeated))?;
    let (forbidden, allowed): (Vec<&Anomaly>, Vec<&Anomaly>) =
        conclusion.anomalies.iter().partition(|anomaly| anomaly.level <= level);
    let mut remarks = Vec::from_iter(allowed_remark(&allowed, level));
    if forbidden.is_empty() {
        remarks.extend(limit_of_pass(&conclusion, level, translation.keys.len()));
    } else {
        remarks.push(translation.legend(forbidden[0].transactions[0]));
    }
    let is_ruled_out = |other: &Level| conclusion.ruled_out().is_some_and(|weakest| weakest <= *other);
    Ok(Judgement {
        answers: translation.answers,
        findings: forbidden.into_iter().map(|anomaly| finding(anomaly, &translation)).collect(),
        ruled_out: LEVELS.into_iter().filter(is_ruled_out).collect(),
        remarks,
        ..Judgement::default()
    })
}

fn finding(anomaly: &Anomaly, names: &dyn Names) -> Finding {
    let mut message = format!("{}: {}", anomaly.name(), anomaly.message);
    if anomaly.count > 1 {
        message += &format!(". The history has {} such cases", anomaly.count);
    }
    let edges = anomaly.cycle.iter().map(|edge| Edge {
        from: edge.from,
        name: names.transaction(edge.from),
        to: edge.to,
        label: edge.dependency.word(),
        sentence: edge.sentence.clone(),
    });
    Finding { kind: anomaly.word(), message, operations: anomaly.transactions.clone(), cycle: edges.collect() }
}

fn allowed_remark(allowed: &[&Anomaly], level: Level) -> Option<String> {
    let mut words = Vec::new();
    for word in allowed.iter().map(|anomaly| anomaly.word()) {
        if !words.contains(&word) {
            words.push(word);
        }
    }
    (!words.is_empty()).then(|| format!("anomalies that {} allows: {}", level.name(), words.join(", ")))
}

fn limit_of_pass(conclusion: &Conclusion, level: Level, keys: usize) -> Option<String> {
    let unordered = Some(conclusion.unordered_keys(level)).filter(|&unordered| unordered > 0)?;
    Some(format!(
        "only some dependencies could be inferred, so an anomaly may be hidden: \
         the order of the writes is not fully known for {unordered} of {}",
        counted(keys, "key")
    ))
}

/// The history for the checker, and the way back from its numbers.
struct Translation<'a> {
    recorded: &'a Recorded,
    history: History,
    /// The number and the kind of each key, by its number as a value.
    keys: BTreeMap<u32, (usize, KeyKind)>,
    key_values: Vec<u32>,
    /// The numbers of vectors, sets and maps, by their text. They follow the numbers of the file's single values.
    compounds: BTreeMap<String, u32>,
    compound_texts: Vec<String>,
    /// The text of a register's initial value, unless that is nil.
    initial: Option<String>,
    /// Whether each invocation has a line of its own, which can name the transaction.
    is_named_by_line: bool,
    answers: u64,
}

/// One step of a transaction, which Jepsen calls a micro-operation.
#[derive(Clone, Copy)]
struct Step {
    /// The kind of key that the step writes to, or `None` for a read.
    writes: Option<KeyKind>,
    key: Form,
    value: Form,
    whole: Form,
}

impl<'a> Translation<'a> {
    fn new(recorded: &'a Recorded, terms: &Terms<'_>) -> Translation<'a> {
        let mut lines = Vec::from_iter(recorded.operations.iter().map(|operation| operation.invoked.line));
        lines.sort();
        Translation {
            recorded,
            history: History::default(),
            keys: BTreeMap::new(),
            key_values: Vec::new(),
            compounds: BTreeMap::new(),
            compound_texts: Vec::new(),
            initial: terms.initial.and_then(spelled_initial),
            is_named_by_line: lines.windows(2).all(|pair| pair[0] != pair[1]),
            answers: 0,
        }
    }

    fn declare_keys(&mut self, operation: &RecordedOperation) -> Result<(), ParseError> {
        for step in self.steps(operation, steps_of(operation))? {
            let Some(kind) = step.writes else { continue };
            if self.key(step.key, kind).1 != kind {
                return Err(self.wrong(operation, "either appends or writes to one key, not both", step.whole));
            }
        }
        Ok(())
    }

    fn add(&mut self, operation: &RecordedOperation) -> Result<(), ParseError> {
        let ending = match operation.outcome {
            topics::Ending::Ok => Ending::Committed,
            topics::Ending::Failed => Ending::Aborted,
            topics::Ending::Unknown => Ending::Unknown,
        };
        let invoked = operation.invoked.event.into();
        let returned = operation.end().map_or(u64::MAX, |end| end.event.into());
        self.history.begin(Transaction { client: operation.process as usize, ending, invoked, returned });
        let steps = self.steps(operation, steps_of(operation))?;
        if ending == Ending::Committed && operation.asked.value != NOTHING {
            self.compare_with_invocation(operation, &steps)?;
        }
        for step in steps {
            match step.writes {
                Some(_) if step.value == NOTHING => return Err(self.wrong(operation, "a value to write", step.whole)),
                Some(KeyKind::Register) if self.is_initial(step.value) => {
                    return Err(self.wrong(operation, "a write of another value than the initial one", step.whole));
                }
                Some(kind) => {
                    let (key, value) = (self.key(step.key, kind).0, self.number(step.value));
                    self.history.write(key, value);
                }
                None if ending == Ending::Committed => self.add_read(operation, step)?,
                None => {}
            }
        }
        Ok(())
    }

    fn add_read(&mut self, operation: &RecordedOperation, step: Step) -> Result<(), ParseError> {
        let is_row = matches!(step.value, Form::Row(..));
        let (key, kind) = self.key(step.key, if is_row { KeyKind::List } else { KeyKind::Register });
        let values = match kind {
            KeyKind::List if !is_row && step.value != NOTHING => {
                return Err(self.wrong(operation, "a vector or nil as the result of reading a list", step.whole));
            }
            KeyKind::List => self.recorded.values.forms(step.value),
            KeyKind::Register if self.is_initial(step.value) => &[],
            KeyKind::Register => &[step.value],
        };
        let values = Vec::from_iter(values.iter().map(|&value| self.number(value)));
        self.history.read(key, &values);
        self.answers += 1;
        Ok(())
    }

    /// A completion may fill in values, but must not change the steps.
    fn compare_with_invocation(&mut self, operation: &RecordedOperation, done: &[Step]) -> Result<(), ParseError> {
        let asked = self.steps(operation, operation.asked.value)?;
        let mut is_same = |(asked, done): (&Step, &Step)| {
            let is_open = asked.writes.is_none() || asked.value == NOTHING;
            asked.writes == done.writes
                && self.number(asked.key) == self.number(done.key)
                && (is_open || self.number(asked.value) == self.number(done.value))
        };
        if asked.len() == done.len() && asked.iter().zip(done).all(&mut is_same) {
            return Ok(());
        }
        Err(self.recorded.wrong_value(operation, "the steps of the invocation"))
    }

    fn steps(&self, operation: &RecordedOperation, transaction: Form) -> Result<Vec<Step>, ParseError> {
        let values = &self.recorded.values;
        if !matches!(transaction, Form::Row(..)) {
            return Err(self.wrong(operation, "a transaction such as [[:r 1 nil] [:append 2 3]]", transaction));
        }
        let step = |&whole: &Form| {
            let wrong = || self.wrong(operation, "a step [:r key value], [:w key value] or [:append key value]", whole);
            let (Form::Row(..), &[Form::One(name), key, value]) = (whole, values.forms(whole)) else {
                return Err(wrong());
            };
            let writes = match values.names.text(name).trim_start_matches(':') {
                "r" | "read" => None,
                "w" | "write" => Some(KeyKind::Register),
                "append" => Some(KeyKind::List),
                _ => return Err(wrong()),
            };
            Ok(Step { writes, key, value, whole })
        };
        values.forms(transaction).iter().map(step).collect()
    }

    /// The number and the kind of a key. A new key gets this kind.
    fn key(&mut self, key: Form, kind: KeyKind) -> (usize, KeyKind) {
        let value = self.number(key);
        *self.keys.entry(value).or_insert_with(|| {
            self.key_values.push(value);
            (self.history.add_key(kind), kind)
        })
    }

    fn number(&mut self, value: Form) -> u32 {
        if let Form::One(name) = value {
            return name;
        }
        let values = &self.recorded.values;
        *self.compounds.entry(values.spelled(value)).or_insert_with_key(|text| {
            self.compound_texts.push(text.clone());
            (values.names.len() + self.compound_texts.len() - 1) as u32
        })
    }

    fn is_initial(&self, value: Form) -> bool {
        self.initial.as_ref().map_or(value == NOTHING, |initial| *initial == self.recorded.values.spelled(value))
    }

    fn wrong(&self, operation: &RecordedOperation, expected: &'static str, found: Form) -> ParseError {
        let text = self.recorded.values.spelled(found);
        let found = format!("`{}`", String::from_iter(text.chars().take(FOUND_CHARACTERS_MAX)));
        let line = operation.end().unwrap_or(operation.invoked).line as usize;
        ParseError { line, column: 1, wrong: ParseErrorKind::Expected { expected, found } }
    }

    fn refusal(&self, repeated: RepeatedWrite) -> ParseError {
        let [first, line] = repeated.transactions.map(|index| self.recorded.operations[index].invoked.line as usize);
        let expected = "distinct values for each key, so that a read names its writer";
        let (value, key) = (self.value(repeated.value), Names::key(self, repeated.key));
        let found = format!("a second write of {value} to key {key}, after the one in line {first}");
        ParseError { line, column: 1, wrong: ParseErrorKind::Expected { expected, found } }
    }

    /// Explains the names of transactions by an example.
    fn legend(&self, transaction: usize) -> String {
        let name = self.transaction(transaction);
        match self.is_named_by_line {
            true => {
                let line = self.recorded.operations[transaction].invoked.line;
                format!("transactions are named by lines: {name} is invoked in line {line}")
            }
            false => "transactions are numbered from T1, in the order of their invocations".to_owned(),
        }
    }
}

impl Names for Translation<'_> {
    fn transaction(&self, transaction: usize) -> String {
        let line = self.recorded.operations[transaction].invoked.line as usize;
        format!("T{}", if self.is_named_by_line { line } else { transaction + 1 })
    }

    fn key(&self, key: usize) -> String {
        self.value(self.key_values[key])
    }

    fn value(&self, value: u32) -> String {
        let values = &self.recorded.values;
        match (value as usize).checked_sub(values.names.len()) {
            Some(compound) => self.compound_texts[compound].clone(),
            None => values.spelled_within(Form::One(value)),
        }
    }

    fn initial(&self) -> String {
        self.initial.clone().unwrap_or_else(|| "nil".to_owned())
    }
}

fn steps_of(operation: &RecordedOperation) -> Form {
    if operation.outcome == topics::Ending::Ok { operation.value() } else { operation.argument() }
}

/// The value of `--initial` in the spelling of the file's values. `None` for nil.
fn spelled_initial(text: &str) -> Option<String> {
    let mut values = Values::with_maps();
    let allowance = Allowance::boundless();
    let value = Cursor::new(text.as_bytes(), 0, Syntax::Edn, &allowance).form(&mut values);
    value.map_or_else(|_| Some(text.to_owned()), |value| (value != NOTHING).then(|| values.spelled(value)))
}

const LEVELS: [Level; 5] = [
    Level::ReadUncommitted,
    Level::ReadCommitted,
    Level::SnapshotIsolation,
    Level::Serializable,
    Level::StrictSerializable,
];

const FOUND_CHARACTERS_MAX: usize = 40;
const OPERATIONS_PER_LOOK_AT_CLOCK: usize = 4096;
