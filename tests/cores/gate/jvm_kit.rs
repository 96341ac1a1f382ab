//! The JVM kit behaves like a plain JVM, and its example passes.

use std::fs;
use std::os::unix::fs::symlink;

use serde_json::{Value, json};

use crate::seeds;
use crate::support::jvm_probe::{CORE, Probe, build_script, equals_a_plain_jvm, jdk};
use crate::support::program::{call, folder};
use crate::support::projects::{maven_test, new_java_server};

#[test]
fn files_sockets_and_threads_behave_as_in_a_plain_jvm() {
    equals_a_plain_jvm("jvm sequences", 15, 1);
}

/// The last run of the sweep meets compiled code, and what the earlier runs have left in the JDK's statics.
#[test]
fn a_seed_has_one_digest_in_a_fresh_jvm_and_after_other_runs() {
    let probe = Probe::new("jvm digests", 1, json!([]));
    let core = format!("{CORE} +race +sequences +seeds=5");
    let digest = |arguments: &[&str]| {
        let (code, told) = call(&probe.folder, &[arguments, &["--core", &core]].concat());
        assert_eq!(code, 0, "{told}");
        let result = probe.folder.join("sim-results/probe/4");
        let verdict = fs::read(result.join("verdict.json")).expect("a result");
        fs::remove_dir_all(result).expect("a folder");
        serde_json::from_slice::<Value>(&verdict).expect("JSON")["digest"].as_str().expect("a digest").to_owned()
    };
    let warm = digest(&["sweep", "probe.json", "--seed-base", "1", "--seeds", "4", "--jobs", "1", "--keep", "all"]);
    assert_eq!(warm, digest(&["run", "probe.json", "--seed", "4"]));
}

#[test]
fn each_start_of_each_node_has_its_own_statics() {
    let probe = Probe::new("jvm statics", 2, stop("kill"));
    assert_eq!(probe.lines("+statics", 1), ["statics 1 11"; 3]);
}

#[test]
fn a_deadlock_fails_the_run_with_the_stacks_of_both_threads() {
    let probe = Probe::new("jvm deadlock", 1, json!([]));
    let (code, told) = probe.run("+deadlock", 1);
    assert_eq!(code, 1, "{told}");
    for words in ["deadlock: ", "at probe.Probe.takeMonitorThenLock(", "at probe.Probe.takeLockThenMonitor("] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn time_passes_while_a_thread_spins() {
    let probe = Probe::new("jvm spin", 1, json!([]));
    assert_eq!(probe.lines("+spin", 1), ["spun on the clock", "spun on a flag", "spun on a selector"]);
}

#[test]
fn a_call_that_is_not_simulated_leaves_the_run_undecided_with_its_name() {
    let probe = Probe::new("jvm unsupported", 1, json!([]));
    for (flag, name) in [("+datagram", "UDP"), ("+symbolic_link", "symlink"), ("+child_process", "ProcessImpl")] {
        let (code, told) = probe.run(flag, 1);
        let verdict = told.lines().find(|line| line.starts_with("UNDECIDED")).expect(&told);
        assert!(code == 3 && verdict.contains("does not simulate") && verdict.contains(name), "{told}");
    }
}

#[test]
fn a_write_to_a_mapping_survives_a_kill() {
    let probe = Probe::new("jvm mapping killed", 1, stop("kill"));
    assert_eq!(probe.lines("+mapping", 1), ["found 0", "found 1"]);
}

#[test]
fn a_power_loss_takes_a_write_to_a_mapping_only_without_force() {
    let probe = Probe::new("jvm mapping without power", 1, stop("crash"));
    seeds::all([seeds::find("a lost write to a mapping", 30, |seed| {
        assert_eq!(probe.lines("+mapping +force", seed), ["found 0", "found 1"], "seed {seed}");
        let lines = probe.lines("+mapping", seed);
        if lines == ["found 0"; 2] { Ok(()) } else { Err(format!("{lines:?}")) }
    })]);
}

#[test]
fn a_jump_moves_the_wall_clock_and_not_the_monotonic_one() {
    let probe = Probe::new("jvm jump", 1, json!([{ "at": "1s", "do": { "jump": 0, "by": "60s" } }]));
    assert_eq!(probe.lines("+clocks", 1), ["nanoTime 2", "currentTimeMillis 62"]);
}

#[test]
fn another_jdk_gets_one_message() {
    let other = folder("jdk-17");
    symlink(jdk().join("bin"), other.join("bin")).expect("a link");
    fs::write(other.join("release"), "JAVA_VERSION=\"17.0.15\"\n").expect("a file");
    let output = build_script().arg("kit").env("KRAFTBED_JDK", &other).output().expect("a shell");
    let message = format!(
        "the JVM kit needs JDK 25, and found JDK 17.0.15 in {}; install one, and name its folder in KRAFTBED_JDK\n",
        other.display()
    );
    assert_eq!(String::from_utf8_lossy(&output.stderr), message);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0));
}

#[test]
fn the_test_of_a_new_java_server_passes() {
    let (has_passed, told) = maven_test(&new_java_server("java-server"), 3);
    assert!(has_passed && told.contains("3 passed, 0 failed"), "{told}");
}

/// The steps that stop node 0 once, by this fault.
fn stop(fault: &str) -> Value {
    json!([{ "at": "1s", "do": { fault: 0, "lasting": "100ms" } }])
}
