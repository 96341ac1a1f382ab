//! The API of commit 72ca10b. Generated; never edit it.

mod campaign;
mod scenario;
mod server;
mod sim;
