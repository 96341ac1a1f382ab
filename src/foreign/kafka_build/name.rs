//! The name of a core that is Kafka: `kafka:VERSION` or `kafka:PATH`, and then ` patch:FOLDER` if it has a patch.
//!
//! The patch is part of the name, so plans, results and shrunk scenarios carry it like the version.

use std::fmt;
use std::path::{Path, PathBuf};

use crate::sim::foreign::core::{split_settings, with_setting};

/// A build of Kafka, with its patch. Folders are as the user typed them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Kafka<'a> {
    pub origin: Origin<'a>,
    pub patch: Option<&'a str>,
}

/// Where Kafka's classes come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Origin<'a> {
    /// A version in a Maven repository. It begins with a digit.
    Version(&'a str),
    /// A built checkout, an unpacked release, or a folder of jars.
    Folder(&'a str),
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
        let core = split_settings(core).0;
        let (build, patch) = core.split_once(PATCH).map_or((core, None), |(build, patch)| (build, Some(patch)));
        let text = if build == "kafka" { DEFAULT_VERSION } else { build.strip_prefix("kafka:")? };
        Some(Kafka { origin: Origin::of(text), patch })
    }

    /// Whether it has code from a folder, which can be any program.
    pub fn is_local(&self) -> bool {
        self.patch.is_some() || matches!(self.origin, Origin::Folder(_))
    }
}

impl fmt::Display for Kafka<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Origin::Version(text) | Origin::Folder(text)) = self.origin;
        write!(f, "kafka:{text}")?;
        self.patch.map_or(Ok(()), |patch| write!(f, "{PATCH}{patch}"))
    }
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

/// The version of `kafka` without one.
pub(crate) const DEFAULT_VERSION: &str = "4.3.1";

const PATCH: &str = " patch:";
