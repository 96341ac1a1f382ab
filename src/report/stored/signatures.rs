//! The signatures that earlier commits have given to failures.

use crate::check::{CORE, Details, Fact, Facts, NEVER_PANICS, ORIGIN};
use crate::report::stored::messages;
use crate::text::stack::Crash;

/// Whether an earlier commit gives this signature to a failure. The results of commit 72ca10b and earlier have the signature of a
/// check for crashes, too, and those of commit 50809fa have no details.
pub(in crate::report) fn is_earlier_signature(
    signature: &str,
    property: &str,
    details: Option<&Details>,
    message: &str,
) -> bool {
    match details {
        Some(details) => signature == details.signature_by_check(property),
        None => signature == messages::signature_of(property, message),
    }
}

/// The violation as a commit without the fact [`ORIGIN`] has stored it; `None` if it lacks that fact.
pub(in crate::report) fn without_origin(details: &Details) -> Option<Details> {
    details.facts.get(ORIGIN)?;
    Some(Details { kind: details.kind.clone(), facts: details.facts.clone().without(ORIGIN) })
}

/// The properties and violations by which earlier commits may have reported this crash or endless loop: as the end of the
/// core's process, or as a panic.
pub(in crate::report) fn earlier_reports(details: &Details) -> Vec<(&'static str, Details)> {
    let Some(words) = details.crash().map(|text| Crash::parse(text).words) else { return Vec::new() };
    let with = |kind: &str, name, text| Details {
        kind: kind.to_owned(),
        facts: Facts::default().with(name, Some(Fact::Text(text))),
    };
    // The Go kit has named the node.
    let ends = ["", "node 0: "].map(|node| format!("the core has ended with {node}{words}"));
    let ends = ends.map(|trouble| (CORE, with("core_ended", "trouble", trouble)));
    let panic = (details.kind == "task_spins").then(|| (NEVER_PANICS, with("panicked", "panic", words.to_owned())));
    ends.into_iter().chain(panic).collect()
}
