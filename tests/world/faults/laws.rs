//! Follows a trace, and objects to the first event that the steps rule out, or to the lack of one that they demand.

use std::collections::BTreeMap;

use kraftbed::internal::history::{Completion, Outcome};
use kraftbed::internal::trace::{Event, EventKind, Place};
use kraftbed::raft::{Note, RoleKind};
use serde_json::Value;

use crate::faults::generate::SHARES;
use crate::faults::state::{
    Draws, MILLISECOND, Model, OPEN, Objection, PreviousStep, Time, demand, id, nodes_in, number, sentence, time,
};
use crate::faults::targets::is_exact;

/// Passes if some result of the scenario's random choices explains the trace. Otherwise it has the latest objection.
pub fn judge(scenario: &Value, trace: &[Event]) -> Objection {
    let (mut draws, mut latest) = (Draws::default(), (0, String::new()));
    loop {
        match Follower::new(scenario, &mut draws, trace).follow() {
            Ok(()) => return Ok(()),
            Err(objection) => latest = latest.max(objection),
        }
        if !draws.try_next() {
            return Err(format!("at {}: {}", trace[latest.0].at, latest.1));
        }
    }
}

struct Follower<'a> {
    model: Model<'a>,
    trace: &'a [Event],
    /// The next step, and the next of its markers.
    next: (usize, usize),
    /// Since when the condition of the next step may hold. After the last step, the condition is `until`.
    holds_since: Option<Time>,
    has_until_held: bool,
    /// The last crash that has come at the end of its `at_most`.
    overdue_at: Option<(Place, Time)>,
    /// By link: the time of the last message that has arrived, and the number of messages that were sent since.
    heard: BTreeMap<(Place, Place), (Time, u32)>,
    /// Whether nothing but the steps of processes stops a node, or keeps it from starting.
    are_stops_known: bool,
    /// Whether nothing but the steps of links keeps a message from arriving.
    are_losses_known: bool,
}

impl<'a> Follower<'a> {
    fn new(scenario: &'a Value, draws: &'a mut Draws, trace: &'a [Event]) -> Follower<'a> {
        let model = Model::new(scenario, draws);
        let is_calm = !model.has_random_faults();
        Follower {
            are_stops_known: is_calm && !model.has_action(&["failed_sync", "disk_full", "slow_sync", "task_stall"]),
            are_losses_known: is_calm && !model.has_action(&["move", "advertise", "remove_voter", "reformat"]),
            model,
            trace,
            next: (0, 0),
            holds_since: None,
            has_until_held: false,
            overdue_at: None,
            heard: BTreeMap::new(),
        }
    }

    /// The objection comes with the index of its event.
    fn follow(&mut self) -> Result<(), (usize, String)> {
        self.follow_condition();
        for (index, event) in self.trace.iter().enumerate() {
            self.model.now = event.at.0;
            let at = |objection| (index, objection);
            self.check_deadlines().map_err(at)?;
            match sentence(event).as_deref() {
                Some("the faults are over") => return self.on_end().map_err(at),
                Some(MARKER) => self.on_marker(index).map_err(at)?,
                _ => self.on_event(event).map_err(at)?,
            }
        }
        Ok(())
    }

    fn step(&self) -> &'a Value {
        &self.model.scenario["steps"][self.next.0]
    }

    fn condition(&self) -> &'a Value {
        if self.step().is_null() { &self.model.scenario["until"] } else { &self.step()["when"] }
    }

    /// The time for which the next step waits.
    fn due(&self) -> Time {
        let after = time(&self.step()["after"]).max(time(&self.condition()["elapsed"])).unwrap_or(0);
        time(&self.step()["at"]).unwrap_or(0).max(self.model.previous.at + after)
    }

    fn follow_condition(&mut self) {
        let may_hold = self.model.may_hold(self.condition());
        self.holds_since = self.holds_since.or(Some(self.model.now)).filter(|_| may_hold);
        self.has_until_held |= may_hold && self.step().is_null();
    }

    fn check_deadlines(&self) -> Objection {
        let now = self.model.now;
        if self.holds_since.is_some_and(|since| now > since + POLL) && !self.step().is_null() {
            let is_late = now > self.due() + POLL && is_exact(self.condition());
            demand(!is_late, || format!("step {} still waits", self.next.0))?;
        }
        let mut planned = self.model.nodes.iter().flat_map(|node| &node.planned);
        demand(planned.all(|crash| now <= crash.deadline), || "a crash waits longer than `at_most`".to_owned())?;
        for (number, node) in self.model.nodes.iter().enumerate().filter(|_| self.are_stops_known) {
            demand(node.must_run_by.is_none_or(|by| now <= by), || format!("n{number} has not started again"))?;
            let is_overdue = node.stopping.is_some_and(|(by, _)| now > by.max(node.paused_until).saturating_add(STOP));
            demand(!is_overdue, || format!("n{number} has not stopped"))?;
        }
        Ok(())
    }

    fn on_marker(&mut self, index: usize) -> Objection {
        let (step, marker) = (self.step(), self.next.1);
        if marker == 0 {
            let is_due = self.model.now >= self.due() && self.holds_since.is_some();
            demand(is_due, || format!("step {} acts too early", self.next.0))?;
            self.model.bind(&step["let"]);
        }
        let action = &step["do"][2 * marker + 1];
        if action.is_null() {
            let (at, high_watermark) = (self.model.now, self.model.high_watermark());
            self.model.previous = PreviousStep { at, high_watermark, acknowledged: self.model.acknowledged };
            (self.next, self.holds_since) = ((self.next.0 + 1, 0), None);
            self.follow_condition();
            return Ok(());
        }
        self.next.1 += 1;
        let later = &self.trace[index + 1..];
        let length = later.iter().position(|event| sentence(event).as_deref() == Some(MARKER)).unwrap_or(later.len());
        self.model.act(action, &later[..length])
    }

    /// The faults end after `duration` or `until`, and after the `lasting` of every step.
    fn on_end(&self) -> Objection {
        let model = &self.model;
        let of_nodes = model.nodes.iter().flat_map(|node| [node.down_until, node.paused_until]);
        let of_links = model.cuts.iter().map(|cut| cut.end).chain(model.impairments.iter().map(|it| it.end));
        let of_crashes = model.nodes.iter().flat_map(|node| &node.planned).map(|crash| crash.deadline);
        let last_end = of_nodes.chain(of_links).chain(of_crashes).filter(|end| *end != OPEN).max().unwrap_or(0);
        demand(last_end <= model.now, || format!("a fault should last until {last_end} ns"))?;
        let waits = |(_, lasting): (Time, Time)| lasting > 0 && lasting != OPEN;
        let mut awake = model.nodes.iter().filter(|node| node.paused_until != OPEN);
        demand(!awake.any(|node| node.stopping.is_some_and(waits)), || "a node still stops".to_owned())?;
        demand(self.step().is_null(), || format!("step {} has not acted", self.next.0))?;
        // A message that one fault drops is out of the reach of the others.
        let is_dropped = |on: &[Place]| model.impairments.iter().any(|it| it.kind == "drop" && it.on == on);
        let mut unhindered = model.impairments.iter().filter(|it| it.kind == "drop" || !is_dropped(&it.on));
        let missed = unhindered.find(|it| it.chances >= 3 && it.hits == 0);
        demand(missed.is_none(), || format!("{:?} hits nothing", missed.map(|it| (&it.kind, &it.on))))?;
        if !model.scenario["until"].is_null() {
            return demand(self.has_until_held && model.now >= self.due(), || "`until` has not held".to_owned());
        }
        let end = time(&model.scenario["duration"]).expect("a duration").max(model.previous.at).max(last_end);
        demand((end..=end + PHASE).contains(&model.now), || format!("the faults should end at {end} ns"))
    }

    fn on_event(&mut self, event: &Event) -> Objection {
        let now = self.model.now;
        let is_work = matches!(
            event.kind,
            EventKind::Sent { .. } | EventKind::Received { .. } | EventKind::Tick | EventKind::Started { .. }
        );
        if let (Place::Node(number), true) = (event.place, is_work) {
            let node = self.model.node(event.place);
            demand(now >= node.down_until, || format!("n{number} works, and should be down"))?;
            demand(now >= node.paused_until, || format!("n{number} works, and should be paused"))?;
        }
        match &event.kind {
            EventKind::Sent { to, .. } => return self.on_sent(event.place, *to),
            EventKind::Received { from, .. } => return self.on_received(*from, event),
            // A recovery can remove segments below a snapshot whose writer ended before it could report the snapshot.
            EventKind::Disk(what)
                if what.to_string().starts_with("remove") && what.to_string().ends_with("below a snapshot") =>
            {
                self.on_disk(event.place, &what.to_string())?;
                self.model.node(event.place).has_log_start = true;
            }
            EventKind::Disk(what) => return self.on_disk(event.place, &what.to_string()),
            EventKind::Tick | EventKind::Lost { .. } | EventKind::Violated(_) => return Ok(()),
            EventKind::Fault(act) => self.on_fault(act.kind.map(|kind| kind.name()), &act.to_string())?,
            EventKind::Down { .. } => self.on_down(event.place)?,
            EventKind::Started { .. } => {
                let node = self.model.node(event.place);
                (node.runs_since, node.must_run_by, node.view.1) = (Some(now), None, None);
            }
            EventKind::Note(Note::Became { role, epoch, leader }) => {
                let node = self.model.node(event.place);
                node.leads_since = (*role == RoleKind::Leader).then_some(now);
                node.view = (epoch.0.into(), leader.map(|leader| leader.0));
            }
            EventKind::Note(Note::HighWatermark { to }) => {
                let node = self.model.node(event.place);
                node.high_watermark = node.high_watermark.max(to.0);
            }
            EventKind::Note(_) => {}
            // Its process runs, and waits for the records that `rot` has damaged.
            EventKind::State(what) if what.to_string().starts_with("stands still") => {
                self.model.node(event.place).must_run_by = None;
            }
            EventKind::State(what) if what.to_string().contains("snapshot") => {
                self.model.node(event.place).has_log_start = true
            }
            EventKind::State(_) => {}
            EventKind::Operation { operation, .. } => {
                self.model.acknowledged +=
                    u64::from(matches!(operation.outcome, Outcome::Ok(Completion::Appended { .. })));
            }
        }
        self.follow_condition();
        Ok(())
    }

    /// Links that no step has touched carry messages: the leader's to each voter, and some of all those that are sent.
    fn on_sent(&mut self, from: Place, to: Place) -> Objection {
        let now = self.model.now;
        self.count_chance(&[from.min(to), from.max(to)], |_| true);
        if !self.are_losses_known || !matches!((from, to), (Place::Node(_), Place::Node(_))) {
            return Ok(());
        }
        let is_clear = self.is_clear(from, to);
        let (_, unheard) = self.heard.entry((from, to)).or_default();
        *unheard = if is_clear { *unheard + 1 } else { 0 };
        demand(*unheard < 4, || format!("no message of {from:?} reaches {to:?}"))?;
        if self.model.node(from).leads_since.is_some_and(|since| now > since + CLEAR) {
            let mut voters = (0..number(&self.model.scenario["voters"]) as u32).map(Place::Node);
            let is_silent = |to: &Place| self.heard.get(&(from, *to)).is_none_or(|(at, _)| now > at + CLEAR);
            let lost = voters.find(|to| *to != from && is_silent(to) && self.is_clear(from, *to));
            demand(lost.is_none(), || format!("{lost:?} hears nothing of the leader {from:?}"))?;
        }
        Ok(())
    }

    /// Whether two nodes and their link have been without a fault for a while.
    fn is_clear(&self, one: Place, other: Place) -> bool {
        let (model, since) = (&self.model, self.model.now.saturating_sub(CLEAR));
        let runs = |place: Place| {
            let node = &model.nodes[id(place) as usize];
            node.runs_since.is_some_and(|start| start < since) && node.paused_until < since && node.stopping.is_none()
        };
        let is_cut = model.cuts.iter().any(|cut| cut.end > since && [(one, other), (other, one)].contains(&cut.link));
        let is_impaired =
            model.impairments.iter().any(|it| it.end > since && it.on.iter().all(|it| [one, other].contains(it)));
        runs(one) && runs(other) && !is_cut && !is_impaired
    }

    fn on_received(&mut self, from: Place, event: &Event) -> Objection {
        let (to, now) = (event.place, self.model.now);
        self.heard.insert((from, to), (now, 0));
        self.count_chance(&[to], |kind| kind == "task_stall");
        let is_cut = self.model.cuts.iter().any(|cut| cut.link == (from, to) && cut.begin < now && now < cut.end);
        demand(!is_cut, || format!("a message crosses the cut link from {from:?} to {to:?}"))?;
        let Some(sent) = event.cause.map(|cause| self.trace[cause.0 as usize].at.0) else { return Ok(()) };
        let link = [from.min(to), from.max(to)];
        for fault in self.model.impairments.iter().filter(|it| it.on == link && it.begin < sent && sent < it.end) {
            let is_right = !["drop", "reset"].contains(&fault.kind.as_str()) && now - sent >= fault.by;
            demand(is_right, || format!("a message of {link:?} escapes `{}`", fault.kind))?;
        }
        Ok(())
    }

    fn on_disk(&mut self, place: Place, what: &str) -> Objection {
        let (is_sync, is_append) =
            (what.starts_with("sync"), what.starts_with("write") && what.to_string().contains(".log"));
        self.count_chance(&[place], |kind| kind.ends_with("_sync") && is_sync || kind == "disk_full" && is_append);
        // The first write to a file is a `create`.
        let is_append = is_append && !what.contains(".log 0+");
        for planned in &mut self.model.node(place).planned {
            planned.completed += u32::from(
                planned.operation == Some(if is_append { "write" } else { "sync" }) && (is_sync || is_append),
            );
            demand(planned.completed < 3, || format!("{place:?} has passed the moment of `during`"))?;
        }
        Ok(())
    }

    fn count_chance(&mut self, on: &[Place], is_for: impl Fn(&str) -> bool) {
        let now = self.model.now;
        let in_force = self.model.impairments.iter_mut().filter(|it| it.on == on && it.begin < now && now < it.end);
        in_force.filter(|it| is_for(&it.kind)).for_each(|it| it.chances += 1);
    }

    fn on_fault(&mut self, kind: Option<&str>, what: &str) -> Objection {
        let (now, mut nodes) = (self.model.now, nodes_in(what));
        nodes.sort();
        if what.contains(" is paused") && !what.contains("does not stop") || what.ends_with(" continues") {
            self.model.node(nodes[0]).is_paused = !what.ends_with(" continues");
        }
        if self.next.1 > 0 {
            return Ok(());
        }
        if what.ends_with("within `at_most`") {
            let node = self.model.node(nodes[0]);
            let place = node.planned.iter().position(|crash| crash.deadline == now);
            let crash = node.planned.remove(place.ok_or_else(|| format!("too early: {what}"))?);
            node.runs_since = None;
            self.model.keep_down(nodes[0], now.saturating_add(crash.lasting));
            self.overdue_at = Some((nodes[0], now));
            return Ok(());
        }
        if nodes.first().is_some_and(|node| self.overdue_at == Some((*node, now))) {
            return Ok(());
        }
        if let Some((kind, _)) = what.split_once(' ').filter(|_| what.ends_with(" ends")) {
            let is_early = self.model.impairments.iter().any(|it| it.kind == kind && it.on == nodes && now < it.end);
            return demand(!is_early, || format!("too early: {what}"));
        }
        let kind = if what.contains("its task stalls") { Some("task_stall") } else { kind };
        match kind {
            Some(kind) if SHARES.contains(&kind) && self.model.scenario["faults"][kind].is_null() => {
                let mut faults = self.model.impairments.iter_mut().rev();
                let fault = faults.find(|it| it.kind == kind && it.on == nodes && now <= it.end);
                fault.ok_or_else(|| format!("no step asks for this: {what}"))?.hits += 1;
            }
            Some("kill" | "power" | "kill_in_recovery") if !self.model.has_random_faults() => {
                let planned = &mut self.model.node(nodes[0]).planned;
                let place = planned.iter().position(|it| it.operation.is_none() == (kind == Some("kill_in_recovery")));
                let crash = planned.remove(place.ok_or_else(|| format!("no step asks for this: {what}"))?);
                let lasting = if crash.operation.is_some() { crash.lasting } else { 0 };
                self.model.keep_down(nodes[0], now.saturating_add(lasting));
                self.model.node(nodes[0]).runs_since = None;
            }
            _ => {}
        }
        Ok(())
    }

    fn on_down(&mut self, place: Place) -> Objection {
        let (now, is_in_step) = (self.model.now, self.next.1 > 0);
        let node = self.model.node(place);
        let is_asked = is_in_step || node.runs_since.is_none() || node.stopping.is_some();
        (node.runs_since, node.leads_since, node.is_paused) = (None, None, false);
        if let Some((_, lasting)) = node.stopping {
            let end = now.saturating_add(lasting).max(node.paused_until);
            self.model.keep_down(place, end);
        }
        demand(is_asked || !self.are_stops_known, || format!("{place:?} stops, and no step asks for that"))
    }
}

/// The sentence of the action that `generate` puts between the others. The action has no effect.
const MARKER: &str = "heal between n0 and n0: there is no such link";

/// A step may be this late, and the end of the faults that late.
const POLL: Time = 3 * MILLISECOND;
const PHASE: Time = 21 * MILLISECOND;

/// The time for the last syncs of a node that shuts down.
const STOP: Time = 100 * MILLISECOND;

/// Within this time, two nodes notice a broken connection and replace it.
const CLEAR: Time = 700 * MILLISECOND;
