//! The API versions that an old voter offers to other nodes, as during an upgrade of a quorum.
//!
//! The simulator answers ApiVersions in the place of such a voter. The other nodes then send it older requests, and a voter that
//! would ask it for a pre-vote campaigns without one (KIP-996). The old voter's own requests are those of any other node.
//!
//! | Fetch | Vote | BeginQuorumEpoch, EndQuorumEpoch | ApiVersions |
//! |---|---|---|---|
//! | 17 | 1 | 1 | 4 |
//! | 13 to 16 | 0 | 0 | 3 |
//!
//! The first row has the versions of KIP-853. All other APIs keep their versions.

use kafka_protocol::messages::ApiVersionsResponse;
use kafka_protocol::messages::api_versions_response::ApiVersion;

use crate::protocol::codec::{self, RequestStart};
use crate::protocol::errors::UNSUPPORTED_VERSION;
use crate::protocol::versions::OFFERS;
use crate::protocol::{Api, Frame};

/// The response of a voter whose newest Fetch has this version; `None` if the request is not ApiVersions.
pub fn api_versions(request: &[u8], fetch_version: i16) -> Option<Frame> {
    let asked = RequestStart::parse(request).ok().filter(|asked| asked.key == Api::ApiVersions.key())?;
    let ranges = OFFERS.iter().map(|offer| {
        let range = ApiVersion::default().with_api_key(offer.api.key()).with_min_version(offer.min);
        range.with_max_version(newest(offer.api, fetch_version))
    });
    let response = ApiVersionsResponse::default().with_api_keys(ranges.collect());
    // KIP-511: the response to an unknown version has the format of version 0.
    let (version, response) = match asked.version <= newest(Api::ApiVersions, fetch_version) {
        true => (asked.version, response),
        false => (0, response.with_error_code(UNSUPPORTED_VERSION)),
    };
    Some(codec::encode_response(Api::ApiVersions, version, asked.correlation, &response))
}

fn newest(api: Api, fetch_version: i16) -> i16 {
    let knows_directories = i16::from(fetch_version >= 17);
    match api {
        Api::Fetch => fetch_version,
        Api::Vote | Api::BeginQuorumEpoch | Api::EndQuorumEpoch => knows_directories,
        Api::ApiVersions => 3 + knows_directories,
        other => other.offer().max,
    }
}
