//! The commands that tell a newcomer what there is: `--help`, `man`, `completions` and `list`.

use crate::program::{Answer, Desk};

/// The groups of `--help`, each with its commands.
fn groups(help: &str) -> Vec<(&str, Vec<&str>)> {
    let blocks = help.split("\n\n").skip(2).take_while(|block| !block.starts_with("Options:"));
    let blocks = blocks.filter_map(|block| block.split_once(":\n"));
    blocks
        .map(|(heading, lines)| (heading, lines.lines().flat_map(|line| line.split_whitespace().next()).collect()))
        .collect()
}

#[test]
fn help_shows_every_command_once_under_its_job() {
    let desk = Desk::new("help");
    let help = desk.call(&["--help"]).stdout;
    let groups = groups(&help);
    assert_eq!(groups[0], ("Simulate", vec!["run", "sweep", "junit", "hunt", "list"]), "{help}");
    assert_eq!(groups.last(), Some(&("Other commands", vec!["completions", "man"])), "a new command needs a group");
    assert!(groups.iter().all(|(_, commands)| !commands.is_empty()) && !help.contains('\u{1b}'), "{help}");
    assert_eq!((desk.call(&["help"]).stdout, desk.call(&[]).stderr), (help.clone(), help.clone()));

    assert_eq!(desk.call(&["man", "pages"]).code, 0);
    let mut listed: Vec<&str> = groups.iter().flat_map(|(_, commands)| commands).copied().collect();
    let completions = desk.call(&["completions", "fish"]).stdout;
    let offered =
        completions.lines().filter_map(|line| line.split_once("needs_command\" -f -a \"")?.1.split('"').next());
    let mut offered: Vec<&str> = offered.filter(|name| *name != "help").collect();
    listed.sort_unstable();
    offered.sort_unstable();
    assert_eq!(listed, offered);
    for command in listed {
        assert!(desk.folder.join(format!("pages/kraftbed-{command}.1")).is_file(), "{command} has no manual page");
    }
}

#[test]
fn shells_offer_the_values_of_options_and_nothing_hidden() {
    let desk = Desk::new("completions");
    for shell in ["bash", "zsh", "fish", "elvish", "powershell"] {
        let answer = desk.call(&["completions", shell]);
        assert!(answer.code == 0 && answer.stdout.contains("seed-base"), "{shell}: {}", answer.stderr);
        for hidden in ["bench-floor", "--parent", "-l parent", "Builds the core that runs the instances"] {
            assert!(!answer.stdout.contains(hidden), "{shell} offers {hidden}");
        }
    }
    let script = desk.call(&["completions", "bash"]).stdout;
    for (command, option) in [
        ("export", "--output-format"),
        ("torture", "--fault"),
        ("check", "--model"),
        ("check", "--input-format"),
        ("run", "--plant"),
        ("sweep", "--power-loss"),
        ("shrink", "--waive"),
        ("keep", "--without"),
    ] {
        let of_command = script.split_once(&format!("        kraftbed__subcmd__{command})\n")).expect(command).1;
        let of_option =
            of_command.split_once(&format!(" {option})\n")).expect(option).1.lines().next().expect("a line");
        let values = of_option.split_once("-W \"").and_then(|(_, rest)| rest.split('"').next()).expect(option);
        for value in crate::cases::sample(1, values.split(' ')) {
            // The parser of the option runs before help is printed.
            assert_eq!(desk.call(&[command, option, value, "--help"]).code, 0, "{option} {value}");
        }
    }
}

#[test]
fn help_names_each_alias() {
    let desk = Desk::new("aliases");
    for (command, flag, alias) in [
        ("run", "output-format", "output"),
        ("export", "output-format", "to"),
        ("check", "input-format", "format"),
        ("check", "time-limit", "timeout"),
        ("bench", "baseline", "compare"),
        ("sweep", "out", "index"),
        ("keep", "out", "to"),
        ("shrink", "out", "file"),
    ] {
        let help = Vec::from_iter(desk.call(&[command, "--help"]).stdout.split_whitespace()).join(" ");
        assert!(help.contains(&format!("--{flag} <")) && help.contains(&format!(": --{alias}]")), "{help}");
    }
}

#[test]
fn four_commands_take_the_same_flags_for_a_core() {
    let desk = Desk::new("flags for a core");
    for command in ["run", "sweep", "shrink", "keep"] {
        let help = desk.call(&[command, "--help"]).stdout;
        for flag in "core upgrade-to core-patch core-timeout core-memory known run-commands without".split(' ') {
            assert!(help.contains(&format!("--{flag} <")), "{command} lacks --{flag}");
        }
    }
}

#[test]
fn cores_are_listed_without_building_one() {
    let desk = Desk::new("list of cores");
    let mut command = desk.command(&["list", "cores"]);
    command.env("PATH", "").env("HOME", &desk.folder).env("XDG_CACHE_HOME", &desk.folder);
    let before = std::fs::read_dir(&desk.folder).expect("a folder").count();
    let told = Answer::of(command.output().expect("the program starts"));
    assert_eq!((told.code, told.stderr.as_str()), (0, ""));
    assert_eq!(std::fs::read_dir(&desk.folder).expect("a folder").count(), before, "nothing is cached");
    let line = |name: &str| told.stdout.lines().find(|line| line.starts_with(name)).unwrap_or_default();
    assert!(
        line("(default)").contains("kraftbed's own") && line("toy").ends_with("Needs Python 3."),
        "{}",
        told.stdout
    );
    assert!(line("etcd").contains("go.etcd.io/raft/v3 v3."), "{}", told.stdout);
    assert!(line("kafka:4.3.1").ends_with("`kafka` means this version. Needs a JDK and Maven."), "{}", told.stdout);
    assert_eq!(
        told.stdout.matches("\nkafka:").count(),
        kraftbed::internal::campaign::FindingList::lists(None, "kafka").expect("the lists").len() + 1
    );
}

#[test]
fn every_list_has_the_same_entries_as_json() {
    let desk = Desk::new("lists as json");
    for what in ["scenarios", "faults", "properties", "plants", "cores"] {
        let (text, json) = (desk.call(&["list", what, "--verbose"]).stdout, desk.json(&["list", what], 0));
        let entries = json[what].as_array().expect("a list");
        assert_eq!(entries.len(), text.lines().count(), "{what}");
        for (entry, line) in entries.iter().zip(text.lines()) {
            let [name, about] = ["name", "about"].map(|key| entry[key].as_str().expect("a text"));
            assert!(line.starts_with(name) && line.contains(about), "{line}");
        }
    }
    assert_eq!(desk.json(&["list", "cores"], 0)["cores"][2]["needs"], "Go");
}
