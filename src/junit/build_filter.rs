//! Applies the settings by which a build selects its tests, and names the setting that leaves a test out.

use crate::adapters::build::junit::description::Filter;
use crate::junit::leaves::Leaf;
use crate::junit::matcher::{self, Matcher};
use crate::junit::pattern::{self, Pattern};

/// Each method returns the reason for leaving out, or `None`.
pub(super) struct BuildFilter<'a> {
    settings: &'a Filter,
    includes: Vec<(String, Pattern)>,
    excludes: Vec<(String, Pattern)>,
}

impl BuildFilter<'_> {
    /// An include that begins with `!` is an exclude.
    pub fn new(settings: &Filter) -> BuildFilter<'_> {
        let parse = |text: String| (text.clone(), Pattern::parse(text.trim_start_matches('!'), Matcher::of_file));
        let all = |lists: &[String]| Vec::from_iter(lists.iter().flat_map(|it| pattern::split(it)).map(parse));
        let (mut excludes, includes): (Vec<_>, _) =
            all(&settings.includes).into_iter().partition(|(text, _)| text.starts_with('!'));
        excludes.extend(all(&settings.excludes));
        BuildFilter { settings, includes, excludes }
    }

    /// For their regular expressions.
    pub fn patterns(&mut self) -> impl Iterator<Item = &mut Pattern> {
        self.includes.iter_mut().chain(&mut self.excludes).map(|(_, pattern)| pattern)
    }

    /// `class` is the class that the build gives to the engine, which then finds `@Nested` classes by itself.
    pub fn by_file(&self, class: &str, method: Option<&str>) -> Option<String> {
        let includes = |it: &Pattern| it.class.matches(class) && method.is_none_or(|method| it.has_method(method));
        let excludes = |it: &Pattern| includes(it) && (method.is_some() || it.method.is_none());
        if self.settings.excluded_classes.iter().any(|it| it == class) {
            return Some("the build's include or exclude leaves out the class".to_owned());
        }
        if let Some((text, _)) = self.excludes.iter().find(|(_, it)| excludes(it)) {
            return Some(format!("the build excludes {}", text.trim_start_matches('!')));
        }
        only("includes only", &self.settings.includes)
            .filter(|_| !self.includes.is_empty() && !self.includes.iter().any(|(_, it)| includes(it)))
    }

    /// By Gradle's `filter`. Without a method, the class is left out only if all of its methods would be.
    pub fn by_name(&self, class: &str, method: Option<&str>) -> Option<String> {
        let Filter { included_names, excluded_names, .. } = self.settings;
        let fits = |it: &String| matcher::fits_in_gradle(it, class, method.unwrap_or_default());
        let may_fit = |it: &String| fits(it) || method.is_none() && matcher::may_fit_in_gradle(it, class);
        let excluded = excluded_names.iter().find(|it| fits(it)).map(|it| format!("the build excludes {it}"));
        excluded.or_else(|| only("includes only", included_names).filter(|_| !included_names.iter().any(may_fit)))
    }

    /// By tags, categories or groups.
    pub fn by_tags(&self, leaf: &Leaf) -> Option<String> {
        let Filter { groups, excluded_groups, .. } = self.settings;
        by_list("group", [groups, excluded_groups], |it| leaf.tags.contains(it))
    }

    /// In a suite, the suite's engine counts.
    pub fn by_engine(&self, leaf: &Leaf) -> Option<String> {
        let Filter { engines, excluded_engines, .. } = self.settings;
        by_list("engine", [engines, excluded_engines], |it| leaf.id.starts_with(&format!("[engine:{it}]")))
    }
}

fn by_list(kind: &str, [included, excluded]: [&Vec<String>; 2], has: impl Fn(&String) -> bool) -> Option<String> {
    let excluded = excluded.iter().find(|it| has(it)).map(|it| format!("the build does not run the {kind} {it}"));
    excluded.or_else(|| only(&format!("runs only the {kind}"), included).filter(|_| !included.iter().any(has)))
}

fn only(verb: &str, list: &[String]) -> Option<String> {
    (!list.is_empty()).then(|| format!("the build {verb} {}", list.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn includes_are_about_files_as_in_surefire() {
        let [includes, excludes] = ["**/Test*.java, *Test, !Old*", "**/*$*, a/slow/**, b.QueueTest#drains+fills"];
        let settings = Filter { includes: vec![includes.into()], excludes: vec![excludes.into()], ..Filter::default() };
        let filter = BuildFilter::new(&settings);
        for class in ["TestQueue", "a.TestQueue", "a.slower.QueueTest", "b.QueueTest"] {
            assert_eq!(filter.by_file(class, None).or(filter.by_file(class, Some("adds"))), None, "{class}");
        }
        for class in ["a.MyTestQueue", "Tests.Queue", "a.OldTest", "a.Queue$FullTest", "a.slow.b.ATest", "b.QueueTest"]
        {
            assert!(filter.by_file(class, Some("fills")).is_some(), "{class}");
        }
    }
}
