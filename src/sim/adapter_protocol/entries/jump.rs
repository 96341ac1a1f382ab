//! Finds the entries that another core's state machine has skipped or repeated, from its digest.
//!
//! A core reports only how far it has applied its log, and the CRC-32 of all values. The search tries the digests of machines
//! that have left the order once. The digest is wrong in any case, so the result changes only the wording of a failure.

use flate2::Crc;

use crate::ids::Offset;

/// A machine has applied the entries below `from`, and then those from `to` on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Jump {
    pub from: Offset,
    pub to: Offset,
}

impl Jump {
    /// `values` are those of all entries that the machine should have, and its digest was right at `agreed`. Entries without a
    /// value change no digest, so several jumps may fit; this is the shortest.
    pub(crate) fn find(values: &[&[u8]], agreed: Offset, digest: u64) -> Option<Jump> {
        let (agreed, end) = (agreed.0 as usize, values.len());
        let first = agreed.saturating_sub(NEAR);
        let mut before = Crc::new();
        values.get(..agreed)?.iter().for_each(|value| before.update(value));
        // The checksums of the last 0, 1, 2, … values.
        let mut rests = vec![Crc::new()];
        for value in values[first..].iter().rev() {
            let mut rest = Crc::new();
            rest.update(value);
            rest.combine(rests.last()?);
            rests.push(rest);
        }
        let mut found = Vec::new();
        for from in agreed..=end {
            let last = if from < agreed + NEAR { end } else { end.min(from + NEAR) };
            let fits = |to: &usize| joined(&before, &rests[end - to]) == digest;
            found.extend((from.saturating_sub(NEAR)..=last).filter(fits).map(|to| (from, to)));
            before.update(values.get(from).copied().unwrap_or_default());
        }
        let (from, to) = found.into_iter().min_by_key(|(from, to)| from.abs_diff(*to))?;
        Some(Jump { from: Offset(from as u64), to: Offset(to as u64) })
    }
}

fn joined(first: &Crc, second: &Crc) -> u64 {
    let mut both = Crc::new();
    both.combine(first);
    both.combine(second);
    both.sum().into()
}

/// A jump is found if it passes at most so many entries, or goes forward from so near to the last right digest. Among all pairs
/// of offsets in a long log, one would fit by chance.
const NEAR: usize = 16;

#[cfg(test)]
mod tests {
    use super::*;

    /// The jump of a machine that has applied these of 100 entries. The one at offset 50 has no value.
    fn jump(agreed: u64, applied: impl Iterator<Item = usize>) -> Option<(u64, u64)> {
        let values = Vec::from_iter((0..100).map(|at| if at == 50 { String::new() } else { format!("value {at}") }));
        let (values, mut digest) = (Vec::from_iter(values.iter().map(String::as_bytes)), Crc::new());
        applied.for_each(|at| digest.update(values[at]));
        Jump::find(&values, Offset(agreed), digest.sum().into()).map(|jump| (jump.from.0, jump.to.0))
    }

    #[test]
    fn skipped_and_repeated_entries_are_found() {
        for (agreed, from, to) in [(0, 0, 1), (0, 70, 71), (22, 22, 99), (99, 99, 100), (90, 90, 88), (100, 100, 99)] {
            assert_eq!(jump(agreed, (0..from).chain(to..100)), Some((from as u64, to as u64)));
        }
    }

    #[test]
    fn an_entry_without_a_value_is_not_blamed() {
        assert_eq!(jump(50, (0..50).chain(52..100)), Some((51, 52)));
    }

    #[test]
    fn other_mistakes_are_no_jump() {
        assert_eq!(jump(0, (0..100).rev()), None);
        assert_eq!(jump(101, 0..99), None, "the machine has gone back");
    }
}
