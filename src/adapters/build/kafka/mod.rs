//! Makes a program of a build of Kafka, a patch, and the adapter in `src/cores/kafka` or `src/cores/kafka-server`.
//!
//! `maven` lists the jars of a version, and `layout` those of a folder. `adapter`
//! copies them into the cache and compiles the adapter against the copies, so a running sweep does not notice that
//! its checkout is built again. `patch` compiles the user's files. Each step is repeated only if its inputs change.
//! [`source`] fetches a file to begin a patch with. [`ticket`] writes the report of a defect, with the fix that `edits` applies.
//! `server` passes all classes through the JVM kit. `instrumented` adds the counters for `--coverage`.
//! `test_jars` lists the class path of Kafka's own tests.

pub(crate) mod adapter;
mod edits;
pub(in crate::adapters) mod instrumented;
pub(in crate::adapters) mod jar;
pub(in crate::adapters) mod layout;
pub(in crate::adapters) mod maven;
pub(in crate::adapters) mod patch;
pub(in crate::adapters) mod server;
pub(crate) mod source;
pub(in crate::adapters) mod test_jars;
pub(crate) mod ticket;
