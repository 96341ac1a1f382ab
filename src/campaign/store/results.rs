//! The stored result of a run: `sim-results/<scenario>/<seed>/`.
//!
//! ```text
//! verdict.json     the judgement and everything needed to name the run again
//! events.jsonl     every event, one JSON object a line
//! trace.kbed       the same, compact, and the changes of each node's log
//! history.jsonl    operations of clients, with their answers
//! linearizability.json  the verdict on that alone, and the operations that conflict
//! scenario.json    the resolved scenario: every draw explicit; it is itself a scenario
//! smaller.json     the smallest scenario that fails in the same way, if `shrink` made one
//! why.json         the chance of the failure along the run, if `why` has measured it
//! summary.txt      the drawn parameters and the verdict, for people
//! core.log         the log lines of another core, and its standard error
//! threads.txt      of a hang or an overrun: the threads of a core, and what each waits for
//! nodes/<id>/      each node's files at the end, in Kafka's layout
//! report.html      of a failure: all of it as one page
//! ```

use std::collections::BTreeSet;
use std::io::Write;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::adapters::builds;
use crate::adapters::runner;
use crate::campaign::Named;
use crate::campaign::store::files::{
    CORE_LOG, EVENTS, HISTORY, LINEARIZABILITY, NODES, PAGE, SCENARIO, SMALLER, SUMMARY, TRACE, VERDICT, WHY,
    WriteError, keys_in, put, put_at_once, put_in_parts, put_sparse,
};
use crate::campaign::store::history::{linearizability, text_of_run};
use crate::campaign::store::place::{self, RunIdentity};
use crate::campaign::store::{build, evidence, panics};
use crate::check::{self, Evidence, kinds};
use crate::outcome::core_build::{CoreBuild, StoredBuilds};
use crate::outcome::{Outcome, Verdict};
use crate::report;
use crate::report::availability::measured::MeasuredKey;
use crate::report::result::Core;
use crate::report::schema::disks::{Disks, OrderedRun};
use crate::report::schema::flags::{FlagsOfRun, RunFlags};
use crate::report::schema::real::RealKey;
use crate::report::schema::run::{CuredRun, RunVerdict, VerdictFile};
use crate::report::schema::why::WhyFile;
use crate::report::schema::{self, Hexadecimal};
use crate::report::story::threads;
use crate::scenario::core_settings::{CoreSetting, settings_of};
use crate::scenario::drawn::Plan;
use crate::sim::Finished;
use crate::sim::adapter_protocol::features::Feature;
use crate::sort::IntoMap;
use crate::text::plain;
use crate::time::Instant;
use crate::trace;
use crate::trace::core_log::{self, LogLine};
use crate::trace::packed::PackedEvents;
use crate::trace::states::NodeStates;
use crate::trace::timeline;

/// The further facts that a result stores beside its run.
#[derive(Debug, Default)]
pub(crate) struct Remarks<'a> {
    /// The time at which the run was stopped. Such a run has another folder than the whole run, whose result stays.
    pub until: Option<Instant>,
    /// The command that repeats the run. Without it, the result names its resolved scenario.
    pub replay: Option<&'a str>,
    /// The options of the command.
    pub flags: Option<&'a RunFlags>,
    /// The known findings in which the run ended.
    pub known: Option<CuredRun>,
    /// The same run with metadata in order.
    pub ordered: Option<OrderedRun>,
    /// The events before the trace of the outcome.
    pub earlier: Option<&'a PackedEvents>,
    pub states: Option<&'a NodeStates>,
}

/// Writes a recorded run of a scenario file below `root`, and returns its folder. [`place`] says which earlier results stay.
pub(crate) fn write_run(
    named: &Named,
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    remarks: Remarks<'_>,
) -> Result<PathBuf, WriteError> {
    let options = remarks.flags.map(|flags| flags.as_played(&named.scenario)).unwrap_or_default();
    let RunVerdict { scenario_file, scenario_hash, plants, property, digest, virtual_nanoseconds, .. } =
        verdict(plan, finished, Some(&named.path), "");
    let (digest, options) = (digest.filter(|_| !options.real), Some(options));
    let run = RunIdentity { scenario_file, scenario_hash, options, plants, property, digest, virtual_nanoseconds };
    let (folder, _claimed) = place::claim(root, &plan.name, &run, &usual_name(plan, &remarks))?;
    fill(folder, Some(named), plan, finished, remarks)
}

/// The name of a run's folder, unless that folder is taken.
pub(crate) fn usual_name(plan: &Plan, remarks: &Remarks<'_>) -> String {
    run_name(plan, remarks.until) + &remarks.flags.map(RunFlags::folder_suffix).unwrap_or_default()
}

pub(crate) fn run_name(plan: &Plan, until: Option<Instant>) -> String {
    until.map_or(plan.seed.to_string(), |_| format!("{}-until", plan.seed))
}

/// Writes the files of a result into its folder.
pub(crate) fn fill(
    folder: PathBuf,
    named: Option<&Named>,
    plan: &Plan,
    finished: &Finished,
    Remarks { replay, flags, known, ordered, earlier, states, .. }: Remarks<'_>,
) -> Result<PathBuf, WriteError> {
    let (outcome, states) = (&finished.outcome, states.unwrap_or(NodeStates::NONE));
    let (core_builds, cores) = (builds::of(plan.all_cores()), builds::replay_options(plan.all_cores(), None));
    let flags = flags.zip(named).map(|(flags, named)| flags.of_run(&named.scenario)).unwrap_or_default();
    let of_folder = || replay_of(&folder) + &flags.options.beside_resolved_file().words() + &cores + &build::argument();
    let replay = replay.map_or_else(of_folder, str::to_owned);
    let scenario_file = named.map(|named| named.path.as_str());
    let real = RealKey::of(&flags.options, &outcome.exercised);
    let cannot_apply = check::inapplicable(&plan.waive, evidence_of(plan));
    let file = VerdictFile {
        verdict: as_real(RunVerdict { known, ..verdict(plan, finished, scenario_file, &replay) }, &real),
        real: &real,
        disks: Disks::of(plan, ordered),
        flags,
        measured: MeasuredKey::of(states.availability.as_ref()),
        builds: StoredBuilds { core_builds, cannot_apply },
    };
    let verdict = schema::pretty(&file) + "\n";
    put_at_once(&folder.join(VERDICT), verdict.as_bytes())?;
    put_in_parts(&folder.join(SCENARIO), &|file| match finished.decisions.is_empty() {
        // The run was not recorded, so its seed must make the draws again.
        true => file.write_all(plan.to_scenario_text().as_bytes()),
        false => plan.write_decided(&finished.decisions, file),
    })?;
    write_events(&folder, earlier.unwrap_or(&PackedEvents::default()), &outcome.trace, states)?;
    put(&folder.join(HISTORY), text_of_run(plan, &finished.history).as_bytes())?;
    let linearizability = linearizability(plan, &finished.history);
    put(&folder.join(LINEARIZABILITY), linearizability.as_bytes())?;
    put(&folder.join(SUMMARY), summary(plan, finished, states, &real).as_bytes())?;
    if !finished.core_log.is_empty() {
        put(&folder.join(CORE_LOG), finished.core_log.as_bytes())?;
    }
    if !states.dumps.is_empty() {
        put(&folder.join(threads::FILE), threads::whole_of_run(&states.dumps).as_bytes())?;
    }
    for (node, files) in finished.disks.iter().enumerate() {
        for (path, bytes) in files {
            put_sparse(&folder.join(NODES).join(node.to_string()).join(path), bytes)?;
        }
    }
    if matches!(outcome.verdict, Verdict::Violated(_)) && !outcome.trace.is_empty() {
        let core = Core::parse(&linearizability);
        let log = core_log::parse(&finished.core_log);
        let about = |name: &str| evidence::about_defect(plan.all_cores(), name);
        // A damaged file must not cost the result of the run. `report` names the damage.
        let why = why_of(&folder).ok().flatten();
        let trace = (&outcome.trace[..], states);
        let page = report::result::page_of_run(&verdict, core.as_ref(), trace, &log, &replay, &about, why.as_ref());
        put(&folder.join(PAGE), page.expect("invariant: what was just written is read").as_bytes())?;
    }
    Ok(folder)
}

fn write_events(
    folder: &Path,
    earlier: &PackedEvents,
    later: &[trace::Event],
    states: &NodeStates,
) -> Result<(), WriteError> {
    let (count, events) = (earlier.count() + later.len(), || earlier.followed_by(later));
    put_in_parts(&folder.join(TRACE), &|file| trace::codec::write(count, events(), Some(states), file))?;
    put_in_parts(&folder.join(EVENTS), &|file| {
        events().try_for_each(|event| writeln!(file, "{}", timeline::json_line(&event)))
    })
}

/// The folder of the result whose resolved scenario this file is.
pub(crate) fn folder_of(file: &Path) -> Option<&Path> {
    file.parent().filter(|folder| file.ends_with(SCENARIO) && folder.join(VERDICT).is_file())
}

/// The verdict of the result whose resolved or smaller scenario this file is.
pub(crate) fn verdict_beside(file: &Path) -> Option<RunVerdict> {
    [SCENARIO, SMALLER].iter().any(|name| file.ends_with(name)).then(|| keys_in(&file.with_file_name(VERDICT)))?
}

/// The options that the result of this resolved or smaller scenario has stored.
pub(crate) fn flags_beside(file: &Path) -> Option<RunFlags> {
    verdict_beside(file).map(|_| keys_in::<FlagsOfRun>(&file.with_file_name(VERDICT)).options)
}

/// The verdict of the result in the usual folder of a run of this plan.
pub(crate) fn earlier_verdict(root: &Path, plan: &Plan, flags: &RunFlags) -> Option<RunVerdict> {
    let run = run_name(plan, None) + &flags.folder_suffix();
    let verdict = verdict_beside(&root.join(place::folder_name(&plan.name)).join(run).join(SCENARIO));
    verdict.filter(|verdict| verdict.scenario_hash == Some(Hexadecimal(plan.hash)))
}

/// Names the resolved scenario of a result `NAME-replay`, after the scenario of that result. Other scenarios keep their names.
pub(crate) fn name_replay(named: &mut Named) {
    if let Some(name) = original_name(named) {
        named.name = format!("{name}-replay");
    }
}

/// The name of the scenario from which a result was made, if this is the result's resolved scenario.
pub(crate) fn original_name(named: &Named) -> Option<String> {
    let verdict = folder_of(Path::new(&named.path)).and_then(|folder| verdict_beside(&folder.join(SCENARIO)));
    // The name becomes that of a folder, and the result may come from anywhere.
    let is_plain = |name: &String| {
        (1..=NAME_BYTES_MAX).contains(&name.len()) && name.chars().all(|it| it.is_alphanumeric() || "_-.".contains(it))
    };
    verdict.map(|verdict| verdict.scenario).filter(is_plain).map(|name| name.trim_end_matches("-replay").to_owned())
}

/// The log lines that a result has of its cores.
#[expect(clippy::disallowed_methods, reason = "results are files")]
pub(crate) fn log_of(folder: &Path) -> Vec<LogLine> {
    core_log::parse(&String::from_utf8_lossy(&std::fs::read(folder.join(CORE_LOG)).unwrap_or_default()))
}

/// The result of `why` in the folder of a run; `None` if there is none, or if it is that of another run.
#[expect(clippy::disallowed_methods, reason = "results are files")]
pub(crate) fn why_of(folder: &Path) -> Result<Option<WhyFile>, String> {
    let file = folder.join(WHY);
    let why = match std::fs::read(&file) {
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(None),
        read => read.map_err(|error| error.to_string()).and_then(|bytes| report::chances::parse(&bytes)),
    };
    let why = why.map_err(|error| format!("{}: {error}; run `why` again, or remove the file", file.display()))?;
    let digest = verdict_beside(&folder.join(SCENARIO)).and_then(|verdict| verdict.digest);
    Ok(Some(why).filter(|why| Some(why.digest) == digest))
}

/// The line that runs what is in a result's folder.
pub fn replay_of(folder: &Path) -> String {
    format!("kraftbed run {}", plain::path_word(folder.join(SCENARIO).as_os_str().as_bytes()))
}

/// A panic of a node is a verdict, not a message on the terminal.
pub fn silence_panics() {
    panics::install_hook();
}

/// The content of `verdict.json`, with the file of the scenario and the command that repeats the run.
fn verdict(plan: &Plan, finished: &Finished, scenario_file: Option<&str>, replay: &str) -> RunVerdict {
    let outcome = &finished.outcome;
    let violation = match &outcome.verdict {
        Verdict::Violated(violation) => Some(violation),
        Verdict::Passed | Verdict::Undecided(_) => None,
    };
    let is_foreign = !plan.cores.is_empty();
    RunVerdict {
        as_expected: outcome.as_expected(&plan.expect),
        at_nanoseconds: violation.map(|violation| violation.at.0),
        commit: build::commit().to_owned(),
        core: is_foreign.then(|| plan.all_core_words()),
        digest: Some(Hexadecimal(outcome.digest)),
        events: outcome.events,
        facts: schema::facts_of(outcome.details()),
        faults: outcome.faults().map(|(name, count)| (name.to_owned(), count)).into_map(),
        kind: schema::kind_of(outcome.details()),
        known: None,
        kraftbed: build::VERSION.to_owned(),
        leader_changes: Some(outcome.leader_changes),
        message: outcome.verdict.message().map(str::to_owned),
        messages: Some(outcome.messages),
        node: violation.and_then(|violation| violation.node),
        operations: Some(outcome.operations),
        plants: plan.plants.each().map(|plant| plant.name().to_owned()).collect(),
        property: violation.map(|violation| violation.property.to_owned()),
        replay: Some(replay.to_owned()),
        scenario: plan.name.clone(),
        scenario_file: scenario_file.map(str::to_owned),
        scenario_hash: Some(Hexadecimal(plan.hash)),
        seed: plan.seed,
        signature: outcome.signature(),
        unjudged: is_foreign.then(|| plan.waive.clone()),
        verdict: outcome.exit().word().to_owned(),
        version: 1,
        virtual_nanoseconds: outcome.virtual_time.as_nanos() as u64,
    }
}

/// A run of real nodes has no digest, and does not count its messages.
fn as_real(verdict: RunVerdict, real: &RealKey) -> RunVerdict {
    let Some(checked) = &real.checked else { return verdict };
    let unjudged = check::all().into_iter().map(|(name, _)| name.to_owned()).filter(|name| !checked.contains(name));
    RunVerdict { digest: None, messages: None, unjudged: Some(unjudged.collect()), ..verdict }
}

/// The drawn parameters of a run, and the builds of its cores.
pub(crate) fn parameters(plan: &Plan) -> String {
    let line = |build: CoreBuild| format!("{:<10}{}\n", "build", plain::line(build));
    // The last lines of a run count the properties that cannot apply, and its verdict names them.
    let (mut shown, evidence) = (plan.clone(), evidence_of(plan));
    shown.waive.retain(|property| !check::cannot_apply(property, evidence));
    let builds = builds::of(plan.all_cores()).into_iter().map(line);
    plain::folded(&(shown.to_string() + &builds.collect::<String>() + &drawn_settings(plan, |_| true)))
}

/// The parameters that differ from their defaults.
pub(crate) fn changed_parameters(named: &Named, plan: &Plan) -> String {
    let given = Vec::from_iter(named.scenario.cores().flat_map(settings_of).map(|(name, _)| name));
    let added = plan.cores.values().flat_map(|core| settings_of(core)).filter(|(name, _)| !given.contains(name));
    let added: String = BTreeSet::from_iter(added.map(|(name, _)| format!(" +{name}"))).into_iter().collect();
    let origin =
        if added.is_empty() { added } else { format!("{:<10}the scenario's core_settings set{added}\n", "note") };
    let drawn = drawn_settings(plan, |value| value != CoreSetting::Switch(false));
    plain::folded(&(without_unused_settings(plan).brief() + &drawn + &origin))
}

/// The plan with the defaults in the place of Kafka's settings, if its cores are not Kafka's, and of features that they lack.
fn without_unused_settings(plan: &Plan) -> Plan {
    let (mut shown, evidence) = (plan.clone(), evidence_of(plan));
    if evidence.has(Evidence::WIRE) {
        return shown;
    }
    let has = |feature| plan.all_cores().all(|core| builds::declared(core).features.contains(&feature));
    shown.settings = plan.settings.without_kafkas_times();
    shown.snapshots = if has(Feature::Snapshots) { plan.snapshots.without_kafkas_limits() } else { Default::default() };
    shown.quorum = Default::default();
    shown.quorum.is_dynamic = has(Feature::Members) && plan.may_change_voters();
    shown.operator = plan.operator.filter(|_| has(Feature::Members));
    shown
}

/// A line with the settings of each other core: those that the seed has drawn, or those of a deployment.
fn drawn_settings(plan: &Plan, is_shown: fn(CoreSetting) -> bool) -> String {
    let drawn = |core: &str| {
        let declared = builds::declared(core);
        let label = if declared.is_deployed(plan) { "deployed" } else { "with" };
        let shown = declared.draw(plan, core).into_iter().filter(|(_, value)| is_shown(*value));
        let words = shown.map(|(name, value)| format!(" +{name}={value}"));
        Some(words.collect::<String>()).filter(|words| !words.is_empty()).map(|words| format!("{label:<9}{words}\n"))
    };
    let first = (0..plan.node_count()).filter_map(|node| plan.core_of(node));
    let cores = BTreeSet::from_iter(first.chain(plan.upgrade.iter().map(|upgrade| upgrade.to.clone())));
    BTreeSet::from_iter(cores.iter().filter_map(|core| drawn(core))).into_iter().collect()
}

fn summary(plan: &Plan, finished: &Finished, states: &NodeStates, real: &RealKey) -> String {
    let outcome = &finished.outcome;
    let verdict = match &outcome.verdict {
        Verdict::Passed => "PASSED".to_owned(),
        Verdict::Undecided(why) => plain::line(format_args!("UNDECIDED {why}")),
        Verdict::Violated(violation) => {
            let rule = kinds::rule_line(violation.property, outcome.details());
            format!(
                "{}\n{rule}\n{}",
                plain::line(format_args!("FAILED {violation}")),
                evidence::of_failure(plan, finished, states)
            )
        }
    };
    let judged = judged_words(plan, outcome).map_or_else(|| real.lines(), |judged| judged + "\n");
    format!("{}\n{judged}{verdict}\n", parameters(plan))
}

/// How many properties a run has judged, in a sentence; `None` if kraftbed's own core played all nodes.
pub(crate) fn judged_words(plan: &Plan, outcome: &Outcome) -> Option<String> {
    (!plan.cores.is_empty()).then(|| check::judged_words(&outcome.exercised, &plan.waive, evidence_of(plan)))
}

fn evidence_of(plan: &Plan) -> Evidence {
    Some(plan).filter(|plan| !plan.cores.is_empty()).and_then(runner::evidence).unwrap_or(Evidence::ALL)
}

/// The longest name that a replay takes from a result. The name of a folder has at most 255 bytes.
const NAME_BYTES_MAX: usize = 128;
