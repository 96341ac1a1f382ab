//! The shapes of AddRaftVoter, RemoveRaftVoter and UpdateFeatures.

use crate::protocol::schema::Kind::{Fixed, List, Text};
use crate::protocol::schema::{Field, LISTENERS, Shape, always, since};

/// Version 0.
pub(crate) const ADD_RAFT_VOTER_REQUEST: Shape = Shape {
    flexible_from: 0,
    fields: &[
        always("cluster id", Text),
        always("timeout, voter id and directory id", Fixed(24)),
        always("listeners", LISTENERS),
    ],
    tags: &[],
};

pub(crate) const REMOVE_RAFT_VOTER_REQUEST: Shape = Shape {
    flexible_from: 0,
    fields: &[always("cluster id", Text), always("voter id and directory id", Fixed(20))],
    tags: &[],
};

/// The response to AddRaftVoter and to RemoveRaftVoter.
pub(crate) const VOTER_CHANGE_RESPONSE: Shape = Shape { flexible_from: 0, fields: &[ERROR_CODE, MESSAGE], tags: &[] };

pub(crate) const UPDATE_FEATURES_REQUEST: Shape = Shape {
    flexible_from: 0,
    fields: &[
        always("timeout", Fixed(4)),
        always("updates", List(&[always("feature", Text), always("level and kind of update", Fixed(3))], &[])),
        since(1, "validate only", Fixed(1)),
    ],
    tags: &[],
};

pub(crate) const UPDATE_FEATURES_RESPONSE: Shape = Shape {
    flexible_from: 0,
    fields: &[
        ERROR_CODE,
        MESSAGE,
        Field {
            to: 1,
            ..always("results", List(&[always("feature", Text), always("error code", Fixed(2)), MESSAGE], &[]))
        },
    ],
    tags: &[],
};

const ERROR_CODE: Field = always("throttle time and error code", Fixed(6));
const MESSAGE: Field = always("error message", Text);
