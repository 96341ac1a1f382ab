//! Other builds of the program than that of the tests: three kinds of installation, and the release build.

#[path = "support/folder.rs"]
mod folder;
#[path = "builds/installed.rs"]
mod installed;
#[path = "builds/optimized.rs"]
mod optimized;
#[expect(dead_code, reason = "these tests call other programs than the built one")]
#[path = "support/program.rs"]
mod program;
#[path = "support/sample.rs"]
mod sample;
