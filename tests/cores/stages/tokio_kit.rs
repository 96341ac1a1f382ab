//! The tests of the tokio kit, which need optimized builds of its example.

mod ordinary_rust;

use crate::support::coverage::{advice, column, measure};
use crate::support::program::{call_line, folder, shell};

#[test]
fn coverage_has_only_the_raft_of_a_project() {
    let folder = folder("coverage-tokio-kit");
    assert_eq!(call_line(&folder, "core new mine --kit tokio").0, 0);
    shell(&folder.join("mine/raft"), &format!("{} --target-dir target", advice(&folder, ("  Rust", "\nWithout"))));
    let coverage = measure(&folder, "mine/raft/target/release/adapter");
    assert_eq!(column(&coverage["files"], "file"), ["raft/src/raft.rs"]);
}
