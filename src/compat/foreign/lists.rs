//! The shipped lists of known findings as a text for each version, in the form that the released commits read.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value;

use crate::campaign::known::versions::Versions;
use crate::foreign::lists::{self, ShippedList, Version};

/// The known findings of a core: path and text of the list for its version, `4.3` for 4.3.1 unless there is one for
/// 4.3.1 alone. A version that is newer than all lists gets the newest.
pub fn known(core: &str) -> Option<(&'static str, &'static str)> {
    lists::of_core(core).map(path_and_text)
}

/// The known findings of all versions of a core that comes with kraftbed: path and text of each list.
pub fn known_of_all(name: &str) -> Vec<(&'static str, &'static str)> {
    lists::of_all_versions(name).map(path_and_text).collect()
}

fn path_and_text(list: &'static ShippedList) -> (&'static str, &'static str) {
    static TEXTS: LazyLock<BTreeMap<&str, String>> = LazyLock::new(|| {
        let json = |list: &ShippedList| list.core.as_ref().map_or_else(|| whole(list), |core| of_core(list, core));
        lists::SHIPPED.iter().map(|list| (list.path.as_str(), format!("{:#}\n", json(list)))).collect()
    });
    (&list.path, &TEXTS[list.path.as_str()])
}

fn of_core(list: &ShippedList, core: &str) -> Value {
    let mut all = whole(list);
    keep(&mut all["findings"], lists::version(core));
    if let Some(included) = all["include"].as_str().and_then(lists::of_core) {
        let mut more = of_core(included, core);
        if let (Some(own), Some(more)) = (all["findings"].as_array_mut(), more["findings"].as_array_mut()) {
            own.append(more);
        }
    }
    serde_json::json!({ "about": all["about"], "core": core, "findings": all["findings"] })
}

/// The file of a list, with the old symptoms in their findings.
fn whole(list: &ShippedList) -> Value {
    let parse = |text| serde_json::from_str::<Value>(text).expect("invariant: the shipped lists are JSON");
    let mut all = parse(list.text);
    let core = all.as_object_mut().and_then(|keys| keys.remove("old_symptoms_of"));
    let symptoms = core.and_then(|core| lists::old_symptoms(core.as_str()?)).map(parse).unwrap_or_default();
    for finding in all["findings"].as_array_mut().into_iter().flatten() {
        finding.as_object_mut().and_then(|keys| keys.remove("cure_effect"));
        if let Some(old) = finding["name"].as_str().and_then(|name| symptoms.get(name)) {
            finding["violations"] = old.clone();
        }
    }
    all
}

/// Leaves the findings or violations that hold for a version, without their key `versions`.
fn keep(entries: &mut Value, version: Option<Version>) {
    entries.as_array_mut().expect("invariant: the shipped lists are valid").retain_mut(|entry| {
        entry.get_mut("violations").into_iter().for_each(|violations| keep(violations, version));
        let versions = entry.as_object_mut().and_then(|entry| entry.remove("versions"));
        versions.is_none_or(|versions| Versions::try_from(versions).is_ok_and(|it| it.contain(version)))
    });
}
