//! Rules for the source: which module uses which, what the deterministic zone may not name, how a file is built, and which
//! names must also stand elsewhere.
//!
//! The rules read lines, not syntax, because rustfmt decides where lines begin. Each rule has tests that break it. The message
//! names the file, the line and the rule.

#[path = "tidy/allowances.rs"]
mod allowances;
#[path = "tidy/circles.rs"]
mod circles;
#[path = "tidy/coverage.rs"]
mod coverage;
#[path = "tidy/data.rs"]
mod data;
#[path = "tidy/determinism.rs"]
mod determinism;
#[path = "tidy/imports.rs"]
mod imports;
#[path = "tidy/java.rs"]
mod java;
#[path = "tidy/sentences.rs"]
mod sentences;
#[path = "tidy/shape.rs"]
mod shape;
#[path = "tidy/simulator.rs"]
mod simulator;
#[path = "tidy/source.rs"]
mod source;

use std::process::Command;
use std::sync::LazyLock;

use source::{Breach, Source, files, obeyed, sources};

const MANIFEST: &str = include_str!("../Cargo.toml");
const IGNORED: &str = include_str!("../.gitignore");

/// The crate, read once.
static CRATE: LazyLock<Vec<Source>> = LazyLock::new(|| {
    sources("src").into_iter().filter(|source| !ADAPTERS.iter().any(|it| source.path.starts_with(it))).collect()
});

/// Its tests, these ones included, and the adapters in Rust.
static TESTS: LazyLock<Vec<Source>> =
    LazyLock::new(|| sources("tests").into_iter().chain(ADAPTERS.into_iter().flat_map(sources)).collect());

/// Crates of their own.
const ADAPTERS: [&str; 4] = ["src/cores/raft-rs", "src/cores/openraft", "src/kits/tokio-kit", "src/kits/tokio-example"];

fn source(path: &str) -> &'static Source {
    let found = CRATE.iter().find(|source| source.path == path);
    found.unwrap_or_else(|| panic!("{path} has moved: tell tests/tidy.rs"))
}

/// A law that binds the crate and its tests alike.
#[track_caller]
fn obeyed_everywhere(law: fn(&[Source]) -> Vec<Breach>) {
    obeyed(law(&CRATE).into_iter().chain(law(&TESTS)).collect());
}

#[test]
fn import_circles_are_small() {
    obeyed(circles::are_small(&CRATE));
}

#[test]
fn modules_depend_only_on_the_rows_above() {
    obeyed(imports::modules(&CRATE));
}

#[test]
fn packages_in_java_are_layers() {
    obeyed(java::packages_are_layers(&files("src", "java")));
}

#[test]
fn data_is_not_compiled_in() {
    obeyed_everywhere(data::is_not_compiled_in);
}

#[test]
fn pages_have_no_unchecked_seed() {
    obeyed(data::seeds_are_checked(&["scenarios", "sim-results", "src", "tests"].map(|it| files(it, "md")).concat()));
}

#[test]
fn the_simulator_has_parts() {
    obeyed(simulator::parts_stay_apart(&CRATE));
    obeyed(simulator::protocol_knows_no_part(&CRATE));
    obeyed(simulator::violations_are_raised_in_one_place(&CRATE));
    obeyed(simulator::monitor_is_closed(&CRATE));
    obeyed(simulator::world_stays_small(&CRATE));
    obeyed(simulator::faults_take_effect_in_one_place(&CRATE));
}

#[test]
fn dependencies_stay_where_they_belong() {
    obeyed(imports::crates(&CRATE, MANIFEST));
}

#[test]
fn imports_across_modules_are_absolute() {
    obeyed(imports::plain_imports(&CRATE));
}

#[test]
fn the_deterministic_zone_names_no_clock_thread_or_file() {
    obeyed(determinism::zone(&CRATE));
}

#[test]
fn order_is_never_an_accident() {
    obeyed(determinism::order(&CRATE));
}

#[test]
fn files_are_short() {
    obeyed_everywhere(shape::file_lengths);
}

/// A page is code as well, and embedded as it is.
#[test]
fn pages_are_short() {
    for (folder, extension) in ["src/report/page", "src/report/index/page"]
        .iter()
        .flat_map(|folder| ["js", "css", "html"].map(|of| (folder, of)))
    {
        let sources = files(folder, extension);
        obeyed(shape::file_lengths(&sources.iter().map(|(path, text)| Source::new(path, text)).collect::<Vec<_>>()));
    }
}

#[test]
fn functions_are_short() {
    obeyed_everywhere(shape::function_lengths);
}

#[test]
fn files_say_what_they_are() {
    obeyed_everywhere(shape::told_at_the_top);
}

#[test]
fn types_and_functions_have_docs() {
    obeyed(shape::types_and_functions_have_docs(&CRATE));
}

#[test]
fn nothing_is_left_for_later() {
    obeyed_everywhere(shape::no_leftovers);
}

#[test]
fn judges_are_judged() {
    obeyed(shape::judges_are_judged(&CRATE));
}

#[test]
fn properties_do_not_ask_for_the_kind_of_core() {
    obeyed(allowances::properties_ask_the_table(&CRATE));
}

#[test]
fn every_allowance_is_tested() {
    obeyed(allowances::rows_are_tested(source("src/check/allowances.rs"), &CRATE));
}

#[test]
fn reports_parse_no_sentences() {
    obeyed(sentences::readers_use_typed_events(&CRATE));
    obeyed(sentences::only_the_decoder_reads_old_traces(&CRATE));
    obeyed(sentences::scripts_parse_no_text(&files("src/report/page", "js")));
}

#[test]
fn every_note_is_shown() {
    obeyed(coverage::notes_are_shown(source("src/raft/note.rs"), &files("tests/golden", "")));
}

#[test]
fn every_plant_is_planted() {
    obeyed(coverage::plants_are_planted(source("src/plant.rs"), &files("scenarios", "json")));
}

#[test]
fn scenarios_say_why() {
    obeyed(coverage::scenarios_say_why(&files("scenarios", "json")));
}

#[test]
fn scripts_say_why() {
    obeyed(coverage::scripts_say_why(&files("tests/golden", "")));
}

#[test]
fn the_root_is_small() {
    // Not what lies there: commands on the pages write their results into the folder in which they are called.
    let listed = Command::new("git")
        .args(["-c", "safe.directory=*", "-C", env!("CARGO_MANIFEST_DIR"), "ls-files", "-z"])
        .output();
    let listed = listed.expect("git starts");
    assert!(listed.status.success(), "{}", String::from_utf8_lossy(&listed.stderr));
    let listed = String::from_utf8(listed.stdout).expect("names in UTF-8");
    let mut names: Vec<String> =
        listed.split_terminator('\0').map(|path| path.split('/').next().unwrap_or_default().to_owned()).collect();
    names.dedup();
    obeyed(coverage::root_is_small(&names, IGNORED));
}
