//! [`Combination`]: one value for each key to which `sweep --set` gives several.

use crate::scenario::overrides::Override;

/// The flags of one sweep among several.
#[derive(Clone, Debug, Default)]
pub(crate) struct Combination {
    /// Each `KEY=VALUE` of the command in its order, with one value.
    pub set: Vec<String>,
    /// The key and the value of those that had several.
    pub chosen: Vec<(String, String)>,
}

impl Combination {
    /// All combinations, or an error if they are more than `most`. The last key changes fastest. A list of values does not count
    /// if a later override replaces it.
    pub fn all(overrides: &[Override], most: usize) -> Result<Vec<Combination>, String> {
        let is_replaced = |at: usize| overrides[at + 1..].iter().any(|later| later.replaces(&overrides[at]));
        let counts = |&at: &usize| overrides[at].values().len() == 1 || !is_replaced(at);
        let counting = Vec::from_iter((0..overrides.len()).filter(counts).map(|at| &overrides[at]));
        let count = counting.iter().map(|one| one.values().len()).fold(1, usize::saturating_mul);
        if count > most {
            return Err(format!("--set: found {count} combinations of values, expected at most {most}"));
        }
        let mut all = vec![Combination::default()];
        for one in counting {
            all = all.iter().flat_map(|earlier| one.values().map(move |value| earlier.with(one, value))).collect();
        }
        Ok(all)
    }

    /// `KEY=VALUE` for each key that has several values.
    pub fn assignments(&self) -> Vec<String> {
        self.chosen.iter().map(|(key, value)| format!("{key}={value}")).collect()
    }

    /// The same in one text: `settings.fetch_timeout=1s, voters=5`.
    pub fn words(&self) -> String {
        self.assignments().join(", ")
    }

    /// Only the values: `1s, 5`.
    pub fn values(&self) -> String {
        Vec::from_iter(self.chosen.iter().map(|(_, value)| value.as_str())).join(", ")
    }

    fn with(&self, one: &Override, value: &str) -> Combination {
        let mut longer = self.clone();
        longer.set.push(format!("{}={value}", one.key()));
        if one.values().len() > 1 {
            longer.chosen.push((one.key().to_owned(), value.to_owned()));
        }
        longer
    }
}
