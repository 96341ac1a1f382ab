//! The example of the kit for goroutines, and the findings in hashicorp/raft and openraft.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::libraries::{call, copy_passes_the_check, folder, meets};
use crate::{ROOT, is_there, seeds};

pub fn go(folder: &Path, arguments: &[&str]) -> (bool, String) {
    let Output { status, stdout, stderr } =
        Command::new("go").args(arguments).current_dir(folder).output().expect("Go");
    (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
}

#[test]
fn the_go_example_and_the_tests_of_its_kit_pass() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let copy = copy_passes_the_check("--kit", "go").join("my raft");
    let (has_passed, told) = go(&copy.join("go-kit"), &["test", "./..."]);
    assert!(has_passed, "{told}");
    project_test_sweeps(&copy.join("raft"), &["go", "test", "-v", "."]);
}

/// The test of a new project passes, is never cached, and fails without kraftbed or for a file in `kept`.
pub fn project_test_sweeps(example: &Path, command: &[&str]) {
    let test = |kraftbed: &str| {
        let variables = [("KRAFTBED", kraftbed), ("KRAFTBED_SEED", "1"), ("KRAFTBED_SEEDS", "1")];
        let output = Command::new(command[0]).args(&command[1..]).envs(variables).current_dir(example).output();
        let Output { status, stdout, stderr } = output.expect("the tool is installed");
        (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
    };
    for _ in 0..2 {
        let (has_passed, told) = test(env!("CARGO_BIN_EXE_kraftbed"));
        assert!(has_passed && told.contains("1 passed, 0 failed") && !told.contains("(cached)"), "{told}");
    }
    let (has_passed, told) = test("./missing");
    assert!(!has_passed && told.contains("Install kraftbed"), "{told}");
    fs::create_dir(example.join("kept")).expect("a folder");
    fs::write(example.join("kept/torn.json"), "{").expect("a file");
    let (has_passed, told) = test(env!("CARGO_BIN_EXE_kraftbed"));
    assert!(!has_passed && told.contains("torn.json") && told.contains("KRAFTBED_SEED=1 "), "{told}");
}

#[test]
fn a_raft_may_change_its_memory_before_its_disk_and_select_over_two_timers() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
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
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let example = edited_go_example("deadlock", &[("r.votes++", "r.mu.Lock()")]);
    let (code, told) = call(&example, &["run", "light", "--core", "./core"]);
    assert!(code != 0 && told.starts_with("FAILED leader_emerges"), "{told}");
    assert!(told.contains("has 1 goroutine blocked (sync.Mutex.Lock) in main.(*Raft).countVote (raft.go:"), "{told}");
    assert!(told.contains("holding the mutex from main.(*Raft).ticker"), "{told}");
}

#[test]
fn nightly_the_tutorials_bisection_finds_a_kept_bug_and_skips_broken_commits() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let example = edited_go_example("bisection", &[(" && r.term == args.Term", "")]);
    let (_, told) = call(&example, &["sweep", "dense_losses", "--max-fail", "1", "-j", "1", "--core", "./core"]);
    let result = told.lines().find_map(|line| line.strip_prefix("files: ")).expect(&told);
    assert_eq!(call(&example, &["keep", result, "--time-limit", "10m", "--run-commands", "yes"]).0, 0);
    // Git tries the commits in the middle first.
    let history = r#"
        PATH="$(dirname "$1"):$PATH" good="$2/src/kits/go-example/raft.go" bad="$(cat raft/raft.go)"
        git init --quiet; git config user.name test; git config user.email test@example.org
        commit() { cat > raft/raft.go; git add raft/raft.go; git commit --quiet -m "$1"; git tag "$1"; }
        commit GOOD < "$good"
        echo "package main" | commit no_build
        { cat "$good"; echo 'func init() { panic("no hello") }'; } | commit no_hello
        sed 's/go r.ticker()/panic("no node")/' "$good" | commit no_node
        commit repaired < "$good"
        printf '%s' "$bad" | commit bug
        printf '%s' "$bad // later" | commit BAD
        export TMPDIR="$PWD/.."
    "#;
    let page = fs::read_to_string(format!("{ROOT}/src/foreign/README.md")).expect("the tutorial");
    let mut blocks = page.split("```").filter_map(|block| block.strip_prefix("sh"));
    let script = history.to_owned() + blocks.find(|block| block.contains("git bisect")).expect("the commands");
    let arguments = ["-ec", &script, "sh", env!("CARGO_BIN_EXE_kraftbed"), ROOT];
    let output = Command::new("sh").args(arguments).current_dir(example.join("..")).output().expect("a shell");
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(told.contains("] no_node\n") && told.contains("\n    bug\n"), "{output:?}");
}

fn edited_go_example(name: &str, edits: &[(&str, &str)]) -> PathBuf {
    edited_example(name, ("go", "raft.go"), edits)
}

/// The folder of a built copy of a Go kit's example, with these replacements in one file.
pub fn edited_example(name: &str, (kit, file): (&str, &str), edits: &[(&str, &str)]) -> PathBuf {
    let folder = folder(name);
    assert_eq!(call(&folder, &["core", "new", "copy", "--kit", kit]).0, 0);
    let example = folder.join("copy/raft");
    let mut source = fs::read_to_string(example.join(file)).expect("the example");
    for (old, new) in edits {
        assert!(source.contains(old), "{old}");
        source = source.replace(old, new);
    }
    fs::write(example.join(file), source).expect("a file");
    let build = ["run", "-trimpath", "kraftbed/kit/build", "-trimpath", "-buildvcs=false", "-o", "core", "."];
    let (is_built, told) = go(&example, &build);
    assert!(is_built, "{told}");
    example
}

#[test]
fn hashicorp_has_its_findings_with_and_without_the_simulator() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    seeds::all([
        meets("hashicorp", "heartbeat_races_main_loop"),
        meets("hashicorp", "install_keeps_conflicting_log"),
        meets("hashicorp", "transfer_never_ends"),
        meets("hashicorp", "timed_out_append_renews_lease"),
        meets("hashicorp", "verify_counts_nonvoters"),
        meets("hashicorp", "verify_counts_earlier_responses"),
        meets("hashicorp", "late_vote_elects_second_leader"),
        meets("hashicorp", "late_transfer_reaches_nonvoter"),
        meets("hashicorp", "candidate_keeps_old_leader"),
        meets("hashicorp", "late_append_restores_old_voters"),
        meets("hashicorp", "install_forgets_later_voters"),
        meets("hashicorp", "failed_pipeline_blocks_replication"),
        meets("hashicorp", "replay_skips_voters"),
        meets("hashicorp", "long_replay_blocks_start"),
        meets("hashicorp", "failed_write_changes_voters"),
        meets("hashicorp", "torn_bootstrap_leaves_no_voters"),
        meets("hashicorp", "own_snapshot_overtaken"),
        meets("hashicorp", "transfer_trusts_next_index"),
        meets("hashicorp:1.7.3", "torn_vote_skips_log_check"),
    ]);
    let defects = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/cores/hashicorp/defects");
    let (_, told) = go(&defects, &["test", "-v"]);
    assert!(told.contains("--- FAIL") && !told.contains("--- PASS"), "{told}");
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn hashicorp_has_its_findings_on_both_real_stores() {
    if is_there("hashicorp-stores", &["go"]) {
        seeds::all([
            meets("hashicorp-stores +raft_wal=false", "torn_vote_skips_log_check"),
            meets("hashicorp-stores +raft_wal=false", "snapshot_files_not_synced"),
            meets("hashicorp-stores +raft_wal", "sealed_segment_refuses_appends"),
            meets("hashicorp-stores +raft_wal", "reopened_segment_not_synced"),
            meets("hashicorp-stores +raft_wal=false", "reopened_database_not_synced"),
        ]);
    }
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn nightly_raft_wal_loses_entries_to_a_late_snapshot_and_its_adapter_keeps_the_rules() {
    if is_there("hashicorp-stores", &["go"]) {
        seeds::all([meets("hashicorp-stores", "install_deletes_acknowledged_entries")]);
        let (code, told) = call(&folder("checked stores"), &["core", "check", "hashicorp-stores"]);
        assert_eq!(code, 0, "{told}");
    }
}

/// Slow links make elections fail, until the terms and votes need a new block of the full disk.
#[test]
fn a_candidate_of_hashicorp_that_cannot_store_its_vote_may_vote_for_another() {
    if !is_there("hashicorp", &["go"]) {
        return;
    }
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 5, "duration": "15s",
        "settings": { "election_timeout": "100ms", "sync": ["20ms", "30ms"], "latency": ["40ms", "120ms"] },
        "steps": [{ "at": "10ms", "do": { "disk_full": "all", "odds": "1/2", "lasting": "15s" } }]
    }"#;
    let (folder, core) = (folder("vote not stored"), "hashicorp +pre_vote=false +clear_old_candidate");
    fs::write(folder.join("x.json"), scenario).expect("a file");
    let (code, told) = call(&folder, &["sweep", "x.json", "--seeds", "10", "--core", core]);
    assert_eq!(code, 0, "{told}");
}

#[test]
fn openraft_passes_where_it_differs_from_other_cores_within_rafts_rules() {
    let cases = [(Behaviour::HandoverSkipsEpochs, "slow_votes"), (Behaviour::VoteLeavesAfterItsEpoch, "dense_disks")];
    passes_with("openraft", &cases);
}

#[test]
fn openraft_reports_its_findings() {
    let findings = ["restarted_leader_skips_pre_vote", "learner_campaigns_after_transfer"];
    seeds::all(findings.map(|finding| meets("openraft", finding)));
}

/// The gate skips it, because a second build of openraft takes minutes.
#[test]
fn nightly_openrafts_alpha_may_resume_its_leadership_but_not_reuse_a_log_id() {
    let alpha = "openraft:0.10.0-alpha.37";
    seeds::all(["restored_leader_reuses_log_id", "full_channel_blocks_node"].map(|finding| meets(alpha, finding)));
    let cases = [
        (Behaviour::CommitIsShownAfterItsEpoch, "dense_elections"),
        (Behaviour::RemovedLeaderResumes, "dense_disks"),
        (Behaviour::LeaderElectedDuringRemovalResumes, "dense_voters"),
    ];
    passes_with(alpha, &cases);
}

/// For each behaviour, a run of its scenario shows it and passes.
fn passes_with(core: &str, cases: &[(Behaviour, &str)]) {
    seeds::all(cases.iter().map(|(behaviour, scenario)| {
        seeds::find(&format!("{core}: {behaviour:?}"), 3000, |seed| {
            let (seed, is_alpha) = (seed.to_string(), core.contains("alpha"));
            let mut run = vec!["run", scenario, "--seed", seed.as_str(), "--core", core, "--trace"];
            if is_alpha {
                // Its workaround would keep leaders from resuming their epochs. Without it, a run may fail.
                run.extend(["--known", "none"]);
            }
            let (code, told) = call(&folder(&format!("{behaviour:?}")), &run);
            let is_shown = behaviours(&told).contains(behaviour);
            assert!(code == 0 || code != 2 && (is_alpha || !is_shown), "{}", run.join(" "));
            (is_shown && code == 0).then_some(()).ok_or_else(|| "the trace lacks it, or has a finding".to_owned())
        })
    }));
}

#[derive(Debug, PartialEq)]
enum Behaviour {
    HandoverSkipsEpochs,
    VoteLeavesAfterItsEpoch,
    CommitIsShownAfterItsEpoch,
    RemovedLeaderResumes,
    LeaderElectedDuringRemovalResumes,
}

/// The state of a node, as far as a trace has shown it.
#[derive(Default)]
struct Node {
    epoch: u64,
    is_leader: bool,
    is_voter: bool,
    is_starting: bool,
    has_campaigned_as_voter: bool,
    /// The epoch of each write to the log, by its end.
    writes: BTreeMap<u64, u64>,
}

fn behaviours(trace: &str) -> Vec<Behaviour> {
    let (mut nodes, mut shown) = (BTreeMap::<&str, Node>::new(), Vec::new());
    let (mut resigned_epoch, mut committed) = (None, 0);
    let number = |word: &str| word.rsplit('.').next().and_then(|end| end.parse::<u64>().ok()).expect("a number");
    for line in trace.lines() {
        let words = Vec::from_iter(line.split([' ', '@', ',']).filter(|word| !word.is_empty()));
        let [_, place, ref event @ ..] = words[..] else { continue };
        let node = nodes.entry(place).or_default();
        match *event {
            ["script:", leader, "is", "asked", "to", "stop", ..] => resigned_epoch = Some(nodes[leader].epoch),
            ["starts", "again", ..] => node.is_starting = true,
            ["writes", "the", "entries", range, .., epoch] => _ = node.writes.insert(number(range), number(epoch)),
            [role, epoch, end] if end.starts_with("end=") => {
                (node.epoch, node.is_leader) = (number(epoch), role == "leader");
                node.has_campaigned_as_voter =
                    if node.is_leader { node.has_campaigned_as_voter } else { node.is_voter };
                let skips = node.is_leader && resigned_epoch.is_some_and(|epoch| node.epoch > epoch + 1);
                shown.extend(skips.then_some(Behaviour::HandoverSkipsEpochs));
            }
            ["→", _, "Vote", epoch, "granted"] if number(epoch) < node.epoch => {
                shown.push(Behaviour::VoteLeavesAfterItsEpoch)
            }
            ["note:", "high", "watermark", end] if number(end) > committed => {
                committed = number(end);
                let is_late = node.is_leader && node.writes.get(&committed).is_some_and(|&epoch| epoch < node.epoch);
                shown.extend(is_late.then_some(Behaviour::CommitIsShownAfterItsEpoch));
            }
            ["has", "the", "voters", ..] => {
                node.is_voter = event.contains(&place);
                if std::mem::take(&mut node.is_starting) && node.is_leader && !node.is_voter {
                    shown.push(match node.has_campaigned_as_voter {
                        true => Behaviour::RemovedLeaderResumes,
                        false => Behaviour::LeaderElectedDuringRemovalResumes,
                    });
                }
            }
            _ => {}
        }
    }
    shown
}

#[test]
fn the_libraries_keep_the_rules_of_the_protocol() {
    for core in ["openraft", "hashicorp"].into_iter().filter(|&core| core == "openraft" || is_there(core, &["go"])) {
        let (code, told) = call(&folder("checked"), &["core", "check", core]);
        assert_eq!(code, 0, "{core}: {told}");
    }
}
