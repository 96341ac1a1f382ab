//! Large counts in a form that is read at a glance.

/// The digits in groups of three: `1,234,567`.
pub(super) fn digits(count: u64) -> String {
    match count {
        0..=999 => count.to_string(),
        _ => format!("{},{:03}", digits(count / 1000), count % 1000),
    }
}

/// A count with its noun: `1 run`, `1,000 runs`.
pub(super) fn grouped(count: u64, noun: &str) -> String {
    format!("{} {noun}{}", digits(count), if count == 1 { "" } else { "s" })
}

/// At most six characters below 10^12, rounded down: `1,234`, `123k`, `1.2M`.
pub(super) fn rounded(count: u64) -> String {
    match count {
        0..10_000 => digits(count),
        10_000..1_000_000 => format!("{}k", count / 1000),
        1_000_000..1_000_000_000 => format!("{}.{}M", count / 1_000_000, count / 100_000 % 10),
        _ => format!("{}.{}G", count / 1_000_000_000, count / 100_000_000 % 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_are_never_shown_larger_than_they_are() {
        assert_eq!([0, 999, 1000, 1_002_003].map(digits), ["0", "999", "1,000", "1,002,003"]);
        assert_eq!([9_999, 999_999, 1_999_999, 2_050_000_000].map(rounded), ["9,999", "999k", "1.9M", "2.0G"]);
    }
}
