//! The order of the outputs that describe other outputs. Out of order, they would make the judge blame a core for its adapter.

use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::core::Rule;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;

/// Checks the outputs of one answer. A core with labels has one for every message.
pub(crate) fn check(outputs: &[Output], has: impl Fn(Feature) -> bool) -> Result<(), Breach> {
    let broken = |what: String| Err((Rule::ReferencesExist, what));
    let mut unsynced: Vec<&str> = Vec::new();
    let mut label: Option<&str> = None;
    for output in outputs {
        match (output, label) {
            (Output::Log { .. }, _) => {}
            (Output::Send { .. }, Some(_)) => label = None,
            (_, Some(_)) => break,
            (Output::Send { dest, .. }, None) if has(Feature::Labels) => {
                return broken(format!(
                    "a `send` to node {dest} has no `label` before it, but `features` lists `labels`"
                ));
            }
            (Output::Label(next), None) => label = Some(&next.kind),
            (Output::Write { file, .. } | Output::Truncate { file, .. } | Output::Rename { to: file, .. }, None) => {
                unsynced.push(file.as_str());
            }
            (Output::Sync { file, .. } | Output::BeginSync { file: Some(file), .. }, None) => {
                unsynced.retain(|changed| *changed != file.as_str())
            }
            // A real store syncs before it returns to the adapter, which can describe the write only then.
            (Output::Stored(stored), None) if !has(Feature::Directories) => {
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
