//! Reads the counters of a Rust program with `llvm-profdata` and `llvm-cov`, and writes an LCOV file and LLVM's pages.
#![expect(clippy::disallowed_methods, reason = "programs and counters are files")]

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::tool;
use crate::adapters::coverage::PAGE;
use crate::adapters::coverage::functions::{Counted, Piece};
use crate::adapters::coverage::selection::Selection;
use crate::outcome::coverage::{Coverage, File};

/// The two programs. They read only the counters of their own version of LLVM.
pub(super) struct Llvm {
    profdata: PathBuf,
    cov: PathBuf,
}

impl Llvm {
    /// Those of rustup, or else those of the system that fit rustc.
    pub fn find() -> Result<Llvm, String> {
        let rustc = |flag| tool::output(Command::new("rustc").arg(flag), "Rust", || format!("`rustc {flag}` failed"));
        let (about, libraries) = (rustc("-vV")?, rustc("--print=target-libdir")?);
        let version = about.split_once("LLVM version: ").and_then(|(_, rest)| rest.split('.').next());
        let version = version.ok_or("`rustc -vV` names no version of LLVM")?;
        let fits = |program: &PathBuf| {
            let printed = tool::output(Command::new(program).arg("--version"), NEEDS, String::new);
            printed.is_ok_and(|printed| printed.contains(&format!("version {version}.")))
        };
        let find = |name: &str| {
            let of_rustup = Path::new(libraries.trim()).with_file_name("bin").join(name);
            [of_rustup, format!("{name}-{version}").into(), name.into()].into_iter().find(fits).ok_or_else(|| {
                format!("it needs {name} {version}; run `rustup component add llvm-tools`, or install llvm-{version}")
            })
        };
        Ok(Llvm { cov: find("llvm-cov")?, profdata: find("llvm-profdata")? })
    }

    /// Only files whose source is on this machine count. A shipped adapter's is not where it was compiled.
    pub fn report(
        &self,
        program: &Path,
        counters: &[PathBuf],
        temporary: &Path,
        selection: &Selection,
        folder: &Path,
    ) -> Result<Coverage, String> {
        let (merged, mut merge) = (temporary.join("merged.profdata"), Command::new(&self.profdata));
        merge.args(["merge", "-sparse", "-o"]).arg(&merged).args(counters);
        tool::run(&mut merge, NEEDS, || "`llvm-profdata merge` failed".to_owned())?;
        let cov = |arguments: &[&str], rest: &[&Path]| {
            let mut cov = Command::new(&self.cov);
            cov.args(arguments).arg("-instr-profile").arg(&merged).arg(program).args(rest);
            tool::output(&mut cov, NEEDS, || format!("`llvm-cov {}` failed", arguments[0]))
        };
        let (whole, page) = (cov(&["export", "-format=lcov", "-skip-functions"], &[])?, folder.join(PAGE));
        let (mut coverage, mut sources) = (Coverage { unit: "line", ..Coverage::default() }, Vec::new());
        for record in whole.split("end_of_record\n") {
            let Some(path) = record.lines().find_map(|line| line.strip_prefix("SF:")).map(Path::new) else { continue };
            let Some(file) = name_of(path, selection) else { continue };
            let Ok(source) = fs::read_to_string(path) else { continue };
            let in_crate = file.split_once('/').map_or("", |(_, rest)| rest);
            let is_marked = source.lines().take(5).any(|line| line.contains("@generated"));
            if selection.is_helper(in_crate) || in_crate.starts_with("target/") || is_marked {
                coverage.left_out.push(file);
                continue;
            }
            let lines = lines_of(record);
            let functions = functions_of(&file, &lines, &source);
            coverage.never_entered.extend(functions.iter().filter_map(Counted::never_entered));
            coverage.unreached_branches.extend(functions.iter().flat_map(Counted::unreached_branches));
            let reached = lines.iter().filter(|(_, is_reached)| *is_reached).count() as u64;
            coverage.files.push(File { file, reached, total: lines.len() as u64 });
            sources.push(path);
        }
        selection.check(coverage.files.iter().map(|it| &it.file))?;
        tool::write(&folder.join(PROFILE), cov(&["export", "-format=lcov"], &sources)?)?;
        sources.extend([Path::new("-output-dir"), page.parent().unwrap_or(folder)]);
        cov(&["show", "-format=html", "-show-instantiations=false"], &sources)?;
        Ok(coverage)
    }
}

/// Whether this file is a program with LLVM's counters.
pub(super) fn has_counters(file: &Path) -> bool {
    fs::read(file).is_ok_and(|bytes| memchr::memmem::find(&bytes, b"__llvm_covmap").is_some())
}

/// The path from the folder of its crate on, if the file is wanted. The downloaded crates of a command are so only by name.
fn name_of(path: &Path, selection: &Selection) -> Option<String> {
    let root = path.ancestors().find(|folder| folder.join("Cargo.toml").is_file())?;
    let name = path.strip_prefix(root.parent().unwrap_or(root)).ok()?.to_string_lossy().into_owned();
    let is_downloaded = root.ancestors().any(|folder| DOWNLOADS.iter().any(|end| folder.ends_with(end)));
    let is_library = is_downloaded && selection.shipped.is_none() && selection.asked.is_empty();
    (!is_library && selection.wants(&name)).then_some(name)
}

/// The lines with code in a record of LCOV, and whether each was reached.
fn lines_of(record: &str) -> Vec<(usize, bool)> {
    let pairs = record.lines().filter_map(|line| line.strip_prefix("DA:")?.split_once(','));
    pairs.filter_map(|(line, count)| Some((line.parse().ok()?, count != "0"))).collect()
}

/// LLVM has a function for each closure, async body and instance of a generic. So the source says which `fn` has a line.
fn functions_of(file: &str, lines: &[(usize, bool)], source: &str) -> Vec<Counted> {
    let indent = |text: &str| text.len() - text.trim_start().len();
    let source = Vec::from_iter(source.lines());
    let heads = (1..).zip(&source).filter_map(|(line, text)| Some((line, indent(text), declared_name(text)?)));
    let (heads, mut functions) = (Vec::from_iter(heads), BTreeMap::new());
    for &(line, is_reached) in lines {
        let text = source.get(line.saturating_sub(1)).copied().unwrap_or_default();
        let is_frame = text.trim_start().starts_with([')', '{', '}']) || text.trim_start().starts_with("where");
        let depth = indent(text) + usize::from(is_frame);
        if let Some(head) = heads.iter().rfind(|(first, outer, _)| *first == line || (*first < line && *outer < depth))
        {
            let function = functions.entry(head.0).or_insert_with(|| Counted::new(head.2, (file, head.0)));
            function.pieces.push(Piece { line, size: 1, is_reached });
        }
    }
    functions.into_values().collect()
}

fn declared_name(line: &str) -> Option<&str> {
    let (before, rest) = line.split_once("fn ")?;
    let is_word = before.is_empty() || before.ends_with(char::is_whitespace);
    let name = rest.split_once(['(', '<'])?.0;
    (is_word && !before.contains("//") && !name.contains(' ')).then_some(name)
}

/// The beginning of the name of a file with counters.
pub(super) const COUNTERS: &str = "profraw.";

pub(super) const PROFILE: &str = "lcov.info";

/// The folders in which cargo and rustup keep others' sources.
const DOWNLOADS: [&str; 4] = ["registry/src", "git/checkouts", "rustlib/src", "vendor"];

const NEEDS: &str = "LLVM's tools";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_counts_for_the_innermost_function_around_it() {
        let source = "pub async fn outer() {\n    fn inner<T>() {\n        a();\n    }\n    // fn no()\n    b();\n}\nfn last() {}\n";
        let lines = lines_of("SF:a.rs\nDA:1,7\nDA:2,0\nDA:3,0\nDA:4,0\nDA:6,7\nDA:7,0\nDA:8,0\nLF:7\n");
        let functions = functions_of("a.rs", &lines, source);
        assert_eq!(functions[0].unreached_branches(), [functions[0].gap(7, 1)]);
        let found = Vec::from_iter(functions.iter().filter_map(Counted::never_entered));
        let found = Vec::from_iter(found.iter().map(|it| (it.name.as_str(), it.line, it.size)));
        assert_eq!(found, [("inner", 2, 3), ("last", 8, 1)]);
    }
}
