//! The commands on the pages work: those that take no minutes run as written, with the built program, and print the
//! output that the page shows. Of the others, the flags are looked up in `--help`.
//!
//! The test takes the reader's other steps, too. It saves a block that follows "Save this as `NAME`:" under that
//! name, and runs the lines with `cp` and `sed`. Further tests check the links and the counts on the pages.
#![expect(clippy::disallowed_methods, reason = "the reader of a page saves files")]

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use regex_lite::Regex;

use crate::cases;
use crate::program::{Answer, Desk, ROOT};

/// The README and the guides that it must name, from the root of the repository.
const GUIDES: [&str; 12] = [
    "README.md",
    "scenarios/README.md",
    "scenarios/availability/README.md",
    "sim-results/README.md",
    "src/adapters/README.md",
    "src/cores/README.md",
    "src/kits/go-kit/README.md",
    "src/kits/tokio-kit/README.md",
    "src/cores/kafka/README.md",
    "src/server/README.md",
    "tests/README.md",
    "tests/histories/README.md",
];

/// The beginnings of the names of the cores and kits that need a JDK and Maven.
const IN_JAVA: [&str; 4] = ["kafka:", "kafka-server", "kafka-application", "java-server"];

/// A command on a page.
#[derive(Default)]
struct Command {
    /// The command and its output, as the page has them.
    source: String,
    /// The arguments after `kraftbed`, or `cargo run --`.
    words: Vec<String>,
    /// The lines below it. A line `…` stands for lines that are left out.
    output: Vec<String>,
    /// The reader's steps since the previous command.
    preparations: Vec<Preparation>,
}

/// A step of a task that does not call the program.
enum Preparation {
    Save { name: String, text: String },
    Shell(String),
}

impl Preparation {
    fn make(&self, desk: &Desk) {
        match self {
            Preparation::Save { name, text } => desk.write(name, text),
            Preparation::Shell(line) => {
                let mut shell = std::process::Command::new("sh");
                let status = shell.args(["-c", line]).current_dir(&desk.folder).env("HOME", &desk.folder).status();
                assert!(status.expect("there is a shell").success(), "{line}");
            }
        }
    }
}

impl Command {
    fn text(&self) -> String {
        self.words.join(" ")
    }

    /// The exit code: that of a violation if the command plants a bug, or if its output shows one. `shrink` and `why` succeed
    /// if the run fails.
    fn code(&self) -> i32 {
        let is_violated = self.output.iter().any(|line| {
            ["NOT linearizable", "LOST RECORD", "promise BROKEN"].iter().any(|verdict| line.contains(verdict))
                || line.starts_with("FAILED ")
        });
        let is_planted =
            !["shrink", "why"].contains(&&*self.words[0]) && self.words.iter().any(|word| word == "--plant");
        i32::from(is_violated || is_planted)
    }

    fn call(&self, desk: &Desk) -> Answer {
        let mut call = desk.command(&self.words.iter().map(String::as_str).collect::<Vec<_>>());
        // The lines for the shell have the desk as their home.
        Answer::of(call.env("XDG_CACHE_HOME", desk.folder.join(".cache")).output().expect("the built program starts"))
    }

    /// The lines of the output that belong on the page, if the exit code is that of the page.
    fn shown(&self, desk: &Desk) -> Result<Vec<String>, String> {
        let answer = self.call(desk);
        if answer.code != self.code() {
            return Err(format!("`{}` ends with {}: {}{}", self.text(), answer.code, answer.stdout, answer.stderr));
        }
        Ok(excerpt(&self.output, &answer.printed))
    }

    /// Runs the command and compares its output with that of the page.
    fn holds(&self, desk: &Desk) {
        let shown = self.shown(desk).unwrap_or_else(|error| panic!("{error}"));
        assert_eq!(shown, self.output, "`{}` and its page differ; `.ci/rewrite` updates the page", self.text());
    }

    /// Puts today's output on the page. If more than its numbers have changed, another seed is preferred.
    fn rewrite(&mut self, desk: &Desk, page: &str) {
        let (text, mut shown) = (read(page), self.shown(desk));
        let (before, rest) = text.split_at(text.find(&self.source).expect("the page has the command"));
        let (mut rest, mut old) = (rest.to_owned(), self.output.join("\n"));
        let wanted = wording(&old);
        let is_alike =
            |shown: &Result<Vec<String>, String>| shown.as_ref().is_ok_and(|it| wording(&it.join("\n")) == wanted);
        if let Some(at) = self.words.iter().position(|word| word == "--seed").filter(|_| !is_alike(&shown)) {
            let (scenario, former) = (self.words[1].clone(), self.words[at + 1].clone());
            let found = (1..=100).find_map(|seed| {
                self.words[at + 1] = seed.to_string();
                Some(self.shown(desk)).filter(is_alike).map(|shown| (seed, shown))
            });
            if let Some((seed, alike)) = found {
                // Later commands read the result of this one.
                let place = Regex::new(&format!(r"\b({scenario}(/| --seed )){former}\b")).expect("a pattern");
                [rest, old] = [rest, old].map(|text| place.replace_all(&text, format!("${{1}}{seed}")).into_owned());
                shown = alike;
            }
        }
        let rest = rest.replacen(&old, &shown.unwrap_or_else(|error| panic!("{error}")).join("\n"), 1);
        std::fs::write(Path::new(ROOT).join(page), before.to_owned() + &rest).expect(page);
    }

    /// Whether `--help` knows the flags of the command.
    fn has_flags(&self, desk: &Desk) {
        let verb = self.words[0].as_str();
        let mut help = desk.call(&[verb, "--help"]).stdout;
        for action in self.words.iter().filter(|word| ACTIONS.contains(&word.as_str())) {
            help += &desk.call(&[verb, action, "--help"]).stdout;
        }
        for flag in self.words.iter().filter(|word| word.starts_with("--")) {
            let is_known = help
                .split(|c: char| !c.is_ascii_alphanumeric() && !"-.".contains(c))
                .any(|word| word.trim_end_matches('.') == flag);
            assert!(is_known, "{}: {flag} is not in\n{help}", self.text());
        }
    }
}

/// The program's commands on a page, in order.
fn commands(page: &str) -> Vec<Command> {
    let text = read(page);
    let (mut commands, mut preparations) = (Vec::new(), Vec::new());
    let mut parts = text.split("\n```");
    while let (Some(before), Some(block)) = (parts.next(), parts.next()) {
        let (language, block) = block.split_once('\n').expect("a block has lines");
        if let Some((_, name)) = before.strip_suffix("`:\n").and_then(|before| before.rsplit_once("Save this as `")) {
            preparations.push(Preparation::Save { name: name.to_owned(), text: format!("{block}\n") });
        }
        for typed in format!("\n{block}").split("\n$ ").skip(1).filter(|_| language == "console") {
            let mut lines = typed.lines().map(str::to_owned);
            let line = lines.next().unwrap_or_default();
            let called = ["kraftbed ", "cargo run -- "].iter().find_map(|program| line.strip_prefix(program));
            if let Some(words) = called {
                let preparations = std::mem::take(&mut preparations);
                commands.push(Command {
                    source: typed.to_owned(),
                    words: words_of(words),
                    output: lines.collect(),
                    preparations,
                });
            } else if ["cp ", "sed "].iter().any(|program| line.starts_with(program)) {
                preparations.push(Preparation::Shell(line));
            }
        }
    }
    commands
}

/// Splits a line at blanks. A text in single quotes is one word.
fn words_of(line: &str) -> Vec<String> {
    let parts = line.split('\'').enumerate();
    let words = parts.flat_map(|(at, part)| if at % 2 == 1 { vec![part] } else { part.split_whitespace().collect() });
    words.map(str::to_owned).collect()
}

fn read(page: impl AsRef<Path>) -> String {
    let path = Path::new(ROOT).join(page);
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Every Markdown file of the manual.
pub fn pages() -> Vec<PathBuf> {
    let of_results = ["sim-results/README.md", "sim-results/REFERENCE.md", "sim-results/KEYS.md"];
    let starts = ["README.md", "scenarios", "src", "tests"].into_iter().chain(of_results);
    let is_own = |entry: &walkdir::DirEntry| entry.file_name() != "target" && entry.file_name() != "node_modules";
    let below = |name| walkdir::WalkDir::new(Path::new(ROOT).join(name)).into_iter().filter_entry(is_own);
    let paths = starts.flat_map(below).map(|entry| entry.expect("an entry").into_path());
    paths.filter(|path| path.extension().is_some_and(|extension| extension == "md")).collect()
}

/// A page without its blocks of code.
fn prose(page: &Path) -> String {
    read(page).split("\n```").step_by(2).collect()
}

fn holds(page: &str) {
    all_hold(page, &page.replace('/', "-"), || commands(page));
}

/// Runs the commands in order, in a new folder of this name.
fn all_hold(page: &str, folder: &str, commands: impl Fn() -> Vec<Command>) {
    let desk = Desk::new(&format!("pages/{folder}"));
    let histories = std::os::unix::fs::symlink(format!("{ROOT}/tests"), desk.folder.join("tests"));
    histories.expect("a link can be made");
    // `.ci/rewrite` sets this variable to its stage.
    let stage = std::env::var("KRAFTBED_REWRITE").unwrap_or_default();
    for number in 0..commands().len() {
        let mut command = commands().remove(number);
        command.preparations.iter().for_each(|preparation| preparation.make(&desk));
        let needs_jdk = command.words.iter().any(|word| IN_JAVA.iter().any(|name| word.starts_with(name)));
        let can_be_stale = !command.output.is_empty() || command.code() != 0;
        match command.words[0].as_str() {
            // A quorum runs until it is stopped. tests/server/words.rs compares its output.
            "quorum" => command.has_flags(&desk),
            _ if can_be_stale && stage == if needs_jdk { "cores" } else { "pages" } => command.rewrite(&desk, page),
            // tests/cores runs these.
            _ if needs_jdk => command.has_flags(&desk),
            // The sweep of a minute is the gate's; here the same sweep is cut to its first runs.
            "sweep" if command.words.iter().any(|word| word == "1000") => {
                command.words.iter_mut().filter(|word| *word == "1000").for_each(|seeds| *seeds = "38".to_owned());
                command.output.clear();
                command.holds(&desk);
            }
            // That search takes long, and kept.rs makes shorter ones.
            "keep" | "sweep" if !cases::are_all() && command.words.contains(&"kept".into()) => command.has_flags(&desk),
            // The guide's sweep with three timeouts takes long.
            "sweep" if !cases::are_all() && page.contains("availability") => command.has_flags(&desk),
            "check" if command.words[1].starts_with("--") => command.has_flags(&desk),
            "sweep" | "run" | "shrink" | "keep" | "list" | "report" | "export" | "merge" | "check" | "compare" => {
                command.holds(&desk)
            }
            "core" if ["check", "new"].contains(&command.words[1].as_str()) => command.holds(&desk),
            "hunt" if command.words.len() > 1 => command.holds(&desk),
            "serve" => assert!(desk.folder.join(&command.words[1]).is_file(), "{}", command.text()),
            // Real ports are for tests/server.rs and tests/clients.rs.
            _ => command.has_flags(&desk),
        }
    }
}

#[test]
fn readme_shows_what_its_commands_print() {
    let commands = commands("README.md");
    let codes: Vec<i32> = commands.iter().filter(|command| !command.output.is_empty()).map(Command::code).collect();
    assert_eq!(codes, [0, 1, 0, 1], "README.md shows a sweep, a stale read, a quorum, and a finding in Kafka");
    holds("README.md");
    holds("src/cores/kafka-server/README.md");
}

#[test]
fn readme_of_the_scenarios_shows_what_its_commands_print() {
    holds("scenarios/README.md");
}

#[test]
fn readme_of_availability_shows_what_its_commands_print() {
    holds("scenarios/availability/README.md");
}

#[test]
fn readme_of_the_results_shows_what_its_commands_print() {
    holds("sim-results/README.md");
}

#[test]
fn readme_of_kafkas_core_names_flags_that_exist() {
    holds("src/cores/kafka/README.md");
}

#[test]
fn readme_of_the_server_names_flags_that_exist() {
    holds("src/server/README.md");
}

#[test]
fn readme_of_the_cores_shows_what_its_commands_print() {
    holds("src/adapters/README.md");
    holds("src/cores/README.md");
}

#[test]
fn readme_of_the_histories_shows_what_its_commands_print() {
    holds("tests/histories/README.md");
    holds("tests/histories/MODELS.md");
    holds("tests/histories/TRANSACTIONS.md");
}

#[test]
fn readme_is_short_and_names_every_guide() {
    let front = read("README.md");
    assert!(front.lines().count() <= 110, "README.md is a front page: {} lines", front.lines().count());
    for page in GUIDES[1..].iter().chain(&["src/README.md"]) {
        assert!(front.contains(&format!("]({page})")), "README.md does not name {page}");
    }
}

#[test]
fn readme_links_a_short_guide_for_each_kind_of_user() {
    let uses = ["scenarios", "sim-results", "src/server", "tests/histories"];
    let users = ["src/cores/kafka-server", "src/kits/junit", "src/kits/application", "src/kits", "src/adapters"];
    for guide in uses.into_iter().chain(users).map(|folder| format!("{folder}/README.md")) {
        let words = read(&guide).split_whitespace().count();
        assert!(words <= 1200 && read("README.md").contains(&format!("]({guide}")), "{guide} has {words} words");
    }
}

#[test]
fn readme_pages_show_every_kind_of_command() {
    let commands: Vec<Command> = GUIDES.iter().flat_map(|page| commands(page)).collect();
    for verb in ["sweep", "run", "list", "hunt", "report", "export", "check", "serve", "quorum", "torture", "bench"] {
        assert!(commands.iter().any(|command| command.words[0] == verb), "no page shows `{verb}`");
    }
}

#[test]
fn readme_table_has_commands_that_need_only_shipped_files() {
    let command = |line: &str| Command { source: line.to_owned(), words: words_of(line), ..Command::default() };
    let table = || {
        Vec::from_iter(read("README.md").split("| `kraftbed ").skip(1).flat_map(|it| it.split('`').next()).map(command))
    };
    assert!(table().len() >= 10, "the table of tasks has only {} commands", table().len());
    // Both orders, so that no command needs or obstructs another.
    all_hold("README.md", "table", table);
    if cases::are_all() {
        all_hold("README.md", "table-backwards", || table().into_iter().rev().collect());
    }
}

#[test]
fn readme_help_and_crate_begin_with_the_same_paragraph() {
    let paragraph = |text: &str, number: usize| {
        text.split("\n\n").nth(number).expect("a paragraph").split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let front = paragraph(&read("README.md"), 1);
    assert_eq!(paragraph(&read("src/lib.rs").replace("//!", ""), 0), front);
    // The help begins with the `description` of Cargo.toml.
    assert_eq!(paragraph(&Desk::new("pages/help").call(&["--help"]).stdout, 0), front);
}

#[test]
fn readme_pages_count_the_properties_of_the_program() {
    let desk = Desk::new("pages/properties");
    let listed = desk.json(&["list", "properties"], 0);
    let listed = listed["properties"].as_array().expect("a list");
    // These are expectations of a scenario, which results do not count either.
    let expectations = ["until", "leader_changes", "longest_outage"];
    let all = listed.iter().filter(|entry| expectations.iter().all(|name| entry["name"] != *name)).count();
    let for_kafka = all - listed.iter().filter(|entry| entry["not_for_kafka"].is_string()).count();
    assert_eq!(desk.call(&["run", "light", "--core", "toy", "--until", "100ms"]).code, 0);
    let verdict = read(desk.folder.join("sim-results/light/1-until/verdict.json"));
    let verdict: serde_json::Value = serde_json::from_str(&verdict).expect("JSON");
    let counts = [all, for_kafka, all - verdict["cannot_apply"].as_array().expect("a list").len()];
    // The gate compares the first number with the README's sweep.
    assert_eq!(numbers_before(&read("README.md"), " properties")[1..], counts[1..]);
    for page in pages().into_iter().filter(|page| *page != Path::new(ROOT).join("README.md")) {
        for count in numbers_before(&prose(&page), " properties") {
            assert!(counts.contains(&count), "{} counts {count} properties, not one of {counts:?}", page.display());
        }
    }
}

#[test]
fn readme_pages_name_the_cores_of_the_program() {
    let listed = Desk::new("pages/cores").json(&["list", "cores"], 0);
    let names = listed["cores"].as_array().expect("a list").iter().filter_map(|core| core["name"].as_str());
    let mut libraries: BTreeSet<&str> = names.filter_map(|name| name.split(':').next()).collect();
    libraries.retain(|name| !["(default)", "toy", "hashicorp-stores"].contains(name));
    let front = read("README.md").to_lowercase();
    let named = front.split_once("also tests ").and_then(|(_, rest)| rest.split_once(", and your"));
    let (named, _) = named.expect("the first paragraph lists the libraries");
    assert_eq!(named.split(", ").count(), libraries.len(), "README.md names {named}; the program has {libraries:?}");
    for library in libraries {
        assert!(named.replace(' ', "-").contains(library), "README.md does not name {library}");
        assert!(
            read("src/cores/README.md").contains(&format!("`{library}")),
            "the page of cores does not name {library}"
        );
    }
}

/// The numbers that stand directly before these words.
fn numbers_before(text: &str, words: &str) -> Vec<usize> {
    let digits = |at: usize| text[..at].rsplit(|letter: char| !letter.is_ascii_digit()).next();
    text.match_indices(words).filter_map(|(at, _)| digits(at)?.parse().ok()).collect()
}

#[test]
fn readme_links_lead_to_files_and_headings() {
    let mut broken = Vec::new();
    for page in pages() {
        let text = prose(&page);
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            if !target.exists() || (!anchor.is_empty() && !anchors(&target).iter().any(|heading| heading == anchor)) {
                broken.push(format!("{} links to {link}", page.display()));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn readme_pages_name_suites_that_exist() {
    for page in GUIDES {
        let text = read(page);
        for suite in text.split("cargo test --test ").skip(1).filter_map(|rest| rest.split([' ', '`', '\n']).next()) {
            let files = [format!("{ROOT}/tests/{suite}.rs"), format!("{ROOT}/tests/{suite}/main.rs")];
            assert!(files.iter().any(|file| Path::new(file).is_file()), "{page} calls {suite}");
        }
    }
}

/// The anchors that GitHub gives to the headings of a page.
fn anchors(page: &Path) -> Vec<String> {
    let text = prose(page);
    let headings = text.lines().filter_map(|line| line.strip_prefix('#')?.trim_start_matches('#').strip_prefix(' '));
    let is_dropped = |letter: char| !letter.is_alphanumeric() && !" -_".contains(letter);
    headings.map(|heading| heading.to_lowercase().replace(is_dropped, "").replace(' ', "-")).collect()
}

/// Replaces each block between two `…` by the printed lines that resemble it most. A line that is still true stays.
fn excerpt(shown: &[String], printed: &str) -> Vec<String> {
    let printed = Vec::from_iter(printed.lines().map(str::trim_end));
    let (mut rest, mut blocks) = (&printed[..], Vec::from_iter(shown.split(|line| line == "…").map(<[_]>::to_vec)));
    let last = blocks.len() - 1;
    for (number, block) in blocks.iter_mut().enumerate().filter(|(_, block)| !block.is_empty()) {
        let likeness = |(old, new): (&String, &&str)| {
            let [words, others] = [old, *new].map(|line| wording(&portable(line)));
            words.iter().zip(&others).take_while(|(one, other)| one == other).count()
                + usize::from(steady(old) == steady(new))
        };
        let best = (0..rest.len()).rev().max_by_key(|&at| block.iter().zip(&rest[at..]).map(likeness).sum::<usize>());
        let start = best.filter(|_| number > 0).unwrap_or(0);
        let end = if number == last { rest.len() } else { rest.len().min(start + block.len()) };
        let line = |(at, new): (usize, &&str)| {
            block.get(at).filter(|old| steady(old) == steady(new)).cloned().unwrap_or_else(|| portable(new))
        };
        (*block, rest) = (rest[start..end].iter().enumerate().map(line).collect(), &rest[end..]);
    }
    blocks.join(&"…".to_owned())
}

#[test]
fn an_excerpt_follows_changed_added_and_lost_lines() {
    for (shown, printed, expected) in [
        ("…|node 1 leads|…", "node 1 votes|node 2 leads|end", "…|node 2 leads|…"),
        ("…|node 1 leads|…", "node 2 leads|node 1 leads", "…|node 1 leads|…"),
        ("b|…|c", "a|b|c|d", "a|…|c|d"),
        ("a|b", "a", "a"),
    ] {
        let shown = Vec::from_iter(shown.split('|').map(str::to_owned));
        assert_eq!(excerpt(&shown, &printed.replace('|', "\n")).join("|"), expected);
    }
}

/// The words without a digit.
fn wording(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.filter(|word| !word.contains(char::is_numeric)).map(str::to_owned).collect()
}

/// Leaves the program's path and commit out of a line with `replay:`.
fn portable(line: &str) -> String {
    let call = line.strip_prefix("replay: ").and_then(|line| line.split_once(" run ")?.1.split(" --commit ").next());
    call.map_or(line.to_owned(), |call| format!("replay: kraftbed run {call} --commit …"))
}

/// The part of a line that is the same in every run.
fn steady(line: &str) -> String {
    match TIMES.iter().any(|part| line.contains(part)) {
        true => line.replace(|letter: char| letter.is_ascii_digit() || letter == '.', ""),
        false => portable(line),
    }
}

/// The subcommands that have flags of their own.
const ACTIONS: [&str; 8] =
    ["new", "start", "describe", "allow-vote", "format", "add-controller", "remove-controller", "upgrade"];

/// Lines with one of these parts have times, so their numbers differ from run to run.
const TIMES: [&str; 3] = [" per CPU-second", " ms; ", " operations in "];
