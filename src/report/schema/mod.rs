//! The JSON that kraftbed writes, as types: a file or an `--output-format json` is a struct, and what a field means stands beside it.
//!
//! | type | is |
//! |---|---|
//! | [`run::VerdictFile`] | `verdict.json` |
//! | [`run::RunOutput`] | `run --output-format json` |
//! | [`sweep::SweepFile`] | `sweep.json` |
//! | [`sweep::SweepOutput`] | `sweep --output-format json` |
//! | [`values::ValuesOutput`] | the same with several values in `--set` |
//! | [`history::HistoryVerdict`] | `linearizability.json` |
//! | [`history::CheckOutput`] | `check --output-format json` |
//! | [`hunt::HuntOutput`] | `hunt --output-format json` |
//! | [`torture::TortureOutput`] | `torture --output-format json` |
//! | [`bench::BenchResult`] | `bench --output-format json`, and the file that `bench` writes |
//! | [`perf::PerfOutput`] | `producer-perf-test --output-format json` |
//!
//! Several files share groups of keys. Such a group is a struct, too, which the struct of each file flattens. A reader takes only
//! the groups that it needs. `sim-results/KEYS.md` is generated from these types, with the first paragraph of each
//! doc comment.
//!
//! Each `seed` and `seed_base` also stands as a text, in `seed_text` and `seed_base_text`: JavaScript rounds large numbers.
//! A scenario takes that text as its `seed`.
//!
//! A reader and a writer share the type. Fields are declared in the order in which they are written. A new field does not
//! raise the version of a file; readers give it a default, because the results of earlier versions lack it. The version rises
//! only when a key is removed or changes its meaning.

pub(crate) mod baseline;
pub(crate) mod bench;
pub(crate) mod compare;
pub(crate) mod disks;
pub(crate) mod flag_values;
pub(crate) mod flags;
pub(crate) mod history;
pub(crate) mod hunt;
pub(crate) mod list;
pub(crate) mod mildest;
pub(crate) mod perf;
pub(crate) mod read;
pub(crate) mod real;
pub(crate) mod run;
pub(crate) mod searches;
mod seeds;
pub(crate) mod shards;
pub(crate) mod sweep;
pub(crate) mod torture;
pub(crate) mod values;
pub(crate) mod warnings;
pub(crate) mod why;

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::check::{Details, Facts};

/// 64 bits as a text, `0x` and 16 digits: many readers of JSON keep only 53 bits of a number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Hexadecimal(pub u64);

impl fmt::Display for Hexadecimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "0x{:016x}", self.0)
    }
}

impl From<Hexadecimal> for String {
    fn from(word: Hexadecimal) -> String {
        word.to_string()
    }
}

impl TryFrom<String> for Hexadecimal {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Hexadecimal, &'static str> {
        let digits = text.strip_prefix("0x").filter(|digits| digits.len() == 16);
        let word = digits.and_then(|digits| u64::from_str_radix(digits, 16).ok());
        word.map(Hexadecimal).ok_or("expected 0x and 16 digits")
    }
}

/// The field `kind` of a violation.
pub fn kind_of(details: Option<&Details>) -> Option<String> {
    details.map(|details| details.kind.clone())
}

/// The field `facts` of a violation.
pub fn facts_of(details: Option<&Details>) -> Option<Facts> {
    details.map(|details| details.facts.clone())
}

/// The violation of the fields `kind` and `facts`; `None` where one of them is absent.
pub fn details_of(kind: Option<String>, facts: Option<Facts>) -> Option<Details> {
    Some(Details { kind: kind?, facts: facts? })
}

/// The text of a result, indented, without a newline at its end.
pub fn pretty(result: &impl Serialize) -> String {
    serde_json::to_string_pretty(result).expect(SERIALIZES)
}

/// The text of a result in one line.
pub fn compact(result: &impl Serialize) -> String {
    serde_json::to_string(result).expect(SERIALIZES)
}

const SERIALIZES: &str = "invariant: results have names as keys, and are written to a string";

#[cfg(test)]
mod tests {
    use super::*;

    /// A map of `serde_json` is in alphabetical order.
    fn is_alphabetical<T: Default + Serialize>() -> bool {
        let sorted = serde_json::to_value(T::default()).expect("a value").to_string();
        compact(&T::default()) == sorted
    }

    #[test]
    fn fields_are_written_in_alphabetical_order() {
        assert!(is_alphabetical::<run::RunVerdict>() && is_alphabetical::<run::RunFigures>());
        assert!(is_alphabetical::<history::HistoryVerdict>() && is_alphabetical::<history::CoreOperation>());
        assert!(is_alphabetical::<history::UnreadableFile>());
        assert!(is_alphabetical::<sweep::SweepFigures>() && is_alphabetical::<sweep::FailureOutput>());
        assert!(is_alphabetical::<sweep::FailureLine>());
        assert!(is_alphabetical::<sweep::ShardLine>() && is_alphabetical::<sweep::ScenarioLine>());
        assert!(is_alphabetical::<hunt::HuntOutput>() && is_alphabetical::<hunt::HuntedPlant>());
        assert!(is_alphabetical::<torture::TortureOutput>() && is_alphabetical::<torture::TortureRound>());
        assert!(is_alphabetical::<bench::BenchResult>() && is_alphabetical::<bench::BenchRow>());
        let run = r#"{"digest":"0x0000000000000001","events":1,"facts":{},"kind":"k","message":"m","property":null,"replay":"r","scenario":"s","seed":1,"seed_text":"1","signature":null,"verdict":"undecided","wall_ms":1}"#;
        assert_eq!(compact(&serde_json::from_str::<sweep::RunLine>(run).expect("a run")), run);
        assert!(is_alphabetical::<perf::PerfOutput>() && is_alphabetical::<perf::Verification>());
    }

    #[test]
    fn hexadecimal_texts_are_read_as_written() {
        let text = compact(&Hexadecimal(u64::MAX));
        assert_eq!(text, "\"0xffffffffffffffff\"");
        assert_eq!(serde_json::from_str::<Hexadecimal>(&text).expect("a word"), Hexadecimal(u64::MAX));
        for text in ["\"0x1\"", "\"ffffffffffffffff\"", "7"] {
            assert!(serde_json::from_str::<Hexadecimal>(text).is_err(), "{text}");
        }
    }
}
