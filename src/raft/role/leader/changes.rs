//! Changes of voters: add, remove, and the upgrade of `kraft.version`. The checks and their order are Kafka's
//! (`AddVoterHandler`, `RemoveVoterHandler`, `LeaderState.maybeAppendUpgradedKRaftVersion`), with a probe of each new address (R25).
//!
//! **One change at a time (R19).** The previous voter record must be committed, so that any two sets in use share a voter in
//! their majorities. So must a record of this epoch: (1) A of the voters A to D removes D, and no other node gets that record;
//! (2) B is elected, removes A, and commits with C; (3) A is elected by a majority of A, B and C, and overwrites that commit.
//!
//! **Invariants**
//! - A refusal other than a timeout or the end of the leadership has appended nothing. A timeout undoes nothing.
//! - The leader counts the new set from the step of the append on (R20).

use crate::ids::{DirectoryId, Listener, Offset, ReplicaKey};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::{ChangeError, ChangeOutcome, VoterChange};
use crate::raft::probes::{Found, Probes};
use crate::raft::role::leader::{Leader, ReplicaState, check_quorum_timeout};
use crate::raft::step::Effect;
use crate::raft::{CallId, KRAFT_VERSIONS, Ticket};
use crate::record::{BatchBuilder, ControlRecord, VoterRecord};
use crate::time::Instant;

/// A change that is not answered yet.
#[derive(Debug)]
pub(in crate::raft) struct PendingChange {
    ticket: Ticket,
    pub deadline: Instant,
    awaits: Awaited,
}

#[derive(Debug)]
enum Awaited {
    /// The answers to these probes, with which the change is tried again.
    Probes(VoterChange, Probes),
    /// The commit of the records below this offset.
    Commit(Offset),
}

/// The state of a change after an attempt that has not refused it.
enum Stage {
    Probing,
    /// The change is answered when the records below this offset are committed.
    Appended(Offset),
    Done,
}

/// An `Err` is the client's answer.
type Progress = Result<Stage, ChangeOutcome>;

impl Leader {
    /// Handles a request to change the voters.
    pub fn on_change(&mut self, ctx: &mut Context, ticket: Ticket, change: VoterChange) {
        if ctx.plants().contains(Plant::TwoChangesAtOnce) && !matches!(change, VoterChange::Update { .. }) {
            self.end_change(ctx, ChangeError::TimedOut.because("another change has begun"));
        }
        self.try_change(ctx, ticket, ctx.request_deadline(), change, Probes::default());
    }

    /// Handles the answer to a probe. The next poll acts on it.
    pub fn on_probed(&mut self, call: CallId, found: Found) {
        if let Some(PendingChange { awaits: Awaited::Probes(_, probes), .. }) = &mut self.change {
            probes.on_answer(call, found);
        }
        self.updates.on_probed(call, found);
    }

    /// Goes on with the change if its probes are answered. Answers it if its records are committed, or if its time is over.
    pub(super) fn poll_change(&mut self, ctx: &mut Context) {
        if let Some(PendingChange { ticket, deadline, awaits: Awaited::Probes(change, probes) }) =
            self.change.take_if(|change| matches!(change.awaits, Awaited::Probes(..)))
        {
            self.try_change(ctx, ticket, deadline, change, probes);
        }
        let Some(change) = &self.change else { return };
        let outcome = match change.awaits {
            Awaited::Commit(end) if ctx.high_watermark >= Some(end) => ChangeOutcome::DONE,
            _ if change.deadline > ctx.instant() => return,
            Awaited::Commit(_) => ChangeError::TimedOut.because("the change is not committed yet, but may still be"),
            Awaited::Probes(..) => ChangeError::TimedOut.because("a voter has not answered at its address"),
        };
        self.end_change(ctx, outcome);
    }

    /// Answers the change that is under way, if there is one.
    pub(super) fn end_change(&mut self, ctx: &mut Context, outcome: ChangeOutcome) {
        if let Some(PendingChange { ticket, .. }) = self.change.take() {
            ctx.emit(Effect::AnswerChange { ticket, outcome });
        }
    }

    fn try_change(
        &mut self,
        ctx: &mut Context,
        ticket: Ticket,
        deadline: Instant,
        change: VoterChange,
        mut probes: Probes,
    ) {
        let progress = match change {
            VoterChange::Add { key, ref listeners, .. } => self.add(ctx, key, listeners.clone(), &mut probes),
            VoterChange::Remove { key } => self.remove(ctx, key),
            VoterChange::Update { key, listeners, kraft_versions } => {
                return self.on_update(ctx, ticket, key, listeners, kraft_versions);
            }
            VoterChange::Upgrade { level, is_dry_run } => self.check_upgrade(ctx, level).and_then(|reports| {
                let Some(reports) = reports else { return Ok(Stage::Done) };
                let Some(voters) = with_proved_addresses(ctx, reports, &mut probes)? else { return Ok(Stage::Probing) };
                let records = [ControlRecord::KRaftVersion(level), ControlRecord::Voters(voters)];
                let is_dry_run = is_dry_run && !ctx.plants().contains(Plant::DryRunUpgrades);
                Ok(if is_dry_run { Stage::Done } else { Stage::Appended(self.append_voters(ctx, &records)) })
            }),
        };
        let ends_at_append = matches!(change, VoterChange::Add { waits_for_commit: false, .. })
            || ctx.plants().contains(Plant::ChangeAckedAtAppend);
        let awaits = match progress {
            Ok(Stage::Probing) => Awaited::Probes(change, probes),
            Ok(Stage::Appended(end)) if !ends_at_append => Awaited::Commit(end),
            Ok(Stage::Appended(_) | Stage::Done) => {
                return ctx.emit(Effect::AnswerChange { ticket, outcome: ChangeOutcome::DONE });
            }
            Err(outcome) => return ctx.emit(Effect::AnswerChange { ticket, outcome }),
        };
        self.change = Some(PendingChange { ticket, deadline, awaits });
    }

    fn add(&mut self, ctx: &mut Context, key: ReplicaKey, listeners: Vec<Listener>, probes: &mut Probes) -> Progress {
        let voter = record(ctx, key, listeners, (0, 0))?;
        self.check_dynamic(ctx)?;
        if ctx.config.membership.names_no_quorum {
            return Err(ChangeError::InvalidRequest.because(NAMES_NO_QUORUM));
        }
        if let Some(known) = ctx.voters().find(key.id) {
            return Err(ChangeError::DuplicateVoter.because(format!("{} is a voter already", known.key.in_words())));
        }
        let at = &voter.endpoints[0].endpoint;
        let Some(found) = probes.ask(ctx, key, at) else { return Ok(Stage::Probing) };
        let kraft_versions = found.proof(key, at).map_err(|why| ChangeError::TimedOut.because(why))?;
        check_versions(ctx, key, kraft_versions)?;
        // Kafka accepts an observer that was caught up once, and has fetched within an hour. A voter that is behind or down
        // can leave the new set without a majority.
        let caught_up = self.replicas.iter().find(|replica| replica.key == key).and_then(|state| state.caught_up_at);
        let is_behind = caught_up.is_none_or(|at| ctx.instant().since(at) > ctx.fetch_timeout());
        if is_behind && !ctx.plants().contains(Plant::AddsVoterThatIsBehind) {
            return Err(ChangeError::TimedOut.because(format!("{} has not caught up with the leader", key.in_words())));
        }
        let mut voters = ctx.voters().records();
        voters.push(VoterRecord { kraft_versions, ..voter });
        Ok(Stage::Appended(self.append_voters(ctx, &[ControlRecord::Voters(voters)])))
    }

    fn remove(&mut self, ctx: &mut Context, key: ReplicaKey) -> Progress {
        directory_of(key)?;
        self.check_dynamic(ctx)?;
        check_voter(ctx, key)?;
        if ctx.voters().len() == 1 {
            return Err(ChangeError::VoterNotFound.because(format!("{} is the last voter", key.in_words())));
        }
        let mut voters = ctx.voters().records();
        voters.retain(|voter| voter.id != key.id);
        Ok(Stage::Appended(self.append_voters(ctx, &[ControlRecord::Voters(voters)])))
    }

    /// The entries that the voters have reported for an upgrade to this level; `None` if the quorum has it already.
    fn check_upgrade(&self, ctx: &Context, level: i16) -> Result<Option<Vec<VoterRecord>>, ChangeOutcome> {
        let (least, most) = (ctx.voters.kraft_version(), KRAFT_VERSIONS.1);
        if !(least..=most).contains(&level) {
            let why = format!("kraft.version is {least}, and can only rise, to {most} at most; found {level}");
            return Err(ChangeError::InvalidUpdateVersion.because(why));
        }
        self.check_turn(ctx)?;
        if level == least {
            return Ok(None);
        }
        let mut voters = vec![own_record(ctx)];
        for state in self.replicas.iter().filter(|state| state.is_voter) {
            let Some(report) = state.report.as_ref().filter(|report| report.kraft_versions.1 >= level) else {
                let why =
                    format!("node {} has not told this leader that it supports kraft.version {level}", state.key.id);
                return Err(ChangeError::InvalidUpdateVersion.because(why));
            };
            voters.push(report.clone());
        }
        Ok(Some(voters))
    }

    fn check_dynamic(&self, ctx: &Context) -> Result<(), ChangeOutcome> {
        self.check_turn(ctx)?;
        match ctx.voters.kraft_version() {
            0 => {
                Err(ChangeError::UnsupportedVersion.because("the voters are static: kraft.version is 0, and must be 1"))
            }
            _ => Ok(()),
        }
    }

    /// R19.
    pub(super) fn check_turn(&self, ctx: &Context) -> Result<(), ChangeOutcome> {
        let is_open = ctx.voters.last_offset().is_some_and(|offset| offset >= ctx.committed);
        let why = match () {
            () if self.change.is_some() => "another change of voters is under way",
            () if !self.leads && !ctx.plants().contains(Plant::ChangeBeforeOwnCommit) => {
                "the leader has not committed a record of its epoch yet"
            }
            () if is_open && !ctx.plants().contains(Plant::TwoChangesAtOnce) => {
                "the last change of voters is not committed yet"
            }
            () => return Ok(()),
        };
        Err(ChangeError::TimedOut.because(why))
    }

    /// Appends records with new voters, and counts these from here on. Returns the end of the log.
    pub(super) fn append_voters(&mut self, ctx: &mut Context, records: &[ControlRecord]) -> Offset {
        ctx.append(vec![BatchBuilder::control(ctx.log.end(), ctx.election.epoch, ctx.now.wall, records)]);
        for state in &mut self.replicas {
            // A static voter is known by its id, but its progress is that of one directory.
            state.key.directory = state.key.directory.or(state.directory);
            (state.is_voter, state.counts_for_quorum) = (ctx.voters().contains(state.key), false);
        }
        for voter in ctx.remote_voters() {
            if !self.replicas.iter().any(|state| state.key == voter.key) {
                self.replicas.push(ReplicaState::voter(voter.key));
            }
        }
        (self.counted_since, self.check_quorum_deadline) = (ctx.instant(), ctx.instant() + check_quorum_timeout(ctx));
        self.update_high_watermark(ctx);
        self.release_fetches(ctx);
        self.release_confirms(ctx);
        ctx.log.end()
    }
}

/// The records after LEADER_CHANGE in the first batch of an epoch: the voters of the bootstrap checkpoint, which no fetch
/// copies, or the voters with this leader's present listeners, unless its address needs a probe.
/// (Kafka: `LeaderState.appendStartOfEpochControlRecords`.)
pub(super) fn first_records(ctx: &Context) -> Vec<ControlRecord> {
    let level = ctx.voters.kraft_version();
    let is_updated = ctx.is_own_entry_outdated() && ctx.other_recorded_address().is_none();
    if level == 0 || (ctx.voters.last_offset().is_some() && !is_updated) {
        return Vec::new();
    }
    let voters = if is_updated { ctx.voters().records_with(own_record(ctx)) } else { ctx.voters().records() };
    vec![ControlRecord::KRaftVersion(level), ControlRecord::Voters(voters)]
}

/// The entries for an upgrade; `None` while a probe is unanswered. A voter that does not answer at the address that it has
/// reported keeps that of the static list. A lone voter has no peer that needs its address.
fn with_proved_addresses(
    ctx: &mut Context,
    mut voters: Vec<VoterRecord>,
    probes: &mut Probes,
) -> Result<Option<Vec<VoterRecord>>, ChangeOutcome> {
    if ctx.is_only_voter() {
        return Ok(Some(voters));
    }
    let mut is_complete = true;
    for voter in &mut voters {
        let (key, reported) = (voter.key(), &mut voter.endpoints[0].endpoint);
        let listed = ctx.voters().endpoint(key.id).unwrap_or(reported).clone();
        match (probes.ask(ctx, key, reported).map(|found| found.proof(key, reported)), probes.ask(ctx, key, &listed)) {
            (Some(Ok(_)), _) => {}
            (Some(Err(_)), Some(Found::Replica(_))) => *reported = listed,
            (Some(Err(why)), Some(_)) => return Err(ChangeError::TimedOut.because(why)),
            (None, _) | (_, None) => is_complete = false,
        }
    }
    Ok(is_complete.then_some(voters))
}

pub(super) fn own_record(ctx: &Context) -> VoterRecord {
    let directory = ctx.key.directory.expect("invariant: a replica knows its own directory");
    VoterRecord { id: ctx.key.id, directory, endpoints: ctx.config.listeners.clone(), kraft_versions: KRAFT_VERSIONS }
}

/// The entry of a voter, with the listener for peers first.
pub(super) fn record(
    ctx: &Context,
    key: ReplicaKey,
    mut endpoints: Vec<Listener>,
    kraft_versions: (i16, i16),
) -> Result<VoterRecord, ChangeOutcome> {
    let directory = directory_of(key)?;
    let name = ctx.config.listeners.first().map_or("", |own| &own.name);
    let for_peers = endpoints.iter().position(|at| at.name.eq_ignore_ascii_case(name) && !at.endpoint.host.is_empty());
    let Some(index) = for_peers else {
        let why = format!("node {} has no listener {name} with a host, at which the voters could reach it", key.id);
        return Err(ChangeError::InvalidRequest.because(why));
    };
    endpoints[..=index].rotate_right(1);
    Ok(VoterRecord { id: key.id, directory, endpoints, kraft_versions })
}

fn directory_of(key: ReplicaKey) -> Result<DirectoryId, ChangeOutcome> {
    key.directory.ok_or_else(|| ChangeError::InvalidRequest.because("the request names no directory id"))
}

pub(super) fn check_voter(ctx: &Context, key: ReplicaKey) -> Result<(), ChangeOutcome> {
    let why = match ctx.voters().find(key.id) {
        Some(voter) if voter.key.admits(key) => return Ok(()),
        Some(voter) => format!("{} is no voter, but {} is", key.in_words(), voter.key.in_words()),
        None => format!("node {} is no voter", key.id),
    };
    Err(ChangeError::VoterNotFound.because(why))
}

pub(super) fn check_versions(ctx: &Context, key: ReplicaKey, (least, most): (i16, i16)) -> Result<(), ChangeOutcome> {
    let level = ctx.voters.kraft_version();
    let why = || format!("node {} supports kraft.version {least} to {most}, and the quorum has {level}", key.id);
    (least..=most).contains(&level).then_some(()).ok_or_else(|| ChangeError::InvalidRequest.because(why()))
}

const NAMES_NO_QUORUM: &str = "the leader has no controller.quorum.bootstrap.servers, so with an empty disk it would begin a second \
    quorum. List the controllers there, and restart the leader";
