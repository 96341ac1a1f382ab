//! The results of a sweep with several values: the findings of each value, one table, one page and one JUnit report.

use std::path::{Path, PathBuf};

use crate::campaign::library::LeftOut;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::{index, outputs};
use crate::campaign::verdict::JudgedSweep;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, complain_lines, remark, say, say_folded, say_lines};
use crate::cli::simulate::sweep::{self, Arguments, lines};
use crate::cli::simulate::sweep_summary::Summary;
use crate::cli::simulate::{headlines, show};
use crate::outcome::Exit;
use crate::report::comparison::compared::Compared;
use crate::report::comparison::side::{ChosenValues, Side};
use crate::report::comparison::text::{self, Rows};
use crate::report::comparison::{json, page};
use crate::report::junit::{self, Suite};
use crate::report::schema;
use crate::report::schema::values::{ValueLine, ValuesOutput};
use crate::scenario::combinations::Combination;

/// The sweep of one combination.
pub(super) struct SweptValue {
    combination: Combination,
    folder: PathBuf,
    /// The sweep's own output, with `--output-format json`.
    json: Option<serde_json::Value>,
    /// The result and the exit code; `None` if a signal came before the sweep.
    pub ending: Option<(JudgedSweep, Exit)>,
}

impl SweptValue {
    /// A sweep that has not begun.
    pub fn new(combination: Combination, folder: PathBuf) -> SweptValue {
        SweptValue { combination, folder, json: None, ending: None }
    }

    /// Prints the findings of the sweep, or keeps its JSON for the end of the command.
    pub fn note(&mut self, arguments: &Arguments, summary: &Summary<'_>, left_out: &LeftOut) -> Result<(), Unwritten> {
        let index = &summary.judged.index;
        lines::misfit(index).into_iter().for_each(complain_lines);
        if arguments.output == "json" {
            lines::complain_beside_json(arguments, summary);
            self.json = serde_json::from_str(&summary.json()).ok();
            return Ok(());
        }
        say_folded(format_args!("{}: {}", self.combination.words(), summary.totals()))?;
        summary.say_findings()?;
        lines::notes(arguments, summary.options, index).into_iter().try_for_each(say_folded)?;
        index.unchecked_words(summary.judged.exit).map_or(Ok(()), say_folded)?;
        lines::counts(summary, left_out).map_or(Ok(()), say)
    }

    /// The stored result as a side of the comparison; `None` if the sweep has made no run.
    fn side(&self) -> Option<Result<Side, String>> {
        self.ending.as_ref().filter(|(judged, _)| !judged.index.runs.is_empty())?;
        let file = self.folder.join(index::JSON);
        let text = std::fs::read_to_string(&file).map_err(|error| format!("{}: {error}", file.display()));
        let parse = |text: String| {
            let side = Side::parse(self.folder.display().to_string(), &text);
            side.map_err(|error| format!("the sweep with {} {error}", self.combination.words()))
        };
        let page = format!("./{}/{}", self.folder.file_name()?.display(), index::HTML);
        let chosen = ChosenValues { set: self.combination.assignments(), values: self.combination.values(), page };
        Some(text.and_then(parse).map(|side| side.with_values(chosen)))
    }

    /// The suites of a JUnit report. Build servers tell cases apart by their names, so each name has the values.
    fn suites(&self) -> Vec<Suite> {
        let made = self.ending.as_ref().map(|(judged, _)| junit::suites(&judged.index, judged.exit, None));
        let suites = made.filter(|suites| !suites.is_empty()).unwrap_or_else(|| vec![Suite::without_runs()]);
        let named = |suite: Suite| Suite { name: format!("{} [{}]", suite.name, self.combination.words()), ..suite };
        suites.into_iter().map(named).collect()
    }

    /// Says nothing if the sweep has passed without a remark.
    fn say_verdict(&self) -> Result<(), Unwritten> {
        let values = self.combination.words();
        let Some((judged, exit)) = &self.ending else { return say_folded(format_args!("with {values}: not run")) };
        let reasons = judged.reasons();
        if *exit == Exit::Passed && reasons.is_empty() {
            return Ok(());
        }
        say_folded(format_args!("with {values}: {}", exit.word().to_uppercase()))?;
        headlines::say_all(judged)?;
        reasons.into_iter().try_for_each(say_folded)
    }
}

/// Compares the sweeps, and writes and prints the result. Returns `exit`, unless a file could not be written.
pub(super) fn conclude(arguments: &Arguments, swept: Vec<SweptValue>, page_file: &Path, exit: Exit) -> Exit {
    let unreported = arguments.junit.as_deref().and_then(|file| write_report(&swept, file).err());
    let mut sides = Vec::new();
    for side in swept.iter().filter_map(SweptValue::side) {
        match side {
            Ok(side) => sides.push(side),
            Err(why) => remark(format_args!("not compared: {why}")),
        }
    }
    let compared = (sides.len() > 1).then(|| Compared::of_all_pairs(&sides));
    let compared = compared.and_then(|it| it.inspect_err(|why| remark(format_args!("not compared: {why}"))).ok());
    let write =
        |compared: &Compared<'_>| outputs::write(page_file, Purpose::Comparison, page::render(compared).as_bytes());
    let written = compared.as_ref().map(write);
    let page = matches!(written, Some(Ok(()))).then(|| page_file.display().to_string());
    let exit = show::unless_unwritten(exit, unreported.or(written.and_then(Result::err)));
    let said = match arguments.output.as_str() {
        "json" => say_lines(json_of(swept, compared.as_ref(), page, exit)),
        _ => print(arguments, &swept, compared.as_ref(), page).and_then(|()| say(exit.word().to_uppercase())),
    };
    show::unless_unwritten(exit, said.err())
}

fn write_report(swept: &[SweptValue], file: &Path) -> Result<(), WriteError> {
    let suites = Vec::from_iter(swept.iter().flat_map(SweptValue::suites));
    outputs::write(file, Purpose::JunitReport, junit::document(&suites).as_bytes())
}

fn json_of(swept: Vec<SweptValue>, compared: Option<&Compared<'_>>, page: Option<String>, exit: Exit) -> String {
    let line = |value: SweptValue| ValueLine {
        folder: value.folder.display().to_string(),
        set: value.combination.assignments(),
        sweep: value.json,
    };
    schema::pretty(&ValuesOutput {
        comparison: compared.map(|compared| json::output(compared, page, compared.exit())),
        pairs: compared.map(json::pairs).unwrap_or_default(),
        values: swept.into_iter().map(line).collect(),
        verdict: exit,
    })
}

fn print(
    arguments: &Arguments,
    swept: &[SweptValue],
    compared: Option<&Compared<'_>>,
    page: Option<String>,
) -> Result<(), Unwritten> {
    if let Some(compared) = compared {
        let rows = if arguments.detail.detail() == Detail::Verbose { Rows::All } else { Rows::Notable };
        say_lines(format_args!("\n{}", text::render(compared, rows)))?;
    }
    match page {
        Some(page) => say(format_args!("page: {page}"))?,
        None => say(format_args!("results: {}", sweep::index_folder(arguments).display()))?,
    }
    swept.iter().try_for_each(SweptValue::say_verdict)
}
