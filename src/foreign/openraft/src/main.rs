//! The adapter of openraft: the unmodified library, with its own tasks and timers, on the tokio kit.

mod log_store;
mod network;
mod node;
mod runtime;
mod settings;
mod state_machine;
mod store;
mod types;

fn main() -> std::io::Result<()> {
    kit::serve::<node::Node>()
}
