//! `check` on histories of a real PostgreSQL. Each level of isolation must keep its promise, and a weak level must show
//! an anomaly that the next level forbids.
//!
//! The server is the test's own, on a loopback port. The clients speak the simple query protocol.

use std::fs::{self, File};
use std::io::{self, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::os::unix::fs::chown;
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{Child, Command};
use std::sync::Mutex;
use std::thread;
use std::time::{Duration, Instant};

use kraftbed::prng::Prng;
use libtest_mimic::Failed;
use rustix::process::{Pid, Signal, geteuid, kill_process};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::folder;
use crate::tested;

/// PostgreSQL's name of each level, the promise that it keeps, and the weakest promise that it breaks.
const LEVELS: [(&str, &str, Option<&str>); 4] = [
    ("read uncommitted", "read-committed", Some("snapshot-isolation")),
    ("read committed", "read-committed", Some("snapshot-isolation")),
    ("repeatable read", "snapshot-isolation", Some("serializable")),
    ("serializable", "serializable", None),
];

/// Records both workloads at each level. The histories stay in the folder of the run.
pub fn keeps_each_level_and_no_stronger_one() -> Result<(), Failed> {
    let server = Server::start()?;
    for (level, kept, broken) in LEVELS {
        for write in ["append", "w"] {
            let file = folder::of_this_run().join(format!("postgres-{}-{write}.json", level.replace(' ', "-")));
            fs::write(&file, record(server.port, level, write)?)?;
            let mut check = tested::command();
            let output = check.args(["check", "--output-format", "json", "--promise", kept]).arg(&file).output()?;
            let answer: Value = serde_json::from_slice(&output.stdout)?;
            let verdict = &answer["histories"][0];
            if !output.status.success() || broken.is_some_and(|broken| verdict["ruled_out"][0] != broken) {
                return Err(format!("{}: expected {kept} and not {broken:?}; found {verdict}", file.display()).into());
            }
        }
    }
    Ok(())
}

/// Why the test cannot run here, if PostgreSQL is missing.
pub fn refusal() -> Option<String> {
    programs().is_none().then(|| "PostgreSQL is not installed\nto install it: apt-get install postgresql".to_owned())
}

/// The folder that `KRAFTBED_POSTGRES` names, or else one on the PATH, or else one of Debian's.
fn programs() -> Option<PathBuf> {
    let named = std::env::var_os("KRAFTBED_POSTGRES").map(PathBuf::from);
    let mut folders = Vec::from_iter(named.into_iter().flat_map(|named| [named.join("bin"), named]));
    folders.extend(std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()));
    let releases = fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    folders.extend(releases.map(|release| release.path().join("bin")));
    folders.into_iter().find(|folder| ["postgres", "initdb"].iter().all(|program| folder.join(program).is_file()))
}

/// Runs random transactions of several clients, and returns Jepsen's events in JSON. `write` is `append` or `w`.
fn record(port: u16, level: &str, write: &str) -> io::Result<String> {
    let table = format!(
        "drop table if exists cells; create table cells (key int primary key, value text); \
         insert into cells select generate_series(0, {TRANSACTIONS_PER_CLIENT} + {KEYS_AT_ONCE})"
    );
    Connection::open(port)?.query(&table)?.map_err(io::Error::other)?;
    let events = Mutex::new(Vec::new());
    let run_client = |process: u64| -> io::Result<()> {
        let (mut connection, mut prng) = (Connection::open(port)?, Prng::new(1, process));
        let note = |kind: &str, steps: &[Value]| {
            let event = json!({"process": process, "type": kind, "f": "txn", "value": steps});
            events.lock().expect("no client panics").push(event.to_string());
        };
        for number in 0..TRANSACTIONS_PER_CLIENT {
            // The keys in use move on with the progress of all clients, so that lists stay short.
            let first_key = events.lock().expect("no client panics").len() as u64 / (20 * CLIENTS);
            let asked = Vec::from_iter((0..prng.range(1..5)).map(|place| {
                let (key, value) = (first_key + prng.below(KEYS_AT_ONCE), (number * CLIENTS + process) * 4 + place);
                if prng.chance(3, 5) { json!(["r", key, null]) } else { json!([write, key, value]) }
            }));
            note("invoke", &asked);
            match connection.transact(level, &asked)? {
                Some(done) => note("ok", &done),
                None => note("fail", &asked),
            }
        }
        Ok(())
    };
    thread::scope(|scope| {
        let clients = Vec::from_iter((0..CLIENTS).map(|process| scope.spawn(move || run_client(process))));
        clients.into_iter().try_for_each(|client| client.join().expect("no client panics"))
    })?;
    Ok(format!("[{}]\n", events.into_inner().expect("no client panics").join(",\n")))
}

/// Stops when it is dropped.
struct Server {
    process: Child,
    port: u16,
    folder: TempDir,
}

impl Server {
    fn start() -> Result<Server, Failed> {
        let programs = programs().ok_or("PostgreSQL is not installed")?;
        // PostgreSQL refuses to run as root, and another user may be unable to enter the folder of the run.
        let folder = TempDir::with_prefix_in("kraftbed-postgres-", "/tmp")?;
        let user = geteuid().is_root().then_some(NOBODY);
        chown(folder.path(), user, user)?;
        let command = |name: &str| {
            let mut command = Command::new(programs.join(name));
            command.current_dir(folder.path()).args(["-D", "data"]);
            if let Some(user) = user {
                command.uid(user).gid(user);
            }
            command
        };
        let made =
            command("initdb").args(["--no-sync", "--auth=trust", "--username=postgres", "--locale=C"]).output()?;
        if !made.status.success() {
            return Err(String::from_utf8_lossy(&made.stderr).into());
        }
        let port = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?.port();
        let log = File::create(folder.path().join(LOG))?;
        let process = command("postgres").args(SETTINGS).arg(format!("--port={port}")).stderr(log).spawn()?;
        Server { process, port, folder }.when_ready()
    }

    /// Waits for the server's own word, so that no client reaches another program that took the port.
    fn when_ready(mut self) -> Result<Server, Failed> {
        let deadline = Instant::now() + PATIENCE;
        loop {
            let log = fs::read_to_string(self.folder.path().join(LOG))?;
            if log.contains("ready to accept connections") {
                return Ok(self);
            }
            if self.process.try_wait()?.is_some() || Instant::now() > deadline {
                return Err(format!("PostgreSQL did not start: {log}").into());
            }
            thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if let Ok(None) = self.process.try_wait() {
            // This signal asks for a fast shutdown, which ends the server's other processes too.
            let _ = kill_process(Pid::from_child(&self.process), Signal::INT);
            let _ = self.process.wait();
        }
    }
}

struct Connection(BufReader<TcpStream>);

/// The first column of the last row, unless that is null. For an error, its fields.
type Response = Result<Option<String>, String>;

impl Connection {
    fn open(port: u16) -> io::Result<Connection> {
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(PATIENCE))?;
        let mut connection = Connection(BufReader::new(stream));
        // The startup message has no type, and begins with the protocol's version 3.0.
        connection.exchange(b"", b"\0\x03\0\0user\0postgres\0\0")?.map_err(io::Error::other)?;
        Ok(connection)
    }

    /// The steps with their results, or `None` if the server aborted the transaction because of a conflict.
    fn transact(&mut self, level: &str, steps: &[Value]) -> io::Result<Option<Vec<Value>>> {
        let mut statements = vec![format!("begin isolation level {level}")];
        statements.extend(steps.iter().map(|step| match (step[0].as_str(), &step[1], &step[2]) {
            (Some("r"), key, _) => format!("select value from cells where key = {key}"),
            (Some("w"), key, value) => format!("update cells set value = '{value}' where key = {key}"),
            (_, key, value) => {
                format!(
                    "update cells set value = (coalesce(value, '[]')::jsonb || '[{value}]')::text where key = {key}"
                )
            }
        }));
        statements.push("commit".to_owned());
        let mut results = Vec::new();
        for statement in statements {
            match self.query(&statement)? {
                Ok(result) => results.push(result),
                // Class 40 has the failures of serialization, and deadlocks.
                Err(fields) if fields.contains("\0C40") => return self.query("rollback").map(|_| None),
                Err(fields) => return Err(io::Error::other(format!("{statement}: {fields}"))),
            }
        }
        let mut done = steps.to_vec();
        for (step, result) in done.iter_mut().zip(&results[1..]) {
            if let Some(text) = result {
                step[2] = serde_json::from_str(text)?;
            }
        }
        Ok(Some(done))
    }

    fn query(&mut self, statement: &str) -> io::Result<Response> {
        self.exchange(b"Q", format!("{statement}\0").as_bytes())
    }

    /// Sends a message, and reads until the server is ready for the next.
    fn exchange(&mut self, kind: &[u8], body: &[u8]) -> io::Result<Response> {
        let length = (body.len() as u32 + 4).to_be_bytes();
        self.0.get_mut().write_all(&[kind, &length, body].concat())?;
        let mut response = Ok(None);
        loop {
            let mut header = [0; 5];
            self.0.read_exact(&mut header)?;
            let [kind, length @ ..] = header;
            let mut body = vec![0; u32::from_be_bytes(length) as usize - 4];
            self.0.read_exact(&mut body)?;
            match kind {
                b'Z' => return Ok(response),
                b'E' => response = Err(String::from_utf8_lossy(&body).into_owned()),
                // A row has 2 bytes for the number of columns, and 4 for the length of the first. Null has no more.
                b'D' if body.len() > 6 => response = Ok(Some(String::from_utf8_lossy(&body[6..]).into_owned())),
                _ => {}
            }
        }
    }
}

const CLIENTS: u64 = 6;
const TRANSACTIONS_PER_CLIENT: u64 = 300;
const KEYS_AT_ONCE: u64 = 5;

const SETTINGS: [&str; 5] = [
    "--listen_addresses=127.0.0.1",
    "--unix_socket_directories=",
    "--fsync=off",
    "--deadlock_timeout=10ms",
    "--shared_buffers=16MB",
];
const LOG: &str = "server.log";
const PATIENCE: Duration = Duration::from_secs(60);
const NOBODY: u32 = 65534;
