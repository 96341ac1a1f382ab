//! Whole etcd servers: their findings, and the tests and fixes of their defects.

use std::fs;
use std::process::Command;

use crate::support::adapters::{has_one_digest, keeps_the_protocol};
use crate::support::findings::{keeps_digests, meets, recognises_causes};
use crate::support::program::{call, folder, go};
use crate::{ROOT, purposes, seeds};

#[test]
fn each_scenario_of_whole_servers_reaches_its_situation() {
    purposes::prove(&purposes::scripted("servers/"), Some("etcd-server"), 3);
}

#[test]
fn etcd_replays_and_has_its_findings() {
    keeps_the_protocol("etcd-server");
    has_one_digest(&folder("etcd-server"), "etcd-server");
    seeds::all(defects().iter().map(|name| meets("etcd-server", name)));
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("etcd-server");
    keeps_digests("etcd-server", 300);
}

#[test]
fn a_kill_before_a_sync_harms_etcd_only_without_the_workaround() {
    for (name, harm) in [("reopened_database", "freepages"), ("reopened_wal", "tocommit")] {
        let (folder, scenario) = (folder(name), format!("etcd_server_{name}"));
        let sweep = ["sweep", &scenario, "--seeds", "20", "--power-loss", "ordered", "--core", "etcd-server"];
        let (code, told) = call(&folder, &[&sweep[..], &["--known", "none"]].concat());
        assert!(code == 1 && told.contains(harm), "{told}");
        let (code, told) = call(&folder, &sweep);
        assert!(code == 0 && told.contains(&format!("{name}_not_synced")), "{told}");
    }
}

/// The settings turn off the causes of this version's other bugs.
#[test]
fn default_scenarios_find_the_lost_write_and_the_skipped_entry_of_etcd_3_5_2() {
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
fn each_test_of_etcds_defects_fails_until_the_fixes_are_applied() {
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
