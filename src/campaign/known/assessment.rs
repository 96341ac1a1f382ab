//! The part of a finding's record that is written for operators: the harm, the advice, and the affected releases.
//!
//! No run reads an assessment. `kraftbed list findings` prints it, and the pages about the findings are generated from it.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::adapters::lists::Version;
use crate::campaign::known::ShownBy;
use crate::campaign::known::versions::Versions;

/// The meaning of a finding for the operators of a core.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Assessment {
    /// A lower rank is graver. Findings can share a rank, and the lists of Kafka share one scale.
    pub rank: u32,
    pub group: Option<Group>,
    pub component: Option<Component>,
    pub harm: String,
    /// The settings and events that the harm needs.
    pub conditions: Option<String>,
    pub advice: Option<Advice>,
    /// The first report of the defect, or `kraftbed`.
    pub credit: String,
    /// Whether unmodified servers have shown the defect outside the simulator.
    pub real_servers: Option<String>,
    /// The release whose sources the fix of a backport changes.
    pub backport_to: Option<String>,
    #[serde(default)]
    pub releases: Releases,
    /// The reason why the finding has no ticket, or details of its cause.
    pub remark: Option<String>,
}

/// A finding that has no workaround and no listed violation, so a run that meets it fails.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnhandledFinding {
    pub name: String,
    pub about: String,
    pub ticket: Option<String>,
    /// `None` if no scenario is known to show the finding.
    pub shown_by: Option<ShownBy>,
    pub assessment: Assessment,
}

/// The table of a finding on the page of its core. Each finding in Kafka has a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Group {
    /// This repository has a ticket, a test and a fix for Kafka's default release.
    Ticket,
    /// This repository has a ticket, a test and a fix for a release that lacks a newer fix.
    Backport,
    /// Kafka's tracker has a ticket.
    Reported,
    /// The harm is too small or too rare for a ticket.
    Lesser,
    Cosmetic,
    /// The fix of another finding removes this one.
    Symptom,
    /// Only POSIX's model of a power loss shows the finding.
    UnusualDisks,
    ByDesign,
    Undecided,
}

/// The part of Kafka whose release decides whether a cluster has the defect.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Component {
    Broker,
    Controller,
    Client,
    RaftClient,
    Tool,
}

/// A way for an operator to avoid the harm.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Advice {
    pub text: String,
    /// The trial and its result; `None` if the advice only follows from the cause.
    pub tried: Option<String>,
    /// Whether that trial has covered only a part of the advice.
    #[serde(default)]
    pub in_part: bool,
}

/// The releases with the defect, and the evidence for each.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Releases {
    /// `None` if these are the finding's `versions`, which switch its workaround.
    pub affected: Option<Versions>,
    #[serde(default)]
    pub run: Vec<String>,
    #[serde(default)]
    pub read: Vec<ReadReleases>,
    pub note: Option<String>,
}

/// Releases whose source has the cause.
#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "Value")]
pub enum ReadReleases {
    One(String),
    Range(Versions),
}

/// The reason to believe that a release has a defect.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Evidence {
    /// A test or a simulation has shown the defect in this release.
    Run,
    /// The source of this release has the cause.
    Read,
    /// The release was not examined, and no fix for it is known.
    Inferred,
}

impl Releases {
    /// The evidence for an affected release.
    pub fn evidence(&self, release: &str) -> Evidence {
        if self.run.iter().any(|run| run == release) {
            Evidence::Run
        } else if self.read.iter().any(|read| read.contain(release)) {
            Evidence::Read
        } else {
            Evidence::Inferred
        }
    }
}

impl ReadReleases {
    fn contain(&self, release: &str) -> bool {
        match self {
            ReadReleases::One(read) => read == release,
            ReadReleases::Range(range) => range.contain(Version::parse(release)),
        }
    }
}

impl TryFrom<Value> for ReadReleases {
    type Error = String;

    fn try_from(value: Value) -> Result<ReadReleases, String> {
        match value {
            Value::String(release) => Ok(ReadReleases::One(release)),
            range => Versions::try_from(range).map(ReadReleases::Range),
        }
    }
}

impl Component {
    /// The words for people.
    pub fn words(self) -> &'static str {
        match self {
            Component::Broker => "broker",
            Component::Controller => "controller",
            Component::Client => "client",
            Component::RaftClient => "Raft client",
            Component::Tool => "tool",
        }
    }
}

impl Evidence {
    /// The word in all outputs.
    pub fn word(self) -> &'static str {
        match self {
            Evidence::Run => "run",
            Evidence::Read => "read",
            Evidence::Inferred => "inferred",
        }
    }
}
