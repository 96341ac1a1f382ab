//! `kraftbed::record` as released. Generated; never edit it.

use crate::*;

use kraftbed::record::{self as _};
fn record_BatchBuilder(it: record::BatchBuilder) -> record::builder::BatchBuilder { it }
fn record_BatchHeader(it: record::BatchHeader) -> record::batch::BatchHeader { it }
fn record_BatchWriter(it: record::BatchWriter) -> record::writer::BatchWriter { it }
fn record_Batches<'a>(it: record::Batches<'a>) -> record::batch::Batches<'a> { it }
fn record_ClientLimits(it: record::ClientLimits) -> record::produced::ClientLimits { it }
fn record_Compression(it: record::Compression) -> record::compress::Compression { it }
fn record_ControlRecord(it: record::ControlRecord) -> record::control::ControlRecord { it }
fn record_DecodeError(it: record::DecodeError) -> record::batch::DecodeError { it }
fn record_Defect(it: record::Defect) -> record::record::Defect { it }
fn record_Fault(it: record::Fault) -> record::batch::Fault { it }
const _: usize = record::HEADER_BYTES;
const _: usize = record::INFLATED_BYTES_MAX;
fn record_InvalidRecord(it: record::InvalidRecord) -> record::record::InvalidRecord { it }
fn record_ProducerStamp(it: &record::ProducerStamp) { match it { record::ProducerStamp { id, epoch, base_sequence } => { let _: *const i64 = id; let _: *const i16 = epoch; let _: *const i32 = base_sequence; } } }
fn record_ProducerStamp_sequence_after<'s>(a: &'s record::ProducerStamp, b: u32) -> i32 { record::ProducerStamp::sequence_after(a, b) }
fn record_ProducerStamp_traits(it: record::ProducerStamp) -> impl Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_Record(it: record::Record) -> record::record::Record { it }
fn record_RecordBatch(it: record::RecordBatch) -> record::batch::RecordBatch { it }
fn record_Records(it: record::Records) -> record::record::Records { it }
fn record_RejectedRecord(it: record::RejectedRecord) -> record::record::RejectedRecord { it }
fn record_Shape<'a>(it: record::Shape<'a>) -> record::writer::Shape<'a> { it }
fn record_VoterRecord(it: record::VoterRecord) -> record::control::VoterRecord { it }
use kraftbed::record::batch::{self as _};
use kraftbed::record::builder::{self as _};
use kraftbed::record::compress::{self as _};
use kraftbed::record::control::{self as _};
use kraftbed::record::produced::{self as _};
use kraftbed::record::record::{self as _};
fn record_seal_again(a: &mut [u8]) { record::seal_again(a) }
use kraftbed::record::writer::{self as _};
fn record_batch_BatchHeader(it: &record::batch::BatchHeader) { match it { record::batch::BatchHeader { base_offset, length, leader_epoch, crc, attributes, last_offset_delta, base_timestamp, max_timestamp, producer_id, producer_epoch, base_sequence, record_count } => { let _: *const ids::Offset = base_offset; let _: *const u32 = length; let _: *const ids::Epoch = leader_epoch; let _: *const u32 = crc; let _: *const u16 = attributes; let _: *const u32 = last_offset_delta; let _: *const time::Timestamp = base_timestamp; let _: *const time::Timestamp = max_timestamp; let _: *const i64 = producer_id; let _: *const i16 = producer_epoch; let _: *const i32 = base_sequence; let _: *const u32 = record_count; } } }
fn record_batch_BatchHeader_traits(it: record::batch::BatchHeader) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_batch_Batches<'a>(it: &record::batch::Batches<'a>) { match it { record::batch::Batches { .. } => () } }
fn record_batch_Batches_of<'a>(a: &'a bytes::Bytes) -> record::batch::Batches<'a> { record::batch::Batches::of(a) }
fn record_batch_Batches_traits<'a>(it: record::batch::Batches<'a>) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_batch_Batches_traits1(it: record::batch::Batches<'_>) -> impl Iterator { it }
fn record_batch_DecodeError(it: &record::batch::DecodeError) { match it { record::batch::DecodeError { fault, at, what, expected, found } => { let _: *const record::batch::Fault = fault; let _: *const usize = at; let _: *const &'static str = what; let _: *const String = expected; let _: *const String = found; } } }
fn record_batch_DecodeError_new(a: usize, b: &'static str, c: impl Into<String>, d: impl std::fmt::Display) -> record::batch::DecodeError { record::batch::DecodeError::new(a, b, c, d) }
fn record_batch_DecodeError_traits(it: record::batch::DecodeError) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_batch_Fault(it: &record::batch::Fault) { match it { record::batch::Fault::Malformed => (), record::batch::Fault::Checksum => () } }
fn record_batch_Fault_traits(it: record::batch::Fault) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_batch_RecordBatch(it: &record::batch::RecordBatch) { match it { record::batch::RecordBatch { header, body } => { let _: *const record::batch::BatchHeader = header; let _: *const bytes::Bytes = body; } } }
fn record_batch_RecordBatch_parse(a: &bytes::Bytes) -> Result<record::batch::RecordBatch, record::batch::DecodeError> { record::batch::RecordBatch::parse(a) }
fn record_batch_RecordBatch_parse_all(a: &bytes::Bytes) -> Result<Vec<record::batch::RecordBatch>, record::batch::DecodeError> { record::batch::RecordBatch::parse_all(a) }
fn record_batch_RecordBatch_parse_produced(a: &bytes::Bytes) -> Result<record::batch::RecordBatch, record::batch::DecodeError> { record::batch::RecordBatch::parse_produced(a) }
fn record_batch_RecordBatch_encode_header<'s>(a: &'s record::batch::RecordBatch) -> [u8; 61] { record::batch::RecordBatch::encode_header(a) }
fn record_batch_RecordBatch_gather<'s>(a: &'s record::batch::RecordBatch, b: &mut Vec<bytes::Bytes>) { record::batch::RecordBatch::gather(a, b) }
fn record_batch_RecordBatch_size_bytes<'s>(a: &'s record::batch::RecordBatch) -> usize { record::batch::RecordBatch::size_bytes(a) }
fn record_batch_RecordBatch_base_offset<'s>(a: &'s record::batch::RecordBatch) -> ids::Offset { record::batch::RecordBatch::base_offset(a) }
fn record_batch_RecordBatch_end<'s>(a: &'s record::batch::RecordBatch) -> ids::Offset { record::batch::RecordBatch::end(a) }
fn record_batch_RecordBatch_leader_epoch<'s>(a: &'s record::batch::RecordBatch) -> ids::Epoch { record::batch::RecordBatch::leader_epoch(a) }
fn record_batch_RecordBatch_stamped<'s>(a: &'s record::batch::RecordBatch, b: ids::Offset, c: ids::Epoch) -> record::batch::RecordBatch { record::batch::RecordBatch::stamped(a, b, c) }
fn record_batch_RecordBatch_is_control<'s>(a: &'s record::batch::RecordBatch) -> bool { record::batch::RecordBatch::is_control(a) }
fn record_batch_RecordBatch_compression<'s>(a: &'s record::batch::RecordBatch) -> Option<record::compress::Compression> { record::batch::RecordBatch::compression(a) }
fn record_batch_RecordBatch_producer<'s>(a: &'s record::batch::RecordBatch) -> Option<record::ProducerStamp> { record::batch::RecordBatch::producer(a) }
fn record_batch_RecordBatch_validate_from_client<'s>(a: &'s record::batch::RecordBatch, b: &record::produced::ClientLimits) -> Result<record::batch::RecordBatch, record::record::InvalidRecord> { record::batch::RecordBatch::validate_from_client(a, b) }
fn record_batch_RecordBatch_records<'s>(a: &'s record::batch::RecordBatch) -> record::record::Records { record::batch::RecordBatch::records(a) }
fn record_batch_RecordBatch_each_value<'s>(a: &'s record::batch::RecordBatch, b: impl FnMut(ids::Offset, Option<&[u8]>)) -> Result<(), record::record::InvalidRecord> { record::batch::RecordBatch::each_value(a, b) }
fn record_batch_RecordBatch_first_since<'s>(a: &'s record::batch::RecordBatch, b: time::Timestamp) -> Option<(ids::Offset, time::Timestamp)> { record::batch::RecordBatch::first_since(a, b) }
fn record_batch_RecordBatch_traits(it: record::batch::RecordBatch) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_batch_seal_again(a: &mut [u8]) { record::batch::seal_again(a) }
fn record_builder_BatchBuilder(it: &record::builder::BatchBuilder) { match it { record::builder::BatchBuilder { .. } => () } }
fn record_builder_BatchBuilder_new(a: time::Timestamp) -> record::builder::BatchBuilder { record::builder::BatchBuilder::new(a) }
fn record_builder_BatchBuilder_at<'s>(a: &'s mut record::builder::BatchBuilder, b: time::Timestamp) { record::builder::BatchBuilder::at(a, b) }
fn record_builder_BatchBuilder_producer(a: record::builder::BatchBuilder, b: record::ProducerStamp) -> record::builder::BatchBuilder { record::builder::BatchBuilder::producer(a, b) }
fn record_builder_BatchBuilder_compression(a: record::builder::BatchBuilder, b: record::compress::Compression) -> record::builder::BatchBuilder { record::builder::BatchBuilder::compression(a, b) }
fn record_builder_BatchBuilder_push<'s>(a: &'s mut record::builder::BatchBuilder, b: Option<&[u8]>, c: Option<&[u8]>) { record::builder::BatchBuilder::push(a, b, c) }
fn record_builder_BatchBuilder_count<'s>(a: &'s record::builder::BatchBuilder) -> u32 { record::builder::BatchBuilder::count(a) }
fn record_builder_BatchBuilder_build(a: record::builder::BatchBuilder) -> record::batch::RecordBatch { record::builder::BatchBuilder::build(a) }
fn record_builder_BatchBuilder_control(a: ids::Offset, b: ids::Epoch, c: time::Timestamp, d: &[record::control::ControlRecord]) -> record::batch::RecordBatch { record::builder::BatchBuilder::control(a, b, c, d) }
fn record_builder_BatchBuilder_traits(it: record::builder::BatchBuilder) -> impl Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_compress_Compression(it: &record::compress::Compression) { match it { record::compress::Compression::None => (), record::compress::Compression::Gzip => (), record::compress::Compression::Snappy => (), record::compress::Compression::Lz4 => (), record::compress::Compression::Zstd => () } }
const fn record_compress_Compression_ALL() -> [record::compress::Compression; 5] { record::compress::Compression::ALL }
fn record_compress_Compression_of(a: u16) -> Option<record::compress::Compression> { record::compress::Compression::of(a) }
fn record_compress_Compression_name(a: record::compress::Compression) -> &'static str { record::compress::Compression::name(a) }
fn record_compress_Compression_parse(a: &str) -> Option<record::compress::Compression> { record::compress::Compression::parse(a) }
fn record_compress_Compression_traits(it: record::compress::Compression) -> impl Clone + Copy + Debug + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
const _: usize = record::compress::INFLATED_BYTES_MAX;
const _: u64 = record::compress::ZSTD_WINDOW_BYTES_MAX;
fn record_control_ControlRecord(it: &record::control::ControlRecord) { match it { record::control::ControlRecord::LeaderChange { leader, voters, granting } => { let _: *const ids::ReplicaId = leader; let _: *const Vec<ids::ReplicaId> = voters; let _: *const Vec<ids::ReplicaId> = granting; }, record::control::ControlRecord::SnapshotHeader { last_contained } => { let _: *const time::Timestamp = last_contained; }, record::control::ControlRecord::SnapshotFooter => (), record::control::ControlRecord::KRaftVersion(f0) => { let _: *const i16 = f0; }, record::control::ControlRecord::Voters(f0) => { let _: *const Vec<record::control::VoterRecord> = f0; }, record::control::ControlRecord::Unknown(f0) => { let _: *const i16 = f0; } } }
fn record_control_ControlRecord_parse_batch(a: &record::batch::RecordBatch) -> Result<Vec<record::control::ControlRecord>, record::batch::DecodeError> { record::control::ControlRecord::parse_batch(a) }
fn record_control_ControlRecord_parse(a: &[u8], b: &[u8]) -> Result<record::control::ControlRecord, record::batch::DecodeError> { record::control::ControlRecord::parse(a, b) }
fn record_control_ControlRecord_kind<'s>(a: &'s record::control::ControlRecord) -> i16 { record::control::ControlRecord::kind(a) }
fn record_control_ControlRecord_encode_key<'s>(a: &'s record::control::ControlRecord) -> [u8; 4] { record::control::ControlRecord::encode_key(a) }
fn record_control_ControlRecord_encode_value<'s>(a: &'s record::control::ControlRecord) -> Vec<u8> { record::control::ControlRecord::encode_value(a) }
fn record_control_ControlRecord_traits(it: record::control::ControlRecord) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_control_VoterRecord(it: &record::control::VoterRecord) { match it { record::control::VoterRecord { id, directory, endpoints, kraft_versions } => { let _: *const ids::ReplicaId = id; let _: *const ids::DirectoryId = directory; let _: *const Vec<ids::Listener> = endpoints; let _: *const (i16, i16) = kraft_versions; } } }
fn record_control_VoterRecord_traits(it: record::control::VoterRecord) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_produced_ClientLimits(it: &record::produced::ClientLimits) { match it { record::produced::ClientLimits { inflated_bytes_max, earliest, latest } => { let _: *const usize = inflated_bytes_max; let _: *const time::Timestamp = earliest; let _: *const time::Timestamp = latest; } } }
const fn record_produced_ClientLimits_at_any_time(a: usize) -> record::produced::ClientLimits { record::produced::ClientLimits::at_any_time(a) }
fn record_produced_ClientLimits_traits(it: record::produced::ClientLimits) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_record_Defect(it: &record::record::Defect) { match it { record::record::Defect::Malformed => (), record::record::Defect::UnknownCodec => (), record::record::Defect::TooLarge => (), record::record::Defect::Timestamp => (), record::record::Defect::Transactional => (), record::record::Defect::ProducerEpoch => () } }
fn record_record_Defect_traits(it: record::record::Defect) -> impl Clone + Copy + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_record_InvalidRecord(it: &record::record::InvalidRecord) { match it { record::record::InvalidRecord { reason, defect, rejected } => { let _: *const String = reason; let _: *const record::record::Defect = defect; let _: *const Vec<record::record::RejectedRecord> = rejected; } } }
fn record_record_InvalidRecord_traits(it: record::record::InvalidRecord) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Display + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_record_Record(it: &record::record::Record) { match it { record::record::Record { offset_delta, timestamp_delta, key, value, header_count, headers } => { let _: *const u32 = offset_delta; let _: *const i64 = timestamp_delta; let _: *const Option<bytes::Bytes> = key; let _: *const Option<bytes::Bytes> = value; let _: *const u32 = header_count; let _: *const bytes::Bytes = headers; } } }
fn record_record_Record_header_keys<'s>(a: &'s record::record::Record) -> Vec<String> { record::record::Record::header_keys(a) }
fn record_record_Record_traits(it: record::record::Record) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_record_Records(it: &record::record::Records) { match it { record::record::Records { .. } => () } }
fn record_record_Records_traits(it: record::record::Records) -> impl Clone + Debug + Iterator + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_record_RejectedRecord(it: &record::record::RejectedRecord) { match it { record::record::RejectedRecord { index, reason } => { let _: *const u32 = index; let _: *const String = reason; } } }
fn record_record_RejectedRecord_traits(it: record::record::RejectedRecord) -> impl Clone + Debug + Eq + PartialEq + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_writer_BatchWriter(it: &record::writer::BatchWriter) { match it { record::writer::BatchWriter { .. } => () } }
fn record_writer_BatchWriter_new(a: Vec<u8>) -> record::writer::BatchWriter { record::writer::BatchWriter::new(a) }
fn record_writer_BatchWriter_bytes_alone(a: &record::writer::Shape<'_>) -> usize { record::writer::BatchWriter::bytes_alone(a) }
fn record_writer_BatchWriter_push<'s>(a: &'s mut record::writer::BatchWriter, b: &record::writer::Shape<'_>, c: impl FnOnce(&mut [u8])) -> bool { record::writer::BatchWriter::push(a, b, c) }
fn record_writer_BatchWriter_count<'s>(a: &'s record::writer::BatchWriter) -> u32 { record::writer::BatchWriter::count(a) }
fn record_writer_BatchWriter_size_bytes<'s>(a: &'s record::writer::BatchWriter) -> usize { record::writer::BatchWriter::size_bytes(a) }
fn record_writer_BatchWriter_seal(a: record::writer::BatchWriter, b: Option<record::ProducerStamp>) -> (bytes::Bytes, u32) { record::writer::BatchWriter::seal(a, b) }
fn record_writer_BatchWriter_traits(it: record::writer::BatchWriter) -> impl Clone + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
fn record_writer_Shape<'a>(it: &record::writer::Shape<'a>) { match it { record::writer::Shape { timestamp, key, value_bytes } => { let _: *const time::Timestamp = timestamp; let _: *const Option<&'a [u8]> = key; let _: *const usize = value_bytes; } } }
fn record_writer_Shape_traits<'a>(it: record::writer::Shape<'a>) -> impl Clone + Copy + Debug + Send + Sync + std::panic::RefUnwindSafe + std::panic::UnwindSafe { it }
