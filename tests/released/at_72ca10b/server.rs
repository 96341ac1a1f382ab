//! `kraftbed::server` as released. Generated; never edit it.

use crate::*;

fn server_entropy_bytes<const COUNT: usize>() -> std::io::Result<[u8; COUNT]> { server::entropy::bytes::<COUNT>() }
