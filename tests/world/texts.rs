//! Names, descriptions, keys and values of users' files stay text wherever they come out: on a terminal, in summaries, in
//! pages, in exports, and in the lines that replay.

use std::process::Command;

use serde_json::Value;

use crate::program::{Answer, Desk, FAILS};

/// A quote, a letter beyond ASCII, a line that would be a forgery, and an order to a terminal.
const HOSTILE: &str = "it's é\nPASSED forged \u{1b}[31m";

/// The same in one printable line.
const SHOWN: &str = "it's é\\nPASSED forged \\u001b[31m";

fn assert_is_text(what: &str, text: &str) {
    let is_printable = |letter: char| letter == '\n' || !letter.is_control();
    assert!(text.chars().all(is_printable), "{what}: {text:?}");
    assert!(!text.lines().any(|line| line.trim_start().starts_with("PASSED forged")), "{what}: {text}");
}

/// Pastes a line into a shell.
fn pasted(desk: &Desk, line: &str) -> Answer {
    Answer::of(Command::new("sh").args(["-c", line]).current_dir(&desk.folder).output().expect("a shell"))
}

fn line_behind<'t>(text: &'t str, start: &str) -> &'t str {
    text.lines().find_map(|line| line.strip_prefix(start)).unwrap_or_else(|| panic!("no {start:?} in {text}"))
}

/// Puts a scenario that fails there, whose name and description are hostile.
fn stage(name: &str) -> (Desk, String) {
    let desk = Desk::new(name);
    let file = format!("{HOSTILE}.json");
    let text = desk.read(FAILS);
    let (_, rest) = text.split_once("\",\n").expect("it begins with what it is about");
    let about = serde_json::to_string(HOSTILE).expect("a text");
    desk.write(&file, format!("{{\"about\": {about},\n{rest}"));
    (desk, file)
}

#[test]
fn a_run_shows_what_a_scenario_says_and_obeys_none_of_it() {
    let (desk, file) = stage("texts of a run");
    let told = desk.call(&["run", &file]);
    assert_eq!(told.code, 1, "{}{}", told.stdout, told.stderr);
    assert_is_text("stdout", &told.stdout);
    assert_is_text("stderr", &told.stderr);
    assert!(told.stdout.contains(SHOWN), "{}", told.stdout);
    let again = pasted(&desk, line_behind(&told.stdout, "replay: "));
    assert_eq!(again.code, 1, "{}", again.stderr);
    let failed = line_behind(&told.stdout, "FAILED ");
    assert_eq!(line_behind(&again.stdout, "FAILED "), failed);

    let folder = format!("sim-results/{HOSTILE}/1");
    for name in ["summary.txt", "report.html", "verdict.json", "events.jsonl"] {
        let text = std::fs::read_to_string(desk.folder.join(&folder).join(name)).expect("it was written");
        assert_is_text(name, &text);
    }
    for format in ["perfetto", "shiviz", "jepsen", "porcupine"] {
        let told = desk.call(&["export", &folder, "--to", format, "-o", "out"]);
        assert_eq!(told.code, 0, "{}", told.stderr);
        assert_is_text(format, &desk.read("out"));
    }
    let told = desk.call(&["report", &folder]);
    assert_eq!(told.stdout, format!("sim-results/{SHOWN}/1/report.html\n"), "{}", told.stderr);
}

#[test]
fn a_sweep_shows_what_scenarios_say_and_obeys_none_of_it() {
    let (desk, file) = stage("texts of a sweep");
    let told = desk.call(&["list", "scenarios", "--library", "."]);
    assert!(told.stdout.contains(SHOWN), "{}{}", told.stdout, told.stderr);
    assert_is_text("list", &told.stdout);
    let told = desk.call(&["sweep", &file, "--seeds", "1", "--junit", "junit.xml", "--index", "index"]);
    assert_eq!(told.code, 1, "{}{}", told.stdout, told.stderr);
    assert_is_text("stdout", &told.stdout);
    assert_is_text("stderr", &told.stderr);
    let replay = line_behind(&told.stdout, "replay: ");
    assert_eq!(pasted(&desk, replay).code, 1, "{replay}");
    for name in ["junit.xml", "index/index.html", "index/sweep.json"] {
        assert_is_text(name, &desk.read(name));
    }
    let told = desk.call(&["merge", "index", "-o", "joined"]);
    assert_eq!(told.code, 1, "{}", told.stderr);
    assert_is_text("merge", &(told.stdout + &told.stderr));
}

#[test]
fn a_history_shows_its_keys_and_values_and_obeys_none_of_them() {
    let desk = Desk::new("texts of a history");
    let text = serde_json::to_string(HOSTILE).expect("a text").replace("\\u001b", "\u{1b}");
    let event = |process: u32, kind: &str, f: &str, value: &str| {
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n")
    };
    let pair = |process, f, value: &str| event(process, "invoke", f, value) + &event(process, "ok", f, value);
    let history = pair(0, "write", &text) + &pair(0, "write", "\"b\"") + &pair(1, "read", &text);
    let file = format!("{HOSTILE}.edn");
    desk.write(&file, history);
    let told = desk.call(&["check", &file]);
    assert_eq!(told.code, 1, "{}{}", told.stdout, told.stderr);
    assert!(told.stdout.starts_with(SHOWN) && told.stdout.matches("forged").count() > 1, "{}", told.stdout);
    assert_is_text("check", &(told.stdout + &told.stderr));

    assert_eq!(desk.call(&["report", &file, "-o", "page.html"]).code, 0);
    let page = desk.read("page.html");
    assert_is_text("page", &page);
    let (_, data) = page.split_once("id=\"data\">").expect("the page's data");
    let data = serde_json::Deserializer::from_str(data).into_iter::<Value>().next().expect("JSON").expect("JSON");
    let again = pasted(&desk, data["finding"]["replay"].as_str().expect("a line that replays"));
    assert!(again.code == 1 && again.stdout.starts_with(SHOWN), "{}{}", again.stdout, again.stderr);
}

#[test]
fn an_argument_that_is_refused_is_shown_in_one_line() {
    let desk = Desk::new("texts of arguments");
    for words in [["run", HOSTILE], ["sweep", HOSTILE], ["check", HOSTILE], ["report", HOSTILE], ["merge", HOSTILE]] {
        let told = desk.call(&words);
        assert_eq!(told.code, 2, "{words:?}");
        assert_is_text(words[0], &told.stderr);
        assert!(told.stderr.contains(SHOWN) && told.stderr.lines().count() == 1, "{}", told.stderr);
    }
    for words in [["run", "light", "--seed", HOSTILE], ["run", "light", "--output", HOSTILE]] {
        let told = desk.call(&words);
        assert_eq!(told.code, 2, "{words:?}");
        assert_is_text(words[0], &told.stderr);
    }
}
