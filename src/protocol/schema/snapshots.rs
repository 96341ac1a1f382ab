//! The shapes of FetchSnapshot.

use crate::protocol::schema::Kind::{Blob, Fixed, List, Struct, Text};
use crate::protocol::schema::{Field, Kind, LEADER, RAFT_TAGS, Shape, always, tag};

pub(crate) const FETCH_SNAPSHOT_REQUEST: Shape = Shape {
    flexible_from: 0,
    fields: &[
        always("replica id and max bytes", Fixed(8)),
        always("topics", List(&[always("topic name", Text), always("partitions", REQUESTED)], &[])),
    ],
    tags: &[tag(0, "cluster id", Text)],
};

const REQUESTED: Kind = List(
    &[always("partition and current leader epoch", Fixed(8)), SNAPSHOT_ID, always("position", Fixed(8))],
    &[tag(0, "replica directory id", Fixed(16))],
);

pub(crate) const FETCH_SNAPSHOT_RESPONSE: Shape = Shape {
    flexible_from: 0,
    fields: &[
        always("throttle time and error code", Fixed(6)),
        always("topics", List(&[always("topic name", Text), always("partitions", SERVED)], &[])),
    ],
    tags: RAFT_TAGS,
};

const SERVED: Kind = List(
    &[
        always("index and error code", Fixed(6)),
        SNAPSHOT_ID,
        always("size and position", Fixed(16)),
        always("records", Blob),
    ],
    &[tag(0, "current leader", Struct(LEADER))],
);

const SNAPSHOT_ID: Field = always("snapshot id", Struct(&[always("end offset and epoch", Fixed(12))]));
