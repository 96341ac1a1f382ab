//! Reads the repository's files while a test runs. With `include_str!`, an edit of such a file would compile the test again.
#![allow(clippy::disallowed_methods, reason = "the repository is a folder")]

/// The text of the file with this path from the root.
pub fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}
