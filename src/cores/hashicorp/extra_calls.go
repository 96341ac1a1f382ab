// Calls that the library allows at any node and in any role, and that no client needs. The role can change while a call
// waits, so each call is harmless at a leader too: it keeps the voters, the values and the leadership.

package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

const extraCallsSetting = "extra_calls"

const (
	// stranger is the id of no node.
	stranger = 999
	// burstMax is above the 64 requests that the library's channel for VerifyLeader holds.
	burstMax = 160
	// burstOneIn is the share of the barriers and verifications that come as a burst.
	burstOneIn = 8
)

// mayCallSoon follows requests of clients and changes of role. So the calls end when the cluster becomes idle.
func (s *server) mayCallSoon() {
	if s.node.IsOn(extraCallsSetting) && rand.N(4) == 0 {
		// Short delays are the most likely, because roles such as that of a candidate are short.
		time.AfterFunc(rand.N(s.node.ElectionTimeout())>>rand.N(8), s.callAnything)
	}
}

func (s *server) callAnything() {
	switch rand.N(12) {
	case 0:
		s.inspect()
	case 1:
		s.burst(burstMax, "VerifyLeader", s.raft.VerifyLeader)
	case 2:
		// Two batches fill the library's channel. More would keep clients waiting behind a slow disk.
		count := min(burstMax, 2*(s.node.Number("append_entries", 1)+1))
		s.burst(count, "Barrier", func() raft.Future { return s.raft.Barrier(anyTimeout()) })
	case 3:
		s.snapshotAndOpen()
	case 4:
		s.reloadAnything()
	case 5:
		s.transferInVain()
	case 6:
		s.bootstrapAgain()
	case 7:
		s.changeWithWrongIndex()
	case 8:
		s.changeToInvalid()
	case 9:
		s.changeNothing()
	case 10:
		s.move(s.anyNode())
	case 11:
		s.restoreUnknownVersion()
	}
}

// inspect has an observer that reads nothing, and so must miss observations without blocking the library.
func (s *server) inspect() {
	s.raft.Stats()
	observer := raft.NewObserver(make(chan raft.Observation, 1), false, nil)
	s.raft.RegisterObserver(observer)
	time.Sleep(s.node.ElectionTimeout())
	s.raft.DeregisterObserver(observer)
}

func (s *server) burst(countMax int, name string, call func() raft.Future) {
	count := 1
	if rand.N(burstOneIn) == 0 {
		count += rand.N(countMax)
	}
	for range count {
		go s.mustReturn(name, call)
	}
}

func (s *server) snapshotAndOpen() {
	if !s.node.IsOn("snapshots") {
		return
	}
	future, err := s.mustReturn("Snapshot", func() raft.Future { return s.raft.Snapshot() })
	if err != nil {
		return
	}
	// Newer snapshots may have replaced this one.
	if _, content, err := future.(raft.SnapshotFuture).Open(); err == nil {
		check(content.Close())
	}
}

func (s *server) reloadAnything() {
	trailing := rand.N(1 + s.node.Number("trailing_logs", 0))
	check(s.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = uint64(trailing) }))
	if s.reload(func(c *raft.ReloadableConfig) { c.HeartbeatTimeout = 2 * c.ElectionTimeout }) == nil {
		s.node.Crash("ReloadConfig has accepted a heartbeat timeout above the election timeout")
	}
}

// transferInVain names another member only at a follower, because the judge expects a leader to resign only when it is
// asked to. Resign makes the leader's transfers to members.
func (s *server) transferInVain() {
	target := []int{s.node.ID, stranger}[rand.N(2)]
	if s.raft.State() == raft.Follower && isHeads() {
		target = s.anyNode()
	}
	s.mustReturn("LeadershipTransfer", func() raft.Future {
		return s.raft.LeadershipTransferToServer(idOf(target), s.addressOf(target))
	})
}

func (s *server) bootstrapAgain() {
	members := firstConfiguration(s.node)
	if isHeads() {
		members.Servers = []raft.Server{{ID: idOf(s.node.ID), Address: firstAddressOf(s.node.ID)}}
	}
	if s.store.end() > 0 {
		bootstrap := func() raft.Future { return s.raft.BootstrapCluster(members) }
		s.mustFail("BootstrapCluster", "at a node with a log", bootstrap)
	}
}

func (s *server) changeWithWrongIndex() {
	index := uint64(math.MaxUint64)
	if committed := *field[uint64](s.raft, "configurations", "committedIndex"); committed > 1 {
		index = 1 + rand.N(committed-1)
	}
	name, node := []string{"AddVoter", "AddNonvoter", "DemoteVoter", "RemoveServer"}[rand.N(4)], s.anyNode()
	s.mustFail(name, "with a wrong index", s.change(name, node, s.addressOf(node), index, anyTimeout()))
}

// changeToInvalid passes the index where another change could make this one valid.
func (s *server) changeToInvalid() {
	index, voters := s.configurationIndex(), s.voters()
	add, remove := []string{"AddVoter", "AddNonvoter"}[rand.N(2)], []string{"DemoteVoter", "RemoveServer"}[rand.N(2)]
	switch kind := rand.N(3); {
	case len(voters) == 0 || kind == 0:
		s.mustFail(add, "with an empty address", s.change(add, s.anyNode(), "", 0, anyTimeout()))
	case len(voters) == 1 && kind == 1:
		s.mustFail(remove, "for the last voter", s.change(remove, voters[0], "", index, anyTimeout()))
	default:
		s.mustFail(add, "with a taken address", s.change(add, stranger, s.addressOf(voters[0]), index, anyTimeout()))
	}
}

// changeNothing makes a leader write its configuration again.
func (s *server) changeNothing() {
	s.changeAtMostAddress([]string{"DemoteVoter", "RemoveServer"}[rand.N(2)], stranger, "")
}

// changeAtMostAddress checks the entry that the leader writes, because the judge knows neither addresses nor nonvoters.
func (s *server) changeAtMostAddress(name string, node int, address raft.ServerAddress) {
	term, index := s.store.values.Term, s.configurationIndex()
	wanted := field[raft.Configuration](s.raft, "configurations", "latest").Clone().Servers
	if at := slices.IndexFunc(wanted, func(member raft.Server) bool { return member.ID == idOf(node) }); at >= 0 {
		wanted[at].Address = address
	}
	future, err := s.mustReturn(name, s.change(name, node, address, index, anyTimeout()))
	// In a later term, the index may stand for another configuration.
	if err != nil || s.store.values.Term != term {
		return
	}
	if entry, isThere := s.store.logs[future.(raft.IndexFuture).Index()]; isThere {
		if written := raft.DecodeConfiguration(entry.Data).Servers; !slices.Equal(written, wanted) {
			s.node.Crash(fmt.Sprintf("%s for node %d writes the members %v, expected %v", name, node, written, wanted))
		}
	}
}

// restoreUnknownVersion is the only Restore: one that succeeds replaces the state without a commit, by design.
func (s *server) restoreUnknownVersion() {
	meta := &raft.SnapshotMeta{Version: raft.SnapshotVersionMax + 1}
	s.mustFail("Restore", "with an unknown version", func() raft.Future {
		return finished{s.raft.Restore(meta, strings.NewReader(""), anyTimeout())}
	})
}

// finished is the future of a call that blocks.
type finished struct{ err error }

func (f finished) Error() error { return f.err }

func (s *server) mustFail(name, flaw string, call func() raft.Future) {
	if _, err := s.mustReturn(name, call); err == nil {
		s.node.Crash("the library has accepted " + name + " " + flaw)
	}
}

// anyNode may be this one, a nonvoter, or a node outside the cluster.
func (s *server) anyNode() int {
	nodes := slices.Concat(s.node.Voters, s.node.Observers, s.voters())
	return nodes[rand.N(len(nodes))]
}

// anyTimeout has no limit, or ends at once.
func anyTimeout() time.Duration { return rand.N[time.Duration](2) }

func isHeads() bool { return rand.N(2) == 0 }
