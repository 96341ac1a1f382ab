//! Scenario files: the cluster, its clients, the faults, and the expected result.
//!
//! A file is parsed into a [`Scenario`], which still has ranges. A seed draws a `Plan` from it, in which every value
//! is explicit. A plan can be written as a scenario again: the *resolved* scenario. This module opens no file, and does
//! not know the code that runs a plan.
//!
//! ```text
//! text ──json──▶ Value ──read, at the least and the most of every range──▶ Scenario (or ScenarioError: file:line:column)
//!                                                                             │ plan(seed)
//! text ◀──write── Plan ◀──read, at the seed's choice within every range───────┘
//! ```
//!
//! The same reader checks both ends of every range and draws the values, so every accepted scenario can be drawn. The
//! value of a key depends only on the seed and the path of the key (`settings.fetch_timeout`, `steps[2].after`), so an
//! additional key changes no other value. Random choices *during* a run (which link, which sector) are made by the
//! simulator.
//!
//! The language by example is `scenarios/README.md`, its grammar `scenarios/schema.json`; both are tested against `keys`.

pub(crate) mod bandwidth;
pub(crate) mod branch;
pub(crate) mod combinations;
pub(crate) mod core_settings;
pub(crate) mod decisions;
pub(crate) mod dense_keys;
pub(crate) mod describe;
pub(crate) mod draw;
pub(crate) mod drawn;
pub(crate) mod error;
mod expect;
pub(crate) mod fault;
mod idle_steps;
pub(crate) mod json;
pub(crate) mod kept;
pub(crate) mod keys;
pub(crate) mod names;
pub(crate) mod node_settings;
pub(crate) mod outages;
pub(crate) mod overrides;
pub(crate) mod power_loss;
pub(crate) mod quorum_keys;
pub(crate) mod reader;
pub(crate) mod regions;
mod repeats;
pub(crate) mod roles;
pub(crate) mod scenario;
pub(crate) mod script;
pub(crate) mod settings;
pub(crate) mod snapshot_keys;
mod step_places;
pub(crate) mod steps;
pub(crate) mod swarm;
pub(crate) mod sweep_keys;
pub(crate) mod text;
pub(crate) mod upgrade;
mod voter_rules;
pub(crate) mod workload;
pub(crate) mod write;

pub use drawn::Expect;
pub use error::ScenarioError;
pub use json::Position;
pub use scenario::Scenario;

pub(crate) use error::nearest;
pub(crate) use fault::Fault;
