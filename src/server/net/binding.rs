//! Listening: from a configured listener to sockets, one for each of its addresses.

use std::fmt;
use std::io;
use std::net::SocketAddr;
use std::os::fd::OwnedFd;

use mio::net::TcpListener;
use rustix::net::{self, AddressFamily, SocketType, sockopt};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

use crate::ids::Listener;
use crate::server::net::addresses::resolve;

/// Why a listener could not be bound.
#[derive(Debug)]
pub struct BindError {
    pub listener: Listener,
    /// The operating system's error.
    pub source: io::Error,
}

/// Fails if another server listens there. The port stays closed.
pub fn check_free(listener: &Listener) -> Result<(), BindError> {
    bind_with(listener, reserve).map(drop)
}

/// Binds each address of a listener that this machine has; at least one. `localhost` without IPv6 is IPv4 alone.
pub fn bind(listener: &Listener) -> Result<Vec<TcpListener>, BindError> {
    bind_with(listener, TcpListener::bind)
}

/// A socket that is bound and does not listen. Like for a listener, connections that have ended do not keep the port.
fn reserve(address: SocketAddr) -> io::Result<OwnedFd> {
    let family = if address.is_ipv4() { AddressFamily::INET } else { AddressFamily::INET6 };
    let socket = private_socket(family)?;
    sockopt::set_socket_reuseaddr(&socket, true)?;
    net::bind(&socket, &address)?;
    Ok(socket)
}

/// A socket that child processes do not inherit. They would keep its port for as long as they run.
#[cfg(not(target_vendor = "apple"))]
fn private_socket(family: AddressFamily) -> io::Result<OwnedFd> {
    Ok(net::socket_with(family, SocketType::STREAM, net::SocketFlags::CLOEXEC, None)?)
}

/// macOS needs two calls for the same.
#[cfg(target_vendor = "apple")]
fn private_socket(family: AddressFamily) -> io::Result<OwnedFd> {
    let socket = net::socket(family, SocketType::STREAM, None)?;
    rustix::io::fcntl_setfd(&socket, rustix::io::FdFlags::CLOEXEC)?;
    Ok(socket)
}

fn bind_with<T>(listener: &Listener, bind_one: impl Fn(SocketAddr) -> io::Result<T>) -> Result<Vec<T>, BindError> {
    let failed = |source| BindError { listener: listener.clone(), source };
    let mut bound = Vec::new();
    let mut last_error = io::Error::from(io::ErrorKind::AddrNotAvailable);
    // The last address first: for "every interface" the IPv6 socket serves IPv4 too and makes the other superfluous.
    for address in resolve(&listener.endpoint).map_err(failed)?.into_iter().rev() {
        match bind_one(address) {
            Ok(socket) => bound.push(socket),
            Err(error) if error.kind() == io::ErrorKind::AddrInUse && !address.ip().is_unspecified() => {
                return Err(failed(error));
            }
            Err(error) => last_error = error,
        }
    }
    match bound.is_empty() {
        true => Err(failed(last_error)),
        false => Ok(bound),
    }
}

/// Allows this process as many descriptors as the system grants: a shell's limit is often 1,024, and `max.connections` more.
/// (Java: `-XX:+MaxFDLimit`, its default.) Returns how many of them connections may take. The others are for files: a node that
/// cannot open one stops.
pub fn raise_descriptor_limit() -> usize {
    let limit = getrlimit(Resource::Nofile);
    // Where that is refused, the limit stays, and accepting pauses when it is reached.
    let _ = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, ..limit });
    let granted = getrlimit(Resource::Nofile).current.and_then(|granted| usize::try_from(granted).ok());
    let granted = granted.unwrap_or(usize::MAX);
    granted.saturating_sub(OTHER_DESCRIPTORS).max(granted / 2)
}

/// Descriptors for files, listeners, signals and the standard streams. A node has about thirty of them.
const OTHER_DESCRIPTORS: usize = 64;

impl fmt::Display for BindError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot listen on {}://{}: {}", self.listener.name, self.listener.endpoint, self.source)
    }
}

impl std::error::Error for BindError {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        Some(&self.source)
    }
}

#[cfg(test)]
mod tests {
    use rustix::io::{FdFlags, fcntl_getfd};

    use super::*;

    #[test]
    fn a_child_process_does_not_inherit_the_socket_that_tries_a_port() {
        let socket = reserve(SocketAddr::from(([127, 0, 0, 1], 0))).unwrap();
        assert!(fcntl_getfd(&socket).unwrap().contains(FdFlags::CLOEXEC));
    }
}
