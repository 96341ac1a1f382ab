//! Keys and values as numbers.

/// A key or a value, as its number in a table of texts.
pub type Name = u32;

/// The value of what was never written.
pub const NIL: Name = 0;
