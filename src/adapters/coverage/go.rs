//! Reads Go's counters with `go tool covdata`, and writes a cover profile and the page of `go tool cover`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::tool;
use crate::adapters::coverage::PAGE;
use crate::adapters::coverage::functions::{Counted, Piece, size_of};
use crate::adapters::coverage::selection::Selection;
use crate::outcome::coverage::{Coverage, File};
use crate::sort::{IntoMap, Sort, map_of};

/// A source file in the counters.
struct Source<'a> {
    module: &'a str,
    package: &'a str,
    functions: Vec<Counted>,
}

/// Go looks for the sources from the folder `project`.
pub(super) fn report(
    project: &Path,
    counters: &[PathBuf],
    temporary: &Path,
    selection: &Selection,
    folder: &Path,
) -> Result<Coverage, String> {
    let go = |arguments: &[&str]| {
        let failure = || format!("`go tool {}` failed", arguments[0]);
        tool::output(Command::new("go").arg("tool").args(arguments).current_dir(temporary), "Go", failure)
    };
    let inputs = counters.iter().filter_map(|file| file.parent()?.strip_prefix(temporary).ok()?.to_str());
    let inputs = Vec::from_iter(BTreeSet::from_iter(inputs)).join(",");
    // A profile has no functions.
    let dump = go(&["covdata", "debugdump", "-i", &inputs])?;
    let mut files = parse(&dump).ok_or("the output of `go tool covdata debugdump` has an unknown format")?;
    files.retain(|file, _| selection.has_package_of(file) && selection.wants(file));
    // If the Raft is another module, the whole main package is its adapter.
    if selection.asked.is_empty() && BTreeSet::from_iter(files.values().map(|file| file.module)).len() > 1 {
        files.retain(|_, file| file.package != "main");
    }
    let sources = sources(project, &Vec::from_iter(files.keys().copied()));
    let mut coverage = Coverage { unit: "statement", ..Coverage::default() };
    for (file, Source { module, functions, .. }) in files {
        if selection.is_helper(file.trim_start_matches(module)) || sources.get(file).is_some_and(|it| is_generated(it))
        {
            coverage.left_out.push(file.to_owned());
            continue;
        }
        let pieces = || functions.iter().flat_map(|function| &function.pieces);
        let (reached, total) = (size_of(pieces().filter(|piece| piece.is_reached)), size_of(pieces()));
        coverage.files.push(File { file: file.to_owned(), reached, total });
        coverage.never_entered.extend(functions.iter().filter_map(Counted::never_entered));
        coverage.unreached_branches.extend(functions.iter().flat_map(Counted::unreached_branches));
    }
    selection.check(coverage.files.iter().map(|it| &it.file))?;
    go(&["covdata", "textfmt", "-i", &inputs, "-o", PROFILE])?;
    let whole = fs::read_to_string(temporary.join(PROFILE)).map_err(tool::at(temporary))?;
    let counted = BTreeSet::from_iter(coverage.files.iter().map(|it| it.file.as_str()));
    let mode = whole.lines().next().unwrap_or_default();
    let blocks = || whole.lines().filter_map(|line| line.rsplit_once(':')).filter(|(file, _)| counted.contains(file));
    let profile = String::from_iter(blocks().flat_map(|(file, block)| [file, ":", block, "\n"]));
    tool::write(&folder.join(PROFILE), format!("{mode}\n{profile}"))?;
    let located = blocks().map(|(file, block)| Some(format!("{}:{block}\n", sources.get(file)?.display())));
    if let Some(located) = located.collect::<Option<String>>() {
        tool::write(&temporary.join(PROFILE), format!("{mode}\n{located}"))?;
        go(&["cover", "-html", PROFILE, "-o", "page.html"])?;
        tool::write(&folder.join(PAGE), fs::read_to_string(temporary.join("page.html")).map_err(tool::at(temporary))?)?;
    }
    Ok(coverage)
}

/// By import path and file name. A block of statements is a line such as `0: L7:C2 -- L9:C3 NS=2 = 1`.
fn parse(dump: &str) -> Option<BTreeMap<&str, Source<'_>>> {
    let (mut files, [mut module, mut package, mut name, mut file]) = (BTreeMap::new(), [""; 4]);
    for (key, value) in dump.lines().filter_map(|line| line.split_once(": ")) {
        match (key, value.split_once(" NS=")) {
            ("Module path", _) => module = value,
            ("Package name", _) => package = value,
            ("Func", _) => name = value.trim_start_matches('*'),
            ("Srcfile", _) => file = value,
            (block, Some((place, numbers))) => {
                let functions =
                    &mut files.entry(file).or_insert(Source { module, package, functions: Vec::new() }).functions;
                let line = place.strip_prefix('L')?.split(':').next()?.parse().ok()?;
                if block == "0" {
                    functions.push(Counted::new(name, (file, line)));
                }
                let (statements, count) = numbers.split_once(" = ")?;
                let piece = Piece { line, size: statements.parse().ok()?, is_reached: count != "0" };
                functions.last_mut()?.pieces.push(piece);
            }
            _ => {}
        }
    }
    // Go lists the blocks of a function before the blocks inside them.
    for function in files.values_mut().flat_map(|file| &mut file.functions) {
        function.pieces.sort_stable_by_key(|piece| piece.line);
    }
    Some(files).filter(|files| !files.is_empty())
}

/// The places of those files that Go finds. A user's program may have been built elsewhere.
fn sources<'a>(project: &Path, files: &[&'a str]) -> BTreeMap<&'a str, PathBuf> {
    let mut go = Command::new("go");
    go.args(["list", "-e", "-find", "-f", "{{.ImportPath}} {{.Dir}}"]).current_dir(project);
    go.args(BTreeSet::from_iter(files.iter().filter_map(|file| Some(file.rsplit_once('/')?.0))));
    let listed = tool::output(&mut go, "Go", String::new).unwrap_or_default();
    let folders = map_of(listed.lines().filter_map(|line| line.split_once(' ')));
    let place = |file: &&'a str| {
        let (package, name) = file.rsplit_once('/')?;
        Some((*file, Path::new(folders.get(package)?).join(name)))
    };
    files.iter().filter_map(place).filter(|(_, place)| place.is_absolute() && place.is_file()).into_map()
}

/// `go help generate` describes this mark.
fn is_generated(file: &Path) -> bool {
    let text = fs::read_to_string(file).unwrap_or_default();
    text.lines().any(|line| line.starts_with("// Code generated ") && line.ends_with(" DO NOT EDIT."))
}

/// The beginning of the name of a file with counters.
pub(super) const COUNTERS: &str = "covcounters.";

pub(super) const PROFILE: &str = "coverage.out";
