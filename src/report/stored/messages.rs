//! Reads the results of commit 50809fa. They name no kind and no facts of a violation, so its signature, epochs and
//! values are taken from its message.
//!
//! No other code searches the text of a message. The phrases below are those of that commit, and stay when messages
//! change.

use crate::history::explain::reason::Anomaly::{
    self, ContradictoryReads, DirtyRead, FutureRead, Invented, LostUpdate, NoOrder, StaleCas, StaleRead, WrongFailure,
};

/// The signature of a violation in a result: the property, and the message with `N` for each number or list of numbers.
/// For a conflict about a key, only its sort takes the place of the message.
pub fn signature_of(property: &str, message: &str) -> String {
    if let Some(sort) = sort_of_conflict(message).filter(|_| property == "kv_linearizable") {
        return format!("{property}: {sort}");
    }
    let mut text = format!("{property}: ");
    let mut number = String::new();
    for c in message.chars().chain(std::iter::once('\0')) {
        if c.is_ascii_alphanumeric() {
            number.push(c);
            continue;
        }
        let is_number = number.starts_with(|c: char| c.is_ascii_digit())
            || number.len() >= HEX_DIGITS_MIN && number.chars().all(|c| c.is_ascii_hexdigit());
        // Values are called after the client that they are of.
        let client = number.strip_prefix('c').unwrap_or_default();
        let is_client = !client.is_empty() && client.chars().all(|c| c.is_ascii_digit());
        text.push_str(match (is_number, is_client) {
            (true, _) => "N",
            (false, true) => "cN",
            (false, false) => &number,
        });
        number.clear();
        if c != '\0' {
            text.push(c);
        }
    }
    while text.contains("N, N") {
        text = text.replace("N, N", "N");
    }
    text
}

/// Programs of that commit also pass today's messages, which begin with the name of their anomaly.
pub(crate) fn sort_of_conflict(message: &str) -> Option<&'static str> {
    let is = |names: &[Anomaly], phrases: &[&str]| {
        names.iter().any(|it| message.starts_with(it.name())) || phrases.iter().any(|phrase| message.contains(phrase))
    };
    if is(&[Invented, DirtyRead, FutureRead], &[", which nothing ever wrote", ", before"]) {
        return Some("an answer that nothing had written");
    }
    let names = [StaleRead, StaleCas, WrongFailure, ContradictoryReads, LostUpdate, NoOrder];
    is(&names, &["nothing wrote", "what might have brought", "no order explains these"])
        .then_some("answers that no order explains")
}

/// The epochs that a message names.
pub fn epochs(message: &str) -> Vec<u64> {
    let digits = |rest: &str| rest.split(|c: char| !c.is_ascii_digit()).next().and_then(|digits| digits.parse().ok());
    let mut numbers: Vec<u64> = message.split("epoch ").skip(1).filter_map(digits).collect();
    numbers.sort();
    numbers.dedup();
    numbers
}

/// The words of a message that may be values.
pub fn values(message: &str) -> Vec<&str> {
    message.split(|c: char| !(c.is_ascii_alphanumeric() || c == '-')).collect()
}

/// Whether a message tells of the conflict that the verdict on the run's history tells of.
pub fn tells_of(message: &str, conflict: &str) -> bool {
    message.contains(conflict)
}

/// A word of hexadecimal digits at least this long is a checksum or a digest.
const HEX_DIGITS_MIN: usize = 8;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signatures_forget_numbers_and_keep_words() {
        for (property, message, signature) in [
            (
                "one_leader_per_epoch",
                "epoch 7: two leaders, nodes 1 and 3, by nodes 1 and 2",
                "epoch N: two leaders, nodes N and N, by nodes N and N",
            ),
            (
                "acked_writes_survive",
                "value c0-138 is at offset 555 and again at 559",
                "value cN-N is at offset N and again at N",
            ),
            (
                "kv_linearizable",
                "key 4: read of c2-19 by client 5 at 10.4s, after read of c2-11 was told to client 0 at 9.1s and nothing wrote c2-19 since",
                "answers that no order explains",
            ),
            ("kv_linearizable", "stale read on key 4: at 1s, client 0 wrote 2", "answers that no order explains"),
            (
                "kv_linearizable",
                "invented value on key 4: at 1s, client 0 read 2",
                "an answer that nothing had written",
            ),
            (
                "machines_agree",
                "at offset 12 has digest 00ab34cd00ab34cd, voters [0, 1, 2] of 2s",
                "at offset N has digest N, voters [N] of N",
            ),
        ] {
            assert_eq!(signature_of(property, message), format!("{property}: {signature}"));
        }
    }

    #[test]
    fn epochs_and_values_are_found() {
        assert_eq!(epochs("node 2 leads epoch 4 again, after epoch 3 and epoch 4"), [3, 4]);
        assert!(values("value c0-3 was acknowledged at offset 7").contains(&"c0-3"));
    }
}
