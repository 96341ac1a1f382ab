//! Finds scenario files: by path, by bare name, or all of a folder. The repository's scenarios are part of the program,
//! so that it works without a checkout.

use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::adapters;
use crate::adapters::runner;
use crate::campaign::main_faults;
use crate::campaign::store::{files, results};
use crate::check;
use crate::digest::Digest;
use crate::embedded;
use crate::os::limited_read;
use crate::os::walk::{self, Links, WalkError};
use crate::scenario::drawn::Plan;
use crate::scenario::{Fault, Scenario, ScenarioError};
use crate::sim::adapter_protocol::CoreError;
use crate::sim::adapter_protocol::faults::without_effect;
use crate::text::encoding;

/// A scenario and the file it came from.
#[derive(Clone, Debug)]
pub struct Named {
    /// The file name without `.json`.
    pub name: String,
    /// The path as a user would type it.
    pub path: String,
    /// The parsed file.
    pub scenario: Scenario,
}

/// The parts of scenarios that their cores cannot play.
#[derive(Debug, Default)]
pub(crate) struct LeftOut {
    /// A sentence for each scenario that is taken out.
    pub scenarios: Vec<String>,
    /// Sentences about the random faults and the observers that the other scenarios lack.
    pub parts: Vec<String>,
    /// The number of these faults.
    pub faults: usize,
}

impl LeftOut {
    /// A sentence for each scenario and each part that is left out.
    pub fn lines(&self) -> impl Iterator<Item = &String> {
        self.scenarios.iter().chain(&self.parts)
    }
}

/// Starts the cores that play these scenarios, so that one which cannot is refused before anything is run. `core` plays the
/// nodes to which a scenario gives none. Scenarios that their cores cannot play are taken out. `tell` is called with a line for
/// each of them, for the random faults that are left out, and for a core that must be built first.
pub fn play(scenarios: &mut Vec<Named>, core: Option<&str>, tell: &dyn Fn(&str)) -> Result<(), CoreError> {
    fit_to_cores(scenarios, core, tell).map(|left_out| left_out.lines().for_each(|line| tell(line)))
}

/// The same, but it returns what is left out. `tell` is called only for steps that can never act, and before a build.
pub(crate) fn fit_to_cores(
    scenarios: &mut Vec<Named>,
    core: Option<&str>,
    tell: &dyn Fn(&str),
) -> Result<LeftOut, CoreError> {
    if let Some(core) = core {
        scenarios.iter_mut().for_each(|named| named.scenario.set_core(core));
    }
    scenarios.iter().flat_map(|named| named.scenario.step_warnings()).for_each(|warning| tell(&warning));
    let cores: BTreeSet<&str> = scenarios.iter().flat_map(|named| named.scenario.cores()).collect();
    cores.into_iter().try_for_each(|core| adapters::open(core, tell))?;
    if let Some(why) = scenarios.iter().find_map(refuse_upgrade) {
        return Err(CoreError::Silent(why));
    }
    let (mut without_observers, mut left_out, mut told) = (0, BTreeSet::new(), LeftOut::default());
    let are_several = scenarios.len() > 1;
    scenarios.retain(|named| {
        if let Some(why) = main_faults::refusal(&named.scenario) {
            told.scenarios.push(format!("{} is left out: {why}", named.path));
            return false;
        }
        if named.scenario.cores().next().is_none() {
            return true;
        }
        let (least, most) = named.scenario.observers();
        let plan = named.scenario.draw_with_all_faults(&named.name);
        if are_several && named.scenario.needs_pre_vote() && runner::lacks_pre_vote(&plan) {
            let why = "it needs pre-votes, and the core does not promise `harmless_isolation`";
            told.scenarios.push(format!("{} is left out: {why}", named.path));
            return false;
        }
        // A core may take a step's fault only if the voters can change, which the seed may decide.
        let seeds = (2..=named.scenario.sample_size(SEEDS_FOR_STEPS)).filter(|_| !plan.steps.is_empty());
        let others = seeds.map(|seed| named.scenario.plan(seed, &named.name));
        let refusal = |plan: Plan| runner::refusal(&Plan { observers: least, ..plan });
        if let Some(why) = std::iter::once(plan.clone()).chain(others).find_map(refusal) {
            told.scenarios.push(format!("{} is left out: {why}", named.path));
            return false;
        }
        let fitted = runner::fit(Plan { observers: most, ..plan.clone() });
        without_observers += u32::from(fitted.observers < most);
        left_out.extend(plan.faults.keys().copied().filter(|kind| !fitted.faults.contains_key(kind)));
        // Datagrams overtake each other even without a fault.
        left_out.extend((plan.datagram && !fitted.datagram).then_some(Fault::Reorder));
        true
    });
    told.faults = left_out.len();
    let (idle, refused): (Vec<_>, Vec<_>) = left_out.into_iter().partition(|&kind| without_effect(kind).is_some());
    for (kinds, why) in [(refused, "the core cannot take them"), (idle, "they cannot affect the core")] {
        let names: Vec<&str> = kinds.into_iter().map(Fault::name).collect();
        if !names.is_empty() {
            told.parts.push(format!("random faults are left out, because {why}: {}", names.join(", ")));
        }
    }
    told.parts.extend(match without_observers {
        0 => None,
        1 => Some("one scenario runs without observers, because the core has none".to_owned()),
        several => Some(format!("{several} scenarios run without observers, because the core has none")),
    });
    Ok(told)
}

/// Why the upgrade of a scenario cannot be played, if it has one.
fn refuse_upgrade(named: &Named) -> Option<String> {
    let to = crate::text::plain::word(named.scenario.upgrade()?);
    match named.scenario.cores().next() {
        Some(_) => runner::refusal_of_upgrade(&named.scenario.plan(1, &named.name)),
        None => {
            Some(format!("an upgrade to {to} needs a core to begin with, and {} names none; use --core", named.path))
        }
    }
}

/// The scenario files below one root: a folder, or those that are part of the program.
#[derive(Clone, Debug)]
pub struct Library {
    root: PathBuf,
    is_built_in: bool,
    /// Whether a name that is not here may be that of a scenario of the program.
    is_extended: bool,
}

/// A scenario file that has not been read.
#[derive(Clone, Debug)]
struct File {
    path: PathBuf,
    /// The content, if the file is part of the program.
    text: Option<&'static str>,
}

/// Why a scenario cannot be loaded.
#[derive(Debug)]
#[non_exhaustive]
pub enum LoadError {
    /// No file or folder has that name.
    Unknown { wanted: String, nearest: Option<String> },
    /// The file cannot be read.
    Io { path: PathBuf, error: io::Error },
    /// The file is neither UTF-8 nor UTF-16.
    NotText { path: PathBuf, at: usize, found: u8 },
    /// The file is not a scenario.
    Scenario(ScenarioError),
}

impl fmt::Display for LoadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LoadError::Unknown { wanted, nearest: Some(nearest) } => {
                write!(f, "no file and no scenario is called \"{wanted}\"; did you mean \"{nearest}\"?")
            }
            LoadError::Unknown { wanted, nearest: None } => {
                write!(f, "no file and no scenario is called \"{wanted}\"; `kraftbed list scenarios` shows them")
            }
            LoadError::Io { path, error } => write!(f, "{}: {error}", path.display()),
            LoadError::NotText { path, at, found } => {
                write!(f, "{}: found byte 0x{found:02x} at {at}, expected JSON in UTF-8", path.display())
            }
            LoadError::Scenario(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for LoadError {}

impl Library {
    /// The library in a folder.
    pub fn new(root: impl Into<PathBuf>) -> Library {
        Library { root: root.into(), is_built_in: false, is_extended: false }
    }

    /// The library that is part of the program. Its paths are those of the repository.
    pub fn built_in() -> Library {
        Library { root: PathBuf::from(FOLDER), is_built_in: true, is_extended: false }
    }

    /// The library of a command: the folder that was asked for, or else the folder `scenarios` if it holds a scenario,
    /// or else the one that is part of the program.
    pub(crate) fn choose(asked: Option<&Path>) -> Library {
        let beside = Library { is_extended: true, ..Library::new(FOLDER) };
        match asked {
            Some(folder) => Library::new(folder),
            None if holds_a_scenario(Path::new(FOLDER)) => beside,
            None => Library::built_in(),
        }
    }

    /// The library of `hunt`. Without the flag, a folder `scenarios` that has no planted bugs does not count: it is the user's.
    pub(crate) fn choose_planted(asked: Option<&Path>) -> Library {
        match asked {
            None if !Path::new(FOLDER).join(PLANTED).is_dir() => Library::built_in(),
            _ => Library::choose(asked),
        }
    }

    /// The scenarios that an argument names: a file, a folder (without its `planted`), or a bare name.
    pub fn find(&self, wanted: &str) -> Result<Vec<Named>, LoadError> {
        let path = Path::new(wanted);
        // Other programs have files and folders that are called like a scenario, too. `./storage` names a place.
        let is_meant = || path.starts_with(".") || is_json(path) || holds_a_scenario(path);
        if !(path.exists() && is_meant())
            && let Some(found) = self.find_inside(path)?
        {
            return Ok(found);
        }
        // The pages and `core check` name scenarios of the program, also to users who have a folder `scenarios` of their own.
        if !path.exists()
            && self.is_extended
            && let Some(found) = Library::built_in().find_inside(path)?
        {
            return Ok(found);
        }
        match () {
            // The result of a run has the scenario with all its draws, beside other files.
            () if path.join(files::VERDICT).is_file() && path.join(files::SCENARIO).is_file() => {
                Ok(vec![File { path: path.join(files::SCENARIO), text: None }.load()?])
            }
            () if path.is_dir() => load_sound(path, &files_below(path)?),
            // It may be a pipe: a shell makes one of `<(command)`.
            () if path.exists() => Ok(vec![File { path: path.to_owned(), text: None }.load()?]),
            () => {
                let nearest = nearest(&without_json(path).to_string_lossy(), &self.files()?);
                Err(LoadError::Unknown { wanted: wanted.to_owned(), nearest })
            }
        }
    }

    /// The scenarios of this library with that name, or below that folder.
    fn find_inside(&self, path: &Path) -> Result<Option<Vec<Named>>, LoadError> {
        let files = self.files()?;
        // `scenarios/clients` and `clients` name the same folder of the library.
        let below = path.strip_prefix(&self.root).unwrap_or(path);
        let folder = self.root.join(below);
        let inside: Vec<File> =
            files.iter().filter(|file| file.path != folder && file.path.starts_with(&folder)).cloned().collect();
        if !inside.is_empty() {
            return load_sound(&folder, &inside).map(Some);
        }
        let stem = without_json(path);
        let is_wanted = |file: &&File| {
            file.path.file_stem() == Some(stem.as_os_str())
                || file.path == folder
                || file.path.with_extension("") == folder
        };
        files.iter().find(is_wanted).map(|file| Ok(vec![file.load()?])).transpose()
    }

    /// Every scenario, planted ones included, by path.
    pub fn all(&self) -> Result<Vec<Named>, LoadError> {
        self.files()?.iter().map(File::load).collect()
    }

    /// Every scenario but the planted ones, the mistakes and those for other cores, by path.
    pub fn sound(&self) -> Result<Vec<Named>, LoadError> {
        load_sound(&self.root, &self.files()?)
    }

    /// The scenarios of this folder, if the library has it.
    pub(crate) fn in_folder(&self, folder: &str) -> Result<Option<Vec<Named>>, LoadError> {
        self.find_inside(Path::new(folder))
    }

    /// Whether these are the scenarios that are part of the program.
    pub(crate) fn is_built_in(&self) -> bool {
        self.is_built_in
    }

    /// Whether this is a project's own folder `scenarios`, and not the one of kraftbed's checkout.
    pub(crate) fn replaces_built_in(&self) -> bool {
        self.is_extended && built_in().any(|(path, _)| !self.root.join(path).exists())
    }

    /// The planted scenarios.
    pub fn planted(&self) -> Result<Vec<Named>, LoadError> {
        let folder = self.root.join(PLANTED);
        self.files()?.iter().filter(|file| file.path.starts_with(&folder)).map(File::load).collect()
    }

    fn files(&self) -> Result<Vec<File>, LoadError> {
        match self.is_built_in {
            true => Ok(built_in().map(|(path, text)| File { path: self.root.join(path), text: Some(text) }).collect()),
            false => files_below(&self.root),
        }
    }
}

impl fmt::Display for Library {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.is_built_in {
            true => f.write_str("the scenarios that are part of kraftbed"),
            false => write!(f, "the scenarios in the folder {}", self.root.display()),
        }
    }
}

impl File {
    fn name(&self) -> String {
        self.path.file_stem().map(|stem| stem.to_string_lossy().into_owned()).unwrap_or_default()
    }

    fn load(&self) -> Result<Named, LoadError> {
        let text = match self.text {
            Some(text) => text.to_owned(),
            // A long run has written all its random choices into the scenario of its result.
            None if results::verdict_beside(&self.path).is_some() => read_at_most(&self.path, u64::MAX)?,
            None => read(&self.path)?,
        };
        let properties = check::all();
        let known: Vec<&str> =
            properties.iter().map(|(name, _)| *name).chain(check::OF_SCENARIOS.map(|(name, _)| name)).collect();
        // Results and printed commands have the path as text.
        let Some(shown) = self.path.to_str().map(str::to_owned) else {
            let why = "found a path that is not UTF-8, expected one that is; rename the file or its folder";
            return Err(LoadError::Io { path: self.path.clone(), error: io::Error::other(why) });
        };
        let scenario = Scenario::parse(&shown, &text, &known).map_err(LoadError::Scenario)?;
        Ok(Named { name: self.name(), path: shown, scenario })
    }
}

/// Whether the scenario has the text of one that is part of the program.
pub(crate) fn is_shipped(scenario: &Scenario) -> bool {
    built_in().any(|(_, text)| Digest::of(text.as_bytes()) == scenario.hash())
}

/// Path and text of the repository's scenarios, sorted by path.
fn built_in() -> impl Iterator<Item = (&'static str, &'static str)> {
    embedded::below(FOLDER).filter(|(path, _)| path.ends_with(".json") && *path != "schema.json")
}

/// The scenarios of a folder, except those in a folder `planted`, `cores` or `mistakes` below it. If the folder itself has
/// such a name, all of them.
fn load_sound(folder: &Path, files: &[File]) -> Result<Vec<Named>, LoadError> {
    let is_special = |file: &&File| {
        let below = file.path.strip_prefix(folder).unwrap_or(&file.path);
        // A user's own folder may be called `servers`, too.
        let is_shipped_apart = [SERVERS, OF_KAFKA, AVAILABILITY].iter().any(|name| below.starts_with(name))
            && built_in().any(|(path, _)| below == Path::new(path));
        is_shipped_apart
            || below.components().any(|part| [PLANTED, CORES, MISTAKES].iter().any(|name| part.as_os_str() == *name))
    };
    files.iter().filter(|file| !is_special(file)).map(File::load).collect()
}

/// Whether a file is a scenario, or a folder contains one. A file that cannot be read counts as a scenario, and so does one with
/// mistakes in its syntax: the error that names it comes when it is loaded.
fn holds_a_scenario(path: &Path) -> bool {
    match path.is_dir() {
        true => files_below(path).map_or(true, |files| files.iter().any(|file| is_scenario(&file.path))),
        false => path.is_file() && is_scenario(path),
    }
}

fn is_scenario(path: &Path) -> bool {
    let bytes = match limited_read::read(path, FILE_MEBIBYTES_MAX) {
        Ok(bytes) => bytes,
        // Such a file is more likely the data of another program.
        Err(error) => return error.kind() != io::ErrorKind::FileTooLarge,
    };
    // A scenario in garbled UTF-16 must get its error, and not be left out in silence.
    let without_zeros = |_| bytes.iter().copied().filter(|byte| *byte != 0).collect();
    let text = encoding::decode(&bytes).unwrap_or_else(without_zeros);
    match serde_json::from_slice::<Value>(&text) {
        Ok(value) => value.get(ABOUT).is_some(),
        Err(_) => String::from_utf8_lossy(&text).contains(&format!("\"{ABOUT}\"")),
    }
}

fn is_json(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"))
}

fn without_json(path: &Path) -> PathBuf {
    if is_json(path) { path.with_extension("") } else { path.to_owned() }
}

/// The text of a file, whatever encoding it was saved in.
pub fn read(path: &Path) -> Result<String, LoadError> {
    read_at_most(path, FILE_MEBIBYTES_MAX)
}

fn read_at_most(path: &Path, mebibytes_max: u64) -> Result<String, LoadError> {
    let fail = |error| LoadError::Io { path: path.to_owned(), error };
    let bytes = limited_read::read(path, mebibytes_max).map_err(fail)?;
    let text = encoding::decode(&bytes).map_err(|garbled| {
        fail(io::Error::new(io::ErrorKind::InvalidData, format!("line {}: {garbled}", garbled.line())))
    })?;
    String::from_utf8(text.into_owned()).map_err(|error| LoadError::NotText {
        path: path.to_owned(),
        at: error.utf8_error().valid_up_to(),
        found: error.as_bytes()[error.utf8_error().valid_up_to()],
    })
}

/// Every `*.json` below a folder except `schema.json`; sorted, because directory listings are not. Links to folders are
/// not followed, because they may form a cycle.
fn files_below(folder: &Path) -> Result<Vec<File>, LoadError> {
    let is_wanted = |path: &Path| !(path.file_name().is_some_and(is_passed_over) && path.is_dir());
    let mut paths = walk::files_below(folder, Links::Kept, &is_wanted)
        .map_err(|WalkError { path, error }| LoadError::Io { path, error })?;
    paths.retain(|path| is_json(path) && !path.ends_with("schema.json") && path.is_file());
    Ok(paths.into_iter().map(|path| File { path, text: None }).collect())
}

/// Whether a folder with this name has no scenarios to run. Results hold those of runs that were made. A volume has a folder
/// `lost+found` that only root may read. Kubernetes keeps the files of a ConfigMap in a hidden folder, and links to them beside it.
fn is_passed_over(folder: &OsStr) -> bool {
    folder == "sim-results" || folder == "lost+found" || folder.as_encoded_bytes().starts_with(b".")
}

fn nearest(wanted: &str, files: &[File]) -> Option<String> {
    let names: Vec<String> = files.iter().map(File::name).collect();
    let known: Vec<&str> = names.iter().map(String::as_str).collect();
    crate::scenario::nearest(wanted, &known).map(str::to_owned)
}

/// The largest scenario or list of findings. Reading takes up to a hundred times this memory.
const FILE_MEBIBYTES_MAX: u64 = 8;

/// The key that every scenario has, and files of other programs rarely.
const ABOUT: &str = "about";

/// The folder of planted scenarios.
const PLANTED: &str = "planted";

/// The folder of scenarios that show findings of other cores.
const CORES: &str = "cores";

/// The folder of the default scenarios for whole servers.
pub(crate) const SERVERS: &str = "servers";

/// The folder of the default scenarios for whole Kafka.
pub(crate) const OF_KAFKA: &str = "brokers";

/// The folder of scenarios in which an operator makes a mistake.
const MISTAKES: &str = "mistakes";

/// The folder of scenarios that measure outages.
const AVAILABILITY: &str = "availability";

/// The folder of scenarios in a repository.
const FOLDER: &str = "scenarios";

/// The seeds with which a core must be able to play the steps of a scenario.
const SEEDS_FOR_STEPS: u64 = 16;
