//! `kraftbed bench`: measures, stores the result and its page, and gives the verdict.

use std::error::Error;
use std::path::Path;

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::{build, outputs};
use crate::cli::servers::bench::folder::DataFolder;
use crate::cli::servers::bench::{Arguments, results};
use crate::cli::servers::serve::warn_of_overrides;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::cli::simulate::show;
use crate::os::machine;
use crate::outcome::Exit;
use crate::progress::Task;
use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::run::{Bench, EarlierFloor};
use crate::real_quorum::bench::{Target, local, round};
use crate::real_quorum::members::QuorumKind;
use crate::report::bench::case::Case;
use crate::report::bench::verdict::{self, Basis, Difference, Verdict};
use crate::report::bench::{Named, page, tables};
use crate::report::schema;
use crate::report::schema::bench::{BenchResult, BenchRow, BenchSetup};
use crate::server::clock::wall;

/// Runs it.
pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    arguments.check_combination()?;
    let baseline = arguments.baseline.as_deref().map(|path| Baseline::read(path, arguments)).transpose()?;
    let folder = show::results_root().join("bench");
    files::make_folder(&folder)?;
    let interrupted = Interrupted::catch()?;
    let data = arguments.is_local().then(|| DataFolder::new(&folder, arguments.dir.as_deref())).transpose()?;
    let options = arguments.options(data.as_ref().map(|data| data.path.clone()));
    if let Target::Local(quorums) = &options.target {
        warn_of_overrides(local::plan(quorums, 1, &options.loads).warnings(QuorumKind::Static));
    }
    let setup = BenchSetup {
        commit: build::commit().to_owned(),
        disk: data.as_ref().map(|data| machine::disk_of(&data.path)),
        machine: machine::description(),
        settings: arguments.settings(),
    };
    let (task, total) = (Task::begin("measuring"), (!arguments.searches()).then(|| arguments.cases().len() as u64));
    let mut bench = Bench {
        options: &options,
        earlier: baseline.as_ref().map_or(&[], |baseline| &baseline.floors),
        interrupt: &interrupted.interrupt(),
        say: &|what, done| {
            task.count(done as u64, total, "load");
            task.note(format!("now {what}"));
        },
        result: BenchResult { setup, version: 1, ..BenchResult::default() },
    };
    let ended = bench.run();
    let result = BenchResult { partial: ended.is_err(), ..bench.result };
    drop(task);
    let mut error = ended.err().filter(|_| interrupted.exit().is_none());
    // After an error, the logs of the nodes may say more.
    match data {
        Some(data) if error.is_some() => {
            data.keep_logs().iter().for_each(|logs| complain(format_args!("files: {}", logs.display())))
        }
        data => data.into_iter().for_each(DataFolder::remove),
    }
    // Other measurements took minutes, so they are kept.
    if let Some(error) = error.take_if(|_| result.rows.is_empty()) {
        return Err(error.into());
    }
    let compare = |baseline: &Baseline| verdict::compare(&baseline.result, &result, Basis::Floor, arguments.tolerance);
    let differences = baseline.as_ref().map(compare);
    let against_baseline = differences.iter().flatten().flatten().map(|it| format!("Against the baseline, {it}"));
    let (places, unwritten) = store(&folder, &result, &Vec::from_iter(against_baseline));
    let said = match arguments.output.as_str() {
        "json" => say_lines(schema::pretty(&result)),
        _ => tables::lines(&result).into_iter().chain(places).try_for_each(say),
    };
    let judged = judge(&result, differences, arguments);
    let exit =
        if result.rows.iter().any(round::is_violated) { Exit::Violated } else { interrupted.exit().unwrap_or(judged) };
    let exit = show::unless_unwritten(exit, error);
    Ok(show::unless_unwritten(show::unless_unwritten(exit, unwritten), said.err()))
}

/// Writes the result and its page. Returns the lines that name them.
fn store(folder: &Path, result: &BenchResult, differences: &[String]) -> (Vec<String>, Option<WriteError>) {
    let file = match files::put_new(folder, &wall().0.to_string(), format!("{}\n", schema::pretty(result)).as_bytes()) {
        Ok(file) => file,
        Err(error) => return (Vec::new(), Some(error)),
    };
    let (named, page) = (Named { name: file.display().to_string(), result: result.clone() }, results::page_of(&file));
    let unwritten = outputs::write(&page, Purpose::BenchPage, page::of_result(&named, differences).as_bytes()).err();
    let of_page = unwritten.is_none().then(|| format!("page: {}", page.display()));
    ([format!("result: {}", named.name)].into_iter().chain(of_page).collect(), unwritten)
}

/// Tells which thresholds hold, and how the result compares with the baseline.
fn judge(result: &BenchResult, differences: Option<Result<Vec<Difference>, String>>, arguments: &Arguments) -> Exit {
    let asked = arguments.cases();
    // The search exceeds the thresholds on purpose.
    let rows = || result.rows.iter().filter(|row| asked.contains(&Case::of(row)));
    let lacks_rate = result.highest_rates.iter().any(|highest| highest.rate.is_none());
    let mut misses = Vec::from_iter(
        lacks_rate.then(|| "--rate auto: even the lowest rate has missed a threshold, or was not kept".to_owned()),
    );
    for threshold in &arguments.threshold {
        let missed = Vec::from_iter(rows().filter_map(|row| threshold.miss(row)));
        match (missed.is_empty() && !lacks_rate, result.partial) {
            (false, _) => complain(format_args!("✗ {}", threshold.text)),
            (true, false) => complain(format_args!("✓ {}", threshold.text)),
            (true, true) => complain(format_args!("? {}: not all rows were measured", threshold.text)),
        }
        misses.extend(missed);
    }
    let mut exit = Exit::Passed;
    match differences {
        None => {}
        Some(Err(reason)) => misses.push(format!("--baseline: {reason}")),
        Some(Ok(differences)) => {
            exit = verdict::exit(&differences);
            let (worse, others): (Vec<_>, Vec<_>) = differences.iter().partition(|it| it.verdict == Verdict::Worse);
            others.iter().for_each(|difference| complain(format_args!("baseline: {difference}")));
            misses.extend(worse.iter().map(ToString::to_string));
            results::doubts(&differences).for_each(|doubt| complain(format_args!("undecided: {doubt}")));
        }
    }
    misses.iter().for_each(|miss| complain(format_args!("missed: {miss}")));
    if misses.is_empty() { exit } else { Exit::Missed }
}

/// An earlier result.
struct Baseline {
    result: BenchResult,
    floors: Vec<EarlierFloor>,
}

impl Baseline {
    /// Refuses a result that has none of the loads to measure.
    fn read(path: &Path, arguments: &Arguments) -> Result<Baseline, String> {
        let wrong = |error: String| format!("--baseline {}: {error}", path.display());
        let result = results::read(path).map_err(wrong)?;
        let has_common_load = arguments.cases().iter().any(|case| case.find(&result.rows).is_some());
        let both_search = arguments.searches() && !result.highest_rates.is_empty();
        if !has_common_load && !both_search {
            let found =
                result.rows.first().map_or("no load".to_owned(), |row| format!("loads such as \"{}\"", Case::of(row)));
            return Err(wrong(format!("found {found}, expected a load in common with this command")));
        }
        let rounds = result.rows.iter().map(|row| row.rounds.len() as u32).chain(arguments.rounds_least());
        if rounds.min().is_some_and(|rounds| rounds < verdict::ROUNDS_ENOUGH) {
            complain(format_args!("kraftbed bench: warning: {}", results::MORE_ROUNDS));
        }
        let floor = |row: &BenchRow| {
            // A result without this key was measured with plain writes.
            let writes = row.writes.as_deref().map_or(Ok(Writes::Plain), Writes::parse);
            writes.map(|writes| EarlierFloor { case: Case::of(row), writes }).map_err(wrong)
        };
        Ok(Baseline { floors: result.floor.iter().map(floor).collect::<Result<_, _>>()?, result })
    }
}
