//! Recognises an unused directory, formats it, and checks that any other directory belongs to this node.

use crate::ids::{DirectoryId, Epoch, Offset};
use crate::log::checkpoint::{read_meta, read_recovery_point};
use crate::log::{FileName, FileOp, FileRange, Layout, MetaProperties, QuorumState};
use crate::node::Config;
use crate::node::start::{Line, Machine, Refusal, Severity, StartSettings, meta};

/// The operations that format an unused directory, or give an id to one that has none, and the lines to log after them.
/// `random_id` counts unless the user has chosen an id.
pub(crate) fn prepare(
    settings: &StartSettings,
    random_id: DirectoryId,
    files: &[(FileName, u64)],
    machine: &mut impl Machine,
) -> (Vec<FileOp>, Vec<Line>) {
    let StartSettings { config, root, .. } = settings;
    let id = settings.directory_id.unwrap_or(random_id);
    if trace_of_use(files, machine).is_some() {
        // Kafka 3.3 to 3.6 formatted directories without an id.
        let text = machine.read(small_file(FileName::MetaProperties)).unwrap_or_default();
        let told = Severity::Info.line(SOURCE, format!("{root} had no directory.id and is given {id}"));
        let completed = Layout::complete(&text, id).map(|operations| (operations, vec![told]));
        let rewritten = || {
            let what = format!(
                "meta.properties of {root} was damaged or missing. The node keeps its log, takes directory.id {id}, and does not \
                 vote until it has a leader's records"
            );
            Some((meta::rewrite(settings, id, files, machine)?, vec![Severity::Warn.line(SOURCE, what)]))
        };
        return completed.or_else(rewritten).unwrap_or_default();
    }
    // Kafka's test server formats by itself, too. A random id is a key that has never voted, but a static list has no keys.
    let is_new = settings.directory_id.is_none() && config.raft.voters.is_empty();
    let format = if is_new { Layout::format_new_voter } else { Layout::format };
    let formatted = format!("Formatted {root} with cluster.id {} directory.id {id}", config.cluster_id);
    (format(&meta_of(config, id), config.topic_id), vec![Severity::Info.line(SOURCE, formatted)])
}

/// A file which shows that a node has run on a directory, or that the directory was formatted. Leftovers without data do not
/// count: those of an interrupted formatting, and files that say that they hold nothing. A file that cannot be read counts.
pub(crate) fn trace_of_use(files: &[(FileName, u64)], machine: &mut impl Machine) -> Option<FileName> {
    let mut is_leftover = |file: FileName, length: u64| {
        let mut text = || machine.read(small_file(file)).unwrap_or_default();
        match file {
            FileName::Temporary(_) | FileName::PartitionMetadata | FileName::Index(_) | FileName::TimeIndex(_) => true,
            FileName::QuorumState => {
                QuorumState::parse(&text()).is_ok_and(|state| state.epoch == Epoch::ZERO && state.vote.is_none())
            }
            FileName::RecoveryPoint => {
                read_recovery_point(&text()).is_ok_and(|point| point.unwrap_or_default() == Offset::ZERO)
            }
            FileName::LeaderEpochCheckpoint => text().trim_ascii() == b"0\n0",
            _ => length == 0,
        }
    };
    files.iter().find(|&&(file, length)| !is_leftover(file, length)).map(|(file, _)| *file)
}

/// The content of `meta.properties`; `None` if it cannot be read, which recovery reports.
pub(crate) fn owner(machine: &mut impl Machine) -> Option<MetaProperties> {
    read_meta(&machine.read(small_file(FileName::MetaProperties)).ok()?).ok()
}

/// Refuses the directory of another node, which would vote twice. A node without a `cluster.id` takes that of the directory.
pub(crate) fn check_owner(settings: &mut StartSettings, meta: &MetaProperties) -> Result<(), Refusal> {
    let config = &mut settings.config;
    if !settings.names_cluster {
        config.cluster_id = meta.cluster_id.clone();
    }
    if meta.node_id != config.raft.id {
        return Err(Refusal::OtherNode { found: meta.node_id, configured: config.raft.id });
    }
    if meta.cluster_id != config.cluster_id {
        let (found, configured) = (meta.cluster_id.to_string(), config.cluster_id.to_string());
        return Err(Refusal::OtherCluster { found, configured });
    }
    if let Some(configured) = settings.directory_id.filter(|id| *id != meta.directory_id) {
        return Err(Refusal::OtherDirectory { found: meta.directory_id, configured });
    }
    Ok(())
}

/// The content of `meta.properties` for this node and this directory id.
pub(crate) fn meta_of(config: &Config, id: DirectoryId) -> MetaProperties {
    MetaProperties { cluster_id: config.cluster_id.clone(), node_id: config.raft.id, directory_id: id }
}

fn small_file(file: FileName) -> FileRange {
    FileRange { file, at: 0, length: SMALL_FILE_BYTES_MAX }
}

/// No `meta.properties` is longer.
const SMALL_FILE_BYTES_MAX: u64 = 1 << 16;

const SOURCE: &str = "StorageTool";
