//! Shows foreign nodes to the judge, and accuses cores that break a rule.

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::check::kinds::process;
use crate::check::{CauseOfEnd, Evidence};
use crate::log::SnapshotSettings;
use crate::log::checkpoint::read_epochs;
use crate::log::{FileName, FileRange, Recovered};
use crate::raft::RoleKind;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::core::CoreError;
use crate::sim::adapter_protocol::entries::election;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::host::{Breach, CRASH_CHARS_MAX};
use crate::sim::adapter_protocol::messages::Facts;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::disk::Disk;

impl Cluster<'_> {
    pub(super) fn learn(&mut self, hooks: &mut impl Hooks, host: HostId, facts: Facts) -> Result<(), Breach> {
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        if !node.startup.has_facts
            && let Some(hello) = self.foreign_nodes.hello(host)
            && let Some(missing) = hello.view.iter().find(|fact| !facts.tell(**fact))
        {
            return Err((
                Rule::CompleteView,
                format!("the first view lacks `{}`, which `hello_ok` lists", missing.name()),
            ));
        }
        let has_entries = self.foreign_nodes.evidence.has_entries();
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        if has_entries && !node.startup.has_recovered {
            return Err((
                Rule::ValidJson,
                "a core with the feature `entries` writes `recovered` before its first view".to_owned(),
            ));
        }
        let (end_before, role_before) = (node.view().log_end, node.view().role);
        let notes = node.learn(facts).map_err(|what| (Rule::ValidJson, what))?;
        let has_won = node.view().role == RoleKind::Leader && role_before != RoleKind::Leader;
        // A story says where the log of a candidate ends, so this comes before the note about its role.
        if node.view().log_end != end_before {
            self.monitor.record_role(view_of!(self), host);
        }
        self.foreign_nodes.tells_view(host);
        if let Some(view) = self.hosts[host].view() {
            self.monitor.activity(host).follow_progress(&view);
        }
        for note in notes {
            self.monitor.record_note(view_of!(self), host, note);
        }
        self.show_foreign(hooks, host);
        if has_won {
            hooks.on_node_event(self, host, NodeEvent::Elected);
        }
        Ok(())
    }

    /// Shows the judge and the drivers how the node looks. A process that has told nothing yet is not shown.
    pub(in crate::sim::cluster) fn show_foreign(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let Some(node) = self.hosts[host].foreign_mut().filter(|node| node.startup.has_facts) else { return };
        let is_first = !std::mem::replace(&mut node.startup.is_announced, true);
        let recovered = is_first.then(|| self.recovered_by(host));
        if is_first {
            self.monitor.read_initial_voters(view_of!(self), host);
        }
        let Some(view) = self.hosts[host].view() else { return };
        let reached = NodeEvent::reached(&view);
        let what = match &recovered {
            Some(recovered) => ObservedEvent::Started { view: &view, recovered },
            None => ObservedEvent::Stepped { view: &view },
        };
        self.monitor.run_judge_mut().show(view_of!(self), Some(host), what);
        hooks.on_node_event(self, host, reached);
        self.after_step(hooks, host);
    }

    /// The result of a recovery, as the node's files and its first view show it. From here on the judge sees the log that the
    /// node has. Without the feature `recovery`, the node may not have made its repairs yet.
    fn recovered_by(&mut self, host: HostId) -> Recovered {
        let nothing = Recovered::empty(self.hosts[host].meta(&self.plan), SnapshotSettings::default());
        let evidence = self.foreign_nodes.evidence;
        if evidence.has_entries() {
            let state = &self.hosts[host];
            let Some(view) = state.view() else { return nothing };
            // The core itself may drop a vote that its files have, so the view counts.
            let told = evidence
                .has(Evidence::EPOCH | Evidence::VOTE)
                .then(|| election(view.epoch, view.vote.map(|key| key.id)));
            return Recovered {
                quorum: told.or_else(|| state.marks.view().quorum.cloned()),
                end: view.log_end,
                ..nothing
            };
        }
        let is_complete = self.foreign_nodes.has_feature(host, Feature::Recovery);
        let Some(node) = self.hosts[host].foreign_mut().filter(|_| is_complete) else { return nothing };
        let (quorum, end) = (node.startup.quorum_at_start.take(), node.view().log_end);
        let state = &mut self.hosts[host];
        state.marks.read_all(&state.disk);
        let mut epochs = read_epochs(&content(&state.disk, FileName::LeaderEpochCheckpoint)).unwrap_or_default();
        epochs.truncate_from(end);
        let start = state.disk.log_start();
        self.show_recovered(host, start, &[]);
        Recovered { quorum, start, end, epochs, ..nothing }
    }

    pub(super) fn breaks_rule(&mut self, host: HostId, rule: Rule, what: &str) {
        let error = self.foreign_nodes.breaks(host, rule, what);
        self.accuse_core_of(host, error);
    }

    /// Ends the run because of the core of a node or of a client's machine.
    pub(super) fn accuse_core_of(&mut self, host: HostId, error: CoreError) {
        let (trouble, node) = (error.to_string(), Some(host).filter(|it| it.index() < self.hosts.len()));
        let judge = self.monitor.run_judge_mut();
        let Some(cause) = CauseOfEnd::parse(&trouble) else { return judge.on_core_error(self.now, node, error) };
        match (cause, node) {
            (CauseOfEnd::Spins(text) | CauseOfEnd::Crashed(text), None) => {
                judge.on_client_crashed(view_of!(self), host, text)
            }
            (CauseOfEnd::Spins(text), Some(_)) => {
                judge.on_busy_loop(self.now, host, &process::Kind::TaskSpins { place: text.to_owned() });
            }
            (CauseOfEnd::Crashed(text), Some(_)) => judge.on_fatal_error(self.now, host, text),
        }
        // The other nodes have ended with the process, so a run that waives the violation cannot go on.
        judge.give_up(trouble);
    }

    /// Handles the output `spins`. If the scenario waives that, the node starts again as after a crash.
    pub(super) fn node_spins(&mut self, hooks: &mut impl Hooks, host: HostId, text: &str) {
        let spins = process::Kind::TaskSpins { place: text.chars().take(CRASH_CHARS_MAX).collect() };
        self.monitor.run_judge_mut().on_busy_loop(self.now, host, &spins);
        if !self.monitor.run_judge().is_over() {
            self.kill(hooks, host);
            self.restart_unless_kept_down(hooks, host);
        }
    }
}

/// The bytes of a file as a process finds them; none if there is no such file.
pub(super) fn content(disk: &Disk, file: FileName) -> Bytes {
    disk.read(FileRange { file, at: 0, length: u64::MAX })
}
