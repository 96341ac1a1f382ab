//! The fault `damage`: a node is killed, and a record that it synced a second before loses a bit.
//!
//! The node must not take that for an unfinished write. It must recover from the others without a vote, or refuse to start if
//! it is the only voter.

use std::fs;
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::ids::Offset;
use crate::log::FileName;
use crate::real_quorum::members::{Signal, system};
use crate::real_quorum::torture::RoundError;
use crate::real_quorum::torture::disks::{self, Place};
use crate::real_quorum::torture::round::{POLL, STOP_WITHIN, Torture};

impl Torture {
    /// Damages the log of a node, and waits until the node has all records again. Returns the result of `ack`.
    pub(super) fn damage(
        &mut self,
        victim: u16,
        ack: impl Fn() -> Result<Duration, RoundError>,
    ) -> Result<Duration, RoundError> {
        let (directory, epoch) = (self.members.plan().log_directory(victim), self.epoch()?);
        let others = Vec::from_iter(self.members.plan().ids().filter(|&node| node != victim));
        // Without the others, no record is committed and cleaned away, and a marker of the loss stays.
        others.iter().for_each(|&node| self.members.signal(node, Signal::STOP));
        let end = disks::end(&directory, Offset::ZERO)?;
        sleep(PROMISED_AFTER);
        self.members.kill(victim);
        let is_damaged = match disks::last_uncovered_batch_below(&directory, end)? {
            Some(place) => self.start_damaged(victim, &place).map(|()| true),
            // A snapshot has these records, so their damage would lose nothing.
            None => self.members.launch(victim).map(|_| false).map_err(RoundError::from),
        };
        others.iter().for_each(|&node| self.members.signal(node, Signal::CONT));
        if is_damaged? && !others.is_empty() {
            self.await_return(epoch)?;
        }
        ack()
    }

    /// Flips a bit, and starts the node. The only voter gets the bit back when it has refused to start.
    fn start_damaged(&mut self, victim: u16, place: &Place) -> Result<(), RoundError> {
        let marker = self.members.plan().log_directory(victim).join(FileName::Recovering.to_string());
        let content = || fs::read(&place.file).map_err(|source| system(place.file.display().to_string(), source));
        let wrong = |what: &str| RoundError::Wrong {
            place: format!("node {victim}"),
            what: format!("byte {} of {} is damaged, and the node {what}", place.at, place.file.display()),
        };
        place.flip()?;
        let damaged = (self.options.nodes == 1).then(content).transpose()?;
        self.members.launch(victim)?;
        if let Some(damaged) = damaged {
            let has_refused = self.members.await_end(victim, STOP_WITHIN).is_some_and(|status| !status.success());
            if !has_refused || content()? != damaged {
                return Err(wrong("has not refused to start, or has changed the file"));
            }
            place.flip()?;
            return self.members.launch(victim).map(drop).map_err(RoundError::from);
        }
        let deadline = Instant::now() + STOP_WITHIN;
        while !marker.exists() {
            if let Some(died) = self.dead_node() {
                return Err(died);
            }
            if Instant::now() > deadline {
                return Err(wrong("has not noted a loss of synced records"));
            }
            self.members.pause(POLL)?;
        }
        Ok(())
    }
}

const PROMISED_AFTER: Duration = Duration::from_secs(1);
