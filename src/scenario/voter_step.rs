//! The actions about voters: `add_voter`, `remove_voter`, `upgrade` and `reformat`.
//!
//! [`Action`] is released and gets no further variant, and `shrink` moves bare actions. So such an action is a `Restart`, or
//! for `reformat` a `Wipe`, of a list that begins with a name which no scenario can bind. Only [`VoterStep::pack`] and
//! [`VoterStep::of`] know this form.

use crate::scenario::json::Value;
use crate::scenario::keys::word_for;
use crate::scenario::plan::{Action, Plan, Target};
use crate::scenario::write::target;

/// An action of the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct VoterStep {
    pub verb: Verb,
    /// All nodes, for an upgrade.
    pub target: Target,
    /// The error code with which the leader must answer. The operator then sends the request as it is, and once.
    pub refused: Option<i16>,
    /// The list of `--initial-controllers`, if it is not that of the initial voters.
    pub controllers: Option<Target>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verb {
    Add,
    Remove,
    Upgrade,
    Reformat(Format),
}

/// The flags of `storage format` for a disk of a dynamic quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    NoInitialControllers,
    /// The directory id is that of the node's first disk.
    InitialControllers,
    /// `--initial-controllers` with `--new-voter`.
    NewVoter,
    Standalone,
}

impl VoterStep {
    /// An action without options.
    pub fn new(verb: Verb, target: Target) -> VoterStep {
        VoterStep { verb, target, refused: None, controllers: None }
    }

    /// `None` for any other action.
    pub fn of(action: &Action) -> Option<VoterStep> {
        let (Action::Restart(Target::List(parts)) | Action::Wipe(Target::List(parts))) = action else { return None };
        let [Target::Name(name), target, rest @ ..] = parts.as_slice() else { return None };
        let (word, code) = name.strip_prefix(MARK)?.split_once(' ')?;
        let (_, verb) = verbs().into_iter().find(|(known, _)| *known == word)?;
        Some(VoterStep { verb, target: target.clone(), refused: code.parse().ok(), controllers: rest.first().cloned() })
    }

    /// Those of an action and of its alternatives.
    pub fn within(action: &Action) -> Vec<VoterStep> {
        match action {
            Action::OneOf(actions) => actions.iter().flat_map(VoterStep::within).collect(),
            _ => VoterStep::of(action).into_iter().collect(),
        }
    }

    /// Whether a plan has such an action.
    pub fn is_in(plan: &Plan) -> bool {
        plan.steps.iter().flat_map(|step| &step.actions).any(|action| !VoterStep::within(action).is_empty())
    }

    /// The action for a plan.
    pub fn pack(self) -> Action {
        let code = self.refused.map_or(String::new(), |code| code.to_string());
        let name = Target::Name(format!("{MARK}{} {code}", word_for(&verbs(), &self.verb)));
        let parts = Target::List([name, self.target].into_iter().chain(self.controllers).collect());
        if matches!(self.verb, Verb::Reformat(_)) { Action::Wipe(parts) } else { Action::Restart(parts) }
    }

    /// The action in a scenario.
    pub(super) fn to_value(&self) -> Value {
        let mut members = match self.verb {
            Verb::Upgrade if self.refused.is_none() => return Value::text("upgrade"),
            Verb::Upgrade => vec![("upgrade", Value::number(1))],
            Verb::Add | Verb::Remove => vec![(word_for(CHANGES, &self.verb), target(&self.target))],
            Verb::Reformat(format) => {
                vec![("reformat", target(&self.target)), ("with", Value::text(word_for(FORMATS, &format)))]
            }
        };
        members.extend(self.controllers.as_ref().map(|nodes| ("controllers", target(nodes))));
        members.extend(self.refused.map(|code| ("refused", Value::text(word_for(REFUSALS, &code)))));
        Value::object(members)
    }
}

fn verbs() -> Vec<(&'static str, Verb)> {
    CHANGES.iter().copied().chain(FORMATS.iter().map(|&(word, format)| (word, Verb::Reformat(format)))).collect()
}

/// The actions that send a request.
pub(super) const CHANGES: &[(&str, Verb)] =
    &[("add_voter", Verb::Add), ("remove_voter", Verb::Remove), ("upgrade", Verb::Upgrade)];

/// The values of `with`.
pub(crate) const FORMATS: &[(&str, Format)] = &[
    ("no_initial_controllers", Format::NoInitialControllers),
    ("initial_controllers", Format::InitialControllers),
    ("new_voter", Format::NewVoter),
    ("standalone", Format::Standalone),
];

/// The values of `refused`: Kafka's names and codes.
pub(crate) const REFUSALS: &[(&str, i16)] = &[
    ("REQUEST_TIMED_OUT", 7),
    ("UNSUPPORTED_VERSION", 35),
    ("INVALID_REQUEST", 42),
    ("INVALID_UPDATE_VERSION", 95),
    ("DUPLICATE_VOTER", 126),
    ("VOTER_NOT_FOUND", 127),
];

const MARK: &str = "voters: ";
