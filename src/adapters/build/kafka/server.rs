//! Makes the core `kafka-server` of compiled classes, by the build of the JVM kit in `src/kits/jvm-kit`.

use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::adapters::build::jvm_kit::JvmKit;
use crate::adapters::build::source_files::sources;
use crate::adapters::build::{cache, java, tool};
use crate::progress::Task;
use crate::text::plain;

/// The kit, built for this machine's JDK.
pub(in crate::adapters) struct Kit {
    sources: JvmKit,
    /// The folder of its build, whose name depends on the JDK.
    pub built: String,
}

impl Kit {
    /// Builds the kit if necessary.
    pub fn find(root: &Path, tell: &dyn Fn(&str)) -> Result<Kit, String> {
        let sources = JvmKit::find(root)?;
        let built = sources.find_or_build("kit", "the JVM kit", tell)?;
        Ok(Kit { sources, built })
    }

    /// The shell command of the core with this class path, whose entries are in the cache.
    pub fn find_or_build(&self, class_path: &[PathBuf], tell: &dyn Fn(&str)) -> Result<String, String> {
        let entries = class_path.iter().map(|entry| entry.as_os_str().as_bytes());
        let recipe = format!("kafka-server-core-{}", cache::hash(entries.chain([self.built.as_bytes()])));
        let add = || {
            let _task = Task::announced("rewriting Kafka's classes for the JVM kit, once", tell);
            cache::add(&self.sources.cache, &recipe, |place| self.write_core(class_path, place).map(drop))
        };
        Ok(command(&cache::whole_folders(&self.sources.cache, &recipe).next().map_or_else(add, Ok)?))
    }

    /// Builds the core in this folder, and returns its shell command.
    pub fn write_core(&self, class_path: &[PathBuf], folder: &Path) -> Result<String, String> {
        let mut build = self.rewrite(MAIN, class_path, folder);
        build.args(["--packages", PACKAGES]);
        tool::run(&mut build, "a shell", || "the JVM kit cannot rewrite Kafka".to_owned()).map(|()| command(folder))
    }

    /// The call that builds a core in this folder. Options may follow.
    pub fn rewrite(&self, main: &str, class_path: &[PathBuf], folder: &Path) -> Command {
        let mut build = self.sources.build();
        build.args(["--main", main, "--output"]).arg(folder);
        build.arg("--class-path").arg(java::class_path(class_path.iter().cloned()));
        build
    }

    /// The compiler for code that uses these libraries and the kit's own classes.
    pub fn javac(&self, libraries: &[PathBuf]) -> Command {
        let (built, mut javac) = (self.built.trim_end(), Command::new(self.sources.jdk.join("bin/javac")));
        javac.args(java::QUICK_JAVAC).args(["-g", "-nowarn", "-proc:none", "-encoding", "UTF-8"]);
        javac.args([format!("--patch-module=java.base={built}/runtime"), format!("@{built}/exports.args")]);
        javac.arg("-cp").arg(java::class_path([&[Path::new(built).join("classes")], libraries].concat()));
        javac
    }
}

/// Path and text of the adapter's sources, and of the kits' classes that it uses.
pub(super) fn adapter_sources() -> Vec<(&'static str, &'static str)> {
    ["kafka-server", "kafka-common", "jvm-kit/api"].map(sources).concat()
}

/// Options for the JVM may follow.
pub(in crate::adapters) fn command(folder: &Path) -> String {
    format!("exec {}", plain::word(folder.join("core").as_os_str().as_bytes()))
}

/// The oldest release that the adapter fits.
pub(super) const OLDEST: &str = "3.9.0";

const MAIN: &str = "kraftbed.kafka.Adapter";

/// Threads switch only here, and not in the adapter, whose workarounds must not change the schedule.
pub(in crate::adapters) const PACKAGES: &str = "kafka,org.apache.kafka,com.yammer.metrics";
