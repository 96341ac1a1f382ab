//! The operator who follows the advice of a damaged node.
//!
//! The operator acts after the random faults. In a scenario with steps, which may wait for the node, the operator answers a refusal
//! at once. A damaged file that only a start reads is found by a routine restart after the faults.

use std::time::Duration;

use crate::check::Damage;
use crate::check::event::{DamageEvent, ObservedEvent};
use crate::log::Advice;
use crate::node::start::Refusal;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::faults::rot::damage_in_words;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};
use crate::sim::hosts::{Host, PlannedRestart};
use crate::trace::event::Act;

impl Cluster<'_> {
    /// Handles a start that has refused. Only a node with a damaged disk may refuse.
    pub(in crate::sim::cluster) fn refuses_to_start(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        refusal: &Refusal,
    ) {
        let Some(harm) = self.hosts[host].harms().first().cloned() else {
            return self.node_panicked(hooks, host, &format!("the node refuses to start: {refusal}"));
        };
        let advice = refusal.advice();
        self.note(|| Act::remark_on(host.0, format!("refuses to start: {refusal}")));
        self.faults.timeline.add_consequence(self.now, "refused start", || {
            format!("of n{}: {}", host.0, damage_in_words(std::slice::from_ref(&harm)))
        });
        let event = DamageEvent::Refuses { file: harm.file, is_derived: harm.is_derived(), advice: &advice };
        self.show(Some(host), ObservedEvent::Damage(event));
        self.kill(hooks, host);
        if self.is_healed() || !self.plan.steps.is_empty() {
            self.follow_advice(hooks, host, &harm, &advice);
        }
    }

    fn follow_advice(&mut self, hooks: &mut impl Hooks, host: HostId, harm: &Harm, advice: &[Advice]) {
        let is_sound =
            |other: &Host| other.id == host || other.marks.damage == Damage::None && other.harms().is_empty();
        let may_copy = advice.contains(&Advice::CopyFromVoter) && self.hosts.leader().is_some();
        let has_nothing_else = self.roster.is_only_voter(host) && !self.plan.dense.backup;
        if advice.contains(&Advice::Delete(harm.file)) {
            self.note_operator(host, &format!("deletes {}", harm.file));
            self.hosts[host].hide_damage(vec![Harm { file: harm.file, kind: HarmKind::Missing }]);
        } else if may_copy && self.hosts.iter().all(is_sound) || has_nothing_else {
            return self.inject(hooks, Source::Machine, Effect::ReplaceDisk { host });
        } else {
            self.note_operator(host, &format!("puts {} back", harm.file));
            self.hosts[host].hidden_damage = None;
        }
        self.restart_after(host, OPERATOR_TAKES);
    }

    fn note_operator(&mut self, host: HostId, deed: &str) {
        self.note(|| Act::remark([host.0], format!("the operator of n{} {deed}", host.0)));
        self.faults.timeline.add_consequence(self.now, "the operator", || format!("of n{} {deed}", host.0));
    }

    /// After the faults, restarts one node whose damage only a start repairs, while all other nodes run.
    pub(crate) fn tend_damage(&mut self, hooks: &mut impl Hooks) {
        let waited = self.faults.healed_at.map_or(Duration::ZERO, |healed_at| self.now.since(healed_at));
        for host in self.roster.nodes() {
            let Some(damage) = &self.hosts[host].hidden_damage else { continue };
            let (file, needs_start) = (damage.harms[0].file, damage.is_reported || !damage.harms[0].is_verified());
            if waited > REPAIRED_WITHIN {
                self.show(Some(host), ObservedEvent::Damage(DamageEvent::Stays { file, since: waited }));
                self.hosts[host].hidden_damage = None;
            } else if needs_start && self.hosts.iter().all(Host::is_up) {
                let source =
                    Source::LastPhase(Act::remark_on(host.0, format!("is restarted, because {file} is damaged")));
                let restart = PlannedRestart::After(OPERATOR_TAKES);
                self.inject(hooks, source, Effect::Crash { host, kind: Fault::Kill, restart });
            }
        }
    }
}

const OPERATOR_TAKES: Duration = Duration::from_millis(20);

/// The time after the faults within which the nodes and the operator must have ended all damage.
const REPAIRED_WITHIN: Duration = Duration::from_secs(300);
