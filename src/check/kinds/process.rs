//! The kinds of violation of the properties in `check/process/`.

use std::time::Duration;

use crate::check::kinds::table::kinds;

kinds! { on node;
    // never_panics
    Panicked "panicked" { assertion: String, panic: String }
        ("node {node} panicked: {panic}")

    // memory_is_bounded
    TooManyBytesUnflushed "too_many_bytes_unflushed" { bytes: u64, allowed: u64 }
        ("node {node} led with {bytes} bytes of records in memory that waited for its disk, the limit is {allowed}")
        [remedy: "node {node} makes producers wait until its disk has caught up"]
    RequestForgotten "request_forgotten" { request: &'static str, waited: Duration }
        ("node {node} has never answered a {request} request that it got {waited:?} ago, and still keeps it")
        [remedy: "node {node} answers every request, at the latest at its deadline or when the leadership ends"]

    // no_busy_loop
    IdleTicks "idle_ticks" { ticks: u64 }
        ("node {node} ticked {ticks} times at one instant without effect")
    TooManyConnections "too_many_connections" { connections: u64, allowed: u64 }
        ("node {node} asked for {connections} connections within a second, the limit is {allowed}")
        [remedy: "node {node} pauses before it connects again"]
    TooManySteps "too_many_steps" { steps: u64 }
        ("node {node} took {steps} steps within a second")

    // canary
    Planted "planted" {}
        ("this failure is planted, to prove that failures are reported")
}
