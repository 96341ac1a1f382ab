// The library's FSM and SnapshotStore. Snapshots are records of the store's journal.

package main

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"slices"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// machine passes the library's calls to the kit's state machine.
type machine struct{ node *kit.Node }

func (m machine) Apply(entry *raft.Log) any {
	m.node.Apply(entry.Index, entry.Data)
	return nil
}

func (m machine) StoreConfiguration(index uint64, _ raft.Configuration) { m.node.Apply(index, nil) }

func (m machine) Snapshot() (raft.FSMSnapshot, error) { return digest(m.node.Digest()), nil }

func (m machine) Restore(source io.ReadCloser) error {
	var state kit.Snapshot
	err := binary.Read(source, binary.BigEndian, &state)
	if err == nil {
		m.node.Restore(state)
	}
	return err
}

type digest uint32

// Persist adds the snapshot's index and term, because the library does not pass them to Restore.
func (d digest) Persist(to raft.SnapshotSink) error {
	own := to.(*sink)
	own.isOwn = true
	state := kit.Snapshot{Index: own.meta.Index, Term: own.meta.Term, Digest: uint32(d)}
	check(binary.Write(to, binary.BigEndian, state))
	return to.Close()
}

func (digest) Release() {}

type snapshot struct {
	Meta  raft.SnapshotMeta
	State kit.Snapshot
}

const snapshotsKept = 2

func (s *store) addSnapshot(added snapshot) {
	s.snapshots = append([]snapshot{added}, s.snapshots...)
	slices.SortStableFunc(s.snapshots, func(a, b snapshot) int { return cmp.Compare(b.Meta.Index, a.Meta.Index) })
	s.snapshots = s.snapshots[:min(len(s.snapshots), snapshotsKept)]
}

// newestSnapshot has the index 0 if there is none.
func (s *store) newestSnapshot() kit.Snapshot {
	if len(s.snapshots) == 0 {
		return kit.Snapshot{}
	}
	return s.snapshots[0].State
}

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
			return &kept.Meta, io.NopCloser(bytes.NewReader(content)), err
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
	s.meta.Size = int64(s.Len())
	whole := snapshot{Meta: s.meta}
	if err := binary.Read(s, binary.BigEndian, &whole.State); err != nil {
		return err
	}
	s.server.store.commit(transaction{Snapshot: &whole, Deleted: s.server.conflictingLog(whole.State)})
	if s.isOwn {
		s.server.node.SnapshotSaved(whole.State)
	} else {
		s.server.keepVotersOfLog(s.meta)
	}
	return nil
}
