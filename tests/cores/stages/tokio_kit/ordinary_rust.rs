//! Ordinary Rust replays on the tokio kit, and the kit names what it cannot simulate. The tests talk to `tokio_probe.rs`.

use std::collections::BTreeSet;
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;
use std::{fs, str};

use serde_json::{Value, json};

use crate::support::projects::{copy_passes_the_check, project_test_sweeps};

#[test]
fn the_tokio_example_passes_the_check_and_its_own_test() {
    LazyLock::force(&EXAMPLE);
}

#[test]
fn only_the_seed_decides_random_numbers_and_the_order_of_hash_maps() {
    let alone = texts(probe("draw", &[start(0, 7), tick(0)]));
    // World 1 has another seed, starts first, and runs between the steps of world 2. Then world 2 starts again.
    let end = json!({"type": "end", "world": 2});
    let mixed = texts(probe("draw", &[start(1, 8), start(2, 7), tick(1), tick(2), end, start(2, 7), tick(2)]));
    assert_eq!([&mixed[1], &mixed[3]], [&alone[0], &alone[1]]);
    assert_eq!(mixed[5..], alone);
    assert_eq!(
        BTreeSet::from_iter(mixed[..4].concat()).len(),
        4 * 7,
        "each source differs by seed and step: {mixed:?}"
    );
}

#[test]
fn std_time_is_the_time_of_the_node() {
    assert_eq!(texts(probe("time", &[start(0, 7), tick(0)])), [["1767225600.5s 3ms"], ["1767229200.5s 3600.003s"]]);
}

#[test]
fn each_node_has_its_own_printed_lines_and_thread_locals() {
    let printed = texts(probe("print", &[start(0, 7), start(1, 7), tick(0), tick(1)]));
    assert_eq!(printed, [["one"], ["one"], ["two halves, use 0"], ["two halves, use 0"]]);
    let mut without_log = start(0, 7);
    without_log["settings"] = json!({});
    assert_eq!(end_of(probe("print", &[without_log, tick(0)])), (Some(0), "two halves, use 0".to_owned()));
}

#[test]
fn a_panic_crashes_the_node_with_its_function_and_message() {
    for (action, message) in [("panic", ": a literal"), ("panic_formatted", ": in panic_formatted")] {
        let text = &texts(probe(action, &[start(0, 7)]))[0][0];
        assert!(text.starts_with("panic in probe::act at src/bin/probe.rs:") && text.ends_with(message), "{text}");
    }
}

#[test]
fn a_task_is_listed_as_blocked_after_an_election_timeout() {
    let list = |now: u64| json!({"type": "list_blocked", "world": 0, "node": 0, "now": now});
    let output = probe("print", &[start(0, 7), list(600), list(2500)]).wait_with_output().expect("the probe ends");
    let answers: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(answers[1]["blocked"], json!([]));
    let [Value::String(line)] = &answers[2]["blocked"].as_array().expect("a list")[..] else { panic!("{answers}") };
    assert!(line.starts_with("1 task spawned at src/bin/probe.rs:") && line.ends_with("waiting for 2s"), "{line}");
}

#[test]
fn a_task_that_cannot_go_on_is_named_and_only_spinning_fails() {
    for (action, expected, cause) in [
        ("spawn_blocking", UNDECIDED, "calls `spawn_blocking`"),
        ("thread", UNDECIDED, "starts a thread"),
        ("socket", UNDECIDED, "opens a real socket"),
        ("timed_wait", UNDECIDED, "blocks its thread with a timeout"),
        ("clock_loop", UNDECIDED, "waits for the clock in a loop"),
        ("sleep_loop", UNDECIDED, "waits long in `thread::sleep`"),
        ("deadlock", UNDECIDED, "blocks its thread: it has not run"),
        ("spin", 76, "2 s of CPU time"),
    ] {
        let (code, reason) = end_of(probe(action, &[start(0, 7)]));
        assert!(reason.starts_with("the task spawned at src/bin/probe.rs:") && reason.contains(cause), "{reason}");
        assert_eq!(code, Some(expected), "{reason}");
    }
}

#[test]
fn a_process_that_is_suspended_within_a_poll_goes_on() {
    let mut probe = probe("read_line", &[start(0, 7)]);
    let errors = BufReader::new(probe.stderr.as_mut().expect("a pipe"));
    assert!(errors.lines().any(|line| line.expect("UTF-8") == "waiting"));
    let script = format!("kill -STOP {0} && sleep 5 && echo resumed; kill -CONT {0}", probe.id());
    let status = Command::new("sh").args(["-c", &script]).stdout(probe.stdin.take().expect("a pipe")).status();
    assert!(status.expect("a shell").success());
    assert_eq!(texts(probe), [["resumed"]]);
}

#[test]
fn the_flags_of_the_kit_join_those_of_the_user() {
    let flags = "target.'cfg(unix)'.rustflags = ['--cfg', 'own_flag']";
    let told = cargo(&["check", "--verbose", "--package", "pin-project-lite", "--config", flags]);
    assert!(told.contains("--cfg own_flag") && told.contains("--cfg tokio_unstable"), "{told}");
}

fn start(world: u64, seed: u64) -> Value {
    json!({"type": "start", "world": world, "node": 0, "now": 500, "seed": seed, "settings": {"log": true}})
}

/// An hour after the start.
fn tick(world: u64) -> Value {
    json!({"type": "tick", "world": world, "node": 0, "now": 3_600_500})
}

/// Starts the probe, and sends it the messages in one line.
fn probe(action: &str, messages: &[Value]) -> Child {
    let mut probe = Command::new(&*PROBE);
    probe.arg(action).env("KRAFTBED_WATCHDOG_SECONDS", "2");
    let mut probe = probe.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("built");
    writeln!(probe.stdin.as_mut().expect("a pipe"), "{}", json!(messages)).expect("the probe reads");
    probe
}

/// For each message, the texts of its outputs.
fn texts(probe: Child) -> Vec<Vec<String>> {
    let output = probe.wait_with_output().expect("the probe ends");
    assert!(output.status.success(), "{output:?}");
    let answers: Vec<Value> = serde_json::from_slice(&output.stdout).expect("only the protocol is on standard output");
    let text = |output: &Value| output["text"].as_str().map(str::to_owned);
    answers.iter().map(|answer| answer["outputs"].as_array().into_iter().flatten().filter_map(text).collect()).collect()
}

/// The exit code, and the last line on standard error.
fn end_of(probe: Child) -> (Option<i32>, String) {
    let output = probe.wait_with_output().expect("the probe ends");
    (output.status.code(), str::from_utf8(&output.stderr).expect("UTF-8").lines().last().unwrap_or("").to_owned())
}

/// Runs cargo in the copy of the example, and returns its standard error.
fn cargo(arguments: &[&str]) -> String {
    let mut cargo = Command::new("cargo");
    let output = cargo.args(arguments).args(["--target-dir", "target"]).current_dir(&*EXAMPLE).output().expect("cargo");
    let told = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(output.status.success(), "{told}");
    told
}

/// A built copy of the example, with the probe and its libraries added afterwards.
static EXAMPLE: LazyLock<PathBuf> = LazyLock::new(|| {
    let example = copy_passes_the_check("--kit", "tokio").join("my raft/raft");
    project_test_sweeps(&example, &["cargo", "test", "--release", "--test", "sweep", "--target-dir", "target"]);
    let manifest = fs::read_to_string(example.join("Cargo.toml")).expect("a manifest");
    fs::write(example.join("Cargo.toml"), manifest.replace("[dependencies]", DEPENDENCIES)).expect("a file");
    fs::create_dir_all(example.join("src/bin")).expect("a folder");
    fs::write(example.join("src/bin/probe.rs"), include_str!("../../tokio_probe.rs")).expect("a file");
    example
});

static PROBE: LazyLock<PathBuf> = LazyLock::new(|| {
    cargo(&["build", "--release", "--bin", "probe"]);
    EXAMPLE.join("target/release/probe")
});

const DEPENDENCIES: &str = r#"[dependencies]
fastrand = "2"
getrandom02 = { package = "getrandom", version = "0.2" }
getrandom03 = { package = "getrandom", version = "0.3" }
libc = "0.2"
rand07 = { package = "rand", version = "0.7" }"#;

const UNDECIDED: i32 = 75;
