//! The API of commit 0941569. Generated; never edit it.

mod campaign;
mod check;
mod cli;
mod client;
mod foreign;
mod history;
mod log;
mod node;
mod scenario;
mod server;
mod sim;
