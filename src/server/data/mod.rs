//! The data directory of a real node: formatting it, starting from it, and the node's file operations.

pub mod allow_vote;
pub mod disk;
pub mod files;
pub mod release;
pub mod start;
pub mod storage;
