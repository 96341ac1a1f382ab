//! `run --real` and `sweep --real`: real nodes play the steps of a scenario, and broken nodes fail.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use crate::commands::run;
use crate::folder;
use crate::own_nodes::{Tool, signal};
use crate::tested;

/// Writes a scenario with short timeouts beside the folders of the tests.
fn write_scenario(name: &str, keys: &Value) {
    let mut scenario = json!({
        "about": "A test of real nodes.", "version": 1, "voters": 3, "duration": "1s",
        "settings": { "fetch_timeout": "600ms", "election_timeout": "300ms", "request_timeout": "600ms" },
        "workload": [{ "clients": 2, "kind": "producer", "rate": "40/s" }]
    });
    keys.as_object().expect("keys").iter().for_each(|(key, value)| scenario[key] = value.clone());
    let text = serde_json::to_string_pretty(&scenario).expect("JSON");
    fs::write(folder::of_this_run().join(format!("{name}.json")), text).expect("target/tmp can be written");
}

/// Plays a scenario on real nodes, and returns the JSON of the run, which must have this exit code.
fn play(name: &str, keys: &Value, flags: &str, code: i32) -> (Value, Tool) {
    write_scenario(name, keys);
    let mut tool = Tool::start(name, format!("run ../{name}.json --real --output-format json {flags}").trim_end());
    assert_eq!(tool.await_exit(), Some(code), "{}{}", tool.read("out"), tool.read("error"));
    (serde_json::from_str(&tool.read("out")).expect("one JSON object"), tool)
}

/// Writes a program that runs these shell commands before it becomes the node. `$data` is the node's data directory.
fn broken_node(name: &str, commands: &str) -> String {
    let file = folder::of_this_run().join(format!("{name}.sh"));
    let program = tested::program();
    let text =
        format!("#!/bin/sh\nkraftbed='{program}' data=${{2%.properties}}\n{commands}\nexec \"$kraftbed\" \"$@\"\n");
    fs::write(&file, text).expect("target/tmp can be written");
    fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).expect("our file");
    format!("--node-program ../{name}.sh")
}

fn timeline(run: &Value) -> Vec<&str> {
    run["timeline"].as_array().expect("a timeline").iter().filter_map(|line| line["what"].as_str()).collect()
}

fn longest_outage_ms(run: &Value) -> u64 {
    run["availability"]["longest_outage_nanoseconds"].as_u64().expect("a measurement") / 1_000_000
}

fn serving() -> Value {
    json!({ "leader": "agreed", "acknowledged": 5 })
}

#[test]
fn the_relays_give_links_the_distance_and_the_bandwidth_of_their_regions() {
    let link = json!({ "latency": "40ms", "bandwidth": "500kB/s" });
    let keys = json!({
        "voters": 1, "duration": "3s", "settings": { "disk_bandwidth": "1MB/s" },
        "regions": { "home": { "nodes": [0], "to": { "office": link } }, "office": { "clients": [0] } },
        "workload": [{ "clients": 1, "kind": "append", "rate": "2/s", "value_bytes": 60_000, "reads": "none" }],
        "steps": [{ "do": "heal" }]
    });
    let (run, tool) = play("real_regions", &keys, "", 0);
    // 80 ms for the round trip, and 120 ms for the value. A busy machine adds to that.
    let median_ms = run["availability"]["latency_nanoseconds"]["median"].as_u64().expect("a latency") / 1_000_000;
    assert!((200..400).contains(&median_ms), "{run}");
    assert!(tool.read("error").contains("in the place of disk_bandwidth"), "{}", tool.read("error"));
}

#[test]
fn the_steps_on_processes_mean_the_same_nodes_as_in_the_simulator() {
    let caught_up = json!({ "leader": "agreed", "high_watermark_gains": 3, "on": "voters" });
    let keys = json!({
        "observers": 1,
        "workload": [{ "clients": 2, "kind": "producer", "rate": "40/s" }, { "clients": 2, "kind": "kv", "rate": "20/s" }],
        "steps": [
            { "when": serving(), "let": { "a": { "any": "voters" }, "b": { "any": "voters" } }, "do": { "kill": "a" } },
            { "when": serving(), "do": { "restart": "a" } },
            { "when": caught_up, "do": { "pause": "b", "lasting": "300ms" } },
            { "after": "300ms", "when": caught_up, "do": { "shutdown": "a", "lasting": "100ms" } },
            { "when": caught_up, "do": { "wipe": "b" } }
        ]
    });
    let (real, tool) = play("real-processes", &keys, "--seed 3", 0);
    assert_eq!(real["faults"], json!({ "kill": 1, "pause": 1, "shutdown": 1, "wipe": 1 }), "{real:#}");
    let (simulated, ..) = run(&["run", "real-processes.json", "--seed", "3", "--output-format", "json"]);
    let names = |run: &Value| {
        let first = timeline(run).into_iter().find(|line| line.starts_with("step 1: let ")).expect("a first step");
        first.split(';').next().map(str::to_owned)
    };
    assert_eq!(names(&real), names(&serde_json::from_str(&simulated).expect("JSON")));
    for property in ["acked_writes_survive", "committed_stays", "log_linearizable", "kv_linearizable", "nodes_catch_up"]
    {
        assert!(real["checked"].as_array().expect("a list").contains(&property.into()), "{property}: {real:#}");
    }

    let result = tool.folder.join("sim-results/real-processes/3-real");
    let result = result.to_str().expect("text");
    let (printed, _, code) = run(&["check", &format!("{result}/history.jsonl")]);
    assert_eq!(code, Some(0), "{printed}");
    assert_eq!(run(&["report", result]).2, Some(0));
    let page = fs::read_to_string(format!("{result}/report.html")).expect("a page");
    assert!(page.contains("does not replay exactly") && page.contains("acked_writes_survive"));
    assert!(Path::new(result).join("nodes/3/__cluster_metadata-0/00000000000000000000.log").is_file());
    let (_, error, code) = run(&["shrink", result]);
    assert!(code == Some(2) && error.contains("is a run of real nodes"), "{error}");
    let (_, notice, _) = run(&["run", result]);
    assert!(notice.contains("is a run of real nodes"), "{notice}");
}

#[test]
fn a_cut_between_nodes_replaces_the_leader() {
    let steps = json!([
        { "when": serving(), "let": { "old": "leader" }, "do": { "isolate": "old" } },
        { "when": { "leader": { "not": "old" } }, "do": "heal" }
    ]);
    let (real, _) = play("real-isolation", &json!({ "steps": steps }), "", 0);
    assert!(real["leader_changes"].as_u64() >= Some(1) && longest_outage_ms(&real) >= 400, "{real:#}");
}

#[test]
fn a_cut_between_clients_and_nodes_is_an_outage_that_a_limit_fails() {
    let steps = json!([{ "when": serving(), "do": { "cut": [["clients", "all"]], "lasting": "30s" } }]);
    let (real, _) = play("real-cut-clients", &json!({ "steps": steps, "expect": { "longest_outage": "1s" } }), "", 5);
    assert_eq!(real["kind"], "outage_too_long", "{real:#}");
}

#[test]
fn a_run_whose_own_process_stands_still_is_undecided() {
    write_scenario("real-stalled", &json!({ "duration": "8s", "expect": { "longest_outage": "1s" } }));
    let mut tool = Tool::start("real-stalled", "run ../real-stalled.json --real --output-format json");
    let has_clients = |tool: &mut Tool| {
        let threads = fs::read_dir(format!("/proc/{}/task", tool.process.id())).ok()?.flatten();
        let mut names = threads.filter_map(|thread| fs::read_to_string(thread.path().join("comm")).ok());
        names.any(|name| name.starts_with("kraftbed-client")).then_some(())
    };
    tool.wait_for("the clients", has_clients);
    let process = tool.process.id().to_string();
    signal("STOP", &process);
    std::thread::sleep(Duration::from_secs(3));
    signal("CONT", &process);
    assert_eq!(tool.await_exit(), Some(3), "{}", tool.read("out"));
    let real: Value = serde_json::from_str(&tool.read("out")).expect("one JSON object");
    assert!(real.to_string().contains("stood still for") && real.get("availability").is_none(), "{real:#}");
}

#[test]
fn a_delay_of_the_links_slows_each_commit_by_a_round_trip() {
    let steps = json!([{ "do": { "jitter": [["all", "all"]], "by": "30ms" } }, { "when": { "acknowledged": 40 }, "do": "heal" }]);
    let workload = json!([{ "clients": 1, "kind": "producer", "rate": "20/s", "reads": "none" }]);
    let (real, _) = play("real-jitter", &json!({ "steps": steps, "workload": workload }), "", 0);
    assert!(real["availability"]["latency_nanoseconds"]["median"].as_u64() >= Some(60_000_000), "{real:#}");
}

#[test]
fn the_operator_changes_the_voters_and_replaces_a_disk() {
    let steps = json!([
        { "when": serving(), "do": { "add_voter": 3 } },
        { "when": { "voters": 4 }, "do": { "remove_voter": "leader" } },
        { "after": "200ms", "when": { "voters": 3, "leader": "agreed" }, "let": { "a": { "any": "followers" } },
          "do": [{ "wipe": "a" }, { "add_voter": "a" }] }
    ]);
    let keys = json!({ "quorum": "dynamic", "observers": 1, "steps": steps });
    let (real, _) = play("real-voters", &keys, "", 0);
    assert!(real["checked"].as_array().expect("a list").contains(&"voter_changes_finish".into()), "{real:#}");
    assert!(real["leader_changes"].as_u64() >= Some(1), "{real:#}");
}

#[test]
fn a_fault_that_needs_the_simulator_is_refused_with_its_place() {
    let steps = json!([{ "do": { "kill": 0 } }, { "do": { "one_of": [{ "kill": 1 }, { "crash": 1 }] } }]);
    write_scenario("real-power", &json!({ "steps": steps }));
    let (_, error, code) = run(&["run", "real-power.json", "--real"]);
    assert!(code == Some(2) && error.contains("a power loss"), "{error}");
    let text = fs::read_to_string(folder::of_this_run().join("real-power.json")).expect("our file");
    let line = text.lines().position(|line| line.contains("one_of")).expect("the second step") - 1;
    assert!(error.contains(&format!("real-power.json:{line}:")), "{error}");

    let keys = json!({ "faults": { "kill": "weak", "drift": "weak" } });
    write_scenario("real-random", &keys);
    let (_, error, code) = run(&["run", "real-random.json", "--real"]);
    assert!(code == Some(2) && error.contains("--without kill,drift"), "{error}");
    play("real-random", &keys, "--without kill,drift", 0);
}

#[test]
fn an_option_of_the_simulator_is_refused() {
    for [command, option] in [["run", "--debug"], ["run", "--core-timeout=1s"], ["sweep", "--coverage"]] {
        let (_, error, code) = run(&[command, "leader_killed", "--real", option]);
        assert!(code == Some(2) && error.contains("--real"), "{option}: {error}");
    }
}

#[test]
fn a_node_that_never_starts_leaves_the_run_undecided() {
    let (real, _) = play("real-unstarted", &json!({}), &broken_node("unstarted", "echo no disk >&2; exit 9"), 3);
    assert!(real.to_string().contains("did not start (exit status: 9): no disk"), "{real:#}");
}

#[test]
fn nodes_that_lose_their_logs_at_a_restart_fail() {
    let forget = r#"if [ -e "$data.ran" ]; then
        rm -r "$data"
        "$kraftbed" storage format --new-voter -c "$2" -t "$(sed -n 's/^cluster.id=//p' "$2")"
    fi
    touch "$data.ran""#;
    let steps = json!([{ "when": serving(), "do": { "kill": "all", "lasting": "10ms" } }]);
    // The clients must not notice the loss themselves.
    let workload = json!([{ "clients": 1, "kind": "append", "operations": 5, "rate": "50/s", "reads": "none" }]);
    let keys = json!({ "steps": steps, "workload": workload, "waive": ["one_leader_per_epoch"] });
    let (real, tool) = play("real-forgetful", &keys, &broken_node("forgetful", forget), 1);
    assert_eq!(real["kind"], "acknowledged_value_lost", "{real:#}");
    let history: Value =
        serde_json::from_str(&tool.read("sim-results/real-forgetful/1-real/linearizability.json")).expect("JSON");
    assert_eq!(history["verdict"], "not_linearizable", "{history:#}");
}

#[test]
fn nodes_that_each_elect_themselves_fail() {
    let alone = r#"own=$(sed -n 's/^node.id=//p' "$2")@$(sed -n 's|^advertised.listeners=PLAINTEXT://||p' "$2")
    set -- "$@" --override "controller.quorum.voters=$own""#;
    let (real, _) = play("real-split", &json!({}), &broken_node("split", alone), 1);
    assert_eq!(real["kind"], "two_leaders", "{real:#}");
}

#[test]
fn a_sweep_keeps_the_run_in_which_a_node_does_not_start_again() {
    let refuse = r#"[ -e "$data.ran" ] && echo "no second start" && exit 9; touch "$data.ran""#;
    write_scenario("real-dead", &json!({ "steps": [{ "when": serving(), "do": { "kill": 1, "lasting": "10ms" } }] }));
    let mut tool =
        Tool::start("real-dead", &format!("sweep ../real-dead.json --real --seeds 2 {}", broken_node("dead", refuse)));
    assert_eq!(tool.await_exit(), Some(1), "{}{}", tool.read("out"), tool.read("error"));
    let printed = tool.read("out");
    assert!(printed.contains("FAILED never_panics") && printed.contains("no second start"), "{printed}");
    assert!(printed.contains("--real --node-program") && !printed.contains("keep it"), "{printed}");
    assert!(tool.read("sim-results/real-dead/1-real/nodes/1/server.log").contains("no second start"));
}

#[test]
fn a_real_sweep_stands_beside_a_simulated_one() {
    write_scenario(
        "real-sweep",
        &json!({ "steps": [{ "when": serving(), "do": { "shutdown": "leader", "lasting": "100ms" } }] }),
    );
    let (printed, error, code) = run(&["sweep", "real-sweep.json", "--real", "--seeds", "2", "--out", "swept-real"]);
    assert_eq!((code, error.contains("warning")), (Some(0), false), "{printed}{error}");
    assert!(printed.contains("does not replay exactly") && !printed.contains("digest"), "{printed}");
    assert_eq!(run(&["sweep", "real-sweep.json", "--seeds", "2", "--out", "swept-simulated"]).2, Some(0));
    let (printed, _, code) = run(&["compare", "swept-simulated", "swept-real"]);
    assert!(code == Some(0) && printed.contains("--real") && printed.contains("longest outage"), "{printed}");
}

#[test]
fn no_node_outlives_an_interrupted_or_killed_run_and_the_next_run_removes_its_files() {
    write_scenario("real-endless", &json!({ "duration": "1h", "steps": [{ "do": { "pause": 2 } }] }));
    let is_alive = |process: &String| fs::read(format!("/proc/{process}/cmdline")).is_ok_and(|line| !line.is_empty());
    for (name, code, folders_left) in [("INT", Some(130), 0), ("KILL", None, 1)] {
        let mut tool = Tool::start("real-endless", "run ../real-endless.json --real");
        let nodes = [0, 1, 2].map(|node| tool.await_node(node));
        let is_paused =
            || fs::read_to_string(format!("/proc/{}/status", nodes[2])).is_ok_and(|it| it.contains("(stopped)"));
        tool.wait_for("a paused node", |_| is_paused().then_some(()));
        signal(name, &tool.process.id().to_string());
        assert_eq!(tool.await_exit(), code, "{}", tool.read("error"));
        tool.wait_for("the end of the nodes", |_| (!nodes.iter().any(is_alive)).then_some(()));
        let folders = || {
            let entries = fs::read_dir(tool.folder.join("sim-results")).expect("results").flatten();
            entries.filter(|entry| entry.file_name().to_string_lossy().starts_with(".real-nodes-")).count()
        };
        assert_eq!(folders(), folders_left);
        let mut next = tested::command();
        next.args(["run", "../real-endless.json", "--real", "--set", "duration=100ms"]).current_dir(&tool.folder);
        assert!(folders_left == 0 || next.output().expect("the binary can be run").status.success());
        assert_eq!(folders(), 0);
    }
}

#[test]
fn real_nodes_explain_their_failover_and_show_their_download() {
    // A stall of the machine above the threshold voids the figures. Above this threshold, it leaves the run undecided.
    let keys = json!({
        "outage_threshold": "1s",
        "settings": {
            "fetch_timeout": "1500ms", "election_timeout": "300ms", "request_timeout": "600ms",
            "cleanup": "delete", "snapshot_bytes": 2000, "retention_bytes": 2000, "segment_bytes": 2000
        },
        "steps": [
            { "when": serving(), "let": { "late": "leader" }, "do": { "kill": "late" } },
            { "after": "5s", "when": { "leader": "agreed" }, "do": { "restart": "late" } },
            { "after": "2s", "do": "heal" }
        ]
    });
    let (run, _) = play("real-explained", &keys, "", 0);
    let measured = &run["availability"];
    let outages = measured["outages"].as_array().unwrap_or_else(|| panic!("no outages: {run}"));
    let is_failover = |outage: &&Value| outage["parts"].to_string().contains(r#""loss":"down""#);
    let outage = outages.iter().find(is_failover).unwrap_or_else(|| panic!("{measured}"));
    let parts = outage["parts"].as_array().expect("parts");
    assert!(parts.windows(2).all(|pair| pair[0]["to"] == pair[1]["from"]), "{outage}");
    assert_eq!([&parts[0]["from"], &parts[parts.len() - 1]["to"]], [&outage["from"], &outage["to"]]);
    assert!(parts.iter().any(|part| part["kind"] == "election"), "{outage}");
    let (download, catch_up) = (&measured["downloads"][0], &measured["catch_ups"][0]);
    assert_eq!((&download["node"], &catch_up["after"]), (&catch_up["node"], &json!("start")), "{measured}");
    assert!(download["bytes"].as_u64() > Some(0) && download["source"].is_u64(), "{measured}");
}
