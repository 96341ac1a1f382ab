//! `core source`, `--core-patch`, `kafka:PATH` and `--coverage`, with the real JDK.

use std::fs;
use std::process::Command;

use crate::KAFKA;
use crate::support::coverage::{column, measure};
use crate::support::patches::{make_checkout, patch};
use crate::support::program::{call_line, folder};

#[test]
fn a_mistake_in_one_line_of_the_raft_client_is_caught() {
    let folder = folder("one-line");
    patch(&folder, "KafkaRaftClient", ("Math.min(endOffset()", "Math.max(endOffset()"));
    let (code, printed) = call_line(&folder, "sweep --core kafka:4.3.1 --core-patch my-patch --seeds 20");
    assert_eq!(code, 1, "{printed}");
    assert!(printed.contains("\nFAILED committed_is_durable_on_majority: "), "{printed}");
    assert!(printed.contains(" --core-patch my-patch --core-build 'kafka 4.3.1 with patch "), "{printed}");
}

/// Gradle's classes of `clients` lack the libraries that are shaded into its jar, and a checkout binds SLF4J to Log4j.
#[test]
fn classes_without_shaded_libraries_and_a_logging_backend_change_no_run() {
    let folder = folder("classes");
    make_checkout(&folder.join("kafka"), "kafka");
    let script = "mvn -q org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
            -Dartifact=org.apache.logging.log4j:log4j-slf4j-impl:2.25.4 -DoutputDirectory=core/build/dependant-libs-2.13.18
        mkdir -p clients/build/classes/java/main
        cd clients/build/classes/java/main
        jar xf ../../../libs/*.jar
        rm -r org/apache/kafka/shaded ../../../libs";
    let made = Command::new("sh").args(["-ec", script]).current_dir(folder.join("kafka")).output().expect("a shell");
    assert!(made.status.success(), "{made:?}");
    let [of_maven, of_checkout] = [KAFKA, "kafka:kafka"].map(|core| {
        let (code, printed) = call_line(&folder, &format!("run light --seed 1 --core {core}"));
        assert!(code == 0 && !printed.contains("SLF4J:"), "{printed}");
        printed.lines().find(|line| line.contains(" digest ")).expect("a verdict").to_owned()
    });
    assert_eq!(of_maven, of_checkout);
}

#[test]
fn a_build_that_the_adapter_does_not_fit_is_bad_input() {
    let folder = folder("misfit");
    make_checkout(&folder.join("kafka"), "kafka");
    let sweep = "sweep light --core kafka:kafka --core-patch my-patch --jobs 1";
    let create = "Files.createTempFile(\"a\", \"b\"); try (final FileOutputStream";
    for (class, change, expected) in [
        ("KafkaRaftClient", ("public void poll()", "public void pollOnce()"), "KafkaRaftClient.poll()"),
        (
            "FileQuorumStateStore",
            ("try (final FileOutputStream", create),
            "it calls java.nio.file.Files.createTempFile",
        ),
    ] {
        patch(&folder, class, change);
        let (code, printed) = call_line(&folder, sweep);
        assert_eq!((code, printed.matches("the adapter does not fit").count()), (2, 1), "{printed}");
        assert!(printed.contains(expected) && !printed.contains("no findings are known"), "{printed}");
    }
}

#[test]
fn the_changed_line_of_a_patch_that_no_run_reached_is_named() {
    let (folder, method) = (folder("coverage-patch"), "public int epoch() {");
    patch(&folder, "QuorumState", (method, &format!("{method}\nif (state.epoch() < -7)\nreturn -7;")));
    let source = fs::read_to_string(folder.join("my-patch/QuorumState.java")).expect("the patch");
    let line = 1 + source.lines().position(|line| line == "return -7;").expect("the change");
    let (code, told) =
        call_line(&folder, &format!("sweep check_calm --seeds 1 --core {KAFKA} --core-patch my-patch --coverage"));
    let expected =
        format!("my-patch/QuorumState.java: runs reached 1 of 2 changed lines\n    NEVER REACHED: line {line}\n");
    assert!(code == 0 && told.contains(&expected), "{told}");
}

#[test]
fn classes_that_the_adapter_rewrites_are_measured_too() {
    let coverage = measure(&folder("coverage-kafka"), KAFKA);
    assert!(column(&coverage["files"], "file").iter().any(|file| file.ends_with("/KafkaRaftLog.java")));
    assert!(!column(&coverage["never_entered"], "name").contains(&"KafkaRaftLog.appendAsLeader"));
}
