//! The tests that run before every merge: the kits and the pages.

mod go_kit;
mod jvm_kit;
mod kit_updates;
mod pages;
mod refusals;
