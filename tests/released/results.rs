//! A result that a release has stored still opens. Never edit the files in the folder `results`.
//!
//! Commit 71d7556f wrote them for `run kafka_duplicates --seed 1 --core kafka-server --known none`. The nodes' files, the
//! log, and the files that follow from the others are left out. The `+` behind the commit stands for a change of
//! kraftbed's own node, which takes no part in this run.

use std::fs;
use std::path::Path;
use std::process::Command;

use kraftbed::campaign::Library;

#[test]
fn a_result_of_whole_kafka_gives_its_page_and_its_exports() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-results");
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    let written = |arguments: &[&str], name: &str| {
        let mut program = Command::new(env!("CARGO_BIN_EXE_kraftbed"));
        let output =
            program.args(arguments).args([KAFKA, "-o", name]).current_dir(&folder).output().expect("the program");
        assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        fs::read_to_string(folder.join(name)).expect(name)
    };
    let page = written(&["report"], "report.html");
    for words in ["topics_keep_promises", "value 8 was sent once", "value 8 is acknowledged at offset 18"] {
        assert!(page.contains(words), "the page lacks: {words}");
    }
    for format in ["perfetto", "shiviz"] {
        assert!(written(&["export", "--to", format], format).contains("numbers-0"), "{format} lacks the partition");
    }
}

#[test]
fn the_resolved_scenario_of_whole_kafka_is_a_scenario() {
    Library::built_in().find(&format!("{KAFKA}/scenario.json")).unwrap_or_else(|error| panic!("{error}"));
}

const KAFKA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/results/71d7556f");
