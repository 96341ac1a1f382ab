//! Which folder a result goes to: `<scenario>/<seed>`, where it replaces the earlier result of the same scenario file.
//!
//! Scenario files in different folders may have one name. Their results would replace each other, so a result that finds
//! another file's result in its place goes to `<folder>-<scenario>/<seed>`, where `<folder>` is that of its own file.
#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "results are files, and threads write them")]

use std::fs::File;
use std::io;
use std::path::{Component, Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use crate::campaign::store::files::{SMALLER, VERDICT, WriteError, is_same, put, put_at_once};
use crate::report::schema::run::{FolderOwner, RunVerdict};
use crate::report::schema::{self, Hexadecimal};

pub use crate::compat::campaign::place::*;

/// A scenario file, as a result remembers it.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// The name of the scenario.
    pub name: &'a str,
    /// The path of its file.
    pub file: &'a str,
    /// The hash of its text.
    pub hash: u64,
}

/// Empties the folder for a result, and marks it as that of this scenario. The returned file locks the folder until it is dropped,
/// because other threads and processes may write the same result. If an earlier result has this digest, it is of the same run, and
/// its smaller scenario stays.
pub fn claim(root: &Path, source: Source<'_>, run: &str, digest: u64) -> Result<(PathBuf, Option<File>), WriteError> {
    static CLAIMS: Mutex<()> = Mutex::new(());
    let _one_at_a_time = CLAIMS.lock().unwrap_or_else(PoisonError::into_inner);
    let _one_process_at_a_time = lock(root);
    let mut folders = names(source).map(|name| root.join(name).join(run));
    let folder = folders.find(|folder| is_free(folder, source)).expect("invariant: the names do not end");
    let claimed = lock(&folder);
    let smaller = smaller_of(&folder, digest);
    clear(&folder)?;
    put_at_once(&folder.join(VERDICT), (schema::compact(&owner(source)) + "\n").as_bytes())?;
    smaller.map_or(Ok(()), |text| put(&folder.join(SMALLER), &text))?;
    Ok((folder, claimed))
}

/// Creates a folder if it is missing, and waits until no other process holds its lock. Some file systems have no locks; any other
/// error will occur again when a file is written there.
fn lock(folder: &Path) -> Option<File> {
    let folder = std::fs::create_dir_all(folder).and_then(|()| File::open(folder)).ok()?;
    folder.lock().ok().map(|()| folder)
}

/// Removes everything in a folder. The folder itself stays, because it is locked.
fn clear(folder: &Path) -> Result<(), WriteError> {
    let fail = |error| WriteError::new(folder, error);
    // If the folder could not be created before, this error says why.
    std::fs::create_dir_all(folder).map_err(fail)?;
    let entries = std::fs::read_dir(folder).map_err(fail)?.map(|entry| Ok(entry?.path()));
    let mut paths = entries.collect::<io::Result<Vec<PathBuf>>>().map_err(fail)?;
    paths.sort();
    let remove = |path: PathBuf| match path.is_dir() && !path.is_symlink() {
        true => std::fs::remove_dir_all(path),
        false => std::fs::remove_file(path),
    };
    paths.into_iter().try_for_each(remove).map_err(fail)
}

/// The smaller scenario in a folder, if `shrink` made it of the same run. Its search took minutes, and the replay of a run must not
/// remove it.
fn smaller_of(folder: &Path, digest: u64) -> Option<Vec<u8>> {
    let verdict: RunVerdict = serde_json::from_slice(&std::fs::read(folder.join(VERDICT)).ok()?).ok()?;
    let is_same_run = verdict.digest == Some(Hexadecimal(digest));
    is_same_run.then(|| std::fs::read(folder.join(SMALLER)).ok()).flatten()
}

/// Removes a folder with everything in it, if it exists.
pub fn remove(folder: &Path) -> Result<(), WriteError> {
    match folder.exists() {
        true => std::fs::remove_dir_all(folder).map_err(|error| WriteError::new(folder, error)),
        false => Ok(()),
    }
}

/// A scenario's hash as results show it.
pub fn hash_text(hash: u64) -> String {
    format!("0x{hash:016x}")
}

fn owner(source: Source<'_>) -> FolderOwner {
    FolderOwner { scenario_file: Some(source.file.to_owned()), scenario_hash: hash_text(source.hash) }
}

/// The scenario's name as that of a folder. Dots alone, or no name at all, would lead to another folder.
pub(crate) fn folder_name(scenario: &str) -> String {
    let is_one_folder = matches!(Vec::from_iter(Path::new(scenario).components())[..], [Component::Normal(_)]);
    if is_one_folder { scenario.to_owned() } else { format!("scenario{}", scenario.replace('/', "-")) }
}

/// `light`, `mine-light`, `home-mine-light`, …, `light-2`, `light-3`, …
fn names(source: Source<'_>) -> impl Iterator<Item = String> {
    let path = std::path::absolute(source.file).unwrap_or_default();
    let folders = path.parent().into_iter().flat_map(Path::components).filter_map(|part| match part {
        Component::Normal(name) => Some(name.to_string_lossy().into_owned()),
        _ => None,
    });
    let folders: Vec<String> = folders.collect();
    let name = folder_name(source.name);
    let longer = folders.into_iter().rev().scan(name.clone(), |name, folder| {
        *name = format!("{folder}-{name}");
        Some(name.clone())
    });
    let numbered = (2u64..).map({
        let name = name.clone();
        move |number| format!("{name}-{number}")
    });
    std::iter::once(name).chain(longer.collect::<Vec<_>>()).chain(numbered)
}

/// Whether a folder holds no result, or an earlier one of the same scenario. An edited file is the same scenario, and so is a
/// copy with the same text. Results that name no file are replaced.
fn is_free(folder: &Path, source: Source<'_>) -> bool {
    let Ok(verdict) = std::fs::read(folder.join(VERDICT)) else { return true };
    let FolderOwner { scenario_file, scenario_hash } = serde_json::from_slice(&verdict).unwrap_or_default();
    let Some(file) = scenario_file else { return true };
    scenario_hash == hash_text(source.hash) || is_same(Path::new(&file), Path::new(source.file))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_not_free_while_its_verdict_is_written() {
        let ours = Source { name: "light", file: "/a/light.json", hash: 1 };
        let theirs = Source { name: "light", file: "/b/light.json", hash: 2 };
        let root = std::env::temp_dir().join(format!("kraftbed-place-{}", std::process::id()));
        let (folder, _claimed) = claim(&root, ours, "1", 0).expect("the folder can be made");
        let verdict = schema::compact(&owner(ours));
        std::thread::scope(|scope| {
            let writer =
                scope.spawn(|| (0..2000).try_for_each(|_| put_at_once(&folder.join(VERDICT), verdict.as_bytes())));
            while !writer.is_finished() {
                assert!(!is_free(&folder, theirs), "another scenario would empty the folder");
            }
            writer.join().expect("no panic").expect("the folder can be written");
        });
        remove(&root).expect("the folder can be removed");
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
        let source = Source { name: "light", file: "/a/b/light.json", hash: 1 };
        let first: Vec<String> = names(source).take(5).collect();
        assert_eq!(first, ["light", "b-light", "a-b-light", "light-2", "light-3"]);
    }
}
