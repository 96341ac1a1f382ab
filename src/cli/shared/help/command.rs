//! Reads the arguments of `kraftbed help`, and prints a page, a section, or the results of a search.

use std::error::Error;
use std::ffi::OsString;

use crate::cli::shared::help::page::Page;
use crate::cli::shared::help::search;
use crate::cli::shared::stdout::say_lines;
use crate::embedded::TOPICS;
use crate::outcome::Exit;
use crate::scenario::nearest;
use crate::text::plain;

/// A call of `help` that is about the manual.
pub(crate) enum Request {
    /// `TOPIC` or `TOPIC#SECTION`, and any further arguments.
    Topic(String, Vec<String>),
    Search(Vec<String>),
}

impl Request {
    /// `None` for any other command line, and for `help COMMAND`.
    pub fn parse(line: &[OsString], program: impl FnOnce() -> clap::Command) -> Option<Request> {
        let [_, command, arguments @ ..] = line else { return None };
        if command != "help" {
            return None;
        }
        let words = Vec::from_iter(arguments.iter().map(|word| word.to_string_lossy().into_owned()));
        let (first, others) = words.split_first()?;
        if let Some(word) = first.strip_prefix("--search=") {
            return Some(Request::Search([&[word.to_owned()], others].concat()));
        }
        match first.as_str() {
            "--search" => Some(Request::Search(others.to_vec())),
            "help" => None,
            name if name.starts_with('-') || program().find_subcommand(name).is_some() => None,
            topic => Some(Request::Topic(topic.to_owned(), others.to_vec())),
        }
    }
}

pub(crate) fn run(request: Request, program: clap::Command) -> Result<Exit, Box<dyn Error>> {
    match request {
        Request::Search(words) => search::run(&words, program),
        Request::Topic(topic, others) => {
            let text = text_of(&topic, &others, &program)?;
            say_lines(text.trim_end())?;
            Ok(Exit::Passed)
        }
    }
}

fn text_of(asked: &str, others: &[String], program: &clap::Command) -> Result<String, String> {
    let lower = asked.to_lowercase();
    let (topic, anchor) = lower.split_once('#').map_or((lower.as_str(), None), |(topic, anchor)| (topic, Some(anchor)));
    let Some(page) = Page::of_topic(topic).transpose()? else { return Err(no_topic(asked, others, program)) };
    if !others.is_empty() {
        let words = plain::word(others.join(" "));
        return Err(format!("found {words} after the topic; expected one topic, or `kraftbed help --search {words}`"));
    }
    let Some(anchor) = anchor else { return Ok(page.text()) };
    page.section(anchor).ok_or_else(|| {
        let anchors = Vec::from_iter(page.sections.iter().skip(1).map(|section| section.anchor.as_str())).join(", ");
        format!("the topic {topic} has no section \"{}\"; expected one of {anchors}", plain::line(anchor))
    })
}

fn no_topic(asked: &str, others: &[String], program: &clap::Command) -> String {
    let commands = program.get_subcommands().filter(|command| !command.is_hide_set()).map(clap::Command::get_name);
    let names = Vec::from_iter(TOPICS.iter().map(|(topic, _)| *topic).chain(commands));
    let words = plain::word([&[asked.to_owned()], others].concat().join(" "));
    let hint = match nearest(asked, &names) {
        Some(near) => format!("did you mean {near}?"),
        None => {
            format!("`kraftbed help contents` lists the topics, and `kraftbed help --search {words}` searches them")
        }
    };
    format!("no command or topic is called \"{}\"; {hint}", plain::line(asked))
}
