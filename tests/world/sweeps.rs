//! `kraftbed sweeps`, which keeps the processes of cores from one sweep to the next.

use std::io::{BufRead, BufReader, Write};
use std::process::Stdio;

use crate::foreign::toy_in_one_file;
use crate::program::Desk;

#[test]
fn sweeps_share_a_process_and_end_with_their_input() {
    let desk = Desk::new("sweeps");
    desk.write("toy.py", toy_in_one_file());
    desk.write("calm.json", r#"{"about": "Calm.", "version": 1, "voters": 1, "duration": "2s"}"#);
    let mut command = desk.command(&["sweeps"]);
    let mut child = command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut input = child.stdin.take().unwrap();
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines().map_while(Result::ok);
    let mut ask = |name: &str, seeds: &str, awaited: &str| {
        let core = format!("echo {name} starts >>log; python3 toy.py; echo {name} ends >>log");
        writeln!(input, "calm.json\0--check-determinism=0\0--core={core}\0--seeds={seeds}").unwrap();
        lines.find(|line| line.contains(awaited)).expect(awaited)
    };
    assert_eq!(["2", "many", "3"].map(|seeds| ask("one", seeds, "\0").split_off(1)), ["0", "2", "0"]);
    assert_eq!(desk.read("log"), "one starts\n");
    ask("other", "1", "\0");
    assert_eq!(desk.read("log"), "one starts\nother starts\none ends\n");

    ask("other", "1000000\0--jobs=1", "sweeping: 1/1000000 runs");
    drop(input);
    assert!(lines.any(|line| line.contains("interrupted")));
    assert_eq!(child.wait().unwrap().code(), Some(143));
}
