//! The flag `--power-loss`, which `run`, `sweep` and `shrink` share.

use crate::campaign::Named;
use crate::scenario::power_loss::PowerLoss;

/// The argument about the disks.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// The model of a power loss: posix (all that POSIX allows) or ordered (metadata stays in order, close to ext4 and XFS).
    /// [default: that of the scenario, or else posix]
    #[arg(long, value_name = "MODEL", value_parser = PowerLoss::parse)]
    power_loss: Option<PowerLoss>,
}

impl Arguments {
    /// Gives the model of the flag to these scenarios.
    pub fn apply(&self, scenarios: &mut [Named]) {
        if let Some(model) = self.power_loss {
            scenarios.iter_mut().for_each(|named| named.scenario.set_power_loss(model));
        }
    }
}
