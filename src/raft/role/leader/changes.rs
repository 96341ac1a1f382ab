//! Changes of voters: add, remove, update, and the upgrade of `kraft.version`. The checks and their order are Kafka's
//! (`AddVoterHandler`, `RemoveVoterHandler`, `UpdateVoterHandler`, `LeaderState.maybeAppendUpgradedKRaftVersion`).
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
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::Context;
use crate::raft::message::{ChangeError, ChangeOutcome, VoterChange};
use crate::raft::role::leader::{Leader, ReplicaState, check_quorum_timeout};
use crate::raft::step::Effect;
use crate::raft::{CallError, Destination, KRAFT_VERSIONS, Ticket};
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
    /// The versions that the new voter supports.
    Versions { voter: VoterRecord, waits_for_commit: bool },
    /// The commit of the records below this offset.
    Commit(Offset),
}

/// The event that a change of voters awaits next; `None` if the change is complete. An `Err` is the client's answer.
type Progress = Result<Option<Awaited>, ChangeOutcome>;

impl Leader {
    /// Handles a request to change the voters.
    pub fn on_change(&mut self, ctx: &mut Context, ticket: Ticket, change: VoterChange) {
        if ctx.plants().contains(Plant::TwoChangesAtOnce) && !matches!(change, VoterChange::Update { .. }) {
            self.end_change(ctx, ChangeError::TimedOut.because("another change has begun"));
        }
        let step = match change {
            VoterChange::Add { key, listeners, waits_for_commit } => self.probe(ctx, key, listeners, waits_for_commit),
            VoterChange::Remove { key } => self.remove(ctx, key),
            VoterChange::Update { key, listeners, kraft_versions } => self.update(ctx, key, listeners, kraft_versions),
            VoterChange::Upgrade { level, is_dry_run } => self.check_upgrade(ctx, level).map(|voters| {
                let voters = voters.filter(|_| !is_dry_run)?;
                self.append_voters(ctx, &[ControlRecord::KRaftVersion(level), ControlRecord::Voters(voters)])
            }),
        };
        self.go_on(ctx, ticket, ctx.instant() + ctx.config.request_timeout, step);
    }

    /// Handles the new voter's answer to ApiVersions: the range of `kraft.version` that it supports.
    pub fn on_probed(&mut self, ctx: &mut Context, versions: Result<(i16, i16), CallError>) {
        let Some(PendingChange { ticket, deadline, awaits: Awaited::Versions { voter, waits_for_commit } }) =
            self.change.take_if(|change| matches!(change.awaits, Awaited::Versions { .. }))
        else {
            return;
        };
        let step = self.add(ctx, voter, versions).map(|commit| commit.filter(|_| waits_for_commit));
        self.go_on(ctx, ticket, deadline, step);
    }

    /// Answers the change if its records are committed, or if its time is over.
    pub(super) fn poll_change(&mut self, ctx: &mut Context) {
        let Some(change) = &self.change else { return };
        match change.awaits {
            Awaited::Commit(end) if ctx.high_watermark >= Some(end) => self.end_change(ctx, ChangeOutcome::DONE),
            _ if change.deadline > ctx.instant() => {}
            Awaited::Commit(_) => {
                self.end_change(ctx, ChangeError::TimedOut.because("the change is not committed yet, but may still be"))
            }
            Awaited::Versions { ref voter, .. } => self.end_change(ctx, unreachable_voter(voter)),
        }
    }

    /// Answers the change that is under way, if there is one.
    pub(super) fn end_change(&mut self, ctx: &mut Context, outcome: ChangeOutcome) {
        let Some(PendingChange { ticket, awaits, .. }) = self.change.take() else { return };
        if let Awaited::Versions { voter, .. } = awaits {
            ctx.calls.forget(Peer::Replica(voter.id));
        }
        ctx.emit(Effect::AnswerChange { ticket, outcome });
    }

    fn go_on(&mut self, ctx: &mut Context, ticket: Ticket, deadline: Instant, progress: Progress) {
        match progress {
            Ok(Some(awaits)) => self.change = Some(PendingChange { ticket, deadline, awaits }),
            Ok(None) => ctx.emit(Effect::AnswerChange { ticket, outcome: ChangeOutcome::DONE }),
            Err(outcome) => ctx.emit(Effect::AnswerChange { ticket, outcome }),
        }
    }

    /// The first half of an addition: asks the new voter for its versions.
    fn probe(
        &mut self,
        ctx: &mut Context,
        key: ReplicaKey,
        listeners: Vec<Listener>,
        waits_for_commit: bool,
    ) -> Progress {
        let voter = record(ctx, key, listeners, (0, 0))?;
        self.check_dynamic(ctx)?;
        if let Some(known) = ctx.voters().find(key.id) {
            return Err(ChangeError::DuplicateVoter.because(format!("{} is a voter already", known.key.in_words())));
        }
        let peer = Peer::Replica(key.id);
        // A heartbeat may be under way to a voter with this id that was just removed.
        ctx.calls.forget(peer);
        let call = ctx.start_call(peer, SentRequest::Versions);
        let to = Destination { replica: Some(key), endpoint: voter.endpoints[0].endpoint.clone() };
        ctx.emit(Effect::ProbeVersions { to, call });
        Ok(Some(Awaited::Versions { voter, waits_for_commit }))
    }

    fn add(&mut self, ctx: &mut Context, voter: VoterRecord, versions: Result<(i16, i16), CallError>) -> Progress {
        let kraft_versions = versions.map_err(|_| unreachable_voter(&voter))?;
        let key = voter.key();
        check_versions(ctx, key, kraft_versions)?;
        // Kafka accepts an observer that was caught up once, and has fetched within an hour. A voter that is behind or down
        // can leave the new set without a majority.
        let caught_up = self.replicas.iter().find(|replica| replica.key == key).and_then(|state| state.caught_up_at);
        if caught_up.is_none_or(|at| ctx.instant().since(at) > ctx.fetch_timeout()) {
            return Err(ChangeError::TimedOut.because(format!("{} has not caught up with the leader", key.in_words())));
        }
        let mut voters = ctx.voters().records();
        voters.push(VoterRecord { kraft_versions, ..voter });
        Ok(self.append_voters(ctx, &[ControlRecord::Voters(voters)]))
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
        Ok(self.append_voters(ctx, &[ControlRecord::Voters(voters)]))
    }

    /// At `kraft.version` 0 the leader only remembers the report, for an upgrade.
    fn update(
        &mut self,
        ctx: &mut Context,
        key: ReplicaKey,
        listeners: Vec<Listener>,
        versions: (i16, i16),
    ) -> Progress {
        let voter = record(ctx, key, listeners, versions);
        if ctx.voters.kraft_version() == 0 {
            if let Some(state) = self.replicas.iter_mut().find(|state| state.is_voter && state.key.id == key.id) {
                state.report = voter.ok();
            }
            return Ok(None);
        }
        let voter = voter?;
        check_versions(ctx, key, versions)?;
        check_voter(ctx, key)?;
        if ctx.voters().is_outdated(key, &voter.endpoints, versions) {
            self.check_turn(ctx)?;
            self.append_voters(ctx, &[ControlRecord::Voters(ctx.voters().records_with(voter))]);
        }
        Ok(None)
    }

    /// The voters after an upgrade to this level; `None` if the quorum has it already.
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
    fn check_turn(&self, ctx: &Context) -> Result<(), ChangeOutcome> {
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

    /// Appends records with new voters, and counts these from here on. Returns the commit to wait for.
    fn append_voters(&mut self, ctx: &mut Context, records: &[ControlRecord]) -> Option<Awaited> {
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
        (!ctx.plants().contains(Plant::ChangeAckedAtAppend)).then_some(Awaited::Commit(ctx.log.end()))
    }
}

/// The records after LEADER_CHANGE in the first batch of an epoch: the voters of the bootstrap checkpoint, which no fetch
/// copies, or the voters with this leader's present listeners. (Kafka: `LeaderState.appendStartOfEpochControlRecords`.)
pub(super) fn first_records(ctx: &Context) -> Vec<ControlRecord> {
    let level = ctx.voters.kraft_version();
    let is_outdated = ctx.voters().is_outdated(ctx.key, &ctx.config.listeners, KRAFT_VERSIONS);
    if level == 0 || ctx.membership.settings.is_none() || (ctx.voters.last_offset().is_some() && !is_outdated) {
        return Vec::new();
    }
    vec![ControlRecord::KRaftVersion(level), ControlRecord::Voters(ctx.voters().records_with(own_record(ctx)))]
}

fn own_record(ctx: &Context) -> VoterRecord {
    let directory = ctx.key.directory.expect("invariant: a replica knows its own directory");
    VoterRecord { id: ctx.key.id, directory, endpoints: ctx.config.listeners.clone(), kraft_versions: KRAFT_VERSIONS }
}

/// The entry of a voter, with the listener for peers first.
fn record(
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

fn check_voter(ctx: &Context, key: ReplicaKey) -> Result<(), ChangeOutcome> {
    let why = match ctx.voters().find(key.id) {
        Some(voter) if voter.key == key => return Ok(()),
        Some(voter) => format!("{} is no voter, but {} is", key.in_words(), voter.key.in_words()),
        None => format!("node {} is no voter", key.id),
    };
    Err(ChangeError::VoterNotFound.because(why))
}

fn check_versions(ctx: &Context, key: ReplicaKey, (least, most): (i16, i16)) -> Result<(), ChangeOutcome> {
    let level = ctx.voters.kraft_version();
    let why = || format!("node {} supports kraft.version {least} to {most}, and the quorum has {level}", key.id);
    (least..=most).contains(&level).then_some(()).ok_or_else(|| ChangeError::InvalidRequest.because(why()))
}

fn unreachable_voter(voter: &VoterRecord) -> ChangeOutcome {
    ChangeError::TimedOut.because(format!("node {} does not answer at {}", voter.id, voter.endpoints[0].endpoint))
}
