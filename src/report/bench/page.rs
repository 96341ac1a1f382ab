//! One result, or several, as one page that loads nothing and has no script.
//!
//! A section has the loads of one kind and one size of records: first their curve, then each load. One result is drawn beside its
//! floor, and several results beside each other.

use crate::report::bench::Named;
use crate::report::bench::case::{Case, Load, is_behind};
use crate::report::bench::chart::{Chart, Quantity};
use crate::report::bench::plots::{self, Source};
use crate::report::bench::tables::{self, COMMIT_PARTS, Table, commit_parts};
use crate::report::comparison::side::letter;
use crate::report::html::{escaped_text, filled, hash};
use crate::report::index::html::STYLE as SWEEP_STYLE;
use crate::report::schema::bench::{BenchRow, BenchSetup};
use crate::text::plain::counted;

/// The page of one result, below these lines about its differences from a baseline.
pub(crate) fn of_result(named: &Named, differences: &[String]) -> String {
    let result = &named.result;
    let sources = [("quorum", 0, &result.rows), ("floor", FLOOR_COLOUR, &result.floor)]
        .map(|(name, colour, rows)| Source { name: name.to_owned(), colour, rows: rows.iter().collect() });
    let tables = String::from_iter(tables::of_result(result).iter().map(table)) + &paragraphs(&tables::limits(result));
    let body = [
        paragraphs(&[differences, &tables::findings(result)].concat()),
        sections(&sources),
        tables,
        setup("Setup", &result.setup),
    ];
    page("a benchmark", &format!("Benchmark {}", named.name), body.concat())
}

/// The page of several results, below these lines about their differences.
pub(crate) fn of_comparison(sides: &[Named], findings: &[String]) -> String {
    let name = |side: usize| format!("{}: {}", letter(side), sides[side].name);
    let rows = |side: usize| sides[side].result.rows.iter().collect();
    let sources =
        (0..sides.len()).map(|side| Source { name: letter(side).to_string(), colour: side, rows: rows(side) });
    let setups = sides.iter().enumerate().map(|(side, named)| setup(&name(side), &named.result.setup));
    let body = [
        paragraphs(&Vec::from_iter((0..sides.len()).map(name))),
        format!("<details open><summary>Differences</summary>\n{}</details>\n", paragraphs(findings)),
        sections(&Vec::from_iter(sources)),
        table(&tables::side_by_side(sides)),
        setups.collect(),
    ];
    page("a comparison", &format!("A comparison of {} benchmarks", sides.len()), body.concat())
}

fn page(kind: &str, heading: &str, body: String) -> String {
    let style = [SWEEP_STYLE, STYLE].concat();
    let policy = format!("default-src 'none'; style-src '{}'; base-uri 'none'; form-action 'none'", hash(&style));
    let heading = escaped_text(heading);
    filled(
        PAGE,
        &[("policy", policy), ("kind", kind.to_owned()), ("style", style), ("heading", heading), ("body", body)],
    )
}

/// Whether two cases lie on one curve. A quorum that runs elsewhere lies on the curve of each size.
fn is_on_curve(case: Case, other: Case) -> bool {
    let has_other_size = case.nodes.zip(other.nodes).is_some_and(|(one, other)| one != other);
    let kind = |case: Case| (case.record_bytes, matches!(case.load, Load::Rate(_)), case.load.clients());
    !has_other_size && kind(case) == kind(other)
}

fn sections(sources: &[Source<'_>]) -> String {
    let cases = || sources.iter().flat_map(|source| &source.rows).map(|row| Case::of(row));
    let (with_size, elsewhere): (Vec<_>, Vec<_>) = cases().partition(|case| case.nodes.is_some());
    let mut curves: Vec<Case> = Vec::new();
    for case in with_size.into_iter().chain(elsewhere) {
        if !curves.iter().any(|&curve| is_on_curve(curve, case)) {
            curves.push(case);
        }
    }
    curves.into_iter().map(|curve| section(sources, curve)).collect()
}

fn section(sources: &[Source<'_>], curve: Case) -> String {
    let mut sources = sources.to_vec();
    sources.iter_mut().for_each(|source| source.rows.retain(|row| is_on_curve(curve, Case::of(row))));
    let mut loads: Vec<Load> = Vec::new();
    for row in sources.iter().flat_map(|source| &source.rows) {
        let load = Case::of(row).load;
        loads.extend(Some(load).filter(|load| !loads.contains(load)));
    }
    // The most interesting load is the heaviest one that has kept its rate and the thresholds.
    let is_kept = |row: &&BenchRow| !is_behind(row) && row.missed_thresholds.is_empty();
    let opened = loads
        .iter()
        .rposition(|&load| sources.iter().find_map(|it| it.row(Case { load, ..curve })).iter().any(is_kept));
    let details = |(place, &load): (usize, &Load)| {
        let (case, open) = (Case { load, ..curve }, if place == opened.unwrap_or(0) { " open" } else { "" });
        let charts = String::from_iter(plots::of_load(&sources, case).map(Chart::render));
        format!("<details{open}><summary>{case}</summary>\n<div class=\"figures\">\n{charts}</div></details>\n")
    };
    let kind = match curve.load {
        Load::Rate(_) => "at fixed rates".to_owned(),
        Load::InFlight { clients, .. } => {
            format!("with a fixed number of records in flight, {}", counted(clients, "client"))
        }
    };
    let charts = String::from_iter(plots::curves(&sources).map(Chart::render)) + &commit_bars(&sources, &loads, curve);
    let details = String::from_iter(loads.iter().enumerate().map(details));
    format!("<h2>{}, {kind}</h2>\n<div class=\"figures\">\n{charts}</div>\n{details}", curve.quorum())
}

/// A bar for each load, divided by the parts of its mean latency.
fn commit_bars(sources: &[Source<'_>], loads: &[Load], curve: Case) -> String {
    let has_parts = |source: &&Source<'_>| source.rows.iter().any(|row| row.commit_time.is_some());
    let is_alone = sources.iter().filter(has_parts).count() == 1 && sources.iter().any(|it| it.colour == FLOOR_COLOUR);
    let bar = |name: &str, row: &BenchRow| {
        let parts = commit_parts(row.commit_time?);
        let (total, mut start, mut pieces) = (parts.iter().sum::<f64>().max(1.0), 0.0, String::new());
        for (colour, (part, us)) in COMMIT_PARTS.into_iter().zip(parts).enumerate() {
            let (width, words) = (100.0 * us / total, Quantity::Latency.words(us));
            pieces += &format!(
                "<rect class=\"part{colour}\" x=\"{start:.2}\" width=\"{width:.2}\" height=\"1\"><title>{part}: {words}</title></rect>"
            );
            start += width;
        }
        let (name, load, total) =
            (if is_alone { "" } else { name }, Case::of(row).load, Quantity::Latency.words(total));
        let bar = format!("<svg viewBox=\"0 0 100 1\" preserveAspectRatio=\"none\">{pieces}</svg>");
        Some(format!("<tr><th scope=\"row\">{name} {load}</th><td class=\"bar\">{bar}</td><td>{total}</td></tr>"))
    };
    let of_load = |&load: &Load| sources.iter().filter_map(move |it| bar(&it.name, it.row(Case { load, ..curve })?));
    let bars = String::from_iter(loads.iter().flat_map(of_load));
    let key = |(colour, part)| {
        format!(
            "<span><svg viewBox=\"0 0 28 8\" aria-hidden=\"true\"><rect class=\"part{colour}\" width=\"28\" height=\"8\"/></svg> {part}</span>"
        )
    };
    let legend = String::from_iter(COMMIT_PARTS.into_iter().enumerate().map(key));
    match bars.is_empty() {
        true => bars,
        false => format!(
            "<figure><h3>Where a commit's time goes</h3><table>{bars}</table><figcaption>{legend}</figcaption></figure>\n"
        ),
    }
}

fn table(Table { title, head, rows }: &Table) -> String {
    let head = String::from_iter(head.iter().map(|cell| format!("<th>{cell}</th>")));
    let row = |cells: &Vec<String>| {
        format!("<tr>{}</tr>\n", String::from_iter(cells.iter().map(|cell| format!("<td>{}</td>", escaped_text(cell)))))
    };
    let (title, rows) = (title.trim_end_matches(':'), String::from_iter(rows.iter().map(row)));
    format!("<h2>{title}</h2>\n<div class=\"wide\"><table class=\"numbers\"><tr>{head}</tr>\n{rows}</table></div>\n")
}

fn setup(heading: &str, BenchSetup { commit, disk, machine, settings }: &BenchSetup) -> String {
    let facts = [("commit", Some(commit)), ("machine", Some(machine)), ("disk", disk.as_ref())];
    let facts = facts.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?)));
    let all = facts.chain(settings.iter().map(|(name, value)| (format!("--{name}"), value)));
    let row = |(name, value): (String, &String)| {
        format!("<tr><th scope=\"row\">{}</th><td>{}</td></tr>\n", escaped_text(&name), escaped_text(value))
    };
    let rows = String::from_iter(all.filter(|(_, value)| !value.is_empty()).map(row));
    let rows = if rows.is_empty() { "<tr><td>The result does not name its setup.</td></tr>" } else { &rows };
    format!("<h2>{}</h2>\n<table class=\"setup\">{rows}</table>\n", escaped_text(heading))
}

fn paragraphs(lines: &[String]) -> String {
    lines.iter().map(|line| format!("<p>{}</p>\n", escaped_text(line))).collect()
}

/// The results of a comparison have the colours below this one.
const FLOOR_COLOUR: usize = 8;

const PAGE: &str = include_str!("page.html");

const STYLE: &str = include_str!("page.css");
