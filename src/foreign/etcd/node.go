package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	"log"
	"math"
	"math/rand/v2"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// node is one RawNode with its journal, its clients, and its time and chance from the simulator. Etcd numbers nodes and entries from 1,
// the protocol numbers both from 0.
type node struct {
	core    *raft.RawNode
	journal *journal
	clients *clients
	out     *output
	chance  *rand.ChaCha8
	tickMs  int64
	tickAt  int64
	logEnd  uint64
	told    *view
}

// view is what the core believes.
type view struct {
	role               string
	term, leader, vote uint64
	commit, logEnd     uint64
}

const (
	never = math.MaxInt64
	// ticksOfElection is etcd's usual ratio: ten heartbeats fit into the shortest election time-out.
	ticksOfElection = 10
	// uncommittedBytesMax makes a flooded leader refuse appends. Each append costs this adapter a sync, and the messages of the
	// followers wait behind them.
	uncommittedBytesMax = 64 << 10
)

func newNode(start *message, out *output) *node {
	var seed [32]byte
	binary.BigEndian.PutUint64(seed[:], start.Seed)
	binary.BigEndian.PutUint64(seed[8:], uint64(start.Node))
	// Etcd calls an observer a learner.
	nodes := &pb.ConfState{Voters: fromOne(start.Voters), Learners: fromOne(start.Observers)}
	n := &node{out: out, chance: rand.NewChaCha8(seed), journal: openJournal(start.Files[journalFile], nodes, out), tickMs: 100}
	if start.Settings.ElectionTimeout > 0 {
		n.tickMs = max(1, start.Settings.ElectionTimeout/ticksOfElection)
	}
	n.tickAt = start.Now + n.tickMs
	n.logEnd, _ = n.journal.LastIndex()
	cryptorand.Reader = n.chance
	core, err := raft.NewRawNode(&raft.Config{
		ID: uint64(start.Node) + 1, Storage: n.journal, ElectionTick: ticksOfElection, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, CheckQuorum: true, PreVote: true, DisableProposalForwarding: true,
		MaxUncommittedEntriesSize: uncommittedBytesMax, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	check(err)
	n.core = core
	n.clients = &clients{core: core, out: out, seed: start.Seed}
	n.tellView()
	return n
}

// fromOne turns nodes of the protocol into etcd's.
func fromOne(nodes []int) []uint64 {
	ids := make([]uint64, len(nodes))
	for i, node := range nodes {
		ids[i] = uint64(node) + 1
	}
	return ids
}

// step returns the time of the next tick.
func (n *node) step(m *message) int64 {
	cryptorand.Reader = n.chance // From it the core draws its election time-outs.
	switch m.Type {
	case "tick":
		// Like a ticker of Go, the node does not make up for the ticks that it missed.
		if m.Now >= n.tickAt {
			n.core.Tick()
			n.tickAt = m.Now + n.tickMs
		}
	case "message":
		received := &pb.Message{}
		check(proto.Unmarshal(m.Bytes, received))
		_ = n.core.Step(received) // An error says that the message is of no use here.
	case "append":
		n.clients.append(m, n.logEnd+1)
	case "read":
		n.clients.read(m)
	case "resign":
		n.resign()
	}
	for n.core.HasReady() {
		ready := n.core.Ready()
		n.act(&ready)
		n.core.Advance(ready)
	}
	n.tellView()
	if m.Type == "shutdown" {
		n.out.tell("stopped").end()
		return never
	}
	return n.tickAt
}

// act does what the core asks for, in the order that etcd prescribes: messages leave when the disk holds what they say.
func (n *node) act(ready *raft.Ready) {
	if count := len(ready.Entries); count > 0 {
		n.logEnd = ready.Entries[count-1].GetIndex()
	}
	n.tellView()
	n.journal.save(ready)
	for _, message := range ready.Messages {
		bytes, err := proto.MarshalOptions{Deterministic: true}.Marshal(message)
		check(err)
		n.out.tell("send").node("dest", message.GetTo()).bytes("bytes", bytes).end()
	}
	if ready.SoftState != nil {
		n.clients.onLeader(ready.SoftState)
	}
	n.clients.apply(ready.CommittedEntries)
	n.clients.confirm(ready.ReadStates)
}

// resign hands leadership to the voter that has most of the log. An observer cannot take it.
func (n *node) resign() {
	var successor, match uint64
	if n.core.BasicStatus().RaftState != raft.StateLeader {
		return
	}
	n.core.WithProgress(func(id uint64, kind raft.ProgressType, progress tracker.Progress) {
		if kind == raft.ProgressTypePeer && id != n.core.BasicStatus().ID && progress.Match >= match {
			successor, match = id, progress.Match
		}
	})
	if successor != 0 {
		n.core.TransferLeader(successor)
	}
}

func (n *node) tellView() {
	status := n.core.BasicStatus()
	leader := status.Lead
	isFirst := n.told == nil
	// Before an election the core forgets the leader. It is still the one of this epoch.
	if !isFirst && leader == raft.None && status.GetTerm() == n.told.term {
		leader = n.told.leader
	}
	seen := view{role(status, leader), status.GetTerm(), leader, status.GetVote(), status.GetCommit(), n.logEnd}
	if !isFirst && seen == *n.told {
		return
	}
	n.told = &seen
	n.out.tell("view").word("role", seen.role).number("epoch", int64(seen.term)).node("leader", seen.leader).
		node("vote", seen.vote).number("high_watermark", int64(seen.commit)).number("log_end", int64(seen.logEnd))
	if isFirst {
		n.out.nodes("voters", n.journal.nodes.Voters)
	}
	n.out.end()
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
