//! The order of the outputs that describe other outputs. Out of order, they would make the judge blame a core for its adapter.

use crate::sim::foreign::core::Rule;
use crate::sim::foreign::features::FeatureOutput;
use crate::sim::foreign::host::Breach;
use crate::sim::foreign::messages::Output;
use crate::sim::foreign::reply::AnyOutput;

/// Checks the outputs of one answer. A core with labels has one for every message.
pub(super) fn check(outputs: &[AnyOutput], has_labels: bool) -> Result<(), Breach> {
    let broken = |what: String| Err((Rule::ReferencesExist, what));
    let mut unsynced: Vec<&str> = Vec::new();
    let mut label: Option<&str> = None;
    for output in outputs {
        match (output, label) {
            (AnyOutput::Feature(FeatureOutput::Log { .. }), _) => {}
            (AnyOutput::Basic(Output::Send { .. }), Some(_)) => label = None,
            (_, Some(_)) => break,
            (AnyOutput::Basic(Output::Send { dest, .. }), None) if has_labels => {
                return broken(format!(
                    "a `send` to node {dest} has no `label` before it, but `features` lists `labels`"
                ));
            }
            (AnyOutput::Feature(FeatureOutput::Label(next)), None) => label = Some(&next.kind),
            (
                AnyOutput::Basic(
                    Output::Write { file, .. } | Output::Truncate { file, .. } | Output::Rename { to: file, .. },
                ),
                None,
            ) => {
                unsynced.push(file.as_str());
            }
            (AnyOutput::Basic(Output::Sync { file }), None) => unsynced.retain(|changed| *changed != file.as_str()),
            (AnyOutput::Feature(FeatureOutput::Stored(stored)), None) => {
                if let Some(file) = stored.file.as_deref().filter(|file| !unsynced.contains(file)) {
                    return broken(format!(
                        "`stored` names the file {file:?}, but this answer has not changed it since its last `sync`; \
                         expected `write`, `truncate` or `rename`, then `stored`, then `sync`"
                    ));
                }
            }
            _ => {}
        }
    }
    label.map_or(Ok(()), |kind| broken(format!("a `label` of the kind {kind:?} has no `send` directly behind it")))
}
