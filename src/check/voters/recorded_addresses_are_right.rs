//! The voter records have addresses at which the voters listen.
//!
//! - A committed voter record has each voter at an address at which it listens or has listened. A lone voter may record any
//!   address, because no peer needs it.
//! - When the faults are over, the last record has the present address of every voter.
//!
//! Source: KIP-853, "UpdateVoter"; KAFKA-20661.

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Interests, Ledger, Violation, of_node};
use crate::ids::{Listener, Offset};
use crate::raft::voters::Voter;

#[derive(Debug, Default)]
pub(crate) struct RecordedAddressesAreRight {
    /// By node: the listener of its last start.
    present: Vec<Option<Listener>>,
    /// The listeners that a record may have for a node.
    allowed: Vec<(usize, Listener)>,
    /// The offset of the last record that was checked.
    checked: Option<Offset>,
    records: u64,
}

impl BuiltIn for RecordedAddressesAreRight {
    const DESCRIPTION: Description = Description {
        name: "recorded_addresses_are_right",
        statement: "A leader records only addresses at which the voters listen, and after the faults their present ones \
                    (KIP-853, KAFKA-20661).",
        needs: &[Evidence::FILES, Evidence::MEMBERS, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::VoterChanges,
        not_for_libraries: Some("the addresses in a library's entries are opaque"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::LISTENS | Interests::COMMITTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::Listens(listener) = seen.observation.what {
            let node = seen.observation.node;
            if of_node(&mut self.present, node).replace(listener.clone()).as_ref() != Some(listener) {
                self.allowed.push((node, listener.clone()));
            }
            return Ok(());
        }
        let Some(record) = seen.ledger.committed_voter_record().filter(|it| Some(it.offset) > self.checked) else {
            return Ok(());
        };
        (self.checked, self.records) = (Some(record.offset), self.records + 1);
        for voter in record.voters.iter() {
            let Some((voter_node, recorded, present)) = self.difference(voter) else { continue };
            if record.voters.len() == 1 {
                self.allowed.push((voter_node, recorded));
            } else if !self.allowed.contains(&(voter_node, recorded.clone())) {
                let (recorded, address) = (recorded.endpoint.to_string(), present.endpoint.to_string());
                let voters_offset = record.offset;
                return self
                    .violated(seen, Kind::WrongAddressRecorded { voter_node, voters_offset, recorded, address });
            }
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        let (Some(_), Some(_), Some(voters)) = (end.settle, end.leader(), ledger.committed_voters()) else {
            return Ok(());
        };
        let Some((node, recorded, present)) = voters.iter().find_map(|voter| self.difference(voter)) else {
            return Ok(());
        };
        let (recorded, address) = (recorded.endpoint.to_string(), present.endpoint.to_string());
        self.violated_in_the_end(end, Some(node), Kind::OldAddressStays { recorded, address })
    }

    fn exercised(&self) -> u64 {
        self.records
    }
}

impl RecordedAddressesAreRight {
    /// The node of a voter with its recorded and its present listener, if these differ.
    fn difference(&self, voter: &Voter) -> Option<(usize, Listener, Listener)> {
        let node = voter.key.id.0 as usize;
        let present = self.present.get(node)?.as_ref()?;
        let recorded = voter.endpoints.iter().find(|recorded| recorded.name == present.name)?;
        (recorded != present).then(|| (node, recorded.clone(), present.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, listener, settled};

    /// All nodes commit a record with the voters at their first addresses, while node 2 has listened at these.
    fn commit(addresses_of_2: &[&str]) -> (Stage, Result<(), Violation>) {
        let mut stage = Stage::dynamic(RecordedAddressesAreRight::default());
        for address in addresses_of_2 {
            stage.see(2, ObservedEvent::Listens(&listener(address))).unwrap();
        }
        (0..3).for_each(|node| stage.writes_voters(node, 3, &[0, 1, 2]).unwrap());
        stage.node(0).high_watermark(4);
        let judged = stage.step(0);
        (stage, judged)
    }

    #[test]
    fn an_address_at_which_the_voter_never_listened() {
        let violation = commit(&["new1"]).1.unwrap_err();
        assert!(violation.message.contains("n2:9092 for node 2 at offset 3, but that node listens at new1:9092"));
    }

    #[test]
    fn a_former_address_is_right_until_the_end() {
        let (mut stage, judged) = commit(&["n2", "new1"]);
        judged.unwrap();
        let violation = stage.finish(settled()).unwrap_err();
        assert_eq!(violation.message, "the voters still have node 2 at n2:9092, but it listens at new1:9092");
    }
}
