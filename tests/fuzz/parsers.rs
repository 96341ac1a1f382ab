//! Every parser of kraftbed, with a check that takes any bytes.
//!
//! A check passes the input to the parser, as the program would. It panics if the parser breaks one of these promises:
//!
//! - A parser accepts an input or refuses it. It does not panic, whatever the input.
//! - An error names a place inside the input.
//! - The result of a parser can be written, and reading that gives the same result.
//! - Memory is bounded by the size of the input, not by the sizes that the input claims.
//!
//! `tests/spec/damage.rs` runs the checks on damaged samples, with fixed seeds. `target.rs` runs them under a fuzzer.
//!
//! To fuzz the parser `scenarios`:
//!
//! ```sh
//! cargo install cargo-fuzz
//! cargo +nightly fuzz run --fuzz-dir tests/fuzz/.crate --target-dir target/fuzz -s none scenarios -- -max_total_time=600
//! ```
//!
//! To make a test of a failing input, copy it from `tests/fuzz/.crate/artifacts/scenarios` to
//! `tests/fuzz/finds/scenarios.what_is_wrong`. The crate is hidden so that `cargo install --git` does not find its
//! programs.
#![expect(clippy::disallowed_methods, reason = "samples are files")]

#[path = "parsers/batches.rs"]
pub mod batches;
#[path = "parsers/cores.rs"]
pub mod cores;
#[path = "parsers/directories.rs"]
pub mod directories;
#[path = "parsers/frames.rs"]
pub mod frames;
#[path = "parsers/histories.rs"]
pub mod histories;
#[path = "parsers/results.rs"]
pub mod results;
#[path = "parsers/texts.rs"]
pub mod texts;

use std::path::{Path, PathBuf};

/// A parser and its check.
pub struct Parser {
    pub name: &'static str,
    /// Well-formed inputs, which the check accepts.
    pub samples: fn() -> Vec<Vec<u8>>,
    /// Panics if a promise is broken. Returns whether the input was accepted.
    pub check: fn(&[u8]) -> bool,
    /// The most memory that a check may use at a time: bytes for each byte of the input, and bytes on top of that.
    pub memory: (usize, usize),
}

/// All parsers, by the names of the fuzz targets.
pub const PARSERS: &[Parser] = &[
    Parser { name: "requests", samples: frames::requests, check: frames::check_request, memory: (100, 8 << 20) },
    Parser { name: "responses", samples: frames::responses, check: frames::check_response, memory: (100, 1 << 20) },
    // A compressed body may grow to 32 MiB, and a window of zstd takes up to 128 MiB.
    Parser { name: "batches", samples: batches::samples, check: batches::check, memory: (100, 256 << 20) },
    Parser {
        name: "segments",
        samples: directories::segments,
        check: directories::check_segment,
        memory: (100, 4 << 20),
    },
    Parser {
        name: "checkpoints",
        samples: directories::small_files,
        check: directories::check_small_file,
        memory: (100, 4 << 20),
    },
    Parser {
        name: "quorum_state",
        samples: directories::quorum_states,
        check: directories::check_quorum_state,
        memory: (100, 1 << 20),
    },
    Parser { name: "properties", samples: texts::properties, check: texts::check_properties, memory: (500, 1 << 20) },
    Parser { name: "scenarios", samples: texts::scenarios, check: texts::check_scenario, memory: (1000, 4 << 20) },
    Parser { name: "histories", samples: histories::samples, check: histories::check, memory: (1000, 16 << 20) },
    Parser { name: "traces", samples: results::traces, check: results::check_trace, memory: (200, 1 << 20) },
    Parser { name: "results", samples: results::samples, check: results::check, memory: (500, 1 << 20) },
    Parser { name: "cores", samples: cores::samples, check: cores::check, memory: (500, 1 << 30) },
];

/// The parser with this name.
pub fn find(name: &str) -> &'static Parser {
    PARSERS.iter().find(|parser| parser.name == name).unwrap_or_else(|| panic!("no parser {name}"))
}

impl Parser {
    /// Runs the check, and panics if it uses too much memory. Returns whether the input was accepted.
    pub fn meet(&self, input: &[u8]) -> bool {
        let mut is_accepted = false;
        let used = allocation_counter::measure(|| is_accepted = (self.check)(input)).bytes_max;
        let (for_each, for_any) = self.memory;
        let most = (for_each * input.len() + for_any) as u64;
        assert!(used <= most, "{} bytes of input took {used} bytes of memory, where {most} are allowed", input.len());
        is_accepted
    }
}

/// The paths and contents of the files in these folders of the repository, without those above 64 KiB.
pub fn files(folders: &[&str]) -> Vec<(PathBuf, Vec<u8>)> {
    let mut found = Vec::new();
    for folder in folders {
        for entry in root().join(folder).read_dir().unwrap_or_else(|error| panic!("{folder}: {error}")) {
            let path = entry.expect("an entry").path();
            if path.is_file() && path.metadata().expect("a file").len() <= 64 << 10 {
                let content = std::fs::read(&path).expect("a file that can be read");
                found.push((path, content));
            }
        }
    }
    found.sort();
    found
}

/// The root of the repository, for the tests and for the crate in this folder.
fn root() -> &'static Path {
    let above = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    above.into_iter().find(|folder| folder.join("scenarios").is_dir()).expect("the crate lies in the repository")
}
