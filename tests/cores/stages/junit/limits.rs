//! The limits of the simulator are never the failure of a test.

use std::fs;
use std::path::PathBuf;

use super::results;
use crate::ROOT;
use crate::support::program::{folder, printed, shell};

#[test]
fn ordinary_tests_pass_and_replay_and_leave_the_real_files_unchanged() {
    let app = module("junit-ordinary");
    let options = "--date 2031-02-03 -Djava.io.tmpdir=target/tmp -Duser.home=/home/absent --seeds 5";
    printed(
        &app,
        &format!("junit OrdinaryTest SurroundingsTest MocksTest {options} {QUICK} --check-determinism 0.2"),
        0,
    );
    assert_eq!(fs::read_to_string(app.join("data/colors.txt")).expect("a file"), "red\n");
    assert!(app.join("../sibling/shapes.txt").exists() && !app.join("moved").exists());
}

#[test]
fn a_limit_is_named_with_its_line_and_excuses_neither_a_mistake_nor_a_race() {
    let app = module("junit-limited");
    let told = printed(&app, &format!("junit LimitedTest WrongTest RaceTest {QUICK} --check-determinism 0"), 1);
    for (name, test) in results(&app, "junit").as_object().expect("the tests") {
        let expected = match name.split_once('#').expect("a method") {
            ("limits.WrongTest", _) => "always_fails",
            ("limits.RaceTest", _) => "flaky",
            (_, "drawsText" | "loadsALibrary" | "watchesAFolder") => "not_simulated",
            (_, method) => {
                let (met, limit) = (&test["runs"]["0"]["limits"][0], LIMITS.iter().find(|it| it.0 == method));
                assert_eq!(met["name"], limit.expect(method).1, "{name}");
                assert!(met["place"].to_string().contains(&format!(".{method}(LimitedTest.java:")), "{met}");
                "meets_limit"
            }
        };
        assert_eq!(test["verdict"], expected, "{name}: {told}");
    }
    assert!(!told.contains("Core.serve"), "{told}");
}

#[test]
fn old_versions_of_mockito_and_slf4j_work() {
    for (artifact, mockito, slf4j) in [("mockito-all", "1.10.19", "1.5.6"), ("mockito-inline", "3.12.4", "1.7.36")] {
        let app = module("junit-old-libraries");
        shell(&app, &format!("sed -i 's/mockito-core/{artifact}/; s/5.20.0/{mockito}/; s/2.0.16/{slf4j}/' pom.xml"));
        printed(&app, &format!("junit MocksTest --seeds 2 {QUICK} --check-determinism 0"), 0);
    }
}

/// A copy of the project, with the files that git should not hold. The large file takes no space.
fn module(name: &str) -> PathBuf {
    let folder = folder(name);
    let script = format!(
        "cp -r '{ROOT}/tests/cores/junit_limits' project && echo far >outside.txt && cd project/app && mkdir sim-results
        ln -s ../../sibling data/inside && ln -s ../../../outside.txt data/outside && truncate -s 3G data/large"
    );
    shell(&folder, &script);
    folder.join("project/app")
}

const QUICK: &str = "--jobs 1 --no-shrink";
/// Each method of `LimitedTest` whose run goes on after its limit, with the name of that limit.
const LIMITS: [(&str, &str); 13] = [
    ("asksForALogLevel", "log levels"),
    ("asksForItsModule", "named modules"),
    ("computes", "computing takes no time"),
    ("hashesArrays", "identity hashes"),
    ("listensWithIpv6", "IPv6"),
    ("looksUpAHost", "real network"),
    ("losesASoftReference", "garbage collection"),
    ("measuresCpuTime", "counters of the JVM"),
    ("printsArrays", "identity hashes"),
    ("protectsAFile", "file permissions"),
    ("readsAPipeAtOnce", "loopback takes a millisecond"),
    ("readsOutsideTheProject", "files outside the project"),
    ("stopsAThread", "JDK 25"),
];
