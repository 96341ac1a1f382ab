//! The sections "Targets" and "Conditions" of the reference.

use kraftbed::internal::trace::Place;
use serde_json::Value;

use crate::faults::state::{Model, Node, id, number};

/// The nodes that `any` does not draw, and those that `rest` leaves out.
#[derive(Clone, Default)]
pub struct Taken {
    pub for_any: Vec<Place>,
    pub for_rest: Vec<Place>,
}

impl Taken {
    pub fn all(places: &[Place]) -> Taken {
        Taken { for_any: places.to_vec(), for_rest: places.to_vec() }
    }
}

impl Model<'_> {
    /// The nodes of a target, each once, in the order of the text.
    pub fn select(&mut self, target: &Value, taken: &Taken) -> Vec<Place> {
        if let Some(from) = target.get("any") {
            let mut from = self.select(from, taken);
            from.retain(|node| !taken.for_any.contains(node));
            return if from.is_empty() { from } else { vec![from[self.draws.below(from.len())]] };
        }
        let Value::Array(targets) = target else {
            let mut places = self.fixed(target).unwrap_or_default();
            places.retain(|place| target != "rest" || !taken.for_rest.contains(place));
            return places;
        };
        let mut places = Vec::new();
        for place in self.select_each(targets, taken).concat() {
            places.extend((!places.contains(&place)).then_some(place));
        }
        places
    }

    /// The nodes of the entries of a list, or of the groups of a partition. `any` and `rest` leave out the other entries.
    pub fn select_each(&mut self, targets: &[Value], taken: &Taken) -> Vec<Vec<Place>> {
        let (mut selected, mut taken) = (vec![Vec::new(); targets.len()], taken.clone());
        let mut order = Vec::from_iter(0..targets.len());
        order.sort_by_key(|&index| turn(&targets[index]));
        for index in order {
            selected[index] = self.select(&targets[index], &taken);
            taken.for_any.extend(&selected[index]);
            taken.for_rest.extend(&selected[index]);
        }
        selected
    }

    /// The directed links of a list of pairs.
    pub fn links(&mut self, pairs: &Value) -> Vec<(Place, Place)> {
        let (mut links, mut named) = (Vec::new(), Vec::new());
        for pair in pairs.as_array().expect("a list of pairs") {
            let mut ends = [Vec::new(), Vec::new()];
            let order = if turn(&pair[0]) > turn(&pair[1]) { [1, 0] } else { [0, 1] };
            for end in order {
                let for_any = if ends[1 - end].len() == 1 { ends[1 - end].clone() } else { Vec::new() };
                ends[end] = self.select(&pair[end], &Taken { for_any, for_rest: named.clone() });
                named.extend(&ends[end]);
            }
            links.extend(between(&ends[0], &ends[1]));
        }
        links
    }

    /// Gives the names of a `let`. A name of other names waits for these.
    pub fn bind(&mut self, names: &Value) {
        let mut waiting: Vec<(&String, &Value, u32)> = Vec::new();
        for (name, target) in names.as_object().into_iter().flatten() {
            let used = waiting.iter().filter(|(other, ..)| target.to_string().contains(&format!("\"{other}\"")));
            let latest = used.map(|(.., turn)| *turn).fold(turn(target), u32::max);
            waiting.push((name, target, latest));
        }
        waiting.sort_by_key(|(.., turn)| *turn);
        let mut named = Vec::new();
        for (name, target, _) in waiting {
            let places = self.select(target, &Taken::all(&named));
            named.extend(&places);
            self.names.insert(name.clone(), places);
        }
    }

    /// The nodes of a target without `any`. `None` if it needs a leader, and no node leads.
    fn fixed(&self, target: &Value) -> Option<Vec<Place>> {
        let (all, voters) = (self.all(), number(&self.scenario["voters"]) as usize);
        Some(match target {
            Value::Number(_) => vec![Place::Node(number(target) as u32)],
            Value::Array(targets) => targets.iter().map(|it| self.fixed(it)).collect::<Option<Vec<_>>>()?.concat(),
            Value::Object(_) => vec![Place::Client(0)],
            _ => match target.as_str().expect("a target") {
                "leader" => vec![self.leader()?],
                "voters" => all[..voters].to_vec(),
                "followers" => {
                    let leader = self.leader()?;
                    all[..voters].iter().copied().filter(|voter| *voter != leader).collect()
                }
                "observers" => all[voters..].to_vec(),
                "all" | "rest" => all,
                "majority" => all[..voters / 2 + 1].to_vec(),
                "clients" => vec![Place::Client(0)],
                name => self.names.get(name).unwrap_or_else(|| panic!("the target `{name}` needs a rule")).clone(),
            },
        })
    }

    /// Whether a condition may hold, apart from its times. The trace does not show all that some conditions depend on.
    pub fn may_hold(&self, condition: &Value) -> bool {
        let on = &condition["on"];
        let at_least = |least: u64| self.holds_on(on, |node| node.high_watermark >= least);
        condition.as_object().into_iter().flatten().all(|(key, value)| match key.as_str() {
            "high_watermark_over" => at_least(number(value) + 1),
            "high_watermark_gains" => at_least(self.previous.high_watermark + number(value)),
            "high_watermark_times" => at_least(self.previous.high_watermark * number(value)),
            "high_watermark_ahead_of" => self.fixed(value).is_some() && at_least(1),
            "log_start_over" => self.holds_on(on, |node| node.has_log_start),
            "log_start_ahead_of" => self.fixed(value).is_some() && self.holds_on(on, |node| node.has_log_start),
            "acknowledged" => self.acknowledged >= self.previous.acknowledged + number(value),
            "voters" => *value == self.scenario["voters"],
            "leader" => self.leader_is(value),
            "elapsed" | "on" | "at_most" => true,
            other => panic!("the condition `{other}` needs a rule"),
        })
    }

    fn holds_on(&self, on: &Value, holds: impl Fn(&Node) -> bool) -> bool {
        let voters = &self.nodes[..number(&self.scenario["voters"]) as usize];
        match on.as_str() {
            _ if on.is_null() => self.nodes.iter().any(holds),
            Some("all") => self.nodes.iter().filter(|node| node.runs_since.is_some()).all(holds),
            Some("majority") => 2 * voters.iter().filter(|node| holds(node)).count() > voters.len(),
            _ => self.fixed(on).is_some_and(|places| places.iter().all(|&it| holds(&self.nodes[id(it) as usize]))),
        }
    }

    fn leader_is(&self, wanted: &Value) -> bool {
        let Some(leader) = self.leader() else { return false };
        if wanted == "agreed" {
            let mut running = self.nodes.iter().filter(|node| node.runs_since.is_some() && !node.is_paused);
            return running.all(|node| node.view == self.nodes[id(leader) as usize].view);
        }
        let is_among = |target| self.fixed(target).is_some_and(|places| places.contains(&leader));
        wanted.get("not").map_or_else(|| is_among(wanted), |target| !is_among(target))
    }
}

/// Whether [`Model::may_hold`] is true only if the condition holds.
pub fn is_exact(condition: &Value) -> bool {
    let exact = ["high_watermark_over", "high_watermark_gains", "acknowledged", "leader", "elapsed", "at_most"];
    condition.as_object().into_iter().flatten().all(|(key, _)| exact.contains(&key.as_str()))
}

/// The directed links from some hosts to others. A client has no link with a client.
pub fn between(some: &[Place], others: &[Place]) -> Vec<(Place, Place)> {
    let pairs = some.iter().flat_map(|&from| others.iter().map(move |&to| (from, to)));
    pairs.filter(|(from, to)| from != to).collect()
}

/// Targets without `any` and `rest` get their nodes first, and those with `rest` last.
fn turn(target: &Value) -> u32 {
    let text = target.to_string();
    if text.contains("\"rest\"") { 2 } else { u32::from(text.contains("\"any\"")) }
}
