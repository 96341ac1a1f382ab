//! Files and cores of other people: a command in a file needs consent, and a core's output has limits and stays text.
#![expect(clippy::disallowed_methods, reason = "scenarios and results are files")]

use std::fs;
use std::process::Command;

use serde_json::json;

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk, FAILS};

/// Leaves a mark, and then plays the toy.
const COMMAND: &str = "touch started; python3 toy.py";

/// Runs the arguments after the first at a terminal, and types the first.
const AT_TERMINAL: &str = "import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execv(sys.argv[2], sys.argv[2:])
os.write(terminal, sys.argv[1].encode())
try:
    while shown := os.read(terminal, 4096):
        sys.stdout.buffer.write(shown)
except OSError:
    pass
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))";

/// A folder whose scenarios, planted scenario and list of findings all name [`COMMAND`].
fn folder_of_a_stranger(name: &str) -> Desk {
    let desk = Desk::new(name);
    let workload = json!([{"clients": 1, "kind": "append", "operations": 2}]);
    let mut scenario = json!({"about": "Calm.", "version": 1, "voters": 1, "workload": workload, "core": COMMAND});
    fs::remove_file(desk.folder.join("scenarios")).unwrap();
    fs::create_dir_all(desk.folder.join("scenarios/planted")).unwrap();
    desk.write("scenarios/calm.json", scenario.to_string());
    scenario["plant"] = json!("harmless_heartbeats_all");
    desk.write("scenarios/planted/harmless.json", scenario.to_string());
    let shown_by = json!({"scenario": "light", "seeds": 1});
    let finding =
        json!({"name": "a", "about": "B.", "ticket": null, "cure": null, "shown_by": shown_by, "violations": []});
    let list = json!({"about": "A.", "core": COMMAND, "findings": [finding]});
    desk.write("known.json", list.to_string());
    desk.write("toy.py", toy_in_one_file());
    desk
}

/// Whether the command has run since the last call.
fn was_started(desk: &Desk) -> bool {
    fs::remove_file(desk.folder.join("started")).is_ok()
}

fn at_terminal(desk: &Desk, typed: &str, words: &[&str]) -> Answer {
    let mut command = Command::new("python3");
    command.args(["-c", AT_TERMINAL, typed, env!("CARGO_BIN_EXE_kraftbed")]).args(words).current_dir(&desk.folder);
    command.env("XDG_CACHE_HOME", desk.folder.join("cache")).env_remove("KRAFTBED_RUN_COMMANDS");
    Answer::of(command.output().unwrap())
}

/// Without a terminal, and without an answer in advance.
fn in_script(desk: &Desk, words: &[&str]) -> Answer {
    let mut command = desk.command(words);
    command.env("XDG_CACHE_HOME", desk.folder.join("cache")).env_remove("KRAFTBED_RUN_COMMANDS");
    Answer::of(command.output().unwrap())
}

const COMMANDS: [&[&str]; 7] = [
    &["run", "calm"],
    &["shrink", "calm"],
    &["keep", "calm"],
    &["sweep"],
    &["sweep", "--dry-run"],
    &["hunt"],
    &["core", "findings", "--known", "known.json"],
];

#[test]
fn no_in_advance_starts_nothing() {
    let desk = folder_of_a_stranger("stranger no");
    for words in COMMANDS {
        let by_option = desk.call(&[words, &["--run-commands", "no"]].concat());
        let by_variable = Answer::of(desk.command(words).env("KRAFTBED_RUN_COMMANDS", "no").output().unwrap());
        for answer in [by_option, by_variable] {
            assert_eq!((answer.code, was_started(&desk)), (2, false), "{words:?}: {}", answer.stderr);
            assert!(answer.stderr.contains(&format!("'{COMMAND}'; it was not started")), "{}", answer.stderr);
        }
    }
    let replaced = desk.call(&["run", "calm", "--core", "python3 toy.py", "--run-commands", "no"]);
    assert_eq!((replaced.code, was_started(&desk)), (0, false), "the user's own command needs no consent");
}

#[test]
fn a_user_at_a_terminal_is_asked_and_a_yes_is_remembered() {
    let desk = folder_of_a_stranger("stranger terminal");
    for words in COMMANDS {
        let asked = at_terminal(&desk, "\n", words);
        assert_eq!((asked.code, was_started(&desk)), (2, false), "{words:?}: {}", asked.stdout);
        assert!(asked.stdout.contains(COMMAND) && asked.stdout.contains("[y/N]"), "{}", asked.stdout);
    }
    // The terminal gets a no, which counts only if there is a question.
    for (typed, more, is_started) in [
        ("n\n", &["--run-commands", "yes"][..], true),
        ("n\n", &[], false),
        ("y\n", &[], true),
        ("n\n", &[], true),
        ("y\n", &["--run-commands", "no"], false),
    ] {
        let answer = at_terminal(&desk, typed, &[&["run", "calm"], more].concat());
        assert_eq!(was_started(&desk), is_started, "{typed:?} {more:?}: {}", answer.stdout);
    }
    assert_eq!((in_script(&desk, &["run", "calm"]).code, was_started(&desk)), (0, true), "the yes holds in scripts");
    let file = desk.folder.join("scenarios/calm.json");
    fs::write(&file, fs::read_to_string(&file).unwrap().replace("toy.py", "toy.py --other")).unwrap();
    assert_eq!((at_terminal(&desk, "n\n", &["run", "calm"]).code, was_started(&desk)), (2, false));
}

#[test]
fn without_a_terminal_no_file_starts_a_command() {
    let desk = folder_of_a_stranger("stranger pipe");
    assert_eq!((desk.call(&["run", "calm"]).code, was_started(&desk)), (0, true));
    let plain = json!({"about": "Calm.", "version": 1, "voters": 1});
    for (name, key, value) in
        [("role", "roles", json!({"shop": {"core": COMMAND}})), ("upgrade", "upgrade", json!({"to": COMMAND}))]
    {
        let mut scenario = plain.clone();
        scenario[key] = value;
        desk.write(&format!("{name}.json"), scenario.to_string());
    }
    let further: [&[&str]; 4] = [
        &["run", "sim-results/calm/1"],
        &["keep", "sim-results/calm/1"],
        &["run", "role.json", "--core", "python3 toy.py"],
        &["run", "upgrade.json", "--set", "core=python3 toy.py"],
    ];
    for words in COMMANDS.into_iter().chain(further) {
        let answer = in_script(&desk, words);
        assert_eq!((answer.code, was_started(&desk)), (2, false), "{words:?}: {}", answer.stderr);
        assert!(answer.stderr.contains("set KRAFTBED_RUN_COMMANDS=yes"), "{words:?}: {}", answer.stderr);
    }
    let typed = in_script(&desk, &["run", "calm", "--set", &format!("core={COMMAND}")]);
    assert_eq!((typed.code, was_started(&desk)), (0, true), "{}", typed.stderr);
}

/// `keep` also reads the scenario file that the verdict of a result names.
#[test]
fn a_result_starts_no_command_of_its_original_scenario() {
    let desk = folder_of_a_stranger("stranger original");
    assert_eq!(desk.call(&["run", FAILS]).code, 1);
    let roles = json!({"shop": {"core": COMMAND}});
    desk.write(FAILS, json!({"about": "Calm.", "version": 1, "voters": 1, "roles": roles}).to_string());
    let answer = in_script(&desk, &["keep", "sim-results/restarts_as_leader/1", "--runs-max", "4"]);
    assert!(answer.code != 2 && !was_started(&desk), "{}", answer.stderr);
}

#[test]
fn an_allowed_command_is_shown() {
    let desk = folder_of_a_stranger("stranger script");
    let answer = desk.call(&["run", "calm", "--output", "json"]);
    assert_eq!((answer.code, was_started(&desk)), (0, true));
    assert!(
        answer.stderr.contains(&format!("calm.json names a command as its core: '{COMMAND}'")),
        "{}",
        answer.stderr
    );
    assert!(answer.stdout.contains(&format!(" --file-command '{COMMAND}'")), "{}", answer.stdout);
    assert_eq!(desk.call(&["sweep", "--seeds", "1"]).code, 0);
    assert!(desk.read("sim-results/sweep/index.html").contains(COMMAND));
    let quiet = desk.call(&["run", "calm", "--output", "json", "--quiet"]);
    assert_eq!((quiet.code, quiet.stderr.as_str()), (0, ""));
}

#[test]
fn a_replay_line_starts_only_the_command_that_it_shows() {
    let desk = folder_of_a_stranger("stranger replay");
    for verb in ["run", "shrink"] {
        let answer = desk.call(&[verb, "calm", "--file-command", "python3 harmless.py"]);
        assert_eq!((answer.code, was_started(&desk)), (2, false));
        assert!(answer.stderr.contains("--file-command expects 'python3 harmless.py'"), "{}", answer.stderr);
    }
    assert_eq!((in_script(&desk, &["run", "calm", "--file-command", COMMAND]).code, was_started(&desk)), (0, true));
}

#[test]
fn a_line_without_end_is_refused_by_its_limit() {
    let answer = Desk::new("stranger line").call(&["run", "light", "--core", "read l; exec cat /dev/zero"]);
    assert_eq!(answer.code, 2);
    assert!(
        answer.stderr.contains("longer than the limit of 64 MiB") && answer.stderr.len() < 500,
        "{}",
        answer.stderr
    );
}

#[test]
fn the_output_of_a_core_is_bounded_and_stays_text() {
    let desk = folder_of_a_stranger("stranger text");
    let crash = r#"    if kind == "start":
                print("x" * 2_000_000, file=sys.stderr, flush=True)
                return {"outputs": [{"type": "crashed", "text": "oh\x1b[2J\nPASSED " + "y" * 1_000_000}]}
            if kind == "start":"#;
    let toy = desk.read("toy.py");
    let toy =
        toy.replacen("    if kind == \"start\":", crash, 1).replace(r#""name": "toy""#, r#""name": "\x1b[2J\nPASSED""#);
    desk.write("toy.py", toy);
    let answer = desk.call(&["run", "calm", "--trace"]);
    assert_eq!(answer.code, 1, "{}", answer.stderr);
    let read = |file: &str| fs::read_to_string(desk.folder.join("sim-results/calm/1").join(file)).unwrap();
    for text in [answer.stdout, read("summary.txt")] {
        assert!(text.contains(r"oh\u001b[2J\nPASSED") && text.len() < 50_000, "{text}");
        assert!(!text.contains('\x1b') && !text.lines().any(|line| line.starts_with("PASSED")), "{text}");
    }
    let log = read("core.log");
    assert!(log.lines().next().unwrap().ends_with("bytes are left out; the limit is 256 KiB") && log.len() < 270_000);
}
