//! Text from outside: `encoding` reads it, and `plain` makes it harmless for terminals, logs and shells.

pub(crate) mod encoding;
pub(crate) mod plain;
