//! The committed offsets of groups. Each group has one register for each partition.
//!
//! A commit is *replaced* for a fetch if another commit began after it had ended, and was certain before the fetch began.
//! A commit with an unknown outcome never ends, and neither does one whose request was repeated.

use std::collections::BTreeMap;

use crate::history::topics::checker::{At, Ended};
use crate::history::topics::records::Part;
use crate::history::topics::{AnomalyKind, Ending, TopicChecker};

#[derive(Debug, Default)]
pub(super) struct Commits {
    all: BTreeMap<u64, Commit>,
    /// The partition that has the offsets of each group.
    pub coordinators: BTreeMap<String, usize>,
    registers: Vec<Register>,
    register_numbers: BTreeMap<(String, String), usize>,
    /// The start of each fetch.
    fetches: BTreeMap<u64, At>,
    /// The answers that rest on a commit with an unknown outcome, each with that commit.
    doubtful: Vec<(Answer, Write)>,
}

#[derive(Debug, Default)]
pub(super) struct Commit {
    transaction: Option<usize>,
    ended: Ended,
    pub may_repeat: bool,
    /// With their registers.
    writes: Vec<(usize, Write)>,
}

/// The part of a commit that is about one partition.
#[derive(Clone, Copy, Debug)]
struct Write {
    commit: u64,
    offset: u64,
    began: At,
}

#[derive(Debug, Default)]
struct Register {
    /// The group and the partition, for sentences.
    name: String,
    group: String,
    by_offset: BTreeMap<u64, Vec<Write>>,
    /// From each of these times on, the certain write that began last.
    newest: Vec<(At, Write)>,
}

/// The answer to a fetch for one register.
#[derive(Clone, Copy, Debug)]
struct Answer {
    register: usize,
    offset: Option<u64>,
    began: At,
    at: At,
}

impl Commits {
    /// The number of a register.
    pub fn register(&mut self, group: &str, partition: &str) -> usize {
        *self.register_numbers.entry((group.to_owned(), partition.to_owned())).or_insert_with(|| {
            let name = format!("{partition} in group {group}");
            self.registers.push(Register { name, group: group.to_owned(), ..Register::default() });
            self.registers.len() - 1
        })
    }

    /// The write that began last among those that were certain before the fetch.
    fn newest(&self, answer: Answer) -> Option<Write> {
        let all = &self.registers[answer.register].newest;
        all[..all.partition_point(|(certain, _)| *certain < answer.began)].last().map(|(_, write)| *write)
    }

    /// The writes of the fetched offset, the latest first.
    fn candidates(&self, answer: Answer) -> impl Iterator<Item = Write> {
        let all = answer.offset.and_then(|offset| self.registers[answer.register].by_offset.get(&offset));
        let all = all.map_or(&[][..], Vec::as_slice);
        all[..all.partition_point(|write| write.began < answer.at)].iter().rev().copied()
    }
}

impl TopicChecker {
    pub(super) fn on_committing(
        &mut self,
        id: u64,
        register: usize,
        offset: u64,
        transaction: Option<u64>,
    ) -> Result<(), String> {
        let write = Write { commit: id, offset, began: self.now() };
        let transaction = transaction.map(|id| self.transaction(id));
        let commit = self.commits.all.entry(id).or_insert_with(|| Commit { transaction, ..Commit::default() });
        if commit.ended.at.is_some() {
            return Err(format!("`committing` of commit {id} after its `committed`"));
        }
        if commit.transaction != transaction {
            return Err(format!("`committing` of commit {id} has another `transaction` than before"));
        }
        if let Some(transaction) = transaction.filter(|_| commit.writes.is_empty()) {
            self.transactions[transaction].commits.push(id);
        }
        commit.writes.push((register, write));
        self.commits.registers[register].by_offset.entry(offset).or_default().push(write);
        Ok(())
    }

    pub(super) fn on_committed(&mut self, id: u64, outcome: Ending) -> Result<&mut Commit, String> {
        let now = self.now();
        let commit = self.commits.all.get_mut(&id);
        let commit = commit.ok_or_else(|| format!("`committed` of commit {id} without its `committing`"))?;
        if !commit.ended.set(outcome, now) {
            return Err(format!("a second `committed` of commit {id}, whose outcome is known"));
        }
        self.note_certain(id);
        Ok(self.commits.all.get_mut(&id).expect("invariant: a commit stays"))
    }

    pub(super) fn on_fetching(&mut self, id: u64) -> Result<(), String> {
        match self.commits.fetches.insert(id, self.now()) {
            Some(_) => Err(format!("a second `fetching` of fetch {id}")),
            None => Ok(()),
        }
    }

    pub(super) fn on_fetched(&mut self, id: u64, register: usize, offset: Option<u64>) -> Result<(), String> {
        let began = self.commits.fetches.get(&id);
        let began = *began.ok_or_else(|| format!("`fetched` of fetch {id} without its `fetching`"))?;
        let answer = Answer { register, offset, began, at: self.now() };
        let Some(write) = self.judge_answer(answer) else { return Ok(()) };
        if let Some(transaction) = self.sole_transaction(answer) {
            self.note_seen(transaction, Part::Offset(write.offset));
        }
        let commit = &self.commits.all[&write.commit];
        if commit.ended.ok().is_none() || commit.transaction.is_some() {
            self.commits.doubtful.push((answer, write));
        }
        Ok(())
    }

    pub(super) fn finish_fetches(&mut self) {
        for (answer, write) in std::mem::take(&mut self.commits.doubtful) {
            let is_explained = self.failure(write).is_none() || self.judge_answer(answer).is_some();
            if let Some(transaction) = self.sole_transaction(answer).filter(|_| is_explained) {
                self.transactions[transaction].seen.get_or_insert((Part::Offset(write.offset), answer.at));
            }
        }
    }

    /// Notes the commits of a transaction that have become certain.
    pub(super) fn note_commits_of(&mut self, transaction: usize) {
        self.transactions[transaction].commits.clone().into_iter().for_each(|id| self.note_certain(id));
    }

    /// The broken condition of durability at the coordinator of a commit's group, or at that of its transaction.
    pub(super) fn excuse_of_commit(&self, id: u64) -> Option<String> {
        let commit = &self.commits.all[&id];
        let of_write = |(register, write): &(usize, Write)| {
            self.excuse(*self.commits.coordinators.get(&self.commits.registers[*register].group)?, write.began, None)
        };
        let of_group = commit.writes.iter().find_map(of_write).or_else(|| self.unprotected.clone());
        of_group.or_else(|| self.excuse_of_coordinator(commit.transaction?))
    }

    fn note_certain(&mut self, id: u64) {
        let (commit, now) = (&self.commits.all[&id], self.now());
        if self.certain(commit).is_none() {
            return;
        }
        for &(register, write) in &commit.writes {
            let newest = &mut self.commits.registers[register].newest;
            if newest.last().is_none_or(|(_, last)| last.began < write.began) {
                newest.push((now, write));
            }
        }
    }

    /// The time from which the commit has taken effect for certain.
    fn certain(&self, commit: &Commit) -> Option<At> {
        let acknowledged = commit.ended.ok()?;
        let Some(transaction) = commit.transaction else { return Some(acknowledged) };
        Some(self.transactions[transaction].committed()?.max(acknowledged))
    }

    /// The event that shows that the write never takes effect.
    fn failure(&self, write: Write) -> Option<At> {
        let commit = &self.commits.all[&write.commit];
        let aborted = commit.transaction.and_then(|transaction| self.transactions[transaction].ended.failed());
        commit.ended.failed().filter(|_| !commit.may_repeat).or(aborted)
    }

    fn explains(&self, write: Write, newest: Option<Write>) -> bool {
        let commit = &self.commits.all[&write.commit];
        let ended = self.certain(commit).filter(|_| !commit.may_repeat);
        self.failure(write).is_none() && ended.zip(newest).is_none_or(|(ended, newest)| newest.began < ended)
    }

    /// The transaction of all writes that explain the answer, if they have the same one.
    fn sole_transaction(&self, answer: Answer) -> Option<usize> {
        if self.commits.candidates(answer).nth(CANDIDATES_MAX).is_some() {
            return None;
        }
        let newest = self.commits.newest(answer);
        let writes = self.commits.candidates(answer).filter(|&write| self.explains(write, newest));
        let mut transactions = writes.map(|write| self.commits.all[&write.commit].transaction);
        let first = transactions.next()??;
        transactions.all(|other| other == Some(first)).then_some(first)
    }

    /// Returns a write that explains the answer, or else reports the anomaly, if there is one.
    fn judge_answer(&mut self, answer: Answer) -> Option<Write> {
        let newest = self.commits.newest(answer);
        if let Some(write) = self.commits.candidates(answer).find(|&write| self.explains(write, newest)) {
            return Some(write);
        }
        let replaced = self.commits.candidates(answer).find(|&write| self.failure(write).is_none());
        match (answer.offset, replaced, newest) {
            (Some(offset), None, _) => self.report_uncommitted(answer, offset),
            (_, _, Some(newest)) => self.report_lost(answer, newest, replaced),
            _ => {}
        }
        None
    }

    fn report_uncommitted(&mut self, answer: Answer, offset: u64) {
        let write = self.commits.candidates(answer).next();
        let transaction = write.and_then(|write| self.commits.all[&write.commit].transaction);
        let aborted = transaction.map(|it| &self.transactions[it]).filter(|it| it.ended.failed().is_some());
        let truth = match (write, aborted) {
            (_, Some(aborted)) => format!("only the aborted transaction {} has sent it", aborted.id),
            (Some(_), None) => "its commit has failed for certain".to_owned(),
            (None, None) => "no client has committed it".to_owned(),
        };
        // The log of the group may have lost the abort marker.
        let excuse = aborted.and(write).and_then(|write| self.excuse_of_commit(write.commit));
        let text =
            format!("a fetch for {} got offset {offset}, but {truth}", self.commits.registers[answer.register].name);
        let events = [write.map(|write| write.began), write.and_then(|write| self.failure(write)), Some(answer.at)];
        self.report(AnomalyKind::UncommittedOffset, None, &text, &events, excuse);
    }

    fn report_lost(&mut self, answer: Answer, lost: Write, replaced: Option<Write>) {
        let (commit, name) = (&self.commits.all[&lost.commit], &self.commits.registers[answer.register].name);
        let got = answer.offset.map_or("no offset".to_owned(), |offset| format!("the earlier offset {offset}"));
        let text = format!("offset {} was committed for {name}, but a later fetch got {got}", lost.offset);
        let mut events =
            vec![replaced.map(|write| write.began), Some(lost.began), self.certain(commit), Some(answer.at)];
        let seen = commit.transaction.and_then(|transaction| Some((transaction, self.transactions[transaction].seen?)));
        let Some((transaction, (part @ Part::Record(_), at))) = seen else {
            return self.report(AnomalyKind::LostCommit, None, &text, &events, self.excuse_of_commit(lost.commit));
        };
        let is_known = self.transactions[transaction].ended.ok().is_some();
        let excuse =
            if is_known { self.excuse_of_commit(lost.commit) } else { self.excuse_of_transaction(transaction) };
        events.push(Some(at));
        let text = format!("{}, and its {text}", self.seen_words(transaction, part));
        self.report(AnomalyKind::TornTransaction, None, &text, &events, excuse);
    }
}

/// If more commits have the same offset, a fetch of it does not count as a sight of one transaction. This bounds its time.
const CANDIDATES_MAX: usize = 64;
