//! Files that import each other in a circle can only be understood together.

use std::collections::{BTreeMap, BTreeSet};

use regex_lite::Regex;

use crate::source::{Breach, Source};

/// The folders whose circles are bounded. Elsewhere, the methods of one type fill many files, which all import that type.
const FOLDERS: [&str; 4] = ["src/adapters/", "src/cli/", "src/history/format/", "src/scenario/"];

const FILES_MAX: usize = 4;

/// No file of [`FOLDERS`] is in a circle of more than [`FILES_MAX`] files. Re-exports are not followed.
pub fn are_small(sources: &[Source]) -> Vec<Breach> {
    const LAW: &str = "import circles are small: move the shared items into a file of their own";
    let bounded = Vec::from_iter(sources.iter().filter(|it| FOLDERS.iter().any(|folder| it.path.starts_with(folder))));
    let imports = BTreeMap::from_iter(bounded.iter().map(|source| (source.path.as_str(), imported_files(source))));
    let reached = BTreeMap::from_iter(imports.keys().map(|file| (*file, reached_from(file, &imports))));
    let mut breaches = Vec::new();
    for source in bounded {
        let file = source.path.as_str();
        let circle = Vec::from_iter(reached[file].iter().copied().filter(|other| reached[other].contains(file)));
        if circle.len() > FILES_MAX && circle[0] == file {
            breaches.push(source.breach(1, LAW, format!("a circle of {}", circle.join(", "))));
        }
    }
    breaches
}

/// The files that the paths in this one can name. Some of them do not exist.
fn imported_files(source: &Source) -> BTreeSet<String> {
    let code = String::from_iter(source.code_outside_tests().map(|(_, line)| line));
    let pattern = Regex::new(r"crate::(\w+(?:::\w+)*)(?:::\{([^}]*)\})?").expect("a pattern");
    let mut files = BTreeSet::new();
    for found in pattern.captures_iter(&code) {
        let path = found[1].replace("::", "/");
        let parent = path.rsplit_once('/').map(|(parent, _)| parent.to_owned());
        let grouped = found.get(2).into_iter().flat_map(|names| names.as_str().split(','));
        let children = Vec::from_iter(grouped.map(|name| format!("{path}/{}", name.trim())));
        let parent = parent.filter(|_| children.is_empty());
        files.extend([path].into_iter().chain(parent).chain(children).map(|module| format!("src/{module}.rs")));
    }
    files
}

/// The file, and all that it imports directly or through others.
fn reached_from<'a>(file: &'a str, imports: &'a BTreeMap<&str, BTreeSet<String>>) -> BTreeSet<&'a str> {
    let (mut reached, mut open) = (BTreeSet::new(), vec![file]);
    while let Some(next) = open.pop() {
        if imports.contains_key(next) && reached.insert(next) {
            open.extend(imports[next].iter().map(String::as_str));
        }
    }
    reached
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_large_circle_is_seen_once() {
        let breaches = |files: usize| {
            let file = |number: usize| {
                let forms = ["f::Item", "f::{A, B}", "{other, f}"];
                let import = forms[number % forms.len()].replace('f', &format!("f{}", (number + 1) % files));
                Source::new(&format!("src/cli/f{number}.rs"), &format!("use crate::cli::{import};"))
            };
            are_small(&Vec::from_iter((0..files).map(file))).len()
        };
        assert_eq!([FILES_MAX, FILES_MAX + 1].map(breaches), [0, 1]);
    }
}
