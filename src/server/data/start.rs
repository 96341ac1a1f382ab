//! From a configuration and a data directory to a node: format when empty, check that the two belong together, and recover.

use std::fmt;
use std::io;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId};
use crate::log::checkpoint::{read_meta, read_recovery_point};
use crate::log::{FileName, FileRange, Layout, MetaProperties, QuorumState, Recovered, RecoveryError};
use crate::node::output::Output;
use crate::node::settings::{ServerConfig, ServerSettings, VoterSource};
use crate::node::{Config, Node};
use crate::plant::Quirk;
use crate::prng::Prng;
use crate::raft::{Features, VoterSettings};
use crate::record::VoterRecord;
use crate::server::clock::Clock;
use crate::server::console::{Console, Level};
use crate::server::data::allow_vote;
use crate::server::data::files::{DataDirectory, FileError, has_log_besides};
use crate::server::data::initial_voters::voter_record;
use crate::server::data::recover::recover;
use crate::server::data::{snapshots, voters};
use crate::server::entropy;
use crate::server::net::addresses::host_name;

/// Why a node does not start.
#[derive(Debug)]
pub enum StartError {
    /// A planted bug is configured; those belong to the simulator.
    Planted(Quirk),
    /// The directory belongs to another node.
    OtherNode { found: ReplicaId, configured: ReplicaId },
    /// The directory belongs to another cluster.
    OtherCluster { found: String, configured: String },
    /// The directory has another id than the one asked for.
    OtherDirectory { found: DirectoryId, configured: DirectoryId },
    /// Another directory of `log.dirs` has a log.
    OtherLog { found: String, configured: String },
    /// Several voters were added or removed since this voter last wrote its quorum-state, which is this file. `is_alone`: it is
    /// the only voter that is left.
    OtherVoters { found: String, configured: String, file: PathBuf, is_alone: bool },
    /// A file of the log is missing, and the log goes on at offset `next`.
    MissingFile { file: FileName, next: Offset },
    /// The bytes found cannot be trusted.
    Recovery(RecoveryError),
    /// A file operation failed.
    File(FileError),
    /// The operating system gives no randomness.
    Randomness(io::Error),
}

/// Starts a node on a directory. An empty directory is formatted first, with this directory id or with a random one.
/// The node's first outputs go to `out`.
pub(crate) fn start(
    ServerSettings { mut config, snapshots, membership }: ServerSettings,
    directory_id: Option<DirectoryId>,
    directory: &mut DataDirectory,
    console: &Console,
    clock: &Clock,
    out: &mut Vec<Output>,
) -> Result<Node, StartError> {
    let has_no_host = config.node.advertised.first().is_some_and(|own| own.endpoint.host.is_empty());
    name_host(&mut config, console);
    let ServerConfig { node: mut config, log_dir, other_log_dirs, segment_bytes, names_cluster, .. } = config;
    if let Some(plant) = config.raft.quirks.iter().next() {
        return Err(StartError::Planted(plant));
    }
    // Where directories were given in another order, an empty first one would be formatted, and the node would forget what
    // it has voted for. (Kafka: `KafkaRaftServer.initializeLogDirs`.)
    if let Some(found) = other_log_dirs.into_iter().find(|dir| has_log_besides(directory, Path::new(dir))) {
        return Err(StartError::OtherLog { found, configured: log_dir });
    }
    let id = directory_id.map_or_else(random_directory_id, Ok)?;
    if trace_of_use(directory)?.is_none() {
        // Kafka's test server formats by itself, too. A random id is a key that has never voted, but a static list has no keys.
        let is_new = directory_id.is_none() && config.raft.voters.is_empty();
        let (meta, format) = (meta_of(&config, id), if is_new { Layout::format_new_voter } else { Layout::format });
        directory.perform_all(&format(&meta, config.topic_id))?;
        let (root, id) = (directory.root().display(), &meta.directory_id);
        console.log(
            Level::Info,
            "StorageTool",
            format_args!("Formatted {root} with cluster.id {} directory.id {id}", meta.cluster_id),
        );
        if !names_cluster && !is_on_one_machine(hosts(&config)) {
            console.log(Level::Warn, "StorageTool", SHARED_CLUSTER_ID);
        }
    }
    complete(id, directory, console)?;
    // Before recovery, which removes damaged records: they may be those of another node.
    if let Some(meta) = owner(directory)? {
        if !names_cluster {
            config.cluster_id = meta.cluster_id.clone();
        }
        check_owner(&config, directory_id, &meta)?;
    }
    let files = directory.list()?;
    announce_reading(&files, console);
    let (recovered, mut found, mut layout) = recover(&config, segment_bytes, snapshots, directory, console)?;
    snapshots::spare_kafkas(&mut found, directory, console)?;
    record_loss(&recovered, &mut layout, directory)?;
    voters::check(&mut config.raft, &membership, &recovered, &found, directory.root(), console)?;
    report(&recovered, &files, directory, console);
    let mut prng = entropy::prng().map_err(StartError::Randomness)?;
    config.raft.fetch_timeout = staggered(config.raft.fetch_timeout, &mut prng);
    // The node's thread itself reads the files. If it read for several clients in a row, followers would wait too long, and
    // give up their leader.
    config.raft.loads_max = 1;
    config.raft.load_bytes_max = LOAD_BYTES_MAX;
    if allow_vote::was_allowed(directory.root()) {
        config.raft.election_timeout = config.raft.election_timeout.saturating_mul(allow_vote::TIMEOUT_FACTOR);
    }
    let is_host_guessed = has_no_host && !voters::is_recorded_host_gone(&config.raft, &recovered, &found);
    let features = Features {
        found,
        voters: VoterSettings { is_key_pinned: directory_id.is_some(), is_host_guessed, ..membership.voters },
    };
    // Reading the log may take minutes. They must not count for the timers: the node would campaign at once.
    Ok(Node::new(config, recovered, Some(features), layout, prng, clock.now(), out))
}

/// Says why the epoch is large if [`recover`] has made up for a quorum-state that was not among these files.
fn explain_epoch(files: &[(FileName, u64)], recovered: &Recovered, console: &Console) {
    let had_state = files.iter().any(|(file, _)| *file == FileName::QuorumState);
    if let Some(QuorumState { epoch, .. }) = recovered.quorum.as_ref().filter(|_| !had_state) {
        let what =
            format!("The log has records, but quorum-state is missing, so this node goes on after epoch {epoch}");
        console.log(Level::Warn, "RaftManager", format_args!("{what}. {}", allow_vote::SKIPPED_EPOCHS));
    }
}

/// Remembers that synced data was lost. After a new loss, the replica moves to an epoch without a leader, and it must not do so again
/// at each start.
fn record_loss(recovered: &Recovered, layout: &mut Layout, directory: &mut DataDirectory) -> Result<(), FileError> {
    let operations = recovered.recovering.map_or_else(Vec::new, |above| layout.record_loss(above));
    directory.perform_all(&operations)
}

/// Listeners without a host are advertised under the name of this machine, as Kafka does.
pub(super) fn name_host(config: &mut ServerConfig, console: &Console) {
    if !config.needs_host_name() {
        return;
    }
    let found = host_name();
    let host = found.as_deref().unwrap_or("localhost");
    match found {
        Some(_) => {
            console.log(Level::Info, "ListenerInfo", format_args!("Listeners without a host are advertised at {host}"))
        }
        None => {
            let why = "the name of this machine has no address: clients elsewhere need advertised.listeners";
            console.log(Level::Warn, "ListenerInfo", why);
        }
    }
    config.name_host(host);
}

/// Gives a directory an id that has none: Kafka 3.3 to 3.6 formatted such.
fn complete(id: DirectoryId, directory: &mut DataDirectory, console: &Console) -> Result<(), StartError> {
    let meta = FileRange { file: FileName::MetaProperties, at: 0, length: META_BYTES_MAX };
    let operations = directory.read(meta)?.and_then(|meta| Layout::complete(&meta, id));
    for operation in operations.iter().flatten() {
        directory.perform(operation)?;
    }
    if operations.is_some() {
        let root = directory.root().display();
        console.log(Level::Info, "StorageTool", format_args!("{root} had no directory.id and is given {id}"));
    }
    Ok(())
}

/// A timeout that is this node's own, up to a tenth longer than the configured one.
///
/// Followers of a leader that dies have had its last answer within the same millisecond. If their patience ended alike they would
/// vote for themselves at the same moment, and the election would have to be held again after a second or two. (Kafka's do.
/// In the simulator delays and clocks tell them apart, or deliberately do not.)
fn staggered(timeout: Duration, prng: &mut Prng) -> Duration {
    let tenth = u64::try_from(timeout.as_nanos()).unwrap_or(u64::MAX) / 10;
    timeout.saturating_add(Duration::from_nanos(prng.below(tenth.max(1))))
}

/// The hosts of the quorum.
fn hosts(config: &Config) -> impl Iterator<Item = &str> {
    let voters = &config.raft.voters;
    let listed = voters.iter().filter_map(move |voter| voters.endpoint(voter.key.id));
    config.raft.bootstrap.iter().chain(listed).map(|endpoint| &*endpoint.host)
}

/// Whether all nodes of a quorum are on this machine, as those of the examples are. They need no `cluster.id`.
fn is_on_one_machine<'h>(mut hosts: impl Iterator<Item = &'h str>) -> bool {
    hosts.all(|host| host == "localhost" || host.parse::<IpAddr>().is_ok_and(|address| address.is_loopback()))
}

/// A long log without a snapshot takes minutes, in which the node answers no request.
fn announce_reading(files: &[(FileName, u64)], console: &Console) {
    let segments = files.iter().filter(|(file, _)| matches!(file, FileName::Segment(_)));
    let bytes: u64 = segments.map(|(_, length)| length).sum();
    if bytes > 0 {
        console.log(Level::Info, "LogRecovery", format_args!("Recovering the log: {bytes} bytes"));
    }
}

/// The content of `meta.properties`; `None` if it cannot be read, which recovery reports.
pub(in crate::server) fn owner(directory: &DataDirectory) -> Result<Option<MetaProperties>, FileError> {
    let meta = directory.read(FileRange { file: FileName::MetaProperties, at: 0, length: META_BYTES_MAX })?;
    Ok(meta.and_then(|meta| read_meta(&meta).ok()))
}

/// A directory copied to another node would vote twice.
pub(in crate::server) fn check_owner(
    config: &Config,
    id: Option<DirectoryId>,
    meta: &MetaProperties,
) -> Result<(), StartError> {
    if meta.node_id != config.raft.id {
        return Err(StartError::OtherNode { found: meta.node_id, configured: config.raft.id });
    }
    if meta.cluster_id != config.cluster_id {
        return Err(StartError::OtherCluster {
            found: meta.cluster_id.to_string(),
            configured: config.cluster_id.to_string(),
        });
    }
    if let Some(configured) = id.filter(|id| *id != meta.directory_id) {
        return Err(StartError::OtherDirectory { found: meta.directory_id, configured });
    }
    Ok(())
}

fn report(recovered: &Recovered, files: &[(FileName, u64)], directory: &DataDirectory, console: &Console) {
    for cut in &recovered.cuts {
        let level = if cut.below_recovery_point { Level::Error } else { Level::Warn };
        if matches!(cut.file, FileName::Snapshot(_)) {
            console.log(level, "LogRecovery", format_args!("{}: {}", cut.file, cut.reason));
            continue;
        }
        console.log(
            level,
            "LogRecovery",
            format_args!(
                "Cut {} at byte {}: {}. The log ends at offset {} ({} bytes removed, reserved space included)",
                cut.file, cut.at, cut.reason, cut.end, cut.bytes
            ),
        );
    }
    let (start, flushed, end) = (recovered.start, recovered.flushed, recovered.end);
    let root = directory.root().display();
    console.log(
        Level::Info,
        "LogRecovery",
        format_args!("Recovered {root}: log from offset {start} to {end}, recovery point {flushed}"),
    );
    explain_epoch(files, recovered, console);
}

/// A file which shows that a node has run on a directory, or that the directory was formatted. Leftovers without data do not
/// count: those of an interrupted formatting, and files that say that they hold nothing.
pub(crate) fn trace_of_use(directory: &DataDirectory) -> Result<Option<FileName>, FileError> {
    trace_among(directory.list()?, directory)
}

/// As [`trace_of_use`], among these files of the directory.
pub(super) fn trace_among(
    files: Vec<(FileName, u64)>,
    directory: &DataDirectory,
) -> Result<Option<FileName>, FileError> {
    for (file, length) in files {
        let text = || directory.read(FileRange { file, at: 0, length: META_BYTES_MAX }).map(Option::unwrap_or_default);
        let is_leftover = match file {
            FileName::Temporary(_) | FileName::PartitionMetadata | FileName::Index(_) | FileName::TimeIndex(_) => true,
            FileName::QuorumState => {
                QuorumState::parse(&text()?).is_ok_and(|state| state.epoch == Epoch::ZERO && state.vote.is_none())
            }
            FileName::RecoveryPoint => {
                read_recovery_point(&text()?).is_ok_and(|point| point.unwrap_or_default() == Offset::ZERO)
            }
            FileName::LeaderEpochCheckpoint => text()?.trim_ascii() == b"0\n0",
            _ => length == 0,
        };
        if !is_leftover {
            return Ok(Some(file));
        }
    }
    Ok(None)
}

/// Formats the directories of a quorum that begins. If none of them was ever used, its voters are new, and need not hear
/// all others before they vote; otherwise nothing is touched. Nodes without a static list begin a dynamic quorum.
pub(crate) fn begin_quorum(configs: &[ServerSettings]) -> Result<(), StartError> {
    let directories = configs.iter().map(|read| DataDirectory::open(Path::new(&read.config.log_dir)));
    let mut directories = directories.collect::<Result<Vec<_>, _>>()?;
    for directory in &directories {
        if trace_of_use(directory)?.is_some() {
            return Ok(());
        }
    }
    let voter = |read: &ServerSettings| Ok(voter_record(&read.config.node, random_directory_id()?));
    let voters = configs.iter().map(voter).collect::<Result<Vec<VoterRecord>, StartError>>()?;
    for ((directory, read), voter) in directories.iter_mut().zip(configs).zip(&voters) {
        if read.membership.source != VoterSource::List {
            directory.perform_all(&Layout::bootstrap(&voters))?;
        }
        let node = &read.config.node;
        directory.perform_all(&Layout::format_new_voter(&meta_of(node, voter.directory), node.topic_id))?;
    }
    Ok(())
}

pub(in crate::server) fn meta_of(config: &Config, id: DirectoryId) -> MetaProperties {
    MetaProperties { cluster_id: config.cluster_id.clone(), node_id: config.raft.id, directory_id: id }
}

/// A random UUID whose text a shell takes for no flag. (Kafka: `Uuid.randomUuid`.)
pub(in crate::server) fn random_directory_id() -> Result<DirectoryId, StartError> {
    loop {
        if let Some(id) = DirectoryId::from_random(entropy::bytes().map_err(StartError::Randomness)?) {
            return Ok(id);
        }
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StartError::Planted(plant) => {
                write!(f, "the injected bug {plant} is only for the simulator")
            }
            StartError::OtherNode { found, configured } => {
                write!(f, "the log directory belongs to node {found}, but this node is configured as {configured}")
            }
            StartError::OtherCluster { found, configured } => {
                write!(f, "the log directory belongs to cluster {found}, but cluster.id is {configured}")
            }
            StartError::OtherDirectory { found, configured } => {
                write!(f, "the log directory has id {found}, but --replica-directory-id is {configured}")
            }
            StartError::OtherLog { found, configured } => {
                write!(
                    f,
                    "there is a log in {found}, but the configuration has it in {configured} (metadata.log.dir, or the \
                     first of log.dirs)"
                )
            }
            StartError::OtherVoters { found, configured, file, is_alone } => {
                // Voters without a quorum-state ask each other before they vote. If the others are new, all of them find that
                // there was no election, and elect a leader without records.
                let way_out = match is_alone {
                    true => "To go on with the records that this node has",
                    false => "If the other voters already have a leader, and only then",
                };
                write!(
                    f,
                    "the voters were {found} when this node last wrote its quorum-state, and are {configured} now. \
                     Acknowledged records can be lost if more than one voter is added or removed at a time: change one, start \
                     all nodes, and wait for a leader before the next change. {way_out}, delete {}",
                    file.display()
                )
            }
            StartError::MissingFile { file, next } => {
                write!(
                    f,
                    "{file} is missing, but the log goes on at offset {next}. If the file was moved, compressed or emptied, put it \
                     back. If it is lost, and another voter runs, start this node with an empty log directory, so that it copies the \
                     log from there. Keep the old directory until it votes again. If no voter has the file, never empty all \
                     directories, because that begins a new log. Copy them, and delete {}: this node then goes on with the records \
                     before the missing ones, and removes all later ones. If it has a snapshot after the missing records, it keeps the \
                     later ones instead",
                    FileName::RecoveryPoint
                )
            }
            StartError::Recovery(error) => write!(f, "cannot recover the log directory: {error}"),
            StartError::File(error) => error.fmt(f),
            StartError::Randomness(error) => write!(f, "the operating system gives no random bytes: {error}"),
        }
    }
}

impl std::error::Error for StartError {}

impl From<FileError> for StartError {
    fn from(error: FileError) -> StartError {
        StartError::File(error)
    }
}

impl From<RecoveryError> for StartError {
    fn from(error: RecoveryError) -> StartError {
        StartError::Recovery(error)
    }
}

/// The warning if a node is formatted without a `cluster.id`. All such nodes have the same one.
const SHARED_CLUSTER_ID: &str = "cluster.id is not set. All quorums without one accept each other's nodes: a node that joins the \
    wrong quorum can replace all its records. Give each quorum a cluster.id of its own";

/// No `meta.properties` is longer.
const META_BYTES_MAX: u64 = 1 << 16;

/// The most bytes of one read of the log, 2 MiB. A disk that reads 20 MB in a second needs a tenth of a second for them, in which
/// the node answers no follower. Consumers may ask for 50 MiB.
const LOAD_BYTES_MAX: usize = 2 << 20;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patience_is_a_node_s_own_and_at_most_a_tenth_longer() {
        let (most, least) = (Duration::from_millis(2200), Duration::from_millis(2000));
        let mut drawn: Vec<Duration> = (0..50).map(|seed| staggered(least, &mut Prng::new(seed, 0))).collect();
        assert!(drawn.iter().all(|timeout| (least..most).contains(timeout)));
        drawn.sort();
        drawn.dedup();
        assert_eq!(drawn.len(), 50);
        assert_eq!(staggered(Duration::ZERO, &mut Prng::new(1, 0)), Duration::ZERO);
    }

    #[test]
    fn a_quorum_on_one_machine_is_recognised() {
        assert!(is_on_one_machine(["localhost", "127.0.0.1", "::1"].into_iter()));
        assert!(!is_on_one_machine(["localhost", "kafka-1"].into_iter()));
        assert!(!is_on_one_machine(["10.0.0.1"].into_iter()));
    }

    #[test]
    fn only_a_lone_voter_goes_on_without_a_leader() {
        let told = |configured: &str, is_alone| {
            let (found, configured, file) = ("1, 2, 3".to_owned(), configured.to_owned(), PathBuf::from("state"));
            StartError::OtherVoters { found, configured, file, is_alone }.to_string()
        };
        assert!(told("1", true).ends_with(" To go on with the records that this node has, delete state"));
        let several = told("1, 2, 4", false);
        assert!(several.ends_with(" already have a leader, and only then, delete state"), "{several}");
    }
}
