//! A failure states the rule of the check that failed, wherever it is shown.

use std::collections::BTreeSet;

use kraftbed::check;
use kraftbed::check::{Details, Fact, Facts};
use kraftbed::internal::check::CORE;
use kraftbed::internal::history::Anomaly;
use kraftbed::internal::report::{Summary, finding_of_run};
use kraftbed::internal::sim::Rule;

use crate::plants::showing;
use crate::program::{Desk, FAILS};

/// The rule on the page of a stored result.
fn rule_of(property: &str, kind: Option<&str>, facts: Facts) -> Option<String> {
    let details = kind.map(|kind| Details { kind: kind.to_owned(), facts });
    let summary = Summary { property: Some(property.to_owned()), details, ..Summary::default() };
    finding_of_run(&summary, None, &[], &[]).rule.map(|(_, rule)| rule)
}

#[test]
fn a_vote_for_an_older_log_breaks_the_rule_about_votes() {
    const RULE: &str = "A voter votes only for a candidate whose log is at least as up to date as its own";
    let desk = Desk::new("rule of a vote");
    let (seed, answer) = showing(&desk, &["vote_ignores_log_length"], "by said_only_durable: ");
    assert!(answer.stdout.contains(&format!("\nthe rule: {RULE}")), "{}", answer.stdout);
    let result = &format!("sim-results/vote_ignores_log_length/{seed}");
    assert_eq!(desk.call(&["report", result, "-o", "again.html"]).code, 0);
    for file in [&format!("{result}/summary.txt"), &format!("{result}/report.html"), "again.html"] {
        assert!(desk.read(file).contains(RULE), "{file}");
    }
}

#[test]
fn sweeps_merges_and_build_servers_show_the_rule() {
    const RULE: &str = "he rule: A leader that restarts does not lead the same epoch again";
    let desk = Desk::new("rule of a sweep");
    for words in [
        &["sweep", FAILS, "--seeds", "1", "--index", "swept", "--junit", "sweep.xml"][..],
        &["merge", "swept", "-o", "merged", "--junit", "merge.xml"],
        &["run", FAILS, "--junit", "run.xml"],
    ] {
        let answer = desk.call(words);
        assert_eq!(answer.code, 1, "{words:?}: {}", answer.stderr);
        assert!(answer.stdout.contains(RULE), "{words:?}: {}", answer.stdout);
    }
    for file in ["swept/index.html", "merged/index.html", "sweep.xml", "merge.xml", "run.xml"] {
        assert!(desk.read(file).contains(RULE), "{file}");
    }
}

#[test]
fn each_anomaly_of_a_log_and_each_rule_for_cores_has_its_own_sentence() {
    use Anomaly::*;
    use Rule::*;
    let anomalies = [
        LostWrite,
        Duplicate,
        SharedOffset,
        Rewritten,
        TornBatch,
        DirtyRead,
        Invented,
        Nonmonotonic,
        StaleTail,
        Reordered,
        OutOfSequence,
        Unreadable,
    ];
    let rules = [
        SpeakWhenAsked,
        OneAnswerEach,
        ValidJson,
        SameAnswers,
        NoClock,
        Strangers,
        FilesAreOutputs,
        TicksWork,
        ReferencesExist,
        CompleteView,
        EndsWithInput,
    ];
    let of_log = |kind| rule_of("log_linearizable", kind, Facts::default());
    let of_core = |fact: &str| {
        rule_of(CORE, Some("core_broken"), Facts::default().with("rule", Some(Fact::Text(fact.to_owned()))))
    };
    let mut sentences = vec![of_log(None), of_core("a rule of a later version")];
    sentences.extend(anomalies.map(|anomaly| of_log(Some(anomaly.kind()))));
    sentences.extend(rules.map(|rule| of_core(rule.demand())));
    assert_eq!(sentences.iter().flatten().collect::<BTreeSet<_>>().len(), sentences.len(), "{sentences:#?}");
}

#[test]
fn a_result_without_a_known_kind_has_the_statement_of_its_property() {
    for (property, statement) in check::all() {
        for kind in [None, Some("a_kind_of_a_later_version")] {
            assert_eq!(rule_of(property, kind, Facts::default()).as_deref(), Some(statement));
        }
        let is_number = |word: &str| word.strip_prefix('R').is_some_and(|rest| rest.parse::<u8>().is_ok());
        assert!(!statement.split(|letter: char| !letter.is_alphanumeric()).any(is_number), "{statement}");
    }
    assert_eq!(rule_of("of_another_crate", Some("duplicate"), Facts::default()), None);
}
