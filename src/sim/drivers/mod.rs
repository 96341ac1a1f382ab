//! The drivers: they decide what happens to a cluster, and when a run is over.
//!
//! Each driver has its own state. It reads the [`Cluster`](crate::sim::cluster::Cluster), and changes it only through its methods:
//! it sets timers, sends requests, and has faults injected. [`Drivers`] passes each timer and each hook to its driver.
//!
//! | part | job |
//! |---|---|
//! | `drivers` | all drivers of a run, their timers, and the hooks |
//! | `phases` | the start of a run, and the order of its phases |
//! | `faults` | lets the nemesis and the script choose, and has the cluster inject their faults |
//! | [`nemesis`] | faults at random times |
//! | [`script`] | the steps of a scenario |
//! | `planned_crashes` | the crashes of both that wait for a sync, or for a moment between two file operations |
//! | `budget` | the losses of disks and the changes of voters that a quorum survives |
//! | [`workload`] | the clients |
//! | `operator` | the client that changes the voters |
//! | `spot_checks`, `aimed_reads` | requests to single nodes under faults, whose answers are known |
//! | `reach` | shows the judge the faults in force, for tight bounds |
//! | [`ending`] | the phases after the faults: healing, settling, examination, drill |

mod aimed_reads;
mod budget;
mod drivers;
pub(crate) mod ending;
mod faults;
pub(crate) mod nemesis;
mod operator;
mod phases;
mod planned_crashes;
mod reach;
pub(crate) mod script;
mod spot_checks;
pub(crate) mod workload;

pub(crate) use drivers::Drivers;
