//! openraft: its findings, and its differences from other cores.

use std::collections::BTreeMap;

use crate::seeds;
use crate::support::adapters::keeps_the_protocol;
use crate::support::findings::{keeps_digests, meets, recognises_causes};
use crate::support::program::{call, folder};

#[test]
fn the_adapter_keeps_the_rules_of_the_protocol() {
    keeps_the_protocol("openraft");
}

#[test]
fn workarounds_act_only_at_their_causes() {
    recognises_causes("openraft");
    keeps_digests("openraft", 300);
}

#[test]
fn openraft_passes_where_it_differs_from_other_cores_within_rafts_rules() {
    let cases = [(Behaviour::HandoverSkipsEpochs, "slow_votes"), (Behaviour::VoteLeavesAfterItsEpoch, "dense_disks")];
    passes_with("openraft", &cases);
}

#[test]
fn openraft_reports_its_findings() {
    let findings = ["restarted_leader_skips_pre_vote", "learner_campaigns_after_transfer", "new_voters_silence_leader"];
    seeds::all(findings.map(|finding| meets("openraft", finding)));
}

#[test]
fn openrafts_alpha_may_resume_its_leadership_but_not_reuse_a_log_id() {
    let alpha = "openraft:0.10.0-alpha.37";
    let findings = ["restored_leader_reuses_log_id", "full_channel_blocks_node", "leader_keeps_old_address"];
    seeds::all(findings.map(|finding| meets(alpha, finding)));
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
            ["test:", leader, "is", "asked", "by", "the", "examiner", "to", "stop", ..] => {
                resigned_epoch = Some(nodes[leader].epoch)
            }
            ["starts", "again", ..] => node.is_starting = true,
            ["writes", "the", "entries", range, .., epoch] => _ = node.writes.insert(number(range), number(epoch)),
            [role, epoch, end] if end.starts_with("end=") => {
                (node.epoch, node.is_leader) = (number(epoch), role == "leader");
                node.has_campaigned_as_voter =
                    if node.is_leader { node.has_campaigned_as_voter } else { node.is_voter };
                let skips = node.is_leader && resigned_epoch.is_some_and(|epoch| node.epoch > epoch + 1);
                shown.extend(skips.then_some(Behaviour::HandoverSkipsEpochs));
            }
            ["→", _, "Vote", epoch, "granted", ..] if number(epoch) < node.epoch => {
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
