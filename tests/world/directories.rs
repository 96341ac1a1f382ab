//! The features `directories`, `disk_errors` and `resets`, with the mock in `directories.py`.

use crate::program::Desk;

const FULL_DISK: &str = r#"{ "disk_full": 0, "lasting": "1s" }"#;

/// Runs one step with a trace, and checks the exit code and parts of the output.
#[track_caller]
fn expect(desk: &Desk, (action, mistake): (&str, &str), code: i32, parts: &[&str]) {
    let steps = format!(r#""steps": [{{ "at": "1200ms", "do": {action} }}]"#);
    desk.write(
        "test.json",
        format!(r#"{{ "about": "A test.", "version": 1, "voters": 3, "duration": "4s", {steps} }}"#),
    );
    desk.write("core.py", include_str!("directories.py"));
    let told = desk.call(&["run", "test.json", "--trace", "--core", &format!("python3 core.py {mistake}")]);
    let text = Vec::from_iter(told.stdout.split_whitespace()).join(" ");
    assert!(told.code == code && parts.iter().all(|part| text.contains(part)), "{}{}", told.stdout, told.stderr);
}

#[test]
fn a_start_finds_the_synced_tree_without_its_reserved_bytes() {
    let desk = Desk::new("tree");
    let file = r#"{"length": 1099511627776, "parts": [{"at": 0, "bytes": "YQ=="}], "path": "wal/0"}"#;
    let found = format!(r#"found [{{"directory": true, "path": "wal"}}, {file}]"#);
    expect(&desk, (r#"{ "crash": 0, "lasting": "1s" }"#, ""), 0, &["make directory new", "sync wal/0", &found]);
    let link = r#"{"link": "wal/0", "path": "wal/unsynced"}"#;
    expect(&desk, (r#"{ "kill": 0, "lasting": "1s" }"#, ""), 0, &[link, "reset by 0, killed: True"]);
}

#[test]
fn a_limit_of_the_simulator_is_no_failure_and_an_endless_loop_is_no_panic() {
    let desk = Desk::new("limits of a tree");
    expect(&desk, (r#""heal""#, "many_files"), 3, &["pass a limit of the simulator: a run has at most 50000 files"]);
    expect(&desk, (r#""heal""#, "spins"), 5, &["FAILED no_busy_loop", "is in an endless loop: in poll"]);
}

#[test]
fn only_a_process_that_has_got_a_disk_error_may_crash() {
    let desk = Desk::new("disk_errors");
    expect(
        &desk,
        (FULL_DISK, ""),
        0,
        &["a write of wal/0 fails on n0: no space left", "ends after a disk error: gives up", "found"],
    );
    expect(&desk, (r#"{ "failed_sync": 0, "lasting": "1s" }"#, ""), 0, &["a sync of wal/0 fails on n0", "found"]);
    expect(&desk, (FULL_DISK, "invents_error"), 1, &["expected `disk_full` before it"]);
    expect(&desk, (FULL_DISK, "crashes_again"), 1, &["node 0 panicked: gives up"]);
    let saved = desk.read("sim-results/test/1/nodes/0/wal/0");
    assert_eq!((&saved[..2], saved.len()), ("a\0", 1 + (128 << 20)), "128 MiB of the reserved length are saved");
}
