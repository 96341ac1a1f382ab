//! The disk of another quorum, on which a node runs for a while before it gets an empty one.
//!
//! For the judge and for all other faults, the node is down and has lost its disk. So the quorum must not need the
//! [outsider](crate::sim::hosts::outsider), and a leader that counts it breaks the usual properties. `logs_stay_apart` judges the
//! outsider itself.
//!
//! The outsider talks neither to clients, nor to a node whose log has no final id. These have nothing by which they could tell their
//! own quorum from the other, so they would take the other's epoch and leader.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use bytes::Bytes;

use crate::check::event::ObservedEvent;
use crate::log::LogIdentity;
use crate::node::Input;
use crate::node::output::Output;
use crate::node::wire::log_tag;
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::codec::RequestStart;
use crate::protocol::{Api, ConnectionId};
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::corruption::has_log_id;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::State;
use crate::sim::hosts::outsider::OtherLog;
use crate::sim::net::{FlowControl, HostState};
use crate::sim::panics::panic_message;
use crate::sim::roster::Roster;
use crate::trace::event::Act;

impl Cluster<'_> {
    /// Starts a node that has just lost its disk on a wrong one, if the plan has these. Returns the time until the operator notices.
    pub(in crate::sim::cluster) fn insert_wrong_disk(&mut self, hooks: &mut impl Hooks, host: HostId) -> Duration {
        // An only voter would lead the other quorum, and clients would have two.
        let is_alone = self.hosts[host].identity.has_list && Roster::initial(&self.plan).is_only_voter(host);
        let others: Vec<HostId> = self.roster.nodes().filter(|node| *node != host).collect();
        if !self.plan.dense.wrong_disks
            || self.foreign_nodes.has_any()
            || self.is_healed()
            || is_alone
            || others.is_empty()
        {
            return Duration::ZERO;
        }
        let last = self.monitor.ledger().committed().last().map(|mark| (mark.epoch, mark.end));
        let log = OtherLog::draw(&mut self.hosts[host].stream, last.unwrap_or_default(), &others);
        let what = Act::remark_on(
            host.0,
            format!("runs on the disk of another quorum: offsets 0..{} of epoch {}", log.end, log.epoch),
        );
        self.note(|| what.clone());
        self.faults.timeline.add_consequence(self.now, "wrong disk", || what.to_string());
        self.hosts.configure_addresses(host);
        let (state, mut outputs) = (&mut self.hosts[host], Vec::new());
        (state.state, state.timer) = (State::Down, None);
        let now = state.clock.read(self.now);
        match state.start_outsider(&self.plan, (log, self.snapshots), now, &mut outputs) {
            Ok(()) => self.finish_outsider_step(hooks, host, outputs),
            Err(refusal) => self.node_panicked(hooks, host, &format!("the node refuses to start: {refusal}")),
        }
        self.plan.settings.fetch_timeout * self.hosts[host].stream.between(0, FETCH_TIMEOUTS_MAX) as u32
    }

    /// Ends the outsider of this machine, if it has one.
    pub(in crate::sim::cluster) fn remove_wrong_disk(&mut self, host: HostId) {
        if self.hosts[host].outsider.take().is_some() {
            self.note(|| {
                Act::remark([host.0], format!("the operator of n{} replaces the wrong disk by an empty one", host.0))
            });
            self.network.host_down(context!(self), host, HostState::Down);
            self.monitor.forget_process(host);
        }
    }

    /// Gives the outsider of this machine an input.
    pub(in crate::sim::cluster) fn outsider_step(&mut self, hooks: &mut impl Hooks, host: HostId, input: Input) {
        let is_client =
            |connection| self.network.peer(host, connection).is_some_and(|peer| self.hosts.get(peer.index()).is_none());
        // Neither a FetchSnapshot nor the Fetch of a repair names the log of its sender.
        let lacks_final_id = |connection| {
            let sender = self.network.peer(host, connection).and_then(|peer| self.hosts.get(peer.index()));
            sender.is_none_or(|sender| match sender.node() {
                Some(node) => node.replica().log_identity().and_then(LogIdentity::final_id).is_none(),
                None => !has_log_id(sender.marked_disk()),
            })
        };
        let unwanted = match &input {
            Input::PeerFrame { connection, frame, decoded: DecodedFrame::Request(_) } if !has_final_id(frame) => {
                Some(*connection)
            }
            Input::Frame { connection, frame } if is_fetch(frame) && lacks_final_id(*connection) => Some(*connection),
            Input::Frame { connection, .. } if is_client(*connection) => Some(*connection),
            _ => None,
        };
        if let Some(connection) = unwanted {
            self.network.close(context!(self), host, connection);
            return self.outsider_step(hooks, host, Input::Closed { connection });
        }
        let state = &mut self.hosts[host];
        let (now, mut outputs) = (state.clock.read(self.now), Vec::new());
        let Some(outsider) = &mut state.outsider else { return };
        match catch_unwind(AssertUnwindSafe(|| outsider.node.handle(now, input, &mut outputs))) {
            Ok(()) => self.finish_outsider_step(hooks, host, outputs),
            Err(panic) => self.node_panicked(hooks, host, &panic_message(&*panic)),
        }
    }

    fn finish_outsider_step(&mut self, hooks: &mut impl Hooks, host: HostId, outputs: Vec<Output>) {
        let inputs: VecDeque<Input> =
            outputs.into_iter().filter_map(|output| self.execute_for_outsider(host, output)).collect();
        let Some(outsider) = &self.hosts[host].outsider else { return };
        let (view, first_end) = (outsider.node.replica().view(), outsider.first_end);
        let what = ObservedEvent::OtherLog { first_end, end: view.log_end, high_watermark: view.high_watermark };
        self.show(Some(host), what);
        inputs.into_iter().for_each(|input| self.outsider_step(hooks, host, input));
        self.hosts[host].arm_timer(&mut self.queue, self.now);
    }

    /// Carries out an output. Returns the input that follows from it at once.
    fn execute_for_outsider(&mut self, host: HostId, output: Output) -> Option<Input> {
        let disk = &mut self.hosts[host].outsider.as_mut()?.disk;
        match output {
            Output::File(queued) => {
                disk.carry_out(&queued.op);
                return queued.completes.map(|seq| Input::DiskDone { seq });
            }
            Output::Load { load, range } => return Some(Input::Loaded { load, bytes: disk.load(range) }),
            Output::Connect { connection, endpoint, .. } => {
                let acceptor = self.hosts.acceptor_for_node(&self.plan, host, &endpoint);
                self.connect(host, connection, acceptor);
            }
            Output::Frame { connection, .. }
                if connection.is_outbound() && !self.peer_has_final_id(host, connection) =>
            {
                self.network.close(context!(self), host, connection);
                return Some(Input::Closed { connection });
            }
            Output::Frame { connection, frame } => {
                let packet = self.monitor.on_outsider_frame(view_of!(self), host, connection, frame.into_payload());
                self.network.send(context!(self), host, connection, packet);
            }
            Output::Close { connection } => self.network.close(context!(self), host, connection),
            Output::Hold { connection } => self.network.hold(context!(self), host, connection, FlowControl::Hold),
            Output::Resume { connection } => self.network.hold(context!(self), host, connection, FlowControl::Resume),
            _ => {}
        }
        None
    }

    fn peer_has_final_id(&self, host: HostId, connection: ConnectionId) -> bool {
        let peer = self.network.peer(host, connection).and_then(|peer| self.hosts[peer].node());
        peer.and_then(|node| node.replica().log_identity()?.final_id()).is_some()
    }
}

fn is_fetch(request: &Bytes) -> bool {
    RequestStart::parse(request)
        .is_ok_and(|start| matches!(Api::find(start.key), Some(Api::Fetch | Api::FetchSnapshot)))
}

/// Whether the sender of this request has a log with a final id.
fn has_final_id(request: &Bytes) -> bool {
    log_tag::read(request).and_then(LogIdentity::final_id).is_some()
}

/// The longest time for which a wrong disk delays the restart. It is enough for the node to campaign.
const FETCH_TIMEOUTS_MAX: u64 = 3;
