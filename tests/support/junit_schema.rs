//! The rules of `junit-10.xsd`, by which the xUnit plugin of Jenkins accepts a report, as far as kraftbed's elements go.

use roxmltree::{Document, Node};

/// Each element with its required attributes, its optional ones, and the elements that it may contain.
const ELEMENTS: [(&str, &str, &str, &str); 9] = [
    ("testsuites", "", "name time tests failures errors", "testsuite"),
    ("testsuite", "name tests failures errors", "time skipped", "properties testcase"),
    ("properties", "", "", "property"),
    ("property", "name value", "", ""),
    ("testcase", "name", "classname time", "failure error skipped system-out"),
    ("failure", "", "type message", ""),
    ("error", "", "type message", ""),
    ("skipped", "", "type message", ""),
    ("system-out", "", "", ""),
];

const WITH_TEXT: [&str; 4] = ["failure", "error", "skipped", "system-out"];

/// Panics at the first rule that the report breaks.
pub fn assert_valid(report: &str) {
    let document = Document::parse(report).expect(report);
    assert!(document.root_element().has_tag_name("testsuites"), "{report}");
    for node in document.descendants().filter(Node::is_element) {
        let name = node.tag_name().name();
        let (_, required, optional, children) = ELEMENTS.iter().find(|it| it.0 == name).expect(name);
        let is_in = |names: &str, name: &str| names.split(' ').any(|it| it == name);
        assert!(required.split_whitespace().all(|it| node.has_attribute(it)), "{name} needs {required}: {report}");
        for attribute in node.attributes().map(|it| it.name()) {
            assert!(is_in(required, attribute) || is_in(optional, attribute), "{attribute} in {name}: {report}");
        }
        for child in node.children() {
            let is_allowed = match child.is_element() {
                true => is_in(children, child.tag_name().name()),
                false => WITH_TEXT.contains(&name) || child.text().is_some_and(|text| text.trim().is_empty()),
            };
            assert!(is_allowed, "{child:?} in {name}: {report}");
        }
        let (seconds, fraction) = node.attribute("time").unwrap_or("0.0").split_once('.').expect("a fraction");
        assert!(seconds.parse::<u64>().is_ok() && fraction.len() <= 3, "the time of {name}: {report}");
    }
}
