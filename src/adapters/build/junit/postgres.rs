//! Prepares the installed PostgreSQL for the application kit: finds its programs, compiles the shim, and caches an empty cluster.
//!
//! The kit's `Installation.java` reads the result from the file [`SETTINGS`] in the folder of the core.
#![expect(clippy::disallowed_methods, reason = "an installation consists of files")]

use std::fs;
use std::os::unix::fs::chown;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use rustix::process::geteuid;
use tempfile::TempDir;

use crate::adapters::build::kafka::layout;
use crate::adapters::build::{cache, tool};
use crate::progress::Task;
use crate::text::plain;

/// Writes [`SETTINGS`] into the folder of a core. `shim` has the sources of the library that the server preloads.
pub(super) fn prepare(shim: &[&str], root: &Path, folder: &Path, tell: &dyn Fn(&str)) -> Result<(), String> {
    let programs = find_programs()?;
    let server = programs.join("postgres");
    let failure = || format!("{} does not tell its version", server.display());
    let version = tool::output(Command::new(&server).arg("--version"), PACKAGE, failure)?;
    let binary = cache::sha256(&fs::read(&server).map_err(tool::at(&server))?);
    let recipe = format!("postgres-{}", cache::hash([&shim.concat(), &binary, &format!("{INITDB} {CREATE_UNNAMED}")]));
    let build = |place: &Path| {
        let _task = Task::announced("preparing PostgreSQL for the simulator, once", tell);
        compile_shim(shim, place)?;
        create_cluster(&programs, &place.join("cluster"))
    };
    let found = cache::whole_folders(root, &recipe).next();
    let prepared = found.map_or_else(|| cache::add(root, &recipe, build), Ok)?;
    let name = version.trim().replace("postgres (PostgreSQL)", "PostgreSQL");
    let lines = format!("{name}, build {binary:.8}\n{}\n{}\n", server.display(), prepared.display());
    // A running sweep of another test may be reading the file.
    let file = folder.join(SETTINGS);
    if fs::read_to_string(&file).is_ok_and(|present| present == lines) { Ok(()) } else { tool::write(&file, lines) }
}

/// The folder that the user names, or else the newest release in the usual places.
fn find_programs() -> Result<PathBuf, String> {
    let has_server =
        |folder: &PathBuf| ["postgres", "initdb", "psql"].iter().all(|program| folder.join(program).is_file());
    if let Some(named) = std::env::var_os(VARIABLE).filter(|named| !named.is_empty()).map(PathBuf::from) {
        let wrong = || {
            let found = plain::line(named.display());
            format!("{VARIABLE}: found {found}; expected a folder with postgres, initdb and psql, from {PACKAGE}")
        };
        let folder = [named.clone(), named.join("bin")].into_iter().find(has_server).ok_or_else(wrong)?;
        return folder.canonicalize().map_err(tool::at(&folder));
    }
    let on_path = Vec::from_iter(std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()));
    let of_red_hat = layout::paths_in(Path::new("/usr"));
    let of_red_hat = of_red_hat.into_iter().filter(|folder| layout::file_name(folder).starts_with("pgsql-"));
    let releases = layout::paths_in(Path::new("/usr/lib/postgresql")).into_iter().chain(of_red_hat);
    let newest = releases.filter(|release| has_server(&release.join("bin"))).max_by_key(|release| major_of(release));
    let found = on_path.into_iter().find(has_server).or(newest.map(|release| release.join("bin")));
    let missing =
        || format!("bed.postgres needs {PACKAGE}; install it, or set {VARIABLE} to the folder of its programs");
    found.ok_or_else(missing).and_then(|folder| folder.canonicalize().map_err(tool::at(&folder)))
}

/// The number in a name such as `15` or `pgsql-16`.
fn major_of(release: &Path) -> u32 {
    let name = layout::file_name(release).trim_start_matches("pgsql-");
    name.split('.').next().and_then(|major| major.parse().ok()).unwrap_or_default()
}

fn compile_shim(sources: &[&str], place: &Path) -> Result<(), String> {
    let mut compiler = Command::new("cc");
    compiler.current_dir(place).args(["-O2", "-shared", "-fPIC", "-o", "shim.so"]);
    for (number, source) in sources.iter().enumerate() {
        let file = format!("shim{number}.c");
        tool::write(&place.join(&file), source)?;
        compiler.arg(file);
    }
    compiler.arg("-ldl");
    let failure = || format!("the shim for PostgreSQL cannot be compiled; it needs {COMPILER}");
    tool::run(&mut compiler, COMPILER, failure)
}

/// PostgreSQL refuses to run as root, and another user cannot enter root's cache. So the cluster is made elsewhere, and copied.
fn create_cluster(programs: &Path, cluster: &Path) -> Result<(), String> {
    let temporary = TempDir::with_prefix_in("kraftbed-initdb-", "/tmp").map_err(tool::at(Path::new("/tmp")))?;
    let user = geteuid().is_root().then_some(NOBODY);
    let shared = |error| format!("PostgreSQL cannot run as root, and the user {NOBODY} cannot take its place: {error}");
    chown(temporary.path(), user, user).map_err(shared)?;
    let mut shell = Command::new("sh");
    shell.current_dir(temporary.path()).env_clear().env("PATH", "/usr/bin:/bin");
    if let Some(user) = user {
        shell.uid(user).gid(user);
    }
    let script = format!(
        r#""$0/initdb" {INITDB} --locale=C.UTF-8 data || "$0/initdb" {INITDB} --locale=C data &&
        echo "$1" | "$0/postgres" --single -F -D data postgres"#
    );
    shell.args(["-c", &script]).arg(programs).arg(CREATE_UNNAMED);
    tool::run(&mut shell, "a shell", || format!("initdb of {} cannot create a cluster", programs.display()))?;
    let mut copy = Command::new("cp");
    copy.arg("-R").arg(temporary.path().join("data")).arg(cluster);
    tool::run(&mut copy, "coreutils", || "the new cluster cannot be copied".to_owned())
}

/// It has three lines: the server's build in words, its program, and the folder with the shim and the cluster.
pub(super) const SETTINGS: &str = "postgres.txt";

const VARIABLE: &str = "KRAFTBED_POSTGRES";
const PACKAGE: &str = "PostgreSQL's server (the package postgresql on Debian and Ubuntu, postgresql-server on Fedora)";
const COMPILER: &str = "a C compiler (the package build-essential on Debian and Ubuntu, gcc on Fedora)";

/// Each run copies the cluster, so it has small segments.
const INITDB: &str = "--no-sync --auth=trust --username=postgres --encoding=UTF8 --wal-segsize=1";
/// The kit's `Template.java` gives this database the name of a test's.
const CREATE_UNNAMED: &str = "create database kraftbed";

/// The shim changes to the same user.
const NOBODY: u32 = 65534;
