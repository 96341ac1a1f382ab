//! Kafka 3.9.0 and 4.3.1 in one quorum, and on one disk. Their log lines change no digest.

use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::{EventKind, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::KAFKA;
use crate::repository;
use crate::support::runs::build;

#[test]
fn kafka_is_upgraded_one_node_after_the_other() {
    build("kafka:3.9.0");
    build(KAFKA);
    let cures = "+keep_vote +sync_on_start +rest_when_idle";
    let cores = format!(r#""core": "kafka:3.9.0 {cures}", "upgrade": {{ "to": "{KAFKA} {cures}","#);
    let text = repository::read("scenarios/cores/rolling_upgrade.json").replace(r#""upgrade": {"#, &cores);
    let plan = Scenario::parse("rolling_upgrade.json", &text, &[]).expect("a scenario").plan(1, "rolling_upgrade");
    let recorded = run(&plan, RunOptions { trace: Trace::Recorded, ..RunOptions::default() });
    assert_eq!(recorded.outcome.verdict, Verdict::Passed);
    let is_upgrade = |kind: &EventKind| matches!(kind, EventKind::Started { start, .. } if start.to_string().starts_with("upgraded"));
    assert_eq!(recorded.outcome.trace.iter().filter(|event| is_upgrade(&event.kind)).count(), 3);
    assert!(recorded.core_log.contains("INFO"), "{}", recorded.core_log);
    let unrecorded = run(&plan, RunOptions::default());
    assert_eq!(unrecorded.outcome.digest, recorded.outcome.digest);
    assert!(!unrecorded.core_log.contains("INFO"), "{}", unrecorded.core_log);
}
