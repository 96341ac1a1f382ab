//! The invocations of a parameterized test. An engine computes them while it runs, so a sweep asks for one after another.
//!
//! A *template* is a parameterized class or method of Jupiter. A test has one number for each template in its id.

use std::collections::BTreeSet;

use crate::junit::run::{Run, Test};

impl Test {
    /// Those of the tests of one name that begin with one of the user's lists of numbers.
    pub(super) fn with_wanted_numbers(tests: &[Test], wanted: &BTreeSet<&[u32]>) -> Vec<Test> {
        let mut selected = Vec::new();
        for numbers in wanted.iter().filter(|it| !(0..it.len()).any(|length| wanted.contains(&it[..length]))) {
            let has_numbers = |test: &&Test| test.is_parameterized || test.invocation.is_some();
            if numbers.is_empty() || !tests.iter().any(|it| has_numbers(&it)) {
                return tests.to_vec();
            }
            let found = tests.iter().find(|it| it.depth() >= numbers.len() || it.numbers() == *numbers);
            // A run without ids says that the invocation does not exist.
            selected.push(found.unwrap_or(&Test { ids: Vec::new(), ..tests[0].clone() }).with_numbers(numbers));
        }
        selected
    }

    /// The first of the invocations that this selected test stands for.
    pub fn first_invocation(&self) -> Test {
        let mut numbers = self.numbers();
        numbers.resize(self.depth().max(numbers.len()), 1);
        self.with_numbers(&numbers)
    }

    /// Whether this calm run only shows that the invocations have ended before `tried`, and so is no result.
    pub fn has_ended_before(&self, tried: &Test, run: &Run) -> bool {
        let is_counted = run.reach.depth >= self.numbers().len();
        run.reach.has_ended && is_counted && tried.numbers().get(run.reach.depth) > Some(&1)
    }

    /// The invocation to try after `tried`, which has had this calm run: the next one of the innermost reached template.
    pub fn next_invocation(&self, tried: &Test, run: &Run) -> Option<Test> {
        let mut numbers = tried.numbers();
        numbers.truncate(run.reach.depth);
        *numbers.get_mut(self.numbers().len()..)?.last_mut()? += 1;
        Some(self.with_numbers(&numbers).first_invocation())
    }

    /// The outermost comes first.
    pub(super) fn numbers(&self) -> Vec<u32> {
        self.invocation.iter().chain(&self.inner_invocations).copied().collect()
    }

    /// The ids of this invocation.
    pub(super) fn numbered_ids(&self) -> Vec<String> {
        self.ids.iter().map(|id| numbered(id, &self.numbers())).collect()
    }

    /// The ids of the earlier tests in the same invocation of the class, and of the method's earlier invocations.
    pub(super) fn earlier_ids(&self) -> Vec<String> {
        let (Some(own), numbers) = (self.ids.first(), self.numbers()) else { return Vec::new() };
        let shared =
            |id: &str| id.split('/').zip(own.split('/')).take_while(|(a, b)| a == b).map(|it| depth(it.0)).sum();
        let tests = self.earlier.ids[self.earlier.range.clone()].iter().flatten();
        let mut ids = Vec::from_iter(tests.map(|id| numbered(id, &numbers[..numbers.len().min(shared(id))])));
        if let Some((&last, outer)) = numbers.split_last().filter(|_| own.contains(OF_METHOD)) {
            ids.extend((1..last.min(EARLIER_MAX)).map(|number| numbered(own, &[outer, &[number]].concat())));
        }
        ids
    }

    fn with_numbers(&self, numbers: &[u32]) -> Test {
        let inner_invocations = numbers.iter().skip(1).copied().collect();
        Test { invocation: numbers.first().copied(), inner_invocations, ..self.clone() }
    }

    fn depth(&self) -> usize {
        self.ids.first().map_or(0, |id| depth(id))
    }
}

/// The number of templates in an id.
pub(super) fn depth(id: &str) -> usize {
    id.split('/').filter_map(kind_of_template).count()
}

/// The templates beyond these numbers keep all their invocations.
fn numbered(id: &str, numbers: &[u32]) -> String {
    let mut numbers = numbers.iter();
    let extend = |segment: &str| match kind_of_template(segment).and_then(|kind| Some((kind, numbers.next()?))) {
        Some((kind, number)) => format!("{segment}/[{kind}-template-invocation:#{number}]"),
        None => segment.to_owned(),
    };
    Vec::from_iter(id.split('/').map(extend)).join("/")
}

fn kind_of_template(segment: &str) -> Option<&'static str> {
    let kinds = [(OF_METHOD, "test"), ("[class-template:", "class"), ("[nested-class-template:", "class")];
    kinds.into_iter().find(|(start, _)| segment.starts_with(start)).map(|(_, kind)| kind)
}

const OF_METHOD: &str = "[test-template:";

/// A mistyped number must not fill the memory.
const EARLIER_MAX: u32 = 10_000;
