//! Finds the gaps in a function: the whole function if no run entered it, and else its branches that no run reached.

use std::cmp::Reverse;

use crate::outcome::coverage::Function;
use crate::sort::Sort;

/// A function with the counters of its code.
pub(super) struct Counted {
    pub name: String,
    pub file: String,
    pub line: usize,
    /// In the order of the source.
    pub pieces: Vec<Piece>,
}

/// The code that has one counter: a block of statements, or a line.
#[derive(Clone, Copy)]
pub(super) struct Piece {
    pub line: usize,
    pub size: u64,
    pub is_reached: bool,
}

impl Counted {
    /// A function without pieces, which begins at this place.
    pub fn new(name: &str, (file, line): (&str, usize)) -> Counted {
        Counted { name: name.to_owned(), file: file.to_owned(), line, pieces: Vec::new() }
    }

    /// The whole function, if it has code and no run entered it.
    pub fn never_entered(&self) -> Option<Function> {
        Some(self.gap(self.line, size_of(&self.pieces))).filter(|gap| gap.size > 0 && !self.is_entered())
    }

    /// Each stretch of code that no run reached, if a run entered the function.
    pub fn unreached_branches(&self) -> Vec<Function> {
        let stretches = self.pieces.chunk_by(|one, next| one.is_reached == next.is_reached);
        let unreached = stretches.filter(|stretch| !stretch[0].is_reached && size_of(*stretch) > 0);
        let gaps = unreached.map(|stretch| self.gap(stretch[0].line, size_of(stretch)));
        if self.is_entered() { gaps.collect() } else { Vec::new() }
    }

    /// A part of this function that begins at this line.
    pub fn gap(&self, line: usize, size: u64) -> Function {
        let (name, file) = (self.name.clone(), self.file.clone());
        Function { is_about_text: is_about_text(&name), name, file, line, size }
    }

    fn is_entered(&self) -> bool {
        self.pieces.iter().any(|piece| piece.is_reached)
    }
}

pub(super) fn size_of<'a>(pieces: impl IntoIterator<Item = &'a Piece>) -> u64 {
    pieces.into_iter().map(|piece| piece.size).sum()
}

/// Largest first. Functions that print or parse text come last, because a sweep is not meant to reach them.
pub(super) fn sort(gaps: &mut [Function]) {
    gaps.sort_stable_by_key(|gap| (gap.is_about_text, Reverse(gap.size)));
}

/// Goes by the words of the name, without those of its type: `Status.MarshalJSON`, `to_string`.
fn is_about_text(name: &str) -> bool {
    let mut words = String::new();
    for letter in name.rsplit('.').next().unwrap_or(name).chars() {
        if letter.is_uppercase() && words.ends_with(char::is_lowercase) {
            words.push('_');
        }
        words.push(letter);
    }
    let words = words.to_lowercase();
    let words = Vec::from_iter(words.split(['_', '$']));
    // Kafka's `describeQuorum` answers a request.
    words.iter().any(|word| TEXT_WORDS.contains(word)) && !words.contains(&"quorum")
}

const TEXT_WORDS: [&str; 9] = ["describe", "display", "dump", "fmt", "format", "json", "parse", "print", "string"];

#[cfg(test)]
mod tests {
    use super::*;

    /// Each mark is a line: `+` is reached.
    fn function(name: &str, marks: &str) -> Counted {
        let pieces = (10..).zip(marks.chars()).map(|(line, mark)| Piece { line, size: 2, is_reached: mark == '+' });
        Counted { pieces: pieces.collect(), ..Counted::new(name, ("a.go", 9)) }
    }

    #[test]
    fn only_a_function_that_ran_has_unreached_branches() {
        let (ran, never) = (function("ran", "+-++---"), function("never", "--"));
        assert_eq!(ran.unreached_branches(), [ran.gap(11, 2), ran.gap(14, 6)]);
        assert_eq!((ran.never_entered(), never.never_entered()), (None, Some(never.gap(9, 4))));
        assert!(never.unreached_branches().is_empty());
    }

    #[test]
    fn functions_that_print_or_parse_come_last() {
        let names =
            ["Log.String", "Status.MarshalJSON", "DescribeReady", "fmt", "Parser.step", "describeQuorum", "reformat"];
        let mut gaps = Vec::from_iter((1..8).rev().zip(names).map(|(size, name)| function(name, "").gap(1, size)));
        sort(&mut gaps);
        assert_eq!(Vec::from_iter(gaps.iter().map(|gap| gap.name.as_str())), [&names[4..], &names[..4]].concat());
    }
}
