//! Pairs the scenarios of the sides by name. If every side has only one scenario, these are paired whatever their names are.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::report::comparison::side::{Sample, Side, letter};

/// The scenarios of all sides.
#[derive(Debug)]
pub(super) struct Pairs<'a> {
    /// Those of the first side that a later side has, too.
    pub common: Vec<Pair<'a>>,
    /// A sentence for the others, by the sides that have them.
    pub unpaired: Vec<String>,
    /// A sentence about the common scenarios whose texts differ.
    pub edited: Option<String>,
}

/// One scenario.
#[derive(Debug)]
pub(super) struct Pair<'a> {
    pub name: String,
    /// One for each side.
    pub samples: Vec<Option<&'a Sample>>,
}

/// A later side that has no scenario of the first one.
#[derive(Debug)]
pub(crate) struct NothingInCommon {
    first: String,
    later: String,
}

impl<'a> Pairs<'a> {
    /// The pairs of these sides.
    pub fn of(sides: &'a [Side]) -> Result<Pairs<'a>, NothingInCommon> {
        match sides.iter().all(|side| side.scenarios.len() == 1) {
            true => Ok(Pairs::of_single_scenarios(sides)),
            false => Pairs::by_name(sides),
        }
    }

    fn of_single_scenarios(sides: &'a [Side]) -> Pairs<'a> {
        let (names, samples): (Vec<&str>, Vec<_>) =
            sides.iter().flat_map(|side| &side.scenarios).map(|(name, sample)| (name.as_str(), Some(sample))).unzip();
        let (name, edited) = match names.iter().all(|name| *name == names[0]) {
            true => (names[0].to_owned(), note_of_edits(sides, &names[..1])),
            false => (names.join(" / "), None),
        };
        Pairs { common: vec![Pair { name, samples }], unpaired: Vec::new(), edited }
    }

    fn by_name(sides: &'a [Side]) -> Result<Pairs<'a>, NothingInCommon> {
        let first = &sides[0];
        let is_apart = |later: &&Side| later.scenarios.keys().all(|name| !first.scenarios.contains_key(name));
        if let Some(later) = sides[1..].iter().find(is_apart) {
            let words = |side: &Side| format!("{} has {}", side.name, listed(&Vec::from_iter(side.scenarios.keys())));
            return Err(NothingInCommon { first: words(first), later: words(later) });
        }
        let (mut common, mut by_owners) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
        for name in BTreeSet::from_iter(sides.iter().flat_map(|side| side.scenarios.keys())) {
            let samples = Vec::from_iter(sides.iter().map(|side| side.scenarios.get(name)));
            let owners = Vec::from_iter((0..sides.len()).filter(|&side| samples[side].is_some()).map(letter));
            if samples[0].is_some() && owners.len() > 1 {
                common.push(Pair { name: name.clone(), samples });
            } else {
                by_owners.entry(owners).or_default().push(name);
            }
        }
        let note = |(owners, names): (Vec<char>, Vec<_>)| {
            format!("Not compared, because measured only in {}: {}.", listed(&owners), listed(&names))
        };
        let edited = note_of_edits(sides, &Vec::from_iter(common.iter().map(|pair| pair.name.as_str())));
        Ok(Pairs { common, unpaired: by_owners.into_iter().map(note).collect(), edited })
    }
}

impl fmt::Display for NothingInCommon {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the sweeps have no measured scenario in common: {}, and {}", self.first, self.later)
    }
}

impl std::error::Error for NothingInCommon {}

/// The names, with commas between them.
pub(super) fn listed(names: &[impl fmt::Display]) -> String {
    Vec::from_iter(names.iter().map(ToString::to_string)).join(", ")
}

fn note_of_edits(sides: &[Side], scenarios: &[&str]) -> Option<String> {
    let is_edited = |name: &&&str| {
        let hashes = BTreeSet::from_iter(sides.iter().filter_map(|side| side.hash_of(name)).map(|hash| hash.0));
        hashes.len() > 1
    };
    let edited = Vec::from_iter(scenarios.iter().filter(is_edited));
    (!edited.is_empty()).then(|| format!("The sides have different versions of {}.", listed(&edited)))
}
