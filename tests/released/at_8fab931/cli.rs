//! `kraftbed::cli` as released. Generated; never edit it.

use crate::*;

const _: &str = cli::examples::KEEP;
