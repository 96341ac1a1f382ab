//! The form of a built-in property: one description, and the checks.
//!
//! Everything that other modules know about a property comes from its [`Description`], through `registry.rs`. The
//! judge calls a built-in property through the trait [`Property`], like a property of another crate.

use std::fmt;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, Seen};
use crate::check::kinds::ViolationKind;
use crate::check::property::Property;
use crate::check::{End, Evidence, Interests, Ledger, Violation};

/// A property of this crate. The methods that [`Property`] also has mean the same here.
pub(crate) trait BuiltIn: fmt::Debug + 'static {
    const DESCRIPTION: Description;

    fn interests(&self) -> Interests {
        Interests::NONE
    }

    fn observe(&mut self, _seen: &Seen<'_>) -> Result<(), Violation> {
        Ok(())
    }

    fn finish(&mut self, _end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
        Ok(())
    }

    fn undecided(&self) -> Option<&str> {
        None
    }

    fn entries(&self) -> usize {
        0
    }

    fn exercised(&self) -> u64;

    /// The violation of this property by an observation.
    #[cold]
    fn violated(&self, seen: &Seen<'_>, kind: impl ViolationKind) -> Result<(), Violation> {
        let Observation { at, node, .. } = *seen.observation;
        Err(kind.violation(Self::DESCRIPTION.name, at, (node != Observation::NO_NODE).then_some(node)))
    }

    /// Makes a violation a warning if it is harmless for this reason, and the node has that allowance. Otherwise returns it.
    #[cold]
    fn warn<K: ViolationKind>(seen: &Seen<'_>, reason: Option<Allowance>, kind: K) -> Result<(), K> {
        if !reason.is_some_and(|reason| seen.allows(reason)) {
            return Err(kind);
        }
        seen.warnings.add(kind.violation(Self::DESCRIPTION.name, seen.observation.at, Some(seen.observation.node)));
        Ok(())
    }

    /// The violation of a rule that some legitimate habit of a core may break. It is a warning if the adapter declares no habits.
    #[cold]
    fn doubted(&self, seen: &Seen<'_>, kind: impl ViolationKind) -> Result<(), Violation> {
        Self::warn(seen, Some(Allowance::UndeclaredHabit), kind).or_else(|kind| self.violated(seen, kind))
    }

    /// The violation of this property at the end of a run, on a node if it belongs to one.
    fn violated_in_the_end(
        &self,
        end: &End<'_>,
        node: Option<usize>,
        kind: impl ViolationKind,
    ) -> Result<(), Violation> {
        Err(kind.violation(Self::DESCRIPTION.name, end.at, node))
    }
}

/// The facts about a property that do not depend on a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Description {
    /// In snake case, and equal to the name of the property's file.
    pub name: &'static str,
    /// One sentence, with its source in parentheses.
    pub statement: &'static str,
    /// The property is not judged if a core does not provide all of this evidence.
    pub needs: &'static [Evidence],
    /// Why Kafka's core is not judged by it, in a few words; `None` if it is. If the property needs [`Evidence::OURS`], the
    /// reason holds for every other core.
    pub not_for_kafka: Option<&'static str>,
    /// The same for a Raft library, if no fact of its adapter would let the property judge it.
    pub not_for_libraries: Option<&'static str>,
    /// Whether the property is about progress (exit code 5) and not about safety (exit code 1).
    pub is_liveness: bool,
    pub judges: Subject,
    pub exercised_by: ExercisedBy,
}

impl Description {
    /// The defaults for a safety property.
    pub(super) const SAFETY: Description = Description {
        name: "",
        statement: "",
        needs: &[],
        not_for_kafka: None,
        not_for_libraries: None,
        is_liveness: false,
        judges: Subject::Cluster,
        exercised_by: ExercisedBy::AnyPlan,
    };

    /// The defaults for a liveness property.
    pub(super) const LIVENESS: Description = Description { is_liveness: true, ..Description::SAFETY };

    /// The defaults for a property of whole servers.
    pub(super) const OF_SERVERS: Description = Description {
        needs: &[Evidence::SERVER],
        not_for_kafka: Some("it is about whole servers"),
        not_for_libraries: Some("it is about whole servers"),
        exercised_by: ExercisedBy::WholeServer,
        ..Description::SAFETY
    };
}

/// The part of a run that a property judges.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    /// The states, files and messages of the nodes.
    Cluster,
    /// Single steps of a node. Such a property ends a run at the first deviation, long before a client is harmed. So it does
    /// not judge a scenario that expects the violation of another property.
    Steps,
    /// The history of the clients, after the run. A violation is a conflict between operations.
    History,
}

/// The content that a plan needs to exercise a property. A sweep demands the property only of such plans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ExercisedBy {
    AnyPlan,
    AnyClient,
    Appends,
    /// Appends with `acks` other than 0.
    AcknowledgedAppends,
    /// Appends or operations on keys, with `acks` other than 0.
    AcknowledgedWrites,
    /// Reads of the end of the log.
    TailReads,
    /// Reads of the end of the log, or of committed records.
    LogReads,
    KeyOperations,
    /// Settings with which nodes take snapshots.
    Snapshots,
    /// Settings with which nodes clean their logs.
    Cleaning,
    /// A dynamic quorum of our own nodes.
    VoterChanges,
    /// kraftbed's own nodes, because the leader of a library need not name a successor.
    Handovers,
    /// A fault that stays when the others end.
    Outage,
    TightBounds,
    /// A node on the disk of another quorum.
    WrongDisks,
    /// A core with the feature `key_values`.
    WholeServer,
    /// A core with the feature `limits`, which no plan shows.
    DeclaredLimits,
    /// A core with the feature `assertions`, which no plan shows.
    Assertions,
    /// The same for the feature `topics`.
    Topics,
    /// The planted bug `canary`.
    CanaryPlant,
}

/// The property in the form that the judge calls.
pub(super) fn boxed(property: impl BuiltIn) -> Box<dyn Property> {
    Box::new(AsProperty(property))
}

#[derive(Debug)]
struct AsProperty<P>(P);

impl<P: BuiltIn> Property for AsProperty<P> {
    fn name(&self) -> &'static str {
        P::DESCRIPTION.name
    }

    fn interests(&self) -> Interests {
        self.0.interests()
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        self.0.observe(seen)
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        self.0.finish(end, ledger)
    }

    fn undecided(&self) -> Option<&str> {
        self.0.undecided()
    }

    fn entries(&self) -> usize {
        self.0.entries()
    }

    fn exercised(&self) -> u64 {
        self.0.exercised()
    }
}
