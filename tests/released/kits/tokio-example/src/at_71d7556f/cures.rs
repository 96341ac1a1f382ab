//! `kit::cures` as released. Generated; never edit it.

use crate::*;

use kit::cures::{self as _};
fn cures_report(a: &'static str, b: &'static str, c: String) { cures::report(a, b, c) }
