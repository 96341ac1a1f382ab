//! The data directory of a real node.
//!
//! | file | job |
//! |---|---|
//! | [`files`], `lock` | locks, lists and reads the directory, and carries out one file operation |
//! | `zeros` | says where zeros are written ahead of appends, so that syncs take less time |
//! | [`disk`] | carries out the operations of a running node in order, on its thread or on the disk thread |
//! | `reader` | the thread that reads for a running node |
//! | `cache` | tells the kernel which pages to drop, and which to read ahead |
//! | [`start`] | the system calls of a start |
//! | [`storage`], [`release`] | `storage format` and `storage info`; the metadata versions and features that they accept |
//! | `background` | the thread that raises the recovery point |
//! | `stray` | sets aside the files that recovery removes or cuts |
//! | `initial_voters` | the flags of `storage format` for dynamic quorums |
//! | [`allow_vote`] | `storage allow-vote`: lets a node vote although the nodes that it waits for are lost |
//! | `marks` | the small files in which a node and `storage allow-vote` leave word for each other |

pub(crate) mod allow_vote;
mod background;
pub(super) mod cache;
pub(crate) mod disk;
pub(crate) mod files;
pub(crate) mod initial_voters;
pub(crate) mod lock;
pub(in crate::server) mod marks;
pub(super) mod reader;
pub(crate) mod release;
pub(crate) mod start;
pub(crate) mod storage;
mod stray;
mod zeros;
