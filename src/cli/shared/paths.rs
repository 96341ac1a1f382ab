//! Options that name a file or a folder.

use std::path::Path;

use crate::cli::shared::stdout::complain;

/// Warns if the path of `--out` is a word that other commands take as the format of their output.
pub(crate) fn warn_of_format(path: Option<&Path>) {
    if let Some(word @ ("json" | "text")) = path.and_then(Path::to_str) {
        complain(format_args!(
            "kraftbed: --out of this command takes a path, not a format: the result goes to ./{word}"
        ));
    }
}
