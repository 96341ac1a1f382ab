//! Reads the names that a scenario gives to cores and to groups of nodes.

use crate::scenario::core_settings::is_switch;
use crate::scenario::error::{ScenarioError, either};
use crate::scenario::keys;
use crate::scenario::reader::{Node, Reader};

pub(super) fn read_core(reader: &Reader<'_>, node: &Node<'_>) -> Result<String, ScenarioError> {
    match node.as_text() {
        Some(core) if !core.trim().is_empty() => Ok(core.to_owned()),
        _ => Err(reader.wrong(node, "the name or the command of a core")),
    }
}

/// Refuses a name that cannot stand for nodes in a step.
pub(super) fn check_name(reader: &Reader<'_>, name: &str, value: &Node<'_>) -> Result<(), ScenarioError> {
    if name.starts_with(|first: char| first.is_ascii_lowercase()) && is_switch(name) && !keys::TARGETS.contains(&name) {
        return Ok(());
    }
    let expected = format!("a lower-case word other than {}", either(keys::TARGETS));
    Err(reader.refuse(value, format!("the name {name:?}"), expected))
}
