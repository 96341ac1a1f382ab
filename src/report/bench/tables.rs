//! The tables of a result: rates and latencies first, then their comparison with the floor, then their cost.
//!
//! Each table has a row for each load, and fits 100 columns.

use crate::report::bench::Named;
use crate::report::bench::case::{Case, is_behind};
use crate::report::bench::threshold::consumer_us;
use crate::report::comparison::side::letter;
use crate::report::schema::bench::{BenchResult, BenchRow, CheckedLoad, CommitTime, HighestRate, MachineLimits};
use crate::text::plain::counted;

/// A table with a sentence above it.
#[derive(Debug)]
pub(crate) struct Table {
    pub title: &'static str,
    pub head: Vec<&'static str>,
    pub rows: Vec<Vec<String>>,
}

/// A result as the lines of a terminal.
pub(crate) fn lines(result: &BenchResult) -> Vec<String> {
    let tables = of_result(result).into_iter().map(|table| table.lines());
    let parts = tables.chain([limits(result), findings(result)]).filter(|lines| !lines.is_empty());
    Vec::from_iter(parts).join(&String::new())
}

/// The tables that have a row.
pub(super) fn of_result(result: &BenchResult) -> Vec<Table> {
    let all = [speed(result), consumer(result), beside_floor(result), commit_time(result), cost(result)];
    all.into_iter().filter(|table| !table.rows.is_empty()).collect()
}

/// The rows of several results, with those of one load together.
pub(crate) fn side_by_side(sides: &[Named]) -> Table {
    let of_side =
        |(side, named): (usize, &'_ Named)| Vec::from_iter(named.result.rows.iter().map(|row| (side, row.clone())));
    let (mut rest, mut rows) = (Vec::from_iter(sides.iter().enumerate().flat_map(of_side)), Vec::new());
    while let Some((_, first)) = rest.first() {
        let Case { record_bytes, load, .. } = Case::of(first);
        let is_alike =
            |(_, row): &mut (usize, BenchRow)| (row.record_bytes, Case::of(row).load) == (record_bytes, load);
        rows.extend(rest.extract_if(.., is_alike).map(|(side, row)| {
            let times = [row.p50_us, row.p99_us, row.p999_us, consumer_us(&row, 99.0)].map(or_dash);
            let figures = [letter(side).to_string(), format!("{:.0}", rate(&row))].into_iter().chain(times);
            Vec::from_iter(case_cells(&row).into_iter().chain(figures))
        }));
    }
    let head = [&CASE_HEAD[..], &["result", "records/s", "p50 us", "p99 us", "p99.9 us", "consumer p99 us"]].concat();
    Table { title: "Throughput, and the latency until the acknowledgement:", head, rows }
}

/// The highest rates, the rows that need a remark, and the verdicts on histories.
pub(crate) fn findings(result: &BenchResult) -> Vec<String> {
    let remarks = result.rows.iter().filter_map(|row| {
        let remark = match (row.retries, is_behind(row), &row.missed_thresholds[..]) {
            (1.., ..) => {
                format!("a lost connection or a new leader caused {}", counted(row.retries, "repeated request"))
            }
            (0, true, _) => "the rate was not kept, so these latencies grow with the time of a round".to_owned(),
            (0, false, []) => return None,
            (0, false, missed) => format!("misses {}", missed.join(" and ")),
        };
        Some(format!("{}: {remark}", Case::of(row)))
    });
    let checks = result.rows.iter().filter_map(|row| {
        let CheckedLoad { message, operations, seconds, verdict } = row.check.as_ref()?;
        let message = message.as_ref().map_or(String::new(), |message| format!(": {message}"));
        Some(format!("{}: {verdict}, {operations} operations checked in {seconds:.3} s{message}", Case::of(row)))
    });
    let partial = result.partial.then(|| "The result is partial: not all loads were measured.".to_owned());
    remarks.chain(checks).chain(highest_rates(result)).chain(partial).collect()
}

/// The results of `--rate auto` in words.
pub(crate) fn highest_rates(result: &BenchResult) -> impl Iterator<Item = String> {
    let bound = result.setup.settings.get("threshold").filter(|text| !text.is_empty());
    let bound = bound.map_or(String::new(), |text| format!(" with {text}"));
    result.highest_rates.iter().map(move |&HighestRate { nodes, rate, record_bytes }| {
        let quorum = Case::of(&BenchRow { nodes, record_bytes, ..BenchRow::default() }).quorum();
        match rate {
            Some(rate) => format!("{quorum}: the highest rate{bound} is {rate} records a second"),
            None => format!("{quorum}: there is no rate{bound} that was kept"),
        }
    })
}

fn speed(result: &BenchResult) -> Table {
    let title = "Throughput, and the latency from a record's sending or due time until its acknowledgement:";
    let head = ["records/s", "MB/s", "p50 us", "p95 us", "p99 us", "p99.9 us", "max us"];
    table(title, head, result, |row| {
        let [p50, p95, p99, p999, max] = [row.p50_us, row.p95_us, row.p99_us, row.p999_us, row.max_us].map(or_dash);
        Some([
            format!("{:.0}", rate(row)),
            format!("{:.2}", row.mb_per_second.unwrap_or(0.0)),
            p50,
            p95,
            p99,
            p999,
            max,
        ])
    })
}

fn consumer(result: &BenchResult) -> Table {
    let title = "The latency from a record's due time until a consumer has the record:";
    table(title, ["p50 us", "p95 us", "p99 us", "p99.9 us", "max us"], result, |row| {
        let times = [50.0, 95.0, 99.0, 99.9, 100.0].map(|percent| or_dash(consumer_us(row, percent)));
        (!row.consumer_percentiles.is_empty()).then_some(times)
    })
}

fn beside_floor(result: &BenchResult) -> Table {
    let title = "The floor replicates and syncs the same bytes without a protocol. A ratio is quorum / floor:";
    table(title, ["floor records/s", "floor p50 us", "writes", "rate ratio", "p50 ratio"], result, |row| {
        let floor = Case::of(row).find(&result.floor)?;
        let (p50, floor_p50) = (row.p50_us.unwrap_or(0), floor.p50_us.unwrap_or(0));
        Some([
            format!("{:.0}", rate(floor)),
            floor_p50.to_string(),
            floor.writes.clone().unwrap_or_default(),
            format!("{:.2}", rate(row) / rate(floor)),
            format!("{:.2}", p50 as f64 / floor_p50.max(1) as f64),
        ])
    })
}

fn commit_time(result: &BenchResult) -> Table {
    let title = "Where a commit's time goes, in microseconds on average. Followers sync beside the leader:";
    table(title, COMMIT_PARTS, result, |row| Some(commit_parts(row.commit_time?).map(|us| format!("{us:.0}"))))
}

/// The parts in the order of [`COMMIT_PARTS`].
pub(super) fn commit_parts(time: CommitTime) -> [f64; 4] {
    [time.client_us, time.waiting_us, time.sync_us, time.replication_us]
}

/// Shows whether the nodes or the client are the limit.
fn cost(result: &BenchResult) -> Table {
    let title = "The cost: busy cores of nodes and client together, and microseconds of CPU time for each record:";
    table(title, ["records/request", "syncs/s", "cores", "nodes CPU", "client CPU", "floor CPU"], result, |row| {
        let (client, floor) = (row.client_cpu_seconds.unwrap_or_default(), Case::of(row).find(&result.floor));
        let each = |seconds: f64, row: &BenchRow| format!("{:.2}", seconds * 1e6 / row.records.max(1) as f64);
        Some([
            format!("{:.1}", row.records_per_request),
            or_dash((row.syncs > 0).then(|| format!("{:.0}", row.syncs as f64 / row.seconds))),
            format!("{:.2}", row.cpu_seconds / row.seconds),
            or_dash(Case::of(row).nodes.map(|_| each(row.cpu_seconds - client, row))),
            each(client, row),
            or_dash(floor.map(|floor| each(floor.cpu_seconds, floor))),
        ])
    })
}

/// The limits of the machine, if they were measured.
pub(super) fn limits(BenchResult { limits, disk, .. }: &BenchResult) -> Vec<String> {
    if *limits == MachineLimits::default() {
        return Vec::new();
    }
    let MachineLimits { fdatasync_p50_us, fdatasync_per_second, .. } = limits;
    let (round_trip, write) = (limits.loopback_round_trip_p50_us, limits.sequential_write_mb_per_second);
    let mut lines = vec![
        format!("network: loopback round trip p50 {round_trip} us"),
        format!(
            "disk: fdatasync p50 {fdatasync_p50_us} us, {fdatasync_per_second:.0}/s; sequential write {write:.0} MB/s"
        ),
    ];
    lines.extend(disk.chunk_by(|one, other| one.writers == other.writers).map(|rates| {
        let ways = Vec::from_iter(rates.iter().map(|it| format!("{} {:.0}", it.writes, it.mb_per_second)));
        let (writers, size) = (counted(rates[0].writers, "writer"), APPEND_BYTES >> 10);
        format!("disk, {writers} syncing each {size} KiB, MB/s each: {}", ways.join(", "))
    }));
    lines
}

/// A table whose first columns name the case of each row. It leaves out the rows without cells.
fn table<const N: usize>(
    title: &'static str,
    head: [&'static str; N],
    result: &BenchResult,
    cells: impl Fn(&BenchRow) -> Option<[String; N]>,
) -> Table {
    let row = |row: &BenchRow| Some(Vec::from_iter(case_cells(row).into_iter().chain(cells(row)?)));
    Table { title, head: [&CASE_HEAD[..], &head].concat(), rows: result.rows.iter().filter_map(row).collect() }
}

fn case_cells(row: &BenchRow) -> [String; 3] {
    let case = Case::of(row);
    [or_dash(case.nodes), case.record_bytes.to_string(), case.load.to_string()]
}

impl Table {
    /// The title, the head and the rows, in aligned columns.
    pub fn lines(&self) -> Vec<String> {
        let head = Vec::from_iter(self.head.iter().map(|&cell| cell.to_owned()));
        let rows = || [&head].into_iter().chain(&self.rows);
        let width = |column: usize| rows().map(|row| row[column].len()).max().unwrap_or(0);
        let line = |row: &Vec<String>| {
            let cells = row.iter().enumerate().map(|(column, cell)| format!("{cell:>0$}", width(column)));
            Vec::from_iter(cells).join("  ")
        };
        [self.title.to_owned()].into_iter().chain(rows().map(line)).collect()
    }
}

fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or("-".to_owned(), |value| value.to_string())
}

fn rate(row: &BenchRow) -> f64 {
    row.records_per_second.unwrap_or(0.0)
}

const CASE_HEAD: [&str; 3] = ["nodes", "bytes", "load"];

pub(super) const COMMIT_PARTS: [&str; 4] = ["client, network", "waiting", "leader's sync", "replication"];

/// The size of each append by which the disk's rate is measured.
pub(crate) const APPEND_BYTES: usize = 512 << 10;
