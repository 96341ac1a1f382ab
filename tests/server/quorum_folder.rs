//! `quorum start` keeps its settings with its data, for its user alone, and replaces no file of another program.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};

use kraftbed::ids::Endpoint;
use kraftbed::internal::client::{Config, Delivery};
use kraftbed::internal::server::Client;
use kraftbed::prng::Prng;

use crate::directories::copy_released;
use crate::quorum::free_ports;
use crate::{folder, numbers, produce, read_all, shell, tested};

/// A running `quorum start`.
struct Started {
    process: Child,
    bootstrap: Vec<Endpoint>,
}

impl Started {
    fn client(&self) -> Client {
        let mut config = Config::new(self.bootstrap.clone(), "tests-server", "__cluster_metadata");
        config.delivery = Delivery::ExactlyOnce;
        Client::new(config, Prng::new(1, 0)).expect("a poll can be made")
    }
}

impl Drop for Started {
    fn drop(&mut self) {
        let _ = shell::kill().arg(self.process.id().to_string()).status();
        let _ = self.process.wait();
    }
}

fn empty_folder(name: &str) -> PathBuf {
    let path = folder::of_this_run().join(name);
    let _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).expect("target/tmp can be written");
    path
}

/// Runs the command in a working directory until a node leads. The error is its message.
fn start(working: &Path, options: &str) -> Result<Started, String> {
    let mut command = tested::command();
    command.args(["quorum", "start"]).args(options.split_whitespace()).current_dir(working);
    let mut process = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the binary can be run");
    let mut lines = BufReader::new(process.stdout.take().expect("piped")).lines().map(|line| line.expect("text"));
    let Some(list) = lines.find_map(|line| Some(line.strip_prefix("bootstrap.servers=")?.to_owned())) else {
        let output = process.wait_with_output().expect("the process is ours");
        assert_eq!(output.status.code(), Some(1));
        return Err(String::from_utf8(output.stderr).expect("text"));
    };
    let bootstrap = list.split(',').map(|at| Endpoint::parse(at).expect("an address")).collect();
    Ok(Started { process, bootstrap })
}

#[track_caller]
fn assert_refused(working: &Path, options: &str, why: &str) {
    let error = start(working, options).err().unwrap_or_else(|| panic!("{options}: the quorum has started"));
    assert!(error.contains(why), "{options}: expected {why:?}, found {error}");
}

fn rights(path: &Path) -> u32 {
    fs::metadata(path).expect("it exists").permissions().mode() & 0o777
}

#[test]
fn a_restart_keeps_the_options_and_the_edits() {
    let (working, port) = (empty_folder("quorum-restart"), free_ports(1)[0]);
    let first = start(&working, &format!("--nodes 1 --base-port {port} --override log.dirs=safe")).unwrap();
    produce(&mut first.client(), &numbers(0..3));
    assert_refused(&working, "", "runs already");
    drop(first);
    let folder = working.join("kraftbed-quorum");
    let file = folder.join("node-1.properties");
    assert_eq!([rights(&folder), rights(&file)], [0o700, 0o600]);
    let edited = fs::read_to_string(&file).unwrap() + "# Mine.\nmax.connections=50\n";
    fs::write(&file, &edited).unwrap();

    assert_refused(&folder, "--dir . --override log.dirs=other", "the data directory is ");
    assert_refused(&working, "--override cluster.id=other", "but --override asks for other");
    assert_refused(&working, "--override max.connections=many", "max.connections: expected a number");
    assert_refused(&working, "--nodes 3", "was started with --nodes 1");
    assert_refused(&working, "--dynamic", "this quorum is static");
    let second = start(&folder, "--dir .").unwrap();
    assert_eq!(second.bootstrap, [Endpoint::new("localhost", port)]);
    assert_eq!(read_all(&mut second.client()), numbers(0..3));
    assert_eq!(fs::read_to_string(&file).unwrap(), edited);
    drop(second);

    fs::rename(working.join("safe"), working.join("unmounted")).unwrap();
    assert_refused(&working, "", "has run before, but no node has its data");
    let third = start(&working, "--override log.dirs=unmounted").unwrap();
    assert_eq!(read_all(&mut third.client()), numbers(0..3));
    assert!(fs::read_to_string(&file).unwrap().contains("# Mine.\nmax.connections=50\n"));
}

#[test]
fn a_dynamic_quorum_keeps_its_size_and_its_voters() {
    let working = empty_folder("quorum-grows");
    // Another program may hold the port after a free one.
    let first =
        (0..20).find_map(|_| start(&working, &format!("--dynamic --nodes 2 --base-port {}", free_ports(3)[0])).ok());
    produce(&mut first.expect("two free ports").client(), &numbers(0..3));
    assert_refused(&working, "--nodes 1", "leaves out node 2, which is a voter");
    let second = start(&working, "").unwrap();
    assert_eq!((second.bootstrap.len(), read_all(&mut second.client())), (2, numbers(0..3)));
}

/// Earlier releases wrote the same properties, open to all users, and no `quorum.properties`.
#[test]
fn the_folder_of_an_earlier_release_goes_on_in_another_place_and_on_another_port() {
    let (working, ports) = (empty_folder("quorum-moved"), free_ports(2));
    let first = start(&working, &format!("--dir old --nodes 1 --base-port {}", ports[0])).unwrap();
    produce(&mut first.client(), &numbers(0..3));
    drop(first);
    fs::remove_file(working.join("old/quorum.properties")).unwrap();
    fs::set_permissions(working.join("old"), fs::Permissions::from_mode(0o755)).unwrap();
    fs::rename(working.join("old"), working.join("new")).unwrap();
    let second = start(&working, &format!("--dir new --base-port {}", ports[1])).unwrap();
    assert_eq!(second.bootstrap, [Endpoint::new("localhost", ports[1])]);
    assert_eq!(read_all(&mut second.client()), numbers(0..3));
    assert_eq!((rights(&working.join("new")), working.join("old").exists()), (0o700, false));
}

/// The folder had another path and other ports. Its nodes take a snapshot every 1,000 bytes.
#[test]
fn the_stored_folder_of_b0662cff_goes_on_with_its_records_and_its_options() {
    let working = empty_folder("quorum-released");
    copy_released("b0662cff/static", &working.join("kraftbed-quorum"));
    let started = start(&working, "--base-port 31750").unwrap();
    produce(&mut started.client(), &numbers(200..210));
    assert_eq!((started.bootstrap.len(), read_all(&mut started.client())), (3, numbers(0..210)));
    let properties = fs::read_to_string(working.join("kraftbed-quorum/node-3.properties")).unwrap();
    assert!(properties.contains("metadata.log.max.record.bytes.between.snapshots=1000"), "{properties}");
}

#[test]
fn files_of_the_user_stay_and_a_refused_start_leaves_nothing() {
    for name in ["node-1.properties", "node-3.properties", "node-2.log", "node-1/notes", "quorum.properties"] {
        let working = empty_folder("quorum-foreign");
        let file = working.join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, "mine").unwrap();
        assert_refused(&working, "--dir .", "has no record of writing it");
        assert_eq!((fs::read_to_string(&file).unwrap(), fs::read_dir(&working).unwrap().count()), ("mine".into(), 1));
    }
    let working = empty_folder("quorum-foreign");
    assert_refused(&working, "--override log.dirs=data", "nodes 1 and 2 would both have their data in ");
    assert_eq!(fs::read_dir(&working).unwrap().count(), 0);
}
