//! Each of the ten gravest findings has a scripted scenario that shows its harm, and that passes with its workaround.

use std::fs;
use std::path::Path;

use serde_json::Value;

use crate::support::findings::findings;
use crate::support::program::{call_line, folder, printed, read_json};
use crate::{ROOT, seeds};

struct Harm {
    finding: &'static str,
    scenario: &'static str,
    /// Words of the failure that name the harm.
    words: &'static str,
}

/// In the order of the ranks.
const GRAVEST: [Harm; 10] = [
    Harm {
        finding: "leaderless_partition_misses_marker",
        scenario: "kafka_leaderless_marker",
        words: "read of an aborted record",
    },
    Harm {
        finding: "disk_error_in_recovery_empties_segment",
        scenario: "kafka_disk_error_in_recovery",
        words: "a restart keeps the records",
    },
    Harm {
        finding: "follower_index_hides_abort",
        scenario: "kafka_follower_index",
        words: "read of an aborted record",
    },
    Harm { finding: "power_loss_at_roll_leaves_hole", scenario: "kafka_power_loss_at_roll", words: "lost record" },
    Harm { finding: "commit_overtakes_send", scenario: "kafka_commit_overtakes_send", words: "torn transaction" },
    Harm {
        finding: "coordinator_acts_on_unreplicated_record",
        scenario: "kafka_unreplicated_decision",
        words: "torn transaction",
    },
    Harm {
        finding: "removed_replica_stays_eligible",
        scenario: "kafka_removed_replica",
        words: "two records at one offset",
    },
    Harm { finding: "retry_after_restart_is_duplicated", scenario: "kafka_duplicates", words: "duplicated record" },
    Harm {
        finding: "truncation_hides_voter_changes",
        scenario: "two_records_at_one_offset",
        words: "two clients were acknowledged for different records",
    },
    Harm {
        finding: "install_leaves_hole",
        scenario: "kafka_leader_serves_hole",
        words: "is followed by one that begins at",
    },
];

#[test]
fn each_of_the_ten_gravest_findings_does_its_harm_within_twenty_seeds_unless_its_workaround_is_on() {
    let listed = printed(&folder("gravest"), "list findings --core kafka-server --output json", 0);
    let listed: Value = serde_json::from_str(&listed).expect("JSON");
    let records = listed["findings"].as_array().expect("the findings");
    seeds::all(GRAVEST.iter().zip(records).map(|(harm, record)| {
        assert_eq!(record["name"], harm.finding, "the ranks have changed");
        harm.shows(record["core"].as_str().expect("a core"), "4.3.1")
    }));
}

#[test]
fn the_defect_without_a_backport_does_its_harm_in_4_1_2_unless_its_workaround_is_on() {
    let harm = Harm {
        finding: "directory_assignment_erases_eligible_leaders",
        scenario: "kafka_new_disk_erases_eligible",
        words: "two records at one offset",
    };
    seeds::all([harm.shows("kafka-server", "4.1.2")]);
}

impl Harm {
    /// Sweeps the scenario with all other workarounds, and repeats each kind of failure with the finding's workaround too.
    fn shows(&self, part: &str, release: &str) -> Result<(), String> {
        let Harm { finding, scenario, words } = *self;
        let (folder, core) = (folder(&format!("gravest {finding}")), format!("{part}:{release}"));
        let mut list = read_json(&Path::new(ROOT).join(format!("src/cores/{part}/known/all.json")));
        list["findings"].as_array_mut().expect("the findings").retain(|entry| entry["name"] != finding);
        fs::write(folder.join("others.json"), list.to_string()).expect("a file");
        let sweep =
            format!("sweep {scenario} --core {core} --known others.json --seeds 20 --jobs 1 --check-determinism 0");
        // The first failures mostly have the harm, and the further runs are then needless.
        let shows_harm = |failures_max: &u64| {
            let (_, told) = call_line(&folder, &format!("{sweep} --max-fail {failures_max}"));
            Vec::from_iter(told.split_whitespace()).join(" ").contains(words)
        };
        if ![3, 20].iter().any(shows_harm) {
            return Err(format!("{finding}: no run shows {words:?}; see {}", folder.display()));
        }
        let result = read_json(&folder.join("sim-results/sweep/sweep.json"));
        for failure in result["failures"].as_array().expect("the failures") {
            let seed = failure["seed"].as_u64().expect("a seed");
            if !findings(&core, scenario, seed)?.iter().any(|met| met == finding) {
                return Err(format!("{finding}: its workaround does not act with the seed {seed} of {scenario}"));
            }
        }
        Ok(())
    }
}
