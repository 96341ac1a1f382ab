//! The released steps of a plan.
//!
//! They have no place for the actions about voters, for moments between file operations, and for conditions on the log
//! start or the voters. Commit 0941569 packed these into names that no scenario can bind, and the conversions here give
//! programs the same values:
//!
//! | live | released |
//! |---|---|
//! | `AddVoter`, `RemoveVoter`, `UpgradeQuorum` | a `Restart` of a list that begins with the name `voters: …` |
//! | `Move`, `Advertise`, `ConnectOnly` | the same |
//! | `Reformat` | a `Wipe` of such a list |
//! | `Moment::File` | a `Timed` around a `OneOf`, whose second part names the moment |
//! | `log_start_over`, `log_start_ahead_of`, `voters`, `acknowledged` | a list in `high_watermark_ahead_of` |

use std::time::Duration;

use crate::compat::plan::impairment::Impairment;
use crate::scenario::keys::{ADVERTISED, FORMATS, word_for};
use crate::scenario::script::moment::{FileMoment, OPERATIONS, SIDES};
use crate::scenario::script::{self as live, LeaderIs, Target, WatermarkScope};
use crate::time::Instant;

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
    /// The required leader.
    pub leader: Option<LeaderIs>,
    /// The time since the previous step.
    pub elapsed: Option<Duration>,
    /// The nodes whose high watermark counts.
    pub on: WatermarkScope,
    /// `until` only: the latest time for it to come true.
    pub at_most: Option<Duration>,
}

/// Something to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Power loss.
    Crash(Target),
    /// Kill the process. Its files keep everything that it wrote.
    Kill(Target),
    /// A graceful stop within this time.
    Shutdown { target: Target, within: Duration },
    /// Pause the process until `restart`, or for this long.
    Pause { target: Target, lasting: Option<Duration> },
    /// Start nodes that are down, and continue paused ones.
    Restart(Target),
    /// Kill, and replace the disk by an empty one.
    Wipe(Target),
    /// Power loss, and synced bytes below the recovery point are damaged or gone.
    Rot(Target),
    /// Ask the leader among these to resign.
    Resign(Target),
    /// Cut one node off.
    Isolate(Target),
    /// Cut the links between groups; nodes not named keep theirs.
    Partition(Vec<Target>),
    /// Cut these pairs in both directions.
    Cut(Vec<(Target, Target)>),
    /// Cut these pairs in the direction given.
    CutOneWay(Vec<(Target, Target)>),
    /// A fault that lasts, on each of these nodes.
    Impair { impairment: Impairment, nodes: Target },
    /// A fault that lasts, on the links of these pairs in both directions.
    ImpairLinks { impairment: Impairment, links: Vec<(Target, Target)> },
    /// Heal all links, and end all impairments.
    Heal,
    /// Heal all links of these nodes, and end the impairments of the nodes and of their links.
    HealNodes(Target),
    /// One of these, drawn.
    OneOf(Vec<Action>),
    /// A crash, a kill or a cut with further conditions.
    Timed {
        action: Box<Action>,
        /// The moment for which a crash or a kill waits.
        during: Option<Moment>,
        /// The time after which the nodes start again, or the links heal.
        lasting: Option<Duration>,
    },
}

/// A moment in the work of a node, at which it can be most harmful to end its process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The next sync.
    Sync,
    /// The first repair of a recovery. The node then starts again by itself.
    Recovery,
}

/// An action, and the time at which it was carried out. Its targets are ids.
pub type EnactedAction = (Instant, Action);

impl From<live::Step> for Step {
    fn from(live::Step { trigger: live::Trigger { after, at, when }, bind, actions, .. }: live::Step) -> Step {
        Step { trigger: Trigger { after, at, when: when.map(Into::into) }, bind, actions: all(actions) }
    }
}

impl From<Step> for live::Step {
    fn from(Step { trigger: Trigger { after, at, when }, bind, actions }: Step) -> live::Step {
        let trigger = live::Trigger { after, at, when: when.map(Into::into) };
        live::Step { trigger, bind, actions: all(actions), leader_of: None }
    }
}

impl From<live::Condition> for Condition {
    fn from(it: live::Condition) -> Condition {
        let high_watermark_ahead_of = match it.is_about_log_start() || it.voters.or(it.acknowledged).is_some() {
            false => it.high_watermark_ahead_of,
            true => {
                let numbers = [it.log_start_over, it.voters].map(text).join(" ");
                let acknowledged = it.acknowledged.map_or(String::new(), |writes| format!(" {writes}"));
                let name = Target::Name(format!("{CONDITION_MARK}{numbers}{acknowledged}"));
                let list = |target: Option<Target>| Target::List(target.into_iter().collect());
                Some(Target::List(vec![name, list(it.high_watermark_ahead_of), list(it.log_start_ahead_of)]))
            }
        };
        Condition {
            high_watermark_over: it.high_watermark_over,
            high_watermark_gains: it.high_watermark_gains,
            high_watermark_times: it.high_watermark_times,
            high_watermark_ahead_of,
            leader: it.leader,
            elapsed: it.elapsed,
            on: it.on,
            at_most: it.at_most,
        }
    }
}

impl From<Condition> for live::Condition {
    fn from(it: Condition) -> live::Condition {
        let plain = live::Condition {
            high_watermark_over: it.high_watermark_over,
            high_watermark_gains: it.high_watermark_gains,
            high_watermark_times: it.high_watermark_times,
            leader: it.leader,
            elapsed: it.elapsed,
            on: it.on,
            at_most: it.at_most,
            ..live::Condition::default()
        };
        if let Some(Target::List(parts)) = &it.high_watermark_ahead_of
            && let [Target::Name(name), Target::List(high_watermark), Target::List(log_start)] = parts.as_slice()
            && let Some(numbers) = name.strip_prefix(CONDITION_MARK)
            && let [over, voters, ref acknowledged @ ..] = Vec::from_iter(numbers.split(' '))[..]
        {
            return live::Condition {
                high_watermark_ahead_of: high_watermark.first().cloned(),
                log_start_over: over.parse().ok(),
                log_start_ahead_of: log_start.first().cloned(),
                voters: voters.parse().ok(),
                acknowledged: acknowledged.first().and_then(|writes| writes.parse().ok()),
                ..plain
            };
        }
        live::Condition { high_watermark_ahead_of: it.high_watermark_ahead_of, ..plain }
    }
}

impl From<live::Action> for Action {
    fn from(action: live::Action) -> Action {
        use live::Action as Live;
        let packed = |word: &str, refused: Option<i16>, nodes: Target, controllers: Option<Target>| {
            let name = Target::Name(format!("{ACTION_MARK}{word} {}", text(refused)));
            Target::List([name, nodes].into_iter().chain(controllers).collect())
        };
        match action {
            Live::AddVoter { nodes, refused } => Action::Restart(packed("add_voter", refused, nodes, None)),
            Live::RemoveVoter { nodes, refused } => Action::Restart(packed("remove_voter", refused, nodes, None)),
            Live::UpgradeQuorum { refused } => Action::Restart(packed("upgrade", refused, Target::All, None)),
            Live::Move { nodes, to } => Action::Restart(packed("move", None, nodes, to)),
            Live::ConnectOnly(groups) => Action::Restart(packed("connect_only", None, Target::List(groups), None)),
            Live::Advertise { nodes, address } => {
                Action::Restart(packed(word_for(ADVERTISED, &address), None, nodes, None))
            }
            Live::Reformat { nodes, format, controllers } => {
                Action::Wipe(packed(word_for(FORMATS, &format), None, nodes, controllers))
            }
            Live::Timed { action, during, lasting } => {
                let (action, during) = match during {
                    None => (Action::from(*action), None),
                    Some(live::Moment::Sync) => (Action::from(*action), Some(Moment::Sync)),
                    Some(live::Moment::Recovery) => (Action::from(*action), Some(Moment::Recovery)),
                    Some(live::Moment::File(FileMoment { side, operation, file, nth, at_most })) => {
                        let at_most = at_most.map_or(String::new(), |at_most| format!("/{}", at_most.as_nanos()));
                        let name = format!("{} {} {nth}{at_most} {file}", word_for(SIDES, &side), operation.name());
                        (Action::OneOf(vec![(*action).into(), Action::Restart(Target::Name(name))]), Some(Moment::Sync))
                    }
                };
                Action::Timed { action: Box::new(action), during, lasting }
            }
            Live::Crash(nodes) => Action::Crash(nodes),
            Live::Kill(nodes) => Action::Kill(nodes),
            Live::Restart(nodes) => Action::Restart(nodes),
            Live::Wipe(nodes) => Action::Wipe(nodes),
            Live::Rot(nodes) => Action::Rot(nodes),
            Live::Resign(nodes) => Action::Resign(nodes),
            Live::Isolate(nodes) => Action::Isolate(nodes),
            Live::HealNodes(nodes) => Action::HealNodes(nodes),
            Live::HealLinks(pairs) => Action::HealNodes(Target::List(
                pairs.into_iter().map(|(one, other)| Target::List(vec![one, other])).collect(),
            )),
            Live::Shutdown { target, within } => Action::Shutdown { target, within },
            Live::Pause { target, lasting } => Action::Pause { target, lasting },
            Live::Partition(groups) => Action::Partition(groups),
            Live::Cut(pairs) => Action::Cut(pairs),
            Live::CutOneWay(pairs) => Action::CutOneWay(pairs),
            Live::Impair { impairment, nodes } => Action::Impair { impairment: Impairment::of(impairment), nodes },
            Live::ImpairLinks { impairment, links } => {
                Action::ImpairLinks { impairment: Impairment::of(impairment), links }
            }
            Live::Heal => Action::Heal,
            Live::OneOf(actions) => Action::OneOf(all(actions)),
        }
    }
}

/// The pairs of a `heal` of links, which the released action has as a list of lists of two.
fn pairs_in(target: &Target) -> Option<Vec<(Target, Target)>> {
    let Target::List(entries) = target else { return None };
    let pair = |entry: &Target| match entry {
        Target::List(ends) if ends.len() == 2 => Some((ends[0].clone(), ends[1].clone())),
        _ => None,
    };
    entries.iter().map(pair).collect()
}

impl From<Action> for live::Action {
    fn from(action: Action) -> live::Action {
        use live::Action as Live;
        if let Some(about_voters) = unpack_action(&action) {
            return about_voters;
        }
        match action {
            Action::Timed { action, during, lasting } => {
                let (action, during) = match (unpack_moment(&action), during) {
                    (Some((action, moment)), _) => (action.clone(), Some(live::Moment::File(moment))),
                    (None, Some(Moment::Sync)) => (*action, Some(live::Moment::Sync)),
                    (None, Some(Moment::Recovery)) => (*action, Some(live::Moment::Recovery)),
                    (None, None) => (*action, None),
                };
                Live::Timed { action: Box::new(action.into()), during, lasting }
            }
            Action::Crash(nodes) => Live::Crash(nodes),
            Action::Kill(nodes) => Live::Kill(nodes),
            Action::Restart(nodes) => Live::Restart(nodes),
            Action::Wipe(nodes) => Live::Wipe(nodes),
            Action::Rot(nodes) => Live::Rot(nodes),
            Action::Resign(nodes) => Live::Resign(nodes),
            Action::Isolate(nodes) => Live::Isolate(nodes),
            Action::HealNodes(nodes) => pairs_in(&nodes).map_or(Live::HealNodes(nodes), Live::HealLinks),
            Action::Shutdown { target, within } => Live::Shutdown { target, within },
            Action::Pause { target, lasting } => Live::Pause { target, lasting },
            Action::Partition(groups) => Live::Partition(groups),
            Action::Cut(pairs) => Live::Cut(pairs),
            Action::CutOneWay(pairs) => Live::CutOneWay(pairs),
            Action::Impair { impairment, nodes } => Live::Impair { impairment: impairment.live(), nodes },
            Action::ImpairLinks { impairment, links } => Live::ImpairLinks { impairment: impairment.live(), links },
            Action::Heal => Live::Heal,
            Action::OneOf(actions) => Live::OneOf(all(actions)),
        }
    }
}

fn unpack_action(action: &Action) -> Option<live::Action> {
    let (Action::Restart(Target::List(parts)) | Action::Wipe(Target::List(parts))) = action else { return None };
    let [Target::Name(name), nodes, rest @ ..] = parts.as_slice() else { return None };
    let (word, code) = name.strip_prefix(ACTION_MARK)?.split_once(' ')?;
    let (nodes, refused) = (nodes.clone(), code.parse().ok());
    Some(match word {
        "add_voter" => live::Action::AddVoter { nodes, refused },
        "remove_voter" => live::Action::RemoveVoter { nodes, refused },
        "upgrade" => live::Action::UpgradeQuorum { refused },
        "connect_only" => {
            live::Action::ConnectOnly(if let Target::List(groups) = nodes { groups } else { return None })
        }
        "move" => live::Action::Move { nodes, to: rest.first().cloned() },
        _ if matches!(action, Action::Restart(_)) => {
            live::Action::Advertise { nodes, address: value_of(ADVERTISED, word)? }
        }
        _ => live::Action::Reformat { nodes, format: value_of(FORMATS, word)?, controllers: rest.first().cloned() },
    })
}

/// The kill or the crash within a `Timed`, and the file operation for which it waits.
fn unpack_moment(timed: &Action) -> Option<(&Action, FileMoment)> {
    let Action::OneOf(parts) = timed else { return None };
    let [action, Action::Restart(Target::Name(text))] = parts.as_slice() else { return None };
    let [side, operation, nth, file] = text.splitn(4, ' ').collect::<Vec<_>>()[..] else { return None };
    let (side, operation) = (value_of(SIDES, side)?, value_of(OPERATIONS, operation)?);
    let (nth, at_most) = match nth.split_once('/') {
        Some((nth, nanos)) => (nth, Some(std::time::Duration::from_nanos(nanos.parse().ok()?))),
        None => (nth, None),
    };
    Some((action, FileMoment { side, operation, file: file.to_owned(), nth: nth.parse().ok()?, at_most }))
}

/// Converts every value.
pub(super) fn all<T: Into<U>, U>(values: Vec<T>) -> Vec<U> {
    values.into_iter().map(Into::into).collect()
}

fn value_of<T: Copy>(table: &[(&str, T)], word: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == word).map(|(_, value)| *value)
}

fn text(number: Option<impl ToString>) -> String {
    number.map_or(String::new(), |number| number.to_string())
}

const ACTION_MARK: &str = "voters: ";
const CONDITION_MARK: &str = "log start ";
