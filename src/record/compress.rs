//! The codecs of record batches: gzip, snappy, lz4 and zstd.
//!
//! A compressed batch has an ordinary header. Its body is the concatenation of all records, compressed by one codec.
//! The log, the wire and the disk do not decompress it: it is stored and sent as it came. It is decompressed only where
//! single records are needed: in the leader before it accepts a client's batch, in state machines, and in consumers.
//!
//! A small batch from outside may contain a huge amount of data. So decompression stops at a limit of the caller,
//! memory only grows with the data that is really there, and the buffers of each codec are limited by its format (lz4:
//! blocks of 4 MiB; zstd: [`ZSTD_WINDOW_BYTES_MAX`]).
//!
//! ```text
//!  gzip    members of RFC 1952, usually one
//!  snappy  one raw block (librdkafka, Sarama), or the stream of snappy-java ("xerial", the Java client):
//!            82 53 4e 41 50 50 59 00 │ version i32 │ compatible i32 │ (length i32 │ raw block)…
//!  lz4     one frame with independent blocks
//!  zstd    frames of RFC 8878, usually one
//! ```
//!
//! (Kafka: `CompressionType`, `Compression`, `SnappyCompression`, `Lz4BlockInputStream`.)

use std::fmt;
use std::io::Read;
use std::io::Write;

use flate2::Crc;
use flate2::bufread::MultiGzDecoder;
use lz4_flex::block::{CompressTable, compress_into_with_table, decompress_into, get_maximum_output_size};
use lz4_flex::frame::{BlockMode, BlockSize, FrameDecoder, FrameEncoder, FrameInfo};
use miniz_oxide::deflate::compress_to_vec as deflate_to_vec;
use miniz_oxide::inflate::TINFLStatus;
use miniz_oxide::inflate::core::inflate_flags::TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF;
use miniz_oxide::inflate::core::{DecompressorOxide, decompress};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder as ZstdDecoder};
use ruzstd::encoding::{CompressionLevel, compress_to_vec};

/// The codec of a batch, which is in the low three bits of its attributes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Compression {
    /// The batch is not compressed.
    #[default]
    None,
    Gzip,
    /// Snappy. Written in the framing of the Java client, and read in both framings.
    Snappy,
    /// LZ4 frames.
    Lz4,
    /// Zstandard. Only allowed in Produce from version 7 on, and in Fetch from version 10 on (KIP-110).
    Zstd,
}

impl Compression {
    /// All codecs. The index of each is its number.
    pub const ALL: [Compression; 5] =
        [Compression::None, Compression::Gzip, Compression::Snappy, Compression::Lz4, Compression::Zstd];

    /// The codec in these attributes; `None` if the number is unknown.
    pub fn of(attributes: u16) -> Option<Compression> {
        Compression::ALL.get(usize::from(attributes & COMPRESSION)).copied()
    }

    /// The codec's name in Kafka's `compression.type`.
    pub fn name(self) -> &'static str {
        ["none", "gzip", "snappy", "lz4", "zstd"][self as usize]
    }

    /// The codec with this name.
    pub fn parse(name: &str) -> Option<Compression> {
        Compression::ALL.into_iter().find(|codec| codec.name() == name)
    }

    /// The codec's bits in the attributes.
    pub(in crate::record) fn bits(self) -> u16 {
        self as u16
    }
}

/// Why a body could not be decompressed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::record) enum InflateError {
    /// It is larger than this limit, in bytes.
    TooLarge(usize),
    /// The compressed data is invalid.
    Damaged(String),
}

impl fmt::Display for InflateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            InflateError::TooLarge(bytes_max) => write!(f, "more than {bytes_max} bytes"),
            InflateError::Damaged(why) => f.write_str(why),
        }
    }
}

/// Decompresses a body, up to `bytes_max` bytes.
pub(in crate::record) fn inflate(codec: Compression, body: &[u8], bytes_max: usize) -> Result<Vec<u8>, InflateError> {
    let mut out = Bounded { bytes: Vec::new(), bytes_max };
    match codec {
        Compression::None => out.extend(body)?,
        Compression::Gzip => match inflate_member(body, bytes_max) {
            Some(records) => return Ok(records),
            None => out.pour(MultiGzDecoder::new(body))?,
        },
        Compression::Snappy => inflate_snappy(body, &mut out)?,
        Compression::Lz4 => match inflate_lz4_block(body, bytes_max) {
            Some(records) => return Ok(records),
            None => inflate_lz4(body, &mut out)?,
        },
        Compression::Zstd => inflate_zstd(body, &mut out)?,
    }
    Ok(out.bytes)
}

/// Compresses records to a body.
pub(in crate::record) fn deflate(codec: Compression, records: &[u8]) -> Vec<u8> {
    const IN_MEMORY: &str = "invariant: writing to memory does not fail";
    match codec {
        Compression::None => records.to_vec(),
        Compression::Gzip => deflate_member(records),
        Compression::Snappy => deflate_xerial(records),
        Compression::Lz4 if (1..=LZ4_BLOCK_BYTES).contains(&records.len()) => deflate_lz4_block(records),
        Compression::Lz4 => {
            // As `Lz4BlockOutputStream` does: version 1, independent blocks of 64 KiB, no checksums.
            let info = FrameInfo::new().block_size(BlockSize::Max64KB).block_mode(BlockMode::Independent);
            let mut encoder = FrameEncoder::with_frame_info(info, Vec::new());
            encoder.write_all(records).expect(IN_MEMORY);
            encoder.finish().expect(IN_MEMORY)
        }
        Compression::Zstd => compress_to_vec(records, CompressionLevel::Fastest),
    }
}

/// A buffer that may not grow beyond a limit.
struct Bounded {
    bytes: Vec<u8>,
    bytes_max: usize,
}

impl Bounded {
    fn room(&self) -> usize {
        self.bytes_max - self.bytes.len()
    }

    fn extend(&mut self, bytes: &[u8]) -> Result<(), InflateError> {
        if bytes.len() > self.room() {
            return Err(InflateError::TooLarge(self.bytes_max));
        }
        self.bytes.extend_from_slice(bytes);
        Ok(())
    }

    /// Reads `from` to its end or to the limit.
    fn pour(&mut self, from: impl Read) -> Result<(), InflateError> {
        let read = from.take(self.room() as u64 + 1).read_to_end(&mut self.bytes);
        read.map_err(|error| InflateError::Damaged(error.to_string()))?;
        match self.bytes.len() > self.bytes_max {
            true => Err(InflateError::TooLarge(self.bytes_max)),
            false => Ok(()),
        }
    }
}

/// Decompresses a small body as clients write it: one gzip member without optional fields in its header. A streaming
/// decoder first allocates more memory than a small batch ever needs. `None` for any other body, also a damaged one.
fn inflate_member(body: &[u8], bytes_max: usize) -> Option<Vec<u8>> {
    let member = body.strip_prefix(&GZIP_MAGIC)?.get(GZIP_TIME_AND_SYSTEM_BYTES..)?;
    let (data, &[c0, c1, c2, c3, l0, l1, l2, l3]) = member.split_last_chunk()?;
    let length = u32::from_le_bytes([l0, l1, l2, l3]) as usize;
    if length > bytes_max.min(SMALL_BYTES_MAX) {
        return None;
    }
    let mut records = vec![0; length];
    let mut decoder = Box::<DecompressorOxide>::default();
    let end = decompress(&mut decoder, data, &mut records, 0, TINFL_FLAG_USING_NON_WRAPPING_OUTPUT_BUF);
    let mut checksum = Crc::new();
    checksum.update(&records);
    let is_whole = end == (TINFLStatus::Done, data.len(), length);
    (is_whole && checksum.sum() == u32::from_le_bytes([c0, c1, c2, c3])).then_some(records)
}

/// One gzip member, as `zlib` writes it. A streaming encoder first clears more memory than the records of a batch take.
fn deflate_member(records: &[u8]) -> Vec<u8> {
    let mut checksum = Crc::new();
    checksum.update(records);
    let length = records.len() as u32;
    let data = deflate_to_vec(records, GZIP_LEVEL);
    [&GZIP_HEADER[..], &data, &checksum.sum().to_le_bytes(), &length.to_le_bytes()].concat()
}

fn inflate_snappy(body: &[u8], out: &mut Bounded) -> Result<(), InflateError> {
    if !body.starts_with(&XERIAL_MAGIC) {
        return inflate_block(body, out);
    }
    let mut rest = body;
    while !rest.is_empty() {
        // Several streams may follow each other, as in snappy-java's reader.
        if rest.starts_with(&XERIAL_MAGIC) {
            rest = rest.get(XERIAL_HEADER_BYTES..).ok_or_else(|| damaged("a stream's header is cut short"))?;
            continue;
        }
        let (length, after) = rest.split_first_chunk().ok_or_else(|| damaged("a block's length is cut short"))?;
        let length = usize::try_from(i32::from_be_bytes(*length)).ok();
        let block = length.and_then(|length| after.split_at_checked(length));
        let (block, after) = block.ok_or_else(|| damaged("a block is longer than what is there"))?;
        inflate_block(block, out)?;
        rest = after;
    }
    Ok(())
}

/// Decompresses a raw block of snappy. Its claimed length is checked against the number of its bytes.
fn inflate_block(block: &[u8], out: &mut Bounded) -> Result<(), InflateError> {
    let claimed = snap::raw::decompress_len(block).map_err(|error| InflateError::Damaged(error.to_string()))?;
    if claimed > out.room() {
        return Err(InflateError::TooLarge(out.bytes_max));
    }
    if claimed > block.len().saturating_mul(SNAPPY_RATIO_MAX) {
        return Err(damaged("a block claims more bytes than it can hold"));
    }
    let from = out.bytes.len();
    out.bytes.resize(from + claimed, 0);
    let inflated = snap::raw::Decoder::new().decompress(block, &mut out.bytes[from..]);
    inflated.map_err(|error| InflateError::Damaged(error.to_string()))?;
    Ok(())
}

fn deflate_xerial(records: &[u8]) -> Vec<u8> {
    let mut out = XERIAL_MAGIC.to_vec();
    out.extend(XERIAL_VERSION.to_be_bytes());
    out.extend(XERIAL_VERSION.to_be_bytes());
    let mut encoder = snap::raw::Encoder::new();
    for chunk in records.chunks(XERIAL_BLOCK_BYTES) {
        let block = encoder.compress_vec(chunk).expect("invariant: a block of 32 KiB is not too large for snappy");
        out.extend((block.len() as u32).to_be_bytes());
        out.extend(block);
    }
    out
}

fn inflate_lz4(mut body: &[u8], out: &mut Bounded) -> Result<(), InflateError> {
    // Java's reader refuses blocks that depend on each other, so some consumers could not read a log that contains
    // them.
    let is_kafkas = body.starts_with(&LZ4_MAGIC) && body.get(4).is_some_and(|flags| flags & LZ4_INDEPENDENT != 0);
    if !is_kafkas {
        return Err(damaged("not a frame with independent blocks"));
    }
    let frame = body;
    out.pour(FrameDecoder::new(&mut body))?;
    if !body.is_empty() {
        return Err(InflateError::Damaged(format!("{} bytes after the frame", body.len())));
    }
    // The decoder accepts a frame that is cut short there, and Java's reader refuses it.
    let checksum_bytes = if frame[4] & LZ4_HAS_CHECKSUM != 0 { 4 } else { 0 };
    match frame[..frame.len() - checksum_bytes].ends_with(&LZ4_END) {
        true => Ok(()),
        false => Err(damaged("the end of the frame is missing")),
    }
}

/// Decompresses a small frame as the Java client and [`deflate_lz4_block`] write it: one block. A streaming decoder first
/// clears more memory than a small batch ever needs. `None` for any other frame, also a damaged one.
fn inflate_lz4_block(body: &[u8], bytes_max: usize) -> Option<Vec<u8>> {
    let (info, rest) = body.strip_prefix(&LZ4_HEADER)?.split_first_chunk()?;
    let info = u32::from_le_bytes(*info);
    let block = rest.strip_suffix(&LZ4_END)?;
    let is_whole = !block.is_empty() && block.len() == (info & !LZ4_UNCOMPRESSED) as usize;
    let room = bytes_max.min(LZ4_BLOCK_BYTES);
    if !is_whole || block.len() > room {
        return None;
    }
    if info & LZ4_UNCOMPRESSED != 0 {
        return Some(block.to_vec());
    }
    let mut records = vec![0; room.min(block.len() * LZ4_USUAL_RATIO)];
    let length = decompress_into(block, &mut records).ok()?;
    records.truncate(length);
    Some(records)
}

/// A frame of one block, with the bytes that [`FrameEncoder`] would write.
fn deflate_lz4_block(records: &[u8]) -> Vec<u8> {
    let mut block = vec![0; get_maximum_output_size(records.len())];
    let length = compress_into_with_table(records, &mut block, &mut CompressTable::large());
    let length = length.expect("invariant: the buffer has the greatest size of a block");
    let (info, data) = match length < records.len() {
        true => (length as u32, &block[..length]),
        false => (records.len() as u32 | LZ4_UNCOMPRESSED, records),
    };
    [&LZ4_HEADER[..], &info.to_le_bytes(), data, &LZ4_END].concat()
}

fn inflate_zstd(mut body: &[u8], out: &mut Bounded) -> Result<(), InflateError> {
    loop {
        let mut decoder = ZstdDecoder::new();
        decoder.set_max_window_size(ZSTD_WINDOW_BYTES_MAX);
        decoder.init(&mut body).map_err(|error| InflateError::Damaged(error.to_string()))?;
        if claimed_bytes(body) > out.room() {
            return Err(InflateError::TooLarge(out.bytes_max));
        }
        while !decoder.is_finished() {
            let decoded = decoder.decode_blocks(&mut body, BlockDecodingStrategy::UptoBlocks(1));
            decoded.map_err(|error| InflateError::Damaged(error.to_string()))?;
            out.extend(&decoder.collect().unwrap_or_default())?;
        }
        let (claimed, found) = (decoder.get_checksum_from_data(), decoder.get_calculated_checksum());
        if claimed.is_some() && claimed != found {
            return Err(damaged("the checksum of the content does not match"));
        }
        if body.is_empty() {
            return Ok(());
        }
    }
}

/// The least number of bytes in these blocks of a zstd frame. Only compressed blocks do not tell their size. A body of a
/// few bytes can repeat one byte a million times, and is refused before that.
fn claimed_bytes(mut blocks: &[u8]) -> usize {
    let mut claimed = 0;
    while let Some((&[low, middle, high], rest)) = blocks.split_first_chunk() {
        let header = u32::from_le_bytes([low, middle, high, 0]);
        let size = (header >> 3) as usize;
        let (stored, content) = match header >> 1 & 3 {
            ZSTD_RAW => (size, size),
            ZSTD_REPEATED => (1, size),
            _ => (size, 0),
        };
        claimed += content;
        blocks = if header & ZSTD_LAST == 0 { rest.get(stored..).unwrap_or_default() } else { &[] };
    }
    claimed
}

fn damaged(why: &str) -> InflateError {
    InflateError::Damaged(why.into())
}

/// The most bytes of records in any body after decompression, 32 MiB. Readers of the log and nodes use this limit. A
/// batch of 8 MiB reaches it at a compression of four to one.
pub const INFLATED_BYTES_MAX: usize = 32 << 20;

/// The largest window that zstd accepts by default (`ZSTD_WINDOWLOG_LIMIT_DEFAULT`); level 22 uses it. The memory is
/// reserved, but only used as far as there is data.
pub const ZSTD_WINDOW_BYTES_MAX: u64 = 128 << 20;

/// In the header of a zstd block: the bit of the last block, and the types of blocks that are not compressed.
const ZSTD_LAST: u32 = 1;
const ZSTD_RAW: u32 = 0;
const ZSTD_REPEATED: u32 = 1;

/// The largest body that is decompressed at once.
const SMALL_BYTES_MAX: usize = 64 << 10;
/// The first bytes of a gzip member: the magic, the method deflate, and no optional fields.
const GZIP_MAGIC: [u8; 4] = [0x1f, 0x8b, 8, 0];
/// The rest of a gzip header: the time, the level and the operating system.
const GZIP_TIME_AND_SYSTEM_BYTES: usize = 6;
/// The whole header of a member without a time, a level and an operating system.
const GZIP_HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];
/// The default level of `zlib`, and of Kafka's clients.
const GZIP_LEVEL: u8 = 6;
/// The first bytes of a stream of snappy-java.
const XERIAL_MAGIC: [u8; 8] = *b"\x82SNAPPY\0";
/// The size of the magic, the version, and the oldest compatible version.
const XERIAL_HEADER_BYTES: usize = 16;
const XERIAL_VERSION: u32 = 1;
/// The default block size of snappy-java.
const XERIAL_BLOCK_BYTES: usize = 32 << 10;
/// The greatest compression of snappy: an element of three bytes copies at most 64.
const SNAPPY_RATIO_MAX: usize = 22;
const LZ4_MAGIC: [u8; 4] = 0x184d_2204u32.to_le_bytes();
/// The flag that says that the blocks of a frame do not depend on each other.
const LZ4_INDEPENDENT: u8 = 0x20;

/// The flag that says that a checksum of the content follows the end mark.
const LZ4_HAS_CHECKSUM: u8 = 0x04;
/// The header of the frames that Kafka's clients write: independent blocks of 64 KiB at most, no checksums.
const LZ4_HEADER: [u8; 7] = [0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82];
const LZ4_BLOCK_BYTES: usize = 64 << 10;
/// The flag in the length of a block that is not compressed.
const LZ4_UNCOMPRESSED: u32 = 1 << 31;
/// Instead of a length, the end of a frame.
const LZ4_END: [u8; 4] = [0; 4];
/// Blocks with a greater compression are decompressed by the streaming decoder.
const LZ4_USUAL_RATIO: usize = 8;

/// The bits of the attributes for the codec.
pub(in crate::record) const COMPRESSION: u16 = 0x07;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_gzip_member_is_decompressed_at_once() {
        let records = b"records, records, records".repeat(40);
        let body = deflate(Compression::Gzip, &records);
        assert_eq!(inflate_member(&body, records.len()).as_deref(), Some(&records[..]));

        let mut damaged = body.clone();
        *damaged.last_mut().expect("a length") += 1;
        let two = [&body[..], &body[..]].concat();
        let mut named = flate2::GzBuilder::new().filename("a").write(Vec::new(), flate2::Compression::default());
        named.write_all(&records).expect("a buffer");
        let named = named.finish().expect("a buffer");
        for other in [&damaged, &two, &named, &body[..5].to_vec()] {
            assert_eq!(inflate_member(other, usize::MAX), None);
        }
        assert_eq!(inflate_member(&body, records.len() - 1), None, "larger than allowed");
        let whole = |body: &[u8]| inflate(Compression::Gzip, body, 1 << 20);
        assert_eq!((whole(&two), whole(&named)), (Ok(records.repeat(2)), Ok(records)));
        assert!(whole(&damaged).is_err());
    }

    /// Inputs of many sizes: repetitive, and hardly compressible.
    fn samples() -> impl Iterator<Item = Vec<u8>> {
        let mut prng = crate::prng::Prng::new(7, 0);
        let sizes = [1, 2, 12, 13, 64, 500, 4_000, 40_000, LZ4_BLOCK_BYTES, LZ4_BLOCK_BYTES + 1, 200_000];
        sizes.into_iter().flat_map(move |size| {
            let noise: Vec<u8> = (0..size).map(|_| prng.below(256) as u8).collect();
            let words = (0..size).map(|at| noise[at / 9 % 40 % size] ^ (at % 9) as u8).collect();
            [noise, words]
        })
    }

    #[test]
    fn bodies_are_the_same_as_those_of_the_streaming_encoders() {
        for records in samples() {
            let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
            gzip.write_all(&records).expect("a buffer");
            assert_eq!(deflate(Compression::Gzip, &records), gzip.finish().expect("a buffer"), "{}", records.len());

            let info = FrameInfo::new().block_size(BlockSize::Max64KB).block_mode(BlockMode::Independent);
            let mut lz4 = FrameEncoder::with_frame_info(info, Vec::new());
            lz4.write_all(&records).expect("a buffer");
            assert_eq!(deflate(Compression::Lz4, &records), lz4.finish().expect("a buffer"), "{}", records.len());
        }
    }

    #[test]
    fn a_block_of_lz4_is_decompressed_as_in_a_stream() {
        for records in samples() {
            let body = deflate(Compression::Lz4, &records);
            let at_once = inflate_lz4_block(&body, usize::MAX);
            assert!(at_once.is_none_or(|found| found == records), "{}", records.len());
            assert_eq!(inflate(Compression::Lz4, &body, records.len()), Ok(records.clone()));
            let too_large = InflateError::TooLarge(records.len() - 1);
            assert_eq!(inflate(Compression::Lz4, &body, records.len() - 1), Err(too_large));
            assert!(inflate(Compression::Lz4, &body[..body.len() - 1], records.len()).is_err());
        }
    }

    #[test]
    fn zstd_is_decompressed_up_to_the_limit() {
        for records in samples() {
            let body = deflate(Compression::Zstd, &records);
            let whole = |body: &[u8], bytes_max| inflate(Compression::Zstd, body, bytes_max);
            assert_eq!(whole(&body, records.len()), Ok(records.clone()));
            assert_eq!(whole(&body, records.len() - 1), Err(InflateError::TooLarge(records.len() - 1)));
            assert_eq!(whole(&[&body[..], &body[..]].concat(), 2 * records.len()), Ok(records.repeat(2)));
            assert!(whole(&body[..body.len() - 1], records.len()).is_err());
        }
    }
}
