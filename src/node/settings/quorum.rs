//! The quorum of a properties file: a static list of voters, or the bootstrap servers.

use crate::ids::{Endpoint, Listener, ReplicaId, ReplicaKey};
use crate::node::settings::listeners::{Listening, is_everywhere};
use crate::node::settings::properties::Property;
use crate::node::settings::roles::Roles;
use crate::node::settings::{Settings, SettingsError, VoterSource, endpoint, items, missing, replica_id, wrong};
use crate::raft::{Voter, VoterSet};

/// The voters, and the servers to ask for the leader.
pub(super) struct Quorum {
    pub(super) members: Vec<(ReplicaId, Endpoint)>,
    /// Empty if there are members.
    pub(super) bootstrap: Vec<Endpoint>,
    pub(super) source: VoterSource,
}

impl Settings<'_> {
    /// The voters, from the file, or derived from the node itself.
    pub(super) fn quorum(
        &self,
        id: ReplicaId,
        roles: Roles,
        own: &Listening,
        warnings: &mut Vec<String>,
    ) -> Result<Quorum, SettingsError> {
        let servers = self.given(BOOTSTRAP_SERVERS);
        let named = self.one_of(&["controller.quorum.voters", "quorum.voters"])?;
        let named = named.filter(|named| !named.value.trim().is_empty());
        let members = match (named, servers) {
            // Kafka accepts a file with both keys. It is common in clusters that will move to dynamic voters.
            (Some(named), _) => {
                let members = named_voters(named)?;
                check_role(named, id, roles, &members)?;
                members
            }
            (None, Some(servers)) => return Quorum::bootstrapped(servers, roles, own),
            (None, None) => match self.paired_voters()? {
                Some(members) => members,
                None if roles == Roles::Unsaid => {
                    warnings.push(format!("no voters are named, so node {id} is the only one"));
                    return Ok(Quorum::alone(id, own));
                }
                None => return Err(missing("controller.quorum.voters (or controller.quorum.bootstrap.servers)")),
            },
        };
        let bootstrap =
            servers.iter().flat_map(|servers| items(&servers.value)).filter_map(Endpoint::parse_url).collect();
        Ok(Quorum { members, bootstrap, source: VoterSource::List })
    }

    /// `quorum.bootstrap.voters=1,2,3` contains ids and `quorum.bootstrap.servers` endpoints. They are paired by
    /// position.
    fn paired_voters(&self) -> Result<Option<Vec<(ReplicaId, Endpoint)>>, SettingsError> {
        let (servers, ids) = (self.given("quorum.bootstrap.servers"), self.given("quorum.bootstrap.voters"));
        let (servers, ids) = match (servers, ids) {
            (None, None) => return Ok(None),
            (Some(servers), Some(ids)) => (servers, ids),
            (Some(one), None) => return Err(wrong(one, "quorum.bootstrap.voters must be set, too".into())),
            (None, Some(one)) => return Err(wrong(one, "quorum.bootstrap.servers must be set, too".into())),
        };
        let endpoints: Vec<Endpoint> =
            items(&servers.value).map(|item| endpoint(servers, item)).collect::<Result<_, _>>()?;
        let voters: Vec<ReplicaId> = items(&ids.value).map(|item| replica_id(ids, item)).collect::<Result<_, _>>()?;
        if endpoints.len() != voters.len() {
            let reason = format!("{} servers and {} voters cannot be paired", endpoints.len(), voters.len());
            return Err(SettingsError { at: vec![servers.origin, ids.origin], reason });
        }
        let members: Vec<_> = voters.into_iter().zip(endpoints).collect();
        distinct(ids, &members)?;
        Ok(Some(members))
    }
}

impl Quorum {
    /// The address of a voter.
    pub(super) fn address_of(&self, id: ReplicaId) -> Option<&Endpoint> {
        self.members.iter().find(|(member, _)| *member == id).map(|(_, address)| address)
    }

    /// Bootstrap servers have no ids, so the voters are those of the log.
    fn bootstrapped(property: &Property, roles: Roles, own: &Listening) -> Result<Quorum, SettingsError> {
        let servers = items(&property.value).map(|item| endpoint(property, item)).collect::<Result<Vec<_>, _>>()?;
        let source = match &servers[..] {
            [] if roles != Roles::Broker => return Err(wrong(property, "expected host:port, found nothing".into())),
            [only] if roles != Roles::Broker && own.is_at(only) => VoterSource::Itself,
            _ => VoterSource::Log,
        };
        Ok(Quorum { members: Vec::new(), bootstrap: servers, source })
    }

    fn alone(id: ReplicaId, own: &Listening) -> Quorum {
        let members = vec![(id, own.advertised[0].endpoint.clone())];
        Quorum { members, bootstrap: Vec::new(), source: VoterSource::Alone }
    }
}

impl Listening {
    /// Whether this address certainly belongs to the first listener: it is the advertised or the bound address, or a
    /// loopback address with the port that the listener has bound on all interfaces.
    fn is_at(&self, address: &Endpoint) -> bool {
        let (bound, advertised) = (&self.bound[0].endpoint, &self.advertised[0].endpoint);
        let is_here = address.is_loopback() && is_everywhere(bound) && address.port == bound.port;
        is_here || is_same(address, advertised) || is_same(address, bound)
    }

    /// Advertises a listener that is bound to all interfaces at the address which the voters' list has for this node. If other
    /// machines cannot use that address, the listener keeps the host name of this machine.
    /// Warns if the other nodes would look for this node at an address that it does not advertise.
    pub(super) fn set_address(&mut self, id: ReplicaId, roles: Roles, quorum: &Quorum, warnings: &mut Vec<String>) {
        let Some(listed) = quorum.address_of(id) else {
            if roles != Roles::Broker && quorum.source == VoterSource::List {
                warnings.push(format!("node {id} is not a voter, so it is an observer"));
            }
            return;
        };
        let (bound, own) = (&self.bound[0].endpoint, &mut self.advertised);
        if !self.is_first_configured && is_everywhere(bound) && bound.port == listed.port {
            let is_elsewhere = |(member, at): &(ReplicaId, Endpoint)| *member != id && !at.is_loopback();
            if is_everywhere(listed) || listed.is_loopback() && quorum.members.iter().any(is_elsewhere) {
                return;
            }
            own[0].endpoint = listed.clone();
        }
        // This may be intended behind address translation. Otherwise the other nodes cannot find this node.
        if !own.iter().any(|at| is_same(&at.endpoint, listed)) {
            let advertised = &own[0].endpoint;
            warnings.push(format!("the voters' list has node {id} at {listed}, but it is advertised at {advertised}"));
        }
    }
}

/// Whether both addresses lead to the same port, as far as this can be said without resolving names.
fn is_same(left: &Endpoint, right: &Endpoint) -> bool {
    left == right || left.port == right.port && left.is_loopback() && right.is_loopback()
}

/// The voters: this node with all its listeners, the others with the listener that peers use.
pub(super) fn voter_set(id: ReplicaId, members: Vec<(ReplicaId, Endpoint)>, own: &Listening) -> VoterSet {
    let voters = members.into_iter().map(|(member, endpoint)| {
        let key = ReplicaKey::of(member);
        match member == id {
            true => Voter { key, endpoints: own.advertised.clone() },
            false => Voter { key, endpoints: vec![Listener { name: own.name_for_peers.clone(), endpoint }] },
        }
    });
    VoterSet::new(voters.collect())
}

/// Checks that a controller is a voter, and that a broker is not. (Kafka: `KafkaConfig.validateValues`.)
fn check_role(
    voters: &Property,
    id: ReplicaId,
    roles: Roles,
    members: &[(ReplicaId, Endpoint)],
) -> Result<(), SettingsError> {
    let is_member = members.iter().any(|(member, _)| *member == id);
    let reason = match roles {
        Roles::Broker if is_member => {
            format!("node {id} is a voter, but process.roles makes it only a broker")
        }
        Roles::Controller | Roles::Both if !is_member => {
            format!("node {id} is not a voter, but process.roles makes it a controller")
        }
        _ => return Ok(()),
    };
    Err(wrong(voters, reason))
}

/// Parses `id@host:port,…`.
fn named_voters(property: &Property) -> Result<Vec<(ReplicaId, Endpoint)>, SettingsError> {
    let voter = |item: &str| {
        let (id, at) =
            item.split_once('@').ok_or_else(|| wrong(property, format!("expected id@host:port, found {item:?}")))?;
        Ok((replica_id(property, id)?, endpoint(property, at)?))
    };
    let members: Vec<_> = items(&property.value).map(voter).collect::<Result<_, _>>()?;
    distinct(property, &members)?;
    Ok(members)
}

fn distinct(property: &Property, members: &[(ReplicaId, Endpoint)]) -> Result<(), SettingsError> {
    let is_repeated = |index: usize| members[..index].iter().any(|(id, _)| *id == members[index].0);
    if let Some(index) = (0..members.len()).find(|&index| is_repeated(index)) {
        return Err(wrong(property, format!("voter {} is named twice", members[index].0)));
    }
    let neighbour = |index: usize| members[..index].iter().find(|(_, at)| *at == members[index].1);
    match (0..members.len()).find_map(|index| Some((neighbour(index)?, &members[index]))) {
        None => Ok(()),
        Some(((one, _), (other, at))) => Err(wrong(property, format!("voters {one} and {other} are both at {at}"))),
    }
}

pub(super) const BOOTSTRAP_SERVERS: &str = "controller.quorum.bootstrap.servers";
