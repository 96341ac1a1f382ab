//! `kit::journal` as released. Generated; never edit it.

use crate::*;

use kit::journal::{self as _};
fn journal_Journal<R>(it: &journal::Journal<R>) { match it { journal::Journal { .. } => () } }
fn journal_Journal_read<R: serde::Serialize + serde::de::DeserializeOwned>(a: &Start, b: &str) -> Vec<R> { journal::Journal::read(a, b) }
fn journal_Journal_open<R: serde::Serialize + serde::de::DeserializeOwned>(a: &Start, b: &'static str) -> journal::Journal<R> { journal::Journal::open(a, b) }
fn journal_Journal_append<'s, R: serde::Serialize + serde::de::DeserializeOwned>(a: &'s mut journal::Journal<R>, b: &R, c: &facts::Stored) { journal::Journal::append(a, b, c) }
fn journal_Journal_sync<'s, R: serde::Serialize + serde::de::DeserializeOwned>(a: &'s journal::Journal<R>) -> impl std::future::Future<Output = ()> + Send { journal::Journal::sync(a) }
fn journal_Journal_sync_blocking<'s, R: serde::Serialize + serde::de::DeserializeOwned>(a: &'s journal::Journal<R>) { journal::Journal::sync_blocking(a) }
fn journal_Journal_traits<R>(it: journal::Journal<R>) -> impl Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
