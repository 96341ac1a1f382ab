//! Passes the assertions of a whole server to the monitor.
//!
//! [`crate::sim::adapter_protocol::assertions`] describes the protocol.

use crate::check::counter::{ChecklistItem, Counter};
use crate::check::server_event::ServerEvent;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::Output;
use crate::sim::adapter_protocol::assertions::{Broken, DeclaredAssertions};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::{Breach, CRASH_CHARS_MAX};
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::text::plain;
use crate::trace::brokers::{BrokerEvent, BrokerEventKind};
use crate::trace::event;

impl Cluster<'_> {
    /// Gives each declared assertion its mark, with a count of 0.
    pub(super) fn expect_assertions(&mut self, host: HostId) {
        let Some(core) = self.foreign_nodes.core(host).filter(|_| self.servers.is_some()) else { return };
        let DeclaredAssertions { always, sometimes, checklists } = &core.declared.assertions;
        for (counter, names) in [(Counter::Always, always), (Counter::Sometimes, sometimes)] {
            names.iter().for_each(|name| self.monitor.coverage_mut().count_authored(counter, name, 0));
        }
        for (list, names) in checklists {
            for name in names {
                self.monitor.coverage_mut().count_authored(Counter::Used, &ChecklistItem { list, name }.to_string(), 0);
            }
        }
    }

    /// Carries out `held`, `happened`, `used`, `story_event` or `broken` of a node or a client.
    pub(super) fn assertion_output(&mut self, host: HostId, output: Output) -> Result<(), Breach> {
        if !self.foreign_nodes.is_server_with(host, Feature::Assertions) {
            let what = "the output of an assertion, but `features` lacks `assertions` or `key_values`";
            return Err((Rule::ValidJson, what.to_owned()));
        }
        match output {
            Output::Held { name, count } => {
                self.monitor.coverage_mut().count_authored(Counter::Always, &name, count.into());
                self.show_server(None, ServerEvent::AssertionHeld { count: count.into() });
            }
            Output::Happened { name, count } => {
                self.monitor.coverage_mut().count_authored(Counter::Sometimes, &name, count.into());
                self.record_state(host, || event::State::Sometimes { name: plain::line(&name) });
            }
            Output::Used { list, name } => {
                self.monitor.coverage_mut().count_authored(
                    Counter::Used,
                    &ChecklistItem { list: &list, name: &name }.to_string(),
                    1,
                );
            }
            Output::StoryEvent { number, text } => {
                let words = || plain::line(format!("{text:.400}"));
                self.record_state(host, || event::State::StoryEvent { number: number.into(), words: words() });
            }
            Output::Broken(broken) => self.on_broken(host, &broken)?,
            _ => unreachable!("the caller passes only these outputs"),
        }
        if self.monitor.coverage().authored_marks() > MARKS_MAX {
            let what = format!("a run has more than {MARKS_MAX} names of assertions, expected names without values");
            return Err((Rule::ValidJson, what));
        }
        Ok(())
    }

    fn on_broken(&mut self, host: HostId, broken: &Broken) -> Result<(), Breach> {
        let Broken { name, details, origin, operations, story, about } = broken;
        if let Some(unknown) = operations.iter().find(|&&index| index >= self.monitor.history().operations().len()) {
            return Err((
                Rule::ReferencesExist,
                format!("`broken` names the operation {unknown}, which no client has"),
            ));
        }
        let client = self.is_client_machine(host).then(|| self.clients.number(host));
        let details = &String::from_iter(details.chars().take(CRASH_CHARS_MAX));
        let origin = origin.as_ref().map(|origin| String::from_iter(origin.chars().take(CRASH_CHARS_MAX)));
        let origin = origin.as_deref();
        let node = Some(host).filter(|_| client.is_none());
        if !about.is_empty() {
            let subjects = BrokerEvent { kind: BrokerEventKind::Subjects, about: about.clone() };
            self.monitor.record_broker_event(view_of!(self), host, None, subjects);
        }
        self.show_server(node, ServerEvent::AssertionBroken { name, details, origin, client, operations, story });
        Ok(())
    }
}

/// A name with a value in it would let the marks of a sweep grow without end.
const MARKS_MAX: usize = 10_000;
