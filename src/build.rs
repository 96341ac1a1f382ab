//! The build script: puts the bundle (the scenarios, kits and adapters), the manual and the commit into the program, so
//! that it works without a checkout.
//!
//! `embedded` and `campaign::store::build` read its output. The manual's pages count neither for the program's digest
//! nor for the `+` after its commit.
//!
//! A commit, or an edit of the bundle or of a page, compiles only release builds again, so that an installed program has that
//! commit and those files. A development build reads the bundle and the pages from its checkout.
#![expect(clippy::disallowed_methods, reason = "a build script works on files")]

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[path = "embedded/checkout.rs"]
mod checkout;
#[path = "digest.rs"]
#[expect(dead_code, reason = "the script needs only a part of it")]
mod digest;
#[path = "embedded/topics.rs"]
mod topics;

use digest::Digest;
use walkdir::{DirEntry, WalkDir};

fn main() {
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the package's folder"));
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo names a folder for what is made"));
    // With `include_str!`, the compiler itself would watch each file.
    let bundle = checkout::bundle(&root).unwrap_or_else(|why| panic!("{why}"));
    fs::write(out.join("bundle.rs"), format!("&{bundle:?}")).expect("the folder can be written");
    embed_pages(&root, &out);
    let folders = checkout::FOLDERS.map(|folder| root.join(folder));
    // Always set, because `cargo test` and `cargo run` pass the variable on to a build that they start.
    println!("cargo::rustc-env=KRAFTBED_DEVELOPED_IN={}", if is_release() { Path::new("") } else { &root }.display());
    // The paths are absolute, so cargo also runs the script when this `target` folder has served another copy of the source.
    for path in INPUTS.iter().flat_map(|input| watched(root.join(input), if is_release() { &[] } else { &folders })) {
        println!("cargo::rerun-if-changed={}", path.display());
    }
    println!("cargo::rustc-env=KRAFTBED_COMMIT={}", commit(&root).unwrap_or_default());
    println!("cargo::rustc-env=KRAFTBED_COMPILED={}", compiled(&root, &folders));
}

fn embed_pages(root: &Path, out: &Path) {
    let mut pages = Vec::new();
    for (_, page) in topics::TOPICS {
        let file = root.join(page);
        pages.push((page, checkout::read(&file).unwrap_or_else(|why| panic!("{why}"))));
        if is_release() {
            println!("cargo::rerun-if-changed={}", file.display());
        }
    }
    fs::write(out.join("pages.rs"), format!("&{pages:?}")).expect("the folder can be written");
}

fn is_release() -> bool {
    env::var_os("PROFILE").is_some_and(|profile| profile == "release")
}

/// The paths that cover the program's files at or below this one, without the `ignored` folders.
///
/// Cargo watches a folder only with all that is in it, so a folder with a page is replaced by its other entries. A new entry
/// directly in such a folder counts from the next change of a watched file.
fn watched(path: PathBuf, ignored: &[PathBuf]) -> Vec<PathBuf> {
    if ignored.contains(&path) {
        return Vec::new();
    }
    let entries =
        Vec::from_iter(WalkDir::new(&path).min_depth(1).max_depth(1).sort_by_file_name().into_iter().flatten());
    let own = entries.iter().filter(|entry| !checkout::is_left_out(entry));
    let below = Vec::from_iter(own.flat_map(|entry| watched(entry.path().to_owned(), ignored)));
    if below.iter().eq(entries.iter().map(DirEntry::path)) { vec![path] } else { below }
}

/// A digest of the program without its bundle: the other sources, the libraries, the compiler and the target.
fn compiled(root: &Path, bundle_folders: &[PathBuf]) -> u64 {
    let compiler = env::var_os("RUSTC").and_then(|rustc| Command::new(rustc).arg("--version").output().ok());
    let mut digest = Digest::new();
    digest.bytes(&compiler.map(|output| output.stdout).unwrap_or_default());
    digest.bytes(env::var("TARGET").unwrap_or_default().as_bytes());
    digest.bytes(&fs::read(root.join("Cargo.lock")).unwrap_or_default());
    let sources = checkout::files_below(&root.join("src")).expect("the package's folders can be read");
    for path in sources.iter().filter(|path| !bundle_folders.iter().any(|folder| path.starts_with(folder))) {
        digest.bytes(path.strip_prefix(root).expect("found below the root").as_os_str().as_encoded_bytes());
        digest.word(Digest::of(&fs::read(path).expect("the package's files can be read")));
    }
    digest.value()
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
    if is_release() {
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
