//! Frames: a big-endian length of 4 bytes, and then that many bytes.
//!
//! ```text
//!   0       4
//!  ├───────┼───────────────────────────────┤
//!  length   header and body, `length` bytes
//! ```
//!
//! Outgoing frames are lists of buffers, so that record bodies need not be copied. Incoming bytes are split into
//! frames. Large ones are slices of the read buffer. Small ones are copied, because the log keeps the records of a
//! frame in memory, and a slice would keep the whole buffer.

use std::fmt;

use bytes::{Buf, Bytes, BytesMut};
use smallvec::{SmallVec, smallvec};

/// An outgoing frame as a list of buffers. The first one begins with the length, and record bodies are shared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The buffers, in order.
    pub parts: SmallVec<[Bytes; 1]>,
}

impl Frame {
    /// A frame with one buffer, which begins with the length.
    pub fn of(part: Bytes) -> Frame {
        Frame { parts: smallvec![part] }
    }

    /// The size of the whole frame in bytes, with the length field.
    pub fn size_bytes(&self) -> usize {
        self.parts.iter().map(Bytes::len).sum()
    }

    /// The frame as its receiver gets it: one buffer without the length field. The buffers of a frame with several are
    /// copied. (The simulated network uses this.)
    pub fn into_payload(mut self) -> Bytes {
        let mut whole = match &mut self.parts[..] {
            [only] => std::mem::take(only),
            parts => Bytes::from(parts.concat()),
        };
        whole.advance(LENGTH_BYTES);
        whole
    }

    /// The same for a frame that is still needed.
    pub fn payload(&self) -> Bytes {
        self.clone().into_payload()
    }
}

/// Splits a stream of bytes from a socket into frames.
///
/// The driver reads into [`FrameCutter::space`], reports the number of bytes with [`FrameCutter::filled`], and takes
/// whole frames with [`FrameCutter::next_frame`] until there is none. Memory grows in proportion to the received bytes,
/// not to the announced length.
#[derive(Debug)]
pub struct FrameCutter {
    /// `filled` received bytes, followed by zeros to read into.
    buffer: BytesMut,
    filled: usize,
    frame_bytes_max: usize,
}

/// An invalid length field. The next frame cannot be found, so the connection must be closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FrameError {
    /// The length that was found. Like in Kafka, it is signed.
    pub found: i32,
    /// The largest allowed length in bytes.
    pub allowed: usize,
}

impl fmt::Display for FrameError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "frame length: expected 0 to {} bytes, found {}", self.allowed, self.found)
    }
}

impl std::error::Error for FrameError {}

impl FrameCutter {
    /// Refuses frames with more than `frame_bytes_max` bytes, not counting the length field.
    pub fn new(frame_bytes_max: usize) -> FrameCutter {
        FrameCutter { buffer: BytesMut::new(), filled: 0, frame_bytes_max }
    }

    /// The space for the next read, which is never empty.
    pub fn space(&mut self) -> &mut [u8] {
        if self.buffer.len() - self.filled < SPACE_BYTES_MIN {
            // Each growth may copy the buffer, so a large frame gets room for its rest in few steps.
            let length =
                self.buffer[..self.filled].first_chunk().map_or(0, |length| u32::from_be_bytes(*length) as usize);
            let rest = (LENGTH_BYTES + length).saturating_sub(self.filled).min(GROWTH_MAX * self.filled);
            self.buffer.resize(self.filled + READ_BYTES.max(rest + SPACE_BYTES_MIN), 0);
        }
        &mut self.buffer[self.filled..]
    }

    /// Registers that the first `count` bytes of [`FrameCutter::space`] were read.
    pub fn filled(&mut self, count: usize) {
        assert!(count <= self.buffer.len() - self.filled, "more was read than there was room for");
        self.filled += count;
    }

    /// Whether all received bytes have left in frames.
    pub fn is_empty(&self) -> bool {
        self.filled == 0
    }

    /// Adds a copy of these bytes.
    pub fn push(&mut self, mut chunk: &[u8]) {
        while !chunk.is_empty() {
            let space = self.space();
            let count = chunk.len().min(space.len());
            space[..count].copy_from_slice(&chunk[..count]);
            self.filled(count);
            chunk = &chunk[count..];
        }
    }

    /// The next whole frame, without its length field; `None` until more bytes arrive.
    pub fn next_frame(&mut self) -> Result<Option<Bytes>, FrameError> {
        let Some(length) = self.buffer[..self.filled].first_chunk::<LENGTH_BYTES>() else {
            return Ok(None);
        };
        let found = i32::from_be_bytes(*length);
        let length = usize::try_from(found).ok().filter(|&length| length <= self.frame_bytes_max);
        let length = length.ok_or(FrameError { found, allowed: self.frame_bytes_max })?;
        if self.filled < LENGTH_BYTES + length {
            return Ok(None);
        }
        self.filled -= LENGTH_BYTES + length;
        if length < SHARED_BYTES_MIN {
            let frame = Bytes::copy_from_slice(&self.buffer[LENGTH_BYTES..LENGTH_BYTES + length]);
            self.buffer.advance(LENGTH_BYTES + length);
            return Ok(Some(frame));
        }
        Ok(Some(self.buffer.split_to(LENGTH_BYTES + length).freeze().slice(LENGTH_BYTES..)))
    }
}

/// The size of the length field.
pub const LENGTH_BYTES: usize = 4;

/// The size of the space for a read.
const READ_BYTES: usize = 64 << 10;

/// The least space for a read. If less is left, the buffer grows.
const SPACE_BYTES_MIN: usize = 16 << 10;

/// The buffer grows by at most this many times the received bytes of a frame: from the first read to a whole fetch of 1 MiB.
const GROWTH_MAX: usize = 16;

/// The least size of a frame that is a slice of the read buffer.
const SHARED_BYTES_MIN: usize = 16 << 10;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_come_out_whole_however_the_bytes_arrive() {
        let stream = [&[0, 0, 0, 3][..], b"one", &[0, 0, 0, 0], &[0, 0, 0, 5], b"three"].concat();
        for step in 1..=stream.len() {
            let mut cutter = FrameCutter::new(5);
            let mut frames = Vec::new();
            for chunk in stream.chunks(step) {
                cutter.push(chunk);
                while let Some(frame) = cutter.next_frame().expect("lengths are allowed") {
                    frames.push(frame);
                }
            }
            assert_eq!(frames, [&b"one"[..], b"", b"three"], "in chunks of {step}");
        }
    }

    #[test]
    fn forbidden_lengths_are_named_before_any_memory_is_taken() {
        for (length, text) in [(6i32, "found 6"), (-1, "found -1"), (i32::MAX, "found 2147483647")] {
            let mut cutter = FrameCutter::new(5);
            cutter.push(&length.to_be_bytes());
            let error = cutter.next_frame().expect_err("too long");
            assert_eq!(error.to_string(), format!("frame length: expected 0 to 5 bytes, {text}"));
        }
    }

    #[test]
    fn a_frame_larger_than_the_buffer_is_collected() {
        let body = vec![7u8; 200_000];
        let mut cutter = FrameCutter::new(1 << 20);
        cutter.push(&200_000u32.to_be_bytes());
        cutter.push(&body);
        assert_eq!(cutter.next_frame().expect("allowed").expect("whole"), body);
    }

    /// A node keeps the records of thousands of connections that have ended.
    #[test]
    fn a_small_frame_does_not_keep_the_read_buffer() {
        let mut cutter = FrameCutter::new(5);
        cutter.push(&[0, 0, 0, 3, 7, 7, 7]);
        let frame = cutter.next_frame().expect("allowed").expect("whole");
        drop(cutter);
        let frame = frame.try_into_mut().expect("the frame has no other owner");
        assert!(frame.capacity() < 100, "{} bytes for 3", frame.capacity());
    }

    #[test]
    fn a_gather_list_arrives_in_one_piece() {
        let frame = Frame { parts: smallvec![Bytes::from_static(b"\0\0\0\x05ab"), Bytes::from_static(b"cde")] };
        assert_eq!((frame.size_bytes(), &frame.payload()[..]), (9, &b"abcde"[..]));
    }
}
