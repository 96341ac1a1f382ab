//! Has JaCoCo write its reports, and reads the one in XML.
#![expect(clippy::disallowed_methods, reason = "counters are files")]

use std::fs;
use std::path::{Path, PathBuf};

use roxmltree::{Document, Node, ParsingOptions};

use crate::adapters::build::kafka::instrumented::Instrumented;
use crate::adapters::build::tool;
use crate::adapters::coverage::PAGE;
use crate::adapters::coverage::changes::{self, Reach};
use crate::outcome::coverage::{Coverage, File, Function};
use crate::sort::IntoMap;

/// Also keeps the counters, which JaCoCo can merge with those of other sweeps and of Kafka's own tests.
pub(in crate::adapters) fn report(
    built: &Instrumented,
    counters: &[PathBuf],
    folder: &Path,
) -> Result<Coverage, String> {
    let [joined, xml, page] = [COUNTERS, PROFILE, PAGE].map(|file| folder.join(file));
    let parts = counters.iter().map(|file| fs::read(file).map_err(tool::at(file))).collect::<Result<Vec<_>, _>>()?;
    tool::write(&joined, parts.concat())?;
    let mut jacoco = built.jacoco("report");
    jacoco.arg(&joined).args(["--name", "kraftbed", "--encoding", "UTF-8"]);
    jacoco.arg("--classfiles").arg(&built.classes).arg("--sourcefiles").arg(&built.sources);
    jacoco.arg("--xml").arg(&xml).arg("--html").args(page.parent());
    tool::run(&mut jacoco, "a JDK", || "JaCoCo cannot write its report".to_owned())?;
    let text = fs::read_to_string(&xml).map_err(tool::at(&xml))?;
    let document = Document::parse_with_options(&text, ParsingOptions { allow_dtd: true, ..ParsingOptions::default() });
    let document = document.map_err(|error| format!("{}: {error}", xml.display()))?;
    let mut coverage = Coverage { unit: "line", left_out: built.left_out.clone(), ..Coverage::default() };
    for package in children(document.root_element(), "package") {
        let path = |file: &str| Path::new(attribute(package, "name")).join(file).display().to_string();
        for class in children(package, "class") {
            coverage.never_entered.extend(never_entered(class, &path(attribute(class, "sourcefilename"))));
        }
        for source in children(package, "sourcefile") {
            let (file, (reached, total)) = (path(attribute(source, "name")), lines(source));
            if let Some(patched) = built.patched.get(&file) {
                let counted = children(source, "line").map(|line| (number(line, "nr") as usize, reach(line)));
                coverage.patch.push(changes::of(patched, &counted.into_map()));
            }
            coverage.files.push(File { file, reached, total });
        }
    }
    Ok(coverage)
}

fn never_entered(class: Node<'_, '_>, file: &str) -> Vec<Function> {
    let owner = attribute(class, "name").rsplit('/').next().unwrap_or_default();
    let missed = |method| {
        let ((reached, size), name) = (lines(method), format!("{owner}.{}", attribute(method, "name")));
        (reached == 0).then(|| Function { name, file: file.to_owned(), line: number(method, "line") as usize, size })
    };
    children(class, "method").filter_map(missed).collect()
}

/// A line has the numbers of its covered and missed instructions, and of its missed branches.
fn reach(line: Node<'_, '_>) -> Reach {
    match ["ci", "mi", "mb"].map(|name| number(line, name)) {
        [0, _, _] => Reach::Never,
        [_, 0, 0] => Reach::Fully,
        _ => Reach::Partly,
    }
}

/// The reached lines of a method or file, and all its lines.
fn lines(node: Node<'_, '_>) -> (u64, u64) {
    let counter = children(node, "counter").find(|counter| attribute(*counter, "type") == "LINE");
    counter.map_or((0, 0), |it| (number(it, "covered"), number(it, "covered") + number(it, "missed")))
}

fn children<'a, 'text>(node: Node<'a, 'text>, tag: &'static str) -> impl Iterator<Item = Node<'a, 'text>> {
    node.children().filter(move |child| child.has_tag_name(tag))
}

fn attribute<'a>(node: Node<'a, '_>, name: &str) -> &'a str {
    node.attribute(name).unwrap_or_default()
}

fn number(node: Node<'_, '_>, name: &str) -> u64 {
    attribute(node, name).parse().unwrap_or_default()
}

pub(super) const COUNTERS: &str = "jacoco.exec";

pub(in crate::adapters) const PROFILE: &str = "jacoco.xml";
