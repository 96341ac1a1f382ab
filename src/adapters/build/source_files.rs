//! The source files of the shipped cores and kits, as a build or a copy gets them.

use crate::adapters::shipped::Adapter;
use crate::embedded;

/// Path and text of the files of all cores and kits. A path begins with the name of the core or kit.
pub(in crate::adapters) fn all_sources() -> impl Iterator<Item = (&'static str, &'static str)> {
    embedded::below("src/cores").chain(embedded::below("src/kits"))
}

/// Path and text of the files that a core is built from.
pub(crate) fn sources(folder: &str) -> Vec<(&'static str, &'static str)> {
    let own = all_sources().filter_map(|(path, text)| Some((path.strip_prefix(folder)?.strip_prefix('/')?, text)));
    // Lists of findings change more often than the program.
    let own = own.filter(|(path, _)| !path.ends_with(".json"));
    let own = own.filter(|(path, _)| !path.starts_with("defects/"));
    // `cargo package` leaves out a folder that has a `Cargo.toml`, so that file has another name here.
    let own = own.map(|(path, text)| (path.trim_end_matches(".in"), text));
    // The bundle leaves out hidden folders.
    own.map(|(path, text)| (if path == "cargo-config.toml" { ".cargo/config.toml" } else { path }, text)).collect()
}

/// The files of a copy of the adapter in this folder. With a kit, they lie in the folder `raft` or `server`, beside the kit's folder.
pub(crate) fn files(folder: &str, adapter: Adapter) -> Vec<(String, String)> {
    let kits = if adapter.kit().is_some() { "../" } else { "./" };
    let below = |folder: &str, prefix: String| {
        let copy = move |(path, text): (&str, &str)| (format!("{prefix}{path}"), text.replace("../../kits/", kits));
        sources(folder).into_iter().map(copy)
    };
    let is_protocol = |path: &str| path == "go-kit/go.mod" || path.starts_with("go-kit/protocol/");
    let protocol =
        below("go-kit", "go-kit/".to_owned()).filter(|(path, _)| adapter == Adapter::Go && is_protocol(path));
    let beside = if adapter == Adapter::JvmKit { "server" } else { BESIDE_KIT };
    match adapter.kit() {
        Some(kit) => below(folder, format!("{beside}/")).chain(below(kit, format!("{kit}/"))).collect(),
        None => below(folder, String::new()).chain(protocol).collect(),
    }
}

/// The folder of an adapter that has a kit.
pub(in crate::adapters) const BESIDE_KIT: &str = "raft";

/// The folder of a core's known findings: a file for each version, or one for all.
pub(in crate::adapters) const KNOWN: &str = "known/";
