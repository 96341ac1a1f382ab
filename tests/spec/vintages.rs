//! Histories as people bring them: one history in every form says the same, and what a file says otherwise is told.

use kraftbed::campaign::check::{Checked, Options, Unreadable, Verdict, check};
use kraftbed::internal::history::{FailedCas, Format, Hints, Model, Order};

fn told(text: impl AsRef<[u8]>, hints: Hints) -> Result<Checked, Unreadable> {
    let options = Options { hints, time_max: None, bytes_max: 1 << 30, steps_max: 1_000_000, jobs: 1 };
    check(text.as_ref(), &options, &|_, _| ())
}

fn checked(text: impl AsRef<[u8]>) -> Checked {
    let text = text.as_ref();
    told(text, Hints::default()).unwrap_or_else(|error| panic!("{error}\n{}", String::from_utf8_lossy(text)))
}

fn is_legal(text: impl AsRef<[u8]>) -> bool {
    match checked(text).verdict {
        Verdict::Linearizable => true,
        Verdict::NotLinearizable { .. } => false,
        Verdict::Undecided { why } => panic!("{why}"),
        other => unreachable!("the test does not know {other:?}"),
    }
}

fn wrong(text: impl AsRef<[u8]>) -> String {
    match told(text.as_ref(), Hints::default()) {
        Ok(checked) => panic!("{checked:?}\n{}", String::from_utf8_lossy(text.as_ref())),
        Err(error) => error.to_string(),
    }
}

fn notes(text: impl AsRef<[u8]>) -> Vec<String> {
    checked(text).notes.iter().map(ToString::to_string).collect()
}

/// Of a register that 7 and then 8 were written to, and this was read from: process, kind, operation, value.
fn events(read: u32) -> Vec<(u32, &'static str, &'static str, Option<u32>)> {
    vec![
        (0, "invoke", "write", Some(7)),
        (0, "ok", "write", Some(7)),
        (1, "invoke", "write", Some(8)),
        (1, "ok", "write", Some(8)),
        (0, "invoke", "read", None),
        (0, "ok", "read", Some(read)),
    ]
}

fn lines(read: u32, before: &str, between: &str) -> String {
    let line = |(process, kind, f, value): (u32, &str, &str, Option<u32>)| {
        let value = value.map_or("nil".to_owned(), |value| value.to_string());
        format!("{before}{}\n", [process.to_string(), format!(":{kind}"), format!(":{f}"), value].join(between))
    };
    events(read).into_iter().map(line).collect()
}

fn edn(read: u32, whose: impl Fn(u32) -> String) -> Vec<String> {
    let event = |(process, kind, f, value): (u32, &str, &str, Option<u32>)| {
        let value = value.map_or("nil".to_owned(), |value| value.to_string());
        format!("{{{}, :type :{kind}, :f :{f}, :value {value}}}", whose(process))
    };
    events(read).into_iter().map(event).collect()
}

fn json(read: u32, whose: impl Fn(u32) -> String) -> Vec<String> {
    let event = |(process, kind, f, value): (u32, &str, &str, Option<u32>)| {
        let value = value.map_or("null".to_owned(), |value| value.to_string());
        format!("{{{}, \"type\": \"{kind}\", \"f\": \"{f}\", \"value\": {value}}}", whose(process))
    };
    events(read).into_iter().map(event).collect()
}

fn operations(read: u32) -> Vec<String> {
    let operation = |at: u32, client: u32, f: &str, value: u32| {
        let (invoked, returned) = (at * 10, at * 10 + 5);
        format!(
            "{{\"client\":{client},\"invoked\":{invoked},\"returned\":{returned},\"f\":\"{f}\",\"value\":{value},\"outcome\":\"ok\"}}"
        )
    };
    vec![operation(1, 0, "write", 7), operation(2, 1, "write", 8), operation(3, 0, "read", read)]
}

fn labelled(maps: &[String]) -> String {
    let entries: Vec<String> = maps.iter().enumerate().map(|(place, map)| format!("\"{place}\": {map}")).collect();
    format!("{{{}}}", entries.join(", "))
}

/// The same history, each time in another form.
fn forms(read: u32) -> Vec<(Format, String)> {
    let number = |process: u32| format!("\"process\": {process}");
    let process = |process: u32| format!(":process {process}");
    let log = "2024-03-02 10:11:12,101{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ";
    let older = "INFO [2019-04-01 11:25:24,038] jepsen worker 0 - jepsen.util ";
    let mut forms = vec![
        (Format::EtcdLog, lines(read, "INFO  jepsen.util - ", "\t")),
        (Format::EtcdLog, lines(read, "jepsen_1  | INFO  jepsen.util - ", " ")),
        (Format::JepsenLog, lines(read, log, "\t")),
        (Format::JepsenLog, lines(read, log, "    ")),
        (Format::JepsenLog, lines(read, older, "\t")),
        (Format::JepsenLog, lines(read, "[2021-04-01 11:25:24] jepsen.util: ", " ")),
        (Format::JepsenLog, lines(read, "", "\t")),
        (Format::JepsenLog, lines(read, "", " ")),
        (Format::JepsenLog, lines(read, "  ", "  \t")),
        (Format::Edn, edn(read, process).join("\n")),
        (Format::Edn, format!("[{}]", edn(read, process).join("\n"))),
        (Format::Edn, format!("{{:name \"x\", :history ({})}}", edn(read, process).join("\n"))),
        (Format::Edn, format!("{{:client \"x\", :time 3, :history ({})}}", edn(read, process).join("\n"))),
        (Format::Edn, edn(read, |process| format!(":client {process}")).join("\n")),
        (Format::Edn, edn(read, |process| format!(":client \"n{process}\"")).join("\n")),
        (Format::Edn, edn(read, |process| format!(":process :worker-{process}")).join("\n")),
        (Format::Edn, edn(read, |process| format!("\"process\" \"{process}\"")).join("\n")),
        (Format::Json, json(read, |process| format!("\"process\": {process}.0")).join("\n")),
        (Format::Lines, operations(read).join("\n")),
        (Format::Lines, format!("[{}]", operations(read).join(",\n"))),
        (Format::Lines, format!("{{\"run\": 3, \"operations\": [{}]}}", operations(read).join(","))),
        (Format::Lines, labelled(&operations(read))),
    ];
    for events in [json(read, number), json(read, |process| format!("\"client\": \"n{process}\""))] {
        forms.push((Format::Json, events.join("\n")));
        forms.push((Format::Json, format!("[{}]\n", events.join(",\n "))));
        forms.push((Format::Json, format!("{{\"seed\": 7, \"events\": [{}], \"ok\": true}}", events.join(","))));
        forms.push((Format::Json, labelled(&events)));
        let (about, events) = ("x".repeat(5000), events.join(","));
        let head =
            format!("\"time\": 3, \"outcome\": \"valid\", \"about\": \"{about}\", \"args\": {{\"client\": \"x\"}}");
        forms.push((Format::Json, format!("{{{head}, \"events\": [{events}]}}")));
    }
    forms
}

#[test]
fn one_history_has_one_verdict_in_every_form() {
    for read in [7, 8] {
        for (format, text) in forms(read) {
            let checked = checked(&text);
            assert_eq!((checked.format, checked.operations), (Some(format), 3), "{text}");
            assert_eq!(checked.models, [Model::Register], "{text}");
            assert_eq!(checked.verdict == Verdict::Linearizable, read == 8, "{text}");
        }
    }
}

/// Windows, old editors and spreadsheets save the same text in other bytes.
#[test]
fn one_text_has_one_verdict_in_every_encoding() {
    for (_, text) in forms(7) {
        let units = |text: &str, of: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(of).collect::<Vec<u8>>();
        let marked = format!("\u{feff}{text}");
        let saved = [
            marked.clone().into_bytes(),
            units(&marked, u16::to_le_bytes),
            units(&marked, u16::to_be_bytes),
            text.replace('\n', "\r\n").into_bytes(),
            text.replace('\n', "\r").into_bytes(),
        ];
        for bytes in saved {
            let (checked, usual) = (checked(&bytes), checked(&text));
            assert_eq!((checked.verdict, checked.operations), (usual.verdict, usual.operations), "{text}");
        }
    }
}

/// A console shows the history again at the end of a test.
#[test]
fn operations_of_a_log_are_not_read_twice() {
    let log = lines(8, "INFO [2019-04-01 11:25:24,038] jepsen worker 0 - jepsen.util ", "\t") + &lines(8, "", "\t");
    let checked = checked(&log);
    assert_eq!((checked.operations, checked.verdict), (3, Verdict::Linearizable));
    assert_eq!(notes(&log), ["7:1: passed over 6 lines without an operation; the first is here"]);
}

/// What failed with an error did not find another value, whatever kind of log it is.
#[test]
fn an_error_comes_after_the_value() {
    let log = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:cas\t[1 2]\n0\t:fail\t:cas\t[1 2]\tjava.net.ConnectException: refused {:a\n";
    assert!(is_legal(log));
    let hints = Hints { format: Some(Format::EtcdLog), ..Hints::default() };
    assert_eq!(told(log, hints.clone()).expect("a log").verdict, Verdict::Linearizable);
    // Without one, old logs say that the register held another value.
    let refused = log.replace("\tjava.net.ConnectException: refused {:a", "");
    assert!(matches!(checked(&refused).verdict, Verdict::Undecided { .. }), "in a later log, the meaning is open");
    assert!(matches!(told(refused, hints).expect("a log").verdict, Verdict::NotLinearizable { .. }));
}

/// A connection that was refused says nothing of the register.
#[test]
fn only_a_compare_and_set_that_got_to_the_register_was_refused() {
    let write = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n";
    let call = "{:process 0, :type :invoke, :f :cas, :value [1 2]}\n";
    let failed = |error: &str| {
        let text = format!("{write}{call}{{:process 0, :type :fail, :f :cas, :value [1 2]{error}}}");
        let hints = Hints { failed_cas: Some(FailedCas::Refused), ..Hints::default() };
        told(text, hints).expect("a history").verdict == Verdict::Linearizable
    };
    for error in [":timeout", "[:connect-timeout \"x\"]", "\"closed\"", "{:type :unavailable}", "[11 \"not yet\"]"] {
        assert!(failed(&format!(", :error {error}")), "{error}");
    }
    for error in ["", ", :error nil"] {
        assert!(!failed(error), "{error}");
    }
    for error in [":did-not-succeed", ":cas-failed", ":value-mismatch", "22", "[22 \"expected 1, but had 2\"]"] {
        assert!(!failed(&format!(", :error {error}")), "{error}");
    }
}

#[test]
fn what_is_passed_over_is_counted_with_its_first_place() {
    let log = format!("INFO jepsen.core - up\n{}\nINFO jepsen.core - down\n", lines(8, "INFO  jepsen.util - ", "\t"));
    assert_eq!(notes(&log), ["1:1: passed over 2 lines without an operation; the first is here"]);
    let events = edn(8, |process| format!(":process {process}, :k \"a\"")).join("\n");
    assert_eq!(notes(events), ["1:14: ignored the field k"]);
    let events = json(8, |process| format!("\"process\": {process}, \"key_name\": 1")).join("\n");
    assert_eq!(notes(events), ["1:16: ignored the field key_name"]);
    let line = operations(8).join("\n").replacen("\"client\"", "\"kex\":\"a\",\"client\"", 1);
    assert_eq!(notes(line), ["1:2: ignored the field kex"]);
    let watched = edn(8, |process| format!(":process {process}")).join("\n")
        + "\n{:process :clock-nemesis, :type :info, :f :bump}\n{:process :nemesis, :type :info, :f :start}";
    assert_eq!(notes(watched), ["7:1: passed over 1 event of clock-nemesis, which is no client"]);
    let test = format!("{{:name \"x\" :history [{}]}}", edn(8, |process| format!(":process {process}")).join("\n"));
    assert_eq!(notes(test), ["1:2: passed over 1 entry beside the operations"]);
    assert_eq!(
        notes(
            edn(8, |process| format!(":process {process}, :time {process}, :index 3"))
                .join("\n")
                .replace(", :time 0, ", ", ")
                .replace(", :time 1, ", ", ")
        ),
        [""; 0]
    );
}

/// A register may hold a list, whatever its history begins with.
#[test]
fn a_register_that_holds_lists_is_no_set() {
    let event = |kind: &str, f: &str, value: &str| format!("{{:process 0, :type :{kind}, :f :{f}, :value {value}}}\n");
    let both = |f: &str, asked: &str, told: &str| event("invoke", f, asked) + &event("ok", f, told);
    let first = both("read", "nil", "nil") + &both("write", "[1 2 3]", "[1 2 3]");
    assert!(is_legal(first.clone() + &both("read", "nil", "[1 2 3]")));
    assert!(!is_legal(first + &both("read", "nil", "[1 2]")));
}

/// Some writers begin with a line about the run.
#[test]
fn a_line_about_the_run_is_no_operation() {
    let events = json(7, |process| format!("\"process\": {process}")).join("\n");
    let text = format!("{{\"seed\": 7}}\n{events}\n{{\"ok\": true}}\n");
    assert!(!is_legal(&text));
    assert_eq!(checked(&text).operations, 3);
    assert!(notes(&text).contains(&"1:1: passed over 2 entries beside the operations; the first is here".to_owned()));
}

/// As Cassandra's clients for Accord write it.
#[test]
fn a_register_may_be_named_beside_the_value() {
    let write = |register: u32, value: u32| {
        let event = |kind| format!("{{:type :{kind}, :f :write, :process 1, :value {value}, :register {register}}}\n");
        event("invoke") + &event("ok")
    };
    let read = |register: u32| {
        let event =
            |kind, value| format!("{{:type :{kind}, :f :read, :process 2, :value {value}, :register {register}}}\n");
        event("invoke", "nil") + &event("ok", "2")
    };
    let writes = write(3, 2) + &write(4, 5);
    assert!(is_legal(writes.clone() + &read(3)) && !is_legal(writes + &read(4)));
}

#[test]
fn a_file_without_operations_is_no_history() {
    for text in ["[]", "()", "; nothing", "#_{:process 0}", "[]\n", "[{:process :clock, :type :info, :f :start}]"] {
        assert!(wrong(text).starts_with("1:1: no operation of a client is in this file"), "{text}");
    }
    for text in ["INFO jepsen.core - nothing\n", "process,type,f,value\n0,invoke,read,\n"] {
        assert!(wrong(text).starts_with("1:1: no known format looks like this"), "{text}");
        for format in [Format::EtcdLog, Format::JepsenLog] {
            let hints = Hints { format: Some(format), ..Hints::default() };
            let error = told(text, hints).expect_err("nothing is in it").to_string();
            assert!(error.starts_with("1:1: no operation of a client is in this file"), "{error}");
        }
    }
    // Only the nemesis was at work.
    for nemesis in ["{:process :nemesis, :type :info, :f :start}\n", ":nemesis\t:info\t:start\tnil\n"] {
        assert_eq!((checked(nemesis).operations, checked(nemesis).answers), (0, 0));
    }
    // The caller says that nothing is meant.
    let hints = Hints { format: Some(Format::Edn), ..Hints::default() };
    assert_eq!(told("[]", hints).expect("an empty history").operations, 0);
}

/// Whatever was written, a verdict rests on what was found.
#[test]
fn a_history_without_an_answered_read_has_nothing_to_check() {
    let of = |events: &[(&str, &str, &str)]| -> String {
        let event = |(place, (kind, f, value)): (usize, &(&str, &str, &str))| {
            format!("{{:process {}, :type :{kind}, :f :{f}, :value {value}}}\n", place / 2)
        };
        events.iter().enumerate().map(event).collect()
    };
    for (write, value) in [("write", "1"), ("put", "[1 2]"), ("add", "1"), ("enqueue", "1"), ("remove", "1")] {
        let written = [("invoke", write, value), ("ok", write, value)];
        assert_eq!(checked(of(&written)).answers, 0, "{write}");
        let read = match write {
            "write" => "read",
            "put" => "get",
            "enqueue" => "dequeue",
            _ => "contains",
        };
        let failed = [written.to_vec(), vec![("invoke", read, value), ("fail", read, value)]].concat();
        assert_eq!(checked(of(&failed)).answers, 0, "{write}");
    }
    let found = [("invoke", "cas", "[nil 1]"), ("ok", "cas", "[nil 1]")];
    assert_eq!(checked(of(&found)).answers, 1);
    assert_eq!(checked(of(&[("invoke", "acquire", "nil"), ("ok", "acquire", "nil")])).answers, 1);
}

fn at(process: u32, times: [&str; 2], f: &str, value: u32) -> String {
    format!(
        "{{:process {process}, :type :invoke, :f :{f}, :value {}, :time {}}}\n{{:process {process}, :type :ok, :f :{f}, :value {value}, :time {}}}\n",
        if f == "read" { "nil".to_owned() } else { value.to_string() },
        times[0],
        times[1]
    )
}

/// Each client's own log, one after the other: by their times the read is right, by the order of lines it is not.
fn put_together(time: impl Fn(u32) -> String) -> String {
    let at = |process, from: u32, f, value| at(process, [&time(from), &time(from + 1)], f, value);
    at(1, 10, "write", 1) + &at(1, 30, "write", 2) + &at(2, 20, "read", 1) + &at(2, 40, "read", 2)
}

#[test]
fn times_and_lines_that_contradict_each_other_come_before_any_verdict() {
    let nanoseconds = put_together(|time| format!("{time}00000000"));
    let said = "times and the order of lines contradict each other: this was at 2s, and line 4, before it, at 3.1s; \
                --order times or --order lines says which is right";
    assert_eq!(wrong(&nanoseconds), format!("5:1: {said}"));
    let forms = [
        put_together(|time| format!("{time}")),
        put_together(|time| format!("{time}.5")),
        // Milliseconds since 1970; and a program that leaves out a fraction of zero.
        put_together(|time| format!("17145576000{time}.5")),
        put_together(|time| if time % 10 == 0 { time.to_string() } else { format!("{time}.5") }),
        put_together(|time| format!("#inst \"2024-05-01T10:00:{time}Z\"")),
        put_together(|time| format!("\"2024-05-01 10:00:{time}\"")),
        nanoseconds.replace(":process", "\"process\"").replace(":time", "\"time\""),
    ];
    for text in forms {
        assert!(wrong(&text).starts_with("5:1: times and the order of lines contradict each other"), "{text}");
        let of = |order| told(&text, Hints { order: Some(order), ..Hints::default() }).expect("an order").verdict;
        assert_eq!(of(Order::Times), Verdict::Linearizable, "{text}");
        assert!(matches!(of(Order::Lines), Verdict::NotLinearizable { .. }), "{text}");
    }
}

/// Some writers put all values into quotes.
#[test]
fn an_offset_in_quotes_is_a_number() {
    let event = |kind: &str, rest: &str| format!("{{\"process\":0,\"type\":\"{kind}\",{rest}}}\n");
    let (append, tail) = ("\"f\":\"append\",\"value\":[7]", "\"f\":\"tail\",\"value\":");
    let appended = event("invoke", append) + &event("ok", &format!("{append},\"offset\":\"5\""));
    let told = |end: u32| event("invoke", &format!("{tail}null")) + &event("ok", &format!("{tail}{end}"));
    assert!(is_legal(appended.clone() + &told(6)) && !is_legal(appended + &told(5)));
}

/// Recorders write a line a little after they took the time.
#[test]
fn lines_may_be_out_of_order_by_a_clocks_grain() {
    let late = |by: u64| {
        let second = 1_000_000_000;
        at(1, ["0", &format!("{}", second + by)], "write", 1) + &at(2, [&second.to_string(), "9000000000"], "read", 1)
    };
    assert!(is_legal(late(1_000_000)));
    assert!(wrong(late(50_000_000)).starts_with("3:1: times and the order"));
    // A minute in milliseconds: the read came between the writes, and its lines after them.
    let text = at(0, ["1000", "1010"], "write", 1) + &at(0, ["3000", "3010"], "write", 2);
    let text = text + &at(1, ["1500", "1510"], "read", 1) + &at(1, ["60000", "60010"], "read", 2);
    assert!(wrong(text).starts_with("5:1: times and the order"));
}

/// A coarse clock gives an answer and the next question one time.
#[test]
fn events_of_a_log_at_one_time_have_the_order_of_their_lines() {
    let event = |process: u32, kind: &str, time: u32, rest: &str| {
        format!("{{:process {process}, :type :{kind}, :time {time}, {rest}}}\n")
    };
    let append = ":f :append, :value [7]";
    let appended = event(0, "invoke", 1, append) + &event(0, "ok", 2, &format!("{append}, :offset 4"));
    let told = |end: u32| event(1, "invoke", 2, ":f :tail") + &event(1, "ok", 3, &format!(":f :tail, :value {end}"));
    assert!(is_legal(appended.clone() + &told(5)) && !is_legal(appended + &told(4)));
}

/// A user looks for the values of a message in the file.
#[test]
fn a_log_of_numbers_is_told_their_names() {
    let line = |value: &str| {
        format!(
            "{{\"client\":3,\"invoked\":1,\"returned\":2,\"f\":\"append\",\"values\":[{value}],\"outcome\":\"ok\",\"offset\":4}}"
        )
    };
    let note = "1:1: the values of this log are numbers, and messages name them in another way: 7 is c0-7";
    assert_eq!(notes(line("7")), [note]);
    assert_eq!(notes(line("\"c3-7\"")), [""; 0]);
}

#[test]
fn columns_may_be_separated_by_commas() {
    let stale = "0 0 1 7 w 1 0 0\n0 2 3 7 w 2 0 0\n1 4 5 7 r 1 0 0\n";
    let legal = stale.replace("r 1", "r 2");
    for between in [" ", ",", ", ", "\t"] {
        assert!(!is_legal(stale.replace(' ', between)) && is_legal(legal.replace(' ', between)), "{between:?}");
    }
}

#[test]
fn times_are_read_in_any_form() {
    for times in [
        ["#inst \"2024-05-01T10:00:00Z\"", "#inst \"2024-05-01T10:00:01.000-00:00\""],
        ["\"2024-05-01T10:00:00\"", "\"2024-05-01T10:00:01\""],
        ["1.5", "2.5"],
        ["nil", "nil"],
    ] {
        let text = at(1, times, "write", 1) + &at(2, times, "read", 1);
        let hints = Hints { order: Some(Order::Lines), ..Hints::default() };
        let checked = told(&text, hints).expect("a history");
        assert_eq!((checked.verdict, checked.notes.len()), (Verdict::Linearizable, 0), "{text}");
    }
    let odd = at(1, ["[1 2]", "soon"], "write", 1);
    assert_eq!(notes(odd), ["1:56: passed over 2 times that are no numbers and no dates; the first is here"]);
}

#[test]
fn a_history_that_fits_no_model_is_refused_with_the_way_to_check_it() {
    let ok = |f: &str, value: &str| {
        format!(
            "{{:process 0, :type :invoke, :f {f}, :value {value}}}\n{{:process 0, :type :ok, :f {f}, :value {value}}}\n"
        )
    };
    let transactions = "these are transactions, which fit no model: `kraftbed check` without --model";
    let counter = "these are operations of a counter, which fit no model";
    let versions = "these are registers with versions, which fit no model: a model of your own (--model-command)";
    let cases = [
        (ok(":txn", "[[:append 1 2] [:r 1 nil]]"), transactions),
        (ok(":txn", "[[:w :x 2]]"), transactions),
        (ok(":read", "[[:r :x nil]]"), transactions),
        ("{:index 2 :type :invoke, :value [[:append 255 8] [:r 253 nil]]}".to_owned(), transactions),
        ("{\"type\":\"invoke\",\"f\":\"txn\",\"value\":[[\"r\",1,null]],\"process\":0}".to_owned(), transactions),
        ("0\t:invoke\t:txn\t[[:r 1 nil]]\n".to_owned(), transactions),
        (ok(":add", "1") + &ok(":read", "3"), counter),
        (ok(":inc", "1"), counter),
        (
            "{\"client\":0,\"invoked\":1,\"returned\":2,\"f\":\"incr\",\"value\":1,\"outcome\":\"ok\"}".to_owned(),
            counter,
        ),
        (ok(":append", "1") + &ok(":read", "[1]"), "lists that grow, which fit no model: a model of your own"),
        (ok(":append", "[:x 1]") + &ok(":read", "[:x [1 2]]"), "lists that grow"),
        (ok(":broadcast", "1"), "messages that are broadcast, which fit no model"),
        (ok(":transfer", "{:from 1, :to 2, :amount 3}"), "transfers between accounts"),
        (ok(":generate", "nil"), "unique ids"),
        (ok(":echo", "nil"), "echoes"),
        (ok(":drain", "[1 2]"), "a queue that is drained"),
        (ok(":write", "[nil 3]").replacen(":ok, :f :write, :value [nil", ":ok, :f :write, :value [1", 1), versions),
        (
            ok(":write", "[7 [nil 3]]").replacen(":ok, :f :write, :value [7 [nil", ":ok, :f :write, :value [7 [1", 1),
            versions,
        ),
        (ok(":send", "[[:send 1 2]]"), "producers and consumers of several logs"),
        (ok(":crash", "nil"), "producers and consumers of several logs"),
        (ok(":poll", "[[:poll {1 [[0 2]]}]]"), "producers and consumers of several logs"),
    ];
    for (text, said) in cases {
        let error = wrong(&text);
        assert!(error.contains(said), "{text}{error}");
        assert!(error.ends_with(" checks them") || error.ends_with(" checks their promise"), "{error}");
    }
}

/// A key that was never written holds the empty text where texts grow.
#[test]
fn an_append_that_failed_says_as_well_that_texts_grow() {
    let events = |f: &str, kind: &str, value: &str| {
        format!(
            "{{:process 0, :type :invoke, :f {f}, :value {value}}}\n{{:process 0, :type {kind}, :f {f}, :value {value}}}\n"
        )
    };
    assert!(is_legal(events(":append", ":fail", "\"a\"") + &events(":get", ":ok", "\"\"")));
    let failed = r#"{"client":1,"invoked":10,"returned":20,"f":"append","value":"a","outcome":"failed"}"#;
    let read = r#"{"client":1,"invoked":30,"returned":40,"f":"get","value":"","outcome":"ok"}"#;
    assert!(is_legal(format!("{failed}\n{read}\n")));
}

#[test]
fn locks_are_told_apart_by_name() {
    let lock = |process: u32, f: &str, value: &str| {
        format!(
            "{{:process {process}, :type :invoke, :f :{f}, :value {value}}}\n{{:process {process}, :type :ok, :f :{f}, :value {value}}}\n"
        )
    };
    let both = lock(0, "acquire", "\"db\"") + &lock(1, "acquire", "\"queue\"") + &lock(0, "release", "\"db\"");
    assert!(is_legal(&both));
    assert_eq!(notes(&both), ["3:1: the values of acquire and release are names of locks: queue is another than db"]);
    assert!(!is_legal(lock(0, "acquire", "\"db\"") + &lock(1, "acquire", "\"db\"")));
    // Who takes it is no name of it.
    let holders = lock(0, "acquire", "0") + &lock(1, "acquire", "1");
    assert!(!is_legal(&holders));
    assert!(notes(&holders)[0].contains("this is taken for one lock"));
    // A fencing token comes with the answer, and goes back with the release.
    let token = lock(0, "acquire", "nil") + &lock(0, "release", "17") + &lock(1, "acquire", "nil");
    assert!(is_legal(&token) && notes(&token)[0].contains("this is taken for one lock"));
    assert!(!is_legal(lock(0, "acquire", "nil") + &lock(1, "acquire", "nil") + &lock(0, "release", "17")));
    let keyed = both.replace(":value", ":lock");
    assert!(is_legal(&keyed) && !is_legal(keyed.replace("queue", "db")));
    let some = lock(0, "acquire", "\"db\"") + &lock(0, "release", "nil");
    assert!(wrong(some).starts_with("3:1: expected the name of a lock, such as \"db\""));
    let line = |at: u32, value: &str| {
        format!(
            "{{\"client\":{at},\"invoked\":{at}0,\"returned\":{at}5,\"f\":\"acquire\",\"value\":{value},\"outcome\":\"ok\"}}\n"
        )
    };
    assert!(is_legal(line(1, "\"db\"") + &line(2, "\"queue\"")));
    assert!(!is_legal(line(1, "\"db\"") + &line(2, "\"db\"")));
}

#[test]
fn a_compare_and_set_may_have_its_key_beside_its_values() {
    let both = |f: &str, value: &str| {
        format!(
            "{{:process 0, :type :invoke, :f :{f}, :value {value}}}\n{{:process 0, :type :ok, :f :{f}, :value {value}}}\n"
        )
    };
    for cas in ["[\"k\" 1 2]", "[\"k\" [1 2]]"] {
        let history = |read: &str| both("write", "[\"k\" 1]") + &both("cas", cas) + &both("read", read);
        assert!(is_legal(history("[\"k\" 2]")), "{cas}");
        assert!(!is_legal(history("[\"k\" 1]")), "{cas}");
        assert!(is_legal(history("[\"other\" nil]")), "{cas}");
    }
    let error = wrong(both("write", "1") + &both("cas", "[\"k\" 1 2]"));
    assert_eq!(
        error,
        "4:1: expected [expected new], or [key [expected new]] where all operations have keys, found [k 1 2]"
    );
}
