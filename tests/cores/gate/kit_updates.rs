//! `core update` replaces the files that kraftbed wrote, and no others.

use std::fs;
use std::path::PathBuf;

use sha2::{Digest, Sha256};

use crate::support::program::{call, folder};

#[test]
fn a_new_project_is_up_to_date() {
    for (flag, kit) in [
        ("--kit=go", "go-kit"),
        ("--kit=tokio", "tokio-kit"),
        ("--language=go", "go-kit"),
        ("--language=python", "conversation.py"),
    ] {
        assert_eq!(Project::new("new", flag).update(), (0, format!("./{kit} is up to date\n")));
    }
    assert_eq!(Project::new("new", "--language=rust").update().0, 2, "it has no kit");
}

#[test]
fn an_update_replaces_old_files_and_leaves_those_of_the_author() {
    let project = Project::new("old", "--kit=tokio");
    let today = [LIB, LIST].map(|path| project.read(path));
    let outside = ["raft/src/raft.rs", "tokio-kit/../raft/Cargo.toml"];
    [LIB, GONE, "tokio-kit/Cargo.lock"].iter().chain(&outside).for_each(|path| project.make_old(path));
    let own = ["tokio-kit/src/node.rs", "tokio-kit/src/added.rs", "tokio-kit/Cargo.lock", "raft/Cargo.lock"];
    own.iter().for_each(|path| project.write(path, "mine"));
    let (code, told) = project.update();
    assert!(code == 0 && told.contains("node.rs keeps your changes"), "{told}");
    assert_eq!([LIB, LIST].map(|path| project.read(path)), today);
    assert!(!project.0.join(GONE).exists());
    assert_eq!(own.map(|path| project.read(path)), ["mine"; 4]);
    assert_eq!(outside.map(|path| project.read(path)), ["old"; 2]);
}

#[test]
fn a_file_that_both_have_changed_stops_the_update_until_it_is_moved() {
    let (changed, added) = ("tokio-kit/src/node.rs", "tokio-kit/src/clock.rs");
    for path in [changed, added, GONE] {
        let project = Project::new("conflict", "--kit=tokio");
        [LIB, changed, GONE].iter().for_each(|path| project.make_old(path));
        project.unlist(added);
        project.write(path, "mine");
        assert_eq!(project.update().0, 2, "{path}");
        assert_eq!([project.read(path), project.read(LIB)], ["mine", "old"]);
        fs::remove_file(project.0.join(path)).expect("a file");
        assert_eq!(project.update().0, 0, "{path}");
        assert_eq!(project.0.join(path).exists(), path != GONE);
    }
}

#[test]
fn a_kit_without_a_list_loses_no_file_that_differs() {
    let project = Project::new("unlisted", "--kit=tokio");
    fs::remove_file(project.0.join(LIST)).expect("a list");
    project.write(LIB, "old");
    assert_eq!((project.update().0, project.read(LIB).as_str()), (2, "old"));
    fs::remove_file(project.0.join(LIB)).expect("a file");
    assert_eq!(project.update(), (0, "updated ./tokio-kit: wrote 1 file, and removed 0\n".to_owned()));
}

struct Project(PathBuf);

impl Project {
    fn new(name: &str, flag: &str) -> Project {
        let folder = folder(&format!("update-{name}"));
        assert_eq!(call(&folder, &["core", "new", ".", flag]).0, 0);
        Project(folder)
    }

    fn update(&self) -> (i32, String) {
        call(&self.0, &["core", "update", "."])
    }

    /// Gives the file the text `old`, as if an earlier kraftbed had copied it.
    fn make_old(&self, path: &str) {
        let checksum = String::from_iter(Sha256::digest("old").iter().map(|byte| format!("{byte:02x}")));
        self.write(path, "old");
        self.unlist(path);
        self.write(LIST, &format!("{}{checksum}  {path}\n", self.read(LIST)));
    }

    fn unlist(&self, path: &str) {
        self.write(LIST, &String::from_iter(self.read(LIST).split_inclusive('\n').filter(|line| !line.contains(path))));
    }

    fn write(&self, path: &str, text: &str) {
        fs::write(self.0.join(path), text).expect(path);
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.join(path)).expect(path)
    }
}

const LIST: &str = "tokio-kit/kraftbed.sum";
const LIB: &str = "tokio-kit/src/lib.rs";
/// A file that only the old kit has.
const GONE: &str = "tokio-kit/src/gone.rs";
