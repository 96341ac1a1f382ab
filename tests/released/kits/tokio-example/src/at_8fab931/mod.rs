//! The API of commit 8fab931. Generated; never edit it.

mod files;
mod journal;
mod network;
mod root;
