//! The measurement of one sweep, from the build of its cores to their reports.
//!
//! While a [`Session`] lasts, it provides the commands of cores. Shipped cores are built with counters; a user's command
//! must have them already. Each process writes its counters to a temporary folder of its own when its input ends.
#![expect(clippy::disallowed_types, reason = "all threads start their processes with one setting")]

use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use tempfile::TempDir;

use crate::adapters::build::kafka::adapter;
use crate::adapters::build::kafka::instrumented::Instrumented;
use crate::adapters::build::library::{self, Counters};
use crate::adapters::build::tool;
use crate::adapters::coverage::llvm::Llvm;
use crate::adapters::coverage::selection::Selection;
use crate::adapters::coverage::{PAGE, functions, go, jacoco, llvm};
use crate::adapters::name::{self, CoreName};
use crate::adapters::processes::pool;
use crate::adapters::shipped::Adapter;
use crate::outcome::coverage::Coverage;
use crate::sort::Sort;
use crate::text::plain;

/// Holds for the whole program, until it is dropped.
pub(crate) struct Session(());

struct State {
    asked: Vec<String>,
    cores: Vec<Core>,
    /// A core that starts after the check, such as the release below a patch, is not measured.
    is_checked: bool,
}

struct Core {
    name: String,
    command: String,
    selection: Selection,
    temporary: TempDir,
    /// `None` for a command whose counters have not been seen yet.
    tool: Option<Tool>,
}

enum Tool {
    /// With the folder in which Go finds the sources.
    Go(PathBuf),
    /// With the core's program.
    Llvm(Llvm, PathBuf),
    Jacoco(Instrumented),
}

impl Session {
    /// Applies to the cores that start from here on. `asked` are the values of `--coverage`.
    pub fn begin(asked: Vec<String>) -> Session {
        *state() = Some(State { asked, cores: Vec::new(), is_checked: false });
        Session(())
    }

    /// Ends the started cores and reads their counters, so that an error comes before the runs. Returns the number of cores.
    pub fn check(&self) -> Result<usize, String> {
        drop(pool::lend());
        let mut state = state();
        let State { cores, is_checked, .. } = state.as_mut().expect(LASTS);
        *is_checked = true;
        cores.iter_mut().try_for_each(|core| core.check().map_err(|why| refusal(&core.name, &why)))?;
        Ok(cores.len())
    }

    /// Ends this thread's processes, and writes the files of each core to its folder.
    pub fn report(&self, folders: &[PathBuf]) -> Result<Vec<Coverage>, String> {
        drop(pool::lend());
        let state = state();
        let cores = state.as_ref().expect(LASTS).cores.iter().zip(folders);
        cores.map(|(core, folder)| core.report(folder).map_err(|why| refusal(&core.name, &why))).collect()
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        drop(pool::lend());
        *state() = None;
    }
}

/// The command that runs a core with counters; `None` if the core is not measured.
pub(crate) fn command(core: &str, tell: &dyn Fn(&str)) -> Result<Option<String>, String> {
    let mut state = state();
    let Some(State { asked, cores, is_checked }) = state.as_mut() else { return Ok(None) };
    if !*is_checked && cores.iter().all(|known| known.name != core) {
        cores.push(Core::build(core, asked.clone(), tell).map_err(|why| refusal(core, &why))?);
    }
    Ok(cores.iter().find(|known| known.name == core).map(|known| known.command.clone()))
}

impl Core {
    fn build(core: &str, asked: Vec<String>, tell: &dyn Fn(&str)) -> Result<Core, String> {
        let temporary = TempDir::with_prefix("kraftbed-coverage-").map_err(|error| error.to_string())?;
        let name = CoreName::parse(core);
        let selection = Selection { shipped: name.map(|name| &name.shipped.measured), asked };
        // The shell replaces `$$` by the id of the process.
        let own = format!("{}/$$", plain::word(temporary.path().join(PROCESSES).as_os_str().as_bytes()));
        let (command, tool) = match name.map(|name| (name, name.shipped.adapter)) {
            None => (core.to_owned(), None),
            Some((_, Adapter::Python)) => return Err(format!("it is written in Python.\n{OTHER_LANGUAGES}")),
            Some((name, Adapter::Go | Adapter::GoKit)) => {
                let built = library::build(name, Counters::With, tell)?;
                (built.command, Some(Tool::Go(built.project)))
            }
            Some((name, Adapter::Rust | Adapter::TokioKit)) => {
                let (llvm, built) = (Llvm::find()?, library::build(name, Counters::With, tell)?);
                (built.command, Some(Tool::Llvm(llvm, built.program)))
            }
            Some((name, Adapter::Kafka(_) | Adapter::JvmKit)) => {
                let kafka = name.kafka().expect("invariant: the adapter is Kafka's");
                let (built, command) = Instrumented::build(kafka, &selection, temporary.path(), tell)?;
                let options = Instrumented::options_of_file(&format!("{own}/{}", jacoco::COUNTERS));
                (adapter::with_option(&command, &options), Some(Tool::Jacoco(built)))
            }
        };
        let variables = format!("GOCOVERDIR={own} LLVM_PROFILE_FILE={own}/{}%p", llvm::COUNTERS);
        let command = format!("mkdir -p {own}; export {variables}; {command}");
        Ok(Core { name: core.to_owned(), command, selection, temporary, tool })
    }

    fn check(&mut self) -> Result<(), String> {
        if self.tool.is_none() {
            self.tool = Some(self.tool_of_command()?);
        }
        // Kafka's classes were selected for its build.
        if !matches!(self.tool, Some(Tool::Jacoco(_))) {
            self.report(&self.temporary.path().join("trial"))?;
        }
        let processes = self.temporary.path().join(PROCESSES);
        fs::remove_dir_all(&processes).map_err(tool::at(&processes))
    }

    fn tool_of_command(&self) -> Result<Tool, String> {
        let has = |beginning| !self.counters(beginning).concat().is_empty();
        let mut files = files_in_command(&self.name);
        if has(go::COUNTERS) {
            let beside = files.find(|file| file.with_file_name("go.mod").is_file());
            return Ok(Tool::Go(beside.map_or(PathBuf::from("."), |file| file.with_file_name("."))));
        }
        if !has(llvm::COUNTERS) {
            return Err(format!("it wrote no counters at the end of its input.\n{BUILDS}\n{OTHER_LANGUAGES}"));
        }
        let program = files.find(|file| llvm::has_counters(file));
        Ok(Tool::Llvm(Llvm::find()?, program.ok_or("llvm-cov needs the program; give its path to --core")?))
    }

    fn report(&self, folder: &Path) -> Result<Coverage, String> {
        let tool = self.tool.as_ref().expect("invariant: the check has found the tool");
        let (beginning, profile) = match tool {
            Tool::Go(_) => (go::COUNTERS, go::PROFILE),
            Tool::Llvm(..) => (llvm::COUNTERS, llvm::PROFILE),
            Tool::Jacoco(_) => (jacoco::COUNTERS, jacoco::PROFILE),
        };
        let by_process = self.counters(beginning);
        let (counters, temporary) = (by_process.concat(), self.temporary.path());
        if counters.is_empty() {
            return Err("none of its processes has ended normally, and written counters".to_owned());
        }
        let absolute = std::path::absolute(folder).map_err(tool::at(folder))?;
        let mut coverage = match tool {
            Tool::Go(project) => go::report(project, &counters, temporary, &self.selection, &absolute),
            Tool::Llvm(llvm, program) => llvm.report(program, &counters, temporary, &self.selection, &absolute),
            Tool::Jacoco(built) => jacoco::report(built, &counters, &absolute),
        }?;
        coverage.lost_processes = by_process.iter().filter(|files| files.is_empty()).count();
        Ok(summed(&self.name, coverage, &folder.join(profile)))
    }

    /// For each process, the files whose names begin so. LLVM and JaCoCo create theirs empty, at the start.
    fn counters(&self, beginning: &str) -> Vec<Vec<PathBuf>> {
        let entries = |folder: PathBuf| {
            let mut entries = Vec::from_iter(fs::read_dir(folder).into_iter().flatten().flatten());
            entries.sort_stable_by_key(fs::DirEntry::path);
            entries.into_iter()
        };
        let is_written = |file: &fs::DirEntry| {
            file.file_name().as_bytes().starts_with(beginning.as_bytes())
                && file.metadata().is_ok_and(|it| it.len() > 0)
        };
        let of = |process: fs::DirEntry| entries(process.path()).filter(is_written).map(|file| file.path()).collect();
        entries(self.temporary.path().join(PROCESSES)).map(of).collect()
    }
}

/// A tool's report with its sums, and with the paths of the tool's files.
pub(in crate::adapters) fn summed(core: &str, mut coverage: Coverage, profile: &Path) -> Coverage {
    functions::sort(&mut coverage.never_entered);
    functions::sort(&mut coverage.unreached_branches);
    Coverage {
        core: core.to_owned(),
        reached: coverage.files.iter().map(|file| file.reached).sum(),
        total: coverage.files.iter().map(|file| file.total).sum(),
        profile: profile.display().to_string(),
        page: Some(profile.with_file_name(PAGE)).filter(|page| page.exists()).map(|page| page.display().to_string()),
        ..coverage
    }
}

/// The files that a shell command names, with or without quotation marks.
fn files_in_command(command: &str) -> impl Iterator<Item = PathBuf> {
    command.split(['\'', '"']).chain(command.split_whitespace()).map(name::folder).filter(|file| file.is_file())
}

fn refusal(core: &str, why: &str) -> String {
    format!("--coverage cannot measure {}: {why}", plain::word(name::with_patch(core, None)))
}

fn state() -> MutexGuard<'static, Option<State>> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

static STATE: Mutex<Option<State>> = Mutex::new(None);

/// The files that the tools write to the folder of a core.
pub(crate) const RESULTS: [&str; 5] = [go::PROFILE, llvm::PROFILE, jacoco::PROFILE, jacoco::COUNTERS, PAGE];

/// The folder of [`PAGE`], which the tools fill with further pages.
pub(crate) const PAGES: &str = "html";

/// The folder with a folder for each process.
const PROCESSES: &str = "processes";

const LASTS: &str = "invariant: the state lasts as long as the session";

const BUILDS: &str = r#"Build it with counters:
  Go      go build -cover -o core .
  Go kit  go run kraftbed/kit/build -cover -o core .
  Rust    LLVM_PROFILE_FILE=/dev/null cargo build --release \
            --config "target.'cfg(all())'.rustflags=['-Cinstrument-coverage']"
Without the Go kit, for a Raft in another Go module, replace -cover by -coverpkg=.,MODULE/..."#;

const OTHER_LANGUAGES: &str =
    "Without --coverage, a command can run any language's tool: --core 'coverage run -p toy.py'";
