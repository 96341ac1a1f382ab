//! A sweep as a job of a build server: it is cancelled, killed or suspended, and its core hangs, grows or ends slowly.
#![expect(clippy::disallowed_methods, reason = "jobs are processes with files")]

use std::fs::{self, File};
use std::process::{Child, Command};
use std::time::Duration;

use crate::foreign::toy_in_one_file;
use crate::program::{Desk, FAILS, unfolded};

const CALM: &str = r#"{"about": "Calm.", "version": 1, "voters": 3, "duration": "3s",
    "workload": [{"clients": 1, "kind": "append", "rate": "4/s"}]}"#;

const SWEEP: [&str; 9] =
    ["sweep", "calm.json", "--seeds", "2", "-j1", "--core", "exec python3 core.py", "--junit", "junit.xml"];

const HANGS: &str = "say('waiting for a lock'); open('pid', 'w').write(str(os.getpid())); time.sleep(600)";

/// A desk with the toy, which runs this Python at each append of a client.
fn desk(name: &str, at_append: &str) -> Desk {
    let (desk, toy) = (Desk::new(&format!("jobs/{name}")), toy_in_one_file());
    let (head, tail) = toy.split_once("    def on_append(").expect("the toy takes appends");
    let (arguments, body) = tail.split_once('\n').expect("a method");
    let imports = "import atexit, os, sys, time; say = lambda text: print(text, file=sys.stderr, flush=True)";
    let core = format!("{head}    def on_append({arguments}\n        {imports}\n        {at_append}\n{body}");
    fs::write(desk.folder.join("core.py"), core).expect("a file");
    fs::write(desk.folder.join("calm.json"), CALM).expect("a file");
    desk
}

fn read(desk: &Desk, file: &str) -> String {
    unfolded(&fs::read_to_string(desk.folder.join(file)).unwrap_or_default())
}

/// Starts a job whose output goes to the file `log`.
fn start(desk: &Desk, words: &[&str]) -> Child {
    let log = File::create(desk.folder.join("log")).expect("a file");
    desk.command(words).stdout(log.try_clone().expect("a file")).stderr(log).spawn().expect("the program starts")
}

fn signal(job: &Child, name: &str) {
    assert!(
        Command::new("sh").args(["-c", &format!("kill -{name} {}", job.id())]).status().expect("a shell").success()
    );
}

#[track_caller]
fn until(mut holds: impl FnMut() -> bool) {
    assert!(
        (0..1200).inspect(|_| std::thread::sleep(Duration::from_millis(50))).any(|_| holds()),
        "not within a minute"
    );
}

/// The exit code of a job that gets this signal while its core hangs. The core must end, too.
fn end_hung_job(desk: &Desk, name: &str) -> Option<i32> {
    let mut job = start(desk, &SWEEP);
    until(|| !read(desk, "pid").is_empty());
    signal(&job, name);
    until(|| !read(desk, &format!("/proc/{}/status", read(desk, "pid"))).contains("VmRSS"));
    job.wait().expect("the job ends").code()
}

#[test]
fn a_cancelled_job_ends_its_hung_core_and_writes_its_reports() {
    let desk = desk("cancelled", HANGS);
    assert_eq!(end_hung_job(&desk, "TERM"), Some(143));
    let log = read(&desk, "log");
    assert!(log.contains("2 unfinished runs, not counted: calm seed 1, calm seed 2\n"), "{log}");
    assert!(log.contains("a core did not answer, and was killed; its last output: waiting for a lock"), "{log}");
    assert!(read(&desk, "junit.xml").contains(r#"errors="1""#));
    assert!(read(&desk, "sim-results/sweep/sweep.json").contains(r#""partial": true"#));
}

#[test]
fn a_killed_job_leaves_no_core_and_no_earlier_report_but_keeps_its_baseline() {
    let desk = desk("killed", HANGS);
    let earlier = ["sweep", "calm.json", "--seeds", "1", "--junit", "junit.xml"];
    assert_eq!(desk.call(&earlier).code, 0);
    assert_eq!(end_hung_job(&desk, "KILL"), None);
    assert!(read(&desk, "junit.xml").contains(r#"<error type="unfinished""#));
    assert_eq!(read(&desk, "sim-results/sweep/sweep.json") + &read(&desk, "sim-results/sweep/index.html"), "");
    assert_eq!(desk.call(&[&earlier[..], &["--baseline", "sim-results/sweep"]].concat()).code, 0);
}

#[test]
fn a_failure_is_in_the_log_before_the_sweep_ends() {
    let desk = Desk::new("jobs/found");
    let mut job = start(&desk, &["sweep", FAILS, "--seeds", "1000000", "-j1", "--time-limit", "2m"]);
    until(|| read(&desk, "log").contains("--scenario-hash"));
    job.kill().and_then(|()| job.wait()).expect("the job ends");
    let log = read(&desk, "log");
    assert!(log.contains(" fails leaders_are_elected: "), "{log}");
    let replay = log.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a replay line");
    let replayed = Command::new("sh").args(["-c", replay]).current_dir(&desk.folder).output().expect("a shell");
    assert_eq!(replayed.status.code(), Some(1));
}

#[test]
fn an_undecided_run_has_a_replay_line_a_folder_and_the_last_output() {
    for (at_append, limit, why) in [
        ("say('waiting for a lock'); os.kill(os.getpid(), 9)", "--complete", "killed from outside"),
        ("say('waiting for a lock'); os._exit(75)", "--complete", "the core cannot go on: waiting for a lock"),
        ("say('waiting for a lock'); kept = b'x' * 2**27; time.sleep(600)", "--core-memory=100MiB", "allows 100 MiB"),
        (HANGS, "--time-limit=3s", "has not answered within 5s"),
    ] {
        let desk = desk("undecided", at_append);
        let swept = desk.call(&[&SWEEP[..], &[limit]].concat());
        assert_eq!(swept.code, 3, "{}", swept.stdout);
        for text in [why, "output:\n  waiting for a lock\nreplay: ", "\nfiles: sim-results/calm/1\n"] {
            assert!(swept.stdout.contains(text), "{text}: {}", swept.stdout);
        }
        assert_eq!(read(&desk, "sim-results/calm/1/core.log"), "waiting for a lock\n");
    }
}

#[test]
fn the_folder_of_an_undecided_run_replays() {
    let desk = Desk::new("jobs/folder");
    assert_eq!(desk.call(&["sweep", "light", "--seeds", "1", "--events-max", "500"]).code, 3);
    assert_eq!(desk.call(&["report", "sim-results/light/1"]).code, 0);
    assert_eq!(desk.json(&["run", "sim-results/light/1"], 0)["digest"], desk.json(&["run", "light"], 0)["digest"]);
}

#[test]
fn the_time_limit_stops_a_run_that_crawls() {
    let swept = desk("crawls", "time.sleep(1.5)").call(&[&SWEEP[..], &["--time-limit=2s"]].concat());
    assert!(
        swept.code == 3 && unfolded(&swept.stdout).contains("the time limit has stopped the run"),
        "{}",
        swept.stdout
    );
}

#[test]
fn a_quick_run_does_not_pass_a_sweep_whose_slow_run_was_stopped() {
    let desk = desk("quick and slow", "time.sleep(1.5)");
    desk.write("a_quick.json", r#"{"about": "No clients.", "version": 1, "voters": 1, "duration": "1s"}"#);
    let words = [&SWEEP[..1], &["a_quick.json"], &SWEEP[1..], &["--time-limit=6s"]].concat();
    let swept = desk.call(&words);
    assert!(swept.code == 3 && swept.stdout.contains("2 runs: 1 passed, 0 failed, 1 undecided"), "{}", swept.stdout);
    assert!(read(&desk, "junit.xml").contains(r#"errors="1""#));
    assert_eq!(desk.call(&["merge", "sim-results/sweep", "-o", "joined"]).code, 3);
}

/// Sixteen of these runs at once would take longer than the limit and its overtime.
#[test]
fn a_slow_core_that_is_sound_passes_within_a_time_limit() {
    let words = ["sweep", "calm.json", "--seeds", "40", "-j1", "--core", "exec python3 core.py", "--time-limit=2s"];
    let told = desk("slow and sound", "time.sleep(0.05)").json(&words, 0);
    assert_eq!((&told["partial"], &told["undecided"]), (&true.into(), &0.into()), "{told}");
}

#[test]
fn the_wait_for_a_core_has_a_limit_for_which_a_suspension_does_not_count() {
    let run = ["run", "calm.json", "--core", "python3 core.py", "--core-timeout", "4s"];
    let desk = desk(
        "suspended",
        "while not os.path.exists('go'): open('waits', 'w'); print(end=' ', flush=True); time.sleep(0.1)",
    );
    let late = desk.call(&run);
    assert!(late.code == 3 && late.stdout.contains(" --core-timeout 4s "), "{}", late.stdout);
    fs::remove_file(desk.folder.join("waits")).expect("the core has waited");
    let mut job = start(&desk, &run);
    until(|| desk.folder.join("waits").exists());
    signal(&job, "STOP");
    std::thread::sleep(Duration::from_secs(5));
    signal(&job, "CONT");
    std::thread::sleep(Duration::from_millis(300));
    fs::write(desk.folder.join("go"), "").expect("a file");
    assert_eq!(job.wait().expect("the job ends").code(), Some(0), "{}", read(&desk, "log"));
}

#[test]
fn a_core_may_take_seconds_to_end_and_is_then_killed_with_a_warning() {
    let desk = desk("exit", "atexit.register(lambda: [time.sleep(3), os.mkdir('saved'), time.sleep(600)])");
    let run = desk.call(&["run", "calm.json", "--core", "python3 core.py"]);
    assert!(run.code == 0 && run.stderr.contains("a core was killed, because it still ran"), "{}", run.stderr);
    assert!(desk.folder.join("saved").exists());
}

#[test]
fn a_number_beyond_the_protocol_is_named_with_its_field_and_limit() {
    let run = desk("wide", "self.output('view', epoch=2**32)").call(&["run", "calm.json", "--core", "python3 core.py"]);
    assert!(
        run.stdout.contains("`epoch` has 4294967296, expected a whole number from 0 to 2147483647"),
        "{}",
        run.stdout
    );
}

#[test]
fn the_largest_seed_runs_once_if_it_is_pinned_and_stands_as_text() {
    let (desk, seed) = (Desk::new("jobs/pinned"), u64::MAX.to_string());
    fs::write(desk.folder.join("pinned.json"), CALM.replacen('{', &format!("{{\"seed\": {seed:?}, "), 1))
        .expect("a file");
    let swept = desk.call(&["sweep", "pinned.json", "--seeds", "200", "--seed-base", &seed]);
    assert!(swept.code == 0 && swept.stdout.starts_with("1 run of pinned.json\n"), "{}", swept.stdout);
    assert!(swept.stderr.contains("pinned.json pins its seed"), "{}", swept.stderr);
    assert_eq!(desk.json(&["run", "pinned.json"], 0)["seed_text"], *seed);
    let json = |file: &str| read(&desk, &format!("sim-results/{file}")).parse::<serde_json::Value>().expect("JSON");
    let (index, verdict) = (json("sweep/sweep.json"), json(&format!("pinned/{seed}/verdict.json")));
    assert_eq!(
        [&index["runs"][0]["seed_text"], &index["shards"][0]["seed_base_text"], &verdict["seed_text"]],
        [&seed; 3]
    );
}

#[test]
fn a_misspelt_word_of_a_known_finding_is_named_and_the_finding_is_not_gone() {
    let desk = desk("misspelt", "pass");
    let list = r#"{"about": "A.", "core": "toy", "findings": [{"name": "second_vote", "about": "B.", "ticket": null,
        "cure": "vote_once", "shown_by": {"scenario": "calm", "seeds": 1}, "violations": [{"scenario": "standard",
        "property": "epochs_and_votes_move_forward", "kind": "durable_vote_changed", "facts": {"node": 1}}]}]}"#;
    let sweep = |list: &str| {
        fs::write(desk.folder.join("known.json"), list).expect("a file");
        desk.call(&["sweep", "calm.json", "--seeds", "1", "--core", "toy", "--known", "known.json"])
    };
    assert!(sweep(list).stdout.contains("GONE second_vote"));
    for right in ["vote_once", "standard", "node", "durable_vote_changed"] {
        let wrong = &right[..right.len() - 1];
        let swept = sweep(&list.replace(right, wrong));
        assert!(swept.stderr.contains(&format!("{wrong:?}; did you mean {right:?}?")), "{}", swept.stderr);
        assert!(!swept.stdout.contains("GONE"), "{}", swept.stdout);
    }
    let searched = desk.call(&["core", "findings", "--known", "known.json"]);
    assert!(searched.code == 2 && searched.stderr.contains("\"durable_vote_change\""), "{}", searched.stderr);
}
