//! Bytes, and the encoding of requests, responses and records.

use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use base64::prelude::{BASE64_STANDARD, Engine};
use serde::de::{self, DeserializeOwned, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// Cheap to clone. Text formats such as JSON hold them as base64.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bytes(Arc<[u8]>);

impl From<&[u8]> for Bytes {
    fn from(bytes: &[u8]) -> Self {
        Self(bytes.into())
    }
}

impl Deref for Bytes {
    type Target = [u8];

    fn deref(&self) -> &[u8] {
        &self.0
    }
}

impl fmt::Display for Bytes {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{} bytes", self.len())
    }
}

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if to.is_human_readable() {
            to.serialize_str(&BASE64_STANDARD.encode(&self.0))
        } else {
            to.serialize_bytes(self)
        }
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        if from.is_human_readable() { from.deserialize_str(BytesVisitor) } else { from.deserialize_bytes(BytesVisitor) }
    }
}

struct BytesVisitor;

impl Visitor<'_> for BytesVisitor {
    type Value = Bytes;

    fn expecting(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str("bytes, or a text in base64")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Bytes, E> {
        let bytes = BASE64_STANDARD.decode(text).map_err(|error| E::custom(format!("expected base64: {error}")))?;
        Ok(Bytes(bytes.into()))
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<Bytes, E> {
        Ok(bytes.into())
    }
}

pub(crate) fn encode<T: Serialize>(value: &T) -> Bytes {
    match postcard::to_allocvec(value) {
        Ok(bytes) => Bytes(bytes.into()),
        Err(error) => panic!("postcard cannot encode a {}: {error}", std::any::type_name::<T>()),
    }
}

/// Messages are never damaged and records have a checksum, so a failure means that the adapter has mixed up types.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> T {
    let name = std::any::type_name::<T>();
    match postcard::take_from_bytes(bytes) {
        Ok((value, [])) => value,
        Ok((_, rest)) => panic!("expected a {name}, found {} bytes more", rest.len()),
        Err(error) => panic!("postcard cannot decode a {name} from {} bytes: {error}", bytes.len()),
    }
}
