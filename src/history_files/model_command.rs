//! A model that is a command in any language. `tests/histories/MODELS.md` describes the protocol.
//!
//! ```text
//! ← {"initial": 0, "key": "key", "read_only": ["get"], "ignores": ["client"]}
//! → {"state":0,"operation":{"f":"add","key":"a","outcome":"ok","value":2}}
//! ← [2]
//! ```
//!
//! A state goes back to the command exactly as the command wrote it, so large numbers and the order of keys survive.

use serde::Deserialize;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::history_files::model_cache::Source;
use crate::history_files::model_process::{Failure, ModelProcess, excerpt};

/// A command that has printed its first line.
pub(super) struct ModelCommand<'w> {
    process: ModelProcess<'w>,
    header: Header,
}

/// The first line of a command.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Header {
    initial: Box<RawValue>,
    /// The name of a field, or a JSON pointer such as `/value/0`.
    #[serde(default)]
    key: Option<String>,
    /// Values of `f`.
    #[serde(default)]
    read_only: Vec<String>,
    /// Names of fields.
    #[serde(default)]
    ignores: Vec<String>,
}

impl<'w> ModelCommand<'w> {
    /// Reads the first line of a command that has just started.
    pub fn new(mut process: ModelProcess<'w>) -> Result<ModelCommand<'w>, Failure> {
        let line = process.read_line()?;
        let wrong = |reason: String| {
            let expected = r#"a first line such as {"initial": null}"#;
            Failure::Broken(format!("printed {}: expected {expected}{reason}", excerpt(&line)))
        };
        if !line.trim_ascii_start().starts_with(b"{") {
            return Err(wrong(String::new()));
        }
        let header = serde_json::from_slice(&line).map_err(|error| wrong(format!(" ({error})")))?;
        Ok(ModelCommand { process, header })
    }
}

impl Source for ModelCommand<'_> {
    type State = Box<str>;

    fn initial(&self) -> Box<str> {
        self.header.initial.get().into()
    }

    fn step(&mut self, state: &Box<str>, operation: &str) -> Result<Vec<Box<str>>, Failure> {
        let question = format!("{{\"state\":{state},\"operation\":{operation}}}\n");
        let line = self.process.exchange(question.as_bytes())?;
        let states: Vec<&RawValue> = serde_json::from_slice(&line).map_err(|_| {
            Failure::Broken(format!("printed {}: expected a JSON array of the next states", excerpt(&line)))
        })?;
        Ok(states.into_iter().map(|state| state.get().into()).collect())
    }

    fn key(&self, operation: &Value) -> Result<Option<String>, String> {
        let Some(field) = &self.header.key else { return Ok(None) };
        let key = if field.starts_with('/') { operation.pointer(field) } else { operation.get(field) };
        let key = key.ok_or_else(|| format!("has the key {field}, which this operation lacks"))?;
        // Quotes tell a string from another value, and most strings need none for that.
        let is_plain = |text: &&str| !text.is_empty() && serde_json::from_str::<&RawValue>(text).is_err();
        Ok(Some(key.as_str().filter(is_plain).map_or_else(|| key.to_string(), str::to_owned)))
    }

    fn is_read_only(&self, operation: &Value) -> bool {
        self.header.read_only.iter().any(|name| operation["f"] == **name)
    }

    fn ignores(&self, field: &str) -> bool {
        self.header.ignores.iter().any(|name| name == field)
    }

    fn describe(&self, state: &Box<str>) -> String {
        state.to_string()
    }

    fn is_respelled(&self, state: &Box<str>, other: &Box<str>) -> bool {
        let [state, other] = [state, other].map(|text| serde_json::from_str::<Value>(text).ok());
        state.is_some() && state == other
    }

    fn bytes(&self) -> u64 {
        self.process.resident_bytes()
    }

    fn finish(&mut self) -> Result<(), Failure> {
        self.process.finish()
    }
}
