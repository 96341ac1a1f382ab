//! The build script: puts the scenarios, the sources of other cores and the commit into the program, so that it works without
//! a checkout.
//!
//! `campaign::library`, `foreign::built_in` and `campaign::build` read its output. Markdown pages are no part of
//! the program: they count neither for its digest nor for the `+` after its commit.
#![expect(clippy::disallowed_methods, reason = "a build script works on files")]

use std::env;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[path = "digest.rs"]
#[expect(dead_code, reason = "the script needs only a part of it")]
mod digest;

use digest::Digest;

fn main() {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the package's folder"));
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo names a folder for what is made"));
    let is_scenario =
        |path: &Path| path.extension().is_some_and(|extension| extension == "json") && !path.ends_with("schema.json");
    fs::write(out.join("scenarios.rs"), included(&root.join("scenarios"), is_scenario))
        .expect("the folder can be written");
    // Beside the module's own files there is a folder for each core.
    let foreign = root.join("src/foreign");
    let is_of_core = |path: &Path| path.parent() != Some(&foreign) && !path.starts_with(foreign.join("kafka_build"));
    fs::write(out.join("cores.rs"), included(&foreign, is_of_core)).expect("the folder can be written");
    // A change of any of these decides whether the commit gets a `+`, so it must run this script again.
    INPUTS.iter().for_each(|path| watch(&root, Path::new(path)));
    println!("cargo::rustc-env=KRAFTBED_COMMIT={}", commit(&root).unwrap_or_default());
    println!("cargo::rustc-env=KRAFTBED_SOURCES={}", sources(&root));
}

/// Makes cargo run this script, and so compile the crate, after a change at or below this path.
fn watch(root: &Path, path: &Path) {
    if !FOLDERS_OF_PAGES.iter().any(|folder| path == Path::new(folder)) {
        return println!("cargo::rerun-if-changed={}", path.display());
    }
    let entries = fs::read_dir(root.join(path)).expect("the package has this folder");
    let names = entries.map(|entry| PathBuf::from(entry.expect("the folder can be read").file_name()));
    names.filter(|name| !is_left_out(name)).for_each(|name| watch(root, &path.join(name)));
    // A module may be declared before its file is written. While a watched file is missing, the script always runs.
    let index = ["lib.rs", "mod.rs"].map(|file| fs::read_to_string(root.join(path).join(file)).unwrap_or_default());
    let lines = Vec::from_iter([""].into_iter().chain(index.iter().flat_map(|text| text.lines())));
    let in_usual_place = lines.windows(2).filter(|pair| !pair[0].starts_with("#[path")).map(|pair| pair[1]);
    for module in in_usual_place.filter_map(|line| line.strip_suffix(';')?.split_once("mod ")).map(|(_, name)| name) {
        if !module.contains(' ') && !root.join(path).join(module).join("mod.rs").exists() {
            watch(root, &path.join(module).with_extension("rs"));
        }
    }
}

/// Whether this is a page, a hidden file or a build folder. The program writes the texts of tickets, so they are no pages.
fn is_left_out(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_ticket = path.parent().is_some_and(|folder| folder.ends_with("defects/tickets"));
    (name.ends_with(".md") && !is_ticket) || name.starts_with('.') || name == "target"
}

/// A digest of everything that decides what the program does: its sources, its libraries, the compiler and the target.
fn sources(root: &Path) -> u64 {
    let compiler = env::var_os("RUSTC").and_then(|rustc| Command::new(rustc).arg("--version").output().ok());
    let mut digest = Digest::new();
    digest.bytes(&compiler.map(|output| output.stdout).unwrap_or_default());
    digest.bytes(env::var("TARGET").unwrap_or_default().as_bytes());
    digest.bytes(&fs::read(root.join("Cargo.lock")).unwrap_or_default());
    for folder in ["src", "scenarios"] {
        for (name, path) in files_below(&root.join(folder)) {
            digest.bytes(name.as_bytes());
            digest.word(Digest::of(&fs::read(path).expect("the package's files can be read")));
        }
    }
    digest.value()
}

/// A Rust expression: path and text of the wanted files below a folder.
fn included(folder: &Path, is_wanted: impl Fn(&Path) -> bool) -> String {
    let mut text = String::from("&[\n");
    for (name, path) in files_below(folder).iter().filter(|(_, path)| is_wanted(path)) {
        writeln!(text, "    ({name:?}, include_str!({path:?})),").expect("text can be written");
    }
    text + "]\n"
}

/// The files below a folder, sorted by path, each with its path from that folder.
fn files_below(folder: &Path) -> Vec<(String, PathBuf)> {
    let mut files = Vec::new();
    let mut folders = vec![folder.to_owned()];
    while let Some(next) = folders.pop() {
        for entry in fs::read_dir(&next).expect("the package has this folder") {
            let path = entry.expect("the folder can be read").path();
            match path.is_dir() {
                _ if is_left_out(&path) => {}
                true => folders.push(path),
                false => files.push(path),
            }
        }
    }
    files.sort();
    let name = |path: &PathBuf| {
        let below = path.strip_prefix(folder).expect("found below the folder");
        below.iter().map(|part| part.to_string_lossy()).collect::<Vec<_>>().join("/")
    };
    files.into_iter().map(|path| (name(&path), path)).collect()
}

/// The commit that is built, with a `+` if files differ from it: from the checkout, or from the file that `cargo
/// package` adds.
fn commit(root: &Path) -> Option<String> {
    if let Ok(record) = fs::read_to_string(root.join(".cargo_vcs_info.json")) {
        // A checkout has no such file, so it is built anew, even where the packaged crate was built before.
        println!("cargo::rerun-if-changed=.cargo_vcs_info.json");
        let (_, after) = record.split_once("\"sha1\"")?;
        let mark = if record.contains("\"dirty\": true") { "+" } else { "" };
        return Some(format!("{}{mark}", after.split('"').nth(1)?));
    }
    // Without a `.git` here, git would name the commit of a repository around this folder.
    if !root.join(".git").exists() {
        return None;
    }
    println!("cargo::rerun-if-changed={}", git(root, &["rev-parse", "--git-path", "logs/HEAD"])?);
    let changed = git(root, &[&["status", "--porcelain", "--"], &INPUTS[..], &[":!*.md"]].concat())?;
    let mark = if changed.is_empty() { "" } else { "+" };
    Some(format!("{}{mark}", git(root, &["rev-parse", "HEAD"])?))
}

fn git(root: &Path, arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").arg("-C").arg(root).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// The files and folders that the program is built from.
const INPUTS: [&str; 4] = ["Cargo.toml", "Cargo.lock", "scenarios", "src"];

/// Cargo watches a folder only with all that is in it, so here the script names each entry but the pages. A new entry
/// directly in such a folder counts from the next change of a watched file, or from the next commit.
const FOLDERS_OF_PAGES: [&str; 10] = [
    "scenarios",
    "src",
    "src/compat",
    "src/foreign",
    "src/foreign/go-kit",
    "src/foreign/hashicorp",
    "src/foreign/kafka",
    "src/foreign/openraft",
    "src/foreign/tokio-kit",
    "src/server",
];
