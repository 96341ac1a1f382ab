//! Tests of `timers_are_kept` with kraftbed's own node.

use super::*;
use crate::check::fixture::{Stage, answer, begin, end, fetch, key, step};
use crate::check::step::Step;
use crate::log::SnapshotId;
use crate::raft::message::{FetchResponse, ResponseBody};

fn stage(role: RoleKind) -> Stage {
    let mut stage = Stage::of(TimersAreKept::default(), 3);
    stage.begins_as(1, role).unwrap();
    stage
}

fn campaigns_at(mut stage: Stage, millis: u64) -> Result<(), Violation> {
    stage.handle(1, millis, StepInput::Tick)?;
    stage.becomes(1, RoleKind::Prospective, 2)
}

fn gets(mut stage: Stage, millis: u64, request: &Request) -> Stage {
    stage.handle(1, millis, StepInput::PeerRequest { connection: 1, request }).unwrap();
    stage
}

/// The follower's leader answers at this time.
fn answered(mut stage: Stage, millis: u64) -> Stage {
    let what = Outbound::Sent { request: &fetch(1, 0), version: 17, pause: Duration::ZERO };
    stage.see(1, ObservedEvent::Outbound { connection: 7, what }).unwrap();
    let response = &answer(2, Some(0), ResponseBody::Fetch(FetchResponse::without_result(Offset::ZERO)));
    stage.handle(1, millis, StepInput::PeerResponse { connection: 7, response }).unwrap();
    stage
}

#[test]
fn a_follower_waits_one_fetch_timeout_after_the_last_answer() {
    let campaigns = |millis| campaigns_at(answered(stage(RoleKind::Follower), 500), millis);
    campaigns(2500).unwrap();
    assert!(campaigns(2000).unwrap_err().message.contains("500ms before its timer may fire"));
    assert!(campaigns(2600).unwrap_err().message.ends_with("100ms after its fetch timeout"));
}

#[test]
fn a_pause_excuses_a_late_timer() {
    let paused = Step { was_paused: true, ..step(9000, StepInput::Tick) };
    stage(RoleKind::Follower).see(1, ObservedEvent::Step(&paused)).unwrap();
}

#[test]
fn a_successor_waits_for_its_place_and_no_later_message_postpones_it() {
    let told = || answered(gets(gets(stage(RoleKind::Follower), 100, &end(2, &[2, 1])), 200, &end(2, &[2, 1])), 300);
    campaigns_at(told(), 600).unwrap();
    assert!(campaigns_at(told(), 400).is_err());
    assert!(campaigns_at(told(), 700).is_err());
}

#[test]
fn a_vote_restarts_the_election_timer_and_a_later_epoch_does_not() {
    let mut voted = gets(stage(RoleKind::Unattached), 900, &fetch(2, 0));
    voted.note(1, Note::Voted { epoch: Epoch(2), candidate: key(2) }).unwrap();
    assert!(campaigns_at(voted, 1500).is_err());
    let mut later = gets(stage(RoleKind::Unattached), 900, &fetch(2, 0));
    later.becomes(1, RoleKind::Unattached, 3).unwrap();
    assert!(later.handle(1, 2001, StepInput::Tick).is_err());
}

#[test]
fn a_prospective_voter_returns_only_to_a_leader_that_has_not_resigned() {
    assert!(gets(stage(RoleKind::Prospective), 100, &begin(0, 2)).handle(1, 101, StepInput::Tick).is_err());
    let mut successor = gets(stage(RoleKind::Follower), 100, &end(2, &[1, 2]));
    successor.becomes(1, RoleKind::Prospective, 2).unwrap();
    assert!(gets(successor, 200, &begin(0, 2)).becomes(1, RoleKind::Follower, 2).is_err());
}

#[test]
fn a_leader_resigns_when_no_majority_has_fetched_or_when_it_is_asked() {
    let resigns = |millis, input| {
        let mut stage = gets(stage(RoleKind::Leader), 1000, &fetch(2, 0));
        stage.handle(1, millis, input).and_then(|()| stage.becomes(1, RoleKind::Resigned, 2))
    };
    resigns(4000, StepInput::Tick).unwrap();
    resigns(3000, StepInput::Resign).unwrap();
    assert!(resigns(3000, StepInput::Tick).is_err());
    assert!(resigns(4001, StepInput::Tick).is_err());
}

/// Node 0 leads a dynamic quorum from time 0, and appends these voters at time 1000.
fn changed(voters: &[u32]) -> Stage {
    let mut stage = Stage::dynamic(TimersAreKept::default());
    stage.begins_as(0, RoleKind::Leader).unwrap();
    stage.handle(0, 1000, StepInput::Other).unwrap();
    stage.writes_voters(0, 3, voters).unwrap();
    stage
}

#[test]
fn a_voter_record_restarts_the_timer_of_the_leader() {
    let resigns = |mut stage: Stage, millis| {
        stage.handle(0, millis, StepInput::Tick).and_then(|()| stage.becomes(0, RoleKind::Resigned, 2))
    };
    resigns(changed(&[0, 1]), 4000).unwrap();
    assert!(resigns(changed(&[0, 1]), 3000).is_err());
    assert!(resigns(changed(&[1, 2]), 2000).is_err(), "the removal is not committed");
}

#[test]
fn a_leader_resigns_when_its_removal_is_committed() {
    let committed = || {
        let mut stage = changed(&[1, 2]);
        stage.handle(0, 1010, StepInput::Other).unwrap();
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
        stage
    };
    committed().becomes(0, RoleKind::Resigned, 2).unwrap();
    assert!(
        committed()
            .handle(0, 1020, StepInput::Tick)
            .unwrap_err()
            .message
            .contains("10ms after it has committed its own removal")
    );
}

#[test]
fn only_a_leader_waits_before_it_stops() {
    let still_runs = |role| {
        let mut stage = stage(role);
        stage.handle(1, 10, StepInput::Shutdown { deadline: Instant::ZERO + Duration::from_secs(1) }).unwrap();
        stage.handle(1, 500, StepInput::Tick)
    };
    still_runs(RoleKind::Leader).unwrap();
    assert!(still_runs(RoleKind::Follower).unwrap_err().message.contains("asked to stop"));
}

#[test]
fn a_follower_does_not_campaign_during_an_install_and_gets_a_new_timer_afterwards() {
    let id = SnapshotId { end: Offset(9), epoch: Epoch(2) };
    let installs = || {
        let mut stage = answered(stage(RoleKind::Follower), 500);
        stage.see(1, ObservedEvent::SnapshotNoted(&SnapshotNote::Installing { id })).unwrap();
        stage
    };
    assert!(campaigns_at(installs(), 2500).unwrap_err().message.ends_with("while it installs a snapshot"));
    let campaigns = |millis| {
        let mut stage = installs();
        stage.handle(1, 3000, StepInput::DiskDone)?;
        stage.see(1, ObservedEvent::SnapshotNoted(&SnapshotNote::Installed { id, bytes: 1, leader_start: id.end }))?;
        campaigns_at(stage, millis)
    };
    campaigns(5000).unwrap();
    assert!(campaigns(4999).is_err() && campaigns(5001).is_err());
}
