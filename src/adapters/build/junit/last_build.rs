//! Keeps the description of a project's last build, because Maven and Gradle need seconds to find that nothing has changed.
//!
//! A build can read any file of the project and any environment variable. So the description holds only while all of
//! them, the user's settings and the class paths are unchanged. A needless build costs less than a stale class.
#![expect(clippy::disallowed_methods, reason = "a project consists of files")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, Metadata};
use std::io::Read;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use walkdir::{DirEntry, WalkDir};

use crate::adapters::build::junit::build_tool::BuildTool;
use crate::adapters::build::junit::description::Description;
use crate::adapters::build::junit::scripts;
use crate::adapters::build::kafka::layout::file_name;
use crate::adapters::build::{cache, tool};

/// Describes at least the modules in these relative folders, and builds them if necessary.
pub(super) fn describe(
    build: &BuildTool,
    modules: &[&str],
    cache: &Path,
    tell: &dyn Fn(&str),
) -> Result<Description, String> {
    let folder = cache.join(format!("junit-build-{}", cache::hash([build.folder.as_os_str().as_bytes()])));
    let _lock = cache::lock(&folder).map_err(tool::at(&folder))?;
    let [answer, note] = ["description.json", "note.json"].map(|name| folder.join(name));
    let last: Note = serde_json::from_slice(&fs::read(&note).unwrap_or_default()).unwrap_or_default();
    let call = format!("{:?}", (scripts::folder(cache)?, &build.top, &build.options, environment()));
    if modules.iter().all(|wanted| last.modules.iter().any(|built| built.is_empty() || built == wanted))
        && let Ok(description) = Description::read(&answer)
        && last.stamp == Some(Files::sources(build, &description).stamp(&description, &call))
    {
        return Ok(description);
    }
    tool::write(&note, "")?;
    let start = changed_at(&fs::metadata(&note).map_err(tool::at(&note))?);
    build.describe(modules, &answer, cache, tell)?;
    let description = Description::read(&answer)?;
    let sources = Files::sources(build, &description);
    // The compiler may have missed an edit. But a build that writes the same sources each time has missed nothing.
    let written = sources.written_since(start);
    let stamp = written.is_subset(&last.written).then(|| sources.stamp(&description, &call));
    let new = Note { modules: modules.iter().map(|&it| it.to_owned()).collect(), stamp, written };
    tool::write(&note, serde_json::to_vec(&new).expect("invariant: a note has only texts"))?;
    Ok(description)
}

#[derive(Default, Serialize, Deserialize)]
struct Note {
    modules: Vec<String>,
    /// `None` if the next command must build again.
    stamp: Option<String>,
    /// A hash of each source that was written during the build.
    written: BTreeSet<String>,
}

#[derive(Default)]
struct Files {
    found: BTreeMap<PathBuf, Metadata>,
    /// Device and inode of each visited folder, because several links and inputs can lead to it.
    folders: BTreeSet<(u64, u64)>,
}

impl Files {
    fn sources(build: &BuildTool, description: &Description) -> Files {
        let Description { modules, inputs, outputs, .. } = description;
        let (mut files, outputs) = (Files::default(), BTreeSet::from_iter(outputs.iter().map(PathBuf::as_path)));
        let settings =
            build.top.ancestors().map(|it| it.join(".mvn")).chain(std::env::home_dir().map(|it| it.join(".mavenrc")));
        let declared = inputs.iter().cloned().chain(modules.iter().map(|it| it.join("src"))).chain(settings);
        for input in declared.filter(|input| !input.ancestors().any(|it| outputs.contains(it))) {
            files.add(&input, &|path| outputs.contains(path) || is_of_tool(path));
        }
        for module in modules.iter().chain([&build.top]) {
            files.add(module, &|path| outputs.contains(path) || is_of_tool(path) || is_result(path));
        }
        files
    }

    fn add(&mut self, path: &Path, is_ignored: &dyn Fn(&Path) -> bool) {
        let mut is_new_folder = |found: Metadata| self.folders.insert((found.dev(), found.ino()));
        let is_wanted = |entry: &DirEntry| {
            (entry.depth() == 0 || !is_ignored(entry.path()))
                && (entry.file_type().is_file() || fs::metadata(entry.path()).is_ok_and(&mut is_new_folder))
        };
        let entries = WalkDir::new(path).follow_links(true).sort_by_file_name().into_iter().filter_entry(is_wanted);
        for file in entries.flatten().filter(|entry| entry.file_type().is_file()) {
            self.found.extend(fs::metadata(file.path()).ok().map(|found| (file.into_path(), found)));
        }
    }

    fn written_since(&self, start: (i64, i64)) -> BTreeSet<String> {
        let written =
            self.found.iter().filter(|(path, it)| changed_at(it) > start && !file_name(path).starts_with('.'));
        written
            .map(|(path, _)| cache::hash([path.as_os_str().as_bytes(), &fs::read(path).unwrap_or_default()]))
            .collect()
    }

    /// A hash of the call, and of the sizes and times of these files and of the class paths.
    fn stamp(mut self, description: &Description, call: &str) -> String {
        description.tasks.iter().flat_map(|task| &task.class_path).for_each(|entry| self.add(entry, &|_| false));
        let files = self.found.iter().map(|(path, it)| format!("{:?}", (path, it.len(), changed_at(it))));
        cache::hash(files.chain([call.to_owned()]))
    }
}

/// Unlike the time of modification, no program can set this time back.
fn changed_at(file: &Metadata) -> (i64, i64) {
    (file.ctime(), file.ctime_nsec())
}

/// `buildSrc` and included builds have folders `build` that the description does not name.
fn is_of_tool(path: &Path) -> bool {
    let is_beside_script = || ["build.gradle", "build.gradle.kts"].iter().any(|it| path.with_file_name(it).exists());
    OF_TOOLS.contains(&file_name(path)) || path.ends_with("build") && is_beside_script()
}

/// Whether this is a folder of kraftbed's results, a JUnit report or a log.
fn is_result(path: &Path) -> bool {
    let mut start = [0; 100];
    match path.extension().and_then(|it| it.to_str()) {
        Some("log" | "out") => true,
        Some("xml") if path.is_file() => {
            let read = File::open(path).and_then(|mut file| file.read(&mut start));
            read.is_ok() && String::from_utf8_lossy(&start).contains("<testsuites")
        }
        _ => [["tests.json", "index.html"], ["run.json", "run.log"]]
            .iter()
            .any(|names| names.iter().all(|it| path.join(it).exists())),
    }
}

fn environment() -> BTreeSet<String> {
    let all = std::env::vars_os().map(|(name, value)| format!("{}={}", name.display(), value.display()));
    all.filter(|variable| !OF_SHELLS.iter().any(|start| variable.starts_with(start))).collect()
}

const OF_TOOLS: [&str; 8] =
    [".git", ".hg", ".gradle", ".kotlin", ".idea", ".develocity", "node_modules", "sim-results"];

/// The beginnings of the variables that differ between two commands or two terminals.
const OF_SHELLS: [&str; 9] = ["_=", "PWD=", "OLDPWD=", "SHLVL=", "WINDOWID=", "TERM_", "TMUX", "SSH_", "KRAFTBED_"];
