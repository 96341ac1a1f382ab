//! Histories of other people's test suites: their loggers, their words for a refusal, their deletes, and Porcupine's values.

use crate::program::{Answer, Desk};

fn check(desk: &Desk, text: &str, flags: &[&str]) -> Answer {
    desk.write("h", text);
    desk.call(&[&["check", "h"], flags].concat())
}

/// The lines of a call and of its `:ok`, for each operation with its value in the call and in the answer.
fn edn(operations: &[(&str, &str, &str)]) -> String {
    let lines = |(f, call, answer): &(&str, &str, &str)| {
        format!("{{:process 0 :type :invoke :f :{f} {call}}}\n{{:process 0 :type :ok :f :{f} {answer}}}\n")
    };
    operations.iter().map(lines).collect()
}

#[test]
fn a_jepsen_log_is_read_with_any_logger_and_layout() {
    let desk = Desk::new("loggers");
    let layouts = [
        "2026-05-01 09:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.print: OP",
        "control | INFO [2026-05-01 09:00:00,000] jepsen worker 0 - jepsen.print OP",
        "INFO  jepsen.print - OP",
        "[main] INFO  [j.print:57]   OP",
        "09:00:00.000 INFO our.suite.log -- OP",
        r#"{"@timestamp":"2026-05-01T09:00:00Z","message":"OP","logger_name":"jepsen.print","level_value":20000}"#,
    ];
    for layout in layouts {
        for (read, code) in [(2, 0), (1, 1)] {
            let events = format!(
                "Running test with {{:type :invoke :f :read}}\n:nemesis\t:info\t:start\tnil\n0\t:invoke\t:write\t1\n\
                 0\t:ok\t:write\t1\n0\t:invoke\t:write\t2\n0\t:ok\t:write\t2\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t{read}"
            );
            let tab = if layout.starts_with('{') { "\\t" } else { "\t" };
            let log: String =
                events.lines().map(|line| layout.replace("OP", &line.replace('\t', tab)) + "\n").collect();
            let answer = check(&desk, &log, &[]);
            assert_eq!(answer.code, code, "{log}{}", answer.stderr);
            assert!(
                answer.stdout.contains("3 operations") && answer.stdout.contains("jepsen-log"),
                "{}",
                answer.stdout
            );
            assert!(answer.stdout.contains("h:1:1: passed over 1 line without"), "{}", answer.stdout);
            assert!(code == 0 || answer.stdout.contains("At line 8, client 1 read 1."), "{}", answer.stdout);
        }
    }
    let repeated = "INFO our.client: 0 :invoke :read nil\nINFO jepsen.print: 0 :invoke :read nil\nINFO jepsen.print: 0 :ok :read 3\n";
    assert!(check(&desk, repeated, &["--initial", "3"]).stdout.contains("linearizable (register, 1 operation"));
}

#[test]
fn an_unknown_error_of_a_cas_is_noted_and_can_be_named_as_a_refusal() {
    let desk = Desk::new("refusals");
    let as_edn = |error: &str| {
        let cas = format!(
            "{{:process 1 :type :invoke :f :cas :value [4 5]}}\n{{:process 1 :type :fail :f :cas :value [4 5] :error {error}}}\n"
        );
        edn(&[("write", ":value 4", ":value 4")]) + &cas.repeat(2) + &edn(&[("read", "", ":value 4")])
    };
    let as_log = |error: &str| {
        let cas = format!("1\t:invoke\t:cas\t[4 5]\n1\t:fail\t:cas\t[4 5]\t{error}\n").repeat(2);
        format!("0\t:invoke\t:write\t4\n0\t:ok\t:write\t4\n{cas}0\t:invoke\t:read\tnil\n0\t:ok\t:read\t4\n")
    };
    let errors = [
        (":stale", ":stale"),
        ("[:conflict 4 7]", ":conflict"),
        ("{:node 2, :type :mismatch}", ":mismatch"),
        ("\"compare failed: 4 != 7\"", "compare failed"),
        ("409", "409"),
    ];
    for (error, word) in errors {
        for history in [as_edn(error), as_log(error)] {
            let answer = check(&desk, &history, &["--failed-cas", "refused"]);
            assert_eq!(answer.code, 0, "{history}{}", answer.stderr);
            let note = format!("h:4:1: 2 cas operations, the first one here, failed with the unknown error {word} and");
            assert!(answer.stdout.contains(&note) && answer.stdout.contains("add --refusal "), "{}", answer.stdout);
            let answer = check(&desk, &history, &[]);
            assert!(
                answer.code == 3 && answer.stdout.contains(&format!("such as {word}. Add --refusal ")),
                "{}",
                answer.stdout
            );
            let answer = check(&desk, &history, &["--refusal", word]);
            assert_eq!((answer.code, answer.stdout.contains("note")), (1, false), "{}", answer.stdout);
        }
    }
    let answer = check(&desk, &as_edn(":timeout"), &["--failed-cas", "refused"]);
    assert_eq!((answer.code, answer.stdout.contains("note")), (0, false), "{}", answer.stdout);
}

#[test]
fn a_failure_counts_if_its_error_says_what_the_server_saw() {
    let desk = Desk::new("said-errors");
    let (write, read) = (("write", ":value 3", ":value 3"), ("read", "", ":value 3"));
    let enqueue = |value| ("enqueue", value, value);
    let registers = edn(&[write, read]);
    let queue = edn(&[enqueue(":value 1"), enqueue(":value 2"), ("dequeue", "", ":value 1")]);
    let set = edn(&[("add", ":value 1", ":value 1"), ("read", "", ":value [1]")]);
    let (cas, silent) = (["--failed-cas", "did-not-happen"], ["--nil-read", "silent"]);
    for (before, asked, error, code, lenient) in [
        (&registers, ":cas :value [3 4]", ":error :precondition-failed", 1, cas),
        (&registers, ":cas :value [3 4]", r#":error [22 "expected 3"]"#, 1, cas),
        (&registers, ":cas :value [3 4]", r#":error "cas-failed""#, 1, cas),
        (&registers, ":cas :value [3 4]", "", 3, cas),
        (&registers, ":cas :value [3 4]", ":error :timeout", 0, cas),
        (&registers, ":cas :value [5 4]", "", 0, cas),
        (&registers, ":cas :value [5 4]", ":error :unheard-of", 0, cas),
        (&queue, ":dequeue", ":error :empty", 1, silent),
        (&set, ":remove :value 1", ":error :not-found", 1, silent),
    ] {
        let failed =
            format!("{{:process 1 :type :invoke :f {asked}}}\n{{:process 1 :type :fail :f {asked} {error}}}\n");
        let history = format!("{before}{failed}");
        let answer = check(&desk, &history, &[]);
        assert_eq!(answer.code, code, "{history}{}{}", answer.stdout, answer.stderr);
        assert_eq!(answer.stdout.contains("--failed-cas did-not-happen if"), code == 3, "{}", answer.stdout);
        assert_eq!(check(&desk, &history, &lenient).code, 0, "{history}");
    }
}

#[test]
fn a_violation_that_needs_no_ambiguous_completion_is_certain() {
    let desk = Desk::new("certain");
    let write = |value| ("write", value, value);
    let history = edn(&[write(":value 1"), ("read", "", ":value nil"), write(":value 2"), ("read", "", ":value 1")]);
    let answer = check(&desk, &history, &[]);
    assert!(answer.code == 1 && answer.stdout.contains("stale read"), "{}", answer.stdout);
}

#[test]
fn a_delete_leaves_its_key_without_a_value() {
    let desk = Desk::new("deletes");
    let beside = edn(&[
        ("write", ":key :k :value 6", ""),
        ("delete", ":key :k", ":key :k :value true"),
        ("read", ":key :k", ":value READ"),
    ]);
    let paired = |key| {
        edn(&[("write", ":value [:k 6]", ""), ("delete", key, key), ("read", ":value [:k nil]", ":value [:k READ]")])
    };
    let histories = [
        beside.replace("write", "put").replace(":read", ":get").replace("delete", "remove"),
        beside.replace("delete :key :k}", "del :value :k}").replace(":delete", ":del"),
        beside.replace(":key :k", ""),
        beside,
        paired(":value [:k nil]"),
        paired(":value :k"),
        "0 :invoke :write [1 6]\n0 :ok :write [1 6]\n0 :invoke :delete [1 nil]\n0 :ok :delete [1 nil]\n\
         0 :invoke :read [1 nil]\n0 :ok :read [1 READ]\n"
            .to_owned(),
        r#"[{"process":0,"type":"invoke","f":"put","key":"k","value":6},{"process":0,"type":"ok","f":"put"},
            {"process":0,"type":"invoke","f":"delete","key":"k"},{"process":0,"type":"ok","f":"delete"},
            {"process":0,"type":"invoke","f":"get","key":"k"},{"process":0,"type":"ok","f":"get","value":READ}]"#
            .to_owned(),
        r#"{"client":0,"invoked":1,"returned":2,"f":"put","key":"k","value":6,"outcome":"ok"}
           {"client":0,"invoked":3,"returned":4,"f":"delete","key":"k","outcome":"ok"}
           {"client":0,"invoked":5,"returned":6,"f":"get","key":"k","value":READ,"outcome":"ok"}"#
            .to_owned(),
        "0 0 1 7 w 6 0 0\n0 2 3 7 d 0 0 0\n0 4 5 7 r READ 0 0\n".to_owned(),
    ];
    for history in histories {
        let nothing = if history.starts_with("0 0") { "-1000000" } else { "null" };
        for (read, code) in [(nothing, 0), ("6", 1)] {
            let answer = check(&desk, &history.replace("READ", read), &[]);
            assert_eq!(answer.code, code, "{read} in\n{history}\n{}{}", answer.stdout, answer.stderr);
        }
    }
}

#[test]
fn a_delete_touches_only_its_own_key_or_element() {
    let desk = Desk::new("other deletes");
    let lost = edn(&[
        ("write", ":value [:a 1]", ""),
        ("delete", ":value :b", ""),
        ("read", ":value [:a nil]", ":value [:a nil]"),
    ]);
    assert_eq!(check(&desk, &lost, &[]).code, 1);
    let set = edn(&[
        ("add", ":value 1", ""),
        ("add", ":value 2", ""),
        ("delete", ":value 1", ""),
        ("read", "", ":value #{2}"),
    ]);
    assert!(check(&desk, &set, &[]).stdout.starts_with("h: linearizable (set, 4 operations"));
    let keyless = edn(&[("write", ":value [:a 1]", ""), ("delete", "", "")]);
    assert!(check(&desk, &keyless, &[]).stderr.contains("h:3:1: expected the key of the delete"));
}

#[test]
fn porcupines_values_are_recognised_and_the_error_shows_a_format_that_is_read() {
    let desk = Desk::new("porcupine");
    let files = [
        (r#"[{"ClientId":2,"Input":{"Op":"put"},"Call":1,"Output":null,"Return":4}]"#, "Porcupine's operations"),
        (
            "{\"client_id\": 2, \"input\": {\"type\": 1}, \"call\": 1, \"output\": 3, \"return\": 4}\n",
            "Porcupine's operations",
        ),
        (r#"{"run":1,"ops":[{"clientId":2,"input":1,"call":1,"output":3,"return":4}]}"#, "Porcupine's operations"),
        (r#"[{"ClientId":2,"Kind":false,"Value":{"Op":0},"Id":0}]"#, "Porcupine's events"),
        (r#"{"Partitions":[{"History":[],"PartialLinearizations":[]}]}"#, "the data of Porcupine's visualization"),
    ];
    for (text, what) in files {
        let answer = check(&desk, text, &[]);
        assert_eq!(answer.code, 2, "{text}");
        assert!(answer.stderr.contains(&format!("found {what}")), "{text}: {}", answer.stderr);
        let example =
            &answer.stderr[answer.stderr.find('{').expect("an example")..=answer.stderr.find('}').expect("its end")];
        assert!(check(&desk, example, &[]).stdout.starts_with("h: nothing to check (kv, 1 operation"), "{example}");
    }
    let export =
        r#"{"version":1,"unit":"ns","events":[{"client":0,"id":0,"kind":"call","time":1,"value":{"f":"tail"}}]}"#;
    assert!(check(&desk, export, &[]).stderr.contains("expected the history.jsonl of the run"));
}
