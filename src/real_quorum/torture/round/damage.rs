//! The faults `damage` and `damage_all`: nodes are killed, and records that they synced a second before lose a bit.
//!
//! A node must not take that for an unfinished write. It must fetch the batch from another node, or wait for an operator if it is the
//! only voter. After the round, the logs of all nodes are compared byte by byte.

use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::ids::Offset;
use crate::real_quorum::members::{Signal, system};
use crate::real_quorum::torture::RoundError;
use crate::real_quorum::torture::disks::{self, Place};
use crate::real_quorum::torture::round::{POLL, STOP_WITHIN, Torture};
use crate::server::process::STANDS_STILL;

impl Torture {
    /// Damages the log of a node, and waits until the node has all records again. Returns the result of `ack`.
    pub(super) fn damage(
        &mut self,
        victim: u16,
        ack: impl Fn() -> Result<Duration, RoundError>,
    ) -> Result<Duration, RoundError> {
        let directory = self.members.plan().log_directory(victim);
        let others = Vec::from_iter(self.members.plan().ids().filter(|&node| node != victim));
        // Without the others, no record is committed and cleaned away.
        others.iter().for_each(|&node| self.members.signal(node, Signal::STOP));
        let end = disks::end(&directory, Offset::ZERO)?;
        sleep(PROMISED_AFTER);
        self.members.kill(victim);
        let started = match disks::last_uncovered_batch_below(&directory, end)? {
            Some(place) if others.is_empty() => self.damage_only_voter(victim, &place),
            Some(place) => self.start_damaged(victim, &place),
            // A snapshot has these records, so their damage would lose nothing.
            None => self.members.launch(victim).map(drop).map_err(RoundError::from),
        };
        others.iter().for_each(|&node| self.members.signal(node, Signal::CONT));
        started?;
        self.await_quiet()?;
        ack()
    }

    /// Damages another batch on each node, so that no node has a whole log, and waits until all have healed.
    pub(super) fn damage_all(&mut self) -> Result<(), RoundError> {
        let nodes = Vec::from_iter(self.members.plan().ids());
        let ends = nodes.iter().map(|&node| disks::end(&self.members.plan().log_directory(node), Offset::ZERO));
        let mut end = ends.collect::<Result<Vec<_>, _>>()?.into_iter().min().unwrap_or_default();
        sleep(PROMISED_AFTER);
        nodes.iter().for_each(|&node| self.members.signal(node, Signal::STOP));
        nodes.iter().for_each(|&node| self.members.kill(node));
        for node in nodes {
            match disks::last_uncovered_batch_below(&self.members.plan().log_directory(node), end)? {
                Some(place) => {
                    self.start_damaged(node, &place)?;
                    end = place.batch;
                }
                None => drop(self.members.launch(node)?),
            }
        }
        self.await_quiet().map(drop)
    }

    /// The only voter must leave the file as it is. It then gets the bit back.
    fn damage_only_voter(&mut self, victim: u16, place: &Place) -> Result<(), RoundError> {
        let content = || fs::read(&place.file).map_err(|source| system(place.file.display().to_string(), source));
        let intact = content()?;
        self.start_damaged(victim, place)?;
        self.members.kill(victim);
        place.flip()?;
        if content()? != intact {
            return Err(wrong(victim, place, "has changed the file"));
        }
        self.members.launch(victim).map(drop).map_err(RoundError::from)
    }

    /// Flips a bit, starts the node, and waits until it has noticed the damage.
    fn start_damaged(&mut self, victim: u16, place: &Place) -> Result<(), RoundError> {
        let log = self.members.plan().said_file(victim);
        let reports = || fs::read_to_string(&log).unwrap_or_default().matches(STANDS_STILL).count();
        let (before, deadline) = (reports(), Instant::now() + STOP_WITHIN);
        place.flip()?;
        self.members.launch(victim)?;
        while reports() == before {
            if self.options.nodes == 1 && self.members.await_end(victim, POLL).is_some_and(|status| !status.success()) {
                break;
            }
            if Instant::now() > deadline {
                return Err(wrong(victim, place, "has not noticed that"));
            }
            self.members.pause(POLL)?;
        }
        Ok(())
    }
}

fn wrong(victim: u16, place: &Place, what: &str) -> RoundError {
    RoundError::Wrong {
        place: format!("node {victim}"),
        what: format!("byte {} of {} is damaged, and the node {what}", place.at, place.file.display()),
    }
}

const PROMISED_AFTER: Duration = Duration::from_secs(1);
