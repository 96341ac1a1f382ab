//! One round: load, fault, recovery, quiet, comparison.
//!
//! **Invariants**
//! - a round begins and ends with all nodes running, caught up, and voters;
//! - a node is wiped only with three nodes or more, and the next one only when it has all records again and votes.

#![expect(clippy::disallowed_types, clippy::disallowed_methods, reason = "a real quorum takes real time")]

mod damage;
mod moves;
mod voters;

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::check::final_state::NodeLog;
use crate::client::producer::{Idempotence, Settings};
use crate::client::quorum_info::QuorumInfo;
use crate::ids::Offset;
use crate::log::Cleanup;
use crate::node::Config;
use crate::prng::Prng;
use crate::real_quorum::logs;
use crate::real_quorum::members::{Members, Plan, QuorumKind, Signal, system};
use crate::real_quorum::relay::Relay;
use crate::real_quorum::torture::fault::VoterFault;
use crate::real_quorum::torture::load::{self, Load, LoadResult, Window};
use crate::real_quorum::torture::strangers::Strangers;
use crate::real_quorum::torture::witness::{Replay, Witness};
use crate::real_quorum::torture::{Fault, Options, RoundError, disks};
use crate::server::admin;
use crate::server::clock::Clock;
use crate::server::load::ledger::{DeliveryGuarantee, Ledger};
use crate::server::load::reading::Reader;
use crate::server::run::read_properties;
use crate::server::signals::Interrupt;
use crate::server::snapshot_monitor::INSTALLED;

/// A quorum that is tortured.
#[derive(Debug)]
pub struct Torture {
    options: Options,
    members: Members,
    /// One in front of each node, in their order. Nodes advertise only these.
    relays: Vec<Relay>,
    /// `None` if the nodes keep all records.
    cleaning: Option<Cleaning>,
}

/// The state of a torture whose nodes clean their logs.
#[derive(Debug)]
struct Cleaning {
    /// The configuration of a node.
    node: Config,
    retention_bytes: u64,
    replay: Replay,
}

/// The draws of a round, and its result.
#[derive(Clone, Debug)]
pub(crate) struct Round {
    /// Its number, from 1.
    pub number: u64,
    pub fault: Fault,
    /// The node it struck; the first of them, if several.
    pub victim: u16,
    /// How long after the load began.
    pub after: Duration,
    /// How often an acknowledged record may be there.
    pub promise: DeliveryGuarantee,
    /// Producers.
    pub clients: u32,
    /// Records a second.
    pub rate: u64,
    pub value_bytes: usize,
    /// From the fault to the first acknowledgement of something that was sent after it; among strangers the longest wait
    /// for one.
    pub next_ack: Duration,
    /// Records acknowledged, refused, and with an unknown fate.
    pub records: [u64; 3],
    /// Where the log ended when it was compared.
    pub end: Offset,
}

impl Torture {
    /// Starts the quorum.
    pub(crate) fn launch(options: Options, interrupt: &Interrupt) -> Result<Torture, RoundError> {
        assert!(!options.faults.is_empty(), "nothing would be done");
        let relays = (1..=options.nodes).map(|node| relay_to(&options, node)).collect::<Result<Vec<_>, _>>()?;
        let plan = Plan {
            nodes: options.nodes,
            base_port: options.base_port,
            advertised: relays.iter().map(Relay::endpoint).collect(),
            metrics_base_port: None,
            directory: options.directory.clone(),
            overrides: options.overrides.clone(),
        };
        let mut members = Members::prepare_on_free_ports(plan, options.kind, interrupt)?;
        for (node, relay) in members.plan().ids().zip(&relays) {
            relay.guard(members.ports(node));
        }
        members.launch_all()?;
        // The nodes themselves report errors in their properties.
        let settings = read_properties(&members.plan().properties_file(1), &[]).ok();
        let cleaning = settings.filter(|read| read.snapshots.cleanup == Cleanup::Delete).map(|read| Cleaning {
            replay: Replay::new(&read.node),
            node: read.node,
            retention_bytes: read.snapshots.retention_bytes.unwrap_or(u64::MAX),
        });
        Ok(Torture { options, members, relays, cleaning })
    }

    /// How many snapshots the nodes have installed so far, according to their logs; `None` if they do not clean.
    pub(crate) fn snapshots_installed(&self) -> Option<usize> {
        let plan = self.members.plan();
        let said = plan.ids().map(|node| fs::read_to_string(plan.said_file(node)).unwrap_or_default());
        self.cleaning.is_some().then(|| said.map(|said| said.matches(INSTALLED).count()).sum())
    }

    /// The processes.
    pub fn members(&self) -> &Members {
        &self.members
    }

    /// Runs round `number`. `tell` gets its draws before the load begins.
    pub(crate) fn run_round(&mut self, number: u64, tell: impl FnMut(&Round)) -> Result<Round, RoundError> {
        self.make_round(number, tell).map_err(|error| match error {
            // Without the nodes that have ended or hang, there may be no progress.
            RoundError::NoAck { .. } | RoundError::NoQuiet { .. } => {
                let silent = |members: &Members| members.silence().map(|what| RoundError::NoQuiet { what });
                self.dead_node().or_else(|| silent(&self.members)).unwrap_or(error)
            }
            error => error,
        })
    }

    fn make_round(&mut self, number: u64, mut tell: impl FnMut(&Round)) -> Result<Round, RoundError> {
        let quiet = self.await_quiet()?;
        let mut round = self.draw(number, quiet.leader);
        tell(&round);
        let settings = self.settings(&round);
        let from = Offset(quiet.high_watermark as u64);
        let mut prng = Prng::new(self.options.seed, number << 1 | 1);
        let (witness, window) = self.start_witness(&round, &settings)?.unzip();
        let plan = load::Plan {
            settings: settings.clone(),
            clients: round.clients,
            rate: round.rate,
            value_bytes: round.value_bytes,
            seed: prng.word(),
        };
        let load = Load::start(plan, window, self.members.interrupt().clone());
        let load = load.map_err(|source| system("start the load", source))?;
        load.next_ack(load.now(), ACK_WITHIN).ok_or(RoundError::NoAck { within: ACK_WITHIN })?;
        self.members.pause(round.after)?;
        round.next_ack = self.inject(&round, &load, &mut prng)?;
        sleep(Duration::from_millis(prng.range(100..600)));
        let told = load.finish().map_err(|source| system("run the load", source))?;
        round.records = [told.acked, told.failed, told.open];
        let quiet = self.await_quiet()?;
        round.end = Offset(quiet.high_watermark as u64);
        self.await_files(quiet.leader, from, round.end)?;
        match witness {
            Some(witness) => self.compare_cleaned(&round, told, witness)?,
            None => self.compare(&round, &settings, told, from)?,
        }
        Ok(round)
    }

    /// If the nodes clean their logs, starts a consumer where the last one has ended. The load may be a quarter of the retention
    /// ahead of it.
    fn start_witness(&self, round: &Round, settings: &Settings) -> Result<Option<(Witness, Window)>, RoundError> {
        let Some(cleaning) = &self.cleaning else { return Ok(None) };
        let witness = Witness::start(self.reader(settings)?, cleaning.replay.end());
        let witness = witness.map_err(|source| system("make a consumer", source))?;
        let records_max = (cleaning.retention_bytes / 4 / (round.value_bytes as u64 + OVERHEAD_BYTES)).max(1);
        let window = Window { consumer: witness.progress(), records_max };
        Ok(Some((witness, window)))
    }

    fn reader(&self, settings: &Settings) -> Result<Reader, RoundError> {
        let reader = Reader::new(settings, Prng::new(self.options.seed, 0), Clock::start());
        Ok(reader.map_err(|source| system("make a consumer", source))?.until(self.members.interrupt()))
    }

    fn draw(&self, number: u64, leader: i32) -> Round {
        let mut prng = Prng::new(self.options.seed, number << 1);
        let faults = &self.options.faults;
        let mut ticket = prng.below(faults.iter().map(|fault| fault.weight()).sum());
        let drawn = faults.iter().find(|fault| match ticket.checked_sub(fault.weight()) {
            Some(rest) => {
                ticket = rest;
                false
            }
            None => true,
        });
        let fault = *drawn.expect("invariant: the ticket lies below the sum");
        let leads = |node: u16| i32::from(node) == leader;
        let followers: Vec<u16> = self.members.plan().ids().filter(|&node| !leads(node)).collect();
        let victim = match fault {
            Fault::KillFollower => *prng.pick(&followers),
            Fault::Wipe
            | Fault::Damage
            | Fault::MoveNode
            | Fault::Voters(VoterFault::ReplaceDisk | VoterFault::ShrinkAndGrow | VoterFault::KillDuringChange) => {
                prng.range(1..u64::from(self.options.nodes) + 1) as u16
            }
            _ => u16::try_from(leader).expect("invariant: ids of nodes are small"),
        };
        let mut round = Round {
            number,
            fault,
            victim,
            after: Duration::from_millis(prng.range(50..1500)),
            promise: if prng.chance(2, 3) { DeliveryGuarantee::ExactlyOnce } else { DeliveryGuarantee::AtLeastOnce },
            clients: prng.range(1..5) as u32,
            rate: *prng.pick(&[100, 1_000, 5_000, 20_000]),
            value_bytes: *prng.pick(&[16, 100, 1_000]),
            next_ack: Duration::ZERO,
            records: [0; 3],
            end: Offset::ZERO,
        };
        if self.cleaning.is_some() {
            round.rate = round.rate.max((CLEANED_BYTES_PER_SECOND / round.value_bytes as u64).min(20_000));
        }
        round
    }

    fn settings(&self, round: &Round) -> Settings {
        let plan = self.members.plan();
        let mut settings = Settings::new(plan.clients_endpoints(), "kraftbed-torture", TOPIC);
        settings.idempotence = match round.promise {
            DeliveryGuarantee::ExactlyOnce => Idempotence::On,
            DeliveryGuarantee::AtLeastOnce => Idempotence::Off,
        };
        if matches!(round.fault, Fault::MoveNode | Fault::MoveAll) {
            // Clients need a bootstrap address that outlasts the move. They send their records to the advertised one.
            settings.bootstrap.extend(plan.ids().map(|node| plan.endpoint(node)));
        }
        settings.request_timeout = round.fault.request_timeout();
        settings
    }

    /// Injects the fault of the round, and undoes it. Returns how long the load waited for an acknowledgement.
    fn inject(&mut self, round: &Round, load: &Load, prng: &mut Prng) -> Result<Duration, RoundError> {
        let since = load.now();
        let ack = || load.next_ack(since, ACK_WITHIN).ok_or(RoundError::NoAck { within: ACK_WITHIN });
        let victim = round.victim;
        let fault = match (round.fault, self.options.kind) {
            (Fault::Wipe, QuorumKind::Dynamic) => Fault::Voters(VoterFault::ReplaceDisk),
            (fault, _) => fault,
        };
        // A change of voters draws its own pauses.
        let pause = Duration::from_millis(if matches!(fault, Fault::Voters(_)) { 0 } else { prng.below(1500) });
        match fault {
            Fault::KillLeader | Fault::KillFollower => {
                self.members.kill(victim);
                // While a lone voter is down, there are no acknowledgements.
                let waited = if self.options.nodes > 2 { Some(ack()?) } else { None };
                sleep(pause);
                if waited.is_some() {
                    self.await_cleaning(victim);
                }
                self.members.launch(victim)?;
                waited.map_or_else(ack, Ok)
            }
            Fault::StopLeader => {
                self.members.signal(victim, Signal::STOP);
                let waited = ack();
                sleep(pause);
                self.await_cleaning(victim);
                self.members.signal(victim, Signal::CONT);
                waited
            }
            Fault::Wipe => self.wipe(victim, ack),
            Fault::Damage => self.damage(victim, ack),
            Fault::DamageAll => self.damage_all().and_then(|()| ack()),
            Fault::RollingRestart => {
                let mut nodes: Vec<u16> = self.members.plan().ids().collect();
                prng.shuffle(&mut nodes);
                for node in nodes {
                    self.stop(node)?;
                    self.members.launch(node)?;
                    self.await_quiet()?;
                }
                ack()
            }
            Fault::KillAll => {
                self.kill_and_launch_all()?;
                ack()
            }
            Fault::CutConnections => {
                for _ in 0..prng.range(1..6) {
                    self.relays.iter().for_each(Relay::cut);
                    sleep(Duration::from_millis(prng.range(20..300)));
                }
                ack()
            }
            Fault::Strangers => self.let_strangers_in(load, prng),
            Fault::Voters(fault) => self.change_voters(fault, victim, load, prng),
            Fault::MoveNode => self.move_nodes(&[victim], load, prng),
            Fault::MoveAll => self.move_nodes(&self.members.running(), load, prng),
        }
    }

    /// Starts a node again with nothing, and waits until it has everything. Returns the result of `ack`.
    fn wipe(&mut self, victim: u16, ack: impl Fn() -> Result<Duration, RoundError>) -> Result<Duration, RoundError> {
        let before = self.epoch()?;
        self.members.kill(victim);
        self.members.wipe(victim)?;
        self.members.launch(victim)?;
        let waited = ack()?;
        self.await_return(before)?;
        Ok(waited)
    }

    fn kill_and_launch_all(&mut self) -> Result<(), RoundError> {
        for node in self.members.plan().ids() {
            self.members.signal(node, Signal::KILL);
        }
        for node in self.members.plan().ids() {
            self.members.kill(node);
        }
        Ok(self.members.launch_all()?)
    }

    /// Waits for some seconds, or until the leader has removed records that a node which is away lacks. It then needs a snapshot.
    fn await_cleaning(&self, away: u16) {
        let plan = self.members.plan();
        let Some(Ok(lacked)) = self.cleaning.as_ref().map(|_| disks::end(&plan.log_directory(away), Offset::ZERO))
        else {
            return;
        };
        let others: Vec<u16> = plan.ids().filter(|&node| node != away).collect();
        let start = || admin::log_start(&plan.endpoint(self.members.leader(&others)?.1));
        let end = Instant::now() + CLEANED_WITHIN;
        while start() <= Some(lacked) && Instant::now() < end && !self.members.interrupt().is_set() {
            sleep(POLL * 5);
        }
    }

    /// Lets strangers attack the nodes for some seconds. Returns the longest wait of the load for an acknowledgement.
    fn let_strangers_in(&mut self, load: &Load, prng: &mut Prng) -> Result<Duration, RoundError> {
        let ports = self.members.plan().ids().map(|node| self.members.plan().endpoint(node).port).collect();
        let strangers = Strangers::send(ports, prng.word()).map_err(|source| system("send strangers", source))?;
        let end = Instant::now() + Duration::from_millis(prng.range(3000..8000));
        let mut longest = Duration::ZERO;
        while Instant::now() < end {
            let waited = load.next_ack(load.now(), ACK_WITHIN).ok_or(RoundError::NoAck { within: ACK_WITHIN })?;
            longest = longest.max(waited);
            sleep(POLL);
        }
        drop(strangers);
        for node in self.members.running() {
            let mebibytes = self.members.resident_bytes(node) >> 20;
            if mebibytes > MEBIBYTES_MAX {
                return Err(RoundError::Swollen { node, mebibytes, owed: MEBIBYTES_MAX });
            }
        }
        Ok(longest)
    }

    /// Asks a node to stop, and waits for its end.
    fn stop(&mut self, node: u16) -> Result<(), RoundError> {
        self.members.signal(node, Signal::TERM);
        match self.members.await_end(node, STOP_WITHIN) {
            Some(status) if status.success() => {}
            Some(status) => {
                let how = format!("{status}: {}", self.members.last_line(node));
                return Err(RoundError::BadEnd { node, how });
            }
            None => {
                return Err(RoundError::BadEnd { node, how: format!("it still runs after {STOP_WITHIN:?}") });
            }
        }
        Ok(())
    }

    /// The newest epoch that has a leader.
    fn epoch(&self) -> Result<i32, RoundError> {
        let newest = self.members.leader(&self.members.running()).map(|(epoch, _)| epoch);
        newest.ok_or_else(|| RoundError::NoQuiet { what: "no node leads".into() })
    }

    /// Waits until a wiped node has everything again. The leader of the epoch in which it was wiped still counts what the
    /// node had: only a later one knows.
    fn await_return(&mut self, before: i32) -> Result<(), RoundError> {
        let end = Instant::now() + QUIET_WITHIN;
        while self.await_quiet()?.epoch <= before {
            if Instant::now() > end {
                return Err(RoundError::NoQuiet { what: format!("epoch {before} does not end") });
            }
            self.members.pause(POLL)?;
        }
        Ok(())
    }

    /// Waits until a node leads and all others have fetched everything that is committed.
    fn await_quiet(&mut self) -> Result<QuorumInfo, RoundError> {
        let end = Instant::now() + QUIET_WITHIN;
        loop {
            if let Some(died) = self.dead_node() {
                return Err(died);
            }
            let what = match self.describe() {
                Ok(info) => match laggard(&info) {
                    None => return Ok(info),
                    Some(what) => what,
                },
                Err(what) => what,
            };
            if Instant::now() > end {
                return Err(RoundError::NoQuiet { what });
            }
            self.members.pause(POLL)?;
        }
    }

    /// Waits until the leader's files have the records from `from` to `to`. Its followers can commit them before that.
    fn await_files(&self, leader: i32, from: Offset, to: Offset) -> Result<(), RoundError> {
        let (directory, end) = (self.members.plan().log_directory(leader as u16), Instant::now() + QUIET_WITHIN);
        while !disks::end(&directory, from).is_ok_and(|written| written >= to) && Instant::now() < end {
            self.members.pause(POLL)?;
        }
        Ok(())
    }

    /// A node that should run, and has ended.
    fn dead_node(&mut self) -> Option<RoundError> {
        self.members.ended().into_iter().next().map(RoundError::from)
    }

    /// The leader's own view of the quorum.
    fn describe(&self) -> Result<QuorumInfo, String> {
        let (_, leader) = self.members.leader(&self.members.running()).ok_or("no node leads")?;
        admin::quorum(&self.members.plan().endpoint(leader)).map_err(|error| error.to_string())
    }

    /// Compares the acknowledgements with the log: as a client reads it, and in every node's files.
    fn compare(&self, round: &Round, settings: &Settings, told: LoadResult, from: Offset) -> Result<(), RoundError> {
        let mut reader = self.reader(settings)?;
        let mut read = told.ledger.clone();
        reader
            .read(from, round.end, |fetched| {
                for batch in fetched.batches.iter().filter(|batch| !batch.is_control() && batch.base_offset() >= from) {
                    read.find(batch);
                }
            })
            .map_err(RoundError::of_read)?;
        judge(read, "read by a client")?;
        let mut first = None;
        for log in logs::each(&self.members, from, round.end) {
            let NodeLog { node, batches } = log?;
            let mut ledger = told.ledger.clone();
            let data = batches.iter().filter(|batch| !batch.is_control());
            data.for_each(|batch| ledger.find(batch));
            judge(ledger, &format!("in the files of node {node}"))?;
            match &first {
                None => first = Some(batches),
                Some(first) => {
                    if let Some(what) = disks::difference(first, &batches, round.end) {
                        let place = format!("in the files of node 1 and of node {node}");
                        return Err(RoundError::Wrong { place, what });
                    }
                }
            }
        }
        Ok(())
    }

    /// Compares the acknowledgements with the batches that the consumer has read, and those with every node's files.
    fn compare_cleaned(&mut self, round: &Round, told: LoadResult, witness: Witness) -> Result<(), RoundError> {
        let Cleaning { node: config, replay, .. } = self.cleaning.as_mut().expect("invariant: the nodes clean");
        let batches = witness.finish(round.end)?;
        let mut ledger = told.ledger;
        batches.iter().filter(|batch| !batch.is_control()).for_each(|batch| ledger.find(batch));
        judge(ledger, "read by a client")?;
        replay.extend(batches);
        let mut oldest = round.end;
        for node in self.members.plan().ids() {
            let wrong = |what| RoundError::Wrong { place: format!("in the files of node {node}"), what };
            let start = replay.compare(config, &self.members.plan().log_directory(node), round.end)?;
            oldest = oldest.min(start.map_err(wrong)?);
        }
        replay.forget_below(oldest);
        Ok(())
    }
}

/// A relay to a node, on a new port.
fn relay_to(options: &Options, node: u16) -> Result<Relay, RoundError> {
    let address = SocketAddr::from((Ipv4Addr::LOCALHOST, options.base_port + node - 1));
    Ok(Relay::start(address).map_err(|source| system("make a relay", source))?)
}

fn judge(ledger: Ledger, place: &str) -> Result<(), RoundError> {
    let report = ledger.close();
    if report.is_clean() {
        return Ok(());
    }
    Err(RoundError::Wrong { place: place.to_owned(), what: report.to_string() })
}

/// Names a replica that has not fetched everything yet. An unknown high watermark counts as not fetched.
fn laggard(info: &QuorumInfo) -> Option<String> {
    if info.high_watermark < 0 {
        return Some(format!("leader {} does not know the high watermark", info.leader));
    }
    let end = info.voters.iter().find(|voter| voter.id == info.leader).map_or(-1, |leader| leader.end);
    match info.voters.iter().find(|voter| voter.end < end) {
        Some(voter) => Some(format!("node {} is at {}, the log ends at {end}", voter.id, voter.end)),
        None if info.high_watermark < end => {
            Some(format!("{} is committed, the log ends at {end}", info.high_watermark))
        }
        None => None,
    }
}

/// The topic of all records.
const TOPIC: &str = "__cluster_metadata";

/// How long the first acknowledgement may take.
const ACK_WITHIN: Duration = Duration::from_secs(60);

/// How long a node stays away at most, so that the others clean their logs.
const CLEANED_WITHIN: Duration = Duration::from_secs(5);

/// The least load on nodes that clean their logs, in bytes of values.
const CLEANED_BYTES_PER_SECOND: u64 = 1_000_000;

/// The bytes of a batch of one record, without the value.
const OVERHEAD_BYTES: u64 = 70;

/// The most memory that a node may use, whatever its clients ask.
const MEBIBYTES_MAX: u64 = 200;

/// How long a quorum may take to come to rest.
const QUIET_WITHIN: Duration = Duration::from_secs(60);

/// How long a node may take to stop when asked to.
const STOP_WITHIN: Duration = Duration::from_secs(30);

/// How often the quorum is looked at.
const POLL: Duration = Duration::from_millis(20);
