//! A scenario as a file for any core and any seed.

use crate::scenario::core_settings::{CoreSetting, settings_of};
use crate::scenario::drawn::Plan;
use crate::scenario::json::{Shape, Value};
use crate::scenario::kept::Kept;

/// The file of a plan. The settings of its core become `core_settings`.
pub(super) fn of_plan(plan: &Plan) -> Value {
    let value = |setting| match setting {
        CoreSetting::Switch(is_on) => Value::new(Shape::Truth(is_on)),
        CoreSetting::Number(number) => Value::number(number),
    };
    let settings = plan.cores.values().take(1).flat_map(|core| settings_of(core)).map(|(name, it)| (name, value(it)));
    let file = Value::parse(&plan.to_short_text()).expect("invariant: a plan is written as JSON");
    with_object(portable(file), "core_settings", Value::object(settings))
}

/// The original scenario, with its ranges. The keys that flags can set are those of the plan that failed.
pub(super) fn of_original(mut original: Value, failed: &Plan) -> Value {
    let mut drawn = of_plan(failed);
    for key in ["waive", "strict", "power_loss"] {
        original.take(key);
        original = original.with_members(drawn.take(key).map(|value| (key, value)));
    }
    if let Some(is_drawn) = failed.dense.drawn_settings {
        let mut faults = original.take("faults").unwrap_or_else(|| Value::object([]));
        faults.take("drawn_settings");
        let faults = faults.with_members([("drawn_settings", Value::new(Shape::Truth(is_drawn)))]);
        original = with_object(original, "faults", faults);
    }
    portable(original)
}

/// The text of a file, which begins with its purpose and its measurement.
pub(super) fn text(mut file: Value, about: &str, kept: &Kept) -> String {
    file.take("about");
    let Shape::Object(members) = &file.shape else { unreachable!("a scenario is an object") };
    let head = Value::object([("about", Value::text(about)), ("kept", kept.to_value())]);
    head.with_members(members.iter().map(|member| (&*member.name, member.value.clone()))).to_pretty()
}

fn portable(mut file: Value) -> Value {
    for key in [
        "seed",
        "branches",
        "decisions",
        "otherwise",
        "core",
        "plant",
        "kept",
        "weight",
        "main_fault",
        "needs_pre_vote",
        "covers_within",
        "$schema",
    ] {
        file.take(key);
    }
    for (key, inner) in [("expect", "violates"), ("expect", "within_seeds"), ("upgrade", "to")] {
        let Some(mut object) = file.take(key) else { continue };
        object.take(inner);
        file = with_object(file, key, object);
    }
    file
}

/// Leaves out an empty object.
fn with_object(file: Value, key: &str, object: Value) -> Value {
    file.with_members((object.shape != Shape::Object(Vec::new())).then_some((key, object)))
}
