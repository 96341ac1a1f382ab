//! The rule of each action: the sections "Actions", "Voters" and "Addresses" of the reference.

use kraftbed::internal::scenario::ACTIONS;
use kraftbed::internal::trace::{Act, Event, EventKind, Place};
use serde_json::Value;

use crate::faults::generate::SHARES;
use crate::faults::state::{
    Cut, Impairment, MILLISECOND, Model, OPEN, Objection, PlannedCrash, Time, demand, id, nodes_in, sentence, time,
};
use crate::faults::targets::{Taken, between};

impl Model<'_> {
    /// Applies an action. `effects` are the events between its two markers.
    pub fn act(&mut self, action: &Value, effects: &[Event]) -> Objection {
        let is_named = |name: &&&str| action == **name || !action[**name].is_null();
        let name = *ACTIONS.iter().find(is_named).expect("an action");
        let (value, lasting) = (&action[name], time(&action["lasting"]).unwrap_or(OPEN));
        let end = self.now.saturating_add(lasting);
        if !SHARES.contains(&name) && !action["odds"].is_null() && self.draws.below(2) == 1 {
            return demand(effects.is_empty(), || "an action that was left out has an effect".to_owned());
        }
        match name {
            "one_of" => {
                let drawn = self.draws.below(2);
                return self.act(&value[drawn], effects);
            }
            "isolate" | "partition" | "connect_only" | "cut" | "cut_one_way" => {
                let links = self.cut_links(name, value);
                let begin = self.now;
                self.cuts.extend(links.into_iter().map(|link| Cut { link, begin, end }));
            }
            "heal" => self.heal(value),
            "jitter" | "stall" | "reset" | "drop" | "duplicate" | "reorder" => {
                for (one, other) in self.links(value) {
                    self.impair(name, vec![one.min(other), one.max(other)], &action["by"], end);
                }
            }
            "slow_sync" | "failed_sync" | "disk_full" | "task_stall" | "drift" | "jump" => {
                let nodes = self.select(value, &Taken::default());
                let begun = effects.iter().filter_map(sentence).filter(|said| !said.ends_with(" ends"));
                same_nodes(name, &nodes, begun.flat_map(|said| nodes_in(&said)))?;
                nodes.into_iter().for_each(|node| self.impair(name, vec![node], &action["by"], end));
            }
            "add_voter" | "remove_voter" => {
                let goal = format!("the operator wants to {}", name.trim_end_matches("_voter"));
                let nodes = self.select(value, &Taken::default());
                same_nodes(name, &nodes, said(effects, &goal).flat_map(|said| nodes_in(&said)))?;
            }
            "upgrade" => demand(said(effects, "wants to upgrade").count() == 1, || "no upgrade".to_owned())?,
            "move" => return self.move_nodes(action, effects),
            "crash" | "power" | "kill" if !action["during"].is_null() => self.plan_crash(value, action, lasting),
            _ => return self.act_on_processes(name, action, lasting, effects),
        }
        Ok(())
    }

    fn act_on_processes(&mut self, name: &str, action: &Value, lasting: Time, effects: &[Event]) -> Objection {
        let (nodes, now, leader) = (self.select(&action[name], &Taken::default()), self.now, self.leader());
        let mut hit = effects.iter().filter(|event| matches!(event.kind, EventKind::Fault(Act { kind: Some(_), .. })));
        let is_meant =
            |event: &Event| sentence(event).iter().flat_map(|said| nodes_in(said)).all(|it| nodes.contains(&it));
        demand(hit.all(is_meant), || format!("`{name}` hits another node than {nodes:?}"))?;
        for place in nodes {
            let is_said = |words: &str| said(effects, words).any(|said| nodes_in(&said).contains(&place));
            let goes_down = effects.iter().any(|it| it.place == place && matches!(it.kind, EventKind::Down { .. }));
            let node = self.node(place);
            let (runs, end) = (node.runs_since.is_some(), now.saturating_add(lasting));
            match name {
                // The budget of durable faults may forbid these.
                "wipe" | "reformat" | "rot" if is_said("keeps its") => {}
                "crash" | "power" | "kill" | "rot" => {
                    demand(goes_down || !runs, || format!("{place:?} survives `{name}`"))?;
                    self.keep_down(place, end);
                }
                "wipe" | "reformat" => {
                    demand(is_said("loses its disk"), || format!("{place:?} keeps its disk"))?;
                    self.keep_down(place, now);
                }
                "advertise" => {
                    demand(is_said("advertises") && (goes_down || !runs), || format!("{place:?} does not restart"))?;
                    self.restart_if(goes_down, place);
                }
                "shutdown" if node.is_paused => {}
                "shutdown" if runs => node.stopping = Some((now + time(&action["within"]).expect("a time"), lasting)),
                "shutdown" => self.keep_down(place, end),
                "pause" if is_said("it is down") => demand(!runs, || format!("{place:?} is not paused"))?,
                "pause" => (node.paused_until, node.must_run_by) = (end, None),
                "restart" => {
                    demand(!node.is_paused || is_said("continues"), || format!("{place:?} stays paused"))?;
                    node.stopping = node.stopping.map(|(deadline, _)| (deadline, 0));
                    (node.down_until, node.paused_until) = (node.down_until.min(now), node.paused_until.min(now));
                    node.must_run_by = (!runs).then_some(now + START_WITHIN);
                }
                "resign" => {
                    let must_resign = leader == Some(place) && !node.is_paused;
                    demand(is_said("asked to resign") == must_resign, || format!("`resign` is wrong for {place:?}"))?;
                }
                other => panic!("the action `{other}` needs a rule"),
            }
        }
        Ok(())
    }

    /// Replaces the demands of earlier steps on this node.
    pub fn keep_down(&mut self, place: Place, until: Time) {
        let now = self.now;
        let node = self.node(place);
        (node.down_until, node.paused_until, node.stopping) = (until, node.paused_until.min(now), None);
        node.must_run_by = until.checked_add(START_WITHIN);
    }

    fn restart_if(&mut self, was_running: bool, place: Place) {
        if was_running {
            self.keep_down(place, self.now);
        }
    }

    fn plan_crash(&mut self, target: &Value, action: &Value, lasting: Time) {
        let operation = match action["during"].as_str() {
            Some("recovery") => None,
            Some("sync") => Some("sync"),
            _ => Some("write"),
        };
        let deadline = time(&action["during"]["at_most"]).map_or(OPEN, |at_most| self.now + at_most);
        for place in self.select(target, &Taken::default()) {
            let planned = &mut self.node(place).planned;
            planned.retain(|earlier| earlier.operation.is_some() != operation.is_some());
            planned.push(PlannedCrash { operation, completed: 0, deadline, lasting });
        }
    }

    fn cut_links(&mut self, name: &str, value: &Value) -> Vec<(Place, Place)> {
        let links = match name {
            "cut_one_way" => return self.links(value),
            "cut" => self.links(value),
            "isolate" => between(&self.select(value, &Taken::default()), &self.all()),
            _ => {
                let groups = self.select_each(value.as_array().expect("a list of groups"), &Taken::default());
                let mut hosts = groups.concat();
                if name == "partition" {
                    let group_of = |host| groups.iter().position(|group| group.contains(&host));
                    return between(&hosts, &hosts).into_iter().filter(|it| group_of(it.0) != group_of(it.1)).collect();
                }
                hosts.extend(self.all());
                self.end_cuts(|from, to| hosts.contains(&from) && hosts.contains(&to));
                let is_apart =
                    |(from, to): &(Place, Place)| !groups.iter().any(|it| it.contains(from) && it.contains(to));
                return between(&hosts, &hosts).into_iter().filter(is_apart).collect();
            }
        };
        links.into_iter().flat_map(|(from, to)| [(from, to), (to, from)]).collect()
    }

    fn heal(&mut self, value: &Value) {
        let links = if value.is_array() { self.links(value) } else { Vec::new() };
        let nodes = match value {
            Value::Null => self.all(),
            Value::Array(_) => Vec::new(),
            _ => self.select(value, &Taken::default()),
        };
        let is_healed = |one: Place, other: Place| {
            nodes.contains(&one)
                || nodes.contains(&other)
                || links.contains(&(one, other))
                || links.contains(&(other, one))
        };
        self.end_cuts(is_healed);
        let now = self.now;
        let healed = self.impairments.iter_mut().filter(|it| is_healed(it.on[0], it.on[it.on.len() - 1]));
        healed.for_each(|impairment| impairment.end = impairment.end.min(now));
    }

    fn end_cuts(&mut self, is_healed: impl Fn(Place, Place) -> bool) {
        let now = self.now;
        self.cuts.iter_mut().filter(|cut| is_healed(cut.link.0, cut.link.1)).for_each(|cut| cut.end = cut.end.min(now));
    }

    /// A new fault replaces an earlier fault of the same kind on the same node or link.
    fn impair(&mut self, kind: &str, on: Vec<Place>, by: &Value, end: Time) {
        let begin = self.now;
        let earlier = self.impairments.iter_mut().filter(|it| it.kind == kind && it.on == on);
        earlier.for_each(|earlier| earlier.end = earlier.end.min(begin));
        let by = time(by).unwrap_or(0);
        self.impairments.push(Impairment { kind: kind.to_owned(), on, by, begin, end, chances: 0, hits: 0 });
    }

    /// Each node takes the first address of the node at its place in `to`, or else a new address.
    fn move_nodes(&mut self, action: &Value, effects: &[Event]) -> Objection {
        let nodes = self.select(&action["move"], &Taken::default());
        let owners = action.get("to").map(|to| self.select(to, &Taken::all(&nodes))).unwrap_or_default();
        if said(effects, "keeps its address").next().is_some() {
            return Ok(());
        }
        for moved in said(effects, "moves to the host") {
            let places = nodes_in(&moved);
            self.node(places[0]).address = places.get(1).map(|owner| id(*owner));
        }
        for (index, place) in nodes.into_iter().enumerate() {
            let (wanted, found) = (owners.get(index).map(|owner| id(*owner)), self.node(place).address);
            demand(found == wanted, || format!("{place:?} has the address of {found:?}, not of {wanted:?}"))?;
            let goes_down = effects.iter().any(|it| it.place == place && matches!(it.kind, EventKind::Down { .. }));
            self.restart_if(goes_down, place);
        }
        Ok(())
    }
}

/// The sentences with these words.
fn said(events: &[Event], words: &str) -> impl Iterator<Item = String> {
    events.iter().filter_map(sentence).filter(move |said| said.contains(words))
}

fn same_nodes(action: &str, wanted: &[Place], found: impl Iterator<Item = Place>) -> Objection {
    let found = Vec::from_iter(found);
    demand(found == wanted, || format!("`{action}` acts on {found:?}, not on {wanted:?}"))
}

/// A start after `wipe` or `move` comes within the fetch timeout, and recovery takes a few syncs.
const START_WITHIN: Time = 400 * MILLISECOND;
