//! A sweep shows each group of failures by the run with the mildest faults, however it is divided.

use serde_json::Value;

use crate::program::{Desk, unfolded};

/// Both scenarios fail with one signature. Of equal seeds, that of `harsh` counts as the smaller.
fn desk() -> Desk {
    let desk = Desk::new("mildest");
    for (name, fault) in [("harsh", "crash"), ("mild", "kill")] {
        let keys = r#""about": "The leader restarts.", "version": 1, "voters": 3, "duration": "3s""#;
        let step = format!(r#"{{ "at": "2s", "do": {{ "{fault}": "leader", "lasting": "10ms" }} }}"#);
        desk.write(&format!("{name}.json"), format!(r#"{{ {keys}, "steps": [{step}] }}"#));
    }
    desk
}

#[test]
fn a_failure_after_kills_does_not_hide_behind_one_after_a_power_loss() {
    let desk = desk();
    let sweep = |more: &[&str]| {
        let words = ["sweep", "harsh.json", "mild.json", "--seeds", "4", "--plant", "restarts_as_leader"];
        desk.call(&[&words, more].concat())
    };
    let file = |folder: &str| serde_json::from_str::<Value>(&desk.read(&format!("{folder}/sweep.json"))).expect("JSON");
    let replays = |told: &str| Vec::from_iter(told.lines().filter(|it| it.starts_with("replay: ")).map(str::to_owned));

    let whole = sweep(&["--index", "whole", "--jobs", "2"]);
    let told = unfolded(&whole.stdout);
    assert!(
        told.contains("seed 1 is the smallest of 2 runs with no fault worse than a kill"),
        "{told}{}",
        whole.stderr
    );
    assert!(told.contains("4 of 4 runs fail this way") && told.contains("page: sim-results/mild/1/"), "{told}");
    assert!(
        matches!(&replays(&told)[..], [replay, last] if replay.contains(" mild.json --seed 1 ") && last == replay),
        "{told}"
    );
    let index = file("whole");
    assert_eq!((&index["failures"][0]["scenario"], &index["failures"][0]["count"]), (&"harsh.json".into(), &4.into()));
    assert_eq!(index["mildest"][0]["severity"], "kills");

    for share in ["1", "2", "3"] {
        sweep(&["--index", &format!("shards/{share}"), "--partition", &format!("slice:{share}/3")]);
    }
    let joined = desk.call(&["merge", "shards/3", "shards/1", "shards/2", "-o", "joined"]);
    assert_eq!(replays(&joined.stdout), replays(&whole.stdout), "{}", joined.stderr);
    assert_eq!(file("joined")["mildest"], index["mildest"]);
    assert!(desk.read("joined/index.html").contains("<a href=\"./runs/mild/1/report.html\">"));
}
