//! The graceful shutdown of another core.

use std::cell::Cell;
use std::rc::Rc;
use std::task::Poll;

use kraftbed::internal::sim::{Core, Cores, RunOptions, run_with};
use kraftbed::scenario::Scenario;

const HELLO: &str = r#"[{"type":"hello_ok","protocol":1,"name":"mine","version":"1","wire":"opaque","files":"opaque",
    "disk":"blocking","operations":[],"faults":["kill","shutdown"]}]"#;

#[test]
fn a_process_is_asked_to_shut_down_only_once() {
    let requests = Rc::new(Cell::new(0));
    let counted = Rc::clone(&requests);
    // This core never outputs `stopped`.
    let pipe = move |line: &[u8]| {
        let [message]: [serde_json::Value; 1] = serde_json::from_slice(line).expect("one message");
        counted.set(counted.get() + u32::from(message["type"] == "shutdown"));
        let answer = if message["type"] == "hello" { HELLO } else { "[{}]" };
        Poll::Ready(Ok(answer.as_bytes().to_vec()))
    };
    let mut cores = Cores::new(vec![Core::open(Box::new(pipe)).expect("a greeting")], vec![Some(0)]);
    let text = r#"{"about": "One node.", "version": 1, "voters": 1, "duration": "3s",
        "steps": [{"at": "1s", "do": {"shutdown": 0}}, {"at": "1010ms", "do": {"shutdown": 0}}]}"#;
    let plan = Scenario::parse("one.json", text, &[]).expect("a scenario").plan(1, "one");
    run_with(&plan, RunOptions::default(), &mut cores);
    assert_eq!(requests.get(), 1);
}
