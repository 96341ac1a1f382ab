//! A seed in JSON: as a number, and in the next key as a text, because JavaScript rounds numbers above 2^53.
//!
//! A struct has one field for the seed, which is flattened into both keys. So the two cannot differ.

/// Defines a module for serde's `flatten, with` that writes the keys `NAME` and `NAME_text`, and reads the first.
macro_rules! keys {
    ($name:ident) => {
        pub(in crate::report::schema) mod $name {
            use serde::de::Error;
            use serde::ser::SerializeMap;
            use serde::{Deserialize, Deserializer, Serializer};

            /// The text is decimal, as `--seed` takes it.
            pub fn serialize<S: Serializer>(seed: &u64, serializer: S) -> Result<S::Ok, S::Error> {
                let mut keys = serializer.serialize_map(Some(2))?;
                keys.serialize_entry(stringify!($name), seed)?;
                keys.serialize_entry(concat!(stringify!($name), "_text"), &seed.to_string())?;
                keys.end()
            }

            /// Serde knows no path to a flattened key, so every error names the key as missing.
            pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
                let keys = serde_json::Value::deserialize(deserializer)?;
                keys[stringify!($name)].as_u64().ok_or_else(|| Error::missing_field(stringify!($name)))
            }
        }
    };
}

keys!(seed);
keys!(seed_base);
