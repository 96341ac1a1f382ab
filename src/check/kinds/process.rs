//! The kinds of violation of the properties in `check/process/`.

use std::time::Duration;

use crate::check::kinds::table::kinds;

kinds! { on node;
    // never_panics
    Panicked "panicked" { assertion: String, panic: String }
        ("node {node} panicked: {panic}")
        [rule: "No node panics or ends with an unhandled error, whatever its peers, its clients and its disk do."]

    // memory_is_bounded
    TooManyBytesUnflushed "too_many_bytes_unflushed" { bytes: u64, allowed: u64 }
        ("node {node} led with {bytes} bytes of records in memory that waited for its disk, the limit is {allowed}")
        [rule: "The records that wait in a leader's memory for its disk stay within a limit."]
    StructureTooLarge "structure_too_large" { structure: &'static str, size: u64, allowed: u64 }
        ("node {node} keeps {size} {structure} in memory, the limit is {allowed}")
        [rule: "Each structure in a node's memory stays within its limit, and shrinks when its entries are no longer needed."]
    RequestForgotten "request_forgotten" { request: &'static str, waited: Duration }
        ("node {node} has never answered a {request} request that it got {waited:?} ago, and still keeps it")
        [rule: "A node keeps no request in its memory for ever: it answers each one in the end."]
        [remedy: "node {node} answers every request, at the latest at its deadline or when the leadership ends"]

    // no_busy_loop
    IdleTicks "idle_ticks" { ticks: u64 }
        ("node {node} ticked {ticks} times at one instant without effect")
        [rule: "A node whose timer fires does the work that is due, or sets the timer to a later time."]
    TooManyConnections "too_many_connections" { connections: u64, allowed: u64 }
        ("node {node} asked for {connections} connections within a second, the limit is {allowed}")
        [rule: "A node pauses between its attempts to connect to another node."]
        [remedy: "node {node} pauses before it connects again"]
    TooManySteps "too_many_steps" { steps: u64 }
        ("node {node} took {steps} steps within a second")
        [rule: "A node does not spin: it handles only as many events in a second as its timers, its clients and \
                replication cause."]
    MessagesWithoutProgress "messages_without_progress" { messages: u64, peer: usize }
        ("nodes answered each other with {messages} messages that added no record to a log, committed none and served no \
          client; node {node} sent the last one to node {peer}")
        [rule: "Nodes do not answer each other for ever: an exchange of messages ends, or it copies records, commits \
                them or serves a client."]
    TicksWithoutProgress "ticks_without_progress" { ticks: u64 }
        ("node {node} asked for its next tick at once {ticks} times in a row, and meanwhile added no record to its log, \
          committed none and served no client")
        [rule: "A node that has no records to copy or commit and no client to serve sets its timer to a later time."]
        [remedy: "node {node} asks for its next tick at a later time"]
    TaskSpins "task_spins" { place: String }
        ("node {node} is in an endless loop: {place}")
        [rule: "A task that waits for something blocks, sleeps, or reads the clock until a deadline."]

    // canary
    Planted "planted" {}
        ("this failure is planted, to prove that failures are reported")
        [rule: "No rule is broken: the injected bug `canary` fails one seed in a hundred on purpose, to show that \
                failures are reported."]
}
