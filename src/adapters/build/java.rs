//! The call of the Java compiler, and class paths.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

/// javac with the options for the adapter and for patches. Its classes run on every JDK from 17 on.
pub(super) fn javac(class_path: impl IntoIterator<Item = PathBuf>, classes: &Path) -> Command {
    let mut javac = Command::new("javac");
    javac.args(QUICK_JAVAC);
    javac.args(["--release", "17", "-encoding", "UTF-8", "-g", "-nowarn", "-proc:none", "-sourcepath", ""]);
    javac.arg("-cp").arg(self::class_path(class_path)).arg("-d").arg(classes);
    javac
}

pub(in crate::adapters) fn class_path(entries: impl IntoIterator<Item = PathBuf>) -> OsString {
    entries.into_iter().map(PathBuf::into_os_string).collect::<Vec<_>>().join(":".as_ref())
}

/// javac ends before the optimizing compiler or a parallel collector pays off. Without annotation processors, javac runs only the
/// JDK's own classes, which need no verification.
pub(super) const QUICK_JAVAC: [&str; 6] = [
    "-J-XX:TieredStopAtLevel=1",
    "-J-XX:-UsePerfData",
    "-J-XX:ActiveProcessorCount=1",
    "-J-Xms256m",
    "-J-XX:+UnlockDiagnosticVMOptions",
    "-J-XX:-BytecodeVerificationRemote",
];

/// The software that provides javac, for the error if it is missing.
pub(super) const NEEDS: &str = "a JDK from 17 on";
