//! Runs that would not end: the toy of `src/adapters` with a loop in it. And the limit for the connections of kraftbed's node.

use serde_json::Value;

use crate::cases;
use crate::foreign::toy_in_one_file;
use crate::program::Desk;

/// The result of a run in which the leader's ticks carry out `begin` from second 3 on, and a message `ping` is answered by `answer`.
fn run(name: &str, (begin, answer): (&str, &str), more: &str, code: i32) -> Value {
    let desk = Desk::new(name);
    let toy = toy_in_one_file();
    let tick = "    def on_tick(self, _):\n";
    assert!(toy.contains(tick), "the toy has ticks");
    let looping = format!(
        "    def on_ping(self, src, hops):\n        {answer}\n\n\
         {tick}        if self.role == 'leader' and self.now > 3000:\n            {begin}\n"
    );
    desk.write("loops.py", toy.replace(tick, &looping));
    let scenario = format!(
        r#"{{ "about": "No faults.", "version": 1, "voters": 3, "duration": "5s", {more}
            "workload": [{{ "clients": 1, "kind": "append", "rate": "5/s" }}] }}"#
    );
    desk.write("calm.json", scenario);
    desk.json(&["run", "calm.json", "--core", "python3 loops.py", "--events-max", "60000"], code)
}

const PING: &str = "self.send(self.others[0], 'ping', 0)";

const PONG: &str = "self.send(src, 'ping', 0)";

/// The clients are served all the while, so the progress of the cluster must not hide the loop.
#[test]
fn messages_without_progress_end_the_run() {
    let once = format!("self.__dict__.setdefault('pinged', False) or {PING}; self.pinged = True");
    let to_itself = "self.send(self.id, 'ping', 0)";
    let twice = format!("{PONG}; {PONG}");
    let with_sync = format!("self.save(self.term, self.vote, len(self.log), []); {PONG}; {PONG}");
    for (name, mistake, more) in [
        ("loop_at_one_instant", (PING, PONG), r#""settings": { "latency": "0s" },"#),
        ("loop_with_latency", (&*once, PONG), ""),
        ("loop_to_itself", (to_itself, to_itself), ""),
        ("loop_that_doubles", (PING, &*twice), ""),
        ("loop_that_syncs", (PING, &*with_sync), ""),
    ] {
        let told = run(name, mistake, more, 5);
        assert_eq!(told["property"], "no_busy_loop", "{name}: {told}");
        assert_eq!(told["kind"], "messages_without_progress", "{name}: {told}");
        let messages = told["facts"]["messages"].as_u64().expect("a number");
        assert!((1_000..1_300).contains(&messages), "{name}: {told}");
    }
}

#[test]
fn a_loop_of_large_messages_ends_sooner() {
    let told = run("loop_of_large", (PING, "self.send(src, 'ping', 'x' * 5000)"), "", 5);
    assert_eq!(told["kind"], "messages_without_progress", "{told}");
    assert!(told["facts"]["messages"].as_u64().is_some_and(|messages| (100..120).contains(&messages)), "{told}");
}

#[test]
fn ticks_that_write_for_ever_end_the_run() {
    let writes = "self.replicate() if self.now % 100 == 0 else None; self.next = self.now; \
                  return self.save(self.term, self.vote, len(self.log), [])";
    let told = run("loop_of_writes", (writes, "pass"), r#""settings": { "sync": "100us" },"#, 5);
    assert_eq!(
        (&told["property"], &told["kind"]),
        (&"no_busy_loop".into(), &"ticks_without_progress".into()),
        "{told}"
    );
}

/// Each tick begins an exchange of its own. Together they have several times the messages that one may have.
#[test]
fn long_exchanges_that_end_are_no_loop() {
    let told = run("loop_that_ends", (PING, "hops < 200 and self.send(src, 'ping', hops + 1)"), "", 0);
    assert!(told["messages"].as_u64() > Some(3_000), "{told}");
}

/// The follower gets more records than an exchange may have messages, one at a time.
#[test]
fn a_follower_that_copies_record_by_record_makes_progress() {
    let desk = Desk::new("loop_that_copies");
    let toy = toy_in_one_file();
    let slow = toy.replace("at + self.entries_max]", "at + 1]");
    assert_ne!(slow, toy, "the toy sends several entries at a time");
    let scenario = r#"{
        "about": "A follower is down while the log grows.", "version": 1, "voters": 3, "duration": "12s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "100/s", "reads": "none" }],
        "steps": [{ "at": "0s", "do": { "kill": 2 } }]
    }"#;
    desk.write("late.json", scenario);
    let facts = r#""role", "epoch", "leader", "vote", "high_watermark", "log_end""#;
    assert!(slow.contains(facts), "the toy lists its facts");
    for core in cases::sample(1, [slow.replacen(facts, r#""role", "epoch", "leader""#, 1), slow]) {
        desk.write("slow.py", core);
        let told = desk.json(&["run", "late.json", "--core", "python3 slow.py"], 0);
        assert!(told["operations"].as_u64() > Some(700), "{told}");
    }
}

/// The only running voter repeats its pre-votes after each backoff, and searches for the two others as often.
const SEARCH: &str = r#"{
    "about": "Two of three voters are down.", "version": 1, "voters": 3, "quorum": "dynamic", "duration": "6s",
    "settings": { "retry_backoff": "5ms", "latency": "200us" },
    "workload": [{ "clients": 1, "kind": "append", "rate": "2/s" }],
    "steps": [{ "at": "1s", "do": { "kill": 1 } }, { "at": "1s", "do": { "kill": 2 } }]
}"#;

#[test]
fn probes_and_requests_have_a_backoff_each() {
    let desk = Desk::new("loop_that_searches");
    desk.write("search.json", SEARCH);
    desk.json(&["run", "search.json", "--seed", "1"], 0);
}

#[test]
fn the_story_of_too_many_connections_counts_them_by_address() {
    let desk = Desk::new("loop_of_probes");
    desk.write("search.json", SEARCH);
    let run = ["run", "search.json", "--seed", "1", "--plant", "search_without_backoff"];
    let (connections, told) = (desk.json(&run, 5)["facts"]["connections"].take(), desk.call(&run).stdout);
    let counted = format!("n0  has asked for {connections} connections since ");
    for words in [&counted, " to n1:9092 for probes", "n2  down", "n0  becomes prospective", "the nodes at that moment"]
    {
        assert!(told.contains(words), "no {words:?} in {told}");
    }
}
