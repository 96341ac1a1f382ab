//! The header of a run: every parameter that was drawn, and the faults that are planned, before anything happens.

use std::fmt;

use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::drawn::{DefaultDraw, Plan, Work};
use crate::scenario::fault::STRENGTHS;
use crate::scenario::json::Value;
use crate::scenario::keys;
use crate::scenario::power_loss::PowerLoss;
use crate::scenario::settings::SETTINGS;
use crate::scenario::text::{show_duration, show_rate};
use crate::scenario::upgrade::Upgrade;
use crate::scenario::write::{action, condition};
use crate::text::plain;
use crate::text::plain::counted;

impl Plan {
    /// The kinds of fault that are on, with their strengths, on one line: `cut weak, power strong`; `none`.
    pub fn planned_faults(&self) -> String {
        let fault =
            |(kind, on): (&crate::scenario::Fault, &u8)| format!("{} {}", kind.name(), STRENGTHS[usize::from(*on) - 1]);
        let faults: Vec<String> = self.faults.iter().map(fault).collect();
        if faults.is_empty() { "none".into() } else { faults.join(", ") }
    }
}

impl fmt::Display for Plan {
    /// One block, a line per subject; long lines are folded under their first word. No text of the file begins another line.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.describe_run(f)?;
        self.describe_features(f)
    }
}

impl Plan {
    /// The cluster, its clients, its faults and its steps.
    pub fn describe_run(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_line(f, "scenario", &format!("{} (hash {:016x})", self.name, self.hash))?;
        write_line(f, "about", &self.about)?;
        write_line(f, "seed", &self.seed.to_string())?;
        write_line(f, "nodes", &format!("{} voters, {} observers{}", self.voters, self.observers, self.world()))?;
        if !self.cores.is_empty() {
            write_line(f, "core", &self.core_words())?;
        }
        let settings: Vec<String> = self
            .settings
            .listed()
            .map(|setting| format!("{} {}", setting.name, setting.show((setting.read)(&self.settings))))
            .collect();
        write_line(f, "settings", &settings.join(", "))?;
        for work in &self.workload {
            write_line(f, "workload", &work_words(work))?;
        }
        let lasting = match &self.until {
            Some(until) => {
                let at_most = show_duration(until.at_most.unwrap_or(self.duration));
                format!("until the condition below holds, at most {at_most}")
            }
            None => format!("for {}", show_duration(self.duration)),
        };
        write_line(f, "faults", &format!("{}, {lasting}", self.planned_faults()))?;
        for step in &self.steps {
            let actions: Vec<String> = step.actions.iter().map(|of| action(of).to_line()).collect();
            let when = step.trigger.when.as_ref().map(|when| format!("when {} ", condition(when).to_line()));
            let at = step.trigger.at.map(|at| format!("at {} ", show_duration(at)));
            let after = step.trigger.after.map(|after| format!("after {} ", show_duration(after)));
            let trigger: String = [at, after, when].into_iter().flatten().collect();
            let names: Vec<&str> = step.bind.iter().map(|(name, _)| name.as_str()).collect();
            let bind = if names.is_empty() { String::new() } else { format!("name {} ", names.join(", ")) };
            write_line(f, "step", format!("{trigger}{bind}{}", actions.join(", ")).trim_end())?;
        }
        if let Some(until) = &self.until {
            write_line(f, "until", &condition(until).to_line())?;
        }
        if !self.plants.is_empty() {
            let names: Vec<&str> = self.plants.each().map(|plant| plant.name()).collect();
            write_line(f, "injected", &names.join(", "))?;
        }
        if !self.waive.is_empty() {
            write_line(f, if self.cores.is_empty() { "waived" } else { "unjudged" }, &self.waive.join(", "))?;
        }
        if !self.decisions.is_empty() {
            let otherwise = if self.otherwise == DefaultDraw::Seed { "the rest drawn" } else { "the rest harmless" };
            write_line(f, "decided", &format!("{} draws, {otherwise}", self.decisions_count()))?;
        }
        Ok(())
    }

    /// The lines of the header that say in what the cluster differs from the defaults.
    pub(crate) fn brief(&self) -> String {
        /// `std::fmt::from_fn` needs Rust 1.93.
        struct Brief<'p>(&'p Plan);
        impl fmt::Display for Brief<'_> {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                self.0.describe_differences(f)?;
                self.0.describe_features(f)
            }
        }
        Brief(self).to_string()
    }

    /// The scenario, the seed and the nodes, without any drawn setting.
    pub(crate) fn headline(&self) -> String {
        let nodes = format!("{}, {}", counted(self.voters, "voter"), counted(self.observers, "observer"));
        format!(
            "scenario  {}, seed {}: {nodes}; --verbose shows the drawn settings",
            plain::line(&self.name),
            self.seed
        )
    }

    fn describe_differences(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let nodes =
            format!("{}, {}{}", counted(self.voters, "voter"), counted(self.observers, "observer"), self.world());
        write_line(f, "scenario", &format!("{}, seed {}: {nodes}", self.name, self.seed))?;
        let has_own_node = self.cores.len() < (self.voters + self.observers) as usize;
        let settings = if has_own_node { self.settings.clone() } else { self.settings.for_other_cores() };
        let changed = SETTINGS.iter().filter(|it| (it.read)(&settings) != settings.default_of(it));
        let changed = changed.map(|setting| format!("{} {}", setting.name, setting.show((setting.read)(&settings))));
        let lines = [
            ("core", if self.cores.is_empty() { String::new() } else { self.core_words() }),
            ("settings", Vec::from_iter(changed).join(", ")),
            ("injected", Vec::from_iter(self.plants.each().map(|plant| plant.name())).join(", ")),
        ];
        lines.iter().filter(|(_, text)| !text.is_empty()).try_for_each(|(subject, text)| write_line(f, subject, text))
    }

    /// A line for each of these that differs from its default: timeouts of nodes, roles, regions, upgrade, dense faults, snapshots, quorum, power losses.
    fn describe_features(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (node, timeouts) in self.node_settings.in_words() {
            write_line(f, &format!("n{node}"), &timeouts)?;
        }
        for (role, ids) in self.roles_with_ids() {
            let nodes = Vec::from_iter(ids.map(|id| format!("n{id}"))).join(" ");
            write_line(f, "role", &format!("{} on {nodes}: {}", role.name, role.core))?;
        }
        for region in &self.regions {
            write_line(f, "region", &self.region_in_words(region))?;
        }
        if let Some(Upgrade { to, after }) = &self.upgrade {
            let (to, after) = (plain::line(to), show_duration(*after));
            writeln!(f, "{:<10}to {to}, with each node's first restart from {after} on", "upgrade")?;
        }
        // The line with the settings of a core says whether they are drawn.
        let dense = DenseKeys { drawn_settings: None, ..self.dense };
        for (label, members) in [("dense", dense.members()), ("snapshots", self.snapshots.members())] {
            let words = |(name, value): (&str, Value)| format!("{name} {}", value.to_line().trim_matches('"'));
            let keys: Vec<String> = members.into_iter().map(words).collect();
            if !keys.is_empty() {
                write_line(f, label, &keys.join(", "))?;
            }
        }
        if self.may_change_voters() {
            let operator = self
                .operator
                .map(|it| format!("an operator who acts every {}", show_duration(plain::rounded(it.pause))));
            let words = [
                Some(if self.quorum.is_dynamic { "dynamic" } else { "static at first" }),
                self.quorum.founders_ask.then_some("formatted without --new-voter"),
                self.quorum.auto_join.then_some("auto join"),
                self.quorum.bootstrap_name.then_some("one bootstrap name"),
                self.quorum.own_bootstrap.then_some("n0 is its own bootstrap server"),
                self.quorum.silent_addresses.then_some("unused addresses are silent"),
                operator.as_deref(),
            ];
            write_line(f, "quorum", &words.into_iter().flatten().collect::<Vec<_>>().join(", "))?;
        }
        if self.power_loss == PowerLoss::Ordered {
            write_line(f, "disks", "a power loss keeps metadata in order")?;
        }
        Ok(())
    }

    /// [`Plan::core_words`], with the upgrade: `kafka:3.9.0, then kafka:4.3.1`.
    pub fn all_core_words(&self) -> String {
        self.core_words() + &self.upgrade.as_ref().map_or(String::new(), |upgrade| format!(", then {}", upgrade.to))
    }

    /// The core of all nodes, or that of each which has another than ours: `n0 etcd, n2 etcd`.
    pub fn core_words(&self) -> String {
        match self.common_core() {
            Some(core) => core.to_owned(),
            None => self.cores.iter().map(|(node, core)| format!("n{node} {core}")).collect::<Vec<_>>().join(", "),
        }
    }

    fn world(&self) -> String {
        let parts = [
            (self.datagram, ", datagram transport"),
            (self.shuffle_ties, ", ties shuffled"),
            (self.beyond_budget, ", beyond the fault budget"),
        ];
        parts.into_iter().filter(|(is_so, _)| *is_so).map(|(_, words)| words).collect()
    }
}

/// One subject of the header.
fn write_line(f: &mut fmt::Formatter<'_>, subject: &str, text: &str) -> fmt::Result {
    fold(&plain::line(text))
        .iter()
        .enumerate()
        .try_for_each(|(row, part)| writeln!(f, "{:<10}{part}", if row == 0 { subject } else { "" }))
}

fn work_words(work: &Work) -> String {
    let kind = work.kind.name();
    let mut words = format!("{} {kind}", counted(work.clients, "client"));
    words += &work.operations.map_or(String::new(), |operations| format!(", {}", counted(operations, "operation")));
    words += &work.rate.map_or(String::new(), |rate| format!(", {}", show_rate(rate)));
    words + &format!(", values of {} bytes, reads {}", work.value_bytes, keys::word_for(keys::READS, &work.reads))
}

/// A text in lines of at most 100 columns, broken after spaces.
fn fold(text: &str) -> Vec<String> {
    textwrap::wrap(text, plain::wrapping(100).break_words(false)).into_iter().map(String::from).collect()
}
