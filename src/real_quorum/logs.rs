//! Reads the log of each node from its files, for the comparison with the acknowledgements and with the other logs.

use crate::check::final_state::NodeLog;
use crate::ids::Offset;
use crate::real_quorum::members::{Members, SystemError};
use crate::real_quorum::torture::disks;

/// The logs from `from`, which is the first offset of a batch, up to `end`. Each is read when the iterator reaches it.
pub(crate) fn each(members: &Members, from: Offset, end: Offset) -> impl Iterator<Item = Result<NodeLog, SystemError>> {
    members.ids().map(move |node| {
        let batches = disks::batches(&members.plan().log_directory(node), from, end)?;
        Ok(NodeLog { node: node.into(), batches })
    })
}
