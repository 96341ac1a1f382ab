//! A panic or an endless loop in the code of a core is reported as the core's, with a few frames of its stack.

use crate::program::{Desk, ROOT};

/// A desk with a copy of the toy, whose first tick calls a function with this body.
fn desk_with_toy(name: &str, body: &str) -> Desk {
    let desk = Desk::new(name);
    let read = |file| std::fs::read_to_string(format!("{ROOT}/src/cores/toy/{file}")).expect("a file of the toy");
    let tick = "    def on_tick(self, _):\n";
    let edited = format!("    def store(self):\n        {body}\n\n{tick}        self.store()\n");
    desk.write("toy.py", read("toy.py").replace(tick, &edited));
    // The copy's watchdog waits for one second of CPU time.
    let (conversation, limit) = (read("conversation.py"), "STEP_SECONDS_MAX = 5");
    assert!(conversation.contains(limit));
    desk.write("conversation.py", conversation.replace(limit, "STEP_SECONDS_MAX = 1"));
    desk
}

/// The functions in the first stack of a report.
fn functions(told: &str) -> Vec<&str> {
    let (_, stack) = told.split_once("where in the core's code:\n\n").expect(told);
    stack.lines().map_while(|line| line.strip_prefix("  at ")?.split('(').next()).map(str::trim).collect()
}

#[test]
fn a_step_without_end_is_a_busy_loop_of_its_function() {
    let desk = desk_with_toy("endless step", r#"while not __import__("json").dumps([1]) == "": pass"#);
    let told = desk.call(&["run", "check_calm", "--core", "python3 toy.py"]);
    assert!(told.code == 5 && told.stdout.starts_with("FAILED no_busy_loop: node "), "{}", told.stdout);
    assert_eq!(functions(&told.stdout), ["store", "on_tick"]);
    assert!(desk.read("sim-results/check_calm/1/core.log").contains(", in serve\n"));
}

#[test]
fn a_sweep_shows_a_panic_of_several_lines_once_and_without_escapes() {
    let text = r"no entry:\n\twant 3, in log.Panicf (log.go:4), from main.store (log.go:7), from main.run (main.go:3)";
    let desk = desk_with_toy("long panic", &format!(r#"self.outputs.append({{"type": "crashed", "text": "{text}"}})"#));
    let told = desk.call(&["sweep", "check_calm", "--seeds", "2", "--junit", "a.xml", "--core", "python3 toy.py"]);
    let (all, headline) = (told.stdout + &told.stderr, " panicked: no entry, in main.store (log.go:7)");
    assert!(all.contains(headline) && all.contains("2 failed in one way") && !all.contains(r"\n"), "{all}");
    assert_eq!(functions(&all), ["main.store", "main.run"]);
    assert!(desk.read("a.xml").contains(&format!("{headline}\">")));
    assert!(desk.read("sim-results/sweep/index.html").contains(&format!("{headline}</h3>")));
    assert!(desk.read("sim-results/check_calm/1/verdict.json").contains(text));
}

#[test]
fn a_stack_overflow_is_a_panic_and_matches_a_baseline_that_has_it_as_the_end_of_the_process() {
    let dump = r"fatal error: stack overflow\n\ngoroutine 7 [running]:\nmain.deep(0x1)\n\t/a/log.go:3 +0x1d";
    let desk = desk_with_toy("stack overflow", &format!(r#"__import__("sys").exit("{dump}")"#));
    let sweep = ["sweep", "check_calm", "--seeds", "2", "--jobs", "1", "--core", "python3 toy.py"];
    let told = desk.call(&sweep).stdout;
    assert!(told.contains("FAILED never_panics: ") && told.contains("2 failed in one way"), "{told}");
    assert_eq!(functions(&told), ["main.deep"]);

    // Other words give a result of the earlier form.
    let toy = desk.read("toy.py");
    desk.write("toy.py", toy.replace(dump, "fatal error: stack underflow"));
    assert!(desk.call(&sweep).stdout.contains("FAILED core_keeps_rules: "));
    desk.write("before.json", desk.read("sim-results/sweep/sweep.json").replace("underflow", "overflow"));
    desk.write("toy.py", toy);
    let told = desk.call(&[&sweep[..], &["--baseline", "before.json"]].concat());
    assert!(told.code == 0 && told.stdout.contains("OLD never_panics: "), "{}{}", told.stdout, told.stderr);

    let waived = desk.call(&["run", "check_calm", "--waive", "never_panics", "--core", "python3 toy.py"]);
    assert_eq!(waived.code, 3, "{}", waived.stdout);
}
