//! A note about reads of nil that may show a lost write.
//!
//! In EDN and JSON, a read of nil proves nothing unless `--nil-read` says so, because clients return nil for several reasons. So
//! `check` cannot notice that an acknowledged value is gone, and says which flag changes that.

use std::collections::BTreeMap;

use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, OPEN};

/// The note, if such a read began after a write to its key was acknowledged. `reads` are the keys of the reads of nil, with their
/// calls.
pub fn note(entries: &[Entry], reads: &[(Name, u32)]) -> Option<String> {
    let written = (!reads.is_empty()).then(|| Written::of(entries))??;
    let reads = match reads.iter().filter(|read| written.is_before(**read)).count() {
        0 => return None,
        1 => "a read returned nil after a write to its key was acknowledged, which".to_owned(),
        count => format!("{count} reads returned nil after a write to their key was acknowledged, which"),
    };
    Some(format!("{reads} proves nothing here; if nil means that there is no value, --nil-read observes says so"))
}

/// The first acknowledgement of a write, by key.
pub struct Written(BTreeMap<Name, u32>);

impl Written {
    /// `None` if nil is also written. A key without a value is nothing special then.
    pub fn of(entries: &[Entry]) -> Option<Written> {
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
        Some(Written(written))
    }

    /// Whether a write to the key was acknowledged before the call.
    pub fn is_before(&self, (key, call): (Name, u32)) -> bool {
        self.0.get(&key).is_some_and(|&acknowledged| acknowledged < call)
    }
}
