//! Load on real sockets: the work of Kafka's `ProducerPerformance` and `VerifiableProducer`, with little overhead of its own.
//!
//! One thread, one `mio` poll, and the producers of [`client::producer`](crate::client::producer). Payloads are written
//! directly into the batch, the clock is read once per burst of records, and latencies are kept per burst, so that the only
//! cost per record is its bytes.
//!
//! | file | is |
//! |---|---|
//! | [`drive`] | producers on sockets |
//! | [`perf`] | the performance test: pace, bursts, phases |
//! | [`verifiable`] | a producer that prints the outcome of each record |
//! | [`myself`] | a server's load on itself |
//! | [`settings`] | producer properties, as Kafka reads and refuses them |
//! | [`payload`], [`random`] | the content of records |
//! | [`pace`] | the times at which records are sent |
//! | [`stats`], [`histogram`], [`meter`] | results for people and programs |
//! | [`ledger`], [`reading`] | acknowledged records, compared with the log |

pub(crate) mod drive;
pub(crate) mod histogram;
pub(crate) mod ledger;
pub(crate) mod meter;
pub(crate) mod myself;
pub(crate) mod pace;
pub(crate) mod payload;
pub(crate) mod perf;
pub(crate) mod random;
pub(crate) mod reading;
pub(crate) mod settings;
pub(crate) mod stats;
pub(crate) mod verifiable;
