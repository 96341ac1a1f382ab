//! The API of commit 72ca10b. Generated; never edit it.

mod facts;
mod files;
mod journal;
mod machine;
mod network;
mod root;
mod tasks;
