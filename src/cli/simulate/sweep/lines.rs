//! The lines of a sweep around its summary: the announcement before the runs, and the notes and errors after them.

use std::path::Path;

use crate::campaign::library::LeftOut;
use crate::campaign::{Library, Named, SweepSettings, verdict};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, complain, complain_lines, remark, say_folded, say_lines};
use crate::cli::simulate::selection::KEPT;
use crate::cli::simulate::sweep::{Arguments, Prepared, builds_of};
use crate::cli::simulate::sweep_summary::Summary;
use crate::cli::simulate::{left_out, show};
use crate::outcome::Exit;
use crate::plant::Plant;
use crate::report::index::Index;
use crate::text::plain::{self, counted};

/// Says why a sweep would have no run, and returns its exit code then.
pub(super) fn refuse_nothing(arguments: &Arguments, Prepared { options, left_out, .. }: &Prepared) -> Option<Exit> {
    let why = match () {
        () if options.seeds == 0 => "--seeds asks for 0 runs".to_owned(),
        () if !options.scenarios.is_empty() => return None,
        () if left_out.scenarios.is_empty() => format!("no scenario is in {}", arguments.scenarios.join(", ")),
        () => "the core can play none of these scenarios".to_owned(),
    };
    complain(format_args!("kraftbed: nothing to run: {why}"));
    Some(Exit::NothingSelected)
}

/// Says how many runs of which scenarios follow, for each of so many values.
pub(super) fn announce(arguments: &Arguments, options: &SweepSettings, values: u32) -> Result<(), Unwritten> {
    note_pinned_seeds(options);
    if arguments.output != "text" {
        return Ok(());
    }
    let library = Library::choose(arguments.library.as_deref());
    let replaces_shipped = arguments.scenarios.is_empty() && !arguments.shipped && library.replaces_built_in();
    let are_files =
        !arguments.scenarios.is_empty() && arguments.scenarios.iter().all(|named| Path::new(named).exists());
    let named = match arguments.scenarios.len() {
        ..=3 => arguments.scenarios.join(" "),
        _ => counted(options.scenarios.len(), "scenario"),
    };
    let is_added = |named: &&Named| arguments.scenarios.is_empty() && Path::new(&named.path).starts_with(KEPT);
    let added = options.scenarios.iter().filter(is_added).count();
    let from = match () {
        () if replaces_shipped => {
            format!("{} in the folder scenarios", counted(options.scenarios.len() - added, "scenario"))
        }
        () if named.is_empty() => library.to_string(),
        () if are_files => named,
        () => format!("{named}, from {library}"),
    };
    let adds_shipped = arguments.shipped && !(arguments.scenarios.is_empty() && library.is_built_in());
    let from = if adds_shipped { from + " and the shipped scenarios" } else { from };
    let from = if added > 0 { format!("{from}, and {} in the folder {KEPT}", counted(added, "file")) } else { from };
    let hint = if replaces_shipped { "; the shipped scenarios are left out, and --shipped adds them" } else { "" };
    let (runs, builds) = (counted(options.runs(), "run"), builds_of(options));
    if values > 1 {
        return say_folded(format_args!("{values} sweeps, each with {runs} of {from}{hint}"));
    }
    if arguments.detail.detail() == Detail::Verbose {
        say_folded(format_args!("{runs} of {from}{hint}"))?;
        return builds.iter().try_for_each(|build| say_folded(format_args!("core: {build}")));
    }
    let cores = builds.iter().map(|build| format!(", with {} {}", build.name, build.version));
    say_folded(format_args!("{runs} of {from}{}{hint}", cores.collect::<String>()))
}

/// Says why a sweep has fewer runs than were asked for.
fn note_pinned_seeds(options: &SweepSettings) {
    if options.runs() < options.seeds && options.scenarios.iter().all(|named| named.scenario.seed().is_some()) {
        let which = if let [named] = &options.scenarios[..] { &named.path } else { "each scenario" };
        remark(format_args!(
            "{which} pins its seed, so it has one run; `kraftbed keep` makes a scenario that shows its failure for many seeds"
        ));
    }
}

/// Prints the result in the format that was asked for, and then the error of an adapter that does not fit.
pub(super) fn say_result(
    arguments: &Arguments,
    summary: &Summary<'_>,
    left_out: &LeftOut,
    page: Option<&Path>,
) -> Result<(), Unwritten> {
    let index = &summary.judged.index;
    let misfit = misfit(index);
    let said = match arguments.output.as_str() {
        _ if misfit.is_some() && summary.result.failed == 0 => Ok(()),
        "json" => {
            complain_beside_json(arguments, summary);
            say_lines(summary.json())
        }
        _ => summary.say(page, &notes(arguments, summary.options, index), counts(summary, left_out)),
    };
    misfit.into_iter().for_each(complain_lines);
    said
}

/// The line that counts what was judged and left out, if another core played nodes.
pub(super) fn counts(summary: &Summary<'_>, left_out: &LeftOut) -> Option<String> {
    match summary.detail {
        Detail::Brief => left_out::counts(&summary.judged.index, left_out),
        Detail::Verbose => summary.judged.index.judged_words(),
    }
}

/// Writes the remarks that the JSON lacks to standard error.
pub(super) fn complain_beside_json(arguments: &Arguments, summary: &Summary<'_>) {
    let index = &summary.judged.index;
    let judged = index.judged_words().filter(|_| arguments.flags.core.consent.notices.are_wanted());
    let remarks = [summary.log.unfinished_words(), index.unchecked_words(summary.judged.exit), judged];
    let remarks = remarks.into_iter().flatten().chain(summary.judged.reasons());
    remarks.for_each(|words| complain(format_args!("kraftbed: {words}")));
    summary.log.other_replays.iter().for_each(complain_lines);
}

/// The error of an adapter that does not fit the build of its core, and the line that shows it again.
pub(super) fn misfit(index: &Index) -> Option<String> {
    let found = verdict::misfit(index)?;
    Some(format!("kraftbed: {}\nreplay: {}", plain::line(&found.message), plain::line(&found.replay)))
}

/// The lines before the verdict, about the limits of a sweep that has not failed.
pub(super) fn notes(arguments: &Arguments, options: &SweepSettings, index: &Index) -> Vec<String> {
    let mut notes = Vec::new();
    if index.failed() == 0 {
        notes.extend(index.escapes());
        // If no run has judged anything, one line has already said why.
        let has_judged = index.count(Exit::NothingSelected) < index.runs.len() as u64;
        if has_judged && arguments.detail.detail() == Detail::Verbose {
            notes.extend(show::unjudged(&index.maker.unjudged, index.evidence()));
        }
        notes.extend(hints(arguments, options));
    }
    notes
}

/// The scenarios that are made for the bugs of this sweep, as far as they are not part of it.
fn hints(arguments: &Arguments, options: &SweepSettings) -> Vec<String> {
    if options.plants.is_empty() {
        return Vec::new();
    }
    let planted = Library::choose(arguments.library.as_deref()).planted().unwrap_or_default();
    let made_for = |plant: Plant| {
        let is_for = |named: &&Named| named.scenario.plants().contains(plant);
        planted.iter().find(is_for).map(|named| (named.path.clone(), plant))
    };
    let is_new = |(path, _): &(String, Plant)| options.scenarios.iter().all(|named| named.path != *path);
    let found = options.plants.each().filter_map(made_for).filter(is_new);
    found.map(|(path, plant)| format!("nothing failed; {path} is made for {plant}")).collect()
}
