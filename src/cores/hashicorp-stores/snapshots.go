// Passes the library's calls to its FileSnapshotStore, and describes each snapshot to the judge.

package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"os"
	"path"
	"slices"

	"github.com/hashicorp/raft"
)

type snapshots struct{ *server }

func (s snapshots) Create(
	version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64, t raft.Transport,
) (raft.SnapshotSink, error) {
	files, err := s.store.snapshotFiles.Create(version, index, term, members, membersIndex, t)
	if err != nil {
		return nil, err
	}
	meta := raft.SnapshotMeta{ID: files.ID(), Index: index, Term: term, ConfigurationIndex: membersIndex}
	return &sink{SnapshotSink: files, server: s.server, meta: meta}, nil
}

func (s snapshots) List() ([]*raft.SnapshotMeta, error) { return s.store.snapshotFiles.List() }

func (s snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	return s.store.snapshotFiles.Open(id)
}

// A sink writes a snapshot of the node's own, or the leader's.
type sink struct {
	raft.SnapshotSink
	server   *server
	meta     raft.SnapshotMeta
	state    bytes.Buffer
	isOwn    bool
	isClosed bool
}

func (s *sink) Write(part []byte) (int, error) {
	s.state.Write(part)
	return s.SnapshotSink.Write(part)
}

// Close is called twice for a snapshot of the node's own: by Persist, and then by the library.
func (s *sink) Close() error {
	if s.isClosed {
		return s.SnapshotSink.Close()
	}
	s.isClosed = true
	s.server.delaySnapshot()
	if s.isOvertaken() {
		return errors.Join(errOvertaken, s.Cancel())
	}
	store, whole := s.server.store, snapshot{Meta: s.meta}
	check(binary.Read(&s.state, binary.BigEndian, &whole.State))
	// Entries below the snapshot's last one may be committed, so the cure deletes them only afterwards.
	conflicting := s.server.conflictingLog(whole.State)
	if conflicting != nil && conflicting.Last >= s.meta.Index {
		check(store.DeleteRange(s.meta.Index, conflicting.Last))
	}
	store.syncSnapshotNames(s.ID())
	store.saving = append(store.saving, whole)
	err := s.SnapshotSink.Close()
	store.describeRenamedSnapshots()
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, os.ErrExist) {
		// The node's own snapshot and the leader's have one name if both begin in the same millisecond.
		return err
	}
	check(err)
	if conflicting != nil {
		check(store.DeleteRange(conflicting.First, s.meta.Index))
	}
	if s.isOwn {
		store.node.SnapshotSaved(whole.State)
	} else {
		s.server.keepVotersOfLog(s.meta)
	}
	return nil
}

func (s *store) describeRenamedSnapshots() {
	stateFile := func(of snapshot) string { return path.Join(snapshotFolder, of.Meta.ID, "state.bin") }
	s.saving = slices.DeleteFunc(s.saving, func(saved snapshot) bool {
		_, err := os.Stat(stateFile(saved))
		if err == nil {
			// The description is of the newest snapshot, which may be another one.
			s.addSnapshot(saved)
			s.node.File(stateFile(s.snapshots[0])).Describe(s.describe(transaction{Snapshot: &saved}))
		}
		return err == nil
	})
}
