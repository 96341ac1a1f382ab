//! Reads an answer as most cores write it: with the fields of the protocol, and names without escapes.
//!
//! `reply` returns `None` for any other line. Serde then reads that line again: it takes several times as long, and
//! says what is wrong.

use memchr::memchr;

use crate::raft::RoleKind;
use crate::sim::adapter_protocol::answer::{Answer, Output};
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::entries::{Entry, Stored};
use crate::sim::adapter_protocol::labels::Label;
use crate::sim::adapter_protocol::messages::Facts;

/// Reads a line that holds one answer.
pub(crate) fn reply(line: &[u8]) -> Option<Answer> {
    let mut text = Text(line);
    text.take(b'[')?;
    let answer = text.answer()?;
    text.take(b']')?;
    text.0.is_empty().then_some(answer)
}

/// The rest of a line.
struct Text<'l>(&'l [u8]);

/// The fields of one output, each if it was there.
#[derive(Default)]
struct Given<'l> {
    kind: &'l [u8],
    dest: Option<u64>,
    connection: Option<i64>,
    address: Option<&'l [u8]>,
    file: Option<&'l [u8]>,
    to: Option<&'l [u8]>,
    at: Option<u64>,
    length: Option<u64>,
    bytes: Option<Blob>,
    id: Option<u64>,
    in_reply_to: Option<u64>,
    offset: Option<u64>,
    records: Option<Vec<(u64, Blob)>>,
    end: Option<u64>,
    digest: Option<u64>,
    facts: Facts,
    label: Option<&'l [u8]>,
    ok: Option<bool>,
    metadata: bool,
    from: Option<u64>,
    last_epoch: Option<u32>,
    entries: Vec<Entry>,
    name: Option<&'l [u8]>,
    count: Option<u32>,
    text: Option<&'l [u8]>,
}

impl<'l> Text<'l> {
    fn answer(&mut self) -> Option<Answer> {
        let mut answer = Answer::default();
        self.object(|text, name| {
            match name {
                b"next" => answer.next = Some(text.number()?),
                b"stalled" => answer.stalled = text.truth()?,
                b"outputs" => answer.outputs = text.list(Text::output)?,
                _ => return None,
            }
            Some(())
        })?;
        Some(answer)
    }

    fn output(&mut self) -> Option<Output> {
        let mut given = Given::default();
        self.object(|text, name| text.field(name, &mut given))?;
        let Given { from, end, ok, last_epoch, facts: Facts { epoch, vote, high_watermark, .. }, .. } = given;
        Some(match given.kind {
            b"label" => {
                let (kind, high_watermark) = (text(given.label)?, high_watermark.flatten());
                Output::Label(Box::new(Label { kind, epoch, ok, from, end, last_epoch, high_watermark }))
            }
            b"stored" => {
                let (file, vote, entries) = (Some(text(given.file)?), vote.flatten(), given.entries);
                Output::Stored(Box::new(Stored { file, epoch, vote, from, entries, ..Stored::default() }))
            }
            b"send" => Output::Send { dest: given.dest?.try_into().ok()?, bytes: given.bytes? },
            b"connect" => Output::Connect { connection: given.connection?, address: text(given.address)? },
            b"frame" => Output::Frame { connection: given.connection?, bytes: given.bytes? },
            b"close" => Output::Close { connection: given.connection?, reset: false },
            b"write" => Output::Write { file: text(given.file)?, at: given.at?, bytes: given.bytes? },
            b"truncate" => Output::Truncate { file: text(given.file)?, length: given.length? },
            b"rename" => Output::Rename { file: text(given.file)?, to: text(given.to)? },
            b"remove" => Output::Remove { file: text(given.file)? },
            b"sync" => Output::Sync { file: text(given.file)?, metadata: given.metadata },
            b"begin_sync" => {
                Output::BeginSync { id: given.id?, file: Some(text(given.file)?), metadata: given.metadata }
            }
            b"make_directory" => Output::MakeDirectory { file: text(given.file)?, durable: false },
            b"sync_names" => Output::SyncNames {},
            b"append_ok" => Output::AppendOk { in_reply_to: given.in_reply_to?, offset: given.offset? },
            b"read_ok" => Output::ReadOk { in_reply_to: given.in_reply_to?, records: given.records?, end: given.end? },
            b"applied" => Output::Applied { end: given.end?, digest: given.digest? },
            b"view" => Output::View(given.facts),
            b"invoke_ok" => Output::InvokeOk { in_reply_to: given.in_reply_to?, text: text(given.text)? },
            b"held" => Output::Held { name: text(given.name)?, count: given.count? },
            b"happened" => Output::Happened { name: text(given.name)?, count: given.count? },
            _ => return None,
        })
    }

    fn field(&mut self, name: &[u8], given: &mut Given<'l>) -> Option<()> {
        match name {
            b"type" => given.kind = self.name()?,
            b"dest" => given.dest = Some(self.number()?),
            b"connection" => given.connection = Some(self.signed()?),
            b"address" => given.address = Some(self.name()?),
            b"file" => given.file = Some(self.name()?),
            b"to" => given.to = Some(self.name()?),
            b"at" => given.at = Some(self.number()?),
            b"length" => given.length = Some(self.number()?),
            b"bytes" => given.bytes = Some(self.blob()?),
            b"id" => given.id = Some(self.number()?),
            b"in_reply_to" => given.in_reply_to = Some(self.number()?),
            b"offset" => given.offset = Some(self.number()?),
            b"records" => given.records = Some(self.list(Text::record)?),
            b"end" => given.end = Some(self.number()?),
            b"digest" => given.digest = Some(self.number()?),
            b"kind" => given.label = Some(self.name()?),
            b"metadata" => given.metadata = self.truth()?,
            b"ok" => given.ok = Some(self.truth()?),
            b"from" => given.from = Some(self.number()?),
            b"last_epoch" => given.last_epoch = Some(self.node()?),
            b"entries" => given.entries = self.list(Text::entry)?,
            b"name" => given.name = Some(self.name()?),
            b"text" => given.text = Some(self.name()?),
            b"count" => given.count = Some(self.node()?),
            b"role" => {
                let name = self.name()?;
                given.facts.role = Some(RoleKind::ALL.into_iter().find(|role| role.name().as_bytes() == name)?);
            }
            b"epoch" => given.facts.epoch = Some(self.node()?),
            b"leader" => given.facts.leader = Some(self.if_known(Text::node)?),
            b"vote" => given.facts.vote = Some(self.if_known(Text::node)?),
            b"high_watermark" => given.facts.high_watermark = Some(self.if_known(Text::number)?),
            b"log_end" => given.facts.log_end = Some(self.number()?),
            b"voters" => given.facts.voters = Some(self.list(Text::node)?),
            _ => return None,
        }
        Some(())
    }

    fn record(&mut self) -> Option<(u64, Blob)> {
        self.take(b'[')?;
        let offset = self.number()?;
        self.take(b',')?;
        let value = self.blob()?;
        self.take(b']')?;
        Some((offset, value))
    }

    fn entry(&mut self) -> Option<Entry> {
        self.take(b'[')?;
        let epoch = self.node()?;
        self.take(b',')?;
        let checksum = self.node()?;
        self.take(b']')?;
        Some(Entry(epoch, checksum, None))
    }

    fn truth(&mut self) -> Option<bool> {
        let is_true = self.0.starts_with(b"true");
        self.0 = self.0.strip_prefix(if is_true { &b"true"[..] } else { b"false" })?;
        Some(is_true)
    }

    /// Calls `field` for each field, behind its colon.
    fn object(&mut self, mut field: impl FnMut(&mut Text<'l>, &'l [u8]) -> Option<()>) -> Option<()> {
        self.take(b'{')?;
        if self.take(b'}').is_some() {
            return Some(());
        }
        loop {
            let name = self.name()?;
            self.take(b':')?;
            field(self, name)?;
            if self.take(b',').is_none() {
                return self.take(b'}');
            }
        }
    }

    fn list<T>(&mut self, element: impl Fn(&mut Text<'l>) -> Option<T>) -> Option<Vec<T>> {
        let mut list = Vec::new();
        self.take(b'[')?;
        if self.take(b']').is_some() {
            return Some(list);
        }
        loop {
            list.push(element(self)?);
            if self.take(b',').is_none() {
                return self.take(b']').map(|()| list);
            }
        }
    }

    /// `null` is a fact that the node does not know.
    fn if_known<T>(&mut self, fact: impl Fn(&mut Text<'l>) -> Option<T>) -> Option<Option<T>> {
        match self.0.strip_prefix(b"null") {
            Some(rest) => {
                self.0 = rest;
                Some(None)
            }
            None => fact(self).map(Some),
        }
    }

    fn blob(&mut self) -> Option<Blob> {
        self.take(b'"')?;
        let (text, rest) = self.0.split_at(memchr(b'"', self.0)?);
        self.0 = &rest[1..];
        Blob::parse(text)
    }

    /// A text without escapes and control characters.
    fn name(&mut self) -> Option<&'l [u8]> {
        self.take(b'"')?;
        let length = self.0.iter().position(|byte| matches!(byte, ..b' ' | b'"' | b'\\'))?;
        let (name, rest) = self.0.split_at(length);
        self.0 = rest;
        self.take(b'"')?;
        Some(name)
    }

    fn node(&mut self) -> Option<u32> {
        self.number()?.try_into().ok()
    }

    fn signed(&mut self) -> Option<i64> {
        let is_negative = self.take(b'-').is_some();
        let number = i64::try_from(self.number()?).ok()?;
        Some(if is_negative { -number } else { number })
    }

    fn number(&mut self) -> Option<u64> {
        let digits = self.0.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let (number, rest) = self.0.split_at(digits);
        let is_plain = (1..=DIGITS_MAX).contains(&digits) && (digits == 1 || number[0] != b'0');
        self.0 = rest;
        is_plain.then(|| number.iter().fold(0, |number, digit| number * 10 + u64::from(digit - b'0')))
    }

    #[inline]
    fn take(&mut self, byte: u8) -> Option<()> {
        let (first, rest) = self.0.split_first()?;
        self.0 = if *first == byte { rest } else { return None };
        Some(())
    }
}

fn text(name: Option<&[u8]>) -> Option<String> {
    Some(std::str::from_utf8(name?).ok()?.to_owned())
}

/// Every number with so many digits fits into 64 bits.
const DIGITS_MAX: usize = 19;

#[cfg(test)]
mod tests {
    use super::*;

    /// A message as Serde reads it, and whether this reader can read it alone.
    fn read(answer: &str) -> Result<(String, bool), String> {
        let line = format!("[{answer}]");
        let slow: Vec<Answer> = serde_json::from_str(&line).map_err(|error| error.to_string())?;
        let slow = format!("{:?}", slow[0]);
        let fast = reply(line.as_bytes()).map(|answer| format!("{answer:?}"));
        assert!(fast.iter().all(|fast| *fast == slow), "{fast:?} is not {slow}");
        Ok((slow, fast.is_some()))
    }

    #[test]
    fn an_answer_means_the_same_to_both_readers() {
        let usual = [
            "{}",
            r#"{"next":7,"outputs":[]}"#,
            r#"{"outputs":[{"type":"held","name":"a b","count":2},{"type":"happened","name":"c","count":1}]}"#,
            r#"{"outputs":[{"type":"write","file":"log","at":7,"bytes":"AAEC"},{"type":"sync","file":"log"}]}"#,
            r#"{"outputs":[{"at":7,"bytes":"AAEC","file":"log","type":"write"}],"next":0}"#,
            r#"{"outputs":[{"type":"read_ok","in_reply_to":1,"records":[[0,"AA=="],[2,""]],"end":3}]}"#,
            r#"{"outputs":[{"type":"connect","connection":-1,"address":"n1:9092"},{"type":"close","connection":0}]}"#,
            r#"{"outputs":[{"type":"view","role":"leader","epoch":3,"leader":null,"vote":0,"log_end":2,"voters":[0]}]}"#,
        ];
        for answer in usual {
            assert!(read(answer).expect("an answer").1, "{answer}");
        }
        let unusual = [
            r#"{"next":null,"outputs":[]}"#,
            r#"{"outputs":[{"type":"stopped","why":[1]}]}"#,
            r#"{ "outputs": [ { "type": "remove", "file": "\u0061" } ] }"#,
            r#"{"outputs":[{"type":"view","leader":null,"epoch":3,"mood":"good"}]}"#,
        ];
        for answer in unusual {
            assert!(!read(answer).expect("an answer").1, "{answer}");
        }
    }

    #[test]
    fn entries_and_labels_mean_the_same_to_both_readers() {
        for output in [
            r#"{"type":"stored","file":"log","epoch":3,"vote":null,"from":7,"entries":[[3,4294967295],[3,0]]}"#,
            r#"{"type":"label","kind":"append_response","epoch":3,"ok":true,"end":9}"#,
            r#"{"type":"label","kind":"any","ok":false,"from":1,"last_epoch":2,"high_watermark":null}"#,
        ] {
            let line = format!(r#"[{{"outputs":[{output}]}}]"#);
            let slow: Vec<Answer> = serde_json::from_str(&line).expect("an answer");
            assert_eq!(format!("{:?}", reply(line.as_bytes())), format!("{:?}", slow.first()));
        }
    }

    #[test]
    fn what_is_wrong_is_left_to_serde() {
        let wrong = [
            (r#"{"outputs":[{"type":"appended"}]}"#, "unknown variant `appended`, expected one of"),
            (r#"{"outputs":[{"file":"log"}]}"#, "missing field `type`"),
            (r#"{"outputs":[{"type":"sync"}]}"#, "missing field `file`"),
            (r#"{"outputs":[{"type":"frame","connection":0,"bytes":"AA"}]}"#, "no base64"),
            (r#"{"next":01}"#, "invalid number"),
            (r#"{"next":1.5}"#, "invalid type"),
        ];
        for (answer, expected) in wrong {
            assert!(reply(format!("[{answer}]").as_bytes()).is_none(), "{answer}");
            let told = read(answer).expect_err("no answer");
            assert!(told.contains(expected), "{told}");
        }
    }
}
