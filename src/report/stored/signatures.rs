//! The signatures that earlier commits have given to failures.

use crate::check::{Details, ORIGIN};
use crate::report::stored::messages;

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
