// The library's FSM, with the optional interfaces that the run has drawn.

package main

import (
	"encoding/binary"
	"io"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// A machine passes the library's calls to the kit's state machine.
type machine struct {
	node  *kit.Node
	index uint64 // Of the last entry that the kit has got.
}

type (
	batchingMachine      struct{ *machine }
	configurationMachine struct{ *machine }
)

func (m *machine) withInterfaces() raft.FSM {
	switch {
	case m.node.IsOn("batching_fsm"):
		return batchingMachine{m}
	case m.node.IsOn("configuration_store"):
		return configurationMachine{m}
	}
	return m
}

func (m *machine) apply(index uint64, value []byte) {
	m.index = index
	m.node.Apply(index, value)
}

func (m *machine) restore(state kit.Snapshot) {
	m.index = state.Index
	m.node.Restore(state)
}

// passBarrier counts an entry that the library hides from the FSM. A snapshot's index counts such entries too. Without
// this call, a read at a restored node would name a later end of the log than a read at the next leader.
func (m *machine) passBarrier(index uint64) {
	if index > m.index {
		m.apply(index, nil)
	}
}

// Apply responds with the index, so that Append notices a response that reaches the wrong client.
func (m *machine) Apply(entry *raft.Log) any {
	m.apply(entry.Index, entry.Data)
	return entry.Index
}

func (m batchingMachine) ApplyBatch(entries []*raft.Log) []any {
	responses := make([]any, len(entries))
	for i, entry := range entries {
		if entry.Type == raft.LogConfiguration {
			m.apply(entry.Index, nil)
		} else {
			responses[i] = m.Apply(entry)
		}
	}
	return responses
}

func (m configurationMachine) StoreConfiguration(index uint64, _ raft.Configuration) {
	m.apply(index, nil)
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return digest(m.node.Digest()), nil }

func (m *machine) Restore(source io.ReadCloser) error {
	var state kit.Snapshot
	err := binary.Read(source, binary.BigEndian, &state)
	if err == nil {
		m.restore(state)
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
