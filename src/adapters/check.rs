//! Tries an adapter rule by rule, and says what to fix.
//!
//! The core first plays two runs, one without faults and one with ten kinds of faults, as far as it can take them. Then
//! other processes get the same messages: at another time, with pauses, for two worlds at a time, and for single nodes. The answers must
//! be the same bytes.
#![expect(clippy::disallowed_methods, reason = "time must pass for a core that has a clock")]

use std::borrow::Borrow;
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;
use std::time::Duration;

use serde_json::Value;

use crate::adapters::build::built_in;
use crate::adapters::processes::limits::Limits;
use crate::adapters::processes::tape::{Comparison, Tape, compare};
use crate::adapters::{Process, runner};
use crate::check::{CORE, Evidence};
use crate::embedded;
use crate::outcome::{NOTHING_JUDGED, Outcome, Verdict};
use crate::progress::Task;
use crate::scenario::Scenario;
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::answer::Prevented;
use crate::sim::adapter_protocol::core::split_settings;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Fields, Message, PROTOCOL};
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::adapter_protocol::{CoreError, Rule};
use crate::sim::runner::Runner;
use crate::text::plain;

/// The result for one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleResult {
    /// The rule was kept, as far as this shows.
    Kept(Rule, &'static str),
    /// A run ended in a finding that is known of this core, and is made again with a cure.
    Known { what: String, scenario: &'static str },
    /// It was broken. The message begins with the rule.
    Broken(String),
    /// The core's process has ended.
    Crashed(String),
    /// A run failed, but not by a broken rule. `scenario` is in the library; with [`SEED`] and this core it gives the
    /// same run.
    Failed { why: String, scenario: &'static str, core: String },
    /// The core is too slow, or does not answer at all.
    Silent(String),
}

impl RuleResult {
    fn of(error: &CoreError) -> RuleResult {
        match error {
            CoreError::Silent(why) => RuleResult::Silent(why.clone()),
            CoreError::Broken(..) => RuleResult::Broken(error.to_string()),
            CoreError::Ended(_) => RuleResult::Crashed(error.to_string()),
        }
    }
}

impl fmt::Display for RuleResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RuleResult::Kept(rule, how) => write!(f, "kept    {rule} ({how})"),
            RuleResult::Known { what, scenario } => write!(f, "known   {scenario}, seed {SEED}: {}", plain::line(what)),
            RuleResult::Crashed(what) => write!(f, "CRASHED {}", plain::line(what)),
            RuleResult::Broken(what) => {
                write!(f, "BROKEN  {}\nfix     {}", plain::with_stacks(what), rule_of(what).map_or("", advice))
            }
            RuleResult::Failed { why, scenario, .. } => {
                write!(f, "FAILED  {scenario}, seed {SEED}: {}", plain::with_stacks(why))
            }
            RuleResult::Silent(why) => write!(f, "SILENT  {}", plain::line(why)),
        }
    }
}

/// A run of a scenario.
#[derive(Debug)]
pub struct Played {
    pub(crate) outcome: Outcome,
    tape: Tape,
    core: String,
    pub(crate) prevented: Vec<Prevented>,
}

impl Borrow<Outcome> for Played {
    fn borrow(&self) -> &Outcome {
        &self.outcome
    }
}

/// Makes a run of the scenario with this name, and makes it again with a cure for as long as it ends in a known
/// finding. Returns the last run, and the findings of those before it.
pub type PlayCured<'c> = &'c dyn Fn(&'static str, Scenario, &dyn Fn(&Scenario) -> Played) -> (Played, Vec<String>);

/// Tries a core and reports each result. After a broken rule, only the rules are tried that do not depend on it.
pub fn check(core: &str, play_cured: PlayCured<'_>, report: &mut dyn FnMut(&RuleResult)) -> Result<(), CoreError> {
    let command = &built_in::command(split_settings(core).0, &|_| ())?;
    let Ok(features) = unasked(command).inspect_err(|error| report(&RuleResult::of(error))) else { return Ok(()) };
    let mut lines = Vec::new();
    for scenario in RUNS {
        let (tape, result) = play(core, scenario, play_cured, report);
        result.iter().for_each(&mut *report);
        if !matches!(result, None | Some(RuleResult::Failed { .. })) {
            return Ok(());
        }
        lines.extend(tape.lines);
    }
    let tape = Tape::of(lines);
    let is_same = report_trial(Rule::SameAnswers, "another process gives the same answers", report, || {
        in_another_process(command, &tape)
    });
    report_trial(Rule::SpeakWhenAsked, "the core writes nothing during a pause", report, || in_a_pause(command, &tape));
    // If two processes differ, every other comparison of answers would fail for the same reason.
    if is_same {
        for (rule, how, trial) in TRIALS {
            report_trial(*rule, how, report, || trial(command, &tape));
        }
        if features.contains(&Feature::Log) {
            report_trial(Rule::SameAnswers, "log lines change no other output", report, || with_log(command, &tape));
        }
    }
    report_trial(Rule::EndsWithInput, "with exit code 0", report, || to_its_end(command));
    Ok(())
}

/// The evidence that a core provides if it plays all nodes; `None` if it cannot be started.
pub(crate) fn evidence(core: &str) -> Option<Evidence> {
    runner::evidence(&scenario_for(core, RUNS[0]).plan(SEED, RUNS[0]))
}

fn scenario_for(core: &str, name: &str) -> Scenario {
    let text = embedded::text(&format!("scenarios/cores/{name}.json")).expect("invariant: these scenarios are tested");
    let mut scenario = Scenario::parse(name, text, &[]).expect("invariant: these scenarios are tested");
    scenario.set_core(core);
    scenario
}

type Trial = fn(&str, &Tape) -> Result<(), CoreError>;

/// Trials that compare what a core answers with what it answered before.
const TRIALS: &[(Rule, &str, Trial)] = &[
    (Rule::NoClock, "pauses between messages change no answer", slowly),
    (Rule::FilesAreOutputs, "restarted nodes know only their files", twice),
    (Rule::Strangers, "two worlds at a time get the same answers as one", in_two_worlds),
    (Rule::Strangers, "a node gives the same answers as the first one of a process", each_as_first),
    (Rule::ValidJson, "unknown fields are ignored, unknown messages refused", with_unknown_fields),
];

/// Makes a trial and reports it. Returns whether the rule was kept.
fn report_trial(
    rule: Rule,
    how: &'static str,
    report: &mut dyn FnMut(&RuleResult),
    trial: impl FnOnce() -> Result<(), CoreError>,
) -> bool {
    let _task = Task::begin(format_args!("checking the core: {how}"));
    let tried = trial();
    report(&tried.as_ref().map_or_else(RuleResult::of, |()| RuleResult::Kept(rule, how)));
    tried.is_ok()
}

/// Plays a run, and returns its messages and answers, with what was wrong.
fn play(
    core: &str,
    name: &'static str,
    play_cured: PlayCured<'_>,
    report: &mut dyn FnMut(&RuleResult),
) -> (Tape, Option<RuleResult>) {
    let _task = Task::begin(format_args!("checking the core with the scenario {name}"));
    let scenario = scenario_for(core, name);
    let run = |scenario: &Scenario| {
        let (plan, tape) = (scenario.plan(SEED, name), Rc::new(RefCell::new(Tape::recording())));
        let played = wait(runner::take_turns(&plan, Runner::new(RunOptions::default()), &tape));
        let core = scenario.core().unwrap_or(core).to_owned();
        Played { outcome: played.finished.outcome, tape: tape.take(), core, prevented: played.prevented }
    };
    let (Played { outcome, tape, core, .. }, known) = play_cured(name, scenario, &run);
    known.into_iter().for_each(|what| report(&RuleResult::Known { what, scenario: name }));
    let failed = |why: String| Some(RuleResult::Failed { why, scenario: name, core });
    let is_spinning = outcome.details().is_some_and(|details| SPINS.contains(&details.kind.as_str()));
    let has_ended = outcome.details().is_some_and(|details| details.kind == "core_ended");
    let result = match outcome.verdict {
        Verdict::Passed if outcome.operations == 0 => failed(NOT_SERVED.to_owned()),
        Verdict::Undecided(why) if why == NOTHING_JUDGED => failed(NOT_SERVED.to_owned()),
        Verdict::Passed => None,
        Verdict::Violated(violation) if has_ended => Some(RuleResult::Crashed(violation.message)),
        Verdict::Violated(violation) if violation.property == CORE => Some(RuleResult::Broken(violation.message)),
        Verdict::Violated(violation) if is_spinning => Some(RuleResult::of(&Rule::TicksWork.broken(violation.message))),
        Verdict::Violated(violation) => failed(format!("{}: {}", violation.property, violation.message)),
        Verdict::Undecided(why) => Some(RuleResult::Silent(why)),
    };
    (tape, result)
}

/// The rule with which a message begins.
pub(crate) fn rule_of(message: &str) -> Option<Rule> {
    RULES.into_iter().find(|rule| message.starts_with(&rule.to_string()))
}

fn hello() -> Vec<u8> {
    Message { kind: "hello", to: None, fields: Fields::Hello { protocol: PROTOCOL } }.line()
}

fn greeted(command: &str) -> Result<Process, CoreError> {
    let mut process = Process::start(command, Limits::current().answer_timeout)?;
    process.exchange(&hello())?;
    Ok(process)
}

fn replay(process: &mut Process, tape: &Tape, rule: Rule) -> Result<(), CoreError> {
    replay_by(tape, rule, |_, asked| process.exchange(asked))
}

/// `ask` gets the index and the text of each line.
fn replay_by(
    tape: &Tape,
    rule: Rule,
    mut ask: impl FnMut(usize, &[u8]) -> Result<Vec<u8>, CoreError>,
) -> Result<(), CoreError> {
    let (mut comparison, mut lines) = (Comparison::default(), tape.lines.iter().enumerate());
    lines.try_for_each(|(index, (asked, _))| comparison.check(rule, &tape.lines[..=index], &ask(index, asked)?))
}

/// Fails if the process writes more than the answer to `hello`. Returns the features that this answer lists.
fn unasked(command: &str) -> Result<Vec<Feature>, CoreError> {
    let mut process = Process::start(command, Limits::current().answer_timeout)?;
    let greeting = process.exchange(&hello())?;
    std::thread::sleep(PAUSE * 5);
    process.expect_silence().map(|()| Feature::listed_in(&greeting))
}

fn in_another_process(command: &str, tape: &Tape) -> Result<(), CoreError> {
    replay(&mut greeted(command)?, tape, Rule::SameAnswers)
}

/// The runs of the tape again, as a recorded run plays them: each `start` asks for log lines.
fn with_log(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    replay_by(tape, Rule::SameAnswers, |_, asked| {
        let line = String::from_utf8_lossy(asked).replacen(r#""settings":{"#, r#""settings":{"log":true,"#, 1);
        process.exchange(line.as_bytes())
    })
}

fn in_a_pause(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    for (asked, _) in tape.lines.iter().take(FEW) {
        process.exchange(asked)?;
        std::thread::sleep(PAUSE);
        process.expect_silence()?;
    }
    Ok(())
}

/// With pauses at the beginning, and now and then.
fn slowly(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    std::thread::sleep(PAUSE * 10);
    replay_by(tape, Rule::NoClock, |index, asked| {
        if index < FEW || index % (tape.lines.len() / FEW + 1) == 0 {
            std::thread::sleep(PAUSE);
        }
        process.exchange(asked)
    })
}

/// The same nodes again, in the same process: nothing of their first lives may be left.
fn twice(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    replay(&mut process, tape, Rule::SameAnswers)?;
    replay(&mut process, tape, Rule::FilesAreOutputs)
}

/// Each message twice in one line, for two worlds.
fn in_two_worlds(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    let mut comparison = Comparison::default();
    for (index, (asked, answer)) in tape.lines.iter().enumerate() {
        let one = only(asked);
        let mut other = one.clone();
        other["world"] = Value::from(1);
        let both = Value::from(vec![one, other]).to_string();
        let found = process.exchange(both.as_bytes())?;
        let expected = Value::from(vec![only(answer), only(answer)]);
        let answers = serde_json::from_slice::<Vec<Value>>(&found).unwrap_or_default();
        if Some(&answers) != expected.as_array() {
            for with_steps in answers.iter().filter(|it| it.get(Feature::ThreadSteps.name()).is_some()) {
                comparison.check(Rule::Strangers, &tape.lines[..=index], format!("[{with_steps}]").as_bytes())?;
            }
            compare(Rule::Strangers, both.as_bytes(), expected.to_string().as_bytes(), &found)?;
        }
    }
    Ok(())
}

/// Single nodes from a `start` to their end, each alone in a new process. Code that runs once in a process, such as the first use of
/// a cache, takes random numbers from the node that comes first. That need not show in the first node of the tape.
fn each_as_first(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let messages = Vec::from_iter(tape.lines.iter().map(|(asked, _)| only(asked)));
    let starts = (0..messages.len()).filter(|&index| messages[index]["type"] == "start");
    for start in starts.take(NEW_PROCESSES_MAX) {
        let run = (start..messages.len()).take_while(|&index| messages[index]["type"] != "end");
        let own = run.filter(|&index| messages[index]["node"] == messages[start]["node"]);
        let life = own.take_while(|&index| messages[index]["type"] != "kill");
        let life = Tape::of(life.map(|index| tape.lines[index].clone()).collect());
        replay(&mut greeted(command)?, &life, Rule::Strangers)?;
    }
    Ok(())
}

fn with_unknown_fields(command: &str, tape: &Tape) -> Result<(), CoreError> {
    let mut process = greeted(command)?;
    for (asked, answer) in tape.lines.iter().take(FEW) {
        let mut message = only(asked);
        message["of_a_later_version"] = Value::from(vec![1]);
        let line = Value::from(vec![message]).to_string();
        compare(Rule::ValidJson, line.as_bytes(), answer, &process.exchange(line.as_bytes())?)?;
    }
    let line = br#"[{"type":"of_a_later_version","world":0,"node":0,"now":0}]"#;
    let answer = only(&process.exchange(line)?);
    match answer["type"] == "error" {
        true => Ok(()),
        false => Err(Rule::ValidJson.broken(format!(
            "a message of an unknown type is answered by {answer}, expected {{\"type\":\"error\",\"code\":10,\"text\":\"…\"}}"
        ))),
    }
}

fn to_its_end(command: &str) -> Result<(), CoreError> {
    match greeted(command)?.end() {
        Some(status) if status.success() => Ok(()),
        Some(status) => {
            Err(Rule::EndsWithInput.broken(format!("the process ends with {status}, expected exit code 0")))
        }
        None => Err(Rule::EndsWithInput.broken("the process still runs five seconds after the end of its input")),
    }
}

/// The one element of a line; null where there is none.
fn only(line: &[u8]) -> Value {
    serde_json::from_slice::<Vec<Value>>(line).ok().and_then(|mut all| all.pop()).unwrap_or_default()
}

/// The most common reason why a rule is broken.
fn advice(rule: Rule) -> &'static str {
    match rule {
        Rule::SpeakWhenAsked => {
            "Write one line for each line read, and nothing else to standard output: logs go to standard error. No thread \
             writes by itself. If the process ended, its standard error says why."
        }
        Rule::OneAnswerEach => {
            "A line holds an array of messages. Answer with an array of as many answers, in the same order."
        }
        Rule::ValidJson => {
            "Compare the line with the tables of `kraftbed help protocol`: names, types, and base64 for bytes."
        }
        Rule::SameAnswers => {
            "Something differs from process to process: the order in which a hash map is iterated, a random number that does \
             not come from `seed`, an address, a thread, the time."
        }
        Rule::NoClock => {
            "Take the time only from `now`. Look for clocks, sleeps and time-outs of the core and its libraries."
        }
        Rule::Strangers => {
            "Keep a map from (world, node) to a node, and no state beside it: no shared counter, cache or random generator. \
             Fill caches that take random numbers before the first node starts. With the Go kit, the cause is a package \
             variable: +process_per_node behind the command gives each node its own. With the JVM kit, the cause is an object \
             of `main`, or a native library."
        }
        Rule::FilesAreOutputs => {
            "After `kill`, and after `end`, drop all state of the node. A node must write the state that it needs again to its files. \
             With the Go kit, the cause is a package variable: +process_per_node behind the command gives each node its own. \
             With the JVM kit, the cause is an object of `main`, or a native library."
        }
        Rule::TicksWork => "In a `tick`, do all work that is due at `now`, and ask for the next tick at a later time.",
        Rule::ReferencesExist => {
            "Answer an operation once, by the `msg_id` that it came with, and name only nodes and files that exist: a file \
             exists from its first `write` on. Open each connection with a new number. Put a `label` directly before its \
             `send`, and `stored` between its `write` and the `sync`."
        }
        Rule::CompleteView => {
            "Report all facts that `hello_ok` lists in the first `view` after each `start`, `null` where one is unknown."
        }
        Rule::EndsWithInput => "Leave the loop at the end of standard input, and stop all threads.",
    }
}

const RULES: [Rule; 11] = [
    Rule::SpeakWhenAsked,
    Rule::OneAnswerEach,
    Rule::ValidJson,
    Rule::SameAnswers,
    Rule::NoClock,
    Rule::Strangers,
    Rule::FilesAreOutputs,
    Rule::TicksWork,
    Rule::ReferencesExist,
    Rule::CompleteView,
    Rule::EndsWithInput,
];

/// The number of messages in a short trial, and of pauses in a long one.
const FEW: usize = 20;

/// Some cores take seconds to start.
const NEW_PROCESSES_MAX: usize = 7;

/// Long enough to be seen by a clock of milliseconds.
const PAUSE: Duration = Duration::from_millis(30);

/// The scenarios that a core must pass.
const RUNS: [&str; 2] = ["check_calm", "check_faults"];

/// The kinds of violation by which a core breaks [`Rule::TicksWork`]. Too many steps or connections have other causes.
const SPINS: [&str; 2] = ["idle_ticks", "ticks_without_progress"];

/// Why a run fails with an adapter that offers no operations yet. The rules are tried all the same.
const NOT_SERVED: &str = "no client was served";

/// The seed of these runs.
pub const SEED: u64 = 1;
