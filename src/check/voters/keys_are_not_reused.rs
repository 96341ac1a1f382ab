//! A key that may have forgotten its promises is never used again (R24).
//!
//! If a node loses a quorum-state in which it had led, followed or voted for another node, it takes part in no later epoch with
//! that key. A static voter may, because its votes count by id, and `votes_are_earned_back` judges them. So may a lone voter.
//!
//! Source: KIP-853, "disk failure recovery".

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::Kind;
use crate::check::{BuiltIn, Damage, Description, Evidence, ExercisedBy, Interests, Violation, of_node};
use crate::ids::{Epoch, ReplicaKey};

#[derive(Debug, Default)]
pub(crate) struct KeysAreNotReused {
    /// By node: its key, and the last epoch in which that has promised something.
    promised: Vec<Option<(ReplicaKey, Epoch)>>,
    forgotten: Vec<(ReplicaKey, Epoch)>,
    looks: u64,
}

impl BuiltIn for KeysAreNotReused {
    const DESCRIPTION: Description = Description {
        name: "keys_are_not_reused",
        statement: "A node that has lost its quorum-state takes part in a dynamic quorum only with a new directory id (KIP-853).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("it is a rule of kraftbed's own node; in Kafka the operator chooses the directory id"),
        exercised_by: ExercisedBy::VoterChanges,
        not_for_libraries: Some("a library's members have no directory ids, and never lose their disks"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DOWN | Interests::ELECTION | Interests::QUORUM_STATE | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let promised = of_node(&mut self.promised, node);
        if matches!(seen.observation.what, ObservedEvent::Down { .. }) {
            let is_lost =
                seen.observation.disks.of(node).is_some_and(|it| it.quorum.is_none() && it.damage != Damage::None);
            self.forgotten.extend(promised.take_if(|_| is_lost));
        }
        let Some(state) = mirror.state else { return Ok(()) };
        let election = mirror.election;
        if election.leader.is_some() || election.vote.is_some_and(|vote| vote.id != state.key.id) {
            *promised = Some((state.key, election.epoch));
        }
        if mirror.voters().keys().eq([state.key]) && !state.withholds_vote && mirror.before.is_none() {
            self.forgotten.retain(|(key, _)| *key != state.key);
        }
        if mirror.kraft_version() == 0 && mirror.is_listed() || state.epoch == Epoch::ZERO {
            return Ok(());
        }
        self.looks += 1;
        match self.forgotten.iter().find(|(key, _)| *key == state.key) {
            Some(&(_, lost_epoch)) => self.violated(seen, Kind::KeyReused { epoch: state.epoch, lost_epoch }),
            None => Ok(()),
        }
    }

    fn exercised(&self) -> u64 {
        self.looks
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::DirectoryId;

    #[test]
    fn an_emptied_voter_needs_a_new_directory_id() {
        let mut stage = Stage::dynamic(KeysAreNotReused::default());
        for node in [1, 2] {
            stage.node(node).persist(2, Some(0), None);
            stage.step(node).unwrap();
            stage.node(node).wipe();
            stage.down(node).unwrap();
        }
        stage.node(1).key.directory = Some(DirectoryId([9; 16]));
        assert_eq!(stage.start(1), Ok(()));
        assert_eq!(stage.start(2).unwrap_err().property, "keys_are_not_reused");
    }
}
