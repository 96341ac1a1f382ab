//! Reads the properties file of a node: applies the overrides, replaces variables, and converts the result.

use std::path::Path;

use crate::log::FileName;
use crate::node::settings::properties::{Properties, Property};
use crate::node::settings::{Controller, ServerConfig, has_effect, misreading};
use crate::os::limited_read;
use crate::server::providers::{Providers, Variable};

/// The configuration in a file, which is read only once, because it may be a pipe. An error does not name the file.
pub(in crate::server) fn read(file: &Path, overrides: &[(String, String)]) -> Result<ServerConfig, String> {
    settings_of(read_properties(file)?, overrides)
}

/// The configuration that these properties and overrides give.
pub(crate) fn settings_of(mut properties: Properties, overrides: &[(String, String)]) -> Result<ServerConfig, String> {
    for (key, value) in overrides {
        properties.set_override(key, value);
    }
    let literal = literal_directory(&properties);
    let providers = replace_variables(&mut properties)?;
    check_new_directories(&properties).map_err(|why| providers.hide(&why))?;
    let mut config = ServerConfig::of(&properties).map_err(|error| providers.hide(&error.to_string()))?;
    config.warnings.iter_mut().for_each(|warning| *warning = providers.hide(warning));
    config.warnings.extend(providers.unsupported());
    config.warnings.extend(literal);
    Ok(config)
}

/// The properties in a user's file. An error does not name the file.
pub(crate) fn read_properties(file: &Path) -> Result<Properties, String> {
    let bytes = limited_read::read(file, FILE_MEBIBYTES_MAX).map_err(|error| error.to_string())?;
    Properties::parse(&bytes).map_err(|error| error.to_string())
}

/// The controller that these properties describe.
pub(in crate::server) fn controller(mut properties: Properties) -> Result<Controller, String> {
    let providers = replace_variables(&mut properties)?;
    Controller::of(&properties).map_err(|error| providers.hide(&error.to_string()))
}

fn replace_variables(properties: &mut Properties) -> Result<Providers, String> {
    let mut providers = Providers::new(properties.iter().map(|property| (&property.key, &property.value)));
    let is_literal = literal_directory(properties).is_some();
    for property in properties.iter_mut().filter(|property| has_effect(&property.key)) {
        if !is_literal || !DIRECTORY_KEYS.contains(&&property.key[..]) {
            property.value = replaced(property, &mut providers).map_err(|why| format!("{}: {why}", property.origin))?;
        }
    }
    Ok(providers)
}

fn replaced(Property { key, value, .. }: &Property, providers: &mut Providers) -> Result<String, String> {
    // Kafka would make a directory with the variable in its name.
    match providers.unlisted(value).filter(|_| DIRECTORY_KEYS.contains(&&key[..])) {
        Some(variable) => {
            Err(format!("{key}: cannot replace {variable}: config.providers does not list {}", variable.provider()))
        }
        None => providers.replace(key, value),
    }
}

/// Refuses a directory that does not exist yet, if the missing part of its path looks misread.
fn check_new_directories(properties: &Properties) -> Result<(), String> {
    for property in DIRECTORY_KEYS.iter().filter_map(|key| properties.find(key)) {
        let is_list = property.key != "metadata.log.dir";
        for directory in property.value.split(|character| is_list && character == ',') {
            let path = Path::new(directory.trim());
            let existing = path.ancestors().find(|above| above.exists());
            let missing = existing.and_then(|existing| path.strip_prefix(existing).ok()).unwrap_or(path);
            if let Some(sentence) = misreading(property, &missing.to_string_lossy()) {
                return Err(format!("{sentence}. If you mean that very name, create the directory first"));
            }
        }
    }
    Ok(())
}

/// The warning if the log is in a directory that has a variable in its name, as earlier versions made them. The node
/// stays there, because it would lose its records and votes in another directory.
fn literal_directory(properties: &Properties) -> Option<String> {
    let mut given = DIRECTORY_KEYS.iter().filter_map(|key| properties.find(key));
    let Property { key, value, origin } = given.find(|property| !property.value.trim().is_empty())?;
    let directory = value.split(',').map(str::trim).find(|directory| !directory.is_empty())?;
    let (_, variable, _) = Variable::find(directory)?;
    Path::new(directory).join(FileName::MetaProperties.to_string()).exists().then(|| {
        format!(
            "{origin}: {key}: {variable} is not replaced, because a formatted directory has the very name {directory}. \
             To use the variable, stop the node and move that directory to the place that the variable names"
        )
    })
}

/// The largest file of properties, and the largest file that a config provider reads.
pub(in crate::server) const FILE_MEBIBYTES_MAX: u64 = 1;

/// The keys that name directories. The first one that is set names the directory of the log.
const DIRECTORY_KEYS: [&str; 3] = ["metadata.log.dir", "log.dirs", "log.dir"];
