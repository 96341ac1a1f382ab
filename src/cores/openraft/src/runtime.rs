//! openraft's `TokioRuntime` with one difference: the kit spawns the tasks, so that it can reorder and stall them.

use std::time::Duration;

use openraft::{AsyncRuntime, OptionalSend, TokioRuntime};

#[derive(Debug)]
pub struct SeededTokio;

impl AsyncRuntime for SeededTokio {
    type Instant = <TokioRuntime as AsyncRuntime>::Instant;
    type JoinError = <TokioRuntime as AsyncRuntime>::JoinError;
    type JoinHandle<T: OptionalSend + 'static> = <TokioRuntime as AsyncRuntime>::JoinHandle<T>;
    type Mpsc = <TokioRuntime as AsyncRuntime>::Mpsc;
    type Mutex<T: OptionalSend + 'static> = <TokioRuntime as AsyncRuntime>::Mutex<T>;
    type Oneshot = <TokioRuntime as AsyncRuntime>::Oneshot;
    type Sleep = <TokioRuntime as AsyncRuntime>::Sleep;
    type ThreadLocalRng = <TokioRuntime as AsyncRuntime>::ThreadLocalRng;
    type Timeout<R, T: Future<Output = R> + OptionalSend> = <TokioRuntime as AsyncRuntime>::Timeout<R, T>;
    type TimeoutError = <TokioRuntime as AsyncRuntime>::TimeoutError;
    type Watch = <TokioRuntime as AsyncRuntime>::Watch;

    fn spawn<T: Future<Output: OptionalSend + 'static> + OptionalSend + 'static>(
        task: T,
    ) -> Self::JoinHandle<T::Output> {
        kit::tasks::spawn(task)
    }

    fn new(_threads: usize) -> Self {
        Self
    }

    fn block_on<F: Future<Output = T>, T>(&mut self, _: F) -> T {
        unreachable!("invariant: only the kit drives the runtime")
    }

    fn sleep(duration: Duration) -> Self::Sleep {
        TokioRuntime::sleep(duration)
    }

    fn sleep_until(deadline: Self::Instant) -> Self::Sleep {
        TokioRuntime::sleep_until(deadline)
    }

    fn timeout<R, F: Future<Output = R> + OptionalSend>(duration: Duration, future: F) -> Self::Timeout<R, F> {
        TokioRuntime::timeout(duration, future)
    }

    fn timeout_at<R, F: Future<Output = R> + OptionalSend>(deadline: Self::Instant, future: F) -> Self::Timeout<R, F> {
        TokioRuntime::timeout_at(deadline, future)
    }

    fn is_panic(error: &Self::JoinError) -> bool {
        TokioRuntime::is_panic(error)
    }

    fn thread_rng() -> Self::ThreadLocalRng {
        TokioRuntime::thread_rng()
    }
}
