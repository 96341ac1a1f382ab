//! Reads the traces of versions 1 to 6, and converts them to today's events. Only `codec` calls this module.
//!
//! Most events of these versions have only a sentence. No other module parses sentences. A converted event gives the same sentence
//! again, and has the facts that reports need. A sentence that no parser knows is kept as words.
//!
//! | version | the part that it adds behind the events |
//! |---|---|
//! | 2 | the states of the nodes |
//! | 3 | the operations from the first one that an event could not hold |
//! | 4 | the courses of lasting faults |
//! | 5 | the events of Kafka's brokers |
//! | 6 | further kinds of broker event, and the dumps of threads |

mod events;
mod faults;
mod files;
mod messages;
mod operations;
#[cfg(test)]
mod samples;
mod states;

pub(super) use events::read;
