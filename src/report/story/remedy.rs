//! The correct behaviour instead of a violation, in one sentence.
//!
//! The rule of a kind of violation is general. The sentence applies it to the violation: it names the node and its correct action.
//! It stands in the row of the kind of violation, in `check/kinds/`.

use crate::check::{Details, Fact, kinds};

/// The correct behaviour; `None` for kinds without a sentence, and if the details lack a fact that the sentence needs.
pub fn of(details: &Details) -> Option<String> {
    fill(kinds::explanation(&details.kind)?.remedy?, |name| match details.facts.get(name)? {
        Fact::Number(number) => Some(number.to_string()),
        Fact::Text(text) => Some(text.clone()),
        Fact::List(_) => None,
    })
}

/// The sentence with a value for each name in braces; `None` if a name has no value.
pub(super) fn fill(sentence: &str, value: impl Fn(&str) -> Option<String>) -> Option<String> {
    // Every second part is a name.
    let parts = sentence.split(['{', '}']).enumerate();
    parts.map(|(index, part)| if index % 2 == 0 { Some(part.to_owned()) } else { value(part) }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Facts;

    #[test]
    fn facts_are_filled_in() {
        let number = |number| Some(Fact::Number(number));
        let facts = Facts::default().with("node", number(3)).with("epoch", number(7));
        let details = Details { kind: "epoch_not_durable".into(), facts };
        let remedy = of(&details).expect("a sentence");
        assert!(remedy.starts_with("node 3 syncs epoch 7 to disk,"), "{remedy}");
        assert_eq!(of(&Details { facts: Facts::default(), ..details }), None, "a result may lack a fact");
    }
}
