//! The table of what the judge excuses in some cores, and reports in the others.
//!
//! A property never asks which kind of core it sees: it asks [`Seen::allows`] for a row. Each row has a test beside that property, in
//! which a nearby bug still fails (`fixture/excuses.rs`). `tests/tidy` enforces both. An exception for all cores is part of a
//! property's statement, and a further demand on one core is one of its [`Promises`](crate::check::core_step::Promises).
//!
//! The rows for [`Cores::Warned`] are the departures from the Raft paper that do no harm. Every other violation fails such a core:
//! Raft's safety or progress rests on it, or a feature or promise that the core has declared.

use crate::check::event::Seen;
use crate::check::{Evidence, Ledger};

macro_rules! table {
    ($($(#[doc = $reason:literal])+ $name:ident => $cores:ident,)*) => {
        /// A behaviour that only some cores may show.
        #[derive(Clone, Copy, Debug)]
        pub(crate) enum Allowance {
            $($(#[doc = $reason])+ $name,)*
        }

        impl Allowance {
            #[inline]
            pub(super) const fn cores(self) -> Cores {
                match self {
                    $(Allowance::$name => Cores::$cores,)*
                }
            }
        }
    };
}

table! {
    /// A node enters an epoch, and asks for votes, before it has voted for itself. Its own vote counts only once it is durable.
    SeparateVoteWrites => DeclaringSeparateVoteWrites,
    /// A leader that restarts leads its epoch again. That is safe if no other node has an entry that the leader has lost.
    ResumedLeadership => DeclaringResumedLeadership,
    /// A read leaves out a record of one zero byte. The leader appends such records on its own, and no client writes one.
    HiddenNoOps => DeclaringNoOps,
    /// A node sends or shows a decision when it has another role or epoch, because one task decides and another one sends.
    TaskStalls => DeclaringTaskStalls,
    /// A process ends after a write or a sync has failed, because it cannot know what its files hold. The next process has no excuse.
    EndAfterDiskError => WithDiskError,

    /// A voter refuses or ignores a candidate of a later epoch while it has a leader.
    RefusalInLease => HavingLeases,
    /// A node drops a message that comes late, and waits before it calls a peer again. It owes its steps only to reliable peers.
    LostCall => HavingCallTimeouts,
    /// A node campaigns although no timer or message says so, because its application has asked for that.
    UnpromptedCampaign => HavingUnpromptedCampaigns,
    /// A follower gets a snapshot although the leader has its next entry, and may refuse entries until then.
    EarlySnapshot => HavingEarlySnapshots,
    /// A former leader never answers the calls that it had taken.
    AbandonedCall => HavingAbandonedCalls,
    /// A new leader appends no entry until a client does. Raft permits that, so a core without habits may do it, too.
    NoFirstEntry => HavingNoFirstEntry,
    /// A node omits a step, or takes one, for a reason that the run does not show. Its adapter has not said which habits it has.
    UndeclaredHabit => WithoutHabits,

    /// A node drops or replaces a vote that can elect no node: another node has won the epoch, or the vote is for the node itself, which
    /// has stopped campaigning. If it wins all the same, its own vote does not count.
    VoidVote => Warned,
    /// A node grants a vote to a shorter log, when that candidate has won the epoch already. The vote can elect no other node.
    LateVote => Warned,
    /// A beaten candidate keeps its role. It must name the leader, and have its whole log, when the faults are over.
    CandidateFollows => Warned,
    /// A leader that reaches a majority leaves a read unanswered, so that its client must try again. The promise `prompt_reads` gives this up.
    UnansweredRead => Warned,
    /// A node replaces a vote that it has not sent, such as one that is left from the epoch before.
    UnsentVote => Warned,
    /// A node shows the role of a candidate before it has voted for itself. It must have done so when it wins.
    RoleBeforeVote => Warned,
    /// A node asks for votes before its epoch and its own vote are durable. Both must be durable when it wins.
    RequestBeforeSync => Warned,
    /// A node refuses a vote or entries in an epoch that is not durable. A refusal promises nothing.
    RefusalBeforeSync => Warned,
    /// A node begins an epoch without campaigning in it. Raft only needs that epochs grow.
    IdleEpoch => Warned,
    /// The fact `leader` is wrong for a while. It only directs clients, and must be right on followers when the faults are over.
    WrongLeaderHint => Warned,
    /// A high watermark falls. The entries stay committed, and other properties judge what the node applies, cuts and reads.
    FallingHighWatermark => Warned,
    /// A follower takes a leader's high watermark that is beyond its own log. Each entry that it has below it must be the committed one.
    HighWatermarkBeforeEntries => Warned,
    /// A node restores a snapshot, and only then drops its shorter log. Its next entry must still follow the snapshot.
    RestoreBeforeCut => Warned,
    /// A leader commits an entry of an earlier epoch that is committed already, or durable on all voters (Raft 5.4.2).
    SafeOlderCommit => Warned,
    /// A cluster needs more time or more elections than its timeouts suggest. The wide limits for progress still hold, and so do promises.
    SlowRecovery => Warned,

    /// A lone voter leads an epoch that is not on its disk, and that another node may win after a crash. No message leaves until then.
    LoneLeadBeforeSync => Ours,
    /// A voter refuses the node that it has voted for, if the directory ids differ. The view of another core names no directories.
    RefusalByDirectory => Ours,
    /// Until its install is complete, a node votes by its old log, which is all that it has acknowledged (R17).
    VoteByLogBeforeInstall => Ours,

    /// The disk of a lone voter names it as the leader at its start, because it has elected itself before it shows its first view.
    LoneElectionAtStart => Others,
    /// A lone voter waits for its timer after a start. Raft does not ask it to campaign at once.
    LoneVoterWaits => Others,
    /// A node that voted for itself and knows the winner starts as a candidate or as a follower. It keeps its vote either way.
    EitherRoleAfterDefeat => Others,
    /// A follower refuses pre-votes after its leader has resigned, as KIP-996 permits. That must not cost the first successor its election.
    RefusalAfterResignation => Others,
    /// A node names an epoch as its last one that it has won and written no record of. The voters have judged this very log.
    EmptyEpoch => Others,
    /// A Fetch repeats a claim about a log that is being cut or replaced, because Kafka's network client sends in the meantime.
    FetchDuringCut => Others,
    /// A recovery is judged only by the files and the first view after it. The core reads its files itself, and reports nothing else.
    UnreportedRecovery => Others,
    /// A leader answers a read without asking the voters, because it may hold a lease. The promise `confirmed_reads` gives this up.
    UnconfirmedReads => Others,
    /// An upgrade, or the request of a node to join, succeeds before its record is written. Kafka answers in that order.
    EarlyChangeSuccess => Others,
    /// A leader adds a voter that caught up long ago. The limit of one fetch timeout is kraftbed's own.
    StaleCatchUp => Others,
    /// The voters in a view are not those of the log, because the core tells its voters only at the end of a step.
    VotersToldLate => Others,
    /// A node sends a Fetch response that the judge cannot read, because Kafka reads the records from a segment that it may have cut.
    /// The follower skips them and may take the response's high watermark, so it may commit all that was committed at that time.
    DamagedFetchResponse => Others,

    /// A consumer gets batches that are in no log, because a gateway makes them from the records that a core tells. Those are judged.
    RebuiltBatches => RunWithOthers,

    /// A node takes other steps than kraftbed's own node, and at other times. The general form of a rule judges it, where one exists.
    OtherSteps => RunWithoutOurSteps,

    /// A process leads several voters in its first view. Its quorum-state shows whether an earlier process has led that epoch.
    LeadInFirstView => RunWithKafkaFiles,
    /// An incomplete node could win with the vote of a node whose own static list lacks it. Such a node does not vote by its id (R22).
    UnlistedVoter => RunWithKafkaFiles,

    /// A recovery lists no epochs, because only Kafka's files have a `leader-epoch-checkpoint`. Its epoch and vote are judged instead.
    NoEpochCheckpoint => RunWithOtherFiles,
    /// A node cuts committed entries above its own high watermark, with a tail that conflicts with a committed entry. A majority without
    /// the node has that entry and all before it. openraft does this before it installs a snapshot.
    CutBelowConflict => RunWithOtherFiles,
    /// The former voters commit a change of voters, and the entries before it. Their majorities overlap the new ones (Raft thesis 4.1).
    CommitByFormerVoters => RunWithOtherFiles,
    /// Once a voter record is committed, the durable copies are not counted at the end of the run. The former voters may hold them.
    FinalCopiesUncounted => RunWithOtherFiles,
    /// A record that repeats the voters waits for no commit, and no change waits for it, because it changes no majority.
    RepeatedVoters => RunWithOtherFiles,
    /// A node that has just replaced entries looks electable, because a core tells its entries before its view.
    EntriesBeforeView => RunWithOtherFiles,
    /// A log has none of Kafka's control records and checkpoints. The Raft paper's rules for entries and snapshots judge it.
    PaperLog => RunWithOtherFiles,

    /// A follower's high watermark is in no message that the judge saw, because labels have none. The promise `proved_commits` limits it.
    UntoldHighWatermark => RunWithOtherMessages,
    /// A follower that is cut off does not ask for votes during the drill, because a core with its own protocol has its own timers.
    QuietCutOffFollower => RunWithOtherMessages,
    /// The first campaign after a handover skips epochs. Raft does not need them to be consecutive.
    SkippedEpochs => RunWithOtherMessages,
    /// A leader sends its entries unasked, and a vote restarts the timer. The Raft paper's rules for messages judge such a node.
    PaperMessages => RunWithOtherMessages,
}

/// The nodes that get an allowance.
#[derive(Clone, Copy, Debug)]
pub(super) enum Cores {
    DeclaringSeparateVoteWrites,
    DeclaringResumedLeadership,
    DeclaringNoOps,
    DeclaringTaskStalls,
    /// The nodes whose present process has got an error from its disk, by the feature `disk_errors`, or has damaged files.
    WithDiskError,
    /// The nodes whose adapter declares this habit. Kafka's calls time out, and so may those of a core [without habits](Cores::WithoutHabits).
    HavingLeases,
    HavingCallTimeouts,
    HavingUnpromptedCampaigns,
    HavingEarlySnapshots,
    HavingAbandonedCalls,
    HavingNoFirstEntry,
    /// The nodes whose adapter lacks the feature `habits`, unless they send Kafka's messages. They get a warning.
    WithoutHabits,
    /// The nodes of a run in which no core comes with kraftbed or sends Kafka's messages. They get a warning.
    Warned,
    /// kraftbed's own nodes.
    Ours,
    /// The nodes with any other core.
    Others,
    /// All nodes and clients, once a node with another core has started.
    RunWithOthers,
    /// All nodes, unless all of them are kraftbed's own, which show the judge their timers and connections.
    RunWithoutOurSteps,
    /// All nodes, if all cores of the run write their files in Kafka's format.
    RunWithKafkaFiles,
    /// All nodes, if a core does not.
    RunWithOtherFiles,
    /// All nodes, if a core does not send its messages in Kafka's format.
    RunWithOtherMessages,
}

/// The allowances that a core has declared as features: designs that Raft permits, and that most cores would show only by mistake.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Allowances {
    pub separate_vote_writes: bool,
    pub resumed_leadership: bool,
    pub no_ops: bool,
    pub task_stalls: bool,
    pub habits: Habits,
    /// No feature: whether the core is among [`Cores::Warned`].
    pub is_warned: bool,
    /// No feature: whether the node is among [`Cores::WithDiskError`].
    pub has_got_disk_error: bool,
}

/// The habits that a core has in a run: legitimate reasons for its steps that the run does not show.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Habits {
    /// No habit: whether the core is among [`Cores::WithoutHabits`].
    pub are_unknown: bool,
    pub leases: bool,
    pub calls_time_out: bool,
    pub unprompted_campaigns: bool,
    pub early_snapshots: bool,
    pub abandons_calls: bool,
    pub no_first_entry: bool,
}

impl Seen<'_> {
    /// Whether the node of the observation has this allowance.
    #[inline(always)]
    pub(super) fn allows(&self, allowance: Allowance) -> bool {
        self.ledger.allows(self.observation.node, allowance)
    }
}

impl Ledger {
    /// Whether a node has this allowance. Every caller names a constant row, so inlining leaves one arm.
    #[inline(always)]
    pub(super) fn allows(&self, node: usize, allowance: Allowance) -> bool {
        let declared = || self.node(node).and_then(|mirror| mirror.other_core);
        match allowance.cores() {
            Cores::DeclaringSeparateVoteWrites => declared().is_some_and(|it| it.separate_vote_writes),
            Cores::DeclaringResumedLeadership => declared().is_some_and(|it| it.resumed_leadership),
            Cores::DeclaringNoOps => declared().is_some_and(|it| it.no_ops),
            Cores::DeclaringTaskStalls => declared().is_some_and(|it| it.task_stalls),
            Cores::WithDiskError => declared().is_some_and(|it| it.has_got_disk_error),
            Cores::HavingLeases => declared().is_some_and(|it| it.habits.leases),
            Cores::HavingCallTimeouts => declared().is_some_and(|it| it.habits.calls_time_out),
            Cores::HavingUnpromptedCampaigns => declared().is_some_and(|it| it.habits.unprompted_campaigns),
            Cores::HavingEarlySnapshots => declared().is_some_and(|it| it.habits.early_snapshots),
            Cores::HavingAbandonedCalls => declared().is_some_and(|it| it.habits.abandons_calls),
            Cores::HavingNoFirstEntry => declared().is_some_and(|it| it.habits.no_first_entry),
            Cores::WithoutHabits => declared().is_some_and(|it| it.habits.are_unknown),
            Cores::Warned => declared().is_some_and(|it| it.is_warned),
            Cores::Ours => declared().is_none(),
            Cores::Others => declared().is_some(),
            Cores::RunWithOthers => self.nodes().iter().any(|mirror| mirror.other_core.is_some()),
            Cores::RunWithoutOurSteps => !self.is_shown(Evidence::OURS),
            Cores::RunWithKafkaFiles => self.is_shown(Evidence::FILES),
            Cores::RunWithOtherFiles => !self.is_shown(Evidence::FILES),
            Cores::RunWithOtherMessages => !self.is_shown(Evidence::WIRE),
        }
    }
}
