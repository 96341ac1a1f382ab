//! Writes JUnit's XML, for the sweeps of scenarios and of Java tests.
//!
//! Texts of a run may have any character; XML may not. Characters that XML 1.0 cannot spell are shown as U+FFFD.
//!
//! The report keeps `junit-10.xsd`, the schema of Jenkins' xUnit plugin. That schema allows `properties` only in a suite, so those
//! of a case are the lines `name=value` of its `system-out`.

use std::fmt::Write;

use crate::text::plain;

/// The element `testsuite`. Its name is also the `classname` of its cases.
pub(crate) struct TestSuite {
    pub name: String,
    pub properties: Vec<(&'static str, String)>,
    pub cases: Vec<TestCase>,
}

/// The element `testcase`.
pub(crate) struct TestCase {
    pub name: String,
    pub wall_ms: u64,
    pub properties: Vec<(&'static str, String)>,
    pub ending: Ending,
}

/// The result of a case.
pub(crate) enum Ending {
    Passed,
    /// With the reason.
    Skipped(String),
    Failure(Cause),
    /// The case is undecided.
    Error(Cause),
}

/// The attributes `type` and `message` of a failure or an error, and its text.
pub(crate) struct Cause {
    pub kind: String,
    pub message: String,
    pub text: String,
}

impl Ending {
    /// For a failure that the baseline has too.
    pub fn of_old(failure: &str) -> Ending {
        Ending::Skipped(format!("the baseline has this failure too: {failure}"))
    }
}

/// The text with which every document begins.
const BEGINNING: &str = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"kraftbed\"";

/// The document of a command that has no result. Build servers would show an empty one as passed.
pub(crate) fn unfinished() -> String {
    let counts = r#"tests="1" failures="0" errors="1" time="0.000""#;
    format!(
        r#"{BEGINNING} {counts}>
  <testsuite name="kraftbed" {counts}>
    <testcase name="finishes" classname="kraftbed" time="0.000">
      <error type="unfinished" message="kraftbed was stopped before it had a result; its log has any failures"/>
    </testcase>
  </testsuite>
</testsuites>
"#
    )
}

/// The whole file.
pub(crate) fn document(suites: &[TestSuite]) -> String {
    let mut out = format!("{BEGINNING} {}>\n", counts(suites.iter().flat_map(|suite| &suite.cases)));
    for suite in suites {
        let (name, counts) = (escaped(&suite.name), counts(suite.cases.iter()));
        let skipped = suite.cases.iter().filter(|case| matches!(case.ending, Ending::Skipped(_))).count();
        let skipped = if skipped > 0 { format!(" skipped=\"{skipped}\"") } else { String::new() };
        writeln!(out, "  <testsuite name=\"{name}\" {counts}{skipped}>").expect(WRITES);
        write_properties(&mut out, &suite.properties);
        for case in &suite.cases {
            write_case(&mut out, &name, case);
        }
        out.push_str("  </testsuite>\n");
    }
    out.push_str("</testsuites>\n");
    out
}

fn write_case(out: &mut String, suite: &str, case: &TestCase) {
    let (name, time) = (escaped(&case.name), seconds(case.wall_ms));
    writeln!(out, "    <testcase name=\"{name}\" classname=\"{suite}\" time=\"{time}\">").expect(WRITES);
    match &case.ending {
        Ending::Passed => {}
        Ending::Skipped(why) => writeln!(out, "      <skipped message=\"{}\"/>", escaped(why)).expect(WRITES),
        Ending::Failure(cause) => write_cause(out, "failure", cause),
        Ending::Error(cause) => write_cause(out, "error", cause),
    }
    if !case.properties.is_empty() {
        let lines = case.properties.iter().map(|(name, value)| format!("{name}={}\n", escaped(&plain::line(value))));
        writeln!(out, "      <system-out>{}</system-out>", String::from_iter(lines)).expect(WRITES);
    }
    out.push_str("    </testcase>\n");
}

fn write_cause(out: &mut String, element: &str, cause: &Cause) {
    let (kind, message) = (escaped(&cause.kind), escaped(&cause.message));
    let text = cause.text.split('\n').map(escaped).collect::<Vec<_>>().join("\n");
    writeln!(out, "      <{element} type=\"{kind}\" message=\"{message}\">{text}</{element}>").expect(WRITES);
}

fn write_properties(out: &mut String, properties: &[(&'static str, String)]) {
    if properties.is_empty() {
        return;
    }
    out.push_str("    <properties>\n");
    for (name, value) in properties {
        writeln!(out, "      <property name=\"{name}\" value=\"{}\"/>", escaped(value)).expect(WRITES);
    }
    out.push_str("    </properties>\n");
}

fn counts<'a>(cases: impl Iterator<Item = &'a TestCase>) -> String {
    let (mut tests, mut failures, mut errors, mut wall_ms) = (0, 0, 0, 0);
    for case in cases {
        tests += 1;
        wall_ms = case.wall_ms.saturating_add(wall_ms);
        match &case.ending {
            Ending::Error(_) => errors += 1,
            Ending::Failure(_) => failures += 1,
            Ending::Passed | Ending::Skipped(_) => {}
        }
    }
    let time = seconds(wall_ms);
    format!("tests=\"{tests}\" failures=\"{failures}\" errors=\"{errors}\" time=\"{time}\"")
}

/// The value of the attribute `time`.
fn seconds(ms: u64) -> String {
    format!("{}.{:03}", ms / 1000, ms % 1000)
}

/// Text as XML 1.0, fit for an attribute as well as for an element.
fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // As they are, an attribute would make blanks of them.
            '\n' => out.push_str("&#10;"),
            '\t' => out.push_str("&#9;"),
            '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            c if c.is_control() => out.push('\u{fffd}'),
            c => out.push(c),
        }
    }
    out
}

const WRITES: &str = "invariant: writing to a string succeeds";
