//! The checksum of an answer, for the digest of a run.
//!
//! It comes from the values of the answer and not from its line, so that the digest depends neither on log lines nor on how
//! an adapter writes its JSON.

use crate::digest::Digest;
use crate::sim::adapter_protocol::answer::{Answer, Output, ToldKeys};
use crate::sim::adapter_protocol::messages::Facts;

impl Answer {
    /// A checksum of all that it says, apart from log lines.
    pub fn checksum(&self) -> u64 {
        let mut digest = Digest::new();
        digest.word(known(self.next));
        self.outputs.iter().for_each(|output| fold(output, &mut digest));
        digest.value()
    }
}

/// Adds an output to a checksum: a number or a name for its type, then its fields.
fn fold(output: &Output, digest: &mut Digest) {
    match output {
        Output::Send { dest, bytes } => add(digest, &[1, u64::from(*dest)], &[&bytes.0]),
        Output::Connect { connection, address } => add(digest, &[2, *connection as u64], &[address.as_bytes()]),
        Output::Frame { connection, bytes } => add(digest, &[3, *connection as u64], &[&bytes.0]),
        Output::Close { connection, reset: false } => add(digest, &[4, *connection as u64], &[]),
        Output::Close { connection, reset: true } => add_named(digest, b"reset", &[*connection as u64]),
        Output::Window { connection, end } => add_named(digest, b"window", &[*connection as u64, *end]),
        Output::Write { file, at, bytes } => add(digest, &[5, *at], &[file.as_bytes(), &bytes.0]),
        Output::Truncate { file, length } => add(digest, &[6, *length], &[file.as_bytes()]),
        Output::Rename { file, to } => add(digest, &[7], &[file.as_bytes(), to.as_bytes()]),
        Output::Remove { file } => add(digest, &[8], &[file.as_bytes()]),
        Output::Sync { file, .. } => add(digest, &[9], &[file.as_bytes()]),
        Output::SyncNames {} => add(digest, &[10], &[]),
        Output::MakeDirectory { file, .. } => add(digest, &[], &[b"make_directory", file.as_bytes()]),
        Output::Link { file, to } => add(digest, &[], &[b"link", file.as_bytes(), to.as_bytes()]),
        Output::WriteFailed { file, error } => add(digest, &[*error as u64], &[b"write_failed", file.as_bytes()]),
        Output::AppendOk { in_reply_to, offset } => add(digest, &[11, *in_reply_to, *offset], &[]),
        Output::ReadOk { in_reply_to, records, end } => {
            add(digest, &[12, *in_reply_to, *end, records.len() as u64], &[]);
            records.iter().for_each(|(offset, value)| add(digest, &[*offset], &[&value.0]));
        }
        Output::Error { in_reply_to: id, code, text } => add(digest, &[13, *id, u64::from(*code)], &[text.as_bytes()]),
        Output::Applied { end, digest: machine } => add(digest, &[14, *end, *machine], &[]),
        Output::View(facts) => add_view(digest, facts),
        Output::Stopped {} => add(digest, &[16], &[]),
        Output::Crashed { text } => add(digest, &[17], &[text.as_bytes()]),
        Output::Spins { text } => add(digest, &[], &[b"spins", text.as_bytes()]),
        Output::InvokeOk { in_reply_to, text } => add(digest, &[*in_reply_to], &[b"invoke_ok", text.as_bytes()]),
        Output::Used { list, name } => add(digest, &[], &[list.as_bytes(), name.as_bytes()]),
        Output::Held { name, count } | Output::Happened { name, count } => add_count(digest, name, *count),
        Output::StoryEvent { number, text } => add_count(digest, text, *number),
        Output::Broken(broken) => add(digest, &[], &[b"broken", broken.name.as_bytes()]),
        Output::TopicEvent(event) => event.fold(digest),
        Output::AimFault { pause_ms } => add_count(digest, "aim_fault", pause_ms.unwrap_or(0)),
        Output::Paused { ms, .. } => add_named(digest, b"paused", &[*ms]),
        Output::Leads { leads, partition } => add_count(digest, partition.as_deref().unwrap_or("leads"), *leads),
        Output::Listen { port, open } => add_named(digest, b"listen", &[u64::from(*port), u64::from(*open)]),
        Output::Log { .. } | Output::Describe { .. } | Output::BrokerEvent { .. } => {}
        Output::Leadership { epoch, leader } => {
            add_named(digest, b"leadership", &[u64::from(*epoch), leader.map_or(u64::MAX, u64::from)]);
        }
        Output::Snapshot { event, end, epoch, size } => {
            add_named(digest, b"snapshot", &[*event as u64, *end, u64::from(*epoch), *size]);
        }
        Output::Restored { end, epoch, values } => {
            add_named(digest, b"restored", &[*end, u64::from(*epoch)]);
            values.iter().for_each(|value| digest.bytes(&value.0));
        }
        Output::Cleaned { start } => add_named(digest, b"cleaned", &[*start]),
        Output::Keys(keys) => add_keys(digest, keys),
        Output::Stored(stored) | Output::Recovered(stored) => stored.fold(digest),
        Output::Label(label) => label.fold(digest),
        Output::Members(members) => members.fold(digest),
        Output::Ready {} => add_named(digest, b"ready", &[]),
        Output::StartFailed { text } => add(digest, &[], &[b"start_failed", text.as_bytes()]),
        Output::GetOk { in_reply_to, value } | Output::CasOk { in_reply_to, value } => {
            add_named(digest, value.as_ref().map_or(b"missing", |value| &value.0), &[*in_reply_to]);
        }
        Output::Watching {} => add_named(digest, b"watching", &[]),
        Output::Watched { key, value, revision } => {
            add(digest, &[known(*revision)], &[key.as_bytes(), value.as_ref().map_or(b"missing", |value| &value.0)]);
        }
        Output::ChangeOk { in_reply_to } | Output::PutOk { in_reply_to } => digest.word(*in_reply_to),
        Output::BeginSync { id, file, .. } => {
            add(digest, &[18, *id], &[file.as_deref().unwrap_or_default().as_bytes()])
        }
    }
}

fn add_view(digest: &mut Digest, Facts { role, epoch, leader, vote, high_watermark, log_end, voters }: &Facts) {
    add(digest, &[15, known(role.map(|role| role as u64)), known(*epoch), known(*log_end)], &[]);
    add(digest, &[known(leader.map(known)), known(vote.map(known)), known(high_watermark.map(known))], &[]);
    voters.iter().flatten().for_each(|voter| add(digest, &[u64::from(*voter)], &[]));
}

fn add_keys(digest: &mut Digest, keys: &ToldKeys) {
    add_named(digest, b"keys", &[keys.kraft_version as u64]);
    keys.voters.iter().for_each(|(id, _)| digest.word(u64::from(*id)));
    let directories = keys.voters.iter().map(|(_, directory)| directory).chain([&keys.vote]);
    directories.for_each(|text| digest.bytes(text.as_deref().unwrap_or_default().as_bytes()));
}

pub(crate) fn add(digest: &mut Digest, numbers: &[u64], texts: &[&[u8]]) {
    numbers.iter().for_each(|number| digest.word(*number));
    texts.iter().for_each(|text| digest.bytes(text));
}

fn add_count(digest: &mut Digest, name: &str, count: impl Into<u64>) {
    add_named(digest, name.as_bytes(), &[count.into()]);
}

fn add_named(digest: &mut Digest, name: &[u8], numbers: &[u64]) {
    digest.bytes(name);
    add(digest, numbers, &[]);
}

/// 0 for a number that is not there.
fn known(number: Option<impl Into<u64>>) -> u64 {
    number.map_or(0, |number| number.into().wrapping_add(1))
}
