//! The settings of a session: bootstrap endpoints, timeouts and limits.

use std::time::Duration;

use crate::client::producer::Acks;
use crate::ids::Endpoint;
use crate::plant::Plants;
use crate::record::Compression;
use crate::time::Timestamp;

/// The handling of a batch whose outcome is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// Never sends the batch again: it is in the log once or not at all, and the producer does not know which.
    AtMostOnce,
    /// Sends the same batch with the same sequence number until it is acknowledged. (Kafka: `enable.idempotence`.)
    ExactlyOnce,
}

/// Settings of a session. [`Config::new`] has the defaults.
#[derive(Clone, Debug)]
pub struct Config {
    /// Endpoints to ask for the leader first, at least one; all of them stay in use. (Kafka: `bootstrap.servers`.)
    pub bootstrap: Vec<Endpoint>,
    /// The name of this client in the brokers' logs. (Kafka: `client.id`.)
    pub client_id: String,
    /// The topic; its partition 0 is the log.
    pub topic: String,
    /// The handling of a batch whose outcome is unknown.
    pub delivery: Delivery,
    /// The acknowledgements of batches: all, or none. A batch without one ends as open when it is sent. (Kafka: `acks`.)
    pub acks: Acks,
    /// How long to wait for an answer before the connection is closed. (Kafka: `request.timeout.ms`, there 30 s.)
    pub request_timeout: Duration,
    /// How long an operation may take; then it ends as failed or open. (Kafka: `delivery.timeout.ms`, there 120 s.)
    pub operation_timeout: Duration,
    /// The time to wait before a retry, to which up to half of it is added at random. (Kafka: `retry.backoff.ms`.)
    pub retry_backoff: Duration,
    /// How long a broker may hold a Fetch at the end of the log. (Kafka: `fetch.max.wait.ms`.)
    pub fetch_wait_max: Duration,
    /// The most bytes that a Fetch may return; one batch is always returned, whatever its size. (Kafka:
    /// `fetch.max.bytes`.)
    pub fetch_bytes_max: usize,
    /// The most batches in flight, 1 to 5. (Kafka: `max.in.flight.requests.per.connection`.)
    pub produce_in_flight_max: usize,
    /// Whether half of the reads go to any node. One that refuses a read leaves it to the leader.
    pub reads_anywhere: bool,
    /// How batches are compressed. (Kafka: `compression.type`.)
    pub compression: Compression,
    /// The wall clock at [`crate::time::Instant::ZERO`]. Used only for the timestamps of records.
    pub wall_origin: Timestamp,
    /// Planted bugs.
    pub plants: Plants,
}

impl Config {
    /// A session with these bootstrap endpoints that is not idempotent and has one batch in flight.
    pub fn new(bootstrap: Vec<Endpoint>, client_id: &str, topic: &str) -> Config {
        Config {
            bootstrap,
            client_id: client_id.to_owned(),
            topic: topic.to_owned(),
            delivery: Delivery::AtMostOnce,
            acks: Acks::All,
            request_timeout: Duration::from_secs(1),
            operation_timeout: Duration::from_secs(10),
            retry_backoff: Duration::from_millis(50),
            fetch_wait_max: FETCH_WAIT_MAX,
            fetch_bytes_max: 64 << 10,
            produce_in_flight_max: 1,
            reads_anywhere: false,
            compression: Compression::None,
            wall_origin: Timestamp(0),
            plants: Plants::NONE,
        }
    }

    pub(crate) fn validate(&self) {
        assert!(!self.bootstrap.is_empty(), "a session needs a bootstrap endpoint");
        assert!(
            (1..=PRODUCE_IN_FLIGHT_MAX).contains(&self.produce_in_flight_max),
            "a session has 1 to 5 batches in flight: brokers remember the last 5 of a producer"
        );
        assert!(
            self.acks == Acks::All || self.delivery == Delivery::AtMostOnce,
            "a batch without an acknowledgement is sent only once"
        );
        assert!(!self.retry_backoff.is_zero(), "a session that retries without waiting is a busy loop");
    }
}

/// The default of [`Config::fetch_wait_max`].
pub(crate) const FETCH_WAIT_MAX: Duration = Duration::from_millis(200);

/// Brokers remember the last five batches of a producer, so they could not recognise a retry of a sixth.
pub const PRODUCE_IN_FLIGHT_MAX: usize = 5;
