//! `kraftbed help --search WORDS`: finds the sections of the manual, and the commands, whose text has the words.
//!
//! A user may type a whole question. So a section need not have every word, and a rare word counts more than a common one.

use std::cmp::Reverse;
use std::error::Error;

use crate::cli::shared::help::page::Page;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::embedded::TOPICS;
use crate::outcome::Exit;
use crate::sort::Sort;
use crate::text::plain::{self, COLUMNS};

/// A section of a page, or the help of a command.
struct Document {
    /// The arguments of `kraftbed help` that print it.
    address: String,
    heading: String,
    text: String,
}

/// A word of the search.
struct Term {
    /// In lower case, and without the ending of a plural or of a verb.
    stem: String,
    /// Higher for a word that few documents have.
    weight: usize,
}

pub(super) fn run(words: &[String], mut program: clap::Command) -> Result<Exit, Box<dyn Error>> {
    let stems = stems_of(&words.join(" "));
    if stems.is_empty() {
        return Err("found no word after --search; expected words, as in `kraftbed help --search replace disk`".into());
    }
    let mut documents = sections()?;
    add_commands(&mut program, "", &mut documents);
    let terms = Vec::from_iter(stems.into_iter().map(|stem| Term::new(stem, &documents)));
    let mut found = Vec::from_iter(documents.iter().map(|document| (document.score(&terms), document)));
    found.retain(|(score, _)| *score > 0);
    found.sort_stable_by_key(|(score, _)| Reverse(*score));
    if found.is_empty() {
        complain("kraftbed: no section has these words; `kraftbed help contents` lists the topics");
        return Ok(Exit::NothingSelected);
    }
    for (_, document) in found.iter().take(RESULTS_MAX) {
        say(format_args!("kraftbed help {}", document.address))?;
        say_lines(format_args!("{}\n", plain::folded_at(&format!("    {}", document.excerpt(&terms)), 4)))?;
    }
    if found.len() > RESULTS_MAX {
        say(format_args!(
            "these are the best {RESULTS_MAX} of {} sections; further words narrow the search",
            found.len()
        ))?;
    }
    Ok(Exit::Passed)
}

impl Term {
    fn new(stem: String, documents: &[Document]) -> Term {
        let having = documents.iter().filter(|document| count(&document.text, &stem) > 0).count();
        let rarity = documents.len() / having.max(1);
        Term { stem, weight: 1 + rarity.ilog2() as usize }
    }
}

impl Document {
    /// Words in the heading count the most, then words that share one line, and then words anywhere.
    fn score(&self, terms: &[Term]) -> usize {
        let in_best_line = self.text.lines().map(|line| weight_in(line, terms)).max().unwrap_or(0);
        let repetitions: usize = terms.iter().map(|term| count(&self.text, &term.stem).min(REPETITIONS_MAX)).sum();
        let in_heading = weight_in(&self.heading, terms) + weight_in(&self.address, terms);
        4 * in_best_line + 3 * weight_in(&self.text, terms) + 2 * in_heading + repetitions
    }

    /// The line with most of the words, from shortly before its rarest word on.
    fn excerpt(&self, terms: &[Term]) -> String {
        let lines = self.text.lines().rev().filter(|line| !line.starts_with('#') && !line.trim().is_empty());
        let line = lines.max_by_key(|line| weight_in(line, terms)).unwrap_or(&self.heading);
        let words = Vec::from_iter(line.split_whitespace());
        let rarest = (0..words.len()).rev().max_by_key(|number| weight_in(words[*number], terms)).unwrap_or(0);
        let is_short = line.trim().chars().count() <= EXCERPT_LETTERS_MAX;
        let start = if is_short { 0 } else { rarest.saturating_sub(WORDS_BEFORE) };
        let mut excerpt = if start > 0 { "…".to_owned() } else { String::new() };
        for word in &words[start..] {
            if excerpt.chars().count() + word.chars().count() > EXCERPT_LETTERS_MAX {
                return excerpt + " …";
            }
            excerpt += if excerpt.is_empty() { "" } else { " " };
            excerpt += word;
        }
        excerpt
    }
}

fn sections() -> Result<Vec<Document>, String> {
    let mut documents = Vec::new();
    for page in TOPICS.iter().filter_map(|(topic, _)| Page::of_topic(topic)) {
        let Page { topic, sections } = page?;
        for (number, section) in sections.into_iter().enumerate() {
            let address = if number == 0 { topic.to_owned() } else { format!("{topic}#{}", section.anchor) };
            documents.push(Document { address, heading: section.heading, text: section.text });
        }
    }
    Ok(documents)
}

/// `path` has the names of the commands above these subcommands, each with a space after it.
fn add_commands(parent: &mut clap::Command, path: &str, documents: &mut Vec<Document>) {
    for command in parent.get_subcommands_mut().filter(|it| !it.is_hide_set() && it.get_name() != "help") {
        let address = format!("{path}{}", command.get_name());
        add_commands(command, &format!("{address} "), documents);
        // A paragraph becomes one line, as on the pages.
        let help = command.render_long_help().to_string();
        let paragraphs = help.split("\n\n").map(|paragraph| Vec::from_iter(paragraph.split_whitespace()).join(" "));
        let heading = command.get_about().map(ToString::to_string).unwrap_or_default();
        documents.push(Document { address, heading, text: Vec::from_iter(paragraphs).join("\n") });
    }
}

fn stems_of(search: &str) -> Vec<String> {
    let search = search.to_lowercase();
    let is_punctuation = |letter: char| !letter.is_alphanumeric();
    // The end of `C++` belongs to the word.
    let is_ending = |letter: char| is_punctuation(letter) && letter != '+';
    let words =
        search.split_whitespace().map(|word| word.trim_start_matches(is_punctuation).trim_end_matches(is_ending));
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    let is_filler = |word: &&str| FILLERS.contains(word) && !words.iter().all(|word| FILLERS.contains(word));
    let stem = |word: &str| {
        let mut shorter = ["ing", "ies", "ed", "es", "s", "e", "y"].iter().filter_map(|end| word.strip_suffix(end));
        shorter.find(|stem| stem.len() >= STEM_BYTES_MIN).unwrap_or(word).to_owned()
    };
    words.iter().copied().filter(|word| !is_filler(word)).map(stem).collect()
}

fn weight_in(text: &str, terms: &[Term]) -> usize {
    terms.iter().filter(|term| count(text, &term.stem) > 0).map(|term| term.weight).sum()
}

/// The number of words in the text that begin with the stem.
fn count(text: &str, stem: &str) -> usize {
    let text = text.to_lowercase();
    text.match_indices(stem).filter(|(start, _)| !text[..*start].ends_with(char::is_alphanumeric)).count()
}

/// The words of a question that say nothing about its subject.
const FILLERS: &[&str] = &[
    "a", "an", "and", "are", "can", "do", "does", "for", "has", "have", "how", "i", "in", "is", "it", "mean", "my",
    "of", "on", "or", "the", "to", "what", "when", "where", "which", "why", "with",
];

const RESULTS_MAX: usize = 8;

const REPETITIONS_MAX: usize = 4;

const STEM_BYTES_MIN: usize = 4;

/// Two lines.
const EXCERPT_LETTERS_MAX: usize = 2 * (COLUMNS - 12);

const WORDS_BEFORE: usize = 12;
