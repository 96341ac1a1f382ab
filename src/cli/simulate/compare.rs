//! `kraftbed compare A B…`: the availability of sweeps, or results of `bench`, in one table, and on one page.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::stored::Stored;
use crate::cli::servers::bench::results;
use crate::cli::shared::paths::warn_of_format;
use crate::cli::shared::stdout::{Unwritten, say, say_lines};
use crate::cli::simulate::show;
use crate::outcome::Exit;
use crate::report::bench::{self, verdict};
use crate::report::comparison::compared::Compared;
use crate::report::comparison::side::{SIDES_MAX, Side};
use crate::report::comparison::text::{self, Rows};
use crate::report::comparison::{json, page};
use crate::report::schema;
use crate::report::schema::bench::BenchComparison;

/// Arguments of `compare`.
#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// The results of a sweep, or their sweep.json; or a result of `bench`.
    #[arg(value_name = "A")]
    first: PathBuf,
    /// Up to eleven other results of the same kind. Each is compared with A.
    #[arg(required = true, value_name = "B")]
    later: Vec<PathBuf>,
    /// Exit with 7 if a figure is worse than in A by more than this, such as 10%, and chance does not explain that.
    /// Exit with 3 if some figure cannot be compared.
    #[arg(long, value_name = "PERCENT", value_parser = percent)]
    max_regression: Option<u64>,
    /// Where the page goes.
    #[arg(long, short = 'o', value_name = "FILE", default_value = "sim-results/compare.html")]
    out: PathBuf,
    /// With many scenarios, also print the figures without a difference.
    #[arg(long, short = 'v')]
    verbose: bool,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
}

/// Compares the sweeps.
pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    warn_of_format(Some(&arguments.out));
    outputs::check(&arguments.out, Purpose::Comparison)?;
    let named = Vec::from_iter([&arguments.first].into_iter().chain(&arguments.later));
    if named.len() > SIDES_MAX {
        return Err(format!("expected at most {SIDES_MAX} sweeps, found {}", named.len()).into());
    }
    if named.iter().any(|path| results::is_result(path)) {
        return of_benchmarks(arguments, &named);
    }
    let inputs: Vec<PathBuf> = named.iter().map(|path| find(path)).collect::<Result<_, _>>()?;
    let sides: Vec<Side> = named.iter().zip(&inputs).map(|(path, file)| read(path, file)).collect::<Result<_, _>>()?;
    let compared = Compared::new(&sides, arguments.max_regression)?;
    let unwritten = outputs::write(&arguments.out, Purpose::Comparison, page::render(&compared).as_bytes()).err();
    let page = unwritten.is_none().then(|| arguments.out.display().to_string());
    let exit = show::unless_unwritten(compared.exit(), unwritten);
    let said = match arguments.output.as_str() {
        "json" => say_lines(json::render(&compared, page, exit)),
        _ => print(arguments, &compared, page),
    };
    Ok(show::unless_unwritten(exit, said.err()))
}

fn of_benchmarks(arguments: &Arguments, files: &[&PathBuf]) -> Result<Exit, Box<dyn Error>> {
    let sides = files.iter().map(|file| results::read_named(file)).collect::<Result<_, _>>()?;
    let tolerance = arguments.max_regression.map(|percent| percent as f64 / 100.0);
    let compared = results::Compared::new(sides, tolerance.unwrap_or(verdict::TOLERANCE))?;
    let html = bench::page::of_comparison(&compared.sides, &compared.findings());
    let unwritten = outputs::write(&arguments.out, Purpose::Comparison, html.as_bytes()).err();
    let page = unwritten.is_none().then(|| arguments.out.display().to_string());
    let exit = show::unless_unwritten(tolerance.map_or(Exit::Passed, |_| verdict::exit(&compared.all())), unwritten);
    let said = if arguments.output == "json" {
        let (differences, verdict) = (compared.written(), exit.word().to_owned());
        say_lines(schema::pretty(&BenchComparison { differences, page, verdict, version: 1 }))
    } else {
        let last_lines = [page.map(|page| format!("page: {page}")), tolerance.map(|_| exit.word().to_uppercase())];
        compared.lines().into_iter().chain(last_lines.into_iter().flatten()).try_for_each(say)
    };
    Ok(show::unless_unwritten(exit, said.err()))
}

fn find(path: &Path) -> Result<PathBuf, String> {
    if path.is_file() { Ok(path.to_owned()) } else { Stored::SCENARIOS.find(path) }
}

fn read(named: &Path, file: &Path) -> Result<Side, String> {
    let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    Side::parse(named.display().to_string(), &text).map_err(|error| format!("{} {error}", file.display()))
}

fn print(arguments: &Arguments, compared: &Compared<'_>, page: Option<String>) -> Result<(), Unwritten> {
    say_lines(text::render(compared, if arguments.verbose { Rows::All } else { Rows::Notable }))?;
    page.map_or(Ok(()), |page| say(format_args!("page: {page}")))?;
    arguments.max_regression.map_or(Ok(()), |_| say(compared.exit().word().to_uppercase()))
}

/// The sign is required, because `0.1` or `2` could mean a factor.
fn percent(text: &str) -> Result<u64, String> {
    let number = text.strip_suffix('%').and_then(|digits| digits.parse().ok());
    number
        .filter(|number| *number <= PERCENT_MAX)
        .ok_or_else(|| format!("expected a whole percentage from 0% to {PERCENT_MAX}%, such as 10%"))
}

const PERCENT_MAX: u64 = 10_000;
