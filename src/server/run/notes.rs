//! The notes of a node about its voters, its log and its right to vote: the server logs them, and stops after some.

use crate::raft::note::Note;
use crate::raft::{Conflict, VoterNote};
use crate::server::console::Level;
use crate::server::data::marks::Mark;
use crate::server::run::{Server, ServerPhase, endpoints};

impl Server {
    pub(super) fn on_voter_note(&mut self, note: &VoterNote) {
        let replica = self.node.replica();
        if let Err(why) = self.voters.log(note, replica, &self.process.console) {
            (self.failure, self.life) = (Some(why), ServerPhase::Stopped);
        }
        if replica.kraft_version() > 0 {
            self.process.network.look_up_all_names();
            endpoints(replica.voters())
                .for_each(|endpoint| self.process.network.trust(endpoint, self.process.clock.monotonic()));
        }
    }

    pub(super) fn on_conflict(&mut self, conflict: Conflict) {
        let mut what = conflict.to_string();
        if matches!(conflict, Conflict::OtherLog { is_only_leader: true, .. } | Conflict::LeaderLacksCommitted { .. }) {
            what += &self.process.standing.way_to_give_log_up();
            if let Err(error) = self.marks.set(Mark::Conflict) {
                self.process.console.log(
                    Level::Warn,
                    "RaftManager",
                    format_args!("Cannot record the conflict: {error}"),
                );
            }
        }
        match conflict {
            Conflict::OtherLog { .. } => {
                self.process.network.hits().add("other log", self.process.clock.monotonic(), what)
            }
            // The replica closes its log, and then stops.
            Conflict::SecondQuorum { .. } | Conflict::LeaderLacksCommitted { .. } => self.failure = Some(what),
        }
    }

    pub(super) fn on_note(&mut self, note: Note) {
        self.marks.on_note(&note, &self.node);
        match self.process.standing.log(note, &self.node, &self.process.console) {
            // The same message may come again every 20 ms, for ever.
            Some(Note::Contradiction { what }) => {
                let what = format_args!(
                    "dropped a message that contradicts what is known: {what}. If this lasts, two processes run with one node.id"
                );
                self.process.network.hits().add("contradictions", self.process.clock.monotonic(), what);
            }
            Some(note) => self.process.console.note(&note),
            None => {}
        }
    }
}
