//! Sentences about a wrong text that grows by appends.

use crate::history::explain::reason::{self, Fact, Reason};
use crate::history::explain::words::Words;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry};

/// Why this text cannot have been read.
pub(super) fn of_text(words: &Words<'_>, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
    if required.len() == 1 {
        return unwritten(words, all, last);
    }
    let read = written(words, last.a);
    let before = |entry: &&&Entry| entry.ret < last.call;
    let Some(other) = required.iter().filter(before).max_by_key(|entry| entry.ret) else {
        return forked(words, all, required, last);
    };
    // A later put of the beginning of the text would explain it.
    let puts = all.iter().filter(|entry| entry.action == Action::Write && read.starts_with(written(words, entry.a)));
    if puts.into_iter().any(|put| put.ret > other.call) {
        return None;
    }
    let (there, facts) = (written(words, other.a), vec![returned(words, other), returned(words, last)]);
    match other.action {
        Action::Append if !read.contains(there) => {
            Some(Reason::new(reason::MISSING_APPEND, facts).remark(format!("this text lacks {there:?}")))
        }
        Action::Append => {
            let before = &read[..read.find(there)?];
            let is_later = |entry: &&Entry| {
                let text = written(words, entry.a);
                entry.action == Action::Append && entry.call > other.ret && !text.is_empty() && before.contains(text)
            };
            let later = all.iter().find(is_later)?;
            let (text, moment) = (written(words, later.a), words.history.moment(later.call));
            let called = format!("{moment}, client {} began to append {text:?}", later.process);
            let reason = Reason::new(reason::REORDER, facts).fact(Fact { position: later.call, text: called });
            Some(reason.remark(format!("this text has {text:?} before {there:?}")).naming([*later]))
        }
        Action::Read if other.a != NIL && !read.starts_with(there) => {
            let anomaly = if there.starts_with(read) { reason::STALE_READ } else { reason::CONTRADICTORY_READS };
            Some(Reason::new(anomaly, facts).remark("the second text does not begin with the first"))
        }
        _ => None,
    }
}

/// Two reads at the same time, neither of which can be the later one where nothing was put.
fn forked(words: &Words<'_>, all: &[Entry], required: &[&Entry], last: &Entry) -> Option<Reason> {
    let [other] = required.iter().filter(|entry| **entry != last).copied().collect::<Vec<_>>()[..] else { return None };
    let (one, two) = (written(words, other.a), written(words, last.a));
    let goes_on = one.starts_with(two) || two.starts_with(one);
    if other.action != Action::Read || goes_on || all.iter().any(|entry| entry.action == Action::Write) {
        return None;
    }
    let facts = vec![returned(words, other), returned(words, last)];
    Some(Reason::new(reason::CONTRADICTORY_READS, facts).remark("neither text begins with the other"))
}

/// A text that cannot be put together from what was asked to be written by then.
fn unwritten(words: &Words<'_>, all: &[Entry], last: &Entry) -> Option<Reason> {
    let read = written(words, last.a);
    let asked = |action| {
        let asked = all.iter().filter(move |entry| entry.action == action && entry.call < last.ret);
        asked.map(|entry| written(words, entry.a)).filter(|text| !text.is_empty())
    };
    let appended: Vec<&str> = asked(Action::Append).collect();
    if read.len().saturating_mul(appended.len()) > COMPARED_MAX {
        return None;
    }
    // Up to where the text can have been written, if each append could have come as often as need be.
    let mut is_reached = vec![false; read.len() + 1];
    let initial = written(words, words.history.initial);
    for start in asked(Action::Write).chain([initial]).filter(|text| read.starts_with(text)) {
        is_reached[start.len()] = true;
    }
    for at in 0..read.len() {
        if is_reached[at] {
            for text in appended.iter().filter(|text| read.as_bytes()[at..].starts_with(text.as_bytes())) {
                is_reached[at + text.len()] = true;
            }
        }
    }
    let reached = is_reached.iter().rposition(|&is_reached| is_reached).unwrap_or(0);
    let (anomaly, remark) = match read.get(reached..) {
        Some("") => (reason::NO_ORDER, "no order of the writes until then gives this text".to_owned()),
        Some(rest) if reached > 0 => (reason::INVENTED, format!("nothing had written its end, {rest:?}, by then")),
        _ => (reason::INVENTED, "nothing had written this text by then".to_owned()),
    };
    Some(Reason::new(anomaly, vec![returned(words, last)]).remark(remark))
}

/// The return of an operation. Its text is in quotes, because it may be empty or have spaces.
fn returned(words: &Words<'_>, entry: &Entry) -> Fact {
    let verb = match entry.action {
        Action::Read => "read",
        Action::Append => "appended",
        _ => return words.returned(entry),
    };
    let (moment, text) = (words.history.moment(entry.ret), written(words, entry.a));
    Fact { position: entry.ret, text: format!("{moment}, client {} {verb} {text:?}", entry.process) }
}

fn written<'h>(words: &Words<'h>, name: Name) -> &'h str {
    if name == NIL { "" } else { words.history.values.text(name) }
}

/// Bytes of a text times appends that are compared for an explanation.
const COMPARED_MAX: usize = 50_000_000;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::elements::tests::told;

    #[test]
    fn texts_that_grow() {
        let sentence = |lines: &str| told(Model::Kv, lines).0;
        let append = |text: &str| format!(r#"0 invoke append "{text}"; 0 ok append "{text}""#);
        let read = |text: &str| format!(r#"1 invoke get nil; 1 ok get "{text}""#);
        let later = format!("{}; {}", read("a"), append("a"));
        assert_eq!(
            sentence(&later),
            "invented value: at line 2, client 1 read \"a\". Nothing had written this text by then"
        );
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("ab"))),
            "invented value: at line 4, client 1 read \"ab\". Nothing had written its end, \"b\", by then"
        );
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("aa"))),
            "no valid order: at line 4, client 1 read \"aa\". No order of the writes until then gives this text"
        );
        let lines = [append("a"), append("b"), read("ba")].join("; ");
        assert_eq!(
            sentence(&lines),
            "reorder: at line 2, client 0 appended \"a\". At line 3, client 0 began to append \"b\". At line 6, \
             client 1 read \"ba\". This text has \"b\" before \"a\""
        );
        let lines = r#"0 invoke append "a"; 1 invoke append "b"; 2 invoke get nil; 3 invoke get nil; 2 ok get "a"; 3 ok get "b""#;
        assert_eq!(
            sentence(lines),
            "contradictory reads: at line 5, client 2 read \"a\". At line 6, client 3 read \"b\". Neither text \
             begins with the other"
        );
    }
}
