//! How `check` and `report` read: within bounds of memory and time, until a signal comes, and without obeying what files say.

use std::io::{BufRead, BufReader, Read, Write};
use std::path::Path;
use std::process::{Command, Stdio};

use flate2::Compression;
use flate2::write::GzEncoder;

use crate::program::{Answer, Desk, ROOT};
use crate::shell;

fn fixture(name: &str) -> String {
    format!("{ROOT}/tests/histories/{name}")
}

fn pipe(desk: &Desk, name: &str) {
    let made = Command::new("mkfifo").arg(desk.folder.join(name)).status().expect("coreutils");
    assert!(made.success());
}

const INVOKE: &str = "{:process 0, :type :invoke, :f :write, :value 1}\n";

#[test]
fn what_has_nothing_to_check_has_not_passed() {
    let desk = Desk::new("nothing to check");
    desk.write("open.edn", INVOKE);
    desk.write("header.jsonl", "{\"kraftbed_history\":1,\"clock\":\"nanoseconds\"}\n");
    let told = desk.call(&["check", "open.edn", "header.jsonl"]);
    assert_eq!(told.code, 4, "{}", told.stdout);
    assert!(told.stdout.starts_with("open.edn: nothing to check (register, 1 operation, "), "{}", told.stdout);
    assert!(
        told.stdout.contains(
            "2 histories: 0 linearizable, 0 not linearizable, 0 undecided, 2 with nothing to check; 1 operation in "
        ),
        "{}",
        told.stdout
    );
    assert!(told.stderr.contains("nothing was checked"), "{}", told.stderr);
    let told = desk.json(&["check", "open.edn", &fixture("log.jsonl")], 4);
    assert_eq!(
        (&told["histories"][0]["verdict"], &told["histories"][0]["answers"]),
        (&"linearizable".into(), &0.into())
    );
    assert_eq!(told["total"]["nothing_to_check"], 1);
    // What cannot be read weighs more.
    assert_eq!(desk.call(&["check", "open.edn", "none"]).code, 2);
}

#[test]
fn a_log_that_can_be_read_is_not_decided_without_room_for_it() {
    let desk = Desk::new("room");
    let line = |at: u64| {
        format!(
            r#"{{"client":0,"invoked":{},"returned":{},"f":"append","values":["c0-{at}"],"outcome":"ok","offset":{at}}}"#,
            at * 10,
            at * 10 + 5
        )
    };
    desk.write("log.jsonl", (0..20_000).map(|at| line(at) + "\n").collect::<String>());
    let told = desk.json(&["check", "log.jsonl", "--memory", "6MB"], 3);
    assert_eq!(told["histories"][0]["message"], "memory exhausted on 20000 operations");
    assert_eq!(desk.call(&["check", "log.jsonl", "--memory", "64MB"]).code, 0);
}

#[test]
fn a_small_file_that_unpacks_to_a_large_one_costs_no_more_than_it_may() {
    let desk = Desk::new("bomb");
    let mut packed = GzEncoder::new(Vec::new(), Compression::best());
    packed.write_all(b"[").expect("memory");
    let [first, second] = [(); 2].map(|()| {
        packed.write_all(&[b' '; 1 << 20]).and_then(|()| packed.flush()).expect("memory");
        packed.get_ref().len()
    });
    let packed = packed.finish().expect("memory");
    // The bytes between two flushes can be repeated, which is much quicker than to pack 512 MiB.
    let bomb = [&packed[..first], &packed[first..second].repeat(511)].concat();
    assert!(bomb.len() < 1 << 20);
    desk.write("bomb.gz", bomb);
    let told = desk.json(&["check", "bomb.gz", "--memory", "16MiB"], 3);
    let history = &told["histories"][0];
    assert_eq!((&history["verdict"], &history["format"]), (&"undecided".into(), &"edn".into()));
    let message = history["message"].as_str().expect("a sentence");
    assert!(message.starts_with("memory exhausted in reading, after 16"), "{message}");
    assert!(history["peak_rss_bytes"].as_u64() < Some(128 << 20), "{history:#}");
    desk.write("short.gz", &packed[..packed.len() / 2]);
    desk.write("long.gz", [&packed[..], b"more than a header"].concat());
    for (file, expected) in [("short.gz", "incomplete deflate stream"), ("long.gz", "invalid gzip header")] {
        let told = desk.call(&["check", file]);
        assert_eq!(told.code, 2, "{file}");
        assert!(told.stderr.contains("begins as gzip does, and cannot be unpacked beyond "), "{}", told.stderr);
        assert!(told.stderr.contains(expected), "{file}: {}", told.stderr);
    }
}

#[test]
fn a_pipe_is_waited_for_until_time_is_up() {
    let desk = Desk::new("pipe");
    pipe(&desk, "pipe");
    let told = desk.call(&["check", "pipe", &fixture("log.jsonl"), "--timeout", "3s"]);
    assert_eq!(told.code, 3, "{}", told.stderr);
    assert!(told.stdout.starts_with("pipe: UNDECIDED: time exhausted in reading, after 0 bytes"), "{}", told.stdout);
    assert!(told.stdout.contains("2 histories: 1 linearizable"), "{}", told.stdout);
}

#[test]
fn what_was_decided_is_told_when_a_signal_comes() {
    let desk = Desk::new("signal");
    pipe(&desk, "pipe");
    let legal = fixture("log.jsonl");
    let mut command = desk.command(&["check", &legal, "pipe", &legal]);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the built program starts");
    let mut out = BufReader::new(child.stdout.take().expect("it is piped"));
    let mut told = String::new();
    out.read_line(&mut told).expect("a line");
    // A pipe can be opened for writing once it has a reader.
    let pipe = std::fs::OpenOptions::new().write(true).open(desk.folder.join("pipe")).expect("a pipe");
    let kill = shell::kill().args(["-INT", &child.id().to_string()]).status().expect("a shell starts");
    assert!(kill.success());
    out.read_to_string(&mut told).expect("text");
    drop(pipe);
    let answer = Answer::of(child.wait_with_output().expect("it ends"));
    assert_eq!(answer.code, 130, "{}", answer.stderr);
    assert!(told.contains("pipe: UNDECIDED: interrupted"), "{told}");
    assert!(told.ends_with("; interrupted, 1 not read\n"), "{told}");
}

#[test]
fn a_page_that_a_signal_cut_short_says_so() {
    let desk = Desk::new("partial page");
    pipe(&desk, "pipe");
    let mut command = desk.command(&["report", "pipe", "-o", "page.html"]);
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the built program starts");
    // It can be opened for writing once it has a reader.
    let pipe = std::fs::OpenOptions::new().write(true).open(desk.folder.join("pipe")).expect("a pipe");
    let kill = shell::kill().args(["-INT", &child.id().to_string()]).status().expect("a shell starts");
    assert!(kill.success());
    let answer = Answer::of(child.wait_with_output().expect("it ends"));
    drop(pipe);
    assert_eq!((answer.code, answer.stdout.as_str()), (130, "page.html\n"), "{}", answer.stderr);
    assert!(answer.stderr.contains("kraftbed: the page is partial: a signal came before"), "{}", answer.stderr);
    assert!(desk.read("page.html").contains("a signal came before all of this history was explained"));
}

/// `1` that a data frame wrote as `1.0` is no violation, and nothing in the file says so.
#[test]
fn a_value_in_two_spellings_is_told_beside_the_verdict() {
    let desk = Desk::new("spellings");
    let event = |process: u32, kind: &str, f: &str, value: &str| {
        format!("{{\"process\":{process},\"type\":\"{kind}\",\"f\":\"{f}\",\"value\":{value}}}\n")
    };
    let write = event(0, "invoke", "write", "1") + &event(0, "ok", "write", "1");
    desk.write("frame.json", write + &event(1, "invoke", "read", "null") + &event(1, "ok", "read", "1.0"));
    let told = desk.call(&["check", "frame.json"]);
    assert_eq!(told.code, 1, "{}", told.stderr);
    let note = "\n  note: frame.json:1:1: values are compared as they are written: 1.0 is not 1\n";
    assert!(told.stdout.contains(note), "{}", told.stdout);
}

#[test]
fn a_terminal_is_not_told_what_a_file_says_it_should_do() {
    let desk = Desk::new("escapes");
    let name = "a\u{1b}]0;owned\u{7}\n.edn";
    desk.write(name, format!("{INVOKE}{{:process 0, :type :\u{1b}[31m}}"));
    desk.write(
        "value.edn",
        "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value \"\u{9b}2J\"}\n",
    );
    let told = desk.call(&["check", name, "value.edn", "--initial", "1"]);
    assert_eq!(told.code, 1);
    assert!(told.stderr.contains("a\\u001b]0;owned\\u0007\\n.edn:2:20: expected :invoke"), "{}", told.stderr);
    assert!(told.stderr.contains("found `:\\u001b`"), "{}", told.stderr);
    let told = told.stderr + &told.stdout;
    assert!(told.chars().all(|letter| letter == '\n' || !letter.is_control()), "{told:?}");
    let told = desk.json(&["check", "value.edn", "--initial", "1"], 1);
    assert_eq!(told["histories"][0]["core"][0]["value"], "\u{9b}2J");
}

#[test]
fn a_page_is_made_as_check_is_told_to() {
    let desk = Desk::new("hints");
    let producer = fixture("producer.jsonl");
    assert_eq!(desk.call(&["report", &producer, "-o", "a/new/log.html"]).code, 0);
    assert!(!desk.read("a/new/log.html").contains("\"verdict\":\"violated\""));
    let told = desk.call(&["report", &producer, "--model", "producer", "-o", "producer.html"]);
    assert_eq!((told.code, told.stdout.as_str()), (0, "producer.html\n"), "{}", told.stderr);
    let page = desk.read("producer.html");
    assert!(page.contains("\"verdict\":\"violated\"") && page.contains("producer.jsonl --model producer"));
    desk.write("bomb.edn", format!("[{}", " ".repeat(100_000)));
    assert_eq!(desk.call(&["report", "bomb.edn", "--memory", "10kB"]).code, 0);
    assert!(desk.read("bomb.edn.html").contains("memory exhausted in reading"));
}

#[test]
fn what_is_no_one_page_is_refused_and_nothing_read_is_written_over() {
    let desk = Desk::new("report refusals");
    desk.write("own.edn", INVOKE);
    std::os::unix::fs::symlink("own.edn", desk.folder.join("link.html")).expect("a link");
    std::fs::hard_link(desk.folder.join("own.edn"), desk.folder.join("hard.html")).expect("a link");
    let calm = "{ \"about\": \"Nothing happens.\", \"version\": 1, \"voters\": 3, \"duration\": \"1s\" }";
    desk.write("calm.json", calm);
    assert_eq!(desk.call(&["run", "calm.json"]).code, 0);
    assert_eq!(desk.call(&["sweep", "calm.json", "--seeds", "1"]).code, 0);
    let refusals: [(&[&str], &str); 9] = [
        (&["own.edn", "own.edn"], "unexpected argument 'own.edn' found"),
        (&["own.edn", "-o", "own.edn"], "cannot write own.edn: found another file"),
        (&["own.edn", "-o", "./link.html"], "cannot write ./link.html: found another file"),
        (&["own.edn", "-o", "hard.html"], "cannot write hard.html: found another file"),
        (&["sim-results/calm/1", "-o", "sim-results/calm/1/trace.kbed"], "trace.kbed: found another file"),
        (
            &["sim-results/calm"],
            "sim-results/calm: holds results, and a page shows one: name it, such as sim-results/calm/1",
        ),
        (&["sim-results/sweep"], "sim-results/sweep: is the index of a sweep: its page is its index.html"),
        (&["scenarios"], "scenarios: found no verdict.json, expected a folder that `run` left"),
        (&["none"], "none: found nothing, expected a folder that `run` left, or a history"),
    ];
    for (words, expected) in refusals {
        let told = desk.call(&[&["report"], words].concat());
        assert_eq!((told.code, told.stdout.as_str()), (2, ""), "{words:?}");
        assert!(told.stderr.contains(expected), "{words:?}: {}", told.stderr);
    }
    assert_eq!(desk.read("own.edn"), INVOKE);
    assert!(Path::new(&desk.folder).join("sim-results/calm/1/trace.kbed").is_file());
}

/// What another history says of itself has no part in it.
#[test]
fn a_file_without_operations_is_an_error_beside_good_files() {
    let desk = Desk::new("no operations");
    desk.write("results.edn", "{:valid? true, :count 3}\n");
    desk.write("jepsen.log", "INFO jepsen.core - up\nINFO jepsen.core - down\n");
    desk.write("empty.edn", "[]\n");
    let good = fixture("log.jsonl");
    for (file, format) in [("results.edn", "edn"), ("jepsen.log", "jepsen-log"), ("jepsen.log", "etcd-log")] {
        let told = desk.call(&["check", file, "--format", format]);
        assert_eq!(told.code, 2, "{file}: {}", told.stdout);
        assert!(told.stderr.contains(&format!("{file}:1:1: ")), "{}", told.stderr);
    }
    for file in ["results.edn", "jepsen.log", "empty.edn"] {
        let told = desk.call(&["check", &good, file]);
        assert_eq!(told.code, 2, "{file}: {}", told.stdout);
        assert!(told.stdout.contains("1 history: 1 linearizable, 0 not linearizable, 0 undecided, 1 unreadable"));
    }
}

#[test]
fn what_was_passed_over_stands_below_the_verdict() {
    let desk = Desk::new("notes");
    desk.write("jepsen.log", "up\n0\t:invoke\t:read\tnil\n0\t:ok\t:read\t3\n");
    let told = desk.call(&["check", "jepsen.log", "--initial", "3"]);
    assert_eq!(told.code, 0, "{}", told.stdout);
    let note = "jepsen.log:1:1: passed over 1 line without an operation";
    assert!(told.stdout.contains(&format!("\n  note: {note}\n")), "{}", told.stdout);
    let told = desk.json(&["check", "jepsen.log", "--initial", "3"], 0);
    assert_eq!(told["histories"][0]["notes"], serde_json::json!([note.replace("jepsen.log:", "")]));
}

#[test]
fn times_that_contradict_the_lines_are_told_before_any_verdict() {
    let desk = Desk::new("order");
    let event = |process: u32, kind: &str, f: &str, value: u32, time: u32| {
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {time}000000000}}\n")
    };
    let write = |value, time| event(1, "invoke", "write", value, time) + &event(1, "ok", "write", value, time + 1);
    let read = event(2, "invoke", "read", 1, 3) + &event(2, "ok", "read", 1, 4);
    desk.write("merged.edn", write(1, 1) + &write(2, 5) + &read);
    let told = desk.call(&["check", "merged.edn"]);
    assert_eq!(told.code, 2, "{}", told.stdout);
    assert!(told.stderr.contains("merged.edn:5:1: times and the order of lines contradict"), "{}", told.stderr);
    assert_eq!(desk.call(&["check", "merged.edn", "--order", "times"]).code, 0);
    assert_eq!(desk.call(&["check", "merged.edn", "--order", "lines"]).code, 1);
}

/// A value alone may be most of a file, and is there more than once while it is read.
#[test]
fn memory_is_bounded_while_one_value_is_read() {
    let desk = Desk::new("one value");
    let values = [
        format!("\"{}\"", "a\\n".repeat(3_000_000)),
        format!("{{{}}}", (0..700_000).map(|key| format!("{key} {key} ")).collect::<String>()),
    ];
    for value in values {
        desk.write("one.edn", format!("{{:process 0, :type :invoke, :f :write, :value {value}}}\n"));
        let told = desk.json(&["check", "one.edn", "--memory", "20MB"], 3);
        let history = &told["histories"][0];
        assert_eq!(history["message"], "memory exhausted in reading, at line 1");
        assert!(history["peak_rss_bytes"].as_u64() < Some(48 << 20), "{history:#}");
    }
}
