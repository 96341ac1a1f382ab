//! Warns of texts in a properties file that Java, and so this node, reads in another way than their author may expect.
//!
//! A wrong number is refused. A wrong path or name is a path or a name, too: the node would start in another directory.

use crate::node::settings::properties::{Origin, Property};
use crate::node::settings::{Settings, items};

impl Settings<'_> {
    /// One sentence for each path or name that may be misread.
    pub(super) fn misread_texts(&self) -> Vec<String> {
        let texts = ["log.dirs", "log.dir", "metadata.log.dir", "cluster.id", "kraftbed.topic"];
        texts.into_iter().filter_map(|key| self.given(key)).filter_map(warning).collect()
    }
}

fn warning(text: &Property) -> Option<String> {
    let (origin, key, value) = (text.origin, &text.key, text.value.trim());
    // Java reads properties as ISO-8859-1, but most editors write UTF-8.
    if let (Origin::Line(_), Some(meant)) = (origin, text.as_utf8()) {
        let escaped: String = meant.encode_utf16().map(escape).collect();
        return Some(format!(
            "{origin}: {key} is read as ISO-8859-1, as in Java: {value}. For {meant}, write {escaped}"
        ));
    }
    let is_quoted = |item: &str| {
        let within = |quote| item.strip_prefix(quote).is_some_and(|rest: &str| rest.ends_with(quote));
        within('"') || within('\'')
    };
    let is_for_a_shell = |item: &str| item.starts_with(['~', '$']) || item.contains("${");
    let why = match () {
        () if items(value).any(is_quoted) => "quotes are part of a value",
        () if value.contains(" #") => "# begins a comment only at the start of a line",
        () if items(value).any(is_for_a_shell) => "~ and $ are not replaced",
        () => return None,
    };
    Some(format!("{origin}: {key} is {value}, as in Java: {why}"))
}

/// A UTF-16 unit as it is written in a properties file.
fn escape(unit: u16) -> String {
    match unit {
        0x20..=0x7e => char::from(unit as u8).to_string(),
        _ => format!("\\u{unit:04x}"),
    }
}
