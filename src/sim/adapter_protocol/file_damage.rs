//! The kinds of damage to its files that a whole server claims to notice.

use crate::sim::adapter_protocol::Cores;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::disk::tree::damage::FileDamage;

impl Cores {
    /// The kinds of damage that all cores claim to notice.
    pub(super) fn detected_damage(&self) -> Vec<FileDamage> {
        let claimed = KINDS.into_iter().filter(|(feature, _)| self.without(*feature).is_none());
        claimed.filter(|_| self.evidence().is_of_server()).map(|(_, kind)| kind).collect()
    }
}

pub(crate) const KINDS: [(Feature, FileDamage); 2] =
    [(Feature::DetectsChangedBytes, FileDamage::ChangedByte), (Feature::DetectsLostTails, FileDamage::LostTail)];
