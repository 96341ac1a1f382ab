//! When faults are over, every client finishes its operations.
//!
//! A core with the promise `calm_answers` must also serve the simulator's own requests to a quiet cluster
//! (`sim/drivers/ending/calm_requests.rs`).
//!
//! Source: TLA+ `ValuesEventuallyAcked`.

use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, Detailed, End, Evidence, Ledger};

#[derive(Debug, Default)]
pub struct OperationsFinish {
    judged: u64,
}

impl BuiltIn for OperationsFinish {
    const DESCRIPTION: Description = Description {
        name: "operations_finish",
        statement: "When faults are over, every client finishes its operations (TLA+ ValuesEventuallyAcked).",
        needs: &[Evidence::CLIENTS],
        ..Description::LIVENESS
    };

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Detailed> {
        let Some(settle) = end.settle else { return Ok(()) };
        self.judged += 1;
        if end.unfinished == 0 {
            return Ok(());
        }
        let (unfinished, after) = (end.unfinished, end.at.since(settle.began));
        self.violated_in_the_end(end, None, Kind::OperationsUnfinished { unfinished, after })
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, settled};

    #[test]
    fn clients_that_wait() {
        let mut stage = Stage::of(OperationsFinish::default(), 3);
        stage.finish(settled()).unwrap();
        assert!(
            stage
                .finish(End { unfinished: 2, ..settled() })
                .unwrap_err()
                .message
                .starts_with("2 operations have not ended")
        );
    }
}
