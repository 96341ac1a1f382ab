//! A core behind its pipe: asks one message at a time, and finds out whether the answer keeps the rules.

use std::collections::BTreeSet;
use std::fmt;
use std::future::poll_fn;
use std::task::Poll;

use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::scenario::Fault;
use crate::sim::adapter_protocol::answer::{Answer, Output, Prevented};
use crate::sim::adapter_protocol::declared::Declared;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Fields, Hello, Message, PROTOCOL};
use crate::sim::adapter_protocol::spelling::misspelt;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::adapter_protocol::{labels, reader};

pub use crate::scenario::core_settings::{is_switch, split_settings, with_setting};

/// Gives a line to a core and returns its answer, both without the end of the line. While the answer is `Pending`,
/// other runs have their turn, and then the pipe is called with the same line again.
pub type Pipe = Box<dyn FnMut(&[u8]) -> Poll<Result<Vec<u8>, CoreError>>>;

/// A rule of the protocol, by its number in `src/adapters/PROTOCOL.md`. It is displayed with its title on that page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    SpeakWhenAsked = 1,
    OneAnswerEach = 2,
    ValidJson = 3,
    SameAnswers = 4,
    NoClock = 5,
    Strangers = 6,
    FilesAreOutputs = 7,
    TicksWork = 8,
    ReferencesExist = 9,
    CompleteView = 10,
    EndsWithInput = 11,
}

impl Rule {
    /// The text of the fact `rule` in a violation. It is part of a signature, so it never changes.
    pub fn demand(self) -> &'static str {
        match self {
            Rule::SpeakWhenAsked => "speak when asked",
            Rule::OneAnswerEach => "one answer for each message",
            Rule::ValidJson => "valid JSON, with the fields and types of the protocol",
            Rule::SameAnswers => "the same lines in, the same bytes out",
            Rule::NoClock => "time is `now`, chance is `seed`",
            Rule::Strangers => "nodes are strangers",
            Rule::FilesAreOutputs => "files are outputs",
            Rule::TicksWork => "a `tick` does what is due",
            Rule::ReferencesExist => "references exist",
            Rule::CompleteView => "the first `view` is complete",
            Rule::EndsWithInput => "the end of standard input ends the process",
        }
    }

    /// The rule as messages name it.
    fn title(self) -> &'static str {
        match self {
            Rule::NoClock => "take the time from `now`, and random numbers from `seed`",
            Rule::Strangers => "nodes share no state",
            other => other.demand(),
        }
    }

    /// The error of a core that breaks it.
    pub fn broken(self, what: impl fmt::Display) -> CoreError {
        CoreError::Broken(self, what.to_string())
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "rule {}, {}", *self as u8, self.title())
    }
}

/// Why a core gives no answer that can be used.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CoreError {
    /// It took too long. Whether an answer would have come is not known.
    Silent(String),
    /// It broke a rule of the protocol.
    Broken(Rule, String),
    /// Its process has ended in this way, which breaks [`Rule::SpeakWhenAsked`].
    Ended(String),
}

impl fmt::Display for CoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CoreError::Silent(why) => f.write_str(why),
            CoreError::Ended(how) => write!(f, "the core has ended {how}"),
            CoreError::Broken(rule, what) => write!(f, "{rule}: {what}"),
        }
    }
}

impl std::error::Error for CoreError {}

/// A core that has said what it is. It plays all nodes of a run that have this core, one run after another.
pub struct Core {
    pipe: Pipe,
    hello: Hello,
    pub(crate) declared: Declared,
    line: Vec<u8>,
    /// The reports of cures in all answers so far.
    pub(super) prevented: Vec<Prevented>,
    /// The kinds of its labels so far.
    label_kinds: BTreeSet<String>,
}

impl fmt::Debug for Core {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Core").field("hello", &self.hello).finish_non_exhaustive()
    }
}

impl Core {
    /// Asks the program what it is.
    pub fn open(mut pipe: Pipe) -> Result<Core, CoreError> {
        let line = Message { kind: "hello", to: None, fields: Fields::Hello { protocol: PROTOCOL } }.line();
        let answer = wait(poll_fn(|_| pipe(&line)))?;
        let mut hello: Hello = read(&line, &answer).map_err(|error| misfit(&answer).unwrap_or(error))?;
        let broken = |what: String| Err(Rule::ValidJson.broken(format!("{what}; it answered {}", shown(&answer))));
        if hello.kind != "hello_ok" {
            misfit(&answer).map_or(Ok(()), Err)?;
            return broken(format!("the answer to `hello` has the type {:?}, expected \"hello_ok\"", hello.kind));
        }
        if hello.protocol != PROTOCOL {
            return broken(format!("the core speaks protocol {}, expected {PROTOCOL}", hello.protocol));
        }
        match Declared::parse(&answer) {
            Ok(declared) => {
                let has_errors = declared.features.contains(&Feature::DiskErrors);
                if has_errors && !declared.features.contains(&Feature::Directories) {
                    return broken("`features` has `disk_errors`; expected `directories` with it".to_owned());
                }
                hello.faults.retain(|kind| match kind {
                    Fault::DiskFull => has_errors,
                    Fault::Offset | Fault::Jump => declared.features.contains(&Feature::WallClock),
                    _ => true,
                });
                Ok(Core { pipe, hello, declared, line, prevented: Vec::new(), label_kinds: BTreeSet::new() })
            }
            Err(what) => broken(what),
        }
    }

    /// The core's description of itself.
    pub fn hello(&self) -> &Hello {
        &self.hello
    }

    /// Whether its `hello_ok` lists this feature.
    pub(crate) fn has(&self, feature: Feature) -> bool {
        self.declared.features.contains(&feature)
    }

    /// Asks, and returns the answer with all its outputs.
    pub(crate) async fn reply(&mut self, line: Vec<u8>) -> Result<Answer, CoreError> {
        self.line = line;
        let line = poll_fn(|_| (self.pipe)(&self.line)).await?;
        let mut answer = reader::reply(&line).map_or_else(|| read(&self.line, &line), Ok)?;
        if let Some(kind) = &answer.kind {
            misfit(&line).map_or(Ok(()), Err)?;
            let text = answer.text.as_deref().unwrap_or("no reason");
            let what = format!("the core refuses a message with `{kind}`: {text}");
            return Err(Rule::ValidJson.broken(format!("{what}; it was asked {}", shown(&self.line))));
        }
        self.prevented.append(&mut answer.cured);
        for output in &answer.outputs {
            if let Output::Label(label) = output
                && self.has(Feature::Labels)
                && !self.label_kinds.contains(&label.kind)
            {
                self.label_kinds.insert(label.kind.clone());
            }
        }
        Ok(answer)
    }

    /// A warning for each misspelt feature, promise or kind of label.
    pub(super) fn warnings(&self) -> impl Iterator<Item = String> {
        let of_labels = self.label_kinds.iter().filter_map(|kind| misspelt("label", kind, &labels::KINDS));
        self.declared.warnings.iter().cloned().chain(of_labels)
    }

    /// An error that was found in the answer to the last message.
    pub fn broken(&self, rule: Rule, what: &str) -> CoreError {
        rule.broken(format!("{what}; the core was asked {}", shown(&self.line)))
    }
}

/// Whether this is the reason of an adapter that cannot run the build which it was given.
pub(crate) fn is_misfit(why: &str) -> bool {
    why.starts_with("the adapter does not fit ")
}

/// A misfit is no fault of the core, so it leaves the run undecided.
fn misfit(line: &[u8]) -> Option<CoreError> {
    let [answer]: [Value; 1] = serde_json::from_slice(line).ok()?;
    answer["text"].as_str().filter(|text| is_misfit(text)).map(|text| CoreError::Silent(crate::text::plain::line(text)))
}

/// Reads the one answer that a line must hold.
fn read<T: DeserializeOwned>(asked: &[u8], line: &[u8]) -> Result<T, CoreError> {
    let wrong = |rule: Rule, what: String| {
        rule.broken(format!("{what}; the core was asked {} and answered {}", shown(asked), shown(line)))
    };
    let mut answers: Vec<T> =
        serde_json::from_slice(line).map_err(|error| wrong(Rule::ValidJson, in_words(&error, line)))?;
    match answers.len() {
        1 => Ok(answers.remove(0)),
        count => Err(wrong(Rule::OneAnswerEach, format!("{count} answers to one message"))),
    }
}

/// The error of a line. Of a number that does not fit, serde names a type of Rust and no field; this names the field and its limit.
fn in_words(error: &serde_json::Error, line: &[u8]) -> String {
    let (error, whole) = (error.to_string(), serde_json::from_slice::<Value>(line).unwrap_or_default());
    let most = match error.rsplit_once("expected ").and_then(|(_, rest)| rest.split(' ').next()) {
        Some("u32") => u64::from(u32::MAX),
        Some("u64" | "usize") => (1 << 53) - 1,
        _ => return error,
    };
    let (mut open, mut found) = (vec![("", &whole)], Vec::new());
    while let Some((field, value)) = open.pop() {
        match value {
            Value::Array(elements) => open.extend(elements.iter().map(|element| (field, element))),
            Value::Object(fields) => open.extend(fields.iter().map(|(field, value)| (field.as_str(), value))),
            Value::Number(number) if error.contains(&format!("`{number}`")) => found.push((field, number)),
            _ => {}
        }
    }
    let Some((field, number)) = found.pop() else { return error };
    // Kafka's formats have signed epochs.
    let most = if field.ends_with("epoch") { i32::MAX as u64 } else { most };
    format!("`{field}` has {number}, expected a whole number from 0 to {most}")
}

/// The first difference between two answers, each with the text around it.
pub fn difference(one: &[u8], other: &[u8]) -> (String, String) {
    let at = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    let from = at.saturating_sub(SHOWN_BEFORE);
    let around = |line: &[u8]| {
        let before = if from > 0 { "… " } else { "" };
        let end = line.len().min(at + SHOWN_AFTER);
        let after = if end < line.len() { " …" } else { "" };
        format!("{before}{}{after}", String::from_utf8_lossy(line.get(from..end).unwrap_or_default()))
    };
    (around(one), around(other))
}

/// A line as messages quote it: of a long one, the beginning and the end.
pub fn shown(line: &[u8]) -> String {
    let text = String::from_utf8_lossy(line);
    let count = text.chars().count();
    if count <= SHOWN_CHARS {
        return text.into_owned();
    }
    let head: String = text.chars().take(SHOWN_CHARS * 3 / 4).collect();
    let tail: String = text.chars().skip(count - SHOWN_CHARS / 4).collect();
    format!("{head} … {tail}")
}

/// The longest quotation of a line.
const SHOWN_CHARS: usize = 400;

/// Bytes that are quoted before a difference.
const SHOWN_BEFORE: usize = 60;

/// Bytes that are quoted from a difference on.
const SHOWN_AFTER: usize = 100;
