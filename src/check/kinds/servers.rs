//! The kinds of violation of the properties in `check/servers/`.

use std::time::Duration;

use crate::check::kinds::table::kinds;
use crate::check::kinds::topics;

kinds! { on node;
    // never_panics
    ClientPanicked "client_panicked" { client: usize, assertion: String, panic: String }
        ("client {client} of the workload panicked: {panic}")
        [rule: "No client of a server's workload panics or loops without end, whatever the server and the network do."]

    // assertions_hold
    AssertionBroken "assertion_broken"
        { assertion: String, details: String, origin: Option<String>, client: Option<usize>, operations: Vec<usize>,
          story: Option<Vec<usize>> }
        ("the assertion \"{assertion}\" is broken{}{}{details}",
         match (story, client) {
             (Some(_), _) => String::new(),
             (None, Some(client)) => format!(" at client {client}"),
             (None, None) => format!(" at node {node}"),
         },
         if details.is_empty() { "" } else { ": " })
        [rule: "Each assertion of the server and of its workload holds whenever it is checked."]

    // nodes_start_again
    StartFails "start_fails" { assertion: String, start_error: String }
        ("node {node} cannot start, although the faults are over: {start_error}")
        [rule: "When the faults are over, every member starts from the files that its last stop has left."]
    StartHangs "start_hangs" { waited: Duration }
        ("node {node} is not ready after {waited:?} without faults")
        [rule: "When the faults are over, every member finishes its start."]

    // cluster_serves
    NotServed "not_served" { request: String, waited: Duration, error: Option<String> }
        ("{request} has not succeeded in {waited:?} without faults; {}",
         error.as_ref().map_or("it gets no answer".to_owned(), |error| format!("the last error is: {error}")))
        [rule: "When the faults are over, the cluster serves writes, reads and changes of its members."]

    // replicas_agree
    ReplicaBehind "replica_behind" { other_node: usize, waited: Duration }
        ("node {node} lacks the last write, which node {other_node} has, after {waited:?} without faults")
        [rule: "When the faults are over, every member gets new writes."]
    ReplicasDiffer "replicas_differ" { key: u32, value: String, other_node: usize, other_value: String, operations: Vec<usize> }
        ("key {key} is {value} on node {node} and {other_value} on node {other_node}, although both have the last write")
        [rule: "Members that have the same last write hold the same value under each key."]

    // acked_puts_survive
    AcknowledgedPutLost "acknowledged_put_lost" { key: u32, value: String, found_value: String, operations: Vec<usize> }
        ("the write of {value} to key {key} was acknowledged and is lost: after the faults, the key is {found_value}")
        [rule: "An acknowledged write stays until a write replaces it that did not end before it began."]
    KeyHasUnwrittenValue "key_has_unwritten_value" { key: u32, value: String }
        ("after the faults, key {key} is {value}, which was refused or never written to that key")
        [rule: "A key holds only a value that a client has written to it, by an operation that was not refused."]

    // watches_see_writes
    WatchSeesUnwritten "watch_sees_unwritten" { value: String }
        ("the watch of node {node} sees {value}, which was refused or never written to its key")
        [rule: "A watch sees only writes of clients that were not refused."]
    WatchRepeats "watch_repeats" { value: String, operation: usize }
        ("the watch of node {node} sees the write of {value} twice")
        [rule: "A watch sees each write once."]
    WatchSkips "watch_skips" { value: String, skipped_value: String, operations: [usize; 2] }
        ("the watch of node {node} sees {value} without having seen {skipped_value}, which was acknowledged before that write began")
        [rule: "A watch sees each acknowledged write before all writes that began later."]
    WatchesDiffer "watches_differ" { last_value: String, value: String, other_node: usize, other_value: String, operations: [usize; 3] }
        ("after {last_value}, the watch of node {node} sees {value}, but a watch of node {other_node} saw {other_value}")
        [rule: "All watches see the writes in one order, without gaps."]
    RevisionsDiffer "revisions_differ" { value: String, revision: u64, other_node: usize, other_revision: u64, operation: usize }
        ("the watch of node {node} sees {value} at revision {revision}, but a watch of node {other_node} saw it at {other_revision}")
        [rule: "A write has one revision, on all nodes and after every restart."]
    WatchStalls "watch_stalls" { value: String, waited: Duration, operation: usize }
        ("the watch of node {node} has not seen the acknowledged write of {value} after {waited:?} without faults")
        [rule: "When the faults are over, a watch sees all writes since its beginning."]
}

/// Whether the kind with this word is one of these, or an anomaly of topics.
pub(crate) fn has(word: &str) -> bool {
    EXPLANATIONS.iter().chain(topics::EXPLANATIONS).any(|explanation| explanation.word == word)
}
