//! Builds the two parts of `src/kits/application`: the Maven artifact on which tests depend, and the core that runs the
//! instances of a user's Kafka application.

use std::path::{Path, PathBuf};
use std::process::Command;

use regex_lite::Regex;

use crate::adapters::build::junit::class_path::{self, ClassPath};
use crate::adapters::build::junit::postgres;
use crate::adapters::build::junit::program::{Rewrite, compile};
use crate::adapters::build::jvm_kit::JvmKit;
use crate::adapters::build::kafka::maven::Request;
use crate::adapters::build::kafka::server::Kit;
use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, java, tool};
use crate::progress::Task;

/// The database server that a core has. Spring Boot acts on the mere presence of a driver.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Database {
    None,
    Postgres,
}

/// Writes [`SCRIPT`] into this folder. The class path is that of the application's tests.
pub(crate) fn build_core(
    class_path: &str,
    folder: &Path,
    database: Database,
    tell: &dyn Fn(&str),
) -> Result<(), String> {
    let mut class_path = ClassPath { entries: class_path::of_user(class_path)? };
    class_path
        .jar("kafka-clients")
        .ok_or("the class path has no jar of kafka-clients; expected version 3.0 or later")?;
    let root = cache::root(tell)?;
    let kit = Kit::find(&root, tell)?;
    let mut files = [FOLDER, "kafka-common", "native-libraries"].map(sources).concat();
    if database == Database::Postgres {
        let shim =
            Vec::from_iter(files.iter().filter(|(path, _)| path.starts_with("postgres/") && path.ends_with(".c")));
        postgres::prepare(&Vec::from_iter(shim.iter().map(|(_, text)| *text)), &root, folder, tell)?;
        if class_path.jar("postgresql").is_none() {
            class_path.entries.extend(Request::of_kit("application/postgres").jars(&root, tell)?);
        }
    } else {
        files.retain(|(path, _)| !path.starts_with("postgres/"));
    }
    let adapter = compile(&kit, &files, &class_path, &root, "kraftbed needs kafka-clients 3.0 or later", tell)?;
    let entries = [vec![adapter], class_path.entries.clone()].concat();
    Rewrite { main: MAIN, entries, own: class_path.folders(), packages: "" }.write(&kit, folder, tell)
}

/// The first word of a command, if its other words can start no further code: the properties that the kit gives to its script, and
/// limits of memory.
pub(crate) fn script_of(command: &str) -> Option<&str> {
    let (script, options) = command.split_once(' ')?;
    let harmless = r"^(-Dkraftbed\.(worlds|class|test)=([\w.]|\\.)+|-X(mx|ms|ss)\w+)$";
    let harmless = Regex::new(harmless).expect("invariant: the pattern is valid");
    // That file names the program of the server, so only the script's own file is safe.
    let postgres = format!("-Dkraftbed.postgres={}", Path::new(script).with_file_name(postgres::SETTINGS).display());
    options.split(' ').all(|option| harmless.is_match(option) || option == postgres).then_some(script)
}

/// Builds the artifact if necessary. Returns its version, and the folder of the files.
pub(in crate::adapters) fn build_artifact(kit: &JvmKit, tell: &dyn Fn(&str)) -> Result<(String, PathBuf), String> {
    let mut files = sources(FOLDER);
    files.retain(|(path, _)| !["simulated/", "postgres/"].iter().any(|folder| path.starts_with(folder)));
    let version = format!("1-{}", cache::hash(files.iter().map(|(_, text)| text)));
    let build = |place: &Path| {
        files.iter().try_for_each(|(path, text)| tool::write(&place.join(path), text))?;
        let libraries = java::class_path(Request::of_kit(FOLDER).jars(&kit.cache, tell)?);
        let _task = Task::announced("building the Maven artifact for applications, once", tell);
        let mut shell = Command::new("sh");
        shell.current_dir(place).arg("pack.sh").arg(&kit.jdk).arg(libraries).arg(&version);
        tool::run(&mut shell, "a shell", || "the kit for applications cannot be packed".to_owned())
    };
    let recipe = format!("kraftbed-application-{version}");
    let found = cache::whole_folders(&kit.cache, &recipe).next();
    let folder = found.map_or_else(|| cache::add(&kit.cache, &recipe, build), Ok)?;
    Ok((version, folder.join("artifact")))
}

/// The name of the core's script in its folder.
pub(crate) const SCRIPT: &str = "core";

const FOLDER: &str = "application";

const MAIN: &str = "kraftbed.application.Adapter";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_options_of_the_kit_may_follow_its_script() {
        let has_script =
            |options: &str| script_of(&format!("target/postgres/core {options}")) == Some("target/postgres/core");
        assert!(has_script(
            r"-Dkraftbed.worlds=1 -Dkraftbed.class=shop.A\$B -Dkraftbed.postgres=target/postgres/postgres.txt"
        ));
        assert!(has_script("-Dkraftbed.test=shop.ShopTest.sells -Xmx4g"));
        for options in [
            "-Dkraftbed.class=a;touch b",
            "-Dkraftbed.class=$(b)",
            "-Dkraftbed.class=a\nb",
            "-Dkraftbed.postgres=theirs/postgres.txt",
            "-javaagent:theirs.jar",
        ] {
            assert!(!has_script(options), "{options}");
        }
    }
}
