//! Tries every case of damage once: each harm of each file, for one voter and for three, static and dynamic, with and without cleaning.
//! With three voters, each case also runs with a damaged batch on one other node, and on both.
//!
//! Each case must keep the rule of [`crate::node::start`], and each advice of a refusal is followed. `tests/golden/damage.txt` has the
//! ending of each case, and `tests/server/damage.rs` compares real processes with it. The test takes a sample, unless
//! `KRAFTBED_ALL_CASES=1`. With `UPDATE_GOLDENFILES=1` too, it writes that file.
#![expect(clippy::disallowed_methods, reason = "the environment chooses the cases, and a file has their endings")]

use std::collections::BTreeMap;
use std::panic::catch_unwind;
use std::path::Path;
use std::time::Duration;
use std::{env, fs};

use bytes::Bytes;

use crate::ids::{Offset, ReplicaId};
use crate::log::{Advice, Cleanup, FileName, Kept, SnapshotId, SnapshotSettings};
use crate::node::Node;
use crate::node::cluster_tests::Stage;
use crate::node::cluster_tests::harms::{Harm, harms_of};
use crate::node::start::{AtHole, Refusal};
use crate::raft::RoleKind;
use crate::record::{Batches, RecordBatch};
use crate::sim::panics::panic_message;

#[test]
fn no_damage_costs_an_intact_record() {
    let is_on = |name| env::var(name).as_deref() == Ok("1");
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/damage.txt");
    let (expected, step) =
        (fs::read_to_string(&path).unwrap_or_default(), if is_on("KRAFTBED_ALL_CASES") { 1 } else { 41 });
    let mut endings: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut broken = Vec::new();
    for (setup, role, file, harm) in cases().into_iter().step_by(step) {
        let case = format!("{} | {role}", setup.name());
        match catch_unwind(|| Case::damaged(setup, file, &harm).ending(&harm)) {
            Ok(ending) => endings.entry(format!("{case} | {ending} |")).or_default().push(harm.0),
            Err(panic) => broken.push(format!("{case} | {}: {}", harm.0, panic_message(&*panic))),
        }
    }
    assert!(broken.is_empty(), "{} cases break the rule:\n{}", broken.len(), broken.join("\n"));
    if step == 1 && is_on("UPDATE_GOLDENFILES") {
        let lines = endings.iter().map(|(start, harms)| format!("{start} {}\n", harms.join(" ")));
        return fs::write(&path, lines.collect::<String>()).expect("a golden file");
    }
    for (start, harms) in endings {
        let listed = expected.lines().find_map(|line| line.strip_prefix(&start)).unwrap_or_default();
        let unlisted: Vec<&String> = harms.iter().filter(|harm| listed.split(' ').all(|it| it != *harm)).collect();
        assert!(unlisted.is_empty(), "{} lacks {start} {unlisted:?}", path.display());
    }
}

#[derive(Clone, Copy, Debug)]
struct Setup {
    voters: u32,
    quorum: &'static str,
    cleanup: Cleanup,
    /// The number of other voters that have a damaged batch, too.
    damaged_peers: u32,
}

fn cases() -> Vec<(Setup, String, FileName, Harm)> {
    let mut cases = Vec::new();
    let sizes = [(1, 0), (3, 0), (3, 1), (3, 2)].into_iter();
    for ((voters, damaged_peers), quorum) in sizes.flat_map(|size| [(size, "static"), (size, "dynamic")]) {
        for setup in [Cleanup::Keep, Cleanup::Delete].map(|cleanup| Setup { voters, quorum, cleanup, damaged_peers }) {
            let files = setup.stopped().intact;
            for (&file, content) in files.iter().filter(|(_, content)| !content.is_empty()) {
                let role = role_of(file, &files);
                cases.extend(harms_of(file, content).into_iter().map(|harm| (setup, role.clone(), file, harm)));
            }
        }
    }
    cases
}

/// A name for a file that does not depend on its offset: `first log`, `last checkpoint`, `quorum-state`.
fn role_of(file: FileName, files: &BTreeMap<FileName, Vec<u8>>) -> String {
    let path = file.to_string();
    let name = path.rsplit('/').next().unwrap_or_default();
    let is_alike = |other: &&FileName| {
        std::mem::discriminant(*other) == std::mem::discriminant(&file)
            && **other != FileName::Snapshot(SnapshotId::BOOTSTRAP)
    };
    let alike: Vec<&FileName> = files.keys().filter(is_alike).collect();
    let place = match alike.iter().position(|other| **other == file) {
        _ if !name.starts_with('0') => return name.to_owned(),
        None => "bootstrap",
        Some(index) if index + 1 == alike.len() => "last",
        Some(index) => ["first", "second", "third", "fourth"][index],
    };
    format!("{place} {}", name.rsplit('.').next().unwrap_or_default())
}

impl Setup {
    fn name(self) -> String {
        let cleanup = if self.cleanup == Cleanup::Keep { "keep" } else { "delete" };
        let damaged =
            if self.damaged_peers > 0 { format!(", {} damaged", self.damaged_peers + 1) } else { String::new() };
        format!("{} {} {cleanup}{damaged}", self.voters, self.quorum)
    }

    /// A quorum with two epochs, several segments and two snapshots. Its last voter has stopped.
    fn stopped(self) -> Case {
        let settings = SnapshotSettings {
            cleanup: self.cleanup,
            // A log that is kept begins a segment at every third snapshot.
            snapshot_bytes: if self.cleanup == Cleanup::Keep { 4_000 } else { 12_000 },
            retention_bytes: Some(RETENTION_BYTES),
            verify_pause: Duration::from_millis(1),
            ..SnapshotSettings::default()
        };
        let mut case = Case {
            setup: self,
            stage: Stage::of(self.voters, self.voters, self.quorum, settings),
            intact: BTreeMap::new(),
        };
        case.append(15);
        case.stop(1);
        case.stage.start(1).expect("an intact directory");
        case.stage.wait(SETTLES_WITHIN);
        case.append(if self.cleanup == Cleanup::Keep { 6 } else { 12 });
        case.stop(self.voters);
        case.intact = case.files();
        // The log has grown since its last snapshot. The next start must remove nothing for that reason.
        case.stage.hosts.get_mut(&self.voters).expect("a node").directory.settings.retention_bytes = None;
        case
    }
}

struct Case {
    setup: Setup,
    stage: Stage,
    /// The files of the last voter before their damage.
    intact: BTreeMap<FileName, Vec<u8>>,
}

impl Case {
    fn damaged(setup: Setup, file: FileName, harm: &Harm) -> Damaged {
        let mut case = setup.stopped();
        case.set(file, harm.1.as_deref());
        if setup.damaged_peers > 0 {
            (1..setup.voters).for_each(|id| case.stop(id));
            (1..=setup.damaged_peers).for_each(|id| case.damage_peer(id));
            (1..setup.voters).for_each(|id| drop(case.stage.start(id)));
        }
        Damaged { case, file }
    }

    /// Flips a bit in a late batch, which is another one on each peer.
    fn damage_peer(&mut self, id: u32) {
        let directory = &mut self.stage.hosts.get_mut(&id).expect("a node").directory;
        let (files, own) = (directory.contents(), batches_in(&self.intact));
        let batch = &own[own.len() - 1 - id as usize];
        let (header, mut segments) =
            (batch.encode_header(), files.iter().filter(|(file, _)| matches!(file, FileName::Segment(_))));
        let place = segments
            .find_map(|(file, bytes)| Some((*file, bytes.windows(header.len()).position(|it| *it == header[..])?)));
        let (file, at) = place.expect("the peer has that batch");
        directory.flip(file, at + header.len());
    }

    fn set(&mut self, file: FileName, content: Option<&[u8]>) {
        let directory = &mut self.stage.hosts.get_mut(&self.setup.voters).expect("a node").directory;
        match content {
            Some(content) => directory.replace(file, content),
            None => directory.remove(file),
        }
    }

    fn files(&self) -> BTreeMap<FileName, Vec<u8>> {
        self.stage.hosts[&self.setup.voters].directory.contents()
    }

    fn leader(&self) -> u32 {
        let leads =
            |id: &u32| self.stage.hosts[id].node.as_ref().is_some_and(|it| it.replica().role() == RoleKind::Leader);
        (1..=self.setup.voters).find(leads).unwrap_or_else(|| panic!("no leader after:\n{}", self.stage.shown))
    }

    fn append(&mut self, batches: usize) {
        for _ in 0..batches {
            self.stage.network.produce(self.leader(), 20);
            self.stage.settle();
        }
    }

    fn stop(&mut self, id: u32) {
        self.stage.network.stop(id);
        self.stage.settle();
        self.stage.kill(id);
    }

    /// Starts the last voter, and lets it repair its files. A refusal must change no file, and a start must set aside each intact
    /// batch that it removes.
    fn start(&mut self) -> Result<(), Refusal> {
        let before = self.files();
        self.stage.shown.clear();
        let started = self.stage.start(self.setup.voters);
        let after = self.files();
        for (file, content) in before.iter().filter(|(file, _)| matches!(file, FileName::Segment(_))) {
            let is_unchanged = after.get(file).is_some_and(|left| left.starts_with(content));
            let is_aside = started.iter().flatten().any(|aside| aside.file == *file && aside.kept != Kept::Nothing);
            assert!(is_unchanged || is_aside || content.iter().all(|byte| *byte == 0), "{file} is destroyed");
        }
        self.stage.wait(SETTLES_WITHIN);
        if self.stage.hosts[&self.setup.voters].node.is_some() {
            return Ok(());
        }
        let stands_still = self.stage.hosts[&self.setup.voters].standstill.is_some();
        assert!(self.setup.voters == 1 || !stands_still, "a node with peers does not heal:\n{}", self.stage.shown);
        assert!(self.files() == before, "a refusal has changed a file");
        self.stage.kill(self.setup.voters);
        started.map(drop)
    }

    /// The node must be a voter again, and take part in a commit.
    fn assert_serves(&mut self) {
        self.append(1);
        let view = |id| self.stage.hosts[&id].node.as_ref().expect("a running node").replica().view();
        let (own, leader) = (view(self.setup.voters), view(self.leader()));
        let is_voter = leader.voters.find(ReplicaId(self.setup.voters)).is_some_and(|voter| voter.key.admits(own.key));
        let has_all = own.log_end == leader.log_end && leader.high_watermark == Some(leader.log_end);
        assert!(is_voter && has_all && !own.is_recovering && !own.is_unsure, "{own:?}\n{}", self.stage.shown);
    }

    /// The first offset from which on the node has all its former batches again.
    fn restored_from(&self) -> Offset {
        let (former, present) = (batches_in(&self.intact), batches_in(&self.files()));
        // No checksum covers the epoch, which is no part of a record.
        let is_same =
            |one: &RecordBatch, other: &RecordBatch| (one.end(), one.header.crc) == (other.end(), other.header.crc);
        let lost = former.iter().rfind(|batch| !present.iter().any(|it| is_same(it, batch)));
        lost.map_or(Offset::ZERO, RecordBatch::end)
    }
}

fn batches_in(files: &BTreeMap<FileName, Vec<u8>>) -> Vec<RecordBatch> {
    let segments = files.iter().filter(|(file, _)| matches!(file, FileName::Segment(_)));
    let parse =
        |content: &Vec<u8>| Batches::of(&Bytes::copy_from_slice(content)).map_while(Result::ok).collect::<Vec<_>>();
    segments.flat_map(|(_, content)| parse(content)).collect()
}

/// A case whose file has its damage.
struct Damaged {
    case: Case,
    file: FileName,
}

impl Damaged {
    /// Starts the node. The only voter cannot repair an old segment that it has skipped, and an operator then finds that damage.
    fn start(&mut self) -> Result<(), Refusal> {
        self.case.start()?;
        let id = self.case.setup.voters;
        let waits = self.case.stage.hosts[&id].node.as_ref().and_then(Node::repair_wait);
        let Some(wait) = waits else { return Ok(()) };
        assert!(id == 1, "{wait}");
        self.case.stop(id);
        self.case.stage.hosts.get_mut(&id).expect("a node").at_hole =
            AtHole::StandStill { reads_from: Some(wait.offsets.start) };
        self.case.start()
    }

    fn ending(mut self, harm: &Harm) -> String {
        if let Err(refusal) = self.start() {
            let ways = refusal.advice().into_iter().map(|advice| self.follow(advice, &refusal, harm));
            return format!("needs an operator: {}", ways.collect::<Vec<_>>().join(", or "));
        }
        let has_said = |words| self.case.stage.shown.contains(&format!("n{} {words}", self.case.setup.voters));
        let ending = if has_said("stands still") || has_said("has repaired") { "repairs" } else { "goes on" };
        let vote = if self.case.stage.shown.contains("has lost records") { ", and earns its vote back" } else { "" };
        format!("{ending}{}{vote}", self.assert_is_repaired())
    }

    /// Returns further words if the node lacks old records, which only a node that cleans its log may.
    fn assert_is_repaired(&mut self) -> &'static str {
        self.case.assert_serves();
        let restored_from = self.case.restored_from();
        let snapshots = self
            .case
            .files()
            .into_keys()
            .filter_map(|file| if let FileName::Snapshot(id) = file { Some(id.end) } else { None });
        let may_lack_below = snapshots.max().filter(|_| self.case.setup.cleanup == Cleanup::Delete);
        assert!(restored_from <= may_lack_below.unwrap_or_default(), "lacks records below {restored_from}");
        self.case.stop(self.case.setup.voters);
        let is_started = self.start().is_ok();
        let shown = &self.case.stage.shown;
        let signs = ["stands still", "has lost records", "finds damage", "rebuilds"];
        assert!(is_started && !signs.iter().any(|sign| shown.contains(sign)), "the damage is left:\n{shown}");
        if restored_from > Offset::ZERO { " without its oldest records" } else { "" }
    }

    /// Follows one advice in a new run of this case, and returns its name.
    fn follow(&self, advice: Advice, refusal: &Refusal, harm: &Harm) -> String {
        let mut run = Case::damaged(self.case.setup, self.file, harm);
        assert!(run.start().is_err(), "a case replays");
        let name = |file: FileName| role_of(file, &self.case.intact);
        let words = match advice {
            Advice::PutBack => {
                run.case.set(self.file, Some(&self.case.intact[&self.file]));
                "put it back".to_owned()
            }
            Advice::AllowVote => {
                run.case.stage.hosts.get_mut(&self.case.setup.voters).expect("a node").at_hole = AtHole::AcceptLoss;
                "accept a loss".to_owned()
            }
            Advice::Delete(file) => {
                let text = refusal.to_string();
                assert!(text.contains(&file.to_string()), "{text}");
                run.case.set(file, None);
                let directory = &mut run.case.stage.hosts.get_mut(&self.case.setup.voters).expect("a node").directory;
                if text.contains("kraftbed.log.cleanup=keep") {
                    directory.settings.cleanup = Cleanup::Keep;
                }
                format!("delete {}", name(file))
            }
        };
        run.start().unwrap_or_else(|again| panic!("after {advice:?}: {again}"));
        match advice {
            Advice::AllowVote => {
                assert_keeps_what_it_says(&refusal.to_string(), &run.case.stage.shown);
                run.case.assert_serves();
            }
            _ => drop(run.assert_is_repaired()),
        }
        words
    }
}

/// The offsets that a last resort names must be those with which the node then starts.
fn assert_keeps_what_it_says(advice: &str, started: &str) {
    let number_after =
        |words: &str| advice.split_once(words).map(|(_, rest)| rest.split([' ', ',', '.']).next().unwrap_or_default());
    let log =
        started.split("starts with log ").nth(1).and_then(|rest| rest.split([',', '\n']).next()?.split_once(".."));
    let (start, end) = log.expect("a start");
    assert!(number_after("records from offset ").is_none_or(|said| said == start), "{advice}\n{started}");
    let said_end = number_after("records below offset ").or(number_after("which end at offset "));
    assert!(said_end.is_none_or(|said| said == end), "{advice}\n{started}");
}

/// The log is cleaned, and keeps three segments.
const RETENTION_BYTES: u64 = 42_000;

/// The time for an election, a recovery, and the verification of the log.
const SETTLES_WITHIN: Duration = Duration::from_secs(12);
