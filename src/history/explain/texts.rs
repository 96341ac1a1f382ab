//! Sentences about a wrong text that grows by appends.

use crate::history::explain::reason::Reason;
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
    let (there, moment, seen) = (written(words, other.a), words.history.moment(other.ret), words.seen(last));
    match other.action {
        Action::Append if !read.contains(there) => Some(Reason::new(format!(
            "{seen}, which lacks {there:?} although its append was acknowledged to client {} {moment}",
            other.process
        ))),
        Action::Append => {
            let before = &read[..read.find(there)?];
            let is_later = |entry: &&Entry| {
                let text = written(words, entry.a);
                entry.action == Action::Append && entry.call > other.ret && !text.is_empty() && before.contains(text)
            };
            let later = all.iter().find(is_later)?;
            let (text, asked) = (written(words, later.a), words.history.moment(later.call));
            let text = format!(
                "{seen}, in which {text:?} stands before {there:?}, although the append of {there:?} was acknowledged to client {} \
                 {moment}, before that of {text:?} was asked, {asked}",
                other.process
            );
            Some(Reason::with(text, vec![*later]))
        }
        Action::Read if other.a != NIL && !read.starts_with(there) => Some(Reason::new(format!(
            "{seen}, which does not go on from {there:?}, read by client {} {moment}",
            other.process
        ))),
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
    let (first, second) = (words.seen(other), words.seen(last));
    Some(Reason::new(format!("{first}, and {second}: {FORKED}")))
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
    let seen = words.seen(last);
    Some(Reason::new(match read.get(reached..) {
        Some("") => format!("{seen}{UNWRITTEN} so often by then"),
        Some(rest) if reached > 0 => {
            format!("{seen}, which goes on with {rest:?} after {:?}{UNWRITTEN} by then", &read[..reached])
        }
        _ => format!("{seen}{UNWRITTEN} by then"),
    }))
}

fn written<'h>(words: &Words<'h>, name: Name) -> &'h str {
    if name == NIL { "" } else { words.history.values.text(name) }
}

/// For a text without a write.
const UNWRITTEN: &str = ", which nothing had written";

/// For two texts of which neither begins with the other.
const FORKED: &str = "neither text goes on from the other";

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
        assert_eq!(sentence(&later), "read of a by client 1 at line 2, which nothing had written by then");
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("ab"))),
            "read of ab by client 1 at line 4, which goes on with \"b\" after \"a\", which nothing had written by then"
        );
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("aa"))),
            "read of aa by client 1 at line 4, which nothing had written so often by then"
        );
        let lines = [append("a"), append("b"), read("ba")].join("; ");
        assert_eq!(
            sentence(&lines),
            "read of ba by client 1 at line 6, in which \"b\" stands before \"a\", although the append of \"a\" was acknowledged to \
             client 0 at line 2, before that of \"b\" was asked, at line 3"
        );
        let lines = r#"0 invoke append "a"; 1 invoke append "b"; 2 invoke get nil; 3 invoke get nil; 2 ok get "a"; 3 ok get "b""#;
        assert_eq!(
            sentence(lines),
            "read of a by client 2 at line 5, and read of b by client 3 at line 6: neither text goes on from the other"
        );
    }
}
