//! The builds of the program: the one that the README's commands share, three kinds of installation, and the build
//! after an edit.
//!
//! The module `unpackaged` compiles the crate twice more, so it has a stage of `.ci/run` outside the gate.

#[path = "support/folder.rs"]
mod folder;
#[path = "builds/installed.rs"]
mod installed;
#[path = "builds/optimized.rs"]
mod optimized;
#[expect(dead_code, reason = "these tests call other programs than the built one")]
#[path = "support/program.rs"]
mod program;
#[path = "builds/rebuilt.rs"]
mod rebuilt;
#[path = "support/sample.rs"]
mod sample;
#[path = "builds/shared.rs"]
mod shared;
#[path = "support/tested.rs"]
mod tested;
#[path = "builds/unpackaged.rs"]
mod unpackaged;
