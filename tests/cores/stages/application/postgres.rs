//! Applications with the PostgreSQL of this machine.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use super::{ONE_JVM, fails_with, maven, project};
use crate::support::program::read_json;
use crate::tested;

#[test]
fn the_server_behaves_as_postgresql_and_replays_in_parallel_jobs() {
    let project = project("postgres-passes", "shop");
    let options = "-Dkraftbed.options=--jobs 2 --check-determinism 1";
    let told = maven(&project, "PostgresTest#passes*,ShippingTest#isCorrect", &[options]).unwrap();
    assert_eq!(told.matches("the database is PostgreSQL ").count(), 5, "{told}");
    let sweep = read_json(&project.join("sim-results/shop.ShippingTest.isCorrect/sweep/sweep.json"));
    assert!(sweep["core_builds"].to_string().contains(" and PostgreSQL "), "{}", sweep["core_builds"]);
}

#[test]
fn a_story_shows_the_statements_behind_each_mistake() {
    let project = project("postgres-mistakes", "shop");
    for (test, words) in [
        ("ignoresAnError", ["error 23505, duplicate key", "insert into parcels (name) values ('parcel "]),
        ("ignoresAllErrors", ["has no result", "in place of a commit, because it has had error 23505"]),
        ("remembersAPosition", ["has no result", "select id, name from parcels where id > "]),
        ("inventsKeys", ["the key of parcel ", "Request-key: "]),
    ] {
        fails_with(&project, &format!("ShippingTest#{test}"), &[ONE_JVM], &words);
    }
}

#[test]
fn a_story_shows_the_whole_call_of_its_record() {
    let project = project("postgres-batches", "shop");
    let rolled_back = "rolls back for n1 a transaction that inserts";
    for (test, words) in [
        ("ignoresAnErrorBehindItsRecords", ["runs for n1: insert into stored values ('value-", "23505", rolled_back]),
        (
            "ignoresAnErrorBeforeItsRecords",
            ["('taken') → error 23505", "it skips the", "insert into stored values ('value-"],
        ),
        ("insertsAnArrayTwiceThroughAFunction", ["runs and commits", "copy_all('{value-", "into copies"]),
        (
            "lacksAPrivilege",
            ["refuses for n1: delete from stored", "error 42501, permission denied", "has logged in as guest"],
        ),
        ("waitsForItsOwnLock", ["wait in: insert into stored", "another transaction is open", "catches up"]),
    ] {
        fails_with(&project, &format!("BatchesTest#{test}"), &[ONE_JVM], &words);
    }
}

#[test]
fn a_story_calls_only_the_rows_of_the_table_committed() {
    maven(&project("postgres-law", "shop"), "TrueStoryTest", &[ONE_JVM]).unwrap();
}

#[test]
fn a_test_sets_up_roles_schemas_settings_and_databases() {
    let project = project("postgres-set-up", "shop");
    let told = maven(&project, "SetUpTest#passes*", &["-Dkraftbed.options=--jobs 1 --check-determinism 1"]).unwrap();
    assert_eq!(told.matches(" passes ").count(), 4, "{told}");
    let words = ["the dependency db starts", "line 2: ERROR: type \"integr\" does not exist", "parameter \"wal_levl\""];
    fails_with(&project, "SetUpTest#hasAWrong*", &[ONE_JVM], &words);
}

#[test]
fn an_endless_query_ends_its_run_and_no_process_outlives_a_kill() {
    let project = project("postgres-endless", "shop");
    let scratch = tempfile::tempdir().expect("a folder");
    fs::set_permissions(scratch.path(), std::os::unix::fs::PermissionsExt::from_mode(0o755)).expect("a mode");
    let start = || {
        let mut maven = Command::new("mvn");
        maven.args(["--batch-mode", "--quiet", "test", "-Dtest=PostgresTest#computesForEver", ONE_JVM]);
        maven.env("KRAFTBED", tested::program()).env("TMPDIR", scratch.path()).current_dir(&project);
        maven.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("Maven starts")
    };
    let mut killed = start();
    wait_until("a backend runs", || servers_below(scratch.path()).len() > 4);
    let ancestors = std::iter::successors(servers_below(scratch.path()).first().copied(), |id| parent_of(*id));
    let is_kraftbed =
        |id: &u32| fs::read_to_string(format!("/proc/{id}/comm")).is_ok_and(|name| name.trim() == "kraftbed");
    let kraftbed = ancestors.take(10).find(is_kraftbed).expect("kraftbed has started the server");
    assert!(Command::new("kill").args(["-9", &kraftbed.to_string()]).status().expect("kill starts").success());
    wait_until("the servers end", || servers_below(scratch.path()).is_empty());
    killed.wait().expect("Maven ends");
    let folders = || fs::read_dir(scratch.path()).expect("a folder").flatten().map(|it| it.path().join("postgres-0"));
    let abandoned = folders().find(|folder| folder.exists()).expect("the killed run has left its files");

    let told = String::from_utf8(start().wait_with_output().expect("Maven ends").stdout).expect("text");
    let unfolded = Vec::from_iter(told.split_whitespace()).join(" ");
    assert!(unfolded.contains("real seconds without a wait; it runs do 'begin loop"), "{told}");
    assert!(told.contains("Failures: 0, Errors: 1"), "{told}");
    assert!(!abandoned.exists() && servers_below(scratch.path()).is_empty());
}

#[test]
fn without_the_server_one_message_names_its_package() {
    let project = project("postgres-missing", "shop");
    let mut maven = Command::new("mvn");
    maven.args(["--batch-mode", "--quiet", "test", "-Dtest=ShopTest", "-Dkraftbed.seeds=1"]).current_dir(&project);
    let output = maven.env("KRAFTBED", tested::program()).env("KRAFTBED_POSTGRES", "/nowhere").output().expect("Maven");
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(!output.status.success() && told.contains("the package postgresql"), "{told}");
    assert_eq!(told.matches(" passes ").count(), 2, "the tests without SQL pass: {told}");
}

/// The processes that work in a cluster below this folder.
fn servers_below(folder: &Path) -> Vec<u32> {
    let ids = fs::read_dir("/proc").expect("/proc").flatten().filter_map(|it| it.file_name().to_str()?.parse().ok());
    let is_cluster = |place: &Path| place.starts_with(folder) && place.to_string_lossy().contains("/postgres-");
    ids.filter(|id: &u32| fs::read_link(format!("/proc/{id}/cwd")).is_ok_and(|place| is_cluster(&place))).collect()
}

fn parent_of(id: u32) -> Option<u32> {
    let status = fs::read_to_string(format!("/proc/{id}/status")).ok()?;
    status.lines().find_map(|line| line.strip_prefix("PPid:"))?.trim().parse().ok()
}

fn wait_until(what: &str, holds: impl Fn() -> bool) {
    for _ in 0..6000 {
        if holds() {
            return;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
    panic!("ten minutes have passed, and it has never happened that {what}");
}
