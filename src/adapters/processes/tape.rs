//! The messages and answers of a run, so that another run can be compared with it line by line.

use serde_json::Value;

use crate::sim::adapter_protocol::core::{difference, shown};
use crate::sim::adapter_protocol::{CoreError, Rule, thread_steps};

/// The lines of a run, in order. By default it keeps none.
#[derive(Clone, Debug, Default)]
pub struct Tape {
    /// The messages, each with its answer.
    pub lines: Vec<(Vec<u8>, Vec<u8>)>,
    mode: Mode,
    comparison: Comparison,
    /// Describes the answer that has differed from the recorded one.
    pub(crate) difference: Option<String>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    #[default]
    Off,
    Record,
    /// With the number of the line that comes next.
    Play(usize),
}

impl Tape {
    /// A tape of these lines.
    pub fn of(lines: Vec<(Vec<u8>, Vec<u8>)>) -> Tape {
        Tape { lines, ..Tape::default() }
    }

    /// An empty tape that keeps the lines to come.
    pub fn recording() -> Tape {
        Tape { mode: Mode::Record, ..Tape::default() }
    }

    /// From here on answers are compared with those that were recorded.
    pub fn play(&mut self) {
        self.mode = Mode::Play(0);
    }

    /// Whether answers are compared.
    pub fn is_played(&self) -> bool {
        matches!(self.mode, Mode::Play(_))
    }

    /// Whether answers are recorded or compared.
    pub(crate) fn is_on(&self) -> bool {
        self.mode != Mode::Off
    }

    /// The run begins again.
    pub fn rewind(&mut self) {
        self.comparison = Comparison::default();
        match &mut self.mode {
            Mode::Play(next) => *next = 0,
            Mode::Off | Mode::Record => self.lines.clear(),
        }
    }

    /// A line was asked and answered.
    pub fn note(&mut self, asked: &[u8], answer: &[u8]) -> Result<(), CoreError> {
        let next = match &mut self.mode {
            Mode::Off => return Ok(()),
            Mode::Record => {
                self.lines.push((asked.to_vec(), answer.to_vec()));
                return Ok(());
            }
            Mode::Play(next) => next,
        };
        *next += 1;
        match self.lines.get(*next - 1) {
            Some((before, _)) if before == asked || without_log_setting(before) == without_log_setting(asked) => {
                let checked = self.comparison.check(Rule::SameAnswers, &self.lines[..*next], answer);
                checked.inspect_err(|error| self.difference = Some(error.to_string()))
            }
            // The simulator asks something else than in the earlier run, and that is no fault of the core.
            _ => Ok(()),
        }
    }
}

/// Compares the answers of a second run with recorded ones. Threads may differ long before an output does.
#[derive(Clone, Debug, Default)]
pub(in crate::adapters) struct Comparison {
    first_step: Option<String>,
}

impl Comparison {
    /// As [`compare`], for another answer to the last of these lines.
    pub fn check(&mut self, rule: Rule, recorded: &[(Vec<u8>, Vec<u8>)], answer: &[u8]) -> Result<(), CoreError> {
        let Some((asked, expected)) = recorded.last().filter(|(_, expected)| expected != answer) else { return Ok(()) };
        self.first_step = self.first_step.take().or_else(|| thread_steps::first_difference(recorded, answer));
        compare(rule, asked, expected, answer)
            .map_err(|error| self.first_step.clone().map_or(error, |it| rule.broken(it)))
    }
}

/// Two answers to the same line must be the same, apart from log lines, or a core breaks this rule.
pub fn compare(rule: Rule, asked: &[u8], expected: &[u8], answer: &[u8]) -> Result<(), CoreError> {
    if expected == answer {
        return Ok(());
    }
    let (before, now) = match (without_logs(expected), without_logs(answer)) {
        (Some((before, had_logs)), Some((now, has_logs))) if had_logs || has_logs => {
            if before == now {
                return Ok(());
            }
            difference(before.as_bytes(), now.as_bytes())
        }
        _ => difference(expected, answer),
    };
    let asked = shown(asked);
    Err(rule.broken(format!("two answers to one line; it was asked {asked}, answered {before} and then {now}")))
}

/// A message without the setting by which only a recorded run asks for log lines.
fn without_log_setting(line: &[u8]) -> Value {
    let mut messages: Value = serde_json::from_slice(line).unwrap_or_else(|_| line.into());
    if let Some(Value::Object(settings)) = messages.pointer_mut("/0/settings") {
        settings.remove("log");
    }
    messages
}

/// A line of answers in one spelling, without log lines and without empty lists of outputs, and whether it had log lines.
fn without_logs(line: &[u8]) -> Option<(String, bool)> {
    let mut answers: Vec<Value> = serde_json::from_slice(line).ok()?;
    let mut has_logs = false;
    for answer in answers.iter_mut().filter_map(Value::as_object_mut) {
        thread_steps::FIELDS
            .into_iter()
            .chain(["thread_dumps"])
            .for_each(|field| has_logs |= answer.remove(field).is_some());
        let Some(Value::Array(outputs)) = answer.get_mut("outputs") else { continue };
        let explains = |output: &Value| ["log", "describe", "broker_event"].iter().any(|kind| output["type"] == *kind);
        has_logs |= outputs.iter().any(explains);
        outputs.retain(|output| !explains(output));
        if outputs.is_empty() {
            answer.remove("outputs");
        }
    }
    Some((Value::from(answers).to_string(), has_logs))
}
