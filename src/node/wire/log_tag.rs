//! The identity of the sender's log, as a tagged field in the header of a request (R28). Kafka and earlier releases skip the field.
//!
//! ```text
//!  client id   1 field   tag 27506   9 bytes   final: 0 or 1   id (8 bytes)   body
//! ```
//!
//! Version 0 of BeginQuorumEpoch and EndQuorumEpoch has no tagged fields, and so no identity.

use bytes::{BufMut, BytesMut};

use crate::log::{LogId, LogIdentity};
use crate::protocol::codec::{self, RequestStart};
use crate::protocol::fields::{Fields, NO_TAGS};
use crate::protocol::frame::LENGTH_BYTES;
use crate::protocol::{Api, Frame};
use crate::record::control::OWN_TAG;

/// This request of one buffer, with the identity in its header.
pub(crate) fn add(frame: Frame, identity: Option<LogIdentity>) -> Frame {
    let (Some(identity), [whole]) = (identity, &frame.parts[..]) else { return frame };
    let Some(Fields { rest: [NO_TAGS, body @ ..] }) = header_tags(&whole[LENGTH_BYTES..]) else { return frame };
    let before_tags = &whole[..whole.len() - body.len() - 1];
    let mut tagged = BytesMut::with_capacity(whole.len() + FIELD_BYTES);
    tagged.put_slice(before_tags);
    tagged.put_u8(ONE_FIELD);
    codec::put_varint(&mut tagged, OWN_TAG.into());
    tagged.put_u8(VALUE_BYTES);
    tagged.put_u8(u8::from(identity.final_id().is_some()));
    tagged.put_u64(identity.id().0);
    tagged.put_slice(body);
    Frame::of(codec::sealed(tagged, 0))
}

/// The identity in the header of a request.
pub(crate) fn read(frame: &[u8]) -> Option<LogIdentity> {
    take(&mut header_tags(frame)?)?
}

/// Reads the tagged fields of a header; `None` if it has other fields than an identity.
pub(super) fn take(fields: &mut Fields<'_>) -> Option<Option<LogIdentity>> {
    match fields.u8()? {
        NO_TAGS => return Some(None),
        ONE_FIELD if fields.varint()? == u32::from(OWN_TAG) => fields.expect(VALUE_BYTES)?,
        _ => return None,
    }
    let (is_final, id) = (fields.u8()? != 0, LogId(u64::from_be_bytes(fields.array()?)));
    Some(Some(if is_final { LogIdentity::Final(id) } else { LogIdentity::Tentative(id) }))
}

/// A request from the tagged fields of its header on; `None` if its version has none, or its API carries no identity.
fn header_tags(frame: &[u8]) -> Option<Fields<'_>> {
    let start = RequestStart::parse(frame).ok()?;
    let mut fields = Fields { rest: frame };
    codec::skip_client_id(&mut fields)?;
    let api = Api::find(start.key).filter(|api| !api.is_maintenance())?;
    api.offer().is_flexible(start.version).then_some(fields)
}

const ONE_FIELD: u8 = 1;
const VALUE_BYTES: u8 = 9;

/// The tag, the size and the value.
const FIELD_BYTES: usize = 3 + 1 + VALUE_BYTES as usize;

#[cfg(test)]
mod tests {
    use kafka_protocol::messages::{BeginQuorumEpochRequest, RequestHeader};
    use kafka_protocol::protocol::Decodable;

    use super::*;

    #[test]
    fn only_a_flexible_header_has_the_identity_and_the_body_stays() {
        let body = BeginQuorumEpochRequest::default().with_cluster_id(Some("orders".into()));
        for identity in [LogIdentity::Tentative(LogId(7)), LogIdentity::Final(LogId(u64::MAX))] {
            for (version, header_version, expected) in [(0, 1, None), (1, 2, Some(identity))] {
                let plain = codec::encode_request(Api::BeginQuorumEpoch, version, 5, &"node".into(), &body);
                assert_eq!(read(&plain.payload()), None);
                let mut frame = add(plain, Some(identity)).into_payload();
                assert_eq!(read(&frame), expected);
                RequestHeader::decode(&mut frame, header_version).expect("a header");
                assert_eq!(BeginQuorumEpochRequest::decode(&mut frame, version).expect("a body"), body);
            }
        }
    }
}
