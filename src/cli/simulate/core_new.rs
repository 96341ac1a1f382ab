//! `kraftbed core new FOLDER`: copies an adapter that comes with kraftbed, as a start for the user's own.

use std::error::Error;
use std::fs;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use clap::ValueEnum;

use crate::adapters::build::artifact::Artifact;
use crate::adapters::build::kit_copy::KitCopy;
use crate::adapters::build::{artifact, source_files};
use crate::adapters::shipped::Adapter;
use crate::campaign::store::files;
use crate::cli::shared::stdout::{remark, say};
use crate::cli::simulate::show;
use crate::outcome::Exit;
use crate::text::plain;

/// The arguments.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(super) struct Arguments {
    /// The folder for the adapter. It is created if it is missing, and no file in it is replaced.
    folder: PathBuf,
    /// The kind of your code. A small example comes with each kit.
    #[arg(long, value_enum, ignore_case = true, default_value_t = Kit::PlainPython)]
    kit: Kit,
    /// An alias: `--language go` means `--kit plain-go`.
    #[arg(long, value_enum, ignore_case = true, conflicts_with = "kit")]
    language: Option<Language>,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Language {
    Python,
    Go,
    Rust,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Kit {
    /// A Raft library in Python without threads, clock or I/O. The example is the toy, a small Raft.
    PlainPython,
    /// Such a library in Go. The example is the adapter of etcd's raft, with every feature.
    PlainGo,
    /// Such a library in Rust. The example is the adapter of raft-rs.
    PlainRust,
    /// Goroutines, mutexes, timers and blocking calls.
    Go,
    /// A whole key-value server in Go, with its own files and sockets.
    GoServer,
    /// A whole server in Java or another language of the JVM, with its own threads, files and sockets.
    JavaServer,
    /// A Kafka consumer and a Streams topology in Java, with JUnit tests that run both under faults.
    KafkaApplication,
    /// Async Rust on tokio.
    Tokio,
}

/// The files to copy, and the next steps.
struct Template {
    sources: Vec<(String, String)>,
    replace: &'static str,
    build: Option<String>,
    /// The core, if `core check` can try it alone.
    command: Option<String>,
}

/// Runs it.
pub(super) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let kit = match arguments.language {
        None => arguments.kit,
        Some(Language::Python) => Kit::PlainPython,
        Some(Language::Go) => Kit::PlainGo,
        Some(Language::Rust) => Kit::PlainRust,
    };
    let folder = &arguments.folder;
    let Template { mut sources, replace, build, command } = template(folder, kit);
    if folder.exists() && !folder.is_dir() {
        return Err(format!("{} is a file; expected a folder, or a name that is free", folder.display()).into());
    }
    if let Some(taken) = sources.iter().map(|(path, _)| folder.join(path)).find(|file| file.exists()) {
        return Err(format!("{} exists already; expected a folder without the adapter's files", taken.display()).into());
    }
    let (ignored, artifact) = match kit {
        Kit::JavaServer => (("server/.gitignore", "/.gradle/"), Some(Artifact::Server)),
        Kit::KafkaApplication => ((".gitignore", "/.gradle/"), Some(Artifact::Application)),
        _ => (("raft/.gitignore", "/core"), None),
    };
    let further = if artifact.is_some() { " and the kit's Maven artifact" } else { "" };
    if let Some(artifact) = artifact {
        let version = artifact.publish(&folder.join(artifact::REPOSITORY), &|line| remark(line))?;
        sources.iter_mut().for_each(|(_, text)| *text = text.replace(artifact::ANY_VERSION, &version));
    }
    if !matches!(kit, Kit::PlainPython | Kit::PlainGo | Kit::PlainRust) && !folder.join(ignored.0).exists() {
        sources.push((ignored.0.to_owned(), format!("{}\n/sim-results/\n/target/\n", ignored.1)));
    }
    for (path, text) in &sources {
        let file = folder.join(path);
        let parent = file.parent().expect("invariant: the file lies in the folder");
        fs::create_dir_all(parent).map_err(|error| format!("{}: {error}", parent.display()))?;
        files::put(&file, text.as_bytes())?;
    }
    say(format_args!("wrote {}{further} to {}", plain::counted(sources.len(), "file"), plain::line(folder.display())))?;
    let subject = if command.is_some() { "core" } else { "application" };
    say(format_args!("To put your own {subject} in, replace {replace}. Try it after each step:"))?;
    build.map_or(Ok(()), say)?;
    command.map_or(Ok(()), |core| say(format_args!("{} core check {}", show::program(), plain::word(core))))?;
    Ok(Exit::Passed)
}

fn template(folder: &Path, kit: Kit) -> Template {
    // A path that begins with a dot is neither an option nor a program of the system.
    let word = |below: &str| plain::word(Path::new(".").join(folder).join(below).as_os_str().as_bytes());
    match kit {
        Kit::Go => Template {
            sources: sources("go-example", Adapter::GoKit),
            replace: "raft/raft.go, and adapt raft/adapter.go",
            build: Some(format!("go run -C {} kraftbed/kit/build -o core .", word("raft"))),
            command: Some(word("raft/core")),
        },
        Kit::GoServer => Template {
            sources: sources("go-server-example", Adapter::GoKit),
            replace: "raft/server.go and raft/log.go, and adapt raft/adapter.go",
            build: Some(format!("go run -C {} kraftbed/kit/build -o core .", word("raft"))),
            command: Some(word("raft/core")),
        },
        Kit::JavaServer => Template {
            sources: source_files::files("java-server-example", Adapter::JvmKit)
                .into_iter()
                .filter(|(path, _)| path.starts_with("server/"))
                .collect(),
            replace: "the server in server/src/main/java, and adapt Adapter.java",
            build: Some(format!("mvn -q -f {} process-classes", word("server"))),
            command: Some(word("server/target/kraftbed/core")),
        },
        Kit::KafkaApplication => Template {
            sources: source_files::sources("application-example")
                .iter()
                .map(|&(path, text)| (path.into(), text.into()))
                // Maven ends before the optimizing compiler pays off.
                .chain([(".mvn/jvm.config".into(), "-XX:TieredStopAtLevel=1\n".into())])
                .collect(),
            replace: "the classes in src/main/java, and adapt ShopTest.java",
            build: Some(format!("mvn -q -f {} test", word("pom.xml"))),
            command: None,
        },
        Kit::Tokio => Template {
            sources: sources("tokio-example", Adapter::TokioKit),
            replace: "raft/src/raft.rs, and adapt raft/src/main.rs",
            build: Some(format!("(cd {} && cargo build --release --target-dir target)", word("raft"))),
            command: Some(word("raft/target/release/adapter")),
        },
        Kit::PlainPython => Template {
            sources: sources("toy", Adapter::Python),
            replace: "HELLO and the class Node in toy.py",
            build: None,
            command: Some(format!("python3 {}", word("toy.py"))),
        },
        Kit::PlainGo => Template {
            sources: sources("etcd", Adapter::Go),
            replace: "hello in hello.go, and newNode and step in node.go",
            build: Some(format!("go build -C {} -o core .", word(""))),
            command: Some(word("core")),
        },
        Kit::PlainRust => Template {
            sources: sources("raft-rs", Adapter::Rust),
            replace: "settings::hello, Node::start and Node::step",
            build: Some(format!(
                "cargo build --release --manifest-path {} --target-dir {}",
                word("Cargo.toml"),
                word("target")
            )),
            command: Some(word("target/release/adapter")),
        },
    }
}

fn sources(example: &str, adapter: Adapter) -> Vec<(String, String)> {
    source_files::files(example, adapter).into_iter().chain(KitCopy::of(adapter).map(|kit| kit.list())).collect()
}
