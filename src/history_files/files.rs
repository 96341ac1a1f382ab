//! Checks a file or folder of any kind that `check` and `report` take.

use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;

use crate::history::format::kafka::KafkaFile;
use crate::history::format::nemesis::Fault;
use crate::history::format::{ParseError, ParseErrorKind, Subject, Unchecked};
use crate::history::objects::Clock;
use crate::history::workload::Promise;
use crate::history::workload::judgement::Finding;
use crate::history_files::check::{Checked, Options, Purpose, Unreadable, decide_loaded};
use crate::history_files::keys::KeyVerdicts;
use crate::history_files::reading::{Loaded, Watch, load};
use crate::history_files::workload::{self, JudgedWorkload};
use crate::history_files::{folders, initial_value, kafka, unknown_fields, unread};
use crate::os::usage::cpu_time;

/// A file with its verdict. It has operations either in `subject`, in `kafka` or in `workload`.
#[derive(Debug)]
pub(crate) struct CheckedFile {
    pub checked: Checked,
    pub subject: Subject,
    /// The memory of the operations.
    pub kept_bytes: u64,
    pub unchecked: Unchecked,
    pub kafka: Option<KafkaFile>,
    pub workload: Option<JudgedWorkload>,
    pub keys: KeyVerdicts,
}

/// The choices of the command line that are not among the library's [`Options`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Choices {
    /// Further errors by which a failed compare-and-set says that it found another value.
    pub refusals: Vec<String>,
    pub promise: Option<Promise>,
    /// The command that is the user's model.
    pub model_command: Option<String>,
    /// The fields of operations that, as the user says, cannot change the verdict.
    pub ignored_fields: Vec<String>,
}

impl From<Checked> for CheckedFile {
    /// A file without operations.
    fn from(checked: Checked) -> CheckedFile {
        CheckedFile {
            checked,
            subject: Subject::default(),
            kept_bytes: 0,
            unchecked: Unchecked::default(),
            kafka: None,
            workload: None,
            keys: KeyVerdicts::default(),
        }
    }
}

impl CheckedFile {
    /// The model, in a word.
    pub fn model(&self) -> String {
        match (&self.kafka, &self.workload) {
            (Some(_), _) => kafka::MODEL.to_owned(),
            (_, Some(workload)) => workload.model().to_owned(),
            _ => self.checked.model(),
        }
    }

    /// The promise that was checked, unless it is linearizability.
    pub fn promise(&self) -> Option<Promise> {
        self.workload.as_ref()?.promise
    }

    /// The anomalies of a workload beside that of the verdict.
    pub fn further_findings(&self) -> &[Finding] {
        self.workload.as_ref().and_then(|workload| workload.judgement.findings.get(1..)).unwrap_or_default()
    }

    /// The sentences about the keys, or about the promise.
    pub fn remarks(&self) -> Vec<String> {
        self.workload.as_ref().map_or_else(|| self.keys.sentences(), JudgedWorkload::remarks)
    }

    /// The events of the nemesis.
    pub fn faults(&self) -> &[Fault] {
        let of_workload = self.workload.as_ref().map(|workload| &workload.history.faults);
        self.kafka.as_ref().map(|kafka| &kafka.faults).or(of_workload).unwrap_or(&self.unchecked.faults)
    }

    /// The notes, except for the anomalies of a Kafka workload that are listed with their keys.
    pub fn notes(&self) -> impl Iterator<Item = &ParseError> {
        self.checked.notes.iter().filter(|note| match &note.wrong {
            ParseErrorKind::Note { text } => self.keys.further().all(|conflict| conflict.message != *text),
            _ => true,
        })
    }

    /// The unit of a core's stamps: always time for a log.
    pub fn clock(&self) -> Clock {
        match (&self.kafka, &self.subject.objects) {
            (Some(file), _) => file.clock,
            (_, Some(history)) if self.subject.log_model.is_none() => history.clock,
            _ => self.workload.as_ref().map_or(Clock::Nanoseconds, |workload| workload.history.clock),
        }
    }
}

/// Reads and checks a file, or the history in a folder, until a signal comes. Also returns the file that was read.
pub(crate) fn check(
    path: &Path,
    options: &Options,
    choices: &Choices,
    interrupted: &AtomicBool,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> (PathBuf, Result<CheckedFile, Unreadable>) {
    let checked = |file: PathBuf| {
        let read = check_file(&file, options, choices, interrupted, hear);
        (file, read)
    };
    if path.as_os_str() == "-" || !path.is_dir() {
        return checked(path.to_owned());
    }
    let Some(file) = folders::history_in(path) else {
        return (path.to_owned(), Err(Unreadable::Load(folders::no_history(path))));
    };
    let (file, read) = checked(file);
    let lacks_polls = read.iter().flat_map(|read| &read.kafka).any(|kafka| kafka.history.first_blank_poll().is_some());
    folders::text_in(path).filter(|text| lacks_polls && *text != file).map_or((file, read), checked)
}

fn check_file(
    file: &Path,
    options: &Options,
    choices: &Choices,
    interrupted: &AtomicBool,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> Result<CheckedFile, Unreadable> {
    let (watch, cpu) = (Watch::new(options.time_max, Some(interrupted)), cpu_time());
    let loaded = load(file, options.bytes_max, &watch).map_err(Unreadable::Load)?;
    let is_chosen = choices.promise.is_some() || choices.model_command.is_some();
    let decided = match &loaded {
        Loaded::Whole(bytes) if is_chosen => workload::read_and_decide(bytes, options, choices, &watch).transpose(),
        Loaded::Whole(bytes) => kafka::read_and_decide(bytes, options, &watch),
        Loaded::Part { .. } => None,
    };
    if let Some(decided) = decided {
        let read = unknown_fields::heeded(decided.map_err(Unreadable::Parse)?, &choices.ignored_fields);
        return Ok(CheckedFile { checked: read.checked.measured(&watch, cpu), ..read });
    }
    let read = decide_loaded(loaded, Purpose::EveryKey, options, choices, &watch, hear)?;
    let mut checked = read.checked.measured(&watch, cpu);
    let hint = initial_value::hint(&read.subject, &checked, &options.hints);
    checked.notes.extend(hint);
    checked.notes.extend(unread::note(&read.subject, &checked));
    Ok(CheckedFile { checked, ..read })
}
