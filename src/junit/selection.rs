//! Selects tests by the user's patterns, which are those of Maven's `-Dtest` and Gradle's `--tests`.

use std::collections::{BTreeMap, BTreeSet};

use crate::junit::matcher::{self, Matcher, with_enclosing, without_package};
use crate::junit::pattern::{self, Pattern};

/// All patterns of a command. Without a positive pattern, it selects every test that no negative pattern matches.
#[derive(Debug)]
pub(crate) struct Selection {
    /// By the [`key`] of the named class, or by an empty key. A command may have thousands of names.
    wishes: BTreeMap<String, Vec<Wish>>,
}

/// One reading of one of the user's patterns.
#[derive(Clone, Debug)]
pub(super) struct Wish {
    pub typed: String,
    pub force: Force,
    /// The numbers in brackets.
    pub invocation: Vec<u32>,
    module: Option<String>,
    pattern: Pattern,
    /// A further reading, in which `*` spans class and method.
    in_gradle: Option<String>,
    /// Whether a test has just this name. The pattern then leaves out equal methods of nested classes.
    is_whole_name: bool,
}

/// How far a pattern overrides the build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Force {
    /// A negative pattern.
    LeavesOut,
    /// No pattern, or only a module.
    FollowsBuild,
    ReplacesIncludes,
    /// A class and a method without wildcards.
    Always,
}

impl Selection {
    /// Each word may have several patterns, with commas between them.
    pub fn parse(words: &[String]) -> Result<Selection, String> {
        let mut wishes = Vec::new();
        for typed in words.iter().flat_map(|word| pattern::split(word)) {
            let wish = Wish::parse(&typed)?;
            wishes.extend(wish.with_method_behind_dot().into_iter().chain([wish]));
        }
        if wishes.iter().all(|it| it.force == Force::LeavesOut) {
            wishes.push(Wish::parse("")?);
        }
        Ok(Selection::of(wishes))
    }

    /// The patterns for the module that has this name and these classes.
    pub(super) fn within(&self, module: &str, classes: &[String]) -> Selection {
        let mut own = Vec::from_iter(self.all().filter(|it| it.has_module(module)).cloned());
        for Wish { in_gradle, pattern, force, .. } in &mut own {
            // As in Maven, `*Test` and `!*Slow*` are about classes.
            in_gradle.take_if(|text| {
                !text.trim_matches('*').contains('*')
                    && (*force == Force::LeavesOut || classes.iter().any(|class| pattern.class.matches(class)))
            });
        }
        Selection::of(own)
    }

    fn of(all: Vec<Wish>) -> Selection {
        let mut wishes: BTreeMap<String, Vec<Wish>> = BTreeMap::new();
        for wish in all {
            wishes.entry(wish.pattern.class.literal().map_or("", key).to_owned()).or_default().push(wish);
        }
        Selection { wishes }
    }

    /// For their regular expressions.
    pub(super) fn patterns(&mut self) -> impl Iterator<Item = &mut Pattern> {
        self.wishes.values_mut().flatten().map(|it| &mut it.pattern)
    }

    /// Notes that this test exists.
    pub(super) fn learn_test(&mut self, class: &str, method: &str) {
        for wish in self.wishes.get_mut(key(class)).into_iter().flatten().filter(|it| it.force == Force::Always) {
            wish.is_whole_name |= wish.pattern.class.literal() == Some(class) && wish.pattern.has_method(method);
        }
    }

    /// The modules that the patterns name. Empty if a test of any module may be selected.
    pub fn modules(&self) -> BTreeSet<String> {
        let wanted = self.all().filter(|it| it.force != Force::LeavesOut);
        wanted.map(|it| it.module.clone()).collect::<Option<_>>().unwrap_or_default()
    }

    /// The positive patterns that may match a test of this class.
    pub(super) fn of_class(&self, class: &str) -> Vec<&Wish> {
        let may_fit = |wish: &Wish| wish.in_gradle.as_ref().is_some_and(|it| matcher::may_fit_in_gradle(it, class));
        let (unwanted, wanted): (Vec<_>, _) = self
            .near(class)
            .filter(|it| it.has_class(class) || may_fit(it))
            .partition(|it| it.force == Force::LeavesOut);
        if unwanted.iter().any(|it| it.has_class(class) && it.pattern.has_method("")) { Vec::new() } else { wanted }
    }

    /// The patterns that match this test, also negative ones.
    pub(super) fn of_test(&self, class: &str, method: &str) -> Vec<&Wish> {
        let fits = |wish: &Wish| wish.in_gradle.as_ref().is_some_and(|it| matcher::fits_in_gradle(it, class, method));
        self.near(class).filter(|it| it.pattern.has_method(method) && it.has_class(class) || fits(it)).collect()
    }

    /// A positive pattern that is not among those that have matched a test.
    pub fn unmatched(&self, matched: &[String]) -> Option<&str> {
        let matched = BTreeSet::from_iter(matched);
        let mut typed = self.all().filter(|it| it.force != Force::LeavesOut).map(|it| &it.typed);
        typed.find(|it| !it.is_empty() && !matched.contains(it)).map(String::as_str)
    }

    fn near(&self, class: &str) -> impl Iterator<Item = &Wish> {
        ["", key(class)].map(|key| self.wishes.get(key)).into_iter().flatten().flatten()
    }

    fn all(&self) -> impl Iterator<Item = &Wish> {
        self.wishes.values().flatten()
    }
}

impl Wish {
    fn parse(typed: &str) -> Result<Wish, String> {
        let wrong = || {
            format!(
                "\"{typed}\" is no pattern of tests; expected for example QueueTest, 'Queue*#drains' or 'QueueTest.drains[2]'"
            )
        };
        let text = typed.strip_prefix('!').unwrap_or(typed);
        let (module, mut name) = match text.split_once(':').filter(|(module, _)| !module.contains(['#', '%'])) {
            Some((module, name)) => (Some(module.trim_start_matches("./").trim_end_matches('/').to_owned()), name),
            None => (None, text),
        };
        let is_wrapped = (name.starts_with("%regex[") || name.starts_with("%ant[")) && name.ends_with(']');
        let mut invocation = Vec::new();
        while !is_wrapped && let Some((rest, number)) = name.strip_suffix(']').and_then(|it| it.rsplit_once('[')) {
            if number != "*" || !invocation.is_empty() {
                invocation.insert(0, number.parse().ok().filter(|it| *it > 0).ok_or_else(wrong)?);
            }
            name = rest;
        }
        if name.starts_with('%') && !is_wrapped {
            return Err(wrong());
        }
        let pattern = Pattern::parse(name.trim_end_matches("()"), |class| Matcher::Class(class.to_owned()));
        let force = match (text == typed, name) {
            (false, _) if !invocation.is_empty() => {
                return Err(format!("{typed} leaves out one invocation; expected a class or a method"));
            }
            (false, _) => Force::LeavesOut,
            (true, "") => Force::FollowsBuild,
            (true, _) => force_of(&pattern),
        };
        let in_gradle = match &pattern {
            Pattern { class: Matcher::Class(text), method: None } if text.contains('*') => Some(text.clone()),
            _ => None,
        };
        Ok(Wish { typed: typed.to_owned(), force, invocation, module, pattern, in_gradle, is_whole_name: false })
    }

    /// In Gradle's form, the part behind the last dot may be a method.
    fn with_method_behind_dot(&self) -> Option<Wish> {
        let Pattern { class: Matcher::Class(text), method: None } = &self.pattern else { return None };
        let (class, method) = text.rsplit_once('.')?;
        let pattern =
            Pattern { class: Matcher::Class(class.to_owned()), method: Some(Matcher::Text(method.to_owned())) };
        let force = if self.force == Force::LeavesOut { self.force } else { force_of(&pattern) };
        Some(Wish { force, pattern, in_gradle: None, ..self.clone() })
    }

    /// Except in an exact name, a module includes the modules below it, and its further executions.
    fn has_module(&self, module: &str) -> bool {
        let is_part = |rest: &str| rest.is_empty() || self.force != Force::Always && rest.starts_with(['/', '@']);
        self.module.as_ref().is_none_or(|own| module.strip_prefix(own).is_some_and(is_part))
    }

    /// A class includes its nested classes.
    fn has_class(&self, class: &str) -> bool {
        match self.is_whole_name {
            true => self.pattern.class.literal() == Some(class),
            false => with_enclosing(class).any(|it| self.pattern.class.matches(it)),
        }
    }
}

fn force_of(pattern: &Pattern) -> Force {
    let is_exact = pattern.class.literal().is_some() && pattern.method.as_ref().and_then(Matcher::literal).is_some();
    if is_exact { Force::Always } else { Force::ReplacesIncludes }
}

/// The outermost class without its package.
fn key(class: &str) -> &str {
    without_package(class).split('$').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    const TESTS: [(&str, &str); 5] = [
        ("a.b.QueueTest", "adds"),
        ("a.b.QueueTest", "drains"),
        ("a.b.QueueTest$Full", "adds"),
        ("a.MyQueueTest", "adds"),
        ("a.ShopIT", "smokeTest"),
    ];

    fn parsed(pattern: &str) -> Selection {
        Selection::parse(&[pattern.to_owned()]).expect(pattern)
    }

    fn selected(pattern: &str) -> Vec<usize> {
        let mut selection = parsed(pattern).within("app", &TESTS.map(|it| it.0.to_owned()));
        TESTS.iter().for_each(|(class, method)| selection.learn_test(class, method));
        let has = |(class, method)| {
            !selection.of_class(class).is_empty()
                && selection.of_test(class, method).iter().map(|it| it.force).min() > Some(Force::LeavesOut)
        };
        (0..TESTS.len()).filter(|index| has(TESTS[*index])).collect()
    }

    #[test]
    fn patterns_select_as_in_maven_and_gradle() {
        for (patterns, expected) in [
            ("QueueTest a.b.QueueTest a.b.* **/b/*Test.java Que?e* QueueTest.* !My*,!*IT", &[0, 1, 2][..]),
            ("%ant[a/*/*] **/Queue*.java app/:QueueTest", &[0, 1, 2]),
            ("QueueTest#drains a.b.QueueTest.drains *Test.dr* #drains QueueTest#drains() *Queue*ai* *drains", &[1]),
            ("QueueTest#adds+drains,MyQueueTest *Test", &[0, 1, 2, 3]),
            ("*QueueTest,!#adds", &[1]),
            ("a.b.QueueTest#adds", &[0]),
            ("app: !lib: !*drains", &[0, 1, 2, 3, 4]),
            ("Queue lib: lib:QueueTest !app:", &[]),
        ] {
            patterns.split(' ').for_each(|pattern| assert_eq!(selected(pattern), expected, "{pattern}"));
        }
    }

    #[test]
    fn numbers_in_brackets_select_one_invocation() {
        let selection = parsed("app:QueueTest#adds[2][1]+typo");
        let wish = selection.of_test(TESTS[0].0, "adds")[0];
        assert_eq!(wish.invocation, [2, 1]);
        assert_eq!(selection.unmatched(std::slice::from_ref(&wish.typed)), Some("app:QueueTest#typo"));
        assert_eq!(selection.modules(), ["app".to_owned()].into());
        for pattern in ["QueueTest#adds[0]", "!QueueTest#adds[1]", "%regex[a"] {
            assert!(Selection::parse(&[pattern.to_owned()]).is_err(), "{pattern}");
        }
    }
}
