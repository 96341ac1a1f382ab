//! The results to which the page of a sweep links, as copies in the page's own folder.
//!
//! That folder is often all that leaves the machine of a shard. The copies go to `runs/<scenario>/<seed>` in it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::campaign::store::files::{self, PAGE, WriteError, is_same};
use crate::campaign::store::index::parts_of;
use crate::campaign::store::place::{self, RunIdentity};
use crate::report::index::Index;

/// The results that lie outside the folder of a page.
#[derive(Debug, Default)]
pub(crate) struct LinkedRuns {
    folder: PathBuf,
    /// The link to each copy, by the path of its original.
    links: BTreeMap<PathBuf, String>,
}

impl LinkedRuns {
    /// Turns the links that leave this folder into links to copies, and removes those that lead to no result.
    pub fn relink(index: &mut Index, folder: &Path) -> LinkedRuns {
        let mut runs = LinkedRuns { folder: folder.to_owned(), links: BTreeMap::new() };
        let smallest = index.failures.values_mut().map(|failure| &mut failure.folder);
        for link in smallest.chain(index.mildest.mildest.iter_mut().map(|line| &mut line.folder)) {
            *link = link.take().and_then(|link| runs.inside(link));
        }
        runs
    }

    fn inside(&mut self, link: String) -> Option<String> {
        let parts = parts_of(&self.folder.join(&link));
        let original = Path::new("/").join(parts.join("/"));
        let [.., scenario, seed] = &parts[..] else { return None };
        // The link may come from another person's file, and name any folder.
        let run = RunIdentity::read(&original).filter(|_| original.join(PAGE).is_file())?;
        if parts.starts_with(&parts_of(&self.folder)) {
            return Some(link);
        }
        // Two machines may have given one name to the results of two scenarios.
        let mut links = files::numbered(scenario).map(|name| format!("{RUNS}/{name}/{seed}"));
        let is_free =
            |link: &String| !self.links.values().any(|it| it == link) && run.may_take(&self.folder.join(link));
        let free = links.find(is_free)?;
        Some(self.links.entry(original).or_insert(free).clone())
    }

    /// Makes the copies. Each replaces an earlier result in its place, and no other file.
    pub fn copy(&self) -> Result<(), WriteError> {
        for (original, link) in &self.links {
            let copy = self.folder.join(link);
            if is_same(original, &copy) {
                continue;
            }
            // The verdict goes last and comes first, so that the folder of a killed command still counts as a result.
            place::files_of_result(&copy).iter().rev().try_for_each(|path| files::remove(path))?;
            copy_all(&place::files_of_result(original), &copy).map_err(|error| WriteError::new(&copy, error))?;
        }
        Ok(())
    }
}

/// Leaves out symbolic links, and names that the folder has. A hard link costs no space, and keeps the holes of a node's files.
fn copy_all(originals: &[PathBuf], folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for original in originals {
        let copy = folder.join(original.file_name().unwrap_or_default());
        if original.is_symlink() || copy.is_symlink() || copy.exists() {
            continue;
        }
        // The page's folder may lie in a result.
        if original.is_dir() && !folder.canonicalize()?.starts_with(original.canonicalize()?) {
            copy_all(&files::entries(original), &copy)?;
        } else if original.is_file() {
            fs::hard_link(original, &copy).or_else(|_| fs::copy(original, &copy).map(drop))?;
        }
    }
    Ok(())
}

const RUNS: &str = "runs";
