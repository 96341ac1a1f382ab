//! The cache of built cores, and the builds that results name. Scripts stand in for Maven and the JDK: the jar is the toy.
#![expect(clippy::disallowed_methods, reason = "the cache is a folder")]

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk};

const CALM: &str =
    r#"{"about": "Calm.", "version": 1, "voters": 1, "workload": [{"clients": 1, "kind": "append", "operations": 2}]}"#;

const MAVEN: &str = r#"#!/bin/sh
printf %s "$DESK/kafka.jar" > jars.txt
"#;

const JAVAC: &str = r#"#!/bin/sh
echo built >> "$DESK/builds"
"#;

const JAVA: &str = r#"#!/bin/sh
exec python3 "${3##*:}"
"#;

struct Machine(Desk);

impl Machine {
    fn new(name: &str) -> Machine {
        let desk = Desk::new(name);
        fs::create_dir_all(desk.folder.join("tmp")).unwrap();
        desk.write("calm.json", CALM);
        for (program, text) in [("mvn", MAVEN), ("javac", JAVAC), ("java", JAVA)] {
            desk.write(program, text);
            fs::set_permissions(desk.folder.join(program), Permissions::from_mode(0o755)).unwrap();
        }
        let machine = Machine(desk);
        machine.publish("first");
        machine
    }

    /// Puts a jar with this hash into the local repository.
    fn publish(&self, hash: &str) {
        let toy = toy_in_one_file();
        let jar =
            toy.replace(r#""name": "toy","#, &format!(r#""name": "toy", "libraries": {{"kafka.jar": "{hash}"}},"#));
        fs::write(self.path("kafka.jar"), jar).unwrap();
    }

    fn call(&self, words: &[&str]) -> Answer {
        let folder = &self.0.folder;
        let mut command = self.0.command(words);
        command.env("PATH", format!("{}:{}", folder.display(), std::env::var("PATH").unwrap()));
        command.env("DESK", folder).env("XDG_CACHE_HOME", folder.join("cache")).env("TMPDIR", folder.join("tmp"));
        Answer::of(command.output().unwrap())
    }

    /// The hash of the jar that plays a run, and the number of builds so far.
    fn play(&self, core: &str) -> (Value, usize) {
        let run = self.call(&["run", "calm.json", "--core", core]);
        assert_eq!(run.code, 0, "{}{}", run.stdout, run.stderr);
        let builds = fs::read_to_string(self.path("builds")).unwrap().lines().count();
        (self.json("sim-results/calm/1/verdict.json")["core_builds"][0]["libraries"]["kafka.jar"].clone(), builds)
    }

    fn json(&self, file: &str) -> Value {
        serde_json::from_slice(&fs::read(self.path(file)).unwrap()).unwrap()
    }

    fn path(&self, path: &str) -> PathBuf {
        self.0.folder.join(path)
    }

    /// The folders whose names begin with a k: those of the adapter, of `kafka.jar`, and of kraftbed's temporary cache.
    fn folders(&self, below: &str) -> Vec<PathBuf> {
        let entries = fs::read_dir(self.path(below)).unwrap().map(Result::unwrap);
        entries.filter(|entry| entry.file_name().to_string_lossy().starts_with('k')).map(|entry| entry.path()).collect()
    }
}

#[test]
fn a_version_that_is_published_again_is_built_again() {
    for core in ["kafka:4.3.1", "kafka:4.3.2-SNAPSHOT"] {
        let machine = Machine::new("cache published");
        assert_eq!(machine.play(core), (json!("first"), 1));
        assert_eq!(machine.play(core), (json!("first"), 1));
        let is_fetched = machine.call(&["run", "calm.json", "--core", core]).stderr.contains("with Maven");
        assert_eq!(is_fetched, core.ends_with("SNAPSHOT"));
        assert_eq!(machine.folders("cache/kraftbed").len(), 1, "equal builds have one folder");
        machine.publish("second");
        assert_eq!(machine.play(core), (json!("second"), 2));
    }
}

#[test]
fn a_folder_that_lacks_a_file_or_was_changed_is_built_again() {
    let machine = Machine::new("cache damaged");
    machine.play("kafka");
    let folder = machine.folders("cache/kraftbed").remove(0);
    fs::remove_file(folder.join("java.args")).unwrap();
    assert_eq!(machine.play("kafka"), (json!("first"), 2));
    fs::write(machine.folders("cache/kraftbed/jars")[0].join("kafka.jar"), "raise SystemExit").unwrap();
    assert_eq!(machine.play("kafka"), (json!("first"), 3));
    fs::set_permissions(&folder, Permissions::from_mode(0o777)).unwrap();
    assert_eq!(machine.play("kafka"), (json!("first"), 4));
    assert_eq!(machine.play("kafka"), (json!("first"), 4));
}

#[test]
fn a_cache_that_others_can_write_is_not_used() {
    let machine = Machine::new("cache open");
    machine.play("kafka");
    fs::set_permissions(machine.path("cache/kraftbed"), Permissions::from_mode(0o777)).unwrap();
    let run = machine.call(&["run", "calm.json", "--core", "kafka"]);
    assert!(run.stderr.contains("cache/kraftbed can be written by other users, so it is not used"), "{}", run.stderr);
    assert_eq!(machine.play("kafka").1, 2, "the temporary folder has a build of its own");

    let temporary = machine.folders("tmp").remove(0);
    assert_eq!(fs::metadata(&temporary).unwrap().permissions().mode() & 0o777, 0o700);
    fs::set_permissions(&temporary, Permissions::from_mode(0o777)).unwrap();
    let refused = machine.call(&["run", "calm.json", "--core", "kafka"]);
    assert_eq!(refused.code, 2);
    assert!(refused.stderr.contains("set XDG_CACHE_HOME to a folder of your own"), "{}", refused.stderr);
}

#[test]
fn results_name_the_build_and_a_replay_with_another_says_so() {
    let machine = Machine::new("cache replay");
    machine.play("kafka");
    let verdict = machine.json("sim-results/calm/1/verdict.json");
    let build = &verdict["core_builds"][0];
    assert_eq!((&build["core"], &build["version"]), (&json!("kafka:4.3.1"), &json!("1")));
    assert!(build["runtime"].as_str().unwrap().starts_with("Python 3."));
    let (_, rest) = verdict["replay"].as_str().unwrap().split_once(" --core-build '").unwrap();
    let (first, _) = rest.split_once('\'').unwrap();
    assert!(fs::read_to_string(machine.path("sim-results/calm/1/summary.txt")).unwrap().contains(first));
    machine.call(&["report", "sim-results/calm/1"]);
    assert!(fs::read_to_string(machine.path("sim-results/calm/1/report.html")).unwrap().contains(first));

    let replay = ["run", "calm.json", "--core", "kafka", "--core-build", first];
    assert!(!machine.call(&replay).stderr.contains("may differ"));
    machine.publish("second");
    let warning = format!("the run was made with {first}, but this is toy 1, libraries ");
    for words in [&["run", "sim-results/calm/1"][..], &replay] {
        let again = machine.call(words);
        assert!(again.stderr.contains(&warning), "{words:?}: {}", again.stderr);
    }
}

#[test]
fn shards_of_different_builds_are_not_merged() {
    let machine = Machine::new("cache shards");
    let shard = |share: &str, index: &str| {
        let words = ["sweep", "calm.json", "--core", "kafka", "--seeds", "2", "--partition", share, "--index", index];
        assert_eq!(machine.call(&words).code, 0);
    };
    shard("slice:1/2", "one");
    shard("slice:2/2", "same");
    machine.publish("second");
    shard("slice:2/2", "other");
    assert_eq!(machine.call(&["merge", "one", "same"]).code, 0);
    assert_eq!(
        machine.json("sim-results/sweep/sweep.json")["core_builds"],
        machine.json("one/sweep.json")["core_builds"]
    );
    assert_eq!(machine.json("one/sweep.json")["core_builds"][0]["libraries"], json!({"kafka.jar": "first"}));
    let refused = machine.call(&["merge", "one", "other"]);
    assert_eq!(refused.code, 2);
    assert!(refused.stderr.contains("the build of the core differs: one/sweep.json has toy 1"), "{}", refused.stderr);
}
