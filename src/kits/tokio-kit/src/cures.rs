//! Workarounds that report the known findings which they prevent.
//!
//! A sweep turns them on from the start, and needs no second run for their findings. So a workaround must act only
//! where the cause of its finding is present, and must change nothing in a run in which it reports nothing.

use std::collections::BTreeSet;
use std::mem;

use serde::Serialize;

use crate::{context, protocol};

/// Says that a workaround is changing this run, and what would happen without it. Only its first report in a process is sent.
///
/// `switch` is one of [`Core::reporting_cures`](crate::Core::reporting_cures), and `finding` is a name in the core's list.
pub fn report(switch: &'static str, finding: &'static str, text: String) {
    context::with(|context| {
        if context.cures.reported.insert((switch, finding)) {
            context.cures.unsent.push(Report { cure: switch, finding, text });
        }
    });
}

#[derive(Default)]
pub(crate) struct Reports {
    reported: BTreeSet<(&'static str, &'static str)>,
    unsent: Vec<Report>,
}

#[derive(Serialize)]
struct Report {
    cure: &'static str,
    finding: &'static str,
    text: String,
}

/// Adds the field `cured` to an answer, if this step has reports.
pub(crate) fn write_reports(line: &mut Vec<u8>) {
    let reports = context::with(|context| mem::take(&mut context.cures.unsent));
    if !reports.is_empty() {
        line.extend(b"\"cured\":");
        protocol::write(line, &reports);
        line.push(b',');
    }
}
