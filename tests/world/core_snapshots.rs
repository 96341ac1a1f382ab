//! The feature `snapshots` of other cores, with cores that are functions.

use std::cell::RefCell;
use std::rc::Rc;
use std::task::Poll;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kraftbed::ids::{Epoch, Offset};
use kraftbed::internal::history::{Invocation, Outcome};
use kraftbed::internal::sim::{Core, Cores, Finished, RunOptions, run_with};
use kraftbed::internal::trace::{EventKind, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::record::BatchBuilder;
use kraftbed::scenario::Scenario;
use kraftbed::time::Timestamp;
use serde_json::{Value, json};

const CLEANS: &str =
    r#""voters": 1, "settings": { "cleanup": "delete", "snapshot_bytes": 1024, "retention_bytes": 0 }"#;

/// A run in which the last node has a core with these files and features. `outputs` answers each message to that node.
fn play(keys: &str, files: &str, features: &[&str], mut outputs: impl FnMut(&Value) -> Value + 'static) -> Finished {
    let hello = json!({
        "type": "hello_ok", "protocol": 1, "name": "mine", "version": "1", "wire": "kafka", "files": files,
        "disk": "blocking", "operations": ["append", "read"], "faults": [], "features": features,
        "view": if files == "kafka" { &["high_watermark", "log_end"][..] } else { &[] },
    });
    let pipe = move |line: &[u8]| {
        let [message]: [Value; 1] = serde_json::from_slice(line).expect("one message");
        let answer = match message["type"].as_str() {
            Some("hello") => hello.clone(),
            Some("kill" | "end") => json!({}),
            _ => json!({ "outputs": outputs(&message) }),
        };
        Poll::Ready(Ok(json!([answer]).to_string().into_bytes()))
    };
    let workload = r#""workload": [{ "clients": 2, "kind": "append", "rate": "20/s" }]"#;
    let text = format!(r#"{{ "about": "Snapshots.", "version": 1, "duration": "4s", {workload}, {keys} }}"#);
    let plan = Scenario::parse("snapshots.json", &text, &[]).expect("a scenario").plan(1, "snapshots");
    let nodes = std::iter::repeat_n(None, (plan.voters + plan.observers - 1) as usize).chain([Some(0)]).collect();
    let mut cores = Cores::new(vec![Core::open(Box::new(pipe)).expect("a greeting")], nodes);
    run_with(&plan, RunOptions { trace: Trace::Recorded, ..RunOptions::default() }, &mut cores)
}

/// A quorum of one node, which never stops.
#[derive(Default)]
struct Single {
    records: Vec<(usize, Value)>,
    segment_bytes: usize,
}

impl Single {
    fn outputs(&mut self, message: &Value) -> Vec<Value> {
        let (operation, end) = (&message["msg_id"], self.records.len());
        match message["type"].as_str() {
            Some("start") => vec![json!({ "type": "view", "high_watermark": 0, "log_end": 0 })],
            Some("append") => {
                self.records.push((end, message["value"].clone()));
                let mut batch = BatchBuilder::new(Timestamp(0));
                batch.push(None, Some(&STANDARD.decode(message["value"].as_str().expect("a value")).expect("base64")));
                let mut parts = Vec::new();
                batch.build().stamped(Offset(end as u64), Epoch(1)).gather(&mut parts);
                let (file, at, bytes) = ("00000000000000000000.log", self.segment_bytes, parts.concat());
                self.segment_bytes += bytes.len();
                vec![
                    json!({ "type": "write", "file": file, "at": at, "bytes": STANDARD.encode(bytes) }),
                    json!({ "type": "sync", "file": file }),
                    json!({ "type": "sync_names" }),
                    json!({ "type": "view", "high_watermark": end + 1, "log_end": end + 1 }),
                    json!({ "type": "applied", "end": end + 1, "digest": end }),
                    json!({ "type": "append_ok", "in_reply_to": operation, "offset": end }),
                ]
            }
            Some("read") => {
                let number = |name: &str| message[name].as_u64().expect("a number") as usize;
                let records: Vec<_> = self.records.iter().skip(number("offset")).take(number("limit")).collect();
                vec![json!({ "type": "read_ok", "in_reply_to": operation, "records": records, "end": end })]
            }
            _ => Vec::new(),
        }
    }
}

fn has_event(finished: &Finished, words: &str) -> bool {
    finished
        .outcome
        .trace
        .iter()
        .any(|event| matches!(&event.kind, EventKind::State(what) if what.to_string().contains(words)))
}

#[test]
fn a_core_gets_the_settings_only_if_it_has_the_feature_and_the_scenario_cleans() {
    for (keys, features, is_on) in
        [(CLEANS, &["snapshots"][..], true), (CLEANS, &[], false), (r#""voters": 1"#, &["snapshots"], false)]
    {
        let mut node = Single::default();
        let finished = play(keys, "opaque", features, move |message| {
            assert_ne!(message["type"], "snapshot", "a core with opaque files takes its own snapshots");
            if message["type"] == "start" {
                let settings =
                    ["snapshots", "snapshot_bytes", "retention_bytes"].map(|name| &message["settings"][name]);
                assert_eq!(json!(settings), if is_on { json!([true, 1024, 0]) } else { json!([null, null, null]) });
            }
            node.outputs(message).into()
        });
        assert_eq!(finished.outcome.verdict, Verdict::Passed, "{keys}");
    }
}

#[test]
fn a_reader_below_the_start_of_a_core_goes_on_from_there() {
    let cleaning = || {
        let mut node = Single::default();
        move |message: &Value| {
            let mut outputs = node.outputs(message);
            if message["type"] == "append" && node.records.len() % 20 == 0 {
                outputs.push(json!({ "type": "cleaned", "start": node.records.len() }));
            }
            outputs.into()
        }
    };
    let finished = play(CLEANS, "opaque", &["snapshots"], cleaning());
    assert_eq!(finished.outcome.verdict, Verdict::Passed);
    let reads = finished.history.iter().filter(|operation| matches!(operation.ask, Invocation::Read { .. }));
    let mut later = reads.skip_while(|read| read.outcome != Outcome::Failed);
    assert!(later.any(|read| matches!(read.outcome, Outcome::Ok(_))));

    let unasked = play(r#""voters": 1"#, "opaque", &["snapshots"], cleaning()).outcome.verdict;
    assert!(matches!(&unasked, Verdict::Violated(it) if it.message.contains("no setting `snapshots`")), "{unasked:?}");
}

/// The core answers each `snapshot` as if it had loaded that one, or the first one under the new id.
#[test]
fn the_simulator_gives_a_core_with_kafkas_files_its_state_and_takes_it_back() {
    for is_stale in [false, true] {
        let (mut node, taken) = (Single::default(), Rc::new(RefCell::new(Vec::new())));
        let all = Rc::clone(&taken);
        let finished = play(CLEANS, "kafka", &["snapshots", "listener"], move |message| {
            if message["type"] != "snapshot" {
                return node.outputs(message).into();
            }
            assert_eq!((&message["end"], &message["epoch"]), (&json!(node.records.len()), &json!(1)));
            all.borrow_mut().push(message["values"].clone());
            let values = if is_stale { all.borrow()[0].clone() } else { message["values"].clone() };
            json!([{ "type": "restored", "end": message["end"], "epoch": 1, "values": values }])
        });
        assert!(taken.borrow().len() > 1);
        assert_eq!(finished.outcome.verdict != Verdict::Passed, is_stale, "{:?}", finished.outcome.verdict);
    }
}

#[test]
fn our_nodes_clean_only_beside_a_core_that_has_the_feature() {
    for features in [&["snapshots"][..], &[]] {
        // No client asks this observer, so the run is undecided at best.
        let finished = play(&format!(r#"{CLEANS}, "observers": 1"#), "opaque", features, |_| json!([]));
        assert!(matches!(finished.outcome.verdict, Verdict::Undecided(_)), "{:?}", finished.outcome.verdict);
        assert_eq!(has_event(&finished, "cleans"), !features.is_empty());
    }
}
