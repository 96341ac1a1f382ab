//! The CPU time and the memory of this process, and of those that it has started.
#![expect(clippy::disallowed_methods, reason = "the kernel tells this in files")]

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

/// The CPU time of this process so far.
pub fn cpu_time() -> Duration {
    let time = clock_gettime(ClockId::ProcessCPUTime);
    Duration::new(time.tv_sec.unsigned_abs(), u32::try_from(time.tv_nsec).unwrap_or(0))
}

/// The CPU time of a process, without its children. Zero without `/proc`.
pub(crate) fn cpu_time_of(process: u32) -> Duration {
    Stat::read("/proc", process.into()).map_or(Duration::ZERO, |stat| stat.cpu)
}

/// The CPU time of all processes that this one has started, and of theirs, whether they still run or not. Zero without `/proc`.
pub fn descendants_cpu_time() -> Duration {
    let (all, own_id) = (Stat::all_in("/proc"), u64::from(std::process::id()));
    let mut time = all.iter().filter(|stat| stat.id == own_id).map(|stat| stat.cpu_of_ended).sum();
    let mut open = vec![own_id];
    while let Some(next) = open.pop() {
        for child in all.iter().filter(|stat| stat.parent == next) {
            open.push(child.id);
            time += child.cpu + child.cpu_of_ended;
        }
    }
    time
}

/// Measures a process group, without reading the files of all other processes each time.
#[derive(Debug)]
pub(crate) struct GroupMeter {
    group: u64,
    /// The processes that were outside the group at the last reading, sorted. A process inherits its group, so they stay outside.
    outsiders: Vec<u64>,
}

impl GroupMeter {
    /// Every process that is to join the group by a call must have joined it.
    pub fn new(group: u32) -> GroupMeter {
        GroupMeter { group: group.into(), outsiders: Vec::new() }
    }

    /// The group's present totals.
    pub fn read(&mut self) -> GroupUsage {
        let mut ids = ids_in("/proc");
        let candidates = ids.iter().filter(|id| self.outsiders.binary_search(id).is_err());
        let stats = candidates.filter_map(|id| Stat::read("/proc", *id));
        let members = Vec::from_iter(stats.filter(|stat| stat.group == self.group));
        ids.retain(|id| members.iter().all(|member| member.id != *id));
        self.outsiders = ids;
        GroupUsage {
            cpu: members.iter().map(|stat| stat.cpu + stat.cpu_of_ended).sum(),
            resident_bytes: members.iter().map(|stat| resident_bytes(stat.id)).sum(),
            members: members.iter().map(|stat| stat.id).collect(),
        }
    }
}

/// The totals of a process group. They are zero without `/proc`.
pub struct GroupUsage {
    pub cpu: Duration,
    pub resident_bytes: u64,
    members: Vec<u64>,
}

impl GroupUsage {
    /// Whether one of its threads runs, or waits for a processor.
    pub fn is_runnable(&self) -> bool {
        self.members.iter().flat_map(|id| Stat::all_in(&format!("/proc/{id}/task"))).any(|stat| stat.is_runnable)
    }
}

/// The file `stat` of a process or a thread: see proc(5).
struct Stat {
    id: u64,
    is_runnable: bool,
    parent: u64,
    group: u64,
    cpu: Duration,
    /// The CPU time of the children that have ended.
    cpu_of_ended: Duration,
}

impl Stat {
    fn all_in(folder: &str) -> Vec<Stat> {
        ids_in(folder).into_iter().filter_map(|id| Stat::read(folder, id)).collect()
    }

    fn read(folder: &str, id: u64) -> Option<Stat> {
        let bytes = std::fs::read(format!("{folder}/{id}/stat")).ok()?;
        let text = String::from_utf8_lossy(&bytes);
        let fields = Vec::from_iter(text.rsplit_once(") ")?.1.split(' '));
        let number = |index: usize| fields.get(index)?.parse::<u64>().ok();
        let time = |index: usize| Some(TICK * u32::try_from(number(index)? + number(index + 1)?).unwrap_or(u32::MAX));
        let is_runnable = fields[0] == "R";
        Some(Stat { id, is_runnable, parent: number(1)?, group: number(2)?, cpu: time(11)?, cpu_of_ended: time(13)? })
    }
}

/// The processes or threads in a folder of `/proc`, sorted.
fn ids_in(folder: &str) -> Vec<u64> {
    let names = std::fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.file_name());
    let mut ids: Vec<u64> = names.filter_map(|name| name.to_str()?.parse().ok()).collect();
    ids.sort();
    ids
}

/// The memory that a process holds now. Zero without `/proc`.
pub(crate) fn resident_bytes(process: u64) -> u64 {
    kilobytes_in_status(&process.to_string(), "VmRSS:") * 1024
}

/// The most memory that this process has had.
pub fn peak_rss_bytes() -> u64 {
    kilobytes_in_status("self", "VmHWM:") * 1024
}

fn kilobytes_in_status(process: &str, key: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap_or_default();
    status.lines().find_map(|line| line.strip_prefix(key)?.split_whitespace().next()?.parse().ok()).unwrap_or(0)
}

/// The unit of times in `/proc`, `USER_HZ`.
const TICK: Duration = Duration::from_millis(10);
