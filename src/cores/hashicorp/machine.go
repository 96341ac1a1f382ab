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
	node         *kit.Node
	index        uint64 // Of the last entry that the kit has got.
	isPersisting bool   // From Persist to Release, which follows the compaction.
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

func (m *machine) Snapshot() (raft.FSMSnapshot, error) { return frozenState{m, m.node.Digest()}, nil }

func (m *machine) Restore(source io.ReadCloser) error {
	var state kit.Snapshot
	if err := binary.Read(source, binary.BigEndian, &state); err != nil {
		return err
	}
	m.restore(state)
	return nil
}

type frozenState struct {
	machine *machine
	digest  uint32
}

// Persist adds the snapshot's index and term, because the library does not pass them to Restore.
func (f frozenState) Persist(to raft.SnapshotSink) error {
	own := to.(*sink)
	own.isOwn, f.machine.isPersisting = true, true
	state := kit.Snapshot{Index: own.meta.Index, Term: own.meta.Term, Digest: f.digest}
	check(binary.Write(to, binary.BigEndian, state))
	_, err := to.Write(padding(f.machine.node))
	check(err)
	return to.Close()
}

func (f frozenState) Release() { f.machine.isPersisting = false }

// With the most padding, a snapshot exceeds the buffers of NetworkTransport, which hold 256 KiB.
const paddingSetting, paddingBytesMax = "snapshot_padding_bytes", 1 << 19

var zeros [paddingBytesMax]byte

// padding follows the state in each snapshot.
func padding(node *kit.Node) []byte {
	return zeros[:min(node.Number(paddingSetting, 0), paddingBytesMax)]
}
