package main

import (
	"encoding/binary"
	"hash/crc32"
	"maps"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// clients is the state machine of a node, a list of values, and the operations on it that have no answer yet.
type clients struct {
	core *raft.RawNode
	out  *output
	// process differs from node to node and from start to start.
	process uint64
	// The values from the offset start on. Entries of the core's own are nil.
	start  uint64
	values [][]byte
	// The end of the values that reads have told: each is told once.
	told    uint64
	digest  uint32
	appends []uint64
	reads   []openRead
	// The open changes of voters, by the index of their entry.
	changes map[uint64]uint64
	// The forwarded proposals that this leader has taken.
	admitted     map[tag]bool
	term, leader uint64
}

// tag stands before the value in an entry, and is the context of a read. The id alone is not enough, because each start numbers
// operations from 1 again: a late answer to a read of the previous process would confirm a new read, which could then be stale.
type tag struct{ process, id, term uint64 }

const tagBytes = 24

// openRead is answered when the state machine has reached the index that the leader has confirmed, which makes it linearizable.
type openRead struct {
	id          uint64
	limit       int
	index       uint64
	isConfirmed bool
}

func newClients(core *raft.RawNode, out *output, start *message) *clients {
	process := start.Seed<<8 | uint64(start.Node)
	return &clients{core: core, out: out, process: process, changes: map[uint64]uint64{}, admitted: map[tag]bool{}}
}

func (c *clients) tag(id uint64) []byte {
	order := binary.BigEndian
	return order.AppendUint64(order.AppendUint64(order.AppendUint64(nil, c.process), id), c.term)
}

func tagOf(bytes []byte) tag {
	order := binary.BigEndian
	return tag{order.Uint64(bytes), order.Uint64(bytes[8:]), order.Uint64(bytes[16:])}
}

// valueOf returns nil for an entry of the core's own.
func valueOf(e entry) []byte {
	if get(e.Type) != pb.EntryNormal || len(e.Data) == 0 {
		return nil
	}
	return e.Data[tagBytes:]
}

// append proposes an entry. A follower forwards it to its leader.
func (c *clients) append(m *message) {
	if err := c.core.Propose(append(c.tag(m.ID), m.Value...)); err != nil {
		c.fail(m.ID, 11, err.Error())
		return
	}
	c.appends = append(c.appends, m.ID)
}

// admit says whether the core may get a forwarded proposal. The network can double it, and the library would then take it twice.
// An empty proposal does no harm.
func (c *clients) admit(data []byte) bool {
	if len(data) == 0 {
		return true
	}
	asked := tagOf(data)
	if c.core.BasicStatus().RaftState != raft.StateLeader || asked.term != c.term || c.admitted[asked] {
		return false
	}
	c.admitted[asked] = true
	return true
}

func (c *clients) read(m *message) {
	if c.leader == raft.None {
		c.fail(m.ID, 11, "this node knows no leader")
		return
	}
	c.reads = append(c.reads, openRead{id: m.ID, limit: m.Limit})
	c.core.ReadIndex(c.tag(m.ID))
}

// follow fails the operations whose leader is gone.
func (c *clients) follow(status raft.BasicStatus) {
	if status.Lead == c.leader && get(status.Term) == c.term {
		return
	}
	c.leader, c.term = status.Lead, get(status.Term)
	c.failAppends("the leader has changed, the record may survive")
	for _, open := range c.reads {
		c.fail(open.id, 11, "the leader has changed")
	}
	c.reads = nil
	clear(c.admitted)
}

func (c *clients) failAppends(why string) {
	for _, id := range append(c.appends, slices.Sorted(maps.Values(c.changes))...) {
		c.fail(id, 13, why)
	}
	c.appends = nil
	clear(c.changes)
}

// apply takes a committed entry into the state machine, and answers its operation.
func (c *clients) apply(e entry) {
	value, index := valueOf(e), get(e.Index)
	c.digest = crc32.Update(c.digest, crc32.IEEETable, value)
	c.values = append(c.values, value)
	if value != nil && tagOf(e.Data).process == c.process {
		if at := slices.Index(c.appends, tagOf(e.Data).id); at >= 0 {
			c.out.Begin("append_ok").Number("in_reply_to", c.appends[at]).Number("offset", index-1).End()
			c.appends = slices.Delete(c.appends, at, at+1)
		}
	}
	if id, isOpen := c.changes[index]; isOpen && get(e.Term) == c.term {
		delete(c.changes, index)
		if get(e.Type) != pb.EntryNormal {
			c.out.Begin("change_ok").Number("in_reply_to", id).End()
		} else {
			c.fail(id, 14, "the leader has put an empty entry in its place, because another change was under way")
		}
	}
}

func (c *clients) tellApplied() {
	c.out.Begin("applied").Number("end", c.end()).Number("digest", uint64(c.digest)).End()
}

func (c *clients) restore(end uint64, digest uint32) {
	c.start, c.told, c.values, c.digest = end, end, nil, digest
}

func (c *clients) end() uint64 { return c.start + uint64(len(c.values)) }

// confirm takes the leader's answers to reads, and answers those reads that the state machine has reached.
func (c *clients) confirm(states []raft.ReadState) {
	for _, state := range states {
		asked := tagOf(state.RequestCtx)
		for i, open := range c.reads {
			if asked.process == c.process && asked.id == open.id {
				c.reads[i].index, c.reads[i].isConfirmed = state.Index, true
			}
		}
	}
	waiting := c.reads[:0]
	for _, open := range c.reads {
		if open.isConfirmed && open.index <= c.end() {
			c.answerRead(open)
		} else {
			waiting = append(waiting, open)
		}
	}
	c.reads = waiting
}

// answerRead ends at the confirmed index where it can. Later entries of the state machine would hide an index that is too low.
func (c *clients) answerRead(open openRead) {
	end := max(open.index, c.told)
	c.out.Begin("read_ok").Number("in_reply_to", open.id).Number("end", end)
	c.out.BeginArray("records")
	for ; open.limit > 0 && c.told < end; c.told++ {
		if value := c.values[c.told-c.start]; value != nil {
			c.out.Record(c.told, value)
		}
	}
	c.out.EndArray()
	c.out.End()
}

func (c *clients) fail(id uint64, code uint64, text string) {
	c.out.Begin("error").Number("in_reply_to", id).Number("code", code).Text("text", text).End()
}
