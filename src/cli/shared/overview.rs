//! The list of commands in `kraftbed --help`, grouped by job.
//!
//! Only the grouping stands here. The commands and their lines are those of the parser, and a command that no group names
//! is listed under the last heading.

use clap::Command;

/// The program, with a help that groups its commands.
pub(crate) fn with_groups(program: Command) -> Command {
    let styles = program.get_styles();
    let (header, literal) = (*styles.get_header(), *styles.get_literal());
    let commands: Vec<&Command> = program.get_subcommands().filter(|command| !command.is_hide_set()).collect();
    let width = commands.iter().map(|command| command.get_name().len()).max().unwrap_or_default();
    let line = |command: &&Command| {
        let (name, about) = (command.get_name(), command.get_about().map(ToString::to_string).unwrap_or_default());
        format!("  {literal}{name}{literal:#}{:pad$}  {about}\n", "", pad = width - name.len())
    };
    let mut template = "{about}\n\n{usage-heading} {usage}\n\n".to_owned();
    for (heading, names) in GROUPS {
        let named = names.iter().filter_map(|name| commands.iter().find(|command| command.get_name() == *name));
        template += &format!("{header}{heading}:{header:#}\n{}\n", named.map(line).collect::<String>());
    }
    let is_other = |command: &&&Command| !GROUPS.iter().any(|(_, names)| names.contains(&command.get_name()));
    let others: String = commands.iter().filter(is_other).map(line).collect();
    template += &format!("{header}Other commands:{header:#}\n{others}\n");
    template += &format!("{header}Options:{header:#}\n{{options}}{{after-help}}");
    program.help_template(template)
}

const GROUPS: &[(&str, &[&str])] = &[
    ("Simulate", &["run", "sweep", "junit", "hunt", "list"]),
    ("Read results", &["report", "why", "diff", "shrink", "keep", "export", "merge", "compare"]),
    ("Test your own server, application or Raft library", &["core"]),
    ("Check recorded histories", &["check"]),
    ("Run a real quorum", &["quorum", "serve", "storage", "features", "dump-log"]),
    ("Load and test a real quorum", &["producer-perf-test", "verifiable-producer", "bench", "torture"]),
];
