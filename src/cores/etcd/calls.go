package main

import (
	"errors"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const (
	// strayOneIn is the share of the ticks with a stray call.
	strayOneIn = 4
	// restlessTicks is the time after a start in which calls may depose a leader, until the node has a commit of that leader.
	// Later on, a checker would find the election needless.
	restlessTicks = 15
	// idsMax is above the ids of most clusters, so that some calls name no member.
	idsMax = 7
	// stranger is the id of no node.
	stranger = 999
)

// strayCall makes a call that the library allows in every role, about any node, and that nothing has asked for.
func (n *node) strayCall() {
	if !n.settings.IsOn("stray_calls") || n.ticks >= restlessTicks && !n.draws(strayOneIn) {
		return
	}
	status, other := n.core.BasicStatus(), 1+n.random.Uint64()%idsMax
	committedTerm, _ := n.journal.Term(get(status.Commit))
	isRestless := n.ticks < restlessTicks && (status.Lead == raft.None || committedTerm != get(status.Term))
	isLeader := status.RaftState == raft.StateLeader
	// With both options, the adapter promises that a returning node leaves the leader alone.
	mayDepose := isRestless && (!n.settings.IsOn("pre_vote") || !n.settings.IsOn("check_quorum"))
	isRefused := isLeader && (!isVoter(n.members, other) || other == status.ID && status.LeadTransferee == raft.None)
	switch call := n.random.Uint64() % 7; {
	case call == 0:
		n.core.ReportUnreachable(other)
	case call == 1:
		n.core.ReportSnapshot(other, []raft.SnapshotStatus{raft.SnapshotFinish, raft.SnapshotFailure}[n.random.Uint64()%2])
	case call == 2:
		n.core.ReadIndex(n.clients.tag(1<<63 | n.ticks)) // No client has this id.
	case call == 3 && (mayDepose || isRefused):
		n.core.TransferLeader(other)
	case call == 4 && (isRestless || isLeader || !isVoter(n.members, status.ID)):
		check(n.core.Campaign())
	case call == 5 && (mayDepose || status.RaftState != raft.StateFollower):
		check(n.core.ForgetLeader())
	case call == 6 && isRestless:
		_ = n.core.Propose(nil) // A node without a leader refuses.
	}
	// These calls end with the clients' appends, so that the cluster becomes idle.
	if (isRestless || len(n.clients.appends) > 0) && n.draws(2) {
		n.needlessCall(status)
	}
}

// needlessCall makes a call that keeps the voters, the values and the leader, wherever the library forwards it.
func (n *node) needlessCall(status raft.BasicStatus) {
	switch n.random.Uint64() % 6 {
	case 0:
		_ = n.core.ProposeConfChange(n.needlessChange(status)) // A node without a leader refuses.
	case 1:
		n.proposeBatch(status)
	case 2:
		n.core.TransferLeader(stranger)
	case 3:
		n.sendUnaskedSnapshot(status)
	case 4:
		n.makeWrongCalls()
	case 5:
		n.core.Status()
	}
}

// needlessChange may be the end of a joint configuration, which a leader must drop unless it has such a configuration.
func (n *node) needlessChange(status raft.BasicStatus) pb.ConfChangeI {
	changes := []change{
		newChange(pb.ConfChangeUpdateNode, 1+n.random.Uint64()%idsMax),
		newChange(pb.ConfChangeRemoveNode, stranger),
		newChange(pb.ConfChangeRemoveNode, raft.None), // As etcd cancels a change.
	}
	// Only a leader knows that a voter is still one: it refuses this change until it has applied all earlier ones.
	if voters := n.members.Voters; status.RaftState == raft.StateLeader {
		changes = append(changes, newChange(pb.ConfChangeAddNode, voters[n.random.Uint64()%uint64(len(voters))]))
	}
	switch one := changes[n.random.Uint64()%uint64(len(changes))]; n.random.Uint64() % 3 {
	case 0:
		return asVersion1(one)
	case 1:
		return pass(&pb.ConfChangeV2{Changes: []change{one}})
	default:
		return pass(&pb.ConfChangeV2{})
	}
}

// proposeBatch proposes several entries in one message, like CockroachDB. The leader may take only the first change among them.
func (n *node) proposeBatch(status raft.BasicStatus) {
	entries := make([]entry, 2+n.random.Uint64()%3)
	for i := range entries {
		entries[i] = pass(&pb.Entry{})
		if n.draws(2) {
			kind, data, err := pb.MarshalConfChange(n.needlessChange(status))
			check(err)
			entries[i] = pass(&pb.Entry{Type: set(kind), Data: data})
		}
	}
	proposal := pass(&pb.Message{Type: set(pb.MsgProp), From: set(status.ID), Entries: entries})
	_ = n.core.Step(proposal) // A node without a leader refuses.
}

// sendUnaskedSnapshot acts like CockroachDB, which also sends snapshots that the core has not asked for. So they reach nodes that
// have their entries already, and candidates.
func (n *node) sendUnaskedSnapshot(status raft.BasicStatus) {
	if status.RaftState != raft.StateLeader || !n.settings.IsOn("snapshots") || n.clients.end() == 0 {
		return
	}
	all := slices.Concat(n.members.Voters, n.members.Learners)
	if to := all[n.random.Uint64()%uint64(len(all))]; to != status.ID {
		n.send(&pb.Message{Type: set(pb.MsgSnap), From: set(status.ID), To: set(to), Term: set(get(status.Term))})
	}
}

// makeWrongCalls ends the node unless the library refuses each call.
func (n *node) makeWrongCalls() {
	if last, _ := n.journal.LastIndex(); last > 0 && n.core.Bootstrap([]raft.Peer{{ID: stranger}}) == nil {
		panic("the library has accepted Bootstrap at a node with a log")
	}
	mustRefuse := func(kind pb.MessageType, wanted error) {
		if err := n.core.Step(pass(&pb.Message{Type: set(kind), From: set[uint64](stranger)})); !errors.Is(err, wanted) {
			panic(fmt.Sprintf("Step returns %v for %v from an unknown node, expected %q", err, kind, wanted))
		}
	}
	mustRefuse(pb.MsgHup, raft.ErrStepLocalMsg)
	mustRefuse(pb.MsgAppResp, raft.ErrStepPeerNotFound)
}
