//! The code of a core that the runs of a sweep have reached: the key `coverage` of `sweep --output-format json`.

use serde::Serialize;

/// A further key of a sweep's output.
#[derive(Debug, Default, Serialize)]
pub(crate) struct CoverageKey {
    /// One entry for each core.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub coverage: Vec<Coverage>,
}

/// The key `coverage` of a sweep has one such object for each core.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Coverage {
    /// The name of the core.
    pub core: String,
    /// The unit of all sizes: `statement` for Go, and `line` for Java and Rust.
    pub unit: &'static str,
    /// The size of the code that a run has executed.
    pub reached: u64,
    /// The size of all code.
    pub total: u64,
    /// The sizes by source file.
    pub files: Vec<File>,
    /// The functions that no run entered, largest first. Those that print or parse text come last.
    pub never_entered: Vec<Function>,
    /// The stretches of code that no run reached in functions that ran, in the same order.
    pub unreached_branches: Vec<Function>,
    /// The files that count as test helpers or generated code.
    pub left_out: Vec<String>,
    /// The changed lines of each file of `--core-patch`. A removal counts as a change of a line beside it.
    pub patch: Vec<PatchedFile>,
    /// The processes that were killed, or crashed, before they wrote their counters.
    pub lost_processes: usize,
    /// The file in the format of the language's tool.
    pub profile: String,
    /// The tool's HTML report. Go makes none without the sources.
    pub page: Option<String>,
}

/// A source file of the code under test.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub(crate) struct File {
    /// The path.
    pub file: String,
    /// The size of the code that a run has executed.
    pub reached: u64,
    /// The size of all code.
    pub total: u64,
}

/// A function or a branch of it, with the line at which it begins.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Function {
    /// The name of the function.
    pub name: String,
    /// The path of the source file.
    pub file: String,
    /// The number of the first line.
    pub line: usize,
    /// The size, in the unit of the coverage.
    pub size: u64,
    /// Whether the name says that the function prints or parses text.
    pub is_about_text: bool,
}

/// The numbers of the changed lines of a file. A removal counts as a change of a line beside it.
#[derive(Debug, Default, PartialEq, Eq, Serialize)]
pub(crate) struct PatchedFile {
    /// The path.
    pub file: String,
    /// Without both sources, all lines count as changed.
    pub is_compared: bool,
    /// Lines that a run has executed.
    pub reached: Vec<usize>,
    /// Reached, with a branch that no run took.
    pub partly_reached: Vec<usize>,
    /// Lines that no run has executed.
    pub never_reached: Vec<usize>,
    /// Lines without instructions, such as constants and declarations.
    pub not_measured: Vec<usize>,
}
