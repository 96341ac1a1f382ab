//! Lists the tasks that may be part of a deadlock, for the report of a run without progress.
//!
//! A task that waits has no stack, so the list names the place at which it was spawned.

use std::collections::BTreeMap;
use std::panic::Location;
use std::path::Path;
use std::time::Duration;

use tokio::runtime::TaskMeta;
use tokio::task::Id;

use crate::{context, crashes};

/// The tasks of a node that keeps a log. Other runs have no report.
#[derive(Default)]
pub struct Polls {
    pub now: Duration,
    /// A shorter wait is not listed.
    pub wait_min: Duration,
    last: BTreeMap<Id, (&'static Location<'static>, Duration)>,
}

pub fn on_poll(task: &TaskMeta) {
    context::try_with(|context| {
        if context.is_logging {
            context.polls.last.insert(task.id(), (task.spawned_at(), context.polls.now));
        }
    });
}

pub fn on_end(task: &TaskMeta) {
    context::try_with(|context| context.polls.last.remove(&task.id()));
}

impl Polls {
    /// A line for each place, the longest wait first.
    pub fn blocked(&self, now: Duration) -> Vec<String> {
        let mut places = BTreeMap::new();
        for &(place, polled_at) in self.last.values().filter(|(_, polled_at)| *polled_at + self.wait_min <= now) {
            let place = match Path::new(place.file()).parent() == Path::new(file!()).parent() {
                true => "in methods of `Core`".to_owned(),
                false => format!("spawned at {}", crashes::place(place)),
            };
            let (since, count) = places.entry(place).or_insert((polled_at, 0));
            (*since, *count) = (polled_at.min(*since), *count + 1);
        }
        let mut places = Vec::from_iter(places);
        places.sort_by_key(|(_, (since, _))| *since);
        let line = |(place, (since, count)): (String, (Duration, usize))| match count {
            1 => format!("1 task {place}, waiting for {:?}", now - since),
            _ => format!("{count} tasks {place}, waiting for up to {:?}", now - since),
        };
        places.into_iter().map(line).collect()
    }
}
