package main

import (
	"reflect"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// members are voters as the protocol names them. Every other node is a learner.
type members struct {
	Voters   []int `json:"voters"`
	Outgoing []int `json:"outgoing,omitempty"`
}

func membersOf(state confState) members {
	var all members
	for _, id := range state.Voters {
		all.Voters = append(all.Voters, fromZero(id))
	}
	for _, id := range state.VotersOutgoing {
		all.Outgoing = append(all.Outgoing, fromZero(id))
	}
	return all
}

// after is the result of a change. It is calculated here and not by the library, because the judge compares the two.
func (m members) after(changes *pb.ConfChangeV2) members {
	next := members{Voters: slices.Clone(m.Voters)}
	if _, isJoint := changes.EnterJoint(); isJoint && !changes.LeaveJoint() {
		next.Outgoing = m.Voters
	}
	for _, one := range changes.Changes {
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
	if get(e.Type) != pb.EntryConfChangeV2 {
		return nil
	}
	changes := &pb.ConfChangeV2{}
	check(unmarshal(e.Data, changes))
	return changes
}

// changeVoters promotes learners and demotes voters. The library makes a joint change of several, and leaves it by itself.
func (n *node) changeVoters(m *message) {
	if n.core.BasicStatus().RaftState != raft.StateLeader {
		n.clients.fail(m.ID, 11, "this node does not lead")
		return
	}
	changes, wanted := &pb.ConfChangeV2{}, fromOne(m.Voters)
	if n.settings.IsOn("resign_before_removal") && n.removesNeededLeader(wanted) {
		n.leaveToOneOf(wanted)
		n.clients.fail(m.ID, 11, "another leader must remove this one")
		return
	}
	for _, id := range wanted {
		if !slices.Contains(n.members.Voters, id) {
			changes.Changes = append(changes.Changes, newChange(pb.ConfChangeAddNode, id))
		}
	}
	for _, id := range n.members.Voters {
		if !slices.Contains(wanted, id) {
			changes.Changes = append(changes.Changes, newChange(pb.ConfChangeAddLearnerNode, id))
		}
	}
	if len(changes.Changes) == 0 {
		n.clients.fail(m.ID, 11, "these are the voters already")
		return
	}
	if n.settings.IsOn("joint_always") {
		changes.Transition = set(pb.ConfChangeTransitionJointImplicit)
	}
	if err := n.core.ProposeConfChange(pass(changes)); err != nil {
		n.clients.fail(m.ID, 11, err.Error())
		return
	}
	last, _ := n.journal.LastIndex()
	n.clients.changes[last+1] = m.ID
}

// removesNeededLeader is true if this node leaves, and the voters that stay are no majority of the present ones.
func (n *node) removesNeededLeader(wanted []uint64) bool {
	leaves := func(id uint64) bool { return !slices.Contains(wanted, id) }
	staying := slices.DeleteFunc(slices.Clone(n.members.Voters), leaves)
	return leaves(n.core.BasicStatus().ID) && len(staying) <= len(n.members.Voters)/2
}

// noticeNewVoter is the workaround for a voter that has missed a change, and has used up the term of a voter that it does not
// know. From then on it asks for pre-votes, and answers lower terms with its own.
func (n *node) noticeNewVoter(received *pb.Message) {
	kind, term, from := get(received.Type), get(received.Term), get(received.From)
	isUsedUp := kind == pb.MsgVote && term <= n.told.term || kind == pb.MsgHeartbeat && term < n.told.term
	if !isUsedUp || !n.settings.IsOn("pre_vote_when_outdated") || slices.Contains(n.members.Voters, from) {
		return
	}
	preVote := reflect.ValueOf(n.core).Elem().FieldByName("raft").Elem().FieldByName("preVote")
	*(*bool)(preVote.Addr().UnsafePointer()) = true
	if kind == pb.MsgVote && term < n.told.term {
		received.Type = set(pb.MsgPreVote) // The library refuses this aloud, and would ignore the vote request.
	}
}

// leaveToOneOf hands leadership to a voter that stays. If none does, the first new one is added, so that it can take over later.
func (n *node) leaveToOneOf(wanted []uint64) {
	if stays := slices.IndexFunc(wanted, func(id uint64) bool { return slices.Contains(n.members.Voters, id) }); stays >= 0 {
		n.core.TransferLeader(wanted[stays])
		return
	}
	_ = n.core.ProposeConfChange(pass(&pb.ConfChangeV2{Changes: []change{newChange(pb.ConfChangeAddNode, wanted[0])}}))
}

func (n *node) tellMembers() {
	if n.settings.IsOn("members") {
		told := membersOf(n.members)
		n.out.Begin("members").JSON("voters", told.Voters).JSON("outgoing", append([]int{}, told.Outgoing...)).End()
	}
}
