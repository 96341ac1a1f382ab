//! Decides which source files count as the code under test.

use crate::adapters::shipped::Measured;

/// The choice of files for one core.
pub(crate) struct Selection {
    /// `None` for a command.
    pub shipped: Option<&'static Measured>,
    /// The values of `--coverage`: a path must contain one of them, if there are any.
    pub asked: Vec<String>,
}

impl Selection {
    /// Whether the user wants this file. By default, a command's adapter and kit are left out.
    pub fn wants(&self, path: &str) -> bool {
        if !self.asked.is_empty() {
            return self.asked.iter().any(|part| path.contains(part));
        }
        let is_kit = ["kraftbed/kit/", "tokio-kit/"].iter().any(|kit| path.starts_with(kit));
        let is_adapter = ["/adapter.go", "/main.go", "/main.rs"].iter().any(|file| path.ends_with(file));
        self.shipped.is_some() || !(is_kit || is_adapter)
    }

    /// Whether the file or class lies in the packages under test. All packages of a command do.
    pub fn has_package_of(&self, path: &str) -> bool {
        self.shipped.is_none_or(|shipped| shipped.code.iter().any(|beginning| path.starts_with(beginning)))
    }

    /// Whether this path, from the root of its module or crate, is that of a test helper or of generated code.
    pub fn is_helper(&self, path: &str) -> bool {
        path.split(['/', '_', '.']).any(|word| HELPER_WORDS.contains(&word))
            || self.shipped.is_some_and(|shipped| shipped.without.iter().any(|part| path.contains(part)))
    }

    /// Refuses a choice without files, and a value of `--coverage` that fits none of the chosen paths.
    pub fn check(&self, chosen: impl Iterator<Item = impl AsRef<str>>) -> Result<(), String> {
        let chosen = Vec::from_iter(chosen);
        if let Some(part) = self.asked.iter().find(|part| !chosen.iter().any(|path| path.as_ref().contains(*part))) {
            return Err(format!(
                "no measured file has {part} in its path; paths begin with the package or crate, and not with your folder"
            ));
        }
        match chosen.is_empty() {
            true => {
                Err("only its adapter and libraries have counters; name your files with --coverage=PATH".to_owned())
            }
            false => Ok(()),
        }
    }
}

const HELPER_WORDS: &[&str] =
    &["generated", "mock", "mocks", "pb", "rafttest", "test", "testing", "tests", "testutil", "testutils"];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn helpers_are_recognised_by_whole_words() {
        let selection = Selection { shipped: None, asked: Vec::new() };
        let paths = ["testing_batch.go", "raftpb/raft.pb.go", "src/testing/suite.rs", "latest.go", "raftpb/util.go"];
        assert_eq!(paths.map(|path| selection.is_helper(path)), [true, true, true, false, false]);
    }
}
