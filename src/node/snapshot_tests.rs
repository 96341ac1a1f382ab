//! Runs the scripts in `tests/golden/snapshots`: whole nodes on simulated disks, with a network that takes no time. It is part of
//! the crate, because the public entry points start a node without snapshots.
//!
//! | command | what it does |
//! |---|---|
//! | `cluster voters=3 cleanup=keep snapshot_bytes=… retention_bytes=… chunk_bytes=… plant=…` | starts new nodes, and waits until node 1 leads |
//! | `cleanup 3 keep` | changes the setting for the next start of a node |
//! | `start 3`, `kill 3`, `wipe 3` | a kill keeps the page cache; a wipe formats the disk anew |
//! | `isolate 3`, `heal` | closes and refuses the node's connections |
//! | `append 1 batches=3 records=1` | a client appends through this node; a record has 100 bytes |
//! | `wait 500` | this many milliseconds pass |
//! | `files 3`, `view` | the segments and snapshots of a node; the log of each node |
//! | `flip 3 FILE BYTE`, `remove 3 FILE` | damages a file of the partition |
//! | `trace 3` | shows the node's file operations from here on |
//! | `crashes 3` | ends the trace, and shows every log that recovery makes of a power loss within it |

mod disk;
mod network;

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::time::Duration;

use goldenscript::{ArgumentConsumer, Command, Context, Runner};

use crate::ids::{Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::log::{Cleanup, FileName, SnapshotSettings};
use crate::node::snapshot_tests::disk::Directory;
use crate::node::snapshot_tests::network::Network;
use crate::node::{Config, Node};
use crate::plant::{Plant, Plants};
use crate::prng::Prng;
use crate::raft::{self, Voter, VoterSet};

#[test]
fn scripts() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/snapshots");
    for entry in folder.read_dir().expect("the folder can be listed") {
        let script = entry.expect("an entry").path();
        goldenscript::run(&mut Stage::default(), &script)
            .unwrap_or_else(|error| panic!("{}: {error}", script.display()));
    }
}

#[derive(Default)]
struct Stage {
    hosts: BTreeMap<u32, Host>,
    network: Network,
    shown: String,
}

struct Host {
    config: Config,
    directory: Directory,
    node: Option<Node>,
}

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

impl Runner for Stage {
    type Command = Command;

    fn run(&mut self, command: &Command, _: &Context) -> Outcome<String> {
        let args = &mut command.consume_args();
        match command.name.as_str() {
            "cluster" => self.cluster(args)?,
            "heal" => self.network.isolated.clear(),
            "wait" => self.wait(Duration::from_millis(args.next_pos().ok_or("how long?")?.parse()?)),
            "view" => self.view()?,
            name => {
                let id = args.next_pos().ok_or("which node?")?.parse()?;
                self.run_on(id, name, args)?;
            }
        }
        args.reject_next()?;
        self.settle();
        Ok(std::mem::take(&mut self.shown))
    }
}

impl Stage {
    fn run_on(&mut self, id: u32, name: &str, args: &mut ArgumentConsumer<'_>) -> Outcome {
        let directory = &mut self.hosts.get_mut(&id).ok_or("no such node")?.directory;
        match name {
            "cleanup" => directory.settings.cleanup = cleanup(args.next_pos()),
            "start" => self.start(id)?,
            "kill" => self.kill(id),
            "wipe" => {
                directory.wipe();
                self.kill(id);
            }
            "isolate" => self.network.isolate(id),
            "append" => {
                let records = args.take_key("records").unwrap_or("1").parse()?;
                for _ in 0..args.take_key("batches").unwrap_or("1").parse()? {
                    self.network.produce(id, records);
                    self.settle();
                }
            }
            "files" => writeln!(self.shown, "n{id} {}", directory.files())?,
            "flip" => directory.flip(file(args)?, args.next_pos().ok_or("which byte?")?.parse()?),
            "remove" => directory.remove(file(args)?),
            "trace" => directory.begin_trace(),
            "crashes" => self.shown += &directory.crashes(),
            other => return Err(format!("no such command: {other}").into()),
        }
        Ok(())
    }

    fn cluster(&mut self, args: &mut ArgumentConsumer<'_>) -> Outcome {
        let voters: u32 = args.take_key("voters").unwrap_or("3").parse()?;
        let plant = args.take_key("plant").map(|name| Plant::parse(name).ok_or("no such plant")).transpose()?;
        let settings = SnapshotSettings {
            cleanup: cleanup(args.take_key("cleanup")),
            snapshot_bytes: args.take_key("snapshot_bytes").unwrap_or("500").parse()?,
            retention_bytes: Some(args.take_key("retention_bytes").unwrap_or("0").parse()?),
            chunk_bytes: args.take_key("chunk_bytes").unwrap_or("1000").parse()?,
            plants: plant.map_or(Plants::NONE, |plant| Plants::NONE.and(plant)),
            ..SnapshotSettings::default()
        };
        let listener = |id: u32| Listener { name: "PLAINTEXT".into(), endpoint: Endpoint::new("localhost", id as u16) };
        let voter = |id| Voter { key: ReplicaKey::of(ReplicaId(id)), endpoints: vec![listener(id)] };
        *self = Stage::default();
        for id in 1..=voters {
            let mut raft = raft::Config::new(ReplicaId(id), VoterSet::new((1..=voters).map(voter).collect()));
            (raft.listeners, raft.quirks) = (vec![listener(id)], settings.plants);
            // The node with the lowest id campaigns first.
            raft.election_timeout = Duration::from_millis(100 * 3u64.pow(id));
            raft.fetch_timeout += raft.election_timeout;
            let directory = Directory::new(ReplicaId(id), voters == 1, settings);
            self.hosts.insert(id, Host { config: Config::new(raft), directory, node: None });
            self.start(id)?;
        }
        self.wait(Duration::from_secs(1));
        self.shown.clear();
        Ok(())
    }

    fn start(&mut self, id: u32) -> Outcome {
        let (host, now) = (self.hosts.get_mut(&id).ok_or("no such node")?, self.network.clock());
        let mut lines = String::new();
        let started = host.directory.recover(&mut lines);
        lines.lines().try_for_each(|line| writeln!(self.shown, "n{id} {line}"))?;
        if let Some((recovered, found, layout)) = started {
            let (prng, mut out) = (Prng::new(id.into(), 1), Vec::new());
            let features = raft::Features { found, voters: raft::VoterSettings::default() };
            host.node = Some(Node::start(host.config.clone(), recovered, features, layout, prng, now, &mut out));
            self.carry_out(id, out);
        }
        Ok(())
    }

    fn kill(&mut self, id: u32) {
        self.hosts.entry(id).and_modify(|host| host.node = None);
        self.network.disconnect(id);
    }

    fn view(&mut self) -> Outcome {
        for (id, node) in self.hosts.iter().filter_map(|(id, host)| Some((id, host.node.as_ref()?))) {
            let view = node.replica().view();
            let (start, end, epoch) = (view.log_start, view.log_end, view.last_epoch);
            let recovering = if view.is_recovering { ", recovering" } else { "" };
            writeln!(self.shown, "n{id} {:?} @{}, log {start}..{end}@{epoch}{recovering}", view.role, view.epoch)?;
        }
        Ok(())
    }
}

fn cleanup(name: Option<&str>) -> Cleanup {
    if name == Some("keep") { Cleanup::Keep } else { Cleanup::Delete }
}

/// A file of the partition, whose name may lack its leading zeros: `4.log`, `7-1.checkpoint`.
fn file(args: &mut ArgumentConsumer<'_>) -> Outcome<FileName> {
    let (stem, suffix) = args.next_pos().and_then(|name| name.split_once('.')).ok_or("which file?")?;
    let stem = stem.split_once('-').map_or(format!("{stem:0>20}"), |(end, epoch)| format!("{end:0>20}-{epoch:0>10}"));
    Ok(FileName::parse(&format!("__cluster_metadata-0/{stem}.{suffix}")).ok_or("no such file")?)
}
