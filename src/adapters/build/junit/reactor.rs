//! Finds the Maven build that a module belongs to. Only a build from its top can resolve modules that were never installed.
//!
//! A POM does not name the aggregator that lists it, and properties and profiles decide about that list. So the result
//! is a list of candidates, and Maven has the last word.
#![expect(clippy::disallowed_methods, reason = "POMs are files")]

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use roxmltree::{Document, Node, ParsingOptions};

use crate::adapters::build::kafka::layout::paths_in;

/// A build that may have the module.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Reactor {
    pub top: PathBuf,
    /// The profiles that must be switched on for it.
    pub profiles: Vec<String>,
}

/// The largest build comes first, and the module alone comes last.
pub(super) fn around(module: &Path) -> Vec<Reactor> {
    let mut chain = vec![Reactor { top: module.to_owned(), profiles: Vec::new() }];
    while let Some(larger) = aggregator(&chain) {
        chain.insert(0, larger);
    }
    // A profile may be active already, and naming a profile switches the default profiles off.
    let mut all = Vec::from_iter(chain.into_iter().flat_map(|it| [Reactor { profiles: Vec::new(), ..it.clone() }, it]));
    all.dedup();
    all
}

/// The XML of the repositories that this folder's POM declares, unless the XML needs properties.
pub(super) fn repositories(folder: &Path) -> String {
    let copy = |project: Node<'_, '_>| {
        let lists = ["repositories", "pluginRepositories"].into_iter().filter_map(|name| child(project, name));
        Some(lists.map(|list| &list.document().input_text()[list.range()]).filter(|it| !it.contains("${")).collect())
    };
    in_pom(folder, copy).unwrap_or_default()
}

/// A POM above or beside the first of the chain that lists that first one.
fn aggregator(chain: &[Reactor]) -> Option<Reactor> {
    let Reactor { top: module, profiles } = &chain[0];
    let owner = |folder: &Path| fs::metadata(folder.join(POM)).map(|it| it.uid()).ok();
    let parent = in_pom(module, |it| folder_at(module, child(child(it, "parent")?, "relativePath")?.text()?));
    let above = module.ancestors().skip(1);
    let beside = above.clone().take(2).flat_map(paths_in).filter(|folder| owner(folder) == owner(module));
    let mut candidates = above.map(Path::to_owned).chain(parent).chain(beside).filter_map(|it| it.canonicalize().ok());
    candidates.find_map(|top| {
        let needed = in_pom(&top, |project| profiles_for(module, project, &top))?;
        chain.iter().all(|it| it.top != top).then(|| Reactor { top, profiles: [profiles.clone(), needed].concat() })
    })
}

/// The profiles with which the POM in `folder` may list the module; `None` if the POM does not list it.
fn profiles_for(module: &Path, project: Node<'_, '_>, folder: &Path) -> Option<Vec<String>> {
    let may_name = |path: &str| match path.contains("${") {
        true => module.starts_with(folder),
        false => folder_at(folder, path).is_some_and(|it| it == module),
    };
    let lists = |owner: &Node<'_, '_>| {
        let lists = ["modules", "subprojects"].into_iter().filter_map(|name| child(*owner, name));
        lists.flat_map(|it| it.children()).filter(Node::is_element).filter_map(|it| it.text()).any(may_name)
    };
    // From this version of the model on, Maven finds the modules in the folder by itself.
    let discovers = project.tag_name().namespace().is_some_and(|it| it.contains("/POM/4.") && !it.contains("4.0.0"));
    if lists(&project) || discovers && module.parent() == Some(folder) {
        return Some(Vec::new());
    }
    Some(vec![child(child(project, "profiles")?.children().find(lists)?, "id")?.text()?.trim().to_owned()])
}

/// The path leads to a folder, or to the POM in that folder.
fn folder_at(base: &Path, path: &str) -> Option<PathBuf> {
    let found = base.join(path.trim().replace('\\', "/")).canonicalize().ok()?;
    if found.is_file() { found.parent().map(Path::to_owned) } else { Some(found) }
}

fn in_pom<Found>(folder: &Path, find: impl FnOnce(Node<'_, '_>) -> Option<Found>) -> Option<Found> {
    // Maven also accepts the entities of HTML, such as `&oslash;`.
    let text = String::from_utf8_lossy(&fs::read(folder.join(POM)).ok()?).replace('&', "&amp;");
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    find(Document::parse_with_options(text.trim_start(), options).ok()?.root_element())
}

fn child<'a, 'text>(parent: Node<'a, 'text>, name: &str) -> Option<Node<'a, 'text>> {
    parent.children().find(|it| it.tag_name().name() == name)
}

pub(super) const POM: &str = "pom.xml";
