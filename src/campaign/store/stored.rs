//! Finds and replaces the stored result of a sweep, which may also be the baseline of the next sweep.
//!
//! A result that was compared with a baseline has a copy of that baseline beside it. A sweep that names such a result as its
//! baseline takes the copy, and hands it on in the same way. Otherwise a new failure would be old in the next job. If the copy
//! is lost, the result itself serves, without the failures that it records as new.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError, put_at_once};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::report::index::Index;
use crate::report::index::absence::Absences;
use crate::report::index::baseline::{Baseline, Comparison, Origin, hash_of_copy};
use crate::report::schema::baseline::{StoredBaseline, StoredComparison};
use crate::report::schema::flags::RunFlags;

/// The place of the results of one kind of sweep.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    /// The file for machines.
    pub file: &'static str,
    /// The usual folder, below the results.
    pub folder: &'static str,
    purpose: Purpose,
}

/// Reads the file of a sweep.
pub(crate) type Reader<'a> = &'a dyn Fn(&Path) -> Result<Index, String>;

impl Stored {
    /// The results of `kraftbed sweep`.
    pub const SCENARIOS: Stored = Stored { file: "sweep.json", folder: "sweep", purpose: Purpose::SweepResult };

    /// The results of `kraftbed junit`.
    pub const TESTS: Stored = Stored { file: "tests.json", folder: "junit", purpose: Purpose::TestsResult };

    /// The file in this folder, or in the usual folder below.
    pub fn find(self, folder: &Path) -> Result<PathBuf, String> {
        let wrong = || format!("{}: found no {}, there or in {}/", folder.display(), self.file, self.folder);
        self.places(folder).into_iter().find(|file| file.is_file()).ok_or_else(wrong)
    }

    /// The paths that a sweep replaces or removes.
    pub fn files(self, folder: &Path) -> [PathBuf; 3] {
        [folder.join(self.file), self.earlier(folder), folder.join(PAGE)]
    }

    /// Refuses a folder in which a sweep would destroy other files.
    pub fn check(self, folder: &Path) -> Result<(), WriteError> {
        outputs::check_folder(folder)?;
        outputs::check(&folder.join(self.file), self.purpose)?;
        outputs::check(&self.earlier(folder), self.purpose)?;
        outputs::check(&folder.join(PAGE), Purpose::SweepPage)
    }

    /// Refuses a folder in which the copy of a baseline would destroy another file.
    pub fn check_copy(self, folder: &Path) -> Result<(), WriteError> {
        outputs::check(&self.copy(folder), self.purpose)
    }

    /// `merge` may read the files at any time, and a job may be killed at any time.
    pub fn write(
        self,
        folder: &Path,
        [json, page]: [&str; 2],
        comparison: Option<&Comparison>,
    ) -> Result<(), WriteError> {
        self.check(folder)?;
        if let Some(text) = comparison.and_then(|comparison| comparison.baseline_text.as_ref()) {
            self.check_copy(folder)?;
            put_at_once(&self.copy(folder), text.as_bytes())?;
        }
        put_at_once(&folder.join(self.file), json.as_bytes())?;
        let _ = std::fs::remove_file(self.earlier(folder));
        put_at_once(&folder.join(PAGE), page.as_bytes())
    }

    /// Takes the result of an earlier sweep out of use, so that it does not pass for that of a job which is killed.
    pub fn set_aside(self, folder: &Path) -> Result<(), WriteError> {
        self.check(folder)?;
        if folder.join(self.file).is_file() {
            let _ = std::fs::rename(folder.join(self.file), self.earlier(folder));
        }
        self.remove(folder)
    }

    /// Removes the file and the page.
    pub fn remove(self, folder: &Path) -> Result<(), WriteError> {
        self.check(folder)?;
        [self.file, PAGE].iter().try_for_each(|file| files::remove(&folder.join(file)))
    }

    /// Reads the earlier sweep in this file or folder, for a command with these options that writes its own result to `output`.
    pub fn read_baseline(
        self,
        asked: &Path,
        read: Reader<'_>,
        output: &Path,
        flags: &RunFlags,
    ) -> Result<Baseline, String> {
        let is_output = |file: &Path| files::is_same(&output.join(self.file), file);
        // The command has set that result aside, or a killed command has.
        let previous = [output.join(self.file), self.earlier(output)].into_iter().find(|file| file.is_file());
        let candidates = Vec::from_iter([asked.to_owned()].into_iter().chain(self.places(asked)));
        for file in &candidates {
            match &previous {
                Some(previous) if is_output(file) => {
                    let copy = self.copy(output);
                    let baseline = StoredResult::read(previous, read)?.into_baseline(&copy, read, flags)?;
                    return Ok(baseline.handed_on_as(&copy));
                }
                _ if file.is_file() => {
                    let copy = self.copy(file.parent().unwrap_or(Path::new(".")));
                    return StoredResult::read(file, read)?.into_baseline(&copy, read, flags);
                }
                _ => {}
            }
        }
        // Any other path may be mistyped, and no job would ever fill it.
        let is_empty_folder = asked.is_dir() && files::entries(asked).is_empty();
        if is_empty_folder || candidates.iter().any(|file| is_output(file)) {
            return Ok(Baseline::empty(asked.display().to_string(), Origin::Missing, flags));
        }
        let why = self.find(asked).err().unwrap_or_default();
        Err(format!("{why}; to begin a baseline in a first job, name an empty folder, or that of --out"))
    }

    /// The copy of the baseline of the result in this folder.
    fn copy(self, folder: &Path) -> PathBuf {
        folder.join(self.file).with_extension("baseline.json")
    }

    fn places(self, folder: &Path) -> [PathBuf; 2] {
        [folder.join(self.file), folder.join(self.folder).join(self.file)]
    }

    /// The file of the sweep before, from the start of a sweep until it has written its own.
    pub fn earlier(self, folder: &Path) -> PathBuf {
        folder.join(self.file).with_extension("earlier.json")
    }
}

/// A result that serves as a baseline, or leads to one.
struct StoredResult<'a> {
    file: &'a Path,
    text: String,
    index: Index,
    /// Empty if the result had no baseline.
    comparison: StoredComparison,
}

impl<'a> StoredResult<'a> {
    fn read(file: &'a Path, read: Reader<'_>) -> Result<StoredResult<'a>, String> {
        let index = read(file)?;
        let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
        let StoredBaseline { baseline } =
            serde_json::from_str(&text).map_err(|error| format!("{}: {error}", file.display()))?;
        Ok(StoredResult { file, text, index, comparison: baseline.unwrap_or_default() })
    }

    /// The baseline that this result has had, if `copy` is its copy. Otherwise the result itself.
    fn into_baseline(self, copy: &Path, read: Reader<'_>, later: &RunFlags) -> Result<Baseline, String> {
        if !self.has_copy(copy) {
            return Ok(self.as_baseline(later));
        }
        let mut baseline = StoredResult::read(copy, read)?.as_baseline(later).handed_on_as(copy);
        baseline.absences = Absences::new(self.comparison.absences, &self.index);
        Ok(baseline)
    }

    fn has_copy(&self, copy: &Path) -> bool {
        let Ok(text) = std::fs::read_to_string(copy) else { return false };
        match self.comparison.copy_hash {
            Some(hash) => hash == hash_of_copy(&text),
            // Earlier releases have stored no hash, and have made a copy only in order to compare with it.
            None => Path::new(&self.comparison.file).file_name() == copy.file_name(),
        }
    }

    fn as_baseline(&self, later: &RunFlags) -> Baseline {
        let (kept, flags) = (files::keys_in(self.file), files::keys_in(self.file));
        let index = Index { kept, flags, ..self.index.clone() };
        let mut baseline = Baseline::new(self.file.display().to_string(), &index, later);
        baseline.forget_unaccepted(&self.comparison);
        baseline.absences = Absences::new(Vec::new(), &self.index);
        baseline.text = Some(self.text.clone());
        baseline
    }
}

impl Baseline {
    fn handed_on_as(mut self, copy: &Path) -> Baseline {
        (self.file, self.origin) = (copy.display().to_string(), Origin::HandedOn);
        self
    }
}

/// The file for people.
pub(crate) const PAGE: &str = "index.html";
