//! A plan written back as a scenario: the resolved one, in which every draw is explicit.
//!
//! It parses, and draws an equal plan with the same seed, which it pins. Defaults are written out too, so that a stored
//! result replays when a default changes.

use std::io::Write;
use std::time::Duration;

use crate::scenario::decisions::{rows, write_decisions};
use crate::scenario::drawn::{Decisions, Expect, Plan, Work};
use crate::scenario::fault::STRENGTHS;
use crate::scenario::json::{Shape, Value};
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::quorum_keys::OperatorKeys;
use crate::scenario::scenario::{OTHERWISE, Scenario};
use crate::scenario::script::{Action, Condition, LeaderIs, Step, Target, WatermarkScope};
use crate::scenario::settings::{SETTINGS, Settings, Unit};
use crate::scenario::text::{show_duration, show_rate};
use crate::scenario::{keys, roles};

impl Plan {
    /// The resolved scenario.
    pub fn to_scenario_text(&self) -> String {
        Value::object(self.members()).to_pretty()
    }

    /// Writes the resolved scenario with these decisions, one entry at a time. A long run has millions of them.
    pub(crate) fn write_decided(&self, decisions: &Decisions, out: &mut dyn Write) -> std::io::Result<()> {
        let text = self.decided(Decisions::new()).to_scenario_text();
        let (before, after) = text.rsplit_once("[]").expect("invariant: the decisions are the last list");
        write!(out, "{before}[")?;
        for (index, row) in decisions.iter().flat_map(|(stream, draws)| rows(stream, draws)).enumerate() {
            write!(out, "{}\n    {}", if index == 0 { "" } else { "," }, row.to_line())?;
        }
        write!(out, "\n  ]{after}")
    }

    /// The scenario without what a reader need not know: defaults are left out.
    pub fn to_short_text(&self) -> String {
        let text = r#"{"about": "Every default.", "version": 1, "voters": 1, "workload": [{"clients": 1, "kind": "append", "rate": "1/s"}]}"#;
        let mut plain =
            Scenario::parse("defaults", text, &[]).expect("invariant: the text above is a scenario").plan(0, "");
        for setting in SETTINGS {
            (setting.write)(&mut plain.settings, self.settings.default_of(setting));
        }
        let defaults = plain.members();
        let default = |name: &str| defaults.iter().find(|(key, _)| *key == name).map(|(_, value)| value);
        let mut members = self.members();
        for (name, value) in &mut members {
            match (*name, default(name)) {
                ("steps", _) => value.unwrap_single("do"),
                ("settings", Some(usual)) => value.remove_defaults(usual, &[]),
                ("workload", Some(Value { shape: Shape::List(usual), .. })) => {
                    let Shape::List(groups) = &mut value.shape else { continue };
                    groups.iter_mut().for_each(|group| group.remove_defaults(&usual[0], &["clients", "kind", "rate"]));
                }
                _ => {}
            }
        }
        members.retain(|(name, value)| {
            let is_empty = matches!(&value.shape, Shape::Object(members) if members.is_empty())
                || matches!(&value.shape, Shape::List(values) if values.is_empty());
            ["about", "version", "seed", "voters"].contains(name) || (!is_empty && default(name) != Some(value))
        });
        Value::object(members).to_pretty()
    }

    /// The keys about voters, snapshots, dense faults and power losses are left out where they have their defaults, so
    /// that versions without these keys read the file.
    fn members(&self) -> Vec<(&'static str, Value)> {
        let settings = settings(&self.settings).with_members(self.snapshots.members());
        let faults = Value::object(self.faults.iter().map(|(kind, &on)| (kind.name(), strength(on))));
        let mut members = vec![
            ("about", Value::text(&*self.about)),
            ("version", Value::number(1)),
            ("seed", Value::number(self.seed)),
            ("voters", Value::number(self.voters.into())),
            ("observers", Value::number(self.observers.into())),
        ];
        members.extend(self.quorum.member());
        members.extend(self.regions_member());
        members.push(("settings", settings.with_members(self.quorum.settings())));
        members.extend(self.node_settings.member());
        members.extend([
            ("workload", Value::list(self.workload.iter().map(work).chain(self.operator.map(OperatorKeys::to_value)))),
            ("faults", faults.with_members(self.dense.members())),
            ("datagram", truth(self.datagram)),
            ("shuffle_ties", truth(self.shuffle_ties)),
            ("steps", Value::list(self.steps.iter().map(step))),
            ("duration", duration(self.duration)),
        ]);
        if !self.cores.is_empty() {
            members.push(("core", cores(self)));
        }
        members.extend((!self.roles.is_empty()).then(|| ("roles", roles::to_value(&self.roles))));
        members.extend(self.until.as_ref().map(|until| ("until", condition(until))));
        if !self.plants.is_empty() {
            members.push(("plant", Value::list(self.plants.each().map(|plant| Value::text(plant.name())))));
        }
        members.extend([
            ("beyond_budget", truth(self.beyond_budget)),
            ("waive", Value::list(self.waive.iter().map(|name| Value::text(&**name)))),
            ("expect", expect(&self.expect)),
            ("covers_within", Value::number(self.covers_within)),
        ]);
        members.extend(self.given_outage_threshold.map(|threshold| ("outage_threshold", duration(threshold))));
        members.extend(self.data_bytes_max.map(|most| ("data_bytes_max", Value::number(most))));
        members.extend(self.strict.then(|| ("strict", truth(true))));
        if self.power_loss != PowerLoss::default() {
            members.push(("power_loss", Value::text(self.power_loss.name())));
        }
        members.extend(self.upgrade.as_ref().map(|upgrade| ("upgrade", upgrade.to_value())));
        members.extend((!self.branches.is_empty()).then(|| ("branches", self.branches.to_value())));
        members.extend([
            ("decisions", write_decisions(&self.decisions)),
            ("otherwise", Value::text(keys::word_for(OTHERWISE, &self.otherwise))),
        ]);
        members
    }
}

/// The one core of all nodes, or that of each which has another than ours.
fn cores(plan: &Plan) -> Value {
    match plan.common_core() {
        Some(core) => Value::text(core),
        None => {
            let names: Vec<String> = plan.cores.keys().map(u32::to_string).collect();
            let of = names.iter().map(String::as_str).zip(plan.cores.values().map(|core| Value::text(&**core)));
            Value::object(of)
        }
    }
}

fn settings(settings: &Settings) -> Value {
    Value::object(settings.listed().map(|setting| {
        let (least, most) = (setting.read)(settings);
        let value = match setting.unit {
            Unit::Duration | Unit::Bandwidth => Value::text(setting.show_one(least)),
            Unit::Span => Value::list([least, most].map(|nanos| Value::text(setting.show_one(nanos)))),
            Unit::Bytes | Unit::PartsPerMillion | Unit::Count => Value::number(least),
        };
        (setting.name, value)
    }))
}

fn work(work: &Work) -> Value {
    let mut members = vec![("clients", Value::number(work.clients.into())), ("kind", Value::text(work.kind.name()))];
    members.extend(work.operations.map(|operations| ("operations", Value::number(operations))));
    members.extend(work.rate.map(|rate| ("rate", Value::text(show_rate(rate)))));
    members.push(("value_bytes", Value::number(work.value_bytes as u64)));
    members.push(("reads", Value::text(keys::word_for(keys::READS, &work.reads))));
    members.push(("acks", Value::text(keys::word_for(keys::ACKS, &work.acks))));
    Value::object(members)
}

fn step(step: &Step) -> Value {
    let mut members = Vec::new();
    members.extend(step.trigger.at.map(|at| ("at", duration(at))));
    members.extend(step.trigger.after.map(|after| ("after", duration(after))));
    members.extend(step.trigger.when.as_ref().map(|when| ("when", condition(when))));
    members.extend(step.leader_of.as_ref().map(|partition| ("leader_of", Value::text(&**partition))));
    if !step.bind.is_empty() {
        members.push(("let", Value::object(step.bind.iter().map(|(name, of)| (name.as_str(), target(of))))));
    }
    if !step.actions.is_empty() || step.bind.is_empty() {
        members.push(("do", Value::list(step.actions.iter().map(action))));
    }
    Value::object(members)
}

pub(crate) fn condition(condition: &Condition) -> Value {
    let mut members = Vec::new();
    let number = |number: Option<u64>| number.map(Value::number);
    members.extend(number(condition.high_watermark_over).map(|value| ("high_watermark_over", value)));
    members.extend(number(condition.high_watermark_gains).map(|value| ("high_watermark_gains", value)));
    members.extend(number(condition.high_watermark_times).map(|value| ("high_watermark_times", value)));
    members.extend(condition.high_watermark_ahead_of.as_ref().map(|of| ("high_watermark_ahead_of", target(of))));
    members.extend(number(condition.log_start_over).map(|value| ("log_start_over", value)));
    members.extend(condition.log_start_ahead_of.as_ref().map(|of| ("log_start_ahead_of", target(of))));
    members.extend(number(condition.acknowledged).map(|value| ("acknowledged", value)));
    members.extend(number(condition.voters).map(|value| ("voters", value)));
    members.extend(condition.leader.as_ref().map(|is| ("leader", leader(is))));
    members.extend(condition.elapsed.map(|elapsed| ("elapsed", duration(elapsed))));
    match &condition.on {
        WatermarkScope::Any => {}
        WatermarkScope::All => members.push(("on", Value::text("all"))),
        WatermarkScope::Majority => members.push(("on", Value::text("majority"))),
        WatermarkScope::Target(of) => members.push(("on", target(of))),
    }
    members.extend(condition.at_most.map(|at_most| ("at_most", duration(at_most))));
    Value::object(members)
}

fn leader(leader: &LeaderIs) -> Value {
    match leader {
        LeaderIs::Agreed => Value::text("agreed"),
        LeaderIs::One(of) => target(of),
        LeaderIs::Not(of) => Value::object([("not", target(of))]),
    }
}

fn target(of: &Target) -> Value {
    match of {
        Target::Leader => Value::text("leader"),
        Target::Voters => Value::text("voters"),
        Target::Followers => Value::text("followers"),
        Target::Observers => Value::text("observers"),
        Target::All => Value::text("all"),
        Target::Rest => Value::text("rest"),
        Target::Majority => Value::text("majority"),
        Target::Id(id) => Value::number((*id).into()),
        Target::Name(name) => Value::text(&**name),
        Target::List(targets) => Value::list(targets.iter().map(target)),
        Target::Any(of) => Value::object([("any", target(of))]),
        Target::RegionOf(of) => Value::object([("region_of", target(of))]),
        Target::Clients(numbers) if numbers.is_empty() => Value::text("clients"),
        Target::Clients(numbers) => {
            Value::object([("clients", Value::list(numbers.iter().map(|&number| Value::number(number.into()))))])
        }
    }
}

pub(crate) fn action(of: &Action) -> Value {
    let request = |name, value| {
        let refused = of.refused().map(|code| ("refused", Value::text(keys::word_for(keys::REFUSALS, &code))));
        Value::object([(name, value)]).with_members(refused)
    };
    let pairs = |pairs: &[(Target, Target)]| {
        Value::list(pairs.iter().map(|(from, to)| Value::list([target(from), target(to)])))
    };
    match of {
        Action::Crash(of) => Value::object([("crash", target(of))]),
        Action::Kill(of) => Value::object([("kill", target(of))]),
        Action::Shutdown { target: of, within } => {
            Value::object([("shutdown", target(of)), ("within", duration(*within))])
        }
        Action::Pause { target: of, lasting } => {
            let lasting = lasting.map(|lasting| ("lasting", duration(lasting)));
            Value::object(std::iter::once(("pause", target(of))).chain(lasting))
        }
        Action::Restart(of) => Value::object([("restart", target(of))]),
        Action::Wipe(of) => Value::object([("wipe", target(of))]),
        Action::Rot(of) => Value::object([("rot", target(of))]),
        Action::Resign(of) => Value::object([("resign", target(of))]),
        Action::Isolate(of) => Value::object([("isolate", target(of))]),
        Action::Partition(groups) => Value::object([("partition", Value::list(groups.iter().map(target)))]),
        Action::ConnectOnly(groups) => Value::object([("connect_only", Value::list(groups.iter().map(target)))]),
        Action::Cut(cut) => Value::object([("cut", pairs(cut))]),
        Action::CutOneWay(cut) => Value::object([("cut_one_way", pairs(cut))]),
        Action::Impair { impairment, nodes } => {
            let name = (impairment.kind.name(), target(nodes));
            Value::object(std::iter::once(name).chain(impairment.options()))
        }
        Action::ImpairLinks { impairment, links } => {
            let name = (impairment.kind.name(), pairs(links));
            Value::object(std::iter::once(name).chain(impairment.options()))
        }
        Action::Heal => Value::text("heal"),
        Action::HealNodes(of) => Value::object([("heal", target(of))]),
        Action::HealLinks(links) => Value::object([("heal", pairs(links))]),
        Action::AddVoter { nodes, .. } => request("add_voter", target(nodes)),
        Action::RemoveVoter { nodes, .. } => request("remove_voter", target(nodes)),
        Action::UpgradeQuorum { refused: None } => Value::text("upgrade"),
        Action::UpgradeQuorum { .. } => request("upgrade", Value::number(1)),
        Action::Reformat { nodes, format, controllers } => {
            let with = Value::text(keys::word_for(keys::FORMATS, format));
            let controllers = controllers.as_ref().map(|nodes| ("controllers", target(nodes)));
            Value::object([("reformat", target(nodes)), ("with", with)]).with_members(controllers)
        }
        Action::Move { nodes, to } => {
            Value::object([("move", target(nodes))]).with_members(to.as_ref().map(|to| ("to", target(to))))
        }
        Action::Advertise { nodes, address } => Value::object([
            ("advertise", target(nodes)),
            ("as", Value::text(keys::word_for(keys::ADVERTISED, address))),
        ]),
        Action::OneOf(actions) => Value::object([("one_of", Value::list(actions.iter().map(action)))]),
        Action::Timed { action: of, during, lasting } => {
            let during = during.as_ref().map(|moment| ("during", moment.to_value()));
            let lasting = lasting.map(|lasting| ("lasting", duration(lasting)));
            action(of).with_members(during.into_iter().chain(lasting))
        }
    }
}

fn expect(expect: &Expect) -> Value {
    let mut members = Vec::new();
    members.extend(expect.leader_changes.map(|(least, most)| {
        let most = (most != u64::MAX).then(|| ("at_most", Value::number(most)));
        let bounds = std::iter::once(("at_least", Value::number(least))).chain(most);
        ("leader_changes", Value::object(bounds))
    }));
    members.extend(expect.longest_outage.map(|limit| ("longest_outage", duration(limit))));
    members.extend(expect.violates.as_ref().map(|property| ("violates", Value::text(&**property))));
    members.extend(expect.within_seeds.map(|seeds| ("within_seeds", Value::number(seeds))));
    Value::object(members)
}

fn duration(duration: Duration) -> Value {
    Value::text(show_duration(duration))
}

fn strength(on: u8) -> Value {
    Value::text(STRENGTHS[usize::from(on) - 1])
}

fn truth(truth: bool) -> Value {
    Value::new(Shape::Truth(truth))
}
