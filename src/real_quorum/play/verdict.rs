//! The end of a real run: the wait for a quiet cluster, the checks of its history and its logs, and the result.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::Path;
use std::time::Duration;

use bytes::Bytes;

use crate::check::final_state::FinalLogs;
use crate::check::kinds::{liveness, voters};
use crate::check::{LEADER_CHANGES, LONGEST_OUTAGE, NEVER_PANICS, is_liveness};
use crate::history::availability::THRESHOLD;
use crate::history::operation::Operation;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::interpreter::HostId;
use crate::interpreter::cluster::{ClusterState, Process};
use crate::interpreter::demands::{outage_over, outage_unjudged};
use crate::interpreter::routes::STALLED;
use crate::log::FileName;
use crate::os::walk::{self, Links};
use crate::outcome::event;
use crate::outcome::{Outcome, Verdict};
use crate::real_quorum::logs;
use crate::real_quorum::members::SystemError;
use crate::real_quorum::play::RealRun;
use crate::real_quorum::play::journal::{Journal, SharedJournal};
use crate::real_quorum::play::player::{Ending, Player};
use crate::real_quorum::play::stalls::Stall;
use crate::real_quorum::status::Status;
use crate::record::Batches;
use crate::scenario::drawn::Plan;
use crate::text::plain::rounded;
use crate::time::Instant;
use crate::trace::Place;
use crate::trace::run_timeline::{EntryKind, add_measured};
use crate::trace::states::NodeStates;

/// The reason why a cluster is not quiet.
enum Unrest {
    Nodes { property: &'static str, node: Option<HostId>, kind: liveness::Kind },
    Voters { leader: HostId, kind: voters::Kind },
}

impl Player<'_> {
    /// Ends the run if the cluster is quiet, or has made no progress for too long.
    pub(super) fn follow_settling(&mut self) -> Option<Ending> {
        let (now, healed_at) = (self.now(), self.healed_at?);
        let unrest = self.quiet_end(healed_at);
        let mut journal = self.journal.lock();
        match unrest {
            // The nodes' statuses are older than the last acknowledgement, unless a record is lost.
            Ok(end)
                if journal.seen.acknowledged_offset >= Some(end)
                    && now.since(journal.written_at) < STATUS_DELAY_MAX =>
            {
                return None;
            }
            Ok(end) => {
                let of_voters = self.plan.actions().any(|it| it.is_request()).then_some(VOTER_CHANGES_FINISH);
                for property in [LEADER_EMERGES, NODES_CATCH_UP, OPERATIONS_FINISH].into_iter().chain(of_voters) {
                    journal.findings.note(property, now, None);
                }
                return Some(Ending::Quiet { end });
            }
            Err(_) if now.since(healed_at.max(journal.answered_at)) < self.patience() => return None,
            // Correct nodes need not work over links that are too slow for their timeouts.
            Err(_) if self.links.speed_up() => {
                journal.timeline.add(now, EntryKind::LastPhase(STALLED.to_owned()));
                journal.watch.on_stalled(now);
                self.healed_at = Some(now);
                return None;
            }
            Err(Unrest::Nodes { property, node, kind }) => {
                journal.findings.note(property, now, Some((node.map(HostId::index), &kind)));
            }
            Err(Unrest::Voters { leader, kind }) => {
                journal.findings.note(VOTER_CHANGES_FINISH, now, Some((Some(leader.index()), &kind)));
            }
        }
        Some(Ending::Decided)
    }

    /// Ends all threads and processes, and judges the run.
    pub(super) fn finish(mut self, ending: Ending) -> RealRun {
        let (at, stall) = (self.now(), self.stalls.longest());
        drop(std::mem::take(&mut self.clients));
        self.nodes.end_all();
        drop(self.operator.take());
        let files = self.nodes.all().map(|node| self.files_of(node)).collect::<io::Result<Vec<_>>>();
        let mut journal = self.journal.lock();
        journal.findings.note(NEVER_PANICS, at, None);
        let history = journal.history.take_operations();
        if let Ending::Quiet { end } = ending {
            self.judge_quiet_cluster(&mut journal, &history, end);
        }
        // A wrong answer says more than the lack of progress that it may have caused.
        let mut of_progress = journal.findings.violation.take_if(|found| depends_on_timing(found.property));
        let is_distorted = stall.length > journal.course.threshold.max(THRESHOLD);
        if stall.length > STALL_MAX || (is_distorted && of_progress.is_some()) {
            of_progress = None;
            journal.give_up(stall_words(stall));
        }
        let judged_at = journal.now();
        journal.findings.judge_history(judged_at, &history);
        journal.findings.violation = journal.findings.violation.take().or(of_progress);
        match (&files, ending) {
            (Err(error), _) => journal.give_up(format!("cannot read the files of the nodes: {error}")),
            (_, Ending::Unwanted) => journal.give_up("a signal or the time limit has stopped the run".to_owned()),
            _ => {}
        }
        let mut run = RealRun { history, files: files.unwrap_or_default(), ..result(self.plan, &mut journal, at) };
        run.states.availability.take_if(|_| is_distorted);
        let hits = self.links.hits().into_iter().map(|((_, kind), count)| (kind, count));
        for (kind, count) in hits.chain(self.fault_counts.clone()) {
            *run.outcome.doses.entry(kind).or_default() += count;
        }
        run.outcome.is_stopped = ending == Ending::Unwanted;
        run.outcome.doubt_expectations(self.plan, &run.missed_steps);
        run.outcome.settled_in =
            self.healed_at.filter(|_| matches!(ending, Ending::Quiet { .. })).map(|it| at.since(it));
        run
    }

    /// The end of the log, if every node has all of it, and the clients and the operator are done.
    fn quiet_end(&self, healed_at: Instant) -> Result<Offset, Unrest> {
        use liveness::Kind;
        let after = self.now().since(healed_at);
        let unrest = |property, node, kind| Err(Unrest::Nodes { property, node, kind });
        let Some((leader, led)) = self.leader(None).and_then(|leader| Some((leader, self.status(leader)?))) else {
            return unrest(LEADER_EMERGES, None, Kind::NoLeader { after });
        };
        for node in self.nodes() {
            let Some(status) = self.status(node).filter(|_| self.process(node) == Process::Running) else {
                return unrest(NODES_CATCH_UP, Some(node), Kind::NodeDown {});
            };
            let Status { role, epoch: own_epoch, leader: followed_node, flushed, log_end, high_watermark, .. } = status;
            if (own_epoch, followed_node) != (led.epoch, led.leader) {
                let (leader_node, epoch) = (ReplicaId(leader.0), led.epoch);
                let kind = Kind::LeaderNotFollowed { leader_node, epoch, role, own_epoch, followed_node };
                return unrest(LEADER_EMERGES, Some(node), kind);
            }
            if (log_end, flushed, high_watermark) != (led.log_end, led.log_end, Some(led.log_end)) {
                let (leader_end_offset, high_watermark_offset) = (led.log_end, high_watermark);
                let kind = Kind::NodeBehind {
                    leader_end_offset,
                    end_offset: log_end,
                    durable_offset: flushed,
                    high_watermark_offset,
                };
                return unrest(NODES_CATCH_UP, Some(node), kind);
            }
        }
        if let Some((goal, last_answer)) = self.operator.as_ref().and_then(|operator| operator.unreached_goal()) {
            return Err(Unrest::Voters {
                leader,
                kind: voters::Kind::GoalNotReached { goal: goal.to_string(), last_answer },
            });
        }
        match self.clients.unfinished() as u64 {
            0 => Ok(led.log_end),
            unfinished => unrest(OPERATIONS_FINISH, None, Kind::OperationsUnfinished { unfinished, after }),
        }
    }

    fn judge_quiet_cluster(&self, journal: &mut Journal, operations: &[Operation], end: Offset) {
        let now = journal.now();
        match logs::each(&self.nodes.members, Offset::ZERO, end).collect() {
            Ok(logs) => {
                let logs = FinalLogs { logs, end, are_cleaned: self.plan.snapshots.cleans };
                journal.findings.judge_logs(now, operations, &logs);
            }
            Err(error) => journal.give_up(error.to_string()),
        }
        let Some(limit) = self.plan.expect.longest_outage else { return };
        let measured = journal.availability(now);
        let found = measured.as_ref().and_then(|measured| outage_over(limit, measured));
        match outage_unjudged(limit, measured.as_ref()).filter(|_| found.is_none()) {
            Some(why) => journal.give_up(why),
            None => journal.findings.note(LONGEST_OUTAGE, now, found.as_ref().map(|kind| (None, kind as _))),
        }
    }

    /// The node's data directory, its properties and its own log lines.
    fn files_of(&self, node: HostId) -> io::Result<Vec<(String, Vec<u8>)>> {
        let (plan, node) = (self.nodes.members.plan(), node.0 as u16);
        let mut files = vec![
            ("server.properties".to_owned(), fs::read(plan.properties_file(node))?),
            ("server.log".to_owned(), fs::read(plan.said_file(node))?),
        ];
        // A wiped node may not have started again.
        if plan.log_directory(node).exists() {
            read_folder(&plan.log_directory(node), &mut files)?;
        }
        Ok(files)
    }
}

fn depends_on_timing(property: &str) -> bool {
    is_liveness(property) || property == LEADER_CHANGES
}

fn stall_words(Stall { from, length }: Stall) -> String {
    format!(
        "kraftbed itself, with its relays and clients, stood still for {:?} at {}; repeat the run on a quiet machine",
        rounded(length),
        from.rounded()
    )
}

/// The result of a run whose nodes could not be started.
pub(super) fn not_begun(plan: &Plan, error: &SystemError) -> RealRun {
    let journal = SharedJournal::new(plan);
    journal.lock().give_up(error.to_string());
    result(plan, &mut journal.lock(), Instant::ZERO)
}

/// The parts of a result that the journal has, of a run that has ended at this time.
fn result(plan: &Plan, journal: &mut Journal, at: Instant) -> RealRun {
    let findings = std::mem::take(&mut journal.findings);
    let verdict = match (findings.violation, findings.undecided) {
        (Some(found), _) => Verdict::Violated(found),
        (None, Some(why)) => Verdict::Undecided(why),
        (None, None) => Verdict::Passed,
    };
    if let Verdict::Violated(violation) = &verdict {
        let place = violation.node.map_or(Place::World, |node| Place::Node(node as u32));
        let now = journal.now();
        journal.recorder.record(now, place, || event::of_violation(violation));
    }
    let (availability, mut timeline) = (journal.explained_availability(at), std::mem::take(&mut journal.timeline));
    availability.iter().for_each(|measured| add_measured(&mut timeline.entries, measured));
    let mut recorder = std::mem::take(&mut journal.recorder);
    let states = NodeStates { availability, courses: timeline.courses, ..std::mem::take(&mut recorder.states) };
    let outcome = Outcome {
        scenario: plan.name.clone(),
        seed: plan.seed,
        verdict,
        digest: 0,
        events: recorder.events().len() as u64,
        messages: 0,
        operations: journal.history.ended(),
        virtual_time: at.since(Instant::ZERO),
        doses: BTreeMap::new(),
        exercised: findings.exercised,
        leader_changes: journal.leaders.changes_since(Epoch::ZERO),
        settled_in: None,
        is_stopped: false,
        trace: recorder.into_events(),
    };
    let missed_steps = std::mem::take(&mut journal.missed_steps);
    RealRun { outcome, history: Vec::new(), files: Vec::new(), states, timeline: timeline.entries, missed_steps }
}

/// Adds all files below a folder, with their paths in it.
fn read_folder(folder: &Path, files: &mut Vec<(String, Vec<u8>)>) -> io::Result<()> {
    for file in walk::files_below(folder, Links::Kept, &|_| true).map_err(|unread| unread.error)? {
        let name = file.strip_prefix(folder).expect("invariant: it is below the folder").to_string_lossy().into_owned();
        let bytes = fs::read(&file)?;
        let is_segment = matches!(FileName::parse(&name), Some(FileName::Segment(_)));
        files.push((name, if is_segment { without_reserved_space(bytes.into()) } else { bytes }));
    }
    Ok(())
}

/// A segment without the megabytes of zeros that a node reserves behind its batches.
fn without_reserved_space(segment: Bytes) -> Vec<u8> {
    let length: usize = Batches::of(&segment).map_while(Result::ok).map(|batch| batch.size_bytes()).sum();
    let is_reserved = segment[length..].iter().all(|byte| *byte == 0);
    if is_reserved { segment[..length].to_vec() } else { segment.to_vec() }
}

/// The longest time in which a status reaches the journal, also on a busy machine.
const STATUS_DELAY_MAX: Duration = Duration::from_secs(5);

/// After a longer stall of this process, the faults were not those of the scenario. A shorter one distorts only figures and timing.
const STALL_MAX: Duration = Duration::from_secs(1);

const LEADER_EMERGES: &str = "leader_emerges";
const NODES_CATCH_UP: &str = "nodes_catch_up";
const OPERATIONS_FINISH: &str = "operations_finish";
const VOTER_CHANGES_FINISH: &str = "voter_changes_finish";
