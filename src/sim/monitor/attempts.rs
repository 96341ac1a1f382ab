//! The operations of the workload with the times that their clients saw, for the measurement of availability.
//!
//! The history itself has no due times and no time at which a client gave up, and it lacks the records that the producers of whole
//! Kafka send.

use std::time::Duration;

use crate::history::availability::course::Course;
use crate::history::availability::load::{Invoked, Origin};
use crate::history::availability::{Availability, Ending, Pace};
use crate::history::operation::{Invocation, Outcome};
use crate::history::topics::{self, TopicEvent};
use crate::interpreter::measurement::{MeasuredClients, course_of};
use crate::scenario::drawn::Plan;
use crate::sim::monitor::Monitor;
use crate::time::Instant;

/// Only the first sort of clients that has operations is measured.
#[derive(Debug)]
pub(crate) struct Attempts {
    pub course: Course,
    producers: MeasuredClients,
    of_workload: MeasuredClients,
    /// Each operation of an author's workload counts as a write.
    of_author: MeasuredClients,
}

impl Attempts {
    /// No client has invoked anything.
    pub fn new(plan: &Plan) -> Attempts {
        Attempts {
            course: course_of(plan),
            producers: MeasuredClients::named("Kafka's own producers"),
            of_workload: MeasuredClients::of_plan(plan),
            of_author: MeasuredClients::named("the server's own workload"),
        }
    }

    /// Notes the end of the operation with this index in the history.
    pub fn on_returned(&mut self, now: Instant, index: usize, outcome: &Outcome) {
        for clients in [&mut self.of_workload, &mut self.of_author] {
            clients.load.on_returned(now, index as u64, Ending::of(outcome));
        }
    }

    /// Whether an outage that is under way may be longer than this.
    pub fn may_have_outage(&self, now: Instant, length: Duration) -> bool {
        self.measured().may_have_outage(&self.course, now, length)
    }

    fn measured(&self) -> &MeasuredClients {
        let preferred = [&self.producers, &self.of_workload].into_iter().find(|clients| !clients.load.is_empty());
        preferred.unwrap_or(&self.of_author)
    }

    /// Notes the beginning or the end of a producer's record.
    pub(crate) fn measure_record(&mut self, now: Instant, event: TopicEvent<'_>) {
        let (load, course) = (&mut self.producers.load, &self.course);
        match event {
            // After the load, the records are those of the last checks.
            TopicEvent::Sending(record) if !record.may_fail && course.load_end.is_none() => {
                let origin = Origin::Partition(record.partition.to_owned());
                load.on_invoked(now, record.value, Invoked { origin, is_write: true, pace: None });
            }
            TopicEvent::Sent { value, outcome, .. } => {
                let ending = match outcome {
                    topics::Ending::Ok => Ending::Succeeded,
                    topics::Ending::Failed => Ending::Failed,
                    topics::Ending::Unknown => Ending::Open,
                };
                load.on_returned(now, value, ending);
            }
            _ => {}
        }
    }

    /// The faults and the end of the load, which the drivers note.
    pub(crate) fn course_mut(&mut self) -> &mut Course {
        &mut self.course
    }
}

impl Monitor {
    /// The operation that has just been invoked belongs to the load of a client with this pace.
    pub(crate) fn measure_last_operation(&mut self, pace: Pace) {
        let index = self.history.operations().len() - 1;
        let operation = &self.history.operations()[index];
        let clients = match operation.ask {
            Invocation::Authored { .. } => &mut self.attempts.of_author,
            _ => &mut self.attempts.of_workload,
        };
        let (origin, is_write) = (Origin::Client(operation.client.0), operation.ask.is_write());
        clients.load.on_invoked(operation.invoked, index as u64, Invoked { origin, is_write, pace: Some(pace) });
    }

    /// The service that the clients have seen so far; `None` if they have had no operation.
    pub(crate) fn availability(&self, now: Instant) -> Option<Availability> {
        self.attempts.measured().measure(&self.attempts.course, &self.leaders, now)
    }
}
