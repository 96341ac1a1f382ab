//! The operator of a real run: a thread that changes the voters, with the code of `quorum add-controller` and `remove-controller`.
//!
//! It works on its goals in their order, while all faults go on. No step can cut its connections.

use std::collections::VecDeque;
use std::fs;
use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle, sleep};
use std::time::Duration;

use crate::client::quorum_info::Bootstrap;
use crate::client::voter_changes::ChangeRequest;
use crate::ids::{Endpoint, ReplicaId};
use crate::interpreter::HostId;
use crate::interpreter::orders::Goal;
use crate::node::Properties;
use crate::outcome::missed::MissCause;
use crate::real_quorum::play::journal::SharedJournal;
use crate::server::admin::changes::{self, Admin, key_in};
use crate::server::admin::describe;
use crate::server::client_config::Patience;

/// The thread ends with the value.
#[derive(Debug)]
pub(super) struct Operator {
    desk: Arc<Mutex<Desk>>,
    thread: Option<JoinHandle<()>>,
}

#[derive(Debug, Default)]
struct Desk {
    /// Each with the index of its step. A goal stays until it is reached.
    goals: VecDeque<(usize, Goal)>,
    last_answer: String,
    is_over: bool,
}

struct Worker {
    /// By node: its advertised address, and its properties file.
    nodes: Vec<(Endpoint, PathBuf)>,
    journal: SharedJournal,
}

/// The result of one attempt.
enum Attempt {
    Reached,
    GivenUp(String),
    /// The last answer.
    Again(String),
}

impl Operator {
    /// An operator without goals.
    pub fn start(nodes: Vec<(Endpoint, PathBuf)>, journal: &SharedJournal) -> io::Result<Operator> {
        let (desk, worker) = (Arc::<Mutex<Desk>>::default(), Worker { nodes, journal: journal.clone() });
        let shared = Arc::clone(&desk);
        let thread = thread::Builder::new().name("kraftbed-operator".into()).spawn(move || worker.work(&shared))?;
        Ok(Operator { desk, thread: Some(thread) })
    }

    /// Adds a goal of this step, behind the others.
    pub fn add_goal(&self, step: usize, goal: Goal) {
        lock(&self.desk).goals.push_back((step, goal));
    }

    /// The goal on which the operator works, and its last answer.
    pub fn unreached_goal(&self) -> Option<(Goal, String)> {
        let desk = lock(&self.desk);
        desk.goals.front().map(|(_, goal)| (*goal, desk.last_answer.clone()))
    }
}

impl Drop for Operator {
    fn drop(&mut self) {
        lock(&self.desk).is_over = true;
        let has_panicked = self.thread.take().is_some_and(|thread| thread.join().is_err());
        assert!(!has_panicked || thread::panicking(), "the operator must not panic");
    }
}

impl Worker {
    fn work(&self, desk: &Mutex<Desk>) {
        while !lock(desk).is_over {
            let Some((step, goal)) = lock(desk).goals.front().copied() else {
                sleep(POLL);
                continue;
            };
            match self.attempt(goal).unwrap_or_else(Attempt::Again) {
                Attempt::Reached => _ = self.journal.lock().add_fault(None, goal.remark("could")),
                Attempt::GivenUp(why) => self.journal.lock().add_miss(step, MissCause::StateOfRun, why),
                Attempt::Again(answer) => {
                    lock(desk).last_answer = answer;
                    sleep(POLL);
                    continue;
                }
            }
            lock(desk).goals.pop_front();
        }
    }

    /// Describes the quorum, and sends the change that the goal still needs.
    fn attempt(&self, goal: Goal) -> Result<Attempt, String> {
        let leader = self.journal.lock().leaders.last().ok_or("no node has led")?;
        let servers = vec![self.nodes[leader.index()].0.clone()];
        let admin = Admin { servers, bootstrap: Bootstrap::Servers, patience: ONE_REQUEST };
        let (_, quorum, _) =
            describe(&admin.servers, admin.bootstrap, ONE_REQUEST, |_| {}).map_err(|it| it.to_string())?;
        let listed = |node: HostId| key_in(&quorum, ReplicaId(node.0));
        let request = match goal {
            Goal::Upgrade => Some(ChangeRequest::Upgrade { level: 1, is_dry_run: false }),
            Goal::Remove(node) => match self.objection_to_removal(node) {
                Some(why) => return Ok(Attempt::GivenUp(format!("n{} stays a voter: {why}", node.0))),
                None => listed(node).map(|key| ChangeRequest::Remove { key }),
            },
            Goal::Add(node) | Goal::Admit(node) => {
                let bytes = fs::read(&self.nodes[node.index()].1).map_err(|error| error.to_string())?;
                let (key, listeners) = changes::controller(Properties::parse(&bytes).map_err(|it| it.to_string())?)?;
                match listed(node) {
                    None => Some(ChangeRequest::Add { key, listeners }),
                    // The voters have the node's former disk.
                    Some(dead) if dead.directory.is_some() && dead != key => Some(ChangeRequest::Remove { key: dead }),
                    Some(_) => None,
                }
            }
        };
        if let Some(request) = &request {
            admin.change(request, |_| {}).map_err(|error| error.to_string())?;
        }
        // A leader also describes a change that is not committed.
        let voters = self.journal.lock().seen.voters.clone();
        let is_reached = match goal {
            Goal::Upgrade => true,
            Goal::Remove(node) => !voters.contains(&node),
            Goal::Add(node) | Goal::Admit(node) => request.is_none() && voters.contains(&node),
        };
        Ok(if is_reached { Attempt::Reached } else { Attempt::Again("the change is not committed".to_owned()) })
    }

    /// Without the votes and the records of this node, a correct quorum could lose its leader or its data for good.
    fn objection_to_removal(&self, node: HostId) -> Option<String> {
        let journal = self.journal.lock();
        match journal.wiped_voter() {
            _ if journal.seen.voters == [node] => Some("it is the only one".to_owned()),
            Some(wiped) if wiped != node && journal.seen.voters.contains(&node) => {
                Some(format!("n{} has lost its disk", wiped.0))
            }
            _ => None,
        }
    }
}

fn lock(desk: &Mutex<Desk>) -> MutexGuard<'_, Desk> {
    desk.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The operator repeats its requests itself, so that it can end between two of them.
const ONE_REQUEST: Patience = Patience { answer: Duration::from_secs(2), whole: Duration::ZERO };

const POLL: Duration = Duration::from_millis(20);
