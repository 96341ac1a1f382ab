//! The judge passes each observation to the properties that subscribe to it, and stops at the first violation.

use std::collections::BTreeMap;

use crate::check::clients::acked_writes_survive::AckedWritesSurvive;
use crate::check::clients::answers_are_right::AnswersAreRight;
use crate::check::clients::clients_are_answered::ClientsAreAnswered;
use crate::check::clients::consumers_see_committed::ConsumersSeeCommitted;
use crate::check::clients::honest_clients_are_served::HonestClientsAreServed;
use crate::check::clients::kv_linearizable::KvLinearizable;
use crate::check::clients::log_linearizable::LogLinearizable;
use crate::check::clients::producers_in_order::ProducersInOrder;
use crate::check::clients::tail_reads_linearizable::TailReadsLinearizable;
use crate::check::election::epochs_and_votes_move_forward::EpochsAndVotesMoveForward;
use crate::check::election::leader_change_is_true::LeaderChangeIsTrue;
use crate::check::election::leaders_are_elected::LeadersAreElected;
use crate::check::election::leaders_are_heeded::LeadersAreHeeded;
use crate::check::election::leadership_announced_once::LeadershipAnnouncedOnce;
use crate::check::election::one_leader_per_epoch::OneLeaderPerEpoch;
use crate::check::election::restarts_keep_roles::RestartsKeepRoles;
use crate::check::election::roles_are_valid::RolesAreValid;
use crate::check::election::successors_are_ranked::SuccessorsAreRanked;
use crate::check::election::vote_uniqueness::VoteUniqueness;
use crate::check::election::votes_are_earned_back::VotesAreEarnedBack;
use crate::check::election::votes_are_fair::VotesAreFair;
use crate::check::liveness::leader_emerges::LeaderEmerges;
use crate::check::liveness::leader_is_stable::LeaderIsStable;
use crate::check::liveness::nodes_catch_up::NodesCatchUp;
use crate::check::liveness::operations_finish::OperationsFinish;
use crate::check::process::canary::{Canary, CanaryProperty};
use crate::check::process::memory_is_bounded::MemoryIsBounded;
use crate::check::process::never_panics::NeverPanics;
use crate::check::process::no_busy_loop::NoBusyLoop;
use crate::check::replication::committed_is_durable_on_majority::CommittedIsDurableOnMajority;
use crate::check::replication::committed_stays::CommittedStays;
use crate::check::replication::high_watermark_moves_forward::HighWatermarkMovesForward;
use crate::check::replication::leader_commits_own_epoch::LeaderCommitsOwnEpoch;
use crate::check::replication::leaders_count_fetches::LeadersCountFetches;
use crate::check::replication::log_is_contiguous::LogIsContiguous;
use crate::check::replication::machines_agree::MachinesAgree;
use crate::check::replication::offset_and_epoch_identify_content::OffsetAndEpochIdentifyContent;
use crate::check::replication::requests_keep_rules::RequestsKeepRules;
use crate::check::storage::completed_is_durable::CompletedIsDurable;
use crate::check::storage::files_are_in_order::FilesAreInOrder;
use crate::check::storage::flushed_is_durable::FlushedIsDurable;
use crate::check::storage::recovery_keeps_durable::RecoveryKeepsDurable;
use crate::check::storage::said_only_durable::SaidOnlyDurable;
use crate::check::timing::cut_off_follower_disturbs_nobody::CutOffFollowerDisturbsNobody;
use crate::check::timing::cut_off_leader_steps_down::CutOffLeaderStepsDown;
use crate::check::timing::handover_is_prompt::HandoverIsPrompt;
use crate::check::timing::requests_are_timely::RequestsAreTimely;
use crate::check::timing::timers_are_kept::TimersAreKept;
use crate::check::undetailed::Undetailed;
use crate::check::{Detailed, End, Interests, Ledger, Observation, Property, Seen, UNTIL, Violation, interests};

/// The options of a judge.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Names of properties that are not judged. Unknown names are reported when a scenario is validated, not here.
    pub waive: Vec<String>,
    /// Whether the canary sings.
    pub canary: Canary,
}

/// Feeds observations to properties.
#[derive(Debug)]
pub struct Judge {
    ledger: Ledger,
    properties: Vec<Box<dyn Property<Detailed>>>,
    /// For each kind of observation, the properties that look at it, as a set of bits.
    interested: [u64; u32::BITS as usize],
}

impl Judge {
    /// A judge of every property that is not waived.
    pub fn new(options: &Options) -> Judge {
        let is_waived = |property: &dyn Property<Detailed>| options.waive.iter().any(|name| name == property.name());
        Judge::of_detailed(every(options.canary).into_iter().filter(|property| !is_waived(property.as_ref())).collect())
    }

    /// A judge of these properties alone.
    pub fn of(properties: Vec<Box<dyn Property>>) -> Judge {
        let detailed = |property| Box::new(Undetailed(property)) as Box<dyn Property<Detailed>>;
        Judge::of_detailed(properties.into_iter().map(detailed).collect())
    }

    /// The same for properties that report a violation with its data.
    pub fn of_detailed(properties: Vec<Box<dyn Property<Detailed>>>) -> Judge {
        assert!(properties.len() <= u64::BITS as usize, "a judge asks at most 64 properties");
        let mut interested = [0; u32::BITS as usize];
        for (number, property) in properties.iter().enumerate() {
            property.interests().places().for_each(|kind| interested[kind] |= 1 << number);
        }
        Judge { ledger: Ledger::default(), properties, interested }
    }

    /// Judges something that happened. After a violation the judge must not be asked again.
    pub fn observe(&mut self, observation: &Observation<'_>) -> Option<Violation> {
        self.observe_in_detail(observation).map(|found| found.violation)
    }

    /// The same, with the data of the violation.
    pub fn observe_in_detail(&mut self, observation: &Observation<'_>) -> Option<Detailed> {
        let kinds = self.ledger.enter(observation);
        if kinds == Interests::NONE {
            return None;
        }
        let seen = Seen { observation, kinds, ledger: &self.ledger };
        let interested = kinds.places().fold(0, |all, kind| all | self.interested[kind]);
        interests::places(interested).find_map(|number| self.properties[number].observe(&seen).err())
    }

    /// Judges the end of the run.
    pub fn finish(&mut self, end: &End<'_>) -> Option<Violation> {
        self.finish_in_detail(end).map(|found| found.violation)
    }

    /// The same, with the data of the violation.
    pub fn finish_in_detail(&mut self, end: &End<'_>) -> Option<Detailed> {
        let Judge { ledger, properties, .. } = self;
        properties.iter_mut().find_map(|property| property.finish(end, ledger).err())
    }

    /// The property that could not be decided within its budget, and why.
    pub fn undecided(&self) -> Option<String> {
        let undecided =
            |property: &dyn Property<Detailed>| Some(format!("{}: {}", property.name(), property.undecided()?));
        self.properties.iter().find_map(|property| undecided(property.as_ref()))
    }

    /// How often each property was put to the test.
    pub fn exercised(&self) -> BTreeMap<&'static str, u64> {
        self.properties.iter().map(|property| (property.name(), property.exercised())).collect()
    }

    /// Entries that properties keep beyond the ledger.
    pub fn entries(&self) -> usize {
        self.properties.iter().map(|property| property.entries()).sum()
    }

    /// The judge's knowledge of the run.
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }
}

/// Every property with its statement, in the order in which they are asked.
pub fn all() -> Vec<(&'static str, &'static str)> {
    every(Canary::Silent).iter().map(|property| (property.name(), property.statement())).collect()
}

/// Whether the property of that name is about progress (exit code 5) and not about safety (exit code 1).
pub fn is_liveness(property: &str) -> bool {
    let known = every(Canary::Silent);
    property == UNTIL || known.iter().any(|known| known.name() == property && known.is_liveness())
}

/// Causes before consequences: of two properties that see the same step go wrong, the first is the one reported.
fn every(canary: Canary) -> Vec<Box<dyn Property<Detailed>>> {
    vec![
        Box::new(NeverPanics::default()),
        Box::new(OneLeaderPerEpoch::default()),
        Box::new(VoteUniqueness::default()),
        Box::new(VotesAreEarnedBack::default()),
        Box::new(LeadersAreElected::default()),
        Box::new(EpochsAndVotesMoveForward::default()),
        Box::new(RolesAreValid::default()),
        Box::new(LogIsContiguous::default()),
        Box::new(OffsetAndEpochIdentifyContent::default()),
        Box::new(CommittedStays::default()),
        Box::new(CommittedIsDurableOnMajority::default()),
        Box::new(LeaderCommitsOwnEpoch::default()),
        Box::new(HighWatermarkMovesForward::default()),
        Box::new(SaidOnlyDurable::default()),
        Box::new(VotesAreFair::default()),
        Box::new(RequestsKeepRules::default()),
        Box::new(FlushedIsDurable::default()),
        Box::new(CompletedIsDurable::default()),
        Box::new(FilesAreInOrder::default()),
        Box::new(RecoveryKeepsDurable::default()),
        Box::new(RestartsKeepRoles::default()),
        Box::new(LeadersAreHeeded::default()),
        Box::new(LeadershipAnnouncedOnce::default()),
        Box::new(LeaderChangeIsTrue::default()),
        Box::new(MachinesAgree::default()),
        Box::new(ConsumersSeeCommitted::default()),
        Box::new(AckedWritesSurvive::default()),
        Box::new(TailReadsLinearizable::default()),
        Box::new(LogLinearizable::default()),
        Box::new(ProducersInOrder::default()),
        Box::new(KvLinearizable::default()),
        Box::new(HonestClientsAreServed::default()),
        Box::new(ClientsAreAnswered::default()),
        Box::new(LeadersCountFetches::default()),
        Box::new(TimersAreKept::default()),
        Box::new(RequestsAreTimely::default()),
        Box::new(LeaderEmerges::default()),
        Box::new(LeaderIsStable::default()),
        Box::new(CutOffFollowerDisturbsNobody::default()),
        Box::new(CutOffLeaderStepsDown::default()),
        Box::new(HandoverIsPrompt::default()),
        Box::new(SuccessorsAreRanked::default()),
        Box::new(AnswersAreRight::default()),
        Box::new(NodesCatchUp::default()),
        Box::new(OperationsFinish::default()),
        Box::new(MemoryIsBounded::default()),
        Box::new(NoBusyLoop::default()),
        Box::new(CanaryProperty::new(canary)),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_property_has_a_name_and_a_statement_of_its_own() {
        let all = all();
        let names: std::collections::BTreeSet<_> = all.iter().map(|(name, _)| name).collect();
        assert_eq!(names.len(), all.len());
        for (name, statement) in all {
            assert!(name.chars().all(|c| c.is_ascii_lowercase() || c == '_'), "{name} is not snake case");
            assert!(statement.ends_with('.') && statement.contains('('), "{name} states no source: {statement}");
        }
    }

    #[test]
    fn waived_properties_are_not_judged() {
        let judge = Judge::new(&Options { waive: vec!["committed_stays".into()], ..Options::default() });
        assert!(!judge.exercised().contains_key("committed_stays"));
        assert!(judge.exercised().contains_key("one_leader_per_epoch"));
    }
}
