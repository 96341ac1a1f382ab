package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	"log"
	"math/rand/v2"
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
	clients  *clients
	out      *output
	settings protocol.Settings
	random   *rand.ChaCha8
	tickMs   int64
	tickAt   int64
	// The time at which a leader that was asked to stop does so without a successor.
	stopAt int64
	told   *view
	// The members after the last applied entry.
	members confState
	// The bytes of the entries that were applied since the last snapshot.
	unsavedBytes uint64
	// The snapshots that were sent since the last tick.
	snapshotsSent []sentSnapshot
	// With the setting async_storage: the notices of finished writes, and the committed entries for the state machine.
	writer, applier thread
	// For each sync in the background, the writes that wait for it.
	syncing [][]*pb.Message
	// After a stall both threads are prompt for as many ticks, so that they catch up.
	promptTicks uint64
	// Whether a message has arrived since the last tick.
	hasHeardPeer bool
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
	// Etcd calls an observer a learner.
	first := pass(&pb.ConfState{Voters: fromOne(start.Voters), Learners: fromOne(start.Observers)})
	n.journal = openJournal(start.Files[journalFile], first, out)
	n.tickMs = int64(max(1, n.settings.Number("election_timeout_ms", 1000)/ticksOfElection))
	n.tickAt = start.Now + n.tickMs
	cryptorand.Reader = n.random
	core, err := raft.NewRawNode(n.config(uint64(start.Node) + 1))
	check(err)
	n.core, n.clients = core, newClients(core, out, start)
	n.tellView()
	n.restore(n.journal.snapshot())
	return n
}

func (n *node) config(id uint64) *raft.Config {
	lines := io.Discard
	if n.settings.IsOn("log") {
		lines = logWriter{n.out}
	}
	messageBytes := max(1, n.settings.Number("message_bytes", 1<<20))
	return &raft.Config{
		ID: id, Storage: n.journal, ElectionTick: ticksOfElection, HeartbeatTick: 1,
		PreVote: n.settings.IsOn("pre_vote"), CheckQuorum: n.settings.IsOn("check_quorum"), StepDownOnRemoval: true,
		MaxSizePerMsg: messageBytes, MaxInflightBytes: max(messageBytes, n.settings.Number("inflight_bytes", 1<<24)),
		MaxInflightMsgs: int(max(1, n.settings.Number("inflight_messages", 256))), MaxUncommittedEntriesSize: uncommittedBytesMax,
		MaxCommittedSizePerReady: n.settings.Number("apply_bytes", 0), AsyncStorageWrites: n.settings.IsOn("async_storage"),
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
	case "change_voters":
		n.changeVoters(m)
	case "resign":
		n.resign()
	case "shutdown":
		n.stopAt = m.Now
		if n.resign() {
			n.stopAt += 2 * ticksOfElection * n.tickMs
		}
	}
	n.work()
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
	for n.core.HasReady() {
		ready := n.core.Ready()
		n.act(&ready)
	}
	n.tellView()
}

func (n *node) receive(bytes []byte) {
	received := &pb.Message{}
	check(unmarshal(bytes, received))
	n.hasHeardPeer = true
	n.confirmSnapshots(get(received.From))
	n.noticeNewVoter(received)
	kind := get(received.Type)
	if kind == pb.MsgSnap {
		n.applyAll()
	}
	if kind == pb.MsgReadIndex && n.holdsReads() {
		return
	}
	isTakenOnce := kind == pb.MsgProp || kind == pb.MsgReadIndex && n.settings.IsOn("drop_repeated_reads")
	if !isTakenOnce || n.clients.admit(received.Entries[0].Data) {
		_ = n.core.Step(pass(received)) // An error says that the message is of no use here.
	}
}

// holdsReads is the workaround for a lone voter, which the library lets read before it has committed in its term.
func (n *node) holdsReads() bool {
	if !n.settings.IsOn("read_after_own_commit") || n.told.role != "leader" || len(n.members.Voters) > 1 {
		return false
	}
	term, _ := n.journal.Term(n.told.commit)
	return term != n.told.term
}

// tick does not make up for the ticks that the node has missed, like a ticker of Go.
func (n *node) tick(now int64) {
	if now < n.tickAt {
		return
	}
	n.tickThreads()
	n.reportSnapshots()
	wasTransferring := n.core.BasicStatus().LeadTransferee != raft.None
	n.core.Tick()
	if status := n.core.BasicStatus(); wasTransferring && status.LeadTransferee == raft.None &&
		status.RaftState == raft.StateLeader && len(n.members.VotersOutgoing) > 0 && n.settings.IsOn("write_after_transfer") {
		_ = n.core.Propose(nil) // If it is refused, other entries are under way, and serve as well.
	}
	n.tickAt = now + n.tickMs
}

// act does what the core asks for, in the order that etcd prescribes: messages leave when the disk holds what they say.
func (n *node) act(ready *raft.Ready) {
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
	if isAsync {
		n.route(ready)
	} else {
		n.core.Advance(*ready)
	}
}

func (n *node) send(sent *pb.Message) {
	bytes, err := marshal(sent)
	check(err)
	if get(sent.Type) == pb.MsgSnap {
		n.snapshotsSent = append(n.snapshotsSent, sentSnapshot{get(sent.To), raft.SnapshotFailure})
	}
	label(sent, n.out)
	n.out.Begin("send").Node("dest", fromZero(get(sent.To))).Bytes("bytes", bytes).End()
}

// apply takes committed entries into the state machine.
func (n *node) apply(entries []entry) {
	for _, committed := range entries {
		n.unsavedBytes += uint64(len(committed.Data))
		n.clients.apply(committed)
		if changes := changesOf(committed); changes != nil {
			n.members = pass(n.core.ApplyConfChange(pass(changes)))
			n.tellMembers()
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
