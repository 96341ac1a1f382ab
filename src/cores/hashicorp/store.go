// The library's LogStore and StableStore, on a journal. Each call is one transaction, and returns when that is durable.

package main

import (
	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type store struct {
	content
	journal *kit.Journal
}

func openStore(node *kit.Node, _ hclog.Logger) *store {
	journal, records := node.OpenJournal("journal")
	s := &store{content{node: node, logs: map[uint64]raft.Log{}}, journal}
	for _, record := range records {
		var t transaction
		check(decode(record, &t))
		s.apply(t)
	}
	s.reportRecovered()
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

func (s *store) commit(t transaction) {
	s.journal.Write(encode(t))
	s.apply(t)
	s.journal.Describe(s.describe(t))
	s.timed(s.journal.Sync)
}

// All nodes share it, as they share the decoder.
var encoder = codec.NewEncoderBytes(new([]byte), new(codec.MsgpackHandle))

func encode(value any) (data []byte) {
	encoder.ResetBytes(&data)
	encoder.MustEncode(value)
	return data
}
