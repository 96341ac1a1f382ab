//! The results to which the page of a sweep links, as copies in the page's own folder.
//!
//! That folder is often all that leaves the machine of a shard. The copies go to `runs/<scenario>/<seed>` in it.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::campaign::store::files::{PAGE, VERDICT, WriteError, is_same};
use crate::campaign::store::index::parts_of;
use crate::report::index::Index;
use crate::report::schema::mildest::MildestKey;
use crate::sort::Sort;

/// The results that lie outside the folder of a page.
#[derive(Debug, Default)]
pub(crate) struct LinkedRuns {
    folder: PathBuf,
    /// The link to each copy, by the path of its original.
    links: BTreeMap<PathBuf, String>,
}

impl LinkedRuns {
    /// Turns the links that leave this folder into links to copies, and removes those that lead to no result.
    pub fn relink(index: &mut Index, mildest: &mut MildestKey, folder: &Path) -> LinkedRuns {
        let mut runs = LinkedRuns { folder: folder.to_owned(), links: BTreeMap::new() };
        let smallest = index.failures.values_mut().map(|failure| &mut failure.folder);
        for link in smallest.chain(mildest.mildest.iter_mut().map(|line| &mut line.folder)) {
            *link = link.take().and_then(|link| runs.inside(link));
        }
        runs
    }

    fn inside(&mut self, link: String) -> Option<String> {
        let parts = parts_of(&self.folder.join(&link));
        let original = Path::new("/").join(parts.join("/"));
        let [.., scenario, seed] = &parts[..] else { return None };
        // The link may come from another person's file, and name any folder.
        if ![VERDICT, PAGE].iter().all(|file| original.join(file).is_file()) {
            return None;
        }
        if parts.starts_with(&parts_of(&self.folder)) {
            return Some(link);
        }
        // Two machines may have given one name to the results of two scenarios.
        let names = (2u64..).map(|number| format!("{scenario}-{number}"));
        let mut links = [scenario.clone()].into_iter().chain(names).map(|name| format!("{RUNS}/{name}/{seed}"));
        let free = links.find(|link| self.links.values().all(|taken| taken != link))?;
        Some(self.links.entry(original).or_insert(free).clone())
    }

    /// Makes the copies. Each replaces an earlier result in its place.
    pub fn copy(&self) -> Result<(), WriteError> {
        for (original, link) in &self.links {
            let copy = self.folder.join(link);
            if is_same(original, &copy) {
                continue;
            }
            let removed = if copy.join(VERDICT).is_file() { fs::remove_dir_all(&copy) } else { Ok(()) };
            removed.and_then(|()| copy_folder(original, &copy)).map_err(|error| WriteError::new(&copy, error))?;
        }
        Ok(())
    }
}

/// Leaves out symbolic links. A hard link costs no space, and keeps the holes of a node's files.
fn copy_folder(from: &Path, to: &Path) -> io::Result<()> {
    let mut entries = fs::read_dir(from)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_stable_by_key(fs::DirEntry::file_name);
    fs::create_dir_all(to)?;
    for entry in entries {
        let (kind, original, copy) = (entry.file_type()?, entry.path(), to.join(entry.file_name()));
        // The page's folder may lie in a result.
        if kind.is_dir() && !to.canonicalize()?.starts_with(original.canonicalize()?) {
            copy_folder(&original, &copy)?;
        } else if kind.is_file() {
            // A copy that was interrupted may have left a link to the original, which must not be overwritten.
            let _ = fs::remove_file(&copy);
            fs::hard_link(&original, &copy).or_else(|_| fs::copy(&original, &copy).map(drop))?;
        }
    }
    Ok(())
}

const RUNS: &str = "runs";
