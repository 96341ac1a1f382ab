//! The page of a history that was recorded elsewhere: the verdict, and all operations.

use crate::history::explain::headline::capitalized;
use crate::history::format::Subject;
use crate::history::objects::{Dropped, ObjectHistory};
use crate::history::workload::Promise;
use crate::report::listing::Listing;
use crate::report::{Finding, Operation, Prefix, Report, html};
use crate::text::plain::counted;

/// The verdict on a history.
#[derive(Clone, Debug)]
pub(crate) struct Judged<'a> {
    /// The file.
    pub name: String,
    /// The operations.
    pub subject: &'a Subject,
    /// The promise that was checked, unless it is linearizability.
    pub promise: Option<Promise>,
    /// `passed`, `violated`, `undecided` or `nothing_to_check`.
    pub verdict: &'static str,
    /// The conflict, or the reason why the history is undecided.
    pub message: Option<String>,
    /// Why no order of them works.
    pub orders: Vec<String>,
    /// The longest valid order: a sentence, and its last operations.
    pub prefix: Option<(String, Vec<usize>)>,
    /// Further facts, as pairs of name and value.
    pub facts: Vec<(String, String)>,
    /// Parts of the file that were skipped, and words with more than one possible meaning.
    pub notes: Vec<String>,
    /// The command that checks the history again.
    pub replay: String,
}

/// The operations of a page. They may be a part of those in the history.
pub(crate) struct Listed {
    pub operations: Vec<Operation>,
    /// The operations that conflict, each with the part of its answer that its words lack.
    pub conflict: Vec<(usize, String)>,
    /// How many of them a history of objects leaves out.
    pub left_out: usize,
}

/// The page of a history. `rest` has the parts that the other arguments do not give.
pub(crate) fn page(judged: Judged<'_>, listing: &Listing<'_>, listed: Listed, rest: Report<'_>) -> String {
    let Listed { operations, conflict, left_out } = listed;
    let Subject { objects, log, .. } = judged.subject;
    let others = objects.iter().filter(|_| log.is_empty()).filter_map(|history| not_shown(history, left_out));
    let finding = Finding {
        verdict: judged.verdict.to_owned(),
        sentence: sentence(&judged, listing),
        at: conflict.iter().filter_map(|&(index, _)| operations[index].returned).max(),
        conflict,
        orders: judged.orders,
        prefix: judged.prefix.map(|(sentence, order)| Prefix { sentence, order }),
        notes: others.chain(judged.notes.into_iter().map(|note| (note, None))).collect(),
        replay: Some(judged.replay),
        ..Finding::default()
    };
    let (title, clock) = (judged.name, listing.clock());
    html::page(&Report { title, finding, facts: judged.facts, clock, operations, stamps: listing.stamps(), ..rest })
}

fn sentence(judged: &Judged<'_>, listing: &Listing<'_>) -> String {
    let operations = listing.len();
    if let Some(promise) = judged.promise.filter(|_| judged.verdict == "passed") {
        return format!("The promise {} is kept in {}.", promise.name(), counted(operations, "operation"));
    }
    match (&judged.message, judged.verdict) {
        (Some(message), "undecided") => format!("It is not decided: {message}."),
        (Some(message), _) => format!("{}.", capitalized(message)),
        (None, "nothing_to_check") => "No operation has an answer that could be checked.".to_owned(),
        (None, _) if listing.is_of_kafka() => format!("No anomaly was found in {}.", counted(operations, "operation")),
        (None, _) if operations == 1 => "The only operation is linearizable.".to_owned(),
        (None, _) => format!("One order explains all {operations} operations."),
    }
}

/// A note about the operations that the importer left out, unless the page has all of them.
fn not_shown(history: &ObjectHistory, shown: usize) -> Option<(String, Option<usize>)> {
    let Dropped { failed, silent } = history.dropped;
    let missing = (failed + silent).saturating_sub(shown as u64);
    let sentence = format!(
        "The page lacks {missing} of the operations that failed or say nothing. With more --memory, it has more."
    );
    (missing > 0).then_some((sentence, None))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::explain::told;
    use crate::history::format::Hints;
    use crate::history::format::import::import;

    const STALE: &[u8] = br#"{:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :write, :value 2}
        {:process 1, :type :ok, :f :write, :value 2}
        {:process 2, :type :invoke, :f :read, :value nil}
        {:process 2, :type :ok, :f :read, :value 1}"#;

    fn data(verdict: &'static str, message: Option<&str>, core: Vec<usize>) -> serde_json::Value {
        data_of(STALE, verdict, message, core)
    }

    fn data_of(text: &[u8], verdict: &'static str, message: Option<&str>, core: Vec<usize>) -> serde_json::Value {
        let imported = import(text, &Hints::default()).expect("a history");
        let judged = Judged {
            name: "stale.edn".into(),
            subject: &imported.subject,
            promise: None,
            verdict,
            message: message.map(str::to_owned),
            orders: vec!["it holds 2".into()],
            prefix: Some(("So far.".into(), vec![0])),
            facts: Vec::new(),
            notes: vec!["1:1: clients have names here".into()],
            replay: "kraftbed check stale.edn".into(),
        };
        let listing = Listing::of(&imported.subject);
        let operations = (0..listing.len()).map(|index| listing.operation(index)).collect();
        let told = told::of_log(&Vec::from_iter(core.iter().filter_map(|&index| imported.subject.log.get(index))));
        let why = |place: usize, index: usize| told.get(place).filter(|_| listing.is_abridged(index)).cloned();
        let conflict = core.iter().enumerate().map(|(place, &index)| (index, why(place, index).unwrap_or_default()));
        let conflict = conflict.collect();
        let page = page(judged, &listing, Listed { operations, conflict, left_out: 0 }, Report::default());
        let (_, rest) = page.split_once("id=\"data\">").expect("data");
        serde_json::from_str(rest.split("</script>").next().expect("an end")).expect("JSON")
    }

    #[test]
    fn a_core_is_found_among_the_operations() {
        let data = data("violated", Some("read of 1 by client 2, too late"), vec![1, 2]);
        assert_eq!(data["clock"], "lines");
        assert_eq!(data["finding"]["sentence"], "Read of 1 by client 2, too late.");
        assert_eq!(data["finding"]["conflict"], serde_json::json!([[1, ""], [2, ""]]));
        assert_eq!(data["finding"]["orders"], serde_json::json!(["it holds 2"]));
        assert_eq!(data["finding"]["prefix"]["order"], serde_json::json!([0]));
        assert_eq!(data["finding"]["notes"], serde_json::json!([["1:1: clients have names here", null]]));
        assert_eq!(data["places"], serde_json::json!(["world", "c0", "c1", "c2"]));
        assert_eq!(data["at"], serde_json::json!([1, 1, 1, 1, 1, 1]), "lines are moments");
    }

    #[test]
    fn the_values_of_a_log_that_conflict_are_shown() {
        let text = br#"{"client":1,"invoked":1,"returned":2,"f":"append","values":["c1-0"],"outcome":"ok","offset":4}
            {"client":2,"invoked":3,"returned":4,"f":"read","from":0,"values":[],"next":9,"outcome":"ok"}"#;
        let data = data_of(text, "violated", Some("lost write"), vec![0, 1]);
        let conflict = serde_json::json!([[0, ""], [1, "from 0 ⇒ nothing at 4, next 9"]]);
        assert_eq!(data["finding"]["conflict"], conflict);
    }

    /// The verdict follows the order of the events, so the page must not show these operations as concurrent.
    #[test]
    fn operations_that_follow_each_other_do_not_overlap() {
        let stale = str::from_utf8(STALE).expect("text");
        let timed = |times: [u32; 6]| -> String {
            let lines = stale.lines().zip(times);
            lines.map(|(line, time)| line.replace('}', &format!(", :time {time}}}\n"))).collect()
        };
        let in_one_line = stale.replace('\n', " ");
        for text in [in_one_line, timed([1, 2, 2, 3, 3, 4]), timed([1000, 2000, 2500, 3000, 2999, 4000])] {
            let data = data_of(text.as_bytes(), "violated", None, vec![1, 2]);
            let operations = data["operations"].as_array().expect("a list");
            let rows: Vec<_> = operations.iter().map(|of| (of[3].as_u64(), of[4].as_u64())).collect();
            assert_eq!(rows, [(Some(0), Some(1)), (Some(2), Some(3)), (Some(4), Some(5))], "{text}");
        }
    }

    #[test]
    fn a_time_that_javascript_would_round_is_a_text() {
        let text = br#"{"client":1,"invoked":9007199254740993,"returned":9007199254740995,"f":"put","key":1,"value":1,"outcome":"ok"}"#;
        assert_eq!(data_of(text, "passed", None, vec![])["at"], serde_json::json!(["9007199254740993", 2]));
    }

    #[test]
    fn what_is_no_violation_is_told() {
        assert_eq!(data("passed", None, vec![])["finding"]["sentence"], "One order explains all 3 operations.");
        let told = data("nothing_to_check", None, vec![]);
        assert_eq!(told["finding"]["sentence"], "No operation has an answer that could be checked.");
        let told = data("undecided", Some("time exhausted on 3 operations"), vec![]);
        assert_eq!(told["finding"]["sentence"], "It is not decided: time exhausted on 3 operations.");
    }
}
