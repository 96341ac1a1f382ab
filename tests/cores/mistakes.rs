//! Mistakes of one line in Kafka's code, and the property that catches each.
//!
//! All mistakes are in one patch. Each is switched on by its name in a file, so one Java process plays all runs.

use std::fs;
use std::path::Path;
use std::process::Command;

use kraftbed::foreign::{fit, open, run};
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;
use kraftbed::sim::RunOptions;

use super::{KAFKA, is_there};

struct Mistake {
    name: &'static str,
    class: &'static str,
    /// The place: each text is the first one behind the one before. The last one is replaced.
    at: &'static [&'static str],
    /// `$` stands for the replaced text, and `ON` is true if the mistake is switched on.
    by: &'static str,
    /// The keys of the scenario.
    scenario: &'static str,
    seed: u64,
    /// The property, and the kind of its violation.
    caught_by: (&'static str, &'static str),
}

const MISTAKES: &[Mistake] = &[
    Mistake {
        name: "recovery cuts the last batch of a segment",
        class: "LogSegment",
        at: &["int recover(", "truncateTo(", "validBytes"],
        by: "ON ? Math.max(0, $ - 1) : $",
        scenario: LEADER_RESTARTS_ALONE,
        seed: 1,
        caught_by: ("recovery_keeps_durable", "durable_records_cut"),
    },
    Mistake {
        name: "a leader lists its epoch one offset early",
        class: "KafkaRaftLog",
        at: &["initializeLeaderEpoch(", "log.logEndOffset()"],
        by: "ON ? Math.max(0, $ - 1) : $",
        scenario: LONE_VOTER_RESTARTS_TWICE,
        seed: 1,
        caught_by: ("recovery_keeps_durable", "recovered_epochs_differ"),
    },
    Mistake {
        name: "a follower starts unattached",
        class: "QuorumState",
        at: &["void initialize(", "leaderEndpoints.isEmpty()"],
        by: "ON || $",
        scenario: FOLLOWERS_RESTART,
        seed: 1,
        caught_by: ("restarts_keep_roles", "role_not_kept"),
    },
    Mistake {
        name: "a voter takes an equal log for a shorter one",
        class: "KafkaRaftClient",
        at: &["handleVoteRequest(", "canGrantVote(", ">= 0"],
        by: ">= (ON ? 1 : 0)",
        scenario: QUIET,
        seed: 1,
        caught_by: ("votes_are_fair", "vote_refused_without_reason"),
    },
    Mistake {
        name: "LeaderChange lists only the voters that granted",
        class: "LeaderState",
        at: &["new LeaderChangeMessage", "setVoters(", "voters"],
        by: "ON ? grantingVoters : $",
        scenario: QUIET,
        seed: 1,
        caught_by: ("leader_change_is_true", "leader_change_names_other_voters"),
    },
    Mistake {
        name: "the listener hears of its leadership one record early",
        class: "KafkaRaftClient",
        at: &["nextOffset() > ", "epochStartOffset"],
        by: "$ - (ON ? 1 : 0)",
        scenario: QUIET,
        seed: RESIGNS,
        caught_by: ("leadership_announced_once", "announced_before_commit"),
    },
    Mistake {
        name: "the listener reads beyond the high watermark",
        class: "KafkaRaftClient",
        at: &["void updateListenersProgress(", "Isolation.COMMITTED"],
        by: "ON ? Isolation.UNCOMMITTED : $",
        scenario: BUSY,
        seed: 1,
        caught_by: ("consumers_see_committed", "application_given_uncommitted"),
    },
    Mistake {
        name: "a voter campaigns when its pre-vote gets no answer",
        class: "KafkaRaftClient",
        at: &["long pollProspective(", "prospectiveTransitionAfterElectionLoss"],
        by: "if (ON) transitionToCandidate(currentTimeMs); else $",
        scenario: QUIET,
        seed: CUTS_FOLLOWER,
        caught_by: ("cut_off_follower_disturbs_nobody", "cut_off_disturbs"),
    },
    Mistake {
        name: "a leader waits twice as long for fetches",
        class: "LeaderState",
        at: &["this.checkQuorumTimeoutMs", "fetchTimeoutMs"],
        by: "(ON ? 2 : 1) * $",
        scenario: QUIET,
        seed: CUTS_LEADER,
        caught_by: ("cut_off_leader_steps_down", "cut_off_leader_stays"),
    },
    Mistake {
        name: "successors count their places from 1",
        class: "KafkaRaftClient",
        at: &["long endEpochElectionBackoff(", "position = ", "0"],
        by: "ON ? 1 : $",
        scenario: QUIET,
        seed: RESIGNS,
        caught_by: ("handover_is_prompt", "successor_late"),
    },
];

const QUIET: &str = r#""voters": 3, "duration": "3s""#;

// Seeds by the drill with which a run of three voters ends.
const RESIGNS: u64 = 2;
const CUTS_FOLLOWER: u64 = 8;
const CUTS_LEADER: u64 = 1;

/// A leader appends records while earlier ones wait for their commit.
const BUSY: &str = r#""voters": 3, "duration": "3s", "settings": { "latency": ["10ms", "30ms"] },
    "workload": [{ "clients": 4, "kind": "append", "rate": "20/s" }]"#;

const FOLLOWERS_RESTART: &str = r#""voters": 3, "duration": "4s",
    "steps": [{ "at": "3s", "do": { "kill": "followers", "lasting": "100ms" } }]"#;

/// The last records of the leader are synced, and not committed.
const LEADER_RESTARTS_ALONE: &str = r#""voters": 3, "duration": "4s",
    "workload": [{ "clients": 2, "kind": "append", "rate": "10/s" }],
    "steps": [
        { "at": "3s", "let": { "old": "leader" }, "do": { "kill": "followers" } },
        { "after": "500ms", "do": { "kill": "old", "lasting": "100ms" } }
    ]"#;

const LONE_VOTER_RESTARTS_TWICE: &str = r#""voters": 1, "duration": "3s",
    "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
    "steps": [
        { "at": "1s", "do": { "kill": 0, "lasting": "100ms" } },
        { "at": "2s", "do": { "kill": 0, "lasting": "100ms" } }
    ]"#;

/// It is not in a package of Kafka's, so it reads a file of the machine.
const SWITCH: &str = r#"
package mistakes;

public final class Switch {
    public static boolean isOn(String name) {
        try {
            return java.nio.file.Files.readString(java.nio.file.Path.of(FILE)).equals(name);
        } catch (java.io.IOException error) {
            throw new java.io.UncheckedIOException(error);
        }
    }
}
"#;

#[test]
fn each_mistake_in_kafka_violates_its_property() {
    if !is_there(KAFKA, &["javac", "mvn"]) {
        return;
    }
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("mistakes");
    let (patch, switch) = (folder.join("patch"), folder.join("switch"));
    write_patch(&patch, &switch, MISTAKES.iter().map(|it| (it.name, it.class, it.at, it.by)));
    let core = format!("{KAFKA} patch:{} +sync_on_start +sync_on_append", patch.display());
    open(&core, &|_| ()).unwrap_or_else(|trouble| panic!("{core}: {trouble}"));
    let mut wrong = Vec::new();
    for mistake in MISTAKES {
        let play = |name: &str| {
            fs::write(&switch, name).expect("target/tmp can be written");
            play(mistake, &core)
        };
        let (without, with) = (play(""), play(mistake.name));
        let property = if let Verdict::Violated(violation) = &with.verdict { violation.property } else { "none" };
        let kind = with.details.as_ref().map_or("", |details| &details.kind);
        if without.verdict != Verdict::Passed || (property, kind) != mistake.caught_by {
            wrong.push(format!(
                "{}: {:?} without it, and {kind} {:?} with it",
                mistake.name, without.verdict, with.verdict
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn play(mistake: &Mistake, core: &str) -> Outcome {
    let text = format!(r#"{{ "about": "{}.", "version": 1, {} }}"#, mistake.name, mistake.scenario);
    let mut scenario = Scenario::parse("mistake.json", &text, &[]).expect("the text is a scenario");
    scenario.set_core(core);
    run(&fit(scenario.draw(mistake.seed, "mistake")), RunOptions::default()).outcome
}

/// Takes the name, class, place and replacement of each mistake.
pub(super) fn write_patch<'a>(
    patch: &Path,
    switch: &Path,
    mistakes: impl Iterator<Item = (&'a str, &'a str, &'a [&'a str], &'a str)>,
) {
    let _ = fs::remove_dir_all(patch);
    fs::create_dir_all(patch).expect("target/tmp can be written");
    fs::write(patch.join("Switch.java"), SWITCH.replace("FILE", &format!("{switch:?}"))).expect("a file");
    for (name, class, at, by) in mistakes {
        let file = patch.join(format!("{class}.java"));
        if !file.exists() {
            let mut fetch = Command::new(env!("CARGO_BIN_EXE_kraftbed"));
            let fetched = fetch.args(["core", "source", KAFKA, class]).arg(patch).output().expect("it starts");
            assert!(fetched.status.success(), "{}", String::from_utf8_lossy(&fetched.stderr));
        }
        let mut source = fs::read_to_string(&file).expect("Kafka's source");
        let found = at.iter().fold(0..0, |before, text| {
            let behind = source[before.end..].find(text).unwrap_or_else(|| panic!("{name}: no {text:?}"));
            before.end + behind..before.end + behind + text.len()
        });
        let by = by.replace("ON", &format!("mistakes.Switch.isOn({name:?})"));
        let by = by.replace('$', &source[found.clone()]);
        source.replace_range(found, &by);
        fs::write(&file, source).expect("a file");
    }
}
