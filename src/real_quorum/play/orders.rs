//! The player as a driver of the interpreter: it shows the state of the real nodes, and carries out the orders of steps.

use std::time::Duration;

use crate::ids::Offset;
use crate::interpreter::HostId;
use crate::interpreter::acts;
use crate::interpreter::cluster::{ClusterState, Driver, Process};
use crate::interpreter::orders::{Between, Goal, Link, Order, connect_only};
use crate::interpreter::progress::Progress;
use crate::interpreter::words::{groups_in_words, named, size};
use crate::outcome::missed::MissCause;
use crate::raft::view::RoleKind;
use crate::real_quorum::links::{FaultId, LinkFault};
use crate::real_quorum::members::SystemError;
use crate::real_quorum::play::player::{LastingFault, Player};
use crate::real_quorum::play::timeline::Lasts;
use crate::real_quorum::status::Status;
use crate::scenario::Fault;
use crate::scenario::script::Action;
use crate::scenario::script::impairment::Impairment;
use crate::time::Instant;
use crate::trace::EventId;
use crate::trace::event::{Act, Deed};
use crate::trace::run_timeline::Reach;
use crate::trace::states::{Course, NodeSet};

impl ClusterState for Player<'_> {
    fn now(&self) -> Instant {
        self.clock.monotonic()
    }

    fn node_count(&self) -> usize {
        self.seen.statuses.len()
    }

    fn client_count(&self) -> usize {
        self.plan.client_count() as usize
    }

    fn voters(&self) -> &[HostId] {
        &self.seen.voters
    }

    fn observers(&self) -> Vec<HostId> {
        self.nodes().filter(|node| !self.seen.voters.contains(node)).collect()
    }

    fn gets_log(&self, _: HostId) -> bool {
        true
    }

    fn leader(&self, _: Option<&str>) -> Option<HostId> {
        let epoch_led = |node| self.status(node).filter(|it| it.role == RoleKind::Leader).map(|it| (it.epoch, node));
        self.nodes().filter_map(epoch_led).max().map(|(_, node)| node)
    }

    fn agrees_on(&self, leader: HostId) -> bool {
        let belief = |node| self.status(node).map(|status| (status.epoch, status.leader));
        let mut awake = self.nodes().filter(|node| self.process(*node).is_started() && !self.is_paused(*node));
        awake.all(|node| belief(node) == belief(leader))
    }

    fn process(&self, node: HostId) -> Process {
        self.nodes.process(node)
    }

    fn is_paused(&self, node: HostId) -> bool {
        self.nodes.is_paused(node)
    }

    fn high_watermark(&self, node: HostId) -> Option<Offset> {
        let known = self.status(node).and_then(|status| status.high_watermark);
        self.process(node).is_started().then(|| known.unwrap_or_default())
    }

    fn log_start(&self, node: HostId) -> Offset {
        self.log_starts[node.index()]
    }

    fn acknowledged_writes(&self) -> u64 {
        self.seen.acknowledged_writes
    }

    fn is_cut_by_step(&self, link: Link) -> bool {
        self.links.is_cut(link)
    }

    fn has_fault(&self, (one, other): Link) -> bool {
        self.links.has(|fault| [(one, other), (other, one)].contains(&fault.link))
    }
}

impl Driver for Player<'_> {
    fn cluster(&self) -> &impl ClusterState {
        self
    }

    fn progress(&self) -> &Progress {
        &self.progress
    }

    fn progress_mut(&mut self) -> &mut Progress {
        &mut self.progress
    }

    fn draw(&mut self, count: usize) -> usize {
        if count > 1 { self.draws.below(count as u64) as usize } else { 0 }
    }

    fn on_step(&mut self, step: usize) {
        self.journal.lock().timeline.begin_step(self.now(), step);
    }

    fn on_name(&mut self, name: &str, hosts: &[HostId]) {
        self.add_act("let", format!("{name} = {}", self.named(hosts)), None);
    }

    fn on_action(&mut self, action: &Action) {
        if action.is_open_ended() {
            self.open_ended = Some((self.progress.present_step(), self.now()));
        } else if matches!(action, Action::Restart(_) | Action::Heal | Action::HealNodes(_) | Action::HealLinks(_)) {
            self.open_ended = None;
        }
    }

    fn carry_out(&mut self, order: Order<'_>) {
        match order {
            Order::OnNodes { action, nodes, timing } => {
                if let Err(error) = self.act_on_nodes(action, &nodes, timing.lasting) {
                    self.journal.lock().give_up(error.to_string());
                }
            }
            Order::Cut { kind, between } => self.cut(kind, &between),
            Order::CutLasts { lasting, .. } => self.close_fault(None, lasting),
            Order::ConnectOnly { groups, lasting } => self.connect_only(&groups, lasting),
            Order::ImpairLinks { impairment, all } => self.impair_links(impairment, &all),
            Order::Heal { hosts: None } => self.heal(("all".to_owned(), acts::heal(None, self.node_count())), |_| true),
            Order::Heal { hosts: Some(hosts) } => {
                let words = (self.named(&hosts), acts::heal(Some(&hosts), self.node_count()));
                self.heal(words, |(from, to)| hosts.contains(&from) || hosts.contains(&to));
            }
            Order::HealLinks { groups } => {
                let [some, others] = &groups;
                let act = acts::heal_between(&groups, self.node_count());
                let leads = |from, to| some.contains(&from) && others.contains(&to);
                let words = (groups_in_words(&groups, self.node_count()), act);
                self.heal(words, |(from, to)| leads(from, to) || leads(to, from));
            }
            Order::ChangeVoters { goal, .. } => self.give_goal(goal),
            Order::Reformat { .. } | Order::Move { .. } | Order::Impair { .. } => {
                unreachable!("a scenario with {order:?} is refused")
            }
        }
        self.look();
    }

    fn miss(&mut self, cause: MissCause, why: String) {
        if cause == MissCause::StateOfRun {
            self.add_act("missed:", why.clone(), None);
        }
        self.journal.lock().add_miss(self.progress.present_step(), cause, why);
    }

    fn on_step_end(&mut self) {
        let ids = |is_meant: &dyn Fn(HostId) -> bool| self.nodes().filter(|&it| is_meant(it)).map(|it| it.0).collect();
        let runs = |node| self.process(node) == Process::Running && !self.is_paused(node);
        let links = self.nodes().flat_map(|from| self.nodes().map(move |to| (from, to)));
        let cut = links.filter(|&(from, to)| runs(from) && runs(to) && self.links.is_cut((from, to)));
        let reach = Reach {
            running: ids(&runs),
            stopping: ids(&|node| matches!(self.process(node), Process::Stopping { .. }) && !self.is_paused(node)),
            paused: ids(&|node| self.is_paused(node)),
            down: ids(&|node| !self.process(node).is_started()),
            cut: cut.map(|(from, to)| (from.0, to.0)).collect(),
        };
        self.journal.lock().timeline.end_step(reach);
    }
}

/// Processes.
impl Player<'_> {
    pub(super) fn status(&self, node: HostId) -> Option<Status> {
        self.seen.statuses[node.index()]
    }

    fn act_on_nodes(
        &mut self,
        action: &Action,
        nodes: &[HostId],
        lasting: Option<Duration>,
    ) -> Result<(), SystemError> {
        if let Action::Restart(_) = action {
            nodes.iter().for_each(|&node| self.add_act("restart", self.named(&[node]), None));
            return self.nodes.restart(nodes);
        }
        for &node in nodes {
            let (name, is_started) = (self.named(&[node]), self.process(node).is_started());
            match *action {
                Action::Kill(_) | Action::Shutdown { .. } if !is_started => {
                    self.add_act("keep down", name, Some(Lasts::Down(node)));
                    self.nodes.kill(node, lasting);
                }
                Action::Kill(_) => {
                    self.add_fault(Fault::Kill, Act::on(node.0, Deed::Killed { between: None }));
                    self.add_act("kill", name, Some(Lasts::Down(node)));
                    self.nodes.kill(node, lasting);
                }
                Action::Shutdown { .. } if self.is_paused(node) => {
                    self.miss(MissCause::StateOfRun, format!("{name} does not stop: it is paused"));
                }
                Action::Shutdown { within, .. } => {
                    self.add_fault(Fault::Shutdown, Act::on(node.0, Deed::AskedToStop));
                    self.add_act("shutdown", name, Some(Lasts::Down(node)));
                    self.nodes.shut_down(node, within, lasting);
                }
                Action::Pause { .. } if !is_started => {
                    self.miss(MissCause::StateOfRun, format!("{name} is not paused: it is down"));
                }
                Action::Pause { lasting, .. } => {
                    let event = self.add_fault(Fault::Pause, Act::on(node.0, Deed::Paused { lasting: None }));
                    self.add_act("pause", name, Some(Lasts::Paused(node)));
                    self.add_course(event, node, None, Lasts::Paused(node));
                    self.nodes.pause(node, lasting);
                }
                Action::Wipe(_) => self.wipe(node)?,
                _ => unreachable!("a scenario with {action:?} is refused"),
            }
        }
        Ok(())
    }

    /// A correct quorum may lose records if too many disks are gone, so only one voter of three or more may lack its disk.
    fn wipe(&mut self, node: HostId) -> Result<(), SystemError> {
        let is_changing = self.operator.as_ref().is_some_and(|operator| operator.unreached_goal().is_some());
        let is_sound = self.voters().len() >= 3 && self.journal.lock().wiped_voter().is_none();
        let is_safe = !is_changing && (is_sound || !self.voters().contains(&node));
        if !is_safe && !self.plan.beyond_budget {
            let why = if is_changing { "the voters are changing" } else { "no more durable faults are allowed" };
            self.miss(MissCause::StateOfRun, format!("n{} keeps its disk: {why}", node.0));
            return Ok(());
        }
        self.add_fault(Fault::Wipe, Act::on(node.0, Deed::LosesDisk));
        self.add_act("wipe", self.named(&[node]), Some(Lasts::Down(node)));
        self.log_starts[node.index()] = Offset::ZERO;
        self.nodes.wipe(node, WIPE_DOWNTIME)
    }

    fn give_goal(&mut self, goal: Goal) {
        self.add_act("ask the operator to", goal.to_string(), None);
        self.journal.lock().add_fault(None, goal.remark("wants to"));
        let operator = self.operator.as_ref().expect("invariant: a plan with such a step may change its voters");
        operator.add_goal(self.progress.present_step(), goal);
    }
}

/// Links.
impl Player<'_> {
    /// Ends the faults whose time is over, and notes the end of those that are no longer in force.
    pub(super) fn end_link_faults(&mut self) {
        let now = self.now();
        for fault in self.link_faults.iter_mut().filter(|fault| !fault.has_ended) {
            let is_due = fault.until.is_some_and(|until| until <= now);
            if self.links.has(|it| it.id == fault.id) && is_due {
                let what = fault.impairment.map_or("the cut", Fault::name);
                self.journal.lock().add_fault(None, Act::remark([], format!("{what} ends, because its time is over")));
                self.links.heal(|it| it.id == fault.id);
            }
            fault.has_ended = !self.links.has(|it| it.id == fault.id);
            if fault.has_ended {
                self.journal.lock().timeline.end(now, Lasts::Links(fault.id));
            }
        }
    }

    fn cut(&mut self, kind: Fault, Between { groups, links }: &Between) {
        let [these, those] = [&groups[0], &groups[1]].map(|group| self.named(group));
        let object = match kind {
            Fault::Isolate => these,
            Fault::CutOneWay => format!("{these} → {those}"),
            _ => format!("{these} | {those}"),
        };
        let event = self.add_fault(kind, acts::cut(kind, groups, self.node_count()));
        self.begin_link_fault((kind.name(), object), event, links, None);
    }

    fn connect_only(&mut self, groups: &[Vec<HostId>], lasting: Option<Duration>) {
        let (hosts, links) = connect_only(groups, self.node_count(), self.client_count());
        let (object, id) = (groups_in_words(groups, self.node_count()), self.next_fault_id());
        let event = self.add_fault(Fault::Cut, acts::connect_only(groups, self.node_count()));
        // The new cuts begin first, so that no bytes slip through a link that stays cut.
        self.begin_link_fault(("connect_only", object), event, &links, None);
        let is_among_hosts = |(from, to): Link| hosts.contains(&from) && hosts.contains(&to);
        self.links.heal(|old| old.id != id && old.impairment.is_none() && is_among_hosts(old.link));
        self.close_fault(None, lasting);
    }

    fn impair_links(&mut self, impairment: Impairment, all: &[Between]) {
        if !self.plan.is_distance(&impairment) {
            self.journal.lock().course.on_fault(self.clock.monotonic());
        }
        for Between { groups: groups @ [some, others], links } in all {
            let impaired = acts::impair(&impairment, groups, self.node_count());
            let ends = format!("{} and {}", self.named(some), self.named(others));
            let event = self.journal.lock().add_fault(Some(impairment.kind), impaired);
            let directions = Vec::from_iter(links.iter().flat_map(|&(one, other)| [(one, other), (other, one)]));
            let act = (impairment.kind.name(), format!("between {ends}{}", size(&impairment)));
            self.begin_link_fault(act, event, &directions, Some(impairment));
        }
        self.close_fault(Some(impairment.kind), impairment.lasting);
    }

    /// Begins a part of the next fault.
    fn begin_link_fault(
        &mut self,
        (verb, object): (&'static str, String),
        event: EventId,
        links: &[Link],
        impairment: Option<Impairment>,
    ) {
        let id = self.next_fault_id();
        links.iter().for_each(|&link| self.links.add(LinkFault { id, link, impairment }));
        self.add_act(verb, object, Some(Lasts::Links(id)));
        for node in self.nodes().filter(|node| links.iter().any(|(from, to)| from == node || to == node)) {
            let is_cut_off = |other: &HostId| links.contains(&(node, *other)) || links.contains(&(*other, node));
            let cut_from = NodeSet::from_iter(self.nodes().filter(is_cut_off).map(|other| other.0));
            let is_cut_between_nodes = impairment.is_none() && cut_from != NodeSet::default();
            self.add_course(event, node, is_cut_between_nodes.then_some(cut_from), Lasts::Links(id));
        }
    }

    /// All parts of the next fault have begun.
    fn close_fault(&mut self, impairment: Option<Fault>, lasting: Option<Duration>) {
        let (id, step) = (self.next_fault_id(), self.progress.present_step());
        let until = lasting.map(|lasting| self.now() + lasting);
        self.link_faults.push(LastingFault { id, step, impairment, until, has_ended: false });
    }

    fn heal(&mut self, (object, act): (String, Act), is_healed: impl Fn(Link) -> bool) {
        self.journal.lock().add_fault(None, act);
        self.add_act("heal", object, None);
        self.links.heal(|fault| is_healed(fault.link));
    }

    fn next_fault_id(&self) -> FaultId {
        FaultId(self.link_faults.len() as u32)
    }
}

/// The journal.
impl Player<'_> {
    fn add_fault(&mut self, kind: Fault, act: Act) -> EventId {
        *self.fault_counts.entry(kind).or_default() += 1;
        let mut journal = self.journal.lock();
        journal.course.on_fault(self.clock.monotonic());
        journal.add_fault(Some(kind), act)
    }

    fn add_act(&self, verb: &'static str, object: String, lasts: Option<Lasts>) {
        self.journal.lock().timeline.add_act(verb, object, lasts);
    }

    fn add_course(&self, event: EventId, node: HostId, cut_from: Option<NodeSet>, lasts: Lasts) {
        let course = Course { event, node: node.0, cut_from, began_at: self.now(), ended_at: None };
        self.journal.lock().timeline.add_course(course, lasts);
    }

    fn named(&self, hosts: &[HostId]) -> String {
        named(hosts, self.node_count())
    }
}

/// The time after which a wiped node starts again. The simulator draws it.
const WIPE_DOWNTIME: Duration = Duration::from_millis(50);
