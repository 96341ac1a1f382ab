//! The cores of a scenario's roles. They are whole servers, and reach the cluster over TCP.

use serde_json::{Map, Value};

use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::assignment::{Cores, ForeignNodes};
use crate::sim::adapter_protocol::faults;
use crate::sim::adapter_protocol::features::Feature;

impl Cores {
    /// Why these cores cannot play the roles of a plan.
    pub(super) fn refuse_roles(&self, plan: &Plan) -> Option<String> {
        let role = &plan.roles.first()?.name;
        if !self.evidence().is_of_server() {
            return Some(format!("the role {role} needs a cluster of whole servers, such as --core kafka-server"));
        }
        let name = &self.cores.iter().find(|core| !core.has(Feature::Streams))?.hello().name;
        Some(format!("the role {role} needs cores with the feature `streams`, which {name} lacks"))
    }

    /// Whether random faults of this kind can hit the nodes of all roles. No core lists the two kinds that follow from features.
    pub(super) fn roles_take(&self, kind: Fault) -> bool {
        matches!(kind, Fault::Rot | Fault::TaskStall)
            || self.of_roles.iter().all(|&core| faults::takes(self.cores[core].hello(), kind))
    }
}

impl ForeignNodes<'_> {
    /// Adds the field `roles` to the `start` or `start_client` that was asked last, if the plan has roles.
    pub(crate) fn send_roles(&mut self, plan: &Plan) {
        let roles = Map::from_iter(plan.roles_with_ids().map(|(role, ids)| (role.name.clone(), Value::from_iter(ids))));
        if !roles.is_empty() {
            self.extend_question(format!(r#","roles":{}"#, Value::Object(roles)).as_bytes());
        }
    }
}
