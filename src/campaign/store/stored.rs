//! Finds and replaces the stored result of a sweep, which may also be the baseline of the next sweep.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError, put_at_once};
use crate::report::index::Index;
use crate::report::index::baseline::Baseline;
use crate::report::schema::baseline::StoredBaseline;

/// The place of the results of one kind of sweep.
#[derive(Clone, Copy)]
pub(crate) struct Stored {
    /// The file for machines.
    pub file: &'static str,
    /// The usual folder, below the results.
    pub folder: &'static str,
}

/// Reads the file of a sweep.
pub(crate) type Reader<'a> = &'a dyn Fn(&Path) -> Result<Index, String>;

impl Stored {
    /// The results of `kraftbed sweep`.
    pub const SCENARIOS: Stored = Stored { file: "sweep.json", folder: "sweep" };

    /// The results of `kraftbed junit`.
    pub const TESTS: Stored = Stored { file: "tests.json", folder: "junit" };

    /// The file in this folder, or in the usual folder below.
    pub fn find(self, folder: &Path) -> Result<PathBuf, String> {
        let wrong = || format!("{}: found no {}, there or in {}/", folder.display(), self.file, self.folder);
        self.places(folder).into_iter().find(|file| file.is_file()).ok_or_else(wrong)
    }

    /// The paths of the file and of the page.
    pub fn files(self, folder: &Path) -> [PathBuf; 2] {
        [self.file, PAGE].map(|file| folder.join(file))
    }

    /// `merge` may read the files at any time, and a job may be killed at any time.
    pub fn write(self, folder: &Path, [json, page]: [&str; 2]) -> Result<(), WriteError> {
        put_at_once(&folder.join(self.file), json.as_bytes())?;
        let _ = std::fs::remove_file(self.earlier(folder));
        put_at_once(&folder.join(PAGE), page.as_bytes())
    }

    /// Takes the result of an earlier sweep out of use, so that it does not pass for that of a job which is killed.
    pub fn set_aside(self, folder: &Path) -> Result<(), WriteError> {
        if folder.join(self.file).is_file() {
            let _ = std::fs::rename(folder.join(self.file), self.earlier(folder));
        }
        self.remove(folder)
    }

    /// Removes the file and the page.
    pub fn remove(self, folder: &Path) -> Result<(), WriteError> {
        let mut files = self.files(folder).into_iter().filter(|file| file.exists());
        files.try_for_each(|file| std::fs::remove_file(&file).map_err(|error| WriteError::new(&file, error)))
    }

    /// Reads the earlier sweep in this file or folder, for a command that writes its own result to `output`.
    ///
    /// If that replaces the baseline, a copy stays beside it, and the next such command takes the copy too. Otherwise a new
    /// failure would be old as soon as the command is repeated.
    pub fn read_baseline(self, asked: &Path, read: Reader<'_>, output: &Path) -> Result<Baseline, String> {
        let is_output = |file: &Path| files::is_same(&output.join(self.file), file);
        // A sweep that was killed has set the baseline aside.
        let is_aside = is_output(asked) || self.places(asked).iter().any(|file| is_output(file));
        let earlier = Some(self.earlier(output)).filter(|file| is_aside && file.is_file());
        let mut file = if asked.is_file() {
            asked.to_owned()
        } else {
            self.find(asked).or_else(|why| earlier.clone().ok_or(why))?
        };
        let mut index = read(&file)?;
        if is_output(&file) || earlier.as_ref() == Some(&file) {
            let text = std::fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()))?;
            let stored = serde_json::from_str::<StoredBaseline>(&text).ok();
            let copy = Path::new(self.file).with_extension("baseline.json");
            file = output.join(&copy);
            match stored.is_some_and(|stored| Path::new(&stored.baseline.file).ends_with(copy)) && file.is_file() {
                true => index = read(&file)?,
                false => put_at_once(&file, text.as_bytes()).map_err(|error| error.to_string())?,
            }
        }
        Ok(Baseline::new(file.display().to_string(), &index))
    }

    fn places(self, folder: &Path) -> [PathBuf; 2] {
        [folder.join(self.file), folder.join(self.folder).join(self.file)]
    }

    /// The file of the sweep before, from the start of a sweep until it has written its own.
    fn earlier(self, folder: &Path) -> PathBuf {
        folder.join(self.file).with_extension("earlier.json")
    }
}

/// The file for people.
pub(crate) const PAGE: &str = "index.html";
