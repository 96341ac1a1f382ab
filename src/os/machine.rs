//! The machine and a folder's disk in words, for results. Where the system does not tell a fact, it is "unknown".

use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;

/// The processor, the memory and the operating system.
pub(crate) fn description() -> String {
    let processor = value_in("/proc/cpuinfo", "model name").unwrap_or_else(|| "unknown processor".to_owned());
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    let kib = value_in("/proc/meminfo", "MemTotal").and_then(|total| total.strip_suffix(" kB")?.parse::<f64>().ok());
    let memory = kib.map_or("unknown memory".to_owned(), |kib| format!("{:.0} GiB", kib / f64::from(1 << 20)));
    let kernel = fs::read_to_string("/proc/sys/kernel/osrelease").unwrap_or_default();
    format!("{processor} ({ARCH}), {cores} cores, {memory}, {OS} {}", kernel.trim()).trim_end().to_owned()
}

/// The file system of this folder, its device and its options.
pub(crate) fn disk_of(folder: &Path) -> String {
    let found = fs::canonicalize(folder).ok().zip(fs::read_to_string("/proc/self/mounts").ok());
    found.and_then(|(folder, mounts)| mount_of(&folder, &mounts)).unwrap_or_else(|| "unknown".to_owned())
}

/// A later mount hides the earlier ones at and below its place.
fn mount_of(folder: &Path, mounts: &str) -> Option<String> {
    mounts.lines().rev().find_map(|line| {
        let [device, place, kind, options, ..] = Vec::from_iter(line.split(' '))[..] else { return None };
        folder.starts_with(place.replace("\\040", " ")).then(|| format!("{kind} on {device} ({options})"))
    })
}

fn value_in(file: &str, key: &str) -> Option<String> {
    let text = fs::read_to_string(file).ok()?;
    let (_, value) = text.lines().filter_map(|line| line.split_once(':')).find(|(name, _)| name.trim() == key)?;
    Some(value.trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_on_the_last_mount_above_it() {
        let mounts = "/dev/vda / ext4 rw 0 0\ntmpfs /my\\040data tmpfs rw,size=1g 0 0\n";
        let disk = |folder: &str| mount_of(Path::new(folder), mounts).expect("the root is mounted");
        assert_eq!(disk("/my data/bench"), "tmpfs on tmpfs (rw,size=1g)");
        assert_eq!(disk("/my database"), "ext4 on /dev/vda (rw)");
    }
}
