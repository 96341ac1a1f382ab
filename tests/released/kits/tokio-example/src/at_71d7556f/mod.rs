//! The API of commit 71d7556f. Generated; never edit it.

mod cures;
mod root;
