//! `kraftbed hunt`: plants every known bug in turn and shows what catches it, and how soon.

use std::error::Error;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};

use crate::campaign::hunt::{HuntOptions, PlantHunt, hunt_plants};
use crate::campaign::store::results;
use crate::campaign::{Library, LoadError};
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{say, say_lines};
use crate::cli::simulate::{consent, environment, show};
use crate::outcome::Exit;
use crate::plant::Plant;
use crate::report::schema;
use crate::report::schema::flag_values::parse_plant;
use crate::report::schema::hunt::{HuntOutput, HuntedPlant};
use crate::text::plain::counted;

/// Arguments of `hunt`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Injected bugs, from `kraftbed list plants`. Without them, all.
    #[arg(value_parser = parse_plant)]
    plants: Vec<Plant>,
    /// Runs of the scenario `standard` for each injected bug. For a bug about snapshots, they take small snapshots
    /// and clean their logs.
    #[arg(long, default_value_t = 200, value_parser = numbers::whole(0..=u64::MAX))]
    standard_seeds: u64,
    /// The number of parallel runs. Without it, one for each processor.
    #[arg(long, short = 'j', value_parser = show::parse_jobs, allow_hyphen_values = true)]
    jobs: Option<usize>,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
    #[command(flatten)]
    consent: consent::Arguments,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    let interrupted = Interrupted::catch()?;
    let library = Library::choose_planted(arguments.library.as_deref());
    let mut planted = library.planted()?;
    if !arguments.plants.is_empty() {
        planted.retain(|named| named.scenario.plants().each().any(|plant| arguments.plants.contains(&plant)));
        let is_planted = |plant| planted.iter().any(|named| named.scenario.plants().contains(plant));
        if let Some(plant) = arguments.plants.iter().find(|&&plant| !is_planted(plant)) {
            return Err(format!("no scenario for the injected bug {plant} is among {library}").into());
        }
    }
    // The folder of `--library` may have no scenario of that name.
    let standard = match library.find(STANDARD) {
        Err(LoadError::Unknown { .. }) => Library::built_in().find(STANDARD),
        found => found,
    };
    let standard = standard?.remove(0);
    arguments.consent.allow_scenarios(&[&planted[..], std::slice::from_ref(&standard)].concat(), None)?;
    let jobs = environment::JOBS.or_flag(arguments.jobs, show::parse_jobs)?.unwrap_or_else(show::default_jobs);
    let options = HuntOptions { planted, standard, standard_seeds: arguments.standard_seeds, jobs };
    let as_json = arguments.output == "json";
    if !as_json {
        say(format_args!("{:<34} {:<10} {:<38} {:>6} {:>12}", "plant", "fate", "property", "seeds", "in standard"))?;
    }
    let mut catches = Vec::new();
    for catch in hunt_plants(&options, interrupted.flag()) {
        if !as_json {
            say(line(&catch))?;
        }
        catches.push(catch);
    }
    let unexpected = catches.iter().filter(|catch| !catch.is_as_expected()).count();
    let also = catches.iter().filter(|catch| catch.standard.0 > 0).count();
    let cut_short = interrupted.exit();
    let told = match as_json {
        true => schema::pretty(&HuntOutput {
            partial: cut_short.is_some(),
            plants: catches.iter().map(row).collect(),
            unexpected,
        }),
        false => format!(
            "{}, {unexpected} not as expected, {also} also caught in standard{}",
            counted(catches.len(), "plant"),
            if cut_short.is_some() { "; cut short" } else { "" }
        ),
    };
    say_lines(told)?;
    let exit = match (catches.len(), unexpected) {
        (0, _) => Exit::NothingSelected,
        (_, 0) => Exit::Passed,
        _ => Exit::Missed,
    };
    Ok(cut_short.unwrap_or(exit))
}

fn line(catch: &PlantHunt) -> String {
    let fate = match (catch.is_caught, catch.plant.is_harmless()) {
        (true, false) => "caught",
        (false, true) => "harmless",
        (true, true) => "ACCUSED",
        (false, false) => "ESCAPED",
    };
    let seeds = catch.seeds_to_catch.map_or("-".to_owned(), |seeds| seeds.to_string());
    let (failed, runs) = catch.standard;
    let property = catch.property.as_deref().unwrap_or("-");
    // A plant may have a second scenario, with a name of its own.
    let name = Path::new(&catch.scenario).file_stem().map_or(catch.plant.name().into(), OsStr::to_string_lossy);
    format!("{name:<34} {fate:<10} {property:<38} {seeds:>6} {:>12}", format!("{failed}/{runs}"))
}

fn row(catch: &PlantHunt) -> HuntedPlant {
    let (failed, runs) = catch.standard;
    HuntedPlant {
        as_expected: catch.is_as_expected(),
        caught: catch.is_caught,
        failed_in_standard: failed,
        plant: catch.plant.name().to_owned(),
        property: catch.property.clone(),
        rate_in_standard: (runs > 0).then(|| failed as f64 / runs as f64),
        runs_of_standard: runs,
        scenario: catch.scenario.clone(),
        seeds_to_catch: catch.seeds_to_catch,
    }
}

/// The scenario in which every planted bug is tried, too.
const STANDARD: &str = "standard";
