//! The simulated world from end to end: what ships passes, what is planted is caught, and equal seeds are equal runs.

#[path = "world/baselines.rs"]
mod baselines;
#[path = "world/busy_loops.rs"]
mod busy_loops;
#[path = "world/cache.rs"]
mod cache;
#[path = "world/check.rs"]
mod check;
#[path = "world/commands.rs"]
mod commands;
#[path = "world/core_log.rs"]
mod core_log;
#[path = "world/core_settings.rs"]
mod core_settings;
#[path = "world/core_snapshots.rs"]
mod core_snapshots;
#[path = "world/cores.rs"]
mod cores;
#[path = "world/decisions.rs"]
mod decisions;
#[path = "world/dense.rs"]
mod dense;
#[path = "world/designs.rs"]
mod designs;
#[path = "world/determinism.rs"]
mod determinism;
#[path = "world/dialects.rs"]
mod dialects;
#[path = "world/disks.rs"]
mod disks;
#[path = "world/embed.rs"]
mod embed;
#[path = "world/findings.rs"]
mod findings;
#[path = "support/folder.rs"]
mod folder;
#[path = "world/foreign.rs"]
mod foreign;
#[path = "world/help.rs"]
mod help;
#[path = "world/judged.rs"]
mod judged;
#[path = "world/kafka_builds.rs"]
mod kafka_builds;
#[path = "world/known_lists.rs"]
mod known_lists;
#[path = "world/library.rs"]
mod library;
#[path = "world/limits.rs"]
mod limits;
#[path = "world/memory.rs"]
mod memory;
#[path = "world/namesakes.rs"]
mod namesakes;
#[path = "world/outputs.rs"]
mod outputs;
#[path = "world/places.rs"]
mod places;
#[path = "world/plants.rs"]
mod plants;
#[path = "support/program.rs"]
mod program;
#[path = "world/progress.rs"]
mod progress;
#[path = "world/reading.rs"]
mod reading;
#[path = "world/readme.rs"]
mod readme;
#[path = "world/rules.rs"]
mod rules;
#[path = "support/sample.rs"]
mod sample;
#[path = "world/scenarios.rs"]
mod scenarios;
#[path = "support/shell.rs"]
mod shell;
#[path = "world/shrink.rs"]
mod shrink;
#[path = "world/snapshots.rs"]
mod snapshots;
#[path = "world/steps.rs"]
mod steps;
#[path = "world/stories.rs"]
mod stories;
#[path = "world/strangers.rs"]
mod strangers;
#[path = "support/swarm.rs"]
mod swarm;
#[path = "world/sweep_page.rs"]
mod sweep_page;
#[path = "world/terminal.rs"]
mod terminal;
#[path = "world/texts.rs"]
mod texts;
#[path = "world/upgrades.rs"]
mod upgrades;
#[path = "world/voter_scenarios.rs"]
mod voter_scenarios;
