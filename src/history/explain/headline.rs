//! The form of a violation's message in every model: the name of the anomaly, then short sentences.

/// `stale read: at 1s, client 1 wrote 2. At 2s, client 2 read 1`. Like other messages, it has no full stop at its end.
///
/// No sentence may begin with a value of the history, because its first letter may become a capital.
pub(crate) fn headline(anomaly: &str, sentences: &[String]) -> String {
    let (first, others) = sentences.split_first().expect("invariant: a violation has a fact");
    others.iter().fold(format!("{anomaly}: {first}"), |text, sentence| format!("{text}. {}", capitalized(sentence)))
}

pub(crate) fn capitalized(sentence: &str) -> String {
    let mut letters = sentence.chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
