//! `kraftbed help --search WORDS`: finds the sections of the manual, and the commands, whose text has the words.
//!
//! A user may type a whole question, so a section need not have every word. `ranking` puts the best section first.

use std::error::Error;

use crate::cli::shared::help::page::{Page, Section};
use crate::cli::shared::help::ranking::{CITATION, Document, Genre, Ranking};
use crate::cli::shared::help::words::Term;
use crate::cli::shared::stdout::{complain, say, say_lines};
use crate::embedded::TOPICS;
use crate::outcome::Exit;
use crate::text::plain::{self, COLUMNS};

pub(super) fn run(words: &[String], mut program: clap::Command) -> Result<Exit, Box<dyn Error>> {
    let terms = Term::all_of(&words.join(" "));
    if terms.is_empty() {
        return Err("found no word after --search; expected words, as in `kraftbed help --search replace disk`".into());
    }
    let mut documents = sections()?;
    add_commands(&mut program, "", &mut documents);
    let ranking = Ranking::new(terms, &documents);
    let found = &ranking.documents;
    if found.is_empty() {
        complain("kraftbed: no section has these words; `kraftbed help contents` lists the topics");
        return Ok(Exit::NothingSelected);
    }
    for document in found.iter().take(RESULTS_MAX) {
        say(format_args!("kraftbed help {}", document.address))?;
        say_lines(format_args!("{}\n", plain::folded_at(&format!("    {}", excerpt(document, &ranking)), 4)))?;
    }
    if found.len() > RESULTS_MAX {
        say(format_args!(
            "these are the best {RESULTS_MAX} of {} sections; further words narrow the search",
            found.len()
        ))?;
    }
    Ok(Exit::Passed)
}

/// The line with most of the words, from shortly before its rarest word on.
fn excerpt(document: &Document, ranking: &Ranking<'_>) -> String {
    let lines = Vec::from_iter(document.text.lines().filter(|line| !line.starts_with('#') && !line.trim().is_empty()));
    let line = heaviest(&lines, ranking).map_or(document.heading.as_str(), |number| lines[number]);
    let words = Vec::from_iter(line.split_whitespace());
    let is_short = line.trim().chars().count() <= EXCERPT_LETTERS_MAX;
    let start = if is_short { 0 } else { heaviest(&words, ranking).unwrap_or(0).saturating_sub(WORDS_BEFORE) };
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

/// The index of the first text that has the greatest weight.
fn heaviest(texts: &[&str], ranking: &Ranking<'_>) -> Option<usize> {
    let weights = texts.iter().map(|text| ranking.weight_in(text)).enumerate();
    weights.rev().max_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(number, _)| number)
}

fn sections() -> Result<Vec<Document>, String> {
    let mut documents = Vec::new();
    for (page, path) in TOPICS.iter().filter_map(|(topic, path)| Some((Page::of_topic(topic)?, path))) {
        let Page { topic, sections } = page?;
        let context = format!("{topic} {}", sections.first().map_or("", |first| &first.heading));
        for (number, Section { heading, anchor, text, .. }) in sections.into_iter().enumerate() {
            let address = if number == 0 { topic.to_owned() } else { format!("{topic}#{anchor}") };
            let (context, link_words) = (context.clone(), String::new());
            documents.push(Document { address, heading, context, text, link_words, genre: genre_of(path) });
        }
    }
    for (address, words) in Vec::from_iter(documents.iter().flat_map(|document| links(&document.text))) {
        if let Some(target) = documents.iter_mut().find(|document| document.address == address) {
            target.link_words += &words;
        }
    }
    Ok(documents)
}

/// The address of each link, with the words of its sentence that stand before it.
fn links(text: &str) -> Vec<(String, String)> {
    let link = |(start, _): (usize, &str)| {
        let (address, _) = text[start + CITATION.len()..].split_once(')')?;
        let sentence = text[..start].rsplit(['\n', '.', ')']).next()?;
        Some((address.to_owned(), format!("{sentence}. ")))
    };
    text.match_indices(CITATION).filter_map(link).collect()
}

fn genre_of(path: &str) -> Genre {
    match path.rsplit('/').next() {
        Some("README.md") => Genre::Guide,
        Some("KEYS.md" | "PROPERTIES.md" | "FINDINGS.md" | "CHANGELOG.md" | "BENCHMARKS.md") => Genre::Catalog,
        _ => Genre::Reference,
    }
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
        let text = Vec::from_iter(paragraphs).join("\n");
        let (context, link_words) = (address.clone(), String::new());
        documents.push(Document { address, heading, context, text, link_words, genre: Genre::Catalog });
    }
}

const RESULTS_MAX: usize = 8;

/// Two lines.
const EXCERPT_LETTERS_MAX: usize = 2 * (COLUMNS - 12);

const WORDS_BEFORE: usize = 12;
