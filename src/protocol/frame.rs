//! Frames: a big-endian length of 4 bytes, and then that many bytes.
//!
//! ```text
//!   0       4
//!  ├───────┼───────────────────────────────┤
//!  length   header and body, `length` bytes
//! ```
//!
//! Outgoing frames are lists of buffers, so that record bodies need not be copied. Incoming bytes are split into
//! frames. A large frame is read into a buffer of its own. Small ones are copied, because the log keeps the records of a
//! frame in memory, and a slice would keep the whole buffer.

use std::fmt;

use bytes::{Buf, Bytes};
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
/// The driver reads into [`FrameCutter::space`], and takes whole frames with [`FrameCutter::next_frame`] until there is none.
/// An announced length takes no memory: a large frame gets its buffer only after its first 32 KiB.
#[derive(Debug)]
pub struct FrameCutter {
    buffer: Vec<u8>,
    /// The bytes at the front of the buffer that have left in frames.
    taken: usize,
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
        FrameCutter { buffer: Vec::new(), taken: 0, frame_bytes_max }
    }

    /// The buffer for the next read, which appends to it and fills at most its spare capacity. That is never empty.
    pub fn space(&mut self) -> &mut Vec<u8> {
        self.drop_taken();
        let received = self.buffer.len();
        let room = match self.missing_bytes() {
            Some(missing) if self.large_frame_bytes().is_some() => missing,
            Some(missing) if received + missing > SMALL_FRAME_BYTES_MAX => SMALL_FRAME_BYTES_MAX - received,
            _ => SMALL_FRAME_BYTES_MAX,
        };
        self.buffer.reserve_exact(room);
        &mut self.buffer
    }

    /// The next whole frame, without its length field; `None` until more bytes arrive.
    pub fn next_frame(&mut self) -> Result<Option<Bytes>, FrameError> {
        let Some(frame_bytes) = self.announced_bytes()? else { return Ok(None) };
        let Some(frame) = self.pending().get(LENGTH_BYTES..frame_bytes) else { return Ok(None) };
        if frame_bytes == self.buffer.capacity() {
            let mut frame = Bytes::from(std::mem::take(&mut self.buffer));
            frame.advance(LENGTH_BYTES);
            return Ok(Some(frame));
        }
        let frame = Bytes::copy_from_slice(frame);
        self.taken += frame_bytes;
        Ok(Some(frame))
    }

    /// Frees the unused space of a connection that is not read from for a while. The buffer of a large frame stays.
    pub(crate) fn shrink(&mut self) {
        if self.large_frame_bytes().is_none() {
            self.drop_taken();
            self.buffer.shrink_to_fit();
        }
    }

    /// The size of the buffer of a large frame, from the moment at which [`FrameCutter::space`] would allocate it.
    pub(crate) fn large_frame_bytes(&self) -> Option<usize> {
        let received = self.pending().len();
        let missing = self.missing_bytes()?;
        (received >= SMALL_FRAME_BYTES_MAX).then_some(received + missing)
    }

    /// Whether all received bytes have left in frames.
    pub fn is_empty(&self) -> bool {
        self.pending().is_empty()
    }

    /// The bytes that the next frame still lacks; `None` if it is whole, or its length is not known.
    fn missing_bytes(&self) -> Option<usize> {
        let frame_bytes = self.announced_bytes().ok()??;
        frame_bytes.checked_sub(self.pending().len()).filter(|&missing| missing > 0)
    }

    /// The size of the next frame with its length field; `None` until that field has arrived.
    fn announced_bytes(&self) -> Result<Option<usize>, FrameError> {
        let Some(length) = self.pending().first_chunk::<LENGTH_BYTES>() else { return Ok(None) };
        let found = i32::from_be_bytes(*length);
        let length = usize::try_from(found).ok().filter(|&length| length <= self.frame_bytes_max);
        let length = length.ok_or(FrameError { found, allowed: self.frame_bytes_max })?;
        Ok(Some(LENGTH_BYTES + length))
    }

    fn pending(&self) -> &[u8] {
        &self.buffer[self.taken..]
    }

    fn drop_taken(&mut self) {
        self.buffer.drain(..self.taken);
        self.taken = 0;
    }
}

/// The size of the length field.
pub const LENGTH_BYTES: usize = 4;

/// The largest frame that needs no buffer of its own, and the size of a read of such frames.
pub(crate) const SMALL_FRAME_BYTES_MAX: usize = 32 << 10;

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
                cutter.space().extend_from_slice(chunk);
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
            cutter.space().extend_from_slice(&length.to_be_bytes());
            let error = cutter.next_frame().expect_err("too long");
            assert_eq!(error.to_string(), format!("frame length: expected 0 to 5 bytes, {text}"));
        }
    }

    #[test]
    fn a_frame_larger_than_the_buffer_is_collected() {
        let body = vec![7u8; 200_000];
        let mut cutter = FrameCutter::new(1 << 20);
        cutter.space().extend_from_slice(&200_000u32.to_be_bytes());
        cutter.space().extend_from_slice(&body);
        assert_eq!(cutter.next_frame().expect("allowed").expect("whole"), body);
    }

    /// A node keeps the records of thousands of connections that have ended.
    #[test]
    fn a_small_frame_does_not_keep_the_read_buffer() {
        let mut cutter = FrameCutter::new(5);
        cutter.space().extend_from_slice(&[0, 0, 0, 3, 7, 7, 7]);
        let frame = cutter.next_frame().expect("allowed").expect("whole");
        drop(cutter);
        let frame = frame.try_into_mut().expect("the frame has no other owner");
        assert!(frame.capacity() < 100, "{} bytes for 3", frame.capacity());
    }

    #[test]
    fn a_connection_between_frames_keeps_no_buffer() {
        let stream = [&200_000u32.to_be_bytes()[..], &[7; 200_000], &[0, 0, 0, 1, 7]].concat();
        let mut cutter = FrameCutter::new(1 << 20);
        let (mut rest, mut sizes) = (&stream[..], Vec::new());
        while !rest.is_empty() {
            let space = cutter.space();
            let (read, later) = rest.split_at(rest.len().min(space.capacity() - space.len()));
            space.extend_from_slice(read);
            rest = later;
            sizes.extend(cutter.next_frame().expect("allowed").map(|frame| frame.len()));
            cutter.shrink();
        }
        assert_eq!((sizes, cutter.buffer.capacity()), (vec![200_000, 1], 0));
    }

    #[test]
    fn a_gather_list_arrives_in_one_piece() {
        let frame = Frame { parts: smallvec![Bytes::from_static(b"\0\0\0\x05ab"), Bytes::from_static(b"cde")] };
        assert_eq!((frame.size_bytes(), &frame.payload()[..]), (9, &b"abcde"[..]));
    }
}
