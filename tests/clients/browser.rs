//! The page of a run in a real browser: Debian's chromium without a window, driven by a program of ours.

use std::fs;
use std::path::{Path, PathBuf};

use kraftbed::internal::report::{Ending, Finding, Operation, Prefix, Report, page};
use kraftbed::time::Instant;
use libtest_mimic::Failed;
use serde_json::{Value, json};

use crate::folder;
use crate::tested;
use crate::tools::Tool;

/// A test and its name.
pub type Test = (&'static str, fn() -> Result<(), Failed>);

/// What a browser is needed for.
pub fn tests() -> Vec<Test> {
    vec![
        ("page_of_a_failure_can_be_walked_through", walks),
        ("page_of_a_history_shows_what_conflicts", shows_a_conflict),
        ("page_of_a_history_shows_faults_and_active_clients", shows_faults),
        ("page_of_a_history_shows_every_violated_key", shows_keys),
        ("page_of_transactions_draws_their_cycles", draws_cycles),
        ("page_of_a_linearizable_history_draws_an_order", shows_an_order),
        ("timeline_of_a_history_leads_to_the_wrong_answer", timeline_of_history),
        ("timeline_of_a_set_shows_what_was_read", timeline_of_set),
        ("timeline_of_a_run_on_keys_leads_to_the_wrong_answer", timeline_of_keys),
        ("timeline_of_a_run_on_the_log_leads_to_the_wrong_answer", timeline_of_log),
        ("plots_of_a_run_lead_to_its_outage", plots_of_run),
        ("plots_of_a_history_lead_to_its_outage", plots_of_history),
        ("plot_of_chances_leads_to_the_decisive_event", plot_of_chances),
        ("page_of_kafka_has_its_cause_first_and_is_readable_in_any_window", shows_a_cause),
        ("page_of_kafka_shows_a_partition_at_the_chosen_step", shows_a_partition),
        ("page_shows_large_numbers_exactly", shows_large_numbers),
        ("page_shows_hostile_text_as_text", shows_hostile_text),
    ]
}

/// A plant makes a run fail, and its page is opened as a reader would.
fn walks() -> Result<(), Failed> {
    let desk = desk("browser-walks")?;
    let scenario = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios/planted/restarts_as_leader.json");
    let run = tested::command().arg("run").arg(scenario).current_dir(&desk).output()?;
    if run.status.code() != Some(0) {
        return Err(format!("the plant was to be caught: {}", String::from_utf8_lossy(&run.stdout)).into());
    }
    drive("walk", &desk.join("sim-results/restarts_as_leader/1/report.html"), &desk)
}

/// A history without a run behind it.
fn shows_a_conflict() -> Result<(), Failed> {
    let desk = desk("browser-conflict")?;
    let operation = |client: &str, what: &str, invoked, returned| Operation {
        client: client.into(),
        what: what.into(),
        invoked: Instant(invoked),
        returned,
        ending: if returned.is_some() { Ending::Done } else { Ending::Open },
        places: Operation::CONCURRENT,
    };
    let long_write = "write 2, with words that need more room than its bar has";
    let operations = vec![
        operation("p0", "write 1", 1_000, Some(Instant(2_000))),
        operation("p10-of-another-host", long_write, 3_000, Some(Instant(4_000))),
        operation("p2", "read ⇒ 1", 5_000, Some(Instant(6_000))),
        operation("p0", "write 3", 5_500, None),
    ];
    let finding = Finding {
        verdict: "violated".into(),
        sentence: "p2 read 1 at 6µs, after p10 had been told that 2 was written.".into(),
        conflict: vec![(1, "returned before the read began".into()), (2, "sees what was overwritten".into())],
        prefix: Some(Prefix { sentence: "The first 2 of 4 operations can be put in order.".into(), order: vec![0] }),
        ..Finding::default()
    };
    let mut report = Report::default();
    report.title = "register".into();
    report.finding = finding;
    report.operations = operations;
    let file = desk.join("report.html");
    fs::write(&file, page(&report))?;
    drive("conflict", &file, &desk)
}

/// Client 7 ends long before the conflict. The nemesis acts before the conflict and within it.
fn shows_faults() -> Result<(), Failed> {
    let events = [
        "7 :invoke :write 2\n7 :ok :write 2\n:nemesis :info :start majority\n",
        &"1 :invoke :write 2\n1 :ok :write 2\n".repeat(10),
        ":nemesis :info :stop nil\n3 :invoke :cas [2 4]\n3 :fail :cas [2 4]\n",
    ];
    let history: Vec<String> = events.concat().lines().map(|line| format!("INFO  jepsen.util - {line}")).collect();
    drive_history("faults", &history.join("\n"))
}

/// Unix times in nanoseconds. The third is earlier than the second, and the last is more than 2^53 after the others.
fn shows_large_numbers() -> Result<(), Failed> {
    let history = "{:process 1, :type :invoke, :f :write, :value 9007199254740993, :time 1800000000000000101}
        {:process 1, :type :ok, :f :write, :value 9007199254740993, :time 1800000000002000305}
        {:process 1, :type :invoke, :f :write, :value 2, :time 1800000000002000303}
        {:process 1, :type :ok, :f :write, :value 2, :time 1800000000003000407}
        {:process 4294967295, :type :invoke, :f :read, :value nil, :time 1800000000003000409}
        {:process 4294967295, :type :ok, :f :read, :value 9007199254740993, :time 1900000000005000611}";
    drive_history("numbers", history)
}

/// The keys `apple` and `pear` are violated.
fn shows_keys() -> Result<(), Failed> {
    let history = r#"{"client":1,"invoked":1000000,"returned":2000000,"f":"put","key":"apple","value":1,"outcome":"ok"}
        {"client":2,"invoked":3000000,"returned":4000000,"f":"get","key":"apple","value":null,"outcome":"ok"}
        {"client":2,"invoked":5000000,"returned":6000000,"f":"put","key":"fig","value":1,"outcome":"ok"}
        {"client":3,"invoked":7000000,"returned":8000000,"f":"put","key":"pear","value":1,"outcome":"ok"}
        {"client":3,"invoked":9000000,"returned":10000000,"f":"get","key":"pear","value":null,"outcome":"ok"}"#;
    drive_history("keys", history)
}

/// A write skew, and then a stale read.
fn draws_cycles() -> Result<(), Failed> {
    let history = r#"{:process 0, :type :invoke, :f :txn, :value [[:r "<b>" nil] [:append 2 7]]}
        {:process 1, :type :invoke, :f :txn, :value [[:r 2 nil] [:append "<b>" 8]]}
        {:process 0, :type :ok, :f :txn, :value [[:r "<b>" []] [:append 2 7]]}
        {:process 1, :type :ok, :f :txn, :value [[:r 2 []] [:append "<b>" 8]]}
        {:process 2, :type :invoke, :f :txn, :value [[:append 3 9]]}
        {:process 2, :type :ok, :f :txn, :value [[:append 3 9]]}
        {:process 3, :type :invoke, :f :txn, :value [[:r 3 nil]]}
        {:process 3, :type :ok, :f :txn, :value [[:r 3 []]]}"#;
    open_history("cycle.js", "cycle", history)
}

/// The write of 2 is called first, but takes effect after the write of 1 and its read. Many further writes follow.
fn shows_an_order() -> Result<(), Failed> {
    let events = [
        "2 :invoke :write 2\n1 :invoke :write 1\n1 :ok :write 1\n3 :invoke :read nil\n3 :ok :read 1\n2 :ok :write 2\n",
        "3 :invoke :read nil\n3 :ok :read 2\n",
        &"1 :invoke :write 3\n1 :ok :write 3\n".repeat(150),
    ];
    drive_history("order", &events.concat())
}

/// Thirty writes never return. Client 50 then reads an old value in line 46, and a later read is stale too.
fn timeline_of_history() -> Result<(), Failed> {
    let open = String::from_iter((0..30).map(|client| format!("{client} :invoke :write [kc {}]\n", 100 + client)));
    let done = |client: u32, asked: &str, told: &str| format!("{client} :invoke :{asked}\n{client} :ok :{told}\n");
    let write = |client, value: &str| done(client, &format!("write [{value}]"), &format!("write [{value}]"));
    let writes = ["ka 1", "kb 1", "kc 1", "ka 2", "kb 2", "kc 2", "kb 3"].map(|value| write(40, value)).concat();
    let reads = done(50, "read [ka nil]", "read [ka 1]") + &done(41, "read [kc nil]", "read [kc 1]");
    open_history("timeline.js", "history", &(open + &writes + &reads))
}

fn timeline_of_set() -> Result<(), Failed> {
    let line = |at: u32, f: &str, value: String| {
        let (client, invoked, returned) = (u32::from(f == "read"), at * 1_000_000, at * 1_000_000 + 500_000);
        format!(
            r#"{{"client":{client},"invoked":{invoked},"returned":{returned},"f":"{f}","key":"s","value":{value},"outcome":"ok"}}"#
        )
    };
    let adds = (1..=20).map(|element| line(element, "add", element.to_string()));
    let last = [line(21, "remove", "9".to_owned()), line(22, "read", format!("{:?}", Vec::from_iter(1..=20)))];
    open_history("timeline.js", "set", &Vec::from_iter(adds.chain(last)).join("\n"))
}

fn timeline_of_keys() -> Result<(), Failed> {
    let scenario = Path::new(env!("CARGO_MANIFEST_DIR")).join("scenarios/planted/failed_cas_sets.json");
    timeline_of_run("keys", &[&scenario.to_string_lossy()])
}

/// The waivers let the run go on after a wrong answer. Only the run's end judges that answer.
fn timeline_of_log() -> Result<(), Failed> {
    let waived = "acked_writes_survive,answers_are_right,clients_are_answered,tail_reads_linearizable";
    timeline_of_run("log", &["standard", "--seed", "2", "--plant", "acks_when_flushed", "--waive", waived])
}

fn timeline_of_run(what: &str, words: &[&str]) -> Result<(), Failed> {
    let desk = desk(&format!("browser-timeline-{what}"))?;
    let run = tested::command().arg("run").args(words).current_dir(&desk).output()?;
    let stdout = String::from_utf8(run.stdout)?;
    let page = stdout.lines().find_map(|line| line.strip_prefix("page: ")).ok_or(stdout.clone())?;
    run_driver("timeline.js", what, &desk.join(page), &desk)
}

fn plots_of_run() -> Result<(), Failed> {
    let desk = desk("browser-plots-run")?;
    let scenario = r#"{ "about": "The leader is killed.", "version": 1, "voters": 3, "duration": "12s",
        "workload": [{ "clients": 2, "kind": "producer", "rate": "20/s" }],
        "steps": [{ "at": ["5s", "6s"], "when": { "leader": "agreed" }, "do": { "kill": "leader" } }] }"#;
    fs::write(desk.join("kill.json"), scenario)?;
    for words in [&["run", "kill.json"][..], &["report", "sim-results/kill/1"]] {
        tested::command().args(words).current_dir(&desk).output()?;
    }
    run_driver("plots.js", "run", &desk.join("sim-results/kill/1/report.html"), &desk)
}

/// A client writes ten times a second. Its writes fail from 4 s to 7 s, while the nemesis is at work. Its last read is stale.
fn plots_of_history() -> Result<(), Failed> {
    let event = |process: &str, kind: &str, f: &str, value: &str, time_ms: u64| {
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {}}}\n", time_ms * 1_000_000)
    };
    let mut history = String::new();
    for number in 1..100 {
        let (value, time_ms) = (number.to_string(), number * 100);
        match number {
            40 => history += &event(":nemesis", "info", "start", ":majority", time_ms),
            70 => history += &event(":nemesis", "info", "stop", "nil", time_ms),
            _ => {}
        }
        let outcome = if (40..70).contains(&number) { "fail" } else { "ok" };
        history += &event("0", "invoke", "write", &value, time_ms);
        history += &event("0", outcome, "write", &value, time_ms + 5 + number % 7);
    }
    history += &event("0", "invoke", "read", "nil", 10_000);
    history += &event("0", "ok", "read", "1", 10_005);
    open_history("plots.js", "history-with-outage", &history)
}

/// The run fails after a minute. Its `why.json` has a decisive event in the first seconds.
fn plot_of_chances() -> Result<(), Failed> {
    let desk = desk("browser-chances")?;
    let call = |words: &[&str]| tested::command().args(words).current_dir(&desk).output();
    call(&["run", concat!(env!("CARGO_MANIFEST_DIR"), "/scenarios/planted/pre_vote_required.json")])?;
    let folder = desk.join("sim-results/pre_vote_required/1");
    let verdict: Value = serde_json::from_slice(&fs::read(folder.join("verdict.json"))?)?;
    let events = fs::read_to_string(folder.join("events.jsonl"))?;
    let event: Value = serde_json::from_str(events.lines().nth(40).ok_or("too few events")?)?;
    let at = event["at_ns"].as_u64().ok_or("no time")?;
    let chance =
        |event, at, failed, runs| json!({ "at_nanoseconds": at, "event": event, "failed": failed, "runs": runs });
    let (before, after) = (chance(20, at, 2, 16), chance(21, at + 1000, 16, 16));
    let passing =
        json!({ "diff": "kraftbed diff failed passed", "folder": "passed", "replay": "kraftbed run the branch" });
    let why = json!({
        "chances": [chance(0, 0, 1, 8), chance(10, at / 2, 0, 8), before, after, chance(40, at * 2, 8, 8), chance(90, at * 9, 8, 8)],
        "conclusion": "one <b>event</b> decides.",
        "decisive": [{
            "after": after, "before": before, "drawn": ["the delay of a message", "a timeout"], "passing": passing,
            "trace_events": [40, 42],
        }],
        "digest": verdict["digest"], "limit": "time", "property": verdict["property"], "runs": 96, "version": 1,
    });
    fs::write(folder.join("why.json"), why.to_string())?;
    call(&["report", "sim-results/pre_vote_required/1"])?;
    run_driver("chances.js", "run", &folder.join("report.html"), &desk)
}

/// A stored result of whole Kafka, whose broker has 14 steps of the story.
fn shows_a_cause() -> Result<(), Failed> {
    let desk = desk("browser-cause")?;
    let result = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/stored/fb8a05ca/kafka/kafka_duplicates/1");
    let page = desk.join("report.html");
    tested::command().arg("report").arg(result).arg("-o").arg(&page).output()?;
    drive("cause", &page, &desk)
}

fn shows_a_partition() -> Result<(), Failed> {
    let desk = desk("browser-partition")?;
    let scenario = r#"{ "about": "No faults.", "version": 1, "voters": 3, "duration": "1s",
        "core_settings": { "weight_produce": 1, "workload_rate": 50 },
        "workload": [{ "clients": 2, "kind": "kv", "rate": "10/s" }] }"#;
    fs::write(desk.join("busy.json"), scenario)?;
    fs::write(desk.join("core.py"), include_str!("../world/topic_server.py"))?;
    let run = ["run", "busy.json", "--core", "python3 core.py loses traces"];
    tested::command().args(run).current_dir(&desk).output()?;
    drive("partition", &desk.join("sim-results/busy/1/report.html"), &desk)
}

/// Opens the page that `report` makes of a history.
fn drive_history(what: &str, history: &str) -> Result<(), Failed> {
    open_history("page.js", what, history)
}

fn open_history(driver: &str, what: &str, history: &str) -> Result<(), Failed> {
    let desk = desk(&format!("browser-{what}"))?;
    fs::write(desk.join("history"), history)?;
    let made = tested::command().args(["report", "history"]).current_dir(&desk).output()?;
    if !made.status.success() {
        return Err(String::from_utf8_lossy(&made.stderr).into());
    }
    run_driver(driver, what, &desk.join("history.html"), &desk)
}

/// Nothing that a trace says may run or load anything.
fn shows_hostile_text() -> Result<(), Failed> {
    let desk = desk("browser-hostile")?;
    let hostile = "</script><script>window.hurt = 1</script><img src='https://example.com/x' onerror='window.hurt = 2'><!--<style>";
    let operation = Operation {
        client: hostile.into(),
        what: hostile.into(),
        invoked: Instant(1),
        returned: Some(Instant(2)),
        ending: Ending::Done,
        places: Operation::CONCURRENT,
    };
    let finding = Finding {
        verdict: "violated".into(),
        sentence: hostile.into(),
        rule: Some((hostile.into(), hostile.into())),
        conflict: vec![(0, hostile.into())],
        notes: vec![(hostile.into(), Some(0)), (hostile.into(), None)],
        replay: Some(hostile.into()),
        ..Finding::default()
    };
    let mut report = Report::default();
    report.title = hostile.into();
    report.finding = finding;
    report.facts = vec![(hostile.to_owned(), hostile.to_owned())];
    report.operations = vec![operation];
    let file = desk.join("report.html");
    fs::write(&file, page(&report))?;
    drive("hostile", &file, &desk)
}

/// An empty folder for a test.
pub fn desk(name: &str) -> Result<PathBuf, Failed> {
    let desk = folder::of_this_run().join(name);
    let _ = fs::remove_dir_all(&desk);
    fs::create_dir_all(&desk)?;
    Ok(desk)
}

fn drive(what: &str, file: &Path, desk: &Path) -> Result<(), Failed> {
    run_driver("page.js", what, file, desk)
}

/// The driver ends with 0 when all that it expects is so; its screenshots stay in the desk.
pub fn run_driver(driver: &str, what: &str, file: &Path, desk: &Path) -> Result<(), Failed> {
    let output = Tool::Browser.program(driver).arg(what).arg(file).arg(desk).output()?;
    match output.status.success() {
        true => Ok(()),
        false => {
            Err(format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
                .into())
        }
    }
}
