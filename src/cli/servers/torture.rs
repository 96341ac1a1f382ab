//! `kraftbed torture --rounds N [--seed S]`: a real quorum, hurt again and again, and checked after every round.
#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "results are files")]

use std::error::Error;
use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use crate::campaign::store::files::{self, WriteError};
use crate::cli::servers::serve::{key_and_value, warn_of_overrides};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, say, say_lines};
use crate::cli::simulate::show;
use crate::outcome::Exit;
use crate::real_quorum::members::QuorumKind;
use crate::real_quorum::torture::{Fault, Options, Round, RoundError, Torture};
use crate::report::schema;
use crate::report::schema::torture::{FailedRound, TortureOutput, TortureRound, WaitAfterFault};
use crate::server::load::ledger::DeliveryGuarantee;
use crate::text::plain;
use crate::text::plain::counted;

/// Arguments of `torture`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The number of rounds.
    #[arg(long, default_value_t = 20, value_parser = numbers::whole(1..=u64::MAX))]
    rounds: u64,
    /// The seed of all random choices: faults, nodes, times, loads. Decimal, 0x…, or a git hash.
    #[arg(long, default_value = "1", value_parser = show::parse_seed)]
    seed: u64,
    /// The number of the first round. With `--rounds 1`, only this round runs.
    #[arg(long, default_value_t = 1, value_parser = numbers::whole(1..=u64::MAX))]
    first: u64,
    /// Nodes of the quorum.
    #[arg(long, default_value_t = 3, value_parser = numbers::whole::<u16>(1..=NODES_MAX))]
    nodes: u16,
    /// Port of the first node; the others follow it.
    #[arg(long, default_value_t = 19092, value_parser = numbers::whole::<u16>(1..=65000))]
    base_port: u16,
    /// A kind of fault; may be given several times. Without it, all kinds.
    #[arg(long = "fault", value_name = "NAME", value_parser = parse_fault)]
    faults: Vec<Fault>,
    /// Make the quorum dynamic, and add the faults that change or move voters. Each of them implies this option.
    #[arg(long)]
    dynamic: bool,
    /// The nodes clean their logs, and retain 1 MiB. A node that is away falls behind the leader's log, and needs a snapshot.
    #[arg(long)]
    clean: bool,
    /// A property for every node; may be given several times.
    #[arg(long = "override", value_name = "KEY=VALUE", value_parser = key_and_value)]
    overrides: Vec<(String, String)>,
    /// The folder of the quorum, which must be empty or missing. Default: sim-results/torture/SEED, whose earlier run is
    /// removed. A folder in which a round has failed is kept, and the next run uses SEED-2.
    #[arg(long)]
    dir: Option<PathBuf>,
    /// The limit for the median time from a leader's death to the next acknowledgement, such as 3s. Only rounds of
    /// kill_leader count. Above the limit, or without such a round, the exit code is 7.
    #[arg(long, value_parser = numbers::duration, allow_hyphen_values = true)]
    next_ack_median: Option<Duration>,
    /// The limit for the longest such time.
    #[arg(long, value_parser = numbers::duration, allow_hyphen_values = true)]
    next_ack_max: Option<Duration>,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

impl Arguments {
    fn kind(&self) -> QuorumKind {
        let is_implied = self.faults.iter().any(|fault| fault.needs_dynamic_quorum());
        if self.dynamic || is_implied { QuorumKind::Dynamic } else { QuorumKind::Static }
    }

    /// The faults to draw from.
    fn faults(&self) -> Result<Vec<Fault>, String> {
        let may = |fault: &Fault| self.nodes > 2 || !fault.needs_followers();
        if let Some(refused) = self.faults.iter().find(|fault| !may(fault)) {
            return Err(format!("--fault: {} takes three nodes or more, --nodes is {}", refused.name(), self.nodes));
        }
        // In a dynamic quorum, wipe is replace_disk.
        let suits = |fault: &Fault| match fault {
            Fault::Wipe => !self.dynamic,
            fault => self.dynamic || !fault.needs_dynamic_quorum(),
        };
        let all = || Fault::ALL.into_iter().filter(suits).filter(may).collect();
        let faults = if self.faults.is_empty() { all() } else { self.faults.clone() };
        if self.has_limit() && !faults.contains(&Fault::KillLeader) {
            return Err(
                "--next-ack-median and --next-ack-max are limits for kill_leader, which --fault leaves out".into()
            );
        }
        Ok(faults)
    }

    fn has_limit(&self) -> bool {
        self.next_ack_median.is_some() || self.next_ack_max.is_some()
    }
}

/// The results of all rounds.
#[derive(Debug)]
struct TortureResult<'a> {
    arguments: &'a Arguments,
    rounds: Vec<Round>,
    failed: Option<(Round, RoundError)>,
    took: Duration,
    /// The snapshots that nodes have installed, if they clean their logs.
    installed: Option<usize>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (options, _claimed) = options(arguments)?;
    let directory = options.directory.clone();
    let interrupted = Interrupted::catch()?;
    let began = Instant::now();
    let mut tally =
        TortureResult { arguments, rounds: Vec::new(), failed: None, took: Duration::ZERO, installed: None };
    let mut torture = Torture::launch(options, &interrupted.interrupt())?;
    warn_of_overrides(torture.members().plan().warnings(arguments.kind()));
    let mut has_failed = false;
    let mut early_end = None;
    let mut unsaid = None;
    for number in (arguments.first..).take(arguments.rounds.try_into().unwrap_or(usize::MAX)) {
        let mut drawn = None;
        match torture.run_round(number, |round| drawn = Some(round.clone())) {
            Ok(round) => {
                // The rounds go on if the file for these lines is on a full disk, and their result is kept.
                unsaid = unsaid.or(tally.tell(&round).err());
                tally.rounds.push(round);
            }
            Err(trouble) if interrupted.exit().is_some() && !trouble.is_violation() => {
                complain(format_args!(
                    "kraftbed: round {number} is unfinished, so its records are not checked or counted"
                ));
            }
            Err(trouble) => {
                has_failed = true;
                let Some(round) = drawn else {
                    complain(format_args!("kraftbed: before round {number}: {trouble}"));
                    complain(format_args!("files: {}", directory.display()));
                    // A quorum that never began says nothing about the safety of its records.
                    if tally.rounds.is_empty() && trouble.is_refusal() {
                        return Ok(Exit::Usage);
                    }
                    early_end = Some(exit_of(&trouble));
                    break;
                };
                tally.failed = Some((round, trouble));
                break;
            }
        }
        if let Some(exit) = interrupted.exit() {
            early_end = Some(exit);
            break;
        }
    }
    tally.installed = torture.snapshots_installed();
    drop(torture);
    tally.took = began.elapsed();
    let exit = early_end.unwrap_or_else(|| tally.exit());
    if !has_failed {
        remove_data(&directory)?;
    }
    let output = schema::pretty(&tally.output(exit));
    // The data of the quorum may have filled the disk. The results are shown all the same.
    let unwritten = files::put(&directory.join(RESULT), format!("{output}\n").as_bytes()).err();
    let said = match arguments.output.as_str() {
        "json" => say_lines(output),
        _ => tally.print(&directory, exit),
    };
    Ok(show::unless_unwritten(show::unless_unwritten(exit, unwritten), unsaid.or(said.err())))
}

fn exit_of(trouble: &RoundError) -> Exit {
    match trouble {
        trouble if trouble.is_violation() => Exit::Violated,
        trouble if trouble.is_environment() => Exit::Usage,
        RoundError::Swollen { .. } => Exit::Missed,
        _ => Exit::NoProgress,
    }
}

/// The options, and the folder, which is this command's own until the file is dropped.
fn options(arguments: &Arguments) -> Result<(Options, File), Box<dyn Error>> {
    let faults = arguments.faults()?;
    let is_owned =
        |key: &str| OWNED.contains(&key) || arguments.kind() == QuorumKind::Dynamic && JOINING.contains(&key);
    if let Some((key, _)) = arguments.overrides.iter().find(|(key, _)| is_owned(key)) {
        return Err(format!("--override {key}: torture sets this property itself, for each node").into());
    }
    // Last, because it removes the result of an earlier run.
    let own = || own_folder(&show::results_root().join("torture"), arguments.seed);
    let directory = arguments.dir.clone().unwrap_or_else(own);
    let claimed = claim(&directory)?;
    match &arguments.dir {
        None => clear(&directory)?,
        Some(given) if !files::entries(given).is_empty() => {
            return Err(
                format!("--dir {}: expected a directory that is empty or does not exist", given.display()).into()
            );
        }
        Some(_) => {}
    }
    let directory = std::path::absolute(&directory).map_err(|error| format!("{}: {error}", directory.display()))?;
    let cleaning = CLEANING.iter().filter(|_| arguments.clean).map(|&(key, value)| (key.to_owned(), value.to_owned()));
    let cleaning = cleaning.filter(|(key, _)| arguments.overrides.iter().all(|(given, _)| given != key));
    let options = Options {
        kind: arguments.kind(),
        seed: arguments.seed,
        nodes: arguments.nodes,
        base_port: arguments.base_port,
        faults,
        overrides: cleaning.chain(arguments.overrides.clone()).collect(),
        directory,
    };
    Ok((options, claimed))
}

/// The properties of `--clean`.
const CLEANING: [(&str, &str); 4] = [
    ("kraftbed.log.cleanup", "delete"),
    ("metadata.log.max.record.bytes.between.snapshots", "131072"),
    ("metadata.max.retention.bytes", "1048576"),
    // Snapshots count for the retention. With the producers of all rounds, they would leave no room for the log.
    ("kraftbed.producers.max", "64"),
];

/// Properties that tell the nodes of a quorum apart, or hold it together.
const OWNED: [&str; 9] = [
    "node.id",
    "broker.id",
    "listeners",
    "advertised.listeners",
    "log.dir",
    "log.dirs",
    "metadata.log.dir",
    "quorum.voters",
    "controller.quorum.voters",
];

/// Further such properties of a dynamic quorum.
const JOINING: [&str; 2] = ["controller.quorum.bootstrap.servers", "controller.quorum.auto.join.enable"];

/// The folder of a seed: the first of `7`, `7-2`, `7-3`, … in which no round has failed. The next run must not remove the logs of a
/// failure: real processes do not repeat a run exactly, so it may not fail again.
fn own_folder(root: &Path, seed: u64) -> PathBuf {
    // The data of the nodes stays beside a result only after a failure.
    let has_data = |folder: &Path| (1..=NODES_MAX).any(|node| folder.join(format!("node-{node}")).exists());
    let has_failed = |folder: &PathBuf| folder.join(RESULT).exists() && has_data(folder);
    let mut folders = files::numbered(&seed.to_string()).map(|name| root.join(name));
    folders.find(|folder| !has_failed(folder)).expect("invariant: the names do not end")
}

/// Creates a folder if it is missing, and keeps other `torture` commands out of it until the file is dropped. They would remove
/// the data of this one, which would then miss its records.
fn claim(folder: &Path) -> Result<File, String> {
    let opened = fs::create_dir_all(folder).and_then(|()| File::open(folder));
    let claimed = opened.map_err(|error| format!("{}: {error}", folder.display()))?;
    match claimed.try_lock() {
        Err(TryLockError::WouldBlock) => Err(format!("{}: another `torture` uses this folder", folder.display())),
        // Some file systems have no locks.
        _ => Ok(claimed),
    }
}

/// Removes the files of an earlier run. Other files stay.
fn clear(folder: &Path) -> Result<(), WriteError> {
    files_of_nodes(folder).chain([folder.join(RESULT)]).try_for_each(|path| files::remove(&path))
}

/// Removes the data of a clean run; its result is enough.
fn remove_data(directory: &Path) -> Result<(), WriteError> {
    files_of_nodes(directory).filter(|path| path.is_dir()).try_for_each(|path| files::remove(&path))
}

/// The data, the log and the properties of each node in the folder of a quorum.
fn files_of_nodes(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let of_node = |node| ["", ".log", ".properties"].map(|ending| folder.join(format!("node-{node}{ending}")));
    (1..=NODES_MAX).flat_map(of_node)
}

impl TortureResult<'_> {
    fn tell(&self, round: &Round) -> Result<(), Unwritten> {
        if self.arguments.output == "text" { say(line(round)) } else { Ok(()) }
    }

    fn exit(&self) -> Exit {
        match &self.failed {
            Some((_, trouble)) => exit_of(trouble),
            None if self.is_slow() => Exit::Missed,
            None => Exit::Passed,
        }
    }

    /// The times that the load had to wait in rounds of this fault, ascending.
    fn next_acks(&self, fault: Fault) -> Vec<Duration> {
        let mut times: Vec<Duration> =
            self.rounds.iter().filter(|round| round.fault == fault).map(|round| round.next_ack).collect();
        times.sort();
        times
    }

    fn is_slow(&self) -> bool {
        let times = self.next_acks(Fault::KillLeader);
        // Without a measured time, the limit counts as exceeded.
        let exceeds = |time: Option<&Duration>, limit: Option<Duration>| {
            limit.is_some_and(|limit| time.is_none_or(|&time| time > limit))
        };
        exceeds(times.get(times.len() / 2), self.arguments.next_ack_median)
            || exceeds(times.last(), self.arguments.next_ack_max)
    }

    fn print(&self, directory: &Path, exit: Exit) -> Result<(), Unwritten> {
        say("")?;
        for fault in Fault::ALL {
            let times = self.next_acks(fault);
            let Some(most) = times.last() else { continue };
            let median = times[times.len() / 2];
            say(format_args!(
                "{:<18} {:>4} rounds, next ack after {median:.2?}, at most {most:.2?}",
                fault.name(),
                times.len()
            ))?;
        }
        if self.arguments.has_limit() && self.next_acks(Fault::KillLeader).is_empty() {
            say("no round of kill_leader has passed, so the limits for the next ack were not checked")?;
        }
        if let Some((round, trouble)) = &self.failed {
            say(format_args!("FAILED {}", line(round)))?;
            say(trouble)?;
            say(format_args!("files: {}", directory.display()))?;
            say(format_args!("again: {}", self.replay(round)))?;
        }
        if let Some(installed) = self.installed {
            say(format_args!(
                "{} installed by nodes that were behind the leader's log",
                counted(installed, "snapshot")
            ))?;
        }
        let acked: u64 = self.rounds.iter().map(|round| round.records[0]).sum();
        let kept = if self.failed.is_none() { ", all of them there" } else { " in the clean rounds" };
        say(format_args!(
            "{}: {} clean, {} failed; {acked} records acknowledged{kept}, in {:.0?}",
            counted(self.rounds.len() + usize::from(self.failed.is_some()), "round"),
            self.rounds.len(),
            usize::from(self.failed.is_some()),
            self.took
        ))?;
        say(exit.word().to_uppercase())
    }

    /// The command that repeats a round. Its draws depend on the number of nodes and on the kinds of fault, too.
    fn replay(&self, round: &Round) -> String {
        let Arguments { seed, nodes, base_port, faults, dynamic, clean, overrides, .. } = self.arguments;
        let (program, first) = (show::program(), round.number);
        let mut line = format!(
            "{program} torture --seed {seed} --first {first} --rounds 1 --nodes {nodes} --base-port {base_port}"
        );
        line.extend(faults.iter().map(|fault| format!(" --fault {}", fault.name())));
        line.extend(dynamic.then_some(" --dynamic"));
        line.extend(clean.then_some(" --clean"));
        let pairs = overrides.iter().map(|(key, value)| plain::word(format!("{key}={value}")));
        line.extend(pairs.map(|pair| format!(" --override {pair}")));
        line
    }

    fn output(&self, exit: Exit) -> TortureOutput {
        let waits = |fault: Fault| {
            let times = self.next_acks(fault);
            let wait = WaitAfterFault {
                next_ack_max_ms: millis(*times.last()?),
                next_ack_median_ms: millis(times[times.len() / 2]),
                rounds: times.len(),
            };
            Some((fault.name().to_owned(), wait))
        };
        let failure = |(round, why): &(Round, RoundError)| FailedRound { round: written(round), why: why.to_string() };
        let failed = usize::from(self.failed.is_some());
        TortureOutput {
            each: self.rounds.iter().map(written).collect(),
            failed,
            failure: self.failed.as_ref().map(failure),
            faults: Fault::ALL.into_iter().filter_map(waits).collect(),
            nodes: self.arguments.nodes,
            passed: self.rounds.len(),
            records_acked: self.rounds.iter().map(|round| round.records[0]).sum(),
            rounds: self.rounds.len() + failed,
            seed: self.arguments.seed,
            verdict: exit.word().to_owned(),
            wall_seconds: self.took.as_secs_f64(),
            snapshots_installed: self.installed,
        }
    }
}

fn line(round: &Round) -> String {
    let [acked, failed, open] = round.records;
    let unsure = if failed + open > 0 { format!(", {failed} refused, {open} unknown") } else { String::new() };
    format!(
        "round {:>3}  {:<18} n{} after {:>4} ms  {} clients, {:>5}/s of {:>4} B, {:<13}  next ack {:>8.2?}  {acked} acked{unsure}, log ends at {}",
        round.number,
        round.fault.name(),
        round.victim,
        round.after.as_millis(),
        round.clients,
        round.rate,
        round.value_bytes,
        promise(round.promise),
        round.next_ack,
        round.end
    )
}

fn written(round: &Round) -> TortureRound {
    let [acked, refused, unknown] = round.records;
    TortureRound {
        acked,
        after_ms: round.after.as_millis() as u64,
        clients: round.clients,
        end: round.end.0,
        fault: round.fault.name().to_owned(),
        next_ack_ms: millis(round.next_ack),
        number: round.number,
        promise: promise(round.promise).to_owned(),
        records_per_second: round.rate,
        refused,
        unknown,
        value_bytes: round.value_bytes,
        victim: round.victim,
    }
}

fn millis(time: Duration) -> f64 {
    time.as_secs_f64() * 1000.0
}

fn promise(promise: DeliveryGuarantee) -> &'static str {
    match promise {
        DeliveryGuarantee::ExactlyOnce => "exactly once",
        DeliveryGuarantee::AtLeastOnce => "at least once",
    }
}

fn parse_fault(text: &str) -> Result<Fault, String> {
    let names = || Fault::ALL.map(Fault::name).join(", ");
    Fault::parse(text).ok_or_else(|| format!("expected one of {}", names()))
}

/// The result of all rounds, in the folder of the quorum.
const RESULT: &str = "torture.json";

const NODES_MAX: u16 = 9;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_removes_only_the_files_of_an_earlier_one() {
        let folder = tempfile::TempDir::new().expect("a folder");
        let [ours, theirs] = [["node-1/data", "node-1.log", RESULT], ["node-1.txt", "notes/a", "plot.png"]];
        let path = |name: &str| folder.path().join(name);
        ours.iter().chain(&theirs).for_each(|name| files::put(&path(name), b"text").expect("a file"));
        clear(folder.path()).expect("the folder can be written");
        assert!(theirs.iter().all(|name| path(name).exists()) && !ours.iter().any(|name| path(name).exists()));
    }

    #[test]
    fn the_folder_of_a_failed_round_stays() {
        let folder = tempfile::TempDir::new().expect("a folder");
        let root = folder.path().join("torture");
        assert_eq!(own_folder(&root, 7), root.join("7"));
        fs::create_dir_all(root.join("7").join("node-1")).expect("the folder can be made");
        assert_eq!(own_folder(&root, 7), root.join("7"), "that run was killed");
        fs::write(root.join("7").join(RESULT), "{}").expect("the folder can be written");
        assert_eq!(own_folder(&root, 7), root.join("7-2"));
    }
}
