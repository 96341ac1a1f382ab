//! The API of commit 0941569. Generated; never edit it.

mod campaign;
mod check;
mod cli;
mod client;
mod digest;
mod encoding;
mod foreign;
mod history;
mod ids;
mod log;
mod machine;
mod node;
mod outcome;
mod plain;
mod prng;
mod protocol;
mod quirk;
mod raft;
mod record;
mod report;
mod scenario;
mod server;
mod sim;
mod sim_2;
mod time;
mod trace;
