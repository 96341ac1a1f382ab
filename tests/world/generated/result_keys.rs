//! The page of the keys in JSON results, from the types that write these results.
//!
//! The page has the shape of the JSON: the keys of an inner object stand below its key, and no Rust type is named. Each
//! object is described once, and its other keys refer to that place.

use std::collections::BTreeMap;

use regex_lite::Regex;

use crate::generated::json_types::{Field, Type, Types, Variant};
use crate::generated::page::Page;

/// The headings of the page, each with its type. The doc comment of the type begins the section.
const SECTIONS: &[(&str, &str)] = &[
    ("## verdict.json, and the output of run", "VerdictFile"),
    ("### The output of run", "RunOutput"),
    ("## sweep.json, and the output of sweep", "SweepFile"),
    ("### The output of sweep", "SweepOutput"),
    ("## Options of a result", "RunFlags"),
    ("## Availability", "Measured"),
    ("### Parts of an outage", "Part"),
    ("### Availability in a sweep", "Table"),
    ("### Figures", "Figure"),
    ("## Baselines", "BaselineReport"),
    ("## Coverage of code", "Coverage"),
    ("## linearizability.json, and the output of check", "HistoryVerdict"),
    ("### The output of check", "CheckOutput"),
    ("## tests.json, and the output of junit", "TestsFile"),
    ("## The output of shrink", "ShrinkOutput"),
    ("## The output of keep", "KeepOutput"),
    ("## why.json, and the output of why", "WhyFile"),
    ("## The output of diff", "DiffOutput"),
    ("## The output of compare", "CompareOutput"),
    ("## The output of a sweep with several values", "ValuesOutput"),
    ("## The output of hunt", "HuntOutput"),
    ("## The output of list", "ListEntry"),
    ("### Findings", "FindingEntry"),
    ("## The output of bench", "BenchResult"),
    ("### A row of bench", "BenchRow"),
    ("### Compared results of bench", "BenchComparison"),
    ("## The output of producer-perf-test", "PerfOutput"),
    ("## The output of torture", "TortureOutput"),
];

/// The modules below `src` that have these types, and the types of their keys.
const MODULES: &[&str] = &[
    "campaign/known/assessment",
    "campaign/known/cures",
    "campaign/known/entry",
    "history/availability/catch_ups",
    "history/availability/parts",
    "junit/deaths",
    "junit/reports",
    "junit/results",
    "junit/run",
    "outcome/core_build",
    "outcome/coverage",
    "outcome/missed",
    "report/availability/conditions",
    "report/availability/distribution",
    "report/availability/figure",
    "report/availability/measured",
    "report/availability/table",
    "report/comparison/contrast",
    "report/comparison/obstacle",
    "report/index/commands",
    "report/index/kept",
    "report/index/scenarios_run",
    "report/schema/baseline",
    "report/schema/bench",
    "report/schema/compare",
    "report/schema/disks",
    "report/schema/flags",
    "report/schema/history",
    "report/schema/hunt",
    "report/schema/list",
    "report/schema/mildest",
    "report/schema/perf",
    "report/schema/real",
    "report/schema/run",
    "report/schema/searches",
    "report/schema/shards",
    "report/schema/sweep",
    "report/schema/torture",
    "report/schema/values",
    "report/schema/warnings",
    "report/schema/why",
];

/// A type that repeats keys of another type, that other type, and its place in words.
const REPETITIONS: &[(&str, &str, &str)] = &[
    ("RunOutput", "VerdictFile", "`verdict.json`"),
    ("SweepOutput", "SweepFile", "`sweep.json`"),
    ("FailureOutput", "FailureLine", "`sweep.json`"),
];

/// The keys that kraftbed writes only for its own later commands, each with its struct.
const INTERNAL: &[(&str, &str)] = &[
    ("BaselineReport", "absences"),
    ("BaselineReport", "copy_hash"),
    ("FlagsOfSweep", "called_as"),
    ("FlagsOfSweep", "options_with_workarounds"),
    ("Results", "sweep"),
    ("ShardKeys", "with_release"),
];

/// The keys that many objects have, each with its JSON type and its meaning.
const COMMON: &[(&str, &str, &str)] = &[
    ("version", "number", "The version of the result's format."),
    ("kraftbed", "text", "The version of kraftbed."),
    ("verdict", "text", "The word of the exit code, such as `passed`, `violated`, `no_progress` or `undecided`."),
    ("seed", "number", "The seed. A group of runs shows its smallest seed, and the other keys of that run."),
    ("replay", "text", "The command that repeats the run."),
    ("digest", "text", "The digest of all events. Runs or sweeps with equal digests are equal."),
    ("property", "text", "The violated property."),
    ("kind", "text", "The kind of the violation, a word that never changes, such as `two_leaders`."),
    ("message", "text", "The violation or the error in a sentence, or the reason why the result is undecided."),
    ("signature", "text", "Equal for failures that probably have the same cause."),
    ("causes", "text", "The events that led to the violation."),
    ("events", "number", "The simulated events."),
    ("messages", "number", "The delivered frames."),
    ("operations", "number", "The operations of clients."),
    ("wall_ms", "number", "Real time, in milliseconds."),
    ("peak_rss_bytes", "number", "The most memory that the process has had."),
];

/// The types whose keys or values the page only names, because the names say enough.
const SELF_EVIDENT: &str = "\
    AdviceEntry Anomaly BenchRound BenchRow BenchSetup BenchWindow CatchUp CellLine Chance CheckTotal CheckedLoad \
    Consumption Contrast CoreBuild Coverage CureEffect Death DecisiveEvent DiffOutput DifferingEvent DiskSpeed \
    Download DownloadEnding DyingThread Evidence FailedRound File FindingEntry Function Group HighestRate HuntOutput \
    HuntedPlant KnownFinding KnownViolation Latency LatencySummary ListEntry LostLeader MachineLimits Measurement \
    MetLimit MildestLine NondeterminismLine OrderedRun PairLine PassingBranch PatchedFile Percentile Percentiles \
    PerfOutput Refusal RefusalReason ReleaseEntry ReleaseWords Return RisenFinding RoundFailure RunLine ScenariosRun \
    ShardLine ShortLoad ShrinkOutput SideLine Stop TimelineLine TortureOutput TortureRound UndecidedRun \
    UnreadableFile ValueLine WaitAfterFault Warning WhyFile Worst";

#[test]
fn the_page_of_result_keys_has_the_fields_of_the_structs() {
    let types = Types::read(MODULES);
    let mut writer =
        Writer { types: &types, text: String::new(), heading: "", places: BTreeMap::new(), keys: BTreeMap::new() };
    writer.add_common_keys();
    for (heading, name) in SECTIONS {
        writer.add_section(heading, types.find(name).expect(name));
    }
    for name in SELF_EVIDENT.split_whitespace() {
        assert!(types.find(name).is_some(), "no module has the type {name}");
    }
    for name in types.names() {
        let is_one_word = name.matches(char::is_uppercase).count() == 1;
        let is_named = writer.text.contains(&if is_one_word { format!("`{name}`") } else { name.to_owned() });
        assert!(!is_named, "a doc comment names the Rust type {name}");
    }
    let mut page = Page::read("sim-results/KEYS.md");
    page.set_block("keys", &writer.text);
    page.finish();
}

/// The page, as far as it is written.
struct Writer<'a> {
    types: &'a Types,
    text: String,
    /// The heading of the present section.
    heading: &'static str,
    /// The heading and the key below which each type is described.
    places: BTreeMap<&'a str, (&'static str, String)>,
    /// The heading below which each key is described, by its struct and its name.
    keys: BTreeMap<(String, String), &'static str>,
}

impl<'a> Writer<'a> {
    fn add_common_keys(&mut self) {
        self.text += "## Common keys\n\n";
        for (key, value, meaning) in COMMON {
            self.add_item(0, &format!("`{key}` ({value})"), meaning);
        }
        self.text += "\n";
    }

    fn add_section(&mut self, heading: &'static str, root: &'a Type) {
        self.heading = heading;
        self.text += &format!("{heading}\n\n{}\n\n", root.comment);
        self.add_members(root, 0);
        self.text += "\n";
    }

    fn add_item(&mut self, depth: usize, label: &str, meaning: &str) {
        let colon = if meaning.is_empty() { "" } else { ": " };
        self.text += &format!("{}- {label}{colon}{meaning}\n", "  ".repeat(depth));
    }

    fn add_members(&mut self, described: &'a Type, depth: usize) {
        let mut fields = self.keys_of(described);
        if let Some((_, original, place)) = REPETITIONS.iter().find(|(name, ..)| *name == described.name) {
            let originals = self.keys_of(self.types.find(original).expect(original));
            let is_repeated = |field: &Field| originals.iter().any(|original| self.repeats(field, original));
            let repeated = Vec::from_iter(fields.extract_if(.., |field| is_repeated(field)).map(|field| label(&field)));
            self.add_item(depth, &repeated.join(", "), &format!("As in {place}."));
        }
        let named = Vec::from_iter(fields.extract_if(.., |field| self.is_only_named(field)).map(|field| label(&field)));
        if !named.is_empty() {
            self.add_item(depth, &named.join(", "), "");
        }
        for field in fields {
            self.add_key(&field, depth);
        }
        for variant in &described.variants {
            self.add_variant(variant, depth);
        }
    }

    /// The fields, with those of each flattened struct in its place, unless that struct has a section.
    fn keys_of(&self, described: &Type) -> Vec<Field> {
        let mut keys = Vec::new();
        for field in described.fields.iter().filter(|field| !INTERNAL.contains(&(&field.owner, &field.key))) {
            match self.types.find(&field.value).filter(|it| field.is_flattened && section_of(&it.name).is_none()) {
                Some(Type { tag: Some(tag), comment, .. }) => keys.push(Field {
                    key: tag.clone(),
                    comment: comment.clone(),
                    is_flattened: false,
                    ..field.clone()
                }),
                Some(inner) => {
                    let inherit = |key: Field| Field { is_optional: key.is_optional || field.is_optional, ..key };
                    keys.extend(self.keys_of(inner).into_iter().map(inherit));
                }
                None => keys.push(field.clone()),
            }
        }
        keys
    }

    fn add_key(&mut self, field: &Field, depth: usize) {
        if field.is_flattened {
            return self.add_item(depth, &label(field), "");
        }
        assert!(!field.comment.is_empty(), "the key {} of {} has no description", field.key, field.owner);
        if let Some(heading) = self.keys.get(&(field.owner.clone(), field.key.clone())) {
            return self.add_item(depth, &label(field), &format!("As {}.", self.place(heading)));
        }
        self.keys.insert((field.owner.clone(), field.key.clone()), self.heading);
        let inner = self.types.find(&field.value);
        let head = format!("{} ({})", label(field), value_in_words(field, inner));
        match inner.map(|inner| (inner, self.reference_to(inner))) {
            None => self.add_item(depth, &head, &field.comment),
            Some((_, Some(reference))) => self.add_item(depth, &head, &format!("{} {reference}", field.comment)),
            Some((inner, None)) => {
                self.add_item(depth, &head, &field.comment);
                self.places.insert(&inner.name, (self.heading, field.key.clone()));
                self.add_members(inner, depth + 1);
            }
        }
    }

    fn add_variant(&mut self, variant: &Variant, depth: usize) {
        let word = if variant.is_object { format!("`{{\"{}\": …}}`", variant.word) } else { code(&variant.word) };
        self.add_item(depth, &word, &variant.comment);
        // The comment of the variant describes its plain fields.
        for field in variant.fields.iter().filter(|_| !variant.is_object) {
            if let Some(inner) = self.types.find(&field.value) {
                self.add_key(&Field { comment: inner.comment.clone(), ..field.clone() }, depth + 1);
            }
        }
    }

    /// Whether the name of a key is enough. A longer comment with code, or with a second sentence, says more than the name.
    fn is_only_named(&self, field: &Field) -> bool {
        if self.types.find(&field.value).is_some() {
            return false;
        }
        let meaning = field.comment.split("; null ").flat_map(|it| it.split("; absent ")).next().unwrap_or_default();
        let value = value_in_words(field, None);
        let is_it = |(key, common, _): &(&str, &str, _)| *key == field.key && *common == value.trim_end_matches('?');
        let is_common = COMMON.iter().any(is_it);
        let says_more = meaning.contains('`') || meaning.contains(". ");
        meaning.split(' ').count() <= 3 && !meaning.contains(" or ")
            || !says_more && (is_common || is_self_evident(&field.owner))
    }

    /// Whether a key has the meaning and the shape of a key of another struct.
    fn repeats(&self, field: &Field, original: &Field) -> bool {
        let has_its_meaning = [&original.comment, &format!("As in `{}`.", original.owner)].contains(&&field.comment);
        let [shape, original_shape] =
            [field, original].map(|it| (&it.key, &it.containers, self.types.find(&it.value).map(|inner| &inner.name)));
        has_its_meaning && shape == original_shape
    }

    /// A sentence in place of the keys or values of a type; `None` if these must follow.
    fn reference_to(&self, inner: &Type) -> Option<String> {
        if let Some(heading) = section_of(&inner.name) {
            return Some(format!("See {}.", link(heading)));
        }
        let is_plain = |variant: &Variant| variant.comment.is_empty() || is_self_evident(&inner.name);
        if inner.fields.is_empty() && inner.variants.iter().all(is_plain) {
            let words = Vec::from_iter(inner.variants.iter().map(|variant| code(&variant.word)));
            return Some(format!("One of {}.", words.join(", ")));
        }
        let (heading, key) = self.places.get(inner.name.as_str())?;
        Some(format!("Like `{key}` {}.", self.place(heading)))
    }

    fn place(&self, heading: &str) -> String {
        if heading == self.heading { "above".to_owned() } else { format!("in {}", link(heading)) }
    }
}

fn is_self_evident(name: &str) -> bool {
    SELF_EVIDENT.split_whitespace().any(|listed| listed == name)
}

fn section_of(name: &str) -> Option<&'static str> {
    SECTIONS.iter().find(|(_, root)| *root == name).map(|(heading, _)| *heading)
}

fn label(field: &Field) -> String {
    match field.is_flattened {
        true => format!("the keys of {}", link(section_of(&field.value).expect(&field.value))),
        false => code(&field.key),
    }
}

fn link(heading: &str) -> String {
    let words = heading.trim_start_matches(['#', ' ']);
    let anchor = Regex::new(r"[^\w -]").expect("a pattern").replace_all(words, "").to_lowercase().replace(' ', "-");
    let name = words.split(',').next().unwrap_or(words).replace("The output", "the output");
    format!("[{name}](#{anchor})")
}

fn code(word: &str) -> String {
    format!("`{word}`")
}

/// The JSON type, such as `list of text?`. `inner` is the type of the value, if the page describes it.
fn value_in_words(field: &Field, inner: Option<&Type>) -> String {
    let value = match (inner, field.value.as_str()) {
        (Some(inner), _) if inner.variants.iter().any(|variant| variant.is_object) => "any",
        (Some(inner), _) if inner.fields.is_empty() => "text",
        (Some(_), _) | (_, "Facts") => "object",
        (_, "String" | "str" | "Cow" | "char" | "Date" | "PathBuf" | "Exit" | "Hexadecimal" | "Severity") => "text",
        (_, "u8" | "u16" | "u32" | "u64" | "usize" | "i32" | "i64" | "f64" | "Nanoseconds" | "Instant") => "number",
        (_, "Value") => "any",
        (_, "bool") => "boolean",
        (_, tuple) if tuple.starts_with('(') => "list",
        (_, name) => panic!("no module has the type {name} of the key {}", field.key),
    };
    // The keys below a list or a map show that it has objects.
    let value = Some(value).filter(|value| *value != "object" || field.containers.is_empty());
    let words = Vec::from_iter(field.containers.iter().copied().chain(value)).join(" of ");
    if field.is_optional { words + "?" } else { words }
}
