//! Traces: the timeline of a failure, JSON lines, and bytes that come back or are refused.

use kraftbed::ids::{DirectoryId, Epoch, Offset, ReplicaId, ReplicaKey};
use kraftbed::internal::history::{ClientId, Command, Completion, Invocation, Operation, Outcome};
use kraftbed::internal::scenario::Fault;
use kraftbed::internal::trace;
use kraftbed::internal::trace::{
    Act, Deed, DiskOperation, DownCause, Event, EventId, EventKind, Message, Place, Start, State, Violation,
    timeline_line,
};
use kraftbed::prng::Prng;
use kraftbed::raft::{Note, RoleKind};
use kraftbed::time::Instant;

const N0: Place = Place::Node(0);
const N1: Place = Place::Node(1);

fn event(id: u64, cause: u64, place: Place, kind: EventKind) -> Event {
    let at = Instant(14_000_000_000 + id * 1_250_000);
    Event { id: EventId(id), cause: (cause > 0).then_some(EventId(cause)), at, place, kind }
}

fn sent(to: Place, what: &str) -> EventKind {
    EventKind::Sent { to, message: Message::described(what) }
}

fn received(from: Place, what: &str) -> EventKind {
    EventKind::Received { from, message: Message::described(what) }
}

/// Node 1 fetches what it has not synced, the leader believes it.
fn failure() -> Vec<Event> {
    let message = "node 0 commits offset 5 of epoch 3, durable on 1 of 3 voters [0]".to_owned();
    vec![
        event(
            1,
            0,
            Place::World,
            EventKind::Fault(Act { kind: Some(Fault::Kill), ..Act::on(2, Deed::Killed { between: None }) }),
        ),
        event(2, 0, N1, EventKind::Tick),
        event(3, 2, N1, sent(N0, "Fetch#7 6@3")),
        event(4, 0, Place::Client(0), sent(N0, "Produce#1")),
        event(5, 3, N0, received(N1, "Fetch#7 6@3")),
        event(6, 5, N0, EventKind::Note(Note::HighWatermark { to: Offset(6) })),
        event(7, 5, N0, sent(N1, "Fetch#7 answer: none, high watermark 6")),
        event(8, 6, N0, EventKind::Violated(Violation::new("committed_is_durable_on_majority", message))),
        event(9, 7, N1, received(N0, "Fetch#7 answer: none, high watermark 6")),
    ]
}

/// One event of every kind.
fn everything() -> Vec<Event> {
    let operation = |ask, outcome| {
        let operation =
            Operation { client: ClientId(2), ask, invoked: Instant(3), returned: Some(Instant(9)), outcome };
        EventKind::Operation { index: 4, operation }
    };
    let candidate = ReplicaKey { id: ReplicaId(1), directory: Some(DirectoryId([7; 16])) };
    let notes = [
        Note::Became { role: RoleKind::Resigned, epoch: Epoch(4), leader: Some(ReplicaId(2)) },
        Note::Leads { epoch: Epoch(4), start: Offset(7) },
        Note::Voted { epoch: Epoch(4), candidate },
        Note::VoteRefused { epoch: Epoch(4), candidate: ReplicaId(2), pre_vote: true },
        Note::Diverged { keep: Offset(3) },
        Note::CheckQuorumFailed { epoch: Epoch(4) },
        Note::StaleAnswer,
        Note::Contradiction { what: "another leader" },
        Note::Recovering { above: Epoch(9) },
        Note::Recovered,
        Note::Unreadable { from: Offset(7) },
    ];
    let mut events = failure();
    let mut add = |kind| events.push(event(events.len() as u64 + 1, 1, N1, kind));
    notes.into_iter().for_each(|note| add(EventKind::Note(note)));
    add(EventKind::Lost { to: N0, message: Message::described("Vote#1"), why: "reset" });
    add(EventKind::Disk(DiskOperation::Sync { file: "log".into() }));
    add(EventKind::Started { incarnation: 2, start: Start::Log { end: Offset(7) } });
    add(EventKind::Down { cause: DownCause::PowerLost });
    add(EventKind::State(State::Role { role: RoleKind::Leader, epoch: Epoch(4), log_end: Some(Offset(7)) }));
    add(EventKind::Fault(Act::of(Deed::Healed { places: None })));
    add(operation(Invocation::Append { values: vec![1, 2] }, Outcome::Ok(Completion::Appended { offset: 6 })));
    add(operation(Invocation::Tail, Outcome::Ok(Completion::Tail { end: 8 })));
    add(operation(
        Invocation::Read { from: 6 },
        Outcome::Ok(Completion::Read { values: vec![(6, 1), (7, 2)], next: 8 }),
    ));
    add(operation(Invocation::Read { from: 6 }, Outcome::Ok(Completion::Unreadable { reason: "torn".into() })));
    add(operation(Invocation::get(3), Outcome::Ok(Completion::Got { value: None })));
    add(operation(Invocation::get(3), Outcome::Ok(Completion::Got { value: Some(u64::MAX) })));
    add(operation(Invocation::put(3, 1 << 40), Outcome::Ok(Completion::Written { offset: Some(8) })));
    let (found, from) = (Some(5), None);
    add(operation(Invocation::cas(3, from, 7), Outcome::Ok(Completion::Compared { offset: Some(9), found })));
    add(operation(Invocation::cas(3, found, 7), Outcome::Ok(Completion::Compared { offset: Some(9), found: None })));
    add(operation(Invocation::Key(Command::Delete.on(3)), Outcome::Ok(Completion::Written { offset: None })));
    add(operation(
        Invocation::Authored { name: "transfer".into(), text: "5 to b".into() },
        Outcome::Ok(Completion::Done),
    ));
    add(operation(Invocation::Tail, Outcome::Failed));
    add(operation(Invocation::Tail, Outcome::Open));
    events
}

#[test]
fn a_timeline_shows_what_led_to_a_violation() {
    let text = trace::last_causes(&failure(), 8);
    assert!(text.lines().all(|line| line.chars().count() <= 120), "{text}");
    let expected = "\
time          n0                                                   n1
14.0025s                                                           tick
14.00375s                                                          → n0  Fetch#7 6@3
14.00625s     ← n1  Fetch#7 6@3
14.0075s      note: high watermark 6
14.00875s     → n1  Fetch#7 answer: none, high watermark 6
14.01s        VIOLATED committed_is_durable_on_majority: node 0 commits offset 5 of epoch 3, durable on 1 of 3 voters
              [0]
";
    assert_eq!(text, expected);
}

#[test]
fn a_timeline_skips_routine_disk_operations() {
    let (disk, log) = (EventKind::Disk, || "0.log".to_owned());
    let events = [
        event(1, 0, N0, received(N1, "Fetch@3 diverging")),
        event(2, 1, N0, disk(DiskOperation::Truncate { file: log(), length: 70 })),
        event(3, 2, N0, disk(DiskOperation::Write { file: "quorum-state.tmp".into(), at: 0, size_bytes: 181 })),
        event(4, 3, N0, disk(DiskOperation::SyncDirectory { directory: Some("Partition".into()) })),
        event(5, 0, N0, disk(DiskOperation::Reserve { file: log(), length: 4096 })),
        event(6, 4, N0, disk(DiskOperation::Write { file: log(), at: 70, size_bytes: 9 })),
        event(7, 6, N0, EventKind::Violated(Violation::new("files_match_log", "a gap".into()))),
    ];
    let text = trace::last_causes(&events, 8);
    let told: Vec<&str> = text.lines().skip(1).map(|line| line[14..].trim()).collect();
    let direct_cause = "disk write 0.log 70+9";
    assert_eq!(
        told,
        ["← n1  Fetch@3 diverging", "disk truncate 0.log 70", direct_cause, "VIOLATED files_match_log: a gap"]
    );
}

#[test]
fn a_trace_without_a_violation_ends_with_its_last_event() {
    let events: Vec<Event> = failure().into_iter().take(3).collect();
    assert!(trace::last_causes(&events, 8).ends_with("→ n0  Fetch#7 6@3\n"));
    assert_eq!(trace::last_causes(&[], 8), "");
}

#[test]
fn events_as_lines() {
    let events = failure();
    assert_eq!(timeline_line(&events[5]), "14.0075s      n0     note: high watermark 6");
    assert_eq!(
        trace::json_line(&events[4]),
        r#"{"at_ns":14006250000,"cause":3,"from":"n1","id":5,"kind":"received","place":"n0","what":"← n1  Fetch#7 6@3"}"#
    );
}

#[test]
fn a_trace_comes_back_from_its_bytes() {
    let events = everything();
    let bytes = trace::encode(&events);
    assert_eq!(trace::decode(&bytes).expect("a trace"), events);
    assert!(bytes.len() < events.len() * 48, "{} bytes for {} events", bytes.len(), events.len());
}

#[test]
fn damaged_traces_are_refused_or_read_but_never_trusted() {
    let bytes = trace::encode(&everything());
    for length in 0..bytes.len() {
        assert!(trace::decode(&bytes[..length]).is_err(), "{length} bytes of {}", bytes.len());
    }
    let mut prng = Prng::new(1, 0);
    for _ in 0..5_000 {
        let mut damaged = bytes.clone();
        for _ in 0..=prng.below(3) {
            let at = prng.below(damaged.len() as u64) as usize;
            damaged[at] ^= 1 << prng.below(8);
        }
        if let Ok(events) = trace::decode(&damaged) {
            trace::last_causes(&events, 8);
        }
    }
}
