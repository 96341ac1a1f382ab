//! A patch: a folder of `.java`, `.scala` and `.class` files, whose classes take the place of Kafka's.
#![expect(clippy::disallowed_methods, reason = "a patch is a folder")]

use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::{jar, layout};
use crate::adapters::build::{cache, java, tool};
use crate::adapters::name;
use crate::progress::Task;
use crate::sort::Sort;
use crate::text::plain;

/// The files of a patch.
pub(in crate::adapters) struct Patch {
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
            return Err(format!("the patch {name} {what}; expected a folder of .java, .scala or .class files"));
        }
        let mut files = Vec::new();
        for file in layout::files_below(&folder)? {
            match file.extension().and_then(|extension| extension.to_str()) {
                Some("java" | "scala" | "class") => {
                    files.push((file.clone(), fs::read(&file).map_err(tool::at(&file))?));
                }
                Some("jar") => {
                    let file = plain::line(file.display());
                    return Err(format!("a patch takes sources and .class files; replace {file} by its classes"));
                }
                _ => {}
            }
        }
        match files.is_empty() {
            true => Err(format!("the patch {name} has no source or .class file; `kraftbed core source` fetches one")),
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
        for (file, content) in self.with_extension("class") {
            let class = jar::class_name(content);
            let class = class.ok_or_else(|| format!("{} is no class file", plain::line(file.display())))?;
            tool::write(&classes.join(format!("{class}.class")), content)?;
        }
        // The compilers run in the user's folder, so their errors name files that an editor finds.
        let argument = |(file, _): &(PathBuf, _)| match file.as_os_str().as_bytes().first() {
            Some(b'-' | b'@') => Path::new(".").join(file),
            _ => file.clone(),
        };
        let [java, scala] = ["java", "scala"].map(|it| Vec::from_iter(self.with_extension(it).map(argument)));
        let class_path = [&[classes.to_owned()], libraries].concat();
        let compile = |compiler: &mut Command| {
            let _task = Task::announced(&format!("compiling the patch {}", self.name), tell);
            tool::run(compiler, java::NEEDS, || format!("the patch {} does not compile", self.name))
        };
        if !scala.is_empty() {
            // scalac reads only the declarations of the files in Java, so each language can use the other's changes.
            compile(scalac(&class_path, classes, tell)?.args(&scala).args(&java))?;
        }
        if java.is_empty() { Ok(()) } else { compile(java::javac(class_path, classes).args(&java)) }
    }

    fn with_extension(&self, wanted: &str) -> impl Iterator<Item = &(PathBuf, Vec<u8>)> {
        self.files.iter().filter(move |(file, _)| file.extension().is_some_and(|extension| extension == wanted))
    }
}

/// The compiler for the version of Scala on this class path.
fn scalac(class_path: &[PathBuf], classes: &Path, tell: &dyn Fn(&str)) -> Result<Command, String> {
    let mut names = class_path.iter().filter_map(|entry| entry.file_name()?.to_str());
    let version = names.find_map(|name| name.strip_prefix("scala-library-")?.strip_suffix(".jar"));
    let version = version.ok_or("the patch has a file in Scala, but this Kafka has no jar of scala-library")?;
    let compiler = Request::scalac(version).jars(&cache::root(tell)?, tell)?;
    fs::create_dir_all(classes).map_err(tool::at(classes))?;
    let mut java = Command::new("java");
    java.args(["-XX:TieredStopAtLevel=1", "-Xss8m", "-cp"]).arg(java::class_path(compiler.clone()));
    java.args(["scala.tools.nsc.Main", "-encoding", "UTF-8", "-nowarn", "-d"]).arg(classes);
    // The macros of Kafka's logging need scala-reflect.
    java.arg("-classpath").arg(java::class_path([class_path, &compiler].concat()));
    Ok(java)
}

/// The folder of the classes, and the name of the patch among the libraries of a result.
const CLASSES: &str = "patch";
