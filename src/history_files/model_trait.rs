//! A model that the user writes in Rust, and the check of a history against it.

use std::fmt::Debug;
use std::hash::Hash;

use serde_json::Value;

use crate::history::format::workload::Fields;
use crate::history_files::check::{Checked, Options, Unreadable};
use crate::history_files::model_cache::Source;
use crate::history_files::model_process::Failure;
use crate::history_files::own_model;
use crate::history_files::reading::Watch;
use crate::history_files::workload::{self, JudgedWorkload, Read};
use crate::os::usage::cpu_time;

/// The rules of an object that handles one operation at a time.
///
/// An operation is a JSON object with all fields that the file has for it. These are always there:
///
/// | field | holds |
/// |---|---|
/// | `f` | the operation's name |
/// | `outcome` | `ok`, `failed`, or `open` if the client does not know whether it took effect |
/// | `value` | the value of a successful completion, and otherwise that of the invocation; `null` without one |
/// | `client`, `invoked`, `returned` | the client, and two times in nanoseconds, or two lines of a file without times |
///
/// Where the two events of an operation differ, the other value is under `invocation` or `completion`. Keywords of EDN
/// become strings without the colon, and sets become arrays. [`check_with_model`] has an example.
pub trait OwnModel {
    /// Equal states must allow the same operations.
    type State: Debug + Eq + Hash;

    /// The state of each key before its first operation.
    fn initial(&self) -> Self::State;

    /// All states in which the operation can leave `state`. There is none if it cannot have ended as it did.
    ///
    /// For an open operation, these are the states after any effect that it may have had: the checker itself tries the
    /// case that it had none. For a failed one, this is `state`, or none if its error rules `state` out. Each answer is
    /// kept, so it must depend only on the arguments.
    fn step(&self, state: &Self::State, operation: &Value) -> Vec<Self::State>;

    /// The object to which an operation belongs, if objects are independent. Each key is then checked by itself, which
    /// is much faster. Either all operations have a key, or none.
    fn key(&self, _operation: &Value) -> Option<String> {
        None
    }

    /// Whether an operation leaves every state as it is. The search need not try such operations in several orders.
    fn is_read_only(&self, _operation: &Value) -> bool {
        false
    }

    /// Whether [`step`](OwnModel::step) can do without a field. Operations that differ only in such fields share their
    /// answers, and are not tried in several orders.
    fn ignores(&self, _field: &str) -> bool {
        false
    }
}

/// Checks whether a history is linearizable by a model of your own. It may have any format except `columns`.
///
/// Of the hints, only the format and the order apply. The search has one thread. A model that breaks a rule of
/// [`OwnModel`] gives an error with the line of the operation.
///
/// In this log, an append may name the end that it expects. The second append should have been refused:
///
/// ```
/// use kraftbed::campaign::check::{Options, OwnModel, Value, Verdict, check_with_model};
///
/// struct ConditionalLog;
///
/// impl OwnModel for ConditionalLog {
///     /// The end of the log.
///     type State = u64;
///
///     fn initial(&self) -> u64 {
///         0
///     }
///
///     fn step(&self, &end: &u64, append: &Value) -> Vec<u64> {
///         if append["outcome"] == "failed" {
///             vec![end]
///         } else if append["if_end_is"].as_u64().is_none_or(|expected| expected == end) {
///             vec![end + 1]
///         } else {
///             Vec::new()
///         }
///     }
/// }
///
/// let history = r#"
///     {"client":1,"invoked":10,"returned":20,"f":"append","if_end_is":0,"outcome":"ok"}
///     {"client":2,"invoked":30,"returned":40,"f":"append","if_end_is":0,"outcome":"ok"}"#;
/// let checked = check_with_model(history.as_bytes(), &ConditionalLog, &Options::default()).expect("a history");
/// let Verdict::NotLinearizable { message, core, .. } = checked.verdict else { panic!("a violation") };
/// assert!(message.contains("the state 1 before it"));
/// assert_eq!(core.len(), 2);
/// ```
pub fn check_with_model(bytes: &[u8], model: &impl OwnModel, options: &Options) -> Result<Checked, Unreadable> {
    let (watch, cpu) = (Watch::new(options.time_max, None), cpu_time());
    let checked = match workload::read(bytes, options, Fields::All, &watch).map_err(Unreadable::Parse)? {
        Read::Whole(history) => {
            let judged = own_model::judge_by(&history, InRust(model), &[], options, &watch);
            JudgedWorkload { judgement: judged.map_err(Unreadable::Parse)?, history, promise: None }.checked()
        }
        Read::Part(unread) => unread,
    };
    Ok(checked.measured(&watch, cpu))
}

struct InRust<'m, M>(&'m M);

impl<M: OwnModel> Source for InRust<'_, M> {
    type State = M::State;

    fn initial(&self) -> M::State {
        self.0.initial()
    }

    fn step(&mut self, state: &M::State, operation: &str) -> Result<Vec<M::State>, Failure> {
        // The text takes a small part of the memory of the value.
        let operation = serde_json::from_str(operation);
        let operation = operation.map_err(|error| Failure::Broken(format!("cannot be given it: {error}")))?;
        Ok(self.0.step(state, &operation))
    }

    fn key(&self, operation: &Value) -> Result<Option<String>, String> {
        Ok(self.0.key(operation))
    }

    fn is_read_only(&self, operation: &Value) -> bool {
        self.0.is_read_only(operation)
    }

    fn ignores(&self, field: &str) -> bool {
        self.0.ignores(field)
    }

    fn describe(&self, state: &M::State) -> String {
        format!("{state:?}")
    }
}
