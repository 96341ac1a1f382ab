//! The faults of a scenario do what the reference says.
//!
//! `generate` makes random scenarios from all actions, targets, conditions and options. A model reads each scenario as plain
//! JSON, follows the trace of its run, and objects to the first event that `scenarios/REFERENCE.md` rules out. The model shares no
//! code with the simulator, nor with the reader of scenarios.
//!
//! | file | job |
//! |---|---|
//! | `generate` | random scenarios |
//! | `state` | the faults that must be in force, and the state of the nodes that the trace has shown |
//! | `targets` | the nodes of a target, and whether a condition holds |
//! | `actions` | the rule of each action |
//! | `laws` | the events that these faults rule out or demand |
//! | `cases` | the tests |

mod actions;
mod cases;
mod generate;
mod laws;
mod state;
mod targets;
