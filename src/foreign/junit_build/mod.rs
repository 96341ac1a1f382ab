//! Makes a program of a project's JUnit tests, the JVM kit, and the adapter in `src/kits/junit`.
//!
//! A [`subject::Subject`] is the user's choice of tests. `class_path` finds their classes and libraries, and [`program`]
//! passes them through the kit. `kafka_build` knows the jars of Kafka's tests. [`application`] does the same for the
//! tests of a Kafka application.

pub(crate) mod application;
mod class_path;
mod engines;
pub(crate) mod program;
pub(crate) mod project;
pub(crate) mod subject;
