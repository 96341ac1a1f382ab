//! The history of a violation's subjects: the changes of their states, and the calls and callbacks of their clients.

use std::collections::BTreeMap;

use crate::report::story::brokers::focus::{self, Focus};
use crate::report::story::excerpt::{self, Entry, Room, Window};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, mentions};
use crate::trace::Place;
use crate::trace::brokers::{About, BrokerEventKind as Of};

/// Equal events of one place, between which the subjects have no other event there.
struct Repeats {
    first: usize,
    last: usize,
    count: usize,
    sentence: String,
    is_notable: bool,
    /// Each event of a key counts, however many are alike.
    is_of_key: bool,
}

/// The moments of the history that a story with these moments has room for.
pub(in crate::report::story) fn moments(past: &Past<'_>, focus: &Focus, told: &[Moment]) -> Vec<Moment> {
    let mut all = repeats(past, focus);
    all.retain(|it| told.iter().all(|moment| moment.row != it.first));
    let window = Window::around(past, told);
    let entries = all.iter().map(|it| {
        let [at, until, end] = [it.first, it.last, past.last()].map(|row| past.trace[row].at);
        // A step that a place repeats up to the violation is the state in which that place is stuck.
        let lasts = it.count > 2 && end.since(until) < until.since(at) / 4;
        // The number of its row gives an entry a format of its own.
        let format =
            if it.is_of_key || lasts { it.first.to_string() } else { excerpt::format_of(&it.sentence).join(" ") };
        Entry { at, format, is_notable: it.is_notable || lasts, lines: excerpt::lines_of(&it.sentence) }
    });
    let left = LINES_MAX.saturating_sub(excerpt::lines_used(past, told));
    // A story with the path of a record needs little else.
    let lines = if focus.data.is_empty() { left.max(LINES_MIN) } else { left };
    let (entries, room) = (Vec::from_iter(entries), Room { lines, notable_lines: NOTABLE_LINES });
    let picked = excerpt::fitting(window.rank(&entries), &entries, room);
    let moment = |Repeats { first, last, count, sentence, .. }: &Repeats| {
        let until = format!(" ({count} times, until {})", past.trace[*last].at.rounded());
        Moment::new(Weight::Helpful, *first, format!("{sentence}{}", if *count > 1 { &until } else { "" }))
    };
    picked.into_iter().map(|picked| moment(&all[picked.index])).collect()
}

fn repeats(past: &Past<'_>, focus: &Focus) -> Vec<Repeats> {
    let (mut all, mut last_of) = (Vec::<Repeats>::new(), BTreeMap::<Place, usize>::new());
    let is_narrow = |about: &About| matches!(about, About::Key(_) | About::Client(_)) && focus.subjects.contains(about);
    for it in focus::rows(past).into_iter().filter(|it| focus.has_subject(it.what)) {
        let is_notable = match it.what.kind {
            Of::Metadata { .. } => true,
            Of::LogEnds { .. } | Of::Remark => it.what.about.iter().any(is_narrow),
            _ => continue,
        };
        let is_of_key = it.what.about.iter().any(|about| matches!(about, About::Key(_)) && is_narrow(about));
        let sentence = excerpt::brief(&mentions::sentence(&past.trace[it.row]));
        match last_of.get(&it.place).map(|&index| &mut all[index]).filter(|last| last.sentence == sentence) {
            Some(last) => (last.last, last.count) = (it.row, last.count + 1),
            None => {
                last_of.insert(it.place, all.len());
                all.push(Repeats { first: it.row, last: it.row, count: 1, sentence, is_notable, is_of_key });
            }
        }
    }
    all
}

/// The history fills a story up to so many lines of the terminal, and has at least so many.
const LINES_MAX: usize = 28;
const LINES_MIN: usize = 12;

/// The controller's decisions and the events of a key or a client may take so many lines of any story.
const NOTABLE_LINES: usize = 14;
