//! `kraftbed core new FOLDER --language LANGUAGE`: copies an adapter that comes with kraftbed, as a start for the user's own.

use std::error::Error;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use clap::ValueEnum;

use crate::campaign::store::files;
use crate::cli::shared::stdout::say;
use crate::cli::simulate::show;
use crate::foreign::built_in;
use crate::outcome::Exit;
use crate::plain;

/// The arguments.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// The folder for the adapter. It is created if it is missing, and no file in it is replaced.
    folder: PathBuf,
    /// The language of the adapter.
    #[arg(long, value_enum, ignore_case = true, default_value_t = Language::Python)]
    language: Language,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Language {
    /// The toy, a whole Raft in one file.
    Python,
    /// The adapter of etcd's raft, with every feature.
    Go,
    /// The adapter of raft-rs.
    Rust,
}

/// Runs it.
pub(super) fn run(Arguments { folder, language }: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let sources =
        built_in::template(language.to_possible_value().expect("invariant: no language is hidden").get_name());
    if folder.exists() && !folder.is_dir() {
        return Err(format!("{} is a file; expected a folder, or a name that is free", folder.display()).into());
    }
    if let Some(taken) = sources.iter().map(|(path, _)| folder.join(path)).find(|file| file.exists()) {
        return Err(format!("{} exists already; expected a folder without the adapter's files", taken.display()).into());
    }
    for (path, text) in &sources {
        let file = folder.join(path);
        let parent = file.parent().expect("invariant: the file lies in the folder");
        fs::create_dir_all(parent).map_err(|error| format!("{}: {error}", parent.display()))?;
        files::put(&file, text.as_bytes())?;
    }
    // A path that begins with a dot is neither an option nor a program of the system.
    let word = |below: &str| plain::word(Path::new(".").join(folder).join(below).as_os_str().as_bytes());
    let (replace, build, command) = match language {
        Language::Python => ("HELLO and the class Node in toy.py", None, format!("python3 {}", word("toy.py"))),
        Language::Go => (
            "hello in hello.go, and newNode and step in node.go",
            Some(format!("go build -C {} -o core .", word(""))),
            word("core"),
        ),
        Language::Rust => (
            "hello, Node::start and Node::step in src/node.rs",
            Some(format!(
                "cargo build --release --manifest-path {} --target-dir {}",
                word("Cargo.toml"),
                word("target")
            )),
            word("target/release/adapter"),
        ),
    };
    say(format_args!("wrote {} to {}", plain::counted(sources.len(), "file"), plain::line(folder.display())))?;
    say(format_args!("To put your own core in, replace {replace}. Try it after each step:"))?;
    build.map_or(Ok(()), say)?;
    say(format_args!("{} core check {}", show::program(), plain::word(command)))?;
    Ok(Exit::Passed)
}
