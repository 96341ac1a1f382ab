//! The scenarios of a sweep: those that are named, the shipped ones, and the kept files.

use std::error::Error;
use std::path::Path;

use crate::campaign::{Library, LoadError, Named};
use crate::cli::simulate::core_name;

/// The scenarios that the arguments of a sweep name, and the named folders that have none.
pub(super) fn named(library: &Library, names: &[String]) -> Result<(Vec<Named>, Vec<String>), Box<dyn Error>> {
    let (mut scenarios, mut empty_folders) = (Vec::new(), Vec::new());
    for wanted in names {
        let mut found = library.find(wanted)?;
        if found.is_empty() {
            empty_folders.push(wanted.clone());
        }
        // Scenarios that are named one by one take equal turns.
        if let [single] = &mut found[..] {
            single.scenario.ignore_weight();
        }
        scenarios.extend(not_among(&scenarios, found));
    }
    Ok((scenarios, empty_folders))
}

/// The shipped scenarios of the default sweep with this core. Whole servers have a folder of their own.
pub(super) fn shipped(core: &core_name::Arguments) -> Result<Vec<Named>, Box<dyn Error>> {
    let library = Library::built_in();
    let of_core = core.folder_of_scenarios()?.map(|folder| library.in_folder(folder)).transpose()?.flatten();
    Ok(of_core.map_or_else(|| library.sound(), Ok)?)
}

/// The files in the folder [`KEPT`], if there is one.
pub(super) fn kept() -> Result<Vec<Named>, LoadError> {
    if Path::new(KEPT).is_dir() { Library::new(KEPT).sound() } else { Ok(Vec::new()) }
}

/// The index of a sweep knows scenarios by their paths. A folder and a scenario in it may both be asked for.
pub(super) fn not_among(chosen: &[Named], mut further: Vec<Named>) -> Vec<Named> {
    further.retain(|found| chosen.iter().all(|named| named.path != found.path));
    further
}

/// The folder to which `keep` writes, unless it is given another one.
pub(super) const KEPT: &str = "kept";
