//! `kit::network` as released. Generated; never edit it.

use crate::*;

fn network_Label_after_epoch(a: network::Label, b: u64) -> network::Label { network::Label::after_epoch(a, b) }
fn network_Label_snapshot_request(a: u64, b: machine::Snapshot) -> network::Label { network::Label::snapshot_request(a, b) }
