//! Events of a log in EDN: `:append` of values, `:tail`, `:poll`, as `kraftbed export --output-format jepsen` writes them.
//!
//! ```text
//! {:process 3, :type :invoke, :f :append, :value ["c3-0" "c3-1"]}
//! {:process 3, :type :ok, :f :append, :value ["c3-0" "c3-1"], :offset 7}
//! {:process 4, :type :ok, :f :tail, :value 9}
//! {:process 5, :type :invoke, :f :poll, :value {:from 7}}
//! {:process 5, :type :ok, :f :poll, :value [[7 "c3-0"] [8 "c3-1"]], :next 9}
//! {:process 5, :type :ok, :f :tail, :value :unreadable, :error "bytes that are no records"}
//! ```
//!
//! Texts grow by `:append`, too: values are appended to a log where the file says of itself that it is ours, where anything is
//! polled or asked for its tail, or where the caller says so. Several processes may be one client, which `:client` says.
//! Times decide if each is later than the one before. If one is missing, or two are equal, the order of the file decides.

use std::collections::BTreeMap;

use hashbrown::HashTable;

use crate::history::format::event::{Asked, LogEvent, UNTIMED};
use crate::history::format::names::{Form, Values};
use crate::history::format::number::natural;
use crate::history::format::operation_kind::Kind;
use crate::history::format::parse_error::{Bad, ParseErrorKind, line_of};
use crate::history::name::NIL;
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome, value};
use crate::time::Instant;

/// Whether these events have times that go on.
pub fn are_timed(events: &[LogEvent]) -> bool {
    events.iter().all(|event| event.time != UNTIMED) && events.is_sorted_by_key(|event| event.time)
}

/// The operations of these events, in the order of their calls.
pub fn operations(bytes: &[u8], events: &[LogEvent], values: &Values) -> Result<Vec<Operation>, Bad> {
    let is_timed = are_timed(events);
    let moment = |place: usize| if is_timed { events[place].time } else { place as u64 };
    let mut operations: Vec<Operation> = Vec::new();
    let mut under_way: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
    let mut appended: HashTable<u64> = HashTable::new();
    for (place, event) in events.iter().enumerate() {
        let wrong = |wrong: ParseErrorKind| Bad { at: event.at as usize, wrong };
        let process = event.process;
        if event.kind == Kind::Invoke {
            let ask = ask(event, values).map_err(wrong)?;
            if let Invocation::Append { values } = &ask {
                values.iter().try_for_each(|&value| append(&mut appended, value)).map_err(wrong)?;
            }
            let (client, invoked) = (ClientId(event.client), Instant(moment(place)));
            operations.push(Operation { client, ask, invoked, returned: None, outcome: Outcome::Open });
            if let Some((before, _)) = under_way.insert(process, (place, operations.len() - 1)) {
                let line = line_of(bytes, events[before].at as usize);
                return Err(wrong(ParseErrorKind::AsksTwice { process, line }));
            }
            continue;
        }
        let (asked, operation) =
            under_way.remove(&process).ok_or_else(|| wrong(ParseErrorKind::NeverAsked { process }))?;
        let call = &events[asked];
        if call.asked != event.asked {
            let (asked, answered) = (call.asked.name().to_owned(), event.asked.name().to_owned());
            return Err(wrong(ParseErrorKind::OtherAnswer { asked, answered }));
        }
        let operation = &mut operations[operation];
        operation.outcome = match event.kind {
            Kind::Ok => Outcome::Ok(told(bytes, call, event, values).map_err(wrong)?),
            Kind::Fail => Outcome::Failed,
            Kind::Info | Kind::Invoke => continue,
        };
        operation.returned = Some(Instant(moment(place)));
    }
    Ok(operations)
}

fn ask(event: &LogEvent, values: &Values) -> Result<Invocation, ParseErrorKind> {
    match event.asked {
        Asked::Append => {
            // One value may stand without brackets.
            let alone = [event.value];
            let forms = if let Form::One(_) = event.value { &alone[..] } else { values.forms(event.value) };
            let appended = forms.iter().map(|&form| number(form, values));
            Ok(Invocation::Append { values: appended.collect::<Result<_, _>>()? })
        }
        Asked::Tail => Ok(Invocation::Tail),
        Asked::Poll => {
            let spelled = values.spelled(event.value);
            // JSON has no keywords.
            let rest = spelled.strip_prefix("{:from ").or_else(|| spelled.strip_prefix("{from "));
            let from = rest.and_then(|rest| natural(rest.strip_suffix('}')?.as_bytes()));
            let wrong = || ParseErrorKind::Expected { expected: "{:from OFFSET}", found: spelled.clone() };
            Ok(Invocation::Read { from: from.ok_or_else(wrong)? })
        }
    }
}

fn told(bytes: &[u8], call: &LogEvent, event: &LogEvent, values: &Values) -> Result<Completion, ParseErrorKind> {
    let spelled = values.spelled(event.value);
    if spelled == UNREADABLE {
        let reason = values.spelled(event.error);
        return Ok(Completion::Unreadable {
            reason: if event.error == Form::One(NIL) { String::new() } else { reason },
        });
    }
    match event.asked {
        Asked::Append => {
            let asked = values.spelled(call.value);
            if asked != spelled && event.value != Form::One(NIL) {
                let line = line_of(bytes, call.at as usize);
                let [asked, answered] = [asked, spelled].map(|values| format!("append {values}"));
                return Err(ParseErrorKind::OtherValue { asked, answered, line });
            }
            Ok(Completion::Appended { offset: event.place.ok_or(ParseErrorKind::Missing { what: ":offset" })? })
        }
        Asked::Tail => {
            let wrong = || ParseErrorKind::Expected { expected: "an offset", found: spelled.clone() };
            Ok(Completion::Tail { end: natural(spelled.as_bytes()).ok_or_else(wrong)? })
        }
        Asked::Poll => {
            if matches!(event.value, Form::One(name) if name != NIL) {
                return Err(ParseErrorKind::Expected { expected: "[[offset value] …]", found: spelled });
            }
            let pair = |&form: &Form| {
                let wrong = || ParseErrorKind::Expected { expected: "[offset value]", found: values.spelled(form) };
                let (offset, value) = values.pair(form).ok_or_else(wrong)?;
                let offset = natural(values.spelled(offset).as_bytes()).ok_or_else(wrong)?;
                Ok((offset, number(value, values)?))
            };
            let read = values.forms(event.value).iter().map(pair).collect::<Result<_, _>>()?;
            Ok(Completion::Read { values: read, next: event.place.ok_or(ParseErrorKind::Missing { what: ":next" })? })
        }
    }
}

fn number(form: Form, values: &Values) -> Result<u64, ParseErrorKind> {
    let text = values.spelled(form);
    let wrong = || ParseErrorKind::Expected { expected: "a number, or a value such as \"c3-17\"", found: text.clone() };
    natural(text.as_bytes()).or_else(|| value::parse(&text)).ok_or_else(wrong)
}

/// The error for an operation on one of several logs. Offsets of one say nothing of another.
pub(in crate::history::format) fn has_key(at: usize) -> Bad {
    Bad::expected(at, "operations on one log, without a key (each log can have its own file)", "a key")
}

/// Remembers a value, which must not have been there before.
pub(in crate::history::format) fn append(appended: &mut HashTable<u64>, value: u64) -> Result<(), ParseErrorKind> {
    if appended.find(value::hash(value), |&other| other == value).is_some() {
        return Err(ParseErrorKind::AppendedTwice { value: value::name(value) });
    }
    appended.insert_unique(value::hash(value), value, |&value| value::hash(value));
    Ok(())
}

/// The value of an answer that nothing could have given.
pub const UNREADABLE: &str = ":unreadable";
