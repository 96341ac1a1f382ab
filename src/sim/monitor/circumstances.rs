//! The circumstances of a violation in a run with another core: what was true of the accused node and of the quorum.
//!
//! They become the fact `circumstances` of the violation. An entry in a list of known findings can demand some of them, so that
//! it does not match another mistake that violates the same property.
//! `kraftbed core findings --help` defines each word.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::event::ObservedEvent;
use crate::check::{Details, Fact};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::SnapshotNote;
use crate::raft::message::{ErrorCode, Request, ResponseBody};
use crate::raft::view::{RoleKind, View};
use crate::scenario::drawn::Plan;
use crate::scenario::script::Advertised;
use crate::sim::hosts::Host;
use crate::sim::roster::Roster;

/// The name of the fact.
pub(crate) const FACT: &str = "circumstances";

/// The accused node has the core of the upgrade.
pub(crate) const UPGRADED: &str = "upgraded";

/// Some node has that core.
pub(crate) const UPGRADE_BEGUN: &str = "upgrade_begun";

/// Follows a run up to its violation.
#[derive(Debug)]
pub(crate) struct Circumstances {
    nodes: Vec<NodeHistory>,
    /// The number of the last leader's voters, or of the initial ones.
    voters: usize,
    /// The highest epoch that has had a leader.
    led: Option<Epoch>,
    elections: Elections,
    is_leader_challenged: bool,
    /// How often a node campaigned without a pre-vote, and did not count a running voter that counted it.
    candidacies_past_voter: usize,
    is_power_lost_after_kill: bool,
    has_node_moved: bool,
    is_wrong_address_advertised: bool,
    has_bootstrap_name: bool,
    /// Whether two Fetches in a row, with their round trips, can outlast the fetch timeout.
    is_fetch_wait_long: bool,
}

#[derive(Debug, Default)]
struct NodeHistory {
    is_voter: bool,
    /// The node's key and its voters in its last view.
    key: Option<ReplicaKey>,
    voters: Vec<ReplicaKey>,
    has_new_disk: bool,
    log_end: Offset,
    /// Whether the process has shortened its log, or replaced it by a snapshot.
    has_truncated: bool,
    /// The end of the last snapshot that the process has taken.
    saved_end: Option<Offset>,
    /// The last role and epoch that the node reported; `None` while it is down.
    state: Option<(RoleKind, Epoch)>,
    /// The last epoch, also while the node is down.
    epoch: Option<Epoch>,
    has_stopped: bool,
    is_upgraded: bool,
    is_shutting_down: bool,
    /// Whether a process was killed since the last power loss. Its unsynced writes can still be in the page cache.
    was_killed: bool,
    has_lost_power: bool,
    /// Whether the last process had truncated its log, and ended in a power loss.
    is_power_lost_after_truncation: bool,
    end_at_start: Offset,
    has_log_grown: bool,
    /// The last epoch in which the node sent a Vote request that was no pre-vote.
    asked_in: Option<Epoch>,
    /// The number of ticks without effect, and at the last one the role and whether it was a voter. A few such ticks are reported
    /// only at the end of the run.
    idle: (u64, Option<RoleKind>, bool),
}

/// The attempts to elect a leader since the last one was elected.
#[derive(Debug, Default)]
struct Elections {
    candidates: BTreeMap<Epoch, BTreeSet<usize>>,
    has_leader_resigned: bool,
    is_pre_vote_refused: bool,
    is_dead_key_asked: bool,
    /// How often a candidate timed out before it had sent a Vote request.
    silent_candidacies: usize,
}

impl Circumstances {
    pub(crate) fn new(plan: &Plan) -> Circumstances {
        let roster = Roster::initial(plan);
        let node = |host| NodeHistory { is_voter: roster.is_voter(host), ..NodeHistory::default() };
        Circumstances {
            nodes: roster.nodes().map(node).collect(),
            voters: roster.voters().len(),
            led: None,
            elections: Elections::default(),
            is_leader_challenged: false,
            candidacies_past_voter: 0,
            is_power_lost_after_kill: false,
            has_node_moved: false,
            is_wrong_address_advertised: false,
            has_bootstrap_name: plan.quorum.bootstrap_name,
            is_fetch_wait_long: plan.settings.fetch_max_wait > plan.shortest_settings().fetch_timeout * 2 / 5,
        }
    }

    pub(crate) fn on_event(&mut self, host: &Host, event: &ObservedEvent<'_>) {
        let (index, idle_ticks) = (host.id.index(), host.work.done.idle_ticks);
        let node = &mut self.nodes[index];
        if node.idle.0 != idle_ticks {
            node.idle = (idle_ticks, node.state.map(|(role, _)| role), node.is_voter);
        }
        match event {
            ObservedEvent::Started { view, .. } => {
                (node.end_at_start, node.log_end) = (view.log_end, view.log_end);
                self.on_view(index, view);
            }
            ObservedEvent::Stepped { view } => self.on_view(index, view),
            ObservedEvent::Asked { request: Request::Vote(vote) } if !vote.pre_vote => node.asked_in = Some(vote.epoch),
            ObservedEvent::Answered { request: Request::Vote(vote), response } => {
                let is_refused = matches!(response.body, ResponseBody::Vote { granted: false });
                self.elections.is_pre_vote_refused |= vote.pre_vote && is_refused;
                self.elections.is_dead_key_asked |= response.error == ErrorCode::InvalidVoterKey;
            }
            ObservedEvent::SnapshotNoted(SnapshotNote::Installed { .. }) => node.has_truncated = true,
            ObservedEvent::SnapshotNoted(SnapshotNote::Saved { id, .. }) => node.saved_end = Some(id.end),
            ObservedEvent::Closed => node.is_shutting_down = true,
            ObservedEvent::Down { power } => {
                self.is_power_lost_after_kill |= *power && node.was_killed;
                let was_killed = !power && (node.was_killed || !node.is_shutting_down);
                *node = NodeHistory {
                    is_voter: node.is_voter,
                    epoch: node.epoch,
                    has_stopped: true,
                    is_upgraded: node.is_upgraded,
                    was_killed,
                    has_lost_power: *power || node.has_lost_power,
                    is_power_lost_after_truncation: *power && node.has_truncated,
                    idle: node.idle,
                    ..NodeHistory::default()
                };
            }
            _ => {}
        }
        self.nodes[index].has_new_disk = host.wipes > 0;
        self.has_node_moved |= host.addresses.moves > 0;
        self.is_wrong_address_advertised |= host.addresses.advertised != Advertised::Own;
    }

    pub(crate) fn on_upgrade(&mut self, index: usize) {
        self.nodes[index].is_upgraded = true;
    }

    fn on_view(&mut self, index: usize, view: &View<'_>) {
        let node = &mut self.nodes[index];
        node.has_truncated |= view.log_end < std::mem::replace(&mut node.log_end, view.log_end);
        if !view.voters.keys().eq(node.voters.iter().copied()) {
            node.voters = view.voters.keys().collect();
        }
        (node.key, node.is_voter) = (Some(view.key), view.voters.contains(view.key));
        if view.role == RoleKind::Leader && self.led <= Some(view.epoch) {
            self.voters = node.voters.len();
        }
        node.has_log_grown |= view.log_end > node.end_at_start;
        node.epoch = Some(view.epoch);
        let before = node.state.replace((view.role, view.epoch));
        if before == node.state {
            return;
        }
        if let Some((RoleKind::Candidate, epoch)) = before
            && matches!(view.role, RoleKind::Prospective | RoleKind::Candidate)
            && node.asked_in != Some(epoch)
        {
            self.elections.silent_candidacies += 1;
        }
        match view.role {
            RoleKind::Leader if self.led < Some(view.epoch) => {
                (self.led, self.elections) = (Some(view.epoch), Elections::default());
            }
            RoleKind::Candidate => {
                self.elections.candidates.entry(view.epoch).or_default().insert(index);
                let leads =
                    |node: &NodeHistory| matches!(node.state, Some((RoleKind::Leader, led)) if led < view.epoch);
                let had_pre_vote = matches!(before, Some((RoleKind::Prospective, _)));
                self.is_leader_challenged |= !had_pre_vote && self.nodes.iter().any(leads);
                let own = &self.nodes[index];
                let is_passed = |other: &NodeHistory| other.is_voter && !other.is_among(&own.voters);
                self.candidacies_past_voter += usize::from(!had_pre_vote && self.nodes.iter().any(is_passed));
            }
            RoleKind::Resigned => self.elections.has_leader_resigned = true,
            _ => {}
        }
    }

    /// Whether a voter counts a node that no longer counts itself, and has another log than that node.
    fn needs_removed_voter(&self) -> bool {
        let needs = |voter: &NodeHistory, removed: &NodeHistory| {
            voter.is_voter && !removed.is_voter && removed.is_among(&voter.voters) && voter.log_end != removed.log_end
        };
        self.nodes.iter().any(|voter| self.nodes.iter().any(|removed| needs(voter, removed)))
    }

    /// Whether a voter counts a follower whose shorter log does not make it a voter yet.
    fn needs_new_voter(&self) -> bool {
        let observes = |node: &&NodeHistory| !node.is_voter && matches!(node.state, Some((RoleKind::Follower, _)));
        let counts =
            |voter: &NodeHistory, new: &NodeHistory| new.is_among(&voter.voters) && voter.log_end > new.log_end;
        self.nodes
            .iter()
            .filter(observes)
            .any(|new| self.nodes.iter().any(|voter| voter.is_voter && counts(voter, new)))
    }

    fn have_different_voters(&self) -> bool {
        // A running node with a new disk knows no voters yet, and so has other ones.
        let known = self.nodes.iter().filter(|node| node.key.is_some() || !node.voters.is_empty());
        let mut sets = known.map(|node| &node.voters);
        sets.next().is_some_and(|first| sets.any(|other| other != first))
    }

    /// The words that are true now, for a violation of this node or of none.
    pub(crate) fn fact(&self, accused: Option<usize>, details: &Details) -> Fact {
        let node = accused.and_then(|index| self.nodes.get(index));
        let of_node = OF_NODE.iter().filter(|(_, holds)| node.is_some_and(|node| holds(node, self)));
        let of_quorum = OF_QUORUM.iter().filter(|(_, holds)| holds(self));
        let role_and_part = |node: &NodeHistory| {
            let (role, is_voter) = match details.facts.get("ticks") {
                Some(Fact::Number(ticks)) if *ticks == node.idle.0 => (node.idle.1, node.idle.2),
                _ => (node.state.map(|(role, _)| role), node.is_voter),
            };
            role.map(RoleKind::name).into_iter().chain([PARTS[usize::from(is_voter)]])
        };
        let first = node.into_iter().flat_map(role_and_part);
        let words = first.chain(of_node.map(|(word, _)| *word)).chain(of_quorum.map(|(word, _)| *word));
        Fact::List(words.map(|word| Fact::Text(word.to_owned())).collect())
    }
}

impl NodeHistory {
    /// Whether the node runs, and is one of these voters.
    fn is_among(&self, voters: &[ReplicaKey]) -> bool {
        self.key.is_some_and(|key| voters.iter().any(|voter| voter.admits(key)))
    }
}

/// Whether this word was true at a violation.
pub(crate) fn holds(details: &Details, word: &str) -> bool {
    matches!(details.facts.get(FACT), Some(Fact::List(words)) if words.iter().any(|found| found.text() == Some(word)))
}

/// The words of all circumstances.
pub(crate) fn words() -> Vec<&'static str> {
    let roles = RoleKind::ALL.into_iter().map(RoleKind::name);
    roles
        .chain(PARTS)
        .chain(OF_NODE.iter().map(|(word, _)| *word))
        .chain(OF_QUORUM.iter().map(|(word, _)| *word))
        .collect()
}

const PARTS: [&str; 2] = ["observer", "voter"];

type OfNode = fn(&NodeHistory, &Circumstances) -> bool;

const OF_NODE: &[(&str, OfNode)] = &[
    ("restarted", |node, _| node.has_stopped),
    (UPGRADED, |node, _| node.is_upgraded),
    ("restarted_after_kill", |node, _| node.was_killed),
    ("power_lost", |node, _| node.has_lost_power),
    ("power_lost_after_truncation", |node, _| node.is_power_lost_after_truncation),
    ("new_disk", |node, _| node.has_new_disk),
    ("log_truncated", |node, _| node.has_truncated),
    ("log_ends_at_own_snapshot", |node, _| node.saved_end == Some(node.log_end)),
    ("log_not_grown", |node, _| node.state.is_some() && !node.has_log_grown),
    ("epoch_has_had_leader", |node, run| node.epoch.is_some_and(|epoch| run.led >= Some(epoch))),
];

type OfQuorum = fn(&Circumstances) -> bool;

const OF_QUORUM: &[(&str, OfQuorum)] = &[
    ("one_voter", |run| run.voters == 1),
    ("more_than_three_voters", |run| run.voters > 3),
    ("voters_differ", Circumstances::have_different_voters),
    ("removed_voter_needed", Circumstances::needs_removed_voter),
    ("new_voter_needed", Circumstances::needs_new_voter),
    (UPGRADE_BEGUN, |run| run.nodes.iter().any(|node| node.is_upgraded)),
    ("power_lost_after_kill", |run| run.is_power_lost_after_kill),
    ("node_moved", |run| run.has_node_moved),
    ("wrong_address_advertised", |run| run.is_wrong_address_advertised),
    ("bootstrap_name", |run| run.has_bootstrap_name),
    ("long_fetch_wait", |run| run.is_fetch_wait_long),
    ("leader_challenged", |run| run.is_leader_challenged),
    ("candidate_misses_voter", |run| run.candidacies_past_voter >= REPEATED),
    ("leader_resigned", |run| run.elections.has_leader_resigned),
    ("pre_vote_refused", |run| run.elections.is_pre_vote_refused),
    ("dead_key_asked", |run| run.elections.is_dead_key_asked),
    ("votes_split", |run| run.elections.candidates.values().filter(|nodes| nodes.len() > 1).count() >= REPEATED),
    ("candidates_gave_up_unheard", |run| run.elections.silent_candidacies >= REPEATED),
];

/// A failed election is normal. This many in a row are a circumstance.
const REPEATED: usize = 3;
