package main

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// With the setting async_storage, the core asks for its writes and for the work of its state machine by messages. Entries are
// written at once, and synced in the background. The core sometimes learns late that they are durable, so that it replaces entries
// and snapshots that it believes to be in progress. The state machine is sometimes late, too.

// thread is a queue of messages that sometimes stalls for up to stall_ticks.
type thread struct {
	waiting      []*pb.Message
	stalledTicks uint64
	// A snapshot takes so many ticks more while no message arrives, so that an election timeout can pass during it.
	installTicks uint64
}

const (
	// lateOneIn is the share of the messages that begin a stall. Every snapshot does, because they are rare.
	lateOneIn = 4
	// clientWaitTicks ends a stall that keeps a client waiting. Two of them must fit into the promise calm_answers.
	clientWaitTicks = 3
	// syncsMax limits the syncs in the background.
	syncsMax = 4
)

func (n *node) enqueue(t *thread, m *pb.Message) {
	if m.Snapshot != nil || n.promptTicks == 0 && n.draws(lateOneIn) {
		t.stalledTicks = 1 + n.random.Uint64()%max(1, n.settings.Number("stall_ticks", 1))
		n.promptTicks = t.stalledTicks
	}
	if m.Snapshot != nil {
		t.installTicks = 2 * ticksOfElection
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
		messages, t.waiting, t.installTicks = t.waiting, nil, 0
	}
	return messages
}

// needsSync adds the rule of AsyncStorageWrites: a write with responses must be durable, even if it has only a commit index.
func needsSync(ready *raft.Ready) bool {
	for _, m := range ready.Messages {
		if get(m.To) == raft.LocalAppendThread && len(m.Responses) > 0 && !raft.IsEmptyHardState(ready.HardState) {
			return true
		}
	}
	return ready.MustSync
}

// beginSync returns false if the node must wait for this write. A term is durable before a vote request leaves, and a leader
// whose disk hangs must stop its heartbeats.
func (n *node) beginSync(ready *raft.Ready, isNewVote bool) bool {
	mustWait := isNewVote || !raft.IsEmptySnap(ready.Snapshot) || len(n.syncing) >= syncsMax
	if !n.settings.IsOn("async_storage") || !needsSync(ready) || mustWait {
		return false
	}
	n.syncing = append(n.syncing, nil)
	n.out.Begin("begin_sync").Number("id", 0).Text("file", journalFile).End()
	return true
}

// route passes the requests of the core to the threads. The responses to a write wait for the newest sync.
func (n *node) route(ready *raft.Ready) {
	for _, m := range ready.Messages {
		switch newest := len(n.syncing) - 1; {
		case get(m.To) == raft.LocalApplyThread:
			n.enqueue(&n.applier, pointer(m))
		case get(m.To) == raft.LocalAppendThread && newest >= 0:
			n.syncing[newest] = append(n.syncing[newest], pointer(m))
		case get(m.To) == raft.LocalAppendThread:
			n.respond(pointer(m))
		}
	}
	n.runThreads()
}

// onSynced needs no id, because syncs end in the order in which they began.
func (n *node) onSynced() {
	for _, write := range n.syncing[0] {
		n.respond(write)
	}
	n.syncing = n.syncing[1:]
	n.runThreads()
}

// respond sends the votes and acknowledgements of a durable write. Only the notice that it is done may be late.
func (n *node) respond(write *pb.Message) {
	for _, response := range write.Responses {
		switch {
		case get(response.Type) == pb.MsgStorageAppendResp:
			n.enqueue(&n.writer, pointer(response))
		case get(response.To) == get(write.From):
			_ = n.core.Step(response) // An error says that the message is of no use any more.
		default:
			n.send(pointer(response))
		}
	}
}

func (n *node) runThreads() {
	for _, done := range n.writer.due() {
		_ = n.core.Step(pass(done))
	}
	if len(n.applier.waiting) > 0 && n.applier.stalledTicks == 0 {
		n.tellView()
		n.runApplier()
	}
}

func (n *node) runApplier() {
	for _, request := range n.applier.due() {
		n.apply(request.Entries)
		n.clients.confirm(nil)
		for _, response := range request.Responses {
			_ = n.core.Step(response)
		}
	}
}

// tickThreads does not end the stall of a leader that is cut off, because the next leader replaces its last entries.
func (n *node) tickThreads() {
	isAwaited := len(n.clients.appends)+len(n.clients.reads) > 0
	switch {
	case n.writer.installTicks > 0 && !n.hasHeardPeer:
		n.writer.installTicks--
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

// applyAll ends a stall of the state machine.
func (n *node) applyAll() {
	n.applier.stalledTicks = 0
	n.runApplier()
}
