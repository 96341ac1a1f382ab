//! The edits after which cargo compiles the crate again. A tiny package has the real build script and the real pages.
#![expect(clippy::disallowed_methods, reason = "a package is files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::folder;
use crate::program::{Answer, ROOT};

struct Package(PathBuf);

impl Package {
    fn new(pages: &[&str]) -> Package {
        let package = Package(folder::of_this_run().join("rebuilt"));
        let _ = fs::remove_dir_all(&package.0);
        for file in ["src/build.rs", "src/digest.rs"].iter().chain(pages) {
            package.add(file, &fs::read_to_string(Path::new(ROOT).join(file)).expect("the checkout has it"));
        }
        let manifest = "[package]\nname = 'tiny'\nedition = '2024'\nbuild = 'src/build.rs'\n[workspace]\n";
        package.add("Cargo.toml", manifest);
        package
            .add("src/main.rs", r#"fn main() { print!("{} {}", env!("KRAFTBED_COMMIT"), env!("KRAFTBED_SOURCES")) }"#);
        package.add("src/server/mod.rs", "#[path = \"../digest.rs\"]\nmod elsewhere;\n");
        for file in ["src/cores/kafka/pom.xml", "src/cores/kafka/java/A.java"] {
            package.add(file, "");
        }
        package.add("src/cores/etcd/a.go", "");
        package.add("scenarios/a.json", "");
        package.add("scenarios/clocks/a.json", "");
        call(&package.0, env!("CARGO"), &["generate-lockfile", "--offline"]);
        call(&package.0, "git", &["init"]);
        call(&package.0, "git", &["add", "."]);
        call(&package.0, "git", &["-c", "user.name=a", "-c", "user.email=a@b", "commit", "--no-gpg-sign", "-m", "a"]);
        package
    }

    /// Appends to a file, which may be new.
    fn add(&self, file: &str, text: &str) {
        let file = self.0.join(file);
        fs::create_dir_all(file.parent().expect("a folder")).expect("the folder can be made");
        fs::write(&file, fs::read_to_string(&file).unwrap_or_default() + text).expect("the folder can be written");
    }

    /// Whether cargo compiles anything, and the commit and the digest of the program.
    fn build(&self) -> (bool, String) {
        let answer = call(&self.0, env!("CARGO"), &["run", "--offline", "--target-dir", "target"]);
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
    let package = Package::new(&pages);
    let (_, mut program) = package.build();
    assert!(!program.contains('+'), "{program}");
    for page in pages {
        package.add(page, "More.\n");
        assert_eq!(package.build(), (false, program.clone()), "{page}");
    }
    for (file, text) in [
        ("scenarios/a.json", " "),
        ("scenarios/clocks/a.json", " "),
        ("scenarios/clocks/new.json", ""),
        ("src/cores/etcd/new.go", ""),
        ("src/cores/kafka/java/New.java", ""),
        ("src/cores/kafka/pom.xml", " "),
        ("src/server/mod.rs", "pub mod new;\n"),
        ("src/server/new.rs", ""),
    ] {
        package.add(file, text);
        let before = std::mem::replace(&mut program, package.build().1);
        assert!(program != before && program.contains('+'), "{file}: {program}");
    }
    // A new entry directly in `scenarios` counts from the next change, and is watched from then on.
    package.add("scenarios/new/a.json", "");
    assert_eq!(package.build(), (false, program.clone()));
    for file in ["scenarios/a.json", "scenarios/new/a.json"] {
        package.add(file, " ");
        let before = std::mem::replace(&mut program, package.build().1);
        assert_ne!(program, before, "{file}");
    }
    assert_eq!(package.build(), (false, program));
}
