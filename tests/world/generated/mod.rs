//! The parts of the manual that are generated from the program, from the records of findings, from the schema, and
//! from the documentation of the source.
//!
//! Each test builds the true text, and compares it with the page. `.ci/rewrite pages` writes the text to the page instead.

mod documentation;
mod findings;
mod json_types;
mod page;
mod result_keys;
mod scenarios;
