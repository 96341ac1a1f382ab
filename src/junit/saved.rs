//! The folder of one run: `run.json`, from which the run can be shrunk and replayed, its story and its log.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::adapters::build::junit::subject::Subject;
use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::campaign::store::place::folder_name;
use crate::campaign::store::purpose::Purpose;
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

    /// The folder for its file of this name: the first of `TEST/SEED`, `TEST/SEED-2`, … below `root` in which the file replaces no
    /// other file, no `input` of the command, and no failed run that this one does not repeat.
    pub fn folder(&self, root: &Path, file_name: &str, input: Option<&Path>) -> PathBuf {
        let is_free = |folder: &PathBuf| {
            let file = folder.join(file_name);
            let is_input = input.is_some_and(|input| files::is_same(input, &file));
            !is_input && check(&file).is_ok() && read(&file).map_or(true, |earlier| self.may_replace(&earlier))
        };
        let of_test = self.folder_of_test(root);
        let mut folders = files::numbered(&self.seed.to_string()).map(|name| of_test.join(name));
        folders.find(is_free).expect("invariant: the names do not end")
    }

    fn may_replace(&self, earlier: &Saved) -> bool {
        let is_repeated = self.run.outcome.is_failure() && self.subject == earlier.subject;
        !earlier.run.outcome.is_failure() || is_repeated
    }

    fn folder_of_test(&self, root: &Path) -> PathBuf {
        let name = self.test.name().replace('#', ".").replace(']', "");
        let name = name.replace(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter), "-");
        let start = (name.len().saturating_sub(NAME_BYTES_MAX)..).find(|at| name.is_char_boundary(*at));
        root.join(folder_name(&name[start.unwrap_or_default()..]))
    }

    /// Writes this file, and beside it the story, the log and the threads.
    pub fn write(&self, file: &Path) -> Result<(), WriteError> {
        if outputs::is_stream(file) {
            return outputs::write(file, Purpose::TestRun, schema::compact(self).as_bytes());
        }
        check(file)?;
        files::put(&file.with_extension("log"), (self.run.log.join("\n") + "\n").as_bytes())?;
        if let Some(dump) = &self.run.threads {
            files::put(&file.with_extension(threads::FILE), threads::whole_of_test(dump).as_bytes())?;
        }
        self.write_without_log(file)
    }

    /// For a run that was read from its file, which does not have the log.
    pub fn write_without_log(&self, file: &Path) -> Result<(), WriteError> {
        files::put(&file.with_extension("txt"), (story::of(&self.run) + "\n").as_bytes())?;
        outputs::write(file, Purpose::TestRun, schema::compact(self).as_bytes())
    }
}

/// Refuses a path at which [`Saved::write`] would destroy other files.
pub(crate) fn check(file: &Path) -> Result<(), WriteError> {
    let companions = ["log", "txt", threads::FILE].map(|extension| file.with_extension(extension));
    outputs::check_with_companions(file, Purpose::TestRun, &companions)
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::junit::run::Outcome;

    #[test]
    fn a_failed_run_is_replaced_only_by_a_failure_of_the_same_code() {
        let released = "tests/stored/fb8a05ca/junit/second/shop.FlakyTest.losesAnUpdate/6/run.json";
        let failed: Saved = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join(released)).expect("a run");
        let root = tempfile::TempDir::new().expect("a folder");
        let file = failed.folder(root.path(), RUN, None).join(RUN);
        failed.write(&file).expect("the folder can be written");
        let (mut passed, mut with_option) = (failed.clone(), failed.clone());
        passed.run.outcome = Outcome::Passed;
        with_option.subject.jvm_options.push("-Da=b".to_owned());
        for (run, input, name) in
            [(&failed, None, "6"), (&failed, Some(&*file), "6-2"), (&passed, None, "6-2"), (&with_option, None, "6-2")]
        {
            assert_eq!(run.folder(root.path(), RUN, input).file_name(), Some(name.as_ref()));
        }
    }
}
