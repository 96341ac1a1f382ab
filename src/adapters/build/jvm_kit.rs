//! The JVM kit of this program: its sources and its builds in the cache.
//!
//! The kit's `build.sh` finds a JDK 25, and keeps its own results in the same cache.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, tool};
use crate::progress::Task;

/// The kit's sources in the cache, with a JDK that fits them.
pub(in crate::adapters) struct JvmKit {
    script: PathBuf,
    pub cache: PathBuf,
    pub jdk: PathBuf,
}

impl JvmKit {
    /// Writes the sources into the cache if necessary.
    pub fn find(root: &Path) -> Result<JvmKit, String> {
        let files = sources(FOLDER);
        let recipe = format!("{FOLDER}-sources-{}", cache::hash(files.iter().flat_map(|&(path, text)| [path, text])));
        let write = |place: &Path| files.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text));
        let folder = cache::whole_folders(root, &recipe).next().map_or_else(|| cache::add(root, &recipe, write), Ok)?;
        let kit = JvmKit { script: folder.join("build.sh"), cache: root.to_owned(), jdk: PathBuf::new() };
        let last_line = |error: String| error.lines().last().unwrap_or_default().to_owned();
        let jdk = tool::output(kit.build().arg("jdk"), "a shell", String::new).map_err(last_line)?;
        Ok(JvmKit { jdk: jdk.trim_end().into(), ..kit })
    }

    /// The call of `build.sh`, without arguments.
    pub fn build(&self) -> Command {
        let mut shell = Command::new("sh");
        shell.arg(&self.script).env("KRAFTBED_CACHE", &self.cache);
        shell
    }

    /// The output of `build.sh` for one of its parts. `tell` is called if the cache lacks that part, which `name` describes.
    pub fn find_or_build(&self, part: &str, name: &str, tell: &dyn Fn(&str)) -> Result<String, String> {
        tool::output(self.build().arg(part).env("KRAFTBED_ONLY_CACHED", "1"), "a shell", String::new).or_else(|_| {
            let _task = Task::announced(&format!("building {name} in {}, once", self.cache.display()), tell);
            tool::output(self.build().arg(part), "a shell", || format!("{name} cannot be built"))
        })
    }

    /// The version of the kit's own artifact, and the folder of its files.
    pub(super) fn build_artifact(&self, tell: &dyn Fn(&str)) -> Result<(String, PathBuf), String> {
        let printed = self.find_or_build("artifact", "the JVM kit's Maven artifact", tell)?;
        let (version, built) = printed.trim_end().split_once('\n').expect("invariant: the script prints two lines");
        Ok((version.to_owned(), built.into()))
    }
}

pub(in crate::adapters) const FOLDER: &str = "jvm-kit";
