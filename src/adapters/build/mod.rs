//! Makes programs of the shipped adapters, of a build of Kafka, and of a project's JUnit tests.
//!
//! `built_in` builds a shipped core at its first use, with `library` or `kafka`, and `cache` keeps it. `tool` calls the
//! compilers. `junit` makes a program of a project's tests. `kit_copy` updates a user's copy of a kit, and `artifact` writes
//! the kits' Maven artifacts.

pub(crate) mod artifact;
pub(crate) mod built_in;
pub(crate) mod cache;
pub(crate) mod java;
pub(crate) mod junit;
pub(crate) mod jvm_kit;
pub(crate) mod kafka;
pub(crate) mod kit_copy;
pub(super) mod library;
pub(crate) mod source_files;
pub(super) mod tool;
