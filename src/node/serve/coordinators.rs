//! Answers FindCoordinator, OffsetFetch and InitProducerId.
//!
//! kraftbed has neither groups nor transactions. A client that needs them must get an error at once, not a timeout. A
//! consumer that assigns its own partitions must work even if it names a group, as librdkafka's consumers have to.
//! Clients react to error codes in different ways, which explains these answers:
//!
//! | request | answer | reason |
//! |---|---|---|
//! | FindCoordinator for a transaction | CLUSTER_AUTHORIZATION_FAILED, with a message | librdkafka retries after every code except this one and TRANSACTIONAL_ID_AUTHORIZATION_FAILED, with which the Java client would not show the message |
//! | FindCoordinator for a group | the leader | The client then reports that the node does not support JoinGroup. An error here would also reach librdkafka's consumers that only assign partitions |
//! | the same, versions 0 and 1 | GROUP_AUTHORIZATION_FAILED, with a message | aiokafka, which uses version 1, would otherwise retry JoinGroup for ever. Its consumers that assign partitions get this error, too, unless they leave out `group_id` |
//! | OffsetFetch | no offset | An assigned partition begins where the client's own settings say; without this API, librdkafka crashes |
//! | InitProducerId for a transaction | INVALID_REQUEST | Clients give up. Only a client that skips FindCoordinator sends this request |

use kafka_protocol::messages::find_coordinator_response::Coordinator;
use kafka_protocol::messages::offset_fetch_response::{OffsetFetchResponsePartition, OffsetFetchResponseTopic};
use kafka_protocol::messages::{
    FindCoordinatorRequest, FindCoordinatorResponse, InitProducerIdRequest, InitProducerIdResponse, OffsetFetchRequest,
    OffsetFetchResponse, ProducerId,
};
use kafka_protocol::protocol::StrBytes;

use crate::node::serve::errors;
use crate::node::serve::exchange::{Context, Handled};
use crate::node::wire::translate;
use crate::plant::Plant;
use crate::prng::Prng;

/// FindCoordinator: one key up to version 3, several from version 4 on.
pub(crate) fn find_coordinator(cx: &Context<'_>, asked: &FindCoordinatorRequest) -> Handled {
    let found = coordinator(cx, asked.key_type);
    let error = found.error_code;
    let body = match cx.caller.version {
        ..=3 => FindCoordinatorResponse::default()
            .with_error_code(found.error_code)
            .with_error_message(found.error_message)
            .with_node_id(found.node_id)
            .with_host(found.host)
            .with_port(found.port),
        _ => {
            let coordinators = asked.coordinator_keys.iter().map(|key| found.clone().with_key(key.clone()));
            FindCoordinatorResponse::default().with_coordinators(coordinators.collect())
        }
    };
    Handled::frame(cx.respond(&body), error)
}

/// The answer for every key of a type.
fn coordinator(cx: &Context<'_>, key_type: i8) -> Coordinator {
    let refused = |error| {
        let message = StrBytes::from_static_str("kraftbed has neither groups nor transactions: use assign()");
        let nowhere = Coordinator::default().with_node_id((-1).into()).with_port(-1);
        nowhere.with_error_code(error).with_error_message(Some(message))
    };
    if key_type != GROUP {
        return refused(errors::CLUSTER_AUTHORIZATION_FAILED);
    }
    if cx.caller.version < 2 {
        return refused(errors::GROUP_AUTHORIZATION_FAILED);
    }
    match cx.leader_at(&cx.replica.published()) {
        Some(leader) => Coordinator::default()
            .with_node_id(leader.id.as_i32().into())
            .with_host(translate::text(&leader.endpoint.host))
            .with_port(i32::from(leader.endpoint.port)),
        None => refused(errors::COORDINATOR_NOT_AVAILABLE),
    }
}

/// OffsetFetch: no group has committed anything.
pub(crate) fn offset_fetch(cx: &Context<'_>, asked: &OffsetFetchRequest) -> Handled {
    let topics = asked.topics.iter().flatten().map(|topic| {
        let partitions = topic.partition_indexes.iter().map(|&index| {
            OffsetFetchResponsePartition::default().with_partition_index(index).with_committed_offset(-1)
        });
        OffsetFetchResponseTopic::default().with_name(topic.name.clone()).with_partitions(partitions.collect())
    });
    Handled::frame(cx.respond(&OffsetFetchResponse::default().with_topics(topics.collect())), errors::NONE)
}

/// InitProducerId: 63 random bits, so that every node can answer without stored state.
pub(crate) fn init_producer_id(cx: &Context<'_>, asked: &InitProducerIdRequest, prng: &mut Prng) -> Handled {
    let body = InitProducerIdResponse::default();
    let body = match asked.transactional_id {
        Some(_) => {
            body.with_error_code(errors::INVALID_REQUEST).with_producer_id(ProducerId(-1)).with_producer_epoch(-1)
        }
        None => {
            let is_small = cx.config.raft.plants.contains(Plant::ProducerIdsRepeat);
            let id = (prng.word() >> if is_small { 62 } else { 1 }) as i64;
            body.with_producer_id(ProducerId(id)).with_producer_epoch(0)
        }
    };
    let error = body.error_code;
    Handled::frame(cx.respond(&body), error)
}

/// The key type of groups in FindCoordinator; version 0 knows no other.
const GROUP: i8 = 0;
