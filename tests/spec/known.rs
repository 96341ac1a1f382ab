//! Files of histories with known verdicts: those of the repository, and a larger collection that is no part of it.

use std::fs;
use std::path::{Path, PathBuf};

use crate::corpus::{self, Corpus};

pub struct Known {
    pub path: PathBuf,
    pub is_legal: bool,
    pub operations: u64,
}

/// The histories in `tests/histories`.
pub fn own() -> Vec<Known> {
    let lines = Vec::from_iter(include_str!("../histories/verdicts.txt").lines());
    let known = Vec::from_iter(lines.windows(2).filter(|pair| !pair[0].starts_with(' ')).map(|pair| {
        let (file, facts) = pair[0].split_once(": ").expect("a heading");
        let path = Path::new(ROOT).join("tests/histories").join(file);
        let operations = first_number(facts.split_once(", ").expect("a count").1);
        Known { path, is_legal: pair[1] == "  linearizable", operations }
    }));
    assert!(known.len() >= 25, "verdicts.txt has {} histories", known.len());
    known
}

/// The histories in the folder that `KRAFTBED_CORPUS` names, or else in the one beside the repository, if that exists.
///
/// Its `README.md` needs a table of six columns: the file first, the verdict fifth, and the number of operations last.
/// Its folder `jepsen-workloads` has histories of other promises, with `valid` or `invalid` in the name of each file.
pub fn collection() -> Vec<Known> {
    let (folder, least) = match corpus::with("README.md") {
        Some(Corpus::Named(folder)) => (folder, 1),
        Some(Corpus::Beside(folder)) => (folder, 180),
        None => return Vec::new(),
    };
    let page = folder.join("README.md");
    let table = fs::read_to_string(&page).unwrap_or_else(|error| panic!("{}: {error}", page.display()));
    let known = Vec::from_iter(table.lines().filter_map(|row| {
        let [_, file, _, _, _, verdict, operations, _] = Vec::from_iter(row.split('|').map(str::trim))[..] else {
            return None;
        };
        let is_legal = verdict == "linearizable";
        (is_legal || verdict.starts_with("NOT linearizable")).then(|| Known {
            path: folder.join(file),
            is_legal,
            operations: first_number(operations),
        })
    }));
    assert!(known.len() >= least, "{} has {} histories with a verdict", page.display(), known.len());
    known
}

fn first_number(text: &str) -> u64 {
    text.split(' ').next().and_then(|word| word.parse().ok()).expect(text)
}

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
