//! Checks each claim of an explanation against its history, and its sentence against its table.

use std::collections::BTreeSet;

use kraftbed::time::Instant;
use serde_json::Value;

use super::definition::{Deed, History, Operation, Outcome};

/// One claim, with the operations of the table.
struct Claim<'c> {
    fields: &'c Value,
    core: &'c [&'c Operation],
    history: &'c History,
}

/// The operations of the table, after the check that the sentence names no others.
pub fn evidence<'h>(history: &'h History, violated: &Value) -> Vec<&'h Operation> {
    let find = |told: &Value| {
        let is_it = |it: &&Operation| told["client"] == it.client && told["invoked"] == it.invoked;
        let is_alike = |it: &&Operation| it.outcome == Outcome::Open || told["returned"] == it.returned;
        let operation = history.0.iter().filter(is_it).find(is_alike).expect("the table has operations of the history");
        assert_eq!(
            told["told"].as_str().expect("a text").starts_with("(failed)"),
            operation.outcome == Outcome::Failed
        );
        operation
    };
    let core = Vec::from_iter(violated["core"].as_array().expect("a list").iter().map(find));
    let message = violated["message"].as_str().expect("a message").to_lowercase();
    let words = Vec::from_iter(message.split([' ', '\'']).map(|word| word.trim_end_matches([',', '.'])));
    let is_count = message.contains("clients ");
    for pair in words.windows(2) {
        if let ("client", Ok(client)) = (pair[0], pair[1].parse::<u64>()) {
            assert!(core.iter().any(|operation| operation.client == client), "the table lacks client {client}");
        }
        let is_of = |it: &&Operation| [it.invoked, it.returned].iter().any(|&at| Instant(at).to_string() == pair[1]);
        let is_time = pair[1].starts_with("0.") && !(is_count && pair[0] == "between");
        assert!(!is_time || core.iter().any(is_of), "the table lacks the operation at {}", pair[1]);
    }
    core
}

/// Panics unless all claims are true. Returns their names.
pub fn check(history: &History, core: &[&Operation], violated: &Value) -> Vec<String> {
    let Value::Object(explanation) = &violated["explanation"] else { panic!("no explanation") };
    let anomaly = explanation["anomaly"].as_str().expect("a name");
    assert!(violated["message"].as_str().expect("a message").starts_with(anomaly));
    let check = |fields: &Value| {
        let (claim, name) = (Claim { fields, core, history }, fields["claim"].as_str().expect("a name"));
        let checks = [Claim::of_facts, Claim::of_values, Claim::of_texts, Claim::of_collections, Claim::of_locks];
        assert_eq!(checks.iter().find_map(|check| check(&claim, name)), Some(true), "{fields}");
        name.to_owned()
    };
    explanation["claims"].as_array().expect("a list").iter().map(check).collect()
}

impl<'c> Claim<'c> {
    fn one(&self, name: &str) -> &'c Operation {
        self.core[self.count(name)]
    }

    fn several(&self, name: &str) -> Vec<&'c Operation> {
        let places = self.fields[name].as_array().expect("a list").iter();
        places.map(|place| self.core[place.as_u64().expect("a place") as usize]).collect()
    }

    fn two(&self, name: &str) -> [&'c Operation; 2] {
        self.several(name).try_into().expect("a pair")
    }

    fn count(&self, name: &str) -> usize {
        self.fields[name].as_u64().expect("a number") as usize
    }

    fn value(&self) -> &'c str {
        self.fields["value"].as_str().unwrap_or_default()
    }

    fn values(&self, name: &str) -> Vec<&'c str> {
        self.fields[name].as_array().expect("a list").iter().map(|value| value.as_str().unwrap_or_default()).collect()
    }

    /// The operations that this one does not precede.
    fn until(&self, answer: &'c Operation) -> impl Iterator<Item = &'c Operation> + Clone + use<'c> {
        let history = self.history;
        history.counted().filter(move |operation| *operation != answer && !history.precedes(answer, operation))
    }

    fn of_facts(&self, name: &str) -> Option<bool> {
        Some(match name {
            "returned" | "lasted" => self.one("operation").outcome == Outcome::Ok,
            "called" => self.one("operation").outcome != Outcome::Failed,
            "failed" => self.one("operation").outcome == Outcome::Failed,
            "no_order" => {
                let (answers, reserved) = (self.several("answers"), self.history.reserved());
                !self.history.has_order_reserving(&reserved, &|operation| answers.contains(&operation))
            }
            _ => return None,
        })
    }

    fn of_values(&self, name: &str) -> Option<bool> {
        let history = self.history;
        let is_written = |value: &str, pair| history.between(pair).any(|it| it.deed.writes() == Some(value));
        let writes_value = |operation: &&Operation| operation.deed.writes() == Some(self.value());
        Some(match name {
            "never_written" => !history.counted().any(|it| writes_value(&it)),
            "written_later" => !self.until(self.one("read")).any(|it| writes_value(&it)),
            "not_written_between" => {
                let pair @ [first, second] = self.two("pair");
                history.precedes(first, second)
                    && history.between(pair).filter(writes_value).all(|it| self.several("spent").contains(&it))
            }
            "not_overwritten" => {
                let pair @ [first, second] = self.two("pair");
                history.precedes(first, second)
                    && history.between(pair).all(|it| it.deed.writes().is_none() || writes_value(&it))
            }
            "not_written_during" => {
                let [one, two] = self.two("reads");
                !is_written(two.deed.value(), [one, two]) && !is_written(one.deed.value(), [two, one])
            }
            "saw" => {
                let (read, write) = (self.one("read"), self.one("write"));
                let others = History(history.0.iter().filter(|operation| *operation != write).cloned().collect());
                let is_earlier = |it: &Operation| {
                    it == read || it.outcome == Outcome::Ok && history.precedes(it, read) && self.core.contains(&it)
                };
                !others.has_order(&is_earlier)
            }
            "swaps_excluded" => {
                let (pair, swaps) = (self.two("pair"), self.several("swaps"));
                let sources =
                    Vec::from_iter(history.between(pair).filter(|it| it.deed.writes() == Some(pair[1].deed.value())));
                let is_listed = sources.len() == self.count("count") && swaps.iter().all(|swap| sources.contains(swap));
                let is_unwritten = self.values("unwritten").iter().all(|value| !is_written(value, pair));
                is_listed && is_unwritten && !history.has_order(&|operation| pair.contains(&operation))
            }
            _ => return None,
        })
    }

    /// All ways in which the writes until a read form this beginning of its text: the put if there is one, and the appended texts.
    fn splits(&self, read: &'c Operation, text: &str) -> Vec<(Option<&'c Operation>, Vec<&'c str>)> {
        let puts = self.until(read).filter(|it| it.deed.writes() == Some(text)).map(Some);
        let mut splits = Vec::from_iter(puts.chain(text.is_empty().then_some(None)).map(|put| (put, Vec::new())));
        let appends = self.until(read).filter(|it| matches!(it.deed, Deed::Append(_))).map(|it| it.deed.value());
        for piece in BTreeSet::from_iter(appends) {
            let shorter = text.strip_suffix(piece).into_iter().flat_map(|rest| self.splits(read, rest));
            splits.extend(shorter.map(|(put, pieces)| (put, [pieces, vec![piece]].concat())));
        }
        splits
    }

    fn of_texts(&self, name: &str) -> Option<bool> {
        let history = self.history;
        let splits = |read: &'c Operation| self.splits(read, read.deed.value());
        let all_splits = |holds: &dyn Fn(&[&str]) -> bool| splits(self.one("read")).iter().all(|split| holds(&split.1));
        let follows_puts = |[first, read]: [&'c Operation; 2]| {
            history.precedes(first, read)
                && splits(read).iter().flat_map(|split| split.0).all(|put| history.precedes(put, first))
        };
        let begins = |[first, second]: [&Operation; 2]| second.deed.value().starts_with(first.deed.value());
        Some(match name {
            "unformed" => {
                let (read, text) = (self.one("read"), self.one("read").deed.value());
                let formed = (0..=text.len()).rfind(|&end| !self.splits(read, &text[..end]).is_empty());
                formed == Some(self.count("formed_bytes")) && formed < Some(text.len())
            }
            "lacks_append" => {
                let append = self.one("append");
                follows_puts([append, self.one("read")]) && all_splits(&|pieces| !pieces.contains(&append.deed.value()))
            }
            "not_put_between" => follows_puts(self.two("pair")),
            "has_in_order" => {
                let [first, second] = self.two("appends");
                let place =
                    |pieces: &[&str], append: &Operation| pieces.iter().position(|it| *it == append.deed.value());
                history.precedes(second, first)
                    && all_splits(&|it| place(it, first).is_some() && place(it, first) < place(it, second))
            }
            "has_repeated" => {
                let (append, count) = (self.one("append"), self.count("count"));
                let is_rare = self.until(self.one("read")).filter(|it| it.deed == append.deed).count() < count;
                is_rare && all_splits(&|pieces| pieces.iter().filter(|it| **it == append.deed.value()).count() == count)
            }
            "not_continued" => follows_puts(self.two("reads")) && !begins(self.two("reads")),
            "forked" => {
                let [one, two] = self.two("reads");
                let is_put =
                    history.between([one, two]).chain(history.between([two, one])).any(|it| it.deed.writes().is_some());
                !is_put && !begins([one, two]) && !begins([two, one])
            }
            _ => return None,
        })
    }

    fn of_collections(&self, name: &str) -> Option<bool> {
        let history = self.history;
        let all = |deed: Deed| history.counted().filter(move |operation| operation.deed == deed);
        let has = |read: &Operation, element: &str| matches!(&read.deed, Deed::ReadAll(all) if all.contains(element));
        let is_removed =
            |element: &str, pair| history.between(pair).any(|it| it.deed == Deed::Remove(element.to_owned()));
        let dequeues = |element: &str| all(Deed::Dequeue(element.to_owned())).filter(|it| it.outcome == Outcome::Ok);
        let written_before = |later: &'c Operation| {
            history.counted().filter(move |it| history.precedes(it, later)).filter_map(|it| it.deed.writes())
        };
        let is_take = |it: &&Operation| it.outcome == Outcome::Open && matches!(it.deed, Deed::Dequeue(_));
        Some(match name {
            "read_elements" => {
                let read = self.one("read");
                self.values("with").iter().all(|it| has(read, it))
                    && !self.values("without").iter().any(|it| has(read, it))
            }
            "not_removed_between" => !is_removed(self.value(), self.two("pair")),
            "neither_first" => {
                let [one, two] = self.two("reads");
                let mut elements = history.0.iter().map(|operation| operation.deed.value());
                let vanishes =
                    |pair: [&'c Operation; 2], it: &str| has(pair[0], it) && !has(pair[1], it) && !is_removed(it, pair);
                elements.clone().any(|it| vanishes([one, two], it)) && elements.any(|it| vanishes([two, one], it))
            }
            "lacks_acknowledged" => {
                let is_lost =
                    |it: &&str| !has(self.one("read"), it) && all(Deed::Remove((*it).to_owned())).count() == 0;
                BTreeSet::from_iter(written_before(self.one("read")).filter(is_lost)).len() == self.count("count")
            }
            "enqueued_once" => all(Deed::Enqueue(self.value().to_owned())).count() == 1,
            "never_dequeued" => dequeues(self.value()).count() == 0,
            "too_few_dequeues" => {
                let lost =
                    BTreeSet::from_iter(written_before(self.one("after")).filter(|it| dequeues(it).count() == 0));
                let open = self.until(self.one("answer")).filter(is_take).count();
                (lost.len(), open) == (self.count("elements"), self.count("open")) && lost.len() > open
            }
            "never_empty" => {
                let (dequeue, enqueues) = (self.one("dequeue"), self.several("enqueues"));
                let is_involved =
                    |it: &Operation| it == dequeue || enqueues.iter().any(|of| of.deed.value() == it.deed.value());
                !history.has_order(&|operation| operation.outcome == Outcome::Ok && is_involved(operation))
            }
            _ => return None,
        })
    }

    fn of_locks(&self, name: &str) -> Option<bool> {
        let history = self.history;
        Some(match name {
            "never_acquired" => self.until(self.one("release")).all(|it| it.deed != Deed::Acquire),
            "not_alternating" => {
                let [one, two] = self.two("pair");
                let alternates = |pair: [&Operation; 2]| {
                    !history.precedes(pair[1], pair[0]) && history.between(pair).any(|it| it.deed != one.deed)
                };
                one.deed == two.deed && !alternates([one, two]) && !alternates([two, one])
            }
            "not_released" => {
                let (acquire, end) = (self.one("acquire"), self.one("answer").returned);
                let mut own = history.counted().filter(|it| it.client == acquire.client && it.index > acquire.index);
                !own.any(|it| it.deed == Deed::Release && it.invoked < end)
            }
            // Events at the two ends of the time may count or not.
            "surplus" => {
                let (from, answer) = (self.count("from") as u64, self.one("answer"));
                let (alike, opposite): (Vec<&Operation>, Vec<_>) =
                    history.counted().partition(|it| it.deed == answer.deed);
                let is_within = |it: &&&Operation| {
                    it.outcome == Outcome::Ok && it.invoked >= from && it.returned <= answer.returned
                };
                let overlaps = |it: &&&Operation| {
                    it.invoked < answer.returned && (it.outcome == Outcome::Open || it.returned > from)
                };
                let is_counted = alike.iter().filter(is_within).count() >= self.count("count");
                is_counted
                    && opposite.iter().filter(overlaps).count() <= self.count("opposite")
                    && self.count("count") > self.count("opposite")
            }
            _ => return None,
        })
    }
}
