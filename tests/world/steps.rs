//! Faults that a step puts on single nodes and links: they strike those and no others, and they end.

use std::collections::BTreeMap;
use std::time::Duration;

use kraftbed::internal::adapters::run;
use kraftbed::internal::scenario::Fault;
use kraftbed::internal::sim::{Finished, RunOptions};
use kraftbed::internal::trace::{Act, Deed, Event, EventKind, Place, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;
use kraftbed::time::Instant;

/// Three voters with healthy disks and links, a client, and these steps.
fn run_steps(more: &str, steps: &str) -> Finished {
    let text = format!(
        r#"{{
            "about": "Steps put faults on single nodes and links.", "version": 1, "voters": 3,
            "workload": [{{ "clients": 2, "kind": "append", "rate": "50/s", "reads": "committed" }}],
            {more} "steps": [{steps}], "duration": "12s"
        }}"#
    );
    let scenario = Scenario::parse("steps.json", &text, &[]).unwrap_or_else(|error| panic!("{error}"));
    let finished = run(&scenario.plan(3, "steps"), RunOptions { trace: Trace::Recorded, ..RunOptions::default() });
    assert_eq!(finished.outcome.verdict, Verdict::Passed, "{steps}");
    finished
}

fn second(number: u64) -> Instant {
    Instant::ZERO + Duration::from_secs(number)
}

/// The events before the end of the faults.
fn under_faults(finished: &Finished) -> impl Iterator<Item = &Event> {
    finished.outcome.trace.iter().take_while(|event| event.at < second(12))
}

/// How long the syncs of each node took: from the operation before, which is the write that they follow.
fn syncs(finished: &Finished) -> Vec<(u32, Instant, Duration)> {
    let mut before: BTreeMap<u32, Instant> = BTreeMap::new();
    let mut syncs = Vec::new();
    for event in under_faults(finished) {
        let (Place::Node(node), EventKind::Disk(what)) = (event.place, &event.kind) else { continue };
        let since = before.insert(node, event.at);
        if let Some(since) = since.filter(|_| what.to_string().starts_with("sync")) {
            syncs.push((node, event.at, event.at.since(since)));
        }
    }
    syncs
}

/// When each frame between two nodes left, and how long it was under way.
fn frames(finished: &Finished) -> Vec<((u32, u32), Instant, Duration)> {
    let sent = under_faults(finished).filter(|event| matches!(event.kind, EventKind::Sent { .. }));
    let sent: BTreeMap<u64, Instant> = sent.map(|event| (event.id.0, event.at)).collect();
    let frame = |event: &Event| {
        let (Place::Node(to), EventKind::Received { from: Place::Node(from), .. }) = (event.place, &event.kind) else {
            return None;
        };
        let left = *sent.get(&event.cause?.0)?;
        Some(((*from.min(&to), *from.max(&to)), left, event.at.since(left)))
    };
    under_faults(finished).filter_map(frame).collect()
}

#[test]
fn a_slow_disk_slows_the_syncs_of_its_node_until_it_is_healed() {
    let slow = r#"{ "at": "4s", "do": { "slow_sync": 1, "by": "200ms" } }, { "at": "8s", "do": { "heal": 1 } }"#;
    let finished = run_steps("", slow);

    let syncs = syncs(&finished);
    let is_slow = |at: Instant| at > second(4) + Duration::from_millis(250) && at < second(8);
    let (slow, others): (Vec<_>, Vec<_>) = syncs.into_iter().partition(|&(node, at, _)| node == 1 && is_slow(at));
    assert!(slow.len() > 10, "{} syncs of the slow disk", slow.len());
    assert!(slow.iter().all(|&(_, _, took)| took >= Duration::from_millis(200)), "{slow:?}");
    let is_after = |at: Instant| !(second(4)..second(8) + Duration::from_millis(250)).contains(&at);
    let healthy: Vec<_> = others.into_iter().filter(|&(node, at, _)| node != 1 || is_after(at)).collect();
    assert!(healthy.len() > 100, "{} syncs of healthy disks", healthy.len());
    let late = healthy.iter().find(|&&(_, _, took)| took > Duration::from_millis(10));
    assert_eq!(late, None, "a healthy disk is slow");
}

#[test]
fn a_stalled_link_delays_the_frames_of_its_two_nodes_while_it_lasts() {
    let stall = r#"{ "at": "4s", "do": { "stall": [[2, 1]], "by": "150ms", "odds": "1/1", "lasting": "4s" } }"#;
    let finished = run_steps("", stall);

    let is_stalled = |link, left: Instant| link == (1, 2) && (second(4)..second(8)).contains(&left);
    let frames = frames(&finished);
    let stalled = frames.iter().filter(|&&(link, left, _)| is_stalled(link, left)).count();
    assert!(stalled > 10 && frames.len() > 10 * stalled / 2, "{stalled} of {} frames", frames.len());
    for (link, left, took) in frames {
        // A frame that left just after may wait behind one that left before.
        let may_wait = link == (1, 2) && (second(8)..second(9)).contains(&left);
        let is_late = took >= Duration::from_millis(150);
        assert!(may_wait || is_late == is_stalled(link, left), "a frame of {link:?} left at {left:?} took {took:?}");
    }
}

#[test]
fn a_paused_node_does_nothing_until_its_own_pause_is_over() {
    let first = r#"{ "at": "2s", "do": { "pause": 1, "lasting": "4s" } }, { "at": "3s", "do": { "restart": 1 } }"#;
    let later = r#"{ "at": "4s", "do": { "pause": 1 } }, { "at": "5s", "do": [{ "resign": 1 }, { "shutdown": 1 }] }"#;
    let finished = run_steps("", &format!("{first}, {later}"));
    let is_active = |event: &&Event| event.place == Place::Node(1) && event.at > second(4);
    assert_eq!(under_faults(&finished).find(is_active), None);
}

/// A step that starts the process leaves it reading its log.
#[test]
fn a_process_that_still_reads_its_log_can_be_paused() {
    let restart = r#"{ "at": "4s", "do": [{ "restart": 1 }, { "pause": 1, "lasting": "2s" }] }"#;
    let finished = run_steps("", &format!(r#"{{ "at": "3s", "do": {{ "kill": 1 }} }}, {restart}"#));
    let is_start = |event: &&Event| event.place == Place::Node(1) && matches!(event.kind, EventKind::Started { .. });
    let started = under_faults(&finished).filter(|event| event.at > second(3)).find(is_start);
    assert!(started.is_some_and(|event| event.at >= second(6)), "{started:?}");
}

/// It would otherwise be missing for the rest of the run, so that the cluster is never quiet, and never examined.
#[test]
fn a_leader_that_stops_when_the_faults_end_starts_again() {
    let finished = run_steps("", r#"{ "at": "12s", "do": { "shutdown": "leader" } }"#);
    assert!(finished.outcome.settled_in.is_some_and(|took| took < Duration::from_secs(60)));
}

#[test]
fn a_lossy_link_loses_frames_of_its_two_nodes_alone() {
    let finished = run_steps(
        r#""datagram": true,"#,
        r#"{ "at": "4s", "do": { "drop": [[0, 1]], "odds": "1/1" } }, { "at": "8s", "do": "heal" }"#,
    );

    let during = |link| {
        let frames = frames(&finished).into_iter();
        frames.filter(|&(of, left, _)| of == link && (second(4)..second(8)).contains(&left)).count()
    };
    assert_eq!(during((0, 1)), 0);
    assert!(during((0, 2)) + during((1, 2)) > 20);
    assert!(finished.outcome.doses[&Fault::Drop] > 0);
}

/// A leader that was replaced meanwhile may so hear old fetches before it notices how late it is.
#[test]
fn a_node_that_continues_hears_what_its_kernel_kept_before_its_timers() {
    let finished = run_steps("", r#"{ "at": "3s", "do": { "pause": "leader", "lasting": "5s" } }"#);
    let is_input = |event: &&Event| matches!(event.kind, EventKind::Received { .. } | EventKind::Tick);
    let first = under_faults(&finished).filter(|event| event.at == second(8)).find(is_input);
    assert!(first.is_some_and(|event| event.kind != EventKind::Tick), "{first:?}");
}

/// Other hosts cannot see that a process is paused. So it finds old requests, also on connections that are new to it.
#[test]
fn the_kernel_of_a_paused_process_accepts_connections() {
    let finished = run_steps("", r#"{ "at": "3s", "do": { "pause": "leader", "lasting": "7s" } }"#);
    // By this time, the requests on the old connections have timed out.
    let is_late =
        |(_, left, took): &((u32, u32), Instant, Duration)| *left > second(6) && *took > Duration::from_secs(1);
    assert!(frames(&finished).iter().any(is_late));
}

#[test]
fn the_rest_of_a_cut_is_what_its_pairs_have_not_named() {
    for rest in [r#""rest""#, r#"["rest"]"#] {
        let cut = format!(r#"{{ "at": "4s", "do": {{ "cut": [[0, {rest}]], "lasting": "1s" }} }}"#);
        let finished = run_steps("", &cut);
        let is_it = |event: &Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string() == "cut between n0 and n1 n2");
        assert!(under_faults(&finished).any(is_it), "{rest}");
    }
}

/// Otherwise the step would do nothing with every third seed.
#[test]
fn any_draws_no_node_that_is_the_other_end_of_its_pair() {
    let pairs = [r#"["leader", { "any": "voters" }]"#, r#"[{ "any": "voters" }, "leader"]"#];
    let cut = |pair| format!(r#"{{ "after": "500ms", "do": {{ "cut": [{pair}], "lasting": "100ms" }} }}"#);
    let steps = Vec::from_iter([pairs; 8].concat().into_iter().map(cut)).join(", ");
    // Before the first election, a cut finds no leader.
    let finished = run_steps("", &steps.replacen(r#""after": "500ms""#, r#""at": "2s""#, 1));
    let cuts = under_faults(&finished).filter_map(|event| match &event.kind {
        EventKind::Fault(Act { deed: Deed::CutBetween { is_one_way: false, some, others }, .. }) => {
            Some((some, others))
        }
        _ => None,
    });
    let cuts = Vec::from_iter(cuts);
    assert!(cuts.len() == 16 && cuts.iter().all(|(one, other)| one != other), "{cuts:?}");
}

/// The list names nodes of the first end, too.
#[test]
fn a_fault_hits_the_links_between_all_voters_and_some_of_them() {
    let stall = r#"{ "stall": [["voters", [0, 1]]], "by": "50ms", "odds": "1/1" }"#;
    let finished = run_steps("", &format!(r#"{{ "at": "4s", "do": {stall} }}"#));
    assert!(finished.outcome.doses.contains_key(&Fault::Stall));
}

#[test]
fn a_full_disk_stops_its_node_again_and_again_until_it_has_space() {
    let finished = run_steps("", r#"{ "at": "4s", "do": { "disk_full": 2, "lasting": "4s" } }"#);

    let downs = under_faults(&finished).filter(|event| matches!(event.kind, EventKind::Down { .. }));
    let downs: Vec<(Place, Instant)> = downs.map(|event| (event.place, event.at)).collect();
    assert!(downs.len() >= 2, "{downs:?}");
    let is_due = |&(place, at): &(Place, Instant)| place == Place::Node(2) && (second(4)..second(8)).contains(&at);
    assert!(downs.iter().all(is_due), "{downs:?}");
    assert_eq!(finished.outcome.doses[&Fault::DiskFull], downs.len() as u64);
}

/// Otherwise the node would be accused, because its log is still behind at the end of the run.
#[test]
fn a_disk_that_hangs_works_again_when_its_fault_ends() {
    run_steps("", r#"{ "at": "4s", "do": { "slow_sync": "leader", "by": "10m" } }"#);
}

/// The request to connect and its answer are late, too.
#[test]
fn a_node_behind_slow_links_connects() {
    let settings = r#""settings": { "request_timeout": "6s", "fetch_timeout": "6s" },"#;
    let steps = r#"{ "at": "4s", "do": { "jitter": [[0, "rest"]], "by": "700ms" } }, { "at": "5s", "do": { "kill": 0, "lasting": "100ms" } }"#;
    let finished = run_steps(settings, steps);
    let sends = |event: &Event| {
        matches!(event.kind, EventKind::Sent { .. }) && event.place == Place::Node(0) && event.at > second(6)
    };
    assert!(under_faults(&finished).any(sends));
}

/// What a step leaves for good would make "everybody comes back" false: the end of faults is the end of these, too.
#[test]
fn every_fault_of_a_step_has_its_size_and_its_end_in_the_trace() {
    let nodes = r#"{ "slow_sync": 0 }, { "drift": 1, "by": "-50ms/s" }, { "jump": 2 }, { "failed_sync": 2 }"#;
    let links = r#"{ "jitter": [[0, 1]] }, { "stall": [[0, 2]], "by": "20ms" }, { "reset": [[1, 2]], "odds": "1/50" }"#;
    let finished = run_steps("", &format!(r#"{{ "at": "4s", "do": [{nodes}, {links}] }}"#));

    let told = |event: &Event| match &event.kind {
        EventKind::Fault(act) => Some(act.to_string()),
        _ => None,
    };
    let told: Vec<String> = finished.outcome.trace.iter().filter_map(told).collect();
    let over = told.iter().position(|what| what == "the faults are over").expect("faults end");
    let begun = [
        "each sync of n0 takes 100ms longer",
        "the clocks of n1 drift by -50ms/s",
        "the wall clock of n2 jumps by 1m",
        "each sync of n2 fails",
        "each frame between n0 and n1 takes 0s to 50ms longer",
        "1 in 10 frames between n0 and n2 take 20ms longer",
        "1 in 50 frames between n1 and n2 reset their connection",
    ];
    let ended = [
        "slow_sync on n0 ends",
        "drift on n1 ends",
        "jump on n2 ends",
        "failed_sync on n2 ends",
        "jitter between n0 and n1 ends",
        "stall between n0 and n2 ends",
        "reset between n1 and n2 ends",
    ];
    for (words, in_time) in [(begun, ..over), (ended, ..told.len())] {
        let missing = words.iter().find(|&&words| !told[in_time].iter().any(|what| what == words));
        assert_eq!(missing, None, "{:#?}", &told[..]);
    }
    let last_end = told.iter().rposition(|what| what.ends_with(" ends")).expect("they end");
    let later: Vec<&String> = told[last_end..].iter().filter(|what| what.contains("longer")).collect();
    assert!(later.is_empty(), "a fault goes on after its end: {later:?}");
}

/// With three voters, the fourth step would find none without a name.
#[test]
fn any_draws_nodes_that_earlier_steps_have_named() {
    let step = |at| {
        format!(
            r#"{{ "at": "{at}s", "let": {{ "n{at}": {{ "any": "voters" }} }}, "do": {{ "kill": "n{at}", "lasting": "300ms" }} }}"#
        )
    };
    let finished = run_steps("", &[2, 4, 6, 8].map(step).join(", "));
    assert_eq!(finished.outcome.doses[&Fault::Kill], 4);
}

/// The leader gets its name after the drawn node. It must still be another one.
#[test]
fn any_draws_no_node_that_has_another_name_in_the_same_step() {
    let step = |at| {
        let names = format!(r#""let": {{ "killed{at}": {{ "any": "voters" }}, "kept{at}": "leader" }}"#);
        format!(r#"{{ "at": "{at}s", {names}, "do": {{ "kill": "killed{at}", "lasting": "300ms" }} }}"#)
    };
    let finished = run_steps("", &[2, 3, 4, 5, 6, 7, 8, 9].map(step).join(", "));
    assert_eq!(finished.outcome.doses[&Fault::Kill], 8);
    assert_eq!(finished.outcome.leader_changes, 0);
}

/// The second name must not get its nodes before the first one.
#[test]
fn a_node_may_have_two_names_in_the_same_step() {
    let names = r#""let": { "victim": { "any": "followers" }, "lost": "victim" }"#;
    let finished = run_steps("", &format!(r#"{{ "at": "3s", {names}, "do": {{ "kill": "lost", "lasting": "1s" }} }}"#));
    assert_eq!(finished.outcome.doses.get(&Fault::Kill), Some(&1));
}

/// Before the first election, the step would find no leader, do nothing, and be over.
#[test]
fn a_condition_on_the_leader_waits_until_a_node_leads() {
    let over = r#""when": { "high_watermark_over": 10, "on": "leader" }"#;
    let finished = run_steps("", &format!(r#"{{ {over}, "do": {{ "kill": "leader", "lasting": "1s" }} }}"#));
    assert_eq!(finished.outcome.doses.get(&Fault::Kill), Some(&1));
}

/// A run that counts such a cut seems to have survived it.
#[test]
fn a_step_on_the_leader_before_the_first_election_is_no_fault() {
    let jitter = r#"{ "jitter": [["leader", "rest"]], "by": "5ms" }"#;
    let actions = format!(r#"[{{ "kill": "leader" }}, {{ "partition": [["leader"], ["rest"]] }}, {jitter}]"#);
    let finished = run_steps("", &format!(r#"{{ "at": "0s", "do": {actions} }}"#));
    let no_link = |what: &str| format!("{what} between no node and n0 n1 n2: there is no such link");
    for why in ["the step finds no leader", &no_link("cut"), &no_link("jitter")] {
        let is_told =
            |event: &Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string().starts_with(why));
        assert!(under_faults(&finished).any(is_told), "{why}");
    }
    assert_eq!(finished.outcome.doses.get(&Fault::Cut), None);
}

/// No record was synced a second before, and the step would pass without a trace.
#[test]
fn a_rot_that_does_nothing_says_why() {
    let finished = run_steps("", r#"{ "at": "200ms", "do": [{ "rot": 0 }, { "kill": 1 }, { "rot": 1 }] }"#);
    for why in ["n0 keeps its data: no more durable faults", "n1 keeps its data: it is down"] {
        let is_told =
            |event: &Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string().starts_with(why));
        assert!(finished.outcome.trace.iter().any(is_told), "{why}");
    }
}

#[test]
fn a_kill_can_wait_for_a_sync_and_the_node_starts_again_after_a_while() {
    let finished = run_steps("", r#"{ "at": "3s", "do": { "kill": 1, "during": "sync", "lasting": "500ms" } }"#);
    let node: Vec<&Event> = under_faults(&finished).filter(|event| event.place == Place::Node(1)).collect();
    let died = node.iter().position(|event| matches!(event.kind, EventKind::Down { .. })).expect("it died");
    let disk = |event: &&&Event| matches!(event.kind, EventKind::Disk(_));
    let EventKind::Disk(what) = &node[..died].iter().rfind(disk).expect("it wrote").kind else { unreachable!() };
    assert!(what.to_string().starts_with("write"), "{what}");
    let started =
        node[died..].iter().find(|event| matches!(event.kind, EventKind::Started { .. })).expect("it started");
    let down = started.at.since(node[died].at);
    assert!(node[died].at >= second(3) && (500..600).contains(&down.as_millis()), "{down:?}");
}

#[test]
fn the_power_can_fail_after_a_kill_and_the_node_then_stays_down() {
    let kill = r#"{ "at": "3s", "do": { "kill": 1, "lasting": "1s" } }"#;
    let finished = run_steps("", &format!(r#"{kill}, {{ "at": "3500ms", "do": {{ "crash": 1 }} }}"#));
    let later = under_faults(&finished).filter(|event| event.at >= second(3) && event.place == Place::Node(1));
    let downs = later.filter_map(|event| match &event.kind {
        EventKind::Down { cause } => Some(cause.to_string()),
        EventKind::Started { .. } => Some("started".to_owned()),
        _ => None,
    });
    assert_eq!(downs.collect::<Vec<_>>(), ["process ended", "power lost"]);
}

/// Its start after the kill is cancelled.
#[test]
fn a_node_that_is_down_stays_down_after_a_shutdown() {
    let kill = r#"{ "at": "3s", "do": { "kill": 1, "lasting": "2s" } }"#;
    let finished = run_steps("", &format!(r#"{kill}, {{ "at": "4s", "do": {{ "shutdown": 1 }} }}"#));
    let is_start = |event: &&Event| event.place == Place::Node(1) && matches!(event.kind, EventKind::Started { .. });
    assert_eq!(under_faults(&finished).filter(|event| event.at > second(3)).find(is_start), None);
    assert_eq!(finished.outcome.doses.get(&Fault::Shutdown), None);
}

/// The step that killed it would otherwise keep it down after its next fault.
#[test]
fn a_node_that_was_killed_and_wiped_starts_again_after_later_faults() {
    let wiped = r#"{ "at": "2s", "do": { "kill": 1 } }, { "at": "3s", "do": { "wipe": 1 } }"#;
    let failed = r#"{ "at": "7s", "do": { "failed_sync": 1, "lasting": "1s" } }"#;
    let finished = run_steps("", &format!("{wiped}, {failed}"));
    let is_start = |event: &Event| event.place == Place::Node(1) && matches!(event.kind, EventKind::Started { .. });
    assert!(under_faults(&finished).any(|event| event.at > second(7) && is_start(event)));
}

#[test]
fn a_cut_heals_when_its_time_is_over() {
    let finished = run_steps("", r#"{ "at": "3s", "do": { "isolate": 1, "lasting": "2s" } }"#);
    let arrived = |from: u64, to: u64| {
        let is_meant = |(link, left, took): &((u32, u32), Instant, Duration)| {
            (link.0 == 1 || link.1 == 1) && (second(from)..second(to)).contains(&(*left + *took))
        };
        frames(&finished).iter().filter(|frame| is_meant(frame)).count()
    };
    assert_eq!(arrived(3, 5), 0);
    assert!(arrived(2, 3) > 0 && arrived(6, 8) > 0);
}

#[test]
fn the_end_of_a_cut_that_was_healed_heals_no_later_cut() {
    let first = r#"{ "at": "2s", "do": { "isolate": 1, "lasting": "4s" } }, { "at": "3s", "do": "heal" }"#;
    let finished = run_steps("", &format!(r#"{first}, {{ "at": "4s", "do": {{ "isolate": 1 }} }}"#));
    let is_late = |(link, left, took): &((u32, u32), Instant, Duration)| {
        (link.0 == 1 || link.1 == 1) && *left + *took > second(5)
    };
    assert_eq!(frames(&finished).into_iter().find(is_late), None);
}

#[test]
fn a_node_can_die_in_its_recovery() {
    let steps = r#"{ "at": "3s", "do": [{ "kill": 1, "during": "recovery" }, { "crash": 1, "lasting": "100ms" }] }"#;
    let finished = run_steps("", steps);
    assert_eq!(finished.outcome.doses[&Fault::KillInRecovery], 1);
}

#[test]
fn most_random_deaths_in_recovery_happen() {
    let faults = r#""faults": { "kill_in_recovery": "strong" },"#;
    let finished = run_steps(faults, r#"{ "at": "1s", "do": "heal" }"#);
    let is_announced =
        |event: &&Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string().contains("again while"));
    let announced = under_faults(&finished).filter(is_announced).count() as u64;
    let happened = finished.outcome.doses.get(&Fault::KillInRecovery).copied().unwrap_or_default();
    assert!(announced > 0 && happened * 2 >= announced, "{happened} of {announced}");
}

/// Before the drill, the cluster is quiet for longer than any request may take.
#[test]
fn a_run_whose_requests_may_take_long_has_its_drill() {
    let settings = r#""settings": {
        "election_timeout": "200ms", "fetch_timeout": "500ms", "fetch_max_wait": "100ms", "request_timeout": "10s"
    },"#;
    let finished = run_steps(settings, r#"{ "at": "1s", "do": "heal" }"#);
    let is_drill =
        |event: &Event| matches!(&event.kind, EventKind::Fault(what) if what.to_string().ends_with("a quiet cluster"));
    assert!(finished.outcome.trace.iter().any(is_drill));
}

#[test]
fn the_power_can_fail_in_a_recovery() {
    let steps = r#"{ "at": "3s", "do": [{ "crash": 1, "during": "recovery" }, { "kill": 1, "lasting": "100ms" }] }"#;
    let finished = run_steps("", steps);
    let end = |event: &Event| match &event.kind {
        EventKind::Down { cause } => Some(cause.to_string()),
        _ => None,
    };
    assert_eq!(under_faults(&finished).filter_map(end).collect::<Vec<_>>(), ["process ended", "power lost"]);
}

/// Runs a scenario without steps with the first seeds. All runs must pass.
fn all_pass(seeds: u64, settings: &str, rest: &str) {
    let text = format!(
        r#"{{
            "about": "No node is wrong.", "version": 1, "voters": 3, "settings": {{ {settings} }},
            "workload": [{{ "clients": 6, "kind": "append", "rate": "100/s", "reads": "none" }}], {rest} "duration": "1s"
        }}"#
    );
    let scenario = Scenario::parse("calm.json", &text, &[]).unwrap_or_else(|error| panic!("{error}"));
    for seed in 1..=seeds {
        let outcome = run(&scenario.plan(seed, "calm"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed} of {text}");
    }
}

#[test]
fn a_request_that_arrives_late_does_not_disturb_the_calm() {
    let settings = r#""request_timeout": "300ms", "fetch_timeout": "300ms", "fetch_max_wait": "50ms", "election_timeout": "150ms""#;
    all_pass(120, settings, r#""faults": { "stall": "strong", "cut_one_way": "strong" },"#);
}

#[test]
fn quick_links_and_disks_are_healthy() {
    all_pass(5, r#""latency": "200us", "sync": "100us""#, "");
}

/// A drill may cut a follower off for as long as an answer may take. The next examination must not be over at once.
#[test]
fn slow_links_are_healthy() {
    all_pass(12, r#""latency": "20ms""#, "");
}
