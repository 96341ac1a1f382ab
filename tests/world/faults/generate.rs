//! Random scenarios, in which each action has a marker before and after it.

use kraftbed::internal::scenario::{ACTION_OPTIONS, ACTIONS, CONDITION, TARGETS};
use kraftbed::prng::Prng;
use serde_json::{Value, json};

/// A scenario whose first action depends on the number alone, so that consecutive numbers have all actions.
pub fn scenario(number: u64) -> Value {
    let mut prng = Prng::new(number, 116);
    let (voters, observers) = (*prng.pick(&[3, 3, 5]), prng.below(2));
    let random_faults = if prng.chance(1, 3) { *prng.pick(RANDOM_FAULTS) } else { "" };
    let first = ACTIONS[number as usize % ACTIONS.len()];
    let mut generator = Generator {
        quorum: if first != "upgrade" && (ABOUT_VOTERS.contains(&first) || prng.chance(1, 4)) {
            "dynamic"
        } else {
            "static"
        },
        is_datagram: NEED_DATAGRAMS.contains(&first) || prng.chance(1, 6),
        has_random_faults: !random_faults.is_empty(),
        nodes: voters + observers,
        voters,
        names: Vec::new(),
        draws_left: DRAWS_MAX,
        knows_roles: true,
        prng,
    };
    let mut steps = vec![generator.step(Some(first))];
    (0..generator.prng.below(3)).for_each(|_| steps.push(generator.step(None)));
    let mut scenario = with_markers(json!({
        "voters": voters, "observers": observers, "quorum": generator.quorum, "datagram": generator.is_datagram,
        "duration": generator.time(500, 2500), "steps": steps,
    }));
    if generator.has_random_faults {
        scenario["faults"][random_faults] = json!("strong");
        scenario["faults"]["every"] = json!("200ms");
    }
    if scenario["steps"].to_string().contains("\"controllers\"") {
        (scenario["beyond_budget"], scenario["waive"]) = (json!(true), json!([WAIVED]));
    }
    if generator.prng.chance(1, 5) {
        scenario["until"] = generator.condition();
        scenario["until"]["at_most"] = json!("4s");
    }
    scenario
}

/// A whole scenario with these keys. The markers tell the model where in the trace each action begins and ends.
pub fn with_markers(mut keys: Value) -> Value {
    for step in keys["steps"].as_array_mut().expect("a list of steps") {
        let marker = || json!({ "heal": [[0, 0]] });
        let actions = step["do"].as_array().expect("a list of actions").iter();
        step["do"] = actions.flat_map(|action| [marker(), action.clone()]).chain([marker()]).collect();
    }
    let mut scenario = json!({
        "about": "Random steps.", "version": 1, "observers": 0, "faults": { "examined": false },
        "workload": [{ "clients": 1, "kind": "append", "rate": "15/s", "reads": "committed" }],
        "settings": {
            "election_timeout": "100ms", "fetch_timeout": "300ms", "request_timeout": "300ms", "election_backoff_max": "100ms",
            "fetch_max_wait": "100ms", "retry_backoff": "40ms", "preallocate_bytes": 0, "recovery_point_bytes": 256,
            "segment_bytes": 1024, "cleanup": "delete", "snapshot_bytes": 1024, "retention_bytes": 0,
        },
    });
    keys.as_object().expect("keys").iter().for_each(|(key, value)| scenario[key] = value.clone());
    scenario
}

struct Generator {
    prng: Prng,
    voters: u64,
    nodes: u64,
    quorum: &'static str,
    is_datagram: bool,
    has_random_faults: bool,
    names: Vec<String>,
    /// The model tries every result of `any`, `one_of` and `odds`, so a scenario has only a few of them.
    draws_left: u32,
    /// False after a step that may change the voters, because the model does not follow that change.
    knows_roles: bool,
}

impl Generator {
    fn step(&mut self, first_action: Option<&str>) -> Value {
        let mut step = json!({});
        match self.prng.below(4) {
            0 => step["at"] = self.time(0, 1800),
            1 => step["when"] = self.condition(),
            _ => step["after"] = self.time(100, 900),
        }
        if self.prng.chance(1, 3) {
            step["let"] = json!({});
            for letter in ["a", "b", "c"].into_iter().take(1 + self.prng.below(3) as usize) {
                let name = format!("{letter}{}", self.names.len());
                step["let"][&name] = self.target(Place::Action);
                self.names.push(name);
            }
        }
        let mut actions = vec![self.action(first_action)];
        if self.prng.chance(1, 3) {
            actions.push(self.action(None));
        }
        step["do"] = actions.into();
        step
    }

    fn condition(&mut self) -> Value {
        let key = *self.prng.pick(CONDITION);
        let value = match key {
            "high_watermark_over" | "high_watermark_gains" | "acknowledged" => json!(1 + self.prng.below(6)),
            "high_watermark_times" | "log_start_over" => json!(self.prng.below(3)),
            "high_watermark_ahead_of" | "log_start_ahead_of" => self.target(Place::Condition),
            "voters" if self.quorum == "dynamic" => json!(self.voters),
            "elapsed" => self.time(0, 700),
            "on" => {
                let on = if self.prng.chance(1, 2) { json!("all") } else { self.target(Place::Condition) };
                return json!({ "high_watermark_gains": 2, "on": on });
            }
            "leader" if self.prng.chance(1, 2) => json!({ "not": self.target(Place::Condition) }),
            "leader" => self.target(Place::Condition),
            "voters" | "at_most" => return json!({ "leader": "agreed" }),
            other => panic!("the condition `{other}` needs a case here, and a rule in targets.rs"),
        };
        json!({ key: value })
    }

    fn action(&mut self, wanted: Option<&str>) -> Value {
        let name = wanted.unwrap_or_else(|| self.any_action());
        let value = match name {
            "heal" if self.prng.chance(1, 3) => return json!("heal"),
            "upgrade" => return json!("upgrade"),
            "heal" if self.prng.chance(1, 2) => self.pairs(Place::Link),
            // A list of lists would be read as pairs.
            "heal" => self.single_target(Place::Action),
            "cut" | "cut_one_way" => self.pairs(Place::Link),
            "jitter" | "stall" | "reset" | "drop" | "duplicate" | "reorder" => self.pairs(Place::Action),
            "partition" | "connect_only" => (0..2 + self.prng.below(2)).map(|_| self.target(Place::Link)).collect(),
            "one_of" => {
                self.draws_left = self.draws_left.saturating_sub(1);
                json!([self.action(Some("kill")), self.action(Some("isolate"))])
            }
            _ => self.target(Place::Action),
        };
        let mut action = json!({ name: value });
        self.add_options(name, &mut action);
        self.knows_roles &= !ABOUT_VOTERS.contains(&name);
        action
    }

    /// Restarts and heals are frequent, because they end the faults of earlier steps.
    fn any_action(&mut self) -> &'static str {
        let name = if self.prng.chance(1, 2) { *self.prng.pick(FREQUENT) } else { *self.prng.pick(ACTIONS) };
        let is_impossible = name == "upgrade"
            || (NEED_DATAGRAMS.contains(&name) && !self.is_datagram)
            || (ABOUT_VOTERS.contains(&name) && self.quorum == "static");
        if is_impossible { self.any_action() } else { name }
    }

    fn add_options(&mut self, name: &str, action: &mut Value) {
        for &option in ACTION_OPTIONS {
            let is_wanted = self.prng.chance(2, 3);
            action[option] = match (option, name) {
                ("lasting", _) if is_wanted && !WITHOUT_LASTING.contains(&name) && action["during"] != "recovery" => {
                    self.time(50, 1500)
                }
                // The model could not tell the planned crash from a random one.
                ("during", "crash" | "power" | "kill") if !is_wanted && !self.has_random_faults => {
                    let bounded = json!({ "before": "write", "at_most": self.time(10, 300) });
                    self.prng.pick(&[json!("sync"), json!({ "before": "write" }), bounded, json!("recovery")]).clone()
                }
                ("within", "shutdown") => self.time(100, 400),
                ("by", "slow_sync" | "jitter" | "stall" | "jump" | "task_stall") => self.time(10, 80),
                ("by", "drift") => json!("20ms/s"),
                ("odds", _) if SHARES.contains(&name) => json!("1/1"),
                ("odds", _) if self.prng.chance(1, 10) && self.try_draw() => json!("1/2"),
                ("refused", "add_voter") if !is_wanted => {
                    action[name] = json!(0);
                    json!("DUPLICATE_VOTER")
                }
                ("with", "reformat") => json!("initial_controllers"),
                ("controllers", "reformat") if !is_wanted => (0..self.voters).collect(),
                ("to", "move") if is_wanted => self.target(Place::Action),
                ("as", "advertise") => json!(self.prng.pick(&["unreachable", "own"])),
                ("lasting" | "during" | "within" | "by" | "odds" | "refused", _) => continue,
                ("with" | "controllers" | "to" | "as", _) => continue,
                (other, _) => panic!("the option `{other}` needs a case here, and a rule in actions.rs"),
            };
        }
    }

    fn pairs(&mut self, place: Place) -> Value {
        (0..1 + self.prng.below(2)).map(|_| json!([self.target(place), self.target(place)])).collect()
    }

    fn target(&mut self, place: Place) -> Value {
        match self.prng.chance(1, 3) {
            true => (0..2 + self.prng.below(2)).map(|_| self.single_target(place)).collect(),
            false => self.single_target(place),
        }
    }

    fn single_target(&mut self, place: Place) -> Value {
        let word = *self.prng.pick(TARGETS);
        let is_known = match word {
            "rest" => place != Place::Condition,
            "all" | "leader" => true,
            _ => self.knows_roles,
        };
        match self.prng.below(12) {
            0..4 if is_known => json!(word),
            4..7 if !self.names.is_empty() => json!(self.prng.pick(&self.names)),
            7 | 8 if place != Place::Condition && self.try_draw() => json!({ "any": self.target(Place::Action) }),
            9 if place == Place::Link => self.prng.pick(&[json!("clients"), json!({ "clients": [0] })]).clone(),
            _ => json!(self.prng.below(self.nodes)),
        }
    }

    fn try_draw(&mut self) -> bool {
        let is_left = self.draws_left > 0;
        self.draws_left = self.draws_left.saturating_sub(1);
        is_left
    }

    fn time(&mut self, least_ms: u64, most_ms: u64) -> Value {
        json!(format!("{}ms", self.prng.range(least_ms..most_ms)))
    }
}

/// Where a target stands.
#[derive(Clone, Copy, PartialEq)]
enum Place {
    Action,
    /// In an action that cuts links, where clients can stand.
    Link,
    Condition,
}

const DRAWS_MAX: u32 = 2;

/// The option `controllers` needs `beyond_budget`, and that key needs a waiver.
pub const WAIVED: &str = "acked_writes_survive";

const RANDOM_FAULTS: &[&str] = &["cut_one_way", "isolate", "kill", "power", "pause", "wipe", "disk_full", "move"];
const FREQUENT: &[&str] = &["restart", "heal", "kill", "pause", "shutdown", "partition"];
const ABOUT_VOTERS: &[&str] = &["add_voter", "remove_voter", "reformat", "upgrade"];
const NEED_DATAGRAMS: &[&str] = &["drop", "duplicate", "reorder"];

/// The actions whose `odds` are a share of messages or operations.
pub const SHARES: &[&str] = &[
    "slow_sync",
    "failed_sync",
    "disk_full",
    "task_stall",
    "jitter",
    "stall",
    "reset",
    "drop",
    "duplicate",
    "reorder",
];

const WITHOUT_LASTING: &[&str] =
    &["restart", "wipe", "resign", "heal", "one_of", "add_voter", "remove_voter", "reformat", "move", "advertise"];
