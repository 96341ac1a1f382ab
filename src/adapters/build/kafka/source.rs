//! Fetches the source of one of Kafka's classes, as the beginning of a patch.
#![expect(clippy::disallowed_methods, reason = "jars and patches are files")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::adapters::build::kafka::jar;
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::{cache, tool};
use crate::adapters::name::KafkaPart;
use crate::scenario::nearest;
use crate::text::plain;

/// Writes the source of a class into a folder, and returns the file. The class is named with or without its package.
/// A file that is there already is not replaced.
pub(crate) fn fetch(
    part: KafkaPart,
    version: &str,
    class: &str,
    folder: &Path,
    tell: &dyn Fn(&str),
) -> Result<PathBuf, String> {
    let binaries = Request::kafka(part, version);
    let wanted = class.trim_end_matches(".java").trim_end_matches(".scala").replace('.', "/");
    let (module, path) = find(&classes(&binaries.jars(&cache::root(tell)?, tell)?, version)?, &wanted, version)?;
    let source = jar::source_path(&path, &read(&binaries, &format!("{path}.class"), tell)?.unwrap_or_default());
    let file = folder.join(Path::new(&source).file_name().unwrap_or_default());
    if file.exists() {
        return Err(format!("{} is there already; remove it to get Kafka's again", plain::line(file.display())));
    }
    let lacks = || format!("{module} {version} has no {source}");
    tool::write(&file, read(&Request::sources(&module, version), &source, tell)?.ok_or_else(lacks)?).map(|()| file)
}

/// The file at this path in the requested jars; `None` if they lack it.
pub(super) fn read(request: &Request, path: &str, tell: &dyn Fn(&str)) -> Result<Option<Vec<u8>>, String> {
    for file in request.jars(&cache::root(tell)?, tell)? {
        let bytes = fs::read(&file).map_err(tool::at(&file))?;
        if let Some(entry) = jar::entries(&bytes).iter().flatten().find(|entry| entry.path == path) {
            return Ok(entry.content());
        }
    }
    Ok(None)
}

/// The top-level classes of Kafka's own jars: each one's module, and its path without `.class`.
fn classes(jars: &[PathBuf], version: &str) -> Result<Vec<(String, String)>, String> {
    let mut classes = Vec::new();
    for file in jars {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let module = name.strip_suffix(&format!("-{version}.jar")).filter(|module| module.starts_with("kafka"));
        let Some(module) = module else { continue };
        let bytes = fs::read(file).map_err(tool::at(file))?;
        let paths = jar::entries(&bytes).into_iter().flatten().filter_map(|entry| entry.path.strip_suffix(".class"));
        classes.extend(paths.filter(|path| !path.contains('$')).map(|path| (module.to_owned(), path.to_owned())));
    }
    Ok(classes)
}

fn find(classes: &[(String, String)], wanted: &str, version: &str) -> Result<(String, String), String> {
    let end = format!("/{wanted}");
    let found: Vec<_> = classes.iter().filter(|(_, path)| path == wanted || path.ends_with(&end)).collect();
    let name = plain::line(wanted.replace('/', "."));
    match found[..] {
        [one] => Ok(one.clone()),
        [] => {
            let names: Vec<&str> = classes.iter().filter_map(|(_, path)| path.rsplit('/').next()).collect();
            let near = nearest(wanted.rsplit('/').next().unwrap_or(wanted), &names);
            let hint = near.map_or(String::new(), |near| format!("; did you mean {near}?"));
            Err(format!("Kafka {version} has no class {name}{hint}"))
        }
        _ => {
            let names: Vec<String> = found.iter().map(|(_, path)| path.replace('/', ".")).collect();
            Err(format!("Kafka {version} has several classes {name}; name one of {}", names.join(", ")))
        }
    }
}
