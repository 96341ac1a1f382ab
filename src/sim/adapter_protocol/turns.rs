//! Runs that take turns on one thread.
//!
//! A run that has a question for its core hands over: the other runs go on until each of them has one, too. Then all
//! questions can travel in one line. [`in_turn`] is the whole scheduler. It knows no clock and no wake-up: it polls
//! every run again, whether an answer has come or not.

use std::pin::{Pin, pin};
use std::task::{Context, Poll, Waker};

/// Makes runs until all are over. Each goes on in its turn, as far as it can without an answer.
pub fn in_turn<R: Future<Output = ()>>(runs: impl IntoIterator<Item = R>) {
    let mut context = Context::from_waker(Waker::noop());
    let mut runs: Vec<Pin<Box<R>>> = runs.into_iter().map(Box::pin).collect();
    while !runs.is_empty() {
        runs.retain_mut(|run| run.as_mut().poll(&mut context).is_pending());
    }
}

/// Makes one run alone.
pub fn wait<R: Future>(run: R) -> R::Output {
    let mut run = pin!(run);
    let mut context = Context::from_waker(Waker::noop());
    loop {
        if let Poll::Ready(result) = run.as_mut().poll(&mut context) {
            return result;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::future::poll_fn;

    use super::*;

    #[test]
    fn each_run_goes_on_until_it_must_wait() {
        let told = RefCell::new(Vec::new());
        let run = async |name: char, questions: usize| {
            for number in 0..questions {
                told.borrow_mut().push(format!("{name}{number}"));
                let mut is_asked = false;
                poll_fn(|_| if std::mem::replace(&mut is_asked, true) { Poll::Ready(()) } else { Poll::Pending }).await;
            }
        };
        in_turn([run('a', 1), run('b', 3), run('c', 2)]);
        assert_eq!(told.take(), ["a0", "b0", "c0", "b1", "c1", "b2"]);
        wait(run('d', 2));
        assert_eq!(told.take(), ["d0", "d1"]);
    }
}
