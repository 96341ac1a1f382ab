//! Has JaCoCo write its reports, and reads the one in XML.
#![expect(clippy::disallowed_methods, reason = "counters are files")]

use std::fs;
use std::path::{Path, PathBuf};

use roxmltree::{Document, Node, ParsingOptions};

use crate::adapters::build::kafka::instrumented::Instrumented;
use crate::adapters::build::tool;
use crate::adapters::coverage::PAGE;
use crate::adapters::coverage::changes::{self, Reach};
use crate::adapters::coverage::functions::{Counted, Piece};
use crate::outcome::coverage::{Coverage, File};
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
        for source in children(package, "sourcefile") {
            let (file, (reached, total)) = (path(attribute(source, "name")), lines(source));
            add_gaps(&mut coverage, source, &file);
            if let Some(patched) = built.patched.get(&file) {
                let counted = children(source, "line").map(|line| (number(line, "nr") as usize, reach(line)));
                coverage.patch.push(changes::of(patched, &counted.into_map()));
            }
            coverage.files.push(File { file, reached, total });
        }
    }
    Ok(coverage)
}

/// JaCoCo gives a method its first line and the number of its lines. So a line counts for the last method that has begun
/// and still lacks lines: a lambda interrupts the method around it.
fn add_gaps(coverage: &mut Coverage, source: Node<'_, '_>, file: &str) {
    let classes = source.parent().into_iter().flat_map(|package| children(package, "class"));
    let mut methods = Vec::new();
    for class in classes.filter(|class| attribute(*class, "sourcefilename") == attribute(source, "name")) {
        let owner = attribute(class, "name").rsplit('/').next().unwrap_or_default();
        for method in children(class, "method") {
            let (name, (reached, size)) = (format!("{owner}.{}", attribute(method, "name")), lines(method));
            let function = Counted::new(&name, (file, number(method, "line") as usize));
            coverage.never_entered.extend((reached == 0).then(|| function.gap(function.line, size)));
            methods.push((function, size as usize, reached > 0));
        }
    }
    for node in children(source, "line") {
        let piece = Piece { line: number(node, "nr") as usize, size: 1, is_reached: number(node, "ci") > 0 };
        let open = methods.iter_mut().filter(|(it, size, _)| it.line <= piece.line && it.pieces.len() < *size);
        if let Some((function, ..)) = open.max_by_key(|(function, ..)| function.line) {
            function.pieces.push(piece);
        }
    }
    let entered = methods.iter().filter(|(.., is_entered)| *is_entered);
    coverage.unreached_branches.extend(entered.flat_map(|(function, ..)| function.unreached_branches()));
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::outcome::coverage::Function;

    #[test]
    fn the_lines_after_a_lambda_count_for_the_method_around_it() {
        let method = |name, line, [covered, missed]: [u32; 2]| {
            let counter = format!(r#"<counter type="LINE" covered="{covered}" missed="{missed}"/>"#);
            format!(r#"<method name="{name}" line="{line}">{counter}</method>"#)
        };
        let methods =
            [method("poll", 1, [2, 2]), method("close", 7, [0, 1]), method("lambda$poll$0", 2, [0, 2])].concat();
        let lines =
            (1..).zip([1, 0, 0, 1, 0, 0, 0]).map(|(line, count)| format!(r#"<line nr="{line}" ci="{count}"/>"#));
        let text = format!(
            r#"<package><class name="a/B" sourcefilename="B.java">{methods}</class>
               <sourcefile name="B.java">{}</sourcefile></package>"#,
            String::from_iter(lines)
        );
        let (document, mut coverage) = (Document::parse(&text).expect("XML"), Coverage::default());
        children(document.root_element(), "sourcefile").for_each(|source| add_gaps(&mut coverage, source, "a/B.java"));
        let rows =
            |gaps: &[Function]| Vec::from_iter(gaps.iter().map(|it| format!("{} {} {}", it.name, it.line, it.size)));
        assert_eq!(rows(&coverage.unreached_branches), ["B.poll 5 2"]);
        assert_eq!(rows(&coverage.never_entered), ["B.close 7 1", "B.lambda$poll$0 2 2"]);
    }
}
