//! Voter changes between kraftbed and Kafka: its tools change our voters, and our tool changes its voters.

use std::fs::{self, File};

use kraftbed::internal::log::escape;
use libtest_mimic::Failed;

use crate::client::run;
use crate::java::{Kafka, METADATA_QUORUM, Test, expect};
use crate::quorum::{Quorum, Start};
use crate::snapshots::{CLUSTER, Process, kraftbed};

pub const TESTS: [Test; 2] = [
    ("tools_change_our_voters", tools_change_our_voters),
    ("voters_are_changed_by_our_tool", our_tool_changes_kafkas_voters),
];

/// Node 1 begins as a static quorum, because its list of voters has only itself.
fn tools_change_our_voters(kafka: &Kafka) -> Result<(), Failed> {
    let (mut quorum, [_, second]) = controllers(&format!("{}-our-voters", kafka.name))?;
    let listed = fs::read_to_string(quorum.properties(1))?.replace("bootstrap.servers=", "voters=1@");
    fs::write(quorum.properties(1), listed)?;
    (1..=2).for_each(|id| quorum.launch(id));
    quorum.wait_for("a follower", || quorum.said(2, "stderr").contains("to Follower").then_some(()));
    // The follower forwards the requests that the tools send to any broker.
    let (at, all) = (format!("localhost:{}", quorum.port(1)), quorum.bootstrap());
    let upgrade = ["--bootstrap-controller", &at, "upgrade", "--feature", "kraft.version=1"];
    expect(&*kafka.run("org.apache.kafka.tools.FeatureCommand", &upgrade)?, "kraft.version was upgraded to 1.\n")?;
    let add = ["--bootstrap-controller", &at, "--command-config", &second, "add-controller"];
    let ours = run(kraftbed(&[&["quorum"][..], &add, &["--dry-run"]].concat()), "")?;
    expect(kafka.run(METADATA_QUORUM, &add)?, ours.replace("DRY RUN of adding", "Added"))?;
    let directory = directory_id(&quorum, 1)?;
    let remove = ["--bootstrap-server", &all, "remove-controller", "-i", "1", "-d", &directory];
    let ours = run(kraftbed(&[&["quorum"][..], &remove, &["--dry-run"]].concat()), "")?;
    expect(kafka.run(METADATA_QUORUM, &remove)?, ours.replace("DRY RUN of removing", "Removed"))?;
    expect(voters(&all)?, vec![2])
}

/// Our `storage format` writes no metadata records, so Kafka's formats the directories.
fn our_tool_changes_kafkas_voters(kafka: &Kafka) -> Result<(), Failed> {
    let (quorum, files) = controllers(&format!("{}-their-voters", kafka.name))?;
    let mut processes = Vec::new();
    for (id, (file, flag)) in (1..).zip(files.iter().zip(["--standalone", "--no-initial-controllers"])) {
        kafka.run("kafka.tools.StorageTool", &["format", flag, "-t", CLUSTER, "-c", file])?;
        let log = File::create(quorum.properties(id).with_file_name(format!("{id}.stderr")))?;
        processes.push(Process(kafka.class("kafka.Kafka", &[file]).stdout(log.try_clone()?).stderr(log).spawn()?));
    }
    quorum.await_listening(1);
    let all = quorum.bootstrap();
    let ours = |words: &[&str]| run(kraftbed(&[&["quorum", "--bootstrap-controller", &all][..], words].concat()), "");
    quorum.wait_for("a controller that answers", || ours(&["describe", "--status"]).ok());
    ours(&["--command-config", &files[1], "add-controller"])?;
    expect(voters(&all)?, vec![1, 2])?;
    ours(&["remove-controller", "-i", "2"])?;
    expect(voters(&all)?, vec![1])
}

/// Two stopped controllers whose bootstrap server is the first one, and their files.
fn controllers(name: &str) -> Result<(Quorum, [String; 2]), Failed> {
    let quorum = Quorum::prepare(name, 2, Start::default());
    for id in 1..=2 {
        let (first, own) = (quorum.port(1), quorum.port(id));
        let directory = escape(&quorum.log_directory(id).display().to_string());
        let text = format!(
            "process.roles=controller\nnode.id={id}\ncontroller.quorum.bootstrap.servers=localhost:{first}\n\
             listeners=CONTROLLER://localhost:{own}\ncontroller.listener.names=CONTROLLER\nlog.dirs={directory}\n"
        );
        fs::write(quorum.properties(id), text)?;
    }
    let files = [1, 2].map(|id| quorum.properties(id).display().to_string());
    Ok((quorum, files))
}

fn directory_id(quorum: &Quorum, id: usize) -> Result<String, Failed> {
    let meta = fs::read_to_string(quorum.log_directory(id).join("meta.properties"))?;
    Ok(meta.lines().find_map(|line| line.strip_prefix("directory.id=")).ok_or("no directory.id")?.to_owned())
}

/// The ids of the voters, sorted.
fn voters(servers: &str) -> Result<Vec<u32>, Failed> {
    let table = run(kraftbed(&["quorum", "--bootstrap-controller", servers, "describe", "--replication"]), "")?;
    let rows = table.lines().filter(|row| !row.contains("Observer"));
    let mut ids: Vec<u32> = rows.filter_map(|row| row.split_whitespace().next()?.parse().ok()).collect();
    ids.sort();
    Ok(ids)
}
