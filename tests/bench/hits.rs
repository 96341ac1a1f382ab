//! Writes the table of roles that faults have hit: `cargo bench --bench hits -- sim-results/sweep/sweep.json`.
//!
//! The simulator lets faults wait for the roles that they have hit least. The table (`src/sim/drivers/nemesis/hits.rs`) says which these
//! are. A new table changes the faults of every run, and so the digests.

#![expect(clippy::disallowed_methods, reason = "a development tool reads and writes files")]

use std::fs;
use std::path::Path;

use kraftbed::internal::scenario::Fault;
use kraftbed::raft::RoleKind;

fn main() {
    let Some(path) = std::env::args().skip(1).find(|argument| !argument.starts_with("--")) else {
        return println!("usage: cargo bench --bench hits -- sim-results/sweep/sweep.json");
    };
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(root.join(&path)).unwrap_or_else(|error| panic!("{path}: {error}"));
    let sweep: serde_json::Value = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{path}: {error}"));
    let hits = |kind: Fault, role: RoleKind| {
        sweep["exercised"][format!("hit:{}_{}", kind.name(), role.name())].as_u64().unwrap_or(0)
    };
    let rows = Fault::ALL.iter().map(|&kind| (kind, RoleKind::ALL.map(|role| hits(kind, role))));
    let rows: String = rows
        .filter(|(_, hits)| hits.iter().any(|&count| count > 0))
        .map(|(kind, hits)| format!("    (Fault::{kind:?}, {hits:?}),\n"))
        .collect();
    assert!(!rows.is_empty(), "{path}: no fault has hit a node; expected the sweep.json of a sweep with faults");
    let table = root.join("src/sim/drivers/nemesis/hits.rs");
    let source = fs::read_to_string(&table).expect("the table");
    let (head, _) = source.split_once("= &[").expect("the beginning of the table");
    fs::write(&table, format!("{head}= &[\n{rows}];\n")).expect("the table can be written");
    println!("wrote {}", table.display());
}
