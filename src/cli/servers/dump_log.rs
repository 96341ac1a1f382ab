//! `kraftbed dump-log`: prints segments, snapshots and indexes as Kafka's `kafka-dump-log.sh` does.

#![expect(clippy::disallowed_methods, reason = "commands read files")]

use std::fmt;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, Read, Write, stdout};
use std::path::Path;
use std::process::ExitCode;

use bytes::Bytes;

use crate::cli::servers::dump_snapshot;
use crate::cli::shared::numbers;
use crate::cli::shared::stdout::complain;
use crate::log::dump::{Dump, DumpError, File, Options};

/// The arguments: the options of Kafka's tool.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// REQUIRED: The comma separated list of data and index log files to be dumped.
    #[arg(long, value_name = "file1, file2, ...", value_delimiter = ',', required = true)]
    files: Vec<String>,
    /// If set, printing the messages content when dumping data logs. Automatically set if any decoder option is specified.
    #[arg(long)]
    print_data_log: bool,
    /// If set, uses deep instead of shallow iteration. Automatically set if print-data-log is enabled.
    #[arg(long)]
    deep_iteration: bool,
    /// Accepted, but the decoder is missing: the metadata records of a Kafka controller are printed undecoded, as with
    /// --print-data-log.
    #[arg(long)]
    cluster_metadata_decoder: bool,
    /// Skip metadata when printing records. This flag also skips control records.
    #[arg(long)]
    skip_record_metadata: bool,
    /// If set, just verify the index log without printing its content.
    #[arg(long)]
    verify_index_only: bool,
    /// If set, just checks the index sanity without printing its content. This is the same check that is executed on
    /// broker startup to determine if an index needs rebuilding or not.
    #[arg(long)]
    index_sanity_check: bool,
    /// Limit the amount of total batches read in bytes avoiding reading the whole .log file(s).
    #[arg(long, value_name = "size", default_value_t = i32::MAX, value_parser = numbers::whole(i32::MIN..=i32::MAX))]
    max_bytes: i32,
    /// Size of largest message. Here a batch is read whole, however large.
    #[arg(long, value_name = "size", default_value_t = 5 << 20, value_parser = numbers::whole(i32::MIN..=i32::MAX))]
    max_message_size: i32,
}

/// Dumps the files in turn; the first that cannot be read ends it.
pub fn run(arguments: &Arguments) -> ExitCode {
    if arguments.cluster_metadata_decoder {
        complain(
            "--cluster-metadata-decoder: this decoder is missing, so metadata records are printed undecoded, as with \
             --print-data-log. Kafka's kafka-dump-log.sh decodes them.",
        );
    }
    let options = Options {
        deep_iteration: arguments.deep_iteration,
        print_data_log: arguments.print_data_log || arguments.cluster_metadata_decoder,
        skip_record_metadata: arguments.skip_record_metadata,
        index_sanity_check: arguments.index_sanity_check,
        verify_index_only: arguments.verify_index_only,
        bytes_max: (arguments.max_bytes != i32::MAX).then_some(arguments.max_bytes.max(0) as usize),
        is_for_terminal: stdout().is_terminal(),
    };
    let mut out = BufWriter::new(Pipe { out: stdout().lock(), is_closed: false });
    let mut dump = Dump::new(&mut out, options);
    let dumped = arguments.files.iter().try_for_each(|path| dump_file(&mut dump, path, options.bytes_max));
    let findings = dump.findings();
    let flushed = out.flush().map_err(|error| Undumped::Dump(DumpError::Output(error.to_string())));
    match dumped.and(flushed) {
        Ok(()) => {
            findings.iter().for_each(complain);
            ExitCode::SUCCESS
        }
        // As in `dump-log FILE | head`: the reader has seen enough.
        Err(Undumped::Dump(DumpError::Output(_))) if out.get_ref().is_closed => ExitCode::SUCCESS,
        Err(why) => {
            complain(why);
            ExitCode::FAILURE
        }
    }
}

/// The output, which remembers whether its reader has gone away.
struct Pipe<W> {
    out: W,
    is_closed: bool,
}

impl<W: Write> Write for Pipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.out.write(bytes);
        self.is_closed |= written.as_ref().is_err_and(|error| error.kind() == ErrorKind::BrokenPipe);
        written
    }

    fn flush(&mut self) -> io::Result<()> {
        let flushed = self.out.flush();
        self.is_closed |= flushed.as_ref().is_err_and(|error| error.kind() == ErrorKind::BrokenPipe);
        flushed
    }
}

/// Why a file is not dumped to its end.
enum Undumped {
    File(String),
    Dump(DumpError),
}

impl fmt::Display for Undumped {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Undumped::File(why) => f.write_str(why),
            Undumped::Dump(error) => error.fmt(f),
        }
    }
}

/// Dumps a file. Of a segment or a snapshot, no more than `bytes_max` is read.
fn dump_file<W: Write>(dump: &mut Dump<W>, path: &str, bytes_max: Option<usize>) -> Result<(), Undumped> {
    dump.print(&format!("Dumping {path}")).map_err(Undumped::Dump)?;
    let beside = |suffix: &str| {
        let name = Path::new(path).file_name().unwrap_or_default().to_string_lossy();
        let stem = name.split('.').next().unwrap_or_default();
        Path::new(path).with_file_name(format!("{stem}{suffix}")).to_string_lossy().into_owned()
    };
    let dumped = match Path::new(path).extension().and_then(|suffix| suffix.to_str()) {
        Some("checkpoint") if bytes_max.is_none() => dump_whole_snapshot(dump, &Loaded::read(path)?),
        Some("log" | "checkpoint") => dump.log(Loaded::read_start(path, bytes_max)?.file()),
        Some("index") => dump.index(Loaded::read(path)?.file(), Loaded::read(&beside(".log"))?.file()),
        Some("timeindex") => {
            let (log, index) = (Loaded::read(&beside(".log"))?, Loaded::read_index(&beside(".index"))?);
            dump.time_index(Loaded::read(path)?.file(), log.file(), index.file())
        }
        _ => {
            complain(format_args!("Ignoring unknown file {path}"));
            return Ok(());
        }
    };
    dumped.map_err(Undumped::Dump)
}

/// Kafka's lines, and then the content in words, or the damage on standard error.
fn dump_whole_snapshot<W: Write>(dump: &mut Dump<W>, snapshot: &Loaded) -> Result<(), DumpError> {
    let described = dump_snapshot::describe(Path::new(&snapshot.path), &snapshot.bytes);
    let lines = described.inspect_err(|why| complain(format_args!("Damaged snapshot {}: {why}", snapshot.absolute)));
    dump.log(snapshot.file())?;
    lines.iter().flatten().try_for_each(|line| dump.print(line))
}

/// A file in memory.
struct Loaded {
    path: String,
    absolute: String,
    bytes: Bytes,
}

impl Loaded {
    fn read(path: &str) -> Result<Loaded, Undumped> {
        Loaded::read_start(path, None)
    }

    /// Reads an offset index. A node writes none that would be empty, so a short segment has none.
    fn read_index(path: &str) -> Result<Loaded, Undumped> {
        match Path::new(path).try_exists() {
            Ok(false) => Ok(Loaded { path: path.into(), absolute: path.into(), bytes: Bytes::new() }),
            _ => Loaded::read(path),
        }
    }

    /// Reads the first `bytes_max` bytes, or all.
    fn read_start(path: &str, bytes_max: Option<usize>) -> Result<Loaded, Undumped> {
        let unread = |error: io::Error| Undumped::File(format!("{path}: {error}"));
        let bytes = match bytes_max {
            None => std::fs::read(path),
            Some(most) => std::fs::File::open(path).and_then(|file| {
                let mut bytes = Vec::new();
                file.take(most as u64).read_to_end(&mut bytes).map(|_| bytes)
            }),
        };
        let bytes = bytes.map_err(unread)?;
        let absolute = std::path::absolute(path).map_err(unread)?;
        Ok(Loaded { path: path.into(), absolute: absolute.to_string_lossy().into(), bytes: bytes.into() })
    }

    fn file(&self) -> File<'_> {
        File { path: &self.path, absolute: &self.absolute, bytes: &self.bytes }
    }
}
