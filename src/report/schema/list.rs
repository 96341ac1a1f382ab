//! `list --output-format json`: one object, whose only key is the name of the list.

use serde::Serialize;

/// Each scenario, fault, property, planted bug or core of `list` has these keys.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct ListEntry {
    /// Its description, in a sentence.
    pub about: String,
    /// Of a fault: the family by which `swarm` turns it on; absent if `swarm` must name the fault itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub family: Option<&'static str>,
    /// The word by which commands and scenarios name it. kraftbed's own core has none, and is listed as `(default)`.
    pub name: String,
    /// Of a core: the programs that must be installed; absent if it needs none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub needs: Option<String>,
    /// Of a property: why it does not judge Apache Kafka's core; absent if it does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_for_kafka: Option<String>,
    /// Of a property: why it cannot judge a Raft library; absent if it can.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_for_libraries: Option<String>,
    /// Of a fault: the action by which a step of a scenario injects it; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
}
