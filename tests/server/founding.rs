//! The beginning of a dynamic quorum: the flags of `storage format`, and the keys with which nodes start.

use std::fs;

use crate::quorum::Quorum;
use crate::snapshots::await_line;
use crate::voters::{STANDALONE, assert_refused, await_voters, directory_id, done, dynamic, lose_disk};
use crate::{client, numbers, produce, read_all, with_arguments};

/// The command that formats one of three initial voters.
fn initial(quorum: &Quorum) -> String {
    let voters: Vec<String> = (1..=3).map(|id| format!("{id}@localhost:{}:{}", quorum.port(id), IDS[id - 1])).collect();
    format!("storage format -t c -c FILE -I {}", voters.join(","))
}

#[test]
fn only_a_key_that_has_never_voted_gets_a_quorum_state() {
    let quorum = dynamic("format-flags", 4, "");
    let listed = initial(&quorum);
    for (id, line, kind, has_voters, has_state) in [
        (1, STANDALONE, "dynamic metadata voter", true, true),
        (1, &listed, "dynamic metadata voter", true, false),
        (1, &format!("{listed} --new-voter"), "dynamic metadata voter", true, true),
        (1, "storage format -t c -c FILE -N -f kraft.version=1", "metadata", false, true),
        (4, &listed, "dynamic metadata", true, true),
    ] {
        // As after an interrupted formatting.
        let _ = fs::remove_file(quorum.log_directory(id).join("meta.properties"));
        let out = done(&quorum, id, line);
        assert!(out.contains(&format!("\nFormatting {kind} directory ")), "{line}: {out}");
        let has = |name: &str| quorum.log_directory(id).join("__cluster_metadata-0").join(name).exists();
        assert_eq!(
            [has("00000000000000000000-0000000000.checkpoint"), has("quorum-state")],
            [has_voters, has_state],
            "{line}"
        );
    }
    done(&quorum, 2, &listed);
    assert_eq!(directory_id(&quorum, 2), IDS[1]);
    assert!(done(&quorum, 2, &format!("{listed} --new-voter")).ends_with(" is declared new.\n"));
}

#[test]
fn flags_that_contradict_the_properties_are_refused() {
    let quorum = dynamic("format-refusals", 2, "");
    let [one, two, _] = IDS;
    for (flags, why) in [
        ("-g", "you must specify one of the following: --standalone, "),
        ("-s -f kraft.version=0", "Cannot set kraft.version to 0"),
        ("-N --new-voter", "Node 1 is not among the voters"),
        ("-I 1@localhost:1", "expected id@host:port:directory, found \"1@localhost:1\""),
        ("-I 1@localhost:1:AAAAAAAAAAAAAAAAAAAAAA", "expected id@host:port:directory"),
        (&format!("-I 1@localhost:1:{one},1@localhost:2:{two}"), "Node id 1 was specified more than once."),
        (&format!("-I 1@[::1]:1:{one},2@[::1]:1:{two}"), "voters 1 and 2 have the same address"),
    ] {
        assert_refused(&quorum, 1, &format!("storage format -t c -c FILE {flags}"), why);
        assert!(!quorum.log_directory(1).exists(), "{flags}");
    }
    let broker = dynamic("format-broker", 2, "process.roles=broker\ncontroller.listener.names=C\n");
    assert_refused(&broker, 1, STANDALONE, "process.roles makes it only a broker");
    done(&broker, 1, "storage format -t c -c FILE");
}

/// Node 1 names only itself as bootstrap server, as Kafka's sample files do.
#[test]
fn initial_voters_wait_for_each_other_and_replace_a_key_that_was_used_before() {
    let mut quorum = dynamic("initial", 3, "");
    let format = initial(&quorum);
    (1..=3).for_each(|id| drop(done(&quorum, id, &format)));
    let alone = format!("controller.quorum.bootstrap.servers=localhost:{}", quorum.port(1));
    quorum.launch_as(1, &with_arguments(&["--override", &alone]));
    await_line(&quorum, 1, &format!("Cannot connect to localhost:{}", quorum.port(3)));
    assert!(!quorum.said(1, "stderr").contains("Leader"), "{}", quorum.said(1, "stderr"));
    (2..=3).for_each(|id| quorum.launch(id));
    produce(&mut client(&quorum, 3), &numbers(0..3));
    await_voters(&quorum, &[1, 2, 3]);
    // A script that formats each empty disk gives the new one the id of the old one.
    lose_disk(&mut quorum, 3);
    done(&quorum, 3, &format);
    quorum.launch_as(3, &with_arguments(&["--replica-directory-id", IDS[2]]));
    assert_eq!(quorum.await_end(3).code(), Some(1));
    await_line(&quorum, 3, "needs another directory.id than that of --replica-directory-id");
    quorum.launch(3);
    await_line(&quorum, 3, &format!("It was node 3 with directory id {}, and is", IDS[2]));
    quorum.wait_for("a new id on disk", || (directory_id(&quorum, 3) != IDS[2]).then_some(()));
    await_voters(&quorum, &[1, 2, 3]);
    assert_eq!(read_all(&mut client(&quorum, 3)), numbers(0..3));
}

const IDS: [&str; 3] = ["JEXY6aqzQY-32P5TStzaFg", "MvDxzVmcRsaTz33bUuRU6A", "07R5amHmR32VDA6jHkGbTA"];
