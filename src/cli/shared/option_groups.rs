//! The options in the help of a command: `-h` has the common ones with a sentence each, and `--help` has all of them in groups.

use clap::{Arg, Command};

use crate::text::plain::COLUMNS;

/// The program, with a short and a long help for each command that has many options.
pub(crate) fn with_groups(program: Command) -> Command {
    let grouped = |program: Command, &(name, common, groups): &(&str, &'static str, Groups)| {
        program.mut_subcommand(name, |command| {
            let whole = command.get_after_help().cloned().unwrap_or_default();
            let hint = format!("`kraftbed {name} --help` has all options, with examples.");
            command.after_long_help(whole).after_help(hint).mut_args(|option| in_group(option, common, groups))
        })
    };
    COMMANDS.iter().fold(program.term_width(COLUMNS), grouped)
}

fn in_group(option: Arg, common: &str, groups: Groups) -> Arg {
    let is_in = |names: &str| option.get_long().is_some_and(|long| names.split(' ').any(|name| name == long));
    let is_rare = !option.is_positional() && !is_in(common);
    let heading = groups.iter().find(|(_, names)| is_in(names)).map(|(heading, _)| *heading);
    let whole = option.get_long_help().or(option.get_help()).map(ToString::to_string).unwrap_or_default();
    let first = whole.split_once(". ").map_or(whole.as_str(), |(first, _)| first).to_owned();
    option.help(first).long_help(whole).hide_short_help(is_rare).help_heading(heading)
}

/// Headings, each with the names of its options. The other options stand under "Options".
type Groups = &'static [(&'static str, &'static str)];

/// Each command with the options that `-h` shows, and with its groups.
const COMMANDS: &[(&str, &str, Groups)] = &[
    ("run", "seed core real trace verbose", SIMULATION),
    ("sweep", "seeds seed-base jobs core max-fail verbose", SIMULATION),
    ("junit", "class-path kafka seeds seed shrink", TESTS),
    ("shrink", "seed core out", SIMULATION),
    ("why", "seed core jobs time-limit", SIMULATION),
    ("keep", "out seed core time-limit", SIMULATION),
    ("check", "model input-format time-limit output-format", HISTORY),
    ("bench", "nodes record-bytes rate time bootstrap-server", QUORUM),
    ("torture", "rounds seed fault nodes dynamic", QUORUM),
];

const SIMULATION: Groups = &[
    (
        "Runs",
        "seed seeds seed-base plant power-loss without waive strict branch library shipped partition check-determinism",
    ),
    ("Limits", "jobs until time-limit runs-max events-max max-fail complete"),
    ("Real nodes", "real node-program"),
    ("Another core", "core upgrade-to core-patch core-timeout core-memory known run-commands debug"),
    ("Replay (set by the line `replay:`)", "commit scenario-hash core-build file-command expect-digest"),
    ("Results", "verbose quiet dry-run trace output-format junit coverage out keep shrink baseline accept"),
];

const TESTS: Groups = &[
    ("Tests", "tag list class-path kafka core-patch define jvm-option build-option date"),
    ("Runs", "seeds seed-base partition check-determinism"),
    ("Limits", "jobs time-limit max-fail complete core-timeout core-memory"),
    ("Replay", "seed delays debug"),
    ("Results", "log-level shrink no-shrink coverage out junit baseline accept output-format"),
];

const HISTORY: Groups = &[
    ("Reading the history", "model input-format initial failed-cas refusal nil-read order"),
    ("Limits", "time-limit memory steps jobs"),
    ("Results", "output-format"),
];

const QUORUM: Groups = &[
    ("The quorum", "nodes base-port dynamic clean override dir bootstrap-server topic metrics"),
    ("Load and faults", "record-bytes in-flight rate batch-bytes time rounds seed first fault"),
    ("Results", "baseline tolerance threshold check next-ack-median next-ack-max output-format"),
];
