#!/usr/bin/env python3
"""A small Raft for kraftbed. To test your own core, replace HELLO and the class Node (`kraftbed help adapters`).

`--vote-twice` injects a bug, and the setting `+vote_once` is its workaround.
"""
import base64, json, random, sys, zlib

sys.dont_write_bytecode = True  # kraftbed's cache would take a __pycache__ for a change of this folder.
from conversation import Conversation, serve

VOTE_TWICE = "--vote-twice" in sys.argv
HELLO = {
    "type": "hello_ok", "protocol": 1, "name": "toy", "version": "1", "wire": "opaque", "files": "opaque",
    "disk": "blocking", "operations": ["append", "read"], "reads": "committed", "observers": False,
    "runtime": "Python " + sys.version.split()[0], "features": ["log", "entries", "labels", "settings"],
    "settings": {"entries_max": [4, 100], "vote_once": [False, False]},
    "view": ["role", "epoch", "leader", "vote", "high_watermark", "log_end"],
    "faults": ["cut", "cut_one_way", "isolate", "reset", "stall", "jitter", "drop", "duplicate", "reorder", "pause", "drift",
               "kill", "power", "torn", "lost_sectors", "lost_entries", "slow_sync", "failed_sync", "kill_in_recovery"],
}


class Node(Conversation):
    def __init__(self, start):
        super().__init__(start)
        self.id, self.others = start["node"], [voter for voter in start["voters"] if voter != start["node"]]
        self.random, self.patience = random.Random(start["seed"]), start["settings"].get("election_timeout_ms", 1000)
        self.entries_max = start["settings"].get("entries_max", 100)
        self.votes_twice = VOTE_TWICE and not start["settings"].get("vote_once")
        self.term, self.vote, self.log = 0, None, []  # Durable. Entries of the log are [term, value].
        self.role, self.leader, self.commit = "follower", None, 0  # What lies below offset `commit` is committed.
        self.votes, self.copied, self.clients = set(), {}, {}  # Of a candidate; of a leader, by node and by offset.
        self.digest = 0  # Of all that is committed, which is the state of this machine.
        self.length = 0  # Of the journal.

    def view(self):
        return {"role": self.role, "epoch": self.term, "leader": self.leader, "vote": self.vote,
                "high_watermark": self.commit, "log_end": len(self.log)}

    # The disk holds a journal: a line for each change, with a checksum. A line that a power loss has torn ends it.
    def on_start(self, start):
        for line in base64.b64decode(start["files"].get("journal", "")).splitlines(keepends=True):
            if not line.endswith(b"\n") or line[:8] != b"%08x" % zlib.crc32(line[9:]):
                break
            self.length += len(line)
            self.change(*json.loads(line[9:]))
        self.note(f"recovered term {self.term} and {len(self.log)} entries")
        self.output("recovered", **self.content(0))
        self.write("journal", 0, b"")
        self.output("truncate", file="journal", length=self.length)
        self.output("sync_names")
        self.rest()

    def change(self, term, vote, at, entries):
        self.term, self.vote, self.log[at:] = term, vote, entries

    def save(self, term, vote, at, entries):
        self.change(term, vote, at, entries)
        text = json.dumps([term, vote, at, entries]).encode() + b"\n"
        self.write("journal", self.length, b"%08x " % zlib.crc32(text) + text)
        self.output("stored", file="journal", **self.content(at))
        self.length += 9 + len(text)

    def content(self, at):
        entries = [[term, zlib.crc32(base64.b64decode(value or ""))] for term, value in self.log[at:]]
        return {"from": at, "entries": entries, "vote": self.vote, "epoch": self.term}

    def send(self, dest, *body, **label):
        self.post(dest, json.dumps([self.term, *body]).encode(), {"kind": body[0], **label, "epoch": self.term})

    def on_message(self, message):
        term, kind, *body = json.loads(base64.b64decode(message["bytes"]))
        if term > self.term:
            deadline = None if self.role == "leader" else self.next
            self.follow(None)
            self.next = deadline or self.next  # Candidates that cannot win must not delay this node's campaign.
            self.save(term, None, len(self.log), [])
        if term == self.term:
            getattr(self, "on_" + kind)(message["src"], *body)

    # Elections.
    def rest(self):
        # Each failed election adds to the wait. Otherwise a disk that is slower than the timeout would prevent every election.
        wait = self.patience + 100 * min(max(self.term - self.up_to_date()[0] - 1, 0), 20)
        self.next = self.now + wait + self.random.randrange(wait)

    def follow(self, leader):
        self.role, self.leader = "follower", leader
        self.rest()
        for operation in self.clients.values():
            self.say("error", in_reply_to=operation, code=13, text="the leader changed, the record may survive")
        self.clients = {}

    def on_tick(self, _):
        if self.role == "leader":
            return self.replicate()
        self.role, self.leader, self.votes = "candidate", None, set()
        self.save(self.term + 1, self.id, len(self.log), [])
        self.rest()
        last_epoch, end = self.up_to_date()
        for other in self.others:
            self.send(other, "ask", [last_epoch, end], kind="vote_request", end=end, last_epoch=last_epoch)
        self.on_vote(self.id)

    def up_to_date(self):
        return [self.log[-1][0] if self.log else 0, len(self.log)]

    def on_ask(self, candidate, up_to_date):
        if (self.vote in (None, candidate) or self.votes_twice) and up_to_date >= self.up_to_date():
            self.note(f"votes for node {candidate}: its log ends at {up_to_date}, mine at {self.up_to_date()}")
            self.save(self.term, candidate, len(self.log), [])
            self.rest()
            self.send(candidate, "vote", kind="vote_response", ok=True)

    def on_vote(self, voter):
        self.votes.add(voter)
        if self.role == "candidate" and len(self.votes) > (len(self.others) + 1) // 2:
            self.role, self.leader, self.copied = "leader", self.id, dict.fromkeys(self.others, 0)
            self.append(None)  # A leader commits older records together with one of its own term.

    # Replication: a follower gets all that it has not confirmed in this term, `entries_max` at a time.
    def append(self, value):
        self.save(self.term, self.vote, len(self.log), [[self.term, value]])
        self.replicate()

    def replicate(self):
        self.next = self.now + self.patience // 4
        for other in self.others:
            self.send_entries(other)
        self.count_copies()

    def send_entries(self, other):
        at = self.copied[other]
        entries = self.log[at : at + self.entries_max]
        label = {"kind": "append_request", "from": at, "end": at + len(entries), "high_watermark": self.commit}
        self.send(other, "entries", at, entries, self.commit, **label)

    def on_entries(self, leader, at, entries, commit):
        self.follow(leader)
        end = at + len(entries)
        if self.log[at:end] != entries:  # An old message does not cut off what came after it.
            self.save(self.term, self.vote, at, entries)
        self.apply(min(commit, end))
        self.send(leader, "copied", end, kind="append_response", ok=True, end=end)

    def on_copied(self, follower, end):
        if end > self.copied.get(follower, end):
            self.copied[follower] = end
            self.count_copies()
            if end < len(self.log):
                self.send_entries(follower)

    def count_copies(self):
        end = sorted([*self.copied.values(), len(self.log)])[len(self.others) // 2]
        if end > self.commit and self.log[end - 1][0] == self.term:
            self.apply(end)
            for offset in [offset for offset in self.clients if offset < end]:
                self.say("append_ok", in_reply_to=self.clients.pop(offset), offset=offset)

    def apply(self, end):
        if end > self.commit:
            for _, value in self.log[self.commit : end]:
                self.digest = zlib.crc32(base64.b64decode(value or ""), self.digest)
            self.commit = end
            self.say("applied", end=end, digest=self.digest)

    # Clients.
    def refuse(self, request):
        self.say("error", in_reply_to=request["msg_id"], code=11, text="not the leader")

    def on_append(self, request):
        if self.role != "leader":
            return self.refuse(request)
        if len(self.clients) >= 32:  # Otherwise a slow disk falls ever further behind clients that wait for no answer.
            return self.say("error", in_reply_to=request["msg_id"], code=14, text="too many records are not committed")
        self.clients[len(self.log)] = request["msg_id"]
        self.append(request["value"])

    def on_read(self, request):
        if self.role != "leader":
            return self.refuse(request)
        records = [[at, self.log[at][1]] for at in range(request["offset"], self.commit) if self.log[at][1] is not None]
        self.say("read_ok", in_reply_to=request["msg_id"], records=records[: request["limit"]], end=self.commit)


if __name__ == "__main__":
    serve(HELLO, Node)
