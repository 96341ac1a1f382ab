//! The promise `calm_answers`: in a quiet cluster, every node serves a read and an append.
//!
//! Clients repeat a request at another node, and give up after a while, so they hide a node that never answers. These requests are
//! sent once to each node, when the calm period begins and again after the drill. A node that wins an election during the drill
//! gets a read at once, which it may refuse. `operations_finish` reports a missing answer.

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::check::own_request::OwnRequestEnd;
use crate::sim::HostId;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::ending::settle::Settle;
use crate::sim::limits::{Clocks, by_any_clock, prompt};
use crate::trace::event::Act;

impl Settle {
    /// A node has installed a snapshot. It cannot know whether that holds its append, so it owes no answer.
    pub(crate) fn excuse_calm_append(&mut self, host: HostId) {
        self.calm_requests.retain(|open| *open != (host, in_words(&OwnRequest::Append)));
    }

    /// A node has served an aimed read, or refused it.
    pub(crate) fn first_answer_is_given(&mut self, host: HostId) {
        self.calm_requests.retain(|open| *open != (host, FIRST_READ));
    }
}

impl Ending {
    /// Sends the requests to the nodes whose core makes the promise. Returns whether there are any.
    pub(crate) fn ask_calm_cluster(&mut self, cluster: &mut Cluster<'_>) -> bool {
        let serves = |host: &HostId| {
            cluster.cores().evidence.has(Evidence::CLIENTS)
                && cluster.cores().promises(cluster.plan(), *host, Promise::CalmAnswers)
        };
        for host in Vec::from_iter(cluster.roster().nodes().filter(serves)) {
            for request in [OwnRequest::Read, OwnRequest::Append] {
                cluster.note(|| Act::remark_on(host.0, format!("gets {}, in a quiet cluster", in_words(&request))));
                self.settle.calm_requests.push((host, in_words(&request)));
                self.settle.examined_at = cluster.now();
                cluster.request_of_core(host, request);
            }
        }
        !self.settle.calm_requests.is_empty()
    }

    /// A new leader gets a read. During a drill it needs an answer, unless the one node that may be away takes the majority.
    pub(crate) fn expect_first_answer(&mut self, cluster: &Cluster<'_>, leader: HostId) {
        if self.drills.have_begun()
            && cluster.roster().voters().len() > 2
            && cluster.cores().promises(cluster.plan(), leader, Promise::CalmAnswers)
        {
            self.settle.calm_requests.push((leader, FIRST_READ));
            self.settle.examined_at = cluster.now();
        }
    }

    /// A node has served such a request, or answered it with an error.
    pub(crate) fn calm_request_is_done(
        &mut self,
        cluster: &mut Cluster<'_>,
        host: HostId,
        request: &OwnRequest,
        error: Option<u32>,
    ) {
        let request = in_words(request);
        let was_owed = self.settle.calm_requests.contains(&(host, request));
        self.settle.calm_requests.retain(|open| *open != (host, request));
        if let Some(code) = error.filter(|_| was_owed) {
            cluster.show(Some(host), ObservedEvent::OwnRequestEnded(OwnRequestEnd::RefusedInCalm { request, code }));
        }
    }

    /// Whether a request has no answer, and may still get it.
    pub(crate) fn waits_for_calm_answers(&mut self, cluster: &mut Cluster<'_>) -> bool {
        let Some(&(host, request)) = self.settle.calm_requests.first() else { return false };
        // A follower may learn of a commit only with the next heartbeat.
        let owed = prompt(cluster.plan()) * 2
            + by_any_clock(cluster.plan().settings.election_timeout, Clocks::Slow, cluster.plan());
        if cluster.now().since(self.settle.examined_at) > owed {
            self.settle.calm_requests.clear();
            cluster.show(Some(host), ObservedEvent::OwnRequestEnded(OwnRequestEnd::UnansweredInCalm { request, owed }));
        }
        true
    }
}

fn in_words(request: &OwnRequest) -> &'static str {
    if *request == OwnRequest::Read { "a read" } else { "an append" }
}

const FIRST_READ: &str = "the read that it got when it became leader";
