//! Keeps `cargo test` short: a test with many costly cases or seeds takes a few of them. With `KRAFTBED_ALL_CASES=1`,
//! which the stage `all-cases` sets, it takes all.
#![allow(clippy::disallowed_methods, reason = "the environment chooses the length of the tests")]

/// Whether the tests take all their cases.
pub fn are_all() -> bool {
    std::env::var("KRAFTBED_ALL_CASES").as_deref() == Ok("1")
}

/// All cases, or `few` of them: the first one, and others at even distances.
#[track_caller]
pub fn sample<T>(few: usize, all: impl IntoIterator<Item = T>) -> Vec<T> {
    let all = Vec::from_iter(all);
    assert!(0 < few && few < all.len(), "a sample of {few} from {} cases", all.len());
    let (taken, total) = (if are_all() { all.len() } else { few }, all.len());
    all.into_iter().zip(0..).filter(|(_, index)| index * taken % total < taken).map(|(case, _)| case).collect()
}
