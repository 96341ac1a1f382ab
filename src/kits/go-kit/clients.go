// The clients' operations, and their state machine: a list of values, of which a snapshot keeps only the checksum.

package kit

import (
	"context"
	"errors"
	"hash/crc32"
)

// ErrRefused says that an operation has not happened and never will, for example because the node does not lead.
// It may be wrapped. After any other error, the judge assumes that the operation may still take effect.
var ErrRefused = errors.New("refused")

// The protocol's error codes.
const (
	codeRefused   = 11
	codeUncertain = 13
)

// A Snapshot is the state machine after the entry with this index and term.
type Snapshot struct {
	Index, Term uint64
	Digest      uint32
}

type machine struct {
	index  uint64
	digest uint32
	unread output // The records that no read has had. The simulator remembers the others.

	// Changes wait here while the node starts, because they must follow its first view.
	restored   *Snapshot
	hasApplied bool
}

// Apply gives a committed entry to the state machine. The Raft's own entries have a nil value, or are left out.
func (n *Node) Apply(index uint64, value []byte) {
	m := &n.machine
	m.index, m.digest, m.hasApplied = index, crc32.Update(m.digest, crc32.IEEETable, value), true
	if value != nil {
		m.unread.Record(index-1, value)
	}
	n.reportMachine()
}

// Digest returns the state for a [Snapshot]: the checksum of all values so far.
func (n *Node) Digest() uint32 { return n.machine.digest }

// Restore replaces the state machine, at a start or with the leader's snapshot.
func (n *Node) Restore(snapshot Snapshot) {
	if n.server != nil {
		n.reportSnapshot("installed", snapshot)
	}
	n.machine = machine{index: snapshot.Index, digest: snapshot.Digest, restored: &snapshot}
	n.reportMachine()
}

// SnapshotSaved tells the simulator that a snapshot of the node's own is durable. Traces show it, and faults aim at it.
func (n *Node) SnapshotSaved(snapshot Snapshot) { n.reportSnapshot("saved", snapshot) }

// Compacted tells the simulator that the log has dropped its entries up to this index. Some scenarios wait for that.
func (n *Node) Compacted(index uint64) {
	n.reportCommitted("cleaned", index).Number("start", index).End()
}

func (n *Node) reportSnapshot(event string, snapshot Snapshot) {
	o := n.reportCommitted("snapshot", snapshot.Index).Text("event", event)
	o.Number("end", snapshot.Index).Number("epoch", snapshot.Term).End()
}

func (n *Node) reportMachine() {
	if n.server == nil {
		return
	}
	m := &n.machine
	if s := m.restored; s != nil {
		n.reportCommitted("restored", s.Index).Number("end", s.Index).Number("epoch", s.Term).End()
	}
	if m.hasApplied {
		n.reportCommitted("applied", m.index).Number("end", m.index).Number("digest", uint64(m.digest)).End()
	}
	m.restored, m.hasApplied = nil, false
}

func (n *Node) onAppend(m *message) {
	value := m.Value
	n.serve(m, codeUncertain, func(id uint64) error {
		index, err := n.server.Append(value)
		if err == nil {
			n.reportCommitted("append_ok", index).Number("in_reply_to", id).Number("offset", index-1).End()
		}
		return err
	})
}

func (n *Node) onRead(m *message) {
	wantsRecords := m.Limit > 0
	n.serve(m, codeRefused, func(id uint64) error {
		if server, can := n.server.(Reader); can {
			if err := server.AwaitRead(); err != nil {
				return err
			}
		}
		n.report("read_ok").Number("in_reply_to", id).Number("end", n.machine.index).BeginArray("records")
		if wantsRecords {
			n.out.Take(&n.machine.unread)
		}
		n.out.EndArray().End()
		return nil
	})
}

func (n *Node) onChangeVoters(m *message) {
	wanted := m.Voters
	n.reconfigure(m, func() error { return n.server.(VoterChanger).ChangeVoters(wanted) })
}

func (n *Node) onAddMember(m *message)    { n.changeMember(m, MemberChanger.AddMember) }
func (n *Node) onRemoveMember(m *message) { n.changeMember(m, MemberChanger.RemoveMember) }

func (n *Node) changeMember(m *message, change func(MemberChanger, context.Context, int) error) {
	id := m.Member
	if server, isRaft := n.server.(MemberChanger); isRaft {
		n.reconfigure(m, func() error { return change(server, context.Background(), id) })
		return
	}
	n.serveChange(m, "change_ok", func(ctx context.Context, s Store) error { return change(s.(MemberChanger), ctx, id) })
}

func (n *Node) reconfigure(m *message, change func() error) {
	n.serve(m, codeUncertain, func(id uint64) error {
		err := change()
		if err == nil {
			n.report("change_ok").Number("in_reply_to", id).End()
		}
		return err
	})
}

// serve runs an operation in a new goroutine, and reports its error. The code is for errors other than ErrRefused.
func (n *Node) serve(m *message, code uint64, operation func(id uint64) error) {
	id := m.ID
	go func() {
		err := ErrRefused
		if n.server != nil || n.store != nil {
			err = operation(id)
		}
		if errors.Is(err, ErrRefused) {
			code = codeRefused
		}
		if err != nil {
			text := explained(err)
			n.report("error").Number("in_reply_to", id).Number("code", code).Text("text", text).End()
		}
	}()
}
