//! The phases of a run: start, faults, healing, outage, settling, examination, drill, last examination, end.
//!
//! [`World::begin`] is the start. `advance_phase` has all later phases, in their order. Nodes, clients and faults act in
//! their own events, between two of its calls.

use std::time::Duration;

use crate::sim::drivers::ending::settle::Calm;
use crate::sim::world::{ScheduledEvent, World};
use crate::time::Instant;

impl World<'_> {
    /// Starts all nodes and clients, the script and the nemesis.
    pub fn begin(&mut self) {
        for host in self.roster.nodes() {
            self.start(host);
        }
        for client in 0..self.clients.len() as u32 {
            self.queue.push(Instant::ZERO, ScheduledEvent::ClientTimer { client });
        }
        self.queue.push(Instant::ZERO, ScheduledEvent::Script);
        self.begin_nemesis();
        self.queue.push(self.now + PHASE_POLL, ScheduledEvent::Phase);
    }

    /// Begins the next phase if the current one is over, and schedules the next check.
    pub(crate) fn advance_phase(&mut self) {
        self.offer_first_entry();
        self.give_up_late_calls();
        if !self.ending.settle.has_begun() {
            // Faults: the nemesis and the script act while the clients work.
            self.show_reach();
            if self.faults_are_over() {
                // Healing.
                self.heal_cluster();
            }
        } else if self.servers.is_some() {
            // Audit: whole servers have this in place of all later phases.
            self.advance_audit();
        } else if self.ending.outage.is_some() {
            // Outage: one fault stays, and the other nodes must go on.
            self.follow_outage();
        } else if !self.drill_lasts() && !self.waits_for_calm_answers() {
            // Settling, after the faults and again after the drill: all nodes must get one leader and one log.
            if self.stays_quiet() {
                match self.ending.settle.calm(self.now, self.ending.examiner.as_ref()) {
                    // Examination: the examiner checks the answers of the quiet cluster.
                    Calm::NotBegun => self.begin_calm(),
                    Calm::Lasts => {}
                    Calm::Over => match self.hosts.leader().filter(|_| !self.ending.drills.have_begun()) {
                        // Drill: one fault or request with a known correct reaction.
                        Some(leader) => {
                            self.ending.settle.forget_quiet();
                            self.begin_drill(leader);
                        }
                        // Last examination: the leader must still know what happened before the drill.
                        None if self.begin_last_examination() => {}
                        // End: `World::finish` judges the final state.
                        None => self.end_run(),
                    },
                    Calm::Skipped if self.has_unsynced_voter() => {}
                    Calm::Skipped => self.end_run(),
                }
            }
            // A cluster that makes no progress ends early.
            self.ending.settle.follow_copies(&self.hosts, self.now);
            self.ending.settle.end_if_overdue(self.now, &self.ending.drills, &self.clients);
        }
        if !self.ending.settle.is_over() {
            self.queue.push(self.now + PHASE_POLL, ScheduledEvent::Phase);
        }
    }
}

/// The time between two checks whether a phase is over.
const PHASE_POLL: Duration = Duration::from_millis(20);
