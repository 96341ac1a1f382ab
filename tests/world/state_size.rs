//! `state_bytes` makes the snapshots of kraftbed's node large, and leaves their state and the judge as they are.

use serde_json::json;

use crate::program::{Answer, Desk};

/// A new voter starts after the leader has cleaned its log.
fn desk(name: &str) -> Desk {
    let scenario = json!({
        "about": "A new voter must fetch a large snapshot.",
        "version": 1, "voters": 2, "observers": 1, "quorum": "dynamic", "duration": "6s",
        "settings": {
            "state_bytes": 2_500_000, "cleanup": "delete", "retention_bytes": 0, "snapshot_interval": "2s",
            "segment_bytes": 1024
        },
        "workload": [{ "clients": 1, "kind": "kv", "rate": "20/s" }],
        "steps": [
            { "do": { "kill": 2 } },
            { "when": { "log_start_ahead_of": 2, "on": "leader" }, "do": [{ "restart": 2 }, { "add_voter": 2 }] }
        ]
    });
    let desk = Desk::new(&format!("state-size/{name}"));
    desk.write("a.json", scenario.to_string());
    desk
}

#[track_caller]
fn call(desk: &Desk, line: &str, code: i32) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    assert_eq!(answer.code, code, "{line}: {}{}", answer.stdout, answer.stderr);
    answer
}

#[test]
fn a_new_voter_fetches_the_whole_state_in_chunks_of_kafkas_size() {
    let desk = desk("fetched");
    let trace = call(&desk, "run a.json --trace", 0).stdout;
    for chunk in [" bytes 0..1048576 of 2500", " bytes 1048576..2097152 of 2500", " bytes 2097152..2500"] {
        assert!(trace.contains(chunk), "{chunk}");
    }
    let files = walkdir::WalkDir::new(desk.folder.join("sim-results/a/1/nodes/2")).into_iter().flatten();
    let is_large =
        |file: &walkdir::DirEntry| file.metadata().is_ok_and(|it| (2_500_000..2_501_000).contains(&it.len()));
    let snapshot = files.filter(is_large).last().expect("a large file").into_path();
    let dump = desk.call(&["dump-log", "--files", snapshot.to_str().expect("a path")]);
    assert!(dump.code == 0 && dump.stdout.contains("kraftbed machine: kv"), "{}{}", dump.stdout, dump.stderr);
}

#[test]
fn the_judge_still_compares_a_large_snapshot_with_its_replay() {
    let said = call(&desk("judged"), "run a.json --plant snapshot_end_inclusive", 1).stdout;
    assert!(said.contains("FAILED snapshots_equal_replay"), "{said}");
}

/// The limit has room for six snapshots of each node, and each node takes more than ten.
#[test]
fn removed_snapshots_do_not_count_as_data() {
    let flags = "--set settings.state_bytes=500000 --set settings.snapshot_interval=300ms --set data_bytes_max=";
    let desk = desk("data");
    call(&desk, &format!("run a.json {flags}9000000 --set settings.preallocate_bytes=0"), 0);
    let said = call(&desk, &format!("run a.json {flags}1200000 --set settings.preallocate_bytes=0"), 3).stdout;
    assert!(said.contains("exceeds its limit"), "{said}");
}

#[test]
fn a_state_beyond_the_limits_is_refused() {
    let desk = desk("limits");
    for (flags, words) in [
        ("--set settings.state_bytes=67108865", "expected a whole number from 0 to 67108864"),
        ("--set settings.state_bytes=[0,60000000] --set voters=[2,9]", "expected at most 33554432, because 10 nodes"),
        ("--set settings.snapshot_chunk_bytes=[512,100000]", "expected at most 4096 chunks of 512 bytes"),
    ] {
        let said = call(&desk, &format!("run a.json {flags}"), 2).stderr;
        assert!(said.contains(words), "{said}");
    }
}

#[test]
fn another_core_leaves_the_scenario_out() {
    let flags = "--core toy --set steps=[] --set observers=0 --set quorum=static";
    let said = call(&desk("core"), &format!("run a.json {flags}"), 4).stderr;
    assert!(said.contains("the scenario has state_bytes, and only kraftbed's node pads its snapshots"), "{said}");
}
