// Configurations and their changes. An observer is a Nonvoter.

package main

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	"kraftbed/kit"
)

// The library takes a change only when the last one is committed, and this timeout turns that wait into a refusal.
// With the index of the configuration, it also refuses a request that another one has overtaken.
const changeTimeout = time.Millisecond

var errResigns = fmt.Errorf("%w: another leader must take this one out of the voters", kit.ErrRefused)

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
		return errResigns
	}
	if slices.Contains(wanted, changed[0]) {
		return await(s.raft.AddVoter(idOf(changed[0]), addressOf(changed[0]), index, changeTimeout))
	}
	return await(s.raft.DemoteVoter(idOf(changed[0]), index, changeTimeout))
}

func (s *server) AddMember(_ context.Context, node int) error {
	return await(s.raft.AddNonvoter(idOf(node), addressOf(node), s.configurationIndex(), changeTimeout))
}

func (s *server) RemoveMember(_ context.Context, node int) error {
	if s.resignsInsteadOfDemoting(node) {
		return errResigns
	}
	return await(s.raft.RemoveServer(idOf(node), s.configurationIndex(), changeTimeout))
}

// configurationIndex reads a private field, because GetConfiguration always returns the index 0.
func (s *server) configurationIndex() uint64 {
	return *field[uint64](s.raft, "configurations", "latestIndex")
}

// voters has no scheduling point, unlike Members. So a cure that only looks leaves the run as it is.
func (s *server) voters() []int {
	return membersOf(*field[raft.Configuration](s.raft, "configurations", "latest")).Voters
}

// firstConfiguration is empty for a node that waits to be added.
func firstConfiguration(node *kit.Node) (first raft.Configuration) {
	members := slices.Concat(node.Voters, node.Observers)
	if !slices.Contains(members, node.ID) {
		return first
	}
	for _, member := range members {
		server := raft.Server{ID: idOf(member), Address: addressOf(member), Suffrage: raft.Nonvoter}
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

// addressOf differs from the id, so that the library cannot take one for the other.
func addressOf(node int) raft.ServerAddress { return raft.ServerAddress(addressPrefix + idOf(node)) }

const addressPrefix = "node"

func idOf(node int) raft.ServerID { return raft.ServerID(strconv.Itoa(node)) }

// nodeOf takes an id or an address.
func nodeOf[Name ~string | ~[]byte](name Name) int {
	if len(name) == 0 {
		return kit.None
	}
	node, err := strconv.Atoi(strings.TrimPrefix(string(name), addressPrefix))
	check(err)
	return node
}
