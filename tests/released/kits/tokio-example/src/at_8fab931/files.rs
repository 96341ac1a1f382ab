//! `kit::files` as released. Generated; never edit it.

use crate::*;

fn files_try_sync(a: files::Target<'_>) -> impl std::future::Future<Output = std::io::Result<()>> + Send { files::try_sync(a) }
fn files_try_write(a: &str, b: usize, c: &[u8]) -> std::io::Result<()> { files::try_write(a, b, c) }
