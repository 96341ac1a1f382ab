//! The plan that other cores can play, or the reason why they cannot.

use std::collections::BTreeSet;

use crate::check::{self, Evidence};
use crate::client::{Kind, Reads};
use crate::scenario::Fault;
use crate::scenario::drawn::{Plan, Work};
use crate::scenario::fault::STRENGTHS;
use crate::scenario::script::{Action, Condition, Target};
use crate::sim::HostId;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::evidence::{evidence_of, has_facts};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::messages::{Format, Hello};
use crate::sim::adapter_protocol::{Cores, faults};
use crate::sim::roster::Roster;

impl Cores {
    /// The plan that these cores can play: without faults that one of them cannot take, without observers where one has
    /// none, without properties that cannot be judged, and with clients that append and read. Where whole processes pause, single
    /// tasks stall too.
    pub(crate) fn fitted(&self, mut plan: Plan) -> Plan {
        let replaces_disks = self.replaces_disks(&plan);
        let roster = Roster::initial(&plan);
        let hellos: Vec<&Hello> = self.hellos().collect();
        let has_tasks = !hellos.is_empty() && self.without(Feature::TaskStalls).is_none();
        if has_tasks && plan.faults.contains_key(&Fault::Pause) {
            plan.faults.entry(Fault::TaskStall).or_insert(STRENGTHS.len() as u8);
        }
        let detects_damage = !plan.may_change_voters() && !self.detected_damage().is_empty();
        plan.faults.retain(|&kind, _| {
            hellos.iter().all(|hello| faults::takes(hello, kind))
                || (kind == Fault::Rot && detects_damage)
                || (kind == Fault::TaskStall && has_tasks)
                || (kind == Fault::Wipe && replaces_disks)
                || (kind.is_about_addresses() && self.without(Feature::Addresses).is_none())
        });
        plan.faults.retain(|&kind, _| self.roles_take(kind));
        if !hellos.iter().all(|hello| hello.observers) {
            plan.observers = 0;
            plan.cores.retain(|&node, _| roster.is_voter(HostId(node)));
            plan.node_settings.keep_below(roster.voters().len() as u32);
        }
        plan.datagram &= hellos.iter().all(|hello| faults::takes_datagrams(hello));
        self.fit_deployment(&mut plan);
        let evidence = self.evidence();
        match evidence.has(Evidence::CLIENTS) {
            true => plan.workload.iter_mut().for_each(|work| simplify(work, evidence)),
            false if evidence.is_of_server() => plan.workload.iter_mut().for_each(|work| work.kind = Kind::Kv),
            false => plan.workload.clear(),
        }
        for name in check::unjudged(evidence).map(str::to_owned) {
            if !plan.waive.contains(&name) {
                plan.waive.push(name);
            }
        }
        plan
    }

    /// States whether settings are drawn, so that every file that is made of the plan says so.
    fn fit_deployment(&self, plan: &mut Plan) {
        let players = self.players().map(|(index, _)| &self.cores[index]);
        let deployable = Vec::from_iter(players.filter(|core| core.has(Feature::Deployed)));
        let is_deployed = plan.dense.is_deployed();
        plan.dense.drawn_settings = (!deployable.is_empty()).then_some(!is_deployed);
        if is_deployed {
            deployable.iter().for_each(|core| core.declared.deployed.fix_times(&mut plan.settings));
        }
    }

    /// Why these cores cannot play the plan, for example because its script has a fault that one of them cannot take,
    /// or needs a fact that one does not tell.
    pub(crate) fn refusal(&self, plan: &Plan) -> Option<String> {
        if let Some(why) = self.refuse_changes(plan).or_else(|| self.refuse_roles(plan)) {
            return Some(why);
        }
        let roster = Roster::initial(plan);
        for (index, hello) in self.players() {
            let name = &hello.name;
            let plays = |node| self.may_play(index, node as usize);
            if let Some(why) = faults::refuse(&self.with_wipes(hello, plan), self.evidence(), plan, &plays) {
                return Some(why);
            }
            if plan.workload.is_empty() && self.evidence().has(Evidence::CLIENTS) && !has_facts(evidence_of(hello)) {
                return Some(format!(
                    "the scenario has no clients, and {name} reports no state, so nothing would be checked"
                ));
            }
            if plan.snapshots.state_bytes > 0 {
                return Some(format!(
                    "the scenario has state_bytes, and only kraftbed's node pads its snapshots, not {name}"
                ));
            }
            if roster.observers().next().is_some() && !hello.observers {
                return Some(format!("the scenario is about observers, and {name} has none"));
            }
        }
        // Two versions of a core have one name, and may understand each other.
        let name = |core: &Option<usize>| core.map(|core| self.cores[core].hello().name.as_str());
        let names: BTreeSet<Option<&str>> = self.of.iter().take(roster.members().count()).map(name).collect();
        if names.len() > 1
            && let Some(hello) = self.hellos().find(|hello| hello.wire == Format::Opaque)
        {
            return Some(format!("only {} understands its messages, so all nodes must run it", hello.name));
        }
        if !plan.plants.is_empty() && !self.of.contains(&None) {
            return Some("the scenario injects a bug into kraftbed's own core, which runs on no node".to_owned());
        }
        self.refuse_steps(plan)
    }

    /// Whether a core need not have pre-votes: it neither promises them, nor sends Kafka's messages.
    pub(crate) fn lack_pre_vote(&self, plan: &Plan) -> bool {
        let promises = |(&node, text): (&u32, &String)| {
            let core = self.of.get(node as usize).copied().flatten();
            core.is_none_or(|core| self.cores[core].declared.promises(Promise::HarmlessIsolation, plan, text))
        };
        !self.evidence().has(Evidence::WIRE) && !plan.cores.iter().all(promises)
    }

    /// Why the cores tell too little for the steps and the expectations of the plan.
    fn refuse_steps(&self, plan: &Plan) -> Option<String> {
        if let Some(Hello { name, .. }) = self.without(Feature::Snapshots)
            && plan.conditions().any(Condition::is_about_log_start)
        {
            return Some(format!("the scenario waits until a log is cleaned, and {name} has no snapshots"));
        }
        if plan.steps.iter().any(|step| step.leader_of.is_some())
            && (self.without(Feature::Partitions).is_some() || !self.evidence().is_of_server())
        {
            return Some(
                "the scenario has a step about the leader of a partition, which the core does not report".to_owned(),
            );
        }
        let tells_leader = self.evidence().is_of_server() && self.without(Feature::Leaders).is_none();
        let waits = plan.conditions().any(|it| it.is_about_offsets() || (it.leader.is_some() && !tells_leader));
        let awaits_writes = plan.conditions().any(|condition| condition.acknowledged.is_some());
        let counts = plan.expect.leader_changes.is_some();
        let names = plan.steps.iter().flat_map(|step| &step.bind).any(|(_, target)| needs_leader(target));
        // Without a leader, such a step would do nothing, and the run would pass.
        let acts = names || plan.steps.iter().flat_map(|step| &step.actions).any(acts_on_leader);
        let leaders = Evidence::ROLE | Evidence::EPOCH;
        let needs = [
            (waits, Evidence::PROGRESS, "waits for a leader or a high watermark"),
            (counts, leaders | Evidence::HIGH_WATERMARK, "counts the leaders since the first commit"),
            (awaits_writes && !self.evidence().is_of_server(), Evidence::CLIENTS, "waits for acknowledged writes"),
            (acts && !tells_leader, leaders, "has a step about the leader"),
        ];
        let shown = self.evidence();
        let missing = needs.into_iter().find(|&(is_needed, needed, _)| is_needed && !shown.has(needed));
        missing.map(|(_, _, what)| format!("the scenario {what}, which the core does not report"))
    }
}

/// Whether an action is about the leader, or about all voters but the leader.
fn acts_on_leader(action: &Action) -> bool {
    match action {
        Action::Resign(_) => true,
        Action::Crash(target)
        | Action::Kill(target)
        | Action::Shutdown { target, .. }
        | Action::Pause { target, .. }
        | Action::Restart(target)
        | Action::Wipe(target)
        | Action::Rot(target)
        | Action::Isolate(target)
        | Action::Impair { nodes: target, .. }
        | Action::AddVoter { nodes: target, .. }
        | Action::Advertise { nodes: target, .. }
        | Action::RemoveVoter { nodes: target, .. }
        | Action::HealNodes(target) => needs_leader(target),
        Action::Reformat { nodes, controllers: others, .. } | Action::Move { nodes, to: others } => {
            needs_leader(nodes) || others.iter().any(needs_leader)
        }
        Action::Partition(groups) | Action::ConnectOnly(groups) => groups.iter().any(needs_leader),
        Action::Cut(pairs)
        | Action::CutOneWay(pairs)
        | Action::HealLinks(pairs)
        | Action::ImpairLinks { links: pairs, .. } => {
            pairs.iter().any(|(one, other)| needs_leader(one) || needs_leader(other))
        }
        Action::OneOf(actions) => actions.iter().any(acts_on_leader),
        Action::Timed { action, .. } => acts_on_leader(action),
        Action::Heal | Action::UpgradeQuorum { .. } => false,
    }
}

fn needs_leader(target: &Target) -> bool {
    match target {
        Target::Leader | Target::Followers => true,
        Target::List(targets) => targets.iter().any(needs_leader),
        Target::Any(target) | Target::RegionOf(target) => needs_leader(target),
        _ => false,
    }
}

/// Reduces a group's work to operations that a core with appends and reads can serve.
fn simplify(work: &mut Work, evidence: Evidence) {
    work.kind = Kind::Append;
    if work.reads == Reads::Tail && !evidence.has(Evidence::READS) {
        work.reads = Reads::Committed;
    }
}

#[cfg(test)]
mod tests {
    use std::task::Poll;

    use super::*;
    use crate::scenario::Scenario;
    use crate::sim::adapter_protocol::Core;

    /// A core for three nodes that can take these faults.
    fn cores(faults: &str) -> Cores {
        let hello = format!(
            r#"[{{"type":"hello_ok","protocol":1,"name":"mine","version":"1","wire":"opaque","files":"opaque","disk":"blocking","operations":[],"faults":[{faults}]}}]"#
        );
        let core = Core::open(Box::new(move |_| Poll::Ready(Ok(hello.clone().into_bytes())))).expect("a greeting");
        Cores::new(vec![core], vec![Some(0); 3])
    }

    fn plan(more: &str) -> Plan {
        let text = format!(r#"{{ "about": "Faults of cores.", "version": 1, "voters": 3, {more} }}"#);
        Scenario::parse("faults.json", &text, &[]).expect("a scenario").plan(1, "faults")
    }

    #[test]
    fn a_core_gets_no_fault_that_it_cannot_take() {
        let datagrams = plan(r#""datagram": true"#);
        assert!(cores(r#""drop","duplicate","reorder""#).fitted(datagrams.clone()).datagram);
        assert!(!cores(r#""drop","duplicate""#).fitted(datagrams).datagram, "messages would overtake each other");
        let fails = plan(r#""steps": [{ "at": "1s", "do": { "failed_sync": "all" } }]"#);
        assert!(cores("").refusal(&fails).is_some_and(|why| why.contains("`failed_sync`")), "it is a power loss");
        assert_eq!(cores(r#""failed_sync""#).refusal(&fails), None);
    }

    #[test]
    fn a_core_that_tells_no_leader_plays_no_scenario_about_leaders() {
        let cores = cores("");
        assert_eq!(cores.refusal(&plan(r#""steps": [{ "at": "1s", "do": { "kill": 0 } }]"#)), None);
        for about_leaders in [
            r#""steps": [{ "at": "1s", "do": { "kill": "leader" } }]"#,
            r#""steps": [{ "at": "1s", "let": { "old": "leader" }, "do": { "kill": "old" } }]"#,
            r#""steps": [{ "at": "1s", "do": { "cut": [["followers", 0]] } }]"#,
            r#""expect": { "leader_changes": 1 }"#,
        ] {
            assert!(cores.refusal(&plan(about_leaders)).is_some(), "{about_leaders}");
        }
    }
}
