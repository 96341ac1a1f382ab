//! The seeded order of tasks, and their stalls.
//!
//! tokio runs tasks in the order in which they were woken. At a *scheduling point*, a task may go to the end of that
//! queue instead. During the fault `task_stall` it may also sleep there, while the node's other tasks go on.

use std::future::poll_fn;
use std::mem;
use std::panic::Location;
use std::pin::Pin;
use std::task::Poll;
use std::time::Duration;

use rand::RngExt;
use tokio::sync::watch;
use tokio::task::JoinHandle;

use crate::context::{self, Context};
use crate::crashes;
use crate::protocol::Output;

/// Like `tokio::spawn`, with a scheduling point before each poll of the task.
#[track_caller]
pub fn spawn<T: Send + 'static>(task: impl Future<Output = T> + Send + 'static) -> JoinHandle<T> {
    spawn_boxed(Box::pin(task))
}

/// Lets other tasks overtake this one, as a runtime with several threads can do between any two statements.
#[track_caller]
pub fn scheduling_point() -> impl Future<Output = ()> + Send {
    give_way(Location::caller())
}

/// The box saves build time: tokio's code for a task is compiled once for each result, not for each future.
#[track_caller]
fn spawn_boxed<T: Send + 'static>(mut task: Pin<Box<dyn Future<Output = T> + Send>>) -> JoinHandle<T> {
    let place = Location::caller();
    tokio::spawn(async move {
        loop {
            give_way(place).await;
            match poll_fn(|context| Poll::Ready(task.as_mut().poll(context))).await {
                Poll::Ready(result) => return result,
                Poll::Pending => woken().await,
            }
        }
    })
}

async fn give_way(place: &'static Location<'static>) {
    if let Some((duration, mut fault)) = context::with(|context| draw_stall(context, place)) {
        let _ = Box::pin(tokio::time::timeout(duration, fault.changed())).await;
    }
    while context::with(|context| context.random.random_ratio(1, REQUEUE_ONE_IN)) {
        poll_fn(|context| Poll::Ready(context.waker().clone())).await.wake();
        woken().await;
    }
}

/// Waits for the next poll of this task.
fn woken() -> impl Future<Output = ()> {
    let mut is_first_poll = true;
    poll_fn(move |_| if mem::take(&mut is_first_poll) { Poll::Pending } else { Poll::Ready(()) })
}

pub(crate) struct Stalls {
    one_in: u32,
    max_ms: u64,
    /// Stalled tasks go on when it is dropped.
    fault: watch::Sender<()>,
}

pub(crate) fn stall(one_in: u32, max_ms: u64) {
    let stalls = Stalls { one_in: one_in.max(1), max_ms: max_ms.max(1), fault: watch::Sender::new(()) };
    context::with(|context| context.stalls = Some(stalls));
}

pub(crate) fn resume() {
    context::with(|context| context.stalls = None);
}

fn draw_stall(context: &mut Context, place: &Location) -> Option<(Duration, watch::Receiver<()>)> {
    let stalls = context.stalls.as_ref().filter(|stalls| context.random.random_ratio(1, stalls.one_in))?;
    let (stall_ms, fault) = (context.random.random_range(1..=stalls.max_ms), stalls.fault.subscribe());
    if context.is_logging {
        let text = format!("the task of {} stalls for {stall_ms} ms", crashes::place(place));
        context.emit(Output::Log { level: "INFO", text: &text });
    }
    Some((Duration::from_millis(stall_ms), fault))
}

const REQUEUE_ONE_IN: u32 = 3;
