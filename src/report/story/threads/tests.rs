//! The choice of threads and frames, and dumps that a core has got wrong.

use serde_json::{Value, json};

use crate::report::story::threads::{of_run, of_test, whole_of_test};
use crate::trace::Place;
use crate::trace::threads::{PlacedDump, ThreadDump};

fn dump(threads: Value) -> ThreadDump {
    let dump = json!({"reason": "overdue", "at": 5000, "what": "put", "began": 2000, "waiters": 1, "threads": threads});
    serde_json::from_value(dump).expect("a dump")
}

fn stack(methods: &[&str]) -> Value {
    methods.iter().zip(1..).map(|(method, line)| json!({"class": "a.Table", "method": method, "line": line})).collect()
}

#[test]
fn a_test_without_a_waiting_thread_has_no_lines() {
    assert!(of_test(&dump(json!([{"name": "main", "awaits": "nothing"}]))).is_empty());
}

#[test]
fn a_lock_leads_to_its_owner_and_to_the_request_of_that_owner() {
    let connection = json!({"peer": "n1:9092", "requests": [{"name": "Fetch request 7", "since": 1500}]});
    let told = of_test(&dump(json!([
        {"name": "call", "awaits": "lock", "since": 2000, "object": "Table", "owner": 2, "stack": stack(&["put", "put", "run"])},
        {"name": "idle", "awaits": "timer", "since": 0, "until": 9000, "stack": stack(&["nap"])},
        {"name": "reader", "awaits": "sockets", "since": 1500, "connections": [connection], "stack": stack(&["read"])},
    ])));
    let expected = [
        "the threads at 5000 ms, when put, begun at 2000 ms, becomes overdue:",
        "\"call\" waits since 2000 ms for a lock (Table) that \"reader\" holds",
        "  in Table.put:1 < run:3",
        "\"reader\" waits since 1500 ms for its connection with n1:9092, without a timeout",
        "  Fetch request 7 to n1:9092 has no response since 1500 ms",
        "  in Table.read:1",
    ];
    assert_eq!(told, expected);
}

#[test]
fn many_stuck_threads_on_many_nodes_stay_short_and_the_accused_node_comes_first() {
    let thread =
        |it: u32| json!({"name": it.to_string(), "awaits": "lock", "since": 0, "stack": stack(&[&format!("m{it}")])});
    let dumps =
        [0, 1, 2].map(|node| PlacedDump { place: Place::Node(node), dump: dump((0..50).map(thread).collect()) });
    let told = of_run(&dumps, Place::Node(2));
    assert_eq!((told.len(), told[0].0.as_str(), told[0].1.len()), (1, "n2", 13), "{told:?}");
    assert_eq!(told[0].1[11], "a thread waits at the same place on n0 n1");
}

#[test]
fn wrong_positions_and_control_characters_do_no_harm() {
    let mut dump = dump(json!([
        {"name": "a\nFAILED", "awaits": "lock", "owner": 1, "since": u64::MAX},
        {"name": "b", "awaits": "result", "owner": 0},
        {"name": "c", "awaits": "signal", "owner": 9, "last_woken": 9},
    ]));
    (dump.waiters, dump.what) = (9, "put\nFAILED".to_owned());
    assert_eq!(of_test(&dump).len(), 4);
    assert!(!(of_test(&dump).join("\n") + &whole_of_test(&dump)).contains("\nFAILED"));
}
