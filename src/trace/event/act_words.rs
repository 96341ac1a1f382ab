//! The sentences of `Fault` events. That of a fault which hits one node begins with the node: `n2 loses its disk`.
//!
//! A sentence has a brief part and its details. A short label in a diagram has only the first.

use std::fmt;

use crate::scenario::fault::Fault;
use crate::scenario::text::show_duration;
use crate::text::plain::rounded;
use crate::trace::event::act::{Act, BetweenOperations, Deed};
use crate::trace::event::rpc::after;
use crate::trace::{Place, words};

impl Act {
    /// Its sentence without the duration and the details: `n2 is paused`. `None` if it has none.
    pub(crate) fn brief(&self) -> Option<String> {
        (!self.deed.details().is_empty()).then(|| format!("{}{}", self.subject(), self.deed.brief()))
    }

    fn subject(&self) -> String {
        self.node.map_or(String::new(), |node| format!("n{node} "))
    }
}

impl fmt::Display for Act {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.subject(), self.deed)
    }
}

impl fmt::Display for Deed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.brief(), self.details())
    }
}

impl fmt::Display for BetweenOperations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.last {
            Some(last) => write!(f, "between `{last}` and `{}`", self.next),
            None => write!(f, "before `{}`", self.next),
        }
    }
}

impl Deed {
    fn brief(&self) -> String {
        let names = words::places;
        match self {
            Deed::Killed { .. } => "killed".into(),
            Deed::LosesPower { .. } => "loses power".into(),
            Deed::KilledTwice => "killed, and again while it recovers".into(),
            Deed::DiesInRecovery => "dies while it recovers".into(),
            Deed::Started => "started".into(),
            Deed::Paused { .. } | Deed::Stalls { .. } => "is paused".into(),
            Deed::Continues => "continues".into(),
            Deed::AskedToStop => "is asked to stop".into(),
            Deed::AskedToResign => "is asked to resign".into(),
            Deed::LosesDisk => "loses its disk".into(),
            Deed::Corrupted { is_running: true, .. } => "loses synced bytes while it runs".into(),
            Deed::Corrupted { is_running: false, .. } => "loses power and synced bytes".into(),
            Deed::UnorderedLoss => "loses unsynced data, and not in the order of the writes".into(),
            Deed::StopsOnFullDisk => "stops".into(),
            Deed::Moves { host } => format!("moves to the host {host}"),
            Deed::Advertises { host: None } => "restarts with listeners that have no host".into(),
            Deed::Advertises { host: Some(host) } => format!("restarts, and advertises the host {host}"),
            Deed::StopDrill => "is asked by the examiner to stop, in a quiet cluster".into(),
            Deed::ResignDrill => "is asked by the examiner to resign, in a quiet cluster".into(),
            Deed::IsolationDrill => "is cut off by the examiner from a quiet cluster".into(),
            Deed::TaskPaused { node, .. } => format!("a task of n{node} is paused"),
            Deed::SyncFails { node, file: None } => format!("sync fails on n{node}"),
            Deed::SyncFails { node, file: Some(file) } => format!("a sync of {file} fails on n{node}"),
            Deed::WriteFails { node, file, .. } => format!("a write of {file} fails on n{node}"),
            Deed::SyncTakes { node, takes } => format!("a sync of n{node} takes {:?}", rounded(*takes)),
            Deed::SyncTakesLonger { node, more } => format!("a sync of n{node} takes {:?} longer", rounded(*more)),
            Deed::ClockDrifts { node } => format!("the clock of n{node} drifts"),
            Deed::WallClockMoves { node, by_ms } => format!("the wall clock of n{node} moves by {by_ms} ms"),
            Deed::LinksCut { links, .. } => format!("{} links cut", links.len()),
            Deed::LinksHealed { links } => format!("{} links healed", links.len()),
            Deed::CutBetween { is_one_way: true, .. } => "cut one way".into(),
            Deed::CutBetween { some, others, .. } => format!("cut between {} and {}", names(some), names(others)),
            Deed::ConnectOnly { groups } => format!("connected are only {}", joined(groups, " | ")),
            Deed::Healed { places: None } => "all links healed".into(),
            Deed::Healed { places: Some(places) } => format!("all links of {} healed", names(places)),
            Deed::HealedBetween { some, others } => {
                format!("links between {} and {} healed", names(some), names(others))
            }
            Deed::ConnectionReset { link: None } => "a connection is reset".into(),
            Deed::ConnectionReset { link: Some(link) } => format!("the connection of {} is reset", arrow(link)),
            Deed::AnswerLost { client } => {
                format!("the connection of c{client} is reset, and an answer is lost with it")
            }
            Deed::FrameLate { link, more } => format!("a frame of {} takes {:?} longer", arrow(link), rounded(*more)),
            Deed::FrameLost { link } => format!("a frame of {} is lost", arrow(link)),
            Deed::FrameDoubled { link } => format!("a frame of {} comes twice", arrow(link)),
            Deed::FrameOvertaken { link, takes } => {
                format!("a frame of {} takes {:?}, and others overtake it", arrow(link), rounded(*takes))
            }
            Deed::Impaired { kind, groups, size, odds, .. } => impairment(*kind, &joined(groups, " and "), *odds, size),
            Deed::Remark(remark) => remark.words.clone(),
        }
    }

    fn details(&self) -> String {
        match self {
            Deed::Killed { between } | Deed::LosesPower { between } => after(": ", between),
            Deed::Paused { lasting: Some(lasting) } => format!(" for {:?}", rounded(*lasting)),
            Deed::Stalls { lasting } => format!(" for {:?}: its task stalls", rounded(*lasting)),
            Deed::Corrupted { damage, .. } => format!(": {damage}"),
            Deed::StopsOnFullDisk => ": its disk is full".into(),
            Deed::TaskPaused { lasting, code, .. } => format!(" for {lasting:?} in {code}"),
            Deed::WriteFails { error, .. } => format!(": {error}"),
            Deed::LinksCut { links, lasting } => format!(" for {:?}: {}", rounded(*lasting), listed(links)),
            Deed::LinksHealed { links } => format!(": {}", listed(links)),
            Deed::CutBetween { is_one_way: true, some, others } => {
                format!(": {} to {}", words::places(some), words::places(others))
            }
            Deed::Impaired { lasting, .. } => after(", for ", &lasting.map(show_duration)),
            Deed::Remark(remark) => remark.details.clone(),
            _ => String::new(),
        }
    }
}

/// An impairment of a node, or of the links between two groups.
fn impairment(kind: Fault, victim: &str, (hit, all): (u64, u64), size: &str) -> String {
    let some_frames = format!("{hit} in {all} frames between {victim}");
    match kind {
        Fault::SlowSync if hit < all => format!("{hit} in {all} syncs of {victim} take {size} longer"),
        Fault::FailedSync if hit < all => format!("{hit} in {all} syncs of {victim} fail"),
        Fault::DiskFull if hit < all => format!("the disk of {victim} is full for {hit} in {all} writes"),
        Fault::SlowSync => format!("each sync of {victim} takes {size} longer"),
        Fault::FailedSync => format!("each sync of {victim} fails"),
        Fault::DiskFull => format!("the disk of {victim} is full"),
        Fault::TaskStall => format!("tasks of {victim} stall for up to {size} at {hit} in {all} scheduling points"),
        Fault::Drift => format!("the clocks of {victim} drift by {size}"),
        Fault::Jump => format!("the wall clock of {victim} jumps by {size}"),
        Fault::Jitter if hit == all => format!("each frame between {victim} takes {size} longer"),
        Fault::Jitter | Fault::Stall => format!("{some_frames} take {size} longer"),
        Fault::Reset => format!("{some_frames} reset their connection"),
        Fault::Drop => format!("{some_frames} are lost"),
        Fault::Duplicate => format!("{some_frames} arrive twice"),
        Fault::Reorder => format!("{some_frames} are overtaken"),
        // No other kind lasts, but an altered trace may say so.
        other => format!("{} hits {victim}", other.name()),
    }
}

fn joined(groups: &[Vec<Place>], separator: &str) -> String {
    Vec::from_iter(groups.iter().map(|group| words::places(group))).join(separator)
}

fn arrow(&(from, to): &(Place, Place)) -> String {
    format!("{} → {}", words::place(from), words::place(to))
}

/// `n0>n1 n1>n0`.
fn listed(links: &[(Place, Place)]) -> String {
    let name = |&(from, to): &(Place, Place)| format!("{}>{}", words::place(from), words::place(to));
    let more = (links.len() > LINKS_NAMED).then(|| format!("and {} more", links.len() - LINKS_NAMED));
    Vec::from_iter(links.iter().take(LINKS_NAMED).map(name).chain(more)).join(" ")
}

const LINKS_NAMED: usize = 12;

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::trace::event::DiskOperation;

    #[test]
    fn a_sentence_can_lose_its_node_or_its_details() {
        let pause = Act::on(12, Deed::Paused { lasting: Some(Duration::from_millis(1500)) });
        assert_eq!(pause.to_string(), "n12 is paused for 1.5s");
        assert_eq!(pause.deed.to_string(), "is paused for 1.5s");
        assert_eq!(pause.brief().as_deref(), Some("n12 is paused"));
        assert_eq!(Act::on(12, Deed::LosesDisk).brief(), None);
    }

    #[test]
    fn a_crash_names_the_operations_around_it() {
        let between = BetweenOperations { last: None, next: DiskOperation::Sync { file: "a".into() } };
        let crash = Act::on(2, Deed::LosesPower { between: Some(Box::new(between)) });
        assert_eq!(crash.to_string(), "n2 loses power: before `sync a`");
        assert!(crash.stops(2) && !crash.stops(1));
    }
}
