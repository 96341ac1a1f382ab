//! How often each kind of fault has hit a node in each role, in a sweep of ten thousand runs of the general scenarios.
//!
//! `cargo bench --bench hits -- sim-results/sweep/sweep.json` writes this file from the result of a sweep.

use crate::scenario::Fault;

/// The hits of each kind of fault, by role in the order of [`crate::raft::RoleKind::ALL`].
pub const HITS: &[(Fault, [u64; 6])] = &[
    (Fault::CutOneWay, [96, 1084, 159, 19, 1974, 31]),
    (Fault::Isolate, [360, 2351, 433, 73, 3830, 82]),
    (Fault::Torn, [169, 2333, 60, 56, 4671, 111]),
    (Fault::Rot, [277, 857, 94, 25, 1323, 39]),
    (Fault::Kill, [515, 2380, 316, 182, 3943, 105]),
    (Fault::Power, [539, 2521, 223, 155, 4617, 134]),
    (Fault::KillInRecovery, [466, 1362, 199, 128, 2567, 75]),
    (Fault::Pause, [270, 2717, 216, 119, 4847, 58]),
    (Fault::Shutdown, [220, 1305, 155, 94, 2301, 89]),
];
