//! The edits after which cargo compiles the crate again. A tiny package has the real build script, bundle and pages.
#![expect(clippy::disallowed_methods, reason = "a package is files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::folder;
use crate::program::{Answer, ROOT};

const BUNDLED: [&str; 5] = [
    "scenarios/a.json",
    "scenarios/clocks/a.json",
    "src/cores/kafka/pom.xml",
    "src/cores/kafka/defects/tickets/a.md",
    "src/kits/a/a.rs",
];

const COMPILED: &str = "src/server/mod.rs";

const REAL: [&str; 6] = [
    "src/build.rs",
    "src/embedded/checkout.rs",
    "src/embedded/in_use.rs",
    "src/embedded/mod.rs",
    "src/embedded/topics.rs",
    "src/digest.rs",
];

const MANIFEST: &str = "[package]
name = 'kraftbed'
edition = '2024'
build = 'src/build.rs'

[dependencies]
walkdir = { version = '3', default-features = false }

[build-dependencies]
walkdir = { version = '3', default-features = false }
";

const MAIN: &str = r#"mod embedded; mod digest;
fn main() {
    let files = Vec::from_iter(embedded::below("src").chain(embedded::below("scenarios")));
    print!("{:?}", (env!("KRAFTBED_COMMIT"), env!("KRAFTBED_COMPILED"), embedded::is_edited(), files));
    print!("\n{:?}", embedded::page("src/README.md").map(|page| page.ends_with("More.\n")));
}"#;

struct Package(PathBuf);

impl Package {
    /// The copies of one test share a `target` folder.
    fn new(test_and_copy: &str) -> Package {
        let package = Package(folder::of_this_run().join("rebuilt").join(test_and_copy));
        let _ = fs::remove_dir_all(&package.0);
        for file in REAL.into_iter().chain(pages().iter().map(String::as_str)) {
            package.add(file, &fs::read_to_string(Path::new(ROOT).join(file)).expect("the checkout has it"));
        }
        package.add("Cargo.toml", MANIFEST);
        package.add(".gitignore", "/target\n");
        package.add("src/main.rs", MAIN);
        for file in BUNDLED.into_iter().chain([COMPILED]) {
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

    /// Whether cargo compiles anything, and the commit, the digest and the bundle of the program.
    fn build(&self, profile: &str) -> (bool, String) {
        let answer =
            call(&self.0, env!("CARGO"), &["run", "--offline", "--profile", profile, "--target-dir", "../target"]);
        (answer.stderr.contains("Compiling"), answer.stdout)
    }
}

fn pages() -> Vec<String> {
    let listed = call(Path::new(ROOT), "git", &["ls-files", "*.md", ":!*/defects/tickets/*"]);
    listed.stdout.lines().map(str::to_owned).collect()
}

fn call(folder: &Path, program: &str, words: &[&str]) -> Answer {
    let mut command = Command::new(program);
    command.args(words).env_remove("KRAFTBED_CHECKOUT").current_dir(folder);
    let answer = Answer::of(command.output().expect(program));
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    answer
}

#[test]
fn an_edit_of_a_page_compiles_only_the_release_build_and_changes_no_digest() {
    let package = Package::new("pages/copy");
    let programs = ["dev", "release"].map(|profile| (profile, package.build(profile).1));
    for page in pages() {
        package.add(&page, "More.\n");
    }
    for (profile, program) in programs {
        assert!(!program.contains('+') && program.ends_with("Ok(false)"), "{program}");
        assert_eq!(package.build(profile), (profile == "release", program.replace("Ok(false)", "Ok(true)")));
    }
}

#[test]
fn an_edit_of_the_bundle_compiles_only_the_release_build() {
    let package = Package::new("bundle/copy");
    let [_, _] = ["dev", "release"].map(|profile| package.build(profile));
    for file in BUNDLED.into_iter().chain(["scenarios/clocks/new.json", "src/kits/a/new.go"]) {
        let edit = format!("an edit of {file}");
        package.add(file, &edit);
        let (is_compiled, program) = package.build("dev");
        assert!(!is_compiled && program.contains(&edit) && program.contains(", true, "), "{program}");
        let (is_compiled, program) = package.build("release");
        assert!(is_compiled && program.contains(&edit) && program.contains('+'), "{program}");
    }
    package.add(COMPILED, " ");
    let (is_compiled, program) = package.build("dev");
    assert!(is_compiled && program.contains('+') && program.contains(", false, "), "{program}");
}

#[test]
fn a_program_has_its_bundle_without_its_checkout() {
    let package = Package::new("gone/copy");
    let programs =
        [("dev", "debug"), ("release", "release")].map(|(profile, folder)| (folder, package.build(profile).1));
    fs::remove_dir_all(&package.0).expect("the folder can be written");
    let test = package.0.parent().expect("a folder");
    for (folder, program) in programs {
        assert_eq!(call(test, &format!("{}/target/{folder}/kraftbed", test.display()), &[]).stdout, program);
    }
}

#[test]
fn a_commit_compiles_only_the_release_build() {
    let package = Package::new("commit/copy");
    package.add("scenarios/a.json", " ");
    let [(_, program), _] = ["dev", "release"].map(|profile| package.build(profile));
    let commit = package.commit();
    assert_eq!(package.build("dev"), (false, program));
    assert!(package.build("release").1.starts_with(&format!("({commit:?}")));
}

#[test]
fn a_target_folder_keeps_nothing_of_another_copy() {
    let [first, second] = ["copies/first", "copies/second"].map(Package::new);
    assert!(first.build("dev").1.contains("copies/first"));
    assert!(second.build("dev").1.contains("copies/second"));
    fs::remove_dir_all(&second.0).expect("the folder can be written");
    assert!(first.build("dev").1.contains("copies/first"));
}
