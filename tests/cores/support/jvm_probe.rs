//! Builds and runs the core in `tests/cores/jvm_probe`, which tries the JVM kit from inside.

use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::LazyLock;

use serde_json::{Value, json};

use crate::ROOT;
use crate::support::program::{call, folder, succeed};

/// A folder with a scenario for the probe's core.
pub struct Probe {
    pub folder: PathBuf,
}

impl Probe {
    pub fn new(name: &str, voters: u32, steps: Value) -> Probe {
        LazyLock::force(&BUILD);
        let mut scenario = json!({
            "about": "The probe acts at each start of a node.",
            "version": 1, "voters": voters, "duration": "3s",
            "workload": [{ "clients": 1, "kind": "kv", "rate": "2/s" }],
            "core_settings": { "workload_rate": 2 }
        });
        scenario["steps"] = steps;
        let folder = folder(name);
        fs::write(folder.join("probe.json"), scenario.to_string()).expect("a file");
        Probe { folder }
    }

    /// The exit code, and the trace with the verdict.
    pub fn run(&self, flags: &str, seed: u64) -> (i32, String) {
        let core = format!("{CORE} {flags}");
        call(&self.folder, &["run", "probe.json", "--seed", &seed.to_string(), "--core", &core, "--trace"])
    }

    /// The output of a class of the probe, without the kit.
    pub fn in_plain_jvm(&self, arguments: &[&str]) -> String {
        let mut java = Command::new(jdk().join("bin/java"));
        java.args(["-XX:TieredStopAtLevel=1", "-cp"]).arg(BUILD.join("classes"));
        succeed(java.args(arguments).env("LC_ALL", "C.UTF-8").current_dir(&self.folder))
    }

    /// The lines that the probe prints in a run that passes.
    pub fn lines(&self, flags: &str, seed: u64) -> Vec<String> {
        let (code, told) = self.run(flags, seed);
        assert_eq!(code, 0, "{told}");
        printed(&told).into_iter().map(str::to_owned).collect()
    }
}

/// The number of a sequence decides its calls. The seed of a run decides the kit's schedule.
pub fn equals_a_plain_jvm(name: &str, sequences: u32, runs: u64) {
    let probe = Probe::new(name, 1, json!([]));
    let plain = probe.in_plain_jvm(&["probe.Sequence", ".", &sequences.to_string()]);
    let expected = printed(&plain);
    assert_eq!(expected.last(), Some(&"end"));
    for seed in 1..=runs {
        let (code, told) = probe.run(&format!("+sequences +seeds={sequences}"), seed);
        let found = printed(&told);
        for (found, expected) in found.iter().zip(&expected) {
            assert_eq!(found, expected, "seed {seed}: the kit is left, and the plain JVM right");
        }
        let verdict = told.split_once("\nFAILED").or(told.split_once("\nUNDECIDED")).unwrap_or_default().1;
        assert_eq!((code, found.len()), (0, expected.len()), "seed {seed}: {verdict}");
    }
}

/// The steps that stop node 0 once, by this fault.
pub fn stop(fault: &str) -> Value {
    json!([{ "at": "1s", "do": { fault: 0, "lasting": "100ms" } }])
}

/// The folder of a JDK 25.
pub fn jdk() -> PathBuf {
    PathBuf::from(succeed(build_script().arg("jdk")).trim_end())
}

pub fn build_script() -> Command {
    let mut shell = Command::new("sh");
    shell.arg(format!("{ROOT}/src/kits/jvm-kit/build.sh"));
    shell
}

/// The probe's lines in a trace, or in the output of a plain JVM.
pub fn printed(output: &str) -> Vec<&str> {
    let texts = output.lines().map(|line| line.split_once(" log: ").map_or(line, |(_, text)| text));
    texts.filter_map(|text| text.strip_prefix("probe: ")).collect()
}

/// The folder of the probe's core. All tests share one build.
static BUILD: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = folder("jvm-probe");
    let sources = format!("{ROOT}/src/kits/jvm-kit/api:{ROOT}/tests/cores/jvm_probe");
    let mut javac = Command::new(jdk().join("bin/javac"));
    javac.args(["-J-XX:TieredStopAtLevel=1", "-d", "classes", "-sourcepath", &sources]);
    succeed(javac.arg(format!("{ROOT}/tests/cores/jvm_probe/probe/Probe.java")).current_dir(&folder));
    let options = ["--main", "probe.Probe", "--class-path", "classes", "--output", "."];
    succeed(build_script().args(options).current_dir(&folder));
    folder
});

/// From the folder of any test.
pub const CORE: &str = "../jvm-probe/core";
