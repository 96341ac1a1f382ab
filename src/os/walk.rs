//! Lists the files below a folder, in an order that does not depend on the file system.

use std::io;
use std::path::{Path, PathBuf};

use walkdir::WalkDir;

/// The treatment of symbolic links in a walk through folders.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Links {
    Followed,
    /// The link counts as a file.
    Kept,
}

/// A file or folder that cannot be read.
pub(crate) struct WalkError {
    pub path: PathBuf,
    pub error: io::Error,
}

/// The files in a folder and below it, sorted. A folder that is not wanted is not entered.
pub(crate) fn files_below(
    folder: &Path,
    links: Links,
    is_wanted: &dyn Fn(&Path) -> bool,
) -> Result<Vec<PathBuf>, WalkError> {
    // The slash makes it an error if this is a file.
    let walk = WalkDir::new(folder.join("")).follow_links(links == Links::Followed).sort_by_file_name();
    let mut files = Vec::new();
    for entry in walk.into_iter().filter_entry(|entry| entry.depth() == 0 || is_wanted(entry.path())) {
        match entry {
            Ok(entry) if entry.file_type().is_dir() => {}
            Ok(entry) => files.push(entry.into_path()),
            Err(error) => {
                let path = error.path().filter(|path| *path != folder).unwrap_or(folder).to_owned();
                // The filter does not see a broken link, such as an editor's lock.
                if path == folder || is_wanted(&path) {
                    let error = error.into_io_error().unwrap_or_else(|| io::Error::other("its links form a circle"));
                    return Err(WalkError { path, error });
                }
            }
        }
    }
    Ok(files)
}

#[cfg(test)]
#[expect(clippy::disallowed_methods, reason = "a real folder is walked")]
mod tests {
    use std::fs;
    use std::os::unix::fs::symlink;

    use super::*;

    #[test]
    fn links_are_followed_on_request_and_unwanted_ones_cause_no_error() {
        let root = tempfile::Builder::new().prefix(".").tempdir().expect("a folder");
        let at = |path: &str| root.path().join(path);
        for file in ["b/2", "b/1", ".c/3"].map(at) {
            fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
            fs::write(file, "").expect("a file");
        }
        symlink("b", at("a")).expect("a link");
        symlink("missing", at(".lock")).expect("a link");
        let is_visible = |path: &Path| !path.file_name().expect("a name").to_string_lossy().starts_with('.');
        let walk = |folder: &str, links| files_below(&at(folder), links, &is_visible).map_err(|error| error.path);
        assert_eq!(walk("", Links::Kept), Ok(["a", "b/1", "b/2"].map(at).into()));
        assert_eq!(walk("", Links::Followed), Ok(["a/1", "a/2", "b/1", "b/2"].map(at).into()));
        assert_eq!(walk("a", Links::Kept), Ok(["a/1", "a/2"].map(at).into()));
        for no_folder in ["b/1", ".missing"] {
            assert_eq!(walk(no_folder, Links::Kept), Err(at(no_folder)));
        }
        symlink("..", at("b/up")).expect("a link");
        assert!(walk("", Links::Followed).is_err());
    }
}
