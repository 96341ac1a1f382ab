//! How often each kind of fault has hit a node in each role, in a sweep of ten thousand runs of the general scenarios.
//!
//! `cargo bench --bench hits -- sim-results/sweep/sweep.json` writes this file from the result of a sweep.

use crate::scenario::FaultKind;

/// The hits of each kind of fault, by role in the order of [`crate::raft::RoleKind::ALL`].
pub const HITS: &[(FaultKind, [u64; 6])] = &[
    (FaultKind::CutOneWay, [96, 1084, 159, 19, 1974, 31]),
    (FaultKind::Isolate, [360, 2351, 433, 73, 3830, 82]),
    (FaultKind::Torn, [169, 2333, 60, 56, 4671, 111]),
    (FaultKind::Rot, [277, 857, 94, 25, 1323, 39]),
    (FaultKind::Kill, [515, 2380, 316, 182, 3943, 105]),
    (FaultKind::Power, [539, 2521, 223, 155, 4617, 134]),
    (FaultKind::KillInRecovery, [466, 1362, 199, 128, 2567, 75]),
    (FaultKind::Pause, [270, 2717, 216, 119, 4847, 58]),
    (FaultKind::Shutdown, [220, 1305, 155, 94, 2301, 89]),
];
