//! The result of a search in words. No sentence says more than the branches have shown.

use crate::campaign::why::Tally;
use crate::campaign::why::search::Findings;
use crate::sim::world::branching::{DrawSource, DrawingEvent};
use crate::trace::{Place, words};

/// `6% (1 of 16)`.
pub(crate) fn chance(tally: Tally) -> String {
    format!("{:.0}% ({} of {})", tally.share() * 100.0, tally.failed, tally.runs)
}

/// The chance after an event. After the last drawing event, no branch differs from the failed run.
pub(crate) fn chance_after(tally: Tally, is_last: bool) -> String {
    if is_last { "certainty".to_owned() } else { chance(tally) }
}

/// The answer in a sentence.
pub(crate) fn conclusion(findings: &Findings, draws: &[DrawingEvent]) -> String {
    let time = |position: usize| draws[position.min(draws.len() - 1)].at.rounded();
    let from_start = findings.tallies.get(&0).copied().unwrap_or_default();
    if let Some(jump) = findings.jumps.first() {
        let (event, at) = (draws[jump.position].event, time(jump.position));
        let after = chance_after(jump.after, jump.position + 1 == draws.len());
        return format!(
            "Event {event} at {at} raises the chance of this failure from {} to {after}.",
            chance(jump.before)
        );
    }
    if let Some((first, last)) = findings.suspected {
        let (first, last) = (time(first), time(last));
        return format!(
            "The search was cut short. So far, the chance seems to rise between {first} and {last}, which is not confirmed."
        );
    }
    if from_start.runs < RUNS_MIN {
        return format!(
            "Only {} branches from the start have ended with a verdict, which is too few for an answer.",
            from_start.runs
        );
    }
    let is_common = from_start.failed * 2 > from_start.runs;
    match narrowest_rise(findings).filter(|_| !is_common) {
        Some([(first, before), (end, after)]) => format!(
            "No single event is confirmed as decisive. The chance rises from {} at {} to {} at {}. `shrink` removes \
             the events that the failure does not need.",
            chance(before),
            time(first),
            chance_after(after, end == draws.len()),
            time(end)
        ),
        None => format!(
            "No moment stands out: {} of {} other schedules of this scenario, with the same settings, fail in the same way. So the \
             failure needs little luck, and its cause is in the code or the settings. Try `shrink`, or `diff` with a run of code \
             that passes.",
            from_start.failed, from_start.runs
        ),
    }
}

/// The two nearest positions between which the chance has risen beyond doubt.
fn narrowest_rise(findings: &Findings) -> Option<[(usize, Tally); 2]> {
    let measured = Vec::from_iter(findings.tallies.iter().map(|(&position, &tally)| (position, tally)));
    let pairs = measured
        .iter()
        .enumerate()
        .flat_map(|(index, &first)| measured[index + 1..].iter().map(move |&end| [first, end]));
    pairs.filter(|[first, end]| first.1.rises_to(end.1)).min_by_key(|[first, end]| end.0 - first.0)
}

/// The decisions that the numbers of an event have made, without repetitions.
pub(crate) fn drawn(event: &DrawingEvent) -> Vec<String> {
    if event.event == 0 {
        return vec!["the first timers and faults of the run".to_owned()];
    }
    let mut all = Vec::new();
    let is_main = |source: &&DrawSource| !matches!(source, DrawSource::Stream(name) if BYSTANDERS.contains(&&**name));
    let has_main = event.sources.iter().any(|source| is_main(&source));
    for words in event.sources.iter().filter(|source| !has_main || is_main(source)).map(of_source) {
        all.extend((!all.contains(&words)).then_some(words));
    }
    all
}

fn of_source(source: &DrawSource) -> String {
    let name = match source {
        DrawSource::Own(place @ Place::Node(_)) => return format!("a timeout of {}", words::place(*place)),
        DrawSource::Own(place @ Place::Client(_)) => return format!("the next request of {}", words::place(*place)),
        DrawSource::Own(Place::World) => return "the next request of a client".to_owned(),
        DrawSource::Stream(name) => name,
    };
    let (stream, number) = name.rsplit_once(' ').unwrap_or((name, ""));
    match stream {
        "link" => "the delay or loss of a message".to_owned(),
        "disk" => format!("the duration or outcome of an operation on the disk of n{number}"),
        "clock" => format!("the clock of n{number}"),
        "restart" => format!("the time or course of a restart of n{number}"),
        "start" => format!("the seed of the next process of n{number}"),
        "nemesis" | "fault" | "outage" | "role" | "answers" | "drills" => {
            "the time, kind or target of a fault".to_owned()
        }
        "stops" | "slips" => "whether a fault hits a file operation".to_owned(),
        "script" => "a choice in a step of the scenario".to_owned(),
        "goals" | "operator" => "a request of the operator".to_owned(),
        "audit" | "spot" => "a check of a node".to_owned(),
        "compression" => "the compression of a client's batch".to_owned(),
        "ties" => "the order of simultaneous events".to_owned(),
        _ => format!("a choice of the stream `{name}`"),
    }
}

/// The streams that draw beside most other choices, and are named only if no other one has drawn.
const BYSTANDERS: [&str; 3] = ["audit", "spot checks", "ties"];

/// The fewest branches from the start that support an answer.
const RUNS_MIN: u64 = 8;
