//! The parts of `hello_ok` that belong to features: the settings that seeds draw for a core, its promises, limits and cures.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::check::Evidence;
use crate::check::core_step::Limits;
use crate::digest::Digest;
use crate::prng::Prng;
use crate::scenario::core_settings::{CoreSetting, NUMBER_MAX, TIMES, is_switch};
use crate::scenario::drawn::Plan;
use crate::scenario::script::Action;
use crate::sim::adapter_protocol::assertions::DeclaredAssertions;
use crate::sim::adapter_protocol::deployed::{self, Deployed};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::habits::DeclaredHabits;
use crate::sim::adapter_protocol::rare_pauses;
use crate::sim::adapter_protocol::spelling::misspelt;
use crate::sim::adapter_protocol::workload::{DeclaredWorkload, DrawnWorkload, WEIGHT_SPREAD};
use crate::sort::map_of;
use crate::text::plain;

/// The features of a core, with their declarations.
#[derive(Clone, Debug, Default)]
pub(crate) struct Declared {
    pub features: Vec<Feature>,
    settings: BTreeMap<String, Draw>,
    pub(super) deployed: Deployed,
    /// The election timeout, if the core cannot take that of the scenario.
    pub(super) election_timeout_ms: Option<u64>,
    /// Each promise, with the switches that it needs.
    promises: Vec<(Promise, Vec<String>)>,
    pub(super) habits: DeclaredHabits,
    limits: BTreeMap<String, Limit>,
    pub cures: DeclaredCures,
    /// The most runs that one of its processes should have at once.
    pub worlds: Option<u64>,
    workload: Option<DeclaredWorkload>,
    pub(crate) assertions: DeclaredAssertions,
    /// A warning for each misspelt feature, promise or limit.
    pub(super) warnings: Vec<String>,
}

/// How a seed draws the value of a setting.
#[derive(Clone, Copy, Debug)]
pub(super) enum Draw {
    /// From the least to the largest value.
    Between([CoreSetting; 2]),
    /// The weight of an operation: a multiple of this one, or 0 in every fourth run.
    Weight(u64),
    RarePauses,
}

#[derive(Clone, Debug)]
enum Limit {
    Fixed(u64),
    /// The value of the setting with this name.
    Setting(String),
}

/// The adapter's switches for known findings, as far as they are special.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct DeclaredCures {
    /// These change nothing in a run until they prevent a violation, and then report it.
    pub reporting: Vec<String>,
    /// These cannot work with this build of the core, each for its reason.
    pub unfit: BTreeMap<String, String>,
}

/// A behaviour that Raft does not demand, and that the judge demands of a core that promises it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Promise {
    CalmAnswers,
    PromptHandover,
    HarmlessIsolation,
    LeaderStepsDown,
    DatagramReads,
    ConfirmedReads,
    PromptReads,
    CaughtUpSuccessor,
    HandoverGivesUp,
    AppliesBeforeCampaign,
    AdoptsEpochs,
    ProvedCommits,
    SlowDisks,
    HarmlessRemoval,
}

impl Promise {
    pub(crate) const ALL: [Promise; 14] = [
        Promise::CalmAnswers,
        Promise::PromptHandover,
        Promise::HarmlessIsolation,
        Promise::LeaderStepsDown,
        Promise::DatagramReads,
        Promise::ConfirmedReads,
        Promise::PromptReads,
        Promise::CaughtUpSuccessor,
        Promise::HandoverGivesUp,
        Promise::AppliesBeforeCampaign,
        Promise::AdoptsEpochs,
        Promise::ProvedCommits,
        Promise::SlowDisks,
        Promise::HarmlessRemoval,
    ];

    /// Its name in `promises`.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Promise::CalmAnswers => "calm_answers",
            Promise::PromptHandover => "prompt_handover",
            Promise::HarmlessIsolation => "harmless_isolation",
            Promise::LeaderStepsDown => "leader_steps_down",
            Promise::DatagramReads => "datagram_reads",
            Promise::ConfirmedReads => "confirmed_reads",
            Promise::PromptReads => "prompt_reads",
            Promise::CaughtUpSuccessor => "caught_up_successor",
            Promise::HandoverGivesUp => "handover_gives_up",
            Promise::AppliesBeforeCampaign => "applies_before_campaign",
            Promise::AdoptsEpochs => "adopts_epochs",
            Promise::ProvedCommits => "proved_commits",
            Promise::SlowDisks => "slow_disks",
            Promise::HarmlessRemoval => "harmless_removal",
        }
    }

    /// The evidence that lets a property of its own judge a core. The other promises add checks to properties that judge it anyway.
    pub(crate) fn evidence(self) -> Evidence {
        match self {
            Promise::PromptHandover => Evidence::HANDOVER,
            Promise::HarmlessIsolation => Evidence::ISOLATION,
            Promise::LeaderStepsDown => Evidence::STEP_DOWN,
            Promise::ConfirmedReads => Evidence::CONFIRMED_READS,
            Promise::CalmAnswers
            | Promise::DatagramReads
            | Promise::PromptReads
            | Promise::CaughtUpSuccessor
            | Promise::HandoverGivesUp
            | Promise::AppliesBeforeCampaign
            | Promise::AdoptsEpochs
            | Promise::ProvedCommits
            | Promise::SlowDisks
            | Promise::HarmlessRemoval => Evidence::NONE,
        }
    }
}

impl Declared {
    /// Reads an answer to `hello`. Further fields have always been allowed there, so a field counts only beside its feature.
    pub(crate) fn parse(greeting: &[u8]) -> Result<Declared, String> {
        let features = Feature::listed_in(greeting);
        let greeting: Value = serde_json::from_slice(greeting).unwrap_or_default();
        let fields = |feature: Feature| match &greeting[0][feature.name()] {
            _ if !features.contains(&feature) => Ok(serde_json::Map::new()),
            Value::Object(fields) => Ok(fields.clone()),
            found => {
                Err(format!("`{0}` is {found}, expected an object, because `features` lists `{0}`", feature.name()))
            }
        };
        let mut settings = fields(Feature::Settings)?;
        let election_timeout_ms =
            settings.remove("election_timeout_ms").map(|ends| constant_timeout(&ends)).transpose()?;
        let settings = settings.into_iter().map(|(name, ends)| Ok((name.clone(), Draw::Between(range(&name, &ends)?))));
        let mut settings: BTreeMap<_, _> = settings.collect::<Result<_, String>>()?;
        let workload: DeclaredWorkload = typed(Feature::Workload, fields(Feature::Workload)?)?;
        let workload = features.contains(&Feature::Workload).then_some(workload);
        let mut of_features = workload.as_ref().map_or(Ok(Vec::new()), |it| it.settings(&features))?;
        of_features
            .extend(features.contains(&Feature::RarePauses).then(|| (rare_pauses::SETTING.into(), Draw::RarePauses)));
        of_features.into_iter().for_each(|(name, draw)| _ = settings.entry(name).or_insert(draw));
        let known = Vec::from_iter(Feature::ALL.iter().map(|feature| feature.name()));
        let listed = greeting[0]["features"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let mut warnings = Vec::from_iter(listed.filter_map(|name| misspelt("feature", name, &known)));
        warnings.extend(greeting[0]["warning"].as_str().map(plain::line));
        let unlisted = WITH_FIELDS.into_iter().filter(|it| !features.contains(it));
        for name in unlisted.map(Feature::name).filter(|name| greeting[0][name].is_object()) {
            warnings.push(format!("`hello_ok` has `{name}`, which is ignored unless `features` lists \"{name}\""));
        }
        let mut promises = Vec::new();
        for (name, switches) in fields(Feature::Promises)? {
            let switches: Vec<String> = serde_json::from_value(switches.clone()).map_err(|_| {
                format!("the promise `{name}` has {switches}, expected a list of the flags that it needs")
            })?;
            warnings.extend(misspelt("promise", &name, &Promise::ALL.map(Promise::name)));
            for flag in switches.iter().filter(|flag| !settings.contains_key(*flag)) {
                warnings
                    .push(format!("the promise `{name}` needs the flag `{flag}`, which `settings` does not declare"));
            }
            // A later version may know more promises.
            promises.extend(Promise::ALL.into_iter().find(|it| it.name() == name).map(|promise| (promise, switches)));
        }
        let habits =
            DeclaredHabits::parse(fields(Feature::Habits)?, |flag| settings.contains_key(flag), &mut warnings)?;
        let mut limits = BTreeMap::new();
        for (name, value) in fields(Feature::Limits)? {
            warnings.extend(misspelt("limit", &name, &LIMITS));
            limits.insert(name.clone(), limit(&name, &value, &settings)?);
        }
        let deployed = Deployed::parse(fields(Feature::Deployed)?)?;
        let cures = typed(Feature::Cures, fields(Feature::Cures)?)?;
        let assertions = typed(Feature::Assertions, fields(Feature::Assertions)?)?;
        Ok(Declared {
            features,
            settings,
            deployed,
            election_timeout_ms,
            promises,
            habits,
            limits,
            cures,
            worlds: greeting[0]["worlds"].as_u64().filter(|worlds| *worlds > 0),
            workload,
            assertions,
            warnings,
        })
    }

    /// The value of each declared setting in a run, unless the text of the core gives it one. A scenario that expects a certain
    /// leader relies on pre-vote and the like, so there the switches are on that the promises need.
    pub(crate) fn draw(&self, plan: &Plan, core: &str) -> Vec<(String, CoreSetting)> {
        // Tight bounds follow from the promises, so three of four such runs have them all. But a removed voter has a higher epoch
        // only without pre-votes.
        let is_tight = plan.dense.tight_bounds
            && !plan.actions().any(Action::is_request)
            && Prng::new(plan.seed, Digest::of(b"promises")).chance(3, 4);
        let has_expectation = plan.until.is_some() || plan.expect.leader_changes.is_some() || is_tight;
        let is_needed = |name| has_expectation && self.promises.iter().any(|(_, switches)| switches.contains(name));
        let is_deployed = self.is_deployed(plan);
        let value = |name, draw: Draw| {
            if let Some(value) = deployed::unlisted(draw).filter(|_| is_deployed && !is_needed(name)) {
                return value;
            }
            let prng = &mut Prng::new(plan.seed, Digest::of(format!("setting {name}").as_bytes()));
            match draw {
                Draw::Between([CoreSetting::Number(least), CoreSetting::Number(most)]) => {
                    CoreSetting::Number(spread(prng, least, most))
                }
                Draw::Between(_) if is_needed(name) => CoreSetting::Switch(true),
                Draw::Between(switches) => switches[usize::from(prng.chance(1, 2))],
                Draw::Weight(_) if prng.chance(1, 4) => CoreSetting::Number(0),
                Draw::Weight(least) => CoreSetting::Number(least * spread(prng, 1, WEIGHT_SPREAD - 1)),
                Draw::RarePauses => CoreSetting::Number(rare_pauses::draw(prng, plan)),
            }
        };
        let mut values = map_of(self.settings.iter().map(|(name, draw)| (name, value(name, *draw))));
        if is_deployed {
            values.extend(self.deployed.settings.iter().map(|(name, value)| (name, *value)));
        }
        values.into_iter().map(|(name, value)| (name.clone(), CoreSetting::of(core, name).unwrap_or(value))).collect()
    }

    /// Whether this run gives the core the settings of a deployment.
    pub(crate) fn is_deployed(&self, plan: &Plan) -> bool {
        plan.dense.is_deployed() && self.features.contains(&Feature::Deployed)
    }

    /// The values of its limits in this run. A setting of 0 means no limit.
    pub(crate) fn limits(&self, plan: &Plan, core: &str) -> Limits {
        let [appends_in_flight, entries_per_append] = LIMITS.map(|name| match self.limits.get(name)? {
            Limit::Fixed(number) => Some(*number),
            Limit::Setting(setting) => match self.draw(plan, core).into_iter().find(|(name, _)| name == setting)? {
                (_, CoreSetting::Number(number @ 1..)) => Some(number),
                _ => None,
            },
        });
        Limits { appends_in_flight, entries_per_append }
    }

    /// Whether the seed decides this setting.
    pub(crate) fn has_range(&self, name: &str) -> bool {
        self.settings.get(name).is_some_and(|draw| !matches!(draw, Draw::Between([least, most]) if least == most))
    }

    /// Whether the value 0 of this setting makes a run simpler: it turns off the rare pauses, an operation of the
    /// workload, or something else that a core with a workload counts from 0, such as its own faults.
    pub(crate) fn can_be_turned_off(&self, name: &str) -> bool {
        match self.settings.get(name) {
            Some(Draw::Between([CoreSetting::Number(0), CoreSetting::Number(1..)])) => self.has_workload(),
            other => matches!(other, Some(Draw::Weight(_) | Draw::RarePauses)),
        }
    }

    pub(crate) fn has_workload(&self) -> bool {
        self.workload.is_some()
    }

    /// Its workload in this run, unless it has none or the run turns it off.
    pub(crate) fn drawn_workload(&self, plan: &Plan, core: &str) -> Option<DrawnWorkload> {
        self.workload.as_ref()?.with(&self.draw(plan, core))
    }

    /// The names of its settings, of the switches that its promises need, and of its special cures.
    pub(crate) fn setting_names(&self) -> Vec<&str> {
        let of_promises = self.promises.iter().flat_map(|(_, switches)| switches);
        let cures = self.cures.reporting.iter().chain(self.cures.unfit.keys());
        self.settings
            .keys()
            .chain(self.deployed.settings.keys())
            .chain(of_promises)
            .chain(cures)
            .map(String::as_str)
            .collect()
    }

    /// Whether the core makes this promise with some of its settings.
    pub(crate) fn may_promise(&self, promise: Promise) -> bool {
        self.promises.iter().any(|(made, _)| *made == promise)
    }

    /// Whether it makes this promise in this run.
    pub(crate) fn promises(&self, promise: Promise, plan: &Plan, core: &str) -> bool {
        let is_on = self.switches(plan, core);
        self.promises.iter().any(|(made, switches)| *made == promise && switches.iter().all(&is_on))
    }

    /// Tells whether a switch is on in this run.
    pub(super) fn switches(&self, plan: &Plan, core: &str) -> impl Fn(&String) -> bool {
        let drawn = self.draw(plan, core);
        move |switch| {
            let value = drawn.iter().find(|(name, _)| name == switch).map(|(_, value)| *value);
            value.or_else(|| CoreSetting::of(core, switch)) == Some(CoreSetting::Switch(true))
        }
    }
}

/// The field of a feature as a type.
fn typed<T: DeserializeOwned>(feature: Feature, fields: serde_json::Map<String, Value>) -> Result<T, String> {
    serde_json::from_value(fields.into()).map_err(|error| format!("`{}`: {error}", feature.name()))
}

fn constant_timeout(ends: &Value) -> Result<u64, String> {
    match serde_json::from_value::<[u64; 2]>(ends.clone()) {
        Ok([least, most]) if least == most && least > 0 => Ok(least),
        _ => Err(format!(
            "the setting `election_timeout_ms` is {ends}, expected [N,N] with the core's shortest election timeout"
        )),
    }
}

fn range(name: &str, ends: &Value) -> Result<[CoreSetting; 2], String> {
    let is_reserved = TIMES.contains(&name) || Feature::SWITCHES.iter().any(|feature| feature.name() == name);
    if !is_switch(name) || is_reserved {
        return Err(format!(
            "a setting is called {name:?}, expected small letters, digits and _, and no name of the protocol"
        ));
    }
    let switches = serde_json::from_value(ends.clone()).ok().map(|ends: [bool; 2]| ends.map(CoreSetting::Switch));
    let numbers = serde_json::from_value(ends.clone()).ok();
    let numbers = numbers.filter(|[least, most]: &[u64; 2]| least <= most && *most <= NUMBER_MAX);
    switches.or(numbers.map(|ends| ends.map(CoreSetting::Number))).ok_or_else(|| {
        format!("the setting `{name}` is {ends}, expected [false,true] or [LEAST,MOST] with whole numbers")
    })
}

fn limit(name: &str, value: &Value, settings: &BTreeMap<String, Draw>) -> Result<Limit, String> {
    let setting = value
        .as_str()
        .filter(|setting| matches!(settings.get(*setting), Some(Draw::Between([CoreSetting::Number(_), _]))));
    let fixed = value.as_u64().filter(|number| *number > 0).map(Limit::Fixed);
    fixed.or(setting.map(str::to_owned).map(Limit::Setting)).ok_or_else(|| {
        format!("the limit `{name}` is {value}, expected a number from 1 on, or the name of a number in `settings`")
    })
}

/// A number of the range, with each order of magnitude as likely as the others: small limits reach the rarest code.
fn spread(prng: &mut Prng, least: u64, most: u64) -> u64 {
    let bits = |number: u64| u64::from(u64::BITS - number.leading_zeros());
    let drawn = prng.range(bits(least)..bits(most) + 1);
    prng.range(((1 << drawn) / 2).max(least)..(1 << drawn).min(most + 1))
}

/// The features whose field is easily written without the feature.
const WITH_FIELDS: [Feature; 5] =
    [Feature::Settings, Feature::Promises, Feature::Habits, Feature::Limits, Feature::Deployed];

const LIMITS: [&str; 2] = ["appends_in_flight", "entries_per_append"];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    fn plan(keys: &str, seed: u64) -> Plan {
        let text = format!(r#"{{ {keys} "about": "A test.", "version": 1, "voters": 3, "duration": "1s" }}"#);
        Scenario::parse("test.json", &text, &[]).expect("a scenario").plan(seed, "test")
    }

    fn parse(fields: &str) -> Result<Declared, String> {
        Declared::parse(format!(r#"[{{"features":["settings","promises"],{fields}}}]"#).as_bytes())
    }

    #[test]
    fn seeds_reach_both_ends_of_a_wide_range() {
        let declared = parse(r#""settings":{"bytes":[0,1048576]},"promises":{}"#).expect("a declaration");
        let drawn = |seed| {
            if let CoreSetting::Number(bytes) = declared.draw(&plan("", seed), "")[0].1 { bytes } else { u64::MAX }
        };
        let all: Vec<u64> = (0..200).map(drawn).collect();
        assert_eq!((all.iter().min(), all.iter().max()), (Some(&0), Some(&1048576)));
        assert!(all.iter().filter(|bytes| **bytes < 128).count() > 50);
    }

    #[test]
    fn only_a_core_with_a_workload_has_counts_that_can_be_turned_off() {
        let settings = r#""settings":{"bursts":[0,15],"partitions":[1,3]},"promises":{}"#;
        assert!(!parse(settings).expect("a declaration").can_be_turned_off("bursts"));
        let workload = r#""features":["settings","workload"],"workload":{"operations":{"write":1}}"#;
        let declared = Declared::parse(format!("[{{{workload},{settings}}}]").as_bytes()).expect("a declaration");
        assert!(declared.can_be_turned_off("bursts") && !declared.can_be_turned_off("partitions"));
    }

    #[test]
    fn a_promise_holds_only_with_its_switches() {
        let fields = r#""settings":{"pre_vote":[false,true]},"promises":{"harmless_isolation":["pre_vote"]}"#;
        let declared = parse(fields).expect("a declaration");
        let runs = |keys, core| {
            (0..40).filter(|seed| declared.promises(Promise::HarmlessIsolation, &plan(keys, *seed), core)).count()
        };
        assert!((10..30).contains(&runs("", "mine")));
        assert_eq!((runs("", "mine +pre_vote"), runs("", "mine +pre_vote=false")), (40, 0));
        let expects = r#""expect": {"leader_changes": 0},"#;
        assert_eq!((runs(expects, "mine"), runs(expects, "mine +pre_vote=false")), (40, 0));
    }

    #[test]
    fn a_wrong_declaration_is_named() {
        for (fields, expected) in [
            (r#""promises":{}"#, "`settings` is null, expected an object"),
            (r#""settings":{"bytes":[9,1]},"promises":{}"#, "the setting `bytes` is [9,1]"),
            (r#""settings":{"fetch_timeout_ms":[1,2]},"promises":{}"#, "no name of the protocol"),
            (r#""settings":{"joins":[false,true]},"promises":{}"#, "no name of the protocol"),
            (r#""settings":{"election_timeout_ms":[150,300]},"promises":{}"#, "expected [N,N]"),
            (r#""settings":{},"promises":{"calm_answers":true}"#, "the promise `calm_answers` has true"),
        ] {
            let error = parse(fields).expect_err(fields);
            assert!(error.contains(expected), "{error}");
        }
    }

    #[test]
    fn a_limit_is_a_number_or_follows_a_setting() {
        let parse = |window: &str| {
            let fields = r#""features":["settings","limits"],"settings":{"window":[4,4],"flag":[false,true]}"#;
            let greeting =
                format!(r#"[{{{fields},"limits":{{"appends_in_flight":{window},"entries_per_append":9}}}}]"#);
            Declared::parse(greeting.as_bytes())
        };
        for (core, appends_in_flight) in [("mine", Some(4)), ("mine +window=7", Some(7)), ("mine +window=0", None)] {
            let limits = parse(r#""window""#).unwrap().limits(&plan("", 1), core);
            assert_eq!(limits, Limits { appends_in_flight, entries_per_append: Some(9) });
        }
        for wrong in ["0", "-1", r#""flag""#, r#""widow""#] {
            assert!(
                parse(wrong).unwrap_err().starts_with(&format!("the limit `appends_in_flight` is {wrong}, expected"))
            );
        }
    }

    #[test]
    fn fields_without_their_feature_are_ignored() {
        assert!(Declared::parse(br#"[{"settings":7,"promises":"none"}]"#).expect("a greeting").settings.is_empty());
    }

    #[test]
    fn a_promise_that_would_never_be_demanded_gets_a_warning() {
        let warnings = |features: &str, flags: &str| {
            let greeting = format!(r#"[{{"features":[{features}],"promises":{{"confirmed_reads":[{flags}]}}}}]"#);
            Declared::parse(greeting.as_bytes()).unwrap().warnings.join("\n")
        };
        assert_eq!(warnings(r#""promises""#, ""), "");
        assert_eq!(
            warnings("", ""),
            "`hello_ok` has `promises`, which is ignored unless `features` lists \"promises\""
        );
        assert!(
            warnings(r#""promises""#, r#""read_index""#).ends_with("`read_index`, which `settings` does not declare")
        );
    }
}
