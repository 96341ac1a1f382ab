// The library's LogStore and StableStore, on a journal. Each call is one transaction, and returns when that is durable.
// A call that fails has changed nothing.

package main

import (
	"fmt"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type store struct {
	content
	journal *kit.Journal
	staged  transaction // It is written with the next entries.
}

func openStore(node *kit.Node, _ hclog.Logger) *store {
	journal, records := node.OpenJournal("journal")
	s := &store{content: content{node: node, logs: map[uint64]raft.Log{}}, journal: journal}
	for _, record := range records {
		var t transaction
		check(decode(record, &t))
		s.apply(t)
	}
	s.reportRecovered()
	return s
}

// create prepares the store of a new node. A node that is to join gets no servers.
func (s *store) create(config *raft.Config, transport raft.Transport, first raft.Configuration) {
	if len(first.Servers) > 0 {
		check(raft.BootstrapCluster(config, s, s, raft.NewDiscardSnapshotStore(), transport, first))
	}
}

// The LogStore.

func (s *store) IsMonotonic() bool              { return s.node.IsOn(monotonicSetting) }
func (s *store) FirstIndex() (uint64, error)    { return s.first, nil }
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
	if first := entries[0].Index; s.IsMonotonic() && s.last > 0 && first != s.last+1 {
		return fmt.Errorf("the monotonic log gets the index %d, expected %d", first, s.last+1)
	}
	t := s.staged
	t.Logs, s.staged = entries, transaction{}
	return s.commit(t)
}

func (s *store) DeleteRange(first, last uint64) error {
	isCompaction := first <= s.first && last <= s.newestSnapshot().Index
	err := s.commit(transaction{Deleted: &span{first, last}})
	if err == nil && isCompaction {
		s.node.Compacted(last)
	}
	return err
}

// The CommitTrackingLogStore. LogCache does not pass these calls on.

func (l *logStore) StageCommitIndex(index uint64) error {
	l.server.store.staged.CommitIndex = index
	return nil
}

func (l *logStore) GetCommitIndex() (uint64, error) {
	s := l.server.store
	return s.replayableIndex(min(s.commitIndex, s.last)), nil
}

// replayableIndex has the cure that keeps NewRaft from filling the queue of a state machine that does not run yet.
func (s *store) replayableIndex(committed uint64) uint64 {
	const queuedBatchesMax = 128
	room := queuedBatchesMax * s.node.Number("append_entries", 1)
	for index := s.newestSnapshot().Index + 1; index <= committed; index++ {
		if s.logs[index].Type != raft.LogNoop {
			room--
		}
		if room < 0 && s.cures(limitReplay, "never return from NewRaft") {
			return index - 1
		}
	}
	return committed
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
	return s.commit(transaction{Values: &changed})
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
	if err := s.commit(transaction{Values: &changed}); err != nil {
		return err
	}
	s.wholeVote = kit.Vote{Term: changed.VoteTerm, For: nodeOf(value)}
	return nil
}

func (s *store) commit(t transaction) error {
	if err := s.journal.TryWrite(encode(t)); err != nil {
		return err
	}
	s.apply(t)
	s.journal.Describe(s.describe(t))
	s.timed(s.journal.Sync)
	return nil
}

// All nodes share it, as they share the decoder.
var encoder = codec.NewEncoderBytes(new([]byte), new(codec.MsgpackHandle))

func encode(value any) (data []byte) {
	encoder.ResetBytes(&data)
	encoder.MustEncode(value)
	return data
}
