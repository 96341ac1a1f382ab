//! The list of all built-in properties, and the lookups in their descriptions.

use std::collections::BTreeMap;

use crate::check::built_in::boxed;
use crate::check::counter::Counter;
use crate::check::process::canary::{Canary, CanaryProperty};
use crate::check::property::Property;
use crate::check::{
    BuiltIn, Description, Evidence, LONGEST_OUTAGE, Subject, UNTIL, clients, election, liveness, process, replication,
    servers, snapshots, storage, timing, voters,
};

/// Causes stand before their consequences: if one step violates two properties, the first one is reported.
const PROPERTIES: &[Entry] = &[
    entry::<process::never_panics::NeverPanics>(),
    entry::<voters::voters_follow_log::VotersFollowLog>(),
    entry::<voters::voters_change_one_by_one::VotersChangeOneByOne>(),
    entry::<voters::voter_changes_have_reasons::VoterChangesHaveReasons>(),
    entry::<voters::keys_are_not_reused::KeysAreNotReused>(),
    entry::<election::one_leader_per_epoch::OneLeaderPerEpoch>(),
    entry::<election::vote_uniqueness::VoteUniqueness>(),
    entry::<election::votes_are_earned_back::VotesAreEarnedBack>(),
    entry::<election::leaders_are_elected::LeadersAreElected>(),
    entry::<election::epochs_and_votes_move_forward::EpochsAndVotesMoveForward>(),
    entry::<election::roles_are_valid::RolesAreValid>(),
    entry::<snapshots::snapshots_equal_replay::SnapshotsEqualReplay>(),
    entry::<snapshots::snapshot_covers_start::SnapshotCoversStart>(),
    entry::<snapshots::disk_is_bounded::DiskIsBounded>(),
    entry::<snapshots::retained_records_survive::RetainedRecordsSurvive>(),
    entry::<replication::log_is_contiguous::LogIsContiguous>(),
    entry::<replication::logs_stay_apart::LogsStayApart>(),
    entry::<replication::offset_and_epoch_identify_content::OffsetAndEpochIdentifyContent>(),
    entry::<replication::committed_stays::CommittedStays>(),
    entry::<replication::committed_is_durable_on_majority::CommittedIsDurableOnMajority>(),
    entry::<voters::electable_nodes_are_complete::ElectableNodesAreComplete>(),
    entry::<replication::leader_commits_own_epoch::LeaderCommitsOwnEpoch>(),
    entry::<replication::high_watermark_moves_forward::HighWatermarkMovesForward>(),
    entry::<storage::said_only_durable::SaidOnlyDurable>(),
    entry::<replication::commits_are_acknowledged::CommitsAreAcknowledged>(),
    entry::<replication::followers_rely_on_leader::FollowersRelyOnLeader>(),
    entry::<election::votes_are_fair::VotesAreFair>(),
    entry::<replication::requests_keep_rules::RequestsKeepRules>(),
    entry::<replication::limits_are_kept::LimitsAreKept>(),
    entry::<storage::flushed_is_durable::FlushedIsDurable>(),
    entry::<storage::completed_is_durable::CompletedIsDurable>(),
    entry::<storage::dependencies_are_durable::DependenciesAreDurable>(),
    entry::<storage::files_are_in_order::FilesAreInOrder>(),
    entry::<storage::damage_costs_no_record::DamageCostsNoRecord>(),
    entry::<storage::recovery_keeps_durable::RecoveryKeepsDurable>(),
    entry::<election::restarts_keep_roles::RestartsKeepRoles>(),
    entry::<election::leaders_are_heeded::LeadersAreHeeded>(),
    entry::<election::leadership_announced_once::LeadershipAnnouncedOnce>(),
    entry::<election::leader_change_is_true::LeaderChangeIsTrue>(),
    entry::<replication::machines_agree::MachinesAgree>(),
    entry::<clients::consumers_see_committed::ConsumersSeeCommitted>(),
    entry::<clients::acked_writes_survive::AckedWritesSurvive>(),
    entry::<clients::tail_reads_linearizable::TailReadsLinearizable>(),
    entry::<clients::reads_are_confirmed::ReadsAreConfirmed>(),
    entry::<clients::log_linearizable::LogLinearizable>(),
    entry::<clients::producers_in_order::ProducersInOrder>(),
    entry::<servers::assertions_hold::AssertionsHold>(),
    entry::<servers::topics_keep_promises::TopicsKeepPromises>(),
    entry::<servers::nodes_start_again::NodesStartAgain>(),
    entry::<servers::cluster_serves::ClusterServes>(),
    entry::<servers::acked_puts_survive::AckedPutsSurvive>(),
    entry::<servers::replicas_agree::ReplicasAgree>(),
    entry::<servers::watches_see_writes::WatchesSeeWrites>(),
    entry::<clients::kv_linearizable::KvLinearizable>(),
    entry::<clients::honest_clients_are_served::HonestClientsAreServed>(),
    entry::<voters::voter_changes_are_true::VoterChangesAreTrue>(),
    entry::<voters::quorum_is_described_truly::QuorumIsDescribedTruly>(),
    entry::<clients::clients_are_answered::ClientsAreAnswered>(),
    entry::<replication::commits_are_prompt::CommitsArePrompt>(),
    entry::<timing::timers_are_kept::TimersAreKept>(),
    entry::<timing::requests_are_timely::RequestsAreTimely>(),
    entry::<timing::service_is_steady::ServiceIsSteady>(),
    entry::<liveness::majority_goes_on::MajorityGoesOn>(),
    entry::<liveness::leader_emerges::LeaderEmerges>(),
    entry::<liveness::leader_is_stable::LeaderIsStable>(),
    entry::<timing::cut_off_follower_disturbs_nobody::CutOffFollowerDisturbsNobody>(),
    entry::<timing::cut_off_leader_steps_down::CutOffLeaderStepsDown>(),
    entry::<timing::handover_is_prompt::HandoverIsPrompt>(),
    entry::<election::successors_are_ranked::SuccessorsAreRanked>(),
    entry::<clients::answers_are_right::AnswersAreRight>(),
    entry::<liveness::nodes_catch_up::NodesCatchUp>(),
    entry::<voters::voter_changes_finish::VoterChangesFinish>(),
    entry::<voters::recorded_addresses_are_right::RecordedAddressesAreRight>(),
    entry::<liveness::operations_finish::OperationsFinish>(),
    entry::<process::memory_is_bounded::MemoryIsBounded>(),
    entry::<process::no_busy_loop::NoBusyLoop>(),
    Entry { description: CanaryProperty::DESCRIPTION, make: |canary| boxed(CanaryProperty::new(canary)) },
];

struct Entry {
    description: Description,
    make: fn(Canary) -> Box<dyn Property>,
}

const fn entry<P: BuiltIn + Default>() -> Entry {
    Entry { description: P::DESCRIPTION, make: |_| boxed(P::default()) }
}

/// Every property that is not waived, in its state before a run.
pub(super) fn make(waive: &[String], canary: Canary) -> Vec<Box<dyn Property>> {
    let judged = PROPERTIES.iter().filter(|entry| !waive.iter().any(|name| name == entry.description.name));
    judged.map(|entry| (entry.make)(canary)).collect()
}

/// The description of every property, in the order in which the judge calls them.
pub(crate) fn descriptions() -> impl Iterator<Item = &'static Description> {
    PROPERTIES.iter().map(|entry| &entry.description)
}

/// The names of the properties that judge this subject.
pub(crate) fn judging(subject: Subject) -> impl Iterator<Item = &'static str> {
    descriptions().filter(move |property| property.judges == subject).map(|property| property.name)
}

/// Every property with its statement, in the order in which the judge calls them.
pub fn all() -> Vec<(&'static str, &'static str)> {
    descriptions().map(|property| (property.name, property.statement)).collect()
}

/// Whether the property of that name is about progress (exit code 5) and not about safety (exit code 1).
pub fn is_liveness(property: &str) -> bool {
    [UNTIL, LONGEST_OUTAGE].contains(&property)
        || descriptions().any(|known| known.name == property && known.is_liveness)
}

/// The properties that cannot be judged by this evidence alone.
pub fn unjudged(shown: Evidence) -> impl Iterator<Item = &'static str> {
    let unjudged = descriptions().filter(move |property| !property.needs.iter().all(|&needed| shown.has(needed)));
    unjudged.map(|property| property.name)
}

/// Whether a property is about another kind of core: one with Kafka's formats, kraftbed's own node, a whole server, or a log. No further
/// fact of its adapter would let the property judge a core with this evidence.
pub(crate) fn cannot_apply(property: &str, shown: Evidence) -> bool {
    let is_of_others = |needed: &Evidence| match shown.is_of_server() {
        true => *needed != Evidence::WATCHES,
        false => [Evidence::OURS, Evidence::FILES, Evidence::WIRE, Evidence::KEYS, Evidence::SERVER].contains(needed),
    };
    let is_lacked = |needed: &Evidence| is_of_others(needed) && !shown.has(*needed);
    descriptions().any(|known| known.name == property && known.needs.iter().any(is_lacked))
}

/// Those of these properties that cannot apply.
pub(crate) fn inapplicable(properties: &[String], shown: Evidence) -> Vec<String> {
    properties.iter().filter(|property| cannot_apply(property, shown)).cloned().collect()
}

/// Those of these properties that could judge a core, by the evidence that it would have to add.
pub(crate) fn by_missing<'p>(
    properties: impl Iterator<Item = &'p str>,
    shown: Evidence,
) -> BTreeMap<Vec<&'static str>, Vec<&'p str>> {
    let mut groups = BTreeMap::<_, Vec<_>>::new();
    for property in properties.filter(|property| !cannot_apply(property, shown)) {
        groups.entry(missing(property, shown)).or_default().push(property);
    }
    groups
}

/// How many properties have judged something, in a sentence. `exercised` are the marks of a run or a sweep.
pub(crate) fn judged_words(exercised: &BTreeMap<String, u64>, left_out: &[String], shown: Evidence) -> String {
    let names = || descriptions().map(|property| property.name);
    let on: Vec<&str> = names().filter(|name| !left_out.iter().any(|left_out| left_out == name)).collect();
    let (all, idle) = (names().count(), on.len() - judged(exercised, left_out));
    let foreign = names().filter(|name| !on.contains(name) && cannot_apply(name, shown)).count();
    let others = all - on.len() - foreign;
    let count = judged_count(exercised, left_out);
    format!("{count} ({foreign} cannot apply, {others} left out, {idle} with nothing to check)")
}

/// The same without the reasons.
pub(crate) fn judged_count(exercised: &BTreeMap<String, u64>, left_out: &[String]) -> String {
    format!("{} of {} properties were checked", judged(exercised, left_out), PROPERTIES.len())
}

fn judged(exercised: &BTreeMap<String, u64>, left_out: &[String]) -> usize {
    let on = descriptions().filter(|property| !left_out.iter().any(|name| name == property.name));
    on.filter(|property| Counter::Checks.is_reached(exercised, property.name)).count()
}

/// The missing evidence that a property needs, in words.
pub fn missing(property: &str, shown: Evidence) -> Vec<&'static str> {
    descriptions().find(|known| known.name == property).map_or(Vec::new(), |known| shown.lacks(known.needs))
}

/// Why Kafka's core is not judged by a property; `None` if it is.
pub(crate) fn not_for_kafka(property: &str) -> Option<&'static str> {
    descriptions().find(|known| known.name == property)?.not_for_kafka
}

/// Why a Raft library with its own messages and files is not judged by a property; `None` if it can be.
pub(crate) fn not_for_libraries(property: &str) -> Option<&'static str> {
    descriptions().find(|known| known.name == property)?.not_for_libraries
}

/// The name that a property has today. Stored scenarios, lists and results may have a former one.
pub(crate) fn present_name(property: &str) -> &str {
    FORMER_NAMES.iter().find(|(former, _)| *former == property).map_or(property, |(_, present)| present)
}

/// Each property that a more general one has replaced, with that one.
const FORMER_NAMES: [(&str, &str); 1] = [("leaders_count_fetches", "commits_are_prompt")];

/// Why a property judges only kraftbed's own core; `None` if it can judge others.
pub(crate) fn only_for_ours(property: &str) -> Option<&'static str> {
    descriptions().find(|known| known.name == property && known.needs.contains(&Evidence::OURS))?.not_for_kafka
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
    fn a_judge_calls_the_properties_as_they_are_described() {
        let made = make(&[], Canary::Silent);
        assert!(made.iter().map(|made| made.name()).eq(all().into_iter().map(|(name, _)| name)));
    }

    #[test]
    fn exactly_the_properties_that_kafka_lacks_evidence_for_have_a_reason() {
        for property in descriptions() {
            let lacks = [Evidence::OURS, Evidence::READS, Evidence::KEYS, Evidence::WATCHES, Evidence::SERVER]
                .iter()
                .any(|lacked| property.needs.contains(lacked));
            assert_eq!(
                property.not_for_kafka.is_some(),
                lacks || ["limits_are_kept", "disk_is_bounded"].contains(&property.name),
                "{}",
                property.name
            );
        }
    }

    #[test]
    fn exactly_the_properties_that_cannot_apply_to_a_library_have_a_reason() {
        let of_library = Evidence::VIEW | Evidence::LOG | Evidence::MESSAGES;
        for Description { name, not_for_libraries, .. } in descriptions() {
            assert_eq!(not_for_libraries.is_some(), cannot_apply(name, of_library), "{name}");
        }
    }

    #[test]
    fn a_former_name_leads_to_a_property() {
        for (former, _) in FORMER_NAMES {
            assert!(descriptions().any(|property| property.name == present_name(former) && property.name != former));
        }
    }

    #[test]
    fn what_is_not_shown_is_not_judged() {
        assert_eq!(unjudged(Evidence::ALL).next(), None);
        let left: Vec<&str> = unjudged(Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER).collect();
        assert!(!left.contains(&"one_leader_per_epoch") && !left.contains(&"never_panics"));
        assert!(left.contains(&"roles_are_valid"), "it looks at votes");
        for property in left {
            assert!(!missing(property, Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER).is_empty(), "{property}");
        }
        assert_eq!(
            missing("roles_are_valid", Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER),
            ["the fact `vote`"]
        );
        assert_eq!(
            missing("tail_reads_linearizable", Evidence::CLIENTS | Evidence::READS | Evidence::FILES),
            ["the fact `high_watermark`"]
        );
    }
}
