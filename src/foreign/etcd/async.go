package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// With the setting async_storage, the core asks for its writes and for the work of its state machine by messages. The writes are
// made at once, but the core sometimes learns that late, so that it replaces entries and snapshots that it believes to be in
// progress. The state machine is sometimes late, too.

// thread is a queue of messages that sometimes stalls for up to stall_ticks.
type thread struct {
	waiting      []*pb.Message
	stalledTicks uint64
}

const (
	// lateOneIn is the share of the messages that begin a stall. Every snapshot does, because they are rare.
	lateOneIn = 4
	// clientWaitTicks ends a stall that keeps a client waiting. Two of them must fit into the promise calm_answers.
	clientWaitTicks = 3
)

func (n *node) enqueue(t *thread, m *pb.Message) {
	if m.Snapshot != nil || n.promptTicks == 0 && n.random.Uint64()%lateOneIn == 0 {
		t.stalledTicks = 1 + n.random.Uint64()%max(1, n.settings.number("stall_ticks", 1))
		n.promptTicks = t.stalledTicks
	}
	t.waiting = append(t.waiting, m)
}

func (t *thread) tick(isAwaited bool) {
	if isAwaited {
		t.stalledTicks = min(t.stalledTicks, clientWaitTicks)
	}
	t.stalledTicks--
}

// due takes the messages out, unless the thread is stalled.
func (t *thread) due() (messages []*pb.Message) {
	if t.stalledTicks == 0 {
		messages, t.waiting = t.waiting, nil
	}
	return messages
}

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
		n.enqueue(&n.applier, m)
	default:
		n.send(m)
	}
}

// finishWrites gives the core its own votes and acknowledgements. Only the notice that its writes are done may be late.
func (n *node) finishWrites(ready *raft.Ready) {
	for _, m := range ready.Messages {
		for _, response := range m.Responses {
			if get(response.Type) == pb.MsgStorageAppendResp {
				n.enqueue(&n.writer, pointer(response))
			} else if get(m.To) == raft.LocalAppendThread && get(response.To) == get(m.From) {
				_ = n.core.Step(response) // An error says that the message is of no use any more.
			}
		}
	}
	n.runThreads()
}

func (n *node) runThreads() {
	for _, done := range n.writer.due() {
		_ = n.core.Step(pass(done))
	}
	for _, request := range n.applier.due() {
		n.tellView()
		n.apply(request.Entries)
		n.clients.confirm(nil)
		for _, response := range request.Responses {
			_ = n.core.Step(response)
		}
	}
}

// tickThreads keeps a leader that hears nobody stalled: its last entries are the ones that the next leader replaces.
func (n *node) tickThreads() {
	isAwaited := len(n.clients.appends)+len(n.clients.reads) > 0
	switch {
	case n.writer.stalledTicks > 0:
		if n.hasHeardPeer || n.told.role != "leader" || len(n.members.Voters) == 1 {
			n.writer.tick(isAwaited)
		}
	case n.applier.stalledTicks > 0:
		n.applier.tick(isAwaited)
	case n.promptTicks > 0:
		n.promptTicks--
	}
	n.hasHeardPeer = false
	n.runThreads()
	n.work()
}

// applyAll comes before a snapshot of the leader. The core takes its members at once, so no earlier change may follow.
func (n *node) applyAll() {
	n.applier.stalledTicks = 0
	n.runThreads()
	n.work()
}
