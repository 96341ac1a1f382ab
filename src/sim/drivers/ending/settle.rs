//! The time after the faults: links and disks become fast, all nodes start, clients and the operator finish, and the
//! cluster must become quiet.

use std::time::Duration;

use crate::check;
use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::examiner::{Examiner, ProbeSet};
use crate::ids::ReplicaKey;
use crate::node::Node;
use crate::node::peer::listeners::PAUSE_MAX;
use crate::raft::RoleKind;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::ending::drills::Drills;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::workload::Check;
use crate::sim::hosts::Host;
use crate::sim::limits;
use crate::time::Instant;

/// The state of a run between its faults and its end.
#[derive(Debug)]
pub struct Settle {
    began: Option<Instant>,
    /// When the last packet arrives that was sent before the end of the faults, or the last slow read ends.
    late_until: Instant,
    /// The fewest records that the slowest node has lacked so far, and since when.
    lacked: (u64, Instant),
    /// The committed voters at the last check.
    voters: Vec<ReplicaKey>,
    /// The time since which all nodes have agreed, whether or not they know each other's listeners.
    agreed_since: Option<Instant>,
    /// The time since which the cluster has been quiet.
    quiet_since: Option<Instant>,
    /// The calm period, in which nothing may happen: its beginning and its planned end.
    calm: Option<(Instant, Instant)>,
    /// The time of the last answer to the examiner, or of the beginning of its last examination if that is later.
    pub(crate) examined_at: Instant,
    /// The requests to a quiet cluster of another core that have no answer yet.
    pub(super) calm_requests: Vec<(HostId, &'static str)>,
    /// The duration of quiet after which the calm period begins.
    quiet_for: Duration,
    ended: Option<Instant>,
    /// The longest time of one election.
    pub(super) round: Duration,
    /// The length of the calm period. Zero if the settings themselves cause timeouts.
    calm_for: Duration,
    /// Whether the settings cause no timeouts.
    pub(crate) is_restful: bool,
}

/// The state of the calm period, in which the examiner sends its requests and nothing else may happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Calm {
    NotBegun,
    /// Its time is not over, or the examiner waits for an answer.
    Lasts,
    Over,
    /// It has no length, because these settings cause timeouts or lose frames without any fault, or the run is not examined.
    Skipped,
}

impl Settle {
    /// The state at the start of a run.
    pub(crate) fn of(plan: &Plan) -> Settle {
        let round = plan.settings.election_timeout * 2 + limits::fetch_timeout_max(plan);
        let settings = &plan.settings;
        let (is_restful, shortest_timeout) = (limits::is_restful(plan), limits::shortest_timeout(plan));
        let calm_for = if is_restful && !plan.datagram { settings.fetch_timeout * 2 } else { Duration::ZERO };
        // Late effects of faults, such as a connection whose peer has vanished, are noticed within a timeout.
        let longest = settings.request_timeout.max(settings.fetch_timeout) * 5 / 4;
        let quiet_for = match () {
            () if !calm_for.is_zero() => QUIET_FOR + longest,
            // Each leader is given up after the shortest timeout, so the cluster is never quiet for longer.
            () if !is_restful && shortest_timeout <= QUIET_FOR => shortest_timeout / 4,
            () => QUIET_FOR,
        };
        let (calm_for, quiet_for) =
            if plan.dense.ends_early { (Duration::ZERO, quiet_for.min(QUIET_FOR)) } else { (calm_for, quiet_for) };
        Settle {
            began: None,
            late_until: Instant::ZERO,
            lacked: (u64::MAX, Instant::ZERO),
            voters: Vec::new(),
            agreed_since: None,
            quiet_since: None,
            calm: None,
            examined_at: Instant::default(),
            calm_requests: Vec::new(),
            quiet_for,
            ended: None,
            round,
            calm_for,
            is_restful,
        }
    }

    /// Whether the run is over.
    pub fn is_over(&self) -> bool {
        self.ended.is_some()
    }

    /// The time from the end of the faults until the cluster was quiet.
    pub fn took(&self) -> Option<Duration> {
        let end = self.calm.map(|(since, _)| since).or(self.ended)?;
        Some(end.since(self.began?))
    }

    /// The end of the faults, and the limit for the election of a leader, for the judge.
    pub fn for_judge(&self) -> Option<check::Settle> {
        // If the settings cause timeouts, the leader changes again and again while clients finish their work.
        let leader_within = if self.is_restful { self.round * LEADER_WITHIN_ROUNDS } else { Duration::MAX };
        Some(check::Settle { began: self.began?, leader_within })
    }

    /// The examiner keeps the calm period going while it waits. Each answer may take as long as the calm period, or half a
    /// second; the judge has a stricter limit.
    pub(crate) fn calm(&self, now: Instant, examiner: Option<&Examiner>) -> Calm {
        let Some((since, until)) = self.calm else { return Calm::NotBegun };
        let is_asked = examiner.is_some_and(|examiner| !examiner.is_done());
        let answer_by = until.max(self.examined_at) + self.calm_for.max(ANSWER_WITHIN);
        match () {
            () if now < until || (is_asked && now < answer_by) => Calm::Lasts,
            () if since < until => Calm::Over,
            () => Calm::Skipped,
        }
    }

    /// The faults have ended, except that of an outage. The time after the faults counts from the last call.
    pub(crate) fn begin(&mut self, cluster: &Cluster<'_>) {
        self.began = Some(cluster.now());
        // Faults may have delayed some packets for minutes.
        let last_arrival = cluster.network().connections.last_arrival().unwrap_or_default();
        self.late_until = last_arrival.max(cluster.faults().slow_reads_until);
    }

    /// A disk is still damaged, so the time after the faults has not begun.
    pub(crate) fn begin_anew(&mut self, cluster: &Cluster<'_>) {
        (self.began, self.quiet_since, self.lacked) = (Some(cluster.now()), None, (u64::MAX, cluster.now()));
    }

    /// Requires the cluster to become quiet anew.
    pub(crate) fn forget_quiet(&mut self) {
        self.quiet_since = None;
    }

    /// Notes whether the slowest node has come closer to the end of the log than ever before.
    pub(crate) fn follow_copies(&mut self, hosts: &[Host], now: Instant) {
        let (mut least, mut most) = (u64::MAX, 0);
        for host in hosts {
            let Some(view) = host.view() else { return };
            (least, most) = (least.min(view.log_end.0), most.max(view.log_end.0));
        }
        if most - least < self.lacked.0 {
            self.lacked = (most - least, now);
        }
    }

    /// When the slowest node last came closer to the end of the log, or a download made progress.
    pub(super) fn copied_at(&self, cluster: &Cluster<'_>) -> Instant {
        self.lacked.1.max(cluster.monitor().upkeep().downloaded_at)
    }

    /// Ends the run if the cluster has had enough time to become quiet. The judge then reports what is missing. The clients last
    /// made progress at `answered`, and may go without any for `clients_patience`.
    pub(crate) fn end_if_overdue(
        &mut self,
        cluster: &Cluster<'_>,
        drills: &Drills,
        answered: Instant,
        clients_patience: Duration,
    ) {
        let Some(began) = self.began else { return };
        let (now, read_until, downloaded_at) =
            (cluster.now(), cluster.faults().slow_reads_until, cluster.monitor().upkeep().downloaded_at);
        let patience = match drills.over_since().or(self.calm.map(|(_, until)| until)) {
            // The examiner's requests may take longer than the calm period.
            Some(over) => {
                let answered = over.max(self.examined_at).max(downloaded_at).since(began);
                // The drill waits until the cluster has been quiet again for long enough.
                answered + (self.round * 4).max(self.quiet_for + ANSWER_WITHIN)
            }
            // Clients still finish their work, and nodes copy the log. As long as clients get answers, or the slowest
            // node comes closer to the end of the log, there is progress, however much work it is.
            None => {
                // A slow read may keep both waiting.
                let answering = answered.max(read_until).since(began) + clients_patience;
                let copied = self.copied_at(cluster).max(read_until).since(began);
                let copying = copied + (self.round * 4).max(self.quiet_for * 2);
                answering.max(copying).max(self.round * QUIET_WITHIN_ROUNDS + clients_patience)
            }
        };
        // Before the calm period, late packets must arrive, and then the cluster must be quiet for long enough.
        let patience = patience.max(self.late_until.since(began) + self.quiet_for * 2);
        if now.since(began) >= patience {
            self.ended = Some(now);
        }
    }

    /// Whether the nodes have had enough time in an outage. They get more while packets are late, or the slowest one `copied` records.
    pub(super) fn is_outage_overdue(&self, cluster: &Cluster<'_>, began: Instant, copied: Instant) -> bool {
        let now = cluster.now();
        let progressed = copied.max(cluster.monitor().upkeep().downloaded_at).max(self.late_until);
        now.since(progressed) > self.round * LEADER_WITHIN_ROUNDS
            || now.since(began.max(self.late_until)) > self.round * QUIET_WITHIN_ROUNDS
    }

    /// The API and the age of a request from the time of the faults that this node has not answered, long
    /// after the cluster became quiet.
    pub(crate) fn forgotten_request(&self, host: &Host, now: Instant, plan: &Plan) -> Option<(&'static str, Duration)> {
        let (quiet_at, _) = self.calm?;
        let ((since, api), began) = (host.node()?.unanswered().min()?, host.clock.read(self.began?).monotonic);
        let waited = host.clock.read(now).monotonic.since(since);
        let is_overdue = now.since(quiet_at) > plan.settings.fetch_max_wait * 2 + ANSWER_WITHIN;
        (since < began && is_overdue).then_some((api.offer().name, waited))
    }

    /// Whether all nodes know where the others listen, or have had enough time to learn it. A node that still does not
    /// know it is left to the examiner, which compares the node's answer to Metadata with the truth. Where addresses
    /// change, a node may know a former one until it asks again.
    fn is_informed(&self, hosts: &[Host], now: Instant, plan: &Plan) -> bool {
        let learn_within = plan.settings.request_timeout + LISTENERS_WITHIN;
        self.agreed_since.is_some_and(|since| now.since(since) >= learn_within)
            || !plan.varies_addresses() && hosts.iter().filter_map(Host::node).all(Node::knows_listeners)
    }
}

impl Ending {
    /// Notes whether the cluster is quiet, and returns whether it has been quiet for long enough.
    pub(crate) fn stays_quiet(
        &mut self,
        cluster: &mut Cluster<'_>,
        operator: Option<&Operator>,
        clients: Check,
    ) -> bool {
        // A node may change the voters between two of these checks.
        let has_same_voters = self.settle.voters == cluster.membership().committed;
        self.settle.voters.clone_from(&cluster.membership().committed);
        let is_settled = |operator: &Operator| operator.voters_are_settled(cluster) && has_same_voters;
        let (agrees, now) =
            (clients == Check::Done && self.agrees(cluster) && operator.is_none_or(is_settled), cluster.now());
        if agrees {
            self.speed_up(cluster);
        }
        let settle = &mut self.settle;
        settle.agreed_since = agrees.then(|| settle.agreed_since.unwrap_or(now));
        let is_quiet = agrees && settle.is_informed(cluster.hosts(), now, cluster.plan());
        let before = settle.quiet_since;
        settle.quiet_since = is_quiet.then(|| before.unwrap_or(now));
        // After a drill no late effects of faults can follow.
        let quiet_for = if self.drills.have_begun() { QUIET_FOR } else { settle.quiet_for };
        is_quiet && before.is_some_and(|since| now.since(since) >= quiet_for)
    }

    /// Begins the calm period. The examiner sends its requests, and then nothing may happen for longer than any timer
    /// runs: any later activity is a bug.
    pub(crate) fn begin_calm(&mut self, cluster: &mut Cluster<'_>) {
        let lasts = self.settle.calm_for;
        self.settle.calm = Some((cluster.now(), cluster.now() + lasts));
        cluster.show_files();
        if !lasts.is_zero() {
            cluster.show(None, ObservedEvent::Calm);
            self.begin_examination(cluster, ProbeSet::Calm);
            self.ask_calm_cluster(cluster);
        }
    }

    /// Ends the run, unless a voter of another core shows entries that are not durable. A sync in the background may outlast the
    /// faults, or the answers of the last examination. If the voter never syncs, [`Settle::end_if_overdue`] ends the run.
    pub(crate) fn end_if_synced(&mut self, cluster: &mut Cluster<'_>) {
        let is_unsynced = |host: &Host| {
            host.view().is_some_and(|view| {
                view.voters.find(view.key.id).is_some() && host.marks.view().durable_end() < view.log_end
            })
        };
        if !cluster.cores().evidence.has_entries() || !cluster.hosts().iter().any(is_unsynced) {
            self.end_run(cluster);
        }
    }

    /// Shows the judge the files for the last time, and ends the run.
    pub(crate) fn end_run(&mut self, cluster: &mut Cluster<'_>) {
        cluster.show_files();
        self.settle.ended = Some(cluster.now());
    }

    /// Whether all nodes follow one leader and have its whole log, no request can still arrive that
    /// was sent during the faults, and no slow read is under way.
    fn agrees(&self, cluster: &Cluster<'_>) -> bool {
        if cluster.network().has_late_packets(cluster.now()) || cluster.now() < cluster.faults().slow_reads_until {
            return false;
        }
        if cluster.hosts().has_hidden_damage() {
            return false;
        }
        let evidence = cluster.cores().evidence;
        if !evidence.has(Evidence::ROLE | Evidence::EPOCH) {
            return cluster.hosts().iter().all(Host::is_up);
        }
        let Some(leader) = cluster.hosts().leader().and_then(|leader| cluster.hosts()[leader].view()) else {
            return false;
        };
        cluster.hosts().iter().all(|host| match host.view() {
            Some(view) => {
                let follows = evidence.is_led_by(&view, &leader);
                // A beaten candidate may keep its role while it follows.
                let is_at_peace = matches!(view.role, RoleKind::Leader | RoleKind::Follower)
                    || !evidence.has(Evidence::LEADER)
                    || cluster.cores().are_plain_raft();
                let has_log = view.log_end == leader.log_end
                    && view.high_watermark == Some(leader.log_end)
                    && view.flushed == leader.log_end;
                follows
                    && is_at_peace
                    // Another core may tell who leads, and not how far its log is.
                    && (has_log || !evidence.has(Evidence::PROGRESS))
                    && !view.is_recovering
                    && !view.is_unsure
            }
            None => false,
        })
    }
}

/// The shortest quiet after which the calm period begins.
const QUIET_FOR: Duration = Duration::from_millis(200);

/// The least limit for an answer to the examiner, which asks nodes to wait for up to 200 ms.
const ANSWER_WITHIN: Duration = Duration::from_millis(500);

/// The limit until all nodes know where the others listen, after the last request of the faults has timed out: a few of
/// the pauses after which a node asks again.
const LISTENERS_WITHIN: Duration = PAUSE_MAX.saturating_mul(5);

/// The limit for the election of a leader, in election rounds.
const LEADER_WITHIN_ROUNDS: u32 = 10;

/// The limit until the cluster is quiet, in election rounds; the time that clients need is added.
const QUIET_WITHIN_ROUNDS: u32 = 40;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    /// Whether the calm period is checked with these settings.
    fn is_checked(settings: &str) -> bool {
        let text = format!(r#"{{ "about": "Calm.", "version": 1, "voters": 3, "settings": {{ {settings} }} }}"#);
        let scenario = Scenario::parse("calm.json", &text, &[]).unwrap();
        !Settle::of(&scenario.plan(1, "calm")).calm_for.is_zero()
    }

    #[test]
    fn no_calm_is_expected_if_a_slow_clock_keeps_fetches_longer_than_a_fast_one_waits() {
        let settings = r#""fetch_max_wait": "262ms", "request_timeout": "366ms", "fetch_timeout": "533ms""#;
        assert!(is_checked(settings));
        assert!(!is_checked(&format!(r#"{settings}, "drift_ppm": 200000"#)));
    }
}
