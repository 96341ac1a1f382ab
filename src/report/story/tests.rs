//! Stories of short traces, for mistakes that only other cores make.

use crate::check::{Details, Fact, Facts};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::story::past::Past;
use crate::report::story::{Story, text};
use crate::scenario::Fault;
use crate::time::Instant;
use crate::trace::event::{Act, Message, State, Violation, Voters};
use crate::trace::states::{Change, Configuration, NodeChange, NodeSet, NodeStates};
use crate::trace::{Event, EventId, EventKind, Place};

/// The report of node 0, which starts, makes these changes, and gets these messages. The one of the index `cause` leads to a violation.
fn report(changes: &[Change], messages: &[Message], cause: u64) -> String {
    let start = EventKind::State(State::Role { role: RoleKind::Follower, epoch: Epoch(2), log_end: Some(Offset(5)) });
    let arrivals =
        messages.iter().cloned().map(|message| (None, EventKind::Received { from: Place::Node(1), message }));
    let violation = EventKind::Violated(Violation::new("said_only_durable", String::new()));
    let kinds = [(None, start)].into_iter().chain(arrivals).chain([(Some(EventId(cause + 1)), violation)]);
    let event = |(id, (cause, kind))| Event {
        id: EventId(id),
        cause,
        at: Instant(id * 1_000_000),
        place: Place::Node(0),
        kind,
    };
    let (events, mut states) = (Vec::from_iter((0..).zip(kinds).map(event)), NodeStates::default());
    changes.iter().for_each(|&what| states.changes.push(NodeChange { after: EventId(0), node: 0, what }));
    let past = Past::with_states(&events, &states).expect("a violation");
    let details = Details { kind: "candidate_log_not_durable".into(), facts: Facts::default() };
    text::with_logs(&Story::of_past(&past, &details), &past, &details)
}

#[test]
fn both_copies_of_a_message_are_named_whichever_is_the_cause() {
    let messages = ["Append@2 4..5", "Append@2 5..5", "Append@2 4..5"].map(Message::described);
    for told in [0, 2].map(|cause| report(&[], &messages, cause)) {
        assert!(told.contains("1s  n0  gets from n1: Append@2 4..5\n"), "{told}");
        assert!(told.contains("3s  n0  gets from n1 again: Append@2 4..5 (2 times so far)"), "{told}");
    }
    assert!(!report(&[], &messages, 1).contains("again"));
    assert!(
        !report(&[], &vec![Message::UnreadResponse { correlation: 7, size_bytes: 36 }; 2], 1).contains("again"),
        "their content is unknown"
    );
}

#[test]
fn a_joint_configuration_is_in_the_story_and_in_the_table() {
    let counted = Configuration { voters: NodeSet(0b100), outgoing: Some(NodeSet(0b111)) };
    let told = report(&[Change::Voters { counted, by_log: counted }], &[Message::described("Vote@3 granted")], 0);
    assert_eq!(told.matches("n0 n1 n2 to n2 (joint)").count(), 2, "{told}");
}

#[test]
fn a_tail_is_blamed_only_while_the_node_has_it() {
    let kept = Change::TailKept { first: Offset(5), end: Offset(9) };
    let told = report(&[kept], &[Message::described("Append@2 5..5")], 0);
    assert!(told.starts_with("the likely cause: node 0 keeps its entries from offset 5 on"), "{told}");
    assert!(told.contains("correct behaviour: node 0 discards its whole log"), "{told}");
    assert!(!report(&[kept, Change::TailDropped], &[Message::described("Append@2 5..5")], 0).contains("snapshot"));
}

/// The report of these events of node 0, each with its millisecond and the changes behind it, and of a violation of this kind.
fn report_of(steps: Vec<(u64, EventKind, Vec<Change>)>, kind: &str, facts: Facts) -> String {
    let violation = EventKind::Violated(Violation::new("said_only_durable", String::new()));
    let (mut events, mut states) = (Vec::new(), NodeStates::default());
    for (id, (millis, kind, changes)) in (0..).map(EventId).zip(steps.into_iter().chain([(9_000, violation, vec![])])) {
        events.push(Event { id, cause: None, at: Instant(millis * 1_000_000), place: Place::Node(0), kind });
        changes.into_iter().for_each(|what| states.changes.push(NodeChange { after: id, node: 0, what }));
    }
    let (past, details) =
        (Past::with_states(&events, &states).expect("a violation"), Details { kind: kind.into(), facts });
    text::with_logs(&Story::of_past(&past, &details), &past, &details)
}

/// Kafka's core has no note for the start of an epoch, and shows a commit before the voters with which it has counted.
#[test]
fn a_commit_is_told_with_the_voters_of_its_step() {
    let voters = |nodes| {
        let counted = Configuration { voters: NodeSet(nodes), outgoing: None };
        Change::Voters { counted, by_log: counted }
    };
    let (epoch, set) = (Epoch(1), Voters { nodes: vec![0, 1, 2], offset: Some(Offset(5)) });
    let leads = State::Role { role: RoleKind::Leader, epoch, log_end: Some(Offset(5)) };
    let steps = vec![
        (
            1,
            EventKind::Note(Note::Became { role: RoleKind::Leader, epoch, leader: Some(ReplicaId(0)) }),
            vec![voters(0b11)],
        ),
        (2, EventKind::State(leads), vec![Change::Appended { epoch, first: Offset(0), end: Offset(5) }]),
        (3, EventKind::Note(Note::HighWatermark { to: Offset(5) }), vec![]),
        (3, EventKind::State(State::Voters { voters: set, former: vec![] }), vec![voters(0b111)]),
        (3, EventKind::Tick, vec![voters(0b101)]),
    ];
    let told =
        report_of(steps, "committed_on_minority_in_the_end", Facts::default().with("offset", Some(Fact::Number(4))));
    assert!(
        told.contains("counts the record at offset 4 of epoch 1 as committed, with the voters n0 n1 n2\n"),
        "{told}"
    );
}

#[test]
fn too_many_steps_are_counted_by_their_source() {
    let ping =
        |millis| (millis, EventKind::Received { from: Place::Node(1), message: Message::described("ping") }, vec![]);
    let steps = vec![ping(900), ping(1_000), (1_001, EventKind::Tick, vec![]), ping(1_002), ping(2_000)];
    let told = report_of(steps, "too_many_steps", Facts::default());
    assert!(
        told.contains("1.002s  n0  has handled 3 inputs since 1.000s: 2 from n1, 1 from its timer; the last"),
        "{told}"
    );
}

/// The sentences of a story. Each event is a second after the one before it, and an arrival is caused by that one.
fn sentences(kind: &str, facts: Facts, events: Vec<(Place, EventKind)>) -> Vec<String> {
    let violation = (Place::Node(0), EventKind::Violated(Violation::new("any", String::new())));
    let event = |(id, (place, kind)): (u64, (Place, EventKind))| {
        let cause = matches!(kind, EventKind::Received { .. }).then(|| EventId(id - 1));
        Event { id: EventId(id), cause, at: Instant(id * 1_000_000_000), place, kind }
    };
    let events = Vec::from_iter((0..).zip(events.into_iter().chain([violation])).map(event));
    let past = Past::before_violation(&events).expect("a violation");
    Story::of_past(&past, &Details { kind: kind.into(), facts }).moments.into_iter().map(|it| it.what).collect()
}

#[test]
fn an_unanswered_call_is_found_by_its_time_among_those_of_clients_and_of_the_simulator() {
    let request = |client, correlation| {
        let message = Message::Request { name: "append".into(), version: None, correlation, content: None };
        let (from, to) = (Place::Client(client), Place::Node(0));
        [(from, EventKind::Sent { to, message: message.clone() }), (to, EventKind::Received { from, message })]
    };
    let own = (Place::World, EventKind::Fault(Act::remark_on(0, "gets an append")));
    let events = [&request(1, 7)[..], &request(2, 8), &[own], &request(3, 9)].concat();
    for (waited, expected) in [
        ("6s", &["→ n0  append #7", "gets from c1: append #7, and does not answer"][..]),
        ("3.5s", &["→ n0  append #8", "gets from c2: append #8, and does not answer"]),
        ("2999.999ms", &["n0 gets an append"]),
    ] {
        let facts = Facts::default().with("waited", Some(Fact::Text(waited.into())));
        assert_eq!(sentences("call_unanswered", facts, events.clone()), [expected, &["VIOLATED any"]].concat());
    }
}

#[test]
fn a_standstill_has_the_faults_around_its_last_commit_and_the_last_step() {
    let act = |kind, words: &str| (Place::World, EventKind::Fault(Act { kind, ..Act::remark([1], words) }));
    let fault = |words| act(Some(Fault::Isolate), words);
    let commit = |to| (Place::Node(0), EventKind::Note(Note::HighWatermark { to: Offset(to) }));
    let events = [fault("early"), commit(3), fault("before"), commit(5), fault("after"), fault("between")];
    let events = [&events[..], &[commit(5), fault("last"), act(None, "step")]].concat();
    let told = sentences("node_down", Facts::default(), events);
    let commit = "commits up to offset 5; it commits no more after this";
    assert_eq!(told, ["before", commit, "after", "last", "step", "VIOLATED any"]);
}
