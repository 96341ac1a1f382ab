//! The CPU time and the memory that this process has used, and the CPU time of those that it has started.

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

/// The CPU time of this process so far.
pub fn cpu_time() -> Duration {
    let time = clock_gettime(ClockId::ProcessCPUTime);
    Duration::new(time.tv_sec.unsigned_abs(), u32::try_from(time.tv_nsec).unwrap_or(0))
}

/// The CPU time of all processes that this one has started, and of theirs, whether they still run or not. Zero without `/proc`.
#[expect(clippy::disallowed_methods, reason = "the kernel tells this in files")]
pub fn descendants_cpu_time() -> Duration {
    // proc(5): after the name, `stat` has the parent as field 1, and from 11 on the own times and those of ended children.
    let read = |entry: std::fs::DirEntry| {
        let id: u64 = entry.file_name().to_str()?.parse().ok()?;
        let stat = std::fs::read(entry.path().join("stat")).ok()?;
        let stat = String::from_utf8_lossy(&stat);
        let fields =
            Vec::from_iter(stat.rsplit_once(") ")?.1.split(' ').map(|field| field.parse::<u64>().unwrap_or(0)));
        Some((id, *fields.get(1)?, fields.get(11..13)?.iter().sum::<u64>(), fields.get(13..15)?.iter().sum::<u64>()))
    };
    let mut all = Vec::from_iter(std::fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(read));
    all.sort();
    let own_id = u64::from(std::process::id());
    let (mut open, mut ticks) = (vec![own_id], 0);
    while let Some(next) = open.pop() {
        for &(id, parent, own, ended) in &all {
            open.extend((parent == next).then_some(id));
            ticks += if id != next {
                0
            } else if id == own_id {
                ended
            } else {
                own + ended
            };
        }
    }
    TICK.saturating_mul(u32::try_from(ticks).unwrap_or(u32::MAX))
}

/// The most memory that this process has had. (proc(5): `VmHWM` of `/proc/self/status`, in units of 1024 bytes.)
pub fn peak_rss_bytes() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    line.and_then(|line| line.split_whitespace().next()?.parse::<u64>().ok()).map_or(0, |kilobytes| kilobytes * 1024)
}

/// The unit of times in `/proc`, `USER_HZ`.
const TICK: Duration = Duration::from_millis(10);
