// Configurations and their changes. An observer is a Nonvoter.

package main

import (
	"context"
	"fmt"
	"slices"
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
		return s.awaitChange("AddVoter", changed[0], index)
	}
	return s.awaitChange("DemoteVoter", changed[0], index)
}

func (s *server) AddMember(_ context.Context, node int) error {
	return s.awaitChange("AddNonvoter", node, s.configurationIndex())
}

func (s *server) RemoveMember(_ context.Context, node int) error {
	if s.resignsInsteadOfDemoting(node) {
		return errResigns
	}
	return s.awaitChange("RemoveServer", node, s.configurationIndex())
}

func (s *server) awaitChange(name string, node int, index uint64) error {
	_, err := s.await(name, s.change(name, node, s.addressOf(node), index, changeTimeout))
	return err
}

// change returns the library's call with this name.
func (s *server) change(
	name string, node int, address raft.ServerAddress, index uint64, timeout time.Duration,
) func() raft.Future {
	return map[string]func() raft.Future{
		"AddVoter":     func() raft.Future { return s.raft.AddVoter(idOf(node), address, index, timeout) },
		"AddNonvoter":  func() raft.Future { return s.raft.AddNonvoter(idOf(node), address, index, timeout) },
		"DemoteVoter":  func() raft.Future { return s.raft.DemoteVoter(idOf(node), index, timeout) },
		"RemoveServer": func() raft.Future { return s.raft.RemoveServer(idOf(node), index, timeout) },
	}[name]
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
		server := raft.Server{ID: idOf(member), Address: firstAddressOf(member), Suffrage: raft.Nonvoter}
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
