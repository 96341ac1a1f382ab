//! Whole servers in Go: the kit's example, a process for each node, and etcd.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::kits::{edited_example, go};
use crate::libraries::{call, copy_passes_the_check, folder, meets};
use crate::{ROOT, is_there, seeds};

#[test]
fn the_example_server_passes_with_one_digest_in_one_process_and_in_many() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let example = copy_passes_the_check("--kit", "go-server").join("my raft/raft");
    let (code, told) = call(&example, &["sweep", "--seeds", "16", "--core", "./core"]);
    assert_eq!(code, 0, "{told}");
    has_one_digest(&example, "./core");
}

fn has_one_digest(folder: &Path, core: &str) {
    let [shared, apart] = [core, &format!("{core} +process_per_node")].map(|core| {
        let (code, told) = call(folder, &["run", "server_restarts", "--seed", "1", "--core", core]);
        assert_eq!(code, 0, "{told}");
        told.split("digest ").nth(1).and_then(|rest| rest.split_whitespace().next()).expect(&told).to_owned()
    });
    assert_eq!(shared, apart);
}

#[test]
fn the_check_notices_a_package_variable_and_a_process_for_each_node_cures_it() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let edits = [
        ("type Operation int", "var starts time.Duration\n\ntype Operation int"),
        ("recovered, err :=", "starts++; time.Sleep(starts * time.Millisecond); recovered, err :="),
        ("s := &Server{", "if starts > 3 && config.Timeout == 500*time.Millisecond { panic(0) }; s := &Server{"),
    ];
    let example = edited_example("package variable", ("go-server", "server.go"), &edits);
    let (code, told) = call(&example, &["core", "check", "./core"]);
    assert!(code != 0 && told.contains("+process_per_node"), "{told}");
    let (code, told) = call(&example, &["core", "check", "./core +process_per_node"]);
    assert_eq!(code, 0, "{told}");
    let (code, told) = call(&example, &["run", "server_blackout", "--seed", "1", "--core", "./core"]);
    assert!(code == 1 && told.contains("shared state: this seed passes with +process_per_node"), "{told}");
}

#[test]
fn nightly_calls_of_antithesis_sdk_are_assertions() {
    if !is_there("etcd", &["go"]) {
        return;
    }
    let example = edited_example("antithesis", ("go-server", "server.go"), &[]);
    let calls = r#"assert.Sometimes(found != nil, "a key is found", nil)
        assert.AlwaysLessThan(len(s.log.Entries), 9, "the log is short", map[string]any{"key": request.Key})
        if request.Start < 0 { assert.Reachable("a start is negative", nil) }
        if request.Operation == PutAll {"#;
    let server = fs::read_to_string(example.join("server.go")).expect("the server");
    let server = server.replace("if request.Operation == PutAll {", calls);
    let server = server.replace("import (", "import (\n\"github.com/antithesishq/antithesis-sdk-go/assert\"");
    fs::write(example.join("server.go"), server).expect("a file");
    for command in ["get github.com/antithesishq/antithesis-sdk-go@v0.5.0", "run kraftbed/kit/build -o core ."] {
        let (has_worked, told) = go(&example, &command.split(' ').collect::<Vec<_>>());
        assert!(has_worked, "{told}");
    }
    let (code, told) = call(&example, &["sweep", "server_alone", "--seeds", "4", "--core", "./core"]);
    assert_eq!(code, 1, "{told}");
    for words in ["\"the log is short\" is broken", "\"left\":9", "a key is found (", "a start is negative\n"] {
        assert!(told.contains(words), "{words}: {told}");
    }
}

#[test]
fn nightly_etcd_replays_and_has_its_findings() {
    if !is_there("etcd-server", &["go"]) {
        return;
    }
    let folder = folder("etcd-server");
    let (code, told) = call(&folder, &["core", "check", "etcd-server"]);
    assert_eq!(code, 0, "{told}");
    has_one_digest(&folder, "etcd-server");
    seeds::all(defects().iter().map(|name| meets("etcd-server", name)));
}

#[test]
fn nightly_a_kill_before_a_sync_harms_etcd_only_without_the_workaround() {
    if !is_there("etcd-server", &["go"]) {
        return;
    }
    for (name, harm) in [("reopened_database", "freepages"), ("reopened_wal", "tocommit")] {
        let (folder, scenario) = (folder(name), format!("etcd_server_{name}"));
        let sweep = ["sweep", &scenario, "--seeds", "20", "--power-loss", "ordered", "--core", "etcd-server"];
        let (code, told) = call(&folder, &[&sweep[..], &["--known", "none"]].concat());
        assert!(code == 1 && told.contains(harm), "{told}");
        let (code, told) = call(&folder, &sweep);
        assert!(code == 0 && told.contains(&format!("{name}_not_synced")), "{told}");
    }
}

/// Each sweep has its scenario's share of 300 default runs. The settings turn off the causes of this version's other bugs.
#[test]
fn nightly_default_scenarios_find_the_lost_write_and_the_skipped_entry_of_etcd_3_5_2() {
    if !is_there("etcd-server:3.5.2", &["go"]) {
        return;
    }
    let core = "etcd-server:3.5.2 +defragment_every_ms=1000000000 +compact_every_ms=1000000000 +workload_rate=0 +rare_pauses=0";
    // Issue 14370 needs a single member, and issue 13766 a periodic commit of the database.
    let without_commits = format!("{core} +batch_ms=1000000000");
    for (scenario, runs, core) in [("server_alone", "75", &*without_commits), ("server_restarts", "37", core)] {
        let sweep = ["sweep", scenario, "--seeds", runs, "--power-loss", "ordered", "--core", core];
        let (code, told) = call(&folder("etcd 3.5.2"), &sweep);
        let kinds = ["acknowledged_put_lost", "watches_differ", "revisions_differ", "replicas_differ"];
        assert!(code == 1 && kinds.iter().any(|kind| told.contains(kind)), "{told}");
    }
}

#[test]
fn nightly_each_test_of_etcds_defects_fails_until_the_fixes_are_applied() {
    if !is_there("etcd-server", &["go"]) {
        return;
    }
    let copy = folder("etcd's defects");
    let shell = |script: &str| {
        let output = Command::new("sh").args(["-ec", script, ROOT]).current_dir(&copy).output().expect("a shell");
        assert!(output.status.success(), "{output:?}");
    };
    shell(r#"cp -R "$0"/src/cores/etcd-server/defects/* ."#);
    let (_, told) = go(&copy, &["test", "-trimpath", "-vet=off"]);
    assert_eq!(told.matches("DEFECT: ").count(), defects().len(), "{told}");
    shell(
        r#"copy() { cp -R "$(go list -m -f '{{.Dir}}' $1)" $2; chmod -R u+w $2; go mod edit -replace $1=./$2; }
        copy go.etcd.io/etcd/server/v3 server; copy go.etcd.io/bbolt bbolt
        git init --quiet; git apply fixes/*"#,
    );
    let (has_passed, told) = go(&copy, &["test", "-trimpath", "-vet=off"]);
    assert!(has_passed, "{told}");
}

/// The names of the fixes.
fn defects() -> Vec<String> {
    let fixes = fs::read_dir(format!("{ROOT}/src/cores/etcd-server/defects/fixes")).expect("the fixes").flatten();
    fixes.map(|fix| fix.path().file_stem().expect("a name").display().to_string()).collect()
}
