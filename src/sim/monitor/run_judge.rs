//! Passes the events of a run to the judge, with the state of the disks at that time.

use crate::check::event::{Observation, ObservedEvent};
use crate::check::property::Property;
use crate::check::{self, Canary, DiskView, Disks, End, Evidence, Judge, Ledger, Options, Violation};
use crate::digest::Digest;
use crate::outcome::Verdict;
use crate::plant::Plant;
use crate::prng::Prng;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::monitor::ClusterView;
use crate::sim::monitor::circumstances::{self, Circumstances};

/// The judge, and the first violation it found.
#[derive(Debug)]
pub struct RunJudge {
    pub(crate) judge: Judge,
    found: Option<Violation>,
    /// Why the run is undecided, if it is.
    undecided: Option<String>,
    /// Whether a warning counts as a violation.
    is_strict: bool,
    /// Only in a run with another core.
    circumstances: Option<Circumstances>,
}

impl RunJudge {
    /// A judge that has seen no event.
    pub fn new(options: &Options) -> RunJudge {
        RunJudge { judge: Judge::new(options), found: None, undecided: None, is_strict: false, circumstances: None }
    }

    /// The judge of a plan.
    pub(crate) fn of(plan: &Plan) -> RunJudge {
        let circumstances = (!plan.cores.is_empty()).then(|| Circumstances::new(plan));
        RunJudge { is_strict: plan.strict, circumstances, ..RunJudge::new(&judge_options(plan)) }
    }

    /// A node has the core of the upgrade from now on.
    pub(crate) fn note_upgrade(&mut self, host: HostId) {
        self.circumstances.iter_mut().for_each(|circumstances| circumstances.on_upgrade(host.index()));
    }

    /// Shows the judge what happened on a host, or on none.
    pub(crate) fn show(&mut self, cluster: &ClusterView<'_>, host: Option<HostId>, what: ObservedEvent<'_>) {
        if self.found.is_some() {
            return;
        }
        let (hosts, at) = (cluster.hosts, cluster.now);
        let node = host.map_or(Observation::NO_NODE, HostId::index);
        let host = hosts.get(node);
        let incarnation = host.map_or(0, |host| host.starts.saturating_sub(1));
        // The end of the simulator's own request tells nothing new about the node.
        if let (Some(circumstances), Some(host)) = (&mut self.circumstances, host)
            && !matches!(what, ObservedEvent::OwnRequestEnded(_))
        {
            circumstances.on_event(host, &what);
        }
        let observation = Observation { at, node, incarnation, disks: &HostDisks(hosts), what };
        let found = self.judge.observe(&observation);
        if self.is_strict
            && let Some(warning) = self.judge.warnings.first()
        {
            self.accuse(warning);
        } else if let Some(found) = found {
            self.accuse(found);
        }
    }

    /// Like [`Self::accuse`], unless the scenario waives the property or the kind. Returns whether the violation counts.
    pub(super) fn violate(&mut self, found: Violation) -> bool {
        let is_waived = self.judge.warnings.is_waived(&found);
        if !is_waived {
            self.accuse(found);
        }
        !is_waived
    }

    /// Like [`Self::violate`], for a violation that counts only in a strict run, and otherwise is a warning.
    pub(super) fn warn(&mut self, found: Violation) -> bool {
        self.judge.warnings.add(found.clone());
        self.is_strict && self.violate(found)
    }

    /// The violations that did not count.
    pub(crate) fn warnings(&self) -> Vec<Violation> {
        if self.is_strict { Vec::new() } else { self.judge.warnings.all() }
    }

    /// Reports a violation that the simulator itself has found.
    pub fn accuse(&mut self, mut found: Violation) {
        if let (Some(circumstances), Some(details)) = (&self.circumstances, &mut found.details) {
            let fact = circumstances.fact(found.node, details);
            details.facts = std::mem::take(&mut details.facts).with(circumstances::FACT, Some(fact));
        }
        self.found.get_or_insert(found);
    }

    /// Ends the run as undecided.
    pub fn give_up(&mut self, why: String) {
        self.undecided.get_or_insert(why);
    }

    /// Whether the run is decided, so that later events are not judged.
    pub fn is_over(&self) -> bool {
        self.found.is_some() || self.undecided.is_some()
    }

    /// Judges the end, unless a violation has ended the run already.
    pub fn close(&mut self, end: &End<'_>) {
        if self.found.is_none()
            && let Some(found) = self.judge.finish(end)
        {
            self.accuse(found);
        }
    }

    /// The first violation.
    pub fn violation(&self) -> Option<&Violation> {
        self.found.as_ref()
    }

    /// The verdict on the run.
    pub fn verdict(&self) -> Verdict {
        match (self.violation(), self.undecided.clone().or_else(|| self.judge.undecided())) {
            (Some(violation), _) => Verdict::Violated(violation.clone()),
            (None, Some(why)) => Verdict::Undecided(why),
            (None, None) => Verdict::Passed,
        }
    }

    /// The judge's ledger.
    pub(crate) fn ledger(&self) -> &Ledger {
        self.judge.ledger()
    }

    /// The judge.
    pub fn judge(&self) -> &Judge {
        &self.judge
    }

    /// Tells the judge the settings of snapshots and the evidence of the cores, before the first event.
    pub fn prepare(&mut self, cluster: &ClusterView<'_>) {
        let ledger = self.judge.ledger_mut();
        (ledger.snapshots, ledger.evidence) = (Some(*cluster.snapshots), Some(cluster.cores.evidence));
    }

    /// Judges these properties as well, after the built-in ones. Call it before the first event.
    pub fn add_properties(&mut self, properties: Vec<Box<dyn Property>>) {
        self.judge.add(properties);
    }

    /// Shows the judge a look at a node, and then an output of its core. A node without a view is not shown.
    pub fn show_after_look(&mut self, cluster: &ClusterView<'_>, host: HostId, what: ObservedEvent<'_>) {
        let Some(view) = &cluster.hosts[host].view() else { return };
        self.show(cluster, Some(host), ObservedEvent::Stepped { view });
        self.show(cluster, Some(host), what);
    }

    /// Adds the nodes and their disks to the final state, and lets the judge check it.
    pub fn judge_end(&mut self, cluster: &ClusterView<'_>, end: End<'_>) {
        let views: Vec<_> = cluster.hosts.iter().map(Host::view).collect();
        let disks: Vec<_> = cluster.hosts.iter().map(|host| host.marks.view()).collect();
        let disks = if cluster.cores.evidence.has(Evidence::LOG) { &disks[..] } else { &[] };
        self.close(&End { views: &views, disks, ..end });
    }

    /// Whether a violation has ended the run.
    pub(crate) fn has_violation(&self) -> bool {
        self.violation().is_some()
    }
}

fn judge_options(plan: &Plan) -> Options {
    let sings = plan.plants.contains(Plant::Canary) && Prng::new(plan.seed, Digest::of(b"canary")).chance(1, 100);
    let is_in_the_way = |name: &&str| plan.expect.violates.as_deref().is_some_and(|expected| expected != *name);
    let of_steps = check::judging(check::Subject::Steps);
    let waive = plan.waive.iter().cloned().chain(of_steps.filter(is_in_the_way).map(str::to_owned));
    Options { waive: waive.collect(), canary: if sings { Canary::Sings } else { Canary::Silent } }
}

/// The disks of the hosts, as the judge sees them.
#[derive(Debug)]
struct HostDisks<'a>(&'a [Host]);

impl Disks for HostDisks<'_> {
    fn of(&self, node: usize) -> Option<DiskView<'_>> {
        self.0.get(node).map(|host| host.marks.view())
    }
}
