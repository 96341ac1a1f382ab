//! The supported versions of each API, with a reason for each limit.
//!
//! One table contains the versions that a listener offers. ApiVersions returns it, connections check requests against
//! it, and peers negotiate with it. A range ends with the last version of the message structs, or before a version that
//! needs a feature which this server does not have.
//!
//! The same table contains the versions that the clients of this crate speak, also to Kafka's brokers.

use std::fmt;

/// An API that this crate supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(i16)]
pub enum Api {
    /// Clients append records.
    Produce = 0,
    /// Clients and replicas read records.
    Fetch = 1,
    /// Clients ask for the start and the end of the log, or search by time.
    ListOffsets = 2,
    /// Clients ask for the leader.
    Metadata = 3,
    /// Consumers that assign their own partitions ask for the offsets of their group. There are none.
    OffsetFetch = 9,
    /// Clients look for the coordinator of a group or a transaction, which do not exist here.
    FindCoordinator = 10,
    /// Clients ask for the supported versions.
    ApiVersions = 18,
    /// Clients request a producer id for idempotence.
    InitProducerId = 22,
    /// After a change of leader, consumers ask where an epoch ends (KIP-320).
    OffsetForLeaderEpoch = 23,
    /// Candidates request votes (KIP-595, KIP-996).
    Vote = 52,
    /// A leader announces itself (KIP-595).
    BeginQuorumEpoch = 53,
    /// A leader resigns (KIP-595).
    EndQuorumEpoch = 54,
    /// Tools ask for the progress of the replicas.
    DescribeQuorum = 55,
    /// Tools raise `kraft.version` from 0 to 1.
    UpdateFeatures = 57,
    /// Replicas and clients read a snapshot (KIP-630).
    FetchSnapshot = 59,
    /// Tools ask for the members of the cluster.
    DescribeCluster = 60,
    /// An observer becomes a voter (KIP-853).
    AddRaftVoter = 80,
    /// A voter becomes an observer (KIP-853).
    RemoveRaftVoter = 81,
    /// Voters report their listeners to the leader (KIP-853).
    UpdateRaftVoter = 82,
}

/// The supported versions of an API.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offer {
    pub api: Api,
    /// Kafka's name for the API.
    pub name: &'static str,
    /// The lowest version in the ApiVersions response.
    pub min: i16,
    /// The highest version in the ApiVersions response, which is also the highest one served.
    pub max: i16,
    /// The lowest version that is served. It differs from `min` only if clients need to see a lower number.
    pub served_from: i16,
    /// The first version with compact lengths and tagged fields. It has request header 2 and response header 1.
    pub flexible_from: i16,
    pub min_reason: &'static str,
    pub max_reason: &'static str,
    /// The lowest and the highest version that the clients of this crate speak; `None` if they do not use the API.
    pub spoken: Option<(i16, i16)>,
}

impl Offer {
    /// Whether requests of this version are served.
    pub fn serves(&self, version: i16) -> bool {
        (self.served_from..=self.max).contains(&version)
    }

    /// Whether this version has compact lengths and tagged fields.
    pub fn is_flexible(&self, version: i16) -> bool {
        version >= self.flexible_from
    }
}

impl Api {
    /// The APIs whose versions a producer or a consumer negotiates.
    pub const OF_SESSIONS: [Api; 6] =
        [Api::Produce, Api::Fetch, Api::ListOffsets, Api::Metadata, Api::ApiVersions, Api::InitProducerId];

    /// The API key in Kafka's protocol. (Kafka: `ApiKeys`.)
    pub fn key(self) -> i16 {
        self as i16
    }

    /// The API with this key, if it is supported.
    pub fn find(key: i16) -> Option<Api> {
        OFFERS.iter().map(|offer| offer.api).find(|api| api.key() == key)
    }

    /// Whether the API adds or removes a voter, or upgrades `kraft.version`.
    pub fn changes_voters(self) -> bool {
        matches!(self, Api::AddRaftVoter | Api::RemoveRaftVoter | Api::UpdateFeatures)
    }

    /// Whether the API maintains the quorum: it copies a snapshot, or changes the voters.
    pub fn is_maintenance(self) -> bool {
        self == Api::FetchSnapshot || self.changes_voters()
    }

    /// The supported versions of the API.
    pub fn offer(self) -> &'static Offer {
        OFFERS.iter().find(|offer| offer.api == self).expect("invariant: every API has a row")
    }

    /// [`Offer::flexible_from`], for constants.
    pub(super) const fn flexible_from(self) -> i16 {
        let mut row = 0;
        while OFFERS[row].api as i16 != self as i16 {
            row += 1;
        }
        OFFERS[row].flexible_from
    }

    /// The lowest and the highest version that the clients of this crate speak. For an API that no client uses, these
    /// are the supported versions.
    pub fn spoken(self) -> (i16, i16) {
        let offer = self.offer();
        offer.spoken.unwrap_or((offer.served_from, offer.max))
    }
}

impl fmt::Display for Api {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.offer().name)
    }
}

/// The highest version in both ranges, each given as its lowest and highest version.
pub fn highest_common(ours: (i16, i16), theirs: (i16, i16)) -> Option<i16> {
    let highest = ours.1.min(theirs.1);
    (highest >= ours.0.max(theirs.0)).then_some(highest)
}

/// The feature that says whether voters can change.
pub(crate) const KRAFT_VERSION: &str = "kraft.version";

/// The supported APIs, in the order of their keys. The APIs for joining groups, committing their offsets, transactions
/// and telemetry are missing on purpose, because clients use these features if the APIs are listed.
pub const OFFERS: &[Offer] = &[
    Offer {
        api: Api::Produce,
        name: "Produce",
        min: 0,
        max: 13,
        served_from: 3,
        flexible_from: 9,
        min_reason: "librdkafka compresses only if the range includes 0 (KAFKA-18659); batches v2 need 3, which is served",
        max_reason: "13 names topics by id, the newest there is",
        // 3 is the first with batches v2. From 13 on topics have ids, which 0.x brokers in a test may lack.
        spoken: Some((3, 12)),
    },
    Offer {
        api: Api::Fetch,
        name: "Fetch",
        min: 4,
        max: 18,
        served_from: 4,
        flexible_from: 12,
        min_reason: "rskafka sends only 4; below 4 batches v2 would have to be converted down",
        max_reason: "18 carries the replica's high watermark (KIP-1166), the newest there is",
        // 4 is the first with batches v2 and isolation levels. From 13 on topics have ids.
        spoken: Some((4, 12)),
    },
    Offer {
        api: Api::ListOffsets,
        name: "ListOffsets",
        min: 1,
        max: 10,
        served_from: 1,
        flexible_from: 6,
        min_reason: "0 answered a list of segment offsets and is gone from Kafka 4",
        max_reason: "11 asks for offsets of tiered storage, which is not here",
        // 2 adds the isolation level, without which the end is not the committed one. librdkafka uses 7.
        spoken: Some((2, 7)),
    },
    Offer {
        api: Api::Metadata,
        name: "Metadata",
        min: 0,
        max: 12,
        served_from: 0,
        flexible_from: 9,
        min_reason: "the oldest clients bootstrap with 0",
        max_reason: "13 adds only a top-level error that would always be 0",
        // 7 adds the leader epoch, which tells a stale answer from a fresh one. 13 only adds an error code.
        spoken: Some((7, 12)),
    },
    Offer {
        api: Api::OffsetFetch,
        name: "OffsetFetch",
        min: 1,
        max: 7,
        served_from: 1,
        flexible_from: 6,
        min_reason: "0 read offsets from ZooKeeper and is gone from Kafka 4",
        max_reason: "8 and later ask for several groups at once, and there is none",
        spoken: None,
    },
    Offer {
        api: Api::FindCoordinator,
        name: "FindCoordinator",
        min: 0,
        max: 4,
        served_from: 0,
        flexible_from: 3,
        min_reason: "librdkafka uses lz4 only if the range includes 0",
        max_reason: "5 and 6 are about transactions and share groups, which are not here",
        spoken: None,
    },
    Offer {
        api: Api::ApiVersions,
        name: "ApiVersions",
        min: 0,
        max: 4,
        served_from: 0,
        flexible_from: 3,
        min_reason: "aiokafka asks with 0, and every other version falls back to it",
        max_reason: "5 names the cluster and node that the client expects (KIP-1242); clients fall back when told 35",
        // 5 (KIP-1242) names the addressed node, which we do not know before the first answer.
        spoken: Some((0, 4)),
    },
    Offer {
        api: Api::InitProducerId,
        name: "InitProducerId",
        min: 0,
        max: 5,
        served_from: 0,
        flexible_from: 2,
        min_reason: "the first version",
        max_reason: "6 is unstable in Kafka 4.3 (two-phase commit)",
        // 6 is not stable.
        spoken: Some((0, 5)),
    },
    Offer {
        api: Api::OffsetForLeaderEpoch,
        name: "OffsetForLeaderEpoch",
        min: 2,
        max: 4,
        served_from: 2,
        flexible_from: 4,
        min_reason: "0 and 1 lack the current epoch and are gone from Kafka 4",
        max_reason: "the newest there is",
        spoken: None,
    },
    Offer {
        api: Api::Vote,
        name: "Vote",
        min: 0,
        max: 2,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version; peers of 0 know no pre-vote",
        max_reason: "2 has pre-vote (KIP-996), the newest there is",
        spoken: None,
    },
    Offer {
        api: Api::BeginQuorumEpoch,
        name: "BeginQuorumEpoch",
        min: 0,
        max: 1,
        served_from: 0,
        flexible_from: 1,
        min_reason: "the first version",
        max_reason: "1 carries endpoints (KIP-853), the newest there is",
        spoken: None,
    },
    Offer {
        api: Api::EndQuorumEpoch,
        name: "EndQuorumEpoch",
        min: 0,
        max: 1,
        served_from: 0,
        flexible_from: 1,
        min_reason: "the first version",
        max_reason: "1 carries directory ids (KIP-853), the newest there is",
        spoken: None,
    },
    Offer {
        api: Api::DescribeQuorum,
        name: "DescribeQuorum",
        min: 0,
        max: 2,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "2 carries directory ids and endpoints, the newest there is",
        // 2 has directory ids and endpoints, which `status` shows.
        spoken: Some((0, 2)),
    },
    Offer {
        api: Api::UpdateFeatures,
        name: "UpdateFeatures",
        min: 0,
        max: 2,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "2 has no result for each feature, the newest there is",
        // 1 has the dry run.
        spoken: Some((1, 1)),
    },
    Offer {
        api: Api::FetchSnapshot,
        name: "FetchSnapshot",
        min: 0,
        max: 1,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "1 carries directory ids and endpoints (KIP-853), the newest there is",
        // Every node that offers a snapshot serves 0, so a session does not negotiate this API.
        spoken: Some((0, 0)),
    },
    Offer {
        api: Api::DescribeCluster,
        name: "DescribeCluster",
        min: 0,
        max: 2,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "2 asks for fenced brokers, of which there are none; the newest there is",
        // 1 has the endpoint type. 2 is about fenced brokers, which no tool shows.
        spoken: Some((0, 1)),
    },
    Offer {
        api: Api::AddRaftVoter,
        name: "AddRaftVoter",
        min: 0,
        max: 1,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "1 can be answered before the commit, the newest there is",
        spoken: Some((0, 0)),
    },
    Offer {
        api: Api::RemoveRaftVoter,
        name: "RemoveRaftVoter",
        min: 0,
        max: 0,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "the newest there is",
        spoken: Some((0, 0)),
    },
    Offer {
        api: Api::UpdateRaftVoter,
        name: "UpdateRaftVoter",
        min: 0,
        max: 0,
        served_from: 0,
        flexible_from: 0,
        min_reason: "the first version",
        max_reason: "the newest there is",
        spoken: None,
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offers_ascend_and_every_bound_has_a_reason() {
        assert!(OFFERS.windows(2).all(|pair| pair[0].api < pair[1].api));
        for offer in OFFERS {
            assert!(offer.min <= offer.served_from && offer.served_from <= offer.max, "{}", offer.name);
            assert!(!offer.min_reason.is_empty() && !offer.max_reason.is_empty(), "{}", offer.name);
            assert_eq!(Api::find(offer.api.key()), Some(offer.api));
        }
        assert_eq!(Api::find(71), None);
    }
}
