//! Tests of [`Tree`]: the states that a power loss can leave after a script of operations.

use super::*;
use crate::scenario::Scenario;
use crate::scenario::power_loss::PowerLoss::{Ordered, Posix};
use crate::sim::decide::{Decider, Stream};
use crate::sim::image::CrashModel;
use crate::trace::recorder::Trace;

const ALL_FAULTS: CrashModel = CrashModel { torn: true, sectors: true, entries: true };

fn stream() -> Stream {
    let text = r#"{ "about": "A disk.", "version": 1, "voters": 1 }"#;
    let plan = Scenario::parse("disk.json", text, &[]).expect("a scenario").plan(1, "disk");
    Decider::of(&plan, Trace::Digest).stream("disk 0")
}

fn run(tree: &mut Tree, script: &str) -> Result<(), String> {
    for step in script.split("; ") {
        match Vec::from_iter(step.split(' '))[..] {
            ["write", path, at, text] => tree.write(path, at.parse().unwrap(), &Bytes::from(text.to_owned()))?,
            ["resize", path, length] => tree.resize(path, length.parse().unwrap())?,
            ["mkdir", path] => tree.make_directory(path)?,
            ["link", from, to] => tree.link(from, to)?,
            ["rename", from, to] => tree.rename(from, to)?,
            ["remove", path] => tree.remove(path)?,
            ["begin", path] => tree.begin_sync(Some(path), SyncCall::Fdatasync)?,
            ["finish"] => tree.finish_sync(),
            ["fail"] => _ = tree.fail_sync(CrashModel::default(), &mut stream()),
            ["sync", path] => tree.begin_sync(Some(path), SyncCall::Fdatasync).map(|()| tree.finish_sync())?,
            ["fsync", path] => tree.begin_sync(Some(path), SyncCall::Fsync).map(|()| tree.finish_sync())?,
            ["provide", path] => tree.add_durable_directory(path)?,
            ["sync_names"] => tree.begin_sync(None, SyncCall::Fsync).map(|()| tree.finish_sync())?,
            _ => panic!("no step {step:?}"),
        }
    }
    Ok(())
}

fn after(model: PowerLoss, script: &str) -> Tree {
    let mut tree = Tree::new(model);
    run(&mut tree, script).unwrap();
    tree
}

/// Each file as `path=bytes:length`, without zeros.
fn shown(tree: &Tree) -> String {
    let show = |(path, _, content): (String, InodeId, Option<&Content>)| match content {
        Some(file) => {
            format!("{path}={}:{}", String::from_utf8(file.to_bytes(0)).unwrap().replace('\0', ""), file.length)
        }
        None => format!("{path}/"),
    };
    Vec::from_iter(tree.listing().into_iter().map(show)).join(" ")
}

fn images(model: PowerLoss, script: &str) -> Vec<String> {
    let (tree, mut stream) = (after(model, script), stream());
    let image = |_| {
        let mut tree = tree.clone();
        tree.lose_power(ALL_FAULTS, &mut stream);
        shown(&tree)
    };
    Vec::from_iter(BTreeSet::from_iter((0..200).map(image)))
}

#[test]
fn a_directory_needs_its_own_sync_unless_metadata_is_ordered() {
    let script = "mkdir d; write d/f 0 x; sync d/f; sync .";
    assert_eq!(images(Posix, script), ["d/", "d/ d/f=x:1"]);
    assert_eq!(images(Ordered, script), ["d/ d/f=x:1"]);
    let script = "mkdir d; write d/f 0 x; sync d/f; sync d";
    assert_eq!(images(Posix, script), ["", "d/ d/f=x:1"]);
    let is_durable = |tree: Tree| tree.has_durable_path(tree.find("d/f").unwrap());
    assert_eq!([Posix, Ordered].map(|model| is_durable(after(model, script))), [false, true]);
}

/// The first three cases were seen on ext4, in copies of a mounted image.
#[test]
fn an_ordered_disk_keeps_a_rename_when_ext4_does() {
    for (calls, is_kept) in [
        ("write a 0 x; sync a; rename a b; fsync b", true),
        ("write a 0 ; resize a 9000; sync a; rename a b; write b 0 x; sync b", true),
        ("write a 0 x; sync a; rename a b; sync b", false),
        ("write a 0 x; resize a 9000; sync a; rename a b; write b 1 y; sync b", false),
    ] {
        let is_always_kept = |model| images(model, calls).iter().all(|image| image.starts_with("b="));
        assert_eq!([Ordered, Posix].map(is_always_kept), [is_kept, false], "{calls}");
    }
}

#[test]
fn a_directory_of_the_machine_needs_no_sync_and_saves_no_other_name() {
    assert_eq!(images(Posix, "mkdir a; provide tmp"), ["a/ tmp/", "tmp/"]);
}

#[test]
fn damage_hits_written_bytes_and_survives_a_power_loss() {
    let (mut stream, whole) = (stream(), "write empty 0 ; write f 0 abc; resize f 9000; sync f; sync_names");
    let mut damaged = |kind| {
        let mut tree = after(Posix, whole);
        let what = tree.damage(kind, &mut stream).unwrap();
        tree.lose_power(ALL_FAULTS, &mut stream);
        let file = tree.inodes[&tree.find("f").unwrap()].cache.clone();
        (what, file.to_bytes(0), file.length)
    };
    for _ in 0..20 {
        let (what, bytes, length) = damaged(damage::FileDamage::ChangedByte);
        let changed = Vec::from_iter((0..3).filter(|&at| bytes[at] != b"abc"[at]));
        assert_eq!((what, changed.len(), length), (format!("byte {} of f is changed", changed[0]), 1, 9000));
        let (what, bytes, length) = damaged(damage::FileDamage::LostTail);
        assert!(length < 3 && b"abc".starts_with(&bytes) && what == format!("f is cut to {length} of 9000 bytes"));
    }
    assert_eq!(after(Posix, "mkdir d").damage(damage::FileDamage::LostTail, &mut stream), None);
}

#[test]
fn ordered_names_survive_as_a_prefix() {
    assert_eq!(images(Posix, "mkdir a; mkdir b"), ["", "a/", "a/ b/", "b/"]);
    assert_eq!(images(Ordered, "mkdir a; mkdir b"), ["", "a/", "a/ b/"]);
}

#[test]
fn a_renamed_directory_keeps_its_files_and_has_one_name() {
    let script = "mkdir a; write a/f 0 x; sync a/f; sync_names; rename a b; rename b c";
    assert_eq!(images(Posix, script), ["a/ a/f=x:1", "b/ b/f=x:1", "c/ c/f=x:1"]);
}

#[test]
fn a_rename_across_directories_is_atomic() {
    let script = "mkdir d; sync .; write f 0 x; sync f";
    assert_eq!(images(Posix, &format!("{script}; sync .; rename f d/g")), ["d/ d/g=x:1", "d/ f=x:1"]);
    assert_eq!(images(Posix, &format!("{script}; rename f d/g; sync d")), ["d/ d/g=x:1"]);
}

#[test]
fn a_sync_follows_its_file_and_covers_no_later_write() {
    let script = "write f 0 a; begin f; link f g; remove f; write g 0 b; finish; sync .";
    assert_eq!(images(Posix, script), ["g=a:1", "g=b:1"]);
}

#[test]
fn a_reserved_length_takes_no_memory_and_needs_a_sync() {
    let script = "write f 0 a; sync f; sync .; resize f 64000000";
    assert_eq!(after(Posix, script).usage(), (2, 512));
    assert_eq!(images(Posix, script), ["f=a:1", "f=a:64000000"]);
    assert_eq!(images(Ordered, &format!("{script}; mkdir d; sync .")), ["d/ f=a:64000000"]);
    assert_eq!(images(Posix, &format!("{script}; resize f 0; resize f 9; sync f")), ["f=:9"]);
}

#[test]
fn a_second_sync_does_not_write_what_a_failed_one_has_lost() {
    let script = "write f 0 a; sync f; sync .; write f 0 b; begin f; fail; write f 512 c; sync f";
    assert_eq!(images(Ordered, script), ["f=ac:513"]);
    assert_eq!(images(Ordered, &format!("{script}; write f 0 b; sync f")), ["f=bc:513"]);
    let mut tree = after(Posix, script);
    assert_eq!(shown(&tree), "f=bc:513");
    tree.evict_failed_sectors();
    assert_eq!(shown(&tree), "f=ac:513");
}

#[test]
fn impossible_operations_are_refused() {
    for (step, error) in [
        ("write e/f 0 x", r#"the node has no directory that could hold "e/f""#),
        ("write d 0 x", r#""d" is a directory; expected a file"#),
        ("link d/f d", r#""d" exists; expected a new name"#),
        ("rename d d/e", r#""d" cannot move to "d/e", which is inside it"#),
        ("remove d", r#"the directory "d" holds "f"; expected an empty one"#),
        ("sync e", r#"the node has no file "e""#),
    ] {
        assert_eq!(run(&mut after(Posix, "mkdir d; write d/f 0 x"), step), Err(error.to_owned()));
    }
}

#[test]
fn after_any_operations_a_power_loss_leaves_what_is_synced() {
    let mut stream = stream();
    for model in [Posix, Ordered].repeat(100) {
        let mut tree = Tree::new(model);
        for _ in 0..150 {
            let [one, other] = [(); 2].map(|()| ["a", "b", "a/a", "a/b", "b/a", "a/a/a", "."][stream.index(7)]);
            let step = match (stream.index(15), stream.index(1100)) {
                (0 | 1, at) => format!("write {one} {at} {at}"),
                (2, length) => format!("resize {one} {length}"),
                (3 | 4, _) => format!("mkdir {one}"),
                (5, _) => format!("link {one} {other}"),
                (6..=8, _) => format!("rename {one} {other}"),
                (9 | 10, _) => format!("remove {one}"),
                (11..=13, _) => format!("sync {one}"),
                _ => {
                    tree.lose_power(ALL_FAULTS, &mut stream);
                    continue;
                }
            };
            let before = shown(&tree);
            assert!(run(&mut tree, &step).is_ok() || shown(&tree) == before, "{step} is refused, and has an effect");
        }
        let syncs = Vec::from_iter(tree.listing().iter().map(|(path, ..)| format!("sync {path}; ")));
        run(&mut tree, &(syncs.concat() + "sync .")).unwrap();
        let before = shown(&tree);
        tree.lose_power(ALL_FAULTS, &mut stream);
        assert_eq!(shown(&tree), before);
    }
}

#[test]
fn a_power_loss_names_what_it_has_changed() {
    let before =
        after(Posix, "write a 0 xx; write b 0 x; sync a; sync_names; remove b; write a 1 yz; mkdir d; write d/c 0 x");
    let mut tree = before.clone();
    tree.lose_power(CrashModel::default(), &mut stream());
    let expected = ["a lacks writes between the bytes 1 and 2", "a has 2 of 3 bytes", "d is gone", "b is back"];
    assert_eq!(tree.losses_since(&before), expected);
}
