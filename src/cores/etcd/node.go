package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	"log"
	"math/rand/v2"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"kraftbed/kit/protocol"
)

// node is one RawNode with its journal and its clients. Its time and its random numbers come from the simulator. Etcd numbers nodes
// and entries from 1, the protocol numbers both from 0.
type node struct {
	core     *raft.RawNode
	journal  *journal
	storage  *storage
	clients  *clients
	out      *output
	settings protocol.Settings
	random   *rand.ChaCha8
	tickMs   int64
	tickAt   int64
	ticks    uint64
	cures    cures
	// The time at which a leader that was asked to stop does so without a successor.
	stopAt int64
	told   *view
	// The members after the last applied entry.
	members confState
	// The bytes of the entries that were applied since the last snapshot.
	unsavedBytes uint64
	// The snapshots whose result is not reported yet.
	snapshotsSent []sentSnapshot
	// With the setting async_storage: the notices of finished writes, and the committed entries for the state machine.
	writer, applier thread
	// For each sync in the background, the writes that wait for it.
	syncing [][]*pb.Message
	// After a stall both threads are prompt for as many ticks, so that they catch up.
	promptTicks uint64
	// Whether a message has arrived since the last tick.
	hasHeardPeer bool
	// With late_advance: the Ready that is done, but whose Advance comes after the next input. raft.Node has that order.
	unadvanced *raft.Ready
}

// view is what the core believes.
type view struct {
	role               string
	term, leader, vote uint64
	commit, logEnd     uint64
}

const (
	// ticksOfElection is etcd's usual ratio: ten heartbeats fit into the shortest election timeout.
	ticksOfElection = 10
	// uncommittedBytesMax makes a flooded leader refuse appends. Each append costs this adapter a sync, and the messages of the
	// followers wait behind them.
	uncommittedBytesMax = 64 << 10
)

// newNode recovers a node from its files. step gets the same message next.
func newNode(start *message, out *output) *node {
	var seed [32]byte
	binary.BigEndian.PutUint64(seed[:], start.Seed)
	binary.BigEndian.PutUint64(seed[8:], uint64(start.Node))
	n := &node{out: out, settings: start.Settings, random: rand.NewChaCha8(seed), stopAt: never}
	n.cures.forwarded = map[tag]uint64{}
	// Etcd calls an observer a learner.
	first := pass(&pb.ConfState{Voters: fromOne(start.Voters), Learners: fromOne(start.Observers)})
	n.journal = openJournal(start.Files[journalFile], first, out)
	n.tickMs = int64(max(1, n.settings.Number("election_timeout_ms", 1000)/ticksOfElection))
	n.tickAt = start.Now + n.tickMs
	cryptorand.Reader = n.random
	id := uint64(start.Node) + 1
	n.storage = &storage{journal: n.journal, node: n, beginsOutside: !isMember(first, id)}
	config, kept := n.config(id), n.keptEntries()
	if len(kept) > 0 {
		config.Applied = get(kept[len(kept)-1].Index)
	}
	core, err := raft.NewRawNode(config)
	check(err)
	n.core, n.clients = core, newClients(core, out, start)
	n.tellView()
	n.restore(n.journal.snapshot())
	n.apply(kept)
	return n
}

// keptEntries are those after the snapshot that a durable state machine still has at a start, with keeps_applied. They end before
// a change of members, because the core starts with the members of the snapshot.
func (n *node) keptEntries() []entry {
	if !n.settings.IsOn("keeps_applied") {
		return nil
	}
	committed := n.journal.afterSnapshot(n.journal.hard.commit)
	if at := slices.IndexFunc(committed, func(e entry) bool { return changesOf(e) != nil }); at >= 0 {
		return committed[:at]
	}
	return committed
}

// draws is true with a chance of one in this number.
func (n *node) draws(oneIn uint64) bool { return n.random.Uint64()%oneIn == 0 }

func (n *node) config(id uint64) *raft.Config {
	lines := io.Discard
	if n.settings.IsOn("log") {
		lines = logWriter{n.out}
	}
	messageBytes := n.settings.Number("message_bytes", 1<<20)
	return &raft.Config{
		ID: id, Storage: n.storage, ElectionTick: ticksOfElection, HeartbeatTick: 1,
		PreVote: n.settings.IsOn("pre_vote"), CheckQuorum: n.settings.IsOn("check_quorum"), StepDownOnRemoval: true,
		MaxSizePerMsg: messageBytes, MaxInflightBytes: max(messageBytes, n.settings.Number("inflight_bytes", 1<<24)),
		MaxInflightMsgs:           int(max(1, n.settings.Number("inflight_messages", 256))),
		MaxUncommittedEntriesSize: n.settings.Number("uncommitted_bytes", uncommittedBytesMax),
		MaxCommittedSizePerReady:  n.settings.Number("apply_bytes", 1<<20), AsyncStorageWrites: n.settings.IsOn("async_storage"),
		Logger: &raft.DefaultLogger{Logger: log.New(lines, "", 0)},
	}
}

// logWriter turns the library's log lines into outputs.
type logWriter struct{ out *output }

func (w logWriter) Write(line []byte) (int, error) {
	w.out.Begin("log").Text("text", strings.TrimSpace(string(line))).End()
	return len(line), nil
}

// step handles a message, and returns the time of the next tick.
func (n *node) step(m *message) int64 {
	cryptorand.Reader = n.random // From it the core draws its election timeouts.
	switch m.Type {
	case "tick":
		n.tick(m.Now)
	case "message":
		n.receive(m.Bytes)
	case "synced":
		n.onSynced()
	case "append":
		n.clients.append(m)
	case "read":
		if n.holdsReads() {
			n.clients.fail(m.ID, 11, "this leader has not committed in its term")
		} else {
			n.clients.read(m)
		}
	case "reset":
		n.onReset(uint64(m.Source) + 1)
	case "change_voters", "add_member", "remove_member":
		n.changeMembers(m)
	case "resign":
		n.resign()
	case "shutdown":
		n.stopAt = m.Now
		if n.resign() {
			n.stopAt += 2 * ticksOfElection * n.tickMs
		}
	}
	n.work()
	if n.unadvanced != nil {
		return m.Now + 1
	}
	n.maybeSnapshot()
	isSucceeded := n.told.role == "follower"
	if m.Now >= n.stopAt || n.stopAt != never && isSucceeded {
		n.out.Begin("stopped").End()
		return never
	}
	return n.tickAt
}

// work goes on until the core asks for nothing more.
func (n *node) work() {
	n.observe()
	if n.unadvanced != nil {
		n.core.Advance(*n.unadvanced)
		n.unadvanced = nil
	}
	for n.core.HasReady() {
		ready := n.core.Ready()
		n.act(&ready)
	}
	n.observe()
	n.tellView()
}

func (n *node) receive(bytes []byte) {
	received := &pb.Message{}
	check(unmarshal(bytes, received))
	n.hasHeardPeer = true
	n.confirmSnapshots(received)
	hasValue := get(received.Type) == pb.MsgProp && get(received.Entries[0].Type) == pb.EntryNormal
	if hasValue && !n.clients.admit(received.Entries[0].Data) || !n.admits(received) {
		return
	}
	_ = n.core.Step(pass(received)) // An error says that the message is of no use here.
	n.learnDemotion()
}

// tick does not make up for the ticks that the node has missed, like a ticker of Go.
func (n *node) tick(now int64) {
	if now < n.tickAt {
		return
	}
	if n.settings.IsOn("async_storage") {
		n.tickThreads()
	}
	n.storage.compact()
	n.reportSnapshots()
	n.writeAfterTransfer()
	n.repeatWaitingReads()
	n.core.Tick()
	n.maybeLeaveJoint()
	n.strayCall()
	n.ticks++
	n.tickAt = now + n.tickMs
}

// act does what the core asks for, in the order that etcd prescribes: messages leave when the disk holds what they say.
func (n *node) act(ready *raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.applyAll() // The state machine gets entries and snapshots in their order.
	}
	before := n.journal.hard
	n.journal.save(ready)
	n.tellView()
	if !n.beginSync(ready, before.term != n.journal.hard.term || before.vote != n.journal.hard.vote) {
		n.journal.sync(ready)
	}
	for _, sent := range ready.Messages {
		if !raft.IsLocalMsgTarget(get(sent.To)) {
			n.send(pointer(sent))
		}
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.install(ready.Snapshot)
	}
	isAsync := n.settings.IsOn("async_storage")
	if !isAsync {
		n.apply(ready.CommittedEntries)
	}
	n.clients.confirm(ready.ReadStates)
	n.clients.follow(n.core.BasicStatus())
	hasWaited := ready.MustSync || !raft.IsEmptySnap(ready.Snapshot)
	switch {
	case isAsync:
		n.route(ready)
	case hasWaited && n.settings.IsOn("late_advance") && n.draws(lateOneIn) && !n.core.HasReady():
		n.unadvanced = new(*ready)
	default:
		n.core.Advance(*ready)
	}
}

// apply takes committed entries into the state machine.
func (n *node) apply(entries []entry) {
	for _, committed := range entries {
		if len(n.members.Voters) == 0 {
			n.applyFirstMembers()
		}
		n.unsavedBytes += uint64(len(committed.Data))
		n.clients.apply(committed)
		if changes := changesOf(committed); changes != nil {
			n.applyChange(pass(changes))
		}
	}
	if len(entries) > 0 {
		n.clients.tellApplied()
	}
}

// resign hands leadership to the voter that has most of the log. It returns false if there is none, or this node does not lead.
func (n *node) resign() bool {
	var successor, match uint64
	status := n.core.BasicStatus()
	if status.RaftState != raft.StateLeader {
		return false
	}
	n.core.WithProgress(func(id uint64, kind raft.ProgressType, progress tracker.Progress) {
		if kind == raft.ProgressTypePeer && id != status.ID && progress.Match >= match {
			successor, match = id, progress.Match
		}
	})
	if successor != raft.None {
		n.core.TransferLeader(successor)
	}
	return successor != raft.None
}

func (n *node) tellView() {
	status := n.core.BasicStatus()
	leader, term := status.Lead, get(status.Term)
	// Before an election the core forgets the leader. It is still the one of this epoch.
	if n.told != nil && leader == raft.None && term == n.told.term {
		leader = n.told.leader
	}
	logEnd, _ := n.journal.LastIndex()
	seen := view{role(status, leader), term, leader, get(status.Vote), get(status.Commit), logEnd}
	if n.told != nil && seen == *n.told {
		return
	}
	n.told = &seen
	n.out.Begin("view").Text("role", seen.role).Number("epoch", term).Node("leader", fromZero(leader)).
		Node("vote", fromZero(seen.vote)).Number("high_watermark", seen.commit).Number("log_end", logEnd).End()
}

// role tells two kinds of etcd's followers from those that follow a leader.
func role(status raft.BasicStatus, leader uint64) string {
	switch {
	case status.RaftState == raft.StateLeader:
		return "leader"
	case status.RaftState == raft.StateCandidate:
		return "candidate"
	case status.RaftState == raft.StatePreCandidate:
		return "prospective"
	case leader == raft.None:
		return "unattached"
	case leader == status.ID:
		return "resigned"
	default:
		return "follower"
	}
}

// fromOne turns nodes of the protocol into etcd's.
func fromOne(nodes []int) []uint64 {
	ids := make([]uint64, len(nodes))
	for i, node := range nodes {
		ids[i] = uint64(node) + 1
	}
	return ids
}

// fromZero turns a node of etcd into the protocol's, and raft.None into -1.
func fromZero(id uint64) int { return int(id) - 1 }
