//! Passes the events of topics to their model, and its anomalies to the judge.
//!
//! [`crate::sim::adapter_protocol::topics`] describes the protocol.

use crate::check::server_event::ServerEvent;
use crate::history::topics::TopicEvent;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::topics::ToldTopicEvent;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::trace::event;

impl Cluster<'_> {
    /// Carries out `topic_event` of a node or a client.
    pub(super) fn on_topic_event(&mut self, host: HostId, told: &ToldTopicEvent) -> Result<(), Breach> {
        if !self.foreign_nodes.is_server_with(host, Feature::Topics) {
            let what = "the output `topic_event`, but `features` lacks `topics` or `server`";
            return Err((Rule::ValidJson, what.to_owned()));
        }
        let breach = |rule, what| (rule, format!("`topic_event`: {what}"));
        let event = told.parse().map_err(|what| breach(Rule::ValidJson, what))?;
        // Clients work in the background of the workload's calls, so each event is an operation of its own.
        let number = self.servers_mut().topics.events();
        self.record_state(host, || event::State::of_topic_event(number as u64, event));
        self.monitor.record_subjects(view_of!(self), host, event);
        self.monitor.attempts_mut().measure_record(self.now, event);
        self.servers_mut().topics.observe(event, number).map_err(|what| breach(Rule::ReferencesExist, what))?;
        if let TopicEvent::Polled { records: [_, ..], .. } | TopicEvent::Fetched { .. } | TopicEvent::ReadAll { .. } =
            event
        {
            self.show_server(None, ServerEvent::TopicRead);
        }
        self.show_anomalies();
        Ok(())
    }

    /// Judges the cases that the model of topics leaves to the end of a run.
    pub(in crate::sim::cluster) fn finish_topics(&mut self) {
        if let Some(servers) = &mut self.servers {
            servers.topics.finish();
            self.show_anomalies();
        }
    }

    fn show_anomalies(&mut self) {
        for anomaly in self.servers_mut().topics.take_anomalies() {
            self.show_server(None, ServerEvent::TopicAnomaly(&anomaly));
        }
    }
}
