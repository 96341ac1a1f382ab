//! The kit's state of a node. It belongs to the node's thread, so tasks need no handle to it.
//!
//! **Invariant**: no code of the adapter runs inside [`with`], so the state is never borrowed twice.

use std::cell::RefCell;
use std::sync::Arc;

use rand::SeedableRng;
use rand::rngs::Xoshiro256PlusPlus;

use crate::protocol::{self, Output};
use crate::{Feature, Hello, blocked, cures, facts, files, machine, network, tasks};

pub struct Context {
    pub hello: Arc<Hello>,
    pub random: Xoshiro256PlusPlus,
    pub calls: network::Calls,
    pub syncs: files::Syncs,
    pub write_faults: files::WriteFaults,
    pub machine: machine::Machine,
    pub shown: facts::Shown,
    pub cures: cures::Reports,
    pub stalls: Option<tasks::Stalls>,
    pub polls: blocked::Polls,
    pub is_logging: bool,
    /// The beginning of a line on standard output.
    pub printed: Vec<u8>,
    /// The node has crashed or stopped, and its further outputs are dropped.
    pub is_down: bool,
    /// The outputs of this step in JSON, with commas between them.
    pub outputs: Vec<u8>,
}

impl Context {
    pub fn new(hello: Arc<Hello>, seed: u64) -> Self {
        Self {
            hello,
            random: SeedableRng::seed_from_u64(seed),
            calls: network::Calls::new(seed),
            syncs: files::Syncs::default(),
            write_faults: files::WriteFaults::default(),
            machine: machine::Machine::default(),
            shown: facts::Shown::default(),
            cures: cures::Reports::default(),
            stalls: None,
            polls: blocked::Polls::default(),
            is_logging: false,
            printed: Vec::new(),
            is_down: false,
            outputs: Vec::new(),
        }
    }

    pub fn emit(&mut self, output: Output) {
        let is_declared = match output {
            Output::Stored { .. } | Output::Recovered(_) => self.hello.features.contains(&Feature::Entries),
            _ => true,
        };
        if self.is_down || !is_declared {
            return;
        }
        if !self.outputs.is_empty() {
            self.outputs.push(b',');
        }
        protocol::write(&mut self.outputs, &output);
        self.is_down = matches!(output, Output::Crashed { .. } | Output::Spins { .. } | Output::Stopped);
    }
}

/// Makes this thread the node of the context.
pub fn install(context: Context) {
    CURRENT.set(Some(context));
}

pub fn emit(output: Output) {
    with(|context| context.emit(output));
}

pub fn with<T>(action: impl FnOnce(&mut Context) -> T) -> T {
    try_with(action).expect("the kit works only in the tasks of a node, not in other threads")
}

/// `None` if no node is running on this thread.
pub fn try_with<T>(action: impl FnOnce(&mut Context) -> T) -> Option<T> {
    CURRENT.try_with(|current| current.try_borrow_mut().ok()?.as_mut().map(action)).ok()?
}

thread_local! {
    static CURRENT: RefCell<Option<Context>> = const { RefCell::new(None) };
}
