//! A plan written back as a scenario: the resolved one, in which every draw is explicit.
//!
//! It parses, and draws an equal plan with the same seed, which it pins. Defaults are written out too, so that a stored
//! result replays when a default changes.

use std::time::Duration;

use crate::scenario::decisions::write_decisions;
use crate::scenario::fault::STRENGTHS;
use crate::scenario::file_moment::FileMoment;
use crate::scenario::full_plan::LaterKeys;
use crate::scenario::json::{Shape, Value};
use crate::scenario::keys;
use crate::scenario::log_start::Comparisons;
use crate::scenario::plan::{Action, Condition, Expect, LeaderIs, Plan, Settings, Step, Target, WatermarkScope, Work};
use crate::scenario::scenario::{OTHERWISE, Scenario};
use crate::scenario::settings::{SETTINGS, Unit};
use crate::scenario::text::{show_duration, show_rate};
use crate::scenario::voter_step::VoterStep;

impl Plan {
    /// The resolved scenario.
    pub fn to_scenario_text(&self) -> String {
        LaterKeys::needed_by(self).after(self.members()).to_pretty()
    }

    /// The scenario without what a reader need not know: defaults are left out.
    pub fn to_short_text(&self) -> String {
        LaterKeys::needed_by(self).after(self.short_members()).to_pretty()
    }

    pub(super) fn short_members(&self) -> Vec<(&'static str, Value)> {
        let text = r#"{"about": "Every default.", "version": 1, "voters": 1, "workload": [{"clients": 1, "kind": "append", "rate": "1/s"}]}"#;
        let mut plain =
            Scenario::parse("defaults", text, &[]).expect("invariant: the text above is a scenario").draw(0, "");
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
        members
    }

    pub(super) fn members(&self) -> Vec<(&'static str, Value)> {
        let mut members = vec![
            ("about", Value::text(&*self.about)),
            ("version", Value::number(1)),
            ("seed", Value::number(self.seed)),
            ("voters", Value::number(self.voters.into())),
            ("observers", Value::number(self.observers.into())),
            ("settings", settings(&self.settings)),
            ("workload", Value::list(self.workload.iter().map(work))),
            ("faults", Value::object(self.faults.iter().map(|(kind, &on)| (kind.name(), strength(on))))),
            ("datagram", truth(self.datagram)),
            ("shuffle_ties", truth(self.shuffle_ties)),
            ("steps", Value::list(self.steps.iter().map(step))),
            ("duration", duration(self.duration)),
        ];
        if !self.cores.is_empty() {
            members.push(("core", cores(self)));
        }
        members.extend(self.until.as_ref().map(|until| ("until", condition(until))));
        if !self.quirks.is_empty() {
            members.push(("plant", Value::list(self.quirks.each().map(|plant| Value::text(plant.name())))));
        }
        members.extend([
            ("beyond_budget", truth(self.beyond_budget)),
            ("waive", Value::list(self.waive.iter().map(|name| Value::text(&**name)))),
            ("expect", expect(&self.expect)),
            ("covers_within", Value::number(self.covers_within)),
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
    Value::object(SETTINGS.iter().map(|setting| {
        let (least, most) = (setting.read)(settings);
        let value = match setting.unit {
            Unit::Duration => Value::text(setting.show_one(least)),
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
    let comparisons = Comparisons::of(condition);
    members.extend(comparisons.high_watermark_ahead_of.map(|of| ("high_watermark_ahead_of", target(of))));
    members.extend(number(comparisons.log_start_over).map(|value| ("log_start_over", value)));
    members.extend(comparisons.log_start_ahead_of.map(|of| ("log_start_ahead_of", target(of))));
    members.extend(number(comparisons.voters).map(|value| ("voters", value)));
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

pub(super) fn target(of: &Target) -> Value {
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
        Target::Clients(numbers) if numbers.is_empty() => Value::text("clients"),
        Target::Clients(numbers) => {
            Value::object([("clients", Value::list(numbers.iter().map(|&number| Value::number(number.into()))))])
        }
    }
}

pub(crate) fn action(of: &Action) -> Value {
    if let Some(step) = VoterStep::of(of) {
        return step.to_value();
    }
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
        Action::OneOf(actions) => Value::object([("one_of", Value::list(actions.iter().map(action)))]),
        Action::Timed { action: of, during, lasting } => {
            let (of, during) = match FileMoment::of(of) {
                Some((of, moment)) => (of, Some(moment.to_value())),
                None => (&**of, during.map(|moment| Value::text(keys::word_for(keys::MOMENTS, &moment)))),
            };
            let during = during.map(|moment| ("during", moment));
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
