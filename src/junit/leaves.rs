//! Gives a name to each leaf of the engines' trees of tests. The name is also the pattern that finds the leaf again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde::Deserialize;

use crate::junit::build_filter::BuildFilter;
use crate::junit::invocations;
use crate::junit::matcher::{with_enclosing, without_package};
use crate::junit::run::{Earlier, Test};

/// A class that the engines have searched.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Searched {
    pub name: String,
    /// In the order of execution.
    pub leaves: Vec<Leaf>,
    /// The engines' warnings, by `class#method` or `class#*`.
    pub issues: BTreeMap<String, String>,
    pub error: Option<String>,
    /// Whether the class cannot be loaded, and its file shows no test.
    pub may_be_helper: bool,
}

/// A test, or a node that makes tests while it runs.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Leaf {
    pub id: String,
    /// The expressions of tags that the leaf matches.
    pub tags: Vec<String>,
    /// False if a `PostDiscoveryFilter` of the project removes the leaf.
    pub passes_filters: bool,
    engine: String,
    class: String,
    /// The method, or else the display name.
    name: String,
    /// The index of the first leaf on which this leaf may rely.
    first_of_class: usize,
    is_ordered: bool,
}

/// The leaves of one name.
pub(super) struct Named<'a> {
    /// The searched classes that lead to the leaves, the outermost first.
    pub entrances: Vec<&'a str>,
    leaves: Vec<(&'a Leaf, Earlier)>,
}

/// TestNG runs a class whose instances come from the factory of another class only through that factory.
pub(super) fn drop_products(classes: &mut Vec<Searched>) {
    let mut products = BTreeSet::new();
    for Searched { name, leaves, .. } in classes.iter() {
        let is_product = |leaf: &&Leaf| leaf.id.starts_with("[engine:testng]") && leaf.class != *name;
        products.extend(leaves.iter().filter(is_product).map(|leaf| leaf.class.clone()));
    }
    classes.retain(|it| !products.contains(&it.name) || it.leaves.iter().any(|leaf| leaf.engine != TESTNG));
}

/// The parts of all names behind the `#`.
pub(super) fn methods(classes: &[Searched]) -> Vec<String> {
    classes.iter().flat_map(|class| class.leaves.iter().map(|leaf| leaf.name_from(&class.name).1)).collect()
}

/// By class and method. `classes` is sorted, so that an enclosing class decides how a nested class runs.
pub(super) fn by_name<'a>(classes: &'a [Searched], build: &BuildFilter<'_>) -> BTreeMap<(String, String), Named<'a>> {
    let mut all = BTreeMap::new();
    for Searched { name: entrance, leaves, .. } in classes {
        // TestNG refuses to run a test without its dependencies.
        let is_run = |leaf: &Leaf| {
            let by_name = || build.by_file(entrance, Some(&leaf.name)).or(build.by_name(&leaf.class, Some(&leaf.name)));
            leaf.engine == TESTNG || build.by_tags(leaf).or_else(by_name).is_none()
        };
        let every: Arc<[_]> = leaves.iter().map(|leaf| Some(leaf.id.clone())).collect();
        let of_build: Arc<[_]> = leaves.iter().map(|leaf| is_run(leaf).then(|| leaf.id.clone())).collect();
        for (index, leaf) in leaves.iter().enumerate() {
            let new = || Named { entrances: Vec::new(), leaves: Vec::new() };
            let named = all.entry(leaf.name_from(entrance)).or_insert_with(new);
            named.entrances.push(entrance);
            named.entrances.dedup();
            if named.entrances.len() == 1 {
                let ids = Arc::clone(if of_build[index].is_some() { &of_build } else { &every });
                named
                    .leaves
                    .push((leaf, Earlier { ids, range: leaf.first_of_class..index, is_declared: leaf.is_ordered }));
            }
        }
    }
    all
}

impl Named<'_> {
    /// Overloads in Jupiter and the instances of a TestNG factory are one test. Other leaves of one name get numbers.
    pub fn tests(&self, unnumbered: &Test, mut is_wanted: impl FnMut(&Leaf) -> bool) -> Vec<Test> {
        let is_merged = |leaf: &Leaf| ["junit-jupiter", TESTNG].contains(&&*leaf.engine);
        let has_numbers = self.leaves.len() > 1 && !self.leaves.iter().any(|(leaf, _)| is_merged(leaf));
        let mut tests = BTreeMap::new();
        for ((leaf, earlier), number) in self.leaves.iter().zip(1..).filter(|((leaf, _), _)| is_wanted(leaf)) {
            let (invocation, depth) = (has_numbers.then_some(number), invocations::depth(&leaf.id));
            let new =
                || Test { invocation, is_parameterized: depth > 0, earlier: earlier.clone(), ..unnumbered.clone() };
            tests.entry((invocation, depth)).or_insert_with(new).ids.push(leaf.id.clone());
        }
        tests.into_values().collect()
    }
}

impl Leaf {
    /// A test of another class, as in a suite, is `Entrance#Other.method`.
    fn name_from(&self, entrance: &str) -> (String, String) {
        let is_syntax = |letter: char| ",+#[]*?".contains(letter) || letter.is_control();
        let method = self.name.replace("()", "").replace(is_syntax, "_").trim().to_owned();
        if with_enclosing(&self.class).any(|it| it == entrance) {
            return (self.class.clone(), method);
        }
        let package = &entrance[..entrance.len() - without_package(entrance).len()];
        (entrance.to_owned(), format!("{}.{method}", self.class.strip_prefix(package).unwrap_or(&self.class)))
    }
}

const TESTNG: &str = "testng";
