//! The feature `thread_steps`, by which a core explains where two runs of one seed begin to differ.
//!
//! An answer lists the steps of the node's threads. Each step has a checksum, and the number of a text with its thread and
//! stack. A node sends each text only once, so an earlier answer may have it.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

/// The feature's fields in one answer.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Steps {
    /// Two numbers for each step: that of its text, and its checksum.
    thread_steps: Vec<i64>,
    step_texts: BTreeMap<i64, String>,
}

impl Steps {
    fn of(line: &[u8]) -> Steps {
        serde_json::from_slice::<[Steps; 1]>(line).map(|[steps]| steps).unwrap_or_default()
    }
}

/// Describes the first step in which an answer differs from the last of these recorded ones; `None` if all steps are equal.
pub(crate) fn first_difference(recorded: &[(Vec<u8>, Vec<u8>)], answer: &[u8]) -> Option<String> {
    let (asked, expected) = recorded.last()?;
    let both = [Steps::of(expected), Steps::of(answer)];
    let [first, second] = both.each_ref().map(|steps| steps.thread_steps.as_chunks::<2>().0);
    let index = (0..first.len().max(second.len())).find(|&index| first.get(index) != second.get(index))?;
    let text_of = |&[number, _]: &[i64; 2]| {
        let earlier = || recorded.iter().find_map(|(_, answer)| Steps::of(answer).step_texts.remove(&number));
        both[1].step_texts.get(&number).cloned().or_else(earlier)
    };
    let [first, second] =
        [first, second].map(|steps| steps.get(index).and_then(text_of).unwrap_or_else(|| "no thread runs".to_owned()));
    let message = &serde_json::from_slice::<Value>(asked).unwrap_or_default()[0];
    let place = format!("two runs first differ on node {}, at {} ms of its clock", message["node"], message["now"]);
    Some(match first == second {
        true => format!("{place}\nIn both runs, but with other data or after other steps, {first}"),
        false => format!("{place}\nIn one run, {first}\nIn the other run, {second}"),
    })
}

/// Like log lines, these fields never count as a difference by themselves.
pub(crate) const FIELDS: [&str; 2] = ["thread_steps", "step_texts"];
