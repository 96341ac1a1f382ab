//! Which kinds of fault are on, and how strong.
//!
//! A swarm turns on a random subset of its kinds in each run, because some faults hide others: a node that is cut off
//! cannot lose a race. (Groce et al., "Swarm Testing", 2012.)

use std::collections::BTreeMap;

use crate::scenario::draw::Draws;
use crate::scenario::error::ScenarioError;
use crate::scenario::fault::{Family, Needs, STRENGTHS};
use crate::scenario::reader::{Node, Reader};
use crate::scenario::{Fault, keys};
use crate::sort::IntoMap;

/// The traits of a cluster that decide which faults are possible.
#[derive(Clone, Copy, Debug)]
pub struct ClusterTraits {
    /// Number of voters.
    pub voters: u32,
    /// The most voters that a seed draws.
    pub voters_most: u32,
    /// Number of clients.
    pub clients: u32,
    /// Whether the replicas use datagrams.
    pub datagram: bool,
    /// Whether wipes and rot may destroy committed records.
    pub beyond_budget: bool,
}

impl ClusterTraits {
    /// The condition that this kind of fault needs and the cluster does not fulfil, in words that complete "expected".
    pub(crate) fn lacks(self, kind: Fault) -> Option<&'static str> {
        match kind.row().needs {
            Needs::Datagrams if !self.datagram => {
                Some(r#"it together with "datagram": true; a stream loses nothing but its connection"#)
            }
            Needs::ThreeVoters if self.voters == 1 && !self.beyond_budget && kind == Fault::Rot => {
                Some(r#"at least 3 voters in every draw, or "backup": true in faults, or "beyond_budget": true"#)
            }
            Needs::ThreeVoters if self.voters < 3 && !self.beyond_budget => {
                Some(r#"at least 3 voters in every draw, or "beyond_budget": true"#)
            }
            Needs::Nothing | Needs::Datagrams | Needs::ThreeVoters => None,
        }
    }
}

/// Reads `faults`: kinds with their strength as listed, and those that the swarm turned on.
pub(crate) fn read_faults(
    reader: &Reader<'_>,
    node: &Node<'_>,
    cluster: ClusterTraits,
) -> Result<BTreeMap<Fault, u8>, ScenarioError> {
    let object = reader.object(node, &keys::faults())?;
    let mut on = BTreeMap::new();
    for &kind in Fault::ALL {
        let Some(node) = object.get(kind.name()) else { continue };
        if let Some(expected) = cluster.lacks(kind) {
            return Err(reader.refuse(&node, "a fault that cannot happen here", expected));
        }
        on.insert(kind, reader.rank(&node, &STRENGTHS)? as u8 + 1);
    }
    let odds = object.get("odds").map(|node| reader.ratio(&node)).transpose()?;
    let Some(swarm) = object.get("swarm") else {
        return match object.get("odds") {
            Some(node) => Err(reader.refuse(&node, "odds without a swarm", r#"it beside "swarm""#)),
            None => Ok(on),
        };
    };
    let named = named_kinds(reader, &swarm)?;
    let kinds = Fault::ALL.iter().copied().filter(|kind| named.contains(kind) && !on.contains_key(kind));
    let possible: Vec<Fault> = kinds.filter(|&kind| cluster.lacks(kind).is_none()).collect();
    on.extend(draw(reader.draws, &possible, odds.unwrap_or((1, 2))));
    Ok(on)
}

/// Turns each kind on with these odds, but at least one.
fn draw(draws: Draws, possible: &[Fault], (numerator, denominator): (u64, u64)) -> BTreeMap<Fault, u8> {
    let path = |kind: Fault, what: &str| format!("faults.{} {what}", kind.name());
    let strength = |kind| draws.between(&path(kind, "strength"), 1, STRENGTHS.len() as u64) as u8;
    let is_on = |kind| draws.between(&path(kind, "on"), 0, denominator - 1) < numerator;
    let on: BTreeMap<Fault, u8> =
        possible.iter().filter(|&&kind| is_on(kind)).map(|&kind| (kind, strength(kind))).into_map();
    if !on.is_empty() || possible.is_empty() {
        return on;
    }
    let only = possible[draws.between("faults only", 0, possible.len() as u64 - 1) as usize];
    BTreeMap::from([(only, strength(only))])
}

/// The kinds of the named families, and the later kinds that are named one by one.
fn named_kinds(reader: &Reader<'_>, node: &Node<'_>) -> Result<Vec<Fault>, ScenarioError> {
    let (first, later): (Vec<Fault>, Vec<Fault>) = Fault::ALL.iter().partition(|kind| kind.is_in_swarms());
    let kinds = |family| Vec::from_iter(first.iter().copied().filter(|kind| kind.row().family == family));
    let mut table = Family::ALL.map(|family| (family.name(), kinds(family))).to_vec();
    table.extend(later.into_iter().map(|kind| (kind.name(), vec![kind])));
    let entries = reader.list(node, "a list of families of faults")?;
    if entries.is_empty() {
        return Err(reader.wrong(node, "at least one family of faults"));
    }
    Ok(entries.iter().map(|entry| reader.word(entry, &table)).collect::<Result<Vec<_>, _>>()?.concat())
}
