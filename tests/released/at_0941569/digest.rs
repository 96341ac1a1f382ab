//! `kraftbed::digest` as released. Generated; never edit it.

use crate::*;

use kraftbed::digest::{self as _};
fn digest_Digest(it: &digest::Digest) { match it { digest::Digest { .. } => () } }
const fn digest_Digest_new() -> digest::Digest { digest::Digest::new() }
fn digest_Digest_word<'s>(a: &'s mut digest::Digest, b: u64) { digest::Digest::word(a, b) }
fn digest_Digest_bytes<'s>(a: &'s mut digest::Digest, b: &[u8]) { digest::Digest::bytes(a, b) }
fn digest_Digest_value(a: digest::Digest) -> u64 { digest::Digest::value(a) }
fn digest_Digest_of(a: &[u8]) -> u64 { digest::Digest::of(a) }
fn digest_Digest_traits(it: digest::Digest) -> impl Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
