//! The long comparison of the JVM kit with a plain JVM, sweeps of its example, and libraries in the kit.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::json;

use crate::ROOT;
use crate::support::debugger::follow_same_run;
use crate::support::jvm_probe::{Probe, equals_a_plain_jvm, printed};
use crate::support::program::{self, call, folder, shell, succeed};
use crate::support::projects::{
    copy_passes_the_check, maven_test, new_java_server, project_test_sweeps, unpack_release,
};

/// A trace keeps 100,000 log lines, and a sequence has about 340.
#[test]
fn many_sequences_behave_as_in_a_plain_jvm_under_several_schedules() {
    equals_a_plain_jvm("jvm many sequences", 250, 5);
}

#[test]
fn a_new_java_server_passes_the_check_and_its_test_is_like_that_of_the_other_kits() {
    let example = copy_passes_the_check("--kit", "java-server").join("my raft/server");
    let (has_passed, told) = maven_test(&example, 300);
    assert!(has_passed, "{told}");
    project_test_sweeps(&example, &["mvn", "--batch-mode", "--quiet", "test"]);
}

#[test]
fn the_workload_of_the_java_server_finds_a_split_write() {
    let example = new_java_server("java-server with a split write");
    let file = example.join("src/main/java/example/Replica.java");
    let source = fs::read_to_string(&file).expect("the server");
    assert!(source.contains("append(entries);"));
    fs::write(file, source.replace("append(entries);", "entries.forEach(entry -> append(List.of(entry)));"))
        .expect("a file");
    let (has_passed, told) = maven_test(&example, 100);
    assert!(!has_passed && told.contains("\"both keys of a pair have one value\" is broken"), "{told}");
}

#[test]
fn an_error_in_the_description_of_a_message_leaves_the_run_unchanged() {
    let example = new_java_server("java-server with a broken describer");
    let describer = r#".describe(isClient -> bytes -> { throw new AssertionError("odd bytes"); })"#;
    shell(&example, &format!("sed -i 's/[.]serve(/{describer}&/' src/main/java/example/Adapter.java"));
    shell(&example, "mvn --batch-mode --quiet process-classes");
    let run = "run server_restarts --seed 1 --core target/kraftbed/core";
    let [plain, traced] = ["", " --trace"].map(|flag| program::printed(&example, &format!("{run}{flag}"), 0));
    assert!(traced.contains("a connection cannot be made: java.lang.AssertionError: odd bytes"));
    let digest = |told: &str| told.rsplit_once("digest ").expect("a digest").1[..16].to_owned();
    assert_eq!(digest(&plain), digest(&traced));
}

#[test]
fn a_debugger_steps_in_a_java_server_whose_nodes_are_killed_in_the_same_run() {
    let example = new_java_server("java-server under a debugger");
    shell(&example, "mvn --batch-mode --quiet process-classes");
    let run = "run server_restarts --seed 1 --core target/kraftbed/core";
    let lines = follow_same_run(&example, run, &["in example.Adapter put", "into", "out", "over"]);
    assert!(lines[1].contains(" <init>:") && lines[2..].iter().all(|line| line.contains(" put:")), "{lines:#?}");
}

#[test]
fn a_released_project_passes_with_its_own_copy_of_the_kit() {
    let folder = folder("released jvm kit");
    unpack_release(&folder, "71d7556f", &["src/kits/jvm-kit", "src/kits/java-server-example"]);
    let (has_passed, told) = maven_test(&folder.join("src/kits/java-server-example"), 3);
    assert!(has_passed && told.contains("3 passed, 0 failed"), "{told}");
}

#[test]
fn a_new_java_server_builds_and_sweeps_with_gradle() {
    let gradle = succeed(&mut Command::new(format!("{ROOT}/.ci/gradle")));
    project_test_sweeps(&new_java_server("java-server with gradle"), &[gradle.trim_end(), "--no-daemon", "test"]);
}

#[test]
fn libraries_with_threads_and_native_code_run_on_each_node_and_replay() {
    let libraries = [
        "io.netty:netty-transport:4.1.118.Final",
        "ch.qos.logback:logback-classic:1.5.18",
        "com.github.luben:zstd-jni:1.5.6-10",
        "org.jetbrains.kotlinx:kotlinx-coroutines-core-jvm:1.10.2",
        "org.scala-lang:scala-library:2.13.16",
    ];
    let (server, probe) = (server_of("jvm_libraries", &libraries), Probe::new("jvm libraries", 2, json!([])));
    fs::copy(probe.folder.join("probe.json"), server.join("probe.json")).expect("a scenario");
    let run = |core| call(&server, &["run", "probe.json", "--seed", "1", "--trace", "--core", core]);
    let (code, told) = run("target/kraftbed/core");
    assert!(code == 3 && told.contains("a simulated node cannot load"), "{told}");
    let core = "target/kraftbed/core -Dpreload=true";
    let (code, told) = run(core);
    let mut lines = printed(&told);
    lines.sort_unstable();
    let expected = ["kotlin.Unit", "logback 1.5.18", "netty 42", "scala", "zstd 99"].map(|line| [line; 2]);
    assert_eq!((code, lines), (0, expected.concat()), "{told}");
    let (code, told) = call(&server, &["core", "check", core]);
    assert_eq!(code, 0, "{told}");
}

#[test]
fn apache_ratis_over_grpc_passes_the_check() {
    let libraries = [
        "org.apache.ratis:ratis-server:3.3.0",
        "org.apache.ratis:ratis-grpc:3.3.0",
        "org.apache.ratis:ratis-metrics-default:3.3.0",
        "org.slf4j:slf4j-simple:2.0.17",
    ];
    let (code, told) = call(&server_of("ratis", &libraries), &["core", "check", "target/kraftbed/core"]);
    assert_eq!(code, 0, "{told}");
}

/// A new project, built with the sources of this folder in place of the example, and with these libraries.
fn server_of(sources: &str, libraries: &[&str]) -> PathBuf {
    let server = new_java_server(&format!("java-server with {sources}"));
    let dependency = |library: &&str| {
        let parts = ["groupId", "artifactId", "version"].into_iter().zip(library.split(':'));
        format!(
            "<dependency>{}</dependency>",
            String::from_iter(parts.map(|(tag, text)| format!("<{tag}>{text}</{tag}>")))
        )
    };
    let added = format!("<dependencies>{}", String::from_iter(libraries.iter().map(dependency)));
    let pom = fs::read_to_string(server.join("pom.xml")).expect("a POM");
    fs::write(server.join("pom.xml"), pom.replace("<dependencies>", &added)).expect("a file");
    shell(&server, &format!("rm -r src/main/java && cp -R '{ROOT}/tests/cores/{sources}' src/main/java"));
    shell(&server, "mvn --batch-mode --quiet process-classes");
    server
}
