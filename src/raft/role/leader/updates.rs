//! Updates of a voter's entry: UpdateRaftVoter, and the leader's own entry. (Kafka: `UpdateVoterHandler`.)
//!
//! The leader probes a new address and the recorded one before it replaces an address (R25):
//!
//! | the voter answers at | of another voter | of the leader |
//! |---|---|---|
//! | the new address only | is recorded | is recorded, unless a copy of the leader has the old one |
//! | both | is recorded if only one process fetches for a fetch timeout | stays, and the leader resigns once |
//! | the recorded address only, or neither | stays | stays |
//!
//! **Why that leader resigns.** Its probe does not show that other machines reach it at either address. Its successor's does.
//!
//! **Invariants**
//! - An update changes no key, and so no majority.
//! - An update that waits for a probe delays no other change. Each voter has at most one.

use crate::ids::{Endpoint, Listener, ReplicaKey};
use crate::plant::Plant;
use crate::raft::context::Context;
use crate::raft::message::{ChangeError, ChangeOutcome};
use crate::raft::probes::{Found, Probes};
use crate::raft::role::leader::Leader;
use crate::raft::role::leader::changes::{check_versions, check_voter, own_record, record};
use crate::raft::step::Effect;
use crate::raft::{CallId, Ticket, VoterNote};
use crate::record::{ControlRecord, VoterRecord};
use crate::time::Instant;

/// The updates that are under way.
#[derive(Debug)]
pub(super) struct Updates {
    pending: Vec<Update>,
    /// When the leader next compares its own entry with its listeners.
    own_due: Option<Instant>,
    /// Whether the leader resigns, so that its successor checks its address.
    pub hands_over: bool,
}

#[derive(Debug)]
struct Update {
    voter: VoterRecord,
    /// `None` for the leader's own entry.
    ticket: Option<Ticket>,
    probes: Probes,
    /// By this time, a second process of the voter has fetched. `None` afterwards.
    watched_until: Option<Instant>,
    deadline: Instant,
}

enum Decision {
    Wait,
    Record,
    /// The entry stays, for this reason.
    Keep(String),
}

impl Updates {
    /// The state at the start of a leadership.
    pub fn new(ctx: &Context) -> Updates {
        Updates { pending: Vec::new(), own_due: Some(ctx.instant()), hands_over: false }
    }

    /// Handles the answer to a probe.
    pub fn on_probed(&mut self, call: CallId, found: Found) {
        self.pending.iter_mut().for_each(|update| _ = update.probes.on_answer(call, found));
    }

    /// Answers all updates at the end of the leadership.
    pub fn end(&mut self, ctx: &mut Context) {
        for update in self.pending.drain(..) {
            update.end(ctx, ChangeError::NotLeader.because("the leadership has ended"));
        }
    }

    /// When an update must next be looked at.
    pub fn deadline(&self) -> Option<Instant> {
        self.pending.iter().map(|update| update.watched_until.unwrap_or(update.deadline)).chain(self.own_due).min()
    }

    fn begin(&mut self, ctx: &Context, voter: VoterRecord, ticket: Option<Ticket>) {
        let watched_until = Some(ctx.instant() + ctx.fetch_timeout());
        let deadline = ctx.request_deadline() + ctx.fetch_timeout();
        self.pending.push(Update { voter, ticket, probes: Probes::default(), watched_until, deadline });
    }
}

impl Update {
    fn end(self, ctx: &mut Context, outcome: ChangeOutcome) {
        if let Some(ticket) = self.ticket {
            ctx.emit(Effect::AnswerChange { ticket, outcome });
        }
    }
}

impl Leader {
    /// Handles UpdateRaftVoter.
    pub(super) fn on_update(
        &mut self,
        ctx: &mut Context,
        ticket: Ticket,
        key: ReplicaKey,
        listeners: Vec<Listener>,
        versions: (i16, i16),
    ) {
        match record(ctx, key, listeners, versions).and_then(|voter| self.check_update(ctx, voter)) {
            Ok(Some(voter)) => self.updates.begin(ctx, voter, Some(ticket)),
            Ok(None) => ctx.emit(Effect::AnswerChange { ticket, outcome: ChangeOutcome::DONE }),
            Err(outcome) => ctx.emit(Effect::AnswerChange { ticket, outcome }),
        }
    }

    /// Records or refuses the updates that can be decided.
    pub(super) fn poll_updates(&mut self, ctx: &mut Context) {
        let now = ctx.instant();
        if self.updates.own_due.take_if(|due| *due <= now).is_some() && ctx.is_own_entry_outdated() {
            self.updates.begin(ctx, own_record(ctx), None);
            self.updates.own_due = self.updates.pending.last().map(|update| update.deadline + ctx.fetch_timeout());
        }
        for mut update in std::mem::take(&mut self.updates.pending) {
            update.watched_until.take_if(|until| *until <= now);
            match check_voter(ctx, update.voter.key()).err().or_else(|| self.try_update(ctx, &mut update)) {
                Some(outcome) => update.end(ctx, outcome),
                None => self.updates.pending.push(update),
            }
        }
    }

    /// Makes Kafka's checks, in its order. Returns the entry if the log needs it.
    fn check_update(&mut self, ctx: &Context, voter: VoterRecord) -> Result<Option<VoterRecord>, ChangeOutcome> {
        let (key, (least, most)) = (voter.key(), voter.kraft_versions);
        if least < 0 || most < least {
            return Err(ChangeError::InvalidRequest.because(format!("{least} to {most} is no range of kraft.version")));
        }
        let has_level = check_versions(ctx, key, voter.kraft_versions);
        // An upgrade needs the report of each static voter, and need not wait until the voter repeats it after a timeout.
        if let Some(state) = self.replicas.iter_mut().find(|state| state.is_voter && state.key.id == key.id) {
            state.report = has_level.is_ok().then(|| voter.clone());
        }
        self.check_turn(ctx).and(has_level).and(check_voter(ctx, key))?;
        if key == ctx.key && ctx.voters.kraft_version() > 0
            || self.updates.pending.iter().any(|update| update.voter.id == key.id)
        {
            return Err(ChangeError::TimedOut.because("the leader is updating that entry already"));
        }
        Ok(ctx.voters().is_outdated(key, &voter.endpoints, voter.kraft_versions).then_some(voter))
    }

    /// The outcome of an update; `None` while it must wait.
    fn try_update(&mut self, ctx: &mut Context, update: &mut Update) -> Option<ChangeOutcome> {
        let (voter, advertised) = (update.voter.id, update.voter.endpoints[0].endpoint.clone());
        let recorded = ctx.voters().endpoint(voter).unwrap_or(&advertised).clone();
        match self.decide(ctx, update, &recorded) {
            Decision::Record if self.check_turn(ctx).is_ok() => {
                self.append_voters(ctx, &[ControlRecord::Voters(ctx.voters().records_with(update.voter.clone()))]);
                if advertised != recorded {
                    ctx.note_voters(VoterNote::AddressRecorded { voter, former: recorded, at: advertised });
                }
                Some(ChangeOutcome::DONE)
            }
            Decision::Record | Decision::Wait if update.deadline > ctx.instant() => None,
            Decision::Record | Decision::Wait => {
                Some(ChangeError::TimedOut.because("another change of voters is under way"))
            }
            Decision::Keep(why) => {
                ctx.note_voters(VoterNote::AddressKept { voter, recorded, advertised, why: why.clone() });
                Some(ChangeError::TimedOut.because(why))
            }
        }
    }

    /// R25.
    fn decide(&mut self, ctx: &mut Context, update: &mut Update, recorded: &Endpoint) -> Decision {
        let (key, advertised) = (update.voter.key(), &update.voter.endpoints[0].endpoint);
        let two_processes = || Decision::Keep(format!("two processes run as node {}", key.id));
        if self.has_two_processes(ctx, key) {
            return two_processes();
        }
        if advertised == recorded || ctx.plants().contains(Plant::AddressRecordedUntried) {
            return Decision::Record;
        }
        let (new, old) = (update.probes.ask(ctx, key, advertised), update.probes.ask(ctx, key, recorded));
        let (Some(new), Some(old)) = (new, old) else { return Decision::Wait };
        let is_own = key == ctx.key && !ctx.is_only_voter();
        if is_own {
            // Clients and followers get the address that works.
            ctx.election.leader_endpoint = (old.is_replica() && !new.is_replica()).then(|| recorded.clone());
        }
        match (new.proof(key, advertised), old) {
            (Err(why), _) => Decision::Keep(why),
            (Ok(_), Found::SameId) if is_own => two_processes(),
            (Ok(_), Found::Replica(_)) if is_own && !self.leads => Decision::Wait,
            (Ok(_), Found::Replica(_)) if is_own => {
                self.updates.hands_over = !std::mem::replace(&mut ctx.membership.has_handed_over, true);
                Decision::Keep("both lead to the leader itself, so the next leader decides".into())
            }
            (Ok(_), Found::Replica(_)) if update.watched_until.is_some() && key != ctx.key => Decision::Wait,
            (Ok(_), _) => Decision::Record,
        }
    }

    /// Whether the fetches of a voter have come on two connections in turn, within the last fetch timeout.
    pub(super) fn has_two_processes(&self, ctx: &Context, key: ReplicaKey) -> bool {
        let state = self.replicas.iter().find(|state| state.key == key);
        state.and_then(|state| state.returned_at).is_some_and(|at| ctx.instant().since(at) <= ctx.fetch_timeout())
    }
}
