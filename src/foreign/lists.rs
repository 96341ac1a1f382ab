//! The lists of known findings that come with kraftbed, and which of them a core gets.

use crate::foreign::built_in::{KAFKA, KNOWN, SOURCES};
use crate::sim::foreign::core::split_settings;

/// The known findings of a core that comes with kraftbed: path and text of the file for its version, `4.3` for 4.3.1
/// unless there is one for 4.3.1 alone.
pub fn known(core: &str) -> Option<(&'static str, &'static str)> {
    let core = split_settings(core).0;
    let (name, version) = core.split_once(':').unwrap_or((core, KAFKA));
    let (minor, _) = version.rsplit_once('.')?;
    let file = |version: &str| {
        let wanted = format!("{name}/{KNOWN}{version}.json");
        SOURCES.iter().find(|(path, _)| *path == wanted).copied()
    };
    file(version).or_else(|| file(minor))
}

/// The known findings of all versions of a core that comes with kraftbed: path and text of each file.
pub fn known_of_all(name: &str) -> Vec<(&'static str, &'static str)> {
    let folder = format!("{name}/{KNOWN}");
    SOURCES.iter().filter(|(path, _)| path.starts_with(&folder)).copied().collect()
}
