//! Replaces variables in properties, as Kafka's config providers do: `${env:NAME}`, `${file:PATH:KEY}` and
//! `${directory:PATH:FILE}`.
//!
//! The same properties define the providers: `config.providers` lists their names, `config.providers.NAME.class` says
//! what each one is, and `config.providers.NAME.param.*` limits what it may read. (Kafka: `ConfigTransformer`,
//! `AbstractConfig.instantiateConfigProviders`.)
//!
//! Callers pass only the properties that have an effect here. So the passwords of TLS and SASL are never read, and a
//! provider that serves only such keys may be of any class. Kafka keeps a variable without a value as text; here it is
//! an error.

#![expect(clippy::disallowed_methods, reason = "providers read the environment and files")]

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Component, Path, PathBuf};

use regex_lite::Regex;

use crate::node::settings::is_provider_key;
use crate::node::settings::properties::Properties;
use crate::os::limited_read;
use crate::server::config_file::FILE_MEBIBYTES_MAX;
use crate::sort::{Sort, map_of};

/// The providers of one configuration, and the values that they have supplied. These may be secrets, so there is no
/// `Debug`.
pub(crate) struct Providers {
    /// `config.providers` and the keys below it.
    definitions: BTreeMap<String, String>,
    /// The names in `config.providers`.
    names: BTreeSet<String>,
    supplied: Vec<Supplied>,
}

/// A value that replaced a variable in the property `key`.
struct Supplied {
    key: String,
    variable: String,
    value: String,
}

/// `${provider:name}` or `${provider:path:name}`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Variable<'a> {
    text: &'a str,
    provider: &'a str,
    path: &'a str,
    name: &'a str,
}

impl Providers {
    /// The providers that these keys and values define.
    pub(crate) fn new<'a>(properties: impl Iterator<Item = (&'a String, &'a String)>) -> Providers {
        let definitions = properties.filter(|(key, _)| is_provider_key(key));
        let definitions = map_of(definitions.map(|(key, value)| (key.clone(), value.trim().to_owned())));
        let list = definitions.get("config.providers").map_or("", String::as_str);
        let names = list.split(',').map(str::trim).filter(|name| !name.is_empty()).map(str::to_owned).collect();
        Providers { definitions, names, supplied: Vec::new() }
    }

    /// The value of the property `key`, with its variables replaced. As in Kafka, the variable of a provider that is not
    /// in `config.providers` is plain text, and a supplied value is not searched for further variables.
    pub(crate) fn replace(&mut self, key: &str, value: &str) -> Result<String, String> {
        let (mut replaced, mut rest) = (String::new(), value);
        while let Some((before, variable, after)) = Variable::find(rest) {
            replaced.push_str(before);
            if self.is_listed(variable) {
                if self.supplied.len() == VARIABLES_MAX {
                    return Err(format!("{key}: found more than {VARIABLES_MAX} variables, expected at most so many"));
                }
                let value = self.look_up(variable).map_err(|why| format!("{key}: cannot replace {variable}: {why}"))?;
                replaced.push_str(&value);
                self.supplied.push(Supplied { key: key.to_owned(), variable: variable.to_string(), value });
            } else {
                replaced.push_str(variable.text);
            }
            rest = after;
        }
        Ok(replaced + rest)
    }

    /// The first variable in this value whose provider is not in `config.providers`.
    pub(crate) fn unlisted<'a>(&self, value: &'a str) -> Option<Variable<'a>> {
        let found = std::iter::successors(Variable::find(value), |(_, _, after)| Variable::find(after));
        found.map(|(_, variable, _)| variable).find(|variable| !self.is_listed(*variable))
    }

    /// One sentence for each listed provider that cannot supply values here.
    pub(crate) fn unsupported(&self) -> Vec<String> {
        self.names.iter().filter_map(|name| self.class(name).err()).collect()
    }

    /// A message about properties, with each supplied value replaced by its variable. A message may quote a value in
    /// parts, escaped, or in another case.
    pub(crate) fn hide(&self, message: &str) -> String {
        let mentioned = self.supplied.iter().filter_map(|supplied| Some((message.find(&supplied.key)?, supplied)));
        let mut secrets: Vec<(usize, String, &str)> = Vec::new();
        for (from, Supplied { key, variable, value }) in mentioned {
            let parts = value.split([',', '@', ':', '/']).chain(value.split(',')).chain([&value[..]]).map(str::trim);
            for part in parts.filter(|part| !part.is_empty()) {
                let quoted = format!("{part:?}");
                let spellings = [part, &quoted[1..quoted.len() - 1]];
                secrets.extend(spellings.map(|text| (from + key.len(), text.to_ascii_lowercase(), &variable[..])));
            }
        }
        secrets.sort_stable_by_key(|(_, text, _)| Reverse(text.len()));
        let lowered = message.to_ascii_lowercase();
        let (mut hidden, mut at) = (String::new(), 0);
        while let Some(next) = message[at..].chars().next() {
            // Kafka's words put the value before the key: "Invalid value … for configuration …".
            let is_quoted = |from: usize| at >= from || message.starts_with("Invalid value");
            match secrets.iter().find(|(from, text, _)| is_quoted(*from) && is_word_at(&lowered, at, text)) {
                Some((_, text, variable)) => {
                    hidden.push_str(variable);
                    at += text.len();
                }
                None => {
                    hidden.push(next);
                    at += next.len_utf8();
                }
            }
        }
        hidden
    }

    fn is_listed(&self, variable: Variable<'_>) -> bool {
        self.names.contains(variable.provider)
    }

    fn class(&self, provider: &str) -> Result<Class, String> {
        let key = format!("config.providers.{provider}.class");
        let class = self.definitions.get(&key).ok_or_else(|| format!("{key} is missing"))?;
        match class.strip_prefix(PACKAGE) {
            Some("EnvVarConfigProvider") => Ok(Class::Environment),
            Some("FileConfigProvider") => Ok(Class::File),
            Some("DirectoryConfigProvider") => Ok(Class::Directory),
            _ => Err(format!(
                "the config provider {class} is not supported: expected {PACKAGE}EnvVarConfigProvider, \
                 FileConfigProvider or DirectoryConfigProvider"
            )),
        }
    }

    /// The key and the value of a provider's parameter, if it is set.
    fn parameter(&self, provider: &str, name: &str) -> Option<(&String, &String)> {
        self.definitions.get_key_value(&format!("config.providers.{provider}.param.{name}"))
    }

    fn look_up(&self, variable: Variable<'_>) -> Result<String, String> {
        match self.class(variable.provider)? {
            Class::Environment => self.environment_variable(variable),
            Class::File => property_of_file(&self.allowed_path(variable)?, variable.name),
            Class::Directory => file_of_directory(&self.allowed_path(variable)?, variable.name),
        }
    }

    fn environment_variable(&self, Variable { provider, path, name, .. }: Variable<'_>) -> Result<String, String> {
        if !path.is_empty() {
            return Err(format!("expected ${{{provider}:NAME}}, without a path or a default value"));
        }
        if let Some((key, pattern)) = self.parameter(provider, "allowlist.pattern") {
            let whole = Regex::new(pattern).and_then(|_| Regex::new(&format!("^(?:{pattern})$")));
            let whole = whole.map_err(|error| format!("{key}: cannot use the pattern {pattern}: {error}"))?;
            if !whole.is_match(name) {
                return Err(format!("{name} does not match {key}, which is {pattern}"));
            }
        }
        let value = std::env::var_os(name).ok_or_else(|| format!("the environment variable {name} is not set"))?;
        value.into_string().map_err(|_| format!("the environment variable {name} is not UTF-8"))
    }

    /// The variable's path, if `allowed.paths` allows it. (Kafka: `AllowedPaths`.)
    fn allowed_path(&self, Variable { provider, path, .. }: Variable<'_>) -> Result<PathBuf, String> {
        if path.is_empty() {
            return Err(format!("expected ${{{provider}:PATH:NAME}}"));
        }
        let Some((key, list)) = self.parameter(provider, "allowed.paths").filter(|(_, list)| !list.is_empty()) else {
            return Ok(path.into());
        };
        let allowed: Vec<PathBuf> = list.split_terminator(',').map(|root| normalized(root.trim())).collect();
        if let Some(wrong) = allowed.iter().find(|root| !root.is_absolute() || !root.exists()) {
            return Err(format!("{key}: expected absolute paths that exist, found {:?}", wrong.display()));
        }
        let wanted = normalized(path);
        match allowed.iter().any(|root| wanted.starts_with(root)) {
            true => Ok(wanted),
            false => Err(format!("{path} is outside {key}, which is {list}")),
        }
    }
}

/// The providers that come with Kafka.
#[derive(Clone, Copy, Debug)]
enum Class {
    Environment,
    File,
    Directory,
}

impl<'a> Variable<'a> {
    /// The first variable in a value, with the text before and after it. (Kafka: `ConfigTransformer.DEFAULT_PATTERN`.)
    pub(crate) fn find(value: &'a str) -> Option<(&'a str, Variable<'a>, &'a str)> {
        let mut unread = value;
        loop {
            let start = value.len() - unread.len() + unread.find("${")?;
            let (inner, after) = value[start + 2..].split_once('}')?;
            if let Some((provider, rest)) = inner.split_once(':') {
                let (path, name) = rest.split_once(':').unwrap_or(("", rest));
                let text = &value[start..value.len() - after.len()];
                return Some((&value[..start], Variable { text, provider, path, name }, after));
            }
            unread = after;
        }
    }

    /// The name of its provider.
    pub(crate) fn provider(&self) -> &'a str {
        self.provider
    }
}

impl fmt::Display for Variable<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.text)
    }
}

fn property_of_file(file: &Path, key: &str) -> Result<String, String> {
    // Kafka reads this file as UTF-8. The parser takes bytes for ISO-8859-1, unless they are UTF-16.
    let text = format!("\u{feff}{}", read(file)?.trim_start_matches('\u{feff}'));
    let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let properties = Properties::parse(&bytes)
        .map_err(|error| format!("{}: line {}: \\u: expected four hexadecimal digits", file.display(), error.line))?;
    let property = properties.find(key).ok_or_else(|| format!("{} has no key {key}", file.display()))?;
    Ok(property.value.clone())
}

fn file_of_directory(directory: &Path, name: &str) -> Result<String, String> {
    // A path in place of the name could leave `allowed.paths`.
    match name.contains('/') {
        true => Err(format!("expected the name of a file in {}, found the path {name}", directory.display())),
        false => read(&directory.join(name)),
    }
}

fn read(file: &Path) -> Result<String, String> {
    let bytes = limited_read::read(file, FILE_MEBIBYTES_MAX).map_err(|error| format!("{}: {error}", file.display()))?;
    String::from_utf8(bytes).map_err(|error| format!("{}: {}", file.display(), error.utf8_error()))
}

/// The path without `..`. Links are not followed, as in Java's `Path.normalize`.
fn normalized(path: &str) -> PathBuf {
    let mut normal = PathBuf::new();
    for component in Path::new(path).components() {
        match component {
            Component::ParentDir => drop(normal.pop()),
            other => normal.push(other),
        }
    }
    normal
}

/// Whether `word` stands in `text` at this byte, and is not part of a longer word or number.
fn is_word_at(text: &str, at: usize, word: &str) -> bool {
    let is_joined =
        |left: &str, right: &str| left.ends_with(char::is_alphanumeric) && right.starts_with(char::is_alphanumeric);
    text[at..].strip_prefix(word).is_some_and(|after| !is_joined(&text[..at], word) && !is_joined(word, after))
}

/// Each variable may read a file.
const VARIABLES_MAX: usize = 100;

const PACKAGE: &str = "org.apache.kafka.common.config.provider.";
