//! The keys about changes of voters and of addresses: `quorum`, some `settings`, and the operator in `workload`.

use std::time::Duration;

use crate::scenario::draw::Draws;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::reader::{Node, Object, Reader};
use crate::scenario::text::show_rate;

/// The way in which the nodes are formatted and configured. The default is a static quorum.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QuorumKeys {
    /// Whether the run begins at `kraft.version` 1.
    pub is_dynamic: bool,
    pub auto_join: bool,
    /// Whether `new_voters` is false: the initial voters have no quorum-state, and ask each other before they vote.
    pub founders_ask: bool,
    /// Whether the only bootstrap server is one name for the addresses of all nodes.
    pub bootstrap_name: bool,
    /// Whether node 0 is its own only bootstrap server until the faults end.
    pub own_bootstrap: bool,
    /// Whether an attempt to connect to an address without a node times out. Otherwise it is refused at once.
    pub silent_addresses: bool,
    /// Whether the nodes that do not vote are outside the cluster, if its core has that state. `None` leaves it to the simulator.
    pub joins: Option<bool>,
}

/// An operator who changes voters at random.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OperatorKeys {
    /// The mean time between two goals.
    pub pause: Duration,
}

impl QuorumKeys {
    pub(super) fn read(reader: &Reader<'_>, scenario: &Object<'_>) -> Result<QuorumKeys, ScenarioError> {
        let settings = scenario.get("settings").map(|node| reader.open_object(&node)).transpose()?;
        let given = |name| settings.as_ref().and_then(|settings| settings.get(name)).map(|node| reader.truth(&node));
        let truth = |name, usual| given(name).unwrap_or(Ok(usual));
        Ok(QuorumKeys {
            is_dynamic: scenario.get("quorum").map_or(Ok(0), |node| reader.rank(&node, &QUORUMS))? == 1,
            auto_join: truth(AUTO_JOIN, false)?,
            founders_ask: !truth(NEW_VOTERS, true)?,
            bootstrap_name: truth(BOOTSTRAP_NAME, false)?,
            own_bootstrap: truth(OWN_BOOTSTRAP, false)?,
            silent_addresses: truth(SILENT_ADDRESSES, false)?,
            joins: given(JOINS).transpose()?,
        })
    }

    /// Whether no seed draws a static quorum.
    pub(super) fn is_always_dynamic(reader: &Reader<'_>, scenario: &Object<'_>) -> Result<bool, ScenarioError> {
        Ok(QuorumKeys::read(&reader.at(Draws::Least), scenario)?.is_dynamic)
    }

    /// The key `quorum`, unless it has its default.
    pub(super) fn member(&self) -> Option<(&'static str, Value)> {
        self.is_dynamic.then(|| ("quorum", Value::text(QUORUMS[1])))
    }

    /// The keys of `settings` that differ from their defaults.
    pub(super) fn settings(&self) -> impl Iterator<Item = (&'static str, Value)> {
        let set = [
            self.auto_join.then_some((AUTO_JOIN, true)),
            self.founders_ask.then_some((NEW_VOTERS, false)),
            self.bootstrap_name.then_some((BOOTSTRAP_NAME, true)),
            self.own_bootstrap.then_some((OWN_BOOTSTRAP, true)),
            self.silent_addresses.then_some((SILENT_ADDRESSES, true)),
            self.joins.map(|joins| (JOINS, joins)),
        ];
        set.into_iter().flatten().map(|(name, truth)| (name, Value::new(Shape::Truth(truth))))
    }
}

impl OperatorKeys {
    /// Reads the entry of `workload` whose kind is `operator`.
    pub(super) fn read(reader: &Reader<'_>, scenario: &Object<'_>) -> Result<Option<OperatorKeys>, ScenarioError> {
        let entries = scenario.get("workload").map_or(Ok(Vec::new()), |node| reader.list(&node, "a list"))?;
        let mut operators = entries.iter().filter(|entry| is_operator(reader, entry));
        let Some(entry) = operators.next() else { return Ok(None) };
        if let Some(second) = operators.next() {
            return Err(reader.refuse(second, "a second operator", "at most one"));
        }
        let object = reader.object(entry, &["clients", "kind", "rate"])?;
        let clients = reader.number(&reader.require(&object, "clients")?, 0, 1)?;
        let rate = reader.require(&object, "rate")?;
        let pause = reader.rate(&rate).map(|(count, period)| period / count as u32)?;
        if pause < Duration::from_millis(1) {
            return Err(reader.wrong(&rate, "at most a thousand changes of voters a second"));
        }
        Ok((clients == 1).then_some(OperatorKeys { pause }))
    }

    /// The entry of `workload`.
    pub(super) fn to_value(self) -> Value {
        let rate = Value::text(show_rate((1, self.pause)));
        Value::object([("clients", Value::number(1)), ("kind", Value::text(OPERATOR)), ("rate", rate)])
    }
}

/// Whether an entry of `workload` has the kind `operator`.
pub(super) fn is_operator(reader: &Reader<'_>, entry: &Node<'_>) -> bool {
    let kind = reader.open_object(entry).ok().and_then(|object| object.get("kind"));
    kind.is_some_and(|kind| kind.as_text() == Some(OPERATOR))
}

pub(super) const OPERATOR: &str = "operator";
pub(super) const AUTO_JOIN: &str = "auto_join";
pub(super) const NEW_VOTERS: &str = "new_voters";
pub(super) const BOOTSTRAP_NAME: &str = "bootstrap_name";
pub(super) const OWN_BOOTSTRAP: &str = "own_bootstrap";
const SILENT_ADDRESSES: &str = "silent_addresses";
pub(super) const JOINS: &str = "joins";
pub(super) const SETTINGS: [&str; 6] = [AUTO_JOIN, NEW_VOTERS, BOOTSTRAP_NAME, OWN_BOOTSTRAP, SILENT_ADDRESSES, JOINS];

const QUORUMS: [&str; 2] = ["static", "dynamic"];
