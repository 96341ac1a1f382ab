//! The edits after which cargo compiles the crate again. A tiny package has the real build script and the real pages.
#![expect(clippy::disallowed_methods, reason = "a package is files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::folder;
use crate::program::{Answer, ROOT};

const FILES: [&str; 5] =
    ["scenarios/a.json", "scenarios/clocks/a.json", "src/cores/kafka/pom.xml", "src/kits/a/a.go", "src/server/mod.rs"];

struct Package(PathBuf);

impl Package {
    /// The copies of one test share a `target` folder.
    fn new(test_and_copy: &str, pages: &[&str]) -> Package {
        let package = Package(folder::of_this_run().join("rebuilt").join(test_and_copy));
        let _ = fs::remove_dir_all(&package.0);
        for file in ["src/build.rs", "src/digest.rs"].iter().chain(pages) {
            package.add(file, &fs::read_to_string(Path::new(ROOT).join(file)).expect("the checkout has it"));
        }
        package.add("Cargo.toml", "[package]\nname = 'tiny'\nedition = '2024'\nbuild = 'src/build.rs'\n[workspace]\n");
        let values =
            r#"env!("KRAFTBED_COMMIT"), env!("KRAFTBED_SOURCES"), include!(concat!(env!("OUT_DIR"), "/cores.rs"))"#;
        package.add("src/main.rs", &format!("fn main() {{ print!(\"{{:?}}\", ({values})) }}"));
        for file in FILES {
            package.add(file, test_and_copy);
        }
        call(&package.0, env!("CARGO"), &["generate-lockfile", "--offline"]);
        call(&package.0, "git", &["init"]);
        package.commit();
        package
    }

    fn commit(&self) -> String {
        call(&self.0, "git", &["add", "."]);
        call(&self.0, "git", &["-c", "user.name=a", "-c", "user.email=a@b", "commit", "--no-gpg-sign", "-m", "a"]);
        call(&self.0, "git", &["rev-parse", "HEAD"]).stdout.trim().to_owned()
    }

    /// Appends to a file, which may be new.
    fn add(&self, file: &str, text: &str) {
        let file = self.0.join(file);
        fs::create_dir_all(file.parent().expect("a folder")).expect("the folder can be made");
        fs::write(&file, fs::read_to_string(&file).unwrap_or_default() + text).expect("the folder can be written");
    }

    /// Whether cargo compiles anything, and the commit, the digest and the embedded files of the program.
    fn build(&self, profile: &str) -> (bool, String) {
        let answer =
            call(&self.0, env!("CARGO"), &["run", "--offline", "--profile", profile, "--target-dir", "../target"]);
        (answer.stderr.contains("Compiling"), answer.stdout)
    }
}

fn call(folder: &Path, program: &str, words: &[&str]) -> Answer {
    let answer = Answer::of(Command::new(program).args(words).current_dir(folder).output().expect(program));
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    answer
}

#[test]
fn pages_are_no_part_of_the_program() {
    let pages =
        call(Path::new(ROOT), "git", &["ls-files", "src/*.md", "scenarios/*.md", ":!*/defects/tickets/*"]).stdout;
    let pages: Vec<&str> = pages.lines().collect();
    let package = Package::new("pages/copy", &pages);
    let (_, mut program) = package.build("dev");
    assert!(!program.contains('+'), "{program}");
    for page in pages {
        package.add(page, "More.\n");
        assert_eq!(package.build("dev"), (false, program.clone()), "{page}");
    }
    for file in FILES.into_iter().chain(["scenarios/clocks/new.json", "src/kits/a/new.go"]) {
        package.add(file, " ");
        let before = std::mem::replace(&mut program, package.build("dev").1);
        assert!(program != before && program.contains('+'), "{file}: {program}");
    }
    // A new entry directly in `scenarios` counts from the next change, and is watched from then on.
    package.add("scenarios/new/a.json", "");
    assert_eq!(package.build("dev"), (false, program.clone()));
    for file in ["scenarios/a.json", "scenarios/new/a.json"] {
        package.add(file, " ");
        let before = std::mem::replace(&mut program, package.build("dev").1);
        assert_ne!(program, before, "{file}");
    }
    assert_eq!(package.build("dev"), (false, program));
}

#[test]
fn a_commit_compiles_only_the_release_build() {
    let package = Package::new("commit/copy", &[]);
    package.add("scenarios/a.json", " ");
    let [(_, program), _] = ["dev", "release"].map(|profile| package.build(profile));
    let commit = package.commit();
    assert_eq!(package.build("dev"), (false, program));
    assert!(package.build("release").1.starts_with(&format!("({commit:?}")));
}

#[test]
fn a_target_folder_keeps_nothing_of_another_copy() {
    let [first, second] = ["copies/first", "copies/second"].map(|copy| Package::new(copy, &[]));
    assert!(first.build("dev").1.contains("copies/first"));
    assert!(second.build("dev").1.contains("copies/second"));
    fs::remove_dir_all(&second.0).expect("the folder can be written");
    assert!(first.build("dev").1.contains("copies/first"));
}
