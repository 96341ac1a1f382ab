//! The types that write JSON results, as their source describes them.
//!
//! The code reads lines, not syntax, because rustfmt decides where lines begin. Only the first paragraph of a doc comment
//! counts, so a second paragraph can hold what only a reader of the source needs.

use regex_lite::Regex;

use crate::generated::documentation::without_links;
use crate::repository;

/// The serialized structs and enums of some modules.
pub struct Types(Vec<Type>);

/// A struct, or an enum whose variants are written in snake case.
pub struct Type {
    pub name: String,
    pub comment: String,
    /// The key that holds the name of the variant, if the enum has a tag.
    pub tag: Option<String>,
    pub fields: Vec<Field>,
    pub variants: Vec<Variant>,
}

/// A key of an object, or a struct whose keys stand in that object.
#[derive(Clone)]
pub struct Field {
    /// The name of the struct that declares the field.
    pub owner: String,
    pub key: String,
    pub comment: String,
    /// The lists and maps around the value, the outermost first: `list` or `map`.
    pub containers: Vec<&'static str>,
    /// The Rust type inside the containers.
    pub value: String,
    /// Whether the key may be null or absent.
    pub is_optional: bool,
    pub is_flattened: bool,
}

/// A value of an enum.
pub struct Variant {
    pub word: String,
    pub comment: String,
    /// Whether the JSON has an object with `word` as its only key, in place of the word.
    pub is_object: bool,
    pub fields: Vec<Field>,
}

impl Types {
    /// The modules are paths below `src`.
    pub fn read(modules: &[&str]) -> Types {
        let opening = Regex::new(r"\n(?:pub(?:\(\w+\))? )?(struct|enum) (\w+)(?:<'a>)? \{\n").expect("a pattern");
        let sources = Vec::from_iter(modules.iter().map(|module| repository::read(&format!("src/{module}.rs"))));
        let parse = |item: &str| {
            let found = opening.captures(item)?;
            let whole = found.get(0).expect("a match");
            let (head, body) = (item[..whole.start()].rsplit("\n\n").next()?, &item[whole.end()..]);
            let (name, tag) = (found[2].to_owned(), attribute(head, "tag").map(str::to_owned));
            let (fields, variants) = match &found[1] {
                "struct" => (fields(&name, body), Vec::new()),
                _ => (Vec::new(), variants(tag.as_deref(), body)),
            };
            head.contains("Serialize").then(|| Type { name, comment: comment(head), tag, fields, variants })
        };
        Types(sources.iter().flat_map(|source| source.split("\n}\n")).filter_map(parse).collect())
    }

    /// `None` for a type of another module, such as `u64`.
    pub fn find(&self, name: &str) -> Option<&Type> {
        let mut found = self.0.iter().filter(|it| it.name == name);
        let first = found.next();
        assert!(found.next().is_none(), "two types are called {name}");
        first
    }

    /// The names of all types.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|it| it.name.as_str())
    }
}

impl Field {
    /// `above` has the comment and the attributes of the field.
    fn new(owner: &str, name: &str, rust_type: &str, above: &str) -> Field {
        let mut containers = Vec::new();
        let value = unwrap_containers(rust_type, &mut containers).to_owned();
        let may_be_absent = above.contains("skip_serializing_if") || above.contains("#[flag(");
        Field {
            owner: owner.to_owned(),
            key: attribute(above, "rename").unwrap_or(name).to_owned(),
            comment: comment(above),
            containers,
            value,
            is_optional: may_be_absent || rust_type.starts_with("Option<"),
            is_flattened: above.contains("#[serde(flatten)]"),
        }
    }
}

fn fields(owner: &str, body: &str) -> Vec<Field> {
    let members = members(r"^    (?:pub(?:\(\w+\))? )?(\w+): (.*),$", body).into_iter();
    let written = members.filter(|[_, _, above]| !above.contains("#[serde(skip)]"));
    written.map(|[name, rust_type, above]| Field::new(owner, &name, &rust_type, &above)).collect()
}

fn variants(tag: Option<&str>, body: &str) -> Vec<Variant> {
    let word_boundary = Regex::new(r"(.)([A-Z])").expect("a pattern");
    let field = Regex::new(r"(\w+): ([\w<>]+)").expect("a pattern");
    let variant = |[name, data, above]: [String; 3]| {
        let snake_case = word_boundary.replace_all(&name, "${1}_$2").to_lowercase();
        Variant {
            word: attribute(&above, "rename").unwrap_or(&snake_case).to_owned(),
            comment: comment(&above),
            is_object: !data.is_empty() && tag.is_none(),
            fields: field.captures_iter(&data).map(|found| Field::new(&name, &found[1], &found[2], "")).collect(),
        }
    };
    members(r"^    ([A-Z]\w*)(.*),$", body).into_iter().map(variant).collect()
}

/// For each line that matches the pattern: its two groups, and the lines since the previous match.
fn members(pattern: &str, body: &str) -> Vec<[String; 3]> {
    let (pattern, mut members, mut above) = (Regex::new(pattern).expect("a pattern"), Vec::new(), String::new());
    for line in body.lines() {
        match pattern.captures(line) {
            Some(found) => members.push([found[1].to_owned(), found[2].to_owned(), std::mem::take(&mut above)]),
            None => above += &format!("{line}\n"),
        }
    }
    members
}

/// Returns the innermost type, and adds the lists and maps around it to `containers`.
fn unwrap_containers<'a>(rust_type: &'a str, containers: &mut Vec<&'static str>) -> &'a str {
    let rust_type = rust_type.trim_start_matches("&'a ").trim_start_matches("&'static ");
    let generic = match rust_type.strip_prefix('[') {
        Some(elements) => elements.split([';', ']']).next().map(|element| ("Vec", element)),
        None => rust_type.strip_suffix('>').and_then(|generic| generic.split_once('<')),
    };
    let (container, inner) = match generic {
        Some(("Vec" | "BTreeSet", element)) => (Some("list"), element),
        Some(("BTreeMap", both)) => (Some("map"), both.split_once(", ").expect("two types").1),
        Some(("Option" | "Box", inner)) => (None, inner),
        Some((name, _)) => return name,
        None => return rust_type,
    };
    containers.extend(container);
    unwrap_containers(inner, containers)
}

fn attribute<'a>(attributes: &'a str, name: &str) -> Option<&'a str> {
    attributes.split_once(&format!("{name} = \"")).and_then(|(_, rest)| rest.split('"').next())
}

/// The first paragraph of the lines `///`, as one line.
fn comment(lines: &str) -> String {
    let lines = lines.lines().filter_map(|line| line.trim_start().strip_prefix("///"));
    without_links(&Vec::from_iter(lines.map(str::trim).take_while(|line| !line.is_empty())).join(" "))
}
