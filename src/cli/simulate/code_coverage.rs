//! The argument `--coverage` of `sweep`, and the summary of the code that no run reached.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::adapters::coverage::session::{PAGES, RESULTS, Session};
use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::outcome::coverage::{Coverage, CoverageKey, File, Function, PatchedFile};
use crate::progress::Task;
use crate::sim::adapter_protocol::CoreError;
use crate::sort::Sort;
use crate::text::plain::{self, counted};

/// Whether to measure, and which files.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// Measure which code of the core the runs reach, with Go's cover, JaCoCo or llvm-cov. The reports go to the folder
    /// `coverage` beside sweep.json. With values, only the files count whose paths contain one of them.
    #[arg(long, value_name = "PATH", num_args = 0..=1, require_equals = true, value_delimiter = ',')]
    #[arg(conflicts_with = "real")]
    coverage: Option<Vec<String>>,
}

/// The measurement of a sweep whose cores have counters.
pub(super) struct Measurement {
    session: Session,
    /// One for each core.
    folders: Vec<PathBuf>,
}

impl Arguments {
    /// Whether the user asks for coverage.
    pub fn is_given(&self) -> bool {
        self.coverage.is_some()
    }

    /// Comes before any core is started.
    pub fn begin(&self) -> Option<Session> {
        self.coverage.clone().map(Session::begin)
    }
}

impl Measurement {
    /// Refuses cores that cannot be measured, and removes the reports of an earlier sweep.
    pub fn prepare(session: Session, index_folder: &Path) -> Result<Measurement, Box<dyn Error>> {
        let cores = session.check().map_err(CoreError::Silent)?;
        if cores == 0 {
            return Err(OWN_NODE.into());
        }
        let name = |number| if number == 1 { "coverage".to_owned() } else { format!("coverage-{number}") };
        let folders = Vec::from_iter((1..=cores).map(|number| index_folder.join(name(number))));
        folders.iter().try_for_each(|folder| reserve(folder))?;
        Ok(Measurement { session, folders })
    }

    /// Writes the reports of the runs so far.
    pub fn write(&self) -> Result<CoverageKey, String> {
        let _task = Task::begin("writing the reports of coverage");
        let mut coverage = self.session.report(&self.folders)?;
        for (of_core, folder) in coverage.iter_mut().zip(&self.folders) {
            write_summary(of_core, folder)?;
        }
        Ok(CoverageKey { coverage })
    }
}

/// Refuses a folder with the reports of another tool. Removes those of an earlier sweep, and marks the folder with a summary.
pub(crate) fn reserve(folder: &Path) -> Result<(), WriteError> {
    let (summary, reports) = (folder.join(SUMMARY), RESULTS.map(|name| folder.join(name)));
    let pages = folder.join(PAGES);
    outputs::check_folder(folder)?;
    outputs::check_with_companions(&summary, Purpose::CoverageSummary, &[&reports[..], &[pages]].concat())?;
    outputs::write(&summary, Purpose::CoverageSummary, b"coverage of this sweep: not measured yet\n")?;
    reports.iter().try_for_each(|report| files::remove(report))
}

/// Sorts the files by their lines that no run reached, and writes the summary of all files.
pub(crate) fn write_summary(coverage: &mut Coverage, folder: &Path) -> Result<(), String> {
    coverage.files.retain(|file| file.total > 0);
    coverage.files.sort_stable_by_key(|file| std::cmp::Reverse(file.total - file.reached));
    let written = outputs::write(&folder.join(SUMMARY), Purpose::CoverageSummary, whole(coverage).as_bytes());
    written.map_err(|error| error.to_string())
}

/// The lines for the terminal.
pub(crate) fn brief(coverage: &Coverage) -> Vec<String> {
    let summary = Path::new(&coverage.profile).with_file_name(SUMMARY);
    let mut lines = lines(coverage, FUNCTIONS_SHOWN);
    lines.extend([
        format!("  all files, functions and branches: {}", summary.display()),
        format!("  data: {}", coverage.profile),
    ]);
    lines.extend(coverage.page.iter().map(|page| format!("  source lines: {page}")));
    lines
}

fn whole(coverage: &Coverage) -> String {
    let mut lines = lines(coverage, usize::MAX);
    lines.push(format!("  reached {}s by file:", coverage.unit));
    lines.extend(
        coverage.files.iter().map(|File { file, reached, total }| format!("{reached:>7} of {total:<5} {file}")),
    );
    lines.extend(coverage.left_out.iter().map(|file| format!("  left out: {file}")));
    lines.iter().map(|line| plain::line(line) + "\n").collect()
}

fn lines(coverage: &Coverage, functions_max: usize) -> Vec<String> {
    let Coverage { core, unit, reached, total, never_entered, unreached_branches, .. } = coverage;
    let share = 100.0 * *reached as f64 / (*total).max(1) as f64;
    let mut lines = vec![format!("coverage of {core}: {share:.1}%, {reached} of {}", counted(*total, unit))];
    if coverage.lost_processes > 0 {
        lines.push(format!("  this may be too low: {} of its processes wrote no counters", coverage.lost_processes));
    }
    if !never_entered.is_empty() {
        lines.push(format!("  no run entered {}; the largest, in {unit}s:", counted(never_entered.len(), "function")));
    }
    lines.extend(rows(never_entered, functions_max));
    if !unreached_branches.is_empty() {
        let size = counted(unreached_branches.iter().map(|branch| branch.size).sum::<u64>(), unit);
        lines.push(format!("  no run reached {size} of functions that ran; the largest branches:"));
    }
    lines.extend(rows(unreached_branches, functions_max));
    lines.extend(coverage.patch.iter().flat_map(patch_lines));
    lines
}

/// Functions that print or parse text come last, under a heading of their own.
fn rows(gaps: &[Function], count_max: usize) -> Vec<String> {
    let row = |Function { name, file, line, size, .. }: &Function| format!("{size:>7}  {name}  {file}:{line}");
    let mut rows = Vec::from_iter(gaps.iter().take(count_max).map(row));
    if let Some(first) = gaps.iter().take(count_max).position(|gap| gap.is_about_text) {
        rows.insert(first, "    in functions that print or parse text:".to_owned());
    }
    rows
}

fn patch_lines(patched: &PatchedFile) -> Vec<String> {
    let PatchedFile { file, is_compared, reached, partly_reached, never_reached, not_measured } = patched;
    let ran = reached.len() + partly_reached.len();
    let head = match (is_compared, ran + never_reached.len() + not_measured.len()) {
        (true, 0) => "no changed line".to_owned(),
        (true, all) => format!("runs reached {ran} of {}", counted(all, "changed line")),
        (false, all) => format!("no source to compare; runs reached {ran} of its {}", counted(all, "line")),
    };
    let kinds = [
        ("NEVER REACHED", never_reached),
        ("with a branch that no run took", partly_reached),
        ("without instructions to measure", not_measured),
    ];
    let listed = kinds.into_iter().filter(|(_, lines)| !lines.is_empty());
    let listed = listed.map(|(kind, lines)| format!("    {kind}: {}", ranges(lines)));
    [format!("  {file}: {head}")].into_iter().chain(listed).collect()
}

/// `lines 3-5, 9`.
fn ranges(lines: &[usize]) -> String {
    let range =
        |run: &[usize]| if let [first, .., last] = run { format!("{first}-{last}") } else { run[0].to_string() };
    let ranges = Vec::from_iter(lines.chunk_by(|one, next| one + 1 == *next).map(range));
    format!("{} {}", if lines.len() == 1 { "line" } else { "lines" }, ranges.join(", "))
}

const SUMMARY: &str = "summary.txt";

const FUNCTIONS_SHOWN: usize = 10;

const OWN_NODE: &str = "--coverage needs --core, because kraftbed's own node is part of this program; to measure that \
    node, install cargo-llvm-cov, and run in kraftbed's checkout: cargo llvm-cov run --html -- sweep --jobs 1";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_names_unreached_branches_and_sets_text_apart() {
        let gap = |name: &str, size| Function {
            name: name.to_owned(),
            file: "a.go".to_owned(),
            line: 7,
            size,
            is_about_text: name == "String",
        };
        let unreached_branches = vec![gap("install", 3), gap("String", 9)];
        let text = whole(&Coverage { unit: "statement", unreached_branches, ..Coverage::default() });
        let expected = [
            "  no run reached 12 statements of functions that ran; the largest branches:",
            "      3  install  a.go:7",
            "    in functions that print or parse text:",
            "      9  String  a.go:7",
        ];
        assert!(text.contains(&expected.join("\n")), "{text}");
    }

    #[test]
    fn the_reports_of_another_tool_stay_and_those_of_a_sweep_go() {
        for name in ["lcov.info", "html/style.css", SUMMARY] {
            let folder = tempfile::TempDir::new().expect("a folder");
            let (folder, file) = (folder.path(), folder.path().join(name));
            files::put(&file, b"of another tool").expect("a file");
            assert!(reserve(folder).is_err() && file.exists(), "{name}");
            files::remove(&file).expect("a file");
            reserve(folder).expect("the folder is free");
            write_summary(&mut Coverage { unit: "line", ..Coverage::default() }, folder).expect("the summary");
            files::put(&folder.join("lcov.info"), b"of the sweep").expect("a file");
            reserve(folder).expect("the folder is that of a sweep");
            assert!(!folder.join("lcov.info").exists());
        }
    }
}
