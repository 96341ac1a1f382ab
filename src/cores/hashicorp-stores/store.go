// Passes the library's calls to raft-boltdb or raft-wal, and describes each write to the judge.
// The library reads only from these stores. A failed write ends the node, because its effect cannot be described.

package main

import (
	"bytes"
	"io"
	"path"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type store struct {
	content
	backend
	snapshotFiles *raft.FileSnapshotStore
	logger        hclog.Logger

	database  kit.File    // It has term, vote and the bounds of the log. With raft-boltdb it has the entries too.
	written   values      // Unlike the content's values, without the writes that are under way.
	appending []*raft.Log // Entries on their way to the disk, until they are described.
	saving    []snapshot  // The same for snapshots.
}

type backend interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

// The LogStore.

func (s *store) IsMonotonic() bool {
	log, can := s.backend.(raft.MonotonicLogStore)
	return can && log.IsMonotonic()
}

func (s *store) StoreLog(entry *raft.Log) error { return s.StoreLogs([]*raft.Log{entry}) }

func (s *store) StoreLogs(entries []*raft.Log) (err error) {
	s.appending = entries
	s.timed(func() { err = s.backend.StoreLogs(entries) })
	// raft-wal refuses a gap before it writes, and has no value for this error.
	if err != nil && strings.HasPrefix(err.Error(), "non-monotonic log entries") {
		s.appending = nil
		return err
	}
	check(err)
	s.describeAppend(s.database)
	return nil
}

// beforeSync describes an append or a snapshot as soon as a restart would find it.
func (s *store) beforeSync(file kit.File) {
	switch {
	case file.Name() == snapshotFolder:
		s.describeRenamedSnapshots()
	case path.Ext(file.Name()) == segmentSuffix || file == s.database && s.isAppendReadable():
		s.describeAppend(file)
	}
}

// isAppendReadable tells the last sync of a transaction of raft-boltdb from the earlier ones.
func (s *store) isAppendReadable() (is bool) {
	if len(s.appending) > 0 && !s.node.IsOn(walSetting) {
		var found raft.Log
		last := s.appending[len(s.appending)-1]
		s.node.Quietly(func() { is = s.GetLog(last.Index, &found) == nil && found.Term == last.Term })
	}
	return is
}

func (s *store) describeAppend(file kit.File) {
	s.record(file, transaction{Logs: s.appending})
	s.appending = nil
}

func (s *store) DeleteRange(first, last uint64) error {
	isCompaction := first <= s.first && last <= s.newestSnapshot().Index
	// The entries may be gone at any moment of the call.
	s.record(s.database, transaction{Deleted: &span{first, last}})
	s.timed(func() { check(s.backend.DeleteRange(first, last)) })
	if isCompaction {
		s.node.Compacted(last)
	}
	return nil
}

func (s *store) record(file kit.File, t transaction) {
	s.apply(t)
	file.Describe(s.describe(t))
}

// The StableStore.

func (s *store) SetUint64(key []byte, value uint64) error {
	write := func() { check(s.backend.SetUint64(key, value)) }
	switch string(key) {
	case termKey:
		s.set(write, func(v *values) { v.Term = value })
	case voteTermKey:
		if candidate := s.candidateOfHalfVote(value); !bytes.Equal(candidate, s.values.Candidate) {
			s.setCandidate(candidate)
		}
		s.set(write, func(v *values) { v.VoteTerm = value })
	default:
		return unknownKey(key)
	}
	return nil
}

func (s *store) Set(key, value []byte) error {
	if string(key) != candidateKey {
		return unknownKey(key)
	}
	s.setCandidate(value)
	s.wholeVote = kit.Vote{Term: s.values.VoteTerm, For: nodeOf(value)}
	return nil
}

func (s *store) setCandidate(name []byte) {
	s.set(func() { check(s.backend.Set([]byte(candidateKey), name)) }, func(v *values) { v.Candidate = name })
}

func (s *store) set(write func(), change func(*values)) {
	change(&s.values)
	s.timed(write)
	change(&s.written)
	s.database.Describe(kit.Stored{Vote: s.written.vote()})
}
