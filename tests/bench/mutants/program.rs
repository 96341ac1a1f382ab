//! The program with mistakes: a copy of the source in `target/mutants`, changed by `mutate`, and built once for all mistakes.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A build of kraftbed in which `KRAFTBED_MISTAKE` switches a mistake on.
pub struct Program {
    /// The root of the copy.
    pub folder: PathBuf,
    pub mistakes: Vec<Mistake>,
}

/// A line of `mutate`.
pub struct Mistake {
    pub number: usize,
    pub class: String,
    /// File and line: `src/raft/role/leader.rs:7`.
    pub place: String,
    pub code: String,
}

impl Program {
    /// Builds the program from the checkout at `root`. That takes minutes, unless the source is that of the last build.
    pub fn build(root: &Path) -> Program {
        let [tool, draft, folder] = ["mutate", "draft", "kraftbed"].map(|name| root.join("target/mutants").join(name));
        copy_all(&root.join("tests/bench/mutate/src"), &tool.join("src"));
        copy_all(&root.join("tests/bench/mutate/manifest.toml"), &tool.join("Cargo.toml"));
        cargo(&tool, &["build"]);
        copy_source(root, &draft);
        let mistakes = mutate(&tool.join("target/debug/mutate"), &draft);
        for part in PARTS {
            copy_all(&draft.join(part), &folder.join(part));
        }
        eprintln!("{} mistakes; the program with all of them is built, which may take minutes", mistakes.len());
        cargo(&folder, &["build", "--release", "--bin", "kraftbed"]);
        Program { folder, mistakes }
    }

    pub fn path(&self) -> PathBuf {
        self.folder.join("target/release/kraftbed")
    }
}

impl Mistake {
    /// Whether it is in this line, file or folder.
    pub fn is_at(&self, place: &str) -> bool {
        let rest = self.place.strip_prefix(place.trim_end_matches('/'));
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '/']))
    }
}

/// Copies the source without its tests and benchmarks, and adds the switch.
fn copy_source(root: &Path, copy: &Path) {
    drop(fs::remove_dir_all(copy));
    for part in PARTS {
        copy_all(&root.join(part), &copy.join(part));
    }
    let manifest = fs::read_to_string(copy.join("Cargo.toml")).expect("a manifest");
    let (program, rest) = manifest.split_once("\n[[test]]").expect("tests behind the program");
    let (_, libraries) = rest.split_once("\n[dependencies]").expect("libraries behind the tests");
    let manifest = format!("{program}\n[dependencies]{libraries}\n[workspace]\n");
    fs::write(copy.join("Cargo.toml"), manifest).expect("a manifest");
    copy_all(&root.join("tests/bench/mutate/switch.rs"), &copy.join("src/switch.rs"));
    let modules = fs::read_to_string(copy.join("src/lib.rs")).expect("a source file");
    fs::write(copy.join("src/lib.rs"), format!("#![allow(warnings)]\n{modules}mod switch;\n")).expect("a source file");
}

/// Puts the mistakes into the copy.
fn mutate(tool: &Path, copy: &Path) -> Vec<Mistake> {
    let mut files = Vec::new();
    FOLDERS.iter().for_each(|folder| list(&copy.join(folder), &mut files));
    let names = files.iter().filter_map(|file| file.strip_prefix(copy).ok()?.to_str());
    let names = names.filter(|name| !UNREACHED.iter().any(|part| name.contains(part)));
    let output = Command::new(tool).current_dir(copy).arg("1").args(names).output();
    let output = output.expect("the tool that puts mistakes in");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let read = |line: &str| {
        let [number, class, place, code] = line.split('\t').map(str::to_owned).collect::<Vec<_>>().try_into().ok()?;
        Some(Mistake { number: number.parse().ok()?, class, place, code })
    };
    String::from_utf8(output.stdout).expect("text").lines().filter_map(read).collect()
}

fn cargo(folder: &Path, arguments: &[&str]) {
    let mut command = Command::new("cargo");
    command.args(arguments).args(["--quiet", "--target-dir", "target"]).envs(QUICK).current_dir(folder);
    let status = command.status();
    assert!(status.is_ok_and(|status| status.success()), "cargo {} in {}", arguments.join(" "), folder.display());
}

/// Leaves equal files alone, so that cargo does not build them again.
fn copy_all(from: &Path, to: &Path) {
    if from.is_dir() {
        for entry in fs::read_dir(from).expect("a folder").map(|entry| entry.expect("an entry")) {
            copy_all(&entry.path(), &to.join(entry.file_name()));
        }
    } else if fs::read(from).ok() != fs::read(to).ok() {
        fs::create_dir_all(to.parent().expect("a folder")).expect("a folder");
        fs::copy(from, to).expect("a copy");
    }
}

fn list(folder: &Path, out: &mut Vec<PathBuf>) {
    let mut paths: Vec<PathBuf> = fs::read_dir(folder).expect("a folder").flatten().map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        match path.is_dir() {
            true => list(&path, out),
            false => out.extend((path.extension().is_some_and(|kind| kind == "rs")).then_some(path)),
        }
    }
}

/// The parts of the checkout that a build needs.
const PARTS: [&str; 5] = ["src", "scenarios", "Cargo.toml", "Cargo.lock", "README.md"];

/// The code that is judged.
const FOLDERS: [&str; 4] = ["src/raft", "src/log", "src/node", "src/record"];

/// Files of these folders that no simulated node uses, and the checks of the code itself.
const UNREACHED: [&str; 7] = ["dump", "settings", "properties", "metrics", "_tests", "gateway", "invariants"];

/// The program need not be as fast as a published one.
const QUICK: [(&str, &str); 2] = [("CARGO_PROFILE_RELEASE_LTO", "off"), ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")];
