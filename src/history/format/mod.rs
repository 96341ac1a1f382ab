//! Reads recorded histories, from the bytes of a file to a history, or to an error with its line and column.
//!
//! | format | looks like | file |
//! |---|---|---|
//! | [`Format::Edn`] | `{:process 0, :type :invoke, :f :read, :value nil}`, one after another or in a vector (Jepsen, Knossos) | [`jepsen`] |
//! | [`Format::Edn`] | `{:process 0, :type :ok, :f :append, :value ["c0-1"], :offset 7}`: a log, as our export has it | [`logs`] |
//! | [`Format::PorcupineKv`] | the same with `:key`, as Porcupine's key-value histories have it | [`jepsen`] |
//! | [`Format::Json`] | `{"process": 0, "type": "invoke", "f": "read"}`, the same in JSON: lines, an array, an object | [`jepsen`] |
//! | [`Format::JepsenLog`] | `… jepsen.print: 0 :invoke :read nil`, the lines of a Jepsen log and of `history.txt` | [`jepsen_log`] |
//! | [`Format::EtcdLog`] | `INFO  jepsen.util - 0 :invoke :read nil`, those of 2015, with Porcupine's meaning | [`jepsen_log`] |
//! | [`Format::Columns`] | `client call return key kind a b ambiguous`, eight columns | [`columns`] |
//! | [`Format::Lines`] | `{"client":3,"invoked":10,"returned":20,"f":"append",…}`: our own, a line for each operation | [`lines`] |
//!
//! **Dialects.** The same words mean different things in different files: whether a compare-and-set that failed says that the
//! register differed or says nothing, whether a read of nothing is an observation, what a register holds at first. A [`Dialect`]
//! says which, each format has its usual one, and the result names the one that was used. Where the caller has not chosen, `meanings`
//! decides each completion by itself. (The first line of kraftbed's exports says that their reads of nothing are observations.)
//!
//! **Order.** Where a file is a sequence of events, their order in the file is their order. Where it gives two times for each
//! operation, times decide, and of events at one time calls come first: intervals are closed. A client keeps its own order ([`intervals`]).
//! Events whose times contradict the order of their lines are refused until the caller says which is meant ([`times`]).
//!
//! **What is not understood** is an error, or it is counted and named with its first place ([`skipped`]). Nothing is left out in silence.

mod alike;
pub(crate) mod allowance;
mod attempts;
mod body;
mod clock;
pub(crate) mod columns;
mod deletes;
pub(crate) mod edn;
mod elsewhere;
pub(crate) mod error_words;
pub(crate) mod event;
mod fields;
pub(crate) mod import;
pub(crate) mod intervals;
pub(crate) mod jepsen;
pub(crate) mod jepsen_log;
mod json_log;
pub(crate) mod kafka;
mod keys;
mod late_values;
mod line;
mod line_writer;
pub(crate) mod lines;
mod locks;
pub(crate) mod logs;
pub(crate) mod meanings;
mod missing_keys;
mod models;
pub(crate) mod names;
pub(crate) mod nemesis;
mod number;
pub(crate) mod operation_kind;
pub(crate) mod origins;
pub(crate) mod pair;
pub(crate) mod parse_error;
mod porcupine;
pub(crate) mod prefix;
pub(crate) mod recording;
mod refusals;
pub(crate) mod skipped;
mod text;
pub(crate) mod times;
pub(crate) mod unknown_fields;
pub(crate) mod workload;

pub use allowance::Allowance;
pub(crate) use import::{Unchecked, import_with_refusals};
pub use import::{format_of, is_value};
pub use parse_error::{ParseError, ParseErrorKind};
pub use times::Order;

use crate::history::objects::{Entry, OPEN, ObjectHistory};
use crate::history::{Model, Operation, Outcome};

/// How a file is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Format {
    /// Jepsen's and Knossos' maps.
    Edn,
    /// Porcupine's maps with keys.
    PorcupineKv,
    /// Jepsen's maps in JSON.
    Json,
    /// Jepsen's log lines.
    JepsenLog,
    /// Those of 2015, as Porcupine understands them.
    EtcdLog,
    /// Eight columns.
    Columns,
    /// Our JSON lines.
    Lines,
}

/// The meaning of a failed compare-and-set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FailedCas {
    /// It did not happen, for whatever reason. (Knossos.)
    DidNotHappen,
    /// It found something other than what it expected. (The etcd logs of Porcupine.)
    Refused,
}

/// The meaning of a read that returned nil.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NilRead {
    /// Nothing: Knossos' registers allow it in any state.
    Silent,
    /// That nothing was there.
    Observes,
}

/// The meaning of a file's words.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Dialect {
    /// A compare-and-set that failed.
    pub failed_cas: FailedCas,
    /// A read that found nothing.
    pub nil_read: NilRead,
    /// The initial value of a register, as the file would write it.
    pub initial: String,
}

/// The caller's knowledge of a file. Without a hint, the reader infers the meaning or uses the default of the format.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hints {
    /// How it is written.
    pub format: Option<Format>,
    pub model: Option<Model>,
    /// The meaning of a failed compare-and-set.
    pub failed_cas: Option<FailedCas>,
    /// The meaning of a read that returned nil.
    pub nil_read: Option<NilRead>,
    /// The initial value of a register.
    pub initial: Option<String>,
    /// The order of events, where the order of the lines and the times differ.
    pub order: Option<Order>,
}

/// A history that was read.
#[derive(Clone, Debug)]
pub struct Imported {
    /// How it was written.
    pub format: Format,
    /// The dialect in which the words were read; `None` if no word depended on it.
    pub dialect: Option<Dialect>,
    /// Operations that were asked for, those included that say nothing.
    pub operations: u64,
    /// Bytes that the operations take, with the texts of their values.
    pub kept_bytes: u64,
    /// Parts of the file that were skipped, and words with more than one possible meaning, each with its place.
    pub notes: Vec<ParseError>,
    /// The operations.
    pub subject: Subject,
}

/// The subject of the operations. kraftbed's own runs may have both.
#[derive(Clone, Debug, Default)]
pub struct Subject {
    /// Registers, texts, queues, sets, locks.
    pub objects: Option<Box<ObjectHistory>>,
    /// The operations of one log. In the history of a run, also those by key.
    pub log: Vec<Operation>,
    /// The model of the log, `log` or `producer`; `None` if there is no log.
    pub log_model: Option<Model>,
}

impl Format {
    pub const ALL: [Format; 7] = [
        Format::Edn,
        Format::PorcupineKv,
        Format::Json,
        Format::JepsenLog,
        Format::EtcdLog,
        Format::Columns,
        Format::Lines,
    ];

    /// The name on the command line and in results.
    pub fn name(self) -> &'static str {
        match self {
            Format::Edn => "edn",
            Format::PorcupineKv => "porcupine-kv",
            Format::Json => "json",
            Format::JepsenLog => "jepsen-log",
            Format::EtcdLog => "etcd-log",
            Format::Columns => "columns",
            Format::Lines => "jsonl",
        }
    }

    /// The format of that name.
    pub fn parse(name: &str) -> Option<Format> {
        Format::ALL.into_iter().find(|format| format.name() == name)
    }

    /// The usual dialect of this format.
    pub(crate) fn dialect(self) -> Dialect {
        let (failed_cas, nil_read) = match self {
            Format::Edn | Format::Json | Format::JepsenLog => (FailedCas::DidNotHappen, NilRead::Silent),
            Format::PorcupineKv | Format::Lines => (FailedCas::DidNotHappen, NilRead::Observes),
            Format::EtcdLog | Format::Columns => (FailedCas::Refused, NilRead::Observes),
        };
        Dialect { failed_cas, nil_read, initial: "nil".to_owned() }
    }
}

impl Imported {
    /// The number of answers that can be checked, because they say something about the state of the object. An
    /// acknowledged write says nothing about it. Without any such answer, a verdict would mean nothing.
    pub fn answers(&self) -> u64 {
        let Subject { objects, log, .. } = &self.subject;
        // In the history of a run, the log also has the operations by key.
        let is_alone = |operation: &&Operation| objects.is_none() || operation.ask.is_on_log();
        let is_told = |operation: &&Operation| matches!(operation.outcome, Outcome::Ok(_));
        let of_log = log.iter().filter(is_alone).filter(is_told).count();
        let is_answered = |entry: &&Entry| entry.ret != OPEN && entry.action.is_observation();
        let of_objects = objects.as_ref().map_or(0, |history| history.entries.iter().filter(is_answered).count());
        (of_log + of_objects) as u64
    }

    /// The models of the subject; usually one.
    pub fn models(&self) -> Vec<Model> {
        let objects = self.subject.objects.as_ref().map(|history| history.model);
        self.subject.log_model.into_iter().chain(objects).collect()
    }
}

impl From<ObjectHistory> for Subject {
    fn from(history: ObjectHistory) -> Subject {
        Subject { objects: Some(Box::new(history)), ..Subject::default() }
    }
}

impl std::fmt::Display for Dialect {
    /// As `kraftbed check` is told.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let failed_cas = match self.failed_cas {
            FailedCas::DidNotHappen => "did-not-happen",
            FailedCas::Refused => "refused",
        };
        let nil_read = match self.nil_read {
            NilRead::Silent => "silent",
            NilRead::Observes => "observes",
        };
        write!(f, "--initial {} --failed-cas {failed_cas} --nil-read {nil_read}", self.initial)
    }
}
