//! `sweep --coverage` with the tools of Go, Java and Rust.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::patches::{call, folder, patch};
use crate::{KAFKA, is_there};

/// The output of a sweep that passes.
fn sweep(folder: &Path, arguments: &[&str]) -> Value {
    let (code, told) = crate::libraries::call(folder, &[&["sweep", "--output", "json"], arguments].concat());
    assert_eq!(code, 0, "{told}");
    serde_json::from_str(&told).expect("JSON")
}

/// The coverage of two runs in two processes. They must be the same runs as without counters.
fn measure(folder: &Path, core: &str) -> Value {
    let arguments = ["check_calm", "--seeds", "2", "--jobs", "2", "--core", core, "--coverage"];
    let [without, with] = [&arguments[..7], &arguments].map(|arguments| sweep(folder, arguments));
    assert_eq!(with["digest"], without["digest"]);
    let coverage = &with["coverage"][0];
    let [reached, total, lost] = ["reached", "total", "lost_processes"].map(|key| coverage[key].as_u64().expect(key));
    assert!(total / 10 < reached && reached < total && lost == 0, "{reached} of {total}, {lost} lost");
    assert!(folder.join(coverage["page"].as_str().expect("a page")).is_file());
    coverage.clone()
}

fn column<'a>(rows: &'a Value, key: &str) -> Vec<&'a str> {
    rows.as_array().expect("a list").iter().map(|row| row[key].as_str().expect("a text")).collect()
}

fn profile(folder: &Path, coverage: &Value) -> String {
    fs::read_to_string(folder.join(coverage["profile"].as_str().expect("a path"))).expect("the profile")
}

fn shell(folder: &Path, script: &str) {
    let output = Command::new("sh").args(["-ec", script]).current_dir(folder).output().expect("a shell");
    assert!(output.status.success(), "{script}: {}", String::from_utf8_lossy(&output.stderr));
}

/// The command that the refusal of a core without counters shows between these two texts.
fn advice(folder: &Path, (from, to): (&str, &str)) -> String {
    call(folder, "core new toy");
    shell(folder, "echo python3 toy/toy.py >plain; chmod +x plain");
    let (code, told) = call(folder, "sweep --coverage --core ./plain");
    assert!(
        code == 2 && told.starts_with("kraftbed: --coverage cannot measure ./plain: it wrote no counters"),
        "{told}"
    );
    told.split_once(from).and_then(|(_, rest)| rest.split_once(to)).expect(&told).0.trim().to_owned()
}

#[test]
fn a_core_that_cannot_be_measured_is_refused_before_any_run() {
    let folder = folder("coverage-refused");
    assert_eq!(advice(&folder, ("  Go  ", "\n")), "go build -cover -o core .");
    for (line, instead) in [("sweep --coverage", "cargo llvm-cov"), ("sweep --coverage --core toy", "coverage run")] {
        let (code, told) = call(&folder, line);
        assert!(code == 2 && told.contains(instead), "{told}");
    }
    assert!(!folder.join("sim-results/sweep/sweep.json").exists());
}

#[test]
fn the_profile_of_etcd_has_its_raft_code_and_the_totals_of_the_summary() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let folder = folder("coverage-etcd");
    let coverage = measure(&folder, "etcd");
    let missed = column(&coverage["never_entered"], "name");
    assert!(missed.contains(&"ConfChangesFromString") && !missed.contains(&"raft.becomeLeader"), "{missed:?}");
    let (mut reached, mut total) = (0, 0);
    for block in profile(&folder, &coverage).lines().skip(1) {
        assert!(block.starts_with("go.etcd.io/raft/") && !block.contains(".pb.go"), "{block}");
        let statements: u64 = block.split(' ').nth(1).and_then(|it| it.parse().ok()).expect(block);
        total += statements;
        reached += if block.ends_with(" 0") { 0 } else { statements };
    }
    assert_eq!([&coverage["reached"], &coverage["total"]].map(Value::as_u64), [Some(reached), Some(total)]);
    let (code, told) = call(&folder, "sweep check_calm --core etcd --coverage=raft.go,nowhere");
    assert!(code == 2 && told.contains("no measured file has nowhere in its path"), "{told}");
}

#[test]
fn the_changed_line_of_a_patch_that_no_run_reached_is_named() {
    if !is_there(KAFKA, &["javac", "mvn"]) {
        return;
    }
    let (folder, method) = (folder("coverage-patch"), "public int epoch() {");
    patch(&folder, "QuorumState", (method, &format!("{method}\nif (state.epoch() < -7)\nreturn -7;")));
    let source = fs::read_to_string(folder.join("my-patch/QuorumState.java")).expect("the patch");
    let line = 1 + source.lines().position(|line| line == "return -7;").expect("the change");
    let (code, told) =
        call(&folder, &format!("sweep check_calm --seeds 1 --core {KAFKA} --core-patch my-patch --coverage"));
    let expected =
        format!("my-patch/QuorumState.java: runs reached 1 of 2 changed lines\n    NEVER REACHED: line {line}\n");
    assert!(code == 0 && told.contains(&expected), "{told}");
}

#[test]
fn nightly_classes_that_the_adapter_rewrites_are_measured_too() {
    if is_there(KAFKA, &["javac", "mvn"]) {
        let coverage = measure(&folder("coverage-kafka"), KAFKA);
        assert!(column(&coverage["files"], "file").iter().any(|file| file.ends_with("/KafkaRaftLog.java")));
        assert!(!column(&coverage["never_entered"], "name").contains(&"KafkaRaftLog.appendAsLeader"));
    }
}

#[test]
fn nightly_a_project_of_the_go_kit_is_measured_also_with_a_process_for_each_node() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let folder = folder("coverage-go-kit");
    assert_eq!(call(&folder, "core new mine --kit go").0, 0);
    shell(
        &folder.join("mine/raft"),
        &format!("GOFLAGS='-trimpath -buildvcs=false' {}", advice(&folder, ("Go kit", "\n"))),
    );
    let [shared, apart] = ["mine/raft/core", "mine/raft/core +process_per_node"].map(|it| measure(&folder, it));
    assert_eq!(column(&shared["files"], "file"), ["raft/raft.go"]);
    assert_eq!(shared["files"], apart["files"]);
}

#[test]
fn nightly_the_go_kit_counts_listed_packages_of_another_module() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let folder = folder("coverage-go-module");
    assert_eq!(call(&folder, "core new mine --kit go-server").0, 0);
    let project = folder.join("mine/raft");
    fs::create_dir(folder.join("mine/other")).expect("a folder");
    fs::write(folder.join("mine/other/go.mod"), "module example.com/other").expect("a file");
    fs::write(folder.join("mine/other/other.go"), "package other\n\nfunc init() { println() }\n").expect("a file");
    fs::write(project.join("uses.go"), "package main\n\nimport _ \"example.com/other\"\n").expect("a file");
    let adapter = fs::read_to_string(project.join("adapter.go")).expect("the adapter");
    fs::write(project.join("adapter.go"), adapter.replace(r#"{"main"}"#, r#"{"main", "example.com/other"}"#))
        .expect("a file");
    shell(&project, "go mod edit -require example.com/other@v0.0.0 -replace example.com/other=../other");
    shell(&project, &format!("GOFLAGS='-trimpath -buildvcs=false' {}", advice(&folder, ("Go kit", "\n"))));
    let output = sweep(&folder, &["server_alone", "--seeds", "1", "--coverage", "--core", "mine/raft/core"]);
    assert!(column(&output["coverage"][0]["files"], "file").iter().any(|file| file.ends_with("other.go")), "{output}");
}

#[test]
fn nightly_a_copy_of_an_adapter_counts_the_same_files_and_lost_counters_are_reported() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let folder = folder("coverage-copy");
    assert_eq!(call(&folder, "core new mine --language go").0, 0);
    shell(&folder, "go build -C mine -trimpath -buildvcs=false -coverpkg=.,go.etcd.io/raft/... -o core .");
    assert_eq!(measure(&folder, "mine/core")["files"], measure(&folder, "etcd")["files"]);
    // The first process serves the check, and the second one the run.
    let core = "echo >>starts; [ $(wc -l <starts) -ne 2 ] || unset GOCOVERDIR; exec mine/core";
    let output =
        sweep(&folder, &["check_calm", "--seeds", "1", "--check-determinism", "1", "--coverage", "--core", core]);
    assert_eq!(output["coverage"][0]["lost_processes"], 1);
}

#[test]
fn nightly_raft_rs_and_a_project_of_the_tokio_kit_are_measured() {
    let folder = folder("coverage-rust");
    if call(&folder, "sweep check_calm --seeds 1 --core raft-rs --coverage").1.contains("add llvm-tools") {
        let package = r"llvm-$(rustc -vV | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p')";
        shell(&folder, &format!("apt-get update && apt-get install -y {package} || rustup component add llvm-tools"));
    }
    let coverage = measure(&folder, "raft-rs");
    let missed = column(&coverage["never_entered"], "name");
    assert!(missed.contains(&"commit_to_and_set_conf_states") && !missed.contains(&"become_leader"), "{missed:?}");
    assert_eq!(coverage["total"], profile(&folder, &coverage).matches("\nDA:").count());
    assert!(column(&coverage["files"], "file").iter().all(|file| file.starts_with("raft-0.")));

    assert_eq!(call(&folder, "core new mine --kit tokio").0, 0);
    shell(&folder.join("mine/raft"), &format!("{} --target-dir target", advice(&folder, ("  Rust", "\nWithout"))));
    let coverage = measure(&folder, "mine/raft/target/release/adapter");
    assert_eq!(column(&coverage["files"], "file"), ["raft/src/raft.rs"]);
}
