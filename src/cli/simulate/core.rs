//! `kraftbed core check COMMAND`: tries an adapter for another core.
//! `kraftbed core new FOLDER`: copies an adapter to begin with.
//! `kraftbed core update FOLDER`: brings its kit up to date.
//! `kraftbed core maven FOLDER`: writes the JVM kit's artifact.
//! `kraftbed core source`: fetches a file of Kafka for a patch.

use std::collections::BTreeSet;
use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::adapters::build::artifact;
use crate::adapters::build::junit::application;
use crate::adapters::build::kafka::source;
use crate::adapters::check::{Played, RuleResult, SEED, check, rule_of};
use crate::adapters::name::{self, Kafka, Origin};
use crate::adapters::{self, builds};
use crate::campaign::Named;
use crate::campaign::known::cures::Attempt;
use crate::campaign::known::met::LastRun;
use crate::check::{self, Evidence};
use crate::cli::shared::detail::{self, Detail};
use crate::cli::shared::stdout::{complain, remark, say, say_folded, say_lines};
use crate::cli::shared::{examples, long_help};
use crate::cli::simulate::{consent, core_limits, core_name, core_new, core_update, findings, known, show, ticket};
use crate::outcome::Exit;
use crate::report::index::commands::run_words;
use crate::report::schema::flags::{KnownFlag, RunFlags};
use crate::scenario::Scenario;
use crate::sim::adapter_protocol::CoreError;
use crate::sim::adapter_protocol::answer::Prevented;
use crate::sim::adapter_protocol::core::is_misfit;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::turns::wait;
use crate::text::plain::{self, counted};

/// The arguments.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(subcommand)]
    action: Action,
}

#[derive(Debug, clap::Subcommand)]
enum Action {
    /// Tries the rules of the protocol one by one, and says how to fix each broken one.
    #[command(after_help = "\
Exit codes: 0 all rules were kept, as far as they were tried; 1 a rule was broken, or a run failed; 2 the core does not
start, or does not answer `hello`; 3 it does not answer later.")]
    Check {
        /// A command that speaks the protocol of `kraftbed help protocol`; or one of `kraftbed list cores`.
        #[arg(value_name = "COMMAND", value_parser = core_name::parse)]
        core: String,
        #[command(flatten)]
        patch: core_name::Patch,
        #[command(flatten)]
        limits: core_limits::Arguments,
        #[command(flatten)]
        known: known::Arguments,
        #[command(flatten)]
        detail: detail::Arguments,
    },
    /// Copies an adapter that comes with kraftbed into a folder, as a start for your own.
    New(core_new::Arguments),
    /// Replaces the kit in a folder of `core new` by that of this kraftbed, and overwrites none of your work.
    #[command(after_help = "\
The kit is go-kit, jvm-kit, tokio-kit or conversation.py. Files that you have added or changed there stay. If the new kit
changes one of them too, nothing is updated, and the exit code is 2. A Java project with the folder kit-repository gets a
new version there, and in its build files.")]
    Update {
        /// The folder that you gave to `core new`.
        folder: PathBuf,
    },
    /// Adds the JVM kit's artifact to the Maven repository in a folder, and prints its coordinates.
    Maven {
        /// A folder of your project, or ~/.m2/repository. It is created if it is missing.
        repository: PathBuf,
        /// Add the artifact for the tests of a Kafka application, and not the one for a server.
        #[arg(long)]
        application: bool,
    },
    /// Builds the core that runs the instances of a Kafka application. The application's JUnit tests call this command.
    #[command(hide = true)]
    Application {
        class_path: String,
        folder: PathBuf,
        /// Add the PostgreSQL that is installed on this machine, and its driver.
        #[arg(long)]
        postgres: bool,
    },
    /// Writes the source of one of Kafka's classes into a folder, so that you can change it and test it with --core-patch.
    Source {
        /// The version, such as kafka:4.3.1 or kafka-server:4.3.1.
        #[arg(value_name = "kafka:VERSION")]
        core: String,
        /// The class, with or without its package, such as KafkaRaftClient.
        class: String,
        /// The folder of the patch. It is created if it is missing.
        folder: String,
    },
    /// Looks for the known findings of a core in each of its versions, and prints a table in Markdown: after how many runs each is
    /// seen. Takes minutes for a Raft library, and can take days for whole Kafka. `kraftbed list findings` prints
    /// the findings at once, with harm and advice.
    #[command(after_help = examples::FINDINGS, after_long_help = long_help::findings())]
    Findings(findings::Arguments),
    /// Writes a folder about a defect in Kafka that can be filed as it is: the ticket's text, a JUnit test that needs only Maven, and the
    /// fix.
    Ticket(ticket::Arguments),
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    match &arguments.action {
        Action::Check { core, patch, limits, known, detail } => {
            limits.set();
            patch.check([core.as_str()])?;
            run_check(&patch.on(core), known, detail.detail())
        }
        Action::New(arguments) => core_new::run(arguments),
        Action::Update { folder } => core_update::run(folder),
        Action::Maven { repository, application } => {
            let kit = if *application { artifact::Artifact::Application } else { artifact::Artifact::Server };
            say(format_args!("kraftbed:{}:{}", kit.name(), kit.publish(repository, &|line| remark(line))?))?;
            Ok(Exit::Passed)
        }
        Action::Application { class_path, folder, postgres } => {
            let database = if *postgres { application::Database::Postgres } else { application::Database::None };
            application::build_core(class_path, folder, database, &|line| remark(line)).map_err(CoreError::Silent)?;
            // The scenarios of the tests name this script.
            consent::remember(&folder.join(application::SCRIPT).to_string_lossy())?;
            Ok(Exit::Passed)
        }
        Action::Source { core, class, folder } => run_source(core, class, &name::folder(folder)),
        Action::Findings(arguments) => findings::run(arguments),
        Action::Ticket(arguments) => ticket::run(arguments),
    }
}

fn run_source(core: &str, class: &str, folder: &Path) -> Result<Exit, Box<dyn Error>> {
    let Some(kafka @ Kafka { origin: Origin::Version(version), patch: None, .. }) = Kafka::parse(core) else {
        return Err(format!("found \"{core}\", expected kafka:VERSION; a checkout has its sources already").into());
    };
    let tell = |line: &str| complain(format_args!("kraftbed: {line}"));
    let file = source::fetch(kafka.part, version, class, folder, &tell).map_err(CoreError::Silent)?;
    let (program, folder) = (show::program(), plain::word(folder.as_os_str().as_bytes()));
    say(format_args!("wrote {}; change it, and then:", file.display()))?;
    say(format_args!("{program} sweep --core {kafka} --core-patch {folder} --seeds 20"))?;
    Ok(Exit::Passed)
}

fn run_check(core: &str, known: &known::Arguments, detail: Detail) -> Result<Exit, Box<dyn Error>> {
    match adapters::open(core, &|line| remark(line)) {
        // The check finds a greeting that breaks a rule again, and says how to fix it.
        Ok(()) | Err(CoreError::Broken(..) | CoreError::Ended(_)) => {}
        Err(silent) => return Err(silent.into()),
    }
    core_name::warn_of_undeclared(core);
    let known = known.list_for_core(core)?;
    let play_cured = |name: &'static str, scenario: Scenario, run: &dyn Fn(&Scenario) -> Played| {
        let named = Named { name: name.to_owned(), path: name.to_owned(), scenario };
        let cured = wait(known.by_causes(&named, async |named: &Named, _| Some(run(&named.scenario))));
        let LastRun { named, mut made, found } = cured.expect("invariant: every run is made");
        known.pass_if_uncured(&named, &mut made.outcome);
        (made, found.iter().map(|found| format!("{}: {}", plain::line(&found.name), found.message)).collect())
    };
    let (mut exit, mut unwritten, mut broken, mut failed) = (Exit::Passed, None, BTreeSet::new(), 0u32);
    check(core, &play_cured, &mut |result| {
        exit = match result {
            RuleResult::Silent(why) if is_misfit(why) => Exit::Usage,
            RuleResult::Broken(_) | RuleResult::Crashed(_) | RuleResult::Failed { .. } => Exit::Violated,
            RuleResult::Silent(_) if exit == Exit::Passed => Exit::Undecided,
            RuleResult::Silent(_) | RuleResult::Kept(..) | RuleResult::Known { .. } => exit,
        };
        if let RuleResult::Broken(message) | RuleResult::Crashed(message) = result {
            // Two trials can break one rule.
            broken.insert(rule_of(message));
        }
        failed += u32::from(matches!(result, RuleResult::Failed { .. }));
        if detail == Detail::Verbose || !matches!(result, RuleResult::Kept(..)) {
            unwritten = unwritten.take().or(say_lines(plain::folded(&result.to_string())).err());
        }
        if let RuleResult::Failed { scenario, core, .. } = result {
            let flags = RunFlags { known: Some(KnownFlag::NoFindings), ..core_limits::current_flags() };
            let words = run_words(scenario, Some(SEED), &flags.with_cores(Some(core), []));
            let line = format!("replay  {} {words}", show::program());
            unwritten = unwritten.take().or(say(line).err());
        }
    })?;
    if exit == Exit::Passed || failed > 0 {
        let kept = (broken.is_empty() && detail == Detail::Brief).then(|| "protocol: ok".to_owned());
        kept.into_iter().chain(gains(core)).for_each(|line| unwritten = unwritten.take().or(say_folded(line).err()));
    }
    let end = match exit {
        Exit::Passed => "PASSED: the core keeps the rules as far as they were tried".to_owned(),
        Exit::Usage => "UNDECIDED the adapter cannot run this build".to_owned(),
        Exit::Undecided => "UNDECIDED: the core gave no answer".to_owned(),
        _ if broken.contains(&None) => "FAILED: the core has crashed".to_owned(),
        _ => failure_line(broken.len(), failed),
    };
    unwritten.or(say(end).err()).map_or(Ok(exit), |error| Err(error.into()))
}

impl Attempt for Played {
    fn reports(&self) -> &[Prevented] {
        &self.prevented
    }
}

/// The properties that judge a core, and a line for each fact, feature or promise with which more would.
fn gains(core: &str) -> Vec<String> {
    let Some(shown) = adapters::check::evidence(core) else { return Vec::new() };
    let unjudged = Vec::from_iter(check::unjudged(shown));
    let others = unjudged.iter().filter(|property| check::cannot_apply(property, shown)).count();
    let (all, declared) = (check::all().len(), builds::declared(core));
    let mut lines = vec![format!(
        "checked by {} of {all} properties; {others} are about other kinds of core, and cannot apply",
        all - unjudged.len()
    )];
    let gained = check::by_missing(unjudged.into_iter(), shown).into_iter();
    lines.extend(
        gained.map(|(missing, properties)| format!("add     {} for {}", missing.join(" and "), properties.join(", "))),
    );
    let checks = [
        (Promise::CalmAnswers, Evidence::CLIENTS, "requests through every node of a quiet cluster"),
        (Promise::DatagramReads, Evidence::READS, "linearizable reads while messages are doubled and late"),
    ];
    let open = checks.into_iter().filter(|(promise, needs, _)| shown.has(*needs) && !declared.may_promise(*promise));
    lines.extend(open.map(|(promise, _, gain)| format!("add     the promise `{}` for {gain}", promise.name())));
    if shown.has(Evidence::MESSAGES) && !shown.has(Evidence::WIRE) && !declared.features.contains(&Feature::Habits) {
        lines.push(
            "add     the feature `habits` for failures in place of warnings when a step that is due is late".to_owned(),
        );
    }
    lines
}

/// The last line of a check that has failed: `FAILED: 3 rules are broken, and 1 run failed`.
fn failure_line(broken_rules: usize, failed_runs: u32) -> String {
    let verb = if broken_rules == 1 { "is" } else { "are" };
    let rules = (broken_rules > 0).then(|| format!("{} {verb} broken", counted(broken_rules, "rule")));
    let runs = (failed_runs > 0).then(|| format!("{} failed", counted(failed_runs, "run")));
    format!("FAILED: {}", rules.into_iter().chain(runs).collect::<Vec<_>>().join(", and "))
}
