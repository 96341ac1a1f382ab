// The content of a node's stores, as views, cures and the judge need it.
// The log is a table by index, so it may have a gap behind an installed snapshot.

package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type content struct {
	node       *kit.Node
	syncTime   time.Duration // Of the last transaction.
	syncsBegun []time.Time   // Of the transactions that are not yet durable.
	reported   []cure

	values      values
	wholeVote   kit.Vote // The last vote of which both writes are durable.
	logs        map[uint64]raft.Log
	first, last uint64     // 0 if the log is empty.
	snapshots   []snapshot // The newest first.
	commitIndex uint64     // Only with RestoreCommittedLogs.
}

// values has the three keys of the StableStore.
type values struct {
	Term, VoteTerm uint64
	Candidate      []byte
}

const termKey, voteTermKey, candidateKey = "CurrentTerm", "LastVoteTerm", "LastVoteCand"

// A transaction changes the content.
type transaction struct {
	Values      *values     `codec:",omitempty"`
	Snapshot    *snapshot   `codec:",omitempty"`
	Deleted     *span       `codec:",omitempty"`
	Logs        []*raft.Log `codec:",omitempty"`
	CommitIndex uint64      `codec:",omitempty"` // Only together with entries.
}

type span struct{ First, Last uint64 }

func (c *content) reportRecovered() {
	c.wholeVote = kit.Vote{Term: c.values.VoteTerm, For: nodeOf(c.values.Candidate)}
	found := kit.Stored{Vote: c.values.vote(), Log: c.logAfter(0)}
	if len(c.snapshots) > 0 {
		found.Snapshot = &c.snapshots[0].State
	}
	c.node.Recovered(found)
}

// timed runs a call that waits for the disk.
func (c *content) timed(call func()) {
	begin := time.Now()
	c.syncsBegun = append(c.syncsBegun, begin)
	call()
	c.syncTime, c.syncsBegun = time.Since(begin), c.syncsBegun[1:]
}

func (c *content) apply(t transaction) {
	if t.Values != nil {
		c.values = *t.Values
	}
	if t.Snapshot != nil {
		c.addSnapshot(*t.Snapshot)
	}
	if gone := t.Deleted; gone != nil {
		maps.DeleteFunc(c.logs, func(index uint64, _ raft.Log) bool {
			return gone.First <= index && index <= gone.Last
		})
		c.first, c.last = 0, 0
		if kept := slices.Collect(maps.Keys(c.logs)); len(kept) > 0 {
			c.first, c.last = slices.Min(kept), slices.Max(kept)
		}
	}
	if len(t.Logs) > 0 {
		c.commitIndex = t.CommitIndex
	}
	for _, entry := range t.Logs {
		c.logs[entry.Index], c.last = *entry, max(c.last, entry.Index)
		if c.first == 0 || entry.Index < c.first {
			c.first = entry.Index
		}
	}
}

// describe tells the judge what a restart would find after a transaction that has been applied.
func (c *content) describe(t transaction) (stored kit.Stored) {
	if t.Values != nil {
		stored.Vote = c.values.vote()
	}
	switch {
	case t.Snapshot != nil:
		stored.Snapshot, stored.Log = &c.snapshots[0].State, c.logAfter(0)
	case t.Deleted != nil && (t.Deleted.Last < c.last || t.Deleted.Last <= c.newestSnapshot().Index):
		stored.Compacted = t.Deleted.Last
	case t.Deleted != nil:
		stored.Log = c.logAfter(t.Deleted.First - 1)
	case len(t.Logs) > 0:
		stored.Log = c.logAfter(t.Logs[0].Index - 1)
	}
	return stored
}

func (v values) vote() *kit.Vote {
	if v.VoteTerm != v.Term {
		return &kit.Vote{Term: v.Term, For: kit.None}
	}
	return &kit.Vote{Term: v.Term, For: nodeOf(v.Candidate)}
}

// logAfter leaves out the entries that the newest snapshot covers.
func (c *content) logAfter(index uint64) *kit.Log {
	tail := &kit.Log{After: max(index, c.newestSnapshot().Index)}
	for entry, isThere := c.logs[tail.After+1]; isThere; entry, isThere = c.logs[entry.Index+1] {
		described := kit.Entry{Term: entry.Term}
		switch entry.Type {
		case raft.LogCommand:
			described.Value = entry.Data
		case raft.LogConfiguration:
			members := membersOf(raft.DecodeConfiguration(entry.Data))
			described.Members = &members
		}
		tail.Entries = append(tail.Entries, described)
	}
	return tail
}

func (c *content) end() uint64 { return max(c.last, c.newestSnapshot().Index) }

type snapshot struct {
	Meta  raft.SnapshotMeta
	State kit.Snapshot
}

const snapshotsKept = 2

func (c *content) addSnapshot(added snapshot) {
	c.snapshots = append([]snapshot{added}, c.snapshots...)
	slices.SortStableFunc(c.snapshots, func(a, b snapshot) int { return cmp.Compare(b.Meta.Index, a.Meta.Index) })
	c.snapshots = c.snapshots[:min(len(c.snapshots), snapshotsKept)]
}

// newestSnapshot has the index 0 if there is none.
func (c *content) newestSnapshot() kit.Snapshot {
	if len(c.snapshots) == 0 {
		return kit.Snapshot{}
	}
	return c.snapshots[0].State
}

func unknownKey(key []byte) error {
	return fmt.Errorf("the adapter's store has no key %q of this type", key)
}
