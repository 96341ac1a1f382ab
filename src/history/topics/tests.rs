//! Each anomaly, and each legal behaviour beside a bug that looks like it.

use super::checker::At;
use super::gaps::{Gap, Gaps};
use super::*;

/// Plays events that are separated by `;`. Each is its own operation. Words with `=` are optional fields.
fn play(script: &str) -> Result<(Vec<Anomaly>, Vec<Anomaly>), String> {
    let mut checker = TopicChecker::default();
    for (operation, line) in script.split(';').enumerate() {
        events_of(line, |event| checker.observe(event, operation))?;
    }
    let early = checker.take_anomalies();
    checker.finish();
    Ok((early, checker.take_anomalies()))
}

fn events_of(line: &str, mut show: impl FnMut(TopicEvent<'_>) -> Result<(), String>) -> Result<(), String> {
    let words = Vec::from_iter(line.split_whitespace());
    let field = |name: &str| words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='));
    let option = |name| field(name).map(|text| text.parse::<u64>().unwrap());
    let number = |index: usize| words.get(index).and_then(|word| word.parse::<u64>().ok());
    let first = || number(1).unwrap();
    let (partition, consumer, group) = (field("in").unwrap_or("a"), option("by").unwrap_or(0), "g");
    let (key, transaction, source) = (option("key"), option("tx"), option("source"));
    let outcome = match () {
        () if words.contains(&"failed") => Ending::Failed,
        () if words.contains(&"unknown") => Ending::Unknown,
        () => Ending::Ok,
    };
    let [may_repeat, may_expire] = ["repeats", "expires"].map(|word| words.contains(&word));
    let record = Sending {
        producer: consumer,
        partition,
        value: 0,
        key,
        transaction,
        source,
        may_repeat,
        may_expire,
        may_fail: false,
    };
    let sending = || TopicEvent::Sending(Sending { value: first(), ..record });
    let sent = || TopicEvent::Sent { value: first(), outcome, offset: option("at") };
    let committing =
        || TopicEvent::Committing { commit: first(), group, partition, offset: option("at").unwrap(), transaction };
    let committed = || TopicEvent::Committed { commit: first(), outcome, may_repeat };
    let fetched = || TopicEvent::Fetched { fetch: first(), group, partition, offset: option("at") };
    match words[0] {
        "delete" => show(TopicEvent::Partition { partition, cleanup: Cleanup::Delete }),
        "compact" => show(TopicEvent::Partition { partition, cleanup: Cleanup::Compact }),
        "sending" => show(sending()),
        "sent" => show(sent()),
        "send" => show(sending()).and_then(|()| show(sent())),
        "resent" => show(TopicEvent::Resent { value: first() }),
        "end" => show(TopicEvent::Ended { transaction: first(), outcome }),
        "poll" | "peek" => {
            let pairs = words.iter().filter_map(|word| word.split_once(':'));
            let records =
                &Vec::from_iter(pairs.map(|(offset, value)| (offset.parse().unwrap(), value.parse().unwrap())));
            let isolation = if words[0] == "poll" { Isolation::Committed } else { Isolation::Uncommitted };
            show(TopicEvent::Polled { consumer, partition, records, isolation })
        }
        "move" => show(TopicEvent::Moved { consumer, partition, offset: number(1) }),
        "all" => show(TopicEvent::ReadAll { consumer, partition, start: first(), end: number(2).unwrap() }),
        "committing" => show(committing()),
        "committed" => show(committed()),
        "commit" => show(committing()).and_then(|()| show(committed())),
        "fetching" => show(TopicEvent::Fetching { fetch: first() }),
        "fetched" => show(fetched()),
        "fetch" => show(TopicEvent::Fetching { fetch: first() }).and_then(|()| show(fetched())),
        "unprotected" => {
            show(TopicEvent::Unprotected { partition: field("in"), offset: option("at"), condition: "no power" })
        }
        "protected" => show(TopicEvent::Protected { partition }),
        "began" => show(TopicEvent::Began { transaction: first(), partition }),
        "group" => show(TopicEvent::Group { group, partition }),
        other => panic!("{other} is no event"),
    }
}

/// Plays each ending after the start. `expected` has the words of the kinds, in brackets if they have an excuse.
#[track_caller]
fn cases(start: &str, endings: &[(&str, &str)]) {
    for (ending, expected) in endings {
        let (early, late) = play(&format!("{start}; {ending}")).unwrap();
        let word =
            |it: &Anomaly| if it.excuse.is_some() { format!("[{}]", it.kind.word()) } else { it.kind.word().into() };
        let words = Vec::from_iter(early.iter().chain(&late).map(word));
        assert_eq!(words.join(" "), *expected, "{ending}: {early:?} {late:?}");
    }
}

const THREE: &str = "send 1 at=0; send 2 at=1; send 3 at=2";

#[test]
fn an_anomaly_has_its_name_first_and_its_few_operations() {
    let (early, _) = play(&format!("{THREE}; move 0; poll 0:1 2:3; all 0 3")).unwrap();
    let message = "lost record: value 2 was acknowledged at offset 1 of a, but consumer 0 has read the whole log, from \
                   offset 0 to 3, without it";
    assert_eq!((early.len(), early[0].message.as_str(), &early[0].operations[..]), (1, message, &[1, 5][..]));
}

#[test]
fn a_read_of_the_whole_log_has_every_earlier_record() {
    cases(
        THREE,
        &[
            ("move; poll 0:1 1:2 2:3; all 0 3", ""),
            ("move; poll 0:1 1:2; all 0 2", "lost_record"),
            ("move; poll 1:2 2:3; all 1 3", "lost_record"),
            ("send 4 unknown; move; poll 0:1 1:2 2:3; all 0 3", ""),
            ("send 4; move; poll 0:1 1:2 2:3; all 0 3", "lost_record"),
            ("send 4 unknown; poll 3:4; move; poll 0:1 1:2 2:3; all 0 3", "lost_record"),
            ("move; poll 0:1 1:2 2:3; send 4 at=3; all 0 3", ""),
            ("sending 4; move; poll 0:1 1:2 2:3; all 0 4; sent 4 at=3", "lost_record"),
        ],
    );
    cases("send 1 at=5", &[("move; poll 5:1; all 0 6", ""), ("move; poll 5:1; all 5 6", "lost_record")]);
}

#[test]
fn a_record_has_one_offset_and_an_offset_one_record() {
    cases(
        THREE,
        &[
            ("poll 3:2", "duplicated_record"),
            ("resent 2; poll 3:2; move; poll 3:2", ""),
            ("resent 2; poll 3:2 4:2", "duplicated_record"),
            ("resent 1; poll 3:2", "duplicated_record"),
            ("send 4 at=2 by=1", "two_records_at_one_offset"),
            ("send 4 at=2 in=b", ""),
            ("poll 3:9", "unsent_record"),
            ("poll 0:1 in=b", "unsent_record"),
        ],
    );
}

#[test]
fn the_records_of_one_producer_keep_their_order() {
    cases(
        "sending 1; sending 2",
        &[
            ("sent 2 at=1; sent 1 at=0", ""),
            ("sent 1 at=1; sent 2 at=0", "reordered_records"),
            ("sent 2 at=0; sent 1 at=1", "reordered_records"),
            ("sent 1; sent 2; poll 0:2 1:1", "reordered_records"),
            ("sent 1 unknown; sent 2 at=0; poll 0:2 1:1", ""),
            ("resent 1; sent 1 at=1; sent 2 at=0", ""),
            ("sent 1 at=1; send 3 at=0 by=1", ""),
        ],
    );
}

#[test]
fn only_read_uncommitted_gets_aborted_records() {
    cases(
        "send 1 at=0 tx=1",
        &[
            ("peek 0:1; end 1 failed", ""),
            ("poll 0:1; end 1", ""),
            ("poll 0:1; end 1 failed", "aborted_read"),
            ("end 1 failed; poll 0:1", "aborted_read"),
            ("send 2 failed; peek 1:2", "failed_send_read"),
            ("sending 2; poll 1:2; sent 2 failed", "failed_send_read"),
        ],
    );
}

#[test]
fn markers_and_aborted_records_leave_gaps() {
    cases(
        "send 1 at=0; send 2 at=1 tx=1; send 3 at=3",
        &[
            ("end 1 failed; poll 0:1 3:3", ""),
            ("poll 0:1 3:3", ""),
            ("end 1; poll 0:1 1:2 3:3", ""),
            ("poll 0:1 3:3; end 1", "lost_record"),
            ("poll 0:1; poll 3:3; poll 1:2 by=1", "poll_skips"),
            ("end 1 failed; peek 0:1 1:2 3:3", ""),
            ("end 1 failed; peek 1:2 by=1; peek 0:1 3:3", "poll_skips"),
        ],
    );
}

#[test]
fn a_poll_jumps_only_after_a_move() {
    cases(
        &format!("{THREE}; poll 0:1 1:2 2:3 by=1"),
        &[
            ("poll 2:3", ""),
            ("poll 0:1; poll 2:3", "poll_skips"),
            ("poll 0:1; move; poll 2:3", ""),
            ("poll 0:1; move 2; poll 2:3", ""),
            ("poll 0:1; move 1; poll 2:3", "poll_skips"),
            ("poll 0:1; move in=b; poll 2:3", "poll_skips"),
            ("poll 1:2; poll 1:2", "poll_goes_back"),
            ("poll 1:2; move; poll 0:1", ""),
            ("poll 1:2; move 1; poll 0:1", "poll_goes_back"),
            ("poll 1:2; move by=2; poll 0:1", "poll_goes_back"),
        ],
    );
}

#[test]
fn retention_removes_only_a_prefix() {
    cases(
        &format!("delete; {THREE}"),
        &[
            ("poll 0:1 2:3", ""),
            ("poll 0:1 2:3; move; poll 2:3; all 2 3", ""),
            ("poll 0:1 2:3; move; poll 1:2 2:3; all 1 3", "poll_skips"),
            ("move; poll 2:3; all 1 3", "lost_record"),
            ("move; poll 1:2 2:3; all 1 3; move 0 by=1; poll 2:3 by=1", ""),
            ("send 4; move; poll 0:1 1:2 2:3; all 0 3", "lost_record"),
        ],
    );
}

#[test]
fn compaction_removes_only_a_record_with_a_successor() {
    cases(
        "compact; send 1 at=0 key=7; send 2 at=1 key=8",
        &[
            ("send 3 at=2 key=7; move 0; poll 1:2 2:3; all 0 3", ""),
            ("send 3 at=2 key=8; move 0; poll 2:3; all 0 3", "lost_record"),
            ("send 3 at=2 key=7; move 0; poll 0:1 1:2; all 0 3", "lost_record"),
            ("send 3 unknown key=7; move 0; poll 1:2; all 0 2", ""),
            ("send 3 failed key=7; move 0; poll 1:2; all 0 2", "lost_record"),
            ("send 3 at=2 key=7 tx=1; move 0; poll 1:2; all 0 2; end 1 failed", "lost_record"),
            ("send 3 at=2 key=7 in=b; move 0; poll 1:2; all 0 2", "lost_record"),
            ("poll 0:1; move 0; poll 1:2; send 3 at=2 key=7", "poll_skips"),
            ("send 3 at=2 key=9 tx=1; end 1 failed; send 4 at=4 key=6; peek 1:2 4:4", ""),
            ("send 3 at=2 key=9 tx=1; end 1; send 4 at=4 key=6; peek 1:2 4:4", "lost_record"),
        ],
    );
}

#[test]
fn a_transaction_is_visible_as_a_whole() {
    cases(
        "send 1 at=0 tx=1; send 2 at=0 tx=1 in=b; commit 1 at=5 tx=1",
        &[
            ("move; all 0 2; move in=b; all 0 2 in=b; fetch 1", ""),
            ("poll 0:1; move in=b; poll 0:2 in=b; all 0 2 in=b; fetch 1 at=5", ""),
            ("poll 0:1; move in=b; all 0 2 in=b", "torn_transaction"),
            ("move in=b; all 0 2 in=b; poll 0:1", "torn_transaction"),
            ("poll 0:1; move in=b; all 0 0 in=b", ""),
            ("poll 0:1; send 3 at=2 in=b; move 0 in=b; poll 2:3 in=b", "torn_transaction"),
            ("peek 0:1; move in=b; all 0 2 in=b", ""),
            ("poll 0:1; fetch 1", "torn_transaction"),
            ("fetching 1; poll 0:1; fetched 1", ""),
            ("fetch 1 at=5; move; all 0 2", "torn_transaction"),
            ("commit 2 at=5; fetch 1 at=5; move; all 0 2", ""),
        ],
    );
}

#[test]
fn a_fetch_gets_a_commit_that_was_not_replaced() {
    cases(
        "commit 1 at=5",
        &[
            ("fetch 1 at=5; fetch 2 in=b", ""),
            ("fetch 1", "lost_commit"),
            ("commit 2 at=3; fetch 1 at=3", ""),
            ("commit 2 at=9; fetch 1 at=5", "lost_commit"),
            ("fetching 1; commit 2 at=9; fetched 1 at=5", ""),
            ("commit 2 at=9 unknown; fetch 1 at=5", ""),
            ("commit 2 at=7 unknown; commit 3 at=9; fetch 1 at=7", ""),
            ("commit 2 at=7 repeats; commit 3 at=9; fetch 1 at=7", ""),
            ("commit 2 at=7 repeats; fetch 1 at=5", "lost_commit"),
            ("commit 2 at=7; commit 3 at=9; fetch 1 at=7", "lost_commit"),
            ("committing 2 at=7; commit 3 at=9; committed 2; fetch 1 at=7; fetch 2 at=9", ""),
            ("fetch 1 at=6; commit 2 at=6", "uncommitted_offset"),
            ("committing 2 at=6; fetch 1 at=6; committed 2 failed", "uncommitted_offset"),
            ("commit 2 at=9 tx=1; fetch 1 at=5; end 1; fetch 2 at=9", ""),
            ("commit 2 at=9 tx=1; end 1; fetch 1 at=5", "lost_commit"),
            ("commit 2 at=9 tx=1; end 1 failed; fetch 1 at=9", "uncommitted_offset"),
            ("commit 2 at=9 tx=1; fetch 1 at=9; end 1 failed", "uncommitted_offset"),
        ],
    );
}

#[test]
fn an_input_has_one_visible_output() {
    cases(
        "send 1 at=0; send 2 at=0 in=b tx=1 source=1; send 3 at=2 in=b tx=2 source=1; end 2",
        &[
            ("end 1 failed", ""),
            ("peek 0:2 in=b", ""),
            ("end 1", "processed_twice"),
            ("poll 0:2 in=b", "processed_twice"),
            ("resent 1; end 1", ""),
        ],
    );
}

#[test]
fn a_broken_condition_excuses_only_a_loss_at_its_place() {
    cases(
        &format!("{THREE}; commit 1 at=5"),
        &[
            ("unprotected in=a; move; poll 0:1 1:2; all 0 2", "[lost_record]"),
            ("unprotected in=b; move; poll 0:1 1:2; all 0 2", "lost_record"),
            ("unprotected; send 4 at=1", "[two_records_at_one_offset] [reordered_records]"),
            ("unprotected; poll 3:9", "unsent_record"),
            ("unprotected; send 4 failed; poll 3:4", "failed_send_read"),
            ("unprotected; fetch 1", "[lost_commit]"),
            ("unprotected in=a; fetch 1", "lost_commit"),
            ("unprotected; fetch 1 at=6", "uncommitted_offset"),
        ],
    );
    cases(
        "send 1 at=0 tx=1; send 2 at=0 tx=1 in=b; poll 0:1; move in=b",
        &[
            ("unprotected in=a; all 0 2 in=b", "[torn_transaction]"),
            ("unprotected in=c; all 0 2 in=b", "torn_transaction"),
            ("end 1; unprotected in=b; all 0 2 in=b", "[torn_transaction]"),
            ("end 1; unprotected in=a; all 0 2 in=b", "torn_transaction"),
        ],
    );
}

#[test]
fn a_loss_covers_only_its_offsets_and_its_time() {
    cases(
        &format!("{THREE}; unprotected in=a at=2; protected"),
        &[
            ("move; poll 0:1 1:2; all 0 2", "[lost_record]"),
            ("move; poll 0:1 2:3; all 0 3", "lost_record"),
            ("send 4 at=3; move; poll 0:1 1:2 2:3; all 0 3", "lost_record"),
            ("send 4 at=2 by=1", "[two_records_at_one_offset]"),
            ("send 4 at=1 by=1", "two_records_at_one_offset"),
            ("poll 3:3", "[duplicated_record]"),
            ("poll 3:2", "duplicated_record"),
            ("send 4 at=3; poll 4:4", "duplicated_record"),
        ],
    );
}

#[test]
fn a_loss_at_a_coordinator_covers_only_its_groups_and_transactions() {
    cases(
        "group in=offsets; commit 1 at=5; began 1 in=states; send 1 at=0 tx=1",
        &[
            ("unprotected in=offsets; fetch 1", "[lost_commit]"),
            ("unprotected in=states; fetch 1", "lost_commit"),
            ("unprotected in=offsets; protected in=offsets; commit 2 at=6; fetch 1 at=5", "lost_commit"),
            ("end 1; unprotected in=states; move; all 0 2", "[lost_record]"),
            ("end 1; unprotected in=offsets; move; all 0 2", "lost_record"),
            ("end 1; unprotected in=states; poll 0:1 1:1", "duplicated_record"),
        ],
    );
}

#[test]
fn only_marked_records_may_repeat_or_expire() {
    cases(
        "compact; send 1 at=0 key=1 expires; send 2 at=1 key=2 repeats; send 3 at=2 key=3; move",
        &[
            ("poll 1:2 2:3 3:2 4:2; all 0 5", ""),
            ("poll 0:1 2:3; all 0 3", "lost_record"),
            ("poll 3:3", "duplicated_record"),
        ],
    );
}

#[test]
fn an_event_that_contradicts_earlier_ones_is_refused() {
    for (script, words) in [
        ("sent 1", "`sent` of value 1 without its `sending`"),
        ("sending 1; sending 1", "a second `sending` of value 1"),
        ("send 1 unknown; sent 1; sent 1", "a second `sent`"),
        ("end 1; end 1 failed", "a second `ended`"),
        ("all 0 0", "without its `moved`"),
        ("move; all 2 1", "above its `end`"),
        ("committed 1", "without its `committing`"),
        ("commit 1 at=1; committing 1 at=1", "after its `committed`"),
        ("committing 1 at=1; committing 1 at=1 tx=1", "another `transaction`"),
        ("fetched 1", "without its `fetching`"),
    ] {
        assert!(play(script).unwrap_err().contains(words), "{script}");
    }
}

#[test]
fn the_earliest_gap_over_an_offset_is_that_of_a_plain_search() {
    let ranges = Vec::from_iter((0..6).flat_map(|from| (from + 1..7).map(move |to| (from, to))));
    for choice in 0..ranges.len().pow(3) {
        let gap = |place: u32| {
            let (from, to) = ranges[choice / ranges.len().pow(place) % ranges.len()];
            Gap { consumer: 0, from, to, since: At(0), at: At(place) }
        };
        let (all, mut gaps) = ([0, 1, 2].map(gap), Gaps::default());
        all.into_iter().for_each(|gap| gaps.add(gap));
        for offset in 0..7 {
            assert_eq!(gaps.over(offset), all.into_iter().find(|gap| (gap.from..gap.to).contains(&offset)));
        }
    }
}
