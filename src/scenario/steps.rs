//! The script: steps, conditions, targets and actions.
//!
//! Nothing here is chosen by the seed except numbers, durations and the actions that have odds: which node `any`
//! means, and which alternative `one_of` takes, depends on the state of the run and is decided when the step fires.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::scenario::draw::Draws;
use crate::scenario::error::{ScenarioError, either, nearest};
use crate::scenario::json::{Shape, Value};
use crate::scenario::names::check_name;
use crate::scenario::reader::{self, Node, Object, Reader};
use crate::scenario::regions::Region;
use crate::scenario::roles::{self, Role};
use crate::scenario::script::impairment::{Entry, Receiver};
use crate::scenario::script::{Action, Condition, Format, LeaderIs, Moment, Step, Target, Trigger, WatermarkScope};
use crate::scenario::swarm::ClusterTraits;
use crate::scenario::{Fault, keys, repeats};

/// Reads a script and checks that it can be carried out: every node exists, every name is bound before it is used.
pub struct ScriptReader<'a, 'r> {
    reader: &'r Reader<'a>,
    cluster: ClusterTraits,
    /// Ids are below this.
    nodes: u32,
    /// Names that earlier steps bound.
    names: BTreeSet<String>,
    /// The names of the regions, which no step may bind.
    regions: BTreeSet<String>,
}

impl<'a, 'r> ScriptReader<'a, 'r> {
    /// A script for that many nodes.
    pub fn new(reader: &'r Reader<'a>, cluster: ClusterTraits, nodes: u32) -> ScriptReader<'a, 'r> {
        ScriptReader { reader, cluster, nodes, names: BTreeSet::new(), regions: BTreeSet::new() }
    }

    /// Lets steps name these roles, and their nodes.
    pub(crate) fn with_roles(mut self, roles: &[Role]) -> ScriptReader<'a, 'r> {
        self.nodes += roles::node_count(roles);
        self.names.extend(roles.iter().map(|role| role.name.clone()));
        self
    }

    /// Lets steps name these regions.
    pub(super) fn with_regions(mut self, regions: &[Region]) -> ScriptReader<'a, 'r> {
        self.regions.extend(regions.iter().map(|region| region.name.clone()));
        self.names.extend(self.regions.iter().cloned());
        self
    }

    /// All steps.
    pub(crate) fn read_steps(&mut self, node: &Node<'a>) -> Result<Vec<Step>, ScenarioError> {
        repeats::unroll(self.reader, node)?.iter().map(|entry| self.step(entry)).collect()
    }

    fn step(&mut self, node: &Node<'a>) -> Result<Step, ScenarioError> {
        check_size(self.reader, node, "a step")?;
        let object = self.reader.object(node, keys::STEP)?;
        let duration = |name| object.get(name).map(|node| self.reader.duration(&node, 0, reader::DAY)).transpose();
        let (at, after) = (duration("at")?, duration("after")?);
        let when = object.get("when").map(|node| self.when(&node)).transpose()?;
        let bind = object.get("let").map_or(Ok(Vec::new()), |node| self.bind(&node))?;
        let actions = object.get("do").map_or(Ok(Vec::new()), |node| self.actions(&node))?;
        if bind.is_empty() && object.get("do").is_none() {
            return Err(self.reader.refuse(node, "a step that does nothing", r#""do" with an action, or "let""#));
        }
        let leader_of = object.get("leader_of").map(|node| self.reader.text(&node).map(str::to_owned)).transpose()?;
        Ok(Step { trigger: Trigger { after, at, when }, bind, actions, leader_of })
    }

    fn bind(&mut self, node: &Node<'a>) -> Result<Vec<(String, Target)>, ScenarioError> {
        let object = self.reader.open_object(node)?;
        let mut bound = Vec::new();
        for (name, value) in object.entries() {
            if self.regions.contains(name) {
                return Err(self.reader.refuse(&value, format!("the name {name:?}"), "a name that no region has"));
            }
            check_name(self.reader, name, &value)?;
            bound.push((name.to_string(), self.target(&value, Place::Action)?));
            self.names.insert(name.to_string());
        }
        Ok(bound)
    }

    fn when(&self, node: &Node<'a>) -> Result<Condition, ScenarioError> {
        let condition = self.read_condition(node)?;
        if condition.at_most.is_none() {
            return Ok(condition);
        }
        let object = self.reader.object(node, keys::CONDITION)?;
        let node = self.reader.require(&object, "at_most")?;
        Err(self.reader.refuse(
            &node,
            "a bound on a step",
            r#"it under "until" only; a step waits as long as it takes"#,
        ))
    }

    pub(crate) fn read_condition(&self, node: &Node<'a>) -> Result<Condition, ScenarioError> {
        check_size(self.reader, node, "a condition")?;
        let object = self.reader.object(node, keys::CONDITION)?;
        let number = |name, most| object.get(name).map(|node| self.reader.number(&node, 0, most)).transpose();
        let duration = |name| object.get(name).map(|node| self.reader.duration(&node, 0, reader::DAY)).transpose();
        let condition = Condition {
            high_watermark_over: number("high_watermark_over", OFFSETS)?,
            high_watermark_gains: number("high_watermark_gains", OFFSETS)?,
            high_watermark_times: number("high_watermark_times", TIMES)?,
            high_watermark_ahead_of: self.optional_target(&object, "high_watermark_ahead_of")?,
            log_start_over: number("log_start_over", OFFSETS)?,
            log_start_ahead_of: self.optional_target(&object, "log_start_ahead_of")?,
            acknowledged: number("acknowledged", OFFSETS)?,
            voters: object.get("voters").map(|node| self.reader.number(&node, 1, self.nodes.into())).transpose()?,
            leader: object.get("leader").map(|node| self.leader(&node)).transpose()?,
            elapsed: duration("elapsed")?,
            on: object.get("on").map_or(Ok(WatermarkScope::Any), |node| self.on(&node))?,
            at_most: duration("at_most")?,
        };
        if !condition.is_about_offsets()
            && let Some(on) = object.get("on")
        {
            let expected = r#"it beside a condition on the high watermark, such as "high_watermark_over""#;
            return Err(self.reader.refuse(&on, "nodes without a condition", expected));
        }
        if condition == (Condition { at_most: condition.at_most, ..Condition::default() }) {
            let expected = format!("at least one of {}", either(&keys::CONDITION[..10]));
            return Err(self.reader.refuse(node, "a condition that says nothing", expected));
        }
        Ok(condition)
    }

    fn leader(&self, node: &Node<'a>) -> Result<LeaderIs, ScenarioError> {
        if node.as_text() == Some("agreed") {
            return Ok(LeaderIs::Agreed);
        }
        if let Shape::Object(members) = &node.value.shape
            && members.iter().any(|member| member.name == "not")
        {
            let object = self.reader.object(node, &["not"])?;
            let target = self.reader.require(&object, "not")?;
            return self.target(&target, Place::Condition).map(LeaderIs::Not);
        }
        self.target(node, Place::Condition).map(LeaderIs::One)
    }

    fn on(&self, node: &Node<'a>) -> Result<WatermarkScope, ScenarioError> {
        match node.as_text() {
            Some("any") => Ok(WatermarkScope::Any),
            Some("all") => Ok(WatermarkScope::All),
            Some("majority") => Ok(WatermarkScope::Majority),
            _ => self.target(node, Place::Condition).map(WatermarkScope::Target),
        }
    }

    fn optional_target(&self, object: &Object<'a>, name: &str) -> Result<Option<Target>, ScenarioError> {
        object.get(name).map(|node| self.target(&node, Place::Condition)).transpose()
    }

    fn target(&self, node: &Node<'a>, place: Place) -> Result<Target, ScenarioError> {
        match &node.value.shape {
            Shape::Text(word) => self.named(node, word, place),
            Shape::Number(_) => {
                let id = node.as_number().filter(|&id| id < u64::from(self.nodes));
                let last = self.nodes - 1;
                let expected = format!("the id of a node, from 0 to {last} (the fewest nodes that can be drawn count)");
                id.map(|id| Target::Id(id as u32)).ok_or_else(|| self.reader.wrong(node, expected))
            }
            Shape::List(values) if !values.is_empty() => {
                let entries = self.reader.list(node, "a list of nodes")?;
                let targets = entries.iter().map(|entry| self.target(entry, place));
                Ok(Target::List(targets.collect::<Result<_, _>>()?))
            }
            Shape::Object(members) if members.iter().any(|member| member.name == "clients") => {
                let object = self.reader.object(node, &["clients"])?;
                let numbers = self.reader.list(&self.reader.require(&object, "clients")?, CLIENTS)?;
                if !matches!(place, Place::Link) || numbers.is_empty() {
                    return Err(self.refuse_clients(node, place));
                }
                let Some(last) = self.cluster.clients.checked_sub(1) else {
                    return Err(self.reader.refuse(node, "clients that do not exist", r#"them in "workload""#));
                };
                let expected =
                    format!("the number of a client, from 0 to {last} (the fewest clients that can be drawn count)");
                let number = |number: &Node<'a>| match number.as_number() {
                    Some(wrong) if wrong > u64::from(last) => Err(self.reader.wrong(number, &expected)),
                    _ => Ok(self.reader.number(number, 0, last.into())? as u32),
                };
                let numbers = numbers.iter().map(number);
                Ok(Target::Clients(numbers.collect::<Result<_, _>>()?))
            }
            Shape::Object(members) if members.iter().any(|member| member.name == "region_of") => {
                let of = self.reader.require(&self.reader.object(node, &["region_of"])?, "region_of")?;
                if self.regions.is_empty() {
                    return Err(self.reader.refuse(node, "a region that does not exist", r#"the key "regions""#));
                }
                let place = if matches!(place, Place::Condition) { Place::Condition } else { Place::Action };
                Ok(Target::RegionOf(Box::new(self.target(&of, place)?)))
            }
            Shape::Object(_) => {
                let object = self.reader.object(node, &["any"])?;
                let of = self.reader.require(&object, "any")?;
                if matches!(place, Place::Condition) {
                    let expected = r#"nodes that stay the same while the condition waits; bind one with "let""#;
                    return Err(self.reader.refuse(node, "a node to be drawn", expected));
                }
                Ok(Target::Any(Box::new(self.target(&of, place)?)))
            }
            _ => Err(self.reader.wrong(node, "a target: a word, an id, a name, a list, or {\"any\": target}")),
        }
    }

    fn named(&self, node: &Node<'a>, word: &str, place: Place) -> Result<Target, ScenarioError> {
        let target = match word {
            "leader" => Target::Leader,
            "voters" => Target::Voters,
            "followers" => Target::Followers,
            "observers" => Target::Observers,
            "all" => Target::All,
            "majority" => Target::Majority,
            "rest" if !matches!(place, Place::Condition) => Target::Rest,
            "rest" => {
                let expected = r#"nodes by name: "rest" is what an action has not named so far"#;
                return Err(self.reader.wrong(node, expected));
            }
            name if self.names.contains(name) => Target::Name(name.into()),
            "clients" if matches!(place, Place::Link) => Target::Clients(Vec::new()),
            "clients" => return Err(self.refuse_clients(node, place)),
            _ => {
                let names = self.names.iter().map(String::as_str);
                let known: Vec<&str> = keys::TARGETS.iter().copied().chain(names).collect();
                let expected = match nearest(word, &known) {
                    Some(near) => format!("{near:?}"),
                    None => format!("{}, an id, or a name that an earlier \"let\" bound", either(&known)),
                };
                return Err(self.reader.wrong(node, expected));
            }
        };
        Ok(target)
    }

    /// Clients where only nodes can stand, or a list without any.
    fn refuse_clients(&self, node: &Node<'a>, place: Place) -> ScenarioError {
        let expected = match place {
            Place::Link => CLIENTS,
            _ => r#"nodes: clients can only be cut off, with "cut", "cut_one_way", "partition" or "connect_only""#,
        };
        self.reader.wrong(node, expected)
    }

    fn actions(&self, node: &Node<'a>) -> Result<Vec<Action>, ScenarioError> {
        if !matches!(node.value.shape, Shape::List(_)) {
            return self.by_their_odds(std::slice::from_ref(node));
        }
        self.by_their_odds(&self.reader.list(node, "a list of actions")?)
    }

    /// Those of these actions that the seed's plan has. Both ends of the ranges have all, so that each one is checked.
    fn by_their_odds(&self, entries: &[Node<'a>]) -> Result<Vec<Action>, ScenarioError> {
        let mut actions = Vec::new();
        for entry in entries {
            let action = self.action(entry)?;
            // The odds of a fault that lasts are the share of the frames or file operations that it hits.
            let is_share = matches!(&action, Action::Impair { impairment, .. } | Action::ImpairLinks { impairment, .. } if impairment.entry().odds.is_some());
            let odds = self.reader.open_object(entry).ok().and_then(|object| object.get("odds")).filter(|_| !is_share);
            let (some, all) = odds.map_or(Ok((1, 1)), |node| self.reader.ratio(&node))?;
            let is_left_out =
                matches!(self.reader.draws, Draws::Seeded(_)) && self.reader.draws.between(&entry.path, 1, all) > some;
            match action {
                _ if is_left_out => {}
                Action::OneOf(alternatives) if alternatives.len() < 2 => actions.extend(alternatives),
                action => actions.push(action),
            }
        }
        Ok(actions)
    }

    fn action(&self, node: &Node<'a>) -> Result<Action, ScenarioError> {
        match node.as_text() {
            Some("heal") => return Ok(Action::Heal),
            Some("upgrade") => return Ok(Action::UpgradeQuorum { refused: None }),
            _ => {}
        }
        let known = keys::ACTIONS;
        if let Some(word) = node.as_text() {
            let expected = match nearest(word, known) {
                None => format!("an object with one of {}; \"heal\" and \"upgrade\" may stand alone", either(known)),
                Some(near @ ("heal" | "upgrade")) => format!("{near:?}"),
                Some(near) => format!("an object such as {}", example(near)),
            };
            return Err(self.reader.wrong(node, expected));
        }
        let object = self.reader.object(node, &[known, keys::ACTION_OPTIONS].concat())?;
        let mut named = object.entries().filter(|(name, _)| known.contains(name));
        let (Some((name, value)), None) = (named.next(), named.next()) else {
            return Err(self.reader.refuse(node, "no single action", format!("exactly one of {}", either(known))));
        };
        self.check_options(name, &object)?;
        if let Some(entry) = Entry::parse(name) {
            return self.impair(entry, &object, &value);
        }
        let duration = |option| object.get(option).map(|node| self.reader.duration(&node, 0, reader::DAY)).transpose();
        let target = || self.target(&value, Place::Action);
        let refused = || object.get("refused").map(|node| self.reader.word(&node, keys::REFUSALS)).transpose();
        let action = match name {
            "crash" | "power" => Action::Crash(target()?),
            "kill" => Action::Kill(target()?),
            "shutdown" => Action::Shutdown { target: target()?, within: duration("within")?.unwrap_or(GRACE) },
            "pause" => Action::Pause { target: target()?, lasting: duration("lasting")? },
            "restart" => Action::Restart(target()?),
            "wipe" => Action::Wipe(self.victim(&value, Fault::Wipe)?),
            "rot" => Action::Rot(self.victim(&value, Fault::Rot)?),
            "resign" => Action::Resign(target()?),
            "isolate" => Action::Isolate(target()?),
            "partition" => Action::Partition(self.groups(&value, 2)?),
            "connect_only" => Action::ConnectOnly(self.groups(&value, 1)?),
            "cut" => Action::Cut(self.pairs(&value, Place::Link)?),
            "cut_one_way" => Action::CutOneWay(self.pairs(&value, Place::Link)?),
            "add_voter" => Action::AddVoter { nodes: target()?, refused: refused()? },
            "remove_voter" => Action::RemoveVoter { nodes: target()?, refused: refused()? },
            "upgrade" if value.as_number() == Some(1) => Action::UpgradeQuorum { refused: refused()? },
            "upgrade" => return Err(self.reader.wrong(&value, "1, the only later level of kraft.version")),
            "reformat" => self.reformat(&object, &value)?,
            "move" => {
                let to = object.get("to").map(|node| self.target(&node, Place::Action)).transpose()?;
                Action::Move { nodes: target()?, to }
            }
            "advertise" => {
                let address = self.reader.word(&self.reader.require(&object, "as")?, keys::ADVERTISED)?;
                Action::Advertise { nodes: target()?, address }
            }
            "heal" if is_list_of_pairs(&value) => Action::HealLinks(self.pairs(&value, Place::Link)?),
            "heal" => Action::HealNodes(self.target(&value, Place::Link)?),
            _ => Action::OneOf(self.alternatives(&value)?),
        };
        self.timed(action, &object, duration("lasting")?)
    }

    /// Refuses the options that belong to other actions than this one.
    fn check_options(&self, name: &str, action: &Object<'a>) -> Result<(), ScenarioError> {
        let mut foreign = keys::ACTION_OPTIONS.iter().filter(|option| !options_of(name).contains(option));
        let Some((&option, node)) = foreign.find_map(|option| Some((option, action.get(option)?))) else {
            return Ok(());
        };
        if option == "odds" {
            return Err(self.reader.refuse(&node, "odds for an upgrade", "none, because later steps may rely on it"));
        }
        let owners: Vec<&str> =
            keys::ACTIONS.iter().copied().filter(|owner| options_of(owner).contains(&option)).collect();
        Err(self.reader.refuse(&node, "an option of another action", format!("it beside {}", either(&owners))))
    }

    fn reformat(&self, action: &Object<'a>, value: &Node<'a>) -> Result<Action, ScenarioError> {
        let format = action.get("with").map(|node| self.reader.word(&node, keys::FORMATS)).transpose()?;
        let format = format.unwrap_or(Format::NoInitialControllers);
        let (nodes, controllers) = (self.target(value, Place::Action)?, action.get("controllers"));
        if let Some(node) = &controllers
            && !matches!(format, Format::InitialControllers | Format::NewVoter)
        {
            let expected = r#"it beside "with": "initial_controllers" or "new_voter""#;
            return Err(self.reader.refuse(node, "a list that this format does not write", expected));
        }
        let controllers = controllers.map(|node| self.target(&node, Place::Action)).transpose()?;
        Ok(Action::Reformat { nodes, format, controllers })
    }

    /// An action with its options `during` and `lasting`.
    fn timed(&self, action: Action, object: &Object<'a>, lasting: Option<Duration>) -> Result<Action, ScenarioError> {
        let during = object.get("during").map(|node| Moment::read(self.reader, &node)).transpose()?;
        if during == Some(Moment::Recovery)
            && let Some(node) = object.get("lasting")
        {
            let expected = r#"no such key: a node that dies in its recovery starts again by itself"#;
            return Err(self.reader.refuse(&node, "a duration", expected));
        }
        match matches!(action, Action::Pause { .. }) || (during.is_none() && lasting.is_none()) {
            true => Ok(action),
            false => Ok(Action::Timed { action: Box::new(action), during, lasting }),
        }
    }

    fn impair(&self, entry: &Entry, action: &Object<'a>, value: &Node<'a>) -> Result<Action, ScenarioError> {
        if let Some(expected) = self.cluster.lacks(entry.kind) {
            return Err(self.reader.refuse(value, "a fault that cannot happen here", expected));
        }
        if entry.on == Receiver::Nodes && is_list_of_lists(value) {
            let expected = r#"nodes, such as "leader" or [0, 1]: this fault is not one of links"#;
            return Err(self.reader.refuse(value, "pairs", expected));
        }
        let impairment = entry.read(self.reader, action)?;
        Ok(match entry.on {
            Receiver::Nodes => Action::Impair { impairment, nodes: self.target(value, Place::Action)? },
            Receiver::Links => Action::ImpairLinks { impairment, links: self.pairs(value, Place::Action)? },
        })
    }

    /// The victim of a durable fault. Voters are no victims where they are too few to restore the data from one another.
    fn victim(&self, node: &Node<'a>, kind: Fault) -> Result<Target, ScenarioError> {
        let target = self.target(node, Place::Action)?;
        match self.cluster.lacks(kind) {
            Some(expected) if self.is_voter(&target) => {
                Err(self.reader.refuse(node, "a fault that cannot happen here", expected))
            }
            _ => Ok(target),
        }
    }

    /// Whether a seed may draw one or two voters, and this target is one of them. The node behind a name is known only when the
    /// step fires.
    fn is_voter(&self, target: &Target) -> bool {
        match target {
            Target::Leader | Target::Voters | Target::Followers | Target::Majority | Target::All => true,
            Target::Observers | Target::Rest | Target::Name(_) | Target::Clients(_) => false,
            Target::Id(id) => *id < self.cluster.voters_most.min(2),
            Target::List(targets) => targets.iter().any(|target| self.is_voter(target)),
            Target::Any(of) | Target::RegionOf(of) => self.is_voter(of),
        }
    }

    fn groups(&self, node: &Node<'a>, fewest: usize) -> Result<Vec<Target>, ScenarioError> {
        let count = if fewest > 1 { "at least two " } else { "" };
        let expected = format!(r#"a list of {count}groups, such as [["leader"], ["rest"]]"#);
        let entries = self.reader.list(node, &expected)?;
        if entries.len() < fewest {
            return Err(self.reader.wrong(node, expected));
        }
        entries.iter().map(|entry| self.target(entry, Place::Link)).collect()
    }

    fn pairs(&self, node: &Node<'a>, place: Place) -> Result<Vec<(Target, Target)>, ScenarioError> {
        let expected = r#"a list of pairs, such as [["leader", 0], [1, 2]]"#;
        let mut pairs = Vec::new();
        for entry in self.reader.list(node, expected)? {
            let ends = self.reader.list(&entry, "a pair of targets")?;
            let [from, to] = ends.as_slice() else {
                return Err(self.reader.wrong(&entry, "a pair of targets"));
            };
            pairs.push((self.target(from, place)?, self.target(to, place)?));
        }
        if pairs.is_empty() {
            return Err(self.reader.wrong(node, expected));
        }
        Ok(pairs)
    }

    fn alternatives(&self, node: &Node<'a>) -> Result<Vec<Action>, ScenarioError> {
        let expected = "a list of at least two actions";
        let entries = self.reader.list(node, expected)?;
        if entries.len() < 2 {
            return Err(self.reader.wrong(node, expected));
        }
        self.by_their_odds(&entries)
    }
}

/// The parts of a step are compared with each other, and a run checks a condition again and again.
fn check_size(reader: &Reader<'_>, node: &Node<'_>, what: &str) -> Result<(), ScenarioError> {
    let bytes = node.value.to_line().len();
    if bytes > STEP_BYTES_MAX {
        return Err(reader.refuse(node, format!("{what} of {bytes} bytes"), format!("at most {STEP_BYTES_MAX}")));
    }
    Ok(())
}

/// Whether a value looks like the pairs of a fault of links. Lists of nodes may hold lists, but need not.
fn is_list_of_lists(node: &Node<'_>) -> bool {
    let is_list = |value: &Value| matches!(value.shape, Shape::List(_));
    matches!(&node.value.shape, Shape::List(values) if !values.is_empty() && values.iter().all(is_list))
}

/// Whether a value is written like the pairs of `cut`.
fn is_list_of_pairs(node: &Node<'_>) -> bool {
    let is_pair = |value: &Value| matches!(&value.shape, Shape::List(ends) if ends.len() == 2);
    matches!(&node.value.shape, Shape::List(values) if !values.is_empty() && values.iter().all(is_pair))
}

/// The keys that may stand beside the name of an action.
fn options_of(name: &str) -> Vec<&'static str> {
    let own = match name {
        "upgrade" => return vec!["refused"],
        "shutdown" => vec!["within", "lasting"],
        "add_voter" | "remove_voter" => vec!["refused"],
        "reformat" => vec!["with", "controllers"],
        "move" => vec!["to"],
        "advertise" => vec!["as"],
        "crash" | "power" | "kill" => vec!["during", "lasting"],
        "pause" | "rot" | "isolate" | "partition" | "connect_only" | "cut" | "cut_one_way" => vec!["lasting"],
        _ => Entry::parse(name).map(Entry::options).unwrap_or_default(),
    };
    [own, vec!["odds"]].concat()
}

/// An example of an action, for the error about a name that stands alone.
fn example(name: &str) -> String {
    let receiver = match name {
        "partition" | "connect_only" => r#"[["leader"], ["rest"]]"#,
        "advertise" => r#""leader", "as": "unreachable""#,
        "one_of" => r#"["heal", {"kill": "leader"}]"#,
        "cut" | "cut_one_way" => r#"[["leader", 1]]"#,
        _ if Entry::parse(name).is_some_and(|entry| entry.on == Receiver::Links) => r#"[["leader", 1]]"#,
        _ => r#""leader""#,
    };
    format!("{{{name:?}: {receiver}}}")
}

/// Where a target stands: an action resolves it once, a condition whenever it is checked.
#[derive(Clone, Copy)]
enum Place {
    Action,
    /// The end of a link that is cut, where clients can stand, too.
    Link,
    Condition,
}

/// How a target names clients, for error messages.
const CLIENTS: &str = r#""clients", or {"clients": [0, 2]} with the numbers of some"#;

/// How long a graceful stop may take unless the scenario says otherwise. (Kafka: the budget of its drivers, 5 s.)
pub const GRACE: Duration = Duration::from_secs(5);

const STEP_BYTES_MAX: usize = 16 << 10;

/// No run writes more records than this.
const OFFSETS: u64 = 1 << 40;

/// No run multiplies its log by more than this.
const TIMES: u64 = 1_000;
