//! The simulated world from end to end: what ships passes, what is planted is caught, and equal seeds are equal runs.

mod availability;
mod availability_laws;
mod baselines;
mod busy_loops;
mod cache;
#[path = "../support/cases.rs"]
mod cases;
mod check;
mod commands;
mod compare;
mod conflicts;
mod core_log;
mod core_settings;
mod core_shutdown;
mod core_snapshots;
#[path = "../support/corpus.rs"]
mod corpus;
mod crashes;
mod decisions;
mod dense;
mod designs;
mod determinism;
mod dialects;
mod directories;
mod disks;
mod embed;
mod endings;
mod exports;
mod faults;
mod figures;
mod findings;
#[path = "../support/folder.rs"]
mod folder;
mod foreign;
mod generated;
mod golden;
mod help;
mod jobs;
mod judged;
#[path = "../support/junit_schema.rs"]
mod junit_schema;
mod kafka_builds;
mod kafka_histories;
mod kept;
mod known_lists;
mod large_inputs;
mod library;
mod limits;
mod list_findings;
mod main_faults;
mod manual;
mod memory;
mod mildest;
mod missed_steps;
mod namesakes;
mod outages;
mod outputs;
mod places;
mod plants;
mod printed_commands;
#[path = "../support/program.rs"]
mod program;
mod progress;
mod promises;
#[path = "../support/purposes.rs"]
mod purposes;
mod reading;
mod readme;
mod regions;
mod replacing;
#[path = "../support/repository.rs"]
mod repository;
mod rules;
#[path = "../support/sample.rs"]
mod sample;
mod scenarios;
mod scripted;
#[path = "../support/seeds.rs"]
mod seeds;
mod servers;
mod set_keys;
mod several_values;
#[path = "../support/shell.rs"]
mod shell;
mod shrink;
#[path = "../support/skipped.rs"]
mod skipped;
mod snapshots;
mod state_size;
mod steps;
mod stories;
mod strangers;
mod summaries;
#[path = "../support/swarm.rs"]
mod swarm;
mod sweep_page;
mod sweeps;
mod terminal;
#[path = "../support/tested.rs"]
mod tested;
mod texts;
mod timeline;
mod topics;
mod transaction_histories;
mod upgrades;
mod voter_scenarios;
mod waiting;
mod warnings;
mod why;
mod workloads;
