//! The parts of the simulator: the world, the drivers, the cluster and the monitor.

use crate::source::{Breach, Source};

/// The type of each part and its folder, from the top down. A part may name only those below it.
const PARTS: [(&str, &str); 4] = [
    ("World", "src/sim/world/"),
    ("Drivers", "src/sim/drivers/"),
    ("Cluster", "src/sim/cluster/"),
    ("Monitor", "src/sim/monitor/"),
];

/// The most files with methods of `World`. It only has the loop and the results.
const WORLD_FILES_MAX: usize = 12;

/// The methods of a part stand in its folder, and no code names a part above its own.
pub fn parts_stay_apart(sources: &[Source]) -> Vec<Breach> {
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| source.module() == Some("sim") && !is_above_all(source)) {
        // The other modules of the simulator stand below all parts.
        let level = PARTS.iter().position(|(_, folder)| source.path.starts_with(folder)).unwrap_or(PARTS.len());
        for (number, line) in source.code_outside_tests() {
            for (index, (name, folder)) in PARTS.iter().enumerate() {
                if index != level && implements(line, name) {
                    breaches.push(source.breach(
                        number,
                        "a part has its methods in its folder",
                        format!("{name} in {folder}"),
                    ));
                } else if index < level && line.starts_with("use ") && words(line).any(|word| word == *name) {
                    breaches.push(source.breach(number, "a part does not name one above it", format!("`{name}`")));
                }
            }
        }
    }
    breaches
}

/// `World` does not grow with each feature.
pub fn world_stays_small(sources: &[Source]) -> Vec<Breach> {
    let place = |source: &Source| source.code.iter().position(|line| implements(line, "World"));
    let files = sources.iter().filter_map(|source| Some((source, place(source)? + 1)));
    let law = "`impl World` stands in at most 12 files";
    files.skip(WORLD_FILES_MAX).map(|(source, line)| source.breach(line, law, "one more")).collect()
}

/// Only the function that injects faults gives one its kind in the trace.
pub fn faults_take_effect_in_one_place(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "a fault takes effect in src/sim/cluster/faults/effect.rs";
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| source.module() == Some("sim") && !source.path.ends_with("/effect.rs"))
    {
        let records = |line: &str| line.contains(".record_fault(") && !line.contains(", None, ");
        let found = source.code_outside_tests().filter(|(_, line)| records(line));
        breaches.extend(found.map(|(number, _)| source.breach(number, LAW, "a fault is recorded here")));
    }
    breaches
}

/// The protocol of adapters uses nothing in the folder of a part.
pub fn protocol_knows_no_part(sources: &[Source]) -> Vec<Breach> {
    let protocol = sources.iter().filter(|source| source.path.starts_with("src/sim/adapter_protocol/"));
    let names_part = |line: &str| PARTS.iter().any(|(name, _)| line.contains(&format!("sim::{}", name.to_lowercase())));
    lines_that_break("src/sim/adapter_protocol uses no part of the simulator", protocol, names_part)
}

/// The cluster and the drivers report facts. Only properties and one file of the monitor make violations of them.
pub fn violations_are_raised_in_one_place(sources: &[Source]) -> Vec<Breach> {
    const JUDGES: [&str; 2] = ["src/sim/monitor/violations.rs", "src/sim/monitor/run_judge.rs"];
    let others = sources.iter().filter(|source| source.module() == Some("sim") && !JUDGES.contains(&&*source.path));
    let raises = |line: &str| ["ViolationKind", ".violate(", ".warn(", ".accuse("].iter().any(|it| line.contains(it));
    lines_that_break("the simulator raises violations in src/sim/monitor/violations.rs", others, raises)
}

/// The other parts reach the monitor only through its methods.
pub fn monitor_is_closed(sources: &[Source]) -> Vec<Breach> {
    let state = sources.iter().filter(|source| source.path == "src/sim/monitor/monitor.rs");
    let is_open_field =
        |line: &str| line.starts_with("    pub") && !line.contains("pub(super)") && !line.contains(" fn ");
    lines_that_break("only src/sim/monitor uses the fields of the monitor", state, is_open_field)
}

fn is_above_all(source: &Source) -> bool {
    ["src/sim/mod.rs", "src/sim/runner.rs"].contains(&source.path.as_str())
}

/// The forbidden lines outside the tests of these files.
fn lines_that_break<'a>(
    law: &'static str,
    sources: impl Iterator<Item = &'a Source>,
    is_forbidden: impl Fn(&str) -> bool,
) -> Vec<Breach> {
    let mut breaches = Vec::new();
    for source in sources {
        let found = source.code_outside_tests().filter(|(_, line)| is_forbidden(line));
        breaches.extend(found.map(|(number, line)| source.breach(number, law, format!("`{}`", line.trim()))));
    }
    breaches
}

fn implements(line: &str, name: &str) -> bool {
    line.starts_with("impl") && !line.contains(" for ") && words(line).any(|word| word == name)
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
}

#[cfg(test)]
mod tests {
    use super::*;

    fn count(law: fn(&[Source]) -> Vec<Breach>, path: &str, text: &str) -> usize {
        law(&[Source::new(path, text)]).len()
    }

    #[test]
    fn methods_in_the_folder_of_another_part_are_found() {
        assert_eq!(count(parts_stay_apart, "src/sim/drivers/a.rs", "impl Cluster<'_> {\n}\n"), 1);
        assert_eq!(count(parts_stay_apart, "src/sim/a.rs", "impl<'p> World<'p> {\n}\n"), 1);
        assert_eq!(count(parts_stay_apart, "src/sim/cluster/a.rs", "impl Cluster<'_> {\n}\n"), 0);
    }

    #[test]
    fn a_part_may_name_only_those_below_it() {
        let cluster = "use crate::sim::cluster::{Cluster, Hooks};\n";
        assert_eq!(count(parts_stay_apart, "src/sim/monitor/a.rs", cluster), 1);
        assert_eq!(count(parts_stay_apart, "src/sim/net.rs", cluster), 1);
        assert_eq!(count(parts_stay_apart, "src/sim/drivers/a.rs", cluster), 0);
    }

    #[test]
    fn a_thirteenth_file_of_the_world_is_found() {
        let file = |number| Source::new(&format!("src/sim/world/{number}.rs"), "impl World<'_> {\n}\n");
        assert_eq!(world_stays_small(&Vec::from_iter((0..12).map(file))).len(), 0);
        assert_eq!(world_stays_small(&Vec::from_iter((0..13).map(file))).len(), 1);
    }

    #[test]
    fn a_fault_that_is_recorded_elsewhere_is_found() {
        let (law, path) = (faults_take_effect_in_one_place, "src/sim/cluster/a.rs");
        assert_eq!(count(law, path, "self.monitor.record_fault(self.now, Some(kind), what);\n"), 1);
        assert_eq!(count(law, path, "self.monitor.record_fault(self.now, None, what);\n"), 0);
    }

    #[test]
    fn the_protocol_may_not_use_the_folder_of_the_cluster() {
        let text = "use crate::sim::cluster::adapter_nodes::servers::Servers;\n";
        assert_eq!(count(protocol_knows_no_part, "src/sim/adapter_protocol/a.rs", text), 1);
        assert_eq!(count(protocol_knows_no_part, "src/sim/drivers/a.rs", text), 0);
    }

    #[test]
    fn a_violation_that_is_raised_elsewhere_is_found() {
        let (law, text) = (violations_are_raised_in_one_place, "self.run_judge.violate(found);\n");
        assert_eq!(count(law, "src/sim/monitor/a.rs", text), 1);
        assert_eq!(count(law, "src/sim/monitor/violations.rs", text), 0);
    }

    #[test]
    fn an_open_field_of_the_monitor_is_found() {
        let path = "src/sim/monitor/monitor.rs";
        assert_eq!(count(monitor_is_closed, path, "    pub(crate) recorder: Recorder,\n"), 1);
        assert_eq!(count(monitor_is_closed, path, "    pub(super) recorder: Recorder,\n"), 0);
    }
}
