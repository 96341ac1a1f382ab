//! Reads a result, and says of a broken one where it is wrong, what was found there and what was expected.

use std::fmt;

use serde::de::DeserializeOwned;
use serde_json::Value;
use serde_path_to_error::{Path, Segment};

/// A value that does not fit its type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Misfit {
    /// Where: `runs[3].seed`; empty for the whole.
    pub place: String,
    /// The value there, as JSON.
    pub found: String,
    /// The values that the type takes, in words.
    pub expected: String,
}

impl fmt::Display for Misfit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\"{}\": found {}, expected {}", self.place, self.found, self.expected)
    }
}

impl std::error::Error for Misfit {}

/// Reads JSON as a type.
pub fn read<T: DeserializeOwned>(value: &Value) -> Result<T, Misfit> {
    let error = match serde_path_to_error::deserialize(value) {
        Ok(read) => return Ok(read),
        Err(error) => error,
    };
    let (path, why) = (error.path(), error.inner().to_string());
    let place = if path.iter().len() == 0 { String::new() } else { path.to_string() };
    if let Some(field) = why.strip_prefix("missing field `").and_then(|rest| rest.strip_suffix('`')) {
        // Serde does not say which type a missing field has. It says so of a field with a value of another type.
        let mut filled = value.clone();
        if let Some(object) = at(&mut filled, path).and_then(Value::as_object_mut) {
            let Some(found) = object.insert(field.to_owned(), Value::Null) else {
                return read(&filled).map_err(|misfit| Misfit { found: "nothing".to_owned(), ..misfit });
            };
            // Only a seed can be there and count as missing: see `seeds.rs`.
            let place = if place.is_empty() { field.to_owned() } else { format!("{place}.{field}") };
            return Err(Misfit { place, found: found.to_string(), expected: expected("u64") });
        }
    }
    let found = at(&mut value.clone(), path).map_or("nothing".to_owned(), |found| found.to_string());
    Err(Misfit { place, found, expected: expected(&why) })
}

fn at<'a>(value: &'a mut Value, path: &Path) -> Option<&'a mut Value> {
    path.iter().try_fold(value, |value, segment| match segment {
        Segment::Seq { index } => value.get_mut(*index),
        Segment::Map { key } => value.get_mut(key),
        Segment::Enum { .. } | Segment::Unknown => Some(value),
    })
}

/// The expectation in an error of serde, in words that do not speak of Rust.
fn expected(why: &str) -> String {
    let expected = why.rsplit_once("expected ").map_or(why, |(_, expected)| expected);
    let plain = match expected {
        "u64" | "u32" | "usize" | "f64" | "i64" => "a number",
        "a string" => "a text",
        "a boolean" => "true or false",
        "a sequence" => "a list",
        "a map" => "an object",
        _ if expected.starts_with("struct ") => "an object",
        _ => expected,
    };
    plain.to_owned()
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;
    use serde_json::json;

    use super::*;
    use crate::report::schema::Hexadecimal;

    #[derive(Debug, Deserialize)]
    #[expect(dead_code, reason = "only errors matter")]
    struct Outer {
        digest: Hexadecimal,
        runs: Vec<Inner>,
    }

    #[derive(Debug, Deserialize)]
    #[expect(dead_code, reason = "only errors matter")]
    struct Inner {
        seed: u64,
        names: Vec<String>,
    }

    #[test]
    fn errors_say_where_and_what_was_found_and_expected() {
        let digest = "0x0000000000000001";
        for (value, told) in [
            (json!({ "runs": [] }), "\"digest\": found nothing, expected a text"),
            (json!({ "digest": "7", "runs": [] }), "\"digest\": found \"7\", expected 0x and 16 digits"),
            (json!({ "digest": digest }), "\"runs\": found nothing, expected a list"),
            (json!({ "digest": digest, "runs": [7] }), "\"runs[0]\": found 7, expected an object"),
            (json!({ "digest": digest, "runs": [{}] }), "\"runs[0].seed\": found nothing, expected a number"),
            (json!({ "digest": digest, "runs": [{ "seed": -1 }] }), "\"runs[0].seed\": found -1, expected a number"),
            (
                json!({ "digest": digest, "runs": [{ "seed": u64::MAX, "names": ["a", 7] }] }),
                "\"runs[0].names[1]\": found 7, expected a text",
            ),
        ] {
            assert_eq!(read::<Outer>(&value).expect_err(told).to_string(), told);
        }
    }
}
