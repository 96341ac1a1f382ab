//! The long comparison of the JVM kit with a plain JVM, and sweeps of its example.

use std::fs;

use crate::support::jvm_probe::equals_a_plain_jvm;
use crate::support::program::folder;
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
fn a_released_project_passes_with_its_own_copy_of_the_kit() {
    let folder = folder("released jvm kit");
    unpack_release(&folder, "71d7556f", &["src/kits/jvm-kit", "src/kits/java-server-example"]);
    let (has_passed, told) = maven_test(&folder.join("src/kits/java-server-example"), 3);
    assert!(has_passed && told.contains("3 passed, 0 failed"), "{told}");
}
