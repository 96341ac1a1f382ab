//! The listeners of a properties file: which addresses to bind, and which to advertise. Listeners with TLS or SASL are
//! refused.
//!
//! Every listener serves both peers and clients, in plain text. The roles and protocols in the file only decide which
//! listener the peers use, and whether the node can do what the file asks for. (Kafka: `KafkaConfig.validateValues`,
//! `AbstractKafkaConfig.effectiveListenerSecurityProtocolMap`.)

use std::sync::Arc;

use crate::ids::{Endpoint, Listener};
use crate::node::settings::properties::{Origin, Property};
use crate::node::settings::roles::Roles;
use crate::node::settings::{Settings, SettingsError, endpoint, items, missing, wrong};
use crate::sort::Sort;

/// The addresses to bind and, in the same order, those to advertise. Peers use the first one.
pub(super) struct Listening {
    pub(super) bound: Vec<Listener>,
    /// An empty host stands for the host name of this machine, which the driver fills in.
    pub(super) advertised: Vec<Listener>,
    /// Whether `advertised.listeners` contains the first listener.
    pub(super) is_first_configured: bool,
    /// The name of the listener that peers use.
    pub(super) name_for_peers: Arc<str>,
}

impl Settings<'_> {
    pub(super) fn listening(&self, roles: Roles, warnings: &mut Vec<String>) -> Result<Listening, SettingsError> {
        let default = Property { key: "listeners".into(), value: DEFAULT_LISTENER.into(), origin: Origin::Override };
        let property = self.given("listeners").unwrap_or(&default);
        let mut bound = listeners(property)?;
        if let Some((_, twice)) =
            bound.iter().enumerate().find(|(index, at)| bound[..*index].iter().any(|b| b.name == at.name))
        {
            return Err(wrong(property, format!("listener {} is named twice", twice.name)));
        }
        // Otherwise the node would report this only after it has read its whole log. Port 0 stands for any free port.
        let has_same = |one: &&Listener, other: &Listener| one.endpoint == other.endpoint && one.endpoint.port != 0;
        let pair =
            (1..bound.len()).find_map(|at| Some((bound[..at].iter().find(|b| has_same(b, &bound[at]))?, &bound[at])));
        if let Some((one, other)) = pair {
            return Err(wrong(property, format!("{} and {} have the same address", one.name, other.name)));
        }
        self.check_protocols(property, bound.iter().map(|at| &*at.name))?;
        let names = self.controller_listener_names();
        self.check_roles_of(property, &bound, &names, roles, warnings)?;
        bound.sort_stable_by_key(|at| names.iter().position(|name| **name == *at.name).unwrap_or(names.len()));
        let configured = self.given("advertised.listeners");
        let configured = configured.map(|property| self.advertised_listeners(property, &bound)).transpose()?;
        let configured = configured.unwrap_or_default();
        let find = |at: &Listener| configured.iter().find(|known| known.name == at.name);
        let advertised = bound.iter().map(|at| {
            let mut advertised = find(at).unwrap_or(at).clone();
            if is_everywhere(&advertised.endpoint) {
                advertised.endpoint.host = "".into();
            }
            advertised
        });
        let (advertised, is_first_configured) = (advertised.collect(), find(&bound[0]).is_some());
        // A broker does not listen under this name: it connects to the controllers, and they do not connect to it.
        let name_for_peers = match names.first().filter(|_| roles == Roles::Broker) {
            Some(name) => name.as_str().into(),
            None => bound[0].name.clone(),
        };
        Ok(Listening { bound, advertised, is_first_configured, name_for_peers })
    }

    /// Refuses a node without `listeners` that other machines would look for at `listed`, or at its advertised address. Such a
    /// voter could win an election, and then no follower could fetch from it.
    pub(super) fn check_default_listener(
        &self,
        own: &Listening,
        listed: Option<&Endpoint>,
    ) -> Result<(), SettingsError> {
        if self.given("listeners").is_some() {
            return Ok(());
        }
        let advertised = own.advertised.iter().map(|at| &at.endpoint);
        let is_public = |address: &&Endpoint| !address.is_loopback() && !is_everywhere(address);
        let Some(public) = advertised.chain(listed).find(is_public) else { return Ok(()) };
        let reason = format!(
            "listeners is missing, so the node would listen only on localhost, but its address is {public}. To listen on \
             every interface, set listeners=PLAINTEXT://:9092"
        );
        Err(SettingsError { at: Vec::new(), reason })
    }

    /// Parses `advertised.listeners`. It may name only bound listeners, at addresses to which a client can connect.
    fn advertised_listeners(&self, property: &Property, bound: &[Listener]) -> Result<Vec<Listener>, SettingsError> {
        let advertised = listeners(property)?;
        if let Some(unbound) = advertised.iter().find(|named| bound.iter().all(|at| at.name != named.name)) {
            let reason = format!("{} is advertised and is not among the listeners", unbound.name);
            return Err(wrong(property, reason));
        }
        match advertised.iter().find(|at| is_nowhere(&at.endpoint)) {
            None => Ok(advertised),
            Some(at) => {
                let reason = format!("{} is advertised at {}, to which clients cannot connect", at.name, at.endpoint);
                Err(wrong(property, reason))
            }
        }
    }

    /// The names in `controller.listener.names`, in upper case like the names of listeners.
    pub(super) fn controller_listener_names(&self) -> Vec<String> {
        let names = self.given("controller.listener.names").map_or("", |names| &names.value);
        items(names).map(str::to_ascii_uppercase).collect()
    }

    /// Refuses the combinations of listeners and roles that Kafka refuses, if the node would then not do as
    /// the file says. A node with a single listener is accepted in any role, because there is nothing to confuse.
    fn check_roles_of(
        &self,
        property: &Property,
        bound: &[Listener],
        names: &[String],
        roles: Roles,
        warnings: &mut Vec<String>,
    ) -> Result<(), SettingsError> {
        let Some(named) = self.given("controller.listener.names") else {
            return match roles {
                Roles::Unsaid => Ok(()),
                Roles::Controller | Roles::Both if bound.len() == 1 => Ok(()),
                _ => Err(missing("controller.listener.names")),
            };
        };
        let is_controllers = |at: &&Listener| names.iter().any(|name| **name == *at.name);
        if roles == Roles::Broker {
            return match bound.iter().find(is_controllers) {
                None => self.check_protocols(named, names.iter().map(|name| &**name)),
                Some(at) => {
                    Err(wrong(named, format!("{} is among the listeners of a node that is only a broker", at.name)))
                }
            };
        }
        if let Some(absent) = names.iter().find(|name| bound.iter().all(|at| *at.name != ***name)) {
            let reason = format!("{absent} is not among the listeners");
            if roles != Roles::Unsaid {
                return Err(wrong(named, reason));
            }
            warnings.push(format!("controller.listener.names: {reason}"));
        }
        match bound.iter().find(|at| roles == Roles::Controller && !is_controllers(at)) {
            None => Ok(()),
            Some(at) => {
                let reason =
                    format!("{} is not in controller.listener.names, and the node is only a controller", at.name);
                Err(wrong(property, reason))
            }
        }
    }

    /// Checks that each listener name stands for plain text.
    fn check_protocols<'a>(
        &self,
        property: &Property,
        mut names: impl Iterator<Item = &'a str>,
    ) -> Result<(), SettingsError> {
        let map = self.given("listener.security.protocol.map").map(protocols).transpose()?;
        let controllers = self.controller_listener_names();
        let all = self.given("listeners").map(listeners).transpose()?.unwrap_or_default();
        // Without a map, the names of controller listeners stand for plain text, unless the file mentions another
        // protocol.
        let is_plain = !controllers.iter().any(|name| is_secure(name)) && !all.iter().any(|at| is_secure(&at.name));
        names.try_for_each(|name| {
            let protocol = match &map {
                Some(map) => map.iter().find(|(known, _)| known == name).map(|(_, protocol)| &protocol[..]),
                None if is_plain && controllers.iter().any(|known| known == name) => Some(PLAIN),
                None => Some(name).filter(|name| *name == PLAIN || is_secure(name)),
            };
            let found = match protocol {
                Some(PLAIN) => return Ok(()),
                None => return Err(wrong(property, format!("{name} is not in listener.security.protocol.map"))),
                Some(protocol) if protocol == name => format!("found {name}"),
                Some(protocol) => format!("found {name}, which listener.security.protocol.map has as {protocol}"),
            };
            Err(wrong(property, format!("expected a plaintext listener, {found}: kraftbed has neither TLS nor SASL")))
        })
    }

    /// Checks the settings for traffic between brokers. Nodes always use the first listener, in plain text, so only
    /// settings that demand something else are refused.
    pub(super) fn check_broker_traffic(&self, roles: Roles, bound: &[Listener]) -> Result<(), SettingsError> {
        let (name, protocol) = (self.given("inter.broker.listener.name"), self.given("security.inter.broker.protocol"));
        if let (Some(name), Some(protocol)) = (name, protocol) {
            let reason = "inter.broker.listener.name and security.inter.broker.protocol exclude each other".into();
            return Err(SettingsError { at: vec![name.origin, protocol.origin], reason });
        }
        if let Some(protocol) = protocol.filter(|protocol| !protocol.value.trim().eq_ignore_ascii_case(PLAIN)) {
            let found = protocol.value.trim();
            return Err(wrong(
                protocol,
                format!("expected PLAINTEXT, found {found:?}: kraftbed has neither TLS nor SASL"),
            ));
        }
        let is_bound = |name: &str| bound.iter().any(|at| at.name.eq_ignore_ascii_case(name));
        if let Some(name) = name.filter(|name| roles != Roles::Controller && !is_bound(name.value.trim())) {
            return Err(wrong(name, format!("{} is not among the listeners", name.value.trim())));
        }
        match self.given("control.plane.listener.name").filter(|_| roles != Roles::Unsaid) {
            None => Ok(()),
            Some(name) => Err(wrong(name, "a node with process.roles has controller.listener.names instead".into())),
        }
    }
}

/// Parses `NAME:PROTOCOL,…`, and converts both to upper case.
fn protocols(property: &Property) -> Result<Vec<(String, String)>, SettingsError> {
    let protocol = |item: &str| {
        let found = || wrong(property, format!("expected NAME:PROTOCOL, found {item:?}"));
        let (name, protocol) = item.rsplit_once(':').ok_or_else(found)?;
        let (name, protocol) = (name.trim().to_ascii_uppercase(), protocol.trim().to_ascii_uppercase());
        match protocol == PLAIN || is_secure(&protocol) {
            true => Ok((name, protocol)),
            false => Err(wrong(property, format!("{protocol} is no security protocol"))),
        }
    };
    items(&property.value).map(protocol).collect()
}

/// Parses `NAME://host:port,…`.
pub(super) fn listeners(property: &Property) -> Result<Vec<Listener>, SettingsError> {
    let listener = |item: &str| {
        let expected = || wrong(property, format!("expected NAME://host:port, found {item:?}"));
        let (name, at) = item.split_once("://").ok_or_else(expected)?;
        Ok(Listener { name: name.to_ascii_uppercase().into(), endpoint: endpoint(property, at)? })
    };
    let listeners: Vec<Listener> = items(&property.value).map(listener).collect::<Result<_, _>>()?;
    match listeners.is_empty() {
        true => Err(wrong(property, "expected a listener, found nothing".into())),
        false => Ok(listeners),
    }
}

/// Whether the address stands for all interfaces. A client cannot connect to such an address.
pub(super) fn is_everywhere(endpoint: &Endpoint) -> bool {
    matches!(&*endpoint.host, "" | "0.0.0.0" | "::")
}

/// Whether no other machine can connect to this address. An empty host is replaced by the name of this machine.
fn is_nowhere(endpoint: &Endpoint) -> bool {
    endpoint.port == 0 || is_everywhere(endpoint) && !endpoint.host.is_empty()
}

fn is_secure(protocol: &str) -> bool {
    matches!(protocol, "SSL" | "SASL_PLAINTEXT" | "SASL_SSL")
}

const PLAIN: &str = "PLAINTEXT";

/// Kafka's default is every interface. A node has no authentication, so only `listeners` opens it to the network.
const DEFAULT_LISTENER: &str = "PLAINTEXT://localhost:9092";
