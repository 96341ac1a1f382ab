//! The key `node_settings`: the timeouts in which single nodes differ from the scenario's `settings`.
//!
//! The judge's limits must hold for every node. So a run takes its upper limits from the longest timeouts, and its lower limits
//! from the shortest.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::scenario::drawn::Plan;
use crate::scenario::error::ScenarioError;
use crate::scenario::json::Value;
use crate::scenario::reader::{Node, Reader};
use crate::scenario::settings::{FETCH_MAX_WAIT, SETTINGS, Setting, Settings, Unit};
use crate::sort::IntoMap;

/// By the id of a node: its own timeouts in nanoseconds, by their names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSettings(BTreeMap<u32, BTreeMap<&'static str, u64>>);

impl NodeSettings {
    /// Reads the key. `common` are the scenario's settings, and the ids are below `nodes`.
    pub(super) fn read(
        reader: &Reader<'_>,
        node: &Node<'_>,
        common: &Settings,
        nodes: u32,
    ) -> Result<NodeSettings, ScenarioError> {
        let names = Vec::from_iter(timeouts().map(|timeout| timeout.name));
        let mut all = NodeSettings::default();
        for (name, value) in reader.open_object(node)?.entries() {
            let id = reader.node_id(name, &value, nodes)?;
            let (object, mut own) = (reader.object(&value, &names)?, BTreeMap::new());
            for timeout in timeouts() {
                let Some(node) = object.get(timeout.name) else { continue };
                own.insert(timeout.name, reader.duration(&node, timeout.bounds.0, timeout.bounds.1)?.as_nanos() as u64);
            }
            // As in `settings`, the wait of a fetch follows a shorter timeout. Otherwise the node gives up a leader that works.
            let settings = with_timeouts(common, &own);
            let wait = settings.default_wait();
            if wait < common.default_wait() && wait < settings.fetch_max_wait {
                own.entry(FETCH_MAX_WAIT).or_insert(wait.as_nanos() as u64);
            }
            all.0.insert(id, own);
        }
        Ok(all)
    }

    /// The key in a resolved scenario, unless no node has its own timeouts.
    pub(super) fn member(&self) -> Option<(&'static str, Value)> {
        let ids = Vec::from_iter(self.0.keys().map(u32::to_string));
        let of_node = |own: &BTreeMap<&'static str, u64>| {
            Value::object(timeouts().filter_map(|it| Some((it.name, Value::text(it.show_one(*own.get(it.name)?))))))
        };
        let nodes = ids.iter().map(String::as_str).zip(self.0.values().map(of_node));
        (!self.0.is_empty()).then(|| ("node_settings", Value::object(nodes)))
    }

    /// Each node with its timeouts in words: `election_timeout 100ms, fetch_timeout 300ms`.
    pub(super) fn in_words(&self) -> impl Iterator<Item = (u32, String)> {
        self.0.iter().map(|(id, own)| {
            let words = timeouts().filter_map(|it| Some(format!("{} {}", it.name, it.show_one(*own.get(it.name)?))));
            (*id, Vec::from_iter(words).join(", "))
        })
    }

    /// Forgets the nodes with this id or a higher one.
    pub fn keep_below(&mut self, nodes: u32) {
        self.0.retain(|id, _| *id < nodes);
    }
}

impl Plan {
    /// The settings of one node.
    pub fn settings_of(&self, node: u32) -> Settings {
        self.node_settings.0.get(&node).map_or_else(|| self.settings.clone(), |own| with_timeouts(&self.settings, own))
    }

    /// The settings with the shortest value that any node has for each timeout.
    pub fn shortest_settings(&self) -> Settings {
        self.with_extreme_timeouts(Ord::min)
    }

    /// Gives `settings` the longest value that any node has for each timeout. Each node keeps its own values.
    pub fn use_longest_settings(&mut self) {
        if self.node_settings.0.is_empty() {
            return;
        }
        let all_timeouts = |settings: Settings| timeouts().map(|it| (it.name, (it.read)(&settings).0)).into_map();
        let nodes = (0..self.node_count()).map(|node| (node, all_timeouts(self.settings_of(node))));
        self.node_settings = NodeSettings(nodes.into_map());
        self.settings = self.with_extreme_timeouts(Ord::max);
    }

    fn with_extreme_timeouts(&self, choose: fn(u64, u64) -> u64) -> Settings {
        let mut settings = self.settings.clone();
        for (timeout, own) in self.node_settings.0.values().flat_map(|own| timeouts().map(move |it| (it, own))) {
            let Some(&own) = own.get(timeout.name) else { continue };
            let chosen = choose((timeout.read)(&settings).0, own);
            (timeout.write)(&mut settings, (chosen, chosen));
        }
        settings
    }
}

impl Settings {
    fn default_wait(&self) -> Duration {
        let wait = timeouts().find(|it| it.name == FETCH_MAX_WAIT).expect("invariant: it is a setting");
        Duration::from_nanos(self.default_of(wait).0)
    }
}

fn timeouts() -> impl Iterator<Item = &'static Setting> {
    SETTINGS.iter().filter(|setting| setting.unit == Unit::Duration)
}

fn with_timeouts(common: &Settings, own: &BTreeMap<&'static str, u64>) -> Settings {
    let mut settings = common.clone();
    for timeout in timeouts() {
        own.get(timeout.name).into_iter().for_each(|&nanos| (timeout.write)(&mut settings, (nanos, nanos)));
    }
    settings
}
