//! Lets a file go missing at a chosen moment of a cleaning, and kills the node. Random faults hit such a moment in one of 40,000 runs.

use std::time::Duration;

use crate::ids::Offset;
use crate::log::FileName;
use crate::outcome::Verdict;
use crate::scenario::{Fault, Scenario};
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::disk::Disk;
use crate::sim::hosts::PlannedRestart;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};
use crate::sim::world::World;
use crate::trace::recorder::Trace;

#[test]
fn a_start_without_its_first_segment_cleans_the_others_without_a_copy() {
    assert_passes_without(|disk| {
        let covered = disk.names.keys().filter_map(snapshot_end).max()?;
        let below: Vec<Offset> = disk.names.keys().filter_map(segment_base).filter(|base| *base <= covered).collect();
        // Nothing shows that a log has lost its first segment, if a snapshot has the records. The retention takes the second one.
        (below.len() >= 3).then(|| FileName::Segment(below[0]))
    });
}

#[test]
fn a_missing_index_of_a_removed_segment_is_not_left_over() {
    assert_passes_without(|disk| {
        let has_segment = |base| disk.names.contains_key(&FileName::Segment(base));
        disk.names.keys().copied().find(|file| matches!(*file, FileName::TimeIndex(base) if !has_segment(base)))
    });
}

/// Hides the file that `choose` first names on the disk of a node, and kills that node.
fn assert_passes_without(choose: impl Fn(&Disk) -> Option<FileName>) {
    let scenario = Scenario::parse("cleaning.json", CLEANING, &[]).expect("a scenario");
    let host = HostId(0);
    for seed in 1..=4 {
        let plan = scenario.plan(seed, "cleaning");
        let mut world = World::of(&plan, Trace::default(), ForeignNodes::none());
        world.begin();
        let file = loop {
            assert!(world.step(None), "seed {seed} ends before the moment");
            if let Some(file) = choose(&world.cluster.hosts()[host].disk) {
                break file;
            }
        };
        let damage = Effect::Corrupt { host, harms: vec![Harm { file, kind: HarmKind::Missing }] };
        let restart = PlannedRestart::After(Duration::from_millis(100));
        for effect in [damage, Effect::Crash { host, kind: Fault::Kill, restart }] {
            world.cluster.inject(&mut world.drivers, Source::Machine, effect);
        }
        while world.step(None) {}
        assert_eq!(world.finish().outcome.verdict, Verdict::Passed, "seed {seed}, without {file}");
    }
}

fn segment_base(file: &FileName) -> Option<Offset> {
    if let FileName::Segment(base) = file { Some(*base) } else { None }
}

fn snapshot_end(file: &FileName) -> Option<Offset> {
    if let FileName::Snapshot(id) = file { Some(id.end) } else { None }
}

const CLEANING: &str = r#"{
    "about": "Nodes keep nothing below their snapshot.", "version": 1, "voters": 3, "duration": "6s",
    "settings": { "cleanup": "delete", "snapshot_bytes": 4096, "retention_bytes": 0, "segment_bytes": 1024, "preallocate_bytes": 0 },
    "workload": [{ "clients": 1, "kind": "append", "rate": "10/s", "value_bytes": 300, "reads": "none" }]
}"#;
