//! How histories are read and decided: the flags that `check` and `report` share.

use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::simulate::show;
use crate::history::Model;
use crate::history::format::{FailedCas, Format, Hints, NilRead, Order, is_value};
use crate::history::workload::Promise;
use crate::history_files::check::{Options, Unreadable};
use crate::history_files::files::{self, CheckedFile, Choices};
use crate::progress::Task;
use crate::text::plain;

/// The meaning of a history's words, and the limits of the decision.
#[derive(Debug, clap::Args)]
pub struct Flags {
    /// The model of the histories, where the file leaves it open.
    #[arg(long, value_parser = parse_model, value_name = MODELS)]
    model: Option<Model>,
    /// The promise to check in place of linearizability. [default: that of the workload, if no model reads the history]
    #[arg(long, value_parser = parse_promise, value_name = "PROMISE", conflicts_with = "model")]
    promise: Option<Promise>,
    /// A command that is the model: it answers for one state and one operation. See `kraftbed help history-models`.
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["model", "promise"])]
    #[arg(conflicts_with_all = ["initial", "failed_cas", "refusals", "nil_read"])]
    model_command: Option<String>,
    /// A field of the operations that cannot change the verdict. A history with another unknown field does not pass.
    #[arg(long = "ignore-field", value_name = "NAME")]
    ignored_fields: Vec<String>,
    /// The format of the files, if it is not recognised.
    #[arg(long = "input-format", visible_alias = "format", value_parser = parse_format, value_name = FORMATS)]
    format: Option<Format>,
    /// The initial value of a register or a counter, or a bank's total, as the history would write it: 0, "a", [1 2]. [default: nil]
    #[arg(long, value_parser = parse_value, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// The meaning of a failed compare-and-set: it did not happen, or it found another value.
    #[arg(long, value_parser = parse_failed_cas, value_name = "did-not-happen|refused")]
    failed_cas: Option<FailedCas>,
    /// A further error by which a failed compare-and-set says that it found another value; implies --failed-cas refused.
    #[arg(long = "refusal", value_name = "ERROR", allow_hyphen_values = true)]
    refusals: Vec<String>,
    /// The meaning of a read that returned nil: nothing is known, or the key had no value.
    #[arg(long, value_parser = parse_nil_read, value_name = "silent|observes")]
    nil_read: Option<NilRead>,
    /// The order of events, where times and lines contradict each other.
    #[arg(long, value_parser = parse_order, value_name = "lines|times")]
    order: Option<Order>,
    /// How long each history may take, reading it included, such as 500ms or 30s.
    #[arg(long = "time-limit", visible_alias = "timeout", value_parser = parse_time, allow_hyphen_values = true, value_name = "TIME")]
    timeout: Option<Duration>,
    /// The memory for each history, such as 512MB or 4GiB: for its unpacked text, its operations, and the search.
    #[arg(long, value_parser = numbers::bytes, value_name = "BYTES", default_value = "1GiB")]
    memory: u64,
    /// Operations that the search through each key may try.
    #[arg(long, value_parser = numbers::whole(1..=u64::MAX))]
    steps: Option<u64>,
    /// Threads. [default: one for each processor]
    #[arg(long, short, value_parser = numbers::whole::<u16>(1..=1024))]
    jobs: Option<u16>,
}

impl Flags {
    /// These options as command-line arguments.
    pub fn words(&self) -> String {
        let failed_cas = self.failed_cas.map(|said| match said {
            FailedCas::DidNotHappen => "did-not-happen",
            FailedCas::Refused => "refused",
        });
        let nil_read = self.nil_read.map(|said| match said {
            NilRead::Silent => "silent",
            NilRead::Observes => "observes",
        });
        let order = self.order.map(|order| match order {
            Order::Lines => "lines",
            Order::Times => "times",
        });
        let said = [
            ("--model", self.model.map(Model::name)),
            ("--promise", self.promise.map(Promise::name)),
            ("--model-command", self.model_command.as_deref()),
            ("--input-format", self.format.map(Format::name)),
            ("--initial", self.initial.as_deref()),
            ("--failed-cas", failed_cas),
            ("--nil-read", nil_read),
            ("--order", order),
        ];
        let refusals = self.refusals.iter().map(|error| ("--refusal", Some(error.as_str())));
        let ignored = self.ignored_fields.iter().map(|name| ("--ignore-field", Some(name.as_str())));
        said.into_iter()
            .chain(refusals)
            .chain(ignored)
            .filter_map(|(flag, said)| Some(format!(" {flag} {}", plain::word(said?))))
            .collect()
    }

    /// Checks a file or a folder, and shows the progress. Also returns the file that was read.
    pub(crate) fn check(
        &self,
        path: &Path,
        options: &Options,
        interrupted: &Interrupted,
    ) -> (PathBuf, Result<CheckedFile, Unreadable>) {
        let task = Task::begin(format_args!("checking {}", path.display())).within(self.timeout);
        let hear = |done: usize, keys: usize| task.note(format!("{done} of {} decided", plain::counted(keys, "key")));
        let choices = Choices {
            refusals: self.refusals.clone(),
            promise: self.promise,
            model_command: self.model_command.clone(),
            ignored_fields: self.ignored_fields.clone(),
        };
        files::check(path, options, &choices, interrupted.flag(), &hear)
    }

    /// As options; a search may try so many operations unless told otherwise.
    pub fn options(&self, steps_max: u64) -> Options {
        Options {
            hints: Hints {
                format: self.format,
                model: self.model,
                failed_cas: self.failed_cas.or((!self.refusals.is_empty()).then_some(FailedCas::Refused)),
                nil_read: self.nil_read,
                initial: self.initial.clone(),
                order: self.order,
            },
            time_max: self.timeout,
            bytes_max: self.memory,
            steps_max: self.steps.unwrap_or(steps_max),
            jobs: self.jobs.map_or_else(show::default_jobs, usize::from),
        }
    }
}

fn parse_model(text: &str) -> Result<Model, String> {
    let others = "for transactions, counters and other workloads, leave --model out, or see --promise";
    Model::parse(text).ok_or_else(|| format!("expected one of {MODELS}, found {text}; {others}"))
}

fn parse_promise(text: &str) -> Result<Promise, String> {
    let found = Promise::ALL.into_iter().find(|promise| promise.name() == text);
    found.ok_or_else(|| format!("expected one of {}, found {text}", Promise::ALL.map(Promise::name).join("|")))
}

fn parse_format(text: &str) -> Result<Format, String> {
    Format::parse(text).ok_or_else(|| format!("expected one of {FORMATS}, found {text}"))
}

fn parse_failed_cas(text: &str) -> Result<FailedCas, String> {
    match text {
        "did-not-happen" => Ok(FailedCas::DidNotHappen),
        "refused" => Ok(FailedCas::Refused),
        _ => Err(format!("expected did-not-happen or refused, found {text}")),
    }
}

fn parse_nil_read(text: &str) -> Result<NilRead, String> {
    match text {
        "silent" => Ok(NilRead::Silent),
        "observes" => Ok(NilRead::Observes),
        _ => Err(format!("expected silent or observes, found {text}")),
    }
}

fn parse_order(text: &str) -> Result<Order, String> {
    match text {
        "lines" => Ok(Order::Lines),
        "times" => Ok(Order::Times),
        _ => Err(format!("expected lines or times, found {text}")),
    }
}

fn parse_value(text: &str) -> Result<String, String> {
    let wrong = || format!("expected one value as a history would write it, such as 0, nil or \"a\", found {text:?}");
    Some(text.to_owned()).filter(|text| is_value(text)).ok_or_else(wrong)
}

fn parse_time(text: &str) -> Result<Duration, String> {
    numbers::positive_duration(&numbers::with_unit(text))
}

const MODELS: &str = "register|cas-register|kv|log|queue|set|mutex|producer";

const FORMATS: &str = "edn|porcupine-kv|json|jepsen-log|etcd-log|columns|jsonl";
