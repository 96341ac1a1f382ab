//! Which folder a result goes to, and which earlier result it replaces there.
//!
//! The usual folder is `<scenario>/<seed>`. If that has a failed run which the new run does not repeat, or files that are no result,
//! the new result goes to `<seed>-2`, `<seed>-3`, and so on. Files that a user has put beside a result stay.
//!
//! Scenario files in different folders may have one name. Their results would replace each other, so a result that finds
//! another file's result in its place goes to `<folder>-<scenario>/<seed>`, where `<folder>` is that of its own file.
#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "results are files, and threads write them")]

use std::fs::File;
use std::path::{Component, Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use serde::Deserialize;

use crate::campaign::store::files::{self, PAGE, SMALLER, VERDICT, WriteError, is_same, put_at_once};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::report::export::Target;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::run::FolderOwner;
use crate::report::schema::{self, Hexadecimal};
use crate::report::story::threads;

/// The keys of a verdict that decide whether one result may replace another. Old and unfinished results lack some.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct RunIdentity {
    pub scenario_file: Option<String>,
    pub scenario_hash: Option<Hexadecimal>,
    pub options: Option<RunFlags>,
    pub plants: Vec<String>,
    /// The violated property.
    pub property: Option<String>,
    /// A run of real nodes has none.
    pub digest: Option<Hexadecimal>,
    pub virtual_nanoseconds: u64,
}

impl RunIdentity {
    /// `None` if the folder has no verdict of kraftbed.
    pub fn read(folder: &Path) -> Option<RunIdentity> {
        Some(files::keys_in::<RunIdentity>(&folder.join(VERDICT))).filter(|run| run.scenario_hash.is_some())
    }

    /// Whether the result of this run may be written to this folder.
    pub fn may_take(&self, folder: &Path) -> bool {
        let Some(earlier) = RunIdentity::read(folder) else {
            return !folder.is_file() && files::entries(folder).is_empty();
        };
        if !self.has_scenario_of(&earlier) || outputs::check(&folder.join(PAGE), Purpose::RunPage).is_err() {
            return false;
        }
        let has_input = self.scenario_file.as_ref().and_then(|file| Path::new(file).parent());
        let has_input = has_input.is_some_and(|of_input| is_same(of_input, folder));
        // No command can make a run of real nodes again.
        let is_real_failure = earlier.property.is_some() && earlier.digest.is_none();
        if has_input || is_real_failure {
            return self.has_options_of(&earlier) && self.has_course_of(&earlier);
        }
        earlier.property.is_none() || (self.has_options_of(&earlier) && self.property == earlier.property)
    }

    /// An edited file is the same scenario, and so is a copy with the same text. So is that of a result which names no file.
    fn has_scenario_of(&self, earlier: &RunIdentity) -> bool {
        let Some((file, other)) = self.scenario_file.as_ref().zip(earlier.scenario_file.as_ref()) else { return true };
        self.scenario_hash == earlier.scenario_hash || is_same(Path::new(file), Path::new(other))
    }

    /// An edit of the scenario counts like `--set`.
    fn has_options_of(&self, earlier: &RunIdentity) -> bool {
        let has_flags = earlier.options.is_none() || self.options == earlier.options;
        has_flags && self.plants == earlier.plants && self.scenario_hash == earlier.scenario_hash
    }

    fn has_course_of(&self, earlier: &RunIdentity) -> bool {
        (self.digest, self.virtual_nanoseconds) == (earlier.digest, earlier.virtual_nanoseconds)
    }
}

/// Chooses the folder for a run, removes the earlier result in it, and marks it as that of the run's scenario. `usual` is the usual
/// name of the folder. The returned file locks the folder until it is dropped, because other threads and processes may write the
/// same result.
pub(super) fn claim(
    root: &Path,
    scenario: &str,
    run: &RunIdentity,
    usual: &str,
) -> Result<(PathBuf, Option<File>), WriteError> {
    static CLAIMS: Mutex<()> = Mutex::new(());
    let _one_at_a_time = CLAIMS.lock().unwrap_or_else(PoisonError::into_inner);
    let _one_process_at_a_time = lock(root);
    let is_of_scenario =
        |parent: &PathBuf| RunIdentity::read(&parent.join(usual)).is_none_or(|earlier| run.has_scenario_of(&earlier));
    let mut parents = names(scenario, run.scenario_file.as_deref().unwrap_or_default()).map(|name| root.join(name));
    let parent = parents.find(is_of_scenario).expect("invariant: the names do not end");
    // The lock comes first, because the verdict of a run that is being written is not there yet.
    let mut folders = files::numbered(usual).map(|name| parent.join(name)).map(|folder| (lock(&folder), folder));
    let (claimed, folder) = folders.find(|(_, folder)| run.may_take(folder)).expect("invariant: the names do not end");
    files::make_folder(&folder)?;
    // A search for a smaller scenario takes minutes, and the replay of a run must not remove its result.
    if !RunIdentity::read(&folder).is_some_and(|earlier| run.has_course_of(&earlier)) {
        derived_files(&folder).try_for_each(|path| files::remove(&path))?;
    }
    recorded_files(&folder).try_for_each(|path| files::remove(&path))?;
    let scenario_hash = run.scenario_hash.map(|hash| hash_text(hash.0)).unwrap_or_default();
    let owner = FolderOwner { scenario_file: run.scenario_file.clone(), scenario_hash };
    put_at_once(
        &folder.join(VERDICT),
        (schema::compact(&owner)
            + "
")
        .as_bytes(),
    )?;
    Ok((folder, claimed))
}

/// All paths of the result in a folder, the verdict first. Some may be missing.
pub(super) fn files_of_result(folder: &Path) -> Vec<PathBuf> {
    [folder.join(VERDICT)].into_iter().chain(recorded_files(folder)).chain(derived_files(folder)).collect()
}

/// The paths that a run writes beside its verdict.
fn recorded_files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    use files::{CORE_LOG, EVENTS, HISTORY, LINEARIZABILITY, NODES, SCENARIO, SUMMARY, TRACE};
    let names = [SCENARIO, TRACE, EVENTS, HISTORY, LINEARIZABILITY, SUMMARY, CORE_LOG, threads::FILE, NODES, PAGE];
    names.into_iter().map(|name| folder.join(name))
}

/// The files that `shrink`, `why` and `export` have added to a result.
fn derived_files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let exports = Target::ALL.map(|target| (target.file(), Purpose::Export));
    let all = exports.into_iter().chain([(SMALLER, Purpose::SmallerScenario), (files::WHY, Purpose::DecisiveEvents)]);
    all.filter_map(|(name, purpose)| Some(folder.join(name)).filter(|file| outputs::is_earlier(file, purpose)))
}

/// Creates a folder if it is missing, and waits until no other process holds its lock. Some file systems have no locks; any other
/// error will occur again when a file is written there.
fn lock(folder: &Path) -> Option<File> {
    let folder = std::fs::create_dir_all(folder).and_then(|()| File::open(folder)).ok()?;
    folder.lock().ok().map(|()| folder)
}

/// A scenario's hash as results show it.
pub fn hash_text(hash: u64) -> String {
    format!("0x{hash:016x}")
}

/// The scenario's name as that of a folder. Dots alone, or no name at all, would lead to another folder.
pub(crate) fn folder_name(scenario: &str) -> String {
    let is_one_folder = matches!(Vec::from_iter(Path::new(scenario).components())[..], [Component::Normal(_)]);
    if is_one_folder { scenario.to_owned() } else { format!("scenario{}", scenario.replace('/', "-")) }
}

/// `light`, `mine-light`, `home-mine-light`, …, `light-2`, `light-3`, …
fn names(scenario: &str, file: &str) -> impl Iterator<Item = String> {
    let path = std::path::absolute(file).unwrap_or_default();
    let folders = path.parent().into_iter().flat_map(Path::components).filter_map(|part| match part {
        Component::Normal(name) => Some(name.to_string_lossy().into_owned()),
        _ => None,
    });
    let folders: Vec<String> = folders.collect();
    let name = folder_name(scenario);
    let longer = folders.into_iter().rev().scan(name.clone(), |name, folder| {
        *name = format!("{folder}-{name}");
        Some(name.clone())
    });
    let numbered = files::numbered(&name).skip(1);
    std::iter::once(name).chain(longer.collect::<Vec<_>>()).chain(numbered)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passed(file: &str, hash: u64) -> RunIdentity {
        let (scenario_file, scenario_hash) = (Some(file.to_owned()), Some(Hexadecimal(hash)));
        RunIdentity { scenario_file, scenario_hash, ..RunIdentity::default() }
    }

    #[test]
    fn a_folder_is_not_free_while_its_verdict_is_written() {
        let (ours, theirs) = (passed("/a/light.json", 1), passed("/b/light.json", 2));
        let root = tempfile::TempDir::new().expect("a folder");
        let (folder, _claimed) = claim(root.path(), "light", &ours, "1").expect("the folder can be made");
        let verdict = std::fs::read(folder.join(VERDICT)).expect("the folder is marked");
        std::thread::scope(|scope| {
            let writer = scope.spawn(|| (0..2000).try_for_each(|_| put_at_once(&folder.join(VERDICT), &verdict)));
            while !writer.is_finished() {
                assert!(!theirs.may_take(&folder), "another scenario would empty the folder");
            }
            writer.join().expect("no panic").expect("the folder can be written");
        });
    }

    #[test]
    fn a_failed_run_of_real_nodes_is_replaced_only_by_itself() {
        let folder = tempfile::TempDir::new().expect("a folder");
        let verdict = r#"{"scenario_hash": "0x0000000000000001", "property": "a", "virtual_nanoseconds": 7}"#;
        files::put(&folder.path().join(VERDICT), verdict.as_bytes()).expect("a file");
        let failed = |virtual_nanoseconds| RunIdentity {
            property: Some("a".to_owned()),
            virtual_nanoseconds,
            ..passed("/a/light.json", 1)
        };
        assert_eq!([7, 8].map(|time| failed(time).may_take(folder.path())), [true, false]);
    }

    #[test]
    fn no_name_leads_out_of_the_results() {
        for name in ["", ".", "..", "../..", "/etc", "a/../../b"] {
            assert!(!folder_name(name).contains('/') && folder_name(name).starts_with("scenario"), "{name}");
        }
        assert_eq!(folder_name("..a"), "..a");
    }

    #[test]
    fn a_scenario_has_more_names_than_there_are_others() {
        let first: Vec<String> = names("light", "/a/b/light.json").take(5).collect();
        assert_eq!(first, ["light", "b-light", "a-b-light", "light-2", "light-3"]);
    }
}
