//! A user's model as the search needs it: with numbers for states and operations, and with each question asked once.

use std::hash::Hash;

use serde_json::Value;

use crate::history::own_model::answers::{Answers, Numbered};
use crate::history::own_model::{Class, State, Stop, Transitions};
use crate::history_files::model_process::{Failure, excerpt};

/// A model in Rust or a command. [`OwnModel`](super::model_trait::OwnModel) explains the methods.
pub(super) trait Source {
    type State: Hash + Eq;

    fn initial(&self) -> Self::State;

    /// `operation` is a JSON object.
    fn step(&mut self, state: &Self::State, operation: &str) -> Result<Vec<Self::State>, Failure>;

    /// The text of an error continues the words "the model".
    fn key(&self, operation: &Value) -> Result<Option<String>, String>;

    fn is_read_only(&self, operation: &Value) -> bool;

    fn ignores(&self, field: &str) -> bool;

    fn describe(&self, state: &Self::State) -> String;

    /// Whether two unequal states are one state in two spellings.
    fn is_respelled(&self, _state: &Self::State, _other: &Self::State) -> bool {
        false
    }

    /// Its memory beside the states.
    fn bytes(&self) -> u64 {
        0
    }

    /// Follows the last question.
    fn finish(&mut self) -> Result<(), Failure> {
        Ok(())
    }
}

/// The reason for which an operation must not change the state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Unchanging {
    Failed,
    ReadOnly,
}

/// A model with the answers that it has given.
pub(super) struct CachedModel<M: Source> {
    pub source: M,
    initial: State,
    states: Numbered<M::State>,
    operations: Numbered<(Box<str>, Option<Unchanging>)>,
    answers: Answers,
}

impl<M: Source> CachedModel<M> {
    /// Asks only for the initial state.
    pub fn new(source: M) -> CachedModel<M> {
        let mut states = Numbered::default();
        let initial = states.number(source.initial());
        CachedModel { source, initial, states, operations: Numbered::default(), answers: Answers::default() }
    }

    /// The class of an operation, which is a JSON object.
    pub fn class(&mut self, operation: String, unchanging: Option<Unchanging>) -> Class {
        self.operations.number((operation.into(), unchanging))
    }

    /// A state as the model writes it.
    pub fn describe(&self, state: State) -> String {
        self.source.describe(self.states.value(state))
    }

    fn ask(&mut self, state: State, class: Class) -> Result<Vec<State>, Failure> {
        let (operation, unchanging) = self.operations.value(class);
        let before = self.states.value(state);
        let after = self.source.step(before, operation)?;
        let Some(unchanging) = unchanging else {
            return Ok(after.into_iter().map(|next| self.states.number(next)).collect());
        };
        let Some(changed) = after.iter().find(|&next| next != before && !self.source.is_respelled(before, next)) else {
            return Ok(Vec::from_iter(after.first().map(|_| state)));
        };
        let reason = match unchanging {
            Unchanging::Failed => "failed",
            Unchanging::ReadOnly => "is read-only",
        };
        let changed = excerpt(self.source.describe(changed).as_bytes());
        Err(Failure::Broken(format!(
            "answered with the state {changed}: expected the same state or none, because the operation {reason}"
        )))
    }
}

impl<M: Source> Transitions for CachedModel<M> {
    fn initial(&self) -> State {
        self.initial
    }

    fn step(&mut self, state: State, class: Class, after: &mut Vec<State>) -> Result<(), Stop> {
        if let Some(known) = self.answers.find(state, class) {
            after.extend_from_slice(known);
            return Ok(());
        }
        let answer = self.ask(state, class).map_err(|failure| match failure {
            Failure::Exhausted(why) => Stop::Exhausted(why),
            Failure::Broken(how) => {
                let state = excerpt(self.describe(state).as_bytes());
                Stop::Broken(class, format!("was asked about this operation in the state {state}, and {how}"))
            }
        })?;
        self.answers.insert(state, class, &answer);
        after.extend(answer);
        Ok(())
    }

    fn bytes(&self) -> u64 {
        self.source.bytes() + self.states.bytes() + self.operations.bytes() + self.answers.bytes()
    }
}
