//! Starts a node on a data directory.

use crate::compat::node::step::{Output, converted};
use crate::ids::DirectoryId;
use crate::node::{Node, ServerConfig};
use crate::server::clock::Clock;
use crate::server::console::Console;
use crate::server::data;
use crate::server::data::files::DataDirectory;

pub use crate::server::data::start::StartError;

/// Starts a node on a directory. An empty directory is formatted first, with this directory id or with a random one.
/// The node's first outputs go to `out`. It keeps every record.
pub fn start(
    config: ServerConfig,
    directory_id: Option<DirectoryId>,
    directory: &mut DataDirectory,
    console: &Console,
    clock: &Clock,
    out: &mut Vec<Output>,
) -> Result<Node, StartError> {
    converted(out, |out| data::start::start(config.into(), directory_id, directory, console, clock, out))
}
