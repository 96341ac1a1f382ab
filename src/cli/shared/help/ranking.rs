//! Orders the sections of the manual by how well they answer a search.
//!
//! The score is BM25 (Robertson and Zaragoza, "The Probabilistic Relevance Framework"): a rare word counts more than a common
//! one, each repetition counts less than the one before, and a long text needs more repetitions. The words count
//! again in the heading, in the links to the section, and in one sentence. No rule is about a particular question.

use std::ops::RangeInclusive;

use crate::cli::shared::help::words::{self, Term};
use crate::sort::Sort;

/// A section of a page, or the help of a command.
pub(super) struct Document {
    /// The arguments of `kraftbed help` that print it.
    pub address: String,
    pub heading: String,
    /// The topic and the title of its page, or the name of the command.
    pub context: String,
    pub text: String,
    /// The words with which other sections link to it.
    pub link_words: String,
    pub genre: Genre,
}

/// The purpose of a document. Of two documents that fit equally well, the one that explains a task comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Genre {
    Guide,
    Reference,
    /// A list of keys, findings, changes, figures or a command's options, which mentions many subjects and explains few.
    Catalog,
}

/// The terms of a search, each with its weight in the manual.
pub(super) struct Ranking<'a> {
    terms: Vec<(Term, f64)>,
    /// The documents that have a term, the best first.
    pub documents: Vec<&'a Document>,
}

/// The stems of a document.
struct Indexed {
    heading: Vec<String>,
    context: Vec<String>,
    link_words: Vec<String>,
    /// The key or option with which a row of a table begins. It is the heading of that row.
    row_names: Vec<Vec<String>>,
    sentences: Vec<Vec<String>>,
}

impl<'a> Ranking<'a> {
    /// Documents with equal scores keep their order.
    pub fn new(terms: Vec<Term>, documents: &'a [Document]) -> Ranking<'a> {
        let index = Vec::from_iter(documents.iter().map(Indexed::new));
        let weigh = |term: Term| {
            let having = index.iter().filter(|indexed| indexed.count(&term) > 0.0).count();
            let weight = term.share() * rarity(having, index.len());
            (term, weight)
        };
        let mut ranking = Ranking { terms: terms.into_iter().map(weigh).collect(), documents: Vec::new() };
        let mean_length = index.iter().map(Indexed::length).sum::<f64>() / index.len() as f64;
        let scores = index.iter().map(|indexed| ranking.score(indexed, mean_length));
        let mut found = Vec::from_iter(scores.zip(documents).map(|(score, it)| (score * it.genre.factor(), it)));
        found.retain(|(score, _)| *score > 0.0);
        found.sort_stable_by(|(one, _), (other, _)| other.total_cmp(one));
        ranking.documents = found.into_iter().map(|(_, document)| document).collect();
        ranking
    }

    /// The sum of the weights of the terms that the text has.
    pub fn weight_in(&self, text: &str) -> f64 {
        self.weight_among(&words::stems(text))
    }

    fn weight_among(&self, stems: &[String]) -> f64 {
        self.terms.iter().map(|(term, weight)| weight * term.count(stems).min(1.0)).sum()
    }

    fn score(&self, document: &Indexed, mean_length: f64) -> f64 {
        let length = (document.length() / mean_length).clamp(*LENGTHS.start(), *LENGTHS.end());
        let damping = SATURATION * (1.0 - LENGTH_EFFECT + LENGTH_EFFECT * length);
        let saturated = |count: f64| count * (SATURATION + 1.0) / (count + damping);
        let in_text: f64 = self.terms.iter().map(|(term, weight)| weight * saturated(document.count(term))).sum();
        if in_text == 0.0 {
            return 0.0;
        }
        let in_sentence = document.sentences.iter().map(|it| self.weight_among(it)).fold(0.0, f64::max);
        let in_titles = self.weight_among(&[&document.heading[..], &document.context].concat());
        let headings = document.row_names.iter().chain([&document.heading]);
        let in_heading = headings.map(|it| self.weight_among(it) * self.share_of(it)).fold(0.0, f64::max);
        let in_links = self.weight_among(&document.link_words);
        (in_text + in_sentence + in_titles + in_heading + in_links) * self.completeness(document)
    }

    /// The share of a heading that the search has. So a heading that is about more counts less.
    fn share_of(&self, heading: &[String]) -> f64 {
        let is_sought = |stem: &&[String]| self.weight_among(stem) > 0.0;
        heading.chunks(1).filter(is_sought).count() as f64 / heading.len().max(1) as f64
    }

    /// A factor from a half to one, by the share of the words' weight that a document has anywhere.
    fn completeness(&self, document: &Indexed) -> f64 {
        let words = self.terms.iter().filter(|(term, _)| matches!(term, Term::Word { .. }));
        let count =
            |term: &Term| document.count(term) + term.count(&document.context) + term.count(&document.link_words);
        let present: f64 = words.clone().map(|(term, weight)| weight * count(term).min(1.0)).sum();
        0.5 + 0.5 * present / words.map(|(_, weight)| weight).sum::<f64>()
    }
}

impl Genre {
    fn factor(self) -> f64 {
        match self {
            Genre::Guide => 1.0,
            Genre::Reference => 0.9,
            Genre::Catalog => 0.75,
        }
    }
}

impl Indexed {
    fn new(document: &Document) -> Indexed {
        let text = without_citations(&document.text);
        let sentences = text.lines().flat_map(|line| line.split(". "));
        let row_names = text.lines().filter_map(|line| line.strip_prefix("| `")?.split('`').next());
        Indexed {
            heading: words::stems(&document.heading),
            context: words::stems(&document.context),
            link_words: words::stems(&document.link_words),
            row_names: row_names.map(words::stems).collect(),
            sentences: sentences.map(words::stems).collect(),
        }
    }

    fn count(&self, term: &Term) -> f64 {
        self.sentences.iter().map(|sentence| term.count(sentence)).sum()
    }

    fn length(&self) -> f64 {
        self.sentences.iter().map(Vec::len).sum::<usize>() as f64
    }
}

/// The address of a link says what another section is about.
fn without_citations(text: &str) -> String {
    let mut parts = text.split(CITATION);
    let first = parts.next();
    first.into_iter().chain(parts.map(|part| part.split_once(')').map_or(part, |(_, rest)| rest))).collect()
}

/// The binary logarithm of `all / having`, in quarters and plus one. Integers give the same order on every platform.
fn rarity(having: usize, all: usize) -> f64 {
    let [having, all] = [having.max(1), all].map(|count| (count as u128).pow(4));
    f64::from(1 + (all / having).max(1).ilog2())
}

/// The text between the words of a link and its address.
pub(super) const CITATION: &str = " (kraftbed help ";

/// BM25's `k1`.
const SATURATION: f64 = 1.2;

/// BM25's `b`.
const LENGTH_EFFECT: f64 = 0.5;

/// The relative lengths that count. Otherwise a tiny section would always win, and a row of a long table never.
const LENGTHS: RangeInclusive<f64> = 0.75..=2.0;

#[cfg(test)]
mod tests {
    use super::*;

    /// Each document is a genre, a heading and a text. Returns the numbers of those that are found, the best first.
    fn order(search: &str, documents: &[(Genre, &str, &str)]) -> String {
        let document = |(number, (genre, heading, text)): (usize, &(Genre, &str, &str))| Document {
            address: number.to_string(),
            heading: (*heading).to_owned(),
            context: String::new(),
            link_words: String::new(),
            text: format!("## {heading}\n{text}"),
            genre: *genre,
        };
        let documents = Vec::from_iter(documents.iter().enumerate().map(document));
        Ranking::new(Term::all_of(search), &documents).documents.iter().map(|it| it.address.as_str()).collect()
    }

    #[test]
    fn a_heading_counts_more_than_repetitions_in_a_text() {
        let texts = [("Logs", "A disk, a disk and a disk."), ("Disks", "Any will do."), ("Clocks", "They drift.")];
        assert_eq!(order("disk", &texts.map(|(heading, text)| (Genre::Guide, heading, text))), "10");
    }

    #[test]
    fn a_rare_word_counts_more_than_a_common_one() {
        let texts = ["A node starts.", "A node stops.", "A clock drifts."];
        assert_eq!(order("node clock", &texts.map(|text| (Genre::Guide, "", text))), "201");
    }

    #[test]
    fn words_count_more_in_one_sentence_and_most_side_by_side() {
        let texts = ["One exit. Any code.", "One code, any exit.", "Any one exit code."];
        assert_eq!(order("exit codes", &texts.map(|text| (Genre::Guide, "", text))), "210");
    }

    #[test]
    fn a_guide_comes_before_a_reference_and_a_catalog() {
        let genres = [Genre::Catalog, Genre::Reference, Genre::Guide];
        assert_eq!(order("disk", &genres.map(|genre| (genre, "Disks", "A disk fails."))), "210");
    }
}
