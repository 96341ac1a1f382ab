//! Harmless departures from the Raft paper, each tried with a variant of the toy.

use crate::designs::{passes, run, variant, violates};

const CORE: [&str; 2] = ["--core", "python3 core.py"];

#[test]
fn a_warning_passes_reaches_the_merged_result_and_has_a_replay_that_ends_at_it() {
    let methods = "
    def on_tick(self, tick):
        self.save(1, None, 0, []) if self.term == 0 else super().on_tick(tick)
    def view(self):
        return dict(super().view(), high_watermark=0) if self.role == 'follower' and 5 < self.commit < 12 else super().view()";
    let desk = variant("warned", methods, "");
    let sweep = |flags: &[&str]| desk.call(&[&["sweep", "busy.json", "--seeds", "2"], &CORE[..], flags].concat());
    passes(sweep(&["--partition", "slice:1/2", "--index", "one"]));
    passes(sweep(&["--partition", "slice:2/2", "--index", "two"]));
    let merged = desk.call(&["merge", "two", "one"]);
    let (_, warning) = merged.stdout.split_once("WARNING high_watermark_fell, in 2 runs: ").expect(&merged.stdout);
    let flags = ["--strict", "--waive", "epoch_without_campaign"];
    let replay = format!(" run busy.json --seed 1 --core 'python3 core.py' {} ", flags.join(" "));
    assert!(merged.code == 0 && warning.contains(&replay), "{}", merged.stdout);
    violates("high_watermark_moves_forward", desk.call(&[&["run", "busy.json"], &CORE[..], &flags].concat()));
    assert!(sweep(&["--strict"]).stdout.contains("\nkind: epoch_without_campaign\n2 of 2 runs fail"));
    let run = desk.json(&["run", "busy.json", CORE[0], CORE[1], "--waive", flags[2]], 0);
    assert_eq!(Vec::from_iter(run["warnings"].as_object().expect("warnings").keys()), ["high_watermark_fell"]);
}

#[test]
fn a_leader_may_wait_for_a_client_but_must_then_commit() {
    let methods = "
    def append(self, value):
        super().append(value) if value and not ('idle' in sys.argv and len(self.log) > 1) else self.replicate()";
    let desk = variant(
        "no first entry",
        methods,
        r#"{ "when": { "high_watermark_over": 1 }, "after": "1s", "do": { "kill": "all" } }"#,
    );
    desk.write("busy.json", desk.read("busy.json").replace(r#""rate": "20/s""#, r#""operations": 2"#));
    let told = desk.call(&["run", "busy.json", CORE[0], CORE[1], "--strict", "--trace"]);
    assert!(told.code == 0 && told.stdout.contains(" gets an append, so that it can commit"), "{}", told.stdout);
    assert_ne!(run(&desk, "idle").code, 0);
}

#[test]
fn progress_with_a_hanging_disk_is_demanded_only_with_its_promise() {
    let methods = "\n    HELLO['promises'] = {'slow_disks': []}";
    let desk = variant("hanging", methods, r#"{ "at": "100ms", "do": { "slow_sync": "all", "by": "1m" } }"#);
    let until = r#""until": { "high_watermark_over": 3 }, "voters""#;
    desk.write("busy.json", desk.read("busy.json").replace(r#""voters""#, until));
    let told = run(&desk, "");
    assert!(told.stdout.contains("slow_sync still delays the disk of n0") && told.code == 0, "{}", told.stdout);
    violates("until", run(&desk, "promises"));
    violates("until", desk.call(&["run", "busy.json", "--core", "toy"]));
    desk.write("busy.json", desk.read("busy.json").replace(r#""slow_sync": "all", "by": "1m""#, r#""kill": "all""#));
    violates("until", run(&desk, ""));
}

#[test]
fn a_beaten_candidate_may_keep_its_role_while_it_follows() {
    let methods = "
    HELLO['view'] = ['role', 'epoch', 'high_watermark', 'log_end']
    def view(self):
        return dict(super().view(), role=self.role.replace('follower', 'candidate'))";
    passes(run(&variant("beaten", methods, ""), ""));
}
