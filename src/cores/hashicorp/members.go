// Configurations and changes of voters. Every node stays a member: an observer is a Nonvoter.

package main

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

func (s *server) Members() kit.Members { return membersOf(s.raft.GetConfiguration().Configuration()) }

func (s *server) ChangeVoters(wanted []int) error {
	index := s.configurationIndex() // Before Members, in which this goroutine can stall.
	voters := s.Members().Voters
	changed := slices.DeleteFunc(slices.Concat(voters, wanted), func(node int) bool {
		return slices.Contains(voters, node) && slices.Contains(wanted, node)
	})
	if len(changed) != 1 {
		return fmt.Errorf("%w: %d voters would change, expected one", kit.ErrRefused, len(changed))
	}
	if s.resignsInsteadOfDemoting(changed[0]) {
		return fmt.Errorf("%w: another leader must demote this one", kit.ErrRefused)
	}
	// The library takes the request only when the last change is committed, and the timeout turns that wait into
	// a refusal. With the index of the configuration, it also refuses a request that another one has overtaken.
	id, timeout := idOf(changed[0]), time.Millisecond
	if slices.Contains(wanted, changed[0]) {
		return await(s.raft.AddVoter(id, raft.ServerAddress(id), index, timeout))
	}
	return await(s.raft.DemoteVoter(id, index, timeout))
}

// configurationIndex reads a private field, because GetConfiguration always returns the index 0.
func (s *server) configurationIndex() uint64 {
	return *field[uint64](s.raft, "configurations", "latestIndex")
}

// voters has no scheduling point, unlike Members. So a cure that only looks leaves the run as it is.
func (s *server) voters() []int {
	return membersOf(*field[raft.Configuration](s.raft, "configurations", "latest")).Voters
}

func firstConfiguration(node *kit.Node) (first raft.Configuration) {
	for _, member := range slices.Concat(node.Voters, node.Observers) {
		server := raft.Server{ID: idOf(member), Address: raft.ServerAddress(idOf(member)), Suffrage: raft.Nonvoter}
		if slices.Contains(node.Voters, member) {
			server.Suffrage = raft.Voter
		}
		first.Servers = append(first.Servers, server)
	}
	return first
}

func membersOf(configuration raft.Configuration) kit.Members {
	voters := make([]int, 0, len(configuration.Servers))
	for _, server := range configuration.Servers {
		if server.Suffrage == raft.Voter {
			voters = append(voters, nodeOf(server.ID))
		}
	}
	slices.Sort(voters)
	return kit.Members{Voters: voters}
}

// idOf is the node's address too.
func idOf(node int) raft.ServerID { return raft.ServerID(strconv.Itoa(node)) }

func nodeOf[Name ~string | ~[]byte](name Name) int {
	if len(name) == 0 {
		return kit.None
	}
	node, err := strconv.Atoi(string(name))
	check(err)
	return node
}
