// The library's FSM.

package main

import (
	"encoding/binary"
	"io"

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
