//! The steps of a plan: when each is due, the nodes that it names, and its actions.
//!
//! `steps` reads them from a scenario, `write` writes them back, and `interpreter` interprets them.

mod action;
pub(crate) mod impairment;
pub(crate) mod moment;

use std::time::Duration;

pub(crate) use action::{Action, Advertised, Format};
pub(crate) use moment::Moment;

/// One step: wait for the trigger, then do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The conditions for the step. They compare with the values after the previous step.
    pub trigger: Trigger,
    /// Names for nodes, bound in this order before the actions. Within one list, `any` draws no node that already has a
    /// name.
    pub bind: Vec<(String, Target)>,
    /// The actions, in order.
    pub actions: Vec<Action>,
    /// The partition of a whole server whose leader this step means by `leader`. Without one, it is the cluster's.
    pub leader_of: Option<String>,
}

/// The conditions of a step. All must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trigger {
    /// The time since the previous step.
    pub after: Option<Duration>,
    /// The time since the start of the run.
    pub at: Option<Duration>,
    /// A condition on the cluster.
    pub when: Option<Condition>,
}

/// A condition on the cluster. All its parts must hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// The high watermark is larger than this.
    pub high_watermark_over: Option<u64>,
    /// It is larger by this than the largest one after the previous step.
    pub high_watermark_gains: Option<u64>,
    /// It is this many times the largest log end after the previous step.
    pub high_watermark_times: Option<u64>,
    /// It is larger than any high watermark of the target.
    pub high_watermark_ahead_of: Option<Target>,
    /// The log start is larger than this.
    pub log_start_over: Option<u64>,
    /// The log start is larger than the log end of each of these nodes.
    pub log_start_ahead_of: Option<Target>,
    /// So many writes were acknowledged since the previous step.
    pub acknowledged: Option<u64>,
    /// The committed set has so many voters.
    pub voters: Option<u64>,
    /// The required leader.
    pub leader: Option<LeaderIs>,
    /// The time since the previous step.
    pub elapsed: Option<Duration>,
    /// The nodes whose high watermark or log start counts.
    pub on: WatermarkScope,
    /// `until` only: the latest time for it to come true.
    pub at_most: Option<Duration>,
}

impl Condition {
    /// Whether it waits for a high watermark or a log start.
    pub fn is_about_offsets(&self) -> bool {
        self.high_watermark_over.is_some()
            || self.high_watermark_gains.is_some()
            || self.high_watermark_times.is_some()
            || self.high_watermark_ahead_of.is_some()
            || self.is_about_log_start()
    }

    /// Whether it waits until a log is cleaned.
    pub fn is_about_log_start(&self) -> bool {
        self.log_start_over.is_some() || self.log_start_ahead_of.is_some()
    }
}

/// The nodes whose high watermark a condition means.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum WatermarkScope {
    /// One is enough.
    #[default]
    Any,
    /// Every node that is up.
    All,
    /// A majority of the voters.
    Majority,
    /// These.
    Target(Target),
}

/// A condition on the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderIs {
    /// All nodes that are up and not paused name the same one.
    Agreed,
    /// One of these leads the highest epoch.
    One(Target),
    /// None of these does.
    Not(Target),
}

/// A description of nodes, which is resolved when the step begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// The leader of the highest epoch.
    Leader,
    Voters,
    /// All voters but the leader; no node while none leads.
    Followers,
    Observers,
    All,
    /// Those not named so far in this action.
    Rest,
    /// The lowest ids that make a majority of the voters.
    Majority,
    Id(u32),
    /// A name bound by `let`, a role or a region.
    Name(String),
    /// Several.
    List(Vec<Target>),
    /// One of these, drawn.
    Any(Box<Target>),
    /// The regions in which these nodes are.
    RegionOf(Box<Target>),
    /// Not nodes, but the clients with these numbers; all clients if there are none. Only links can be cut between
    /// them and nodes.
    Clients(Vec<u32>),
}
