//! Scripts of three voters, with the line that explains each outage. Times are milliseconds.

use std::time::Duration;

use crate::history::availability::catch_ups::{DownloadEnding, Return};
use crate::history::availability::parts::{Refusal, RefusalReason};
use crate::history::availability::{Availability, Outage, THRESHOLD, explanation};
use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind::{self, Candidate, Follower, Leader, Prospective};
use crate::time::Instant;
use crate::trace::quorum::{Access, Belief, QuorumWatch, Shown};

struct Script(QuorumWatch);

fn at(milliseconds: u64) -> Instant {
    Instant::ZERO + Duration::from_millis(milliseconds)
}

impl Script {
    /// n0 leads epoch 1, and all nodes know that 10 offsets are committed.
    fn new() -> Script {
        let mut script = Script(QuorumWatch::new(3, THRESHOLD, Shown { roles: true, commits: true, votes: true }));
        script.isolate(0, None);
        for (node, role) in [(0, Leader), (1, Follower), (2, Follower)] {
            script.0.on_started(at(0), node, Belief { role, epoch: Epoch(1), leader: Some(0) }, Some(Offset::ZERO));
        }
        (0..3).for_each(|node| script.commit(0, node, 10));
        script
    }

    /// A follower follows n0.
    fn role(&mut self, time: u64, node: u32, role: RoleKind, epoch: u32) {
        let leader = (role == Follower).then_some(0);
        self.0.on_belief(at(time), node, Belief { role, epoch: Epoch(epoch), leader });
    }

    fn commit(&mut self, time: u64, node: u32, end: u64) {
        self.0.on_high_watermark(at(time), node, Offset(end));
    }

    fn refuse(&mut self, voter: u32, asked_as: RoleKind, candidate: u32, reason: RefusalReason) {
        self.0.on_refusal(candidate, asked_as, Refusal { voter, reason: Some(reason) });
    }

    /// Cuts all links of this node, and heals all others.
    fn isolate(&mut self, time: u64, isolated: Option<u32>) {
        self.0.on_access(at(time), |node| {
            let is_cut = |other: &u32| *other != node && [Some(node), Some(*other)].contains(&isolated);
            (
                Access { is_voter: true, cut_from: (0..3).filter(is_cut).collect(), ..Access::default() },
                Some(Offset(10)),
            )
        });
    }

    fn line(mut self, from: u64, to: u64) -> String {
        let outage = Outage { from: at(from), to: at(to), is_endless: false };
        let measured = Availability { outages: Some(vec![outage]), ..Availability::default() };
        explanation::line(self.0.finish(at(to), None, measured).parts_of(outage))
    }
}

#[test]
fn a_round_that_a_later_one_beats_lacks_no_answers() {
    let mut script = Script::new();
    script.0.on_down(at(1000), 0);
    script.role(3000, 2, Prospective, 1);
    script.role(3060, 1, Prospective, 1);
    script.role(3200, 1, Candidate, 2);
    script.role(3240, 2, RoleKind::Unattached, 2);
    script.role(3280, 1, Leader, 2);
    let line = script.line(1000, 3280);
    assert!(line.contains("60ms in a failed pre-vote for n2 (overtaken by another node); 220ms to elect n1"), "{line}");
}

#[test]
fn followers_that_refuse_each_other_wait_for_the_dead_leader_again() {
    let mut script = Script::new();
    script.0.on_down(at(1000), 0);
    script.role(3000, 1, Prospective, 1);
    script.refuse(2, Prospective, 1, RefusalReason::FollowsLeader);
    script.role(3100, 2, Prospective, 1);
    script.refuse(1, Prospective, 2, RefusalReason::LongerLog);
    script.role(4000, 1, Follower, 1);
    script.role(4100, 2, Follower, 1);
    script.role(6000, 1, Prospective, 1);
    script.role(6010, 1, Candidate, 2);
    script.role(6020, 1, Leader, 2);
    script.commit(6050, 1, 11);
    assert_eq!(
        script.line(1000, 6100),
        "2s until n1 notices that n0 went down; 100ms in a failed pre-vote for n1 (n2 still follows its leader); \
         1s in a failed pre-vote for n2 (n1 has a longer log); 1.9s waiting for n0 again; 20ms to elect n1; \
         30ms until n1 commits; 50ms until the clients find n1"
    );
}

#[test]
fn two_candidates_of_an_epoch_without_a_winner_have_split_the_vote() {
    let mut script = Script::new();
    script.isolate(1000, Some(0));
    script.role(3000, 1, Candidate, 2);
    script.role(3001, 2, Candidate, 2);
    script.refuse(2, Candidate, 1, RefusalReason::VotedForOther);
    script.role(4000, 2, Candidate, 3);
    script.role(4010, 2, Leader, 3);
    script.commit(4020, 2, 11);
    assert_eq!(
        script.line(1000, 4030),
        "2s until n1 notices that n0 is cut off; 1ms in a failed vote for n1 (split vote); \
         999ms in a failed vote for n2 (split vote); 10ms to elect n2; 10ms until n2 commits; \
         10ms until the clients find n2"
    );
}

#[test]
fn a_rival_that_began_after_the_winner_has_delayed_nothing() {
    let mut script = Script::new();
    script.0.on_down(at(1000), 0);
    script.role(3000, 1, Prospective, 1);
    script.role(3005, 2, Prospective, 1);
    script.role(3010, 1, Candidate, 2);
    script.role(3020, 1, Leader, 2);
    script.0.on_down(at(3500), 1);
    assert_eq!(
        script.line(1000, 4000),
        "2s until n1 notices that n0 went down; 20ms to elect n1; 480ms in which the new leader n1 commits nothing; \
         500ms without a connected majority"
    );
}

#[test]
fn the_rounds_of_an_isolated_follower_explain_nothing() {
    let mut script = Script::new();
    script.isolate(500, Some(2));
    script.role(1500, 2, Candidate, 2);
    script.role(1800, 2, Candidate, 3);
    assert_eq!(script.line(1000, 2000), "1s in which n0 leads, and the clients get no success");
}

#[test]
fn many_rounds_are_counted() {
    let mut script = Script::new();
    script.0.on_down(at(1000), 0);
    for round in 0..10 {
        script.role(3000 + 100 * round, 1, Prospective, 1);
        script.refuse(2, Prospective, 1, RefusalReason::LongerLog);
        script.role(3050 + 100 * round, 1, RoleKind::Unattached, 1);
    }
    let line = "2s until n1 notices that n0 went down; 1s in 10 failed rounds (refused for a shorter log: 10)";
    assert_eq!(script.line(1000, 4000), line);
}

#[test]
fn a_node_also_catches_up_with_the_records_that_are_committed_meanwhile() {
    let mut script = Script::new();
    script.isolate(1000, Some(2));
    script.commit(2000, 0, 100);
    script.isolate(3000, None);
    for (time, node, end) in [(4000, 0, 150), (5000, 2, 100), (5400, 0, 160), (5500, 2, 150), (5550, 0, 161)] {
        script.commit(time, node, end);
    }
    script.commit(5600, 2, 160);
    let measured = script.0.finish(at(9000), None, Availability::default());
    let [catch_up] = measured.catch_ups[..] else { panic!("{measured:?}") };
    assert_eq!((catch_up.after, catch_up.offsets_behind, catch_up.complete), (Return::Cut, Some(90), true));
    assert_eq!(measured.longest_catch_up, Some(Duration::from_millis(2600)));
}

#[test]
fn a_node_that_never_catches_up_counts_until_the_end_of_the_run() {
    let mut script = Script::new();
    script.0.on_down(at(1000), 2);
    script.0.on_started(at(2000), 2, Belief { role: Follower, epoch: Epoch(1), leader: Some(0) }, Some(Offset::ZERO));
    script.0.downloads.on_begun(at(2100), 2, Some(0));
    script.0.downloads.on_bytes(2, 4_000_000);
    script.0.downloads.on_begun(at(3100), 2, Some(0));
    let measured = script.0.finish(at(9000), None, Availability::default());
    assert_eq!(measured.longest_catch_up, Some(Duration::from_secs(7)));
    let words = "n2 has not caught up 7s after its start with an empty log, from 10 offsets behind";
    assert_eq!(measured.catch_ups[0].to_string(), words);
    assert_eq!(measured.downloads[0].to_string(), "n2 abandons a download from n0 after 1s and 4.0 MB");
    assert_eq!(measured.downloads[1].ending, DownloadEnding::Interrupted);
}
