//! Runs the golden scripts.

use std::path::{Path, PathBuf};

/// Runs all scripts of this folder in `tests/golden`, each with a new runner.
pub fn run_scripts<Runner: goldenscript::Runner>(folder: &str, runner: impl Fn() -> Runner) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(folder);
    let entries = folder.read_dir().expect("the folder can be listed");
    let mut scripts: Vec<PathBuf> = entries.map(|entry| entry.expect("an entry").path()).collect();
    scripts.sort();
    assert!(!scripts.is_empty(), "{} is empty", folder.display());
    let error_of = |script: &PathBuf| {
        let error = goldenscript::run(&mut runner(), script).err()?;
        Some(format!("{}: {error}", script.display()))
    };
    let errors = Vec::from_iter(scripts.iter().filter_map(error_of));
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}
