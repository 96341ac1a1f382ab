//! The build script: puts the scenarios, the sources of other cores and the commit into the program, so that it works without
//! a checkout.
//!
//! `campaign::library`, `foreign::built_in` and `campaign::store::build` read its output. Markdown pages are no part of
//! the program: they count neither for its digest nor for the `+` after its commit.
//!
//! A commit compiles only release builds again, so that an installed program names it. A new file beside a page is
//! built in at the next change of another file.
#![expect(clippy::disallowed_methods, reason = "a build script works on files")]

use std::env;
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
    let write = |file: &str, text: String| fs::write(out.join(file), text).expect("the folder can be written");
    write("scenarios.rs", included(&root, &["scenarios"], is_scenario));
    write("cores.rs", included(&root, &["src/cores", "src/kits"], |_| true));
    // The paths are absolute, so cargo also runs the script when this `target` folder has served another copy of the source.
    for path in INPUTS.iter().flat_map(|input| watched(root.join(input))) {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    println!("cargo::rustc-env=KRAFTBED_COMMIT={}", commit(&root).unwrap_or_default());
    println!("cargo::rustc-env=KRAFTBED_SOURCES={}", sources(&root));
}

/// The paths that cover the program's files at or below this one.
///
/// Cargo watches a folder only with all that is in it, so a folder with a page is replaced by its other entries. A new entry
/// directly in such a folder counts from the next change of a watched file.
fn watched(path: PathBuf) -> Vec<PathBuf> {
    let entries = Vec::from_iter(fs::read_dir(&path).into_iter().flatten().flatten().map(|entry| entry.path()));
    let below = Vec::from_iter(entries.iter().filter(|entry| !is_left_out(entry)).cloned().flat_map(watched));
    if below == entries { vec![path] } else { below }
}

/// Whether this is a page, a hidden file, a build folder or a link to a folder. The program writes the texts of tickets, so
/// they are no pages.
fn is_left_out(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let is_ticket = path.parent().is_some_and(|folder| folder.ends_with("defects/tickets"));
    (name.ends_with(".md") && !is_ticket)
        || name.starts_with('.')
        || name == "target"
        || (path.is_symlink() && path.is_dir())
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

/// A Rust expression: path and text of the wanted files below these folders.
fn included(root: &Path, folders: &[&str], is_wanted: impl Fn(&Path) -> bool) -> String {
    let mut text = String::from("&[\n");
    for folder in folders {
        for (name, _) in files_below(&root.join(folder)).iter().filter(|(_, path)| is_wanted(path)) {
            let path = format!("/{folder}/{name}");
            text += &format!("    ({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?}))),\n");
        }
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
        println!("cargo::rerun-if-changed=.cargo_vcs_info.json");
        let (_, after) = record.split_once("\"sha1\"")?;
        let mark = if record.contains("\"dirty\": true") { "+" } else { "" };
        return Some(format!("{}{mark}", after.split('"').nth(1)?));
    }
    // Without a `.git` here, git would name the commit of a repository around this folder.
    if !root.join(".git").exists() {
        return None;
    }
    // A commit changes no source, so a build for development goes on to name the commit that it was compiled at.
    if env::var_os("PROFILE").is_some_and(|profile| profile == "release") {
        println!("cargo::rerun-if-changed={}", git(root, &["rev-parse", "--git-path", "logs/HEAD"])?);
    }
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
