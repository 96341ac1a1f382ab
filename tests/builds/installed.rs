//! `cargo install` is enough: the installed program does its work in an empty folder.
#![expect(clippy::disallowed_methods, reason = "the tests edit a copy of the checkout")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

use crate::program::{Answer, ROOT};
use crate::{folder, tested};

/// Where the program was installed, and an empty folder to call it in.
pub struct Installed {
    program: PathBuf,
    folder: PathBuf,
    /// The value of `KRAFTBED_CHECKOUT`. If it is empty, the program uses its embedded files.
    checkout: PathBuf,
}

pub enum Optimization {
    /// As a user gets it.
    OfProfile,
    /// The build takes a third of the time, and the program has the same files.
    Off,
}

/// Runs `cargo install` with these words for the source, and returns the program.
pub fn install(name: &str, source: [&str; 2], optimization: Optimization) -> PathBuf {
    let root = folder::of_this_run().join("installations").join(name);
    // In the folder of the tests, the build would wait for other builds.
    let target = root.join("target");
    forget_what_was_built(&target.join("release/.fingerprint"));
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["install", "--locked", "--no-track", "--force"]).args(source).arg("--root").arg(&root);
    cargo.env("CARGO_TARGET_DIR", target);
    if let Optimization::Off = optimization {
        cargo.env("RUSTFLAGS", "-C opt-level=0");
    }
    succeed(&mut cargo);
    root.join("bin/kraftbed")
}

/// Makes cargo build the program anew, but not its libraries. Cargo would miss a change: it never looks at the files of a
/// repository again, and all files of a package have the same old time.
fn forget_what_was_built(fingerprints: &Path) {
    for entry in fs::read_dir(fingerprints).into_iter().flatten() {
        let entry = entry.expect("the build's folder can be read");
        if entry.file_name().to_string_lossy().starts_with("kraftbed-") {
            fs::remove_dir_all(entry.path()).expect("the build's folder can be written");
        }
    }
}

/// The files that `cargo package` packs.
static PACKAGE: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = empty_folder("package");
    let mut cargo = Command::new(env!("CARGO"));
    succeed(cargo.args(["package", "--no-verify", "--allow-dirty", "--target-dir"]).arg(&folder).current_dir(ROOT));
    let name = concat!("kraftbed-", env!("CARGO_PKG_VERSION"));
    succeed(Command::new("tar").args(["-xzf", &format!("package/{name}.crate")]).current_dir(&folder));
    folder.join(name)
});

/// The program that is installed from [`PACKAGE`].
static OF_PACKAGE: LazyLock<PathBuf> =
    LazyLock::new(|| install("package", ["--path", PACKAGE.to_str().expect("a path")], Optimization::Off));

fn empty_folder(name: &str) -> PathBuf {
    let folder = folder::of_this_run().join("installed").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("the build's folder for tests can be written");
    folder
}

#[track_caller]
fn succeed(command: &mut Command) {
    let answer = Answer::of(command.output().expect("the command starts"));
    assert_eq!(answer.code, 0, "{}", answer.stderr);
}

impl Installed {
    /// The unoptimized build of the packaged crate, which all tests share.
    pub fn packaged(name: &str) -> Installed {
        Installed::new(name, OF_PACKAGE.clone())
    }

    pub fn new(name: &str, program: PathBuf) -> Installed {
        Installed { program, folder: empty_folder(name), checkout: PathBuf::new() }
    }

    pub fn call(&self, words: &[&str]) -> Answer {
        self.start(&self.program, words)
    }

    fn start(&self, program: &Path, words: &[&str]) -> Answer {
        let mut command = Command::new(program);
        command.args(words).env("KRAFTBED_CHECKOUT", &self.checkout).current_dir(&self.folder);
        Answer::of(command.output().expect("the program starts"))
    }

    /// What the README does with a checkout works without one.
    pub fn does_its_work(&self, commit: &str) {
        assert!(self.call(&["--version"]).stdout.contains(&commit[..10]));
        let listed = self.call(&["list", "scenarios"]);
        assert!(listed.stdout.contains("scenarios/standard.json"), "{}", listed.stdout);
        let swept = self.call(&["sweep", "--seeds", "3"]);
        assert_eq!(swept.code, 0, "{}", swept.stdout);
        let library = swept.stdout.lines().next().unwrap_or_default();
        assert_eq!(library, "3 runs of the scenarios that are part of kraftbed");
        let hunted = self.call(&["hunt", "restarts_as_leader", "--standard-seeds", "0"]);
        assert_eq!(hunted.code, 0, "{}", hunted.stdout);
        let failed = self.call(&["run", "standard", "--seed", "2", "--plant", "restarts_as_leader"]);
        let replay = failed.stdout.lines().find_map(|line| line.strip_prefix("replay: ")).expect("a line to paste");
        assert_eq!(self.start(Path::new("sh"), &["-c", replay]).stdout, failed.stdout);
        assert_eq!(self.call(&["report", "sim-results/standard/2"]).code, 0);
    }

    /// The digest of the program's sources and bundle, and its commit, as a result names them.
    fn maker(&self) -> [String; 2] {
        assert_eq!(self.call(&["sweep", "light", "--seeds", "1"]).code, 0);
        let sweep = fs::read(self.folder.join("sim-results/sweep/sweep.json")).expect("a result");
        let sweep: Value = serde_json::from_slice(&sweep).expect("JSON");
        ["program", "commit"].map(|field| sweep[field].as_str().expect(field).to_owned())
    }
}

#[test]
fn from_the_packaged_crate() {
    let record = fs::read(PACKAGE.join(".cargo_vcs_info.json")).expect("the commit");
    let record: Value = serde_json::from_slice(&record).expect("JSON");
    Installed::packaged("crate").does_its_work(record["git"]["sha1"].as_str().expect("the commit"));
}

/// All other tests call the program of the checkout, so they would miss a kit's file that the package lacks.
#[test]
fn the_package_has_each_source_and_each_bundled_file_of_the_checkout() {
    let [of_package, _] = Installed::packaged("whole").maker();
    // An edit of the bundle does not compile the tests' program again, so its embedded files may be old.
    let mut of_tests = Installed::new("of the tests", tested::program().into());
    of_tests.checkout = ROOT.into();
    let [of_checkout, _] = of_tests.maker();
    assert_eq!(of_package, of_checkout, "compare `cargo package --list` with the files of the checkout");
}

#[test]
fn a_checkout_takes_the_place_of_the_embedded_files() {
    let [digest, commit] = Installed::packaged("embedded").maker();
    let mut copy = Installed::packaged("checkout");
    copy.checkout = copy.folder.join("copy");
    succeed(Command::new("cp").arg("-r").arg(&*PACKAGE).arg(&copy.checkout));
    assert_eq!(copy.maker(), [digest.clone(), commit.clone()]);

    fs::write(copy.checkout.join("src/kits/jvm-kit/build.sh"), "echo a broken kit >&2; exit 1").expect("a file");
    let broken = copy.call(&["core", "new", "server", "--kit", "java-server"]);
    assert!(broken.code == 2 && broken.stderr.contains("a broken kit"), "{}", broken.printed);
    let [edited_digest, edited_commit] = copy.maker();
    assert_ne!(edited_digest, digest);
    assert_eq!(edited_commit, format!("{}+", commit.trim_end_matches('+')));

    fs::remove_dir_all(copy.checkout.join("src/kits")).expect("the copy can be written");
    let refused = copy.call(&["list", "cores"]);
    assert!(refused.code == 2 && refused.stderr.contains("src/kits: No such file"), "{}", refused.printed);
}
