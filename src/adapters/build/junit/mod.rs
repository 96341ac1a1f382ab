//! Makes a program of a project's JUnit tests, the JVM kit, and the adapter in `src/kits/junit`.
//!
//! A [`subject::Subject`] is the user's choice of tests. [`project`] finds their classes and settings, and [`program`]
//! passes them through the kit. `kafka_build` knows the jars of Kafka's tests. [`application`] does the same for the
//! tests of a Kafka application, and `postgres` prepares their database server.
//!
//! `build_tool` lets Maven or Gradle write a `description` of the tests, by the `scripts` in `src/kits/junit-builds`.
//! `last_build` keeps that description while the project is unchanged.

pub(crate) mod application;
mod build_tool;
mod class_path;
pub(crate) mod description;
mod engines;
mod jvm_settings;
mod last_build;
mod postgres;
pub(crate) mod program;
pub(crate) mod project;
mod reactor;
mod scripts;
pub(crate) mod subject;
