//! The kinds of violation that the driver of a run reports itself.

use std::time::Duration;

use crate::check::kinds::table::kinds;

kinds! { on node;
    // until
    UntilNotTrue "until_not_true" { owed: Duration, status: String }
        ("the condition of `until` did not come true within {owed:?}: {status}")
        [rule: "The condition in `until` of the scenario comes true within the time that the scenario allows."]
    StepStuck "step_stuck" { step: usize, owed: Duration, status: String }
        ("the condition of step {step} did not come true within {owed:?}: {status}")
        [rule: "The condition that a step of the scenario waits for comes true within the time that the scenario \
                allows."]

    // core_keeps_rules
    CoreBroken "core_broken" { rule: &'static str, trouble: String }
        ("{trouble}")
        [rule: "A core keeps to the protocol in which it talks to kraftbed."]
    CoreEnded "core_ended" { rule: &'static str, trouble: String }
        ("{trouble}")
        [rule: "The process of a core runs until its input ends. An adapter reports an exception of a node as the output `crashed`."]
        [was: "core_broken"]

    // leader_changes
    LeaderChangesUnexpected "leader_changes_unexpected" { changes: u64, least: u64, most: Option<u64> }
        ("{changes} changes of leader after the first election, the scenario expects {}", range(*least, *most))
        [rule: "While faults last, the leader changes as often as the scenario expects."]

    // longest_outage
    OutageTooLong "outage_too_long" { partition: Option<String>, began: Duration, length: Duration, limit: Duration }
        ("from {began:?} on, no write{} has succeeded for {length:?}; the scenario allows {limit:?}", to(partition.as_deref()))
        [rule: "While clients try to write, a write succeeds within the time that `expect.longest_outage` allows."]
}

fn to(partition: Option<&str>) -> String {
    partition.map_or(String::new(), |name| format!(" to partition {name}"))
}

/// How often something may happen.
fn range(least: u64, most: Option<u64>) -> String {
    match most {
        None => format!("at least {least}"),
        Some(most) if least == most => format!("exactly {least}"),
        Some(most) => format!("{least} to {most}"),
    }
}
