//! The conditions on the start of a log and on the voters: `log_start_over`, `log_start_ahead_of` and `voters`.
//!
//! [`Condition`] is released and gets no further field. So they stand in its field `high_watermark_ahead_of`, as a list that
//! begins with a name which no scenario can bind. Only [`Comparisons::pack`] and [`Comparisons::of`] know this form.

use crate::scenario::plan::{Condition, Target};

/// The parts of a condition that share one field.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Comparisons<'c> {
    pub high_watermark_ahead_of: Option<&'c Target>,
    /// The log start is larger than this.
    pub log_start_over: Option<u64>,
    /// The log start is larger than the log end of each of these nodes.
    pub log_start_ahead_of: Option<&'c Target>,
    /// The committed set has so many voters.
    pub voters: Option<u64>,
}

impl Comparisons<'_> {
    /// The parts of a condition.
    pub fn of(condition: &Condition) -> Comparisons<'_> {
        let field = condition.high_watermark_ahead_of.as_ref();
        if let Some(Target::List(parts)) = field
            && let [Target::Name(name), Target::List(high_watermark), Target::List(log_start)] = parts.as_slice()
            && let Some((over, voters)) = name.strip_prefix(MARK).and_then(|numbers| numbers.split_once(' '))
        {
            return Comparisons {
                high_watermark_ahead_of: high_watermark.first(),
                log_start_over: over.parse().ok(),
                log_start_ahead_of: log_start.first(),
                voters: voters.parse().ok(),
            };
        }
        Comparisons { high_watermark_ahead_of: field, ..Comparisons::default() }
    }

    /// The value of the field.
    pub(super) fn pack(self) -> Option<Target> {
        if self.log_start_over.is_none() && self.log_start_ahead_of.is_none() && self.voters.is_none() {
            return self.high_watermark_ahead_of.cloned();
        }
        let [over, voters] = [self.log_start_over, self.voters].map(|it| it.map_or(String::new(), |it| it.to_string()));
        let list = |target: Option<&Target>| Target::List(target.cloned().into_iter().collect());
        let name = Target::Name(format!("{MARK}{over} {voters}"));
        Some(Target::List(vec![name, list(self.high_watermark_ahead_of), list(self.log_start_ahead_of)]))
    }
}

const MARK: &str = "log start ";
