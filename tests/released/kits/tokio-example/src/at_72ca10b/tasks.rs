//! `kit::tasks` as released. Generated; never edit it.

use crate::*;

use kit::tasks::{self as _};
fn tasks_scheduling_point() -> impl std::future::Future<Output = ()> + Send { tasks::scheduling_point() }
fn tasks_spawn<T: Send + 'static>(a: impl std::future::Future<Output = T> + Send + 'static) -> tokio::task::JoinHandle<T> { tasks::spawn(a) }
