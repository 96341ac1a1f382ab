//! `kraftbed::plain` as released. Generated; never edit it.

use crate::*;

use kraftbed::plain::{self as _};
fn plain_line(a: impl std::fmt::Display) -> String { plain::line(a) }
fn plain_lines(a: impl std::fmt::Display) -> String { plain::lines(a) }
fn plain_path_word(a: impl std::convert::AsRef<[u8]>) -> String { plain::path_word(a) }
fn plain_word(a: impl std::convert::AsRef<[u8]>) -> String { plain::word(a) }
