//! The Go kit and its two examples: a Raft with goroutines, and a whole server.

use crate::support::adapters::has_one_digest;
use crate::support::program::{call, go};
use crate::support::projects::{copy_passes_the_check, edited_example, edited_go_example, project_test_sweeps};

#[test]
fn the_go_example_and_the_tests_of_its_kit_pass() {
    let copy = copy_passes_the_check("--kit", "go").join("my raft");
    let (has_passed, told) = go(&copy.join("go-kit"), &["test", "./..."]);
    assert!(has_passed, "{told}");
    project_test_sweeps(&copy.join("raft"), &["go", "test", "-v", "."]);
}

#[test]
fn a_raft_may_change_its_memory_before_its_disk_and_select_over_two_timers() {
    let select =
        "select { case <-time.After(r.ElectionTimeout/9): case <-time.After(r.ElectionTimeout/9): rand.Int() }";
    let edits = [
        ("r.Storage.Save(change)", "defer r.Storage.Save(change)"),
        ("time.Sleep(r.ElectionTimeout/8 + rand.N(r.ElectionTimeout/8))", select),
    ];
    let sweep = ["sweep", "dense_elections", "--seeds", "2", "--check-determinism", "1", "--core", "./core"];
    let (code, told) = call(&edited_go_example("habits", &edits), &sweep);
    assert_eq!(code, 0, "{told}");
}

#[test]
fn the_report_of_a_deadlock_has_the_blocked_stacks() {
    let example = edited_go_example("deadlock", &[("r.votes++", "r.mu.Lock()")]);
    let (code, told) = call(&example, &["run", "light", "--core", "./core"]);
    assert!(code != 0 && told.starts_with("FAILED leader_emerges"), "{told}");
    assert!(told.contains("has 1 goroutine blocked (sync.Mutex.Lock) in main.(*Raft).countVote (raft.go:"), "{told}");
    assert!(told.contains("holding the mutex from main.(*Raft).ticker"), "{told}");
}

#[test]
fn the_example_server_passes_with_one_digest_in_one_process_and_in_many() {
    let example = copy_passes_the_check("--kit", "go-server").join("my raft/raft");
    let (code, told) = call(&example, &["sweep", "--seeds", "16", "--core", "./core"]);
    assert_eq!(code, 0, "{told}");
    has_one_digest(&example, "./core");
}

#[test]
fn the_check_notices_a_package_variable_and_a_process_for_each_node_cures_it() {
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
