//! The invocations of a parameterized test. An engine computes them while it runs, so a sweep asks for one after another.

use crate::junit::run::{Outcome, Run, Test};

impl Test {
    /// The first of the invocations that this selected test stands for.
    pub fn first_invocation(&self) -> Test {
        Test { invocation: self.invocation.or(self.is_parameterized.then_some(1)), ..self.clone() }
    }

    /// Whether this calm run only shows that the invocations have ended before `tried`, and so is no result.
    pub fn has_ended_before(&self, tried: &Test, run: &Run) -> bool {
        run.outcome == Outcome::Absent && tried.invocation > Some(1)
    }

    /// The invocation to try after `tried`, which has had this calm run.
    pub fn next_invocation(&self, tried: &Test, run: &Run) -> Option<Test> {
        let goes_on = self.is_parameterized && self.invocation.is_none() && run.display_name.is_some();
        goes_on.then(|| Test { invocation: tried.invocation.map(|number| number + 1), ..self.clone() })
    }
}
