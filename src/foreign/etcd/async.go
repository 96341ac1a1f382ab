package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// With the setting async_storage, the core asks for its writes and for the work of its state machine by messages. The writes are
// made at once. The state machine is sometimes late, so that entries are committed and not applied for up to apply_ticks.

// lateEntries is a MsgStorageApply, and the ticks that it still waits.
type lateEntries struct {
	request *pb.Message
	ticks   uint64
}

// lateOneIn is the share of the requests that are late. Later ones wait behind them.
const lateOneIn = 4

// route sends a message of the core, or the responses that waited for a write. The journal has synced that write.
func (n *node) route(m *pb.Message) {
	switch get(m.To) {
	case raft.LocalAppendThread:
		for _, response := range m.Responses {
			if get(response.To) != get(m.From) {
				n.send(pointer(response))
			}
		}
	case raft.LocalApplyThread:
		late := lateEntries{request: m}
		if len(n.unapplied) == 0 && n.promptTicks == 0 && n.random.Uint64()%lateOneIn == 0 {
			late.ticks = 1 + n.random.Uint64()%max(1, n.settings.number("apply_ticks", 1))
			n.promptTicks = late.ticks
		}
		n.unapplied = append(n.unapplied, late)
	default:
		n.send(m)
	}
}

// finishWrites tells the core that its writes are done, and applies the entries that are not late.
func (n *node) finishWrites(ready *raft.Ready) {
	for _, m := range ready.Messages {
		if get(m.To) == raft.LocalAppendThread {
			n.respond(pointer(m))
		}
	}
	n.applyWaiting()
}

// respond gives the core its own responses to a request.
func (n *node) respond(request *pb.Message) {
	for _, response := range request.Responses {
		if get(response.To) == get(request.From) {
			_ = n.core.Step(response) // An error says that the message is of no use any more.
		}
	}
}

func (n *node) applyWaiting() {
	for len(n.unapplied) > 0 && n.unapplied[0].ticks == 0 {
		request := n.unapplied[0].request
		n.unapplied = n.unapplied[1:]
		n.tellView()
		n.apply(request.Entries)
		n.clients.confirm(nil)
		n.respond(request)
	}
}

// applyDue counts a tick.
func (n *node) applyDue() {
	if len(n.unapplied) > 0 {
		n.unapplied[0].ticks--
		n.applyWaiting()
		n.work()
	} else if n.promptTicks > 0 {
		n.promptTicks--
	}
}

// applyAll comes before a snapshot of the leader. The core takes its members at once, so no earlier change may follow.
func (n *node) applyAll() {
	for len(n.unapplied) > 0 {
		n.applyDue()
	}
}
