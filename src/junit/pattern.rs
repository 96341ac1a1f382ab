//! A pattern `class#method` in the syntax of Surefire, which the user and the build share.

use crate::junit::matcher::Matcher;

/// One class pattern with at most one method pattern.
#[derive(Clone, Debug)]
pub(super) struct Pattern {
    pub class: Matcher,
    /// `None` for the whole class.
    pub method: Option<Matcher>,
}

/// Returns the texts that a regular expression of Java matches. Builds use look-aheads, which only a JVM evaluates.
pub(super) type Evaluate<'a> = &'a mut dyn FnMut(&str, &[String]) -> Result<Vec<String>, String>;

impl Pattern {
    /// `of_class` reads a class that is not written as a file.
    pub fn parse(text: &str, of_class: fn(&str) -> Matcher) -> Pattern {
        let inside = |start| text.strip_prefix(start).and_then(|rest: &str| rest.strip_suffix(']'));
        let (regex, ant) = (inside("%regex["), inside("%ant["));
        let text = regex.or(ant).unwrap_or(text);
        let (class, method) = text.split_once('#').map_or((text, ""), |(class, method)| (class.trim(), method.trim()));
        let is_file = ant.is_some() || class.contains('/') || class.ends_with(".java") || class.ends_with(".class");
        let whole = |text: &str| match regex {
            Some(_) => Matcher::Regex(text.to_owned(), [].into()),
            None => Matcher::Text(text.to_owned()),
        };
        let class = match () {
            () if class.is_empty() => Matcher::Text("*".to_owned()),
            () if regex.is_some() => whole(class),
            () if is_file => Matcher::of_file(class),
            () => of_class(class),
        };
        Pattern { class, method: (!method.is_empty()).then(|| whole(method)) }
    }

    /// A regular expression matches only classes that it has learned. It sees the paths of their files.
    pub fn learn_classes(&mut self, classes: &[String], evaluate: Evaluate<'_>) -> Result<(), String> {
        if let Matcher::Regex(regex, matched) = &mut self.class {
            let files = Vec::from_iter(classes.iter().map(|class| class.replace('.', "/") + ".class"));
            matched.extend(evaluate(regex, &files)?.iter().map(|it| it.trim_end_matches(".class").replace('/', ".")));
        }
        Ok(())
    }

    /// The same for methods.
    pub fn learn_methods(&mut self, methods: &[String], evaluate: Evaluate<'_>) -> Result<(), String> {
        if let Some(Matcher::Regex(regex, matched)) = &mut self.method {
            matched.extend(evaluate(regex, methods)?);
        }
        Ok(())
    }

    /// Ignores the class.
    pub fn has_method(&self, method: &str) -> bool {
        self.method.as_ref().is_none_or(|it| it.matches(method))
    }
}

/// The single patterns of `A#b+c, !D`.
pub(super) fn split(list: &str) -> Vec<String> {
    let mut single = Vec::new();
    for text in split_outside_brackets(list, ',') {
        let class = &text[..text.find('#').map_or(0, |at| at + 1)];
        match split_outside_brackets(text, '+').split_first() {
            Some((first, rest)) if first.contains('#') => {
                single.push((*first).to_owned());
                single.extend(rest.iter().map(|method| format!("{class}{method}")));
            }
            _ => single.push(text.to_owned()),
        }
    }
    single
}

fn split_outside_brackets(text: &str, separator: char) -> Vec<&str> {
    let mut depth = 0;
    let separates = |letter| {
        depth += i32::from(letter == '[') - i32::from(letter == ']');
        letter == separator && depth <= 0
    };
    text.split(separates).map(str::trim).filter(|it| !it.is_empty()).collect()
}
