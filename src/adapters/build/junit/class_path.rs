//! The class path of tests, and the forms in which a user can name it.
#![expect(clippy::disallowed_methods, reason = "a class path consists of files")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::adapters::build::kafka::{jar, layout};
use crate::adapters::build::tool;
use crate::adapters::name;
use crate::text::plain;

/// Gets jars without their dependencies. Takes their name for messages, and each jar's group, artifact,
/// version and classifier.
pub(super) type Fetch<'a> = &'a dyn Fn(&str, &[[&str; 4]]) -> Result<Vec<PathBuf>, String>;

/// Folders and jars, by their absolute paths.
#[derive(Clone)]
pub(super) struct ClassPath {
    pub entries: Vec<PathBuf>,
}

impl ClassPath {
    /// The jar of this artifact, in any version.
    pub fn jar(&self, artifact: &str) -> Option<&PathBuf> {
        self.entries.iter().find(|entry| layout::artifact(layout::file_name(entry)) == artifact)
    }

    /// The jars whose file names contain this text, in any case.
    pub fn jars_with(&self, text: &str) -> impl Iterator<Item = &PathBuf> {
        let text = text.to_lowercase();
        self.entries
            .iter()
            .filter(move |entry| entry.is_file() && layout::file_name(entry).to_lowercase().contains(&text))
    }

    /// The entries with the project's own classes.
    pub fn folders(&self) -> Vec<PathBuf> {
        self.entries.iter().filter(|entry| entry.is_dir()).cloned().collect()
    }
}

/// Whether Maven or Gradle gives this name to the classes of tests.
pub(super) fn has_tests(entry: &Path) -> bool {
    let name = layout::file_name(entry);
    ["test", "test-classes"].contains(&name) || name.ends_with("-test.jar") || name.ends_with("-tests.jar")
}

/// A build also names folders that it has not created, files such as POMs, and `lib/*` for all jars of a folder.
pub(super) fn existing(entries: &[PathBuf]) -> Vec<PathBuf> {
    let expand = |entry: &PathBuf| match entry.parent().filter(|_| entry.ends_with("*")) {
        Some(folder) => layout::paths_in(folder).into_iter().filter(|it| is_jar(it)).collect(),
        None => vec![entry.clone()],
    };
    entries
        .iter()
        .flat_map(expand)
        .filter(|it| it.is_dir() || it.exists() && (is_jar(it) || it.extension() == Some("zip".as_ref())))
        .collect()
}

/// The binary names of the classes in a folder or a jar.
pub(super) fn classes_in(entry: &Path) -> Result<Vec<String>, String> {
    let name = |path: &str| Some(path.strip_suffix(".class")?.replace('/', "."));
    if entry.is_dir() {
        return Ok(layout::files_below(entry)?
            .iter()
            .filter_map(|it| name(it.strip_prefix(entry).ok()?.to_str()?))
            .collect());
    }
    let bytes = fs::read(entry).map_err(tool::at(entry))?;
    let files = jar::entries(&bytes).ok_or_else(|| format!("{} is no jar", plain::line(entry.display())))?;
    Ok(files.iter().filter_map(|file| name(file.path)).collect())
}

pub(super) fn of_user(text: &str) -> Result<Vec<PathBuf>, String> {
    let listed = match text.strip_prefix('@').map(name::folder) {
        Some(file) => fs::read_to_string(&file).map_err(tool::at(&file))?,
        None => text.to_owned(),
    };
    let mut entries = Vec::new();
    for typed in listed.split([':', '\n', '\u{feff}']).map(str::trim).filter(|typed| !typed.is_empty()) {
        let folder_of_jars = typed.strip_suffix('*').map(|folder| format!("{folder}."));
        match name::folder(folder_of_jars.as_deref().unwrap_or(typed)).canonicalize() {
            Ok(folder) if folder_of_jars.is_some() => {
                entries.extend(layout::paths_in(&folder).into_iter().filter(|it| is_jar(it)));
            }
            Ok(file) if typed == text && file.is_file() && !is_jar(&file) => {
                return Err(format!(
                    "{0} is no jar; for a file that lists the class path, write @{0}",
                    plain::line(typed)
                ));
            }
            Ok(entry) => entries.push(entry),
            // Gradle names folders that it has not created.
            Err(_) if folder_of_jars.is_none() && !is_jar(Path::new(typed)) => {}
            Err(error) => return Err(format!("the class path has {}: {error}", plain::line(typed))),
        }
    }
    Ok(entries)
}

fn is_jar(path: &Path) -> bool {
    path.extension().is_some_and(|it| it.eq_ignore_ascii_case("jar"))
}
