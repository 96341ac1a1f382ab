package main

import (
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// members are voters as the protocol names them. Every other member is a learner.
type members struct {
	Voters   []int `json:"voters"`
	Outgoing []int `json:"outgoing,omitempty"`
}

func membersOf(voters, outgoing []uint64) members {
	all := members{[]int{}, []int{}}
	for _, id := range voters {
		all.Voters = append(all.Voters, fromZero(id))
	}
	for _, id := range outgoing {
		all.Outgoing = append(all.Outgoing, fromZero(id))
	}
	return all
}

func isMember(state confState, id uint64) bool {
	return slices.Contains(slices.Concat(state.Voters, state.VotersOutgoing, state.Learners), id)
}

func isVoter(state confState, id uint64) bool {
	return slices.Contains(state.Voters, id) || slices.Contains(state.VotersOutgoing, id)
}

// after is the result of a change. It is calculated here and not by the library, because the judge compares the two.
func (m members) after(changes *pb.ConfChangeV2) members {
	next := members{Voters: slices.Clone(m.Voters)}
	if _, isJoint := changes.EnterJoint(); isJoint && !changes.LeaveJoint() {
		next.Outgoing = m.Voters
	}
	for _, one := range changes.Changes {
		if get(one.Type) == pb.ConfChangeUpdateNode {
			continue
		}
		changed := fromZero(changedNode(one))
		next.Voters = slices.DeleteFunc(next.Voters, func(voter int) bool { return voter == changed })
		if get(one.Type) == pb.ConfChangeAddNode {
			next.Voters = append(next.Voters, changed)
		}
	}
	return next
}

// changesOf returns nil for an entry that changes no members.
func changesOf(e entry) *pb.ConfChangeV2 {
	switch get(e.Type) {
	case pb.EntryConfChange:
		single := &pb.ConfChange{}
		check(unmarshal(e.Data, single))
		return pointer(single.AsV2())
	case pb.EntryConfChangeV2:
		changes := &pb.ConfChangeV2{}
		check(unmarshal(e.Data, changes))
		return changes
	default:
		return nil
	}
}

// changeMembers handles the operator's requests. The library refuses a change until the one before is applied, so it is safe to
// go by the applied members.
func (n *node) changeMembers(m *message) {
	changes := n.changesFor(m)
	wanted := fromOne(membersOf(n.members.Voters, nil).after(&pb.ConfChangeV2{Changes: changes}).Voters)
	switch {
	case n.core.BasicStatus().RaftState != raft.StateLeader:
		n.clients.fail(m.ID, 11, "this node does not lead")
	case len(changes) == 0:
		n.clients.fail(m.ID, 11, "these are the voters already")
	case len(wanted) == 0:
		n.clients.fail(m.ID, 11, "the last voter must stay")
	default:
		if err := n.core.ProposeConfChange(n.proposalOf(changes)); err != nil {
			n.clients.fail(m.ID, 11, err.Error())
			return
		}
		last, _ := n.journal.LastIndex()
		n.clients.changes[last+1] = m.ID
	}
}

// changesFor also returns a change for a member that is added or removed already: only a commit shows that this node still leads.
func (n *node) changesFor(m *message) (changes []change) {
	switch member := uint64(m.Member) + 1; {
	case m.Type == "remove_member":
		return []change{newChange(pb.ConfChangeRemoveNode, member)}
	case m.Type == "add_member" && isMember(n.members, member):
		return []change{newChange(pb.ConfChangeUpdateNode, member)}
	case m.Type == "add_member":
		return []change{newChange(pb.ConfChangeAddLearnerNode, member)}
	}
	wanted := fromOne(m.Voters)
	for _, id := range wanted {
		if !slices.Contains(n.members.Voters, id) {
			changes = append(changes, newChange(pb.ConfChangeAddNode, id))
		}
	}
	for _, id := range n.members.Voters {
		if !slices.Contains(wanted, id) {
			changes = append(changes, newChange(pb.ConfChangeAddLearnerNode, id))
		}
	}
	return changes
}

// proposalOf draws a form. Etcd proposes single changes in version 1, and CockroachDB leaves a joint configuration explicitly.
func (n *node) proposalOf(changes []change) pb.ConfChangeI {
	proposal := &pb.ConfChangeV2{Changes: changes}
	switch {
	case n.settings.IsOn("joint_always"):
		proposal.Transition = set(pb.ConfChangeTransitionJointImplicit)
	case len(changes) == 1 && n.draws(2):
		return asVersion1(changes[0])
	case len(changes) > 1 && n.draws(2):
		proposal.Transition = set(pb.ConfChangeTransitionJointExplicit)
	}
	return pass(proposal)
}

// maybeLeaveJoint ends a joint configuration that the library does not leave by itself.
func (n *node) maybeLeaveJoint() {
	if len(n.members.VotersOutgoing) == 0 || get(n.members.AutoLeave) || n.core.BasicStatus().RaftState != raft.StateLeader {
		return
	}
	if last, _ := n.journal.LastIndex(); len(n.journal.membersAfter(last).Outgoing) > 0 {
		_ = n.core.ProposeConfChange(pass(&pb.ConfChangeV2{})) // After a refusal, the next tick tries again.
	}
}

// applyFirstMembers tells a node that joins what the first entries of etcd's log would.
func (n *node) applyFirstMembers() {
	add := func(kind pb.ConfChangeType, ids []uint64) {
		for _, id := range ids {
			n.members = pass(n.core.ApplyConfChange(asVersion1(newChange(kind, id))))
		}
	}
	add(pb.ConfChangeAddNode, n.journal.first.Voters)
	add(pb.ConfChangeAddLearnerNode, n.journal.first.Learners)
	n.tellMembers(membersOf(n.members.Voters, nil))
}

// applyChange shows the voters that the library returns.
func (n *node) applyChange(change pb.ConfChangeI) {
	n.members = pass(n.core.ApplyConfChange(change))
	n.tellMembers(membersOf(n.members.Voters, n.members.VotersOutgoing))
}

func (n *node) tellMembers(told members) {
	if n.settings.IsOn("members") {
		n.out.Begin("members").JSON("voters", told.Voters).JSON("outgoing", told.Outgoing).End()
	}
}
