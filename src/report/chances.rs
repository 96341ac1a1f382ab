//! The result of `why` on the page of its run: reads `why.json`, and finds its decisive events in the trace.
//!
//! `page/chances.js` draws the plot, and `page/story.js` makes a step of each decisive event.

use serde::Serialize;
use serde_json::Value;

use crate::report::schema::read::{self, Misfit};
use crate::report::schema::why::WhyFile;
use crate::trace::Event;

/// The data of the page.
#[derive(Serialize)]
pub(crate) struct Chances<'a> {
    why: &'a WhyFile,
    /// For each decisive event, the index of its first event in the trace.
    rows: Vec<usize>,
}

impl<'a> Chances<'a> {
    /// `events` is the trace of the failed run.
    pub fn of(why: &'a WhyFile, events: &[Event]) -> Chances<'a> {
        let row = |first: u64| events.partition_point(|event| event.id.0 < first).min(events.len().saturating_sub(1));
        Chances { why, rows: why.decisive.iter().map(|event| row(event.trace_events[0])).collect() }
    }
}

/// Reads a `why.json`. An error says where the file is wrong, what was found there and what was expected.
pub(crate) fn parse(bytes: &[u8]) -> Result<WhyFile, String> {
    let value: Value = serde_json::from_slice(bytes).map_err(|error| format!("{error}: expected JSON"))?;
    if !value.is_object() {
        return Err("expected one JSON object".to_owned());
    }
    // Another version may have other fields.
    if let Some(version) = value.get("version").filter(|version| **version != 1) {
        return Err(Misfit { place: "version".into(), found: version.to_string(), expected: "1".into() }.to_string());
    }
    let why: WhyFile = read::read(&value).map_err(|misfit| misfit.to_string())?;
    let of_jumps = why.decisive.iter().flat_map(|event| [&event.before, &event.after]);
    let impossible = why.chances.iter().chain(of_jumps).copied().find(|chance| chance.failed > chance.runs);
    match impossible {
        Some(it) => {
            Err(format!("event {}: found {} failed runs, expected at most its {} runs", it.event, it.failed, it.runs))
        }
        None => Ok(why),
    }
}
