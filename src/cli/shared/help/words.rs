//! Turns a search and the texts of the manual into stems, so that `replacing disks` finds "replace a disk".

/// A word of the search, or two words that follow each other in it.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Term {
    Word {
        stem: String,
        synonyms: Vec<String>,
    },
    /// A text may have the stems side by side, or as one word: `back up` finds "backup".
    Pair {
        stems: [String; 2],
        joined: String,
    },
}

impl Term {
    /// The terms of a search. A search that has only fillers, such as `when`, keeps them.
    pub fn all_of(search: &str) -> Vec<Term> {
        let mut words = words(search);
        if words.iter().any(|word| !is_filler(word)) {
            words.retain(|word| !is_filler(word));
        }
        let pair =
            |pair: &[String]| Term::Pair { stems: [stem(&pair[0]), stem(&pair[1])], joined: stem(&pair.concat()) };
        words.iter().map(|word| Term::word(word)).chain(words.windows(2).map(pair)).collect()
    }

    fn word(word: &str) -> Term {
        let stem = stem(word);
        let groups = SYNONYMS.iter().map(|group| stems(group));
        Term::Word { synonyms: groups.filter(|group| group.contains(&stem)).flatten().collect(), stem }
    }

    /// The factor for its weight. A pair is rare by nature, and its words have counted already.
    pub fn share(&self) -> f64 {
        match self {
            Term::Word { .. } => 1.0,
            Term::Pair { .. } => 0.4,
        }
    }

    /// Its occurrences among the stems of a text. A synonym counts less, and so does a longer word that begins with the term,
    /// as "debugger" does with `debug`.
    pub fn count(&self, text: &[String]) -> f64 {
        match self {
            Term::Word { stem, synonyms } => {
                let may_be_beginning = stem.len() >= BEGINNING_BYTES_MIN;
                let is_near = |other: &&String| synonyms.contains(other) || may_be_beginning && other.starts_with(stem);
                let found = text.iter().filter(|other| *other == stem || is_near(other));
                found.map(|other| if other == stem { 1.0 } else { 0.75 }).sum()
            }
            Term::Pair { stems, joined } => {
                let side_by_side = text.windows(2).filter(|pair| pair == stems).count();
                (side_by_side + text.iter().filter(|stem| *stem == joined).count()) as f64
            }
        }
    }
}

/// The stems of a text, without its articles.
pub(super) fn stems(text: &str) -> Vec<String> {
    words(text).iter().filter(|word| !ARTICLES.contains(&word.as_str())).map(|word| stem(word)).collect()
}

/// In lower case. `--max-fail` and `fetch_timeout` are two words each, and `C++` is one.
fn words(text: &str) -> Vec<String> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric() && letter != '+');
    parts.map(|part| part.trim_start_matches('+')).filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

fn is_filler(word: &str) -> bool {
    ARTICLES.contains(&word) || FILLERS.contains(&word)
}

/// Removes the ending of a plural, and then that of a verb or a derived word. The result need not be a word.
fn stem(word: &str) -> String {
    if let Some((_, regular)) = IRREGULAR.iter().find(|(irregular, _)| *irregular == word) {
        return stem(regular);
    }
    let without = |word, endings: &[&str]| -> &str {
        let mut shorter = endings.iter().filter_map(|ending| str::strip_suffix(word, ending));
        shorter.find(|stem| stem.len() >= STEM_BYTES_MIN).unwrap_or(word)
    };
    let singular = if word.ends_with("ss") { word } else { without(word, &["s"]) };
    let mut stem =
        without(singular, &["ally", "istic", "ism", "ing", "ion", "ure", "ied", "ie", "ed", "e", "y"]).to_owned();
    // "Stopped" and "stop" get one stem.
    if matches!(stem.as_bytes(), [.., one, other] if one == other && one.is_ascii_alphabetic()) {
        stem.pop();
    }
    stem
}

const ARTICLES: &[&str] = &["a", "an", "the", "my", "your", "its", "s"];

/// The words of a question that say nothing about its subject.
const FILLERS: &[&str] = &[
    "and", "are", "at", "be", "can", "do", "does", "for", "from", "get", "has", "have", "how", "i", "if", "in", "into",
    "is", "it", "kraftbed", "many", "me", "mean", "much", "of", "on", "or", "should", "that", "there", "this", "to",
    "was", "we", "were", "what", "when", "where", "which", "why", "with",
];

/// Words of the field that mean nearly the same. The manual uses one word for each thing, and a user may know another.
const SYNONYMS: &[&str] = &[
    "bug defect finding",
    "corrupt damage rot",
    "failover outage downtime",
    "ignore waive suppress",
    "packet message frame",
    "skew drift",
    "minimize shrink smaller",
    "reproduce replay",
    "benchmark bench",
    "setting configuration config",
    "remove delete",
    "region datacenter",
    "hang stuck deadlock",
    "sync fsync flush",
];

/// The forms of common verbs that no ending explains.
const IRREGULAR: &[(&str, &str)] = &[
    ("built", "build"),
    ("chosen", "choose"),
    ("found", "find"),
    ("kept", "keep"),
    ("lost", "lose"),
    ("ran", "run"),
    ("sent", "send"),
    ("written", "write"),
];

const STEM_BYTES_MIN: usize = 3;

const BEGINNING_BYTES_MIN: usize = 4;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_forms_of_a_word_have_one_stem() {
        for forms in [
            "replace replaces replaced Replacing",
            "stop stops stopped stopping",
            "retry retries retried",
            "simulate simulation simulations",
            "fail failed failure failures",
            "process processes",
            "lose lost losing",
            "seed seeds",
            "determinism deterministic",
            "add added",
        ] {
            let stems = stems(forms);
            assert!(stems.iter().all(|stem| *stem == stems[0]), "{stems:?}");
        }
    }

    #[test]
    fn a_search_finds_joined_words_beginnings_synonyms_and_names_with_signs() {
        let count = |search, text| Term::all_of(search).iter().map(|term| term.count(&stems(text))).sum::<f64>();
        assert_eq!(count("How do I back up?", "Backups"), 1.75);
        assert_eq!(count("debug", "a debugger"), 0.75);
        assert_eq!(count("bugs", "a defect"), 0.75);
        assert_eq!(count("--max-fail", "`--max-fail 3`"), 3.0);
        assert_eq!((count("C++", "C++, or C"), count("when", "`when`"), count("?", "?")), (1.0, 1.0, 0.0));
    }
}
