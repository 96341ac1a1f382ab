//! A property of another crate, which reports a message alone, beside the properties of this one.

use crate::check::{Detailed, End, Interests, Judge, Ledger, Property, Seen, Violation};

impl Judge {
    /// A judge of these properties alone, which report a violation as a message.
    pub fn of(properties: Vec<Box<dyn Property>>) -> Judge {
        let detailed = |property| Box::new(Undetailed(property)) as Box<dyn Property<Detailed>>;
        Judge::of_detailed(properties.into_iter().map(detailed).collect())
    }
}

/// The property, and its violations without details.
#[derive(Debug)]
struct Undetailed(Box<dyn Property>);

fn undetailed(violation: Violation) -> Detailed {
    Detailed { violation, details: None }
}

impl Property<Detailed> for Undetailed {
    fn name(&self) -> &'static str {
        self.0.name()
    }

    fn statement(&self) -> &'static str {
        self.0.statement()
    }

    fn interests(&self) -> Interests {
        self.0.interests()
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        self.0.observe(seen).map_err(undetailed)
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Detailed> {
        self.0.finish(end, ledger).map_err(undetailed)
    }

    fn undecided(&self) -> Option<&str> {
        self.0.undecided()
    }

    fn entries(&self) -> usize {
        self.0.entries()
    }

    fn is_liveness(&self) -> bool {
        self.0.is_liveness()
    }

    fn exercised(&self) -> u64 {
        self.0.exercised()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{Observation, ObservedEvent};
    use crate::time::Instant;

    /// Written as other crates write theirs.
    #[derive(Debug)]
    struct NeverCalm;

    impl Property for NeverCalm {
        fn name(&self) -> &'static str {
            "never_calm"
        }

        fn statement(&self) -> &'static str {
            "No cluster is ever calm."
        }

        fn interests(&self) -> Interests {
            Interests::CALM
        }

        fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
            let (at, node) = (seen.observation.at, None);
            Err(Violation { property: self.name(), message: "it is calm".to_owned(), at, node })
        }

        fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Violation> {
            self.fails_in_the_end(end, None, "the run ended".to_owned())
        }

        fn exercised(&self) -> u64 {
            0
        }
    }

    #[test]
    fn a_property_of_another_crate_is_asked_like_any() {
        let mut judge = Judge::of(vec![Box::new(NeverCalm)]);
        let (at, node) = (Instant(5), Observation::NO_NODE);
        let violation = judge.observe(&Observation { at, node, incarnation: 0, disks: &[], what: ObservedEvent::Calm });
        assert_eq!(violation.expect("a violation").to_string(), "never_calm at 0.000000005s: it is calm");
        let found = Undetailed(Box::new(NeverCalm)).finish(&End::default(), &Ledger::default()).unwrap_err();
        assert_eq!((found.violation.message.as_str(), found.details), ("the run ended", None));
        assert_eq!(judge.exercised()["never_calm"], 0);
    }
}
