//! The old paths that `src/compat` keeps for other programs.

use crate::source::{Breach, Source, begins_with_word, indentation};

/// Code outside `compat` names no old path, and defines none.
pub fn unused(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "old paths stand in src/compat and nowhere else";
    let old: Vec<String> = sources.iter().flat_map(|source| old_paths_of(source, sources)).collect();
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| source.module() != Some("compat")) {
        for (index, line) in source.code.iter().enumerate() {
            if line.trim() == "#[doc(hidden)]" {
                breaches.push(source.breach(index + 1, LAW, "a hidden item"));
            }
            for (at, _) in line.match_indices("crate::") {
                let rest = source.code[index + 1..].iter().flat_map(|line| line.chars());
                for (path, _) in paths(&mut line[at..].chars().chain(rest), "") {
                    let used = old.iter().filter(|old| begins_with_word(&path, old));
                    breaches.extend(used.map(|old| source.breach(index + 1, LAW, format!("`{old}`"))));
                }
            }
        }
    }
    breaches
}

/// The paths that a module gets from its block in `compat`.
fn old_paths_of(source: &Source, sources: &[Source]) -> Vec<String> {
    let hook = source.code.iter().find_map(|line| line.strip_prefix("pub use crate::compat::")?.strip_suffix("::*;"));
    let Some((file, block)) = hook.and_then(|hook| hook.split_once("::")) else { return Vec::new() };
    let compat = sources.iter().find(|source| source.path == format!("src/compat/{file}.rs"));
    let lines = compat.expect("the crate compiles").code.iter();
    let lines = lines.skip_while(|line| **line != format!("pub(crate) mod {block} {{"));
    let lines: Vec<&String> = lines.take_while(|line| *line != "}").collect();
    let module = source.path["src/".len()..].trim_end_matches(".rs").trim_end_matches("/mod").replace('/', "::");
    let mut names = Vec::new();
    for (index, line) in lines.iter().enumerate().filter(|(_, line)| indentation(line) == 4) {
        match line.trim_start().strip_prefix("pub ").and_then(|item| item.split_once(' ')) {
            Some(("use", tree)) => {
                let rest = lines[index + 1..].iter().flat_map(|line| line.chars());
                names.extend(paths(&mut tree.chars().chain(rest), "").into_iter().map(|(_, name)| name));
            }
            Some((_, item)) => names.push(item.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect()),
            None => {}
        }
    }
    // An old function may have the name of a module.
    names.retain(|name| !source.code.contains(&format!("pub mod {name};")));
    names.iter().map(|name| format!("crate::{module}::{name}").replace("::lib::", "::")).collect()
}

/// The paths at the beginning of the text, each with the name that it gets: `a::{b, c as d}` has two.
fn paths(text: &mut impl Iterator<Item = char>, prefix: &str) -> Vec<(String, String)> {
    let mut found = Vec::new();
    let mut item = String::new();
    while let Some(character) = text.next() {
        if character == '{' && item.ends_with("::") {
            found.extend(paths(text, &format!("{prefix}{}", std::mem::take(&mut item).trim())));
        } else if character.is_alphanumeric() || "_: ".contains(character) {
            item.push(character);
        } else {
            let words: Vec<&str> = item.split_whitespace().collect();
            if let (Some(path), Some(name)) = (words.first(), words.last()) {
                found.push((format!("{prefix}{path}"), name.rsplit("::").next().unwrap_or_default().to_owned()));
            }
            if character != ',' || prefix.is_empty() {
                break;
            }
            item.clear();
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn whats(text: &str) -> Vec<String> {
        let compat = "pub(crate) mod root {\n    pub use crate::sim::faults::{\n        rot, crashes as falls,\n    };\n    pub mod marks {\n    }\n}\n";
        let sources = [
            Source::new("src/compat/sim.rs", compat),
            Source::new("src/sim/mod.rs", "pub use crate::compat::sim::root::*;\n"),
            Source::new("src/cli/run.rs", text),
        ];
        unused(&sources).into_iter().map(|breach| breach.what).collect()
    }

    #[test]
    fn old_paths_are_seen_in_imports_groups_and_calls() {
        assert_eq!(whats("use crate::sim::rot::Rot;"), ["`crate::sim::rot`"]);
        assert_eq!(whats("use crate::sim::{\n    World, falls as f,\n};"), ["`crate::sim::falls`"]);
        assert_eq!(whats("f(crate::sim::marks::of(x), y)"), ["`crate::sim::marks`"]);
        assert_eq!(whats("#[doc(hidden)]\npub fn old() {}"), ["a hidden item"]);
    }

    #[test]
    fn new_paths_are_free() {
        assert_eq!(whats("use crate::sim::faults::rot;\nuse crate::sim::{crashes, rotten};"), [""; 0]);
    }
}
