//! Calls that no client makes must return, too.
//!
//! A call may rightly wait for a disk, a stalled task or a commit, and for any time. So a call is overdue only when later
//! calls have overtaken it again and again, at a node that had applied its whole log.

use std::pin::pin;
use std::time::Duration;

use futures_util::future::{self, Either};
use openraft::async_runtime::WatchReceiver;

use crate::types::Raft;

/// Panics if the call is overdue.
pub async fn must_return<T>(raft: &Raft, election_timeout: Duration, name: &str, call: impl Future<Output = T>) -> T {
    match future::select(pin!(call), pin!(idle_rounds(raft, election_timeout))).await {
        Either::Left((result, _)) => result,
        Either::Right(_) => {
            panic!("{name} does not return, although the node was idle after {ROUNDS} election timeouts")
        }
    }
}

async fn idle_rounds(raft: &Raft, election_timeout: Duration) {
    let mut rounds = 0;
    while rounds < ROUNDS {
        tokio::time::sleep(election_timeout).await;
        // This call passes through openraft's core and through its state machine.
        if raft.get_snapshot().await.is_err() {
            return future::pending().await;
        }
        let metrics = raft.metrics().borrow_watched().clone();
        rounds += u32::from(metrics.last_applied.map(|last| last.index) == metrics.last_log_index);
    }
}

const ROUNDS: u32 = 10;
