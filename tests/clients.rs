//! Unmodified Kafka clients against a quorum of three processes. Where a tool is missing, its tests are ignored, and the
//! last lines of output say which tool it is and how to install it; with `KRAFTBED_REQUIRE_CLIENTS=1` they fail.
//!
//! The gate runs the tests whose names begin with `gate::`. The stage `all-clients` of `.ci/run` runs the others.
//!
//! With `KRAFTBED_CLIENTS_BOOTSTRAP=HOST:PORT`, the clients use that Kafka instead, and tests that need faults or a
//! quorum of ours are ignored. Kafka creates the topics by itself. Their names begin with `KRAFTBED_CLIENTS_TOPIC`, or
//! else with `kraftbed-clients`.
//!
//! | file | is |
//! |---|---|
//! | `tools.rs`, `programs/` | where clients come from, and what drives them, each in its own language |
//! | `load.rs` | a client that writes, and what it says |
//! | `stage.rs` | a quorum, and its faults |
//! | `lookout.rs` | what nodes say, and what is on their disks |
//! | `judge.rs` | what was told against what is there |
//! | `client.rs` | what every client must do |
//! | `defaults.rs` | the same with nothing set but the bootstrap address, and what is not here |
//! | `programs.rs`, `kcat.rs` | the clients |
//! | `java.rs` | Kafka's own tools |
//! | `snapshots.rs` | Kafka's tools on our snapshots, and our node behind Kafka's controller |
//! | `voters.rs` | Kafka's tools change our voters, and our tool Kafka's |
//! | `mixed.rs` | one quorum of our nodes and Kafka's Raft test servers |
//! | `namespaces.rs` | a network of packets, which are lost; the guide for three machines |
//! | `alerts.rs` | the shipped Prometheus rules, on the metrics of real nodes |
//! | `postgres.rs` | `check` on the transactions of a real PostgreSQL |
//! | `browser.rs`, `navigation.rs` | the pages of runs, histories and sweeps, in a browser |
//!
//! The tests download pinned versions of the clients once, to `target/clients`. Those with lost packets need root, `ip`
//! and `nft`.
#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "real processes, files, ports and clocks")]

#[path = "clients/alerts.rs"]
mod alerts;
#[path = "clients/browser.rs"]
mod browser;
#[path = "clients/client.rs"]
mod client;
#[path = "clients/defaults.rs"]
mod defaults;
#[path = "support/folder.rs"]
mod folder;
#[path = "clients/java.rs"]
mod java;
#[path = "clients/judge.rs"]
mod judge;
#[path = "clients/kcat.rs"]
mod kcat;
#[path = "clients/load.rs"]
mod load;
#[path = "clients/lookout.rs"]
mod lookout;
#[path = "clients/mixed.rs"]
mod mixed;
#[path = "clients/namespaces.rs"]
mod namespaces;
#[path = "clients/navigation.rs"]
mod navigation;
#[path = "clients/postgres.rs"]
mod postgres;
#[path = "clients/programs.rs"]
mod programs;
#[path = "support/quorum.rs"]
mod quorum;
#[path = "support/shell.rs"]
mod shell;
#[path = "clients/snapshots.rs"]
mod snapshots;
#[path = "clients/stage.rs"]
mod stage;
#[path = "support/tested.rs"]
mod tested;
#[path = "clients/tools.rs"]
mod tools;
#[path = "clients/voters.rs"]
mod voters;

use std::collections::BTreeMap;
use std::thread;

use libtest_mimic::{Arguments, Failed, Trial};

use tools::Tool;

/// Why tests are skipped, and how many for each reason. The first line of a reason can be understood without the others.
type Skipped = BTreeMap<String, usize>;

/// One test: what it needs, and what it does.
struct Case {
    name: String,
    tool: Option<Tool>,
    /// Whether it takes processes and disks of our own.
    is_of_ours: bool,
    /// Why this machine does not allow it, if it does not.
    refusal: fn() -> Option<String>,
    test: Box<dyn FnOnce() -> Result<(), Failed> + Send>,
}

fn main() {
    let mut arguments = Arguments::from_args();
    arguments.test_threads = arguments.test_threads.or(Some(AT_ONCE));
    let cases = cases();
    let is_wanted = |case: &Case| !arguments.list && is_selected(&arguments, &case.name);
    let mut needed: Vec<Tool> = cases.iter().filter(|case| is_wanted(case)).filter_map(|case| case.tool).collect();
    needed.sort();
    needed.dedup();
    let missing = prepare(&needed);
    let mut skipped = Skipped::new();
    let trials = cases.into_iter().map(|case| match is_wanted(&case) {
        true => trial(case, &missing, &mut skipped),
        false => Trial::test(case.name, case.test),
    });
    let trials = trials.collect();
    let conclusion = libtest_mimic::run(&arguments, trials);
    if !skipped.is_empty() {
        eprintln!("{} tests were skipped:\n", skipped.values().sum::<usize>());
        skipped.iter().for_each(|(reason, count)| eprintln!("{count:>4}  {}\n", reason.replace('\n', "\n      ")));
    }
    conclusion.exit();
}

fn cases() -> Vec<Case> {
    let case = |name: String, tool, is_of_ours, test| Case { name, tool, is_of_ours, refusal: || None, test };
    let mut cases: Vec<Case> = Vec::new();
    let judge = Box::new(judge::objects_to_every_kind_of_loss);
    cases.push(case("the_judge_objects_to_every_kind_of_loss".into(), None, false, judge));
    for client in defaults::clients() {
        let defaults = move || client.writes_and_reads();
        let name = format!("{}_writes_and_reads_with_its_defaults", client.name);
        cases.push(case(name, Some(client.tool), false, Box::new(defaults)));
        let missing = move || client.learns_what_is_missing();
        let name = format!("{}_learns_at_once_what_is_missing", client.name);
        cases.push(case(name, Some(client.tool), true, Box::new(missing)));
    }
    let java = java::VERSIONS.iter().map(programs::java);
    for client in [kcat::client()].into_iter().chain(programs::clients()).chain(java) {
        let reads = move || client.reads_what_it_wrote();
        cases.push(case(format!("{}_reads_what_it_wrote", client.name), Some(client.tool), false, Box::new(reads)));
        let survives = move || client.survives_every_fault();
        cases.push(case(format!("{}_survives_every_fault", client.name), Some(client.tool), true, Box::new(survives)));
        if client.goes_on_unknown {
            let test = Box::new(move || client.goes_on_where_it_is_forgotten());
            cases.push(case(format!("{}_goes_on_where_it_is_forgotten", client.name), Some(client.tool), true, test));
        }
    }
    for (name, test) in kcat::tests() {
        cases.push(case(name.into(), Some(Tool::Kcat), true, Box::new(test)));
    }
    for (kafka, (name, test)) in java::VERSIONS.iter().flat_map(|kafka| java::TESTS.map(|test| (kafka, test))) {
        let name = format!("{}_{name}", kafka.name);
        cases.push(case(name, Some(kafka.tool()), true, Box::new(move || test(kafka))));
    }
    // Kafka's controllers are slow to start, so one version is enough.
    let kafka = &java::VERSIONS[0];
    for (name, test) in voters::TESTS {
        cases.push(case(format!("{}_{name}", kafka.name), Some(kafka.tool()), true, Box::new(move || test(kafka))));
    }
    for (name, test) in browser::tests().into_iter().chain(navigation::tests()) {
        cases.push(case(name.into(), Some(Tool::Browser), false, Box::new(test)));
    }
    let alerts = Box::new(alerts::each_outage_raises_its_alerts);
    cases.push(case("each_outage_raises_its_alerts".into(), Some(Tool::Promtool), true, alerts));
    let is_in_gate = |tool: Tool| [Tool::Kcat, Tool::Browser, kafka.tool()].contains(&tool);
    for case in cases.iter_mut().filter(|case| case.tool.is_none_or(is_in_gate)) {
        case.name.insert_str(0, "gate::");
    }
    for (name, test) in mixed::TESTS {
        cases.push(case(format!("{}_{name}", kafka.name), Some(kafka.tool()), true, Box::new(move || test(kafka))));
    }
    let client = kcat::client();
    let test = Box::new(move || namespaces::survives_loss_and_partitions(&client));
    let apart = case("kcat_survives_loss_and_partitions_of_packets".into(), Some(client.tool), true, test);
    cases.push(Case { refusal: namespaces::refusal, ..apart });
    let test = Box::new(namespaces::bench_measures_three_machines_as_the_guide_shows);
    let apart = case("bench_measures_three_machines_as_the_guide_shows".into(), None, true, test);
    cases.push(Case { refusal: namespaces::refusal, ..apart });
    let test = Box::new(postgres::keeps_each_level_and_no_stronger_one);
    let apart = case("postgres_keeps_each_level_and_no_stronger_one".into(), None, true, test);
    cases.push(Case { refusal: postgres::refusal, ..apart });
    cases
}

/// As libtest selects.
fn is_selected(arguments: &Arguments, name: &str) -> bool {
    let matches = |filter: &String| if arguments.exact { name == filter } else { name.contains(filter.as_str()) };
    arguments.filter.as_ref().is_none_or(matches) && !arguments.skip.iter().any(matches)
}

/// Makes the tools ready, side by side; those that cannot be had, with the reason.
fn prepare(tools: &[Tool]) -> BTreeMap<Tool, String> {
    thread::scope(|scope| {
        let all: Vec<_> = tools.iter().map(|&tool| (tool, scope.spawn(move || tool.prepare()))).collect();
        let told = all.into_iter().map(|(tool, made)| (tool, made.join().expect("preparing does not panic")));
        told.filter_map(|(tool, made)| Some((tool, made.err()?))).collect()
    })
}

fn trial(case: Case, missing: &BTreeMap<Tool, String>, skipped: &mut Skipped) -> Trial {
    let name = case.name.clone();
    let ignored = |reason: String| {
        let kind = reason.lines().next().unwrap_or_default().to_owned();
        *skipped.entry(reason).or_default() += 1;
        Trial::test(name, || Ok(())).with_kind(kind).with_ignored_flag(true)
    };
    if case.is_of_ours && is_set("KRAFTBED_CLIENTS_BOOTSTRAP") {
        return ignored("takes a quorum of its own".into());
    }
    match (case.refusal)().or_else(|| missing.get(&case.tool?).cloned()) {
        None => Trial::test(case.name, case.test),
        Some(reason) if std::env::var("KRAFTBED_REQUIRE_CLIENTS").is_ok_and(|value| value == "1") => {
            Trial::test(case.name, move || Err(reason.into()))
        }
        Some(reason) => ignored(reason),
    }
}

fn is_set(variable: &str) -> bool {
    std::env::var_os(variable).is_some()
}

/// How many tests run at once: more than a small machine has cores, because most of them wait for elections and timeouts.
const AT_ONCE: usize = 4;
