//! The key `regions`: the places of nodes and clients, and the links between the places.
//!
//! Regions are no faults. `interpreter::routes` turns them into the delays of messages, for the simulator and for real nodes.
//!
//! **Invariants**
//! - Each node and each client of the workload is in exactly one region.
//! - Two regions have one route if either has a node.
//!
//! A plan may lose nodes or clients after it is drawn, as in a search for a smaller failure. The lists here keep their ids, so
//! [`Plan::members_of`] leaves those out.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::bandwidth::{self, Bandwidth};
use crate::scenario::core_settings::is_switch;
use crate::scenario::drawn::Plan;
use crate::scenario::error::{ScenarioError, either};
use crate::scenario::json::{Shape, Value};
use crate::scenario::keys;
use crate::scenario::reader::{Node, Object, Reader};
use crate::scenario::roles::Role;
use crate::scenario::text::show_duration;

/// One place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Region {
    pub name: String,
    nodes: Vec<u32>,
    clients: Vec<u32>,
    /// The routes that the scenario gives here, by the index of the other region. Each holds in both directions.
    pub routes: BTreeMap<usize, Route>,
}

/// The link between two regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// One way, least and most. It is added to the latency of the local network.
    pub latency: (Duration, Duration),
    /// Of each direction. All connections between the two regions share it.
    pub bandwidth: Option<Bandwidth>,
}

/// The two sorts of hosts that a region lists.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Members {
    Nodes,
    Clients,
}

/// The hosts and the names that a scenario has besides its regions.
pub(super) struct Cluster<'a> {
    /// With those of the roles.
    pub nodes: u32,
    pub clients: u32,
    pub roles: &'a [Role],
}

impl Plan {
    /// The clients of the workload.
    pub fn client_count(&self) -> u32 {
        self.workload.iter().map(|work| work.clients).sum()
    }

    /// The ids of a region's nodes, or the numbers of its clients.
    pub fn members_of(&self, region: &Region, members: Members) -> Vec<u32> {
        let (listed, count) = match members {
            Members::Nodes => (&region.nodes, self.node_count()),
            Members::Clients => (&region.clients, self.client_count()),
        };
        listed.iter().copied().filter(|member| *member < count).collect()
    }

    /// The longest latency that regions add between a node and another node, or a client.
    pub fn longest_distance(&self, to: Members) -> Duration {
        let has = |region: &Region, members| !self.members_of(region, members).is_empty();
        let leads_there = |one: &Region, other: &Region| has(one, Members::Nodes) && has(other, to);
        let used = self.routes().filter(|(one, other, _)| leads_there(one, other) || leads_there(other, one));
        used.map(|(.., route)| route.latency.1).max().unwrap_or_default()
    }

    /// The lowest bandwidth of any link or disk; `None` if none has a limit.
    pub fn lowest_bandwidth(&self) -> Option<Bandwidth> {
        let of_routes = self.routes().filter_map(|(.., route)| route.bandwidth);
        of_routes.chain(self.settings.bandwidth).chain(self.settings.disk_bandwidth).min()
    }

    /// The key in a resolved scenario, unless the plan has no regions.
    pub(super) fn regions_member(&self) -> Option<(&'static str, Value)> {
        let region_value = |region: &Region| {
            let lists = [Members::Nodes, Members::Clients].into_iter().filter_map(|members| {
                let numbers = self.members_of(region, members);
                let list = Value::list(numbers.iter().map(|&number| Value::number(number.into())));
                (!numbers.is_empty()).then(|| (members.key(), list))
            });
            let routes = region.routes.iter().map(|(other, route)| (&*self.regions[*other].name, route.to_value()));
            let to = (!region.routes.is_empty()).then(|| ("to", Value::object(routes)));
            Value::object(lists.chain(to))
        };
        let regions = self.regions.iter().map(|region| (&*region.name, region_value(region)));
        (!self.regions.is_empty()).then(|| ("regions", Value::object(regions)))
    }

    /// `east: n0 c0 c1; to west 33ms to 37ms; to europe 40ms at 10MB/s`.
    pub(super) fn region_in_words(&self, region: &Region) -> String {
        let mut words = format!("{}:", region.name);
        for (letter, members) in [('n', Members::Nodes), ('c', Members::Clients)] {
            words.extend(self.members_of(region, members).iter().map(|number| format!(" {letter}{number}")));
        }
        for (other, Route { latency: (least, most), bandwidth }) in &region.routes {
            words += &format!("; to {} {}", self.regions[*other].name, show_duration(*least));
            words.extend((least != most).then(|| format!(" to {}", show_duration(*most))));
            words.extend(bandwidth.map(|bandwidth| format!(" at {bandwidth}")));
        }
        words
    }

    fn routes(&self) -> impl Iterator<Item = (&Region, &Region, &Route)> {
        self.regions.iter().flat_map(move |region| {
            region.routes.iter().map(move |(other, route)| (region, &self.regions[*other], route))
        })
    }
}

impl Route {
    fn read(reader: &Reader<'_>, node: &Node<'_>) -> Result<Route, ScenarioError> {
        let (latency, bandwidth) = match node.value.shape {
            Shape::Object(_) => {
                let object = reader.object(node, keys::ROUTE)?;
                (reader.require(&object, "latency")?, object.get("bandwidth"))
            }
            _ => (node.clone(), None),
        };
        let (least, most) = reader.span(&latency, 0, LATENCY_NANOS_MAX)?;
        Ok(Route {
            latency: (Duration::from_nanos(least), Duration::from_nanos(most)),
            bandwidth: bandwidth.map(|node| bandwidth::read(reader, &node)).transpose()?.flatten(),
        })
    }

    /// Always an object, so that `--set` can change either part.
    fn to_value(self) -> Value {
        let latency = Value::list([self.latency.0, self.latency.1].map(|end| Value::text(show_duration(end))));
        let bandwidth = self.bandwidth.map(|bandwidth| ("bandwidth", Value::text(bandwidth.to_string())));
        Value::object([("latency", latency)]).with_members(bandwidth)
    }
}

impl Members {
    fn key(self) -> &'static str {
        match self {
            Members::Nodes => "nodes",
            Members::Clients => "clients",
        }
    }

    fn noun(self) -> &'static str {
        match self {
            Members::Nodes => "node",
            Members::Clients => "client",
        }
    }
}

/// Reads the key.
pub(super) fn read(reader: &Reader<'_>, node: &Node<'_>, cluster: &Cluster<'_>) -> Result<Vec<Region>, ScenarioError> {
    let entries = Vec::from_iter(reader.open_object(node)?.entries());
    if entries.len() > REGIONS_MAX {
        return Err(reader.refuse(node, format!("{} regions", entries.len()), format!("at most {REGIONS_MAX}")));
    }
    if entries.is_empty() {
        return Ok(Vec::new());
    }
    let mut written = WrittenRegions { reader, node, names: Vec::new(), objects: Vec::new() };
    for (name, value) in &entries {
        check_name(reader, name, value, cluster.roles)?;
        written.names.push(name);
        written.objects.push(reader.object(value, keys::REGION)?);
    }
    let homes_of_nodes = written.homes(Members::Nodes, cluster.nodes)?;
    let homes_of_clients = written.homes(Members::Clients, cluster.clients)?;
    let mut regions = Vec::new();
    for (index, name) in written.names.iter().enumerate() {
        let among = |homes: &[usize]| (0..).zip(homes).filter(|(_, home)| **home == index).map(|(id, _)| id).collect();
        let routes = written.routes_of(index, &regions)?;
        let (nodes, clients) = (among(&homes_of_nodes), among(&homes_of_clients));
        regions.push(Region { name: (*name).to_owned(), nodes, clients, routes });
    }
    written.check_pairs(&regions)?;
    Ok(regions)
}

/// The regions of a file, in its order.
struct WrittenRegions<'a, 'r> {
    reader: &'r Reader<'a>,
    node: &'r Node<'a>,
    names: Vec<&'a str>,
    objects: Vec<Object<'a>>,
}

impl<'a> WrittenRegions<'a, '_> {
    /// For each of so many nodes or clients, the index of its region.
    fn homes(&self, members: Members, count: u32) -> Result<Vec<usize>, ScenarioError> {
        let (reader, key, noun) = (self.reader, members.key(), members.noun());
        let (mut homes, mut home_of_rest) = (vec![None; count as usize], None);
        for (index, object) in self.objects.iter().enumerate() {
            let Some(list) = object.get(key) else { continue };
            if list.as_text() == Some("rest") {
                if let Some(earlier) = home_of_rest.replace(index) {
                    let found = format!(r#""rest", which {:?} has already"#, self.names[earlier]);
                    return Err(reader.refuse(&list, found, format!("the rest of the {key} in one region")));
                }
                continue;
            }
            for entry in reader.list(&list, &format!(r#"a list of {key}, such as [0, 1], or "rest""#))? {
                let number = self.member(&entry, members, count)?;
                if let Some(earlier) = homes[number].replace(index) {
                    let found = format!("{noun} {number}, which is in {:?} already", self.names[earlier]);
                    return Err(reader.refuse(&entry, found, format!("each {noun} in one region")));
                }
            }
        }
        let home = |(number, home): (usize, Option<usize>)| {
            home.or(home_of_rest).ok_or_else(|| {
                let expected = format!(r#"it among the "{key}" of a region, or one region with "{key}": "rest""#);
                reader.refuse(self.node, format!("no region for {noun} {number}"), expected)
            })
        };
        homes.into_iter().enumerate().map(home).collect()
    }

    fn member(&self, entry: &Node<'a>, members: Members, count: u32) -> Result<usize, ScenarioError> {
        let (key, noun) = (members.key(), members.noun());
        let Some(last) = count.checked_sub(1) else {
            return Err(self.reader.wrong(entry, format!(r#""{key}": "rest", because a run may have no {key}"#)));
        };
        let expected = format!(
            r#"a {noun} from 0 to {last} (the fewest {key} that can be drawn count; "{key}": "rest" places further ones)"#
        );
        let number = entry.as_number().filter(|number| *number <= u64::from(last));
        number.map(|number| number as usize).ok_or_else(|| self.reader.wrong(entry, expected))
    }

    /// The key `to` of the region with this index. `earlier` are the regions before it.
    fn routes_of(&self, index: usize, earlier: &[Region]) -> Result<BTreeMap<usize, Route>, ScenarioError> {
        let (reader, mut routes) = (self.reader, BTreeMap::new());
        let Some(to) = self.objects[index].get("to") else { return Ok(routes) };
        for (name, value) in reader.open_object(&to)?.entries() {
            let Some(other) = self.names.iter().position(|known| *known == name) else {
                return Err(reader.refuse(&value, format!("the unknown region {name:?}"), either(&self.names)));
            };
            if other == index {
                let expected = r#"another region; "latency" and "bandwidth" in "settings" hold within a region"#;
                return Err(reader.refuse(&value, "a link of the region to itself", expected));
            }
            if earlier.get(other).is_some_and(|region| region.routes.contains_key(&index)) {
                let expected = format!("only regions.{name}.to.{}, which holds in both directions", self.names[index]);
                return Err(reader.refuse(&value, "a second link between the two regions", expected));
            }
            routes.insert(other, Route::read(reader, &value)?);
        }
        Ok(routes)
    }

    /// Clients do not talk to each other, so two regions without nodes need no route.
    fn check_pairs(&self, regions: &[Region]) -> Result<(), ScenarioError> {
        for (index, one) in regions.iter().enumerate() {
            for (other_index, other) in regions.iter().enumerate().skip(index + 1) {
                let has_route = one.routes.contains_key(&other_index) || other.routes.contains_key(&index);
                let has_node = !one.nodes.is_empty() || !other.nodes.is_empty();
                if has_node && !has_route {
                    let found = format!("no link between {:?} and {:?}", one.name, other.name);
                    let expected = format!(r#"its latency, such as "to": {{{:?}: "40ms"}}"#, other.name);
                    return Err(self.reader.refuse(self.objects[index].node(), found, expected));
                }
            }
        }
        Ok(())
    }
}

/// Refuses a name that a step could not use as a target. A name may have hyphens, as in `us-east-1`.
fn check_name(reader: &Reader<'_>, name: &str, value: &Node<'_>, roles: &[Role]) -> Result<(), ScenarioError> {
    let of_roles = roles.iter().map(|role| role.name.as_str());
    let taken = Vec::from_iter(keys::TARGETS.iter().copied().chain(["clients", "any", "agreed"]).chain(of_roles));
    let is_word = name.starts_with(|first: char| first.is_ascii_lowercase()) && name.split('-').all(is_switch);
    if is_word && !taken.contains(&name) {
        return Ok(());
    }
    Err(reader.refuse(value, format!("the name {name:?}"), format!("a lower-case word other than {}", either(&taken))))
}

const REGIONS_MAX: usize = 16;

/// As for the setting `latency`.
const LATENCY_NANOS_MAX: u64 = 60_000_000_000;
