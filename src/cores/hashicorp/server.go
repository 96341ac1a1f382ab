// Starts the library on one node, and shows its state.

package main

import (
	"context"
	"errors"
	"log"
	"math/rand/v2"
	"reflect"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

type server struct {
	node    *kit.Node
	raft    *raft.Raft
	store   *store
	log     *logStore
	loop    mainLoop
	machine *machine
	calls   openCalls
	moves   moves

	stopping         context.Context
	stop             context.CancelFunc
	isNotifiedLeader bool // The last value from NotifyCh.
	reloading        sync.Mutex

	shown       kit.View
	ledTerm     uint64 // The last term that this node has led.
	barrierTerm uint64 // The last term in which this node has committed a barrier.
	// The terms in which a VerifyLeader has ended with the leadership.
	lostVerifyTerms []uint64
	openEntries     int // The appends and barriers of clients.

	unfinishedTransfers int  // They have failed, or not returned.
	mayKeepLeader       bool // Whether it has got a transfer, or a snapshot as a candidate.

	moment    moment
	answers   map[int]answer
	pipelines []*pipeline
	changed   signal // By an answer, or by a change of role.
}

// entryBytes converts the scenario's distance between snapshots, because the library counts entries.
const entryBytes = 64

const never = 365 * 24 * time.Hour

func start(node *kit.Node) *server {
	config := configOf(node)
	s := &server{node: node, store: openStore(node, config.Logger), answers: map[int]answer{}}
	s.loop.requests = make(chan raft.RPC, 1)
	s.stopping, s.stop = context.WithCancel(context.Background())
	transport := newTransport(s, config.Logger)
	if s.store.values.Term == 0 && !node.IsOn(liveBootstrapSetting) {
		s.store.create(config, transport, firstConfiguration(node))
	}
	s.store.finishTornBootstrap(firstConfiguration(node))
	s.log = &logStore{server: s}
	s.log.open()
	s.machine = &machine{node: node}
	if config.NoSnapshotRestoreOnStart && len(s.store.snapshots) > 0 {
		s.machine.restore(s.store.newestSnapshot())
	}
	s.startTasks(config)
	var err error
	s.raft, err = raft.NewRaft(config, s.machine.withInterfaces(), s.log, s.store, snapshots{s}, transport)
	check(err)
	s.followMainLoop()
	s.takeReplayedVoters()
	if node.IsOn(liveBootstrapSetting) {
		// Every node tries at every start, and relies on the library's refusal.
		first := firstConfiguration(node)
		_, err := s.mustReturn("BootstrapCluster", func() raft.Future { return s.raft.BootstrapCluster(first) })
		if !errors.Is(err, raft.ErrCantBootstrap) && !errors.Is(err, raft.ErrNotVoter) {
			check(err)
		}
	}
	// A filter runs within each change of role or leader, so no such change is missed.
	s.raft.RegisterObserver(raft.NewObserver(nil, false, func(observed *raft.Observation) bool {
		s.forgetOldTransfer(observed)
		s.noteRemoval(observed)
		s.changed.wakeAll()
		s.mayCallSoon()
		node.ShowView()
		return false
	}))
	return s
}

func configOf(node *kit.Node) *raft.Config {
	// An election takes a connection, two calls and six syncs, and the library never extends its timeout.
	// On slow networks that does not fit into the scenario's.
	config, timeout := raft.DefaultConfig(), node.ElectionTimeout()*3/2
	// An idle leader sends an append after this time. The default, a twentieth, would cause most steps of a run.
	config.CommitTimeout = timeout / 5
	if node.IsOn("real_timeouts") {
		timeout, config.CommitTimeout = node.ElectionTimeout(), node.ElectionTimeout()/20
	}
	config.LocalID = idOf(node.ID)
	config.ElectionTimeout, config.HeartbeatTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	if node.IsOn("short_lease") {
		config.LeaderLeaseTimeout = timeout / 2
	}
	config.PreVoteDisabled, config.BatchApplyCh = !node.IsOn("pre_vote"), node.IsOn("batch_apply")
	config.MaxAppendEntries = node.Number("append_entries", config.MaxAppendEntries)
	config.TrailingLogs = uint64(node.Number("trailing_logs", int(config.TrailingLogs)))
	config.ShutdownOnRemove, config.NoLegacyTelemetry = false, true
	config.NoSnapshotRestoreOnStart = node.IsOn("no_restore_on_start")
	// Releases before 1.8 lack this option.
	if option := reflect.ValueOf(config).Elem().FieldByName("RestoreCommittedLogs"); option.IsValid() {
		option.SetBool(node.IsOn(restoreCommittedSetting))
	}
	config.SnapshotInterval = never
	if node.IsOn("snapshots") {
		config.SnapshotInterval = timeout / 4
		config.SnapshotThreshold = uint64(1 + node.Number("snapshot_bytes", 0)/entryBytes)
	}
	config.Logger = hclog.NewNullLogger()
	if node.IsOn("log") {
		config.Logger = hclog.New(&hclog.LoggerOptions{Output: log.Writer(), Level: hclog.Debug, DisableTime: true})
	}
	return config
}

// delaySnapshot stands for the time that a large state takes to write.
func (s *server) delaySnapshot() {
	if percent := s.node.Number("snapshot_delay_percent", 0); percent > 0 {
		select {
		case <-time.After(rand.N(s.node.ElectionTimeout() * time.Duration(percent) / 100)):
		case <-s.stopping.Done():
		}
	}
}

func (s *server) View() kit.View {
	s.takeBackUnwrittenVoters()
	_, leader := s.raft.LeaderWithID()
	view := kit.View{
		Role:   kit.Follower,
		Term:   s.raft.CurrentTerm(),
		Leader: nodeOf(leader),
		Vote:   kit.None,
		// A snapshot is committed, but the library does not raise its commit index for one.
		CommitIndex: max(s.raft.CommitIndex(), s.store.newestSnapshot().Index),
		LastIndex:   s.store.end(),
	}
	if vote := s.store.wholeVote; vote.Term == view.Term {
		view.Vote = vote.For
	}
	// The library's state Candidate begins before the term is raised, and includes the pre-vote.
	switch state := s.raft.State(); {
	case state == raft.Leader:
		view.Role, view.Leader, s.ledTerm = kit.Leader, s.node.ID, view.Term
	case state == raft.Candidate && s.hasVotedForAnotherFirst(view):
		// The node could not store its own vote. The library counts no votes then, and waits for the next timeout.
		view.Role, view.Leader = kit.Prospective, kit.None
	case state == raft.Candidate && (view.Term > s.shown.Term || s.shown.Role == kit.Candidate):
		// LeaderWithID can still name the leader of the term before.
		view.Role, view.Leader = kit.Candidate, kit.None
	case state == raft.Candidate:
		view.Role = kit.Prospective
	case view.Term == s.ledTerm && view.Term > 0:
		view.Role = kit.Resigned
	}
	s.shown = view
	return view
}

// hasVotedForAnotherFirst reports whether a candidate has just given the first vote of its term to another node.
func (s *server) hasVotedForAnotherFirst(view kit.View) bool {
	lackedVote := s.shown.Role == kit.Candidate && s.shown.Term == view.Term && s.shown.Vote == kit.None
	return lackedVote && view.Vote != kit.None && view.Vote != s.node.ID
}
