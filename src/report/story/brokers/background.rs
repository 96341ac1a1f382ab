//! The background of a story: changes of its partitions and groups, and the faults at its nodes.

use std::collections::{BTreeMap, BTreeSet};

use crate::report::appearance::Subkind;
use crate::report::story::brokers::focus::{Focus, Row};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, chapters};
use crate::trace::brokers::BrokerEventKind as Of;
use crate::trace::typed::Kind;
use crate::trace::{Place, words};

/// The changes of the partitions from this row on, and the metadata that each partition had then.
pub(super) fn of_partitions(past: &Past<'_>, all: &[Row<'_>], focus: &Focus, first: usize) -> Vec<Moment> {
    let (mut moments, mut before, mut leaders) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
    for it in all.iter().filter(|it| focus.has_partition(it.what)) {
        let moment = |weight| Moment::new(weight, it.row, words::what(&past.trace[it.row]));
        match &it.what.kind {
            Of::Metadata { partition, leader, .. } => {
                let has_new_leader = leaders.insert(partition, leader) != Some(leader);
                match it.row < first {
                    true => _ = before.insert(partition, moment(Weight::Essential)),
                    false if has_new_leader || focus.data.is_empty() => moments.push(moment(Weight::Helpful)),
                    false => moments.push(moment(Weight::Around)),
                }
            }
            Of::LogEnds { .. } | Of::Remark if it.row >= first => match past.trace[past.last()].place {
                accused @ Place::Node(_) => moments.extend((it.place == accused).then(|| moment(Weight::Essential))),
                _ => moments.push(moment(Weight::Around)),
            },
            _ => {}
        }
    }
    moments.extend(before.into_values());
    moments
}

/// The remarks of the groups' coordinators and members.
pub(super) fn of_groups(past: &Past<'_>, all: &[Row<'_>], focus: &Focus) -> Vec<Moment> {
    let own = all.iter().filter(|it| it.what.about.iter().any(|about| focus.groups.contains(about)));
    own.map(|it| Moment::essential(it.row, words::what(&past.trace[it.row]))).collect()
}

/// The faults, stops and starts between the first of these moments and the violation, at the places of the moments.
pub(super) fn faults(past: &Past<'_>, told: &[Moment]) -> Vec<Moment> {
    let places = BTreeSet::from_iter(told.iter().map(|moment| past.trace[moment.row].place));
    let accused = past.trace[past.last()].place;
    let weight = |at: &[Place]| match accused {
        Place::Node(_) if !at.contains(&accused) => Weight::Around,
        _ => Weight::Helpful,
    };
    let moment = |row: usize| {
        let event = &past.trace[row];
        let at = match &event.kind {
            // These are restarts, whose starts say more, and the many pauses of threads, of which the story has those in force.
            Kind::Fault(fault) if fault.kind.is_none() && fault.effect.is_none() => return None,
            Kind::Fault(fault) if !matches!(Subkind::of(&event.kind), Subkind::FrequentFault) => &fault.places[..],
            Kind::Started { .. } => std::slice::from_ref(&event.place),
            _ => return None,
        };
        let is_near = at.iter().any(|place| *place != Place::World && places.contains(place));
        is_near.then(|| Moment::new(weight(at), row, chapters::in_words(past, row)))
    };
    (told.iter().map(|moment| moment.row).min().unwrap_or(usize::MAX)..past.last()).filter_map(moment).collect()
}
