//! Shortens the parts of a sweep's summary, so that the failures and the verdict stay on the screen.

use crate::text::plain;

/// Each text escaped, and broken into lines that fit a terminal.
pub(super) fn folded(texts: impl IntoIterator<Item = String>) -> Vec<String> {
    texts.into_iter().map(|text| plain::folded(&plain::line(text))).collect()
}

/// The number of lines of folded texts.
pub(super) fn count(texts: &[String]) -> usize {
    texts.iter().map(|text| text.lines().count()).sum()
}

/// As many of the items as fit into so many lines between `head` and `tail`, and the number of the other items.
pub(super) fn list(head: &str, items: &[String], tail: &str, lines_max: usize) -> String {
    let with_first = |shown: usize| {
        let others = (shown < items.len()).then(|| format!("{} more", items.len() - shown));
        let parts = Vec::from_iter(items[..shown].iter().cloned().chain(others));
        plain::folded(&plain::line(format_args!("{head}{}{tail}", parts.join(", "))))
    };
    let fits = |text: &String| text.lines().count() <= lines_max;
    (0..=items.len()).rev().map(with_first).find(fits).unwrap_or_else(|| with_first(0))
}

/// As much of the beginning of a text as fits into so many lines before `tail`.
pub(super) fn beginning(text: &str, tail: &str, lines_max: usize) -> String {
    let text = plain::line(text);
    let fold = |kept: &str, mark: &str| plain::folded(&format!("{kept}{mark}{}", plain::line(tail)));
    let fits = |folded: &String| folded.lines().count() <= lines_max;
    let ends = Vec::from_iter(text.char_indices().take(lines_max * plain::COLUMNS).map(|(end, _)| end));
    let shortened = ends.iter().rev().map(|end| fold(text[..*end].trim_end(), "…"));
    std::iter::once(fold(&text, "")).chain(shortened).find(fits).unwrap_or_else(|| fold("", "…"))
}

/// The most lines of known findings and coverage together.
pub(super) const LINES_MAX: usize = 5;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    #[test]
    fn a_list_fits_its_lines_and_accounts_for_each_item() {
        let mut prng = Prng::new(1, 0);
        for _ in 0..200 {
            let (length, lines_max) = (prng.below(60) as usize, 1 + prng.below(5) as usize);
            let items = Vec::from_iter((0..length).map(|_| format!("<{}>", "x".repeat(prng.below(150) as usize))));
            let text = list("KNOWN ", &items, "; the page has all", lines_max);
            assert!(text.lines().count() <= lines_max, "{text}");
            let others = length - text.matches('<').count();
            let words = Vec::from_iter(text.split_whitespace()).join(" ");
            assert_eq!(words.contains(&format!(" {others} more;")), others > 0, "{text}");
        }
    }

    #[test]
    fn a_long_text_loses_its_end_and_keeps_its_tail() {
        assert_eq!(beginning("lost\nrecord", " (seed 1)", 2), "lost\\nrecord (seed 1)");
        for word in ["é", "word "] {
            let text = beginning(&word.repeat(500), " (seed 1)", 2);
            assert!(text.lines().count() == 2 && text.ends_with("… (seed 1)"), "{text}");
        }
    }
}
