//! Foreign nodes in their cluster: it starts them, gives them inputs, and carries out their outputs.

use std::collections::VecDeque;
use std::rc::Rc;

use bytes::{BufMut, Bytes, BytesMut};

use crate::check::event::ObservedEvent;
use crate::ids::{Endpoint, Epoch, Offset, ReplicaId, uuid_to_text};
use crate::log::file::Directory;
use crate::log::{DiskSeq, FileName, FileOp, QueuedOp, QuorumState};
use crate::node::Input;
use crate::protocol::Frame;
use crate::scenario::Fault;
use crate::scenario::core_settings::TIMES;
use crate::sim::HostId;
use crate::sim::adapter_protocol::answer::{Answer, Output};
use crate::sim::adapter_protocol::assignment::{Question, WORLD, add_wire_settings, settings_for};
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::core::CoreError;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::gateway::{Done, Gateway};
use crate::sim::adapter_protocol::host::{Breach, CRASH_CHARS_MAX, connection_of, number_of, outbound};
use crate::sim::adapter_protocol::messages::{
    Address, Fields, Format, Message, Records, Setting, Start, address_fields,
};
use crate::sim::adapter_protocol::node::ToldRecords;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::adapter_protocol::snapshots::{add_snapshot_settings, checked_id};
use crate::sim::adapter_protocol::{Foreign, Rule, order};
use crate::sim::cluster::adapter_nodes::judging::content;
use crate::sim::cluster::adapter_nodes::traffic::not_open;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::addresses::for_clients;
use crate::sim::hosts::config::listener;
use crate::sim::hosts::{Host, State};
use crate::sim::net::Acceptor;
use crate::sort::IntoMap;
use crate::trace::event;

/// The next thing to do after an output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// The next output.
    Output,
    /// The next output, when the disk is done.
    Disk,
    /// Nothing: the process is gone.
    Nothing,
}

impl Cluster<'_> {
    /// Starts a process. The core gets its files, and recovers from them by itself.
    pub(in crate::sim::cluster) fn start_foreign(&mut self, host: HostId) {
        self.monitor.activity(host).forget();
        let ((named, is_upgraded), core) = (self.choose_core(host), self.foreign_nodes.core_text(&self.plan, host));
        let (plan, config, key) = (&Rc::clone(&self.plan), self.hosts[host].config(&self.plan), self.hosts[host].key());
        self.hosts[host].format_for_core(plan);
        let promises = self.foreign_nodes.standing_promises(plan, host);
        let state = &mut self.hosts[host];
        let has_lost_power = matches!(state.state, State::Dark);
        state.begin_boot(plan);
        state.marks.reread(&state.disk, self.monitor.ledger().committed());
        let nodes: Vec<Endpoint> = self.roster.nodes().map(|node| for_clients(plan, node, listener(node))).collect();
        let mut gateway = Gateway::new(config.raft.id, nodes, &config.topic);
        gateway.changes_voters = self.membership.may_change();
        let mut node = Foreign::new(&config, gateway);
        node.state_machine.application = self.new_application(host, &config);
        let drawn = self.foreign_nodes.core(host).map(|it| it.declared.draw(plan, &core)).unwrap_or_default();
        let mut settings = settings_for(&plan.settings_of(host.0), &core, &drawn);
        add_snapshot_settings(&self.snapshots, &mut settings);
        self.pace(host).convert(&mut settings, TIMES.into_iter().chain(["snapshot_interval_ms", "retention_ms"]));
        self.add_voter_settings(host, &mut settings);
        self.omit_pauses_after_faults(host, &mut settings);
        self.omit_no_ops(host, &mut settings);
        if self.foreign_nodes.has_feature(host, Feature::Server) {
            settings.extend(has_lost_power.then_some(("after_power_loss", Setting::Switch(true))));
            settings.extend(self.facts_of_run(host));
        }
        if self.foreign_nodes.hello(host).is_some_and(|hello| hello.wire == Format::Kafka) {
            add_wire_settings(plan, &mut settings);
        }
        node.voters.directory =
            key.directory.filter(|_| self.membership.may_change() && !self.membership.changes_members());
        self.members_follow(host, Offset::ZERO);
        let is_listed = |node: &u32| match self.later_members(host) {
            Some(members) => members.is_voter(HostId(*node)),
            None => config.raft.voters.find(ReplicaId(*node)).is_some(),
        };
        let members = self.roster.members().filter(|&node| !self.begins_outside(node));
        let (voters, observers): (Vec<u32>, Vec<u32>) = members.map(|node| node.0).partition(is_listed);
        let explanations = self.wanted_explanations(host);
        let state = &mut self.hosts[host];
        let hello = self.foreign_nodes.hello(host);
        node.startup.has_facts = hello.is_none_or(|hello| hello.view.is_empty());
        node.told = hello.filter(|hello| hello.records == Records::New).map(|_| ToldRecords::default());
        node.startup.quorum_at_start = QuorumState::parse(&content(&state.disk, FileName::QuorumState)).ok();
        self.monitor.run_judge_mut().on_core_started(host, self.foreign_nodes.allowances(plan, host), promises);
        state.state = State::Foreign(Box::new(node));
        let contents = state.disk.names.iter().map(|(&file, &number)| {
            (self.foreign_nodes.name(host, file), Blob(Bytes::copy_from_slice(&state.disk.files[number].cache)))
        });
        let mut start = Start {
            seed: self.decider.seed_of_process(host.0, state.incarnation_prng(plan)),
            voters: &voters,
            observers: &observers,
            settings,
            files: contents.into_map(),
            cluster_id: config.cluster_id.to_string(),
            directory_id: uuid_to_text(state.identity.directory.0),
        };
        start.settings.extend(explanations);
        let count = state.disk.tree.as_ref().map_or(start.files.len(), |tree| tree.listing().len());
        let (what, incarnation) = (event::Start::Files { count, core: named, is_upgraded }, state.starts - 1);
        self.hosts[host].evict_failed_pages(&start);
        self.monitor.on_started(view_of!(self), host, u64::from(incarnation), || what);
        self.send_to_core(host, "start", Fields::Start(Box::new(start)));
        self.foreign_nodes.send_roles(plan);
        if plan.varies_addresses() {
            self.foreign_nodes.extend_question(&address_fields(&self.hosts[host], plan));
        }
        if self.foreign_nodes.has_feature(host, Feature::Directories) {
            self.foreign_nodes.send_tree(host, self.hosts[host].tree(plan));
            self.start_with_full_disk(host);
        } else if self.foreign_nodes.has_feature(host, Feature::UnsyncedFiles) {
            self.foreign_nodes.send_unsynced(&self.hosts[host]);
        }
        self.stall_tasks(host);
        self.server_has_started(host);
    }

    /// Gives an input to the node's process, or keeps it while the process waits for its disk or its core.
    pub(in crate::sim::cluster) fn foreign_step(&mut self, hooks: &mut impl Hooks, host: HostId, input: Input) {
        let from = match &input {
            Input::Opened { connection, .. } | Input::Frame { connection, .. } => self.network.peer(host, *connection),
            Input::DiskDone { seq } => return self.on_synced(hooks, host, *seq),
            _ => None,
        };
        match self.hosts[host].foreign_mut() {
            Some(node) if node.is_busy() => node.inbox.push_back((input, from)),
            Some(_) => self.on_foreign_input(hooks, host, input, from),
            None => {}
        }
    }

    /// After a blocking sync, the outputs behind it are carried out, and then the inputs that arrived meanwhile.
    fn on_synced(&mut self, hooks: &mut impl Hooks, host: HostId, seq: DiskSeq) {
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        if let Some(id) = node.disk.background_syncs.finish(seq) {
            self.show_foreign(hooks, host);
            self.notify(host, Notice::Synced { id });
            return self.kick_disk(hooks, host);
        }
        node.disk.is_blocked = false;
        let behind = std::mem::take(&mut node.disk.after_sync);
        self.execute_foreign(hooks, host, behind);
        self.drain_inbox(hooks, host);
    }

    fn drain_inbox(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.send_notice(host);
        self.ask_for_snapshot(host);
        self.send_own_request(host);
        while let Some(node) = self.hosts[host].foreign_mut().filter(|node| !node.is_busy())
            && let Some((input, from)) = node.inbox.pop_front()
        {
            self.on_foreign_input(hooks, host, input, from);
        }
    }

    fn on_foreign_input(&mut self, hooks: &mut impl Hooks, host: HostId, input: Input, from: Option<HostId>) {
        self.monitor.activity(host).follow_exchange(&input);
        let is_client = from.is_some_and(|from| from.index() >= self.hosts.len() && !self.is_client_machine(from));
        let is_kafka = self.foreign_nodes.hello(host).is_some_and(|hello| hello.wire == Format::Kafka);
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        match input {
            Input::Tick => self.send_to_core(host, "tick", Fields::Nothing {}),
            Input::PeerFrame { .. } => unreachable!("only kraftbed's own node gets decoded frames"),
            Input::Opened { connection, .. } if is_client => node.gateway.on_opened(connection),
            Input::Frame { connection, frame } if node.gateway.has(connection) && node.gateway.is_for_core(&frame) => {
                self.pass_to_core(host, connection, frame);
            }
            Input::Closed { connection } if node.gateway.has_passed(connection) => {
                node.gateway.on_closed(connection);
                self.send_to_core(host, "closed", Fields::Connection { connection: number_of(connection) });
            }
            Input::Frame { connection, frame } if node.gateway.has(connection) => {
                self.client_asks(hooks, host, connection, &frame);
            }
            Input::Closed { connection } if node.gateway.has(connection) => node.gateway.on_closed(connection),
            Input::Opened { connection, .. } if is_kafka => {
                self.send_to_core(host, "opened", Fields::Connection { connection: number_of(connection) });
            }
            Input::Frame { connection, frame } if is_kafka => {
                let connection = number_of(connection);
                self.send_to_core(host, "frame", Fields::Frame { connection, bytes: Blob(frame) });
            }
            Input::Closed { connection } if is_kafka => {
                self.send_to_core(host, "closed", Fields::Connection { connection: number_of(connection) });
            }
            Input::Opened { connection, .. } => self.peer_opened(host, connection),
            Input::Frame { frame, .. } => {
                let Some(from) = from else { return };
                self.send_to_core(host, "message", Fields::Message { src: from.0, bytes: Blob(frame) });
            }
            Input::Closed { connection } => self.peer_closed(host, connection),
            Input::Resign => self.send_to_core(host, "resign", Fields::Nothing {}),
            // An application calls its library's shutdown once, however many signals it gets.
            Input::Shutdown { .. } if node.steps.is_stopping => {}
            Input::Shutdown { .. } if self.foreign_nodes.can_take(host, Fault::Shutdown) => {
                self.send_to_core(host, "shutdown", Fields::Nothing {});
            }
            // A process that does not handle the signal dies of it.
            Input::Shutdown { .. } => {
                self.kill(hooks, host);
                self.restart_unless_kept_down(hooks, host);
            }
            Input::DiskDone { .. } | Input::Loaded { .. } => unreachable!("a foreign node reads no files"),
        }
    }

    /// Asks the node's core. The answer comes when the current event is over, before the next one.
    pub(super) fn send_to_core(&mut self, host: HostId, kind: &'static str, fields: Fields<'_>) {
        self.begin_core_step(host, kind, &fields);
        let now = self.foreign_nodes.core_time(&self.plan, &self.hosts[host], self.now);
        let incarnation = self.hosts[host].incarnation;
        let to = Some(Address { world: WORLD, node: Some(host.0), now: Some(now) });
        self.foreign_nodes.ask((host, incarnation), now, &Message { kind, to, fields });
        self.foreign_nodes.add_wall_offset(&self.hosts[host]);
        self.report_faults(host);
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.is_asked = true;
        }
    }

    /// Carries out the answers to the questions of the last event, and to the questions that follow from these answers.
    pub(crate) async fn await_answers(&mut self, hooks: &mut impl Hooks) {
        while let Some((question, answer)) = self.foreign_nodes.next_reply().await {
            self.on_answer(hooks, question, answer);
        }
        self.record_faults();
    }

    fn on_answer(&mut self, hooks: &mut impl Hooks, question: Question, answer: Result<Answer, CoreError>) {
        let Question { host, incarnation, kind, now, .. } = question;
        let pace = self.pace(host);
        let mut answer = match answer {
            Ok(answer) => answer,
            Err(error) => return self.accuse_core_of(host, error),
        };
        if !answer.thread_dumps.is_empty() {
            self.record_thread_dumps(host, now, std::mem::take(&mut answer.thread_dumps));
        }
        self.monitor.digest_mut().on_core_answer(self.now, host, answer.checksum());
        if self.is_client_machine(host) {
            return self.on_client_answer(hooks, &question, answer);
        }
        if kind == "kill" {
            if !answer.is_empty() {
                self.breaks_rule(host, Rule::ValidJson, "the answer to `kill` must be {}");
            }
            return;
        }
        if self.hosts[host].incarnation != incarnation {
            return;
        }
        if let Err((rule, what)) = order::check(&answer.outputs, |it| self.foreign_nodes.has_feature(host, it)) {
            return self.breaks_rule(host, rule, &what);
        }
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        let effects = answer.outputs.iter().filter(|output| node.is_news(output)).count();
        self.count_step(host, effects);
        // After any other message, a `next` in the past is fine, because the node may have waited for its disk.
        let is_spinning = kind == "tick" && answer.next.is_some_and(|next| next <= now);
        match is_spinning {
            true if effects == 0 => self.hosts[host].work.spins(),
            true => self.monitor.count_spin(view_of!(self), host),
            false if kind == "tick" => self.monitor.activity(host).end_spins(),
            false => {}
        }
        let earliest = now + u64::from(is_spinning);
        let Some(node) = self.hosts[host].foreign_mut() else { return };
        node.is_asked = false;
        node.steps.is_stalled = answer.stalled;
        node.next = answer.next.map(|next| pace.to_node(next.max(earliest)));
        self.execute_foreign(hooks, host, answer.outputs.into());
        self.drain_inbox(hooks, host);
    }

    /// Carries outputs out, in order, up to the next sync.
    fn execute_foreign(&mut self, hooks: &mut impl Hooks, host: HostId, mut outputs: VecDeque<Output>) {
        while let Some(output) = outputs.pop_front() {
            match self.carry_out_foreign(hooks, host, output) {
                Ok(Next::Output) => {}
                Ok(Next::Disk) => {
                    self.show_foreign(hooks, host);
                    if let Some(node) = self.hosts[host].foreign_mut() {
                        node.disk.after_sync = outputs;
                    }
                    return self.kick_disk(hooks, host);
                }
                Ok(Next::Nothing) => return,
                Err((rule, what)) => return self.breaks_rule(host, rule, &what),
            }
        }
        if let Some(node) = self.hosts[host].foreign_mut() {
            node.startup.is_recovering = false;
        }
        self.show_foreign(hooks, host);
        self.report_voters(host);
        self.end_core_step(host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
    }

    /// The settings that ask for outputs which explain a run, and do not change it.
    pub(super) fn wanted_explanations(&self, host: HostId) -> Vec<(&'static str, Setting)> {
        let all =
            [(Feature::Log, self.monitor.recorder().is_on()), (Feature::ThreadSteps, self.foreign_nodes.is_compared())];
        let wanted = all.into_iter().filter(|&(it, is_wanted)| is_wanted && self.foreign_nodes.has_feature(host, it));
        wanted.map(|(feature, _)| (feature.name(), Setting::Switch(true))).collect()
    }

    /// Carries out an output that concerns the network, the disk or a whole server.
    fn carry_out_foreign(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) -> Result<Next, Breach> {
        match output {
            Output::Send { dest, bytes } => self.send_to(host, HostId(dest), bytes.0)?,
            Output::Listen { .. } | Output::Describe { .. } | Output::Window { .. } => {
                self.stream_output(host, output)?
            }
            Output::Connect { .. } | Output::Frame { .. } | Output::Close { .. }
                if self.foreign_nodes.has_streams(host) =>
            {
                self.stream_output(host, output)?
            }
            Output::Connect { connection, address } => self.core_connects(host, connection, &address)?,
            Output::Frame { connection, bytes } => {
                self.core_sends(hooks, host, connection_of(connection), framed(&bytes.0))
            }
            Output::Close { connection, .. } => {
                self.monitor.forget_requests(host, connection_of(connection));
                self.close_foreign(host, connection_of(connection));
            }
            Output::Write { .. }
            | Output::Truncate { .. }
            | Output::Rename { .. }
            | Output::Remove { .. }
            | Output::Sync { .. }
            | Output::BeginSync { .. }
            | Output::MakeDirectory { .. }
            | Output::Link { .. }
            | Output::SyncNames {} => return self.file_output(hooks, host, output),
            Output::Error { .. } | Output::ChangeOk { .. } if self.servers.is_some() => {
                return self.server_output(hooks, host, output);
            }
            Output::Ready {}
            | Output::Leads { .. }
            | Output::StartFailed { .. }
            | Output::AimFault { .. }
            | Output::Watching {}
            | Output::Watched { .. }
            | Output::PutOk { .. }
            | Output::InvokeOk { .. }
            | Output::GetOk { .. }
            | Output::CasOk { .. } => return self.server_output(hooks, host, output),
            Output::Held { .. }
            | Output::Happened { .. }
            | Output::Used { .. }
            | Output::StoryEvent { .. }
            | Output::Broken(_) => self.assertion_output(host, output)?,
            Output::TopicEvent(event) => self.on_topic_event(host, &event)?,
            Output::Paused { ms, text } => self.on_paused(hooks, host, ms, &text)?,
            report => return self.take_report(hooks, host, report),
        }
        Ok(Next::Output)
    }

    /// Handles any other output: an answer, or a fact about the node.
    fn take_report(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) -> Result<Next, Breach> {
        match output {
            Output::WriteFailed { file, error } => self.on_write_failed(hooks, host, &file, error)?,
            Output::AppendOk { in_reply_to, offset } => {
                self.client_told(hooks, host, in_reply_to, Done::Appended { at: Offset(offset) })?;
            }
            Output::ReadOk { in_reply_to, records, end } => {
                self.on_read_ok(hooks, host, in_reply_to, records, Offset(end))?
            }
            Output::Error { in_reply_to, code, .. } => {
                self.client_told(hooks, host, in_reply_to, Done::Failed { code })?
            }
            Output::Applied { end, digest } => self.on_applied(host, Offset(end), digest),
            Output::View(facts) => self.learn(hooks, host, facts)?,
            Output::Leadership { epoch, leader } => self.report_leadership(host, Epoch(epoch), leader.map(ReplicaId)),
            Output::BrokerEvent { text, event } => self.on_broker_event(host, text, *event),
            Output::Log { level, text } => self.monitor.record_log_line(view_of!(self), host, level, text),
            Output::Snapshot { event, end, epoch, size } => {
                self.on_snapshot_event(hooks, host, event, checked_id(&self.snapshots, end, epoch)?, size);
            }
            Output::Restored { end, epoch, values } => {
                self.on_restored(hooks, host, checked_id(&self.snapshots, end, epoch)?, values);
            }
            Output::Cleaned { start } => self.on_cleaned(hooks, host, checked_id(&self.snapshots, start, 0)?.end),
            Output::Keys(keys) => self.on_keys(host, &keys)?,
            Output::Stored(stored) => {
                let file = self.foreign_nodes.stored_file(&self.hosts[host], stored.file.as_deref())?;
                self.on_stored(hooks, host, Some(file), &stored)?;
            }
            Output::Recovered(found) => self.on_stored(hooks, host, None, &found)?,
            Output::Label(label) => {
                self.hosts[host].foreign_mut().expect("invariant: only a process has outputs").label = Some(label);
            }
            Output::Members(members) => self.on_members(host, &members)?,
            Output::ChangeOk { in_reply_to } => {
                self.show(Some(host), ObservedEvent::CallAnswered { id: in_reply_to });
                if !self.own_request_is_done(hooks, host, in_reply_to, None) {
                    return Err(not_open(in_reply_to));
                }
            }
            Output::Stopped {} => {
                self.node_stopped(hooks, host);
                return Ok(Next::Nothing);
            }
            Output::Crashed { text } => {
                self.on_crashed(hooks, host, &text.chars().take(CRASH_CHARS_MAX).collect::<String>());
                return Ok(Next::Nothing);
            }
            Output::Spins { text } => {
                self.node_spins(hooks, host, &text);
                return Ok(Next::Nothing);
            }
            _ => unreachable!("the caller has carried out this output"),
        }
        Ok(Next::Output)
    }

    fn core_connects(&mut self, host: HostId, number: i64, address: &str) -> Result<(), Breach> {
        let connection = outbound(number)?;
        if self.network.peer(host, connection).is_some() {
            return Err((Rule::ReferencesExist, format!("connection {number} is already open")));
        }
        let acceptor = Endpoint::parse(address)
            .map_or(Acceptor::Refused, |to| self.hosts.acceptor_for_node(&self.plan, host, &to));
        self.hosts[host].work.connects();
        self.monitor.follow_connect(view_of!(self), host, acceptor.host(), || address.to_owned());
        self.monitor.count_connection(view_of!(self), host, || address.to_owned(), None);
        self.network.connect(context!(self), host, connection, acceptor);
        Ok(())
    }

    fn on_read_ok(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        number: u64,
        records: Vec<(u64, Blob)>,
        end: Offset,
    ) -> Result<(), Breach> {
        let records = records.into_iter().map(|(at, value)| (Offset(at), value.0)).collect();
        let node = self.hosts[host].foreign_mut().expect("invariant: only a process has outputs");
        let records = match &mut node.told {
            Some(told) => told.answer(number, records).map_err(|what| (Rule::ValidJson, what))?,
            None => records,
        };
        self.client_told(hooks, host, number, Done::Read { records, end })
    }

    /// Writes are in the operating system's hands at once; a sync takes its time.
    fn file_output(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) -> Result<Next, Breach> {
        let background_id = output.background_id();
        if background_id.is_some() && !self.foreign_nodes.has_feature(host, Feature::BackgroundSyncs) {
            return Err((
                Rule::ValidJson,
                "the output `begin_sync`, but `features` lacks `background_syncs`".to_owned(),
            ));
        }
        if self.hosts[host].disk.tree.is_some() {
            return self.tree_output(hooks, host, &output);
        }
        let op = match output {
            Output::MakeDirectory { file, .. } | Output::Link { to: file, .. } => {
                return Err((
                    Rule::ValidJson,
                    format!("the directory or link {file:?}, but `features` lacks `directories`"),
                ));
            }
            Output::Write { file, at, bytes } => {
                FileOp::Write { file: self.foreign_nodes.file_named(host, &file)?, at, bytes: vec![bytes.0] }
            }
            Output::Truncate { file, length } => {
                FileOp::Truncate { file: self.foreign_nodes.file_there(&self.hosts[host], &file)?, length }
            }
            Output::Rename { file, to } => FileOp::Rename {
                from: self.foreign_nodes.file_there(&self.hosts[host], &file)?,
                to: self.foreign_nodes.file_named(host, &to)?,
            },
            Output::Remove { file } => FileOp::Remove { file: self.foreign_nodes.file_named(host, &file)? },
            Output::Sync { file, .. } | Output::BeginSync { file: Some(file), .. } => {
                FileOp::Sync { file: self.foreign_nodes.file_there(&self.hosts[host], &file)? }
            }
            _ => FileOp::SyncDirectory(Directory::Partition),
        };
        self.foreign_nodes.admit_file_op(&mut self.hosts, host, &op)?;
        if self.dies_in_recovery(hooks, host) {
            return Ok(Next::Nothing);
        }
        let Host { state: State::Foreign(node), disk, .. } = &mut self.hosts[host] else {
            unreachable!("only a process has outputs")
        };
        if !matches!(op, FileOp::Sync { .. } | FileOp::SyncDirectory(_)) {
            node.disk.background_syncs.follow(&op, disk)?;
            if self.stops_before(hooks, host, &op) {
                return Ok(Next::Nothing);
            }
            self.monitor.run_judge_mut().read_voters(view_of!(self), host, &op);
            self.carry_out(hooks, host, &op);
            return Ok(Next::Output);
        }
        Ok(self.queue_sync(hooks, host, &op, background_id))
    }

    /// Ends the process if a fault waits for this file operation of its recovery.
    pub(super) fn dies_in_recovery(&mut self, hooks: &mut impl Hooks, host: HostId) -> bool {
        // A whole server needs many steps to start, and its first step may touch no file.
        let is_starting = self.servers.as_ref().is_some_and(|servers| !servers.node(host).is_ready);
        if !matches!(&self.hosts[host].state, State::Foreign(node) if node.startup.is_recovering || is_starting) {
            return false;
        }
        let Some(kind) = self.hosts[host].dies_in_recovery() else { return false };
        self.inject(hooks, Source::Machine, Effect::CrashInRecovery { host, kind });
        true
    }

    pub(super) fn queue_sync(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        op: &FileOp,
        background_id: Option<u64>,
    ) -> Next {
        let Host { state: State::Foreign(node), disk, .. } = &mut self.hosts[host] else {
            unreachable!("only a process has outputs")
        };
        node.disk.syncs += 1;
        let seq = DiskSeq(node.disk.syncs);
        disk.push(QueuedOp { op: op.clone(), completes: Some(seq) }, self.monitor.recorder().cause());
        let Some(id) = background_id else {
            node.disk.is_blocked = true;
            return Next::Disk;
        };
        node.disk.background_syncs.begin(id, seq, op, disk);
        self.kick_disk(hooks, host);
        Next::Output
    }

    /// The process of a foreign node is gone: its core forgets it.
    pub(in crate::sim::cluster) fn forget_foreign(&mut self, host: HostId) {
        if self.foreign_nodes.is_alive(host) {
            self.send_to_core(host, "kill", Fields::Nothing {});
        }
    }

    /// Tells all cores that the run is over.
    pub(crate) async fn end_foreign(&mut self) {
        self.record_blocked_tasks().await;
        if let Err(error) = self.foreign_nodes.end().await {
            self.monitor.run_judge_mut().on_core_error(self.now, None, error);
        }
    }
}

impl Host {
    /// The fault that ends this process before its next file operation, if one does. It permits a few of them during recovery.
    fn dies_in_recovery(&mut self) -> Option<Fault> {
        let is_last = |(left, _): &mut (u64, Fault)| std::mem::replace(left, left.saturating_sub(1)) == 0;
        self.dies_in_boot_after.take_if(is_last).map(|(_, kind)| kind)
    }
}

/// A frame with its length in front.
fn framed(bytes: &Bytes) -> Frame {
    let mut whole = BytesMut::with_capacity(4 + bytes.len());
    whole.put_u32(u32::try_from(bytes.len()).expect("invariant: a line is below 4 GiB"));
    whole.put_slice(bytes);
    Frame::of(whole.freeze())
}
