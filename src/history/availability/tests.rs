//! Small loads whose figures are known.

use std::time::Duration;

use super::Ending::{Failed, Open, Succeeded};
use super::course::Course;
use super::load::{Invoked, Load, Origin};
use super::measure::measure;
use super::*;

fn at(milliseconds: u64) -> Instant {
    Instant(milliseconds * 1_000_000)
}

fn write((begin, end, ending): (u64, u64, Ending)) -> Attempt {
    Attempt { begin: at(begin), end: Some(at(end)), is_write: true, ending }
}

fn with_faults(faults: &[u64]) -> Course {
    Course { faults: faults.iter().copied().map(at).collect(), ..Course::default() }
}

fn of_history(attempts: &[Attempt], faults: &[u64], end: u64) -> Availability {
    measure(&Load::of_history(attempts.to_vec()), &with_faults(faults), at(end))
}

fn spans(measured: &Availability) -> Vec<(u64, u64)> {
    let outages = measured.outages.as_ref().expect("a measurement");
    outages.iter().map(|outage| (outage.from.0 / 1_000_000, outage.to.0 / 1_000_000)).collect()
}

/// The outages of these writes, after one that has waited for the first election until 1 s.
fn outages_of(writes: &[(u64, u64, Ending)], faults: &[u64]) -> Vec<(u64, u64)> {
    let attempts = Vec::from_iter(writes.iter().copied().chain([(0, 1000, Succeeded)]).map(write));
    spans(&of_history(&attempts, faults, 20_000))
}

/// A client with one operation at a time, of which one is due every 100 ms for 10 s. `serve` gives the end of an operation by its
/// beginning, and whether it is a write.
fn of_client(when_late: WhenLate, serve: impl Fn(u64) -> (u64, bool)) -> Availability {
    let (mut load, mut due, mut free_at) = (Load::default(), 0, 0);
    while due.max(free_at) < 10_000 {
        let begin = due.max(free_at);
        due = 100 + if when_late == WhenLate::Skips { begin } else { due };
        let pace = Pace { next_due: Some(at(due)), write_interval: Duration::from_millis(100), when_late };
        let (end, is_write) = serve(begin);
        load.on_invoked(at(begin), begin, Invoked { origin: Origin::Client(0), is_write, pace: Some(pace) });
        load.on_returned(at(end), begin, Succeeded);
        free_at = end;
    }
    measure(&load, &Course { load_end: Some(at(10_000)), ..Course::default() }, at(30_000))
}

#[test]
fn only_the_time_in_which_clients_want_to_write_counts() {
    assert_eq!(outages_of(&[(5000, 5010, Succeeded), (9000, 9200, Succeeded)], &[]), []);
    assert_eq!(outages_of(&[(5000, 7000, Succeeded)], &[]), [(5000, 7000)]);
    assert_eq!(outages_of(&[(5000, 7000, Open), (7100, 7110, Succeeded)], &[]), [(5000, 7110)]);
    assert_eq!(outages_of(&[(5000, 7000, Open), (8000, 8010, Succeeded)], &[]), [(5000, 8010)]);
    assert_eq!(outages_of(&[(5000, 7000, Open), (9000, 9010, Succeeded)], &[]), [(5000, 7000)]);
    assert_eq!(outages_of(&[(5000, 5001, Failed), (6000, 6001, Failed), (9000, 9010, Succeeded)], &[]), [(5000, 6001)]);
    assert_eq!(outages_of(&[(5000, 8000, Open), (5900, 6000, Succeeded)], &[]), [(5000, 6000), (6000, 8000)]);
}

#[test]
fn an_outage_begins_with_its_fault_unless_that_is_long_ago() {
    assert_eq!(outages_of(&[(5000, 7000, Succeeded)], &[4000, 4500]), [(4000, 7000)]);
    assert_eq!(outages_of(&[(5000, 5300, Succeeded)], &[4000]), [(5000, 5300)]);
    assert_eq!(outages_of(&[(3990, 4010, Succeeded), (5000, 7000, Succeeded)], &[4000]), [(4010, 7000)]);
    assert_eq!(outages_of(&[(4400, 4410, Succeeded), (5000, 7000, Succeeded)], &[4000]), [(5000, 7000)]);
}

#[test]
fn a_write_without_an_end_counts_until_the_next_success() {
    let endless = |begin| Attempt { end: None, ..write((begin, 0, Open)) };
    let attempts = [write((0, 10, Succeeded)), endless(1000), write((1990, 2000, Succeeded)), endless(5000)];
    let measured = of_history(&attempts, &[], 9000);
    assert_eq!(spans(&measured), [(1000, 2000), (5000, 9000)]);
    assert_eq!(Vec::from_iter(measured.outages.iter().flatten().map(|outage| outage.is_endless)), [false, true]);
    assert_eq!(measured.served, Some(Share { part: 1, due: 3 }));
}

#[test]
fn a_read_ends_no_outage_and_the_first_election_has_no_latency() {
    let read = Attempt { is_write: false, ..write((2500, 2504, Succeeded)) };
    let measured = of_history(&[write((0, 1900, Succeeded)), write((2000, 3000, Succeeded)), read], &[], 9000);
    assert_eq!(spans(&measured), [(2000, 3000)]);
    let second = Duration::from_secs(1);
    let latencies = Latencies { median: second, p99: second, longest: second };
    assert_eq!((measured.succeeded, measured.latencies), (2, Some(latencies)));
}

#[test]
fn a_first_election_counts_after_a_fault_or_if_it_takes_too_long() {
    let waiting = |end| [write((0, end, Succeeded)), write((end, end + 5, Succeeded))];
    assert_eq!(spans(&of_history(&waiting(9000), &[], 20_000)), []);
    assert_eq!(spans(&of_history(&waiting(9000), &[1000], 20_000)), [(1000, 9000)]);
    assert_eq!(spans(&of_history(&waiting(15_000), &[], 20_000)), [(0, 15_000)]);
    let endless = Attempt { end: None, ..write((0, 0, Open)) };
    assert_eq!(spans(&of_history(&[endless], &[1000], 5000)), [(1000, 5000)]);
}

#[test]
fn a_load_that_ends_during_the_first_election_has_no_figures() {
    let measured = of_history(&[write((0, 900, Failed))], &[], 9000);
    assert_eq!(measured, Availability { threshold: THRESHOLD, failed: 1, ..Availability::default() });
}

#[test]
fn a_write_that_fails_at_once_lasts_until_the_next_success() {
    let attempts = [(0, 10, Succeeded), (1000, 1001, Failed), (4000, 4010, Succeeded)].map(write);
    let measured = of_history(&attempts, &[], 9000);
    assert_eq!(measured.latencies.map(|it| it.longest), Some(Duration::from_millis(3010)));
    assert_eq!(measured.served, Some(Share { part: 1, due: 2 }));
}

#[test]
fn writes_behind_a_stalled_read_count_from_their_due_times() {
    for when_late in [WhenLate::CatchesUp, WhenLate::Skips] {
        let measured = of_client(when_late, |begin| if begin == 2000 { (6000, false) } else { (begin + 1, true) });
        assert_eq!(spans(&measured), [(2100, 6001)]);
        assert_eq!(measured.latencies.map(|it| it.longest), Some(Duration::from_millis(3901)));
        assert_eq!(measured.served.map(|served| served.due - served.part), Some(38), "{when_late:?}");
    }
}

#[test]
fn writes_that_a_stall_keeps_back_beyond_the_load_are_late() {
    let measured = of_client(WhenLate::CatchesUp, |begin| (if begin == 2000 { 12_000 } else { begin + 1 }, true));
    assert_eq!(spans(&measured), [(2000, 12_000)]);
    assert_eq!(measured.served, Some(Share { part: 19, due: 99 }));
    assert_eq!(measured.short_load, Some(Share { part: 21, due: 100 }));
}

#[test]
fn a_backlog_of_the_client_itself_is_only_a_short_load() {
    let measured = of_client(WhenLate::CatchesUp, |begin| (begin + 190, begin % 3 == 0));
    assert_eq!(spans(&measured), []);
    assert_eq!(measured.latencies.map(|it| it.longest), Some(Duration::from_millis(190)));
    assert_eq!(measured.served.map(Share::rest_per_million), Some(0));
    assert!(measured.short_load.is_some());
    assert_eq!(of_client(WhenLate::CatchesUp, |begin| (begin + 90, true)).short_load, None);
}

#[test]
fn a_client_without_spare_time_blames_a_stall_only_for_the_writes_of_its_time() {
    let measured = of_client(WhenLate::CatchesUp, |begin| (if begin == 2000 { 4000 } else { begin + 100 }, true));
    assert_eq!(measured.served.map(|served| served.due - served.part), Some(20));
}

#[test]
fn a_busy_partition_hides_no_outage_of_another() {
    let busy = (0..90).map(|step| ("a-0", step * 100, step * 100 + 5));
    let mut load = Load::default();
    for (partition, begin, end) in busy.chain([("a-1", 0, 5), ("a-1", 2000, 5000)]) {
        let origin = Origin::Partition(partition.to_owned());
        load.on_invoked(at(begin), 0, Invoked { origin, is_write: true, pace: None });
        load.on_returned(at(end), 0, Succeeded);
    }
    let measured = measure(&load, &Course::default(), at(9000));
    assert_eq!((measured.partition.as_deref(), spans(&measured)), (Some("a-1"), vec![(2000, 5000)]));
}
