//! The tests that run before every merge: the kits, the injected bugs, and the pages.

mod go_kit;
mod injected;
mod jvm_kit;
mod kit_updates;
mod pages;
mod refusals;
mod released_kits;
mod tokio_kit;
