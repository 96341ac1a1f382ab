//! Other cores than ours under the simulator: the toy of `src/adapters`, and programs that break the protocol's rules.

use std::task::Poll;

use kraftbed::internal::adapters::{Process, run};
use kraftbed::internal::sim::{Core, Cores, Finished, Pipe, RunOptions, run_with};
use kraftbed::internal::text::word;
use kraftbed::internal::trace::{Event, EventKind, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::cases;
use crate::plants::showing;
use crate::program::{Desk, ROOT};
use crate::seeds;
use crate::swarm::SCENARIO;

pub fn toy(flags: &str) -> String {
    format!("python3 {} {flags}", word(format!("{ROOT}/src/cores/toy/toy.py"))).trim_end().to_owned()
}

/// The source of the toy with its conversation in place of the import, for tests that save a changed copy.
pub fn toy_in_one_file() -> String {
    let (toy, import) = (toy_file("toy.py"), "from conversation import Conversation, serve\n");
    assert!(toy.contains(import), "the toy imports its conversation");
    toy.replace(import, &toy_file("conversation.py"))
}

fn toy_file(name: &str) -> String {
    std::fs::read_to_string(format!("{ROOT}/src/cores/toy/{name}")).expect("a file of the toy")
}

fn run_toy(seed: u64) -> Finished {
    let mut scenario = Scenario::parse("foreign.json", SCENARIO, &[]).expect("the text above is a scenario");
    scenario.set_core(&toy(""));
    run(&scenario.plan(seed, "foreign"), RunOptions::default())
}

/// The role of a leader stays while its log grows.
#[test]
fn a_trace_has_each_log_end_that_a_core_tells() {
    let mut scenario = Scenario::parse("foreign.json", SCENARIO, &[]).expect("the text above is a scenario");
    scenario.set_core(&toy(""));
    let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
    let trace = run(&scenario.plan(1, "foreign"), options).outcome.trace;
    let is_of_leader =
        |event: &&Event| matches!(&event.kind, EventKind::State(what) if what.to_string().starts_with("leader@"));
    assert!(trace.iter().filter(is_of_leader).count() > 20);
}

/// A thread has processes of its own, so equal digests here are equal digests in two processes.
#[test]
fn the_toy_passes_and_a_seed_has_one_digest_in_two_processes() {
    let sweep = || cases::sample(3, 1..=10).into_iter().map(|seed| run_toy(seed).outcome).collect::<Vec<_>>();
    let (here, there) = std::thread::scope(|scope| {
        let there = scope.spawn(sweep);
        (sweep(), there.join().expect("no run panics"))
    });
    for (one, other) in here.iter().zip(&there) {
        assert_eq!(one.verdict, Verdict::Passed, "seed {}", one.seed);
        assert_eq!(one.digest, other.digest, "seed {}", one.seed);
        assert!(one.operations > 20, "seed {}: clients were served", one.seed);
    }
}

#[test]
fn clients_of_the_toy_get_no_answers_to_batches_without_acknowledgements() {
    let path = format!("{ROOT}/scenarios/clients/without_acknowledgements.json");
    let text = std::fs::read_to_string(&path).expect("a scenario");
    let mut scenario = Scenario::parse(&path, &text, &[]).expect("a valid scenario");
    scenario.set_core(&toy(""));
    for seed in cases::sample(1, 1..=5) {
        let outcome = run(&scenario.plan(seed, "without_acknowledgements"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
    }
}

#[test]
fn a_toy_that_votes_twice_is_caught_and_its_failure_becomes_smaller() {
    let desk = Desk::new("foreign shrink");
    desk.write("foreign.json", SCENARIO);
    let core = toy("--vote-twice");
    let (seed, _) = showing(&desk, &["foreign.json", "--core", &core], "FAILED epochs_and_votes_move_forward");
    // One thread has one process of the core, several have several; that must not matter.
    let shrink = |jobs: &str| {
        let answer = desk.call(&["shrink", "foreign.json", "--seed", &seed, "--core", &core, "--jobs", jobs]);
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        answer.stdout
    };
    let alone = shrink("1");
    if cases::are_all() {
        assert_eq!(alone, shrink("3"));
    }
    assert!(alone.contains("epochs_and_votes_move_forward"), "{alone}");
    assert!(!alone.contains("\"workload\""), "votes need no clients: {alone}");
}

#[test]
fn the_replay_line_names_the_core() {
    let desk = Desk::new("foreign");
    desk.write("foreign.json", SCENARIO);
    let run = desk.json(&["run", "foreign.json", "--core", &toy("")], 0);
    let replay = run["replay"].as_str().expect("a line to replay");
    assert!(replay.contains(&format!("--core {}", word(toy("")))), "{replay}");
    let answer = desk.call(&["run", "foreign.json", "--core", "no-such-program"]);
    assert_eq!(answer.code, 2, "{}", answer.stderr);
    assert!(answer.stderr.contains("no-such-program"), "{}", answer.stderr);
}

/// The toy behind a function that may change what it answers.
fn run_changed(change: impl Fn(&str) -> String + 'static) -> Verdict {
    let mut process = Process::start(&toy(""), std::time::Duration::from_secs(30)).expect("there is a Python");
    let pipe: Pipe = Box::new(move |line| {
        let answer = String::from_utf8(process.exchange(line)?).expect("the toy writes UTF-8");
        Poll::Ready(Ok(change(&answer).into_bytes()))
    });
    run_behind(pipe)
}

/// The verdict on the core behind a pipe.
fn run_behind(pipe: Pipe) -> Verdict {
    let core = match Core::open(pipe) {
        Ok(core) => core,
        Err(trouble) => return Verdict::Undecided(trouble.to_string()),
    };
    let scenario = Scenario::parse("foreign.json", SCENARIO, &[]).expect("the text above is a scenario");
    let mut cores = Cores::new(vec![core], vec![Some(0); 3]);
    run_with(&scenario.plan(1, "foreign"), RunOptions::default(), &mut cores).outcome.verdict
}

#[test]
fn two_open_connections_of_a_node_have_different_numbers() {
    let hello = r#"[{"type":"hello_ok","protocol":1,"name":"x","version":"1","wire":"kafka","files":"opaque",
        "disk":"blocking","operations":[],"faults":[]}]"#;
    let connect = |to: &str| format!(r#"{{"type":"connect","connection":-1,"address":"{to}:9092"}}"#);
    let mut answers =
        [hello.to_owned(), format!(r#"[{{"outputs":[{},{}]}}]"#, connect("n1"), connect("n2"))].into_iter();
    let pipe: Pipe = Box::new(move |_| Poll::Ready(Ok(answers.next().unwrap_or("[{}]".into()).into_bytes())));
    let Verdict::Violated(violation) = run_behind(pipe) else { panic!("a broken rule is a violation") };
    assert!(violation.message.contains("connection -1 is already open"), "{}", violation.message);
}

#[test]
fn a_broken_rule_ends_the_run_and_is_shown() {
    let message = |change: fn(&str) -> String| match run_changed(change) {
        Verdict::Violated(violation) => {
            assert_eq!(violation.property, "core_keeps_rules");
            violation.message
        }
        other => panic!("a broken rule is a violation, and this is {other:?}"),
    };
    let told = message(|answer| answer.replace("\"type\":\"append_ok\"", "\"type\":\"appended\""));
    assert!(told.contains("unknown variant `appended`") && told.contains("the core was asked [{"), "{told}");
    let told = message(|answer| answer.replace("\"file\":\"journal\"}", "\"file\":\"diary\"}"));
    assert!(told.contains("the node has no file \"diary\""), "{told}");
    let told = message(|answer| answer.replace("\"at\":0", "\"at\":9000000000000000000"));
    assert!(told.contains("a file has at most 134217728 bytes, and this one 9000000000000000000"), "{told}");
    let told = message(|answer| match answer.contains("candidate") {
        true => format!("[{0},{0}]", &answer[1..answer.len() - 1]),
        false => answer.to_owned(),
    });
    assert!(told.contains("2 answers to one message"), "{told}");
}

#[test]
fn core_check_says_what_to_mend() {
    let desk = Desk::new("core_check");
    let good = desk.call(&["core", "check", "--verbose", &toy("")]);
    assert_eq!(good.code, 0, "{}{}", good.stdout, good.stderr);
    assert_eq!(good.stdout.matches("kept    rule ").count(), 9, "{}", good.stdout);
    let toy = toy_in_one_file();
    // Each mistake: a text of the toy, the text in its place, and the number of the rule that this breaks.
    let mistakes = [
        ("\":\")), flush=True)", "\":\")), flush=True)\n            print('more', flush=True)", 1),
        ("{\"type\": \"error\", \"code\": 10", "{\"type\": \"sorry\", \"code\": 10", 3),
        ("message[\"now\"]\n", "message[\"now\"] + int(__import__('time').time() * 1000) % 5\n", 4),
        ("random.Random(start[\"seed\"])", "random", 4),
        ("(message.get(\"world\"), message.get(\"node\"))", "(0, message.get(\"node\"))", 6),
        (
            "random.Random(start[\"seed\"])",
            "random.__dict__.setdefault(str(start[\"seed\"]), random.Random(start[\"seed\"]))",
            7,
        ),
        ("def on_tick(self, _):\n", "def on_tick(self, _):\n        if self.now > 3000: return\n", 8),
        ("\"read_ok\", in_reply_to=request[\"msg_id\"]", "\"read_ok\", in_reply_to=1 + request[\"msg_id\"]", 9),
        ("\"epoch\": self.term, ", "", 10),
        ("\":\")), flush=True)", "\":\")), flush=True)\n        sys.exit(3)", 11),
    ];
    let try_one = |number: usize| {
        let (of, by, rule) = mistakes[number];
        assert!(toy.contains(of), "the toy has {of}");
        let file = format!("bad{number}.py");
        desk.write(&file, toy.replace(of, by));
        let bad = desk.call(&["core", "check", &format!("python3 {file}")]);
        let told = format!("{}{}", bad.stdout, bad.stderr);
        let is_named = told.contains(&format!("BROKEN  rule {rule}, ")) && told.contains("\nfix     ");
        assert!(bad.code == 1 && is_named, "{by}: {told}");
    };
    // Most of the time of a check are pauses.
    let numbers = cases::sample(3, 0..mistakes.len());
    std::thread::scope(|scope| numbers.into_iter().for_each(|number| _ = scope.spawn(move || try_one(number))));
}

/// The first mistakes of an author: a word on standard output, and a wrong field in the greeting.
#[test]
fn core_check_says_what_is_wrong_with_a_greeting() {
    let desk = Desk::new("core_greeting");
    let toy = toy_in_one_file();
    let mistakes = [
        ("for line in sys.stdin:", "print('ready', flush=True)\n        for line in sys.stdin:", "BROKEN  rule 1, "),
        ("\"disk\": \"blocking\"", "\"disk\": \"sync\"", "BROKEN  rule 3, "),
    ];
    for (of, by, expected) in mistakes {
        assert!(toy.contains(of), "the toy has {of}");
        desk.write("greets.py", toy.replace(of, by));
        let told = desk.call(&["core", "check", "python3 greets.py"]);
        assert_eq!(told.code, 1, "{}{}", told.stdout, told.stderr);
        assert!(told.stdout.contains(expected) && told.stdout.contains("\nfix     "), "{}", told.stdout);
    }
}

/// A view that repeats what is known is no work.
#[test]
fn a_core_that_spins_and_repeats_its_view_is_caught() {
    let desk = Desk::new("core_spins");
    let toy = toy_in_one_file();
    let tick = "def on_tick(self, _):\n";
    let spins = toy.replace(tick, &format!("{tick}        if self.now > 3000: return\n"));
    let spins = spins.replace("if view != self.shown:", "if True:");
    desk.write("spins.py", spins);
    let told = desk.call(&["core", "check", "python3 spins.py"]).stdout;
    assert!(told.contains("BROKEN  rule 8, "), "{told}");
}

#[test]
fn a_failed_run_of_core_check_can_be_replayed() {
    let desk = Desk::new("core_check_replay");
    let text = toy_in_one_file();
    // A refusal would make the clients ask again at once, thousands of times.
    let deaf =
        text.replace("if self.role != \"leader\":\n            return self.refuse", "return None and self.refuse");
    assert_ne!(deaf, text, "the toy refuses clients where it does not lead");
    desk.write("deaf.py", deaf);
    let told = desk.call(&["core", "check", "python3 deaf.py"]);
    assert_eq!(told.code, 1, "{}{}", told.stdout, told.stderr);
    assert!(told.stdout.contains("FAILED  check_calm, seed 1: "), "{}", told.stdout);
    let replay = " run check_calm --seed 1 --core 'python3 deaf.py' --known none\n";
    assert!(told.stdout.contains(replay), "{}", told.stdout);
    assert_eq!(desk.call(&["run", "check_calm", "--seed", "1", "--core", "python3 deaf.py"]).code, 5);
}

/// The page offers the code 14 for a record that is known to be gone. That does not blame the client.
#[test]
fn a_core_may_abort_an_append() {
    let desk = Desk::new("core_aborts");
    let toy = toy_in_one_file();
    let begins = "        self.clients[len(self.log)] = request[\"msg_id\"]\n";
    let aborts = r#"        if request["msg_id"] % 20 == 7:
            return self.say("error", in_reply_to=request["msg_id"], code=14, text="aborted")
"#;
    assert!(toy.contains(begins), "the toy remembers its clients");
    desk.write("aborts.py", toy.replace(begins, &format!("{aborts}{begins}")));
    let told = desk.call(&["run", "check_calm", "--seed", "1", "--core", "python3 aborts.py"]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

#[test]
fn an_exception_in_the_toy_is_a_crash_that_names_its_place_and_no_folder_or_address() {
    let desk = Desk::new("core_raises");
    let toy = toy_file("toy.py");
    desk.write("conversation.py", toy_file("conversation.py"));
    for (method, statement, exception) in [
        ("__init__", "assert False", "AssertionError"),
        ("on_tick", "raise KeyError(object())", "KeyError: <object object>"),
        ("on_ask", "self.post(0, 'text')", "TypeError: a bytes-like object is required, not 'str'"),
    ] {
        let mut lines = Vec::from_iter(toy.lines().map(str::to_owned));
        let body = 1 + lines.iter().position(|line| line.contains(&format!("def {method}("))).expect(method);
        lines.insert(body, format!("        {statement}"));
        desk.write("raises.py", lines.join("\n"));
        let run = desk.json(&["run", "check_calm", "--core", "python3 raises.py"], 1);
        assert_eq!(run["property"], "never_panics");
        let expected = format!("panicked: {exception} at {method}(raises.py:{})", body + 1);
        assert!(run["message"].as_str().is_some_and(|message| message.ends_with(&expected)), "{run}");
    }
    assert!(!desk.folder.join("__pycache__").exists());
}

/// A client keeps its connection to a node for many operations. After a crash it must not reach the next process.
#[test]
fn a_crashed_process_leaves_no_connections() {
    let desk = Desk::new("core_crashes");
    let toy = toy_in_one_file();
    let append = "def on_append(self, request):\n";
    let crash = "        assert not (4800 < self.now < 4999 and self.role == 'leader')\n";
    desk.write("crashes.py", toy.replace(append, &format!("{append}{crash}")));
    let scenario = r#"{
        "about": "The leader's process crashes, and starts again at once.",
        "version": 1, "voters": 3, "waive": ["never_panics"],
        "workload": [{ "clients": 10, "kind": "append", "rate": "10/s" }],
        "steps": [{ "at": "5s", "do": { "restart": "all" } }],
        "duration": "10s"
    }"#;
    desk.write("crash.json", scenario);
    let told = desk.call(&["sweep", "crash.json", "--seeds", "4", "--core", "python3 crashes.py"]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

/// When the faults are over, no step starts it.
#[test]
fn a_process_that_crashes_after_the_faults_starts_again() {
    let desk = Desk::new("core_crashes_late");
    let toy = toy_in_one_file();
    let append = "def on_append(self, request):\n";
    let crash = "        assert not (3000 <= self.now < 3200 and self.role == 'leader')\n";
    desk.write("crashes.py", toy.replace(append, &format!("{append}{crash}")));
    let scenario = r#"{
        "about": "The clients finish their work after the faults, and the leader crashes.",
        "version": 1, "voters": 3, "waive": ["never_panics"],
        "workload": [{ "clients": 10, "kind": "append", "rate": "10/s", "operations": 100 }],
        "duration": "3s"
    }"#;
    desk.write("crash.json", scenario);
    let told = desk.call(&["sweep", "crash.json", "--seeds", "4", "--core", "python3 crashes.py"]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

/// The toy creates its only file at its first start. After that, a power loss finds no name that could be lost.
#[test]
fn a_sweep_demands_no_fault_for_which_a_core_leaves_no_room() {
    let desk = Desk::new("core_names");
    let scenario = r#"{ "about": "Names are lost.", "version": 1, "voters": 3, "duration": "2s", "covers_within": 2,
        "faults": { "power": "strong", "lost_entries": "strong" } }"#;
    desk.write("names.json", scenario);
    let words = ["sweep", "names.json", "--seeds", "2", "--core", &toy(""), "--output", "json"];
    let told: serde_json::Value = serde_json::from_str(&desk.call(&words).stdout).expect("JSON");
    let missing = told["never_exercised"].as_array().expect("a list");
    assert!(!missing.contains(&"fault:lost_entries".into()), "{missing:?}");
}

/// A core may say that it survives the loss of a disk. The notes about that are those of kraftbed's own nodes.
#[test]
fn a_core_that_loses_disks_owes_no_notes() {
    let desk = Desk::new("core_notes");
    let toy = toy_in_one_file();
    let wiped = toy.replace("\"kill_in_recovery\"]", "\"kill_in_recovery\", \"wipe\"]");
    assert_ne!(wiped, toy, "the toy lists its faults");
    desk.write("wiped.py", wiped);
    let scenario = r#"{ "about": "Disks are lost.", "version": 1, "voters": 3, "duration": "20s", "covers_within": 2,
        "faults": { "wipe": "strong" } }"#;
    desk.write("wipe.json", scenario);
    let words = ["sweep", "wipe.json", "--seeds", "2", "--core", "python3 wiped.py", "--output", "json"];
    let told: serde_json::Value = serde_json::from_str(&desk.call(&words).stdout).expect("JSON");
    assert_eq!(told["runs"], 2, "{told}");
    let missing = told["never_exercised"].as_array().expect("a list");
    assert!(missing.iter().all(|what| !what.as_str().is_some_and(|what| what.starts_with("note:"))), "{missing:?}");
}

/// The judge cannot read the toy's log, and must know all the same when the first record was committed.
#[test]
fn a_leader_that_is_replaced_before_the_first_commit_is_no_change() {
    let desk = Desk::new("core_first_election");
    let scenario = r#"{
        "about": "Messages take long, and two nodes campaign in turn.",
        "version": 1, "voters": 5, "settings": { "latency": ["20ms", "200ms"], "election_timeout": "500ms" },
        "workload": [{ "clients": 1, "kind": "append", "rate": "5/s" }],
        "duration": "5s", "expect": { "leader_changes": 0 }
    }"#;
    desk.write("first.json", scenario);
    let told = desk.call(&["sweep", "first.json", "--seeds", "16", "--core", &toy("")]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

/// All facts of a view are optional. The judge expects calm only when the nodes follow a leader, whatever else they tell.
#[test]
fn a_core_may_tell_only_some_facts() {
    let desk = Desk::new("core_facts");
    let toy = toy_in_one_file();
    let scenario = r#"{
        "about": "All nodes end just before the faults do.",
        "version": 1, "voters": 3, "settings": { "election_timeout": "3s" },
        "steps": [{ "at": "8s", "do": { "kill": "all" } }],
        "duration": "8s"
    }"#;
    desk.write("late.json", scenario);
    for left_out in [r#" "vote","#, r#" "vote", "high_watermark", "log_end""#] {
        let silent = toy.replacen(left_out, "", 1);
        assert_ne!(silent, toy, "the toy lists its facts");
        desk.write("silent.py", silent);
        let told = desk.call(&["sweep", "late.json", "--seeds", "4", "--core", "python3 silent.py"]);
        assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
    }
}

/// Python's `json.dumps` puts a space before the second answer of a line, unless it is told not to.
#[test]
fn spaces_between_answers_do_not_change_a_run() {
    let desk = Desk::new("core_spaces");
    let toy = toy_in_one_file();
    let spaced = toy.replace(", separators=(\",\", \":\")", "");
    assert_ne!(spaced, toy, "the toy writes no spaces");
    desk.write("spaced.py", spaced);
    desk.write("foreign.json", SCENARIO);
    let sweep = ["sweep", "foreign.json", "--seeds", "8", "--jobs", "1", "--check-determinism", "1"];
    let told = desk.call(&[&sweep[..], &["--core", "python3 spaced.py"]].concat());
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

#[test]
fn a_core_without_observers_plays_voters_alone() {
    let desk = Desk::new("no_observers");
    for (file, observers) in [("about.json", "2"), ("some.json", "[0, 2]")] {
        let text = SCENARIO.replace("\"voters\": 3", &format!("\"voters\": 3, \"observers\": {observers}"));
        desk.write(file, text);
    }
    let told = desk.call(&["sweep", "about.json", "some.json", "--seeds", "4", "--verbose", "--core", &toy("")]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
    assert!(told.stderr.contains("about.json is left out: the scenario is about observers"), "{}", told.stderr);
    assert!(told.stderr.contains("one scenario runs without observers"), "{}", told.stderr);
    assert!(told.stdout.contains("4 runs: 4 passed"), "{}", told.stdout);
}

#[test]
fn a_core_with_messages_of_its_own_plays_all_nodes_or_none() {
    let desk = Desk::new("alone");
    let core = format!(r#""core": {{ "0": "{}" }}, "voters""#, toy(""));
    desk.write("mixed.json", SCENARIO.replace("\"voters\"", &core));
    let told = desk.call(&["run", "mixed.json"]).stderr;
    assert!(told.contains("only toy understands its messages, so all nodes must run it"), "{told}");
}

/// The page's conversation is the toy's. `…` stands for anything.
#[test]
fn the_page_quotes_the_toy() {
    let page = std::fs::read_to_string(format!("{ROOT}/src/adapters/PROTOCOL.md")).expect("the page of the protocol");
    let (_, quoted) = page.split_once("```text\n>").expect("a conversation");
    let (quoted, _) = quoted.split_once("```").expect("its end");
    let mut process = Process::start(&toy(""), std::time::Duration::from_secs(30)).expect("there is a Python");
    for pair in quoted.trim().split("\n> ") {
        let (asked, told) = pair.trim().split_once("\n< ").expect("an answer to each line");
        let answer = process.exchange(asked.as_bytes()).expect("the toy answers");
        let answer = String::from_utf8(answer).expect("in UTF-8");
        let mut rest = answer.as_str();
        for part in told.split('…') {
            let at = rest.find(part).unwrap_or_else(|| panic!("{part} is quoted, the answer is {answer}"));
            rest = &rest[at + part.len()..];
        }
        assert!(rest.is_empty(), "{rest} is not quoted");
    }
}

#[test]
fn the_tutorial_quotes_the_toy_and_each_stage_misses_the_bug_of_the_next() {
    let page = std::fs::read_to_string(format!("{ROOT}/src/adapters/README.md")).expect("the tutorial");
    let blocks = page.split("```python\n").skip(1).map(|rest| rest.split_once("```").expect("its end").0);
    let (stages, quoted): (Vec<&str>, Vec<&str>) = blocks.partition(|block| block.starts_with("from toy import"));
    let toy = toy_in_one_file();
    for line in quoted.iter().flat_map(|block| block.lines()) {
        assert!(toy.contains(line), "the toy lacks {line}");
    }
    assert_eq!(stages.len(), 3);
    let desk = Desk::new("tutorial_stages");
    desk.write("toy.py", toy);
    let hello =
        |stage: &str| stage[stage.find("serve(").expect("a call")..stage.rfind(',').expect("a node")].to_owned();
    seeds::all(stages.windows(2).zip(1..).map(|(pair, stage)| {
        desk.write("stage.py", pair[1].replace(&hello(pair[1]), &hello(pair[0])));
        // With some seeds the bug does harm, which every stage sees.
        seeds::find(&format!("stage {stage} misses a bug"), 20, |seed| {
            let told =
                desk.call(&["sweep", "--core", "python3 stage.py", "--seeds", "5", "--seed-base", &seed.to_string()]);
            if told.code == 0 { Ok(()) } else { Err(told.stdout + &told.stderr) }
        })
    }));
}
