//! Porcupine's Go values, saved as JSON. kraftbed cannot read them, because only the user's model knows the meaning of their inputs
//! and outputs. The error says so, and shows a format that has the same facts.

use crate::history::format::parse_error::Bad;

/// The error for a text in JSON whose first keys are Porcupine's, in any spelling: `ClientId`, `clientId`, `client_id`.
pub(super) fn error(bytes: &[u8]) -> Option<Bad> {
    let begin = String::from_utf8_lossy(&bytes[..bytes.len().min(KEYS_WITHIN)]);
    let text = begin.to_ascii_lowercase().replace(['_', ' '], "");
    let has = |keys: &[&str]| keys.iter().all(|key| text.contains(&format!("\"{key}\":")));
    let (expected, found) = match () {
        () if has(&["version", "unit", "events", "kind", "id"]) => {
            ("the history.jsonl of the run, or its export with --output-format jepsen", "an export for Porcupine")
        }
        // A file in one of our formats may have further keys.
        () if has(&["f", "invoked"]) || has(&["f", "type", "process"]) => return None,
        () if has(&["input", "output"]) || has(&["input", "call"]) => {
            (OPERATIONS, "Porcupine's operations ([]porcupine.Operation) as JSON")
        }
        () if has(&["kind", "value", "id"]) => (EVENTS, "Porcupine's events ([]porcupine.Event) as JSON"),
        () if has(&["partiallinearizations"]) || has(&["clientid", "start", "end", "description"]) => {
            (OPERATIONS, "the data of Porcupine's visualization, which has operations only as descriptions")
        }
        () => return None,
    };
    Some(Bad::expected(bytes.len() - bytes.trim_ascii_start().len(), expected, found))
}

const OPERATIONS: &str = "a line for each operation, such as \
    {\"client\":0,\"invoked\":10,\"returned\":20,\"f\":\"put\",\"key\":\"a\",\"value\":5,\"outcome\":\"ok\"} \
    (write ClientId as client, Call as invoked and Return as returned; only your model knows how Input and Output become \
    f, key and value)";

const EVENTS: &str = "a line for each event, such as \
    {\"process\":0,\"type\":\"invoke\",\"f\":\"put\",\"key\":\"a\",\"value\":5} \
    (write Id as process, and Kind as the type invoke or ok; only your model knows how Value becomes f, key and value)";

/// How far to look for the keys.
const KEYS_WITHIN: usize = 1 << 16;
