// The library's LogStore and StableStore, on a journal. Each call is one transaction, and returns when that is durable.
// The log is a table by index, so it may have a gap behind an installed snapshot.

package main

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type store struct {
	node       *kit.Node
	journal    *kit.Journal
	syncTime   time.Duration // Of the last transaction.
	syncsBegun []time.Time   // Of the transactions that are not yet durable.

	values      values
	wholeVote   kit.Vote // The last vote of which both writes are durable.
	logs        map[uint64]raft.Log
	first, last uint64     // 0 if the log is empty.
	snapshots   []snapshot // The newest first.

	beforeCompaction func() // Set by a cure.
}

// values has the three keys of the StableStore.
type values struct {
	Term, VoteTerm uint64
	Candidate      []byte
}

const termKey, voteTermKey, candidateKey = "CurrentTerm", "LastVoteTerm", "LastVoteCand"

// A transaction is one record of the journal.
type transaction struct {
	Values   *values     `codec:",omitempty"`
	Snapshot *snapshot   `codec:",omitempty"`
	Deleted  *span       `codec:",omitempty"`
	Logs     []*raft.Log `codec:",omitempty"`
}

type span struct{ First, Last uint64 }

func openStore(node *kit.Node) *store {
	journal, records := node.OpenJournal("journal")
	s := &store{node: node, journal: journal, logs: map[uint64]raft.Log{}}
	for _, record := range records {
		var t transaction
		check(decode(record, &t))
		s.apply(t)
	}
	s.wholeVote = kit.Vote{Term: s.values.VoteTerm, For: nodeOf(s.values.Candidate)}
	found := kit.Stored{Vote: s.vote(), Log: s.logAfter(0)}
	if len(s.snapshots) > 0 {
		found.Snapshot = &s.snapshots[0].State
	}
	node.Recovered(found)
	return s
}

// bootstrap stores the result of BootstrapCluster in one transaction. After a crash between its two writes, the
// library would refuse to bootstrap again.
func (s *store) bootstrap(config *raft.Config, transport raft.Transport) {
	memory, noSnapshots := raft.NewInmemStore(), raft.NewDiscardSnapshotStore()
	check(raft.BootstrapCluster(config, memory, memory, noSnapshots, transport, firstConfiguration(s.node)))
	var first raft.Log
	check(memory.GetLog(1, &first))
	s.commit(transaction{Values: &values{Term: first.Term}, Logs: []*raft.Log{&first}})
}

// The LogStore.

func (s *store) FirstIndex() (uint64, error) {
	if s.beforeCompaction != nil {
		s.beforeCompaction()
	}
	return s.first, nil
}

func (s *store) LastIndex() (uint64, error)     { return s.last, nil }
func (s *store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s *store) GetLog(index uint64, into *raft.Log) error {
	entry, isThere := s.logs[index]
	if !isThere {
		return raft.ErrLogNotFound
	}
	*into = entry
	return nil
}

func (s *store) StoreLogs(entries []*raft.Log) error {
	s.commit(transaction{Logs: entries})
	s.hideCoveredVoters(entries)
	return nil
}

func (s *store) DeleteRange(first, last uint64) error {
	isCompaction := first <= s.first && last <= s.newestSnapshot().Index
	s.commit(transaction{Deleted: &span{first, last}})
	if isCompaction {
		s.node.Compacted(last)
	}
	return nil
}

// The StableStore.

func (s *store) GetUint64(key []byte) (uint64, error) {
	switch string(key) {
	case termKey:
		return s.values.Term, nil
	case voteTermKey:
		return s.values.VoteTerm, nil
	}
	return 0, unknownKey(key)
}

func (s *store) SetUint64(key []byte, value uint64) error {
	changed := s.values
	switch string(key) {
	case termKey:
		changed.Term = value
	case voteTermKey:
		changed.VoteTerm, changed.Candidate = value, s.candidateOfHalfVote(value)
	default:
		return unknownKey(key)
	}
	s.commit(transaction{Values: &changed})
	return nil
}

func (s *store) Get(key []byte) ([]byte, error) {
	if string(key) != candidateKey {
		return nil, unknownKey(key)
	}
	return s.values.Candidate, nil
}

func (s *store) Set(key, value []byte) error {
	if string(key) != candidateKey {
		return unknownKey(key)
	}
	changed := s.values
	changed.Candidate = value
	s.commit(transaction{Values: &changed})
	s.wholeVote = kit.Vote{Term: changed.VoteTerm, For: nodeOf(value)}
	return nil
}

func unknownKey(key []byte) error {
	return fmt.Errorf("the adapter's store has no key %q of this type", key)
}

// Transactions.

func (s *store) commit(t transaction) {
	s.journal.Write(encode(t))
	s.apply(t)
	s.journal.Describe(s.describe(t))
	begin := time.Now()
	s.syncsBegun = append(s.syncsBegun, begin)
	s.journal.Sync()
	s.syncTime, s.syncsBegun = time.Since(begin), s.syncsBegun[1:]
}

func (s *store) apply(t transaction) {
	if t.Values != nil {
		s.values = *t.Values
	}
	if t.Snapshot != nil {
		s.addSnapshot(*t.Snapshot)
	}
	if gone := t.Deleted; gone != nil {
		maps.DeleteFunc(s.logs, func(index uint64, _ raft.Log) bool {
			return gone.First <= index && index <= gone.Last
		})
		s.first, s.last = 0, 0
		if kept := slices.Collect(maps.Keys(s.logs)); len(kept) > 0 {
			s.first, s.last = slices.Min(kept), slices.Max(kept)
		}
	}
	for _, entry := range t.Logs {
		s.logs[entry.Index], s.last = *entry, max(s.last, entry.Index)
		if s.first == 0 || entry.Index < s.first {
			s.first = entry.Index
		}
	}
}

// describe tells the judge what a restart would find after a transaction that has been applied.
func (s *store) describe(t transaction) (stored kit.Stored) {
	if t.Values != nil {
		stored.Vote = s.vote()
	}
	switch {
	case t.Snapshot != nil:
		stored.Snapshot, stored.Log = &s.snapshots[0].State, s.logAfter(0)
	case t.Deleted != nil && (t.Deleted.Last < s.last || t.Deleted.Last <= s.newestSnapshot().Index):
		stored.Compacted = t.Deleted.Last
	case t.Deleted != nil:
		stored.Log = s.logAfter(t.Deleted.First - 1)
	case len(t.Logs) > 0:
		stored.Log = s.logAfter(t.Logs[0].Index - 1)
	}
	return stored
}

func (s *store) vote() *kit.Vote {
	if s.values.VoteTerm != s.values.Term {
		return &kit.Vote{Term: s.values.Term, For: kit.None}
	}
	return &kit.Vote{Term: s.values.Term, For: nodeOf(s.values.Candidate)}
}

// logAfter leaves out the entries that the newest snapshot covers.
func (s *store) logAfter(index uint64) *kit.Log {
	tail := &kit.Log{After: max(index, s.newestSnapshot().Index)}
	for entry, isThere := s.logs[tail.After+1]; isThere; entry, isThere = s.logs[entry.Index+1] {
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

func (s *store) end() uint64 { return max(s.last, s.newestSnapshot().Index) }
