//! The released API of the tokio kit, as `generate.py` writes it. `main.rs` and `raft.rs` are the example of 72ca10b.
#![allow(warnings, reason = "the generated code is only compiled")]

use std::fmt::Debug;

use kit::*;

mod at_71d7556f;
mod at_72ca10b;
mod at_8fab931;
