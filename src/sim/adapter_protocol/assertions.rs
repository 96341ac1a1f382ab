//! The feature `assertions`: a whole server or its workload states what must always hold, and what must sometimes happen.
//!
//! A broken assertion goes to the judge. The others become marks of the run, which a sweep adds up.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::trace::brokers::About;

/// The field `assertions` of `hello_ok`: the names that a sweep reports if no run has reached them.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct DeclaredAssertions {
    pub always: Vec<String>,
    pub sometimes: Vec<String>,
    /// Lists of the things that runs should use, such as the types of requests.
    pub checklists: BTreeMap<String, Vec<String>>,
}

/// The output `broken`.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Broken {
    pub name: String,
    #[serde(default)]
    pub details: String,
    /// Tells apart the failures with this name. It has no line number and no value.
    pub origin: Option<String>,
    /// The operations that show it, by their `msg_id`.
    #[serde(default)]
    pub operations: Vec<usize>,
    /// The numbers of the story events that explain it.
    #[serde(default)]
    pub story: Vec<usize>,
    #[serde(default)]
    pub about: Vec<About>,
}
