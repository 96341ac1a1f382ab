// Calls that the library allows at any node and in any role, and that no client needs.

package main

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

const extraCallsSetting = "extra_calls"

// mayCallSoon follows requests of clients and changes of role. So the calls end when the cluster becomes idle.
func (s *server) mayCallSoon() {
	if s.node.IsOn(extraCallsSetting) && rand.N(4) == 0 {
		// Short delays are the most likely, because roles such as that of a candidate are short.
		time.AfterFunc(rand.N(s.node.ElectionTimeout())>>rand.N(8), s.callAnything)
	}
}

func (s *server) callAnything() {
	node := s.anyNode()
	switch rand.N(8) {
	case 0:
		s.raft.Stats()
	case 1:
		s.raft.VerifyLeader()
	case 2:
		s.raft.Barrier(anyTimeout())
	case 3:
		if s.node.IsOn("snapshots") {
			s.raft.Snapshot()
		}
	case 4:
		trailing := rand.N(1 + s.node.Number("trailing_logs", 0))
		check(s.reload(func(c *raft.ReloadableConfig) { c.TrailingLogs = uint64(trailing) }))
	case 5:
		// The judge expects a leader to resign only when it is asked to.
		if s.raft.State() == raft.Follower {
			s.raft.LeadershipTransferToServer(idOf(node), addressOf(node))
		}
	case 6:
		if s.store.end() > 0 {
			mustFail(s.raft.BootstrapCluster(firstConfiguration(s.node)), "a second bootstrap")
		}
	case 7:
		mustFail(s.changeWithWrongIndex(node), "a change with the index of another configuration")
	}
}

func (s *server) changeWithWrongIndex(node int) raft.Future {
	index := uint64(math.MaxUint64)
	if committed := *field[uint64](s.raft, "configurations", "committedIndex"); committed > 1 {
		index = 1 + rand.N(committed-1)
	}
	if rand.N(2) == 0 {
		return s.raft.RemoveServer(idOf(node), index, anyTimeout())
	}
	return s.raft.AddVoter(idOf(node), addressOf(node), index, anyTimeout())
}

// anyNode may be this one, a nonvoter, or a node outside the cluster.
func (s *server) anyNode() int {
	nodes := slices.Concat(s.node.Voters, s.node.Observers, s.voters())
	return nodes[rand.N(len(nodes))]
}

// anyTimeout has no limit, or ends at once.
func anyTimeout() time.Duration { return rand.N[time.Duration](2) }

func mustFail(call raft.Future, what string) {
	if call.Error() == nil {
		panic("the library has accepted " + what)
	}
}
