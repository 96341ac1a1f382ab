//! Records the timeline of a run: its steps, its random faults and its elections.
//!
//! The end of a fault is the time at which the cluster no longer shows it, and not the time that its step has asked for. Only a
//! recorded run has a timeline.

use std::collections::BTreeSet;

use crate::interpreter::words::{groups_in_words, size};
use crate::scenario::Fault;
use crate::scenario::keys::{ADVERTISED, word_for};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::held::Link;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::hosts::{Downtime, Hosts};
use crate::time::Instant;
use crate::trace::event;
use crate::trace::recorder::Trace;
use crate::trace::run_timeline::{Act, End, Entry, EntryKind, Reach};

/// The entries so far.
#[derive(Debug)]
pub(crate) struct Timeline {
    is_recorded: bool,
    entries: Vec<Entry>,
    /// The place of the step that is acting.
    step: Option<usize>,
    open: Vec<OpenFault>,
}

/// A fault in force.
#[derive(Debug)]
struct OpenFault {
    /// The place of its entry, and that of its act in the entry.
    entry: usize,
    act: usize,
    lasts: Lasts,
}

/// The state that keeps a fault in force.
#[derive(Clone, Copy, Debug)]
enum Lasts {
    /// The node has not had more than this number of starts.
    Down(HostId, u32),
    Paused(HostId),
    Cut(u32),
    Impairment(u32),
}

impl Timeline {
    /// A timeline without entries.
    pub(super) fn new(trace: Trace) -> Timeline {
        Timeline { is_recorded: trace == Trace::Recorded, entries: Vec::new(), step: None, open: Vec::new() }
    }

    /// The step with this index begins to act.
    pub(crate) fn begin_step(&mut self, now: Instant, step: usize) {
        self.step = self.add_entry(now, || EntryKind::Step { step, reach: Reach::default() });
    }

    /// Adds to that step a deed that is no effect.
    pub(crate) fn add_act(&mut self, verb: &'static str, object: String) {
        let Some(step) = self.step else { return };
        self.entries[step].acts.push(Act { verb, object, end: End::None });
    }

    /// Adds why that step has missed, unless it has a reason already.
    pub(crate) fn add_miss(&mut self, why: &str) {
        const VERB: &str = "missed:";
        if self.step.is_some_and(|step| self.entries[step].acts.iter().all(|act| act.verb != VERB)) {
            self.add_act(VERB, why.to_owned());
        }
    }

    /// The faults are over.
    pub(crate) fn add_end_of_faults(&mut self, now: Instant) {
        self.add_entry(now, || EntryKind::EndOfFaults);
    }

    /// Gives up the entries, at the end of a run.
    pub(crate) fn take_entries(&mut self) -> Vec<Entry> {
        self.step = None;
        self.open.clear();
        std::mem::take(&mut self.entries)
    }

    pub(super) fn add_last_phase(&mut self, now: Instant, act: &event::Act) {
        self.add_entry(now, || EntryKind::LastPhase(act.to_string()));
    }

    /// Adds a result of an earlier fault.
    pub(super) fn add_consequence(&mut self, now: Instant, verb: &'static str, object: impl FnOnce() -> String) {
        let Some(entry) = self.add_entry(now, || EntryKind::Consequence) else { return };
        self.entries[entry].acts.push(Act { verb, object: object(), end: End::None });
    }

    /// Adds an effect to the step that is acting, or else as an entry of its own.
    fn add_effect(&mut self, now: Instant, source: &Source, verb: &'static str, object: String, lasts: Option<Lasts>) {
        let kind = match source {
            Source::Step => EntryKind::PlannedCrash,
            Source::Nemesis => EntryKind::RandomFault,
            _ => EntryKind::Consequence,
        };
        let Some(entry) = self.step.or_else(|| self.add_entry(now, || kind)) else { return };
        let acts = &mut self.entries[entry].acts;
        if let Some(lasts) = lasts {
            self.open.push(OpenFault { entry, act: acts.len(), lasts });
        }
        let end = if lasts.is_some() { End::Open } else { End::None };
        acts.push(Act { verb, object, end });
    }

    /// Ends the fault at this place among the open ones.
    fn end_fault(&mut self, now: Instant, place: usize) {
        let OpenFault { entry, act, .. } = self.open.swap_remove(place);
        self.entries[entry].acts[act].end = End::At(now);
    }

    /// Returns the place of the entry, if the run is recorded.
    fn add_entry(&mut self, at: Instant, kind: impl FnOnce() -> EntryKind) -> Option<usize> {
        if !self.is_recorded {
            return None;
        }
        self.entries.push(Entry { at, kind: kind(), acts: Vec::new() });
        Some(self.entries.len() - 1)
    }
}

impl Cluster<'_> {
    /// The timeline, to add the steps of the script and the end of the faults.
    pub(crate) fn timeline_mut(&mut self) -> &mut Timeline {
        &mut self.faults.timeline
    }

    /// The step of the timeline has acted. Its entry gets the state of the nodes and links.
    pub(crate) fn end_step(&mut self) {
        let Some(step) = self.faults.timeline.step.take() else { return };
        let found = self.reach();
        if let EntryKind::Step { reach, .. } = &mut self.faults.timeline.entries[step].kind {
            *reach = found;
        }
    }

    pub(in crate::sim::cluster) fn add_election(&mut self, host: HostId) {
        let epoch = self.hosts[host].view().filter(|_| !self.foreign_nodes.evidence.is_of_server()).map(|it| it.epoch);
        self.faults.timeline.add_entry(self.now, || EntryKind::Election { node: host.0, epoch });
    }

    /// Adds an effect that is about to be carried out.
    pub(super) fn add_to_timeline(&mut self, source: &Source, effect: &Effect) {
        if self.faults.timeline.is_recorded
            && let Some((verb, object, lasts)) = self.describe(effect)
        {
            self.faults.timeline.add_effect(self.now, source, verb, object, lasts);
        }
    }

    /// Gives the faults that the last event has ended their time.
    pub(in crate::sim::cluster) fn end_timeline_faults(&mut self) {
        while let Some(place) = self.faults.timeline.open.iter().position(|fault| !self.still_lasts(fault.lasts)) {
            self.faults.timeline.end_fault(self.now, place);
        }
    }

    fn still_lasts(&self, lasts: Lasts) -> bool {
        match lasts {
            Lasts::Down(host, starts) => self.hosts[host].starts == starts,
            Lasts::Paused(host) => self.hosts[host].is_paused,
            Lasts::Cut(number) => self.faults.cuts.is_in_force(number),
            Lasts::Impairment(it) => self.faults.impaired.is_in_force(it) || self.network.impaired.is_in_force(it),
        }
    }

    /// The verb and the object of an effect, mostly in the words of a scenario. `None` for the parts of other effects, and for
    /// the faults of single operations.
    fn describe(&self, effect: &Effect) -> Option<(&'static str, String, Option<Lasts>)> {
        let node = |host: HostId| self.hosts.named(&[host]);
        let stops = |verb, host| (verb, node(host), Some(Lasts::Down(host, self.hosts[host].starts)));
        let crash = |kind| if kind == Fault::Power { "crash" } else { "kill" };
        let (cut, groups) = (Some(Lasts::Cut(self.faults.cuts.begun)), |it| groups_in_words(it, self.hosts.len()));
        Some(match *effect {
            Effect::Crash { host, kind, .. } | Effect::CrashInRecovery { host, kind } => stops(crash(kind), host),
            Effect::Stop(ref stop) => stops(crash(stop.kind), stop.host),
            Effect::KillTwice { host, .. } => stops("kill", host),
            Effect::KeepDown { host, .. } => stops("keep down", host),
            Effect::Shutdown { host, .. } => stops("shutdown", host),
            Effect::Wipe { host } | Effect::ReplaceDisk { host } => stops("wipe", host),
            Effect::Reformat { host, .. } => stops("reformat", host),
            Effect::Rot { host, .. } => stops("rot", host),
            Effect::FailSync { host } => stops("a failed sync stops", host),
            Effect::StopOnFullDisk { host } => stops("a full disk stops", host),
            Effect::Restart { host } => ("restart", node(host), None),
            Effect::Pause { host, .. } => ("pause", node(host), Some(Lasts::Paused(host))),
            Effect::RotWhileRunning { host } => ("rot", node(host), None),
            Effect::Resign { host } => ("resign", node(host), None),
            Effect::Cut { kind, ref links, .. } => (kind.name(), links_in_words(&self.hosts, kind, links), cut),
            Effect::CutBetween { kind: Fault::Isolate, groups: [ref one, _], .. } => {
                ("isolate", self.hosts.named(one), cut)
            }
            Effect::CutBetween { kind: Fault::Cut, groups: ref ends, .. } => ("cut", groups(ends), cut),
            Effect::CutBetween { kind, ref links, .. } => (kind.name(), links_in_words(&self.hosts, kind, links), cut),
            Effect::ConnectOnly { groups: ref all, .. } => ("connect_only", groups(all), cut),
            Effect::Reset { .. } => ("reset", "a connection".to_owned(), None),
            Effect::Heal { ref hosts } => {
                ("heal", hosts.as_ref().map_or("all".to_owned(), |it| self.hosts.named(it)), None)
            }
            Effect::HealLinks { groups: ref ends } => ("heal", groups(ends), None),
            Effect::Move { host, to: None } => ("move", node(host), None),
            Effect::Move { host, to: Some(to) } => ("move", format!("{} to {}", node(host), node(to)), None),
            Effect::Advertise { host, address } => {
                ("advertise", format!("{} as {}", node(host), word_for(ADVERTISED, &address)), None)
            }
            Effect::MoveWallClock { host, kind, .. } => (kind.name(), node(host), None),
            Effect::ImpairNode { impairment, number, host } => {
                (impairment.kind.name(), node(host) + &size(&impairment), Some(Lasts::Impairment(number)))
            }
            Effect::ImpairLinks { impairment, number, groups: ref ends, .. } => {
                let object = format!("between {} and {}", self.hosts.named(&ends[0]), self.hosts.named(&ends[1]));
                (impairment.kind.name(), object + &size(&impairment), Some(Lasts::Impairment(number)))
            }
            _ => return None,
        })
    }

    fn reach(&self) -> Reach {
        let ids =
            |is_meant: &dyn Fn(HostId) -> bool| self.roster.nodes().filter(|&it| is_meant(it)).map(|it| it.0).collect();
        let is_awake = |host: HostId| self.hosts[host].is_started() && !self.hosts[host].is_paused;
        let stops = |host: HostId| is_awake(host) && self.hosts[host].downtime != Downtime::None;
        let runs = |host: HostId| is_awake(host) && !stops(host);
        let links = self.roster.nodes().flat_map(|from| self.roster.nodes().map(move |to| (from, to)));
        let cut = links.filter(|&(from, to)| runs(from) && runs(to) && self.network.is_cut(from, to));
        Reach {
            running: ids(&runs),
            stopping: ids(&stops),
            paused: ids(&|host| self.hosts[host].is_paused),
            down: ids(&|host| !self.hosts[host].is_started()),
            cut: cut.map(|(from, to)| (from.0, to.0)).collect(),
        }
    }
}

/// The two sides of a cut: `n0 | n1 n2`, or in one direction `n0 → n1 n2`.
fn links_in_words(hosts: &Hosts, kind: Fault, links: &[Link]) -> String {
    let ends = |hosts: &mut dyn Iterator<Item = HostId>| Vec::from_iter(BTreeSet::from_iter(hosts));
    let opposite_of = |host: HostId| ends(&mut links.iter().filter(|link| link.0 == host).map(|link| link.1));
    let (senders, receivers) = match (kind, links.first()) {
        (Fault::Cut | Fault::Isolate, Some(&(from, to))) => (opposite_of(to), opposite_of(from)),
        _ => (ends(&mut links.iter().map(|link| link.0)), ends(&mut links.iter().map(|link| link.1))),
    };
    let sign = if kind == Fault::CutOneWay { "→" } else { "|" };
    format!("{} {sign} {}", hosts.named(&senders), hosts.named(&receivers))
}
