//! Runs the scripts in the folders `damage`, `snapshots` and `voters` of `tests/golden`: whole nodes on simulated disks, with a network that takes no
//! time. It is part of the crate, because the public entry points start a node without snapshots and changes of voters.
//!
//! | command | what it does |
//! |---|---|
//! | `cluster voters=3 cleanup=keep snapshot_bytes=… retention_bytes=… retention_ms=… chunk_bytes=… round_pause=… plant=…` | starts new nodes, and waits until node 1 leads |
//! | `cluster … observers=2 quorum=dynamic` | the same with a bootstrap checkpoint; with `quorum=asking` the voters have no quorum-state |
//! | `cleanup 3 keep`, `retention 3 4000`, `set 3 auto_join` | changes a setting for the next start of a node; also `broker`, `pinned`, `listener`, `no_host`, `bootstrap_name`, `own_bootstrap`, `servers_twice`, `slow_requests` |
//! | `move 3 13`, `listen 3 13`, `advertise 3 13` | the node gets this port in all files; listens there, too; only advertises it |
//! | `unlucky_name 2` | the bootstrap name gives each connection a dead address, except those of the next 2 probes |
//! | `silent_addresses` | a connection to an unused address is not refused, and never opens |
//! | `clone 3 5` | makes a machine 5 with the disk and the id of node 3, at port 5 |
//! | `update 1 3 least=0 most=1` | sends node 1 an UpdateRaftVoter of node 3, with this range of `kraft.version` |
//! | `add_voter 1 4`, `remove_voter 1 3`, `upgrade 1` | sends the request to the first node; `3.1` is the first key of node 3 |
//! | `connect 1`, `late_report 1 3` | opens a connection to node 1; sends on it that node 3 supports only `kraft.version` 0 |
//! | `reformat 3` | kills the node, and formats its disk with its first key and the first voters |
//! | `back_up 3`, `restore 3` | copies the node's disk; kills the node, and gives it that copy |
//! | `start 3`, `kill 3`, `wipe 3` | a kill keeps the page cache; a wipe formats the disk anew |
//! | `silence 1` | new connections to this node, and from it, never open |
//! | `isolate 3 4`, `heal` | closes and refuses the connections between these nodes and the others |
//! | `stop 3`, `stall 3` | a clean stop; the node gets no responses to its requests, until the same command |
//! | `hold 3`, `release 3` | the node's connections for its requests to be added open only at the second command |
//! | `hang 3` | the node's disk completes nothing from here on |
//! | `vote 3` | the quorum-state of a node that is down says that it has voted for itself in epoch 1, and knows no leader |
//! | `append 1 batches=3 records=1` | a client appends through this node; a record has 100 bytes |
//! | `wait 500` | this many milliseconds pass |
//! | `files 3`, `view` | the segments and snapshots of a node; the log of each node |
//! | `flip 3 FILE BYTE`, `cut 3 FILE LENGTH`, `remove 3 FILE` | damages a file of the partition |
//! | `spoil 3 FILE SECTOR` | a start cannot read this sector until all of it is written |
//! | `lower_point 3`, `lower_point 3 6` | the node's recovery point is 0, as after an install that a kill has ended; or this offset |
//! | `connections 3` | the number of the node's attempts to connect to each port, since the last such command |
//! | `trace 3` | shows the node's file operations from here on |
//! | `crashes 3` | ends the trace, and shows every log that recovery makes of a power loss within it |
//! | `kills 3` | kills a recovery after each repair, and shows what the next one skips, and which of these files are not synced |

mod addresses;
mod damage;
mod disk;
mod harms;
mod network;
mod voters;

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write;
use std::path::Path;
use std::time::Duration;

use goldenscript::{ArgumentConsumer, Command, Context, Runner};

use crate::ids::{Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::log::{Aside, Cleanup, FileName, SnapshotSettings};
use crate::node::cluster_tests::disk::{Directory, directory_id};
use crate::node::cluster_tests::network::Network;
use crate::node::node::kafka::KafkaWrites;
use crate::node::repair::standstill::Standstill;
use crate::node::settings::VoterSource;
use crate::node::start::{AtHole, Decision, Refusal, StartSettings};
use crate::node::{Config, Input, Node};
use crate::plant::{Plant, Plants};
use crate::raft::{self, KRAFT_VERSIONS, Voter, VoterSet, VoterSettings};
use crate::record::VoterRecord;
use crate::time::Instant;

#[test]
fn scripts() {
    let folder = |name| Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(name);
    for entry in
        ["damage", "snapshots", "voters"].into_iter().flat_map(|name| folder(name).read_dir().expect("a folder"))
    {
        let script = entry.expect("an entry").path();
        goldenscript::run(&mut Stage::default(), &script)
            .unwrap_or_else(|error| panic!("{}: {error}", script.display()));
    }
}

#[derive(Default)]
struct Stage {
    hosts: BTreeMap<u32, Host>,
    backups: BTreeMap<u32, Directory>,
    network: Network,
    shown: String,
}

struct Host {
    config: Config,
    directory: Directory,
    node: Option<Node>,
    /// The ports at which it listens.
    ports: Vec<u16>,
    voters: VoterSettings,
    /// All keys that it has had, the first one first.
    keys: Vec<ReplicaKey>,
    /// The way in which its next start treats a hole.
    at_hole: AtHole,
    standstill: Option<Standstill>,
}

impl Host {
    /// A machine whose node has not started.
    fn new(config: Config, directory: Directory, keys: Vec<ReplicaKey>, port: u16) -> Host {
        let (ports, voters, at_hole) = (vec![port], VoterSettings::default(), AtHole::default());
        Host { config, directory, node: None, ports, voters, keys, at_hole, standstill: None }
    }

    fn deadline(&self) -> Option<Instant> {
        self.node.as_ref().map_or_else(|| self.standstill.as_ref()?.deadline(), Node::deadline)
    }

    fn settings(&self) -> StartSettings {
        let mut config = self.config.clone();
        config.raft.listeners.clone_from(&config.advertised);
        let is_own_bootstrap = config.raft.bootstrap == [listener(config.raft.id.0).endpoint];
        StartSettings {
            source: match config.raft.voters.is_empty() {
                false => VoterSource::List,
                true if is_own_bootstrap => VoterSource::Itself,
                true => VoterSource::Log,
            },
            config,
            snapshots: self.directory.settings,
            voters: self.voters,
            kafka_writes: KafkaWrites::Refuse,
            root: String::new(),
            segment_bytes: 1 << 20,
            preallocate_bytes: 0,
            names_cluster: true,
            directory_id: None,
            is_staggered: false,
            at_hole: self.at_hole,
        }
    }
}

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

impl Runner for Stage {
    type Command = Command;

    fn run(&mut self, command: &Command, _: &Context) -> Outcome<String> {
        let args = &mut command.consume_args();
        match command.name.as_str() {
            "cluster" => self.cluster(args)?,
            "unlucky_name" => self.network.lucky_probes = Some(args.next_pos().ok_or("how many?")?.parse()?),
            "silent_addresses" => self.network.are_addresses_silent = true,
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

impl Host {
    fn set(&mut self, id: u32, setting: Option<&str>) -> Outcome {
        let Host { config, voters, .. } = self;
        match setting {
            Some("auto_join") => voters.auto_join = true,
            Some("broker") => voters.can_vote = false,
            Some("pinned") => voters.is_key_pinned = true,
            Some("listener") => config.advertised.push(Listener { name: "CLIENTS".into(), ..listener(id) }),
            Some("no_host") => (voters.is_host_guessed, config.advertised[0].endpoint.host) = (true, "machine".into()),
            Some("slow_requests") => config.raft.request_timeout = 2 * config.raft.fetch_timeout,
            Some("bootstrap_name") => config.raft.bootstrap = vec![Endpoint::new(addresses::NAME, 0)],
            Some("own_bootstrap") => config.raft.bootstrap = vec![listener(id).endpoint],
            Some("servers_twice") => config.raft.bootstrap.extend_from_within(..),
            _ => return Err("no such setting".into()),
        }
        Ok(())
    }
}

impl Stage {
    fn run_on(&mut self, id: u32, name: &str, args: &mut ArgumentConsumer<'_>) -> Outcome {
        let host = self.hosts.get_mut(&id).ok_or("no such node")?;
        let settings = host.settings();
        let Host { config, directory, keys, .. } = host;
        match name {
            "cleanup" => directory.settings.cleanup = cleanup(args.next_pos()),
            "retention" => directory.settings.retention_bytes = Some(args.next_pos().ok_or("bytes")?.parse()?),
            "start" => drop(self.start(id)),
            "kill" => self.kill(id),
            "wipe" => {
                keys.push(directory.wipe(keys.len(), &config.raft.voters));
                self.kill(id);
            }
            "reformat" => {
                directory.format(None);
                self.kill(id);
            }
            "back_up" => drop(self.backups.insert(id, directory.copy())),
            "restore" => {
                *directory = self.backups.remove(&id).ok_or("no backup")?;
                self.kill(id);
            }
            "stop" => self.network.stop(id),
            "stall" => self.network.stall(id),
            "silence" => self.network.silent = Some(id),
            "hold" => self.network.hold(id),
            "release" => self.network.release(id),
            "hang" => self.network.hanging = Some(id),
            "vote" => directory.vote_for_itself(),
            "isolate" => {
                let others = std::iter::from_fn(|| args.next_pos().map(str::parse));
                self.network.isolate([Ok(id)].into_iter().chain(others).collect::<Result<_, _>>()?);
            }
            "add_voter" | "remove_voter" | "upgrade" => self.change(id, name, args.next_pos())?,
            "move" | "listen" | "advertise" | "clone" => {
                self.change_address(id, name, args.next_pos().ok_or("which port?")?.parse()?)?
            }
            "update" => {
                let voter = args.next_pos().ok_or("which voter?")?.parse()?;
                let (least, most) =
                    (args.take_key("least").unwrap_or("0").parse()?, args.take_key("most").unwrap_or("1").parse()?);
                self.update(id, voter, (least, most))?;
            }
            "connect" => self.network.kept = Some(self.network.accept(id)),
            "late_report" => self.late_report(id, args.next_pos().ok_or("whose report?")?.parse()?)?,
            "set" => host.set(id, args.next_pos())?,
            "append" => {
                let records = args.take_key("records").unwrap_or("1").parse()?;
                for _ in 0..args.take_key("batches").unwrap_or("1").parse()? {
                    self.network.produce(id, records);
                    self.settle();
                }
            }
            "connections" => writeln!(self.shown, "n{id} {}", self.network.take_attempts(id))?,
            "files" => writeln!(self.shown, "n{id} {}", directory.files())?,
            "flip" => directory.flip(file(args)?, args.next_pos().ok_or("which byte?")?.parse()?),
            "spoil" => directory.spoil_sector(file(args)?, args.next_pos().ok_or("which sector?")?.parse()?),
            "cut" => directory.cut(file(args)?, args.next_pos().ok_or("which length?")?.parse()?),
            "remove" => directory.remove(file(args)?),
            "lower_point" => {
                let text = format!("0\n1\n__cluster_metadata 0 {}\n", args.next_pos().unwrap_or("0"));
                directory.replace(FileName::RecoveryPoint, text.as_bytes());
            }
            "trace" => directory.begin_trace(),
            "crashes" => self.shown += &directory.crashes(&settings),
            "kills" => self.shown += &directory.kills(&settings),
            other => return Err(format!("no such command: {other}").into()),
        }
        Ok(())
    }

    fn cluster(&mut self, args: &mut ArgumentConsumer<'_>) -> Outcome {
        let voters: u32 = args.take_key("voters").unwrap_or("3").parse()?;
        let nodes = voters + args.take_key("observers").unwrap_or("0").parse::<u32>()?;
        let quorum = args.take_key("quorum").unwrap_or("static");
        let plant = args.take_key("plant").map(|name| Plant::parse(name).ok_or("no such plant")).transpose()?;
        let settings = SnapshotSettings {
            cleanup: cleanup(args.take_key("cleanup")),
            snapshot_bytes: args
                .take_key("snapshot_bytes")
                .unwrap_or(if quorum == "static" { "500" } else { "9999" })
                .parse()?,
            retention_bytes: Some(args.take_key("retention_bytes").unwrap_or("0").parse()?),
            retention: args.take_key("retention_ms").map(str::parse).transpose()?.map(Duration::from_millis),
            chunk_bytes: args.take_key("chunk_bytes").unwrap_or("1000").parse()?,
            verify_round_pause: Duration::from_millis(args.take_key("round_pause").unwrap_or("3600000").parse()?),
            plants: plant.map_or(Plants::NONE, |plant| Plants::NONE.and(plant)),
            ..SnapshotSettings::default()
        };
        *self = Stage::of(voters, nodes, quorum, settings);
        Ok(())
    }

    /// Starts new nodes, and waits until node 1 leads.
    fn of(voters: u32, nodes: u32, quorum: &str, settings: SnapshotSettings) -> Stage {
        let voter = |id| Voter { key: ReplicaKey::of(ReplicaId(id)), endpoints: vec![listener(id)] };
        let record = |id| {
            let (id, endpoints) = (ReplicaId(id), vec![listener(id)]);
            VoterRecord { id, directory: directory_id(id, 0), endpoints, kraft_versions: KRAFT_VERSIONS }
        };
        let mut stage = Stage::default();
        for id in 1..=nodes {
            let listed = (1..=voters).map(voter).filter(|_| quorum == "static");
            let mut raft = raft::Config::new(ReplicaId(id), VoterSet::new(listed.collect()));
            raft.bootstrap.extend((1..=nodes).map(|id| listener(id).endpoint).filter(|_| quorum != "static"));
            (raft.listeners, raft.plants) = (vec![listener(id)], settings.plants);
            // The node with the lowest id campaigns first.
            raft.election_timeout = Duration::from_millis(100 * 3u64.pow(id));
            raft.fetch_timeout += raft.election_timeout;
            // Each follower learns of each commit, so all nodes take the same snapshots and have the same files.
            raft.high_watermark_delay = Duration::ZERO;
            let mut directory = Directory::new(ReplicaId(id), settings);
            directory.first_voters.extend((1..=voters).map(record).filter(|_| quorum != "static" && id <= voters));
            directory.format((quorum != "asking").then_some(0));
            let (config, keys) = (Config::new(raft), vec![record(id).key()]);
            stage.hosts.insert(id, Host::new(config, directory, keys, id as u16));
        }
        (1..=nodes).for_each(|id| drop(stage.start(id).expect("a new directory")));
        stage.wait(Duration::from_secs(1));
        stage.shown.clear();
        stage
    }

    /// Starts a node, and returns the files that it has set aside. After a refusal with a hole, the node stands still.
    fn start(&mut self, id: u32) -> Result<Vec<Aside>, Refusal> {
        let (host, now) = (self.hosts.get_mut(&id).expect("a node"), self.network.clock());
        let (settings, mut lines) = (host.settings(), String::new());
        let decided = host.directory.start(&settings, now.wall, &mut lines);
        host.at_hole = AtHole::default();
        self.shown.extend(lines.lines().map(|line| format!("n{id} {line}\n")));
        if let Some(hole) = decided.as_ref().err().and_then(Refusal::hole).cloned() {
            match &mut host.standstill {
                Some(standstill) => standstill.resume(hole, &mut host.directory),
                None => host.standstill = Some(Standstill::new(settings, hole, 1, &mut host.directory)),
            }
            self.network.inputs.push_back((id, Input::Tick));
        } else if host.standstill.take().is_some() {
            self.network.forget(id);
        }
        let (Decision { repairs, ready }, mut out) = (decided?, Vec::new());
        host.node = Some(ready.into_node(now, &mut out));
        self.carry_out(id, out);
        Ok(repairs.aside)
    }

    /// Gives a node that stands still an input, and carries out all that follows.
    fn step_standstill(&mut self, id: u32, input: Input) {
        let (host, now, mut out) =
            (self.hosts.get_mut(&id).expect("a node"), self.network.clock().monotonic, Vec::new());
        let Host { standstill: Some(standstill), directory, .. } = host else { return };
        standstill.handle(now, input, directory, &mut out);
        let mut operations = standstill.take_operations();
        while !operations.is_empty() {
            let lines = operations.into_iter().flat_map(|op| directory.carry_out(op));
            self.shown.extend(lines.map(|line| format!("n{id} {line}\n")));
            standstill.on_written(now, directory, &mut out);
            operations = standstill.take_operations();
        }
        let next_start = standstill.next_start();
        host.at_hole = next_start.unwrap_or_default();
        self.carry_out(id, out);
        if next_start.is_some() {
            drop(self.start(id));
        }
    }

    fn kill(&mut self, id: u32) {
        self.hosts.entry(id).and_modify(|host| (host.node, host.standstill) = (None, None));
        self.network.disconnect(id);
    }

    fn view(&mut self) -> Outcome {
        for (id, node) in self.hosts.iter().filter_map(|(id, host)| Some((id, host.node.as_ref()?))) {
            let view = node.replica().view();
            let (start, end, epoch) = (view.log_start, view.log_end, view.last_epoch);
            let recovering = if view.is_recovering { ", recovering" } else { "" };
            let is_dynamic = node.replica().kraft_version() > 0;
            let voters = if is_dynamic { format!(", voters {}", self.names(view.voters)) } else { String::new() };
            writeln!(
                self.shown,
                "n{id} {:?} @{}, log {start}..{end}@{epoch}{voters}{recovering}",
                view.role, view.epoch
            )?;
        }
        Ok(())
    }
}

fn listener(id: u32) -> Listener {
    Listener { name: "PLAINTEXT".into(), endpoint: Endpoint::new("localhost", id as u16) }
}

fn cleanup(name: Option<&str>) -> Cleanup {
    if name == Some("keep") { Cleanup::Keep } else { Cleanup::Delete }
}

/// A file of a node, whose name may lack its leading zeros: `4.log`, `7-1.checkpoint`, `quorum-state`.
fn file(args: &mut ArgumentConsumer<'_>) -> Outcome<FileName> {
    let name = args.next_pos().ok_or("which file?")?;
    if let Some(in_root) = FileName::parse(name) {
        return Ok(in_root);
    }
    let name = match name.split_once('.').map(|(stem, suffix)| (stem, stem.split_once('-'), suffix)) {
        Some((_, Some((end, epoch)), suffix)) => format!("{end:0>20}-{epoch:0>10}.{suffix}"),
        Some((base, None, suffix)) => format!("{base:0>20}.{suffix}"),
        None => name.to_owned(),
    };
    Ok(FileName::parse(&format!("__cluster_metadata-0/{name}")).ok_or("no such file")?)
}
