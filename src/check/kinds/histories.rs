//! The kinds of contradiction between answers to clients. [`crate::history::engine`] has their words and their messages.

use crate::check::kinds::table::Explanation;

pub(super) const EXPLANATIONS: &[Explanation] = &[
    // log_linearizable
    Explanation::of(
        "lost_write",
        "An acknowledged value stays in the log, at the offset that its acknowledgement names.",
    ),
    Explanation::of("shared_offset", "No two values are acknowledged at the same offset."),
    Explanation::of(
        "duplicate",
        "An appended value is in the log at one offset only, even if its producer has retried.",
    )
    .remedy(
        "a leader refuses a batch only if it has not appended it, and answers the retry of an idempotent producer \
             with the first offset",
    ),
    Explanation::of("rewritten", "What a read has returned at an offset never changes: all answers agree with it."),
    Explanation::of("torn_batch", "The values of one append enter the log together, at consecutive offsets."),
    Explanation::of("dirty_read", "No read returns a value whose append has failed."),
    Explanation::of("invented_value", "A read returns only values that a client has sent before the read ended."),
    Explanation::of("nonmonotonic_read", "A read returns ascending offsets, from the requested offset on."),
    Explanation::of(
        "stale_tail_read",
        "A read of the log's end returns at least every end that a client had learned before the read began.",
    )
    .remedy("the node that answers late asks a majority whether it still leads, and learns that it does not"),
    Explanation::of(
        "reordered",
        "An append gets an offset at or above every end of the log that a client had learned before the append began.",
    ),
    Explanation::of("impossible_answer", "Every answer to a client can be decoded, and fits its request."),
    // producers_in_order
    Explanation::of(
        "out_of_sequence",
        "An acknowledged append is in the log before every append that the same producer has sent after it.",
    ),
    // kv_linearizable
    Explanation::of(
        "unexplained_answer",
        "An answer about a key shows a value that the key can have held between the request and the answer.",
    ),
    Explanation::of(
        "contradictory_answers",
        "The operations on a key take effect in one order that explains all answers, each between its request and \
         its answer.",
    ),
];
