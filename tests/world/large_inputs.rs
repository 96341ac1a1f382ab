//! No input aborts kraftbed, hangs it, or makes it delete a file. Each command has 2 GB of address space.

use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::process::Command;

use serde_json::{Value, json};

use crate::program::{Answer, Desk};
use crate::{cases, tested};

/// Runs a line of a shell in which `kraftbed` is the tested program. A command that hangs ends with the code 124 or 137.
fn call(desk: &Desk, line: &str) -> Answer {
    let script = format!(r#"ulimit -v 2000000; kraftbed() {{ timeout -k 1 120 "$0" "$@"; }}; {line}"#);
    let mut shell = Command::new("sh");
    Answer::of(shell.args(["-c", &script]).arg(tested::program()).current_dir(&desk.folder).output().expect("a shell"))
}

/// Writes a scenario of one second, with these further keys.
fn write(desk: &Desk, file: &str, keys: Value) {
    let mut scenario = json!({"about": "Large.", "version": 1, "voters": 3, "duration": "1s"});
    scenario.as_object_mut().expect("an object").extend(keys.as_object().expect("an object").clone());
    desk.write(file, scenario.to_string());
}

fn writers(clients: u32, rate: &str, value_bytes: u32) -> Value {
    json!([{"clients": clients, "kind": "append", "rate": rate, "value_bytes": value_bytes}])
}

#[test]
fn a_name_of_dots_stays_in_the_results() {
    let desk = Desk::new("large/dots");
    for (file, notes) in [("...json", "1/notes.txt"), ("..json", "sim-results/1/notes.txt")] {
        desk.write(notes, "mine");
        write(&desk, file, json!({}));
        let folder = desk.json(&["run", &format!("./{file}")], 0)["folder"].as_str().expect("a folder").to_owned();
        assert!(folder.starts_with("sim-results/scenario."), "{folder}");
        assert_eq!(call(&desk, &format!("kraftbed run {folder}")).code, 0);
        assert_eq!(desk.read(notes), "mine");
    }
}

#[test]
fn a_path_that_no_command_could_print_is_refused() {
    let desk = Desk::new("large/latin1");
    write(&desk, "mine/plain.json", json!({}));
    let renamed = desk.folder.join(OsStr::from_bytes(b"mine/caf\xe9.json"));
    fs::rename(desk.folder.join("mine/plain.json"), renamed).expect("a file");
    let answer = call(&desk, "kraftbed sweep mine --seeds 1");
    assert!(answer.code == 2 && answer.stderr.contains("found a path that is not UTF-8"), "{}", answer.stderr);
}

#[test]
fn an_endless_file_is_refused_at_its_limit() {
    let desk = Desk::new("large/files");
    let providers = "config.providers=file\n\
        config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider\nnode.id=1\n";
    desk.write("node.properties", format!("{providers}log.dirs=${{file:/dev/zero:key}}"));
    for (line, limit) in [
        ("run /dev/zero", "8 MiB"),
        ("run light --core toy --known /dev/zero", "8 MiB"),
        ("storage info -c /dev/zero", "1 MiB"),
        ("storage info -c node.properties", "1 MiB"),
        ("serve /dev/zero", "1 MiB"),
    ] {
        let answer = call(&desk, &format!("kraftbed {line}"));
        let is_named = answer.stderr.contains(&format!("expected a file of at most {limit}"));
        assert!([1, 2].contains(&answer.code) && is_named, "{line}: {}", answer.stderr);
    }
}

#[test]
fn properties_just_below_the_limit_are_read() {
    let desk = Desk::new("large/properties");
    let keys = String::from_iter((0..90_000).map(|number| format!("k{number}=\n")));
    for rest in [keys, format!("cluster.id={}", "${".repeat(500_000)), format!("cluster.id={}}}", "${".repeat(500_000))]
    {
        desk.write("node.properties", format!("node.id=1\nlog.dirs=data\n{rest}"));
        let answer = call(&desk, "kraftbed storage info -c node.properties");
        assert!(answer.stdout.contains("data does not exist"), "{}: {}", answer.code, answer.stdout);
    }
}

#[test]
fn a_script_runs_below_its_limits_and_is_refused_above_them() {
    let desk = Desk::new("large/scripts");
    let doubled = (1..80).map(|it| format!(r#", "a{it}": ["a{0}", "a{0}"]"#, it - 1));
    let steps = format!(r#"[{{"let": {{"a0": 0{}}}}}]"#, String::from_iter(doubled));
    desk.write("x.json", format!(r#"{{"about": "Names.", "version": 1, "voters": 3, "steps": {steps}}}"#));
    assert_eq!(call(&desk, "kraftbed run x.json").code, 0);
    let long = "a".repeat(1 << 20);
    for (keys, expected) in [
        (json!({"steps": [{"do": {"kill": vec![0; 6000]}}]}), "bytes, expected at most 16384"),
        (json!({"until": {"high_watermark_over": 1, "on": vec![0; 6000]}}), "bytes, expected at most 16384"),
        (json!({"steps": vec![json!({"do": "heal"}); 10_001]}), "found 10001 steps, expected at most 10000"),
        (json!({&long: 1}), "…: found an unknown key"),
        (json!({"waive": [long]}), "…, expected a property"),
    ] {
        write(&desk, "x.json", keys);
        let answer = call(&desk, "kraftbed run x.json");
        assert!(
            answer.code == 2 && answer.stderr.contains(expected) && answer.stderr.len() < 1000,
            "{}",
            answer.stderr
        );
    }
}

#[test]
fn a_run_with_too_much_data_is_undecided_and_the_sweep_goes_on() {
    let desk = Desk::new("large/data");
    write(&desk, "small.json", json!({}));
    let paused = json!([{"at": "3s", "do": {"pause": "all", "lasting": "500s"}}]);
    for keys in cases::sample(
        2,
        [
            json!({"duration": "60s", "workload": writers(1, "20/s", 1 << 20)}),
            json!({"duration": "60s", "workload": writers(255, "20/s", 1 << 20), "steps": paused}),
            json!({"settings": {"segment_bytes": 1 << 30, "preallocate_bytes": 1 << 30}}),
            json!({"duration": "1h", "voters": 1, "workload": writers(20, "100000/s", 16)}),
        ],
    ) {
        write(&desk, "large.json", keys);
        let answer = call(&desk, "kraftbed sweep large.json small.json --seeds 2 --jobs 1 --check-determinism 0");
        assert!(answer.code == 3 && answer.stdout.contains("1 passed, 0 failed, 1 undecided"), "{}", answer.stdout);
        assert!(answer.stdout.contains("limit of 268435456 bytes of data"), "{}", answer.stdout);
        let replay = answer.printed.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a command");
        let again: Value = call(&desk, &format!("{replay} --output-format json")).printed.parse().expect("JSON");
        let stored: Value = desk.read("sim-results/sweep/sweep.json").parse().expect("JSON");
        assert_eq!(again["digest"], stored["runs"][0]["digest"]);
    }
}

#[test]
fn a_scenario_chooses_its_limit_of_data() {
    let desk = Desk::new("large/key");
    for (limit, code) in [(100_000, 3), (100_000_000, 0)] {
        write(
            &desk,
            "x.json",
            json!({"duration": "3s", "workload": writers(1, "20/s", 10_000), "data_bytes_max": limit}),
        );
        assert_eq!(call(&desk, "kraftbed run x.json").code, code);
        assert_eq!(call(&desk, "kraftbed run sim-results/x/1").code, code);
    }
}

#[test]
fn a_time_limit_or_a_signal_ends_a_slow_run() {
    let desk = Desk::new("large/time");
    write(&desk, "long.json", json!({"duration": "24h", "voters": 9, "observers": 7}));
    // All these steps act in one event.
    let restarts = json!({"do": vec![[json!({"kill": "all"}), json!({"restart": "all"})]; 5].concat()});
    write(&desk, "dense.json", json!({"voters": 9, "steps": [{"repeat": 10_000, "steps": [restarts]}]}));
    for (line, code) in cases::sample(
        1,
        [
            (r#"timeout --preserve-status -k 60 2 "$0" shrink long.json"#, 143),
            (r#"timeout --preserve-status -k 60 2 "$0" keep long.json"#, 143),
            (r#"timeout --preserve-status -k 60 2 "$0" sweep dense.json --seeds 1"#, 143),
            ("kraftbed sweep long.json --seeds 1 --time-limit 1s", 3),
            ("kraftbed shrink long.json --time-limit 1s", 3),
            ("kraftbed keep long.json --time-limit 1s", 2),
        ],
    ) {
        let answer = call(&desk, line);
        assert_eq!(answer.code, code, "{line}: {}", answer.stderr);
    }
}
