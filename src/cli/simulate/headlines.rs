//! The last lines of `sweep` and `merge` before the verdict: a headline and a `replay:` line for each failure.
//!
//! The stories of the failures are long, and stand further up. A reader who sees only the end of the output learns here what
//! has happened, and in which run.

use std::path::Path;

use crate::campaign::verdict::JudgedSweep;
use crate::cli::shared::stdout::{Unwritten, say, say_lines};
use crate::cli::simulate::few_lines;
use crate::report::index::FailureGroup;
use crate::report::schema::baseline::{ComparedFailure, Status};
use crate::sort::Sort;
use crate::text::plain::{self, counted};
use crate::text::stack;

/// A reason for which a sweep fails.
struct Headline {
    /// The property and its violation.
    what: String,
    /// The run that shows the failure, and the number of such runs, with a space before the words.
    place: String,
    replay: String,
}

/// Says the failures that are neither expected nor old, the mildest first, and the known findings that have become more frequent.
pub(super) fn say_all(judged: &JudgedSweep) -> Result<(), Unwritten> {
    let JudgedSweep { index, comparison, .. } = judged;
    let mut groups = Vec::from_iter(index.ways().into_iter().filter(|group| !group.is_as_expected));
    groups.sort_stable_by_key(|group| index.mildest.of(signature(group)).map(|mildest| mildest.severity));
    let mut headlines = Vec::from_iter(groups.iter().flat_map(|group| of_group(group, judged)));
    let since_baseline = comparison.iter().flat_map(|comparison| &comparison.report.more_frequent);
    for risen in index.risen_since_release().iter().chain(since_baseline) {
        let what = format!("FAILED: {}", risen.words());
        headlines.push(Headline { what, place: String::new(), replay: risen.replay.clone() });
    }
    for Headline { what, place, replay } in headlines {
        say_lines(few_lines::beginning(&what, &place, LINES_MAX))?;
        say(format_args!("replay: {replay}"))?;
    }
    Ok(())
}

/// The headline of a group's mildest run. With a baseline, a group can have old failures and several new ones.
fn of_group(group: &FailureGroup<'_>, judged: &JudgedSweep) -> Vec<Headline> {
    let property = group.trouble.property.as_deref().unwrap_or_default();
    let what = |message: &str| format!("FAILED {property}: {}", plain::without_stacks(&stack::headline(message)));
    let (message, replay, scenario, seed) = match judged.index.mildest.of(signature(group)) {
        Some(mildest) => (&mildest.message, &mildest.replay, &mildest.scenario, mildest.seed),
        None => {
            let scenario = &judged.index.scenarios[group.smallest.scenario].path;
            (&group.trouble.message, &group.trouble.replay, scenario, group.smallest.seed)
        }
    };
    let scenario = Path::new(scenario).file_stem().unwrap_or_default().display();
    let of_shown_run = |runs: u64| {
        let others = if runs > 1 { format!(", and {}", counted(runs - 1, "other run")) } else { String::new() };
        Headline { what: what(message), place: format!(" ({scenario} seed {seed}{others})"), replay: replay.clone() }
    };
    let compared =
        Vec::from_iter(judged.comparison.iter().flat_map(|comparison| comparison.of_group(signature(group))));
    if compared.is_empty() {
        return vec![of_shown_run(group.count)];
    }
    let of_new = |new: &ComparedFailure| match new.replay == *replay {
        true => of_shown_run(new.runs),
        false => {
            let place = format!(" (new in {})", counted(new.runs, "run"));
            Headline { what: what(&new.message), place, replay: new.replay.clone() }
        }
    };
    compared.into_iter().filter(|failure| failure.status == Status::New).map(of_new).collect()
}

fn signature<'a>(group: &FailureGroup<'a>) -> &'a str {
    group.trouble.signature.as_deref().unwrap_or_default()
}

const LINES_MAX: usize = 2;
