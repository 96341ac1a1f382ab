//! Steps that repeat: `{"repeat": 8, "steps": […]}`. A plan has every repetition as steps of its own, with draws of their own.

use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::keys;
use crate::scenario::reader::{Node, Reader};

/// The single steps of a list, in the order in which they are carried out.
pub(super) fn unroll<'a>(reader: &Reader<'a>, list: &Node<'a>) -> Result<Vec<Node<'a>>, ScenarioError> {
    unroll_counting(reader, list, &mut 0)
}

/// The bytes of text that the repetitions of a scenario add.
pub(super) fn added_bytes<'a>(reader: &Reader<'a>, root: &'a Value) -> Result<usize, ScenarioError> {
    let mut added = 0;
    if let Some(list) = reader.open_object(&Node { path: String::new(), value: root })?.get("steps") {
        unroll_counting(reader, &list, &mut added)?;
    }
    Ok(added)
}

/// `added_bytes` counts the text that repetitions add. It bounds the work also where steps are large, or a list has none.
fn unroll_counting<'a>(
    reader: &Reader<'a>,
    list: &Node<'a>,
    added_bytes: &mut usize,
) -> Result<Vec<Node<'a>>, ScenarioError> {
    let mut steps = Vec::new();
    for entry in reader.list(list, "a list of steps")? {
        let object = reader.open_object(&entry)?;
        if keys::REPEAT.iter().all(|key| object.get(key).is_none()) {
            if steps.len() == STEPS_MAX {
                let found = format!("{} steps", STEPS_MAX + 1);
                return Err(reader.refuse(&entry, found, format!("at most {STEPS_MAX} with all repetitions")));
            }
            steps.push(entry);
            continue;
        }
        let object = reader.object(&entry, keys::REPEAT)?;
        let times = reader.number(&reader.require(&object, "repeat")?, 0, STEPS_MAX as u64)?;
        let inner = reader.require(&object, "steps")?;
        let before = *added_bytes;
        let once = unroll_counting(reader, &inner, added_bytes)?;
        if once.is_empty() || times == 0 {
            continue;
        }
        let count = steps.len() + once.len() * times as usize;
        if count > STEPS_MAX {
            return Err(reader.refuse(
                &entry,
                format!("{count} steps"),
                format!("at most {STEPS_MAX} with all repetitions"),
            ));
        }
        *added_bytes += (inner.value.to_line().len() + *added_bytes - before) * (times as usize - 1);
        if *added_bytes > ADDED_BYTES_MAX {
            let found = format!("repetitions that add {added_bytes} bytes of steps");
            return Err(reader.refuse(&entry, found, format!("at most {ADDED_BYTES_MAX}")));
        }
        steps.extend(once);
        // A range is drawn by its path. Errors are found in the first repetition, which has the path of the text.
        for time in 2..=times {
            steps.extend(unroll(reader, &Node { path: format!("{} #{time}", inner.path), ..inner })?);
        }
    }
    Ok(steps)
}

const STEPS_MAX: usize = 10_000;

const ADDED_BYTES_MAX: usize = 8 << 20;
