//! What the terminal shows: little for a sweep that passes, and the way to the cause for a failure.
#![expect(clippy::disallowed_methods, reason = "cores and results are files")]

use std::fs;

use crate::program::{Answer, Desk, ROOT};

fn call(desk: &Desk, line: &str) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    let is_command = |line: &&str| line.starts_with("replay: ");
    let wide = answer.printed.lines().filter(|line| !is_command(line)).find(|line| line.chars().count() > 120);
    assert_eq!(wide, None, "{line}");
    answer
}

/// Saves the toy with one change as the program `core`.
fn change_toy(desk: &Desk, right: &str, wrong: &str) {
    let toy = fs::read_to_string(format!("{ROOT}/src/foreign/toy/toy.py")).unwrap();
    assert_eq!(toy.matches(right).count(), 1, "{right}");
    fs::write(desk.folder.join("core.py"), toy.replace(right, wrong)).unwrap();
}

#[test]
fn a_sweep_that_passes_has_eight_lines_at_most() {
    let desk = Desk::new("quiet sweep");
    for line in ["sweep --seeds 4", "sweep --seeds 2 --core toy"] {
        let (brief, verbose) = (call(&desk, line), desk.call(&Vec::from_iter(line.split(' ').chain(["--verbose"]))));
        assert!(brief.code == 0 && brief.printed.ends_with("\nPASSED\n"), "{}", brief.printed);
        assert!(brief.printed.lines().count() + brief.stderr.lines().count() <= 8, "{}{}", brief.stderr, brief.printed);
        assert!(verbose.stdout.contains("\nfaults: ") && !brief.stdout.contains("\nfaults: "), "{}", verbose.stdout);
    }
}

#[test]
fn short_help_is_short() {
    let desk = Desk::new("short help");
    let [short, long] = ["sweep -h", "sweep --help"].map(|line| call(&desk, line).printed.lines().count());
    assert!(short <= 24 && long > 2 * short, "{short} and {long} lines");
}
