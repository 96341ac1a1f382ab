//! Every way in which the test of all cases damages one file: a flipped bit in each field, a cut, zeros, and removal.

use bytes::Bytes;

use crate::log::FileName;
use crate::record::Batches;

/// The name of a harm, and the content that it leaves; `None` for a missing file.
pub(super) type Harm = (String, Option<Vec<u8>>);

/// All harms of a file with this content.
pub(super) fn harms_of(file: FileName, content: &[u8]) -> Vec<Harm> {
    let fields = match file {
        FileName::Segment(_) | FileName::Snapshot(_) => batch_fields(content),
        FileName::Index(_) => entry_fields(content, &[("offset", 4), ("position", 4)]),
        FileName::TimeIndex(_) => entry_fields(content, &[("time", 8), ("offset", 4)]),
        _ => text_fields(content),
    };
    let flip = |(name, at): (String, usize)| {
        let mut flipped = content.to_vec();
        flipped[at] ^= 1;
        (name, Some(flipped))
    };
    let whole = [
        ("cut".to_owned(), Some(content[..content.len() / 2].to_vec())),
        ("zeros".to_owned(), Some(vec![0; content.len()])),
        ("removed".to_owned(), None),
    ];
    fields.into_iter().map(flip).chain(whole).collect()
}

/// The last byte of each field of the first, the second and the last batch.
fn batch_fields(content: &[u8]) -> Vec<(String, usize)> {
    let bytes = Bytes::copy_from_slice(content);
    let sizes: Vec<usize> = Batches::of(&bytes).map_while(Result::ok).map(|batch| batch.size_bytes()).collect();
    let mut fields = Vec::new();
    for (index, size) in sizes.iter().enumerate() {
        let batch = match index {
            _ if index + 1 == sizes.len() => "last",
            0 => "first",
            1 => "second",
            _ => continue,
        };
        let from: usize = sizes[..index].iter().sum();
        let ends = BATCH_FIELD_ENDS.into_iter().chain([("records", *size)]);
        fields.extend(ends.map(|(field, end)| (format!("{batch}.{field}"), from + end - 1)));
    }
    fields
}

/// The last byte of each field of the first and the last entry of an index.
fn entry_fields(content: &[u8], fields: &[(&str, usize)]) -> Vec<(String, usize)> {
    let entry_bytes: usize = fields.iter().map(|(_, bytes)| bytes).sum();
    let mut places = Vec::new();
    for (entry, mut end) in [("first", 0), ("last", content.len() - entry_bytes)] {
        for (field, bytes) in fields {
            end += bytes;
            places.push((format!("{entry}.{field}"), end - 1));
        }
    }
    places
}

/// The last byte of each word and number. Another `directory.id` gives another valid file, which no node can tell from its own.
fn text_fields(content: &[u8]) -> Vec<(String, usize)> {
    let is_part = |at: usize| content.get(at).is_some_and(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(byte));
    let is_directory_id = |at: &usize| {
        content[..*at].rsplit(|byte| *byte == b'\n').next().is_some_and(|line| line.starts_with(b"directory.id="))
    };
    let ends = (0..content.len()).filter(|&at| is_part(at) && !is_part(at + 1));
    (1..).zip(ends).filter(|(_, at)| !is_directory_id(at)).map(|(number, at)| (format!("word{number}"), at)).collect()
}

/// The fields in the header of a batch, and the position after each.
const BATCH_FIELD_ENDS: [(&str, usize); 13] = [
    ("offset", 8),
    ("length", 12),
    ("epoch", 16),
    ("magic", 17),
    ("crc", 21),
    ("attributes", 23),
    ("last_offset", 27),
    ("first_time", 35),
    ("max_time", 43),
    ("producer", 51),
    ("producer_epoch", 53),
    ("sequence", 57),
    ("count", 61),
];
