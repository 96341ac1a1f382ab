//! The arguments `--core-timeout` and `--core-memory`.

use std::time::Duration;

use crate::adapters::processes::limits::Limits;
use crate::cli::shared::numbers;
use crate::report::schema::flag_values::Nanoseconds;
use crate::report::schema::flags::RunFlags;

/// The limits of another core's process.
#[derive(Clone, Debug, clap::Args)]
#[group(skip)]
pub(crate) struct Arguments {
    /// Wait this long for an answer of the core; the run is then undecided. [default: 2m]
    #[arg(long, value_name = "TIME", value_parser = numbers::positive_duration, allow_hyphen_values = true)]
    core_timeout: Option<Duration>,
    /// Kill a process of the core that has more resident memory; the run is then undecided. [default: 4GiB]
    #[arg(long, value_name = "BYTES", value_parser = numbers::bytes)]
    core_memory: Option<u64>,
}

impl Arguments {
    /// Takes each limit that is not given from a stored result.
    pub fn fall_back_on(&mut self, stored: &RunFlags) {
        self.core_timeout = self.core_timeout.or(stored.core_timeout_ns.map(|timeout| Duration::from_nanos(timeout.0)));
        self.core_memory = self.core_memory.or(stored.core_memory_bytes);
    }

    /// Applies to the processes that start from here on.
    pub fn set(&self) {
        self.limits().set();
    }

    /// The given limits, or else the defaults.
    pub fn limits(&self) -> Limits {
        Limits {
            answer_timeout: self.core_timeout.unwrap_or(Limits::DEFAULT.answer_timeout),
            memory_bytes_max: self.core_memory.unwrap_or(Limits::DEFAULT.memory_bytes_max),
        }
    }
}

/// The options that give these limits.
pub(crate) fn flags_of(Limits { answer_timeout, memory_bytes_max }: Limits) -> RunFlags {
    let timeout_ns = u64::try_from(answer_timeout.as_nanos()).unwrap_or(u64::MAX);
    RunFlags {
        core_timeout_ns: (answer_timeout != Limits::DEFAULT.answer_timeout).then_some(Nanoseconds(timeout_ns)),
        core_memory_bytes: (memory_bytes_max != Limits::DEFAULT.memory_bytes_max).then_some(memory_bytes_max),
        ..RunFlags::default()
    }
}

/// The options that give the limits of this process.
pub(crate) fn current_flags() -> RunFlags {
    flags_of(Limits::current())
}
