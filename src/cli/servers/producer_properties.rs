//! Where the load tools' producer properties come from, in the order in which they win.

use std::error::Error;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use crate::cli::shared::stdout::complain;
use crate::node::settings::properties::Properties;
use crate::server::load::settings::ProducerProperties;

/// Old and new spellings; of each pair at most one is given.
#[derive(Clone, Copy, Debug)]
pub struct Sources<'a> {
    /// `--bootstrap-server`
    pub bootstrap_server: Option<&'a str>,
    /// `--producer-props`
    pub old_pairs: Option<&'a [String]>,
    /// `--command-property`
    pub pairs: Option<&'a [String]>,
    /// `--producer.config`
    pub old_file: Option<&'a Path>,
    /// `--command-config`
    pub file: Option<&'a Path>,
    /// Writes a line about a deprecated option: to stdout as Kafka does, unless a program reads that.
    pub notice: fn(&str),
}

impl Sources<'_> {
    /// Whether any of them but `--bootstrap-server` is given.
    pub fn is_any(&self) -> bool {
        self.old_pairs.is_some() || self.pairs.is_some() || self.old_file.is_some() || self.file.is_some()
    }

    /// Reads the properties: the file, then the pairs, then the server, where later ones win. Names deprecated options
    /// ([`Sources::notice`]), and unknown properties on stderr.
    pub fn read(&self, client_id: &str) -> Result<ProducerProperties, Box<dyn Error>> {
        let mut properties = ProducerProperties::default();
        self.read_over(&mut properties)?;
        if properties.find("client.id").is_none() {
            properties.set("client.id", client_id);
        }
        Ok(properties)
    }

    /// The same, over properties that are there already.
    pub fn read_over(&self, properties: &mut ProducerProperties) -> Result<(), Box<dyn Error>> {
        self.say_what_is_old();
        if let Some(file) = self.file.or(self.old_file) {
            for property in read_properties(file)?.iter() {
                properties.set(&property.key, &property.value);
            }
        }
        for pair in self.pairs.or(self.old_pairs).unwrap_or_default() {
            let pieces: Vec<&str> = pair.split('=').collect();
            match pieces[..] {
                [key, value] if !value.is_empty() => properties.set(key, value),
                _ => return Err(format!("java.lang.IllegalArgumentException: Invalid property: {pair}").into()),
            }
        }
        if let Some(server) = self.bootstrap_server {
            properties.set("bootstrap.servers", server);
        }
        for key in properties.unknown() {
            complain(format_args!("The configuration '{key}' was supplied but isn't a known config."));
        }
        Ok(())
    }

    fn say_what_is_old(&self) {
        for (is_used, old, new) in [
            (self.old_pairs.is_some(), "--producer-props", "--command-property"),
            (self.old_file.is_some(), "--producer.config", "--command-config"),
        ] {
            if is_used {
                (self.notice)(&format!(
                    "Option {old} has been deprecated and will be removed in a future version. Use {new} instead."
                ));
            }
        }
    }
}

/// Reads a file of client properties.
pub fn read_properties(file: &Path) -> Result<Properties, Box<dyn Error>> {
    Ok(crate::server::config_file::read_properties(file).map_err(|why| format!("{}: {why}", file.display()))?)
}

/// A path as Java's `toAbsolutePath` shows it.
pub fn absolute(file: &Path) -> PathBuf {
    std::path::absolute(file).unwrap_or_else(|_| file.to_owned())
}

/// Says why the tool cannot go on, as a JVM would, and how the process is to end.
pub fn thread_died(error: &(impl Display + ?Sized)) -> ExitCode {
    complain(format_args!("Exception in thread \"main\" {error}"));
    ExitCode::FAILURE
}
