//! Selects tests by the patterns of Maven's `-Dtest` and Gradle's `--tests`.

use std::collections::BTreeSet;

use regex_lite::Regex;

/// All patterns of a command. Without a positive pattern, it selects every test that no negative pattern matches.
#[derive(Debug)]
pub(crate) struct Selection {
    wanted: Vec<Pattern>,
    unwanted: Vec<Pattern>,
}

#[derive(Debug)]
struct Pattern {
    typed: String,
    /// Matches each class that may have a matching method.
    classes: Regex,
    /// Matches `class#method`.
    tests: Regex,
    invocation: Option<u32>,
}

impl Selection {
    /// Each word may have several patterns, with commas between them.
    pub fn parse(words: &[String]) -> Result<Selection, String> {
        let mut selection = Selection { wanted: Vec::new(), unwanted: Vec::new() };
        for typed in words.iter().flat_map(|word| word.split(',')).map(str::trim).filter(|it| !it.is_empty()) {
            let (list, typed) = match typed.strip_prefix('!') {
                Some(typed) => (&mut selection.unwanted, typed),
                None => (&mut selection.wanted, typed),
            };
            let (class, methods) = typed.split_at(typed.find('#').map_or(typed.len(), |at| at + 1));
            for method in methods.split('+') {
                list.push(Pattern::parse(&format!("{class}{method}"))?);
            }
        }
        match selection.unwanted.iter().find(|pattern| pattern.invocation.is_some()) {
            Some(pattern) => Err(format!("!{} leaves out one invocation; expected a class or a method", pattern.typed)),
            None => Ok(selection),
        }
    }

    /// The modules that the patterns name. Empty if a test of any module may be selected.
    pub fn modules(&self) -> BTreeSet<String> {
        BTreeSet::new()
    }

    /// Whether JUnit must look at this class.
    pub fn may_have(&self, class: &str) -> bool {
        (self.wanted.is_empty() || self.wanted.iter().any(|pattern| pattern.classes.is_match(class)))
            && !self.unwanted.iter().any(|pattern| pattern.tests.is_match(&format!("{class}#")))
    }

    /// The selected invocations of `class#method`, where `None` stands for all.
    pub fn invocations(&self, test: &str) -> BTreeSet<Option<u32>> {
        let named =
            BTreeSet::from_iter(self.wanted.iter().filter(|it| it.tests.is_match(test)).map(|it| it.invocation));
        match () {
            () if self.unwanted.iter().any(|pattern| pattern.tests.is_match(test)) => BTreeSet::new(),
            () if self.wanted.is_empty() || named.contains(&None) => BTreeSet::from([None]),
            () => named,
        }
    }

    /// The first positive pattern that matches none of these tests.
    pub fn unmatched(&self, tests: &[String]) -> Option<&str> {
        self.wanted.iter().find(|it| !tests.iter().any(|test| it.tests.is_match(test))).map(|it| &*it.typed)
    }
}

impl Pattern {
    fn parse(typed: &str) -> Result<Pattern, String> {
        let wrong = || {
            format!(
                "\"{typed}\" is no pattern of tests; expected for example QueueTest, 'Queue*#drains' or 'QueueTest.drains[2]'"
            )
        };
        let (name, invocation) = match typed.strip_suffix(']').and_then(|rest| rest.rsplit_once('[')) {
            None => (typed, None),
            Some((name, "*")) => (name, None),
            Some((name, number)) => (name, Some(number.parse().ok().filter(|it| *it > 0).ok_or_else(wrong)?)),
        };
        let name = name.trim_end_matches("()");
        let (class, methods) = name.split_once('#').map_or((name, None), |(class, methods)| (class, Some(methods)));
        let class = class.trim_end_matches(".java").trim_end_matches(".class").replace("**/", "*").replace('/', ".");
        let class = if class.is_empty() { "*" } else { &class };
        // In Gradle's form, the part behind the last dot may be a method.
        let readings = match (methods, class.rsplit_once('.')) {
            (None, Some(with_method)) => vec![(class, "*"), with_method],
            _ => vec![(class, methods.unwrap_or("*"))],
        };
        // A class is named with or without its package, and includes its nested classes.
        let of_class = |class| format!(r"(^|\.){}(\$[^#]*)?", wildcards(class));
        let of_test = |(class, methods)| format!("{}#{}", of_class(class), wildcards(methods));
        let any = |all: Vec<String>| Regex::new(&format!("({})$", all.join("|"))).map_err(|_| wrong());
        Ok(Pattern {
            typed: typed.to_owned(),
            classes: any(readings.iter().map(|(class, _)| of_class(class)).collect())?,
            tests: any(readings.iter().copied().map(of_test).collect())?,
            invocation,
        })
    }
}

fn wildcards(pattern: &str) -> String {
    regex_lite::escape(pattern).replace(r"\*", "[^#]*").replace(r"\?", "[^#]")
}

#[cfg(test)]
mod tests {
    use super::*;

    const TESTS: [&str; 4] =
        ["a.b.QueueTest#adds", "a.b.QueueTest#drains", "a.b.QueueTest$Full#blocks", "a.MyQueueTest#adds"];

    fn selected(pattern: &str) -> Vec<usize> {
        let selection = Selection::parse(&[pattern.to_owned()]).expect(pattern);
        let has = |test: &str| {
            selection.may_have(&test[..test.find('#').expect("a method")]) && !selection.invocations(test).is_empty()
        };
        (0..TESTS.len()).filter(|index| has(TESTS[*index])).collect()
    }

    #[test]
    fn patterns_select_as_in_maven_and_gradle() {
        for pattern in ["QueueTest", "a.b.QueueTest", "a.b.*", "**/b/*Test.java", "Que?e*", "QueueTest.*", "!My*"] {
            assert_eq!(selected(pattern), [0, 1, 2], "{pattern}");
        }
        for pattern in ["QueueTest#drains", "a.b.QueueTest.drains", "*Test.dr*", "#drains", "QueueTest#drains()"] {
            assert_eq!(selected(pattern), [1], "{pattern}");
        }
        assert_eq!(selected("QueueTest#adds+blocks, MyQueueTest"), [0, 2, 3]);
        assert_eq!(selected("*QueueTest,!#adds"), [1, 2]);
        assert_eq!(selected("Queue"), [0; 0]);
    }

    #[test]
    fn a_number_in_brackets_selects_one_invocation() {
        let selection = Selection::parse(&["QueueTest#adds[2]+typo".to_owned()]).expect("patterns");
        assert_eq!(selection.invocations(TESTS[0]), BTreeSet::from([Some(2)]));
        assert_eq!(selection.unmatched(&TESTS.map(str::to_owned)), Some("QueueTest#typo"));
        assert!(Selection::parse(&["QueueTest#adds[0]".to_owned()]).is_err());
    }
}
