//! The result of `bench` as text: rates and latencies first, then their comparison with the floor, then their cost.
//!
//! Each table has a row for each load, and fits 100 columns.

use crate::real_quorum::bench::compare::load_of;
use crate::real_quorum::bench::disk::APPEND_BYTES;
use crate::report::schema::bench::{BenchResult, BenchRow, CheckedLoad, MachineLimits};
use crate::text::plain::counted;

/// All lines.
pub(super) fn lines(result: &BenchResult) -> Vec<String> {
    let checks = result.rows.iter().filter_map(|row| {
        let CheckedLoad { message, operations, seconds, verdict } = row.check.as_ref()?;
        let message = message.as_ref().map_or(String::new(), |message| format!(": {message}"));
        Some(format!("{}: {verdict}, {operations} operations checked in {seconds:.3} s{message}", load_of(row)))
    });
    let parts = [speed(result), beside_floor(result), cost(result), limits(result)];
    parts.join(&String::new()).into_iter().chain(checks).collect()
}

fn speed(result: &BenchResult) -> Vec<String> {
    let cells = |row: &BenchRow| {
        let [p50, p95, p99, p999, max] =
            [row.p50_us, row.p95_us, row.p99_us, row.p999_us, row.max_us].map(|it| it.unwrap_or(0).to_string());
        [format!("{:.0}", rate(row)), format!("{:.2}", row.mb_per_second.unwrap_or(0.0)), p50, p95, p99, p999, max]
    };
    let title = "The quorum's throughput, and the latency from sending a record to its acknowledgement:";
    let head = ["records/s", "MB/s", "p50 us", "p95 us", "p99 us", "p99.9 us", "max us"];
    table(title, head, &result.rows, result.rows.iter().map(cells))
}

fn beside_floor(result: &BenchResult) -> Vec<String> {
    let rows = result.rows.iter().zip(&result.floor).map(|(row, floor)| {
        let (p50, floor_p50) = (row.p50_us.unwrap_or(0), floor.p50_us.unwrap_or(0));
        [
            format!("{:.0}", rate(floor)),
            floor_p50.to_string(),
            floor.writes.clone().unwrap_or_default(),
            format!("{:.2}", rate(row) / rate(floor)),
            format!("{:.2}", p50 as f64 / floor_p50.max(1) as f64),
        ]
    });
    let title = "The floor replicates and syncs the same bytes without a protocol. A ratio is quorum / floor:";
    let head = ["floor records/s", "floor p50 us", "writes", "rate ratio", "p50 ratio"];
    table(title, head, &result.rows, rows)
}

/// Shows whether the nodes or the client are the limit.
fn cost(result: &BenchResult) -> Vec<String> {
    let rows = result.rows.iter().zip(&result.floor).map(|(row, floor)| {
        let client = row.client_cpu_seconds.unwrap_or_default();
        let each = |seconds: f64, row: &BenchRow| format!("{:.2}", seconds * 1e6 / row.records.max(1) as f64);
        [
            format!("{:.1}", row.records_per_request),
            format!("{:.0}", row.syncs as f64 / row.seconds),
            format!("{:.2}", row.cpu_seconds / row.seconds),
            each(row.cpu_seconds - client, row),
            each(client, row),
            each(floor.cpu_seconds, floor),
        ]
    });
    let title = "The cost: busy cores of nodes and client together, and microseconds of CPU time for each record:";
    let head = ["records/request", "syncs/s", "cores", "nodes CPU", "client CPU", "floor CPU"];
    table(title, head, &result.rows, rows)
}

fn limits(BenchResult { limits, disk, .. }: &BenchResult) -> Vec<String> {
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

/// A table whose first columns name the load of each row.
fn table<const N: usize>(
    title: &str,
    head: [&str; N],
    loads: &[BenchRow],
    cells: impl Iterator<Item = [String; N]>,
) -> Vec<String> {
    let row = |(load, cells): (&BenchRow, [String; N])| {
        let load = [load.nodes.into(), load.record_bytes as u64, load.in_flight, load.clients.into()];
        Vec::from_iter(load.iter().map(u64::to_string).chain(cells))
    };
    let head = Vec::from_iter(["nodes", "bytes", "in flight", "clients"].into_iter().chain(head).map(str::to_owned));
    let rows = Vec::from_iter([head].into_iter().chain(loads.iter().zip(cells).map(row)));
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let line = |row: &Vec<String>| {
        let cells = row.iter().enumerate().map(|(column, cell)| format!("{cell:>0$}", width(column)));
        Vec::from_iter(cells).join("  ")
    };
    [title.to_owned()].into_iter().chain(rows.iter().map(line)).collect()
}

fn rate(row: &BenchRow) -> f64 {
    row.records_per_second.unwrap_or(0.0)
}
