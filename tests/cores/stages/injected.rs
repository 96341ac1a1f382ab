//! Each injected bug violates its property. The bugs in Rust need a long build, and are in the stage of raft-rs.

use crate::bugs::Language;
use crate::support::injected::are_caught;

#[test]
fn bugs_in_go_violate_their_properties() {
    are_caught(|list| list.language() == Language::Go);
}

#[test]
fn bugs_in_java_violate_their_properties() {
    are_caught(|list| list.language() == Language::Java);
}

#[test]
fn bugs_in_python_violate_their_properties() {
    are_caught(|list| list.language() == Language::Python);
}
