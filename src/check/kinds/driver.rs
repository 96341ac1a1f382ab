//! The kinds of violation that the driver of a run reports itself.

use std::time::Duration;

use crate::check::kinds::table::kinds;

kinds! { on node;
    // until
    UntilNotTrue "until_not_true" { owed: Duration, status: String }
        ("the condition of `until` did not come true within {owed:?}: {status}")
    StepStuck "step_stuck" { step: usize, owed: Duration, status: String }
        ("the condition of step {step} did not come true within {owed:?}: {status}")

    // core_keeps_rules
    CoreBroken "core_broken" { rule: &'static str, trouble: String }
        ("{trouble}")

    // leader_changes
    LeaderChangesUnexpected "leader_changes_unexpected" { changes: u64, least: u64, most: Option<u64> }
        ("{changes} changes of leader after the first election, the scenario expects {}", range(*least, *most))
}

/// How often something may happen.
fn range(least: u64, most: Option<u64>) -> String {
    match most {
        None => format!("at least {least}"),
        Some(most) if least == most => format!("exactly {least}"),
        Some(most) => format!("{least} to {most}"),
    }
}
