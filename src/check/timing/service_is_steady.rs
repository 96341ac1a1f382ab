//! Under lasting cuts and stops, a cluster reacts within a few timeouts, and holds no needless election.
//!
//! The other limits for progress are wide, because they must hold after any faults. These count from the last change of a link or a
//! process, in a run that has no other faults:
//! - A connected majority commits, or begins a new epoch. Votes may be split by chance, so each epoch restarts the time.
//! - A leader stays while a majority follows it. With pre-votes it also stays when other nodes leave or return.
//! - Every voter that is connected to this leader follows it.
//!
//! Source: the Raft thesis, sections 4.2.3 (disruptive servers), 6.2 (a leader steps down) and 9.6 (pre-vote).

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::interests::places;
use crate::check::kinds::ViolationKind;
use crate::check::kinds::timing::Kind;
use crate::check::reach::{Nodes, Reach, select};
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Ledger, State, Violation};
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::time::Instant;

#[derive(Debug, Default)]
pub(crate) struct ServiceIsSteady {
    reach: Reach,
    changed_at: Instant,
    /// The voters that can elect a leader.
    majority: Nodes,
    /// By node: its last epoch, also while it is down.
    epochs: Vec<Epoch>,
    /// The highest epoch of the majority, and the high watermark of its leader, when one of them last changed.
    progress: (Epoch, Option<Offset>),
    progressed_at: Instant,
    /// The last change of that epoch, or of the faults.
    unsettled_at: Instant,
    /// The leader that must stay.
    established: Option<Leadership>,
    /// The nodes that have restarted, and have not followed a leader since.
    returning: Nodes,
    changes: u64,
}

#[derive(Clone, Copy, Debug)]
struct Leadership {
    node: usize,
    epoch: Epoch,
    /// The connected nodes that follow it, and the leader itself.
    supporters: Nodes,
}

impl BuiltIn for ServiceIsSteady {
    const DESCRIPTION: Description = Description {
        name: "service_is_steady",
        statement: "Under lasting cuts and stops, a connected majority commits again within a few timeouts, and keeps a leader \
                    that it can reach (Raft thesis, sections 4.2.3 and 9.6).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::LEADER, Evidence::HIGH_WATERMARK, Evidence::LOG_END],
        exercised_by: ExercisedBy::TightBounds,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::REACH
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let (ObservedEvent::Reach(reach), now) = (seen.observation.what, seen.observation.at) else { return Ok(()) };
        if *reach != self.reach {
            self.on_change(reach, now);
        }
        self.follow(seen.ledger, now);
        let Some((node, kind)) = self.disturbance(seen.ledger, now).or_else(|| self.delay(now)) else { return Ok(()) };
        let found = kind.violation(Self::DESCRIPTION.name, now, Some(node));
        // The promise `harmless_isolation` is about cuts, and not about a node that returns from a restart.
        let has_promised =
            reach.bounds.has_pre_vote && self.returning == 0 || places(reach.members).count() < reach.starts.len();
        let is_only_slow = !(has_promised && matches!(kind, Kind::NeedlessElection { .. }));
        if !(is_only_slow && seen.ledger.allows(node, Allowance::SlowRecovery)) {
            return Err(found);
        }
        seen.warnings.add(found);
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.changes
    }
}

impl ServiceIsSteady {
    fn on_change(&mut self, reach: &Reach, now: Instant) {
        let before = std::mem::replace(&mut self.reach, reach.clone());
        let has_run_on = |node: usize| reach.starts[node] == before.starts[node];
        let has_restarted = |node: usize| reach.starts[node] > before.starts.get(node).map_or(1, |it| 1.max(*it));
        self.returning |= select((1 << reach.starts.len()) - 1, has_restarted);
        let may_stay = reach.bounds.has_pre_vote && (reach.voters, reach.members) == (before.voters, before.members);
        let established = self.established.filter(|it| may_stay && has_run_on(it.node));
        self.established = established
            .map(|it| Leadership { supporters: select(it.supporters & reach.linked(it.node), has_run_on), ..it })
            .filter(|it| reach.is_majority(it.supporters));
        self.majority = reach.connected_majority();
        self.epochs.resize(reach.starts.len(), Epoch::ZERO);
        (self.changed_at, self.progressed_at, self.unsettled_at) = (now, now, now);
        self.changes += 1;
    }

    /// Notes the progress of the majority, and whether its leader must stay from now on.
    fn follow(&mut self, ledger: &Ledger, now: Instant) {
        for (node, epoch) in self.epochs.iter_mut().enumerate() {
            *epoch = state(ledger, node).map_or(*epoch, |state| state.epoch);
        }
        let leadership = places(self.reach.voters).find_map(|node| self.leadership(ledger, node));
        let leader = leadership.and_then(|it| state(ledger, it.node));
        self.returning &= !leadership.map_or(0, |it| it.supporters);
        let progress = (self.highest_epoch(self.majority), leader.and_then(|leader| leader.high_watermark));
        let is_idle = leader.is_some_and(|leader| leader.high_watermark >= Some(leader.log_end));
        // The time for a copy depends on the size of the log.
        let copies = places(self.majority).any(|node| state(ledger, node).map(|it| it.log_end) < progress.1);
        if progress.0 != self.progress.0 || leader.is_none() {
            self.unsettled_at = now;
        }
        if progress > self.progress || is_idle || copies || self.changed_at == now {
            (self.progress, self.progressed_at) = (progress, now);
        }
        let bounds = self.reach.bounds;
        let Some(leadership) = leadership.filter(|_| now.since(self.unsettled_at) >= bounds.contact) else { return };
        let rivals = if bounds.has_pre_vote { self.reach.members } else { self.reach.linked(leadership.node) };
        if (bounds.has_pre_vote || self.reach.is_partition()) && self.highest_epoch(rivals) == leadership.epoch {
            self.established = Some(leadership);
        }
    }

    /// The leadership of a node, if a connected majority follows it.
    fn leadership(&self, ledger: &Ledger, node: usize) -> Option<Leadership> {
        let led = state(ledger, node).filter(|state| state.role == RoleKind::Leader)?;
        let follows = |it: State| (it.role, it.epoch, it.leader) == (RoleKind::Follower, led.epoch, Some(led.key.id));
        let supporters = select(self.reach.linked(node), |it| it == node || state(ledger, it).is_some_and(follows));
        self.reach.is_majority(supporters).then_some(Leadership { node, epoch: led.epoch, supporters })
    }

    fn highest_epoch(&self, nodes: Nodes) -> Epoch {
        places(nodes).map(|node| self.epochs[node]).max().unwrap_or(Epoch::ZERO)
    }

    /// An established leader that no longer leads, or a voter that does not follow it.
    fn disturbance(&self, ledger: &Ledger, now: Instant) -> Option<(usize, Kind)> {
        let Leadership { node: leader_node, epoch, supporters } = self.established?;
        let led = state(ledger, leader_node)?;
        if (led.role, led.epoch) != (RoleKind::Leader, epoch) {
            return Some((leader_node, Kind::NeedlessElection { epoch, role: led.role, own_epoch: led.epoch }));
        }
        let (waited, owed) = (now.since(self.changed_at), self.reach.bounds.contact);
        let node = places(self.reach.linked(leader_node) & self.reach.voters & !supporters).next()?;
        (now.since(self.unsettled_at) > owed)
            .then_some((node, Kind::LeaderUnheard { leader_node, epoch, waited, owed }))
    }

    fn delay(&self, now: Instant) -> Option<(usize, Kind)> {
        let bounds = self.reach.bounds;
        // Across a partial cut, a leader without a majority may keep its followers, and any other node may depose a leader.
        let step_down = match self.reach.is_partition() {
            true => Duration::ZERO,
            false => bounds.step_down.filter(|_| bounds.has_pre_vote)?,
        };
        let (node, owed) = (places(self.majority).next()?, step_down + bounds.campaign);
        let late = || (node, Kind::ServiceLate { nodes: places(self.majority).collect(), owed });
        (now.since(self.progressed_at) > owed).then(late)
    }
}

fn state(ledger: &Ledger, node: usize) -> Option<State> {
    ledger.node(node)?.state
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::check::reach::Bounds;

    const CONNECTED: [Nodes; 3] = [0b111; 3];
    const LEADER_ALONE: [Nodes; 3] = [0b001, 0b110, 0b110];
    const LAST_ALONE: [Nodes; 3] = [0b011, 0b011, 0b100];
    const MILLI: Duration = Duration::from_millis(1);

    /// Node 0 leads epoch 2, and has had time to be established.
    fn stage() -> Stage {
        let mut stage = Stage::led(ServiceIsSteady::default());
        stage.node(0).high_watermark(100);
        stage.step(0).unwrap();
        wait(&mut stage, CONNECTED, 15).unwrap();
        stage
    }

    fn wait(stage: &mut Stage, receivers: [Nodes; 3], millis: u32) -> Result<(), Violation> {
        wait_after(stage, [1; 3], receivers, millis)
    }

    fn wait_after(stage: &mut Stage, starts: [u32; 3], receivers: [Nodes; 3], millis: u32) -> Result<(), Violation> {
        let bounds = Bounds { contact: MILLI * 10, campaign: MILLI * 20, step_down: None, has_pre_vote: true };
        let reach =
            Reach { receivers: receivers.to_vec(), starts: starts.to_vec(), members: 0b111, voters: 0b111, bounds };
        (0..millis).try_for_each(|_| stage.see(0, ObservedEvent::Reach(&reach)))
    }

    #[test]
    fn each_new_epoch_gives_a_majority_more_time() {
        let mut stage = stage();
        wait(&mut stage, LEADER_ALONE, 18).unwrap();
        stage.is(1, RoleKind::Candidate, 3).unwrap();
        wait(&mut stage, LEADER_ALONE, 18).unwrap();
        assert!(wait(&mut stage, LEADER_ALONE, 5).unwrap_err().message.contains("for 20ms"));
    }

    #[test]
    fn only_a_leader_that_has_lost_its_majority_may_step_down() {
        for (cut, is_needless) in [(LEADER_ALONE, false), (LAST_ALONE, true)] {
            let mut stage = stage();
            wait(&mut stage, cut, 5).unwrap();
            stage.is(0, RoleKind::Resigned, 2).unwrap();
            assert_eq!(wait(&mut stage, CONNECTED, 1).is_err(), is_needless);
        }
    }

    #[test]
    fn a_partial_cut_may_stop_a_core_whose_leader_never_steps_down() {
        wait(&mut stage(), [0b111, 0b110, 0b110], 100).unwrap();
    }

    #[test]
    fn a_users_core_may_be_slow_but_keeps_its_promise() {
        Allowance::SlowRecovery.still_reports("needless_election", stage, |stage, variant| {
            wait(stage, LAST_ALONE, 15)?;
            stage.is(variant.pick(2, 0), RoleKind::Unattached, 2)?;
            wait(stage, CONNECTED, 15)
        });
    }

    #[test]
    fn a_restart_excuses_an_election_only_until_the_node_follows() {
        Allowance::SlowRecovery.still_reports("needless_election", stage, |stage, variant| {
            stage.is(2, RoleKind::Unattached, 2)?;
            wait_after(stage, [1, 1, 2], CONNECTED, 2)?;
            variant.pick(None, Some(0)).map_or(Ok(()), |leader| stage.follows(2, leader, 2))?;
            wait_after(stage, [1, 1, 2], CONNECTED, 2)?;
            stage.is(0, RoleKind::Unattached, 2)?;
            wait_after(stage, [1, 1, 2], CONNECTED, 1)
        });
    }
}
