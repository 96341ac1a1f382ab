//! The reasons why a text that grows by appends cannot have been read.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::explain::claim::Claim;
use crate::history::explain::explanation::Case;
use crate::history::explain::orders::leaves;
use crate::history::explain::reason::{Anomaly, Reason};
use crate::history::explain::splits::{self, Piece, Writes};
use crate::history::objects::{Action, Entry, ObjectHistory};

/// A wrong read, and the pieces of its text.
struct Reading<'c> {
    case: &'c Case<'c>,
    pieces: Vec<Piece<'c>>,
    /// The puts with which the text may begin.
    puts: Vec<&'c Entry>,
}

pub(super) fn reason<'c>(case: &'c Case<'c>) -> Option<Reason> {
    let (history, wrong) = (case.history, &case.wrong);
    if !matches!(wrong.action, Action::Read | Action::Cas) {
        return None;
    }
    let in_time = || case.all.iter().filter(|entry| entry.call != wrong.call && !case.precedes(wrong, entry));
    let initial = Writes { puts: BTreeSet::from([history.text_of(history.initial)]), ..Writes::default() };
    let writes = with(history, initial, in_time());
    let pieces = match writes.split(history.text_of(wrong.a)) {
        Ok(pieces) => pieces,
        Err(formed_bytes) => return Some(of_unformed(case, &writes, formed_bytes)),
    };
    let begins_text =
        |put: &&Entry| pieces.iter().take_while(|it| it.appended_at.is_none()).any(|it| is_of(history, it, put));
    let reading = Reading { case, puts: in_time().filter(begins_text).collect(), pieces };
    let stale = reading.of_overwritten().or_else(|| reading.of_missing());
    stale.or_else(|| reading.of_pieces()).or_else(|| reading.of_two_reads())
}

fn with<'t, 'e>(
    history: &'t ObjectHistory,
    mut writes: Writes<'t>,
    entries: impl Iterator<Item = &'e Entry>,
) -> Writes<'t> {
    for entry in entries {
        writes.puts.extend(leaves(entry).map(|value| history.text_of(value)));
        writes.appends.extend((entry.action == Action::Append).then(|| history.text_of(entry.a)));
    }
    writes
}

/// Whether the operation writes the piece.
fn is_of(history: &ObjectHistory, piece: &Piece<'_>, entry: &Entry) -> bool {
    let value =
        if piece.appended_at.is_none() { leaves(entry) } else { (entry.action == Action::Append).then_some(entry.a) };
    value.is_some_and(|value| history.text_of(value) == piece.text)
}

/// The writes until then cannot form the text. Failed or later ones may.
fn of_unformed(case: &Case<'_>, writes: &Writes<'_>, formed_bytes: usize) -> Reason {
    let (history, read) = (case.history, case.wrong);
    // The index of one of these operations that the text needs.
    let needed = |others: &[Entry]| {
        let pieces = with(history, writes.clone(), others.iter()).split(history.text_of(read.a)).ok()?;
        let is_new = |piece: &&Piece<'_>| match piece.appended_at {
            None => !writes.puts.contains(piece.text),
            Some(_) => !writes.appends.contains(piece.text),
        };
        let piece = pieces.iter().find(is_new)?;
        others.iter().position(|other| is_of(history, piece, other))
    };
    let failed = Vec::from_iter(case.failed().copied());
    let later = Vec::from_iter(case.all.iter().filter(|entry| case.precedes(&read, entry)).copied());
    let dirty = needed(&Vec::from_iter(failed.iter().map(|failed| failed.as_entry())));
    let reason = match (dirty, needed(&later)) {
        (Some(index), _) => Reason::new(Anomaly::DirtyRead, [Claim::Failed(failed[index])]),
        (None, Some(index)) => Reason::new(Anomaly::FutureRead, [Claim::Called(later[index])]),
        (None, None) => Reason::new(Anomaly::Invented, []),
    };
    reason.and([Claim::Returned(read), Claim::Unformed { read, formed_bytes }])
}

impl Reading<'_> {
    /// The operations between the beginning of the text and its read. Those of the conflict come first, then the latest.
    fn since_beginning(&self) -> impl Iterator<Item = &Entry> {
        let case = self.case;
        let follows_puts = |entry: &&Entry| self.puts.iter().all(|put| case.precedes(put, entry));
        let candidates = case.others.iter().chain(case.all.iter().rev());
        candidates.filter(|entry| case.precedes(entry, &case.wrong)).filter(follows_puts)
    }

    /// Another text was put.
    fn of_overwritten(&self) -> Option<Reason> {
        let put = self.since_beginning().find(|entry| leaves(entry).is_some())?;
        let pair = [*put, self.case.wrong];
        let anomaly = if self.case.wrong.action == Action::Cas { Anomaly::StaleCas } else { Anomaly::StaleRead };
        Some(Reason::new(anomaly, pair.map(Claim::Returned)).and([Claim::NotPutBetween { pair }]))
    }

    /// An acknowledged append is in no split.
    fn of_missing(&self) -> Option<Reason> {
        let (history, read) = (self.case.history, self.case.wrong);
        let appended = self.pieces.iter().filter(|piece| piece.appended_at.is_some()).map(|piece| piece.text);
        let appended = BTreeSet::from_iter(appended.chain([""]));
        let is_missing =
            |entry: &&Entry| entry.action == Action::Append && !appended.contains(history.text_of(entry.a));
        let append = *self.since_beginning().find(is_missing)?;
        let reason = Reason::new(Anomaly::MissingAppend, [append, read].map(Claim::Returned));
        Some(reason.and([Claim::LacksAppend { read, append }]))
    }

    /// The only split has an append too often, or two appends against their order in time.
    fn of_pieces(&self) -> Option<Reason> {
        let (case, read) = (self.case, self.case.wrong);
        let pieces = self.pieces.get(1..).filter(|_| splits::is_unique(&self.pieces))?;
        let mut appends: BTreeMap<&str, Vec<Entry>> = BTreeMap::new();
        for append in case.of(Action::Append).filter(|append| !case.precedes(&read, append)) {
            appends.entry(case.history.text_of(append.a)).or_default().push(*append);
        }
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        pieces.iter().for_each(|piece| *counts.entry(piece.text).or_default() += 1);
        if let Some((text, &count)) = counts.iter().find(|(text, count)| **count > 1 && appends[*text].len() == 1) {
            let append = appends[text][0];
            let claims = [Claim::Called(append), Claim::Returned(read), Claim::HasRepeated { read, append, count }];
            return Some(Reason::new(Anomaly::Duplicate, claims));
        }
        let certain = pieces.iter().filter_map(|piece| <[Entry; 1]>::try_from(&appends[piece.text][..]).ok());
        let mut called_last: Option<Entry> = None;
        for [append] in certain {
            if let Some(later) = called_last.filter(|later| case.precedes(&append, later)) {
                let claims = [Claim::Returned(append), Claim::Called(later), Claim::Returned(read)];
                let order = Claim::HasInOrder { read, appends: [later, append] };
                return Some(Reason::new(Anomaly::Reorder, claims).and([order]));
            }
            called_last = called_last.filter(|last| last.call > append.call).or(Some(append));
        }
        None
    }

    /// The text does not go on from an earlier one, or neither of two reads at one time can be the later one.
    fn of_two_reads(&self) -> Option<Reason> {
        let (case, wrong) = (self.case, self.case.wrong);
        let text = |entry: &Entry| case.history.text_of(entry.a);
        let is_discontinued = |other: &&Entry| other.action == Action::Read && !text(&wrong).starts_with(text(other));
        if let Some(other) = self.since_beginning().find(is_discontinued) {
            let is_stale = text(other).starts_with(text(&wrong));
            let (anomaly, reads) =
                (if is_stale { Anomaly::StaleRead } else { Anomaly::ContradictoryReads }, [*other, wrong]);
            return Some(Reason::new(anomaly, reads.map(Claim::Returned)).and([Claim::NotContinued { reads }]));
        }
        let other = case.others.iter().filter(is_discontinued).find(|other| !text(other).starts_with(text(&wrong)))?;
        if case.between([other, &wrong]).chain(case.between([&wrong, other])).any(|entry| leaves(entry).is_some()) {
            return None;
        }
        let reads = [*other, wrong];
        Some(Reason::new(Anomaly::ContradictoryReads, reads.map(Claim::Returned)).and([Claim::Forked { reads }]))
    }
}

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::explanation::tests::told;

    #[test]
    fn texts_that_grow() {
        let sentence = |lines: &str| told(Model::Kv, lines).0;
        let append = |text: &str| format!(r#"0 invoke append "{text}"; 0 ok append "{text}""#);
        let read = |text: &str| format!(r#"1 invoke get nil; 1 ok get "{text}""#);
        let later = format!("{}; {}", read("a"), append("a"));
        assert_eq!(
            sentence(&later),
            "read from the future: at line 2, client 1 read \"a\". At line 3, client 0 began its append of \"a\". No \
             writes until then can form this text"
        );
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("ab"))),
            "invented value: at line 4, client 1 read \"ab\". No appends until then can form its end, \"b\""
        );
        assert_eq!(
            sentence(&format!("{}; {}", append("a"), read("aa"))),
            "duplicate: at line 1, client 0 began its append of \"a\". At line 4, client 1 read \"aa\". This text has \
             \"a\" 2 times"
        );
        let lines = [append("a"), append("b"), read("ba")].join("; ");
        assert_eq!(
            sentence(&lines),
            "reorder: at line 2, client 0 appended \"a\". At line 3, client 0 began its append of \"b\". At line 6, \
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
