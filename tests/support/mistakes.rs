//! Mistakes in the toy, in etcd's raft and in its adapter, from the history of Raft libraries and from the rules of the Raft thesis.
//!
//! A mistake in etcd's raft is an edit at a line of version 3.7.0, which is made in a copy of the module that Go has fetched.

use std::fs;
use std::path::Path;
use std::process::Command;

use Edit::{Condition, Insert, Remove, Swap};

/// One change of a core's source.
pub struct Mistake {
    /// The core, a colon, and what the core then does wrong.
    pub name: &'static str,
    place: Place,
}

enum Place {
    /// A text of the toy, and the text that replaces it.
    Toy(&'static str, &'static str),
    /// The same in a file of etcd's adapter.
    Adapter(&'static str, &'static str, &'static str),
    /// A file and a line.
    Etcd(&'static str, usize, Edit),
}

enum Edit {
    Remove,
    /// The line is an `if`, whose condition always has this value.
    Condition(bool),
    /// Replaces the first occurrence of a word.
    Swap(&'static str, &'static str),
    /// A statement before the line.
    Insert(&'static str),
}

impl Mistake {
    /// Writes the changed source into a folder, and returns the value of `--core`.
    pub fn put_into(&self, folder: &Path) -> String {
        let _ = fs::remove_dir_all(folder);
        fs::create_dir_all(folder).expect("a folder");
        match &self.place {
            Place::Toy(right, wrong) => {
                copy(&Path::new(ADAPTERS).join("toy"), folder);
                let is_in_core = fs::read_to_string(folder.join("toy.py")).expect("the toy").contains(right);
                self.replace(&folder.join(if is_in_core { "toy.py" } else { "conversation.py" }), right, wrong);
                format!("python3 '{}'", folder.join("toy.py").display())
            }
            Place::Adapter(file, right, wrong) => {
                copy(&Path::new(ADAPTERS).join("etcd"), folder);
                self.replace(&folder.join(file), right, wrong);
                let built = Command::new("go")
                    .args(["build", "-buildvcs=false", "-o", "core", "."])
                    .current_dir(folder)
                    .status();
                assert!(built.expect("Go").success(), "{}: the adapter does not compile", self.name);
                format!("'{}'", folder.join("core").display())
            }
            Place::Etcd(file, number, edit) => {
                copy_etcd(folder);
                let source = fs::read_to_string(folder.join(file)).expect("a file of the module");
                let mut lines = Vec::from_iter(source.lines().map(str::to_owned));
                let changed = edit.of(&lines[number - 1]);
                lines[number - 1] = changed.unwrap_or_else(|| panic!("{}: {file}:{number} is another line", self.name));
                fs::write(folder.join(file), lines.join("\n")).expect("a file");
                format!("etcd:{}", folder.display())
            }
        }
    }

    fn replace(&self, file: &Path, right: &str, wrong: &str) {
        let source = fs::read_to_string(file).expect("a file of the adapter");
        assert_eq!(source.matches(right).count(), 1, "{}: the source must have `{right}` once", self.name);
        fs::write(file, source.replace(right, wrong)).expect("a file");
    }
}

impl Edit {
    fn of(&self, line: &str) -> Option<String> {
        match self {
            Remove => Some(String::new()),
            Condition(value) => {
                let condition = line.trim().strip_prefix("if ")?.strip_suffix(" {")?;
                Some(format!("if {value} {} ({condition}) {{", if *value { "||" } else { "&&" }))
            }
            Swap(right, wrong) => line.contains(right).then(|| line.replacen(right, wrong, 1)),
            Insert(statement) => Some(format!("{statement}; {line}")),
        }
    }
}

fn copy_etcd(to: &Path) {
    let fetched = Command::new("go").args(["mod", "download", "-json", MODULE]).current_dir(to).output().expect("Go");
    let module: serde_json::Value = serde_json::from_slice(&fetched.stdout).expect("JSON");
    let from = module["Dir"].as_str().unwrap_or_else(|| panic!("Go cannot fetch {MODULE}: {module}"));
    copy(Path::new(from), to);
}

/// The copies can be written, unlike Go's files.
fn copy(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder");
    for entry in fs::read_dir(from).expect("a folder").map(|entry| entry.expect("a file")) {
        if entry.path().is_dir() {
            copy(&entry.path(), &to.join(entry.file_name()));
        } else {
            fs::write(to.join(entry.file_name()), fs::read(entry.path()).expect("a file")).expect("a file");
        }
    }
}

const fn toy(name: &'static str, right: &'static str, wrong: &'static str) -> Mistake {
    Mistake { name, place: Place::Toy(right, wrong) }
}

const fn adapter(name: &'static str, file: &'static str, right: &'static str, wrong: &'static str) -> Mistake {
    Mistake { name, place: Place::Adapter(file, right, wrong) }
}

const fn etcd(name: &'static str, file: &'static str, line: usize, edit: Edit) -> Mistake {
    Mistake { name, place: Place::Etcd(file, line, edit) }
}

const ADAPTERS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/cores");

const MODULE: &str = "go.etcd.io/raft/v3@v3.7.0";

/// A name ends with the commit or the ticket of a real bug of this kind, if there is one.
#[rustfmt::skip]
pub const MISTAKES: &[Mistake] = &[
    toy("toy: a restart forgets the vote", "self.change(*json.loads(line[9:]))", "self.change(*json.loads(line[9:])); self.vote = None"),
    toy("toy: a restart drops the last entry", "self.note(f\"recovered", "del self.log[-1:]; self.note(f\"recovered"),
    toy("toy: nothing is synced", "self.output(\"sync\", file=file)", "pass"),
    toy("toy: messages leave before the sync (sofa-jraft#1245)", "self.flush()\n        self.output(type", "type in (\"label\", \"send\") or self.flush()\n        self.output(type"),
    toy("toy: the journal's name is not synced", "self.output(\"sync_names\")", "pass"),
    toy("toy: a node votes twice in a term", "self.vote in (None, candidate) or", "True or"),
    toy("toy: a node repeats its answer to every candidate", "def on_ask(self, candidate, up_to_date):", "def on_ask(self, candidate, up_to_date):\n        if self.vote is not None: return self.send(candidate, \"vote\", kind=\"vote_response\", ok=True)"),
    toy("toy: a node votes for any log", " and up_to_date >= self.up_to_date()", ""),
    toy("toy: a candidate leads with half of the votes", "len(self.votes) > (len(self.others) + 1) // 2", "len(self.votes) >= (len(self.others) + 1) // 2"),
    toy("toy: votes of an earlier election count (Xraft)", "\"candidate\", None, set()", "\"candidate\", None, self.votes"),
    toy("toy: messages of an earlier term count", "if term == self.term:", "if True:"),
    toy("toy: a leader commits an entry of an earlier term (PySyncObj)", " and self.log[end - 1][0] == self.term", ""),
    toy("toy: a leader commits without a majority (openraft#1802)", "[len(self.others) // 2]", "[-1]"),
    toy("toy: a late append truncates the log (Redpanda#17895)", "if self.log[at:end] != entries:", "if self.log[at:] != entries:"),
    toy("toy: a follower keeps entries that conflict", "if self.log[at:end] != entries:", "if len(self.log) < end:"),
    toy("toy: a follower overwrites entries and keeps those behind them", "self.save(self.term, self.vote, at, entries)", "self.save(self.term, self.vote, at, entries + self.log[end:])"),
    toy("toy: a follower commits entries that it has not compared", "min(commit, end)", "min(commit, len(self.log))"),
    toy("toy: a leader acknowledges records that are not committed", "for offset in self.clients if offset < end]", "for offset in self.clients]"),

    etcd("etcd: a restart forgets the vote", "raft.go", 2043, Remove),
    etcd("etcd: a change of role forgets the vote (9d2a465)", "raft.go", 782, Condition(true)),
    etcd("etcd: a voter does not record its vote", "raft.go", 1256, Remove),
    etcd("etcd: term and vote need no sync (raft-rs#372)", "rawnode.go", 197, Insert("prevst = st")),
    etcd("etcd: entries need no sync (openraft ee460f37)", "rawnode.go", 197, Insert("entsnum = 0")),
    etcd("etcd: a vote goes by the log's length alone", "log.go", 444, Insert("their.term = our.term")),
    etcd("etcd: a vote goes by the last term alone", "log.go", 444, Insert("their.index = our.index")),
    etcd("etcd: half of the votes elect", "quorum/majority.go", 191, Insert("q = (len(c) + 1) / 2")),
    etcd("etcd: pre-votes count as votes (Xraft)", "raft.go", 794, Remove),
    etcd("etcd: messages of an earlier term count", "raft.go", 1133, Swap("case", "case false &&")),
    etcd("etcd: a leader commits an entry of an earlier term (PySyncObj)", "log.go", 459, Insert("at.term, _ = l.term(at.index)")),
    etcd("etcd: half of the voters commit", "quorum/majority.go", 162, Insert("pos = n / 2")),
    etcd("etcd: a new leader trusts what it once knew of its followers", "raft.go", 797, Swap("0", "pr.Match")),
    etcd("etcd: a heartbeat commits entries that were not compared", "raft.go", 703, Insert("commit = r.raftLog.committed")),
    etcd("etcd: an append commits entries that were not compared", "log.go", 129, Insert("l.commitTo(min(committed, l.lastIndex()))")),
    etcd("etcd: the term before an append is not compared", "log.go", 110, Insert("if own, err := l.term(a.prev.index); err == nil { a.prev.term = own }")),
    etcd("etcd: a lost append is not repeated (736ca39)", "raft.go", 1596, Condition(false)),
    etcd("etcd: the window of appends is not freed (dcd623a)", "raft.go", 1547, Remove),
    etcd("etcd: bytes in flight are not reset (e419ba5)", "tracker/inflights.go", 142, Remove),
    etcd("etcd: uncommitted bytes leak (a370b6f)", "raft.go", 2123, Remove),
    etcd("etcd: a pre-vote raises the term", "raft.go", 1116, Insert("r.becomeFollower(m.GetTerm(), None)")),
    etcd("etcd: a refused pre-vote does not raise the term", "raft.go", 1117, Swap("!m.GetReject()", "true")),
    etcd("etcd: replaced entries count as being written", "log_unstable.go", 220, Swap("min", "max")),
    etcd("etcd: a repeated append is acknowledged during its sync", "raft.go", 546, Swap("pb.MsgAppResp", "pb.MsgAppResp && (m.GetTo() == r.id || r.raftLog.hasNextUnstableEnts())")),
    etcd("etcd: a pre-vote is granted with the old term (d4471b2)", "raft.go", 1252, Swap("m.Term", "new(r.Term)")),
    etcd("etcd: a pre-candidate remembers its leader (a0f9a7b)", "raft.go", 928, Remove),
    etcd("etcd: a voter that hears its leader grants votes", "raft.go", 1104, Condition(false)),
    etcd("etcd: a leader without a majority stays", "raft.go", 1282, Condition(false)),
    etcd("etcd: voters refuse the target of a transfer (36d7d43)", "raft.go", 1104, Insert("force = false")),
    etcd("etcd: a transfer does not begin", "raft.go", 1662, Remove),
    etcd("etcd: a transfer to a follower that is behind does not end", "raft.go", 1575, Remove),
    etcd("etcd: a new leader reads before its first commit (etcd#7331)", "raft.go", 1365, Condition(false)),
    etcd("etcd: a new leader drops reads (etcd#12680)", "raft.go", 1366, Remove),
    etcd("etcd: a leader reads without asking a majority", "raft.go", 1356, Condition(true)),
    etcd("etcd: a follower's read is never answered (raft-rs#169)", "raft.go", 1776, Remove),
    etcd("etcd: a single voter never answers a learner's read (92bfec1)", "raft.go", 1358, Remove),
    etcd("etcd: an old snapshot is installed", "raft.go", 1861, Condition(false)),
    etcd("etcd: a snapshot is taken for entries of the log", "raft.go", 1912, Condition(true)),
    etcd("etcd: a snapshot lacks the outgoing voters (e515a67)", "tracker/tracker.go", 151, Remove),
    etcd("etcd: two changes of voters are open at once", "raft.go", 1331, Condition(false)),
    etcd("etcd: a new leader overlooks an open change of voters", "raft.go", 958, Remove),
    etcd("etcd: the outgoing voters have no part in a commit", "quorum/joint.go", 52, Condition(true)),
    etcd("etcd: the outgoing voters have no part in an election", "quorum/joint.go", 65, Condition(true)),
    etcd("etcd: a joint configuration is never left (477ebd8)", "raft.go", 742, Condition(false)),
    etcd("etcd: a learner campaigns", "raft.go", 1948, Swap("!pr.IsLearner", "true")),
    etcd("etcd: a node campaigns before it has applied a change", "raft.go", 983, Condition(false)),
    etcd("etcd: a leader that has removed itself stays (raft#79)", "raft.go", 2002, Condition(false)),

    adapter("etcd's adapter: a snapshot lacks the state (dragonboat 7d5dc73)", "snapshots.go", "nil, n.clients.digest)", "nil, 0)"),
    adapter("etcd's adapter: the log is cleaned beyond its snapshot (RedisRaft#43)", "journal.go", "\"start\", get(all.Snapshot.Metadata.Index)", "\"start\", get(all.Snapshot.Metadata.Index)+1"),
    adapter("etcd's adapter: a snapshot is renamed before its sync (sofa-jraft#481)", "journal.go", "j.out.Begin(\"sync\").Text(\"file\", nextFile).End()", ""),
    adapter("etcd's adapter: a dropped change of voters succeeds", "clients.go", "if get(e.Type) == pb.EntryConfChangeV2 {", "if true {"),
];
