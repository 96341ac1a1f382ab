//! The figures of a load: its outages, the latencies of its writes, and the share of them that was served in time.

use std::time::Duration;

use crate::history::availability::course::{Course, Window};
use crate::history::availability::load::{Load, Origin, Series};
use crate::history::availability::outages::{Tries, Try};
use crate::history::availability::schedule::Schedule;
use crate::history::availability::{Attempt, Availability, Ending, Latencies, Outage, Share, rank};
use crate::sort::Sort;
use crate::time::Instant;

/// Measures operations that were watched until `now`. Of several partitions, the one with the longest outage gives the outages.
pub(crate) fn measure(load: &Load, course: &Course, now: Instant) -> Availability {
    let mut measured = Availability { threshold: course.threshold, ..Availability::default() };
    let window = course.window(&load.series, now);
    for attempt in load.attempts().filter(|attempt| window.is_none_or(|window| !window.leaves_out(attempt))) {
        match attempt.ending {
            Ending::Succeeded => measured.succeeded += 1,
            Ending::Failed => measured.failed += 1,
            Ending::Open => measured.open += 1,
        }
    }
    let Some(window) = window else { return measured };
    let mut schedules = Vec::from_iter(load.series.iter().map(|series| Schedule::of(series, course, &window)));
    if course.waits_for_set_up && course.faults.first() == Some(&window.began) {
        let first_invocation = load.series[0].attempts[0].begin;
        schedules[0].waits.extend((window.began < first_invocation).then_some((window.began, first_invocation)));
    }
    add_latencies(&mut measured, &load.series, &schedules, &window);
    // A client without writes cannot show an outage.
    if measured.served.is_none() && schedules.iter().all(|schedule| schedule.waits.is_empty()) {
        return measured;
    }
    let tries = tries_of(&load.series, &schedules, &window);
    (measured.partition, measured.outages) = match load.series[0].origin {
        Origin::Partition(_) => outages_of_worst_partition(&load.series, &schedules, course, now),
        Origin::Client(_) | Origin::History => (None, Some(tries.outages(course, &window))),
    };
    let (began, longest_idle) = (Some(window.began), tries.longest_idle(course, &window));
    let lasts_to_end = |outage: &Outage| outage.from < window.load_end && window.load_end <= outage.to;
    let is_cut_short = course.end_heals && measured.outages.iter().flatten().any(lasts_to_end);
    let cut_short_at = is_cut_short.then_some(window.load_end);
    Availability { began, longest_idle, cut_short_at, short_load: short_load(&schedules), ..measured }
}

fn add_latencies(measured: &mut Availability, all: &[Series], schedules: &[Schedule], window: &Window) {
    let (mut nanoseconds, mut served) = (Vec::new(), Share::default());
    for (series, schedule) in all.iter().zip(schedules) {
        let share = push_latencies(&mut nanoseconds, series, schedule, (window, measured.threshold));
        served = Share { part: served.part + share.part, due: served.due + share.due };
        let is_worse = |(_, worst): (u32, Share)| share.rest_per_million() > worst.rest_per_million();
        if let Origin::Client(client) = series.origin
            && share.due > 0
            && measured.worst_client.is_none_or(is_worse)
        {
            measured.worst_client = Some((client, share));
        }
    }
    measured.served = (served.due > 0).then_some(served);
    measured.latencies = percentiles(nanoseconds);
}

/// Adds the latency of each due write of a series. Returns the share of those that succeeded within the threshold.
fn push_latencies(
    nanoseconds: &mut Vec<u64>,
    series: &Series,
    schedule: &Schedule,
    (window, threshold): (&Window, Duration),
) -> Share {
    let mut successes = Vec::from_iter(series.attempts.iter().filter_map(Attempt::written_at));
    successes.sort_stable_by_key(|at| *at);
    let next_success = |from: Instant| successes.get(successes.partition_point(|at| *at < from)).copied();
    let since_due = |due: Instant, end: Instant| end.since(due.max(window.began));
    let (count_before, mut in_time) = (nanoseconds.len(), 0);
    for (write, &due) in series.attempts.iter().zip(&schedule.due) {
        if !write.is_write || window.leaves_out(write) {
            continue;
        }
        let served_at = write.written_at().or_else(|| next_success(write.end?));
        let latency = since_due(due, served_at.unwrap_or(window.end));
        in_time += u64::from(write.written_at().is_some() && latency <= threshold);
        // A write that has only just begun may still succeed in time.
        if write.end.is_some() || latency > threshold {
            nanoseconds.push(latency.as_nanos() as u64);
        }
    }
    for unsent in &schedule.unsent {
        let served_at = next_success(unsent.until).unwrap_or(window.end);
        let due_times = unsent.due_times().filter(|due| *due >= window.began);
        let late = due_times.map(|due| since_due(due, served_at)).filter(|latency| *latency > threshold);
        nanoseconds.extend(late.map(|latency| latency.as_nanos() as u64));
    }
    Share { part: in_time, due: (nanoseconds.len() - count_before) as u64 }
}

fn percentiles(mut nanoseconds: Vec<u64>) -> Option<Latencies> {
    let longest = Duration::from_nanos(*nanoseconds.iter().max()?);
    let count = nanoseconds.len() as u64;
    let mut at = |percent| Duration::from_nanos(*nanoseconds.select_nth_unstable(rank(percent, count) as usize).1);
    Some(Latencies { median: at(50), p99: at(99), longest })
}

fn tries_of(all: &[Series], schedules: &[Schedule], window: &Window) -> Tries {
    let attempts = || all.iter().flat_map(|series| &series.attempts);
    let writes = attempts().filter(|attempt| attempt.is_write && !window.leaves_out(attempt)).map(Try::of_write);
    let waits = schedules.iter().flat_map(|schedule| &schedule.waits).copied().map(Try::of_wait);
    Tries::new(writes.chain(waits).collect(), attempts().filter_map(Attempt::written_at).collect())
}

/// Each partition has a first election of its own.
fn outages_of_worst_partition(
    all: &[Series],
    schedules: &[Schedule],
    course: &Course,
    now: Instant,
) -> (Option<String>, Option<Vec<Outage>>) {
    let with_outages = |index: usize| {
        let (series, schedule) = (&all[index..=index], &schedules[index..=index]);
        let Origin::Partition(name) = &all[index].origin else { return None };
        let window = course.window(series, now)?;
        let outages = tries_of(series, schedule, &window).outages(course, &window);
        let longest = outages.iter().map(|outage| outage.length()).max()?;
        Some((longest, name, outages))
    };
    match (0..all.len()).filter_map(with_outages).max_by_key(|(longest, name, _)| (*longest, *name)) {
        Some((_, name, outages)) => (Some(name.clone()), Some(outages)),
        None => (None, Some(Vec::new())),
    }
}

/// The writes that were sent, unless only a few of the due ones are missing.
fn short_load(schedules: &[Schedule]) -> Option<Share> {
    let sent: u64 = schedules.iter().map(|schedule| schedule.sent.part).sum();
    let due: u64 = schedules.iter().map(|schedule| schedule.sent.due).sum();
    let tolerated = (due / MISSING_ONE_IN).max(MISSING_PER_CLIENT * schedules.len() as u64);
    (due - sent > tolerated).then_some(Share { part: sent, due })
}

/// A load may lack one in so many of its writes.
const MISSING_ONE_IN: u64 = 20;

/// The end of the load may catch a client with a few writes that wait for its last operation.
const MISSING_PER_CLIENT: u64 = 3;
