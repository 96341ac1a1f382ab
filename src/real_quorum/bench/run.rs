//! All loads in turn, each beside its floor.

use std::fs;
use std::ops::ControlFlow;

use crate::real_quorum::bench::appender::Writes;
use crate::real_quorum::bench::floor::Floor;
use crate::real_quorum::bench::measured_quorum::{self, MeasuredQuorum};
use crate::real_quorum::bench::{BenchError, Load, Measured, Options, Row, disk, limits};
use crate::real_quorum::members::system;
use crate::report::schema::bench::BenchRow;
use crate::server::signals::Interrupt;
use crate::sort::Sort;

/// A row of the floor in an earlier result.
pub(crate) struct EarlierFloor {
    pub row: BenchRow,
    pub writes: Writes,
}

impl EarlierFloor {
    fn is_of(&self, floor: &Floor<'_>) -> bool {
        let BenchRow { nodes, record_bytes, in_flight, clients, .. } = self.row;
        (nodes, record_bytes, Load { in_flight, clients }) == (floor.nodes, floor.record_bytes, floor.load)
    }
}

/// Measures all loads. `say` gets the name of the next one, the number of those done, and of all. It may end the bench.
///
/// The floor of a load in `earlier` writes as it did then, so that the two floors differ only by the machine's speed.
/// An interrupt ends the current measurement, which then does not count.
pub(crate) fn bench(
    options: &Options,
    mut say: impl FnMut(&str, usize, usize) -> ControlFlow<()>,
    earlier: &[EarlierFloor],
    interrupt: &Interrupt,
) -> Result<Measured, BenchError> {
    // The limits take seconds, so a used port is reported first.
    let largest = measured_quorum::plan(options, options.nodes.iter().copied().max().unwrap_or(0));
    largest.check_ports(largest.ids())?;
    let _ = say("limits of the machine", 0, 1);
    fs::create_dir_all(&options.directory).map_err(|source| system(options.directory.display().to_string(), source))?;
    let mut measured = Measured {
        limits: limits::measure(&options.directory)?,
        disk: Vec::new(),
        rows: Vec::new(),
        floor: Vec::new(),
        is_partial: false,
        error: None,
    };
    match measure_all(options, &mut say, &mut measured, earlier, interrupt) {
        Err(_) if interrupt.is_set() => Ok(Measured { is_partial: true, ..measured }),
        // The measurements so far took minutes, so they are kept.
        Err(error) if !measured.rows.is_empty() => {
            Ok(Measured { is_partial: true, error: Some(error.to_string()), ..measured })
        }
        ended => ended.map(|()| measured),
    }
}

fn measure_all(
    options: &Options,
    say: &mut impl FnMut(&str, usize, usize) -> ControlFlow<()>,
    measured: &mut Measured,
    earlier: &[EarlierFloor],
    interrupt: &Interrupt,
) -> Result<(), BenchError> {
    let total = options.nodes.len() * options.record_bytes.len() * options.loads.len();
    for &nodes in &options.nodes {
        let rates = disk::rates(&options.directory, nodes, options.seconds / 2, interrupt);
        measured.disk.extend(&rates);
        let mut quorum = MeasuredQuorum::start(options, nodes, interrupt)?;
        for &record_bytes in &options.record_bytes {
            for &load in &options.loads {
                let what =
                    format!("{nodes} nodes, {record_bytes} B, {} in flight, {} clients", load.in_flight, load.clients);
                if say(&what, measured.rows.len(), total).is_break() {
                    measured.is_partial = true;
                    return Ok(());
                }
                let floor =
                    Floor { nodes, record_bytes, load, seconds: options.seconds, directory: &options.directory };
                let ways = || rates.iter().map(|rate| rate.writes);
                let same = earlier.iter().find(|it| it.is_of(&floor) && ways().any(|writes| writes == it.writes));
                let writes = same.map_or_else(|| floor.cheapest(ways(), interrupt), |earlier| Ok(earlier.writes))?;
                let (mut rows, mut floors) = (Vec::new(), Vec::new());
                let ended = (0..options.rounds).try_for_each(|_| -> Result<(), BenchError> {
                    let of_floor = floor.measure(writes, interrupt)?;
                    rows.push(quorum.measure(options, record_bytes, load)?);
                    floors.push(of_floor);
                    Ok(())
                });
                // After an interrupt, the finished rounds make the row.
                if ended.is_ok() || interrupt.is_set() && !rows.is_empty() {
                    measured.floor.push(median(floors));
                    measured.rows.push(median(rows));
                }
                ended?;
            }
        }
    }
    Ok(())
}

/// The row with the median rate. If any history was not linearizable, the row says so.
fn median(mut rows: Vec<Row>) -> Row {
    let violated = rows.iter().find(|row| row.is_violated()).and_then(|row| row.checked.clone());
    rows.sort_stable_by(|one, other| one.records_per_second().total_cmp(&other.records_per_second()));
    let row = rows.swap_remove(rows.len() / 2);
    Row { checked: violated.or(row.checked), ..row }
}
