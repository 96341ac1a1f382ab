//! A replica's own place among voters that change (KIP-853): its key, and the change that makes it a voter.
//!
//! | file | job |
//! |---|---|
//! | `voters` | the voter sets in the log; the last one is in force (R18) |
//! | `role/leader/changes` | the leader adds and removes voters, and upgrades `kraft.version` (R19) |
//! | `role/leader/updates` | the leader records new addresses (R25) |
//! | `recovering` | decides when a key must be given up (R24) |
//!
//! **Why a removed voter campaigns** until it knows that its removal is committed (R21): (1) A of the voters A and B removes
//! itself, and restarts before B has fetched that record; (2) B needs A's vote, but A's log is longer; (3) if A does not campaign,
//! no node is ever elected. The script `a_removed_leader_campaigns_until_its_removal_is_committed` replays it.

pub(super) mod state;

use crate::ids::{DirectoryId, Endpoint};
use crate::log::{DiskSeq, OwnProperties, Recovered};
use crate::plant::Plant;
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::Context;
use crate::raft::message::{VoteRequest, VoterChange};
use crate::raft::role::Role;
use crate::raft::step::Effect;
use crate::raft::{Config, KRAFT_VERSIONS, Request, VoterHistory, VoterNote};

/// The voters of a recovered directory: those of the log, the snapshot, the bootstrap checkpoint or the configuration (R18).
pub(crate) fn voters_found(config: &Config, recovered: &Recovered) -> VoterHistory {
    let bootstrap = &recovered.snapshots.bootstrap;
    let mut voters = VoterHistory::begin(config.voters.clone(), bootstrap, config.listeners.first());
    recovered.controls.iter().for_each(|(offset, control)| voters.learn(*offset, control));
    voters
}

/// Follows the voters at the end of a step, and notes a change of their keys or their version.
pub(super) fn follow_voters(role: &Role, ctx: &mut Context) {
    if !ctx.membership.former.is_empty() {
        follow_replacement(role, ctx);
    }
    if !std::mem::take(&mut ctx.membership.has_news) {
        return;
    }
    if ctx.plants().contains(Plant::VoterJumpRefused) {
        assert!(ctx.voters.last().is_near(ctx.voters.previous()), "the last two voter sets share no majority");
    }
    follow_own_address(ctx);
    ctx.membership.is_outdated = ctx.is_own_entry_outdated();
    let (voters, kraft_version) = (Vec::from_iter(ctx.voters().keys()), ctx.voters.kraft_version());
    let now = (kraft_version > 0).then(|| voters.clone());
    if std::mem::replace(&mut ctx.membership.noted, now) != ctx.membership.noted {
        ctx.note_voters(VoterNote::Changed { voters, kraft_version, offset: ctx.voters.last_offset() });
    }
}

/// A log with a record of the present leader has that leader's voters.
pub(super) fn on_fetched(ctx: &mut Context) {
    if ctx.log.last_epoch() == ctx.election.epoch {
        ctx.config.membership.has_older_voters = false;
    }
}

/// Gives a listener without a host the recorded one: other machines may not know the name of this one. Notes any other difference.
pub(super) fn follow_own_address(ctx: &mut Context) {
    let recorded = ctx.other_recorded_address().filter(|_| ctx.guesses_host()).map(|recorded| recorded.host.clone());
    if let Some(host) = recorded.filter(|host| *host != ctx.config.listeners[0].endpoint.host) {
        ctx.config.listeners[0].endpoint.host = host;
        ctx.note_voters(VoterNote::HostAdopted { at: ctx.config.listeners[0].endpoint.clone() });
    }
    let recorded = ctx.other_recorded_address().cloned();
    if std::mem::replace(&mut ctx.membership.noted_address, recorded.clone()) != recorded
        && let Some(recorded) = recorded
    {
        ctx.note_voters(VoterNote::AddressDiffers { recorded, advertised: ctx.config.listeners[0].endpoint.clone() });
    }
}

impl Context {
    /// Whether the last voter record has this replica with other listeners or versions than its own.
    pub fn is_own_entry_outdated(&self) -> bool {
        self.voters().is_outdated(self.key, &self.config.listeners, KRAFT_VERSIONS)
    }

    /// The address of this replica in that record, if it advertises another one.
    pub fn other_recorded_address(&self) -> Option<&Endpoint> {
        let is_recorded = self.voters.kraft_version() > 0 && self.is_voter();
        let advertised = &self.config.listeners.first()?.endpoint;
        self.voters().endpoint(self.key.id).filter(|recorded| is_recorded && *recorded != advertised)
    }

    /// Whether the node's listener names no host, so that the advertised one is a guess.
    pub fn guesses_host(&self) -> bool {
        self.config.membership.is_host_guessed
    }
}

/// A replica replaces a former key of its own that the leader's voters name, until the new key is a committed voter.
fn follow_replacement(role: &Role, ctx: &mut Context) {
    let named = ctx.voters().find(ctx.key.id).and_then(|voter| voter.key.directory);
    let is_current = matches!(role, Role::Follower(follower) if follower.is_caught_up);
    ctx.membership.is_replacing |= is_current && named.is_some_and(|named| ctx.membership.former.contains(&named));
    if ctx.membership.is_replacing && !ctx.plants().contains(Plant::RemovedNodeRejoins) {
        // One fetch may commit both the addition and a later removal. A snapshot that covers both shows neither.
        let was_added =
            ctx.voters.has_named(ctx.key, ctx.committed) && !ctx.plants().contains(Plant::ShortMembershipMissed);
        ctx.membership.is_replacing = !was_added && !ctx.voters.at(ctx.committed).contains(ctx.key);
    }
}

/// The next change that makes this observer a voter, if it joins by itself: first a voter with its id goes. (Kafka:
/// `KafkaRaftClient.pollFollowerAsObserver`.)
pub(super) fn wanted_change(role: &Role, ctx: &Context) -> Option<VoterChange> {
    let joins = ctx.membership.is_replacing || ctx.config.membership.auto_join;
    if !joins || !ctx.may_become_voter() || ctx.voters.kraft_version() == 0 || ctx.is_voter() {
        return None;
    }
    let is_current = matches!(role, Role::Follower(follower) if follower.is_caught_up && !follower.leader_resigned);
    if !is_current || ctx.vote_recovery.withholds_vote() || ctx.shutdown.is_requested() {
        return None;
    }
    Some(match ctx.voters().find(ctx.key.id) {
        Some(voter) => VoterChange::Remove { key: voter.key },
        None => VoterChange::Add { key: ctx.key, listeners: ctx.config.listeners.clone(), waits_for_commit: false },
    })
}

/// R24: gives up a key that may have forgotten its votes and acknowledgements. No frame leaves before the new one is durable.
/// Returns false if the key is pinned, and the replica may not go on with it.
pub(super) fn take_new_key(ctx: &mut Context) -> bool {
    let settings = ctx.config.membership;
    if settings.is_key_pinned && ctx.config.voters.is_empty() {
        ctx.note_voters(VoterNote::NeedsNewKey);
        return false;
    }
    if settings.is_key_pinned || ctx.plants().contains(Plant::EmptiedVoterKeepsKey) {
        return true;
    }
    let (former, membership) = (ctx.key, &mut ctx.membership);
    membership.former.insert(0, membership.meta.directory_id);
    membership.former.truncate(FORMER_KEYS_MAX);
    membership.meta.directory_id = loop {
        let bits = u128::from(ctx.prng.word()) << 64 | u128::from(ctx.prng.word());
        if let Some(id) = DirectoryId::from_random(bits.to_be_bytes()) {
            break id;
        }
    };
    ctx.key.directory = Some(membership.meta.directory_id);
    ctx.frames_wait_for = write_meta(ctx);
    ctx.gate.close_until(ctx.frames_wait_for);
    ctx.note_voters(VoterNote::NewKey { former, key: ctx.key });
    true
}

/// Writes `meta.properties` with the present key, the former ones, and the id of the log.
pub(super) fn write_meta(ctx: &mut Context) -> DiskSeq {
    let mut former_directories = ctx.membership.former.clone();
    former_directories.retain(|_| !ctx.plants().contains(Plant::FormerKeyForgotten));
    let own = OwnProperties { former_directories, log_id: ctx.identity.final_id() };
    ctx.disk_seq += 1;
    let seq = DiskSeq(ctx.disk_seq);
    ctx.emit(Effect::ReplaceMeta { seq, meta: ctx.membership.meta.clone(), own });
    seq
}

/// R23: this peer is in an earlier epoch. A Fetch never raises an epoch, and a leader calls only its voters. So a replica that
/// may not campaign tells its epoch with a pre-vote, if that lasts for a fetch timeout. Returns whether it has.
pub(super) fn on_peer_behind(ctx: &mut Context, peer: Peer) -> bool {
    let now = ctx.instant();
    if ctx.may_campaign() || ctx.snapshots.download().is_some() {
        return false;
    }
    let is_due = now.since(*ctx.membership.ahead_since.get_or_insert(now)) >= ctx.fetch_timeout();
    let Some(to) = ctx.destination(peer).filter(|_| is_due) else { return false };
    ctx.membership.ahead_since = None;
    let request = VoteRequest { voter: to.replica, ..ctx.vote_request() };
    ctx.send(peer, to, SentRequest::Notice, Request::Vote(request));
    true
}

/// A crash can interrupt the taking of a key, so the key that the voters name need not be the last one.
const FORMER_KEYS_MAX: usize = 8;
