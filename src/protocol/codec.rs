//! Encodes and decodes the headers and bodies of frames, with the message structs of `kafka-protocol`.
//!
//! Every frame is checked for its shape first (see [`crate::protocol::schema`]). Fetch is special:
//! [`crate::protocol::fetch_writer`] encodes its responses, and `node::wire::replica_fetch` reads and writes it
//! between replicas.
//!
//! A response to ApiVersions always has header version 0, so that a client can read the answer to an unknown version.

use bytes::{Buf, BufMut, Bytes, BytesMut};
use kafka_protocol::protocol::{Decodable, Encodable, StrBytes};

use crate::protocol::Frame;
use crate::protocol::errors::UNSUPPORTED_VERSION;
pub use crate::protocol::fetch_writer::encode_fetch_response;
use crate::protocol::fields::Fields;
use crate::protocol::frame::LENGTH_BYTES;
use crate::protocol::schema::Shape;
use crate::protocol::versions::Api;
use crate::record::DecodeError;

/// The first eight bytes of a request: the API, the version and the correlation id. They are at the same place in every
/// header version, so they can be read from any request.
///
/// ```text
///  0      2          4               8
/// ├──────┼──────────┼───────────────┼───────────┤
///  key    version    correlation id  client id …
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestStart {
    /// The API key, which may be unknown.
    pub key: i16,
    /// The API version, which may be unsupported.
    pub version: i16,
    /// The correlation id, which the response must repeat.
    pub correlation: i32,
}

impl RequestStart {
    /// Parses the start of a request frame.
    pub fn parse(frame: &[u8]) -> Result<RequestStart, DecodeError> {
        let Some(start) = frame.first_chunk::<8>() else {
            let found = format!("{} bytes", frame.len());
            return Err(DecodeError::new(0, "request header", "8 bytes", found));
        };
        let [k0, k1, v0, v1, c0, c1, c2, c3] = *start;
        Ok(RequestStart {
            key: i16::from_be_bytes([k0, k1]),
            version: i16::from_be_bytes([v0, v1]),
            correlation: i32::from_be_bytes([c0, c1, c2, c3]),
        })
    }
}

/// The client id in a request frame, for messages to people: at most 100 bytes, and empty if there is none.
pub fn client_id(frame: &[u8]) -> String {
    let id = client_id_bytes(frame);
    String::from_utf8_lossy(&id[..id.len().min(CLIENT_ID_SHOWN_BYTES)]).into_owned()
}

/// The whole client id, as far as the frame has it.
pub(crate) fn client_id_bytes(frame: &[u8]) -> &[u8] {
    let Some((length, rest)) = frame.get(8..).and_then(|rest| rest.split_first_chunk()) else { return &[] };
    &rest[..usize::try_from(i16::from_be_bytes(*length)).unwrap_or(0).min(rest.len())]
}

/// Decodes the body of a request frame with this API and a supported version.
pub fn decode_request<T: Decodable>(api: Api, shape: &Shape, version: i16, frame: &Bytes) -> Result<T, DecodeError> {
    let mut fields = Fields { rest: frame };
    if skip_client_id(&mut fields).is_none() {
        return Err(DecodeError::new(0, "request header", "a client id", "other bytes"));
    }
    let mut rest = frame.slice(frame.len() - fields.rest.len()..);
    if Header::of_request(api, version) == Header::Tagged {
        skip_tagged_fields(&mut rest)?;
    }
    // Like Kafka, the node ignores bytes after the request. librdkafka adds three when it asks for all topics,
    // from its version 2.1 on (its issue 5049).
    let start = frame.len() - rest.len();
    shape.check_start(version, &rest).map_err(|error| DecodeError { at: start + error.at, ..error })?;
    decode_checked(version, rest, start)
}

/// Skips the header of a request up to its tagged fields. The client id is null, or text in any encoding.
pub(crate) fn skip_client_id(fields: &mut Fields<'_>) -> Option<()> {
    let _key_version_and_correlation = fields.i64()?;
    match fields.i16()? {
        -1 => Some(()),
        length => fields.bytes(usize::try_from(length).ok()?).map(|_| ()),
    }
}

/// Decodes a whole response frame. Returns the body with its correlation id.
pub fn decode_response_frame<T: Decodable>(
    api: Api,
    shape: &Shape,
    version: i16,
    frame: &Bytes,
) -> Result<(i32, T), DecodeError> {
    let Some(correlation) = frame.first_chunk() else {
        return Err(DecodeError::new(0, "response header", "4 bytes", format!("{} bytes", frame.len())));
    };
    let body = decode_response(api, shape, version, frame.slice(CORRELATION_BYTES..));
    let body = body.map_err(|error| DecodeError { at: CORRELATION_BYTES + error.at, ..error })?;
    Ok((i32::from_be_bytes(*correlation), body))
}

/// Decodes the body of a response frame. `rest` begins after the correlation id.
pub fn decode_response<T: Decodable>(api: Api, shape: &Shape, version: i16, mut rest: Bytes) -> Result<T, DecodeError> {
    // A broker that does not know the version of an ApiVersions request answers in the format of version 0. (KIP-511.)
    let is_refused = api == Api::ApiVersions && rest.starts_with(&UNSUPPORTED_VERSION.to_be_bytes());
    let version = if is_refused { 0 } else { version };
    let length = rest.len();
    if Header::of_response(api, version) == Header::Tagged {
        skip_tagged_fields(&mut rest)?;
    }
    let start = length - rest.len();
    shape.check(version, &rest).map_err(|error| DecodeError { at: start + error.at, ..error })?;
    decode_checked(version, rest, start)
}

/// Encodes a request.
pub fn encode_request<T: Encodable>(api: Api, version: i16, correlation: i32, client: &StrBytes, body: &T) -> Frame {
    let mut buffer = begin_request(api, version, correlation, client);
    body.encode(&mut buffer, version).expect("invariant: a request is built for its version");
    Frame::of(sealed(buffer, 0))
}

/// The header of a request, with room for a small body.
pub fn begin_request(api: Api, version: i16, correlation: i32, client: &str) -> BytesMut {
    begin_request_with_records(api, version, correlation, client, 0)
}

/// The header of a request, with room for a small body and `record_bytes` more.
pub(crate) fn begin_request_with_records(
    api: Api,
    version: i16,
    correlation: i32,
    client: &str,
    record_bytes: usize,
) -> BytesMut {
    let mut buffer = BytesMut::with_capacity(SMALL_FRAME_BYTES + record_bytes);
    buffer.put_i32(0); // The length, which `sealed` writes.
    buffer.put_i16(api.key());
    buffer.put_i16(version);
    buffer.put_i32(correlation);
    buffer.put_i16(i16::try_from(client.len()).expect("invariant: a client id is below 32 KiB"));
    buffer.put_slice(client.as_bytes());
    if Header::of_request(api, version) == Header::Tagged {
        buffer.put_u8(0);
    }
    buffer
}

/// Encodes a response.
pub fn encode_response<T: Encodable>(api: Api, version: i16, correlation: i32, body: &T) -> Frame {
    let mut buffer = Header::of_response(api, version).begin_response(correlation, SMALL_FRAME_BYTES);
    body.encode(&mut buffer, version).expect("invariant: a response is built for its version");
    Frame::of(sealed(buffer, 0))
}

/// The header of a response with tagged fields, in a buffer for a frame of `frame_bytes`.
pub(crate) fn begin_flexible_response(correlation: i32, frame_bytes: usize) -> BytesMut {
    Header::Tagged.begin_response(correlation, frame_bytes)
}

/// Whether a header ends with tagged fields: request header 2 and response header 1 do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Header {
    Plain,
    Tagged,
}

impl Header {
    fn of_request(api: Api, version: i16) -> Header {
        if api.offer().is_flexible(version) { Header::Tagged } else { Header::Plain }
    }

    /// The header of a response of this API and version.
    pub fn of_response(api: Api, version: i16) -> Header {
        if api == Api::ApiVersions { Header::Plain } else { Header::of_request(api, version) }
    }

    /// The header of a response, in a buffer for a frame of `frame_bytes`.
    pub fn begin_response(self, correlation: i32, frame_bytes: usize) -> BytesMut {
        let mut buffer = BytesMut::with_capacity(frame_bytes);
        buffer.put_i32(0);
        buffer.put_i32(correlation);
        if self == Header::Tagged {
            buffer.put_u8(0);
        }
        buffer
    }
}

/// Writes the frame's length into the first four bytes. `more` bytes follow in other parts. Unless the buffer is exactly full,
/// this needs another allocation.
pub fn sealed(mut buffer: BytesMut, more: usize) -> Bytes {
    let length = u32::try_from(buffer.len() + more - LENGTH_BYTES).expect("invariant: frames are bounded");
    buffer[..LENGTH_BYTES].copy_from_slice(&length.to_be_bytes());
    buffer.freeze()
}

/// Decodes a message that was checked for its shape. It begins at byte `start` of its frame.
fn decode_checked<T: Decodable>(version: i16, mut rest: Bytes, start: usize) -> Result<T, DecodeError> {
    T::decode(&mut rest, version)
        .map_err(|error| DecodeError::new(start, "message", format!("the fields of version {version}"), error))
}

fn skip_tagged_fields(rest: &mut Bytes) -> Result<(), DecodeError> {
    let short = || DecodeError::new(0, "header tags", "tagged fields", "the end");
    for _ in 0..take_varint(rest).ok_or_else(short)? {
        take_varint(rest).ok_or_else(short)?;
        let size = take_varint(rest).ok_or_else(short)? as usize;
        if size > rest.len() {
            return Err(short());
        }
        rest.advance(size);
    }
    Ok(())
}

fn take_varint(rest: &mut Bytes) -> Option<u32> {
    let mut value = 0u64;
    for shift in 0..5 {
        let byte = *rest.first()?;
        rest.advance(1);
        value |= u64::from(byte & 0x7f) << (7 * shift);
        if byte < 0x80 {
            return u32::try_from(value).ok();
        }
    }
    None
}

/// Writes an unsigned number of variable length.
pub fn put_varint(buffer: &mut BytesMut, mut value: u32) {
    while value >= 0x80 {
        buffer.put_u8(value as u8 | 0x80);
        value >>= 7;
    }
    buffer.put_u8(value as u8);
}

/// Writes a string after its compact length.
pub(crate) fn put_text(buffer: &mut BytesMut, text: &str) {
    put_varint(buffer, u32::try_from(text.len() + 1).expect("invariant: a name is below 32 KiB"));
    buffer.put_slice(text.as_bytes());
}

/// Enough for most frames without records.
pub(crate) const SMALL_FRAME_BYTES: usize = 256;

/// The bytes of a correlation id, with which a response frame begins.
const CORRELATION_BYTES: usize = 4;

/// The most bytes of a client id in messages to people.
const CLIENT_ID_SHOWN_BYTES: usize = 100;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::schema::METADATA_REQUEST;
    use kafka_protocol::messages::MetadataRequest;

    #[test]
    fn a_client_id_may_have_any_encoding() {
        // A Metadata 1 for all topics, from the client "Köln" in Latin-1.
        let frame = Bytes::from_static(b"\0\x03\0\x01\0\0\0\x07\0\x04K\xf6ln\xff\xff\xff\xff");
        let asked = decode_request::<MetadataRequest>(Api::Metadata, &METADATA_REQUEST, 1, &frame);
        assert_eq!(asked.map(|asked| asked.topics), Ok(None));
    }
}
