//! The reasons why the answers about a register conflict.

use crate::history::explain::claim::Claim;
use crate::history::explain::explanation::Case;
use crate::history::explain::orders::leaves;
use crate::history::explain::reason::{Anomaly, Reason};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry};

pub(super) fn reason(case: &Case<'_>) -> Option<Reason> {
    let Entry { action, a: value, .. } = case.wrong;
    match action {
        Action::Read | Action::Cas => {
            let sources = Vec::from_iter(case.all.iter().filter(|entry| leaves(entry) == Some(value)).copied());
            let unwritten = case.of_unwritten(Claim::Returned(case.wrong), value, &sources);
            unwritten
                .filter(|_| value != case.history.initial)
                .or_else(|| of_stale(case))
                .or_else(|| of_two_reads(case))
        }
        Action::Refused => of_refusal(case),
        _ => None,
    }
}

/// Something else was there, and nothing brought the value back.
fn of_stale(case: &Case<'_>) -> Option<Reason> {
    let (wrong, value) = (case.wrong, case.wrong.a);
    let other = *case.others.iter().find(|other| excludes(other, value) && case.precedes(other, &wrong))?;
    let sources = case.between([&other, &wrong]).filter(|entry| leaves(entry) == Some(value));
    let (sources, pair) = (Vec::from_iter(sources.copied()), [other, wrong]);
    let anomaly = if wrong.action == Action::Cas { Anomaly::StaleCas } else { Anomaly::StaleRead };
    let stale = Reason::new(anomaly, pair.map(Claim::Returned));
    match case.others.len() + 1 {
        _ if sources.is_empty() => {
            Some(stale.and([Claim::NotWrittenBetween { value, pair, spent: sources }]).and(case.failed_write(value)))
        }
        2 => Some(stale.and([of_swaps(case, pair, &sources)?])),
        3..=ANSWERS_MAX => {
            let mut reason = stale;
            for write in &sources {
                let (read, before) = seen_before(case, &other, write)?;
                reason.claims.push(Claim::Saw { read, write: *write });
                reason.context.extend(before);
            }
            Some(reason.and([Claim::NotWrittenBetween { value, pair, spent: sources }]))
        }
        _ => None,
    }
}

/// An answer before `other` that can have its value only from this write, which therefore cannot bring the value back.
/// It comes with an earlier answer of another value, if that is needed to rule out the other sources.
fn seen_before(case: &Case<'_>, other: &Entry, write: &Entry) -> Option<(Entry, Option<Entry>)> {
    let value = case.wrong.a;
    let sources = || case.all.iter().filter(|entry| leaves(entry) == Some(value));
    let with_proof = |read: &Entry| {
        let earlier_sources = sources().filter(|source| !case.precedes(read, source));
        if value != case.history.initial && earlier_sources.eq([write]) {
            return Some((*read, None));
        }
        let excluding = case.others.iter().filter(|before| excludes(before, value) && case.precedes(before, read));
        let before = excluding.max_by_key(|before| before.call)?;
        let sources_between = sources().filter(|source| case.precedence.may_be_between(source, [before, read]));
        sources_between.eq([write]).then_some((*read, Some(*before)))
    };
    let has_seen = |read: &Entry| matches!(read.action, Action::Read | Action::Cas) && read.a == value;
    case.others.iter().rev().filter(|read| has_seen(read) && case.precedes(read, other)).find_map(with_proof)
}

/// Compare-and-sets leave the value, but each needs another one that it cannot have found between the two answers of the conflict.
fn of_swaps(case: &Case<'_>, pair: [Entry; 2], swaps: &[Entry]) -> Option<Claim> {
    if swaps.iter().any(|swap| swap.action != Action::Cas) {
        return None;
    }
    let shown = swaps[..swaps.len().min(SWAPS_MAX)].to_vec();
    let is_unwritten = |value: &Name| case.between([&pair[0], &pair[1]]).all(|entry| leaves(entry) != Some(*value));
    let unwritten = shown.iter().map(|swap| swap.a).filter(is_unwritten).collect();
    Some(Claim::SwapsExcluded { pair, swaps: shown, count: swaps.len(), unwritten })
}

/// Two reads at the same time saw different values, and nothing was written that would let either come second.
fn of_two_reads(case: &Case<'_>) -> Option<Reason> {
    let (&[other], wrong) = (&case.others[..], case.wrong) else { return None };
    let is_renewed = |pair: [&Entry; 2]| case.between(pair).any(|entry| leaves(entry) == Some(pair[1].a));
    let are_reads = other.action == Action::Read && wrong.action == Action::Read && other.a != wrong.a;
    if !are_reads || is_renewed([&other, &wrong]) || is_renewed([&wrong, &other]) {
        return None;
    }
    let reads = [other, wrong];
    Some(Reason::new(Anomaly::ContradictoryReads, reads.map(Claim::Returned)).and([Claim::NotWrittenDuring { reads }]))
}

/// A compare-and-set did not find what must have been there.
fn of_refusal(case: &Case<'_>) -> Option<Reason> {
    let (wrong, value) = (case.wrong, case.wrong.a);
    let other = *case.others.iter().find(|other| held_after(other) == Some(value) && case.precedes(other, &wrong))?;
    if case.between([&other, &wrong]).any(|entry| leaves(entry).is_some_and(|left| left != value)) {
        return None;
    }
    let pair = [other, wrong];
    Some(Reason::new(Anomaly::WrongFailure, pair.map(Claim::Returned)).and([Claim::NotOverwritten { value, pair }]))
}

/// Whether the operation proves that the register did not hold the value after it.
fn excludes(entry: &Entry, value: Name) -> bool {
    held_after(entry).map_or(entry.a == value, |held| held != value)
}

/// `None` after a refusal.
fn held_after(entry: &Entry) -> Option<Name> {
    match entry.action {
        Action::Read | Action::Write => Some(entry.a),
        Action::Cas => Some(entry.b),
        _ => None,
    }
}

/// The most answers of a conflict for which the writes that might explain it are looked up.
pub(super) const ANSWERS_MAX: usize = 12;

/// The most compare-and-sets that get a sentence each.
const SWAPS_MAX: usize = 3;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::explanation::tests::told;

    #[test]
    fn a_write_that_failed_and_was_seen() {
        let (sentence, _) = told(Model::Register, "1 invoke write 5; 1 fail write 5; 2 invoke read nil; 2 ok read 5");
        assert_eq!(
            sentence,
            "dirty read: at line 1, client 1 began its write of 5, which failed. At line 4, client 2 read 5. \
             Nothing else wrote 5. If the failure was a timeout, record it as :info or open"
        );
        // A read cannot have seen a write that failed later, and a value that was never written is not the result of a no-op
        // compare-and-set.
        let later = "2 invoke read nil; 2 ok read 5; 1 invoke write 5; 1 fail write 5";
        assert_eq!(told(Model::Register, later).0, "invented value: at line 2, client 2 read 5. Nothing ever wrote 5");
        let same = "1 invoke cas [5 5]; 1 fail cas [5 5]; 2 invoke read nil; 2 ok read 5";
        assert_eq!(
            told(Model::CasRegister, same).0,
            "invented value: at line 4, client 2 read 5. Nothing ever wrote 5"
        );
        let cas = "1 invoke cas [4 5]; 1 fail cas [4 5]; 2 invoke read nil; 2 ok read 5";
        assert!(told(Model::CasRegister, cas).0.ends_with(
            "its cas 4→5, which failed. At line 4, client 2 read 5. Nothing else wrote 5. If the failure was a \
             timeout, record it as :info or open"
        ));
        let gone = "1 invoke write 1; 1 ok write 1; 1 invoke write 2; 1 ok write 2; 3 invoke write 1; 3 fail write 1; \
                    2 invoke read nil; 2 ok read 1";
        assert_eq!(
            told(Model::Register, gone).0,
            "stale read: at line 4, client 1 wrote 2. At line 5, client 3 began its write of 1, which failed. At \
             line 8, client 2 read 1. Nothing wrote 1 in between. If the failure was a timeout, record it as :info \
             or open"
        );
    }

    #[test]
    fn a_compare_and_set_that_might_have_helped() {
        let lines = "0 invoke write 14; 0 ok write 14; 3 invoke cas [14 12]; 1 invoke write 10; 1 ok write 10; 3 ok cas [14 12]; \
                     3 invoke read nil; 3 ok read 12";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(
            sentence,
            "stale read: at line 5, client 1 wrote 10. At line 8, client 3 read 12. Client 3's cas 14→12 cannot \
             come in between: it needs 14, which nothing wrote then"
        );
        assert_eq!(operations, ["compare-and-set from 14 to 12", "write of 10", "read of 12"]);
    }

    #[test]
    fn a_write_without_an_answer_explains_one_return_of_its_value_and_not_two() {
        let lines = "9 invoke write 4; 0 invoke read nil; 0 ok read 4; 1 invoke write 1; 1 ok write 1; 0 invoke read nil; 0 ok read 4";
        let (sentence, operations) = told(Model::Register, lines);
        assert_eq!(
            sentence,
            "stale read: at line 3, client 0 read 4, so client 9's write of 4 had taken effect. At line 5, client 1 \
             wrote 1. At line 7, client 0 read 4. Nothing wrote 4 again"
        );
        assert_eq!(operations, ["write of 4", "read of 4", "write of 1", "read of 4"]);
    }

    #[test]
    fn one_operation_that_no_order_explains() {
        let lines =
            "1 invoke cas [2 1]; 0 invoke cas [1 3]; 0 ok cas [1 3]; 0 invoke write 2; 0 ok write 2; 1 ok cas [2 1]";
        assert_eq!(
            told(Model::CasRegister, lines).0,
            "no valid order: between line 2 and line 3, client 0's cas 1→3 succeeded. No order explains this answer \
             if the first value is nil"
        );
    }

    /// A value that was never written needs no other operation to be wrong.
    #[test]
    fn a_compare_and_set_that_changes_nothing_is_no_write() {
        let lines = "0 invoke write 2; 0 ok write 2; 1 invoke cas [4 4]; 1 ok cas [4 4]";
        let (sentence, operations) = told(Model::CasRegister, lines);
        assert_eq!(sentence, "invented value: at line 4, client 1's cas 4→4 succeeded. Nothing ever wrote 4");
        assert_eq!(operations, ["compare-and-set from 4 to 4"]);
    }

    #[test]
    fn reads_and_refusals_at_odds() {
        let both = "0 invoke read nil; 1 invoke read nil; 0 ok read nil; 1 ok read nil";
        let lines = format!(
            "2 invoke write 1; 2 ok write 1; 2 invoke write 2; 2 ok write 2; {}",
            both.replace("ok read nil", "ok read 1")
        );
        assert!(
            told(Model::Register, &lines)
                .0
                .contains("at line 4, client 2 wrote 2. At line 7, client 0 read 1. Nothing wrote 1 in between")
        );
    }
}
