//! Joins the options of a start with the settings that the quorum's folder has.
//!
//! An option that is left out keeps its stored value. An option that is given changes the stored value, unless the quorum would
//! lose records by that. Nothing is written here, so a refused start changes no file.

#![expect(clippy::disallowed_methods, reason = "the directories of the nodes are real")]

use std::path::Path;

use crate::ids::Endpoint;
use crate::node::Properties;
use crate::node::settings::{ServerConfig, VoterSource};
use crate::raft::VoterSet;
use crate::real_quorum::members::{Plan, QuorumKind, directory_key, system};
use crate::real_quorum::quorum::folder::{Earlier, Folder};
use crate::real_quorum::quorum::node_file::NodeFile;
use crate::real_quorum::quorum::{Options, QuorumError};
use crate::server::data::files::{DataDirectory, list_files};
use crate::server::data::start::recorded_voters;
use crate::server::data::storage::random_uuid;

/// The properties files for this start, each of which a node accepts.
pub(super) fn node_files(options: &Options, folder: &Folder) -> Result<Vec<NodeFile>, QuorumError> {
    let earlier = folder.earlier()?;
    let stored_nodes = earlier.as_ref().map(|earlier| earlier.files.len() as u16);
    let nodes = options.nodes.or(stored_nodes).unwrap_or(NODES_DEFAULT);
    let Earlier { mut files, directory, has_begun } = earlier.map_or_else(|| first_node(options, folder), Ok)?;
    files.iter_mut().for_each(|file| follow_folder(file, &directory, folder.directory()));
    // A file that is wrong as it stands may be put right by an override.
    let before = Vec::from_iter(files.iter().map(|file| file.settings().ok().filter(has_data)));
    let kind = kind_of(options, folder, &files, &before, nodes)?;
    let has_other_list = usize::from(nodes) != files.len() || kind != listed_kind(&files[0]);
    resize(&mut files, nodes, folder)?;
    let has_moved = move_ports(&mut files, options)?;
    if has_other_list || has_moved {
        write_list(&mut files, kind)?;
    }
    for (key, value) in &options.overrides {
        let value = with_absolute_paths(key, value);
        files.iter_mut().for_each(|file| file.set(key, &value));
    }
    let after = files.iter().map(NodeFile::settings).collect::<Result<Vec<_>, _>>()?;
    for (index, file) in files.iter().enumerate() {
        check_identity(file, &after[index], &after[..index])?;
        if let Some(Some(before)) = before.get(index) {
            check_continuity(file, before, &after[index])?;
        }
    }
    if has_begun && !after.iter().any(has_data) {
        let (directory, data) = (folder.directory().to_owned(), after[0].log_dir.clone().into());
        return Err(QuorumError::DataGone { directory, data });
    }
    Ok(files)
}

/// Where a client on this machine reaches an address. The host may stand for every interface.
pub(super) fn reachable(endpoint: &Endpoint) -> Endpoint {
    match &*endpoint.host {
        "" | "0.0.0.0" | "::" => Endpoint::new("localhost", endpoint.port),
        _ => endpoint.clone(),
    }
}

/// A new quorum begins as one node with a random `cluster.id`, and then grows to its size.
fn first_node(options: &Options, folder: &Folder) -> Result<Earlier, QuorumError> {
    folder.left_by(1)?;
    let stored = options.overrides.iter().filter(|(key, _)| DIRECTORY_KEYS.contains(&&**key));
    let stored = stored.flat_map(|(_, list)| list.split(',')).find_map(|data| cluster_id_in(Path::new(data.trim())));
    let id = stored.map_or_else(random_uuid, Ok);
    let id = id.map_err(|error| system("draw a cluster id", std::io::Error::other(error)))?;
    let file = generated(1, BASE_PORT_DEFAULT, vec![(CLUSTER_ID.to_owned(), id)], folder)?;
    Ok(Earlier { files: vec![file], directory: folder.directory().to_owned(), has_begun: false })
}

/// The `cluster.id` of a formatted directory.
fn cluster_id_in(data: &Path) -> Option<String> {
    let meta = Properties::parse(&std::fs::read(data.join("meta.properties")).ok()?).ok()?;
    Some(meta.find(CLUSTER_ID)?.value.clone())
}

/// The file of a new node with these further properties. Its list of nodes is still that of a single node.
fn generated(node: u16, base_port: u16, more: Vec<(String, String)>, folder: &Folder) -> Result<NodeFile, QuorumError> {
    base_port.checked_add(node - 1).ok_or(QuorumError::Ports)?;
    let plan = Plan { base_port, overrides: more, ..Plan::in_folder(folder.directory()) };
    NodeFile::parse(node, plan.properties_file(node), plan.properties(node, QuorumKind::Static).into_bytes())
}

/// Points a node of a folder that was moved or copied to the data in that folder.
fn follow_folder(file: &mut NodeFile, from: &Path, to: &Path) {
    let [old, new] = [from, to].map(|folder| Plan::in_folder(folder).log_directory(file.node).display().to_string());
    if old != new && file.value(directory_key(&old)) == Some(&old) {
        file.remove(directory_key(&old));
        file.set(directory_key(&new), &new);
    }
}

/// A quorum with data keeps its kind. A static one also keeps its number of nodes: nodes that lack the newest records could be a
/// majority, elect a leader, and remove these records.
fn kind_of(
    options: &Options,
    folder: &Folder,
    files: &[NodeFile],
    with_data: &[Option<ServerConfig>],
    nodes: u16,
) -> Result<QuorumKind, QuorumError> {
    let directory = folder.directory().to_owned();
    let with_data = Vec::from_iter(with_data.iter().flatten());
    if with_data.is_empty() {
        return Ok(if options.is_dynamic { QuorumKind::Dynamic } else { listed_kind(&files[0]) });
    }
    let recorded = Vec::from_iter(with_data.iter().filter_map(|node| recorded_voters(node)));
    if !recorded.is_empty() || with_data.iter().any(|node| node.membership.source != VoterSource::List) {
        // A node that is behind may still list a removed voter.
        let is_voter = |node: &u16| {
            let has_it = |voters: &VoterSet| voters.iter().any(|voter| voter.key.id.0 == u32::from(*node));
            !recorded.is_empty() && recorded.iter().all(has_it)
        };
        return match (nodes + 1..=files.len() as u16).find(is_voter) {
            Some(node) => Err(QuorumError::VoterLeftOut { directory, node }),
            None => Ok(QuorumKind::Dynamic),
        };
    }
    if options.is_dynamic {
        return Err(QuorumError::Static { directory });
    }
    if usize::from(nodes) != files.len() {
        return Err(QuorumError::OtherSize { directory, nodes: files.len() });
    }
    Ok(QuorumKind::Static)
}

fn listed_kind(file: &NodeFile) -> QuorumKind {
    let has_voters = file.value(QuorumKind::Static.key()).is_some_and(|voters| !voters.is_empty());
    if has_voters { QuorumKind::Static } else { QuorumKind::Dynamic }
}

/// Leaves out the last nodes, or adds nodes with the settings of node 1. The files of nodes that are left out stay.
fn resize(files: &mut Vec<NodeFile>, nodes: u16, folder: &Folder) -> Result<(), QuorumError> {
    files.truncate(nodes.into());
    let common = files[0].properties().iter().filter(|property| !OWN_KEYS.contains(&&*property.key));
    let common = Vec::from_iter(common.map(|property| (property.key.clone(), property.value.clone())));
    for node in files.len() as u16 + 1..=nodes {
        let base_port = bound_port(&files[0]).unwrap_or(BASE_PORT_DEFAULT);
        let (mut file, inherited) = match folder.left_by(node)? {
            Some(file) => (file, Vec::from_iter(common.iter().filter(|(key, _)| key == CLUSTER_ID))),
            None => (generated(node, base_port, Vec::new(), folder)?, Vec::from_iter(&common)),
        };
        inherited.into_iter().for_each(|(key, value)| file.set(key, value));
        files.push(file);
    }
    Ok(())
}

/// Applies `--base-port`. Returns whether a port has changed.
fn move_ports(files: &mut [NodeFile], options: &Options) -> Result<bool, QuorumError> {
    let Some(base_port) = options.base_port else { return Ok(false) };
    let overridden = options.overrides.iter().rfind(|(key, _)| key == LISTENERS).map(|(_, value)| &**value);
    let mut has_moved = false;
    for file in files {
        let port = base_port.checked_add(file.node - 1).ok_or(QuorumError::Ports)?;
        if bound_port(file) == Some(port) || overridden.is_some() && overridden == file.value(LISTENERS) {
            continue;
        }
        let listeners = file.value(LISTENERS).unwrap_or_default();
        let is_plain = !listeners.contains(',') && file.value("advertised.listeners").is_none();
        let Some((name_and_host, _)) = listeners.rsplit_once(':').filter(|_| is_plain) else {
            return Err(file.error(format!(
                "--base-port asks for port {port}, but this file has addresses of its own: {LISTENERS}={listeners}. Leave \
                 the option out, or edit the file"
            )));
        };
        file.set(LISTENERS, &format!("{name_and_host}:{port}"));
        has_moved = true;
    }
    Ok(has_moved)
}

/// The port of the first listener in the file.
fn bound_port(file: &NodeFile) -> Option<u16> {
    let first = file.value(LISTENERS)?.split(',').next()?;
    Endpoint::parse_url(first.trim()).map(|endpoint| endpoint.port)
}

/// Gives all files the list by which the nodes find each other.
fn write_list(files: &mut [NodeFile], kind: QuorumKind) -> Result<(), QuorumError> {
    let address = |file: &NodeFile| {
        let listeners = file.value("advertised.listeners").or(file.value(LISTENERS)).unwrap_or_default();
        let first = Endpoint::parse_url(listeners.split(',').next().unwrap_or_default().trim());
        let expected = || file.error(format!("{LISTENERS}: expected NAME://host:port, found {listeners:?}"));
        first.as_ref().map(reachable).ok_or_else(expected)
    };
    let addresses = files.iter().map(address).collect::<Result<Vec<_>, _>>()?;
    let list = kind.list(1.., &addresses);
    for file in files {
        if kind == QuorumKind::Dynamic {
            file.remove(QuorumKind::Static.key());
        }
        file.set(kind.key(), &list);
    }
    Ok(())
}

/// A relative directory would be another one at a start from another working directory.
fn with_absolute_paths(key: &str, value: &str) -> String {
    if !DIRECTORY_KEYS.contains(&key) {
        return value.to_owned();
    }
    let absolute = |item: &str| {
        let is_variable = item.starts_with("${");
        let path = std::path::absolute(item).ok().filter(|_| !is_variable && Path::new(item).is_relative());
        path.map_or(item.to_owned(), |path| path.display().to_string())
    };
    Vec::from_iter(value.split(',').map(str::trim).map(absolute)).join(",")
}

/// Refuses a node that has the id or the directory of another one.
fn check_identity(file: &NodeFile, config: &ServerConfig, others: &[ServerConfig]) -> Result<(), QuorumError> {
    let id = config.node.raft.id;
    if id.0 != u32::from(file.node) {
        return Err(file.error(format!("node.id: expected {}, found {id}", file.node)));
    }
    match others.iter().find(|other| other.log_dir == config.log_dir) {
        None => Ok(()),
        Some(other) => Err(file.error(format!(
            "nodes {} and {id} would both have their data in {}. Name a folder with --dir, or edit the file of each node",
            other.node.raft.id, config.log_dir
        ))),
    }
}

/// Refuses options after which a node would run without its records, or in another quorum.
fn check_continuity(file: &NodeFile, before: &ServerConfig, after: &ServerConfig) -> Result<(), QuorumError> {
    // A node that was started by hand may still run.
    DataDirectory::open(Path::new(&before.log_dir)).map_err(QuorumError::File)?;
    let contradiction = |what: &'static str, stored: String, asked: String| {
        Err(QuorumError::Contradiction { file: file.path.clone(), what, stored, asked })
    };
    if !has_data(after) {
        return contradiction("the data directory", before.log_dir.clone(), after.log_dir.clone());
    }
    if before.names_cluster && before.node.cluster_id != after.node.cluster_id {
        return contradiction(CLUSTER_ID, before.node.cluster_id.to_string(), after.node.cluster_id.to_string());
    }
    let voters = |config: &ServerConfig| {
        Vec::from_iter(config.node.raft.voters.iter().map(|voter| voter.key.id.to_string())).join(",")
    };
    if before.membership.source == VoterSource::List
        && recorded_voters(before).is_none()
        && voters(before) != voters(after)
    {
        return contradiction("the list of voters", voters(before), voters(after));
    }
    Ok(())
}

fn has_data(node: &ServerConfig) -> bool {
    list_files(Path::new(&node.log_dir)).is_ok_and(|files| !files.is_empty())
}

const NODES_DEFAULT: u16 = 3;
const BASE_PORT_DEFAULT: u16 = 9092;

const CLUSTER_ID: &str = "cluster.id";
const LISTENERS: &str = "listeners";
const DIRECTORY_KEYS: [&str; 3] = ["log.dirs", "log.dir", "metadata.log.dir"];

/// The properties that a new node does not take from node 1.
const OWN_KEYS: [&str; 7] =
    ["node.id", "broker.id", LISTENERS, "advertised.listeners", "log.dirs", "log.dir", "metadata.log.dir"];
