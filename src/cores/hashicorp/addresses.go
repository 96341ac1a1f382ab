// Members change their addresses, with the library's own calls.
//
// An address is "node2" at first, and "node2:17" after a move that follows the configuration with the index 17. An old
// address stops working for a sender when that sender has committed the new one. So a node with an outdated
// configuration still reaches its peers, and the judge's demands for progress stay true. An open pipeline stays open.

package main

import (
	"fmt"
	"strconv"
	"strings"
	"syscall"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// The prefix makes an address differ from the id, so that the library cannot take one for the other.
const addressPrefix = "node"

// The heartbeats and the replication may each have read the address just before a move.
const lateRequestsMax = 2

// moves has what a leader knows of the addresses in its term.
type moves struct {
	term         uint64
	lateRequests map[raft.ServerID]int // How many more requests may go to old addresses.
	// The goroutines for a removed member keep their address, and may still run when that member is added again.
	wasRemoved map[raft.ServerID]bool
}

func firstAddressOf(node int) raft.ServerAddress {
	return raft.ServerAddress(addressPrefix + idOf(node))
}

// addressOf has no scheduling point.
func (s *server) addressOf(node int) raft.ServerAddress {
	if member, isMember := s.memberIn("latest", idOf(node)); isMember {
		return member.Address
	}
	return firstAddressOf(node)
}

// memberIn looks at the configuration "latest" or "committed".
func (s *server) memberIn(configuration string, id raft.ServerID) (raft.Server, bool) {
	for _, member := range field[raft.Configuration](s.raft, "configurations", configuration).Servers {
		if member.ID == id {
			return member, true
		}
	}
	return raft.Server{}, false
}

// move gives a member a new address, and keeps its suffrage.
func (s *server) move(node int) {
	id, index := idOf(node), s.configurationIndex()
	member, isMember := s.memberIn("latest", id)
	if !isMember {
		return
	}
	s.presentMoves().lateRequests[id] += lateRequestsMax
	name := "AddNonvoter" // It also moves a voter, which stays a voter.
	if member.Suffrage == raft.Voter && isHeads() {
		name = "AddVoter"
	}
	address := raft.ServerAddress(fmt.Sprintf("%s:%d", firstAddressOf(node), index))
	s.changeAtMostAddress(name, node, address)
}

func (s *server) presentMoves() *moves {
	if term := s.store.values.Term; s.moves.term != term || s.moves.lateRequests == nil {
		s.moves = moves{term, map[raft.ServerID]int{}, map[raft.ServerID]bool{}}
	}
	return &s.moves
}

func (s *server) noteRemoval(observed *raft.Observation) {
	if peer, is := observed.Data.(raft.PeerObservation); is && peer.Removed {
		s.presentMoves().wasRemoved[peer.Peer.ID] = true
	}
}

// reach refuses a request to an old address.
func (s *server) reach(id raft.ServerID, to raft.ServerAddress) error {
	if !s.node.IsOn(extraCallsSetting) {
		return nil
	}
	for _, configuration := range []string{"latest", "committed"} {
		if member, isMember := s.memberIn(configuration, id); !isMember || member.Address == to {
			return nil
		}
	}
	return fmt.Errorf("dial %s: %w", to, syscall.ECONNREFUSED)
}

// reachFollower also ends the node if the leader of this term keeps using an old address. Otherwise the next election
// would repair the fault, and hide it.
func (s *server) reachFollower(id raft.ServerID, to raft.ServerAddress, term uint64) error {
	err := s.reach(id, to)
	if m := s.presentMoves(); err != nil && term == m.term && s.raft.State() == raft.Leader && !m.wasRemoved[id] {
		if m.lateRequests[id]--; m.lateRequests[id] < 0 {
			const text = "the leader keeps sending to the old address %s, although it has committed the address %s"
			s.node.Crash(fmt.Sprintf(text, to, s.addressOf(nodeOf(id))))
		}
	}
	return err
}

func idOf(node int) raft.ServerID { return raft.ServerID(strconv.Itoa(node)) }

// nodeOf takes an id or an address.
func nodeOf[Name ~string | ~[]byte](name Name) int {
	if len(name) == 0 {
		return kit.None
	}
	id, _, _ := strings.Cut(strings.TrimPrefix(string(name), addressPrefix), ":")
	node, err := strconv.Atoi(id)
	check(err)
	return node
}
