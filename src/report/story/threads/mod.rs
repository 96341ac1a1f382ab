//! Thread dumps in words: each waiting thread with the object, the beginning and the stack of its wait.
//!
//! `brief` picks the few threads and frames for a terminal and for the top of a page. `whole` has all of them, for a file and for the
//! folded part of a page. Both use the sentences of `words`.

mod brief;
#[cfg(test)]
mod tests;
mod whole;
mod words;

pub(crate) use brief::{of_run, of_test};
pub(crate) use whole::{whole_of_run, whole_of_test};

/// The file with all threads, in the folder of a run.
pub(crate) const FILE: &str = "threads.txt";

/// Writes a time in milliseconds as the text around it does.
type Clock = fn(u64) -> String;
