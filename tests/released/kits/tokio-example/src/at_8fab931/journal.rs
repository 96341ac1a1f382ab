//! `kit::journal` as released. Generated; never edit it.

use crate::*;

fn journal_Journal_try_append<'s, R: serde::Serialize + serde::de::DeserializeOwned>(a: &'s mut journal::Journal<R>, b: &R, c: &facts::Stored) -> std::io::Result<()> { journal::Journal::try_append(a, b, c) }
fn journal_Journal_try_sync<'s, R: serde::Serialize + serde::de::DeserializeOwned>(a: &'s journal::Journal<R>) -> impl std::future::Future<Output = std::io::Result<()>> + Send { journal::Journal::try_sync(a) }
