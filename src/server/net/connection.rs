//! One socket: bytes in until a frame is whole, frames out until the peer has taken them.
//!
//! Both directions are bounded. A frame that announces more than the limit ends the connection before any memory is
//! allocated for it, and a large request is read only once the network has given it a buffer. Frames that the peer does not read
//! are queued up to a limit. Long before that, the node stops reading from a client, so that unread answers cannot grow without end.

use std::collections::VecDeque;
use std::io::{self, IoSlice, Write};
use std::net::SocketAddr;

use bytes::{Buf, Bytes};
use mio::net::TcpStream;
use rustix::buffer::spare_capacity;
use rustix::io::Errno;

use crate::protocol::frame::FrameError;
use crate::protocol::{ConnectionId, Frame, FrameCutter};
use crate::server::net::transfer::Transfer;
use crate::time::Instant;

/// A connection, or the attempt to make one.
#[derive(Debug)]
pub struct Connection {
    /// The socket, registered with the poll.
    pub socket: TcpStream,
    pub stage: Stage,
    /// Told to stop reading (backpressure of the node).
    pub is_held: bool,
    /// The socket may have bytes to read.
    pub is_readable: bool,
    /// The poll has reported the end of the stream, or an error. It does not do so again.
    pub is_ending: bool,
    /// The socket may take bytes.
    pub is_writable: bool,
    /// It stands in the queue of connections to read from.
    pub is_queued: bool,
    /// When bytes moved on it last, either way.
    pub used_at: Instant,
    /// Bytes it may still read in this turn.
    share_bytes: usize,
    incoming: FrameCutter,
    /// Whether the peer has opened it. Only then, its frames are requests.
    is_inbound: bool,
    request: Request,
    outgoing: VecDeque<Bytes>,
    outgoing_bytes: usize,
    /// The progress of `outgoing` since it was last empty.
    sending: Transfer,
}

/// How far the next request of a connection has come.
#[derive(Debug)]
enum Request {
    /// It needs no buffer of its own, as far as is known.
    Small,
    AwaitsBuffer,
    /// It arrives in a buffer of its own.
    Large(Transfer),
    /// It is whole, and waits for memory in the node.
    Kept(Bytes),
}

/// The life of a connection.
#[derive(Debug)]
pub enum Stage {
    /// Being made; the addresses are those to try after this one.
    Connecting { others: VecDeque<SocketAddr> },
    /// Frames flow.
    Open,
    /// Dropped once everything is sent.
    Closing,
}

/// The result of reading.
#[derive(Debug)]
pub enum Incoming {
    /// A whole frame, without its length field.
    Frame(Bytes),
    /// A large request has begun. The connection waits for a buffer of so many bytes.
    NeedsBuffer(usize),
    /// Nothing more at this moment.
    Later,
    /// The peer is gone.
    Over,
    /// The peer's bytes are no frames.
    Nonsense(FrameError),
}

impl Connection {
    /// A connection around a socket, on which frames of more than `frame_bytes_max` bytes end it.
    pub fn new(id: ConnectionId, socket: TcpStream, stage: Stage, frame_bytes_max: usize, now: Instant) -> Connection {
        Connection {
            socket,
            stage,
            is_held: false,
            is_readable: true,
            is_ending: false,
            is_writable: true,
            is_queued: false,
            used_at: now,
            share_bytes: TURN_BYTES,
            incoming: FrameCutter::new(frame_bytes_max),
            is_inbound: !id.is_outbound(),
            request: Request::Small,
            outgoing: VecDeque::new(),
            outgoing_bytes: 0,
            sending: Transfer::new(now),
        }
    }

    /// Whether frames may be taken from it: it stands, is not held, does not wait for memory, and its peer takes what we send.
    pub fn may_read(&self) -> bool {
        matches!(self.stage, Stage::Open) && !self.is_held && !self.is_waiting() && !self.is_choked()
    }

    /// Whether its next request waits for memory.
    pub(super) fn is_waiting(&self) -> bool {
        matches!(self.request, Request::AwaitsBuffer | Request::Kept(_))
    }

    /// Whether a large request has its buffer, and arrives too slowly.
    pub(super) fn is_request_stalled(&self, now: Instant) -> bool {
        let is_open = matches!(self.stage, Stage::Open);
        is_open && matches!(self.request, Request::Large(transfer) if transfer.is_stalled(now))
    }

    /// Whether the peer takes the queued frames too slowly.
    pub(super) fn is_response_stalled(&self, now: Instant) -> bool {
        matches!(self.stage, Stage::Open) && !self.is_drained() && self.sending.is_stalled(now)
    }

    /// The bytes of the responses that the operating system has not taken yet.
    pub(super) fn unsent_response_bytes(&self) -> usize {
        if self.is_inbound { self.outgoing_bytes } else { 0 }
    }

    /// Whether its peer must first take what was sent before anything more is read from it.
    pub fn is_choked(&self) -> bool {
        self.unsent_response_bytes() >= OUTGOING_BYTES_CHOKE
    }

    /// Whether the peer has closed a held connection, and everything that it sent before was taken.
    pub fn is_abandoned(&self) -> bool {
        if !matches!(self.stage, Stage::Open) || !self.is_held || self.is_waiting() || !self.incoming.is_empty() {
            return false;
        }
        match self.socket.peek(&mut [0]) {
            Ok(count) => count == 0,
            Err(error) => !matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::Interrupted),
        }
    }

    /// Begins a turn with a full share of bytes to read.
    pub fn begin_turn(&mut self) {
        self.share_bytes = TURN_BYTES;
    }

    /// Ends a turn. Until the next one, the connection keeps only the bytes that it has received.
    pub(super) fn end_turn(&mut self) {
        self.is_queued = false;
        self.incoming.shrink();
    }

    /// Ends the wait that began with [`Incoming::NeedsBuffer`].
    pub(super) fn give_buffer(&mut self, now: Instant) {
        self.request = Request::Large(Transfer::new(now));
        self.used_at = now;
    }

    /// Keeps a request that was just read. No other is read until [`Connection::take_kept`].
    pub(super) fn keep(&mut self, request: Bytes) {
        self.request = Request::Kept(request);
    }

    pub(super) fn take_kept(&mut self, now: Instant) -> Bytes {
        self.used_at = now;
        match std::mem::replace(&mut self.request, Request::Small) {
            Request::Kept(request) => request,
            other => unreachable!("a connection in line for the node has the request {other:?}"),
        }
    }

    /// The next frame; reads from the socket until there is one or this turn's share is used up.
    pub fn read(&mut self, now: Instant) -> Incoming {
        loop {
            match self.incoming.next_frame() {
                Ok(Some(frame)) => {
                    self.request = Request::Small;
                    return Incoming::Frame(frame);
                }
                Ok(None) => {}
                Err(error) => return Incoming::Nonsense(error),
            }
            if !self.is_readable || self.share_bytes == 0 {
                return Incoming::Later;
            }
            let lacks_buffer = self.is_inbound && matches!(self.request, Request::Small);
            if lacks_buffer && let Some(bytes) = self.incoming.large_frame_bytes() {
                self.request = Request::AwaitsBuffer;
                return Incoming::NeedsBuffer(bytes);
            }
            let space = self.incoming.space();
            let room = space.capacity() - space.len();
            match rustix::io::read(&self.socket, spare_capacity(space)) {
                Ok(0) => return Incoming::Over,
                Ok(count) => {
                    self.used_at = now;
                    // A short read has emptied the socket, and the poll reports what comes later. That saves one more read.
                    self.is_readable = count == room || self.is_ending;
                    self.share_bytes = self.share_bytes.saturating_sub(count);
                    if let Request::Large(transfer) = &mut self.request {
                        transfer.on_moved(count, now);
                    }
                }
                Err(Errno::WOULDBLOCK) => self.is_readable = false,
                Err(Errno::INTR) => {}
                Err(_) => return Incoming::Over,
            }
        }
    }

    /// Queues a frame; `false` when the peer has let too much pile up.
    #[must_use]
    pub fn queue(&mut self, frame: Frame, now: Instant) -> bool {
        if self.is_drained() {
            self.sending = Transfer::new(now);
        }
        self.outgoing_bytes += frame.size_bytes();
        self.outgoing.extend(frame.parts.into_iter().filter(|part| !part.is_empty()));
        self.outgoing_bytes <= OUTGOING_BYTES_MAX
    }

    /// Whether everything queued has been handed to the operating system.
    pub fn is_drained(&self) -> bool {
        self.outgoing.is_empty()
    }

    /// Sends as much as the socket takes.
    pub fn write(&mut self, now: Instant) -> io::Result<()> {
        while self.is_writable && !self.outgoing.is_empty() {
            let mut slices = [IoSlice::new(&[]); WRITE_PARTS_MAX];
            let count = self.outgoing.len().min(WRITE_PARTS_MAX);
            for (slice, part) in slices.iter_mut().zip(&self.outgoing) {
                *slice = IoSlice::new(part);
            }
            match self.socket.write_vectored(&slices[..count]) {
                Ok(0) => return Err(io::ErrorKind::WriteZero.into()),
                Ok(written) => {
                    self.used_at = now;
                    self.sending.on_moved(written, now);
                    self.sent(written);
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => self.is_writable = false,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    fn sent(&mut self, mut bytes: usize) {
        self.outgoing_bytes -= bytes;
        while bytes > 0 {
            let first = self.outgoing.front_mut().expect("invariant: no more is sent than was queued");
            if bytes < first.len() {
                first.advance(bytes);
                return;
            }
            bytes -= first.len();
            self.outgoing.pop_front();
        }
    }
}

/// Bytes read from one connection before the others have their turn, 256 KiB.
const TURN_BYTES: usize = 256 << 10;

/// Parts of frames handed to the operating system at once.
const WRITE_PARTS_MAX: usize = 64;

/// Bytes queued for a client above which no more requests are read from it, 64 KiB.
const OUTGOING_BYTES_CHOKE: usize = 64 << 10;

/// Bytes queued for a peer above which it is given up, 256 MiB. (Above the largest Fetch answer.)
const OUTGOING_BYTES_MAX: usize = 256 << 20;
