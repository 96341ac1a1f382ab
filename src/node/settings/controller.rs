//! The properties that `quorum add-controller` reads. The file may be one of Kafka's, with listeners that a node here would refuse.
//! (Kafka: `MetadataQuorumCommand`.)

use crate::ids::{Listener, ReplicaId};
use crate::node::settings::listeners::{is_everywhere, listeners};
use crate::node::settings::properties::Properties;
use crate::node::settings::roles::Roles;
use crate::node::settings::{Settings, SettingsError, missing};

/// A node that is to become a voter.
#[derive(Clone, Debug)]
pub(crate) struct Controller {
    pub id: ReplicaId,
    pub log_dir: String,
    /// The advertised controller listeners. An empty host stands for the host name of this machine.
    pub listeners: Vec<Listener>,
}

impl Controller {
    /// Converts properties. Without `controller.listener.names`, the first listener is that of the controller.
    pub fn of(properties: &Properties) -> Result<Controller, SettingsError> {
        let settings = Settings { properties };
        let refused = |reason: String| SettingsError { at: Vec::new(), reason };
        let id = settings.replica_id()?;
        if settings.roles()? == Roles::Broker {
            return Err(refused("process.roles did not contain 'controller', and a broker never votes".into()));
        }
        let bound = listeners(settings.given("listeners").ok_or_else(|| missing("listeners"))?)?;
        let advertised = settings.given("advertised.listeners").map(listeners).transpose()?.unwrap_or_default();
        let mut names = settings.controller_listener_names();
        if names.is_empty() {
            names.push(bound[0].name.to_string());
        }
        let mut listeners = Vec::new();
        for name in names {
            let found = advertised.iter().chain(&bound).find(|at| *at.name == name).cloned();
            let mut found = found
                .ok_or_else(|| refused(format!("Cannot find information about controller listener name: {name}")))?;
            if is_everywhere(&found.endpoint) {
                found.endpoint.host = "".into();
            }
            listeners.push(found);
        }
        Ok(Controller { id, log_dir: settings.log_dirs()?.0, listeners })
    }
}
