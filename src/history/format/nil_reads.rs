//! A note about reads of nil that may show a lost write.
//!
//! In EDN and JSON, a read of nil proves nothing unless `--nil-read` says so, because clients return nil for several reasons. So
//! `check` cannot notice that an acknowledged value is gone, and says which flag changes that.

use std::collections::BTreeMap;

use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, OPEN};

/// The note, if such a read began after a write to its key was acknowledged. `reads` are the keys of the reads of nil, with their
/// calls. Where nil is also written, a read of nil is nothing special.
pub fn note(entries: &[Entry], reads: &[(Name, u32)]) -> Option<String> {
    if reads.is_empty() {
        return None;
    }
    let mut written: BTreeMap<Name, u32> = BTreeMap::new();
    for entry in entries {
        let value = match entry.action {
            Action::Write | Action::Append => entry.a,
            Action::Cas => entry.b,
            _ => continue,
        };
        if value == NIL {
            return None;
        }
        if entry.ret != OPEN {
            let first = written.entry(entry.key).or_insert(entry.ret);
            *first = entry.ret.min(*first);
        }
    }
    let is_late = |(key, call): &&(Name, u32)| written.get(key).is_some_and(|acknowledged| acknowledged < call);
    let reads = match reads.iter().filter(is_late).count() {
        0 => return None,
        1 => "a read returned nil after a write to its key was acknowledged, which".to_owned(),
        count => format!("{count} reads returned nil after a write to their key was acknowledged, which"),
    };
    Some(format!("{reads} proves nothing here; if nil means that there is no value, --nil-read observes says so"))
}
