//! `index.html`: an index as one page that loads nothing, needs no server, and can be read without its script.
//!
//! All content is text in tables. In the map of the runs, a sign shows the verdict, and a shade the duration; no
//! information is in a colour alone. With the script, the arrow keys move through the map, and the page shows the
//! selected run with the command that repeats it.

use std::fmt::Write;

use crate::check::kinds;
use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::availability::table::Table;
use crate::report::html::{escaped_text, filled, hash};
use crate::report::index::baseline::Comparison;
use crate::report::index::numbers::{digits, grouped};
use crate::report::index::run_text::{class, page_address, sign};
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::index::{FailureGroup, Index, Run, SweepOrigin, heat, property_tables, table, untested};
use crate::report::schema::baseline::ComparedFailure;
use crate::report::schema::mildest::{MildestKey, MildestLine};
use crate::report::schema::real::RealKey;
use crate::report::schema::sweep::KnownFinding;
use crate::sort::Sort;
use crate::text::stack;

/// The page of an index that is judged alone.
pub fn page(index: &Index) -> String {
    render(index, None, index.exit())
}

/// The text of the page, with the comparison with a baseline and the exit code of the command.
pub(crate) fn render(index: &Index, comparison: Option<&Comparison>, exit: Exit) -> String {
    let policy = format!(
        "default-src 'none'; script-src '{}'; style-src '{}'; base-uri 'none'; form-action 'none'",
        hash(SCRIPT),
        hash(STYLE)
    );
    let risen = index.risen_since_release().into_iter().map(|risen| risen.words());
    let compared = risen.chain(comparison.map(Comparison::words)).map(|words| format!("; {}", escaped_text(&words)));
    // The tables of availability are long, so they come after all that a failure has.
    let (availability, ways) = (Table::of(index).section(index), failures(index, comparison));
    let is_sound = ways.is_empty() && exit == Exit::Passed;
    let (first, last) = if is_sound { (availability, String::new()) } else { (String::new(), availability) };
    let parts = [
        ("policy", policy),
        ("style", STYLE.to_owned()),
        ("script", SCRIPT.to_owned()),
        ("badge", badge(exit)),
        ("sentence", sentence(index) + &String::from_iter(compared)),
        ("facts", facts(index)),
        ("properties", property_tables::section(index)),
        ("ways", ways),
        ("availability_first", first),
        ("availability_last", last),
        ("unrun", not_run(index)),
        ("heat", heat::map(index)),
        ("pairs", table::pairs(index)),
        ("marks", table::marks(index)),
        ("slowest", slowest(index)),
    ];
    filled(PAGE, &parts)
}

fn badge(exit: Exit) -> String {
    let word = exit.word().replace('_', " ");
    format!("<span id=\"badge\" class=\"{}\">{} {word}</span>", class(exit), sign(exit))
}

fn sentence(index: &Index) -> String {
    let failed = digits(index.failed());
    let (runs, passed) = (grouped(index.runs.len() as u64, "run"), digits(index.count(Exit::Passed)));
    let mut text = format!("{runs}: {passed} passed, {failed} failed");
    match index.ways().iter().filter(|way| !way.is_as_expected).count() {
        0 => {}
        1 => text.push_str(" in one way"),
        ways => write!(text, " in {ways} ways").expect(WRITES),
    }
    write!(text, ", {} undecided", digits(index.undecided())).expect(WRITES);
    if index.caught() > 0 {
        write!(text, ", {} violated a property as expected", digits(index.caught())).expect(WRITES);
    }
    if index.is_partial() {
        text.push_str("; cut short");
    }
    text + &ScenariosRun::of(index).clause()
}

/// The scenarios without a run, folded; empty if there are none.
fn not_run(index: &Index) -> String {
    let paths = Vec::from_iter(ScenariosRun::of(index).scenarios_not_run.into_iter().map(escaped_text));
    let count = grouped(paths.len() as u64, "scenario");
    match paths.join(", ") {
        paths if paths.is_empty() => paths,
        paths => format!("<details id=\"unrun\"><summary>{count} had no run</summary>{paths}</details>\n"),
    }
}

/// Version, commit and program, as far as they are known.
fn made_by(maker: &SweepOrigin) -> String {
    let commit = if maker.commit.is_empty() { String::new() } else { format!(" of commit {}", maker.commit) };
    format!("{}{commit}, program 0x{:016x}", maker.version, maker.program)
}

fn facts(index: &Index) -> String {
    let real = RealKey::of(&index.flags.of_command(index), &index.exercised);
    let mut facts = vec![
        ("digest", format!("0x{:016x}", index.digest())),
        ("events", digits(index.runs.iter().map(|run| run.events).sum())),
        ("messages", digits(index.totals.messages)),
        ("operations", digits(index.totals.operations)),
        ("virtual time", virtual_time(index.totals.virtual_time.as_secs())),
    ];
    if real.checked.is_some() {
        facts = [vec![("operations", digits(index.totals.operations))], real.facts()].concat();
    }
    let shards: Vec<String> = index.shards.iter().map(shard).collect();
    facts.push(("swept", shards.join("; ")));
    facts.extend(index.maker.core.iter().map(|core| ("core", core.clone())));
    facts.extend(index.builds.iter().map(CoreBuild::fact));
    facts.extend((!index.maker.plants.is_empty()).then(|| ("injected", index.maker.plants.join(", "))));
    let conditions = index.flags.of_command(index).conditions().words();
    facts.extend((!conditions.is_empty()).then(|| ("options", conditions.trim_start().to_owned())));
    facts.extend(index.never_exercised().into_iter().map(|mark| ("never exercised", mark.to_owned())));
    facts.extend(index.escapes().into_iter().map(|told| ("not caught", told)));
    facts.extend(index.warnings.step_warnings(&index.runs_by_path()).into_iter().map(|step| ("missed step", step)));
    facts.extend(untested::lines(index).into_iter().map(|line| ("gap", line)));
    facts.extend(index.missing_words().map(|missing| ("missing", missing)));
    for found in &index.nondeterminism {
        let (first, second) = found.digests;
        let told = format!("{} seed {}: digests 0x{first:016x} and 0x{second:016x}", found.scenario, found.seed);
        facts.push(("nondeterminism", told));
    }
    facts.push(("kraftbed", made_by(&index.maker)));
    facts.iter().map(|(name, value)| format!("<span>{name} <b>{}</b></span>\n", escaped_text(value))).collect()
}

fn virtual_time(seconds: u64) -> String {
    match seconds / 3600 {
        0 => format!("{} min {} s", seconds / 60, seconds % 60),
        hours => format!("{hours} h {} min", seconds / 60 % 60),
    }
}

fn shard(shard: &crate::report::index::Shard) -> String {
    let (share, of) = shard.partition;
    let ms = shard.wall.as_millis();
    format!(
        "{} from seed {}{} in {}.{} s{}",
        grouped(shard.seeds, "run"),
        shard.seed_base,
        if of == 1 { String::new() } else { format!(", slice:{share}/{of}") },
        ms / 1000,
        ms % 1000 / 100,
        if shard.is_partial { ", cut short" } else { "" }
    )
}

/// The section with the groups of failures and the known findings; empty if there are none.
fn failures(index: &Index, comparison: Option<&Comparison>) -> String {
    let groups: String = index
        .ways()
        .iter()
        .enumerate()
        .map(|(number, way)| way_to_fail(index, number, way, &index.mildest, comparison))
        .collect();
    match groups + &known(index) + &comparison.map_or(String::new(), gone) {
        articles if articles.is_empty() => articles,
        articles => {
            format!("<section id=\"failures\">\n<h2>Failures, by what they have in common</h2>\n{articles}</section>")
        }
    }
}

/// The known findings, which fail no run.
fn known(index: &Index) -> String {
    let article = |(number, found): (usize, KnownFinding)| {
        let KnownFinding { message, name, replay, runs, seed, ticket, scenario } = found;
        let [message, name, replay, scenario] = [message, name, replay, scenario].map(|text| escaped_text(&text));
        let ticket = escaped_text(ticket.as_deref().unwrap_or("none found"));
        let (runs, all) = (digits(runs), grouped(index.runs.len() as u64, "run"));
        format!(
            "<article id=\"known{number}\" class=\"unsure\">\n<h3>Known: {name}</h3>\n<p>{message}</p>\n<dl>\n\
             <dt>runs</dt><dd><b>{runs}</b> of {all}. Each went on with its workaround or, if there is none, without \
             the violated property.</dd>\n<dt>ticket</dt><dd>{ticket}</dd>\n<dt>smallest seed</dt><dd>{seed} of {scenario}</dd>\n\
             <dt>replay</dt><dd><code>{replay}</code></dd>\n</dl>\n</article>\n"
        )
    };
    index.known_findings().into_iter().enumerate().map(article).collect()
}

/// The failures that only the baseline has.
fn gone(comparison: &Comparison) -> String {
    let article = |failure: &ComparedFailure| {
        let [signature, message, reason] =
            [&failure.signature, &stack::headline(&failure.message), &failure.reason].map(|it| escaped_text(it));
        format!("<article class=\"good\">\n<h3>Gone: {signature}</h3>\n<p>{message}</p>\n<p>{reason}</p>\n</article>\n")
    };
    comparison.gone().map(article).collect()
}

/// The row that says whether failures of a group are old or new. `replay` is the line that the group shows already.
fn compared_row(failure: &ComparedFailure, replay: &str) -> String {
    let (word, runs, reason) = (failure.status.word(), grouped(failure.runs, "run"), escaped_text(&failure.reason));
    let other = (failure.replay != replay).then(|| format!("<br><code>{}</code>", escaped_text(&failure.replay)));
    format!("<dt>{word}</dt><dd>in {runs}; {reason}{}</dd>\n", other.unwrap_or_default())
}

/// The row about the mildest runs of a group that has harsher ones. `replay` is the line that the group shows already.
fn mildest_row(line: &MildestLine, replay: &str) -> String {
    let mut row = format!("<dt>mildest</dt><dd>{}", line.severity.words(line.runs));
    if line.replay != replay {
        let (link, replay) = (line.folder.as_deref().map(link).unwrap_or_default(), escaped_text(&line.replay));
        write!(row, ", first seed {}{link}<br><code>{replay}</code>", line.seed).expect(WRITES);
        row.push_str(&causes(&line.causes, ""));
    }
    row + "</dd>\n"
}

/// The story of a failure, with these attributes of its fold; empty if its run was not recorded.
fn causes(text: &str, attributes: &str) -> String {
    match text {
        "" => String::new(),
        _ => format!(
            "<details{attributes}><summary>the events that led to it</summary><pre>{}</pre></details>\n",
            escaped_lines(text)
        ),
    }
}

fn way_to_fail(
    index: &Index,
    number: usize,
    way: &FailureGroup<'_>,
    mildest: &MildestKey,
    comparison: Option<&Comparison>,
) -> String {
    let FailureGroup { smallest, trouble, count, .. } = way;
    let judged = index.judged(smallest);
    let property = trouble.property.as_deref().unwrap_or_default();
    let details = trouble.signature.as_deref().and_then(|signature| index.failures.get(signature));
    let signature = trouble.signature.as_deref().unwrap_or_default();
    let comparison = comparison.filter(|_| !way.is_as_expected);
    let (tone, status) = match comparison.map(|comparison| comparison.is_all_old(signature)) {
        Some(true) => ("unsure", "Old: "),
        Some(false) => (class(judged), "New: "),
        None => (class(judged), ""),
    };
    let compared = comparison.into_iter().flat_map(|comparison| comparison.of_group(signature));
    let compared: String = compared.map(|failure| compared_row(failure, &trouble.replay)).collect();
    let mut text = format!("<article id=\"way{number}\" class=\"{tone}\">\n");
    let (name, message) = (escaped_text(property), escaped_text(&stack::headline(&trouble.message)));
    writeln!(text, "<h3>{} {}. {status}{name}: {message}</h3>", sign(judged), number + 1).expect(WRITES);
    if let Some(rule) = kinds::rule(property, trouble.details.as_ref()) {
        writeln!(text, "<p>The rule: {}</p>", escaped_text(rule)).expect(WRITES);
    }
    let mildest = mildest.of(signature).filter(|line| !way.is_as_expected && line.runs < *count);
    let mildest = mildest.map_or(String::new(), |line| mildest_row(line, &trouble.replay));
    writeln!(
        text,
        "<dl>\n<dt>runs</dt><dd><b>{}</b> of {}: {}</dd>\n{mildest}<dt>smallest seed</dt><dd>{} of {}{}</dd>\n\
         <dt>replay</dt><dd><code>{}</code></dd>\n{compared}</dl>",
        digits(*count),
        grouped(index.runs.len() as u64, "run"),
        scenarios_of(way),
        smallest.seed,
        escaped_text(&index.scenarios[smallest.scenario].name),
        details.and_then(|failure| failure.folder.as_deref()).map(link).unwrap_or_default(),
        escaped_text(&trouble.replay)
    )
    .expect(WRITES);
    let attributes = if number == 0 && !way.is_as_expected { " open" } else { "" };
    text.extend(details.map(|failure| causes(&failure.causes, attributes)));
    text.push_str("</article>\n");
    text
}

/// The scenarios of a group with their runs, the most frequent first. All but the first few are folded.
fn scenarios_of(way: &FailureGroup<'_>) -> String {
    let mut scenarios: Vec<_> = way.runs_of.iter().collect();
    scenarios.sort_stable_by_key(|(_, runs)| std::cmp::Reverse(**runs));
    let words: Vec<String> =
        scenarios.iter().map(|(name, runs)| format!("{}&nbsp;×{runs}", escaped_text(name))).collect();
    let (named, folded) = words.split_at(words.len().min(SCENARIOS_NAMED));
    if folded.is_empty() {
        return named.join(", ");
    }
    let more = grouped(folded.len() as u64, "more scenario");
    format!("{} <details class=\"more\"><summary>and {more}</summary>{}</details>", named.join(", "), folded.join(", "))
}

/// A link to the page of a failure, from its folder.
fn link(folder: &str) -> String {
    format!(": <a href=\"{}\">the page of this run</a>, in {}", page_address(folder), escaped_text(folder))
}

fn slowest(index: &Index) -> String {
    let mut runs: Vec<&Run> = index.runs.iter().collect();
    runs.sort_stable_by_key(|run| (std::cmp::Reverse(run.wall_ms), run.scenario, run.seed));
    let row = |run: &&Run| {
        format!(
            "<tr><td class=\"number\">{}</td><td class=\"number\">{}</td><td>{} {}</td><td>{}</td>\
             <td class=\"number\">{}</td><td><code>{}</code></td></tr>\n",
            digits(run.wall_ms),
            digits(run.events),
            sign(index.judged(run)),
            run.exit.word(),
            escaped_text(&index.scenarios[run.scenario].name),
            run.seed,
            escaped_text(&index.flags.replay(index, run))
        )
    };
    runs.iter().take(SLOWEST_SHOWN).map(row).collect()
}

fn escaped_lines(text: &str) -> String {
    text.lines().map(escaped_text).collect::<Vec<_>>().join("\n")
}

const PAGE: &str = include_str!("page/index.html");
pub(crate) const STYLE: &str = include_str!("page/index.css");
const SCRIPT: &str = include_str!("page/index.js");

/// A group of failures names so many scenarios, and folds the others.
const SCENARIOS_NAMED: usize = 3;

const SLOWEST_SHOWN: usize = 12;

const WRITES: &str = "invariant: writing to a string succeeds";
