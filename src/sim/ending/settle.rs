//! The time after the faults: links and disks become fast, all nodes start, clients finish, and the cluster must become
//! quiet.

use std::time::Duration;

use crate::check;
use crate::check::kinds::ViolationKind;
use crate::check::kinds::driver::Kind;
use crate::check::{Evidence, ObservedEvent};
use crate::examiner::ProbeSet;
use crate::ids::Epoch;
use crate::node::Node;
use crate::node::peer::listeners::PAUSE_MAX;
use crate::raft::RoleKind;
use crate::scenario::plan::{Plan, Settings};
use crate::sim::HostId;
use crate::sim::ending::drills::{Clocks, by_any_clock};
use crate::sim::host::Host;
use crate::sim::world::context::context;
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;

/// The state of a run between its faults and its end.
#[derive(Debug)]
pub struct Settle {
    began: Option<Instant>,
    /// When the last packet arrives that was sent before the end of the faults, or the last slow read ends.
    late_until: Instant,
    /// When the last slow read ends.
    pub(crate) read_until: Instant,
    /// The fewest records that the slowest node has lacked so far, and since when.
    lacked: (u64, Instant),
    /// The time since which all nodes have agreed, whether or not they know each other's listeners.
    agreed_since: Option<Instant>,
    /// The time since which the cluster has been quiet.
    quiet_since: Option<Instant>,
    /// The calm period, in which nothing may happen: its beginning and its planned end.
    calm: Option<(Instant, Instant)>,
    /// The time of the last answer to the examiner, or of the beginning of its last examination if that is later.
    pub(crate) examined_at: Instant,
    /// The duration of quiet after which the calm period begins.
    quiet_for: Duration,
    ended: Option<Instant>,
    /// The longest time of one election.
    round: Duration,
    /// The length of the calm period. Zero if the settings themselves cause timeouts.
    calm_for: Duration,
    /// Whether the settings cause no timeouts.
    is_restful: bool,
}

impl Settle {
    /// The state at the start of a run.
    pub fn new(plan: &Plan) -> Settle {
        let round = plan.settings.election_timeout * 2 + plan.settings.fetch_timeout;
        let settings = &plan.settings;
        // If a fetch may wait longer than a timeout, followers or leaders time out even without faults. The leader that
        // measures the wait may have the slowest clock, and the follower that measures the timeout the fastest.
        let longest_wait = by_any_clock(settings.fetch_max_wait, Clocks::Slow, plan) + prompt(plan);
        let shortest_timeout = by_any_clock(settings.fetch_timeout.min(settings.request_timeout), Clocks::Fast, plan);
        let is_restful = longest_wait < shortest_timeout;
        let calm_for = if is_restful && !plan.datagram { settings.fetch_timeout * 2 } else { Duration::ZERO };
        // Late effects of faults, such as a connection whose peer has vanished, are noticed within a timeout.
        let longest = settings.request_timeout.max(settings.fetch_timeout) * 5 / 4;
        let quiet_for = match () {
            () if !calm_for.is_zero() => QUIET_FOR + longest,
            // Each leader is given up after the shortest timeout, so the cluster is never quiet for longer.
            () if !is_restful && shortest_timeout <= QUIET_FOR => shortest_timeout / 4,
            () => QUIET_FOR,
        };
        Settle {
            began: None,
            late_until: Instant::ZERO,
            read_until: Instant::ZERO,
            lacked: (u64::MAX, Instant::ZERO),
            agreed_since: None,
            quiet_since: None,
            calm: None,
            examined_at: Instant::default(),
            quiet_for,
            ended: None,
            round,
            calm_for,
            is_restful,
        }
    }

    /// Whether the faults are over.
    pub fn has_begun(&self) -> bool {
        self.began.is_some()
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
}

impl World<'_> {
    /// Schedules the end of the faults.
    pub(crate) fn begin_phases(&mut self) {
        self.queue.push(self.now + PHASE_POLL, ScheduledEvent::Phase);
    }

    /// Checks whether the current phase is over.
    pub(crate) fn phase_acts(&mut self) {
        match self.settle.began {
            Some(began) => self.look_for_quiet(began),
            None => {
                if self.faults_are_over() {
                    self.begin_settle();
                }
            }
        }
        if !self.settle.is_over() {
            self.queue.push(self.now + PHASE_POLL, ScheduledEvent::Phase);
        }
    }

    /// The faults are over when all steps are done and `until` has come true; without `until`, when their time is over.
    fn faults_are_over(&mut self) -> bool {
        let elapsed = self.now.since(Instant::ZERO);
        if let Some(is_true) = self.until_holds() {
            if is_true {
                return true;
            }
            let at_most = self.plan.until.as_ref().and_then(|until| until.at_most).unwrap_or(self.plan.duration);
            if elapsed >= at_most {
                let kind = Kind::UntilNotTrue { owed: at_most, status: self.script.status() };
                return !self.violate(kind.violation(check::UNTIL, self.now, None));
            }
            return false;
        }
        if let Some(stuck) = self.script_is_stuck() {
            return !self.violate(stuck.violation(check::UNTIL, self.now, None));
        }
        elapsed >= self.plan.duration && self.script.is_done()
    }

    /// Compares the number of leader changes with the limits of the scenario.
    fn judge_leader_changes(&mut self) {
        let Some((least, most)) = self.plan.expect.leader_changes else { return };
        // A leader that is replaced before any record is committed belongs to the first election.
        let ledger = self.run_judge.judge().ledger();
        let first = match ledger.committed().is_empty() {
            true => self.script.first_commit().unwrap_or(Epoch::ZERO),
            false => ledger.committed_in(0),
        };
        let changes = self.leader_changes();
        if changes < least || self.leader_changes_since(first) > most {
            let most = Some(most).filter(|&most| most != u64::MAX);
            let kind = Kind::LeaderChangesUnexpected { changes, least, most };
            self.violate(kind.violation(check::LEADER_CHANGES, self.now, None));
        }
    }

    fn begin_settle(&mut self) {
        self.fault(None, || "the faults are over".to_owned());
        self.judge_leader_changes();
        self.settle.began = Some(self.now);
        self.nemesis.stop();
        self.script.keep_none_down();
        self.network.calm(timely(self.plan));
        self.network.heal_all(context!(self), |_, _| true);
        self.end_impairments();
        for id in 0..self.hosts.len() as u32 {
            let host = HostId(id);
            self.hosts[host.index()].dies_in_boot_after = None;
            self.go_on(host);
            if !self.hosts[host.index()].is_started() {
                self.start(host);
            }
        }
        // Faults may have delayed some packets for minutes.
        let last_arrival = self.network.connections.last_arrival().unwrap_or_default();
        self.settle.late_until = last_arrival.max(self.settle.read_until);
        self.finish_clients();
    }

    fn look_for_quiet(&mut self, began: Instant) {
        if self.drill_lasts() {
            return;
        }
        let agrees = self.agrees();
        self.settle.agreed_since = agrees.then(|| self.settle.agreed_since.unwrap_or(self.now));
        let quiet = agrees && self.is_informed();
        // After a drill no late effects of faults can follow.
        let quiet_for = if self.drills.have_begun() { QUIET_FOR } else { self.settle.quiet_for };
        match (quiet, self.settle.quiet_since) {
            (true, None) => self.settle.quiet_since = Some(self.now),
            (true, Some(since)) if self.now.since(since) >= quiet_for => self.keep_calm(),
            (true, Some(_)) => {}
            (false, _) => self.settle.quiet_since = None,
        }
        self.follow_copies();
        // If the cluster is not quiet by then, the run ends, and the judge reports what is missing.
        let patience = match self.drills.over_since().or(self.settle.calm.map(|(_, until)| until)) {
            // The examiner's requests may take longer than the calm period.
            Some(over) => {
                let answered = over.max(self.settle.examined_at).since(began);
                // The drill waits until the cluster has been quiet again for long enough.
                answered + (self.settle.round * 4).max(self.settle.quiet_for + ANSWER_WITHIN)
            }
            // Clients still finish their work, and nodes copy the log. As long as clients get answers, or the slowest
            // node comes closer to the end of the log, there is progress, however much work it is.
            None => {
                // A slow read may keep both waiting.
                let answering =
                    self.clients.answered().max(self.settle.read_until).since(began) + self.clients.patience();
                let copied = self.settle.lacked.1.max(self.settle.read_until).since(began);
                let copying = copied + (self.settle.round * 4).max(self.settle.quiet_for * 2);
                answering.max(copying).max(self.settle.round * QUIET_WITHIN_ROUNDS + self.clients.patience())
            }
        };
        // Before the calm period, late packets must arrive, and then the cluster must be quiet for long enough.
        let patience = patience.max(self.settle.late_until.since(began) + self.settle.quiet_for * 2);
        if self.now.since(began) >= patience {
            self.settle.ended = Some(self.now);
        }
    }

    /// Notes whether the slowest node has come closer to the end of the log than ever before.
    fn follow_copies(&mut self) {
        let (mut least, mut most) = (u64::MAX, 0);
        for host in &self.hosts {
            let Some(view) = host.view() else { return };
            (least, most) = (least.min(view.log_end.0), most.max(view.log_end.0));
        }
        if most - least < self.settle.lacked.0 {
            self.settle.lacked = (most - least, self.now);
        }
    }

    /// Begins the calm period. The examiner sends its requests, and then nothing may happen for longer than any timer
    /// runs: any later activity is a bug.
    fn keep_calm(&mut self) {
        match self.settle.calm {
            None => {
                let lasts = self.settle.calm_for;
                self.settle.calm = Some((self.now, self.now + lasts));
                self.show_files();
                if !lasts.is_zero() {
                    self.run_judge.see(&self.hosts, self.now, None, ObservedEvent::Calm);
                    self.begin_examination(ProbeSet::Calm);
                }
            }
            // The examination lasts as long as its requests take. The judge limits the time of each answer.
            Some((_, until)) if until <= self.now && self.is_examined_until(until) => {}
            Some((since, until)) if until <= self.now => {
                match self.leader().filter(|_| since < until && !self.drills.have_begun()) {
                    Some(leader) => {
                        self.settle.quiet_since = None;
                        self.begin_drill(leader);
                    }
                    None if since < until && self.begin_last_examination() => {}
                    None => {
                        self.show_files();
                        self.settle.ended = Some(self.now);
                    }
                }
            }
            Some(_) => {}
        }
    }

    /// The API and the age of a request from the time of the faults that this node has not answered, long after the cluster became quiet.
    pub(crate) fn forgotten_request(&self, host: &Host) -> Option<(&'static str, Duration)> {
        let (quiet_at, _) = self.settle.calm?;
        let ((since, api), began) = (host.node()?.oldest_request()?, host.clock.read(self.settle.began?).monotonic);
        let waited = host.clock.read(self.now).monotonic.since(since);
        let is_overdue = self.now.since(quiet_at) > self.plan.settings.fetch_max_wait * 2 + ANSWER_WITHIN;
        (since < began && is_overdue).then_some((api.offer().name, waited))
    }

    /// Whether the examiner still waits for answers. Each may take as long as the calm period, or half a second.
    fn is_examined_until(&self, until: Instant) -> bool {
        let is_asked = self.examiner.as_ref().is_some_and(|examiner| !examiner.is_done());
        is_asked && self.now < until.max(self.settle.examined_at) + self.settle.calm_for.max(ANSWER_WITHIN)
    }

    /// Whether all nodes know where the others listen, or have had enough time to learn it. A node that still does not
    /// know it is left to the examiner, which compares the node's answer to Metadata with the truth.
    fn is_informed(&self) -> bool {
        let learn_within = self.plan.settings.request_timeout + LISTENERS_WITHIN;
        self.settle.agreed_since.is_some_and(|since| self.now.since(since) >= learn_within)
            || self.hosts.iter().filter_map(Host::node).all(Node::knows_listeners)
    }

    /// Whether all nodes follow one leader and have its whole log, no client waits, no request can still arrive that
    /// was sent during the faults, and no slow read is under way.
    fn agrees(&self) -> bool {
        if !self.clients.are_done() || self.network.has_late_packets(self.now) || self.now < self.settle.read_until {
            return false;
        }
        let evidence = self.foreign_nodes.evidence;
        if !evidence.has(Evidence::ROLE | Evidence::EPOCH | Evidence::LEADER) {
            return self.hosts.iter().all(Host::is_up);
        }
        let Some(leader) = self.leader().and_then(|leader| self.hosts[leader.index()].view()) else { return false };
        self.hosts.iter().all(|host| match host.view() {
            Some(view) => {
                let follows = view.epoch == leader.epoch && view.leader == Some(leader.key.id);
                let is_at_peace = matches!(view.role, RoleKind::Leader | RoleKind::Follower);
                let has_log = view.log_end == leader.log_end
                    && view.high_watermark == Some(leader.log_end)
                    && view.flushed == leader.log_end;
                follows
                    && is_at_peace
                    // Another core may tell who leads, and not how far its log is.
                    && (has_log || !evidence.has(Evidence::VIEW))
                    && !view.is_recovering
                    && !view.is_unsure
            }
            None => false,
        })
    }
}

/// The limit for an answer in a quiet cluster: a few round trips and a few syncs.
pub fn prompt(plan: &Plan) -> Duration {
    (timely(plan).1 * 12 + plan.settings.sync.1 * 12).max(PROMPT_AT_LEAST)
}

/// The latency of links after the faults.
fn timely(plan: &Plan) -> (Duration, Duration) {
    let timely = delay_max(&plan.settings);
    let (least, most) = plan.settings.latency;
    (least.min(timely), most.min(timely))
}

/// The longest delay of a link, and the longest sync, after the faults. An election needs several of each within its timeout, and the
/// first request on a connection needs up to four round trips.
pub fn delay_max(settings: &Settings) -> Duration {
    (settings.election_timeout / 20).min(settings.request_timeout / 10).min(settings.fetch_timeout / 10)
}

/// The least limit for an answer. Reads and writes of files take time even if links and syncs take none.
const PROMPT_AT_LEAST: Duration = Duration::from_millis(1);

/// The interval of the checks.
const PHASE_POLL: Duration = Duration::from_millis(20);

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
    use crate::outcome::Verdict;
    use crate::scenario::Scenario;
    use crate::sim::{RunOptions, run};

    /// Whether the calm period is checked with these settings.
    fn is_checked(settings: &str) -> bool {
        let text = format!(r#"{{ "about": "Calm.", "version": 1, "voters": 3, "settings": {{ {settings} }} }}"#);
        let scenario = Scenario::parse("calm.json", &text, &[]).unwrap();
        !Settle::new(&scenario.draw(1, "calm")).calm_for.is_zero()
    }

    #[test]
    fn no_calm_is_expected_if_a_slow_clock_keeps_fetches_longer_than_a_fast_one_waits() {
        let settings = r#""fetch_max_wait": "262ms", "request_timeout": "366ms", "fetch_timeout": "533ms""#;
        assert!(is_checked(settings));
        assert!(!is_checked(&format!(r#"{settings}, "drift_ppm": 200000"#)));
    }

    #[test]
    fn links_and_syncs_become_fast_enough_for_every_timeout() {
        for settings in [
            r#""latency": "300ms", "election_timeout": "10s", "old_voters": 1, "old_fetch_version": 13"#,
            r#""latency": "300ms", "request_timeout": "20ms""#,
            r#""sync": ["1ms", "300ms"], "election_timeout": "10s", "fetch_timeout": "200ms""#,
        ] {
            let text = format!(
                r#"{{ "about": "Slow.", "version": 1, "voters": 3, "observers": 1, "duration": "1s", "settings": {{ {settings} }} }}"#
            );
            let scenario = Scenario::parse("slow.json", &text, &[]).unwrap();
            let outcome = run(&scenario.draw(2, "slow"), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "{settings}");
        }
    }

    #[test]
    fn a_cluster_that_cannot_rest_settles_between_two_elections() {
        let text = r#"{
            "about": "Followers give up their leader before it answers a fetch.", "version": 1, "voters": 3,
            "settings": { "election_timeout": "100ms", "fetch_timeout": "150ms", "election_backoff_max": "50ms" },
            "duration": "2s"
        }"#;
        let scenario = Scenario::parse("restless.json", text, &[]).unwrap();
        for seed in 1..=4 {
            let outcome = run(&scenario.draw(seed, "restless"), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
        }
    }

    #[test]
    fn a_cluster_that_cannot_rest_may_change_its_leader_while_clients_finish() {
        let text = r#"{
            "about": "Clients work for seconds after the faults.", "version": 1, "voters": 3,
            "settings": { "election_timeout": "100ms", "fetch_timeout": "50ms" },
            "workload": [{ "clients": 1, "kind": "kv", "operations": 1000 }],
            "duration": "1s"
        }"#;
        let scenario = Scenario::parse("restless.json", text, &[]).unwrap();
        for seed in 1..=4 {
            let outcome = run(&scenario.draw(seed, "restless"), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
        }
    }
}
