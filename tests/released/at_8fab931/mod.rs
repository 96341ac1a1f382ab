//! The API of commit 8fab931. Generated; never edit it.

mod campaign;
mod cli;
