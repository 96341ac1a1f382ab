//! Commands that work with real nodes and their directories: `storage`, `quorum`, `dump-log`, and what `serve` logs.

use std::fs::Permissions;
use std::io::{BufRead, BufReader, Read};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use crate::folder;
use crate::quorum::{Quorum, free_ports};
use crate::shell;
use crate::tested;

/// Runs the program, and what it printed with how it ended.
pub fn run(arguments: &[&str]) -> (String, String, Option<i32>) {
    let mut command = tested::command();
    // In the checkout, results of tests would take the place of the user's.
    command.args(arguments).current_dir(folder::of_this_run());
    let output = command.output().expect("the binary can be run");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("output is text");
    (text(output.stdout), text(output.stderr), output.status.code())
}

#[test]
fn storage_formats_a_directory_that_a_node_then_starts_on() {
    let mut quorum = Quorum::start("storage", 1);
    quorum.await_leader(0);
    assert!(quorum.terminate(1).success());
    std::fs::remove_dir_all(quorum.log_directory(1)).expect("the data of this test");
    let (file, data) = (quorum.properties(1), quorum.log_directory(1));
    let (file, data) = (file.to_str().expect("text"), data.to_str().expect("text"));
    let cluster = "4L6g3nShT-eMCtK--X86sw";
    let format = ["storage", "format", "-t", cluster, "-c", file];

    let (out, _, code) = run(&["storage", "info", "-c", file]);
    assert_eq!((out, code), (format!("Found problem:\n  {data} does not exist\n\n"), Some(1)));
    let (out, _, code) = run(&format);
    // The lines of kafka-storage 4.3.1.
    let features = [
        ("metadata", 30),
        ("eligible.leader.replicas", 1),
        ("group", 1),
        ("share", 1),
        ("streams", 1),
        ("transaction", 2),
    ];
    let records = features.map(|(name, level)| {
        format!("ApiMessageAndVersion(FeatureLevelRecord(name='{name}.version', featureLevel={level}) at version 0)")
    });
    let bootstrap = format!("records=[{}], metadataVersionLevel=30, source=format command", records.join(", "));
    let formatting = format!("Formatting metadata directory {data} with metadata.version 4.3-IV0.");
    let lines = format!("Bootstrap metadata: BootstrapMetadata({bootstrap})\n{formatting}\n");
    assert_eq!((out, code), (lines, Some(0)));
    let (out, _, code) = run(&["storage", "info", "-c", file]);
    assert!(out.starts_with(&format!("Found log directory:\n  {data}\n\nFound metadata: {{cluster.id={cluster}, ")));
    assert!(out.ends_with(", node.id=1, version=1}\n\n"), "{out}");
    assert_eq!(code, Some(0));
    let (_, error, code) = run(&format);
    assert!(error.contains("is already formatted. Use --ignore-formatted"), "{error}");
    assert_eq!(code, Some(1));
    let (out, _, code) = run(&[&format[..], &["--ignore-formatted"]].concat());
    assert_eq!((&*out, code), ("All of the log directories are already formatted.\n", Some(0)));
    let (_, error, code) = run(&["storage", "format", "-g", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c", file]);
    assert!(error.contains("Expected AAAAAAAAAAAAAAAAAAAAAQ, but read 4L6g3nShT-eMCtK--X86sw"), "{error}");
    assert_eq!(code, Some(1));

    // No cluster.id in the properties: the directory says it.
    quorum.launch(1);
    let bootstrap = quorum.bootstrap();
    let (out, error, code) = run(&["quorum", "--bootstrap-server", &bootstrap, "describe", "--status"]);
    assert_eq!(code, Some(0), "{error}");
    assert!(out.starts_with(&format!("ClusterId:              {cluster}\nLeaderId:               1\n")), "{out}");
}

/// A directory of this test's own, and the properties of node 1 of three that keeps its data there.
fn stage(name: &str) -> (PathBuf, String, String) {
    let directory = folder::of_this_run().join(name);
    let _ = std::fs::remove_dir_all(&directory);
    std::fs::create_dir_all(&directory).expect("a directory of this test");
    let (file, data) = (directory.join("server.properties"), directory.join("data"));
    let properties = format!(
        "process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://localhost:9092\n\
         controller.quorum.voters=1@localhost:9092,2@localhost:9093,3@localhost:9094\nlog.dirs={}\n",
        kraftbed::internal::log::escape(&data.display().to_string())
    );
    std::fs::write(&file, properties).expect("a file of this test");
    (directory, file.display().to_string(), data.display().to_string())
}

/// As with `-c <(envsubst < server.properties)`, which can be read once.
#[test]
fn a_configuration_may_come_from_a_pipe() {
    let (_, file, data) = stage("piped");
    for action in ["format -t my-cluster", "info"] {
        let line = format!("cat \"$1\" | \"$0\" storage {action} -c /dev/stdin");
        let program = tested::program();
        let output = Command::new("sh").args(["-c", &line, program, &file]).output().expect("there is a shell");
        let (out, error) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        assert!(output.status.success() && out.contains(&data), "{action}: {out}{error}");
    }
}

#[test]
fn storage_takes_the_flags_of_kafkas_tool_or_says_why_not() {
    let (directory, file, data) = stage("storage-flags");
    let format = |flags: &[&str]| {
        let _ = std::fs::remove_dir_all(&data);
        run(&[&["storage", "format", "-c", &file, "-t", "my-cluster"][..], flags].concat())
    };
    let last = |release: &str| format!("Formatting metadata directory {data} with metadata.version {release}.\n");
    for (flags, release) in [
        (&[][..], "4.3-IV0"),
        (&["-r", "4.0"], "4.0-IV3"),
        (&["--release-version", "3.7-IV2", "-N"], "3.7-IV2"),
        (&["-f", "kraft.version=0", "--feature", "metadata.version=25"], "4.0-IV3"),
    ] {
        let (out, error, code) = format(flags);
        assert!(out.ends_with(&last(release)), "{flags:?}: {out}{error}");
        assert_eq!((&*error, code), ("", Some(0)), "{flags:?}");
    }
    let (out, ..) = run(&["storage", "info", "-c", &file]);
    assert!(out.contains("{cluster.id=my-cluster, directory.id="), "{out}");
    for (flags, why) in [
        (&["--standalone"][..], "You cannot specify controller.quorum.voters and format the node"),
        (&["-I", "1@localhost:9092:JEXY6aqzQY-32P5TStzaFg"], "You cannot specify controller.quorum.voters"),
        (&["-S", "SCRAM-SHA-256=[name=alice,password=alice-secret]"], "there is no authentication"),
        (&["-r", "9.9"], "Unknown metadata.version '9.9'. Supported metadata.version are: 3.3-IV3, "),
        (&["-f", "kraft.version=1"], "Cannot set kraft.version to 1"),
        (&["--standalone", "-N"], "cannot be used with"),
    ] {
        let (out, error, code) = format(flags);
        assert!(error.contains(why) && out.is_empty() && code != Some(0), "{flags:?}: {out}{error}");
        assert!(!directory.join("data/meta.properties").exists(), "{flags:?}: what is refused is not done by half");
    }
}

#[test]
fn a_cluster_id_is_any_text() {
    let (_, file, data) = stage("storage-ids");
    for id in ["my-cluster", "a b=c:d#!", "caf\u{e9} \u{1f980}", "x\ny\\u0041"] {
        let _ = std::fs::remove_dir_all(&data);
        let (out, error, code) = run(&["storage", "format", "-c", &file, "-t", id]);
        assert_eq!(code, Some(0), "{id:?}: {out}{error}");
        // Read back, it is the same.
        let (out, error, code) = run(&["storage", "format", "-g", "-c", &file, "-t", id]);
        assert_eq!((&*out, code), ("All of the log directories are already formatted.\n", Some(0)), "{id:?}: {error}");
    }
    // As from a shell variable that is not set.
    let (_, error, code) = run(&["storage", "format", "-c", &file, "-t", " "]);
    assert_eq!((&*error, code), ("The cluster ID is blank.\n", Some(1)));
}

/// Only the user knows that a voter is new. On disk that is a quorum-state of epoch 0.
#[test]
fn a_new_voter_is_vouched_for() {
    let (directory, file, data) = stage("storage-new-voter");
    let state = directory.join("data/__cluster_metadata-0/quorum-state");
    let format = ["storage", "format", "-c", &file, "-t", "my-cluster"];
    let vouch = [&format[..], &["--new-voter"]].concat();
    assert_eq!(run(&format).2, Some(0));
    assert!(!state.exists(), "a plain format vouches for nothing");
    // Formatted and never used: the promise is added.
    let (out, error, code) = run(&vouch);
    assert_eq!((&*out, code), (&*format!("The voter of {data} is declared new.\n"), Some(0)), "{error}");
    let text = std::fs::read_to_string(&state).expect("a quorum-state");
    assert!(text.contains("\"leaderId\":-1,\"leaderEpoch\":0,\"votedId\":-1"), "{text}");
    let refused = |file: &str| {
        let (_, error, code) = run(&vouch);
        assert!(error.contains("is not new: ") && error.contains(file), "{error}");
        assert_eq!(code, Some(1));
    };
    refused("quorum-state");
    std::fs::remove_file(&state).expect("a file of this test");
    std::fs::write(state.with_file_name("00000000000000000000.log"), "x").expect("a file of this test");
    refused("00000000000000000000.log");
    // Some people delete this file when a node refuses a cluster id.
    std::fs::remove_file(directory.join("data/meta.properties")).expect("a file of this test");
    refused("00000000000000000000.log");
    assert!(!state.exists(), "what is refused is not done");
    // In an empty directory both happen at once.
    std::fs::remove_dir_all(&data).expect("the data of this test");
    assert_eq!(run(&vouch).2, Some(0));
    assert_eq!(std::fs::read_to_string(&state).expect("a quorum-state"), text);
    let observer = std::fs::read_to_string(&file).expect("properties").replace("node.id=1", "node.id=7");
    let observer = observer.replace("process.roles=broker,controller", "process.roles=broker")
        + "controller.listener.names=CONTROLLER\n";
    std::fs::write(&file, observer).expect("a file of this test");
    std::fs::remove_dir_all(&data).expect("the data of this test");
    let (_, error, code) = run(&vouch);
    assert!(error.contains("Node 7 is not among the voters") && code == Some(1), "{error}");
}

/// `quorum describe --status` with more arguments, and how long it took.
fn describe(port: u16, more: &[&str]) -> (String, Option<i32>, Duration) {
    let (begun, server) = (Instant::now(), format!("localhost:{port}"));
    let (_, error, code) =
        run(&[&["quorum", "--bootstrap-server", &server][..], more, &["describe", "--status"]].concat());
    (error, code, begun.elapsed())
}

#[test]
fn describe_gives_up_where_nothing_answers_and_waits_for_a_leader() {
    let (error, code, took) = describe(free_ports(1)[0], &[]);
    assert!(error.contains("refused") && code == Some(1), "{error}");
    assert!(took < Duration::from_secs(20), "{took:?}");
    let config = folder::of_this_run().join("admin.properties");
    let name = config.to_str().expect("text").to_owned();
    let configured = |port, text: &str| {
        std::fs::write(&config, text).expect("a file of this test");
        describe(port, &["--command-config", &name])
    };
    // It listens and says nothing.
    let silent = TcpListener::bind("localhost:0").expect("a port");
    let port = silent.local_addr().expect("an address").port();
    let (error, _, took) = configured(port, "request.timeout.ms=200");
    assert!(error.contains("it does not answer"), "{error}");
    assert!(took < Duration::from_secs(20), "{took:?}");
    let (error, code, _) = configured(port, "security.protocol=SASL_SSL");
    assert!(error.contains("Invalid value SASL_SSL for configuration security.protocol"), "{error}");
    assert_eq!(code, Some(1));
    // One node of three answers, and nobody leads.
    let mut quorum = Quorum::start("describe-alone", 3);
    quorum.await_leader(0);
    quorum.kill(2);
    quorum.kill(3);
    let text = "request.timeout.ms=500\ndefault.api.timeout.ms=4000";
    let told = quorum.wait_for("a node without a leader", || {
        let (error, code, took) = configured(quorum.port(1), text);
        (code == Some(1)).then_some((error, took))
    });
    assert!(told.0.starts_with("waiting up to 4 s for a leader that answers: localhost:"), "{told:?}");
    assert!(told.1 >= Duration::from_secs(3), "{told:?}");
}

#[test]
fn the_time_index_of_a_short_segment_is_dumped() {
    let mut quorum = Quorum::start("short-segment", 1);
    quorum.await_leader(0);
    assert!(quorum.terminate(1).success());
    let index = quorum.log_directory(1).join("__cluster_metadata-0/00000000000000000000.timeindex");
    let (out, error, code) = run(&["dump-log", "--files", index.to_str().expect("text")]);
    assert_eq!((&*error, code), ("", Some(0)));
    assert!(out.ends_with(" offset: 0\n"), "{out}");
}

/// `head` closes its input after a few lines. That is no failure.
#[test]
fn a_command_ends_quietly_when_its_output_is_closed() {
    let segment = "tests/bytes/kraft-version-0/node0/__cluster_metadata-0/00000000000000000000.log";
    let segment = format!("{}/{segment}", env!("CARGO_MANIFEST_DIR"));
    let files = vec![segment; 60].join(",");
    let commands = [
        &["dump-log", "--print-data-log", "--files", &files][..],
        &["list", "properties"],
        &["list", "scenarios"],
        &["--help"],
        &["run", "--trace", "scenarios/clients/compare_and_set.json"],
    ];
    for command in commands {
        let program = tested::command()
            .args(command)
            .current_dir(folder::of_this_run())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn();
        let mut program = program.expect("the binary can be run");
        let mut line = String::new();
        BufReader::with_capacity(16, program.stdout.take().expect("piped")).read_line(&mut line).expect("text");
        assert!(!line.is_empty(), "{command:?}");
        let mut error = String::new();
        program.stderr.take().expect("piped").read_to_string(&mut error).expect("text");
        let status = program.wait().expect("the process is ours");
        assert_eq!((&*error, status.code()), ("", Some(0)), "{command:?}");
    }
}

/// Properties, paths and names come from others. In the log they are text: one line, and no orders to a terminal.
#[test]
fn no_text_forges_a_line_of_the_log() {
    let (directory, file, data) = stage("log-forgery");
    let text = std::fs::read_to_string(&file).expect("properties");
    let forged = "it's\\ \\u00e9\\u001b[31m\\u202e\\nERROR\\ forged";
    for properties in [
        text.clone() + &format!("foo.unknown{forged}=1\n"),
        text.replace("node.id=1", &format!("node.id={forged}")),
        text.replace(&data, &format!("{data}{forged}")),
        text.replace("localhost:9092\n", &format!("localhost:{forged}\n")),
        text.clone() + &format!("cluster.id=x{forged}\nverbose=maybe{forged}\n"),
    ] {
        std::fs::write(&file, properties).expect("a file of this test");
        // A file where the directory should be: nothing listens.
        let _ = std::fs::remove_dir_all(&data);
        std::fs::write(&data, "").expect("a file of this test");
        std::fs::write(directory.join("datait's é\u{1b}[31m\u{202e}\nERROR forged"), "").expect("such names exist");
        let (out, error, code) = run(&["serve", &file]);
        assert_ne!(code, Some(0), "{out}{error}");
        assert!(error.contains("forged"), "{error}");
        assert!(error.lines().all(|line| line.starts_with('[')), "{error}");
        assert!(!error.contains(['\u{1b}', '\u{202e}']), "{error}");
        std::fs::remove_file(&data).expect("a file of this test");
    }
}

/// In a directory with another name than its owner meant, a node would start without its records.
#[test]
fn a_directory_with_a_misread_name_is_used_only_if_it_exists() {
    let (_, file, data) = stage("misread");
    let text = std::fs::read_to_string(&file).expect("properties");
    let format = |dirs: &str| {
        std::fs::write(&file, text.replace(&data, dirs)).expect("a file of this test");
        run(&["storage", "format", "-t", "x", "-c", &file])
    };
    let commented = format!("{data} # the big disk");
    for (dirs, expected) in [
        (&format!("{data}é"), &*format!("log.dirs is read as ISO-8859-1, as in Java: {data}Ã©. For {data}é, write")),
        (&commented, "# begins a comment only at the start of a line"),
        (&format!("'{data}'"), "quotes are part of a value"),
        (&format!("{data},~/more"), "~ and $ are not replaced"),
    ] {
        let (_, error, code) = format(dirs);
        assert!(code == Some(1) && error.contains(expected), "{error}");
    }
    std::fs::create_dir(&commented).expect("a directory of this test");
    let (_, error, code) = format(&format!("{commented}/below"));
    assert_eq!((error.as_str(), code), ("", Some(0)));
}

/// Kafka's sample files have their data in `/tmp`.
#[test]
fn a_new_data_directory_in_a_shared_folder_is_private() {
    let (directory, file, data) = stage("shared-folder");
    std::fs::set_permissions(&directory, Permissions::from_mode(0o1777)).expect("a directory of this test");
    assert_eq!(run(&["storage", "format", "-t", "x", "-c", &file]).2, Some(0));
    assert_eq!(std::fs::metadata(&data).expect("it is formatted").permissions().mode() & 0o777, 0o700);
}

/// Recovery removes damaged records, which their own node, a lone voter, would have kept for a repair.
#[test]
fn a_start_with_the_wrong_properties_changes_no_log() {
    let (directory, file, _) = stage("wrong-node");
    assert_eq!(run(&["storage", "format", "-c", &file, "-t", "x"]).2, Some(0));
    let segment = directory.join("data/__cluster_metadata-0/00000000000000000000.log");
    std::fs::write(&segment, "damaged").expect("a file of this test");
    let at = format!("localhost:{}", free_ports(1)[0]);
    let (listeners, voters) = (format!("listeners=PLAINTEXT://{at}"), format!("controller.quorum.voters=2@{at}"));
    let other = ["--override", "node.id=2", "--override", &listeners, "--override", &voters];
    let (_, error, code) = run(&[&["serve", &file][..], &other].concat());
    assert!(error.contains("the log directory belongs to node 1") && code == Some(1), "{error}");
    assert_eq!(std::fs::read(&segment).expect("a file of this test"), b"damaged");
}

/// The line that `allow-vote` shows names the same file and the same properties when it is pasted.
#[test]
fn a_line_to_paste_survives_any_name() {
    let hostile = "it's é\nrm \u{1b}[31m$(false)";
    let (directory, file, _) = stage("pasted");
    let (named, data) = (directory.join(format!("{hostile}.properties")), directory.join(hostile));
    let text = std::fs::read_to_string(&file).expect("properties");
    let dirs = format!("{}/it's \\u00e9\\nrm \\u001b[31m$(false)", directory.display());
    let (before, _) = text.split_once("log.dirs=").expect("a directory");
    std::fs::write(&named, format!("{before}log.dirs={dirs}\n")).expect("such names exist");
    let named = named.to_str().expect("text");
    let (out, error, code) = run(&["storage", "format", "-t", "x", "-c", named]);
    assert!(code == Some(0) && data.is_dir(), "{out}{error}");
    assert_eq!(out.lines().count(), 2, "{out}");
    let dirs = format!("log.dirs={}", data.display());
    let (out, error, code) = run(&["storage", "allow-vote", "-c", named, "--override", &dirs]);
    assert_eq!(code, Some(1), "{out}{error}");
    let line = out.lines().last().expect("a command").trim();
    let done = Command::new("sh").args(["-c", line]).output().expect("a shell");
    assert!(done.status.success() && done.stdout.starts_with(b"Node 1 may vote."), "{line}: {done:?}");
    assert!(data.join("vote-allowed").is_file());
}

/// A lone voter waits for no other voter, so there is nothing to allow, and no record that could be lost.
#[test]
fn a_lone_voter_that_was_just_formatted_needs_no_permission() {
    let (_, file, data) = stage("lone-voter");
    let text = std::fs::read_to_string(&file).expect("properties").replace(",2@localhost:9093,3@localhost:9094", "");
    std::fs::write(&file, text).expect("a file of this test");
    let (out, error, code) = run(&["storage", "format", "-t", "x", "-c", &file]);
    assert_eq!(code, Some(0), "{out}{error}");
    let listed = || std::fs::read_dir(&data).expect("it is formatted").count();
    let before = listed();
    for more in [&[][..], &["--accept-data-loss"]] {
        let (out, error, code) = run(&[&["storage", "allow-vote", "-c", &file][..], more].concat());
        let expected = "Node 1 is the only voter, and its directory is new: it votes as soon as it starts";
        assert!(code == Some(0) && out.starts_with(expected), "{out}{error}");
    }
    assert_eq!(listed(), before, "nothing was changed");
}

#[test]
fn one_command_starts_a_quorum_and_stops_it() {
    start_and_stop("quorum-start", &[]);
}

#[test]
fn one_command_starts_a_dynamic_quorum() {
    let log = start_and_stop("quorum-dynamic", &["--dynamic"]);
    assert!(log.contains("(kraft.version 1). This node is a voter"), "{log}");
}

/// Runs `quorum start` until a node leads. Returns the log of node 3.
fn start_and_stop(name: &str, flags: &[&str]) -> String {
    let directory = folder::of_this_run().join(name);
    let _ = std::fs::remove_dir_all(&directory);
    // A span of ports below those that the system gives out by itself; taken ones make nodes die, and the next is tried.
    let mut told = String::new();
    for base in (21_000 + 10 * flags.len()..31_000).step_by(1_117) {
        let mut command = tested::command();
        command.args(["quorum", "start", "--base-port", &base.to_string(), "--dir"]).arg(&directory).args(flags);
        let mut process = command.stdout(std::process::Stdio::piped()).spawn().expect("the binary can be run");
        let mut lines = std::io::BufRead::lines(std::io::BufReader::new(process.stdout.take().expect("piped")));
        let last = lines.by_ref().map(|line| line.expect("text")).find(|line| {
            told += &format!("{line}\n");
            line.starts_with("bootstrap.servers=") || line.contains(" died, ")
        });
        let is_up = last.is_some_and(|line| line.starts_with("bootstrap.servers="));
        shell::kill().arg(process.id().to_string()).status().expect("a shell starts");
        let stopped = lines.map(|line| line.expect("text")).filter(|line| line.ends_with(" stopped, exit status: 0"));
        let (stopped, status) = (stopped.count(), process.wait().expect("the process is ours"));
        if is_up {
            assert_eq!((stopped, status.code()), (3, Some(0)), "{told}");
            return std::fs::read_to_string(directory.join("node-3.log")).expect("the node has run");
        }
    }
    panic!("no quorum came up:\n{told}");
}

/// When its terminal is closed, the command is killed, and cannot stop its nodes.
#[test]
fn nodes_end_with_the_command_that_started_them() {
    let directory = folder::of_this_run().join("quorum-killed");
    let _ = std::fs::remove_dir_all(&directory);
    let mut command = tested::command();
    command.args(["quorum", "start", "--nodes", "1", "--base-port", &free_ports(1)[0].to_string(), "--dir"]);
    let mut quorum = command.arg(&directory).stdout(Stdio::piped()).spawn().expect("the binary can be run");
    let told = BufReader::new(quorum.stdout.take().expect("piped")).lines().next().expect("a line").expect("text");
    let node = told.split("process ").nth(1).and_then(|rest| rest.split(':').next()).expect("the node's process");
    quorum.kill().and_then(|()| quorum.wait()).expect("it runs");
    // The entry of a process that has ended may stay, but its command line is empty.
    let command_line = format!("/proc/{node}/cmdline");
    let is_gone = || std::fs::read(&command_line).unwrap_or_default().is_empty();
    let end = Instant::now() + Duration::from_secs(5);
    while !is_gone() {
        assert!(Instant::now() < end, "it still runs: {told}");
        std::thread::sleep(Duration::from_millis(10));
    }
}

#[test]
fn torture_hurts_a_quorum_and_finds_it_whole() {
    passes_torture("torture", 31_000, &["kill_leader", "wipe", "damage", "cut_connections", "strangers"]);
}

#[test]
fn a_quorum_heals_when_torture_damages_all_nodes() {
    passes_torture("torture-all-damaged", 31_010, &["damage_all"]);
}

fn passes_torture(name: &str, first_port: u16, faults: &[&str]) {
    let directory = folder::of_this_run().join(name);
    let mut told = String::new();
    for base in (first_port..32_000).step_by(97) {
        let _ = std::fs::remove_dir_all(&directory);
        let (base, place) = (base.to_string(), directory.to_str().expect("text"));
        let mut arguments = vec!["torture", "--rounds", "4", "--base-port", &base, "--dir", place, "--output", "json"];
        for fault in faults {
            arguments.extend(["--fault", fault]);
        }
        for tuned in
            ["quorum.fetch.timeout.ms=400", "quorum.election.timeout.ms=200", "quorum.election.backoff.max.ms=100"]
        {
            arguments.extend(["--override", tuned]);
        }
        let (out, error, code) = run(&arguments);
        told += &format!("{out}\n{error}\n");
        // Other programs use these ports, so the next ones are tried.
        if error.contains("cannot listen") {
            assert_eq!(code, Some(2), "{told}");
            continue;
        }
        let result: serde_json::Value = serde_json::from_str(&out).expect("one JSON object");
        assert_eq!((&result["verdict"], code), (&"passed".into(), Some(0)), "{told}");
        assert_eq!((&result["rounds"], &result["passed"], &result["failed"]), (&4.into(), &4.into(), &0.into()));
        assert!(result["records_acked"].as_u64().is_some_and(|acked| acked > 0), "{told}");
        assert!(
            directory.join("torture.json").exists() && !directory.join("node-1").exists(),
            "data of clean runs goes"
        );
        return;
    }
    panic!("no quorum came up:\n{told}");
}

/// It would remove the records that the first one is about to compare.
#[test]
fn a_second_torture_leaves_the_folder_of_the_first() {
    let directory = folder::of_this_run().join("torture-twice");
    std::fs::create_dir_all(&directory).expect("the build's folder for tests can be written");
    let first = std::fs::File::open(&directory).expect("it is there");
    first.lock().expect("no other test uses it");
    let (_, error, code) = run(&["torture", "--dir", directory.to_str().expect("text")]);
    assert!(error.ends_with("torture-twice: another `torture` uses this folder\n"), "{error}");
    assert_eq!(code, Some(2), "{error}");
}

#[test]
fn a_quorum_that_refuses_its_properties_violates_nothing() {
    let directory = folder::of_this_run().join("torture-refused");
    let _ = std::fs::remove_dir_all(&directory);
    let (port, place) = (free_ports(1)[0].to_string(), directory.to_str().expect("text"));
    let wrong = ["--override", "controller.quorum.fetch.timeout.ms=soon"];
    let (_, error, code) =
        run(&[&["torture", "--nodes", "1", "--base-port", &port, "--dir", place][..], &wrong].concat());
    assert!(error.contains("expected a number of 0 or more, found \"soon\""), "{error}");
    assert_eq!(code, Some(2), "{error}");
}

#[test]
fn bench_measures_a_quorum_beside_its_floor() {
    let mut told = String::new();
    for base in (32_100..32_700).step_by(97) {
        let base = base.to_string();
        let load = ["--nodes", "3", "--record-bytes", "100", "--in-flight", "1,64/2", "--time", "300ms", "--check"];
        let bounds = ["--threshold", "p50<1us", "--threshold", "records_per_second>1"];
        let (out, error, code) =
            run(&[&["bench", "--base-port", &base, "--output", "json"][..], &load, &bounds].concat());
        told += &format!("{out}\n{error}\n");
        if error.contains("cannot listen") || error.contains("cannot serve metrics") {
            continue;
        }
        let result: serde_json::Value = serde_json::from_str(&out).expect("one JSON object");
        for part in ["rows", "floor"] {
            let rows = result[part].as_array().expect("rows");
            assert_eq!(rows.len(), 2, "{told}");
            assert!(rows.iter().all(|row| row["records_per_second"].as_f64() > Some(0.0)), "{told}");
            assert!(rows.iter().all(|row| row["p50_us"].as_u64() <= row["p99_us"].as_u64()), "{told}");
        }
        let rows = result["rows"].as_array().expect("rows");
        assert!(rows.iter().all(|row| row["check"]["verdict"] == "linearizable"), "{told}");
        let is_whole = |row: &serde_json::Value| row["check"]["operations"].as_u64() > row["records"].as_u64();
        assert!(rows.iter().all(is_whole), "tail and reads besides: {told}");
        assert!(result["rows"][0]["syncs"].as_u64() > Some(0), "every commit is synced: {told}");
        let cpu = |key: &str| rows.iter().map(|row| row[key].as_f64().expect("seconds")).sum::<f64>();
        assert!(0.0 < cpu("client_cpu_seconds") && cpu("client_cpu_seconds") < cpu("cpu_seconds"), "{told}");
        assert!(result["limits"]["fdatasync_p50_us"].as_u64() > Some(0), "{told}");
        // No quorum commits within a microsecond: that bound is missed, the other is kept.
        assert!(error.contains("✗ p50<1us") && error.contains("✓ records_per_second>1"), "{told}");
        assert_eq!(code, Some(7), "{told}");
        let disk = result["disk"].as_array().expect("the rates of the disk");
        assert!(disk.iter().all(|rate| rate["writers"] == 3 && rate["mb_per_second"].as_f64() > Some(0.0)), "{told}");
        assert!(disk.iter().any(|rate| rate["writes"] == result["floor"][0]["writes"]), "{told}");
        // The first floor is as in a result of an earlier release.
        let (mut earlier, file) = (result.clone(), concat!(env!("CARGO_TARGET_TMPDIR"), "/earlier-bench.json"));
        earlier["floor"][0].as_object_mut().expect("a row").remove("writes");
        earlier["floor"][1]["writes"] = "zeroed".into();
        std::fs::write(file, earlier.to_string()).expect("a file of this test");
        let (out, error, _) =
            run(&[&["bench", "--base-port", &base, "--output", "json", "--compare", file][..], &load].concat());
        let again: serde_json::Value = serde_json::from_str(&out).expect(&error);
        assert!(again["floor"][0]["writes"] == "plain" && again["floor"][1]["writes"] == "zeroed", "{out}");
        return;
    }
    panic!("no quorum came up:\n{told}");
}
