//! Options that name a file or a folder.

use std::path::Path;

use crate::cli::shared::stdout::complain;

/// Warns if the path of this option is a word that other commands take as the format of their output.
pub(crate) fn warn_of_format(option: &str, path: Option<&Path>) {
    if let Some(word @ ("json" | "text")) = path.and_then(Path::to_str) {
        complain(format_args!(
            "kraftbed: {option} of this command takes a path, not a format: the result goes to ./{word}"
        ));
    }
}
