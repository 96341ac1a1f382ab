//! The key `roles`: nodes beside the cluster, such as the instances of an application.
//!
//! Each role has a core of its own. Its nodes have disks and meet faults, but are neither voters nor observers. Their ids
//! follow those of the observers, and steps name them by their role.

use std::ops::Range;

use crate::scenario::core_settings::{split_settings, with_defaults};
use crate::scenario::drawn::{NODES_MAX, Plan};
use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::keys;
use crate::scenario::names::{check_name, read_core};
use crate::scenario::reader::{Node, Reader, optional};

/// Nodes that run the same program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Role {
    pub name: String,
    pub nodes: u32,
    /// A name or a command, with its settings.
    pub core: String,
}

impl Plan {
    /// The voters, the observers and the nodes of all roles.
    pub fn node_count(&self) -> u32 {
        self.voters + self.observers + node_count(&self.roles)
    }

    /// Each role with the ids of its nodes.
    pub fn roles_with_ids(&self) -> impl Iterator<Item = (&Role, Range<u32>)> {
        self.roles.iter().scan(self.voters + self.observers, |next, role| {
            *next += role.nodes;
            Some((role, *next - role.nodes..*next))
        })
    }

    /// The core with which a node begins; `None` for kraftbed's own. The core of a role inherits the settings and the
    /// workarounds of the cluster's core.
    pub fn core_of(&self, node: u32) -> Option<String> {
        let Some((role, _)) = self.roles_with_ids().find(|(_, ids)| ids.contains(&node)) else {
            return self.cores.get(&node).cloned();
        };
        let inherited = self.cores.get(&0).map(|core| split_settings(core).1).unwrap_or_default();
        Some(with_defaults(&role.core, &inherited))
    }
}

/// `members` is the number of voters and observers.
pub(super) fn read(reader: &Reader<'_>, node: &Node<'_>, members: u32) -> Result<Vec<Role>, ScenarioError> {
    let mut roles = Vec::new();
    for (name, value) in reader.open_object(node)?.entries() {
        check_name(reader, name, &value)?;
        let object = reader.object(&value, keys::ROLE)?;
        let nodes = optional(&object, "nodes", 1, |node| reader.number(node, 1, NODES_MAX.into()))? as u32;
        roles.push(Role { name: name.to_owned(), nodes, core: read_core(reader, &reader.require(&object, "core")?)? });
    }
    match members + node_count(&roles) {
        ..=NODES_MAX => Ok(roles),
        all => Err(reader.refuse(node, format!("{all} nodes"), format!("at most {NODES_MAX}, with the cluster's"))),
    }
}

pub(super) fn to_value(roles: &[Role]) -> Value {
    let keys = |role: &Role| [("nodes", Value::number(role.nodes.into())), ("core", Value::text(&*role.core))];
    Value::object(roles.iter().map(|role| (&*role.name, Value::object(keys(role)))))
}

pub(super) fn node_count(roles: &[Role]) -> u32 {
    roles.iter().map(|role| role.nodes).sum()
}

#[cfg(test)]
mod tests {
    use crate::scenario::{Scenario, ScenarioError};

    fn parse(keys: &str) -> Result<Scenario, ScenarioError> {
        let text = format!(r#"{{"about": "Roles.", "version": 1, "voters": 3, "observers": 1, {keys}}}"#);
        Scenario::parse("roles.json", &text, &[])
    }

    #[test]
    fn a_role_follows_the_observers_keeps_its_core_and_inherits_settings() {
        let keys = r#""roles": {"shop": {"nodes": 2, "core": "./shop +size=1"}, "bank": {"core": "./bank"}},
            "core_settings": {"size": 5}, "steps": [{"do": [{"kill": {"any": "shop"}}, {"pause": 6}]}]"#;
        let mut scenario = parse(keys).unwrap();
        scenario.set_core("./server +cure");
        let plan = scenario.plan(1, "roles");
        let cores = Vec::from_iter((3..8).filter_map(|node| plan.core_of(node)));
        let shop = "./shop +size=1 +cure";
        assert_eq!(cores, ["./server +cure +size=5", shop, shop, "./bank +cure +size=5"]);
        let again = Scenario::parse("again.json", &plan.to_scenario_text(), &[]).unwrap().plan(1, "roles");
        assert_eq!((again.roles, again.steps), (plan.roles, plan.steps));
    }

    #[test]
    fn a_wrong_role_is_refused_with_its_place() {
        for (role, words) in [
            (r#""leader": {"core": "./shop"}"#, "a lower-case word other than"),
            (r#""shop": {"nodes": 2}"#, "core"),
            (r#""shop": {"nodes": [1, 13], "core": "./shop"}"#, "17 nodes"),
        ] {
            let error = parse(&format!(r#""roles": {{{role}}}"#)).unwrap_err().to_string();
            assert!(error.contains("roles") && error.contains(words), "{error}");
        }
    }
}
