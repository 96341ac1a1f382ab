//! The commands `format` and `info` of `kafka-storage.sh`, for the directories of a node that does not run.
//!
//! A node formats an empty directory by itself; formatting ahead gives the cluster an id of one's own and finds mistakes
//! of configuration before anything listens. The log is in the *metadata directory*. The other directories of `log.dirs` are
//! *data directories*: they get a `meta.properties`, as from Kafka, and a node does not need them. (Kafka: `StorageTool`, `Formatter`.)

use std::collections::BTreeSet;
use std::fmt::{self, Write};
use std::io;
use std::path::{Path, PathBuf};

use crate::ids::{Endpoint, ReplicaId};
use crate::log::checkpoint::write_meta;
use crate::log::file::Directory;
use crate::log::{FileName, FileOp, Layout, SnapshotId};
use crate::node::Config;
use crate::node::settings::properties::Properties;
use crate::node::settings::{ServerConfig, VoterSource};
use crate::node::start::{meta_of, trace_of_use};
use crate::raft;
use crate::server::admin;
use crate::server::console::{Console, Level, Log};
use crate::server::data::files::{DataDirectory, FileError, format_without_log, has_log_besides};
use crate::server::data::initial_voters::{Founding, InitialVoters, voters_as_flag};
use crate::server::data::release::Bootstrap;
use crate::server::data::start::{self, RealMachine, StartError, recorded_voters};
use crate::server::run::{ServeError, read_properties};
use crate::sort::Sort;
use crate::text::plain;

/// Why a directory is not formatted.
#[derive(Debug)]
pub enum StorageError {
    /// The configuration cannot be read or is wrong.
    Configuration(ServeError),
    /// The cluster id is blank, as from a shell variable that is not set.
    BlankClusterId,
    /// The requested feature or version does not exist, or the flags contradict the properties.
    Unsupported(String),
    /// The directory is formatted already, and that was not to be ignored.
    Formatted { directory: PathBuf },
    /// The directory belongs to another cluster or node.
    Other { file: PathBuf, what: &'static str, expected: String, found: String },
    /// The node is not among the voters, so it cannot be a new voter.
    NoVoter { node: ReplicaId },
    /// The directory shows that its node has run.
    Used { directory: PathBuf, file: FileName },
    /// A file cannot be read.
    Read { file: PathBuf, why: String },
    /// The directory could not be written.
    Start(StartError),
}

impl fmt::Display for StorageError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            StorageError::Configuration(error) => error.fmt(f),
            StorageError::BlankClusterId => f.write_str("The cluster ID is blank."),
            StorageError::Unsupported(why) => f.write_str(why),
            StorageError::Formatted { directory } => write!(
                f,
                "Log directory {} is already formatted. Use --ignore-formatted to ignore this directory and format the \
                 others.",
                directory.display()
            ),
            StorageError::Other { file, what, expected, found } => {
                write!(f, "Invalid {what} in: {}. Expected {expected}, but read {found}", file.display())
            }
            StorageError::NoVoter { node } => {
                write!(f, "Node {node} is not among the voters, so --new-voter is not for it.")
            }
            StorageError::Used { directory, file } => write!(
                f,
                "The voter of {} is not new: {file} is there. If the directory is formatted, start the node; if not, format it \
                 without --new-voter, --standalone and --initial-controllers.",
                directory.display()
            ),
            StorageError::Read { file, why } => write!(f, "{}: {why}", file.display()),
            StorageError::Start(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for StorageError {}

impl From<FileError> for StorageError {
    fn from(error: FileError) -> StorageError {
        StorageError::Start(error.into())
    }
}

/// The treatment of a directory that is formatted already.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Formatted {
    /// It is an error.
    Refuse,
    /// It stays as it is.
    Ignore,
}

/// Whether the voter is new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voter {
    /// It may have voted before, so the node asks the other voters before it votes.
    Unknown,
    /// It has never voted, as the user vouches.
    New,
}

/// How to format.
#[derive(Clone, Debug)]
pub struct FormatOptions {
    /// The cluster's id: any text, though Kafka's own are UUIDs.
    pub cluster_id: String,
    /// The treatment of a directory that is formatted already.
    pub formatted: Formatted,
    /// Whether the user vouches for the voter.
    pub voter: Voter,
    /// The versions to name.
    pub bootstrap: Bootstrap,
}

/// Reads a properties file once, because it may be a pipe. `warn` gets the warnings that `serve` would log.
fn configuration(
    file: &Path,
    overrides: &[(String, String)],
    warn: &dyn Fn(&str),
) -> Result<ServerConfig, StorageError> {
    let read = read_properties(file, overrides).map_err(StorageError::Configuration)?;
    read.warnings.iter().for_each(|warning| warn(warning));
    Ok(read)
}

/// Formats the directories that a properties file names. The text is for stdout.
pub(crate) fn format_directories(
    file: &Path,
    wishes: &FormatOptions,
    initial: &InitialVoters,
    warn: &dyn Fn(&str),
) -> Result<String, StorageError> {
    let cluster_id = wishes.cluster_id.trim();
    if cluster_id.is_empty() {
        return Err(StorageError::BlankClusterId);
    }
    let overrides = [("cluster.id".to_owned(), cluster_id.to_owned())];
    let mut config = configuration(file, &overrides, warn)?;
    if *initial == InitialVoters::Standalone {
        let console = Console::new(config.node.raft.id, Log(Level::Warn));
        start::name_host(&mut config, &console);
    }
    let founding = initial.founding(&config, wishes)?;
    let (root, node) = (Path::new(&config.log_dir), &config.node);
    // Every directory is checked before the first one is written.
    let (mut lines, mut empty, mut formatted) = (Vec::new(), Vec::new(), Vec::new());
    for directory in directories(&config) {
        match read_meta(directory) {
            Ok(None) => empty.push(directory),
            Ok(Some(meta)) => {
                check_owner(directory, &meta, node)?;
                formatted.push(directory);
            }
            Err(error) if directory == root => return Err(error),
            Err(error) => {
                warn(&error.to_string());
                lines.push(format!("I/O error trying to read log directory {}. Ignoring...", directory.display()));
            }
        }
    }
    match formatted.first() {
        _ if wishes.voter == Voter::New && formatted.contains(&root) => lines.push(vouch(root)?),
        Some(first) if wishes.formatted == Formatted::Refuse => {
            return Err(StorageError::Formatted { directory: first.into() });
        }
        _ if empty.is_empty() => lines.push("All of the log directories are already formatted.".into()),
        _ => {}
    }
    if *initial == InitialVoters::Standalone && empty.contains(&root) {
        refuse_second_quorum(&node.raft)?;
    }
    if !empty.is_empty() {
        lines.push(format!("Bootstrap metadata: {}", wishes.bootstrap));
        lines.extend(format_empty(empty, &config, &founding, wishes)?);
    }
    Ok(lines.iter().map(plain::line).collect::<Vec<_>>().join("\n"))
}

/// Refuses to begin a quorum while another bootstrap server is in one. That happens if a new disk is formatted like the first one.
fn refuse_second_quorum(config: &raft::Config) -> Result<(), StorageError> {
    let is_other = |server: &&Endpoint| config.listeners.iter().all(|own| own.endpoint != **server);
    match config.bootstrap.iter().filter(is_other).find(|server| admin::is_in_quorum(server)) {
        Some(server) => Err(StorageError::Unsupported(format!(
            "The bootstrap server {server} is in a quorum already, and --standalone would begin a second one. To join that quorum, use \
             --no-initial-controllers, and then `quorum add-controller`."
        ))),
        None => Ok(()),
    }
}

/// The metadata directory and the data directories, sorted. (Kafka: `StorageTool.configToLogDirectories`.)
fn directories(config: &ServerConfig) -> BTreeSet<&Path> {
    config.other_log_dirs.iter().chain([&config.log_dir]).map(Path::new).collect()
}

/// Formats these directories, and returns a line for each.
fn format_empty(
    mut empty: Vec<&Path>,
    config: &ServerConfig,
    founding: &Founding,
    wishes: &FormatOptions,
) -> Result<Vec<String>, StorageError> {
    let (root, release) = (Path::new(&config.log_dir), wishes.bootstrap.release());
    // The metadata directory is first, because it may still be refused.
    empty.sort_stable_by_key(|directory| *directory != root);
    let mut lines = Vec::new();
    for directory in empty {
        let kind = if directory == root {
            format_metadata_directory(config, founding, wishes.voter)?;
            founding.kind
        } else if read_meta(directory)?.is_none() {
            let meta = meta_of(&config.node, start::random_directory_id().map_err(StorageError::Start)?);
            format_without_log(directory, &write_meta(&meta))?;
            "data"
        } else {
            // It is another name for a directory that this loop has formatted.
            continue;
        };
        lines.push(format!("Formatting {kind} directory {} with metadata.version {release}.", directory.display()));
    }
    Ok(lines)
}

fn format_metadata_directory(config: &ServerConfig, founding: &Founding, voter: Voter) -> Result<(), StorageError> {
    let mut directory = DataDirectory::open(Path::new(&config.log_dir))?;
    // With a log in two directories, the node would refuse to start with either.
    if let Some(found) = config.other_log_dirs.iter().find(|other| has_log_besides(&directory, Path::new(other))) {
        return Err(StorageError::Start(StartError::OtherLog {
            found: found.clone(),
            configured: config.log_dir.clone(),
        }));
    }
    let mut files = directory.list()?;
    files.retain(|(file, _)| *file != BOOTSTRAP);
    let (meta, topic) = (meta_of(&config.node, founding.directory), config.node.topic_id);
    // Without its meta.properties, a directory may still hold votes, and those of a new voter would replace them.
    if let Some(file) = trace_of_use(&files, &mut RealMachine(directory.root())) {
        if voter == Voter::New || !founding.voters.is_empty() {
            return Err(StorageError::Used { directory: directory.root().into(), file });
        }
        return Ok(directory.perform_all(&Layout::format(&meta, topic))?);
    }
    // An interrupted formatting with other flags may have left these.
    let mut operations = [BOOTSTRAP, FileName::QuorumState].map(|file| FileOp::Remove { file }).to_vec();
    operations.push(FileOp::SyncDirectory(Directory::Partition));
    if !founding.voters.is_empty() {
        operations.extend(Layout::bootstrap(&founding.voters));
    }
    operations.extend(if founding.is_new {
        Layout::format_new_voter(&meta, topic)
    } else {
        Layout::format(&meta, topic)
    });
    Ok(directory.perform_all(&operations)?)
}

fn check_owner(root: &Path, meta: &Properties, node: &Config) -> Result<(), StorageError> {
    let expected = [("cluster.id", node.cluster_id.to_string()), ("node.id", node.raft.id.to_string())];
    for (what, expected) in expected {
        let found = value(meta, what).map(str::to_owned);
        if let Some(found) = found.filter(|found| *found != expected) {
            return Err(StorageError::Other { file: root.join(META), what, expected, found });
        }
    }
    Ok(())
}

/// Vouches for the voter of a directory that is formatted and was never used.
fn vouch(root: &Path) -> Result<String, StorageError> {
    let mut directory = DataDirectory::open(root)?;
    if let Some(file) = proof_of_use(&directory.list()?) {
        return Err(StorageError::Used { directory: root.into(), file });
    }
    directory.perform_all(&Layout::vouch_for_new_voter())?;
    Ok(format!("The voter of {} is declared new.", root.display()))
}

/// A file which shows that a node has run on the directory with these files and sizes.
pub(in crate::server) fn proof_of_use(files: &[(FileName, u64)]) -> Option<FileName> {
    let is_proof = |(file, bytes): &&(FileName, u64)| match file {
        FileName::QuorumState | FileName::Recovering | FileName::Snapshot(_) => *file != BOOTSTRAP,
        FileName::Segment(_) => *bytes > 0,
        _ => false,
    };
    files.iter().find(is_proof).map(|(file, _)| *file)
}

/// The content of the directories that a properties file names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Info {
    /// Directories that exist.
    pub found: Vec<String>,
    /// The content of the first `meta.properties`, keys sorted.
    pub metadata: Option<String>,
    /// The problems found, a sentence each.
    pub problems: Vec<String>,
}

/// Looks at the directories that a properties file names. The text has the voters in their files, if the properties have no
/// static list. (Kafka: `StorageTool.infoCommand`.)
pub(crate) fn info(file: &Path, warn: &dyn Fn(&str)) -> Result<(Info, Option<String>), StorageError> {
    let read = configuration(file, &[], warn)?;
    let (mut info, mut first) = (Info::default(), None);
    for root in directories(&read) {
        if root.is_dir() {
            info.found.push(root.display().to_string());
        }
        match (usable_meta(root), &first) {
            (Err(problem), _) => info.problems.push(problem),
            (Ok(meta), None) => first = Some(meta),
            (Ok(meta), Some(first)) => info.problems.extend(mismatch(first, &meta)),
        }
    }
    if let Some(meta) = first {
        if version(&meta) == "0" {
            info.problems.push(LEGACY.to_owned());
        }
        let pairs = META_KEYS.iter().filter_map(|key| Some(format!("{key}={}", value(&meta, key)?)));
        info.metadata = Some(format!("{{{}}}", pairs.collect::<Vec<_>>().join(", ")));
    }
    let recorded = (read.membership.source != VoterSource::List).then(|| recorded_voters(&read)).flatten();
    Ok((info, recorded.as_ref().map(voters_as_flag)))
}

/// The `meta.properties` of a directory, or the problem with it in Kafka's words.
fn usable_meta(root: &Path) -> Result<Properties, String> {
    if !root.is_dir() {
        let what = if root.exists() { "is not a directory" } else { "does not exist" };
        return Err(format!("{} {what}", root.display()));
    }
    let meta = read_meta(root).map_err(|error| format!("Error loading {error}"))?;
    let meta = meta.ok_or_else(|| format!("{} is not formatted.", root.display()))?;
    match version(&meta) {
        "0" | "1" => Ok(meta),
        other => {
            Err(format!("Error loading {}: Unknown meta.properties version number {other}", root.join(META).display()))
        }
    }
}

/// The problem if two directories belong to different clusters or nodes.
fn mismatch(first: &Properties, other: &Properties) -> Option<String> {
    let [node, other_node] = [first, other].map(|meta| value(meta, "node.id").or_else(|| value(meta, "broker.id")));
    let what = match value(first, "cluster.id") == value(other, "cluster.id") {
        false => "cluster",
        true if node != other_node => "node",
        true => return None,
    };
    Some(format!("Mismatched {what} IDs between storage directories."))
}

fn version(meta: &Properties) -> &str {
    value(meta, "version").unwrap_or("0")
}

fn value<'a>(meta: &'a Properties, key: &str) -> Option<&'a str> {
    meta.find(key).map(|property| property.value.trim())
}

impl fmt::Display for Info {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Names and values are others' texts, and each of them is one line.
        let mut text = String::new();
        if !self.found.is_empty() {
            let noun = if self.found.len() == 1 { "directory" } else { "directories" };
            let _ = writeln!(text, "Found log {noun}:\n  {}\n", listed(&self.found));
        }
        if let Some(metadata) = &self.metadata {
            let _ = writeln!(text, "Found metadata: {}\n", plain::line(metadata));
        }
        if !self.problems.is_empty() {
            let noun = if self.problems.len() == 1 { "problem" } else { "problems" };
            let _ = writeln!(text, "Found {noun}:\n  {}\n", listed(&self.problems));
        }
        f.write_str(&text)
    }
}

fn listed(lines: &[String]) -> String {
    lines.iter().map(plain::line).collect::<Vec<_>>().join("\n  ")
}

/// A random UUID in Kafka's text form, for a cluster or a directory.
pub fn random_uuid() -> Result<String, StorageError> {
    start::random_directory_id().map(|id| id.to_text()).map_err(StorageError::Start)
}

fn read_meta(root: &Path) -> Result<Option<Properties>, StorageError> {
    let file = root.join(META);
    let read = match crate::os::limited_read::read(&file, crate::server::config_file::FILE_MEBIBYTES_MAX) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        read => read.map_err(|error| error.to_string()),
    };
    let parsed = read.and_then(|bytes| Properties::parse(&bytes).map_err(|error| error.to_string()));
    parsed.map(Some).map_err(|why| StorageError::Read { file, why })
}

/// The checkpoint with the initial voters.
const BOOTSTRAP: FileName = FileName::Snapshot(SnapshotId::BOOTSTRAP);
/// The file that makes a directory a formatted one.
const META: &str = "meta.properties";
/// The possible keys, in the order in which they are printed.
const META_KEYS: [&str; 5] = ["broker.id", "cluster.id", "directory.id", "node.id", "version"];
/// Kafka's words about a directory that was formatted for a cluster with ZooKeeper.
const LEGACY: &str = "The kafka configuration file appears to be for a cluster in KRaft mode, but the directories are formatted \
    for legacy mode.";
