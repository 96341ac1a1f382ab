//! The rules of the kinds that stand for several checks. The fact `rule` of such a violation says which check failed.
//!
//! The text of that fact is part of a signature and never changes. The sentence is for people.

/// The rule of the check that the fact `rule` names with this text.
pub(super) fn rule(fact: &str) -> Option<&'static str> {
    RULES.iter().find(|(text, _)| *text == fact).map(|(_, rule)| *rule)
}

const RULES: &[(&str, &str)] = &[
    // core_broken
    ("speak when asked", "A core writes one line for each line that it reads, and no other, until its input ends."),
    ("one answer for each message", "A core gives one answer for each message, in the order of the messages."),
    (
        "valid JSON, with the fields and types of the protocol",
        "Each line of a core is valid JSON in UTF-8, with the fields and types of kraftbed's protocol for cores.",
    ),
    (
        "the same lines in, the same bytes out",
        "A core that reads the same lines writes the same bytes, in every process.",
    ),
    (
        "time is `now`, chance is `seed`",
        "A core takes the time from the field `now` and random numbers from the field `seed`, never from the system.",
    ),
    (
        "nodes are strangers",
        "Nodes share no state: the answers of a node depend only on the messages to that node since it started.",
    ),
    (
        "files are outputs",
        "A core touches no real file. After a restart, a node knows only the simulated files that kraftbed gives it.",
    ),
    (
        "a `tick` does what is due",
        "On a `tick`, a core does all work that is due, and asks for the next one at a later time.",
    ),
    (
        "references exist",
        "A core names only operations, nodes and files that exist, answers each operation once, and gives each new \
         connection a new number.",
    ),
    (
        "the first `view` is complete",
        "The first `view` of a node has all facts that its core has listed in `hello_ok`.",
    ),
    ("the end of standard input ends the process", "A core exits with code 0 when its standard input ends."),
    // response_wrong
    (
        "names only an epoch and a leader that are on its disk",
        "A node names an epoch and a leader to a client only after it has synced them to disk.",
    ),
    (
        "reports LEADER_NOT_AVAILABLE if and only if it names no leader",
        "A Metadata response has the error LEADER_NOT_AVAILABLE if and only if it names no leader.",
    ),
    ("names the epoch and the leader that it knows", "A Metadata response names the node's current epoch and leader."),
    (
        "does not deny that it leads",
        "A node that leads from a request until its response does not answer with NOT_LEADER_OR_FOLLOWER.",
    ),
    (
        "waits until the client's timeout is over",
        "A leader answers a Produce with REQUEST_TIMED_OUT only after the timeout of that request has passed.",
    ),
    (
        "refuses an older epoch as fenced, a later one as unknown, and not its own",
        "A leader answers FENCED_LEADER_EPOCH exactly if a client names an earlier epoch than its own, and \
         UNKNOWN_LEADER_EPOCH exactly if it names a later one.",
    ),
    (
        "reports no lower high watermark than it has",
        "A leader answers a Fetch with at least the high watermark that it had when the request arrived.",
    ),
    (
        "waits until a majority has confirmed its leadership",
        "A leader answers ListOffsets only after a majority of the voters has confirmed, since the request arrived, \
         that it still leads.",
    ),
];
