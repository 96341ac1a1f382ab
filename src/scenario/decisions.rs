//! Decisions: draws of a run that a scenario makes itself, as they are read and written.
//!
//! | stream | its draws | the neutral choice |
//! |---|---|---|
//! | `link 1>2` | for each message: latency, then, where the fault is on, jitter, stall, hold; distance between regions; reset (datagrams: drop, duplicate, for each copy latency and reorder) | least latency, nothing else |
//! | `disk 2` | for each operation its duration, for a sync also slowness and failure; after a power loss, which unsynced data survives | the shortest; only synced data |
//! | `clock 1` | drift | none |
//! | `nemesis` | when faults begin: the mean pause, the offsets of the wall clocks, then for each turn the kind of fault (0 is none) and the pause | no fault, the longest pause |
//! | `fault 0` | the details of the fault that turn 0 of `nemesis` chose: which nodes, how long | the first, the shortest |
//! | `role 0` | with `aimed`, the critical moment for which the fault of turn 0 waits; otherwise the role (0 is none for both); then how long after it the fault hits | the fault hits at once |
//! | `restart 1` | the time until the node comes back | at once |
//! | `stops` | whether random kills and power losses wait for file operations in this run; then for each, whether it does, and for which | they do not |
//! | `script` | `any` and `one_of` | the first |
//! | `answers`, `compression 0` | answers that clients lose, the compression that a client uses | none |
//! | `goals`, `operator` | the time and the kind of the operator's random goals; the nodes that get its requests | the longest pause; the leader |
//! | `slips` | for each request of the operator, whether a dry run or one with a wrong id replaces it, and which | none |
//! | `spot checks` | for each critical moment and fault, whether a node gets one, and which; its questions | none |
//! | `outage` | the victim of the outage, and its fault | the leader stays down |
//! | `ties` | for each event: its place among the events of the same instant | order of scheduling |
//! | `drills`, `audit` | the test of a healthy cluster after the faults; the moments at which the checker tries a recovery from the disks | resign; none |
//!
//! # Details
//!
//! One entry decides one draw (`is`), or some in a row (`are`), so that a resolved scenario, which lists every draw of a
//! run, has a line for a dozen of them.

use std::collections::BTreeMap;

use crate::scenario::drawn::{Choice, Decisions};
use crate::scenario::error::{ScenarioError, either, nearest};
use crate::scenario::json::{Value, WIDTH};
use crate::scenario::keys;
use crate::scenario::reader::{Node, Object, Reader};

/// Reads the list.
pub fn read_decisions(reader: &Reader<'_>, node: &Node<'_>) -> Result<Decisions, ScenarioError> {
    let mut decisions = Decisions::new();
    for entry in reader.list(node, r#"a list such as [{"stream": "link 1>2", "n": 17, "is": "drop"}]"#)? {
        let object = reader.object(&entry, keys::DECISION)?;
        let stream = read_stream(reader, &object)?;
        let first = reader.require(&object, "n")?;
        let number = first.as_number().filter(|number| *number <= NUMBER_MAX);
        let number = number.ok_or_else(|| reader.wrong(&first, format!("a whole number from 0 to {NUMBER_MAX}")))?;
        let choices = read_choices(reader, &object)?;
        let page = decisions.entry(stream.to_owned()).or_default();
        for (number, choice) in (number..).zip(choices) {
            if page.insert(number, choice).is_some() {
                let found = format!("a second decision for draw {number} of {stream:?}");
                return Err(reader.refuse(&entry, found, "one"));
            }
        }
    }
    Ok(decisions)
}

fn read_stream<'a>(reader: &Reader<'a>, object: &Object<'a>) -> Result<&'a str, ScenarioError> {
    let node = reader.require(object, "stream")?;
    let name = reader.text(&node)?;
    if keys::is_stream(name) {
        return Ok(name);
    }
    let expected = match nearest(&keys::stream_shape(name), keys::STREAMS) {
        Some(near) => format!("{near:?}, where N is a number"),
        None => format!("one of {}, where N is a number", either(keys::STREAMS)),
    };
    Err(reader.wrong(&node, expected))
}

fn read_choices(reader: &Reader<'_>, object: &Object<'_>) -> Result<Vec<Choice>, ScenarioError> {
    let choice = |node: &Node<'_>| {
        parse_choice(&node.value.to_line()).ok_or_else(|| {
            let words = r#""drop" or another word for yes, "deliver" or "no""#;
            reader.wrong(node, format!(r#"a number from 0 to 2^64 - 1, {words}, or {{"keep": [0, 4]}} with 0 to 63"#))
        })
    };
    match (object.get("is"), object.get("are")) {
        (Some(one), None) => Ok(vec![choice(&one)?]),
        (None, Some(several)) => {
            let entries = reader.list(&several, "a list of choices, those of this draw and of the ones after it")?;
            if entries.is_empty() {
                return Err(reader.wrong(&several, "at least one choice"));
            }
            entries.iter().map(choice).collect()
        }
        _ => Err(reader.refuse(object.node(), "no single choice", r#""is" with a choice, or "are" with several"#)),
    }
}

/// The list, a line for as many draws in a row as fit.
pub fn write_decisions(decisions: &Decisions) -> Value {
    Value::list(decisions.iter().flat_map(|(stream, draws)| rows(stream, draws)))
}

/// The entries of one stream.
pub(super) fn rows(stream: &str, draws: &BTreeMap<u64, Choice>) -> impl Iterator<Item = Value> {
    let mut draws = draws.iter().peekable();
    let width_of = |choice: &Choice| choice.to_string().len() + 2;
    std::iter::from_fn(move || {
        let (&first, choice) = draws.next()?;
        let mut width = entry(stream, &(first, Vec::new())).to_line().len() + width_of(choice);
        let mut row = vec![*choice];
        while let Some((_, choice)) = draws
            .next_if(|&(&number, choice)| number == first + row.len() as u64 && width + width_of(choice) <= ROW_WIDTH)
        {
            row.push(*choice);
            width += width_of(choice);
        }
        Some(entry(stream, &(first, row)))
    })
}

fn entry(stream: &str, (first, choices): &(u64, Vec<Choice>)) -> Value {
    let (key, choice) = match choices[..] {
        [one] => ("is", Value::number(one)),
        _ => ("are", Value::list(choices.iter().map(|&choice| Value::number(choice)))),
    };
    Value::object([("stream", Value::text(stream)), ("n", Value::number(*first)), (key, choice)])
}

/// No run draws more often from one stream.
const NUMBER_MAX: u64 = 1 << 40;

/// Columns of an entry, which stands two levels deep.
const ROW_WIDTH: usize = WIDTH - 4;

/// Reads the value of a draw from the JSON of a choice: a number, a word for yes or no, or `{"keep": [0, 4]}` for those of
/// 64 changed sectors that survive. `None` for anything else.
pub fn parse_choice(json: &str) -> Option<Choice> {
    if let Some(list) = json.strip_prefix("{\"keep\":").and_then(|rest| rest.trim().strip_suffix('}')) {
        let kept = list.trim().strip_prefix('[')?.strip_suffix(']')?;
        let bits = kept.split(',').map(str::trim).filter(|bit| !bit.is_empty());
        return bits
            .map(|bit| bit.parse().ok().filter(|bit: &u32| *bit < 64))
            .try_fold(0, |mask, bit| Some(mask | 1 << bit?));
    }
    match json {
        "true" => Some(1),
        "false" => Some(0),
        number if number.starts_with(|first: char| first.is_ascii_digit()) => number.parse().ok(),
        word => {
            let word = word.strip_prefix('"')?.strip_suffix('"')?;
            keys::CHOICES.iter().find(|(known, _)| *known == word).map(|(_, choice)| *choice)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn draws_in_a_row_share_lines_that_fit() {
        let mut draws: BTreeMap<u64, Choice> = (0..300).map(|number| (number, number * 12_345)).collect();
        draws.insert(400, 7);
        let decisions = Decisions::from([("ties".to_owned(), draws)]);
        let rows: Vec<Value> = rows("ties", &decisions["ties"]).collect();
        assert!(rows.len() < 40 && rows.iter().all(|row| row.to_line().len() <= ROW_WIDTH), "{rows:?}");
        assert_eq!(rows.last().map(Value::to_line).as_deref(), Some(r#"{"stream": "ties", "n": 400, "is": 7}"#));
    }

    #[test]
    fn choices_are_numbers_words_and_kept_sectors() {
        assert_eq!(parse_choice("1500000"), Some(1_500_000));
        assert_eq!((parse_choice("\"drop\""), parse_choice("\"deliver\"")), (Some(1), Some(0)));
        assert_eq!(parse_choice("{\"keep\": [0, 4]}"), Some(0b10001));
        assert_eq!(parse_choice("{\"keep\": []}"), Some(0));
        assert_eq!(
            (parse_choice("{\"keep\": [64]}"), parse_choice("\"maybe\""), parse_choice("-1")),
            (None, None, None)
        );
    }
}
