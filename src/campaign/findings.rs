//! Looks for the known findings of a core in each of its versions: after how many seeds is each seen, and where is it gone?

use std::collections::BTreeMap;

use crate::adapters::runner;
use crate::campaign::known::{FindingList, ListedFinding, ShownBy};
use crate::campaign::library::Library;
use crate::campaign::sweep::plan_for;
use crate::campaign::{Named, play};
use crate::outcome::Verdict;
use crate::plant::Plants;
use crate::progress::Task;
use crate::sim::RunOptions;
use crate::sim::runner::Played;

/// The result of a search for a finding in one version of a core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// This seed was the first to show it, from 1.
    Seen { seed: u64 },
    /// None of so many seeds showed it.
    NotSeen { seeds: u64 },
    /// None of so many seeds showed it, and this one could not be decided.
    Undecided { seeds: u64, seed: u64 },
}

/// The searches for one finding.
#[derive(Clone, Debug)]
pub(crate) struct FindingSearch {
    /// The finding, as the first list says it.
    pub finding: ListedFinding,
    /// By the number of the list.
    pub searches: Vec<Search>,
    /// The lists that have the finding, by number.
    pub listed: Vec<usize>,
}

impl FindingSearch {
    /// The lists whose core has lost the finding: all its seeds were tried.
    pub fn gone(&self) -> impl Iterator<Item = usize> {
        self.listed.iter().copied().filter(|&list| matches!(self.searches[list], Search::NotSeen { .. }))
    }

    /// The lists that lack the finding, although their core shows it.
    pub fn unlisted(&self) -> impl Iterator<Item = usize> {
        let is_seen = |list: &usize| matches!(self.searches[*list], Search::Seen { .. });
        (0..self.searches.len()).filter(is_seen).filter(|list| !self.listed.contains(list))
    }
}

/// Looks for each finding of these lists in the core of each list. `tell` is called before a core is built, and before each search.
pub(crate) fn search_lists(
    lists: &[FindingList],
    library: &Library,
    tell: &(dyn Fn(&str) + Sync),
) -> Result<Vec<FindingSearch>, String> {
    let mut found: BTreeMap<&str, FindingSearch> = BTreeMap::new();
    for (number, finding) in
        lists.iter().enumerate().flat_map(|(number, list)| list.findings.iter().map(move |one| (number, one)))
    {
        let new = || FindingSearch { finding: finding.clone(), searches: Vec::new(), listed: Vec::new() };
        found.entry(&finding.name).or_insert_with(new).listed.push(number);
    }
    let mut found: Vec<FindingSearch> = found.into_values().collect();
    let (task, total) = (Task::begin("looking for known findings"), (lists.len() * found.len()) as u64);
    for (number, list) in lists.iter().enumerate() {
        let search = |(searched, done): (&FindingSearch, usize)| {
            task.count(done as u64, Some(total), "finding");
            search_variants(&searched.finding, list, library, tell, &task)
        };
        // A thread has processes of its own, and they end with it.
        let searches = std::thread::scope(|scope| {
            let all = || found.iter().zip(number * found.len()..).map(search).collect();
            scope.spawn(all).join().expect("invariant: no run panics")
        });
        let searches: Result<Vec<Search>, String> = searches;
        found.iter_mut().zip(searches?).for_each(|(searched, search)| searched.searches.push(search));
    }
    Ok(found)
}

/// Looks for one variant of a finding after the other, until one is seen.
fn search_variants(
    wanted: &ListedFinding,
    list: &FindingList,
    library: &Library,
    tell: &dyn Fn(&str),
    task: &Task,
) -> Result<Search, String> {
    let mut search = search_one((wanted, &wanted.shown_by), list, library, tell, task)?;
    for variant in &wanted.variants {
        let Search::NotSeen { seeds: before } = search else { break };
        search = match search_one((wanted, variant), list, library, tell, task)? {
            Search::NotSeen { seeds } => Search::NotSeen { seeds: before + seeds },
            other => other,
        };
    }
    Ok(search)
}

/// Makes the runs that should show a finding, with the cures of all others.
fn search_one(
    (wanted, shown_by): (&ListedFinding, &ShownBy),
    list: &FindingList,
    library: &Library,
    tell: &dyn Fn(&str),
    task: &Task,
) -> Result<Search, String> {
    let core = list.core.as_deref().ok_or("the list names no \"core\" in which to look for its findings")?;
    let mut found = library.find(&shown_by.scenario).map_err(|error| error.to_string())?;
    play(&mut found, Some(core), tell).map_err(|trouble| trouble.to_string())?;
    let [named] = &found[..] else {
        return Err(format!("{} is not one scenario that {core} can run", shown_by.scenario));
    };
    tell(&format!("{core}: {}", wanted.name));
    let is_other = |one: &&ListedFinding| one.name != wanted.name && (one.cure.is_none() || one.cure != wanted.cure);
    let others =
        FindingList { findings: list.findings.iter().filter(is_other).cloned().collect(), ..FindingList::default() };
    // Behind the cure another finding may show in the same way, and must not count as this one coming back.
    let all =
        FindingList { findings: [std::slice::from_ref(wanted), &others.findings].concat(), ..FindingList::default() };
    let seeds = shown_by.seeds;
    let note = |seed: u64| task.note(format!("{} in {core}, run {seed} of at most {seeds}", wanted.name));
    if wanted.violations.is_empty() {
        // `others` lacks this finding, so its cure is on also in a version for which the finding is not listed.
        let named = others.with_cures(named, wanted.cure.as_deref());
        return Ok(search_report(wanted, &others, &named, seeds, &note));
    }
    let mut undecided = None;
    for seed in 1..=seeds {
        note(seed);
        let run = |named: &Named| runner::run(&plan_for(named, seed, Plants::NONE), RunOptions::default()).outcome;
        let before = others.go_on((named, run(named)), run);
        let last = all.go_on((&before.named, before.made), run);
        if last.found.first().is_some_and(|first| first.name == wanted.name) {
            return Ok(Search::Seen { seed });
        }
        if let Verdict::Undecided(_) = last.made.verdict {
            undecided.get_or_insert(seed);
        }
    }
    Ok(undecided.map_or(Search::NotSeen { seeds }, |seed| Search::Undecided { seeds, seed }))
}

/// Looks for a finding that has no listed violation, in the reports of its cure.
fn search_report(
    wanted: &ListedFinding,
    others: &FindingList,
    named: &Named,
    seeds: u64,
    note: &dyn Fn(u64),
) -> Search {
    let with_all_cures = others.with_cures(named, others.reporting_cures(named));
    let reports = |played: &Played| played.prevented.iter().any(|report| report.finding == wanted.name);
    let is_reported = |&seed: &u64| {
        note(seed);
        let play = |named: &Named| runner::play(&plan_for(named, seed, Plants::NONE), RunOptions::default());
        let first = play(named);
        // Another finding may have ended the run before the cause of this one.
        let has_failed = matches!(first.finished.outcome.verdict, Verdict::Violated(_));
        reports(&first) || (has_failed && reports(&play(&with_all_cures)))
    };
    (1..=seeds).find(is_reported).map_or(Search::NotSeen { seeds }, |seed| Search::Seen { seed })
}
