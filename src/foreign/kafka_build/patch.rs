//! A patch: a folder of `.java` and `.class` files, whose classes take the place of Kafka's.
#![expect(clippy::disallowed_methods, reason = "a patch is a folder")]

use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::foreign::kafka_build::{adapter, jar, layout};
use crate::foreign::{cache, name, tool};
use crate::plain;
use crate::sort::Sort;

/// The files of a patch.
pub(super) struct Patch {
    /// The folder, for messages.
    name: String,
    /// Path and content, sorted by path.
    pub files: Vec<(PathBuf, Vec<u8>)>,
}

impl Patch {
    /// Reads the files in this folder and below it. The folders need not be those of the packages.
    pub fn read(typed: &str) -> Result<Patch, String> {
        let (folder, name) = (name::folder(typed), plain::line(typed));
        if !folder.is_dir() {
            let what = if folder.exists() { "is a file" } else { "does not exist" };
            return Err(format!("the patch {name} {what}; expected a folder of .java or .class files"));
        }
        let mut files = Vec::new();
        for file in layout::files_below(&folder)? {
            match file.extension().and_then(|extension| extension.to_str()) {
                Some("java" | "class") => files.push((file.clone(), fs::read(&file).map_err(tool::at(&file))?)),
                Some("scala" | "jar") => {
                    let file = plain::line(file.display());
                    return Err(format!("a patch takes .java and .class files; replace {file} by its classes"));
                }
                _ => {}
            }
        }
        match files.is_empty() {
            true => Err(format!("the patch {name} has no .java or .class file; `kraftbed core source` fetches one")),
            false => Ok(Patch { name, files }),
        }
    }

    /// The entry of the class path, which is compiled against these libraries if necessary.
    pub fn find_or_build(&self, libraries: &[PathBuf], root: &Path, tell: &dyn Fn(&str)) -> Result<PathBuf, String> {
        // The hash in results is that of the sources, so it is the same with every compiler and in every folder.
        let mut contents: Vec<&[u8]> = self.files.iter().map(|(_, content)| content.as_slice()).collect();
        contents.sort_stable();
        let hash = cache::sha256(&contents.concat());
        let paths = libraries.iter().map(|library| library.as_os_str().as_bytes());
        let recipe = format!("patch-{}", cache::hash(paths.chain([hash.as_bytes()])));
        if let Some(folder) = cache::whole_folders(root, &recipe).next() {
            return Ok(folder.join(CLASSES));
        }
        let folder = cache::add(root, &recipe, |place| {
            tool::write(&place.join(format!("{CLASSES}.sha256")), &hash)?;
            self.build(libraries, &place.join(CLASSES), tell)
        })?;
        Ok(folder.join(CLASSES))
    }

    fn build(&self, libraries: &[PathBuf], classes: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
        let (sources, compiled): (Vec<_>, Vec<_>) =
            self.files.iter().partition(|(file, _)| file.extension().is_some_and(|extension| extension == "java"));
        for (file, content) in compiled {
            let class = jar::class_name(content);
            let class = class.ok_or_else(|| format!("{} is no class file", plain::line(file.display())))?;
            tool::write(&classes.join(format!("{class}.class")), content)?;
        }
        if sources.is_empty() {
            return Ok(());
        }
        tell(&format!("compiling the patch {}", self.name));
        let mut javac = adapter::javac([classes.to_owned()].into_iter().chain(libraries.iter().cloned()), classes);
        // javac runs in the user's folder, so its errors name files that an editor finds.
        javac.args(sources.iter().map(|(file, _)| match file.as_os_str().as_bytes().first() {
            Some(b'-' | b'@') => Path::new(".").join(file),
            _ => file.clone(),
        }));
        tool::run(&mut javac, adapter::NEEDS, || format!("the patch {} does not compile", self.name))
    }
}

/// The folder of the classes, and the name of the patch among the libraries of a result.
const CLASSES: &str = "patch";
