//! The threads that matter, with the frames that matter.
//!
//! The waiters of a dump come first. Behind each stands the thread that it waits for, and so on. A thread that waits for no known
//! thread is followed by the one that it has last started or woken. Other threads appear only if they seem stuck.

use std::collections::BTreeSet;

use crate::report::story::threads::{Clock, FILE, words};
use crate::report::story::waits::Waiter;
use crate::sort::Sort;
use crate::text::plain;
use crate::trace::Place;
use crate::trace::threads::{Awaited, Frame, PlacedDump, Thread, ThreadDump};
use crate::trace::words::place;

/// The lines for each node or client. The dumps that fail the run come first, then those of the accused node.
pub(crate) fn of_run(dumps: &[PlacedDump], accused: Place) -> Vec<Waiter> {
    let mut dumps = Vec::from_iter(dumps);
    dumps.sort_stable_by_key(|it| (!it.dump.is_blamed, it.place != accused, it.dump.waiters == 0));
    let mut brief = Brief::new(words::in_seconds);
    let mut waiters = Vec::from_iter(dumps.iter().map(|it| (place(it.place), brief.add(&it.dump))));
    waiters.retain(|(_, lines)| !lines.is_empty());
    let is_alike = |it: &&&PlacedDump| {
        waiters.iter().all(|(name, _)| *name != place(it.place))
            && it.dump.threads.first().is_some_and(|first| it.dump.waiters > 0 && brief.twin(first).is_some())
    };
    let alike = BTreeSet::from_iter(dumps.iter().filter(is_alike).map(|it| it.place));
    if let Some((_, lines)) = waiters.last_mut() {
        let names = Vec::from_iter(alike.into_iter().map(place)).join(" ");
        lines.extend((!names.is_empty()).then(|| format!("a thread waits at the same place on {names}")));
        lines.push(format!("({FILE} has {})", brief.rest()));
    }
    waiters
}

/// The lines for the dump of a JUnit test; empty if no thread waits, as between two polls of a condition.
pub(crate) fn of_test(dump: &ThreadDump) -> Vec<String> {
    if picks(dump).iter().all(|pick| matches!(dump.threads[pick.index].awaits, Awaited::Nothing | Awaited::Ended)) {
        return Vec::new();
    }
    let mut brief = Brief::new(words::in_millis);
    let mut lines = brief.add(dump);
    lines.extend((brief.left_out > 0).then(|| format!("(the run's files have {})", brief.rest())));
    lines
}

/// The threads that are shown so far.
struct Brief<'d> {
    clock: Clock,
    shown: Vec<&'d Thread>,
    lines: usize,
    /// The threads that matter, and have found no room.
    left_out: usize,
}

/// A thread that matters, by its position in the dump.
struct Pick {
    index: usize,
    /// The thread that has last started or woken it, if that is the reason for the pick.
    waker: Option<usize>,
    is_bystander: bool,
}

impl<'d> Brief<'d> {
    fn new(clock: Clock) -> Brief<'d> {
        Brief { clock, shown: Vec::new(), lines: 0, left_out: 0 }
    }

    /// The lines for the threads of this dump that find room; empty if none does.
    fn add(&mut self, dump: &'d ThreadDump) -> Vec<String> {
        let mut lines = Vec::new();
        for pick in picks(dump) {
            let thread = &dump.threads[pick.index];
            let twin = self.twin(thread);
            // A further thread at a place that the reader has seen adds little.
            let is_repeat = twin.is_some_and(|twin| pick.is_bystander || lines.is_empty() && twin.name == thread.name);
            let mut own = Vec::from_iter(lines.is_empty().then(|| words::heading(dump, self.clock)));
            own.extend(self.describe(dump, &pick, twin));
            own.iter_mut().for_each(|line| *line = plain::line(format_args!("{line:.LINE_CHARS_MAX$}")));
            let height: usize = own.iter().map(|line| line.chars().count().div_ceil(COLUMNS)).sum();
            if !self.shown.is_empty() && (is_repeat || self.lines + height > LINES_MAX) {
                self.left_out += 1;
                // The threads behind a waiter make no sense without it.
                if lines.is_empty() && !pick.is_bystander {
                    break;
                }
                continue;
            }
            self.lines += height;
            self.shown.push(thread);
            lines.extend(own);
        }
        lines
    }

    /// A shown thread with the same stack.
    fn twin(&self, thread: &Thread) -> Option<&'d Thread> {
        self.shown.iter().copied().find(|it| it.stack == thread.stack && !thread.stack.is_empty())
    }

    fn describe(&self, dump: &ThreadDump, pick: &Pick, twin: Option<&Thread>) -> Vec<String> {
        let thread = &dump.threads[pick.index];
        let waker = pick.waker.map(|waker| format!(", last started or woken by \"{}\",", dump.threads[waker].name));
        let wait = words::wait(dump, thread, self.clock);
        let mut requests = words::requests(thread, self.clock);
        if requests.len() > REQUESTS_MAX {
            let further = requests.split_off(REQUESTS_MAX).len();
            requests[REQUESTS_MAX - 1] += &format!(", and {further} more");
        }
        let frames = match twin {
            Some(twin) => Some(format!("at the same place as \"{}\"", twin.name)),
            None => frames(&thread.stack, if self.shown.is_empty() { FRAMES_OF_FIRST } else { FRAMES_OF_OTHERS }),
        };
        let details = requests.into_iter().chain(frames).map(|line| format!("  {line}"));
        let first = format!("\"{}\"{} {wait}", thread.name, waker.unwrap_or_default());
        [first].into_iter().chain(details).collect()
    }

    fn rest(&self) -> String {
        match self.left_out {
            0 => "all threads and frames".to_owned(),
            count => format!("all frames, and {}", plain::counted(count, "further waiting thread")),
        }
    }
}

/// The threads of a dump that matter, the most important first.
fn picks(dump: &ThreadDump) -> Vec<Pick> {
    let (mut picks, mut seen) = (Vec::new(), BTreeSet::new());
    let waiters = (0..dump.waiters.min(dump.threads.len())).map(|index| (index, false));
    for (first, is_stuck) in waiters.chain(stuck(dump).into_iter().map(|index| (index, true))) {
        let mut next = Some(Pick { index: first, waker: None, is_bystander: is_stuck });
        let mut may_guess = !is_stuck;
        while let Some(pick) = next.take().filter(|it| it.index < dump.threads.len() && seen.insert(it.index)) {
            let thread = &dump.threads[pick.index];
            let follows = |index, waker| Pick { index, waker, is_bystander: false };
            let needs_other = !matches!(thread.awaits, Awaited::Sockets | Awaited::Disk | Awaited::Pause);
            next = thread.owner.map(|owner| follows(owner, None));
            if next.is_none() && needs_other && std::mem::take(&mut may_guess) {
                next = thread.last_woken.map(|woken| follows(woken, Some(pick.index)));
            }
            picks.push(pick);
        }
    }
    picks
}

/// The threads that seem stuck: at a lock, then for a result, each the longest wait first.
///
/// An idle thread of a pool waits for a signal, too. So such threads count only if there are few of them, beside a waiter.
fn stuck(dump: &ThreadDump) -> Vec<usize> {
    let has_waiters = dump.waiters > 0;
    let waited_min = if has_waiters { dump.at.saturating_sub(dump.began.unwrap_or(dump.at)) } else { u64::MAX };
    let waited_min = waited_min.min(STUCK_MS);
    let with = |is_wanted: &dyn Fn(&Thread) -> bool| {
        let is_long = |thread: &Thread| thread.since.is_some_and(|since| dump.at.saturating_sub(since) >= waited_min);
        let found =
            dump.threads.iter().enumerate().filter(|(_, it)| is_wanted(it) && is_long(it) && !it.stack.is_empty());
        let mut found = Vec::from_iter(found.map(|(index, _)| index));
        found.sort_stable_by_key(|&index| dump.threads[index].since);
        found
    };
    let mut signals = with(&|thread| thread.awaits == Awaited::Signal && thread.until.is_none());
    if !has_waiters || signals.len() > SIGNALS_MAX {
        signals.clear();
    }
    [with(&|thread| thread.awaits == Awaited::Lock), with(&|thread| thread.awaits == Awaited::Result), signals].concat()
}

/// `in Selector.select:878 < poll:470 < NetworkClient.poll:645`. Overloads count once, and a class is named once for its run of frames.
fn frames(stack: &[Frame], count_max: usize) -> Option<String> {
    let mut frames = Vec::from_iter(stack);
    frames.dedup_by(|outer, inner| (&outer.class, &outer.method) == (&inner.class, &inner.method));
    let word = |(index, frame): (usize, &&Frame)| {
        let is_new = index == 0 || frames[index - 1].class != frame.class;
        let class = frame.class.rsplit('.').next().filter(|_| is_new).map(|class| format!("{class}."));
        let line = frame.line.map(|line| format!(":{line}"));
        format!("{}{}{}", class.unwrap_or_default(), frame.method, line.unwrap_or_default())
    };
    let words = frames.iter().enumerate().take(count_max).map(word);
    let words = Vec::from_iter(words.chain((frames.len() > count_max).then(|| "…".to_owned())));
    (!words.is_empty()).then(|| format!("in {}", words.join(" < ")))
}

/// The most lines in a terminal, if a line has room for so many characters beside its node.
const LINES_MAX: usize = 11;
const COLUMNS: usize = 108;
const LINE_CHARS_MAX: usize = 600;

/// A call of a library often goes through ten frames before it waits.
const FRAMES_OF_FIRST: usize = 14;
const FRAMES_OF_OTHERS: usize = 5;
const REQUESTS_MAX: usize = 3;
const SIGNALS_MAX: usize = 3;

/// A thread seems stuck after this time, or if it has waited as long as the waiters.
const STUCK_MS: u64 = 1000;
