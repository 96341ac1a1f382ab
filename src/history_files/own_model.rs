//! The verdict of a model that the user supplies, as a command or in Rust.
//!
//! Each key is decided by itself. All keys get few steps at first, so that a hard key does not hide the violation of an
//! easy one. The violation with the earliest return is reduced to its conflict.

use crate::history::engine::{Budget, Exhausted};
use crate::history::format::{ParseError, ParseErrorKind};
use crate::history::own_model::conflict::reduce;
use crate::history::own_model::decide::{Decision, decide};
use crate::history::own_model::{State, Stop, Transitions};
use crate::history::topics::Ending;
use crate::history::workload::judgement::{Finding, Judgement, KeyOrder};
use crate::history::workload::recorded::{Recorded, RecordedOperation};
use crate::history_files::check::Options;
use crate::history_files::model_cache::{CachedModel, Source};
use crate::history_files::model_command::ModelCommand;
use crate::history_files::model_operations::{Part, parts};
use crate::history_files::model_process::{Failure, ModelProcess};
use crate::history_files::reading::Watch;
use crate::text::plain::counted;

/// Asks a command. The fields that are `ignored` do not reach it.
pub(super) fn judge(
    history: &Recorded,
    command: &str,
    ignored: &[String],
    options: &Options,
    watch: &Watch<'_>,
) -> Result<Judgement, ParseError> {
    let started = ModelProcess::start(command, watch, bytes_beside(history, options));
    let process = started.map_err(|error| Failure::Broken(format!("cannot be started: {error}")));
    match process.and_then(ModelCommand::new) {
        Ok(model) => judge_by(history, model, ignored, options, watch),
        Err(failure) => unanswered(failure, 1, "before the model's first line"),
    }
}

/// The same for any model.
pub(super) fn judge_by(
    history: &Recorded,
    source: impl Source,
    ignored: &[String],
    options: &Options,
    watch: &Watch<'_>,
) -> Result<Judgement, ParseError> {
    let is_over = || watch.is_over();
    let budget = Budget { steps_max: options.steps_max, bytes_max: bytes_beside(history, options), is_over: &is_over };
    let mut model = CachedModel::new(source);
    let parts = match parts(history, ignored, &mut model, &budget) {
        Ok(parts) => parts,
        Err((index, failure)) => {
            let line = history.operations[index].invoked.line;
            return unanswered(failure, line, &format!("in reading, at line {line}"));
        }
    };
    let Verdicts { mut violations, undecided, orders } = decide_parts(history, &parts, &mut model, &budget)?;
    violations.sort_by_key(|violation| violation.part.calls[violation.accused].returned);
    let answers = history.operations.iter().filter(|operation| operation.outcome == Ending::Ok).count() as u64;
    let mut judgement = Judgement { answers, orders, ..Judgement::default() };
    if let [first, others @ ..] = &violations[..] {
        let state = model.describe(first.state_before);
        explain(history, first, &state, &mut model, &budget, &mut judgement)?;
        judgement.remarks.extend(keys_sentence("also violated", others.iter().map(|other| other.part)));
        judgement.remarks.extend(keys_sentence("undecided", undecided.iter().map(|&(part, _)| part)));
    } else if let [(part, why), others @ ..] = &undecided[..] {
        let operations = counted(part.calls.len(), "operation");
        let key = part.key.as_ref().map_or(String::new(), |key| format!(" of key {}", shortened(key)));
        let others = match others.len() {
            0 => String::new(),
            count => format!(", and of {}", counted(count, "other key")),
        };
        judgement.undecided = Some(format!("{} exhausted on {operations}{key}{others}", why.name()));
    }
    match model.source.finish() {
        Err(Failure::Broken(how)) => Err(model_error(1, &how)),
        Ok(()) | Err(Failure::Exhausted(_)) => Ok(judgement),
    }
}

/// The parts that have not passed, and the orders of all that are decided.
#[derive(Default)]
struct Verdicts<'p> {
    violations: Vec<Violation<'p>>,
    undecided: Vec<(&'p Part, Exhausted)>,
    orders: Vec<KeyOrder>,
}

struct Violation<'p> {
    part: &'p Part,
    /// The index of the call that no order passes.
    accused: usize,
    /// The state at the end of the longest valid order.
    state_before: State,
    steps: u64,
}

fn decide_parts<'p>(
    history: &Recorded,
    parts: &'p [Part],
    model: &mut CachedModel<impl Source>,
    budget: &Budget<'_>,
) -> Result<Verdicts<'p>, ParseError> {
    let mut verdicts = Verdicts::default();
    let mut waiting = Vec::from_iter(parts);
    let mut steps = if parts.len() == 1 { u64::MAX } else { STEPS_FIRST };
    while !waiting.is_empty() {
        let round = Budget { steps_max: steps.min(budget.steps_max), ..*budget };
        let mut hard = Vec::new();
        for part in waiting {
            match decide(&part.calls, model, &round) {
                Ok(decision) => {
                    let state_before = decision.order.last().map_or(model.initial(), |last| last.state_after);
                    let violation = |accused| Violation { part, accused, state_before, steps: decision.steps };
                    verdicts.violations.extend(decision.accused.map(violation));
                    verdicts.orders.push(order_of(part, &decision, state_before, model));
                }
                Err(Stop::Exhausted(Exhausted::Steps)) => hard.push(part),
                Err(Stop::Exhausted(why)) => verdicts.undecided.push((part, why)),
                Err(Stop::Broken(class, how)) => return Err(model_error(part.line_of(class, history), &how)),
            }
        }
        if steps >= budget.steps_max || !verdicts.violations.is_empty() {
            verdicts.undecided.extend(hard.drain(..).map(|part| (part, Exhausted::Steps)));
        }
        waiting = hard;
        steps = steps.saturating_mul(STEPS_FACTOR);
    }
    Ok(verdicts)
}

fn order_of(part: &Part, decision: &Decision, last: State, model: &CachedModel<impl Source>) -> KeyOrder {
    let subject = part.key.as_ref().map_or("the state".to_owned(), |key| format!("key {}", shortened(key)));
    let words = |state: State| format!("{subject} is {}", shortened(&model.describe(state)));
    let steps = decision.order.iter().map(|placed| (part.operations[placed.call], words(placed.state_after)));
    KeyOrder { steps: steps.collect(), wrong: decision.accused.map(|call| (part.operations[call], words(last))) }
}

/// Adds the finding of a violation. `state` is the state before the accused operation.
fn explain(
    history: &Recorded,
    violation: &Violation<'_>,
    state: &str,
    model: &mut dyn Transitions,
    budget: &Budget<'_>,
    judgement: &mut Judgement,
) -> Result<(), ParseError> {
    let Violation { part, accused, steps, .. } = *violation;
    let conflict = reduce(&part.calls, accused, steps, model, budget)
        .map_err(|(class, how)| model_error(part.line_of(class, history), &how))?;
    let operation = &history.operations[part.operations[accused]];
    let key = part.key.as_ref().map_or(String::new(), |key| format!(" on key {}", shortened(key)));
    let message = format!(
        "impossible answer{key}: no order explains the {} of client {} in line {}. The longest valid order \
         leaves the state {} before it",
        history.f(operation),
        operation.process,
        operation.completed.unwrap_or(operation.invoked).line,
        shortened(state),
    );
    let mut operations = Vec::from_iter(conflict.needed.iter().map(|&call| part.operations[call]));
    operations.sort();
    judgement.findings.push(Finding::new("impossible_answer", message, operations));
    if !conflict.untested.is_empty() {
        judgement.remarks.push(format!(
            "the conflict may also need some of {}: a limit ended the search for them",
            counted(conflict.untested.len(), "earlier operation")
        ));
    }
    Ok(())
}

/// `also violated: keys 3, 4`; `None` without any.
fn keys_sentence<'p>(verdict: &str, parts: impl Iterator<Item = &'p Part>) -> Option<String> {
    let keys = Vec::from_iter(parts.filter_map(|part| part.key.as_deref()));
    let named = Vec::from_iter(keys.iter().take(KEYS_SHOWN).map(|key| shortened(key))).join(", ");
    match keys.len() {
        0 => None,
        1 => Some(format!("{verdict}: key {named}")),
        2..=KEYS_SHOWN => Some(format!("{verdict}: keys {named}")),
        count => Some(format!("{verdict}: keys {named}, and {} more", count - KEYS_SHOWN)),
    }
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(CHARACTERS_SHOWN) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// The result if the search cannot begin.
fn unanswered(failure: Failure, line: u32, when: &str) -> Result<Judgement, ParseError> {
    match failure {
        Failure::Exhausted(why) => {
            Ok(Judgement { undecided: Some(format!("{} exhausted {when}", why.name())), ..Judgement::default() })
        }
        Failure::Broken(how) => Err(model_error(line, &how)),
    }
}

fn model_error(line: u32, how: &str) -> ParseError {
    ParseError { line: line as usize, column: 1, wrong: ParseErrorKind::Note { text: format!("the model {how}") } }
}

/// The memory that the operations leave to the model and the search.
fn bytes_beside(history: &Recorded, options: &Options) -> u64 {
    let kept = history.values.kept_bytes() + history.operations.len() * BYTES_PER_OPERATION;
    options.bytes_max.saturating_sub(kept as u64)
}

/// An operation with a few fields, its call, and its places in the plan of a search.
const BYTES_PER_OPERATION: usize = size_of::<RecordedOperation>() + 192;

/// The steps of each key in the first round.
const STEPS_FIRST: u64 = 1_000_000;

/// The factor by which the steps grow from round to round.
const STEPS_FACTOR: u64 = 8;

const KEYS_SHOWN: usize = 10;

/// The characters of a state or a key that a message shows.
const CHARACTERS_SHOWN: usize = 200;
