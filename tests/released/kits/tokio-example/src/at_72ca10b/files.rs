//! `kit::files` as released. Generated; never edit it.

use crate::*;

use kit::files::{self as _};
fn files_Target<'a>(it: &files::Target<'a>) { match it { files::Target::File(f0) => { let _: *const &'a str = f0; }, files::Target::Names => () } }
fn files_Target_traits<'a>(it: files::Target<'a>) -> impl Clone + Copy + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn files_remove(a: &str) { files::remove(a) }
fn files_rename(a: &str, b: &str) { files::rename(a, b) }
fn files_sync(a: files::Target<'_>) -> impl std::future::Future<Output = ()> + Send { files::sync(a) }
fn files_sync_blocking(a: files::Target<'_>) { files::sync_blocking(a) }
fn files_truncate(a: &str, b: usize) { files::truncate(a, b) }
fn files_write(a: &str, b: usize, c: &[u8]) { files::write(a, b, c) }
