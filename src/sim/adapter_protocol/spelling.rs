//! Warnings for misspelt names in the answers of a core.
//!
//! The protocol ignores an unknown feature or promise, and allows any kind of label. So a typing error would switch checks off in
//! silence.

use strsim::osa_distance;

/// The warning for a name that is not known, but nearly so. `what` is the sort of name, such as `promise`.
pub(super) fn misspelt(what: &str, name: &str, known: &[&str]) -> Option<String> {
    if known.contains(&name) || name.len() > NAME_BYTES_MAX {
        return None;
    }
    let letters = |name: &str| name.to_lowercase().replace(['_', '-'], "");
    let (distance, near) = known.iter().map(|it| (osa_distance(&letters(name), &letters(it)), it)).min()?;
    (distance <= EDITS_MAX)
        .then(|| format!("the core's {what} {name:?} is unknown, so it is not checked; did you mean {near:?}?"))
}

/// With more, `read_request` would pass for a misspelt `vote_request`.
const EDITS_MAX: usize = 2;

/// No longer name is near a known one.
const NAME_BYTES_MAX: usize = 40;
