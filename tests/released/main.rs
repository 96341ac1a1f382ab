//! The public API of the releases. Apart from `results`, this test passes if it compiles.
//!
//! It names every public path, calls every function with arguments of the released types, matches every enum without
//! `_`, takes every open struct apart without `..`, and implements every trait. So it stops compiling where a program of
//! a user would.
//!
//! If it fails, do not edit it: undo the change, and wrap the released item. The first page of the crate says how.
//! `generate.py` writes the modules for a new release, with only the checks that the earlier ones lack.
//! The commits fb8a05ca and 7589956e have no module, because they added nothing to the crate's API.
//! The folder `kits` pins the four kits, and `cargo test --test cores released_kits` compiles it.
#![allow(warnings, clippy::all, reason = "the generated code is only compiled")]

use std::fmt::Debug;

use kraftbed::*;

#[rustfmt::skip]
mod at_0941569;
#[rustfmt::skip]
mod at_5de6e88;
#[rustfmt::skip]
mod at_72ca10b;
#[rustfmt::skip]
mod at_8fab931;
#[rustfmt::skip]
mod at_71d7556f;
#[rustfmt::skip]
mod at_50809fa;
mod results;
