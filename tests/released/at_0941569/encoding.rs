//! `kraftbed::encoding` as released. Generated; never edit it.

use crate::*;

use kraftbed::encoding::{self as _};
fn encoding_Garbled(it: &encoding::Garbled) { match it { encoding::Garbled { before, found } => { let _: *const String = before; let _: *const String = found; } } }
fn encoding_Garbled_traits(it: encoding::Garbled) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn encoding_decode(a: &[u8]) -> Result<std::borrow::Cow<'_, [u8]>, encoding::Garbled> { encoding::decode(a) }
fn encoding_is_utf_16(a: &[u8]) -> bool { encoding::is_utf_16(a) }
fn encoding_units(a: &[u8]) -> Option<impl Iterator<Item = u16>> { encoding::units(a) }
