//! Text from outside: `encoding` reads it, and `plain` makes it harmless for terminals, logs and shells. `stack` finds
//! the frames in the text of a crash.

pub(crate) mod encoding;
pub(crate) mod plain;
pub(crate) mod stack;
