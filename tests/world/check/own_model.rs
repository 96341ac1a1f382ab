//! A model of the user: as a command, and in Rust.

use std::cell::RefCell;
use std::io::{BufRead, BufReader, Read};
use std::process::Stdio;

use kraftbed::campaign::check::{Options, OwnModel, Verdict, check, check_with_model};
use kraftbed::prng::Prng;
use serde_json::{Value, json};

use super::{fixture, page_data};
use crate::program::Desk;

/// A desk with the guide's `model.py` and `versions.jsonl`.
fn desk_of_guide(name: &str) -> Desk {
    let desk = Desk::new(name);
    let guide = std::fs::read_to_string(fixture("MODELS.md")).expect("the guide");
    for (language, file) in [("python", "model.py"), ("jsonl", "versions.jsonl")] {
        let (_, rest) = guide.split_once(&format!("```{language}\n")).expect("a block");
        desk.write(file, rest.split_once("```").expect("its end").0);
    }
    desk
}

#[test]
fn the_guides_register_accuses_one_write_on_the_page() {
    let desk = desk_of_guide("model-guide");
    assert!(desk.read("model.py").lines().count() < 30);
    let flags = ["--model-command", "python3 model.py"];
    let page = page_data(&desk, "versions.jsonl", &flags).to_string();
    assert!(page.contains("key x is [1, 5]") && page.contains("After that order, key x is [2, 6]."), "{page}");

    desk.write("valid.jsonl", desk.read("versions.jsonl").replace("7,\"if_version\":1", "7,\"if_version\":2"));
    assert_eq!(desk.call(&[&["check", "valid.jsonl"], &flags[..]].concat()).code, 0);
    let unconditional = [&["check", "versions.jsonl", "--ignore-field", "if_version"], &flags[..]].concat();
    assert_eq!(desk.call(&unconditional).code, 0);
}

#[test]
fn a_faulty_command_is_one_error() {
    let desk = desk_of_guide("model-faults");
    let after_header = |rest: &str| format!("echo '{{\"initial\":0}}'; {rest}");
    let cases = [
        ("exit 7".to_owned(), "the model ended (exit status: 7)"),
        ("echo hello; cat".to_owned(), "printed `hello`: expected a first line"),
        (r#"echo '{"initial":0,"keys":"key"}'; cat"#.to_owned(), "unknown field `keys`"),
        (r#"echo '{"initial":0,"key":"name"}'; cat"#.to_owned(), "has the key name, which this operation lacks"),
        (after_header("read line; exit 3"), "in the state `0`, and ended (exit status: 3)"),
        (after_header("read line; echo true; cat"), "printed `true`: expected a JSON array"),
        (after_header("while read line; do echo [0]; done; echo [1]"), "printed the further line `[1]`"),
        (after_header("sleep 600"), "has been idle for 5 s"),
        (
            r#"echo '{"initial":0,"read_only":["write"]}'; while read line; do echo [1]; done"#.to_owned(),
            "expected the same state or none, because the operation is read-only",
        ),
    ];
    for (command, words) in cases {
        let answer = desk.call(&["check", "versions.jsonl", "--model-command", &command]);
        let is_told = answer.stderr.starts_with("kraftbed: versions.jsonl:1:1: ") && answer.stderr.contains(words);
        assert!(answer.code == 2 && is_told && answer.stderr.lines().count() == 1, "{command}: {}", answer.stderr);
    }
}

#[test]
fn a_read_may_return_its_state_in_another_spelling() {
    let command = r#"echo '{"initial":[0,1],"read_only":["write"]}'; while read line; do echo '[[0, 1]]'; done"#;
    let answer = desk_of_guide("model-spelling").call(&["check", "versions.jsonl", "--model-command", command]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
}

/// `call` returns only when the command and its children have closed kraftbed's standard error.
#[test]
fn the_limits_end_a_command() {
    let desk = desk_of_guide("model-limits");
    let cases = [
        ("--time-limit", "200ms", "sleep 600 & while :; do :; done", "time exhausted"),
        ("--memory", "16MB", "cat /dev/zero", "memory exhausted"),
        (
            "--memory",
            "16MB",
            "python3 -c 'import time; held = b\"x\" * 50_000_000; time.sleep(600)'",
            "memory exhausted",
        ),
        ("--steps", "1", "python3 model.py", "steps exhausted on 3 operations of key x"),
    ];
    for (flag, limit, command, words) in cases {
        let answer = desk.call(&["check", "versions.jsonl", flag, limit, "--model-command", command]);
        assert!(answer.code == 3 && answer.stdout.contains(words), "{command}: {}{}", answer.stdout, answer.stderr);
    }
}

#[test]
fn an_interrupt_ends_a_command() {
    let desk = desk_of_guide("model-interrupt");
    let mut call = desk.command(&["check", "versions.jsonl", "--model-command", "echo begun >&2; while :; do :; done"]);
    let mut job = call.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the program starts");
    let mut stderr = BufReader::new(job.stderr.take().expect("a pipe"));
    assert!(stderr.by_ref().lines().any(|line| line.expect("text") == "begun"));
    let kill = crate::shell::kill().args(["-INT", &job.id().to_string()]).status().expect("a shell starts");
    assert!(kill.success());
    // The pipe ends only when the command has ended, too.
    stderr.read_to_end(&mut Vec::new()).expect("a pipe");
    assert_eq!(job.wait().expect("an exit").code(), Some(130));
}

/// Accepts everything, and keeps the operations about which it is asked.
#[derive(Default)]
struct Listener(RefCell<Vec<Value>>);

impl OwnModel for Listener {
    type State = ();

    fn initial(&self) {}

    fn step(&self, (): &(), operation: &Value) -> Vec<()> {
        self.0.borrow_mut().push(operation.clone());
        vec![()]
    }

    fn ignores(&self, field: &str) -> bool {
        ["invoked", "returned"].contains(&field)
    }
}

#[test]
fn the_model_gets_all_fields_and_each_question_once() {
    let take = "{:process 1 :type :invoke :f :take :value :a :lease {:ms 5}}\n\
                {:process 1 :type :ok :f :take :value #{2} :token 340282366920938463463374607431768211455}\n";
    let token = u128::MAX.to_string();
    let cases = [
        (
            take.repeat(3),
            json!({"client": 1, "f": "take", "outcome": "ok", "value": [2], "invocation": {"value": "a"},
                   "lease": {"ms": 5}, "token": token}),
        ),
        (
            "1\t:invoke\t:take\t3\n1\t:fail\t:take\t3\t[:busy 2]\n".to_owned(),
            json!({"client": 1, "f": "take", "outcome": "failed", "value": 3, "error": ["busy", 2]}),
        ),
        (
            r#"{"client":1,"invoked":1,"returned":2,"f":"cas","type":"x","time":9,"outcome":"refused"}"#.to_owned(),
            json!({"client": 1, "f": "cas", "outcome": "refused", "value": null, "type": "x", "time": 9}),
        ),
    ];
    for (history, operation) in cases {
        let model = Listener::default();
        check_with_model(history.as_bytes(), &model, &Options::default()).expect("a history");
        assert_eq!(model.0.into_inner(), [operation]);
    }
}

/// The built-in `kv`, as far as `jsonl` with puts and gets needs it.
struct Registers;

impl OwnModel for Registers {
    type State = Value;

    fn initial(&self) -> Value {
        Value::Null
    }

    fn step(&self, state: &Value, operation: &Value) -> Vec<Value> {
        let value = &operation["value"];
        Vec::from_iter((operation["f"] == "put" || value == state).then(|| value.clone()))
    }

    fn key(&self, operation: &Value) -> Option<String> {
        Some(operation["key"].to_string())
    }

    fn is_read_only(&self, operation: &Value) -> bool {
        operation["f"] == "get"
    }
}

/// The clock is coarse, so many times are equal.
fn random_history(prng: &mut Prng) -> String {
    let mut clocks = [0; 3];
    let line = |_| {
        let client = prng.below(3) as usize;
        let invoked = clocks[client] + prng.below(2);
        clocks[client] = invoked + prng.below(3);
        let is_open = prng.below(6) == 0;
        let (returned, outcome) = if is_open { (None, "open") } else { (Some(clocks[client]), "ok") };
        let (f, key, value) = (["put", "put", "get"][prng.below(3) as usize], prng.below(2), prng.below(2));
        let line = json!({"client": client, "invoked": invoked, "returned": returned, "outcome": outcome,
                          "f": f, "key": key, "value": value});
        format!("{line}\n")
    };
    (0..10).map(line).collect()
}

#[test]
fn a_register_of_ones_own_has_the_verdicts_of_the_built_in_one() {
    let mut passes = 0;
    for seed in 0..2_000 {
        let history = random_history(&mut Prng::new(seed, 0));
        let own = check_with_model(history.as_bytes(), &Registers, &Options::default()).expect("a history");
        let built_in = check(history.as_bytes(), &Options::default(), &|_, _| ()).expect("a history");
        assert_eq!(std::mem::discriminant(&own.verdict), std::mem::discriminant(&built_in.verdict), "{history}");
        passes += u32::from(own.verdict == Verdict::Linearizable);
    }
    assert!((200..1_800).contains(&passes), "{passes} histories pass");
}

#[test]
fn a_format_without_fields_is_refused() {
    let answer = Desk::new("model-columns").call(&["check", &fixture("log.hist"), "--model-command", "true"]);
    assert!(answer.code == 2 && answer.stderr.contains("a history in columns"), "{}", answer.stderr);
}
