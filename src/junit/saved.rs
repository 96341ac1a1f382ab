//! The folder of one run: `run.json`, from which the run can be shrunk and replayed, its story and its log.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::place::folder_name;
use crate::foreign::junit_build::subject::Subject;
use crate::junit::jvm::Request;
use crate::junit::results::VERSION;
use crate::junit::run::{Run, Size, Test};
use crate::junit::story;
use crate::report::schema;
use crate::report::story::threads;

/// A recorded run.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Saved {
    version: u32,
    pub subject: Subject,
    pub test: Test,
    pub seed: u64,
    pub calm: Size,
    pub run: Run,
}

impl Saved {
    /// The answer to this request.
    pub fn new(subject: &Subject, request: Request<'_>, run: Run) -> Saved {
        let Request { test, seed, calm, .. } = request;
        Saved { version: VERSION, subject: subject.clone(), test: test.clone(), seed, calm, run }
    }

    /// The request that repeats it from its list of delays.
    pub fn request(&self) -> Request<'_> {
        Request { seed: self.seed, calm: self.calm, delays: Some(&self.run.delays), ..Request::calm(&self.test) }
    }

    /// Its usual folder below that of all tests.
    pub fn folder(&self, root: &Path) -> PathBuf {
        let name = self.test.name().replace('#', ".").replace(']', "");
        let name = name.replace(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter), "-");
        let start = (name.len().saturating_sub(NAME_BYTES_MAX)..).find(|at| name.is_char_boundary(*at));
        root.join(folder_name(&name[start.unwrap_or_default()..])).join(self.seed.to_string())
    }

    /// Writes this file, and beside it the story, the log and the threads.
    pub fn write(&self, file: &Path) -> Result<(), WriteError> {
        files::put(&file.with_extension("log"), (self.run.log.join("\n") + "\n").as_bytes())?;
        if let Some(dump) = &self.run.threads {
            files::put(&file.with_extension(threads::FILE), threads::whole_of_test(dump).as_bytes())?;
        }
        self.write_without_log(file)
    }

    /// For a run that was read from its file, which does not have the log.
    pub fn write_without_log(&self, file: &Path) -> Result<(), WriteError> {
        files::put(&file.with_extension("txt"), (story::of(&self.run) + "\n").as_bytes())?;
        files::put(file, schema::compact(self).as_bytes())
    }
}

/// Reads a saved run, or the results of a sweep.
pub(crate) fn read<Content: DeserializeOwned>(file: &Path) -> Result<Content, String> {
    let bytes = std::fs::read(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let wrong = |error| format!("{}: {error}; expected a result of `kraftbed junit`", file.display());
    match serde_json::from_slice::<serde_json::Value>(&bytes).map_err(wrong)?["version"].as_u64() {
        Some(found) if found > VERSION.into() => {
            Err(format!("{} has version {found}; expected {VERSION}", file.display()))
        }
        _ => serde_json::from_slice(&bytes).map_err(wrong),
    }
}

/// The file of a run in its folder.
pub(crate) const RUN: &str = "run.json";

const NAME_BYTES_MAX: usize = 255;
