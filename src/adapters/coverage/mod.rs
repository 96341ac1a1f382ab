//! Measures which code of a core a sweep reaches, with the tool of the core's language.
//!
//! [`session`] gives each process a folder for its counters. `go`, `llvm` and `jacoco` read them, and write the tool's
//! usual files. `selection` says which source files count, `functions` finds the code that no run reached, and `changes`
//! finds the changed lines of a patch.

mod changes;
mod functions;
mod go;
pub(super) mod jacoco;
mod llvm;
pub(super) mod selection;
pub(crate) mod session;

/// The first page of each tool's HTML report, in the folder of the results.
const PAGE: &str = "html/index.html";
