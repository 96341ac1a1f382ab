//! Dynamic quorums: voters are added, replaced and removed while clients write, and no acknowledged record is lost.

use std::fs;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use kraftbed::internal::log::escape;
use kraftbed::internal::server::ask_quorum;

use crate::commands::run;
use crate::quorum::{Quorum, Start, free_ports};
use crate::repository;
use crate::snapshots::await_line;
use crate::{client, folder, get, metric, numbers, produce, read_all, with_arguments};

/// Stopped nodes with bootstrap servers, short timeouts, and these further properties.
pub fn dynamic(name: &str, count: usize, more: &str) -> Quorum {
    let quorum = Quorum::prepare(name, count, Start::default());
    for id in 1..=count {
        let (port, servers) = (quorum.port(id), quorum.bootstrap());
        let directory = escape(&quorum.log_directory(id).display().to_string());
        let text = format!(
            "node.id={id}\nlisteners=PLAINTEXT://localhost:{port}\ncontroller.quorum.bootstrap.servers={servers}\n\
             cluster.id=c\nlog.dirs={directory}\n{QUICK}{more}"
        );
        fs::write(quorum.properties(id), text).expect("target/tmp can be written");
    }
    quorum
}

/// Runs a command line in which `FILE` stands for the properties of a node, and `ALL` for all addresses. Returns the output of a
/// success, or both streams of a failure.
pub fn call(quorum: &Quorum, id: usize, line: &str) -> Result<String, String> {
    let (file, all) = (quorum.properties(id).display().to_string(), quorum.bootstrap());
    let words = line.split(' ').map(|word| match word {
        "FILE" => &file,
        "ALL" => &all,
        word => word,
    });
    match run(&words.collect::<Vec<_>>()) {
        (out, _, Some(0)) => Ok(out),
        (out, error, _) => Err(out + &error),
    }
}

/// As [`call`], for a command that must succeed.
#[track_caller]
pub fn done(quorum: &Quorum, id: usize, line: &str) -> String {
    call(quorum, id, line).unwrap_or_else(|error| panic!("{line}: {error}\n{}", quorum.said(id, "stderr")))
}

#[track_caller]
pub fn assert_refused(quorum: &Quorum, id: usize, line: &str, why: &str) {
    let ended = call(quorum, id, line);
    assert!(ended.as_ref().is_err_and(|error| error.contains(why)), "{line}: expected {why:?}, found {ended:?}");
}

/// The directory id of a node.
pub fn directory_id(quorum: &Quorum, id: usize) -> String {
    let meta = fs::read_to_string(quorum.log_directory(id).join("meta.properties")).unwrap_or_default();
    meta.lines().find_map(|line| line.strip_prefix("directory.id=")).unwrap_or_default().to_owned()
}

/// Waits until the voters are these nodes, with the directories that they have.
pub fn await_voters(quorum: &Quorum, ids: &[usize]) {
    quorum.wait_for(&format!("the voters {ids:?}"), || {
        let at = |id: &usize| kraftbed::ids::Endpoint::new("localhost", quorum.port(*id));
        let voters = ids.iter().find_map(|id| ask_quorum(&at(id)).ok())?.voters.into_iter();
        let mut found: Vec<_> = voters.map(|at| (at.id as usize, kraftbed::ids::uuid_to_text(at.directory))).collect();
        found.sort();
        found.into_iter().eq(ids.iter().map(|&id| (id, directory_id(quorum, id)))).then_some(())
    });
}

/// Kills a node, and removes its data.
pub fn lose_disk(quorum: &mut Quorum, id: usize) {
    quorum.kill(id);
    fs::remove_dir_all(quorum.log_directory(id)).expect("the data of this test");
}

fn start(quorum: &mut Quorum, id: usize) {
    quorum.launch(id);
    quorum.await_listening(id);
}

#[test]
fn a_quorum_grows_to_five_replaces_a_disk_and_shrinks_to_three_under_load() {
    let mut quorum = dynamic("grows", 5, "");
    done(&quorum, 1, STANDALONE);
    start(&mut quorum, 1);
    let (mut speaker, is_over) = (client(&quorum, 5), AtomicBool::new(false));
    let count = std::thread::scope(|scope| {
        let load = scope.spawn(|| {
            let going = (0..10_000).take_while(|_| !is_over.load(Ordering::Relaxed));
            let paced = going.inspect(|_| std::thread::sleep(Duration::from_millis(2)));
            paced.map(|batch| produce(&mut speaker, &numbers(batch * 10..batch * 10 + 10))).count() as u32 * 10
        });
        for id in 2..=5 {
            start(&mut quorum, id);
            done(&quorum, id, ADD);
        }
        await_voters(&quorum, &[1, 2, 3, 4, 5]);
        let lost = directory_id(&quorum, 4);
        lose_disk(&mut quorum, 4);
        start(&mut quorum, 4);
        assert_refused(&quorum, 4, ADD, "first run `remove-controller --controller-id 4`");
        done(&quorum, 4, &format!("{REMOVE} 4 -d {lost}"));
        done(&quorum, 4, ADD);
        for id in [1, 2] {
            done(&quorum, id, &format!("{REMOVE} {id}"));
            quorum.kill(id);
        }
        await_voters(&quorum, &[3, 4, 5]);
        quorum.kill(3);
        is_over.store(true, Ordering::Relaxed);
        load.join().expect("every record is acknowledged")
    });
    // This record needs the new disk.
    produce(&mut speaker, &numbers(count..count + 1));
    assert_eq!(read_all(&mut client(&quorum, 5)), numbers(0..count + 1));
}

/// With the shipped files, on free ports. A node that is started again has lost its disk.
#[test]
fn the_voters_change_as_the_page_shows() {
    let mut quorum = Quorum::prepare("voters-page", 3, Start::default());
    for id in 1..=3 {
        let shipped = format!("{}/scenarios/quorum/controller-{id}.properties", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(shipped).expect("it is shipped");
        let text =
            (1..=3).fold(text, |text, id| text.replace(&format!(":{}", 9091 + id), &format!(":{}", quorum.port(id))));
        let directory = escape(&quorum.log_directory(id).display().to_string());
        let text = text.replace(&format!("/tmp/controller-logs-{id}"), &directory);
        fs::write(quorum.properties(id), text + QUICK).expect("target/tmp can be written");
    }
    let mut running = Vec::new();
    for line in page("### Begin with one voter", "### Make a static quorum dynamic") {
        let id = (1..=3).find(|id| line.contains(&format!("controller-{id}.properties"))).unwrap_or(1);
        let line = line.replace(&format!("scenarios/quorum/controller-{id}.properties"), "FILE");
        if line != "serve FILE" {
            done(&quorum, id, &line.replace(":9092", &format!(":{}", quorum.port(1))));
            continue;
        }
        if running.contains(&id) {
            lose_disk(&mut quorum, id);
        }
        running.push(id);
        start(&mut quorum, id);
        produce(&mut client(&quorum, 1), &numbers(running.len() as u32..running.len() as u32 + 1));
    }
    quorum.kill(1);
    await_voters(&quorum, &[2, 3]);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(1..5));
}

/// The commands on the server's page between two headings.
fn page(from: &str, to: &str) -> impl Iterator<Item = &'static str> {
    let lines = repository::read("src/server/README.md").leak().lines().skip_while(move |line| *line != from);
    lines.take_while(move |line| *line != to).filter_map(|line| line.strip_prefix("$ kraftbed "))
}

#[test]
fn a_static_quorum_becomes_dynamic_as_the_page_shows() {
    let mut quorum = dynamic("upgrade", 3, "");
    let listed: Vec<String> = (1..=3).map(|id| format!("{id}@localhost:{}", quorum.port(id))).collect();
    let with_list = with_arguments(&["--override", &format!("controller.quorum.voters={}", listed.join(","))]);
    (1..=3).for_each(|id| quorum.launch_as(id, &with_list));
    produce(&mut client(&quorum, 3), &numbers(0..3));
    assert_refused(&quorum, 1, &format!("{REMOVE} 3"), "The quorum is static: first run `features upgrade");
    let mut shown = page("### Make a static quorum dynamic", "## Break it");
    let [upgrade, describe] = [(); 2].map(|()| shown.next().expect("a command").replace("localhost:9092", "ALL"));
    assert_eq!(done(&quorum, 1, &format!("{upgrade} --dry-run")), "kraft.version can be upgraded to 1.\n");
    assert!(done(&quorum, 1, &describe).contains("FinalizedVersionLevel: 0 "));
    assert_eq!(done(&quorum, 1, &upgrade), "kraft.version was upgraded to 1.\n");
    assert!(done(&quorum, 1, &describe).contains("FinalizedVersionLevel: 1 "));
    assert_refused(&quorum, 1, &upgrade.replace("=1", "=0"), "Could not upgrade kraft.version to 0. ");
    (1..=3).for_each(|id| await_line(&quorum, id, "replace that property by controller.quorum.bootstrap.servers"));
    for id in 1..=3 {
        assert!(quorum.terminate(id).success());
        start(&mut quorum, id);
    }
    done(&quorum, 3, &format!("{REMOVE} 3"));
    await_voters(&quorum, &[1, 2]);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3));
}

/// The other nodes have names that no properties mention.
#[test]
fn nodes_join_by_themselves_and_a_broker_never_does() {
    let mut quorum = dynamic("auto-join", 4, "controller.quorum.auto.join.enable=true\n");
    done(&quorum, 1, STANDALONE);
    let (first, metrics) =
        (format!("controller.quorum.bootstrap.servers=localhost:{}", quorum.port(1)), free_ports(1)[0]);
    quorum.launch_as(1, &with_arguments(&["--override", &first, "--metrics", &format!("localhost:{metrics}")]));
    // These texts mean 127.0.0.1, but a node must look them up like names.
    let starts = [(2, "127.1"), (3, "127.0.1")].map(|(id, name)| {
        with_arguments(&["--override", &format!("advertised.listeners=PLAINTEXT://{name}:{}", quorum.port(id))])
    });
    (2..=3).for_each(|id| quorum.launch_as(id, &starts[id - 2]));
    quorum.launch_as(
        4,
        &with_arguments(&["--override", "process.roles=broker", "--override", "controller.listener.names=C"]),
    );
    await_voters(&quorum, &[1, 2, 3]);
    produce(&mut client(&quorum, 3), &numbers(0..3));
    lose_disk(&mut quorum, 3);
    quorum.launch_as(3, &starts[1]);
    await_voters(&quorum, &[1, 2, 3]);
    assert_eq!([metric(metrics, "kraftbed_voters"), metric(metrics, "kraftbed_kraft_version")], [Some(3), Some(1)]);
    quorum.kill(1);
    assert_eq!(read_all(&mut client(&quorum, 4)), numbers(0..3));
    await_voters(&quorum, &[1, 2, 3]);
}

#[test]
fn the_commands_say_what_they_do_and_why_they_cannot() {
    let mut quorum = dynamic("changes", 2, "request.timeout.ms=1500\ndefault.api.timeout.ms=1500\n");
    assert_refused(&quorum, 2, ADD, "start the node first");
    done(&quorum, 1, STANDALONE);
    done(&quorum, 2, "storage format -t c -c FILE -N");
    let [one, two] = [1, 2].map(|id| directory_id(&quorum, id));
    let added =
        format!(" controller 2 with directory id {two} and endpoints: PLAINTEXT://localhost:{}\n", quorum.port(2));
    assert_eq!(done(&quorum, 2, &format!("{ADD} --dry-run")), format!("DRY RUN of adding{added}"));
    start(&mut quorum, 1);
    assert_refused(&quorum, 2, ADD, "2 of the 2 voters after it must run, found 1. Down, or not ready to vote: node 2");
    assert_refused(&quorum, 2, &format!("{ADD} --force"), "The time is over, but the change may still take effect");
    assert_refused(&quorum, 1, &format!("{REMOVE} 2"), "node 2 is no voter");
    assert_refused(&quorum, 1, &format!("{REMOVE} 1 -d {two}"), "error 127, VoterNotFound");
    assert_refused(&quorum, 1, &format!("{REMOVE} 1"), "the only voter cannot be removed");
    assert_refused(&quorum, 1, ADD, "error 126, DuplicateVoter");
    let removing = format!("DRY RUN of removing  KRaft controller 1 with directory id {one}\n");
    assert_eq!(done(&quorum, 1, &format!("{REMOVE} 1 --dry-run --force")), removing);
    let voter = format!(
        "{{\"id\": 1, \"directoryId\": \"{one}\", \"endpoints\": [\"PLAINTEXT://localhost:{}\"]}}",
        quorum.port(1)
    );
    assert!(done(&quorum, 1, DESCRIBE).contains(&voter));
}

#[test]
fn a_removal_that_leaves_no_running_majority_is_refused() {
    let mut quorum = dynamic("no-majority", 3, "");
    done(&quorum, 1, STANDALONE);
    (1..=3).for_each(|id| start(&mut quorum, id));
    (2..=3).for_each(|id| drop(done(&quorum, id, ADD)));
    done(&quorum, 1, &format!("{REMOVE} 2 --dry-run"));
    // The leader has just had a fetch of this node.
    quorum.kill(3);
    for rest in ["2", "1 --dry-run"] {
        assert_refused(
            &quorum,
            1,
            &format!("{REMOVE} {rest}"),
            "Down, or not ready to vote: node 3. Nothing was changed",
        );
    }
    await_voters(&quorum, &[1, 2, 3]);
    done(&quorum, 1, &format!("{REMOVE} 3"));
    done(&quorum, 1, &format!("{REMOVE} 2"));
    await_voters(&quorum, &[1]);
}

#[test]
fn a_lost_majority_takes_its_keys_back() {
    let mut quorum = dynamic("lost-majority", 2, "");
    done(&quorum, 1, STANDALONE);
    (1..=2).for_each(|id| start(&mut quorum, id));
    done(&quorum, 2, ADD);
    produce(&mut client(&quorum, 2), &numbers(0..5));
    let (lost, metrics) = (directory_id(&quorum, 2), free_ports(1)[0]);
    // A leader that still ran would give the new disk its log.
    quorum.kill(1);
    lose_disk(&mut quorum, 2);
    start(&mut quorum, 1);
    quorum.launch_as(2, &with_arguments(&["--metrics", &format!("localhost:{metrics}")]));
    assert_eq!(quorum.wait_for("an answer", || get(metrics, "/healthz")).0, 503);
    quorum.kill(2);
    let (_, info, _) = run(&["storage", "info", "-c", quorum.properties(1).to_str().expect("text")]);
    assert!(info.contains(&format!(",2@localhost:{}:{lost}", quorum.port(2))), "{info}");
    assert_refused(&quorum, 2, "storage allow-vote -c FILE --accept-data-loss", "with --replica-directory-id");
    let allow = format!("storage allow-vote -c FILE --replica-directory-id {lost}");
    assert_refused(&quorum, 2, &allow, &format!("--replica-directory-id={lost} --accept-data-loss"));
    assert_ne!(directory_id(&quorum, 2), lost);
    done(&quorum, 2, &format!("{allow} --accept-data-loss"));
    quorum.launch(2);
    assert_eq!(read_all(&mut client(&quorum, 2)), numbers(0..5));
    await_voters(&quorum, &[1, 2]);
}

#[test]
fn torture_changes_the_voters_of_a_cleaned_log_and_loses_nothing() {
    let options = "--clean --rounds 2 --fault replace_disk --fault shrink_and_grow --fault kill_during_change";
    assert_torture_passes("torture-voters", 29_000, options);
}

/// Runs `torture` with short timeouts, on free ports from `first_port` on.
pub fn assert_torture_passes(name: &str, first_port: u16, options: &str) {
    let directory = folder::of_this_run().join(name);
    for base in (first_port..first_port + 1000).step_by(97) {
        let _ = fs::remove_dir_all(&directory);
        let tuned: String = QUICK.lines().map(|pair| format!(" --override {pair}")).collect();
        let line = format!("torture {options}{tuned} --base-port {base} --dir");
        let (out, error, code) = run(&line.split(' ').chain(directory.to_str()).collect::<Vec<_>>());
        // Other programs use these ports, so the next ones are tried.
        if !error.contains("cannot listen") {
            return assert_eq!(code, Some(0), "{out}{error}");
        }
    }
    panic!("no quorum came up");
}

pub const ACCEPT_LOSS: &str = "storage allow-vote -c FILE --accept-data-loss";
pub const STANDALONE: &str = "storage format -t c -c FILE --standalone";
const ADD: &str = "quorum --bootstrap-server ALL --command-config FILE add-controller";
const REMOVE: &str = "quorum --bootstrap-controller ALL remove-controller -i";
const DESCRIBE: &str = "quorum --bootstrap-server ALL describe --status";

pub const QUICK: &str =
    "quorum.fetch.timeout.ms=600\nquorum.election.timeout.ms=300\nquorum.election.backoff.max.ms=100\n";
