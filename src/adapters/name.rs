//! The name of a shipped core: `NAME`, `NAME:VERSION` or `NAME:PATH`, and then ` patch:FOLDER` if Kafka has a patch.
//!
//! The patch is part of the name, so plans, results and shrunk scenarios carry it like the version.

use std::fmt;
use std::path::{Path, PathBuf};

pub(crate) use crate::adapters::shipped::KafkaPart;
use crate::adapters::shipped::{Adapter, Shipped};
use crate::sim::adapter_protocol::core::{split_settings, with_setting};

/// The parts of such a name. Folders are as the user typed them.
#[derive(Clone, Copy)]
pub(crate) struct CoreName<'a> {
    pub shipped: &'static Shipped,
    /// `None` for the default version.
    pub origin: Option<Origin<'a>>,
    patch: Option<&'a str>,
}

/// A build of Kafka, with its patch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kafka<'a> {
    pub part: KafkaPart,
    pub origin: Origin<'a>,
    pub patch: Option<&'a str>,
}

/// Where the code under test comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin<'a> {
    /// A published version. It begins with a digit.
    Version(&'a str),
    /// A checkout. For Kafka it is built, or else an unpacked release or a folder of jars.
    Folder(&'a str),
}

impl<'a> CoreName<'a> {
    /// `None` for a shell command. Settings are ignored.
    pub fn parse(core: &'a str) -> Option<CoreName<'a>> {
        let split = |text: &'a str, at| text.split_once(at).map_or((text, None), |(head, tail)| (head, Some(tail)));
        let (build, patch) = split(split_settings(core).0, PATCH);
        let (name, origin) = split(build, ":");
        let shipped = Shipped::find(name)?;
        if let Adapter::Kafka(_) = shipped.adapter {
            return Some(CoreName { shipped, origin: origin.map(Origin::of), patch });
        }
        let tag = origin.and_then(|text| text.strip_prefix('v')).map(Origin::of);
        let origin = tag.filter(|tag| matches!(tag, Origin::Version(_))).or(origin.map(Origin::of));
        (patch.is_none() && (origin.is_none() || shipped.package.is_some())).then_some(CoreName {
            shipped,
            origin,
            patch,
        })
    }

    /// `None` for another core.
    pub fn kafka(self) -> Option<Kafka<'a>> {
        let Adapter::Kafka(part) = self.shipped.adapter else { return None };
        Some(Kafka { part, origin: self.origin.unwrap_or(Origin::Version(DEFAULT_VERSION)), patch: self.patch })
    }
}

impl Origin<'_> {
    /// The meaning of the text behind the colon of a core's name.
    pub fn of(text: &str) -> Origin<'_> {
        let is_version = text.starts_with(|first: char| first.is_ascii_digit())
            && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b".-".contains(&byte));
        if is_version { Origin::Version(text) } else { Origin::Folder(text) }
    }
}

impl<'a> Kafka<'a> {
    /// `None` for another core. Switches are ignored.
    pub fn parse(core: &'a str) -> Option<Kafka<'a>> {
        CoreName::parse(core)?.kafka()
    }
}

impl fmt::Display for Kafka<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Origin::Version(text) | Origin::Folder(text)) = self.origin;
        write!(f, "{}:{text}", self.part.name())?;
        self.patch.map_or(Ok(()), |patch| write!(f, "{PATCH}{patch}"))
    }
}

/// Whether this core can be any program: a shell command, or a shipped core with code from a folder.
pub(crate) fn is_command(core: &str) -> bool {
    CoreName::parse(core).is_none_or(|name| name.patch.is_some() || matches!(name.origin, Some(Origin::Folder(_))))
}

/// The core with this patch in place of its own, and with its switches. Another core than Kafka stays as it is.
pub(crate) fn with_patch(core: &str, patch: Option<&str>) -> String {
    let Some(kafka) = Kafka::parse(core) else { return core.to_owned() };
    let patched = Kafka { patch, ..kafka }.to_string();
    split_settings(core).1.iter().fold(patched, |core, switch| with_setting(&core, switch))
}

/// The folder that a name stands for. A shell leaves the `~` in `kafka:~/kafka` alone.
pub(crate) fn folder(typed: &str) -> PathBuf {
    match (Path::new(typed).strip_prefix("~"), std::env::home_dir()) {
        (Ok(below), Some(home)) => home.join(below),
        _ => PathBuf::from(typed),
    }
}

/// The version of `kafka` and `kafka-server` without one.
pub(crate) const DEFAULT_VERSION: &str = "4.3.1";

const PATCH: &str = " patch:";
