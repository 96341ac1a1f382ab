//! Finds texts in a properties file that Java, and so this node, reads in another way than their author may expect.
//!
//! A wrong number is refused. A wrong name is a name, too, so it causes a warning. The server refuses to create a directory with
//! such a name, because the node would start there without its records.

use crate::node::settings::properties::{Origin, Property};
use crate::node::settings::{Settings, items};

impl Settings<'_> {
    /// One sentence for each name that may be misread.
    pub(super) fn misread_texts(&self) -> Vec<String> {
        let names = ["cluster.id", "kraftbed.topic"].into_iter().filter_map(|key| self.given(key));
        names.filter_map(|name| misreading(name, &name.value)).collect()
    }
}

/// The sentence about a property if this part of its value may be misread.
pub(crate) fn misreading(text: &Property, part: &str) -> Option<String> {
    let (origin, key, value, part) = (text.origin, &text.key, text.value.trim(), part.trim());
    // Java reads properties as ISO-8859-1, but most editors write UTF-8.
    if let (Origin::Line(_), Some(meant)) = (origin, text.as_utf8().filter(|_| !part.is_ascii())) {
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
        () if items(part).any(is_quoted) => "quotes are part of a value",
        () if part.contains(" #") => "# begins a comment only at the start of a line",
        () if items(part).any(is_for_a_shell) => "~ and $ are not replaced",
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
