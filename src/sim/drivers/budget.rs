//! The fault budget: which losses of disks, and which changes of voters, a correct quorum survives.
//!
//! A key is *harmed* if it cannot vote: its disk is wiped or still recovers, damage may have cost its vote, or its node has another key by now. A
//! *possible set* is the committed voter set, a later one that may still be committed, or the result of requests that may
//! still take effect. The keys that are not harmed must remain a majority of every possible set. While any node has a static
//! list, the limit of a static quorum applies to the nodes in that list, too.
//!
//! Any other damage may hit all nodes, while each committed batch keeps one intact copy.
//!
//! Crashes, cuts and pauses have no limit, because they end. For the same reason every node keeps a live bootstrap server.

use crate::check::Damage;
use crate::ids::{Epoch, ReplicaKey};
use crate::raft::message::VoterChange;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::operator::Operator;
use crate::sim::hosts::{Host, Hosts};
use crate::sim::roster::Roster;
use crate::sort::Sort;

/// The budget of a cluster at one moment.
pub(super) struct Budget<'a> {
    pub(super) cluster: &'a Cluster<'a>,
    pub(super) operator: Option<&'a Operator>,
}

impl<'a> Budget<'a> {
    /// The budget that is left with the faults in force, and with the requests of this operator.
    pub fn of(cluster: &'a Cluster<'_>, operator: Option<&'a Operator>) -> Budget<'a> {
        Budget { cluster, operator }
    }
}

impl Hosts {
    fn damages(&self, list: &Roster) -> impl Iterator<Item = Damage> {
        let damage = |host: &Host| if host.hidden_damage.may_cost_vote { Damage::Rotten } else { host.marks.damage };
        list.voters().iter().map(move |&voter| damage(&self[voter]))
    }
}

impl Budget<'_> {
    /// Whether this node may lose its disk. In a static quorum, an observer always may. A voter may if there are three voters
    /// or more, and none of them is wiped or recovering.
    pub(crate) fn may_wipe(&self, victim: HostId) -> bool {
        self.leaves_copies(victim)
            && self.may_harm(victim, |list| {
                list.minority() > 0 && self.cluster.hosts().damages(list).all(|damage| damage == Damage::None)
            })
    }

    /// Whether synced bytes of this node may rot. Beside other cores, only nodes that may lose their votes are damaged.
    pub(super) fn may_rot(&self, victim: HostId) -> bool {
        let has_peers = self.cluster.roster().voters().iter().any(|voter| *voter != victim);
        has_peers && !self.cluster.cores().has_any() || self.may_lose_vote(victim)
    }

    /// Whether damage may cost this node its vote. In a static quorum no voter may be wiped, and such voters must stay a
    /// minority. Then every node that can be elected has all committed records: each majority that commits shares an undamaged
    /// voter with each majority that elects. The only voter needs a backup.
    pub(super) fn may_lose_vote(&self, victim: HostId) -> bool {
        let has_backup = self.cluster.plan().dense.backup && self.cluster.has_no_other_voter(victim);
        has_backup
            || self.may_harm(victim, |list| {
                self.cluster.hosts().damages(list).all(|damage| damage != Damage::Wiped)
                    && self.cluster.hosts().damages(list).filter(|&damage| damage != Damage::None).count()
                        < list.minority()
            })
    }

    /// Whether the operator may send this request. A sound voter more, or a dead one less, costs no majority.
    pub(crate) fn may_change_voters(&self, change: &VoterChange) -> bool {
        let is_present = |key: ReplicaKey| key == self.cluster.hosts().present_key(key);
        let is_repair = match *change {
            VoterChange::Add { key, .. } => is_present(key) && self.can_vote(HostId(key.id.0)),
            VoterChange::Remove { key } => !is_present(key),
            VoterChange::Update { .. } | VoterChange::Upgrade { .. } => false,
        };
        self.cluster.plan().beyond_budget || is_repair || self.keeps_majorities(None, Some(change))
    }

    /// Whether the other nodes can go on while this one stays away.
    pub(crate) fn may_stay_away(&self, node: HostId) -> bool {
        self.keeps_majorities(Some(node), None) && !self.cluster.hosts().has_hidden_damage()
    }

    /// Whether the damaged nodes can repair their logs without this one.
    fn leaves_copies(&self, node: HostId) -> bool {
        self.cluster.plan().beyond_budget || self.cluster.has_all_copies_without(Some(node))
    }

    /// Whether an uncommitted voter record names a node that is in a later epoch without it. Raft may then need every voter:
    ///
    /// 1. Node 1 of the voters 1, 2 and 3 adds node 4, and no other node gets the record.
    /// 2. Node 2 leads the next epoch, only node 4 gets its first record, and node 2 stays away or loses data.
    /// 3. Node 4 refuses its vote to node 1, which refuses it to node 3. Node 4 is no voter by its own log, and never campaigns.
    fn is_open_set_outvoted(&self) -> bool {
        let ledger = self.cluster.monitor().ledger();
        ledger.voter_records().iter().filter(|record| record.offset >= ledger.committed_end()).any(|record| {
            record.voters.keys().filter_map(|key| self.cluster.hosts().get(key.id.0 as usize)).any(|host| {
                let log = host.marks.view().log;
                log.at(record.offset) != Some(record.batch) && log.last().is_some_and(|last| last.epoch > record.epoch)
            })
        })
    }

    fn may_harm(&self, victim: HostId, list_survives: impl Fn(&Roster) -> bool) -> bool {
        let list = Roster::initial(self.cluster.plan());
        let is_listed = list.is_voter(victim) && self.cluster.hosts().iter().any(|host| host.identity.has_list);
        let survives = || !self.cluster.membership().may_change() || self.keeps_majorities(Some(victim), None);
        self.cluster.plan().beyond_budget || ((!is_listed || list_survives(&list)) && survives())
    }

    /// Whether every possible set keeps its majority, with this further victim or this further request.
    fn keeps_majorities(&self, victim: Option<HostId>, request: Option<&VoterChange>) -> bool {
        if victim.is_some() && self.is_open_set_outvoted() {
            return false;
        }
        let requests: Vec<VoterChange> = self
            .cluster
            .open_changes()
            .into_iter()
            .chain(self.operator.and_then(Operator::asked_change))
            .chain(request.cloned())
            .collect();
        // An upgrade records the key that each node has last reported. Until some time after the faults, that may be a former one.
        let timeouts = self.cluster.plan().settings.fetch_timeout + self.cluster.plan().settings.request_timeout;
        let all_have_reported = self.cluster.faults().absent.is_none()
            && self.cluster.faults().healed_at.is_some_and(|at| self.cluster.now().since(at) > timeouts * 3);
        let may_record_former =
            !all_have_reported && requests.iter().any(|it| matches!(it, VoterChange::Upgrade { .. }));
        let member = |host: HostId| &self.cluster.hosts()[host].identity;
        let is_sound = |host: HostId| Some(host) != victim && self.can_vote(host);
        let is_whole = |key: &&ReplicaKey| {
            let host = HostId(key.id.0);
            let may_be_former = key.directory.is_none() && may_record_former && member(host).has_former_key;
            is_sound(host) && key.admits(self.cluster.hosts()[host].key()) && !may_be_former
        };
        // A node that joins by itself does not ask the budget.
        let may_join_harmed =
            |host: &HostId| (self.cluster.plan().quorum.auto_join || member(*host).replaces_key) && !is_sound(*host);
        with_results(self.written_sets(), &requests).iter().all(|set| {
            let others = self.cluster.roster().nodes().filter(|host| set.iter().all(|key| key.id.0 != host.0));
            2 * set.iter().filter(is_whole).count() > set.len() + others.filter(may_join_harmed).count()
        })
    }

    /// Whether the node's disk is sound, and no outage keeps it away. Kraftbed's node without a quorum-state may yet give up its key (R24).
    pub(crate) fn can_vote(&self, host: HostId) -> bool {
        let disk = self.cluster.hosts()[host].marks.view();
        self.cluster.faults().absent != Some(host)
            && disk.damage == Damage::None
            && !self.cluster.hosts()[host].is_harmed()
            && (disk.quorum.is_some() || self.cluster.cores().hello(host).is_some())
    }

    /// The committed voter set, and the sets in records that may still be committed.
    pub(super) fn written_sets(&self) -> Vec<Vec<ReplicaKey>> {
        let ledger = self.cluster.monitor().ledger();
        let last_epoch = ledger.committed().last().map_or(Epoch::ZERO, |mark| mark.epoch);
        let later = ledger.voter_records().iter().filter(|record| record.offset >= ledger.committed_end());
        let open = later.filter(|record| record.epoch >= last_epoch).map(|record| &record.voters);
        // The roster may follow a commit of another core an event later.
        let sets = open.chain(ledger.committed_voters()).map(|set| set.iter().map(|voter| voter.key).collect());
        sets.chain([self.cluster.membership().committed.clone()]).collect()
    }
}

/// These sets, and all that the requests can make of them in any order.
fn with_results(mut sets: Vec<Vec<ReplicaKey>>, requests: &[VoterChange]) -> Vec<Vec<ReplicaKey>> {
    let mut next = 0;
    while next < sets.len() {
        for request in requests {
            let mut result = sets[next].clone();
            match request {
                VoterChange::Add { key, .. } if result.iter().all(|voter| voter.id != key.id) => result.push(*key),
                VoterChange::Remove { key } => result.retain(|voter| !voter.admits(*key)),
                _ => {}
            }
            result.sort_stable_by_key(|key| key.id);
            // The leader refuses to remove the last voter.
            if !result.is_empty() && !sets.contains(&result) {
                sets.push(result);
            }
        }
        next += 1;
    }
    sets
}
