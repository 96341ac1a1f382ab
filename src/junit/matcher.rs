//! The ways in which Surefire and Gradle match the name of a class or of a method.

use std::collections::BTreeSet;

/// One half of a pattern. `*` and `?` are wildcards, except in a regular expression.
#[derive(Clone, Debug)]
pub(super) enum Matcher {
    /// The whole text.
    Text(String),
    /// A class with or without its package.
    Class(String),
    /// The parts of the path of a class file, where `**` stands for any folders.
    File(Vec<String>),
    /// An expression of Java, and the names that a JVM has found to match.
    Regex(String, BTreeSet<String>),
}

impl Matcher {
    /// As `ResolvedTest` of Surefire reads an include.
    pub fn of_file(pattern: &str) -> Matcher {
        let stem = [".java", ".class", ".*"].iter().find_map(|end| pattern.strip_suffix(end)).unwrap_or(pattern);
        let parts = stem.trim_start_matches('/').split(['/', '.']).map(|it| if it.is_empty() { "**" } else { it });
        Matcher::File(["**"].into_iter().chain(parts).map(str::to_owned).collect())
    }

    /// A class has its binary name.
    pub fn matches(&self, name: &str) -> bool {
        match self {
            Matcher::Text(pattern) => fits(pattern, name),
            Matcher::Class(pattern) => {
                fits(pattern, name) || name.match_indices('.').any(|(at, _)| fits(pattern, &name[at + 1..]))
            }
            Matcher::File(parts) => fits_path(parts, &Vec::from_iter(name.split('.'))),
            Matcher::Regex(_, matched) => matched.contains(name),
        }
    }

    /// The pattern, if it has no wildcard.
    pub fn literal(&self) -> Option<&str> {
        match self {
            Matcher::Text(pattern) | Matcher::Class(pattern) if !pattern.contains(['*', '?']) => Some(pattern),
            _ => None,
        }
    }
}

/// As `TestFilter` of Gradle matches a class, or `class.method`.
pub(super) fn fits_in_gradle(pattern: &str, class: &str, method: &str) -> bool {
    let class = class_in_gradle(pattern, class);
    fits(pattern, &format!("{class}.{method}")) || with_enclosing(class).any(|class| fits(pattern, class))
}

/// Whether [`fits_in_gradle`] may hold for a method of this class.
pub(super) fn may_fit_in_gradle(pattern: &str, class: &str) -> bool {
    let start = pattern.split(['*', '?']).next().unwrap_or_default();
    start.bytes().zip(class_in_gradle(pattern, class).bytes()).all(|(left, right)| left == right)
}

/// The classes that enclose this class, the outermost first, and then the class itself.
pub(super) fn with_enclosing(class: &str) -> impl Iterator<Item = &str> {
    class.match_indices('$').map(|(at, _)| &class[..at]).chain([class])
}

/// The name behind the last dot.
pub(super) fn without_package(class: &str) -> &str {
    class.rsplit('.').next().unwrap_or(class)
}

fn class_in_gradle<'a>(pattern: &str, class: &'a str) -> &'a str {
    if pattern.starts_with(char::is_uppercase) { without_package(class) } else { class }
}

fn fits_path(parts: &[String], path: &[&str]) -> bool {
    match parts.split_first() {
        None => path.is_empty(),
        Some((first, rest)) if first == "**" => (0..=path.len()).any(|skipped| fits_path(rest, &path[skipped..])),
        Some((first, rest)) => path.first().is_some_and(|it| fits(first, it)) && fits_path(rest, &path[1..]),
    }
}

/// After a mismatch, the last `*` takes one more letter.
fn fits(pattern: &str, text: &str) -> bool {
    let (mut pattern, mut text, mut star) = (pattern.chars(), text.chars(), None);
    loop {
        match (pattern.next(), text.clone().next()) {
            (Some('*'), _) => star = Some((pattern.clone(), text.clone())),
            (wanted, None) => return wanted.is_none(),
            (Some(wanted), Some(found)) if wanted == '?' || wanted == found => _ = text.next(),
            _ => {
                let Some((after, rest)) = &mut star else { return false };
                rest.next();
                (pattern, text) = (after.clone(), rest.clone());
            }
        }
    }
}
