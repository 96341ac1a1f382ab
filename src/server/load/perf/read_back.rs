//! The end of a performance test: reads the log, to measure reading and to compare the log with the acknowledgements.

use std::io;

use crate::client::producer::Acks;
use crate::client::values;
use crate::history::ClientId;
use crate::ids::Offset;
use crate::server::load::ledger::Report;
use crate::server::load::perf::{FollowUp, PATIENCE, Test};
use crate::server::load::reading::{Consumed, Fetched, ReadError};

impl Test<'_> {
    pub(super) fn read_back(&mut self, from: Offset) -> Result<(Option<Report>, Option<Consumed>), ReadError> {
        self.await_unacknowledged()?;
        let FollowUp { verify, consume, .. } = self.plan.after;
        let mut reader = self.reader()?;
        if self.plan.settings.acks != Acks::All {
            reader.await_commits(self.acked_end.max(from + self.whole.records()))?;
        }
        let auditor = ClientId(self.plan.clients);
        let end = match &mut self.history {
            Some(history) => reader.recorded_end(history, auditor)?,
            None => reader.end()?,
        };
        let consumed = match consume {
            true => Some(reader.read(from, end, |_| {})?),
            false => None,
        };
        if !verify && self.history.is_none() {
            return Ok((None, consumed));
        }
        let (mut ledger, mut serial) = (std::mem::take(&mut self.ledger), 0);
        reader.read(from, end, |fetched: &Fetched<'_>| {
            for batch in fetched.batches.iter().filter(|batch| !batch.is_control() && batch.base_offset() >= from) {
                ledger.find(batch);
            }
            if let Some(history) = &mut self.history {
                serial += 1;
                fetched.record(history, auditor, serial, values::read(fetched.from, fetched.batches));
            }
        })?;
        Ok((verify.then(|| ledger.close()), consumed))
    }

    /// With `acks=0`, no answer says when the leader has the last records. So it gets a second.
    fn await_unacknowledged(&mut self) -> io::Result<()> {
        let until = self.drive.now() + PATIENCE;
        while self.plan.settings.acks == Acks::None && self.drive.now() < until {
            let rest = self.drive.clock().until(until);
            self.drive.turn(rest)?;
        }
        Ok(())
    }
}
