//! The slow tests of cores and kits. Each module is a stage of `.ci/run`, with `-` in place of `_`.

mod application;
mod etcd;
mod etcd_server;
mod go_kit;
mod hashicorp;
mod injected;
mod junit;
mod jvm_kit;
mod kafka;
mod kafka_mistakes;
mod kafka_server;
mod openraft;
mod raft_rs;
mod tokio_kit;
