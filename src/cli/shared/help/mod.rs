//! The manual in a terminal: `kraftbed help TOPIC` and `kraftbed help --search WORDS`.
//!
//! The pages are the Markdown files of the repository. `kraftbed help COMMAND` stays with the parser of the command line.

mod command;
mod page;
mod ranking;
mod search;
mod words;

pub(crate) use command::{Request, run};
