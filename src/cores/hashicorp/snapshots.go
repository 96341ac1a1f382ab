// The library's SnapshotStore. Snapshots are records of the store's journal, without their padding.

package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/hashicorp/raft"
)

type snapshots struct{ *server }

func (s snapshots) Create(
	version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	return &sink{server: s.server, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprintf("%d-%d", term, index), Index: index, Term: term,
		Configuration: members, ConfigurationIndex: membersIndex,
	}}, nil
}

func (s snapshots) List() (all []*raft.SnapshotMeta, _ error) {
	for _, kept := range s.store.snapshots {
		all = append(all, &kept.Meta)
	}
	return all, nil
}

func (s snapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	for _, kept := range s.store.snapshots {
		if kept.Meta.ID == id {
			content, err := binary.Append(nil, binary.BigEndian, kept.State)
			padded := io.MultiReader(bytes.NewReader(content), bytes.NewReader(padding(s.node)))
			return &kept.Meta, io.NopCloser(padded), err
		}
	}
	return nil, nil, fmt.Errorf("the store has no snapshot %s", id)
}

// A sink collects a snapshot of the node's own, or the leader's.
type sink struct {
	bytes.Buffer
	server   *server
	meta     raft.SnapshotMeta
	isOwn    bool
	isClosed bool
}

func (s *sink) ID() string    { return s.meta.ID }
func (s *sink) Cancel() error { return nil }

// Close is called twice for a snapshot of the node's own: by Persist, and then by the library.
func (s *sink) Close() error {
	if s.isClosed {
		return nil
	}
	s.isClosed = true
	s.server.delaySnapshot()
	s.meta.Size = int64(s.Len())
	whole := snapshot{Meta: s.meta}
	if err := binary.Read(s, binary.BigEndian, &whole.State); err != nil {
		return err
	}
	if wanted := len(padding(s.server.node)); s.Len() != wanted {
		const text = "the library keeps a snapshot with %d bytes behind its state, expected %d"
		s.server.node.Crash(fmt.Sprintf(text, s.Len(), wanted))
	}
	if s.isOvertaken() {
		return errOvertaken
	}
	conflicting := s.server.conflictingLog(whole.State)
	err := s.server.store.commit(transaction{Snapshot: &whole, Deleted: conflicting})
	if conflicting != nil {
		// The cure cannot be taken back.
		check(err)
	}
	if err != nil {
		return err
	}
	if s.isOwn {
		s.server.node.SnapshotSaved(whole.State)
	} else {
		s.server.keepVotersOfLog(s.meta)
	}
	return nil
}
