//! The log lines that name the subjects of a violation, at the places of its story and in its time.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use regex_lite::Regex;

use crate::check::without_values;
use crate::report::story::Story;
use crate::report::story::brokers::Focus;
use crate::report::story::excerpt::{self, Entry, Ranked, Room, Window};
use crate::report::story::mentions::{has_word, is_distinct};
use crate::report::story::past::Past;
use crate::sort::map_of;
use crate::trace::Place;
use crate::trace::brokers::About;
use crate::trace::core_log::LogLine;

/// The lines that fit beside the story: the index of each, and its text in one line of the terminal. An error
/// that an application logs again and again is always among them, and is not cut.
pub(crate) fn lines(past: &Past<'_>, story: &Story, focus: &Focus, log: &[LogLine]) -> Vec<(usize, String)> {
    let places = BTreeSet::from_iter(story.moments.iter().map(|moment| past.trace[moment.row].place));
    // An event of the world is a decision of the cluster, which any node may have made.
    let is_concerned =
        |place| places.contains(&place) || matches!(place, Place::Node(_)) && places.contains(&Place::World);
    let names_subject = |line: &LogLine| focus.subjects.iter().any(|subject| names(line, subject, focus));
    let is_own = |line: &LogLine| match line.place {
        Place::Node(node) if focus.subjects.contains(&About::Instance(node)) && line.is_warning() => true,
        place => is_concerned(place) && names_subject(line),
    };
    let context = Regex::new(CONTEXT).expect("invariant: the pattern is constant");
    let text_of = |line: &LogLine| excerpt::brief(&context.replace_all(&cut(&line.text, CHARS_READ), ""));
    let own = log.iter().enumerate().filter(|(_, line)| is_own(line));
    let own = Vec::from_iter(own.map(|(index, line)| (index, line, text_of(line))));
    let entries = Vec::from_iter(own.iter().map(|(_, line, text)| {
        let format = Vec::from_iter(excerpt::format_of(text).into_iter().take(FORMAT_WORDS)).join(" ");
        Entry { at: line.at, format, is_notable: line.is_warning() && names_subject(line), lines: 1 }
    }));
    let told = excerpt::lines_used(past, &story.moments);
    let room = Room { lines: STORY_LINES_MAX.saturating_sub(told).clamp(LINES_MIN, LINES_MAX), notable_lines: 0 };
    let mut ranked = Window::around(past, &story.moments).rank(&entries);
    ranked.retain(|it| !it.is_repeat);
    let in_words = |Ranked { index, alike, .. }| {
        let (index, _, text) = &own[index];
        let count = if alike > 1 { format!(" (×{alike})") } else { String::new() };
        (*index, cut(text, excerpt::COLUMNS - count.len()) + &count)
    };
    let mut lines = map_of(excerpt::fitting(ranked, &entries, room).into_iter().map(in_words));
    if let Some((indexes, text)) = lasting_error(log, focus, &context) {
        lines.retain(|index, _| !indexes.contains(index));
        lines.extend(indexes.last().map(|last| (*last, format!("{text} (logged {} times)", indexes.len()))));
    }
    lines.into_iter().collect()
}

/// The warning that the instances of an application repeat most often, and until the end of the run: its lines, and its text.
fn lasting_error(log: &[LogLine], focus: &Focus, context: &Regex) -> Option<(Vec<usize>, String)> {
    let is_of_instance =
        |line: &LogLine| matches!(line.place, Place::Node(node) if focus.subjects.contains(&About::Instance(node)));
    let text_of = |line: &LogLine| context.replace_all(&cut(&line.text, CHARS_READ), "").into_owned();
    let mut by_words: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, line) in log.iter().enumerate().filter(|(_, line)| is_of_instance(line) && line.is_warning()) {
        by_words.entry(without_values(&text_of(line))).or_default().push(index);
    }
    let end = log.last()?.at;
    let lasts = |indexes: &Vec<usize>| indexes.last().is_some_and(|last| log[*last].at + LASTING_UNTIL >= end);
    let repeated = by_words.into_values().filter(|indexes| indexes.len() >= REPEATS_MIN && lasts(indexes));
    let indexes = repeated.max_by_key(Vec::len)?;
    let text = text_of(&log[*indexes.last()?]);
    Some((indexes, text))
}

fn names(line: &LogLine, subject: &About, focus: &Focus) -> bool {
    let has_client = || focus.subjects.iter().any(|about| matches!(about, About::Client(_)));
    match (subject, subject.named()) {
        // Each line of each member names its group.
        (About::Group(_), _) if matches!(line.place, Place::Client(_)) && has_client() => false,
        (About::Instance(_), _) | (_, None) => false,
        (_, Some((_, name))) => is_distinct(&name) && has_word(&cut(&line.text, CHARS_READ), &name),
    }
}

fn cut(text: &str, chars_max: usize) -> String {
    match text.char_indices().nth(chars_max) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text.to_owned(),
    }
}

/// The parts of a line that say little: its time, its thread and context in brackets, and packages and loggers. The last
/// alternative has these parts as Spring Boot writes them.
const CONTEXT: &str = r"^[\d:.,TZ +-]{8,}|^\[[^\]]*\] |\[[A-Z]\w*[ :][^\]]*=[^\]]*\]:? |\b([a-z]\w*\.){2,}([A-Z][\w$]* - )?|\bINFO (\w+: )?|\d+ --- (\[[^\]]*\] )+(\S+ +: )?";

/// The events and the log lines together have about so many lines, and the log lines between so many.
const STORY_LINES_MAX: usize = 36;
const LINES_MIN: usize = 4;
const LINES_MAX: usize = 14;

/// An error lasts if it is logged so often, the last time so shortly before the last line of the log.
const REPEATS_MIN: usize = 5;
const LASTING_UNTIL: Duration = Duration::from_secs(15);

/// The later words of a line are mostly its arguments.
const FORMAT_WORDS: usize = 8;

/// A line that names a subject later than this is a dump of a request or of a state.
const CHARS_READ: usize = 400;
