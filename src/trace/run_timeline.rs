//! The timeline that `run` prints: the steps of a scenario with their effects, the random faults, the elections, the outages, and
//! the nodes that catch up.
//!
//! A timeline should fit on a screen. So a long one only counts its random faults, then its shorter downloads, catch-ups and
//! outages, the repetitions of its steps, and its later elections.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::history::availability::catch_ups::{CatchUp, Download};
use crate::history::availability::parts::Part;
use crate::history::availability::{Availability, Outage, explanation};
use crate::ids::Epoch;
use crate::sort::Sort;
use crate::text::plain::{counted, rounded};
use crate::time::Instant;

/// One line of a whole timeline.
#[derive(Clone, Debug)]
pub struct Entry {
    pub at: Instant,
    pub kind: EntryKind,
    pub acts: Vec<Act>,
}

/// The kinds of entries.
#[derive(Clone, Debug)]
pub enum EntryKind {
    /// The step with this index in the plan, and the links after it.
    Step {
        step: usize,
        reach: Reach,
    },
    /// The crash of an earlier step has met its moment.
    PlannedCrash,
    RandomFault,
    /// A node stops because of an earlier fault, such as a full disk.
    Consequence,
    /// A whole server shows no epoch.
    Election {
        node: u32,
        epoch: Option<Epoch>,
    },
    /// No write succeeds; to this partition, if the cluster is whole Kafka.
    Outage {
        outage: Outage,
        partition: Option<String>,
        /// Empty if the nodes show no roles.
        parts: Vec<Part>,
    },
    CatchUp(CatchUp),
    Download(Download),
    EndOfFaults,
    /// A fault after that end, such as the examiner's.
    LastPhase(String),
}

/// One effect: `kill`, `n1`.
#[derive(Clone, Debug)]
pub struct Act {
    pub verb: &'static str,
    pub object: String,
    pub end: End,
}

/// The end of an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The effect takes no time.
    None,
    /// The run has ended first.
    Open,
    At(Instant),
}

/// The nodes by their state, and the cut directions of the links between the running ones.
#[derive(Clone, Debug, Default)]
pub struct Reach {
    pub running: Vec<u32>,
    pub stopping: Vec<u32>,
    pub paused: Vec<u32>,
    pub down: Vec<u32>,
    pub cut: BTreeSet<(u32, u32)>,
}

/// Adds the outages, the catch-ups and the downloads of a run to its timeline.
pub(crate) fn add_measured(entries: &mut Vec<Entry>, measured: &Availability) {
    let mut add = |at, kind| entries.push(Entry { at, kind, acts: Vec::new() });
    for &outage in measured.outages.iter().flatten() {
        let (partition, parts) = (measured.partition.clone(), measured.parts_of(outage).to_vec());
        add(outage.from, EntryKind::Outage { outage, partition, parts });
    }
    measured.catch_ups.iter().for_each(|catch_up| add(catch_up.from, EntryKind::CatchUp(*catch_up)));
    measured.downloads.iter().for_each(|download| add(download.from, EntryKind::Download(download.clone())));
    entries.sort_stable_by_key(|entry| entry.at);
}

/// A line for each entry. `numbers` has the number of each step in the scenario's file.
pub(crate) fn all_lines(entries: &[Entry], numbers: &[usize]) -> Vec<String> {
    entries.iter().map(|entry| entry.line(numbers)).collect()
}

/// About [`LINES`] lines, of which the last one counts the entries that are left out.
pub(crate) fn short_lines(entries: &[Entry], numbers: &[usize]) -> Vec<String> {
    let (mut shown, mut left_out) = (Vec::from_iter(entries), Vec::new());
    let mut leave_out = |shown: &mut Vec<&Entry>, noun: &str, is_left_out: &mut dyn FnMut(&Entry) -> bool| {
        let before = shown.len();
        shown.retain(|entry| before <= LINES || !is_left_out(entry));
        left_out.extend((shown.len() < before).then(|| counted(before - shown.len(), noun)));
    };
    leave_out(&mut shown, "random fault", &mut |entry| matches!(entry.kind, EntryKind::RandomFault));
    let is_stop = |entry: &Entry| matches!(entry.kind, EntryKind::Consequence | EntryKind::PlannedCrash);
    leave_out(&mut shown, "later stop", &mut after_first(STOPS_KEPT, is_stop));
    leave_out(&mut shown, "shorter download", &mut below_longest(entries, Entry::download));
    leave_out(&mut shown, "shorter catch-up", &mut below_longest(entries, Entry::catch_up));
    leave_out(&mut shown, "shorter outage", &mut below_longest(entries, Entry::outage));
    let mut seen = BTreeSet::new();
    leave_out(&mut shown, "repeated step", &mut |entry| entry.step().is_some_and(|step| !seen.insert(numbers[step])));
    let is_election = |entry: &Entry| matches!(entry.kind, EntryKind::Election { .. });
    let others = shown.iter().filter(|entry| !is_election(entry)).count();
    leave_out(
        &mut shown,
        "later election",
        &mut after_first(LINES.saturating_sub(others).max(ELECTIONS_KEPT), is_election),
    );
    leave_out(&mut shown, "later step", &mut after_first(STEPS_KEPT, |entry| entry.step().is_some()));
    let mut lines = Vec::from_iter(shown.iter().map(|entry| entry.line(numbers)));
    lines.extend(
        (!left_out.is_empty()).then(|| format!("{:9}  not shown: {}; --verbose shows all", "", left_out.join(", "))),
    );
    lines
}

/// A test that holds for the entries of one kind, except for the first ones.
fn after_first(kept: usize, is_meant: impl Fn(&Entry) -> bool) -> impl FnMut(&Entry) -> bool {
    let mut count = 0;
    move |entry| {
        count += usize::from(is_meant(entry));
        is_meant(entry) && count > kept
    }
}

/// A test that holds for the entries of one kind, except for the longest ones. `length_of` gives `None` for other kinds.
fn below_longest(entries: &[Entry], length_of: fn(&Entry) -> Option<Duration>) -> impl FnMut(&Entry) -> bool {
    // Of equally long entries, the earlier ones stay.
    let rank_of = move |entry: &Entry| Some((Reverse(length_of(entry)?), entry.at));
    let ranks = BTreeSet::from_iter(entries.iter().filter_map(rank_of));
    let last_kept = ranks.into_iter().take(LONGEST_KEPT).max();
    move |entry| rank_of(entry) > last_kept
}

impl Entry {
    /// Its sentence, without its time.
    pub fn text(&self, numbers: &[usize]) -> String {
        match &self.kind {
            EntryKind::Step { step, reach } => format!("step {}: {} ⇒ {}", numbers[*step], self.deeds(), reach.words()),
            EntryKind::PlannedCrash => format!("as planned: {}", self.deeds()),
            EntryKind::RandomFault => format!("random: {}", self.deeds()),
            EntryKind::Consequence => self.deeds(),
            EntryKind::Election { node, epoch: Some(epoch) } => format!("n{node} is elected in epoch {epoch}"),
            EntryKind::Election { node, epoch: None } => format!("n{node} is elected"),
            EntryKind::Outage { outage, partition, parts } => {
                let to = partition.as_ref().map_or(String::new(), |name| format!(" to partition {name}"));
                let length = rounded(outage.length());
                let told = match outage.is_endless {
                    true => format!(
                        "outage of at least {length:?}, without an end in this run: no write{to} succeeds again"
                    ),
                    false => format!("outage of {length:?}: no write{to} succeeds until {}", seconds(outage.to)),
                };
                if parts.is_empty() { told } else { format!("{told} ⇒ {}", explanation::line(parts)) }
            }
            EntryKind::CatchUp(catch_up) => catch_up.to_string(),
            EntryKind::Download(download) => download.to_string(),
            EntryKind::EndOfFaults => "the faults end".to_owned(),
            EntryKind::LastPhase(sentence) => sentence.clone(),
        }
    }

    fn line(&self, numbers: &[usize]) -> String {
        format!("{:>9}  {}", seconds(self.at), self.text(numbers))
    }

    fn outage(&self) -> Option<Duration> {
        if let EntryKind::Outage { outage, .. } = self.kind { Some(outage.length()) } else { None }
    }

    fn catch_up(&self) -> Option<Duration> {
        if let EntryKind::CatchUp(catch_up) = &self.kind { Some(catch_up.length()) } else { None }
    }

    fn download(&self) -> Option<Duration> {
        if let EntryKind::Download(download) = &self.kind { Some(download.length()) } else { None }
    }

    fn step(&self) -> Option<usize> {
        if let EntryKind::Step { step, .. } = self.kind { Some(step) } else { None }
    }

    /// Its acts. Neighbours with the same verb and the same end stand together.
    fn deeds(&self) -> String {
        let deed = |alike: &[Act]| {
            let objects = Vec::from_iter(alike.iter().map(|act| act.object.as_str())).join(", ");
            let end = match alike[0].end {
                End::None => String::new(),
                End::Open => " until the run ends".to_owned(),
                End::At(at) => format!(" until {}", seconds(at)),
            };
            format!("{} {objects}{end}", alike[0].verb)
        };
        let deeds =
            Vec::from_iter(self.acts.chunk_by(|one, other| (one.verb, one.end) == (other.verb, other.end)).map(deed));
        if deeds.is_empty() { "nothing to do".to_owned() } else { deeds.join("; ") }
    }
}

impl Reach {
    /// `connected: n0 n1 | n2`, and the links that are cut within these groups; then the nodes that do not run.
    fn words(&self) -> String {
        let groups = self.groups();
        let mut connected = Vec::from_iter(groups.iter().map(|group| names(group))).join(" | ");
        let cut_links = Vec::from_iter(groups.iter().flat_map(|group| self.cut_links(group)));
        if !cut_links.is_empty() {
            connected += &format!(", but not {}", cut_links.join(", "));
        }
        let others = [("stopping", &self.stopping), ("paused", &self.paused), ("down", &self.down)];
        let parts = [("connected", connected)].into_iter().chain(others.map(|(state, nodes)| (state, names(nodes))));
        let parts = parts.filter(|(_, nodes)| !nodes.is_empty()).map(|(state, nodes)| format!("{state}: {nodes}"));
        Vec::from_iter(parts).join("; ")
    }

    /// The running nodes, in as many groups as possible, so that no message passes from one group to another.
    fn groups(&self) -> Vec<Vec<u32>> {
        let mut groups: Vec<Vec<u32>> = Vec::new();
        for &node in &self.running {
            let is_linked = |&other: &u32| !self.cut.contains(&(node, other)) || !self.cut.contains(&(other, node));
            let linked = groups.extract_if(.., |group| group.iter().any(is_linked));
            let joined = BTreeSet::from_iter(linked.flatten().chain([node]));
            groups.push(Vec::from_iter(joined));
        }
        Vec::from_iter(BTreeSet::from_iter(groups))
    }

    /// `n0 ↔ n2` for both directions, and `n1 n2 → n0` for one. Nodes that lack the same links stand together.
    fn cut_links(&self, group: &[u32]) -> Vec<String> {
        let mut senders: BTreeMap<(&str, Vec<u32>), Vec<u32>> = BTreeMap::new();
        for &from in group {
            let unreached = group.iter().copied().filter(|&to| self.cut.contains(&(from, to)));
            let (mut mutual, one_way): (Vec<u32>, _) = unreached.partition(|&to| self.cut.contains(&(to, from)));
            mutual.retain(|&to| from < to);
            for links in [("↔", mutual), ("→", one_way)].into_iter().filter(|(_, ends)| !ends.is_empty()) {
                senders.entry(links).or_default().push(from);
            }
        }
        senders.iter().map(|((sign, to), from)| format!("{} {sign} {}", names(from), names(to))).collect()
    }
}

fn names(nodes: &[u32]) -> String {
    Vec::from_iter(nodes.iter().map(|node| format!("n{node}"))).join(" ")
}

fn seconds(at: Instant) -> String {
    format!("{}.{:03}s", at.0 / 1_000_000_000, at.0 / 1_000_000 % 1_000)
}

/// The indentation for the further parts of a line that is too wide.
pub(crate) const TEXT_COLUMN: usize = 15;

/// The length above which a timeline leaves entries out.
const LINES: usize = 15;

/// The entries of each kind that even a long timeline shows.
const STOPS_KEPT: usize = 2;
const LONGEST_KEPT: usize = 2;
const ELECTIONS_KEPT: usize = 3;
const STEPS_KEPT: usize = 20;
