//! The system calls of a start: the lock, the reads, the repairs and the log lines. [`crate::node`] makes every decision.

use std::fmt;
use std::io;
use std::net::ToSocketAddrs;
use std::path::Path;

use bytes::Bytes;
use rustix::io::Errno;

use crate::ids::{DirectoryId, Endpoint};
use crate::log::{FileName, FileRange, Layout, RecoveryError};
use crate::node::Node;
use crate::node::output::Output;
use crate::node::settings::{ServerConfig, VoterSource};
use crate::node::start::{
    self, Decision, Line, Machine, ReadError, Refusal, Repairs, Severity, StartSettings, meta_of,
};
use crate::plant::Plant;
use crate::raft::VoterSet;
use crate::record::VoterRecord;
use crate::server::clock::{Clock, wall};
use crate::server::console::{Console, Level};
use crate::server::data::files::{DataDirectory, FileError, has_log_besides, list_files, read_range};
use crate::server::data::initial_voters::voter_record;
use crate::server::data::stray;
use crate::server::entropy;
use crate::server::net::addresses::host_name;

/// Why a node does not start.
#[derive(Debug)]
pub enum StartError {
    /// A planted bug is configured; those belong to the simulator.
    Planted(Plant),
    /// The content of the directory forbids the start.
    Refused(Box<Refusal>),
    /// Another directory of `log.dirs` has a log.
    OtherLog { found: String, configured: String },
    /// A file operation failed.
    File(FileError),
    /// The operating system gives no randomness.
    Randomness(io::Error),
}

/// Returns the settings of a start. An empty directory is formatted first, with this directory id or with a random one.
pub(crate) fn prepare(
    mut config: ServerConfig,
    directory_id: Option<DirectoryId>,
    directory: &mut DataDirectory,
    console: &Console,
) -> Result<StartSettings, StartError> {
    config.membership.voters.is_host_guessed =
        config.node.advertised.first().is_some_and(|own| own.endpoint.host.is_empty());
    name_host(&mut config, console);
    if let Some(plant) = config.node.raft.plants.each().next() {
        return Err(StartError::Planted(plant));
    }
    // Where directories were given in another order, an empty first one would be formatted, and the node would forget what
    // it has voted for. (Kafka: `KafkaRaftServer.initializeLogDirs`.)
    if let Some(found) = config.other_log_dirs.iter().find(|dir| has_log_besides(directory, Path::new(dir))) {
        return Err(StartError::OtherLog { found: found.clone(), configured: config.log_dir.clone() });
    }
    let root = directory.root().to_owned();
    let settings = StartSettings { directory_id, root: root.display().to_string(), ..config.for_start() };
    let machine = &mut RealMachine(&root);
    let (formatting, lines) = start::prepare(&settings, random_directory_id()?, &directory.list()?, machine);
    directory.perform_all(&formatting)?;
    log(&lines, console);
    announce_reading(&directory.list()?, console);
    Ok(settings)
}

/// Starts a node on a formatted directory. The node's first outputs go to `out`.
pub(crate) fn start(
    settings: StartSettings,
    directory: &mut DataDirectory,
    console: &Console,
    clock: &Clock,
    out: &mut Vec<Output>,
) -> Result<Node, StartError> {
    let (files, machine) = (directory.list()?, &mut RealMachine(directory.root()));
    let prng = entropy::prng().map_err(StartError::Randomness)?;
    let Decision { repairs, ready } = start::decide(settings, &files, machine, prng, wall())?;
    repair(&repairs, directory, console)?;
    Ok(ready.into_node(clock.now(), out))
}

/// The machine on which a log directory has this path.
pub(in crate::server) struct RealMachine<'a>(pub &'a Path);

impl Machine for RealMachine<'_> {
    fn read(&mut self, range: FileRange) -> Result<Bytes, ReadError> {
        read_range(self.0, range).map(Option::unwrap_or_default).map_err(|error| {
            // File systems with checksums report a wrong one as a bad message.
            let is_damage = matches!(Errno::from_io_error(&error.source), Some(Errno::IO | Errno::BADMSG));
            ReadError { words: error.to_string(), is_damage }
        })
    }

    fn has_file(&self, name: &str) -> bool {
        self.0.join(name).exists()
    }

    fn resolves(&self, endpoint: &Endpoint) -> bool {
        (&*endpoint.host, endpoint.port).to_socket_addrs().is_ok()
    }
}

/// Carries out the repairs of a recovery, and logs its result.
pub(super) fn repair(repairs: &Repairs, directory: &mut DataDirectory, console: &Console) -> Result<(), FileError> {
    directory.perform_all(&repairs.cleaning)?;
    stray::repair(&repairs.aside, &repairs.operations, directory, console)?;
    log(&repairs.lines, console);
    Ok(())
}

fn log(lines: &[Line], console: &Console) {
    for Line { severity, source, text } in lines {
        let level = match severity {
            Severity::Info => Level::Info,
            Severity::Warn => Level::Warn,
            Severity::Error => Level::Error,
        };
        console.log(level, source, text);
    }
}

/// The voters that the files of a directory name; `None` for a static quorum, and if the files cannot be read. Changes nothing.
pub(crate) fn recorded_voters(read: &ServerConfig) -> Option<VoterSet> {
    let root = Path::new(&read.log_dir);
    start::recorded_voters(&read.for_start(), &list_files(root).ok()?, &mut RealMachine(root))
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

/// A long log without a snapshot takes minutes, in which the node answers no request.
fn announce_reading(files: &[(FileName, u64)], console: &Console) {
    let segments = files.iter().filter(|(file, _)| matches!(file, FileName::Segment(_)));
    let bytes: u64 = segments.map(|(_, length)| length).sum();
    if bytes > 0 {
        console.log(Level::Info, "LogRecovery", format_args!("Recovering the log: {bytes} bytes"));
    }
}

/// A file which shows that a node has run on a directory, or that the directory was formatted.
pub(crate) fn trace_of_use(directory: &DataDirectory) -> Result<Option<FileName>, FileError> {
    Ok(start::trace_of_use(&directory.list()?, &mut RealMachine(directory.root())))
}

/// Formats the directories of a quorum that begins. If none of them was ever used, its voters are new, and need not hear
/// all others before they vote; otherwise nothing is touched. Nodes without a static list begin a dynamic quorum.
pub(crate) fn begin_quorum(configs: &[ServerConfig]) -> Result<(), StartError> {
    let directories = configs.iter().map(|read| DataDirectory::open(Path::new(&read.log_dir)));
    let mut directories = directories.collect::<Result<Vec<_>, _>>()?;
    for directory in &directories {
        if trace_of_use(directory)?.is_some() {
            return Ok(());
        }
    }
    let voter = |read: &ServerConfig| Ok(voter_record(&read.node, random_directory_id()?));
    let voters = configs.iter().map(voter).collect::<Result<Vec<VoterRecord>, StartError>>()?;
    for ((directory, read), voter) in directories.iter_mut().zip(configs).zip(&voters) {
        if read.membership.source != VoterSource::List {
            directory.perform_all(&Layout::bootstrap(&voters))?;
        }
        let node = &read.node;
        directory.perform_all(&Layout::format_new_voter(&meta_of(node, voter.directory), node.topic_id))?;
    }
    Ok(())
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
            StartError::Planted(plant) => write!(f, "the injected bug {plant} is only for the simulator"),
            StartError::Refused(refusal) => refusal.fmt(f),
            StartError::OtherLog { found, configured } => {
                let keys = "metadata.log.dir, or the first of log.dirs";
                write!(f, "there is a log in {found}, but the configuration has it in {configured} ({keys})")
            }
            StartError::File(error) => error.fmt(f),
            StartError::Randomness(error) => write!(f, "the operating system gives no random bytes: {error}"),
        }
    }
}

impl From<Refusal> for StartError {
    fn from(refusal: Refusal) -> StartError {
        StartError::Refused(Box::new(refusal))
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
        Refusal::Recovery(error.into()).into()
    }
}
