//! Finds and replaces the stored result of a sweep, which may also be the baseline of the next sweep.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError, put_at_once};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::outcome::Exit;
use crate::report::index::Index;
use crate::report::index::absence::Absences;
use crate::report::index::baseline::Baseline;
use crate::report::index::json::Additions;
use crate::report::schema::baseline::StoredBaseline;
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

    /// `merge` may read the files at any time, and a job may be killed at any time.
    pub fn write(self, folder: &Path, [json, page]: [&str; 2]) -> Result<(), WriteError> {
        self.check(folder)?;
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
        let (result, copy) = (output.join(self.file), output.join(self.copy_name()));
        let names_result = |file: &Path| files::is_same(&result, file);
        // The command has set that result aside, or a killed command has.
        let previous = [result.clone(), self.earlier(output)].into_iter().find(|file| file.is_file());
        for file in [asked.to_owned()].into_iter().chain(self.places(asked)) {
            match &previous {
                Some(previous) if names_result(&file) => return self.read_in_place(previous, read, &copy, flags),
                _ if file.is_file() => return baseline_in(&file, read, flags),
                _ => {}
            }
        }
        baseline_in(&self.find(asked)?, read, flags)
    }

    /// Reads a baseline that the command overwrites. A copy stays beside it, and the next such command takes the copy too.
    /// Otherwise a new failure would be old as soon as the command is repeated.
    fn read_in_place(
        self,
        previous: &Path,
        read: Reader<'_>,
        copy: &Path,
        flags: &RunFlags,
    ) -> Result<Baseline, String> {
        let index = read(previous)?;
        let text = std::fs::read_to_string(previous).map_err(|error| format!("{}: {error}", previous.display()))?;
        let StoredBaseline { baseline } =
            serde_json::from_str(&text).map_err(|error| format!("{}: {error}", previous.display()))?;
        let counted = match baseline.filter(|stored| Path::new(&stored.file).ends_with(self.copy_name())) {
            Some(stored) if copy.is_file() => stored.absences,
            Some(stored) if stored.verdict != Exit::Passed => {
                return Err(format!(
                    "{} is missing, and the last result has not passed against it; restore that file, or leave out \
                     --baseline once to record a new baseline",
                    copy.display()
                ));
            }
            _ => {
                let copied = outputs::check(copy, self.purpose).and_then(|()| put_at_once(copy, text.as_bytes()));
                copied.map_err(|error| error.to_string())?;
                Vec::new()
            }
        };
        let mut baseline = baseline_in(copy, read, flags)?;
        baseline.absences = Some(Absences::new(counted, &index));
        Ok(baseline)
    }

    fn copy_name(self) -> PathBuf {
        Path::new(self.file).with_extension("baseline.json")
    }

    fn places(self, folder: &Path) -> [PathBuf; 2] {
        [folder.join(self.file), folder.join(self.folder).join(self.file)]
    }

    /// The file of the sweep before, from the start of a sweep until it has written its own.
    pub fn earlier(self, folder: &Path) -> PathBuf {
        folder.join(self.file).with_extension("earlier.json")
    }
}

fn baseline_in(file: &Path, read: Reader<'_>, later: &RunFlags) -> Result<Baseline, String> {
    let additions = Additions { kept: files::keys_in(file), flags: files::keys_in(file), ..Additions::default() };
    Ok(Baseline::new(file.display().to_string(), &read(file)?, &additions, later))
}

/// The file for people.
pub(crate) const PAGE: &str = "index.html";
